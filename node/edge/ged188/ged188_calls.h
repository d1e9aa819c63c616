/* ged188_calls: the calls as the CTI Server shows them, and the devices in each. */
#ifndef NODE_EDGE_GED188_GED188_CALLS_H
#define NODE_EDGE_GED188_GED188_CALLS_H

#include "node/edge/ged188/ged188_events.h"

/* The event's device in the event's call; both are added if they are new. NULL: a table is full. */
struct ged188_party *ged188_calls_join(struct ged188_server *s, const struct msg_device_event *e);
/* Take a device out of a call, if it is in it. A call without devices ends, unless another one
 * joins within `wait`; so `call` may be gone afterwards. */
void ged188_calls_leave(struct ged188_server *s, struct ged188_call *call,
                        struct ged188_change change, struct duration wait);
/* Forget all calls, silently. */
void ged188_calls_clear(struct ged188_server *s);
/* End the calls that left one device and never reached another. Returns whether some are still
 * due. */
bool ged188_calls_sweep(struct ged188_server *s);

/* The ConnectionCallID of a call. It is the same at both sides. */
uint32_t ged188_calls_number(struct call_id id);
/* Whether a request's field names a call. The guide has both 0 and 0xffffffff for none. */
bool ged188_calls_is_named(uint32_t number);
/* The call with this ConnectionCallID, and a device's part in a call; NULL if there is none. */
struct ged188_call *ged188_calls_find(struct ged188_server *s, uint32_t number);
struct ged188_party *ged188_calls_party(struct ged188_call *call, struct device_id device);
/* The call with this id, or NULL. */
struct ged188_call *ged188_calls_of(struct ged188_server *s, struct call_id id);
/* The device that stands for the call in an event that is about no single connection. */
struct device_id ged188_calls_device(const struct ged188_call *call);

/* The number of calls that wait at a route point; 0 for any other device. */
uint32_t ged188_calls_queued(const struct ged188_server *s, struct device_id device);

#endif
