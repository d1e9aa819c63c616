#include "cluster/lab/query/raft_trace.h"

#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"
#include "cluster/web/live/raft_words.h"
#include "node/base/stamp.h"

#define CLOCK_AT 11 /* the offset of the time of day in a time stamp */

struct trace {
    const struct topology *topology;
    struct proc_id node;
    struct raft_words words;
    json_t *lines;
};

static void each_event(void *context, const struct event *e, const char *line)
{
    struct trace *trace = context;
    const struct proc_id subject =
        e->kind == EVENT_FAULT || e->kind == EVENT_HEAL ? e->peer : e->proc;
    const struct topology_proc *p = topology_proc_of(trace->topology, subject);
    char words[RAFT_WORDS_LEN], stamp[STAMP_LEN];
    if (p == NULL || p->kind != PROC_NODE) {
        return;
    }

    const bool wanted = !proc_id_some(trace->node) || proc_id_eq(subject, trace->node) ||
                        proc_id_eq(e->peer, trace->node);
    if (raft_words_describe(&trace->words, trace->topology, e, words) && wanted) {
        json_array_append_new(trace->lines,
                              json_pack("{s:s, s:s, s:s, s:o?}", "at",
                                        stamp_text(e->wall_us, STAMP_MS, stamp), "node", p->name,
                                        "text", words, "event", json_loads(line, 0, NULL)));
    }
}

static const char *text_of(const json_t *line, const char *key)
{
    return json_string_value(json_object_get(line, key));
}

void raft_trace_show(const struct view *s, struct proc_id node, uint32_t tail, bool json)
{
    struct trace trace = {.topology = &s->cluster.topology, .node = node, .lines = json_array()};
    const struct cluster_view_query query = {.choice.kinds = raft_words_kinds, .lines = json};
    cluster_view_events(s, &query, each_event, &trace);

    const size_t n = json_array_size(trace.lines);
    const size_t first = n > tail ? n - tail : 0;
    json_t *shown = json_array();
    if (first > 0 && !json) {
        outcome_progress("the last %u of %zu lines; --tail N shows more", tail, n);
    }

    for (size_t i = first; i < n; i++) {
        json_t *line = json_array_get(trace.lines, i);
        json_array_append(shown, line);
        if (!json) {
            const int at =
                printf("%.12s  %-5s", text_of(line, "at") + CLOCK_AT, text_of(line, "node"));
            wrap_put_within(stdout, text_of(line, "text"), wrap_room(stdout), at + 1, at);
        }
    }

    if (json) {
        table_json(cluster_view_add_moment(s, json_pack("{s:i, s:I, s:O}", "schema", 1, "earlier",
                                                        (json_int_t)first, "trace", shown)));
    }

    json_decref(shown);
    json_decref(trace.lines);
}
