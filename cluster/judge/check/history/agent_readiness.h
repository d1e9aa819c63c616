/* agent_readiness: when a simulated agent was at work with an idle phone, and whether its desktop
 * then showed READY. It reads only what the fleet logged. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_AGENT_READINESS_H
#define CLUSTER_JUDGE_CHECK_HISTORY_AGENT_READINESS_H

#include "cluster/judge/check/history/history.h"

/* A time in which nothing changed for an agent who wanted calls, and whose phone was registered and
 * idle. */
struct agent_readiness_spell {
    const struct topology_agent *agent;
    int64_t from, until;
    bool ready;
    int64_t due; /* when wrap-up, a reservation, or the pause after a missed call was over */
};

struct agent_readiness {
    struct agent_readiness_spell *spells; /* grouped by agent, each in order of time */
    size_t n;
};

/* An agent at a SIP phone, one that a CTI client drives, or one of an older fleet has no spell. Nor
 * has one who lost the phone, until READY again, unless the policy `login` is `auto`. Free with
 * agent_readiness_free. */
void agent_readiness_find(const struct history *h, struct agent_readiness *ret_staff);
void agent_readiness_free(struct agent_readiness *staff);
/* The agent's spell that holds from..until; or NULL. */
const struct agent_readiness_spell *agent_readiness_during(const struct agent_readiness *staff,
                                                           const struct topology_agent *agent,
                                                           int64_t from, int64_t until);

#endif
