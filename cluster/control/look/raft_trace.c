#include "cluster/control/look/raft_trace.h"

#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/control/terminal/wrap.h"
#include "node/base/plural.h"

#define WORDS_LEN (3 * MEMBERS_NAMES_LEN)
#define CLOCK_AT  11 /* in a stamp: "03:10:53.123" */
#define SAY(...)  (snprintf(ret, WORDS_LEN, __VA_ARGS__) > 0)

struct trace {
    const struct topology *topology;
    struct proc_id node;
    struct event state[PROCS_MAX + 1]; /* the last raft_state of each node */
    json_t *lines;
};

static bool say_state(const struct trace *trace, const struct event *e, char ret[WORDS_LEN])
{
    const struct event *before = &trace->state[e->proc.v];
    const long long term = e->value2;
    if (e->value == RAFT_STATE_LEADER) {
        return SAY("has a majority, and leads term %lld", term);
    }
    if (e->value == RAFT_STATE_CANDIDATE) {
        return false; /* its requests say more */
    }
    if (before->value == RAFT_STATE_LEADER) {
        return term == before->value2 ? SAY("steps down: it hears no majority")
                                      : SAY("steps down: it hears of term %lld", term);
    }
    return before->kind == EVENT_NONE
               ? SAY("starts as a follower in term %lld", term)
               : proc_id_some(e->peer) &&
                     SAY("follows %s in term %lld", topology_name(trace->topology, e->peer), term);
}

static bool say_progress(const struct event *e, const char *peer, char ret[WORDS_LEN])
{
    return e->value == PROGRESS_PROBE
               ? SAY("probes %s: one message a heartbeat until the logs agree", peer)
           : e->value == PROGRESS_SNAPSHOT
               ? SAY("sends %s a snapshot: the entries that it lacks are compacted", peer)
               : SAY("pipelines entries to %s: the logs agree", peer);
}

/* false: the event is no part of the story. */
static bool say(const struct trace *trace, const struct event *e, char ret[WORDS_LEN])
{
    const struct topology *t = trace->topology;
    const char *peer = topology_name(t, e->peer);
    const long long value = e->value, value2 = e->value2;
    const int ballot = (int)strcspn(e->text, " ");
    char voters[MEMBERS_NAMES_LEN], standbys[MEMBERS_NAMES_LEN];
    switch ((int)e->kind) {
    case EVENT_FAULT:
    case EVENT_HEAL:
        return SAY("-- %s: %s", e->kind == EVENT_FAULT ? "fault" : "healed", e->text);
    case EVENT_RAFT_STATE:
        return say_state(trace, e, ret);
    case EVENT_RAFT_ASK:
        return SAY("asks %s for a %s in term %lld; its log ends at %lld", peer, e->text, value2,
                   value);
    case EVENT_RAFT_VOTE:
        return SAY("to %s, %.*s in term %lld -%s", peer, ballot, e->text, value2, e->text + ballot);
    case EVENT_RAFT_SERVING:
        return SAY("takes requests: it has committed its log up to entry %lld", value);
    case EVENT_RAFT_PROGRESS:
        return say_progress(e, peer, ret);
    case EVENT_RAFT_CAUGHT_UP:
        return SAY("has brought %s up to date: %lld entries in %lld ms", peer, value,
                   value2 / 1000);
    case EVENT_RAFT_TRUNCATED:
        return SAY("drops %lld uncommitted %s from index %lld on, as %s has others", value2,
                   plural_of((uint64_t)value2, "entry", "entries"), value, peer);
    case EVENT_RAFT_SNAPSHOT:
        return SAY("has %s a snapshot of the state at entry %lld", e->text, value);
    case EVENT_RAFT_MEMBERS:
        return SAY("holds entry %u: voters %s; standbys %s", e->epoch,
                   members_names(t, (uint64_t)value, voters),
                   members_names(t, (uint64_t)value2, standbys));
    case EVENT_LEASE_LOST:
        return SAY("loses its lease, and accepts nothing new");
    default:
        return false;
    }
}

static void each_event(void *context, const struct event *e, const char *line)
{
    struct trace *trace = context;
    const struct proc_id who = e->kind == EVENT_FAULT || e->kind == EVENT_HEAL ? e->peer : e->proc;
    const struct topology_proc *p = topology_proc_of(trace->topology, who);
    char words[WORDS_LEN], stamp[TICK_STAMP_LEN];
    if (p == NULL || p->kind != PROC_NODE) {
        return;
    }
    const bool wanted = !proc_id_some(trace->node) || proc_id_eq(who, trace->node) ||
                        proc_id_eq(e->peer, trace->node);
    if (wanted && say(trace, e, words)) {
        json_array_append_new(trace->lines,
                              json_pack("{s:s, s:s, s:s, s:o?}", "at",
                                        tick_stamp(e->wall_us, stamp), "node", p->name, "text",
                                        words, "event", json_loads(line, 0, NULL)));
    }
    if (e->kind == EVENT_RAFT_STATE || e->kind == EVENT_PROCESS_START) {
        trace->state[who.v] = e->kind == EVENT_RAFT_STATE ? *e : (struct event){0};
    }
}

static const char *text_of(const json_t *line, const char *key)
{
    return json_string_value(json_object_get(line, key));
}

void raft_trace_show(const struct view *s, struct proc_id node, uint32_t tail, bool json)
{
    struct trace trace = {.topology = &s->cluster.topology, .node = node, .lines = json_array()};
    look_events(s, each_event, &trace);
    const size_t n = json_array_size(trace.lines), first = n > tail ? n - tail : 0;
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
        table_json(look_sign(s, json_pack("{s:i, s:I, s:O}", "schema", 1, "earlier",
                                          (json_int_t)first, "trace", shown)));
    }
    json_decref(shown);
    json_decref(trace.lines);
}
