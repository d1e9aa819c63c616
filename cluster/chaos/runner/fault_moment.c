#include "cluster/chaos/runner/fault_moment.h"

#include "node/base/event_values.h"

#include <string.h>

/* A pre-vote binds nobody, and is not stored. */
static bool is_vote(const struct event *e)
{
    return e->kind == EVENT_RAFT_VOTE && event_raft_vote_ballot(e) == BALLOT_GRANTED &&
           strncmp(e->text, "vote", strlen("vote")) == 0;
}

struct fault_moment fault_moment_find(struct fault_moment_finder *f, const struct event *e)
{
    if (is_vote(e)) {
        return (struct fault_moment){SCENARIO_MOMENT_VOTE, e->proc};
    }
    if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
        return (struct fault_moment){SCENARIO_MOMENT_ELECTION, e->proc};
    }
    if (e->kind == EVENT_RAFT_SNAPSHOT && strcmp(e->text, "taken") == 0) {
        return (struct fault_moment){SCENARIO_MOMENT_SNAPSHOT, e->proc};
    }
    if (e->kind == EVENT_RAFT_SNAPSHOT && strcmp(e->text, "installed") == 0) {
        return (struct fault_moment){SCENARIO_MOMENT_INSTALL, e->proc};
    }

    /* The controller repeats the grant of a side that has only reconnected. */
    if (e->kind == EVENT_PG_GRANTED && e->peer.v <= PROCS_MAX && e->epoch > f->granted[e->peer.v]) {
        f->granted[e->peer.v] = e->epoch;
        return (struct fault_moment){SCENARIO_MOMENT_PG_SWITCH, e->peer};
    }
    return (struct fault_moment){.kind = SCENARIO_MOMENT_NONE};
}
