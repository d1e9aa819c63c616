#include "cluster/chaos/runner/moment.h"

#include "node/base/event_values.h"

#include <string.h>

/* A pre-vote binds nobody, and is not stored. */
static bool is_vote(const struct event *e)
{
    return e->kind == EVENT_RAFT_VOTE && event_raft_vote_ballot(e) == BALLOT_GRANTED &&
           strncmp(e->text, "vote", strlen("vote")) == 0;
}

struct moment moment_find(struct moment_finder *f, const struct event *e)
{
    if (is_vote(e)) {
        return (struct moment){SCENARIO_MOMENT_VOTE, e->proc};
    }
    if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
        return (struct moment){SCENARIO_MOMENT_ELECTION, e->proc};
    }
    if (e->kind == EVENT_RAFT_SNAPSHOT && strcmp(e->text, "taken") == 0) {
        return (struct moment){SCENARIO_MOMENT_SNAPSHOT, e->proc};
    }
    if (e->kind == EVENT_RAFT_SNAPSHOT && strcmp(e->text, "installed") == 0) {
        return (struct moment){SCENARIO_MOMENT_INSTALL, e->proc};
    }

    /* The controller repeats the grant of a side that has only reconnected. */
    if (e->kind == EVENT_PG_GRANTED && e->peer.v <= PROCS_MAX && e->epoch > f->granted[e->peer.v]) {
        f->granted[e->peer.v] = e->epoch;
        return (struct moment){SCENARIO_MOMENT_PG_SWITCH, e->peer};
    }
    return (struct moment){.kind = SCENARIO_MOMENT_NONE};
}
