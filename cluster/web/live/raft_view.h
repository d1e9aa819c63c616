/* raft_view: what the Raft view shows besides the state of the site: logs, votes, election timers,
 * the leaders' progress, the latest step in words, and one phone's registration on its way through
 * the log. Part of the dashboard; a copy is a checkpoint. */
#ifndef CLUSTER_WEB_LIVE_RAFT_VIEW_H
#define CLUSTER_WEB_LIVE_RAFT_VIEW_H

#include "cluster/judge/figures/raft_logs.h"
#include "cluster/judge/figures/staleness.h"

#include <jansson.h>

#define RAFT_VIEW_STEP_MAX 6 /* sentences of one moment; later ones are left out */
#define RAFT_VIEW_STEP_LEN 240
#define RAFT_VIEW_REQUESTS 4

struct raft_view_node {
    struct proc_id voted_for;
    bool pre_vote;
    int64_t timer_from_us, timer_until_us;             /* 0: it has no timer, or none is recorded */
    int64_t match[NODES_MAX + 1], next[NODES_MAX + 1]; /* of a leader; next 0: not recorded */
};

/* A time of 0 means "not yet". */
struct raft_view_registration {
    struct device_id phone; /* none: no phone has asked yet */
    struct proc_id node;
    int64_t index, term; /* of its entry; term 0: only the index is known */
    int64_t asked_us, appended_us, committed_us, answered_us;
    enum reason refused;
    bool provisional; /* its node has answered without a commit */
};

struct raft_view_request {
    struct request request;
    struct staleness_write newest; /* of its key, when it began */
};

/* All zero at first. */
struct raft_view {
    struct raft_logs logs;
    struct raft_view_node nodes[NODES_MAX + 1]; /* by proc.v */
    struct raft_view_registration registration;
    struct raft_view_request requests[RAFT_VIEW_REQUESTS]; /* the last writes and reads by hand */
    uint32_t requests_n;
    struct staleness_newest written;
    uint64_t highest_value; /* that was written by hand, so that the page can write a new one */
    int64_t step_us;
    char step[RAFT_VIEW_STEP_MAX][RAFT_VIEW_STEP_LEN];
    uint32_t step_n;
};

/* `site` must have just taken the same event. Returns whether the registration has moved on;
 * requests and refusals do not count, because phones repeat them all the time while there is no
 * leader. */
bool raft_view_take(struct raft_view *v, const struct site_state *site, const struct event *e);
/* Add a sentence to the step of its moment. */
void raft_view_note(struct raft_view *v, int64_t at_us, const char *sentence);
json_t *raft_view_json(const struct raft_view *v, const struct site_state *site);

#endif
