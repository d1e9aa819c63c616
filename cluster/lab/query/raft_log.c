#include "cluster/lab/query/raft_log.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/recorded_log.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "node/base/minmax.h"
#include "proto/entry_words.h"

#define PAGES_MAX 4096
#define PAGE_MS   2000
#define NAMES_MAX 3 /* devices listed by name in a line; the others are only counted */

struct log {
    struct msg_op_log_row *rows;
    uint32_t n;
    const struct msg_op_log *page; /* the last reply, which has the indexes of the log */
    bool recorded;                 /* the rows are those of recorded_log.h */
};

/* Request one page of a node's log. `*ret` is valid until the next request. */
static enum err ask_page(const struct view *s, struct proc_id node, uint64_t after, uint32_t skip,
                         const struct msg_op_log **ret)
{
    const struct msg m = {.kind = MSG_OP_LOG_READ, .op_log_read = {.after = after, .skip = skip}};
    const struct operator_ask *ask = operator_ask_one(s->client, node, &m, PAGE_MS);
    *ret = &ask->answer.op_log;
    return ask->err == ERR_OK && ask->answer.kind != MSG_OP_LOG ? ERR_INVALID : ask->err;
}

/* Read the last `tail_n` entries of a node's log. The first request only finds the last index. */
static void read_log(const struct view *s, struct proc_id node, uint32_t tail_n, struct log *ret)
{
    const struct msg_op_log *page = NULL;
    enum err err = ask_page(s, node, UINT64_MAX - 1, 0, &page);
    uint64_t after = err == ERR_OK && page->last_index > tail_n ? page->last_index - tail_n : 0;

    uint32_t skip = 0;
    bool last = false;
    for (uint32_t i = 0; err == ERR_OK && !last && i < PAGES_MAX; i++) {
        err = ask_page(s, node, after, skip, &page);
        if (err != ERR_OK) {
            break;
        }

        ret->rows = memory_append(ret->rows, &ret->n, page->rows, page->rows_n, sizeof *ret->rows);
        ret->page = page;
        last = page->last || page->rows_n == 0;

        /* An entry has one row for each command, and a page may end in the middle of an entry. */
        const struct msg_op_log_row *end = &page->rows[page->rows_n > 0 ? page->rows_n - 1 : 0];
        if (end->nth == end->of) {
            after = end->index;
            skip = 0;
        } else {
            after = end->index - 1;
            skip = end->nth;
        }
    }

    if (err != ERR_OK) {
        exit(outcome_error(err == ERR_TIMEOUT ? OUTCOME_TIMEOUT : OUTCOME_UNREACHABLE,
                           "rehome status", "%s does not answer: %s",
                           topology_name(&s->cluster.topology, node), err_text(err)));
    }
}

static void read_recorded(const struct view *s, struct proc_id node, uint32_t tail_n,
                          struct log *ret)
{
    static struct msg_op_log marks;
    ret->page = &marks;
    ret->recorded = true;

    if (!recorded_log_read(s, node, tail_n, &ret->rows, &ret->n, &marks)) {
        exit(
            outcome_error(OUTCOME_DATA, "rehome raft trace --run R",
                          "up to that moment the run has no entry of %s; a drawn seed records none",
                          topology_name(&s->cluster.topology, node)));
    }
}

/* Of an entry of a recorded run. */
static const char *recorded_words(const struct msg_op_log_row *r)
{
    if (r->entry == LOG_ENTRY_BARRIER) {
        return ENTRY_WORDS_BARRIER;
    }
    return label_filled_or(r->text, "not recorded");
}

static const char *state_of(const struct log *log, uint64_t index)
{
    if (index <= log->page->applied) {
        return "applied";
    }
    return index <= log->page->commit ? "committed" : "appended";
}

static json_t *command_json(const struct topology *t, const struct msg_op_log_row *r)
{
    const struct device_info device = cluster_view_device(t, r->device, "?");
    bool service = r->command == COMMAND_SERVICE_UP || r->command == COMMAND_SERVICE_DOWN;
    return json_pack("{s:s, s:s, s:s?, s:s?, s:s?, s:o, s:o}", "command",
                     command_text((enum command)r->command), "origin", topology_name(t, r->origin),
                     "device", device_id_some(r->device) ? device.name : NULL, "node",
                     label_proc_or(t, r->node, NULL), "service",
                     service ? service_text((enum service)r->service) : NULL, "number",
                     json_text_of(label_filled_or(r->number, NULL)), "text",
                     json_text_of(label_filled_or(r->text, NULL)));
}

static json_t *log_json(const struct topology *t, const struct log *log, struct proc_id node)
{
    json_t *entries = json_array();
    json_t *commands = NULL;
    for (uint32_t i = 0; i < log->n; i++) {
        const struct msg_op_log_row *r = &log->rows[i];
        bool next = i > 0 && log->rows[i - 1].index == r->index;
        if (!next) {
            commands = r->kept ? json_array() : json_null();
            json_t *e = json_pack(
                "{s:I, s:I, s:s, s:s, s:i, s:o}", "index", (json_int_t)r->index, "term",
                (json_int_t)r->term, "kind", log_entry_text((enum log_entry)r->entry), "state",
                state_of(log, r->index), "bytes", (int)r->bytes, "commands", commands);
            if (r->entry == LOG_ENTRY_MEMBERS) {
                json_object_set_new(e, "members", json_text_of(r->text));
            }
            if (log->recorded) {
                json_object_set_new(e, "what", json_text_of(recorded_words(r)));
            }
            json_array_append_new(entries, e);
        }
        if (r->of > 0) {
            json_array_append_new(commands, command_json(t, r));
        }
    }

    return json_pack("{s:i, s:s, s:I, s:I, s:I, s:I, s:I, s:o}", "schema", 1, "node",
                     topology_name(t, node), "first", (json_int_t)log->page->first, "last",
                     (json_int_t)log->page->last_index, "commit", (json_int_t)log->page->commit,
                     "applied", (json_int_t)log->page->applied, "snapshot",
                     (json_int_t)log->page->snapshot, "entries", entries);
}

static void add_line(struct table *table, const struct topology *t, const struct log *log,
                     uint32_t at, uint32_t n)
{
    const struct msg_op_log_row *r = &log->rows[at];
    bool again = at > 0 && log->rows[at - 1].index == r->index;
    char words[ENTRY_WORDS_LEN];

    table_row(table);
    if (again) {
        for (int i = 0; i < 4; i++) {
            table_cell(table, "%s", "");
        }
    } else {
        table_cell(table, "%llu", (unsigned long long)r->index);
        table_cell(table, "%llu", (unsigned long long)r->term);
        table_cell(table, "%s", log_entry_text((enum log_entry)r->entry));
        table_cell(table, "%s", state_of(log, r->index));
    }

    table_cell(table, "%s", r->of > 0 ? topology_name(t, r->origin) : "-");
    if (r->of > 0) {
        entry_words_describe(t, r, n <= NAMES_MAX ? n : NAMES_MAX - 1, n, words);
        table_cell(table, "%s", words);
    } else if (log->recorded) {
        table_cell(table, "%s", recorded_words(r));
    } else if (!r->kept) {
        table_cell(table, "%u bytes, not in memory any more", r->bytes);
    } else {
        table_cell(table, "%s", r->entry == LOG_ENTRY_MEMBERS ? r->text : ENTRY_WORDS_BARRIER);
    }
}

static void log_table(const struct topology *t, const struct log *log)
{
    struct table *table =
        TABLE_OF(COLUMN_INDEX, COLUMN_TERM, COLUMN_KIND, COLUMN_STATE, COLUMN_FROM, COLUMN_WHAT);
    for (uint32_t at = 0; at < log->n;) {
        uint32_t n = 1;
        while (at + n < log->n && entry_words_together(&log->rows[at], &log->rows[at + n])) {
            n++;
        }
        add_line(table, t, log, at, n);
        at += n;
    }
    table_end(&table);
}

static void print_extent(const struct topology *t, struct proc_id node, const struct log *log)
{
    char snapshot[ENTRY_WORDS_LEN] = "no snapshot was taken yet";
    if (log->page->snapshot > 0) {
        snprintf(snapshot, sizeof snapshot, "the snapshot holds all up to %llu",
                 (unsigned long long)log->page->snapshot);
    }

    outcome_progress("the log of %s: %llu to %llu, committed up to %llu, applied up to %llu; %s",
                     topology_name(t, node), (unsigned long long)log->page->first,
                     (unsigned long long)log->page->last_index,
                     (unsigned long long)log->page->commit, (unsigned long long)log->page->applied,
                     snapshot);
}

/* Keep only the last `tail` rows that name the device. Returns how many entries could not be
 * searched, because the node no longer has them in memory. */
static uint64_t keep_device(const struct topology *t, struct device_id device, uint32_t tail,
                            struct log *log)
{
    uint64_t unread = log->page->first - 1;
    uint32_t n = 0;
    for (uint32_t i = 0; i < log->n; i++) {
        const struct msg_op_log_row r = log->rows[i];
        unread += !r.kept;
        if (device_id_eq(r.command == COMMAND_FORWARD ? topology_number(t, r.number) : r.device,
                         device)) {
            log->rows[n++] = r;
        }
    }

    log->n = min(n, tail);
    if (n > tail) {
        memmove(log->rows, log->rows + n - tail, tail * sizeof *log->rows);
    }
    return unread;
}

void raft_log_show(const struct view *s, struct proc_id node, uint32_t tail,
                   struct device_id device, bool json)
{
    const struct topology *t = &s->cluster.topology;
    struct log log = {0};
    if (s->past != NULL) {
        read_recorded(s, node, tail, &log);
    } else {
        read_log(s, node, device_id_some(device) ? RAFT_LOG_TAIL_MAX : tail, &log);
    }

    uint64_t unread = 0;
    if (device_id_some(device)) {
        unread = keep_device(t, device, tail, &log);
    }

    if (json) {
        table_json(cluster_view_add_moment(s, log_json(t, &log, node)));
    } else {
        log_table(t, &log);
        print_extent(t, node, &log);
    }

    if (unread > 0) {
        char next[ADVICE_MAX] = "rehome registrations";
        (void)advice_add(next, sizeof next, cluster_view_device(t, device, "").name);
        outcome_progress("the oldest %llu entries are no longer in memory, and were not searched",
                         (unsigned long long)unread);
        outcome_advice("its whole history:", next);
    }
    free(log.rows);
}
