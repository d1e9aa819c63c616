/* trial_cue: the moments after which a server is most vulnerable, because it has just changed
 * something that it has not yet stored, or told the others. A drawn trial aims steps at them. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_CUE_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_CUE_H

#include "cluster/sim/sim_history.h"

enum trial_cue_kind {
    TRIAL_CUE_OVERWRITE = 1 << 0, /* a leader has taken entries out of its log */
    TRIAL_CUE_INSTALL = 1 << 1,   /* it has installed a snapshot */
    TRIAL_CUE_LEADER = 1 << 2,    /* it has won an election */
    TRIAL_CUE_MEMBERS = 1 << 3    /* its log has other members */
};
#define TRIAL_CUE_ALL 15u

struct trial_cue {
    unsigned kinds;        /* that this trial heeds */
    size_t read;           /* events */
    struct proc_id server; /* of the last such moment; none: it has been used */
    int64_t at_us;
};

/* Read the new events. Returns whether one of them is such a moment. */
bool trial_cue_read(struct trial_cue *cue, const struct sim_history *history);

#endif
