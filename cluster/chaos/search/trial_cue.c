#include "cluster/chaos/search/trial_cue.h"

#include "cluster/chaos/runner/fault_moment.h"

static unsigned kind_of(const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_RAFT_TRUNCATED:
        return TRIAL_CUE_OVERWRITE;
    case EVENT_RAFT_MEMBERS:
        return e->epoch > 1 ? TRIAL_CUE_MEMBERS : 0; /* entry 1 has the first members */
    case EVENT_RAFT_SNAPSHOT:
    case EVENT_RAFT_STATE:
        break;
    default:
        return 0;
    }

    const enum scenario_moment moment = fault_moment_find(&(struct fault_moment_finder){0}, e).kind;
    if (moment == SCENARIO_MOMENT_INSTALL) {
        return TRIAL_CUE_INSTALL;
    }
    return moment == SCENARIO_MOMENT_ELECTION ? TRIAL_CUE_LEADER : 0;
}

bool trial_cue_read(struct trial_cue *cue, const struct sim_history *history)
{
    bool found = false;
    for (; cue->read < history->events_n; cue->read++) {
        const struct event *e = &history->events[cue->read];
        if ((kind_of(e) & cue->kinds) != 0) {
            cue->server = e->proc;
            cue->at_us = e->at.us;
            found = true;
        }
    }
    return found;
}
