#include "node/replica/replica_watch.h"

#include "node/base/minmax.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_seam.h"
#include "proto/entry_words.h"

#include <stdio.h>
#include <string.h>

/* -- Entries. -- */

/* Fill in an entry's content, unless the budget is used up: under load, decoding every entry a
 * second time would slow the node down. */
static void describe(struct replica_watch *w, struct replica *r, uint64_t index, struct event *e)
{
    const struct replica_log_row *row = replica_log_row(&r->log, index);
    if (row == NULL) {
        return;
    }

    e->epoch = row->kind;
    if (row->kind == LOG_ENTRY_BARRIER || row->bytes > w->budget) {
        return;
    }
    w->budget -= row->bytes;

    struct replica_log_summary summary;
    char words[ENTRY_WORDS_LEN];
    replica_log_summarise(&r->log, index, &r->decoded, &summary);
    if (summary.alike == 0) {
        snprintf(e->text, sizeof e->text, "%s", summary.first.text);
        return;
    }

    entry_words_describe(r->config.topology, &summary.first, 1, summary.alike, words);
    snprintf(e->text, sizeof e->text, "%.57s%s", words, summary.others ? ", etc." : "");
    if (summary.first.command == COMMAND_REGISTER) {
        e->device = summary.first.device;
    }
}

static void trace_entry(struct replica_watch *w, struct replica *r, uint64_t index)
{
    struct event e = {.kind = EVENT_RAFT_ENTRY,
                      .epoch = LOG_ENTRY_COMMANDS,
                      .value = (int64_t)index,
                      .value2 = (int64_t)replica_seam_term_at(r, index)};
    describe(w, r, index, &e);
    world_trace(r->config.world, &e);
}

/* Trace the last entry of each term that ends between `after` and `before`. */
static void trace_terms(struct replica_watch *w, struct replica *r, uint64_t after, uint64_t before)
{
    const struct raft_trail *trail = &r->raft.trail;
    for (unsigned i = trail->front; i != trail->back; i = (i + 1) % trail->size) {
        const uint64_t index = trail->records[i].index;
        if (index > after && index < before) {
            trace_entry(w, r, index);
        }
    }
}

static bool look_at_entries(struct replica_watch *w, struct replica *r)
{
    const struct raft_trail *trail = &r->raft.trail;
    const uint64_t changed = replica_log_changed(&r->log);
    if (changed == UINT64_MAX) {
        return false;
    }

    /* The log was loaded or replaced, or it was compacted beyond what had been traced. */
    const bool anew = changed <= trail->offset;
    if (anew) {
        world_trace(r->config.world,
                    &(struct event){.kind = EVENT_RAFT_ENTRY, .value = (int64_t)trail->offset});
    }

    const uint64_t first = max(changed, (uint64_t)trail->offset + 1);
    const uint64_t last = replica_last(r);
    if (first > last) {
        return anew;
    }

    const uint64_t newest = anew ? REPLICA_WATCH_LOADED : REPLICA_WATCH_NEWEST;
    const uint64_t from = last + 1 - min(newest, last - first);
    trace_entry(w, r, first);
    trace_terms(w, r, first, from);
    for (uint64_t index = from; index <= last; index++) {
        trace_entry(w, r, index);
    }
    return true;
}

/* -- Numbers. -- */

static bool look_at_marks(struct replica_watch *w, const struct replica *r)
{
    const uint64_t marks[] = {replica_stored(r), replica_committed(r), replica_applied(r),
                              r->raft.trail.offset};
    if (memcmp(marks, w->marks, sizeof marks) == 0) {
        return false;
    }
    memcpy(w->marks, marks, sizeof marks);

    struct event e = {.kind = EVENT_RAFT_LOG,
                      .reason = w->pace == REPLICA_WATCH_THIN ? REASON_FULL : REASON_NONE,
                      .epoch = (uint32_t)marks[3],
                      .value = (int64_t)marks[0],
                      .value2 = (int64_t)marks[1]};
    snprintf(e.text, sizeof e.text, "%llu", (unsigned long long)marks[2]);
    world_trace(r->config.world, &e);
    return true;
}

static bool look_at_commits(struct replica *r)
{
    if (r->commits.n == 0) {
        return false;
    }

    world_trace(r->config.world, &(struct event){.kind = EVENT_RAFT_COMMITS,
                                                 .epoch = r->commits.n,
                                                 .value = r->commits.sum.us / r->commits.n,
                                                 .value2 = r->commits.longest.us});
    r->commits = (struct replica_commits){0};
    return true;
}

static bool look_at_vote(struct replica_watch *w, const struct replica *r)
{
    const uint64_t voted_for = raft_voted_for(&r->raft);
    const bool pre_vote = r->raft.state == RAFT_CANDIDATE && r->raft.candidate_state.in_pre_vote;
    if (replica_term(r) == w->term && voted_for == w->voted_for && pre_vote == w->pre_vote) {
        return false;
    }

    w->term = replica_term(r);
    w->voted_for = voted_for;
    w->pre_vote = pre_vote;
    world_trace(r->config.world, &(struct event){.kind = EVENT_RAFT_VOTED,
                                                 .peer = {(uint16_t)voted_for},
                                                 .value = pre_vote,
                                                 .value2 = (int64_t)w->term});
    return true;
}

static bool look_at_followers(struct replica_watch *w, const struct replica *r)
{
    struct msg_op_follower all[MAX_op_follower];
    const uint32_t n = r->raft.state == RAFT_LEADER ? replica_progress_list(r, all) : 0;
    bool any = false;

    for (uint32_t i = 0; i < n; i++) {
        const uint16_t v = all[i].node.v;
        const uint64_t next = replica_progress_next(r, all[i].node);
        if (w->led_term == replica_term(r) && w->match[v] == all[i].match && w->next[v] == next) {
            continue;
        }

        w->match[v] = all[i].match;
        w->next[v] = next;
        world_trace(r->config.world, &(struct event){.kind = EVENT_RAFT_FOLLOWER,
                                                     .peer = all[i].node,
                                                     .value = (int64_t)all[i].match,
                                                     .value2 = (int64_t)next});
        any = true;
    }

    w->led_term = n > 0 ? replica_term(r) : 0;
    return any;
}

static bool look_at_timer(struct replica_watch *w, const struct replica *r, struct instant now)
{
    const bool runs =
        r->ticked && r->raft.state != RAFT_LEADER && replica_members_own(r) == MEMBERSHIP_VOTER;
    const uint64_t expires_ms = runs ? raft_timeout(&r->raft) : 0;
    if (expires_ms == w->expires_ms) {
        return false;
    }
    w->expires_ms = expires_ms;

    struct event e = {.kind = EVENT_RAFT_TIMER};
    if (runs) {
        e.value = max((int64_t)expires_ms * 1000 - now.us, 1);
    }
    world_trace(r->config.world, &e);
    return true;
}

void replica_watch_look(struct replica_watch *w, struct replica *r, struct instant now)
{
    if (!r->running || r->failure != ERR_OK || !instant_reached(now, w->due)) {
        return;
    }
    if (instant_reached(now, w->budget_until)) {
        w->budget_until = instant_add(now, duration_ms(1000));
        w->budget = REPLICA_WATCH_BYTES;
    }

    /* The entries come before the indexes that refer to them. */
    const bool voted = look_at_vote(w, r);
    const bool entries = look_at_entries(w, r);
    const bool followers = look_at_followers(w, r);
    const bool marks = look_at_marks(w, r);
    const bool commits = look_at_commits(r);
    const bool timer = w->timers && look_at_timer(w, r, now);

    const bool any = voted || entries || followers || marks || commits || timer;
    if (any && w->pace != REPLICA_WATCH_EXACT) {
        w->due = instant_add(now, duration_ms(REPLICA_WATCH_EVERY_MS));
    }
}
