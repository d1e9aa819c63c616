/* assumptions: what the figures depend on: the timers, with their sources
 * (docs/reference/impact.md), and the assumptions that apply to a site. */
#ifndef CLUSTER_STUDY_IMPACT_ASSUMPTIONS_H
#define CLUSTER_STUDY_IMPACT_ASSUMPTIONS_H

#include "cluster/study/impact/phrase.h"

#include <jansson.h>

enum assumptions_timer {
    ASSUMPTIONS_KEEPALIVE,
    ASSUMPTIONS_REGISTRATIONS,
    ASSUMPTIONS_JTAPI,
    ASSUMPTIONS_POINT_MONITORS,
    ASSUMPTIONS_PHONE_MONITORS,
    ASSUMPTIONS_PRIVATE,
    ASSUMPTIONS_VISIBLE,
    ASSUMPTIONS_DESKTOP,
    ASSUMPTIONS_FALLBACK,
    ASSUMPTIONS_HOLD_DOWN,
    ASSUMPTIONS_TCP_RETRIES,
    ASSUMPTIONS_SIP,
    ASSUMPTIONS_NODE_DOWN,
    ASSUMPTIONS_DESKTOP_RECOVERY,
    ASSUMPTIONS_SIGN_INS,
    ASSUMPTIONS_LOGIN_RETRY,
    ASSUMPTIONS_SRST_DELAY,
    ASSUMPTIONS_SRST_MONITOR,
    ASSUMPTIONS_TIMERS
};

struct assumptions {
    const char *name;
    struct phrase value;
    const char *source; /* short: "Cisco default", "design guide", "assumed" or "set here" */
    const char *reference;
    const char *key; /* of the topology file that sets it; perhaps two */
};

struct assumptions assumptions_of(const struct topology *t, enum assumptions_timer timer);
/* A new JSON array with the assumptions that apply to the site, as strings. */
json_t *assumptions_list(const struct study *s);

#endif
