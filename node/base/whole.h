/* whole: the one definition of a whole server, which has all that its role needs.
 *
 * `rehome status` gets the facts by asking the servers; the live page and LIVE-1 get them from
 * the events. For example, a PG side that runs but has no path to a controller is not whole. */
#ifndef NODE_BASE_WHOLE_H
#define NODE_BASE_WHOLE_H

#include "node/base/members.h"
#include "node/base/vocabulary.h"

/* From WHOLE_LEASE on, a server needs a link to another server to meet the need. */
enum whole_need {
    WHOLE_CALLMANAGER,
    WHOLE_CTIMANAGER,
    WHOLE_LEASE,
    WHOLE_LOG, /* a node that has lost its log does not vote until it has a new one */
    WHOLE_CONTROLLER,
    WHOLE_PROVIDER,
    WHOLE_MONITORS,
    WHOLE_ACTIVE_SIDE,
    WHOLE_PARTNER, /* a controller side is paired with the other */
    WHOLE_NEEDS
};

#define WHOLE_BIT(need) (1u << (need))

/* What is known of a running server. Only the fields of its kind count. */
struct whole_facts {
    bool callmanager, ctimanager, lease, abstains;          /* of a node */
    bool controller, provider, lacks_monitors, pair_active; /* of a PG side */
    enum mds_state mds;                                     /* of a controller side */
};

/* The WHOLE_BITs of what the server needs. A spare node serves nobody, so it needs nothing, and
 * neither does a PG side need a provider there. */
uint32_t whole_needs(const struct topology *t, struct members members, struct proc_id server);
/* The WHOLE_BITs of the needs that these facts meet. */
uint32_t whole_met(const struct whole_facts *facts);
/* The first need that the server has and does not meet; WHOLE_NEEDS if it is whole. */
enum whole_need whole_lack(const struct topology *t, struct members members, struct proc_id server,
                           const struct whole_facts *facts);

#endif
