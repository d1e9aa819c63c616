/* The audit of what people read about a node's log: its listing and its events, against libraft's
 * own index and the batches that the registry applies. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/minmax.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_seam.h"
#include "node/replica/replica_watch.h"
#include "proto/entry_words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LISTED_EVERY 16 /* entries between two whose listing is compared with their content */

static const struct replica *replica_of(const struct audit_node *n)
{
    return &n->node->member.replica;
}

static const struct msg_op_log *page_after(struct audit_node *n, uint64_t after, uint32_t skip)
{
    struct msg_op_log *page = &n->audit->page.op_log;
    replica_read_log(replica_of(n), after, skip, &n->audit->scratch, page);
    return page;
}

/* -- The listing. -- */

void audit_entries_applied(struct audit_node *n, uint64_t index, const struct msg_propose *batch)
{
    const bool first = index != n->member.applied;
    const bool sampled = (index + n->c.proc.v) % LISTED_EVERY == 0 ||
                         batch->commands[0].kind == COMMAND_FORWARD ||
                         batch->commands[0].kind == COMMAND_CONFIG;
    if (!first || !sampled || replica_of(n)->log.next != index + 1) {
        return;
    }

    const struct msg_op_log *page = page_after(n, index - 1, 0);
    for (uint32_t i = 0; i < min(batch->commands_n, (uint32_t)MAX_op_log_row); i++) {
        const struct msg_command *is = &batch->commands[i];
        const struct msg_op_log_row *row = &page->rows[i];
        audit_rule_always(
            n->c,
            i < page->rows_n && row->command == is->kind &&
                proc_id_eq(row->origin, batch->origin) && device_id_eq(row->device, is->device) &&
                strcmp(row->number, is->number) == 0 && strcmp(row->text, is->text) == 0,
            "the listed command is not the one that is applied: "
            "%s applies the command %s '%s' '%s' of %s as number %u of entry "
            "%" PRIu64 ", and lists %s",
            n->name, command_text((enum command)is->kind), is->number, is->text,
            audit_node_name(n, batch->origin.v), i + 1, index,
            i < page->rows_n ? "another there" : "none there");
    }
}

static void read_row(struct audit_node *n, const struct msg_op_log_row *row)
{
    const struct replica *r = replica_of(n);
    const struct audit_case c = audit_node_case(n, row->index);
    const bool known = row->index > r->raft.trail.offset || row->index == replica_snapshot(r);

    audit_rule_always(c, replica_seam_term_at(r, row->index) == (known ? row->term : 0),
                      "a listed entry has a wrong term: "
                      "%s lists entry %" PRIu64 " with the term %" PRIu64 ", and libraft has the "
                      "term %" PRIu64 " (0 if it is compacted)",
                      n->name, row->index, row->term, replica_seam_term_at(r, row->index));
    audit_rule_always(c,
                      row->kept
                          ? (row->entry == LOG_ENTRY_COMMANDS) == (row->command != COMMAND_NONE)
                          : r->log.stored > REPLICA_LOG_BYTES,
                      "a listed entry lacks its content: "
                      "%s lists entry %" PRIu64 ", of the kind %s, with the command %s, and has "
                      "%s its content",
                      n->name, row->index, log_entry_text((enum log_entry)row->entry),
                      command_text((enum command)row->command), row->kept ? "kept" : "dropped");

    if (row->kept && row->entry == LOG_ENTRY_MEMBERS &&
        row->index == replica_members_committed(r)) {
        const struct members members = replica_members(r);
        const bool spare =
            r->raft.configuration.n > members_count(members.voters | members.standbys);
        char words[sizeof row->text];
        snprintf(words, sizeof words, "%u voters, %u others%s", members_count(members.voters),
                 members_count(members.standbys), spare ? "; a spare is announced" : "");
        audit_rule_always(c, strcmp(row->text, words) == 0,
                          "the listed members are wrong: "
                          "%s lists entry %" PRIu64 " as \"%s\" instead of \"%s\"",
                          n->name, row->index, row->text, words);
    }
}

/* Read page after page, as `rehome raft log` does. */
void audit_entries_list(struct audit_node *n)
{
    const struct replica *r = replica_of(n);
    uint64_t after = r->log.first - 1;
    uint32_t skip = 0;
    bool more = !r->raft.snapshot.installing;

    while (more) {
        const struct msg_op_log *page = page_after(n, after, skip);
        bool sound = page->last || page->rows_n == MAX_op_log_row;
        for (const struct msg_op_log_row *row = page->rows; row < page->rows + page->rows_n;
             row++) {
            read_row(n, row);
            sound = sound && row->index == after + 1 && row->nth == min(skip + 1, row->of);
            skip = row->nth < row->of ? row->nth : 0;
            after += skip == 0;
        }

        sound = sound && page->last == (after == page->last_index);
        audit_rule_always(n->c, sound,
                          "the pages of the log skip or repeat a row: "
                          "%s gives a wrong %s page, which should end with entry %" PRIu64 ", of "
                          "a log that ends with entry %" PRIu64,
                          n->name, page->last ? "last" : "inner", after, page->last_index);
        more = sound && !page->last;
    }
}

/* -- The events. -- */

static void read_content(struct audit_node *n, const struct event *e)
{
    const struct msg_op_log *page = page_after(n, (uint64_t)e->value - 1, 0);
    const struct msg_op_log_row *first = &page->rows[0];
    if (first->of > page->rows_n) {
        return;
    }

    uint32_t alike = 1;
    for (uint32_t i = 1; i < first->of; i++) {
        alike += entry_words_together(first, &page->rows[i]);
    }

    char words[ENTRY_WORDS_LEN];
    char text[EVENT_TEXT_LEN];
    entry_words_describe(n->audit->topology, first, 1, alike, words);
    snprintf(text, sizeof text, "%.57s%s", first->of > 0 ? words : first->text,
             alike < first->of ? ", etc." : "");
    audit_rule_always(n->c,
                      e->epoch == first->entry && strcmp(e->text, text) == 0 &&
                          e->device.v == (first->command == COMMAND_REGISTER ? first->device.v : 0),
                      "an entry is logged with other content than it is listed with: "
                      "%s logs entry %" PRId64 " as %s \"%s\" of device %u, and lists it as %s "
                      "\"%s\" of device %u",
                      n->name, e->value, log_entry_text((enum log_entry)e->epoch), e->text,
                      e->device.v, log_entry_text((enum log_entry)first->entry), text,
                      first->device.v);
}

static void read_entry(struct audit_node *n, const struct event *e)
{
    const struct replica *r = replica_of(n);
    const struct event *before = &n->last[EVENT_RAFT_ENTRY];
    const uint64_t index = (uint64_t)e->value;
    if (e->value2 == 0) {
        audit_rule_always(n->c, index == r->raft.trail.offset,
                          "the logged start of the log is wrong: "
                          "%s logs that its log begins after entry %" PRIu64 ", and it begins "
                          "after entry %llu",
                          n->name, index, r->raft.trail.offset);
        audit_rule_when(n->c, AUDIT_UNHURT, false,
                        "a log begins anew without a fault: "
                        "%s begins its log after entry %" PRIu64,
                        n->name, index);
        return;
    }

    /* A reader gives the entries in between the term of this one. */
    const uint64_t skipped = min((uint64_t)before->value + 1, index);
    audit_rule_always(
        n->c, before->seq != 0 && replica_seam_term_at(r, skipped) == (uint64_t)e->value2,
        "the term of an entry cannot be told from the events: "
        "%s logs entry %" PRIu64 " of term %" PRId64 " next after entry "
        "%" PRId64 ", and entry %" PRIu64 " has the term %" PRIu64,
        n->name, index, e->value2, before->value, skipped, replica_seam_term_at(r, skipped));
    audit_rule_always(n->c, before->value < e->value || before->value2 != e->value2,
                      "an entry is logged twice: "
                      "%s logs entry %" PRIu64 " of term %" PRId64 " after entry %" PRId64 " of "
                      "the same term",
                      n->name, index, e->value2, before->value);
    audit_rule_when(n->c, AUDIT_HEALED, (e->epoch == LOG_ENTRY_BARRIER) == (e->text[0] == '\0'),
                    "an entry is logged without its content: "
                    "%s logs entry %" PRIu64 ", of the kind %s, as \"%s\"",
                    n->name, index, log_entry_text((enum log_entry)e->epoch), e->text);

    if (r->log.stored < REPLICA_WATCH_BYTES / 2 && index + 1 == r->log.next) {
        read_content(n, e);
    }
}

/* libraft gives a snapshot the members that it takes for committed at that moment. */
static void judge_snapshot_members(const struct audit_node *n, uint64_t index)
{
    const struct replica *r = replica_of(n);
    const uint64_t named = r->raft.configuration_committed_index;
    uint64_t last = min(named, index);
    for (uint64_t i = max(last + 1, r->log.first); i <= index; i++) {
        const struct replica_log_row *row = replica_log_row(&r->log, i);
        if (row != NULL && row->kind == LOG_ENTRY_MEMBERS) {
            last = i;
        }
    }

    audit_rule_safety(n->c, named == last,
                      "a snapshot does not name the members of its last entry: "
                      "%s takes one that ends with entry %" PRIu64 ", and has the members of "
                      "entry %" PRIu64 " instead of %" PRIu64,
                      n->name, index, named, last);
}

static void read_snapshot(struct audit_node *n, const struct event *e)
{
    const struct replica *r = replica_of(n);
    if (strcmp(e->text, "taken") != 0) {
        audit_rule_always(
            n->c, strcmp(e->text, r->running ? "installed" : "loaded") == 0 && n->member.reload,
            "a snapshot is wrongly logged as restored: "
            "%s logs that of entry %" PRId64 " as \"%s\" %s its start, and has %s "
            "its registry",
            n->name, e->value, e->text, r->running ? "after" : "during",
            n->member.reload ? "replaced" : "not replaced");
        n->member.applied = 0;
    } else if (!n->ordered && r->log.stored < REPLICA_LOG_BYTES) {
        audit_rule_always(n->c, replica_committed(r) >= replica_snapshot(r) + r->snapshot_every,
                          "a snapshot is taken without need: "
                          "%s has one of entry %" PRIu64 ", has committed entry %" PRIu64 ", and "
                          "needs the next only at entry %" PRIu64,
                          n->name, replica_snapshot(r), replica_committed(r),
                          replica_snapshot(r) + r->snapshot_every);
    } else {
        audit_rule_always(n->c, r->raft.legacy.snapshot_threshold == r->snapshot_every,
                          "one early snapshot makes all later ones early: "
                          "%s keeps a snapshot threshold of %u instead of %u",
                          n->name, r->raft.legacy.snapshot_threshold, r->snapshot_every);
    }

    if (strcmp(e->text, "taken") == 0) {
        judge_snapshot_members(n, (uint64_t)e->value);
    }
    if (r->running) {
        n->raft.snapshot = (uint64_t)e->value;
    }
}

static bool tells_change(enum event_kind kind)
{
    return kind == EVENT_RAFT_LOG || kind == EVENT_RAFT_VOTED || kind == EVENT_RAFT_STATE ||
           kind == EVENT_RAFT_MEMBERS || kind == EVENT_RAFT_SERVING;
}

void audit_entries_traced(struct audit_node *n, const struct event *e)
{
    const struct event *before = &n->last[e->kind];
    if (e->kind == EVENT_RAFT_ENTRY) {
        read_entry(n, e);
    } else if (e->kind == EVENT_RAFT_SNAPSHOT) {
        read_snapshot(n, e);
    } else if (tells_change(e->kind)) {
        audit_rule_always(audit_node_case(n, e->kind),
                          e->value != before->value || e->value2 != before->value2 ||
                              e->epoch != before->epoch || !proc_id_eq(e->peer, before->peer) ||
                              strcmp(e->text, before->text) != 0,
                          "an event tells of a change, and nothing has changed: "
                          "%s logs %s twice with the values %" PRId64 " and %" PRId64,
                          n->name, event_word(e->kind), e->value, e->value2);
    }
}

void audit_entries_look(struct audit_node *n)
{
    const struct replica *r = replica_of(n);
    const uint64_t last = replica_last(r);
    if (r->raft.snapshot.installing) {
        return;
    }

    const struct replica_log_row *row = replica_log_row(&r->log, last);
    audit_rule_always(
        n->c,
        r->log.next == last + 1 && replica_log_row(&r->log, last + 1) == NULL &&
            replica_seam_last_term(r) == (row != NULL ? row->term : r->raft.trail.snapshot.term),
        "the listed log does not end with the last entry: "
        "%s lists its log up to entry %" PRIu64 ", and it ends with entry "
        "%" PRIu64 " of term %" PRIu64 ", which is listed with the term %" PRIu64,
        n->name, r->log.next - 1, last, replica_seam_last_term(r), row != NULL ? row->term : 0);
    audit_rule_always(n->c,

                      last == r->raft.trail.offset || last > REPLICA_LOG_ROWS ||
                          replica_log_row(&r->log, r->raft.trail.offset + 1) != NULL,
                      "the listed log does not begin with the first entry: "
                      "%s lists its log from entry %" PRIu64 ", and it begins with entry %llu",
                      n->name, r->log.first, r->raft.trail.offset + 1);
    audit_rule_always(n->c,
                      !sim_raft_options_trace_all(&n->audit->shared->raft) ||
                          (uint64_t)n->last[EVENT_RAFT_ENTRY].value == last,
                      "the last entry is not logged: "
                      "%s has entry %" PRIu64 ", and has logged entry %" PRId64 " last",
                      n->name, last, n->last[EVENT_RAFT_ENTRY].value);
    audit_rule_soon(n->c, AUDIT_CLEAR,
                    n->raft.snapshot == 0 || n->raft.snapshot == replica_snapshot(r),
                    "the logged snapshot is not the last one: "
                    "%s has logged that of entry %" PRIu64 ", and has that of entry %" PRIu64,
                    n->name, n->raft.snapshot, replica_snapshot(r));
}
