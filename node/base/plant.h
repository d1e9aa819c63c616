/* plant: bugs that are planted on purpose, one at a time, to show that a judge of
 * cluster/judge/check finds the bug that it is meant to catch
 * (docs/development/adr/0013-planted-bugs.md).
 *
 * They exist only in builds with REHOME_PLANTS (the preset `dev`). In every other build PLANTED()
 * is the constant false, so that nothing of a bug is left in the programs. The selected bug is the
 * only mutable global in the lower layers: it is set before a run begins, and a run with no bug
 * selected is the same as one without REHOME_PLANTS. */
#ifndef NODE_BASE_PLANT_H
#define NODE_BASE_PLANT_H

/* X(name, word on the command line, the judge that must catch it, what the bug does) */
#define PLANT_MAP(X)                                                                               \
    X(ACK_EARLY, "ack-early", "REG-1", "a registration is acknowledged before it is committed")    \
    X(SIP_ACK_EARLY, "sip-ack-early", "REG-1", "a SIP phone gets its 200 before it has an owner")  \
    X(OLD_EPOCH, "old-epoch", "REG-2", "a CallManager forgets to look at epochs")                  \
    X(NO_LEASE, "no-lease", "REG-2", "a CallManager goes on without a lease")                      \
    X(STALE_READ, "stale-read", "REG-3",                                                           \
      "a linearizable lookup is answered from the local replica")                                  \
    X(SKIP_COMMAND, "skip-command", "REG-4", "one replica does not apply every command")           \
    X(STAY_PUT, "stay-put", "HOME-1", "a device asks only the first member of its group")          \
    X(NO_FALLBACK, "no-fallback", "HOME-1", "a device never goes home")                            \
    X(SIP_NO_FALLBACK, "sip-no-fallback", "SIP-SIM", "no node asks for a SIP phone to come home")  \
    X(SIP_KEEP_CALL, "sip-keep-call", "SIP-SIM", "a backup keeps the call of a silent SIP phone")  \
    X(NO_WATCH, "no-watch", "HOME-2", "a device goes home without waiting for the watch")          \
    X(DEAF, "deaf", "HOME-2", "a device does not hear that its keepalives are answered")           \
    X(MUTE, "mute", "CALL-1", "a phone stops its media when its CallManager is lost")              \
    X(FEATURES, "features", "CALL-2", "a phone puts a preserved call on hold")                     \
    X(TWICE, "twice", "CTI-1", "a CTI Manager sends events again, and the PG applies them again")  \
    X(PASS_OVER, "pass-over", "CTI-1", "a CTI Manager loses events, and the PG passes over it")    \
    X(UNTOLD_STATE, "untold-state", "CLI-1", "CTI clients do not hear that an agent is reserved")  \
    X(UNTOLD_CALL, "untold-call", "CLI-1", "the snapshot of a phone leaves out its calls")         \
    X(UNTOLD_BEGIN, "untold-begin", "CLI-1", "a new session is not told of the calls that are up") \
    X(LOSE_VARIABLES, "lose-variables", "CLI-1", "a PG switch loses the variables of all calls")   \
    X(CROSS_CONNECT, "cross-connect", "CTI-2", "a PG side uses the other side's CTI Manager")      \
    X(TWO_ACTIVE, "two-active", "PG-1", "the controller grants one epoch to both sides")           \
    X(FAIL_BACK, "fail-back", "PG-2", "side B gives up when side A is well again")                 \
    X(MINORITY, "minority", "MDS-1", "a lone controller side never counts its paths again")        \
    X(ROW_TWICE, "row-twice", "TCD-1", "a call record is written twice, under two ids")            \
    X(ROW_LOST, "row-lost", "TCD-1", "some call records are not written")                          \
    X(AMEND, "amend", "TCD-2", "a call record is amended")                                         \
    X(ROUTE_TO_NOBODY, "route-to-nobody", "AGT-1", "an agent whose phone is lost is ready again")  \
    X(LOG_OUT, "log-out", "AGT-1", "every PG switch logs out all agents")                          \
    X(DROP_CALLER, "drop-caller", "AGT-2", "a call ends when the agent's phone does not take it")  \
    X(STAY_READY, "stay-ready", "AGT-2",                                                           \
      "an agent whose phone did not take a call is ready again")                                   \
    X(RING_PRESERVED, "ring-preserved", "AGT-2", "a SIP phone is rung during its preserved call")  \
    X(USURP, "usurp", "RAFT-1", "a leader that was replaced goes on in the new term")              \
    X(FORGET_TERM, "forget-term", "RAFT-2", "the disk forgets the last term and its vote")         \
    X(SERVE_EARLY, "serve-early", "RAFT-3", "a leader serves before it has applied everything")    \
    X(INDEX_EARLY, "index-early", "STATE-SIM",                                                     \
      "a new leader gives a read index before its barrier")                                        \
    X(INDEX_OLD_ROUND, "index-old-round", "STATE-SIM", "a round from before a read confirms it")   \
    X(INDEX_ABSTAINER, "index-abstainer", "STATE-SIM",                                             \
      "a node that lost its disk confirms a round")                                                \
    X(TWO_OWNERS, "two-owners", "ISL-1", "a node keeps a phone that has moved to its neighbour")   \
    X(NO_RESTORE, "no-restore", "ISL-2", "provisional registrations never reach the registry")     \
    X(NEWER_WINS, "newer-wins", "ISL-3", "of two registrations at a heal the newer one stays")     \
    X(LEAVE_POINTS, "leave-points", "LIVE-1", "the route points of a dead node stay closed")       \
    X(STAY_LEASELESS, "stay-leaseless", "LIVE-2", "devices stay at a node that has no lease")      \
    PLANT_PUBLISHED_MAP(X)

/* Published bugs of other replicated systems, translated to this code. Each follows the address of
 * its report. */
#define PLANT_PUBLISHED_MAP(X)                                                                 \
    /* https://github.com/RedisLabs/redisraft/issues/18 */                                     \
    X(EARLY_READ, "early-read", "STATE-SIM", "a new leader answers reads before its barrier")  \
    /* https://github.com/etcd-io/etcd/issues/741 */                                           \
    X(LEADER_READ, "leader-read", "STATE-SIM", "a leader answers reads without a majority")    \
    /* https://github.com/hashicorp/consul/pull/4535 */                                        \
    X(SNAPSHOT_OMITS, "snapshot-omits", "STATE-SIM", "snapshots lack forwards and settings")   \
    /* https://github.com/etcd-io/etcd/issues/8411 */                                          \
    X(RESTORE_SILENT, "restore-silent", "STATE-SIM", "roles miss an installed snapshot")       \
    /* https://github.com/redpanda-data/redpanda/issues/3039 */                                \
    X(RETRY_TWICE, "retry-twice", "STATE-SIM", "a repeated batch is applied again")            \
    /* https://github.com/kamailio/kamailio/issues/3479 */                                     \
    X(DELETE_LOCAL, "delete-local", "STATE-SIM", "devices of a lost link stay registered")     \
    /* https://github.com/etcd-io/etcd/issues/6700 */                                          \
    X(WALL_LEASE, "wall-lease", "STATE-SIM", "a step of the wall clock moves the lease's end") \
    /* https://github.com/etcd-io/etcd/issues/15247 */                                         \
    X(STALE_REVOKE, "stale-revoke", "STATE-SIM", "a paused leader declares living nodes dead") \
    /* https://github.com/wenweihu86/raft-java/issues/57 */                                    \
    X(VOTE_LOST, "vote-lost", "STATE-SIM", "a vote is not stored")                             \
    /* https://github.com/nats-io/nats-server/issues/7564 */                                   \
    X(LOG_NOSYNC, "log-nosync", "LIVE-1", "appends to Raft's log are not synced")              \
    /* https://github.com/superfly/litefs/pull/127 */                                          \
    X(DB_NOSYNC, "db-nosync", "TCD-1", "commits of the record stores are not synced")          \
    /* https://github.com/JDRaftKeeper/RaftKeeper/issues/287 */                                \
    X(ERROR_IGNORED, "error-ignored", "TCD-1", "a failed commit counts as stored")             \
    /* https://github.com/zeromq/zyre/pull/204 */                                              \
    X(NO_HANDOVER, "no-handover", "LIVE-1", "a dead connection blocks its peer's new one")     \
    /* https://github.com/canonical/lxd/pull/9416 */                                           \
    X(NO_TIMEOUT, "no-timeout", "LIVE-1", "Raft's connections wait out TCP's backoff")

enum plant {
    PLANT_NONE,
#define X(name, word, judge, meaning) PLANT_##name,
    PLANT_MAP(X)
#undef X
        PLANT_COUNT
};

#ifdef REHOME_PLANTS
#define PLANTED(name) plant_is(PLANT_##name)

bool plant_is(enum plant plant);
/* Select the bug for this process from now on. NONE: no bug. */
void plant_set(enum plant plant);
/* A bug's word, judge and description. Never NULL; empty for NONE. */
const char *plant_text(enum plant plant);
const char *plant_judge(enum plant plant);
const char *plant_meaning(enum plant plant);
#else
#define PLANTED(name) false
#endif

#endif
