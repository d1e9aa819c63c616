#include "cluster/lab/query/recorded_log.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>

struct reader {
    struct msg_op_log *marks;
    struct msg_op_log_row *traced; /* by index, with gaps */
    size_t n, room;
    bool known;
};

/* An entry that was not traced has the term of the next one that was, so that one's term stays. */
static void truncate_from(struct reader *r, uint64_t index)
{
    struct msg_op_log_row after = {.term = 0};
    while (r->n > 0 && r->traced[r->n - 1].index >= index) {
        after = r->traced[--r->n];
    }

    const uint64_t last = r->n > 0 ? r->traced[r->n - 1].index : r->marks->first - 1;
    if (after.term != 0 && last + 1 < index) {
        r->traced[r->n++] = (struct msg_op_log_row){.index = index - 1, .term = after.term};
    }
}

static void take_entry(struct reader *r, const struct event *e)
{
    const uint64_t index = (uint64_t)event_raft_entry_index(e);
    const bool begins = event_raft_entry_term(e) == 0;
    if (begins || !r->known) {
        r->n = 0;
        r->marks->first = begins ? index + 1 : index;
    }
    r->known = true;
    if (begins) {
        return;
    }

    truncate_from(r, index);
    r->traced = memory_grow(r->traced, r->n, &r->room, sizeof *r->traced);

    struct msg_op_log_row *row = &r->traced[r->n++];
    *row = (struct msg_op_log_row){.index = index,
                                   .term = (uint64_t)event_raft_entry_term(e),
                                   .entry = e->epoch < LOG_ENTRY_COUNT ? e->epoch : LOG_ENTRY_NONE};
    snprintf(row->text, sizeof row->text, "%s", e->text);
}

static void take_event(void *reader, const struct event *e, const char *)
{
    struct reader *r = reader;

    if (e->kind == EVENT_RAFT_ENTRY && event_raft_entry_index(e) >= 0) {
        take_entry(r, e);
    } else if (e->kind == EVENT_RAFT_TRUNCATED && event_raft_truncated_index(e) > 0) {
        truncate_from(r, (uint64_t)event_raft_truncated_index(e));
    } else if (e->kind == EVENT_RAFT_LOG) {
        r->marks->commit = (uint64_t)event_raft_log_committed(e);
        r->marks->applied = (uint64_t)event_raft_log_applied(e);
        r->marks->first = max(r->marks->first, (uint64_t)e->epoch + 1);
    } else if (e->kind == EVENT_RAFT_SNAPSHOT) {
        r->marks->snapshot = (uint64_t)event_raft_snapshot_index(e);
    }
}

bool recorded_log_read(const struct view *s, struct proc_id node, uint32_t tail,
                       struct msg_op_log_row **ret_rows, uint32_t *ret_n,
                       struct msg_op_log *ret_marks)
{
    static const enum event_kind kinds[] = {EVENT_RAFT_ENTRY, EVENT_RAFT_TRUNCATED, EVENT_RAFT_LOG,
                                            EVENT_RAFT_SNAPSHOT, EVENT_NONE};
    const struct cluster_view_query query = {.choice = {.kinds = kinds, .proc = node}};
    struct reader r = {.marks = ret_marks};
    ret_marks->first = 1;
    cluster_view_events(s, &query, take_event, &r);

    const uint64_t last = r.n > 0 ? r.traced[r.n - 1].index : ret_marks->first - 1;
    const uint64_t length = last >= ret_marks->first ? last - ret_marks->first + 1 : 0;
    ret_marks->last_index = last;
    *ret_n = (uint32_t)min(length, (uint64_t)tail);
    *ret_rows = memory_new(*ret_n + 1, sizeof **ret_rows);

    size_t next = 0;
    for (uint32_t i = 0; i < *ret_n; i++) {
        const uint64_t index = last - *ret_n + 1 + i;
        while (r.traced[next].index < index) {
            next++;
        }

        const struct msg_op_log_row gap = {.index = index, .term = r.traced[next].term};
        (*ret_rows)[i] = r.traced[next].index == index ? r.traced[next] : gap;
    }

    free(r.traced);
    return r.known;
}
