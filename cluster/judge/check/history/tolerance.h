/* tolerance: the fixed times that the checks allow, each with its reason.
 *
 * Timers of the site come from its topology instead. A wider tolerance hides bugs, so first add
 * damage that shows what the check still catches. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_TOLERANCE_H
#define CLUSTER_JUDGE_CHECK_HISTORY_TOLERANCE_H

#include <stdint.h>

/* ---- Logs and clocks ---- */

/* A process hands its events to the kernel sooner. */
#define TOLERANCE_LOG_BUFFER_US INT64_C(1000000)
/* A real process stamps an event with the time at which it took its input, which may be earlier. */
#define TOLERANCE_STAMP_SKEW_US INT64_C(250000)
/* A failover takes about this long, so a larger error of the clocks hides its stale reads. */
#define TOLERANCE_CLOCK_ERROR_US INT64_C(1000000)
/* A phone's wait may seem short by one part in so many, because clocks and observers differ. */
#define TOLERANCE_EARLY_PART 10

/* ---- Faults ---- */

/* A kill takes effect this soon after it is logged, even on a busy machine. */
#define TOLERANCE_KILL_US INT64_C(2000000)
/* Failures this close to the first one belong to the same fault. */
#define TOLERANCE_SAME_FAULT_US INT64_C(2000000)
/* A message that is in flight at a fault arrives within this time. */
#define TOLERANCE_IN_FLIGHT_US INT64_C(300000)
/* A message has arrived by then, or its link has logged a stall. */
#define TOLERANCE_TRANSIT_US INT64_C(250000)

/* ---- Nodes, devices and media ---- */

/* What was committed or admitted before a fault is logged at most this much later. */
#define TOLERANCE_ADMITTED_US INT64_C(500000)
/* A node logs a change of its lease in the turn after it, and answers a commit a little later. */
#define TOLERANCE_LEASE_EDGE_US INT64_C(200000)
/* A leader without a majority may take so many election timeouts to step down. */
#define TOLERANCE_STEP_DOWN_ELECTIONS 4
/* The time limit for gateways, which fail over together and without waiting for a timeout. */
#define TOLERANCE_GATEWAY_FAILOVER_US INT64_C(3000000)
/* A fleet learns of dropped datagrams with the next one, and logs them ten times a second. */
#define TOLERANCE_DROP_LOG_US INT64_C(1000000)
/* Media may pause for so many of their intervals. */
#define TOLERANCE_GAP_INTERVALS 10

/* A node that applies nothing of its backlog for so long stands still. */
#define TOLERANCE_APPLY_US INT64_C(2000000)

/* ---- Calm periods (calm.h) ---- */

/* What follows from a change that all notice at once, such as a crash, is over within this time. */
#define TOLERANCE_CALM_US INT64_C(1500000)
/* A dialled phone rings, and a key has its effect, within this time. */
#define TOLERANCE_KEY_US INT64_C(1000000)
/* The answer to a write or a read reaches its client at most this long after it is due. */
#define TOLERANCE_ANSWER_US INT64_C(1000000)
/* So much of a stream arrives. A fleet may skip a datagram without being late enough to log it. */
#define TOLERANCE_AUDIO_PERCENT 75

/* ---- Agents ---- */

/* How long the loss of a phone may take to reach the router, through registry, CTI and PG. */
#define TOLERANCE_PHONE_NEWS_US INT64_C(1500000)
/* A logout follows its cause within this time. */
#define TOLERANCE_LOGOUT_CAUSE_US INT64_C(15000000)
/* An agent who is not ready for this long is on a break. */
#define TOLERANCE_AGENT_BREAK_US INT64_C(5000000)

/* ---- PG sides and their clients ---- */

/* A side that resumes after a hang learns within this time whether it is still active. */
#define TOLERANCE_PG_AWAKE_US INT64_C(2000000)
/* On a busy machine, a side logs the loss of its peer this long after the last missed heartbeat. */
#define TOLERANCE_PG_NOTICE_US INT64_C(700000)
/* How long the news of a call may take from one process to another, if nothing is disturbed. */
#define TOLERANCE_CALL_NEWS_US INT64_C(3000000)
/* An input may wait for this long before it is on its way to the standby; less in virtual time. */
#define TOLERANCE_STATE_COPY_US       INT64_C(1000000)
#define TOLERANCE_STATE_COPY_EXACT_US INT64_C(20000)
/* A side that is short of room may drop the variables of a call that it has missed for longer. */
#define TOLERANCE_VARIABLES_KEPT_US INT64_C(180000000)

/* ---- The controller ---- */

/* A side that wakes has read all that waited within this time. */
#define TOLERANCE_BACKLOG_US INT64_C(250000)
/* A side stops in the same step in which it loses a path. It may trace other events in that step,
 * so only an event that comes this much later shows that the side went on. */
#define TOLERANCE_MDS_STEP_US INT64_C(1000000)
/* The controller has to learn within this time that a PG pair has lost control. */
#define TOLERANCE_CONTROL_NEWS_US INT64_C(500000)
/* For work that a stopping side had already begun, and for a leg's setup and teardown. */
#define TOLERANCE_STOPPING_US INT64_C(500000)
/* A side takes over this soon after it has detected the loss of its peer. */
#define TOLERANCE_TAKE_OVER_US INT64_C(500000)
/* A request is retried over the other path this soon after the loss of a path is detected. */
#define TOLERANCE_ASK_AGAIN_US INT64_C(1000000)
/* A route request from this long before a fault may still be pending. */
#define TOLERANCE_ROUTE_PENDING_US INT64_C(3000000)
/* A route may be logged this long after the next restart has begun. */
#define TOLERANCE_ROUTE_LOG_US INT64_C(1000)

/* ---- Call records ---- */

/* The PG writes a cut call's row when it detects the fault. The limit is this time plus so many
 * private heartbeats: five seconds with the timers of lab and srnd. */
#define TOLERANCE_CUT_RECORD_US         INT64_C(4000000)
#define TOLERANCE_CUT_RECORD_HEARTBEATS 10
/* A call record reaches the database at most this long after it was due. */
#define TOLERANCE_RECORD_DELIVERY_US INT64_C(3000000)
/* A side whose disk and processor work commits a record at most this long after it wrote it. */
#define TOLERANCE_COMMIT_US INT64_C(1000000)
/* A simulated commit takes 1.5 ms at most, and may wait for the one before it. */
#define TOLERANCE_COMMIT_EXACT_US INT64_C(5000)
/* The time of a record is converted from a wall clock, with some error. */
#define TOLERANCE_SAME_TIME_US INT64_C(1000)
/* A record has whole seconds. */
#define TOLERANCE_ROUNDING_US INT64_C(1000000)
/* The fleet writes a leg into its log at most this long after its end, plus twice the mean wrap-
 * up. */
#define TOLERANCE_LEG_LOG_US INT64_C(4000000)
/* The news of a leg passes three links, and a link that takes 200 ms is logged as stalled. */
#define TOLERANCE_LEG_NEWS_US INT64_C(900000)
/* The step of the search for a time in which a side had to hear of a leg. */
#define TOLERANCE_LEG_SAMPLE_US INT64_C(100000)
/* In virtual time, an input of the active side reaches the standby this soon. */
#define TOLERANCE_LEG_COPY_EXACT_US INT64_C(5000)
/* If a leg begins or ends this close to a fault or a PG switch, the outcomes of both orders are
 * accepted. In virtual time, only the news needs time to arrive. */
#define TOLERANCE_EITHER_ORDER_US       INT64_C(700000)
#define TOLERANCE_EITHER_ORDER_EXACT_US INT64_C(20000)
/* A call that its CallManager drops in setup ends this long after the failure at most. */
#define TOLERANCE_SETUP_DROP_US INT64_C(2000000)

#endif
