/* client_facts: what a PG side had to know of an agent, for both parts of the judge CLI-1. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_CLIENT_FACTS_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_CLIENT_FACTS_H

#include "cluster/judge/check/history/history.h"

#define CLIENT_FACTS_UNWATCHED "a fault or a move may have kept the news of a call from the side"

/* States of agents are in Cisco's numbers. */
#define CLIENT_FACTS_UNKNOWN 9
#define CLIENT_FACTS_HOLD    10
#define CLIENT_FACTS_STATES  11

/* An agent's phone as one side sees it, in the activation in which an event happened. */
struct client_facts_view {
    struct proc_id side;
    struct device_id device;
    size_t event;
};

/* TOLERANCE_STAMP_SKEW_US; in virtual time, nothing. */
int64_t client_facts_skew_us(const struct history *h);
/* The new state in an AGENT_STATE event. */
uint32_t client_facts_state(const struct event *e);
const char *client_facts_name(uint32_t state);
/* The index of the process's last event of a kind before the event `until`; 0 if there is none. */
size_t client_facts_last(const struct history *h, enum event_kind kind, struct proc_id proc,
                         size_t until);

/* The states, as bits, in which the side had the agent within that time. */
uint32_t client_facts_states(const struct history *h, struct client_facts_view view,
                             int64_t from_us, int64_t until_us);
/* The same at the view's event, which the side itself logged. There are several only if the side
 * took the state from its peer at an unknown moment. */
uint32_t client_facts_states_at(const struct history *h, struct client_facts_view view);
/* Whether all from the phone to the side worked, so that the side had to know the phone's calls. */
bool client_facts_watched(const struct history *h, struct client_facts_view view, int64_t from,
                          int64_t until);

#endif
