/* replay_legs: the call legs that are up, rebuilt from the events of the fleets, and for SIP
 * devices from those of the nodes.
 *
 *   call_begin -> DIALING | RINGING -> call_state: CONNECTED, HOLDING, HELD -> call_end
 *
 * An unanswered leg logs only its beginning. Whether its caller hears ringback or waits in a queue
 * is derived from the routing events, and from a leg that rings at the other end. An event has only
 * one of `from` and `to`, so both come from the fleet's call log where possible. */
#ifndef CLUSTER_JUDGE_STATUS_REPLAY_LEGS_H
#define CLUSTER_JUDGE_STATUS_REPLAY_LEGS_H

#include "cluster/judge/check/history/history.h"
#include "proto/msg.h"

struct replay_leg {
    struct device_id device, other;
    struct proc_id holder; /* the process that logs it */
    struct call_id call;
    bool incoming, preserved;
    enum leg state;
    int64_t begin_us;
    char from[NUMBER_LEN], to[NUMBER_LEN];
};

/* A call at a route point, and how its last request was answered; NONE: not yet. */
struct replay_route {
    struct call_id call;
    enum route answer;
};

struct replay_legs {
    const struct history *history;
    struct replay_leg *legs;
    struct replay_route *routes;
    size_t legs_n, legs_cap, routes_n, routes_cap;
    /* When a leg moves to another call, its MEDIA_BEGIN precedes its CALL_STATE; it is kept here
     * until then. */
    struct replay_leg media;
};

void replay_legs_init(struct replay_legs *l, const struct history *history);
void replay_legs_deinit(struct replay_legs *l);
/* `to` is initialized, or all zero. */
void replay_legs_copy(struct replay_legs *to, const struct replay_legs *from);
/* Any event, in order; those that are not about legs and routes are ignored. */
void replay_legs_take(struct replay_legs *l, const struct event *e);
/* Drop all legs that the process holds. */
void replay_legs_lost(struct replay_legs *l, struct proc_id holder);
/* Count the callers whose last routing answer was QUEUED. */
uint32_t replay_legs_queued(const struct replay_legs *l);
/* The legs, sorted by device and then by start; valid until the next event is taken. */
const struct replay_leg *replay_legs_sorted(struct replay_legs *l, size_t *ret_n);
/* Count a fleet's calls: all of them, the preserved ones, and those with media on every leg. */
void replay_legs_count(struct replay_legs *l, struct proc_id fleet,
                       struct msg_op_fleet_status *ret_status);

#endif
