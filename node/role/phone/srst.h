/* srst: when a phone of a branch moves to its SRST router, and when it returns to a node.
 *
 *   with a node --no member of its group answers--> waiting --the router's delay--> at the router
 *        ^                                             |                                 |
 *        +--------------- a member answers ------------+                                 |
 *        +--------------- idle, and a member was reachable for the monitor's time -------+
 *
 * At the router the phone's station rests in UNREGISTERED, without a deadline.
 *
 * Source: docs/reference/places.md, "SRST". */
#ifndef NODE_ROLE_PHONE_SRST_H
#define NODE_ROLE_PHONE_SRST_H

#include "node/station/station.h"

/* A key press that the router has not handled yet. */
struct srst_request {
    enum key key; /* KEY_NONE: there is none */
    struct call_id call;
};

struct srst {
    uint16_t place; /* of its router, as 1 + index into places; 0: it has none */
    bool on;        /* the router serves the phone */
    /* Since when the router serves it, or else since when no node has answered; or NEVER. */
    struct instant since;
    struct instant deadline;
    struct srst_request request;
    struct device_id partner; /* the other phone of its call; none: the public network */
};

void srst_init(struct srst *s, const struct station_env *env, struct device_id phone);
/* A node has answered the phone, if only with a refusal. */
void srst_heard(struct srst *s);
/* Move the phone to the router or back, if that is due. Call after each event of the phone. */
void srst_review(struct srst *s, struct station *station, struct station_env *env,
                 struct instant now, bool idle);

#endif
