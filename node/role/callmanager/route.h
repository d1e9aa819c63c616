/* route: sends a call to its target: a phone that rings, or a route point where the call waits.
 *
 *   to a phone:                          offered --rings--> RINGBACK
 *                                           +----refused--> the call fails
 *
 *   at a route point:  QUEUED --ROUTE--> offered --rings--> RINGBACK; the route point's leg
 *                        ^                  |               ends with REDIRECTED
 *                        +-----refused------+               the CTI Manager gets the reason
 *
 * A phone of another node gets the offer by sdl_offer. An offer to a phone that is falling back is
 * retried. A caller stays at the route point until the phone rings, so a busy phone on any node
 * does not end the call. If an agent's phone rings in vain, the caller returns there.
 *
 * Source: docs/development/protocol/calls.md, docs/development/protocol/route-points.md. */
#ifndef NODE_ROLE_CALLMANAGER_ROUTE_H
#define NODE_ROLE_CALLMANAGER_ROUTE_H

#include "node/role/callmanager/call.h"

/* How long an offer waits for another node: as long as a mesh session may be silent. */
struct duration route_offer_timeout(const struct topology_timers *timers);

/* Follow the number's forwards, and ring there (or wait at a route point); the first party becomes
 * RINGBACK or QUEUED, at once or when the phone rings. On failure it returns the reason, and only
 * the deadline may have changed. */
enum reason route_begin(struct callmanager *cm, struct call *call, const char *number);
/* Handle KEY_ROUTE on the leg of a route point. The phone of that number rings even if it is
 * forwarded. An empty number queues the caller without a time limit. If NONE is returned and
 * `call->routing` is set, the result is still pending; it goes to the requester given to
 * route_answer_to. */
enum reason route_key(struct callmanager *cm, struct call *call, struct party *p,
                      const char *number);
/* Record the requester of the pending ROUTE. */
void route_answer_to(struct call *call, struct proc_id origin, uint64_t id);
/* A party accepted the offered call. Does nothing if the party had no offer. */
void route_taken(struct callmanager *cm, struct call *call, struct party *p);
/* The party that was offered the call has left it without ringing. The call may be freed. */
void route_refused(struct callmanager *cm, struct call *call, const char *number,
                   enum reason reason);
/* The phone that rang did not take the call. If it is an agent's, and a route point sent the call,
 * the caller waits there again, and the phone's leg ends with NO_ANSWER; the call may be freed.
 * Otherwise this returns false, and nothing has changed. */
bool route_return(struct callmanager *cm, struct call *call, struct device_id phone,
                  enum reason reason);
/* The caller hangs up. Returns true if the call must last until an offer is answered, because the
 * offer went to an agent of another PG pair. The route point's pair does not monitor that phone, so
 * only the end of its own leg tells it whether the other pair writes the record. */
bool route_defers_hang_up(struct callmanager *cm, struct call *call);
/* Answer a pending ROUTE with NO_CALL, because the call is ending. */
void route_forget(struct callmanager *cm, struct call *call);
/* Handle the timeout of a call that is not established. The call may be freed. */
void route_expire(struct callmanager *cm, struct call *call);

/* The leg at the route point where the first party waits; NULL if it is not waiting at one. */
struct party *route_point_of(struct callmanager *cm, const struct call *call);
/* The call lost its leg at a route point that `from` held. It waits, and is offered to the next
 * node that holds the route point. The call may be freed. */
void route_point_lost(struct callmanager *cm, struct call *call, struct device_id device,
                      struct proc_id from);
/* A node holds this route point (again): offer the calls that wait for it. */
void route_point_held(struct callmanager *cm, struct device_id device);
/* The session with this node is up again: offer the calls that wait for its route points. */
void route_node_up(struct callmanager *cm, struct proc_id node);
/* Report the call's failure to the route point that routed it, if any. */
void route_report_failure(struct callmanager *cm, const struct call *call, enum reason reason);

#endif
