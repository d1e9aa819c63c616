/* The audit of a call that is not established: it rings, waits at a route point or is about to be
 * offered again, and has the timer for that. Source: docs/development/protocol/route-points.md. */
#include "cluster/sim/audit/audit_voice.h"
#include "node/base/timeouts.h"
#include "node/role/callmanager/route.h"

#include <string.h>

/* The longest time between two offers of a call, with as much again to spare. */
#define RETRY_US (2 * duration_ms(TIMEOUTS_OFFER_MS).us)

static bool is_reachable(const struct callmanager *cm, struct device_id device)
{
    const struct proc_id owner = registry_owner(cm->registry, device);
    return proc_id_eq(owner, cm->self) || cm->mesh[owner.v].up;
}

bool audit_routes_returns(const struct callmanager *cm, const struct call *call,
                          const struct party *p)
{
    return p->state == LEG_RINGING && (device_id_some(call->routed_by) || call->routing) &&
           cm->topology->phones[p->device.v - 1].agent != 0;
}

static void check_target(struct audit_case c, const struct callmanager *cm, const struct call *call)
{
    const struct topology_timers *t = &cm->topology->timers;
    const struct party *caller = &cm->parties[call->parties[0]];
    const struct party *target = &cm->parties[call->parties[1]];

    audit_rule_always(c, call->parties_n == 2 && call->again[0] == '\0', "a call has two targets");
    audit_rule_always(
        c, device_id_eq(caller->other, target->device) && strcmp(caller->number, target->own) == 0,
        "a caller is shown a wrong target");
    audit_rule_always(
        c, device_id_eq(target->other, caller->device) && strcmp(target->number, caller->own) == 0,
        "a target is shown a wrong caller");

    if (target->state == LEG_RINGING) {
        const int64_t armed_us = call->deadline.us - t->ring_timeout.us;
        audit_rule_always(c, caller->state == LEG_RINGBACK, "a caller does not hear the ringing");
        audit_rule_always(c, armed_us >= caller->since.us && armed_us <= cm->now.us,
                          "a phone rings for a wrong time");
    } else {
        audit_rule_always(c, caller->state == LEG_QUEUED && target->state == LEG_QUEUED,
                          "a caller is not told of the queue");
        audit_rule_always(c, call->deadline.us >= target->since.us + t->route_timeout.us,
                          "a caller waits for a route for a wrong time");
    }
}

void audit_routes_check(struct audit *a, struct callmanager *cm, const struct call *call)
{
    const struct audit_case c = audit_case_of(a, cm->self, call->id.v);
    const struct topology_timers *t = &a->topology->timers;
    const struct party *caller = &cm->parties[call->parties[0]];
    const struct party *last = &cm->parties[call->parties[call->parties_n - 1]];
    const bool retries = call->again[0] != '\0';

    audit_rule_always(c, call->routing || !proc_id_some(call->route_origin),
                      "a finished route has no result");
    audit_rule_always(c, !retries || call->deadline.us <= cm->now.us + RETRY_US,
                      "an offer is not repeated in time");

    if (call->caller_left && !call->routing) {
        audit_rule_always(c, call->deadline.us <= cm->now.us,
                          "a hang-up still waits after its offer was answered");
    } else if (party_established(caller)) {
        audit_rule_always(c,
                          !audit_voice_is_set(call->deadline) && !call->routing &&
                              (call->parties_n > 1 || call->lost > 0),
                          "a party talks in a call that is not established");
    } else if (call->routing) {
        audit_rule_always(c, caller->state == LEG_QUEUED && last->asked != retries,
                          "a route is pending without an offer");
        audit_rule_always(c, call->deadline.us <= cm->now.us + route_offer_timeout(t).us,
                          "an offer has no timeout");
    } else if (call->parties_n > 1) {
        const struct audit_leg *leg = &a->voice->procs[cm->self.v].manager.legs[call->parties[1]];
        audit_rule_always(c,
                          audit_voice_is_set(call->deadline) || call_id_eq(leg->parked, call->id),
                          "a caller waits without a limit, and no router said so");
        check_target(c, cm, call);
    } else if (caller->state == LEG_QUEUED) {
        audit_rule_always(c, audit_voice_is_set(call->deadline),
                          "a party is alone in a call for ever");
        audit_rule_always(c, retries || !is_reachable(cm, caller->other),
                          "a caller is not offered to the holder of the route point");
    } else if (caller->state == LEG_DIALING) {
        const struct device_id called = topology_number(a->topology, call->again);
        audit_rule_always(c,
                          topology_sip_user(a->topology, called)[0] != '\0' &&
                              call->again_until.us <= cm->now.us + t->raft_election.us &&
                              call->again_until.us + RETRY_US > call->deadline.us,
                          "a caller waits for an owner too long, or not for a SIP phone's");
    } else {
        audit_rule_always(c,
                          caller->state == LEG_RINGBACK && retries &&
                              call->again_until.us + RETRY_US > call->deadline.us,
                          "a caller waits for nothing");
    }
}
