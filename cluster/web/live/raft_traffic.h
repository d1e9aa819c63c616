/* raft_traffic: the Raft messages of a span of time, each with its fate.
 *
 * A simulation with `raft_trace` records all of them. Other runs record only when the messages of
 * elections were sent. */
#ifndef CLUSTER_WEB_LIVE_RAFT_TRAFFIC_H
#define CLUSTER_WEB_LIVE_RAFT_TRAFFIC_H

#include "cluster/web/live/playback.h"

#define RAFT_TRAFFIC_FLIGHT_US 3000000 /* a message that is older than this is not shown */

/* The messages that were on their way at some time in from_us..until_us, in the order in which they
 * were sent, as a new array; at most `most`. Returns the errors of the database. */
MUST_CHECK enum err raft_traffic_json(const struct playback *t, int64_t from_us, int64_t until_us,
                                      size_t most, json_t **ret_messages);

#endif
