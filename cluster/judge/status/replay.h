/* replay: what a recorded run looked like at a moment, as a cluster status: which processes were
 * up, which node led, which node served which device, which calls were up, what the agents did.
 *
 * Pure: a prepared history in, a cluster status and its lists out; no clock, no cluster. It runs
 * forward from event to event.
 *
 * The registry of a node is never guessed: every node applies the same log, so what one node traced
 * for an index holds for all, and a node knows everything up to the index that it has shown. */
#ifndef CLUSTER_JUDGE_STATUS_REPLAY_H
#define CLUSTER_JUDGE_STATUS_REPLAY_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/status/cluster_status.h"
#include "node/base/wall.h"

/* A real node logs the changes of one entry one after the other, so a moment may fall among them.
 * The rest follows within this time. */
#define REPLAY_FORESEE_US 1000000

struct replay;
struct replay_legs;
struct site_state;

/* History and wall clock are borrowed. */
void replay_new(const struct history *history, const struct wall *wall, struct replay **ret_replay);
void replay_free(struct replay **replay);

/* To reach a moment, take the events until then in batches, foresee those of the following
 * REPLAY_FORESEE_US that have these kinds, and show it. That fills *ret_status, including its
 * totals. The history may be only a sketch (run_outline.h). */
extern const enum event_kind replay_foreseen_kinds[];
void replay_take(struct replay *replay, const struct history *batch);
void replay_foresee(void *replay, const struct event *e);
void replay_show(struct replay *replay, int64_t at_us, struct cluster_status *ret_status);
/* Return to a moment that was reached before, with copies of its site and its open legs. */
void replay_return(struct replay *replay, const struct site_state *site,
                   const struct replay_legs *legs);
const struct replay_legs *replay_open_legs(const struct replay *replay);
/* The state of the reducer at the moment that was shown last. */
const struct site_state *replay_site(const struct replay *replay);
/* The lists at that moment. Rows are the caller's, in the order of the live
 * lists; `since_us` and `for_us` are on the history's clock.
 * Errors   only for devices, ERR_STATE: the node is not up */
MUST_CHECK enum err replay_devices(const struct replay *replay, struct proc_id node,
                                   struct msg_op_device **ret_rows, uint32_t *ret_n,
                                   uint64_t *ret_index);
void replay_calls(struct replay *replay, struct msg_op_call **ret_rows, uint32_t *ret_n);
/* Lists only the agents of PG pairs that have an active side. */
void replay_agents(const struct replay *replay, struct msg_op_agent **ret_rows, uint32_t *ret_n);
/* Count the devices by location, from the registry of cluster_status_node(); as
 * cluster_status_no_homes if no node is up. */
MUST_CHECK enum err replay_homes(struct replay *replay, const struct cluster_status *cluster_status,
                                 struct cluster_status_homes *ret_homes);

#endif
