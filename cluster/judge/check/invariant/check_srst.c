#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "proto/msg.h"

#include <stdlib.h>
#include <string.h>

enum served { SERVED_BY_NOBODY, SERVED_BY_NODE, SERVED_BY_ROUTER };

/* All events that this judge reads come from the fleet of the phone, so they are in order. */
struct watch {
    const struct history *h;
    enum served *phones;                         /* by device.v */
    int64_t up_us[PROCS_MAX + 1][PROCS_MAX + 1]; /* by fleet and node: its last STATION link */
    uint64_t entered, calls, left, bad;
    uint64_t judged; /* those moves, calls and returns that this part of the run covers */
    const char *why;
    struct check_example example;
};

static void blame_if(struct watch *w, bool wrong, const struct event *e, const char *why)
{
    if (wrong && history_covers(w->h, e->at.us)) {
        w->bad++;
        if (check_note(&w->example, check_example_of(e))) {
            w->why = why;
        }
    }
}

static void judge_call(struct watch *w, const struct event *e)
{
    const struct topology *t = w->h->topology;
    const struct device_id called = event_srst_call_called(e);
    const uint16_t place = topology_srst_place(t, e->device);
    w->calls++;

    blame_if(w, w->phones[e->device.v] != SERVED_BY_ROUTER, e,
             "called through a router that did not serve it");
    blame_if(w,
             device_id_some(called) && (place == 0 || topology_srst_place(t, called) != place ||
                                        w->phones[called.v] != SERVED_BY_ROUTER),
             e, "reached a phone that its router did not serve");
}

static void judge_return(struct watch *w, const struct event *e)
{
    const uint16_t place = topology_srst_place(w->h->topology, e->device);
    w->left++;
    w->phones[e->device.v] = SERVED_BY_NOBODY;
    if (place == 0) {
        return;
    }

    const int64_t monitor_us = topology_srst_times(w->h->topology, place).monitor.us;
    const int64_t watched_us = e->at.us - w->up_us[e->proc.v][e->peer.v];
    blame_if(w, watched_us < monitor_us - monitor_us / TOLERANCE_EARLY_PART, e,
             "left its router before the connection monitor's time");
}

static void follow_phone(struct watch *w, const struct event *e)
{
    enum served *served = &w->phones[e->device.v];
    const bool at_router =
        e->kind == EVENT_SRST_ENTERED || e->kind == EVENT_SRST_CALL || e->kind == EVENT_SRST_LEFT;
    w->judged += at_router && history_covers(w->h, e->at.us);

    switch ((int)e->kind) {
    case EVENT_REGISTERED:
        blame_if(w, *served == SERVED_BY_ROUTER, e, "had a node and a router at once");
        *served = SERVED_BY_NODE;
        break;
    case EVENT_DEVICE_LOST:
        *served = SERVED_BY_NOBODY;
        break;
    case EVENT_SRST_ENTERED:
        blame_if(w, *served == SERVED_BY_NODE, e, "had a node and a router at once");
        blame_if(w, topology_srst_place(w->h->topology, e->device) == 0, e,
                 "used a router that its place does not have");
        *served = SERVED_BY_ROUTER;
        w->entered++;
        break;
    case EVENT_SRST_CALL:
        judge_call(w, e);
        break;
    case EVENT_SRST_LEFT:
        judge_return(w, e);
        break;
    default:
        break;
    }
}

static void follow(struct watch *w, const struct event *e)
{
    const struct topology *t = w->h->topology;
    if (e->kind == EVENT_PROCESS_START) {
        for (uint32_t i = 0; i < t->phones_n; i++) {
            if (proc_id_eq(t->phones[i].fleet, e->proc)) {
                w->phones[i + 1] = SERVED_BY_NOBODY;
            }
        }
    } else if (e->kind == EVENT_LINK_UP && strcmp(e->text, msg_link_name(LINK_STATION)) == 0) {
        w->up_us[e->proc.v][e->peer.v] = e->at.us;
    } else if (e->device.v >= 1 && e->device.v <= t->phones_n) {
        follow_phone(w, e);
    }
}

void check_srst_1(const struct history *h, struct check_result *ret)
{
    struct watch *w = memory_new(1, sizeof *w);
    w->h = h;
    w->phones = memory_new(h->topology->phones_n + 1, sizeof *w->phones);
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (history_kind(h, e->proc) == PROC_FLEET && e->peer.v <= PROCS_MAX) {
            follow(w, e);
        }
    }

    ret->cases.judged = w->judged;
    if (w->bad > 0 && h->gaps > 0) {
        ret->blind = true;
        check_report(ret, VERDICT_INCONCLUSIVE, "events are missing, so a phone's way is unknown");
    } else if (w->bad > 0) {
        ret->example = w->example;
        check_report(ret, VERDICT_FAIL, "%llu %s; for example, phone %s %s",
                     COUNTED(w->bad, "violation", "violations"),
                     topology_device_number(h->topology, w->example.device), w->why);
    } else {
        check_report(ret, check_verdict_of(w->entered, 0),
                     "%llu %s to a branch router, %llu %s there, %llu %s",
                     COUNTED(w->entered, "move", "moves"), COUNTED(w->calls, "call", "calls"),
                     COUNTED(w->left, "return", "returns"));
    }

    free(w->phones);
    free(w);
}
