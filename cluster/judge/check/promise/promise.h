/* promise: the expected outcomes of a scenario, their judges, and the conditions under which they
 * apply.
 *
 * Scenario files name judges and conditions by the words in these lists, and `rehome explain`
 * describes them. A promise may also name an invariant as its judge, by its id. */
#ifndef CLUSTER_JUDGE_CHECK_PROMISE_PROMISE_H
#define CLUSTER_JUDGE_CHECK_PROMISE_PROMISE_H

#include "cluster/judge/check/history/verdict.h"

#define PROMISE_WORD_LEN  32
#define PROMISE_BOUND_LEN 16
#define PROMISES_MAX      40 /* of one scenario */

struct promise {
    char id[CHECK_ID_LEN];
    char judge[PROMISE_WORD_LEN]; /* a word of the list below, or the id of an invariant */
    bool must;                    /* if its result is inconclusive, so is the run */
    char text[CHECK_TITLE_LEN];
    /* The remaining fields are optional; "": not specified. */
    char when[PROMISE_WORD_LEN];
    char at_most[PROMISE_BOUND_LEN];  /* "200ms": replaces the judge's time limit */
    char at_least[PROMISE_BOUND_LEN]; /* "99%": replaces 100% as the share that must succeed */
};

/* The bounds that a judge accepts: a time limit, a minimum share, or both. */
enum promise_bound { PROMISE_NONE, PROMISE_TIME = 1, PROMISE_SHARE = 2, PROMISE_BOTH = 3 };

/* X(word, function, bounds, what it judges). "In time" means within the topology's timers. */
#define PROMISE_JUDGE_MAP(X)                                                                       \
    /* phones and gateways */                                                                      \
    X(idle_phones_rehome, promise_home_phones, BOTH,                                               \
      "phones without a call whose CallManager died register with the first living member of "     \
      "their group in time")                                                                       \
    X(gateways_rehome, promise_home_gateways, BOTH,                                                \
      "gateways whose CallManager died register with the first living member of their group in "   \
      "time")                                                                                      \
    X(no_device_lost, promise_home_none_lost, SHARE,                                               \
      "each device that noticed the death of its CallManager moved, at once or after its call")    \
    X(none_at_publisher, promise_home_publisher, NONE,                                             \
      "no device registers with the publisher after the fault; does not apply if the publisher "   \
      "is in a CallManager group")                                                                 \
    X(nobody_else_moves, promise_home_unmoved, SHARE,                                              \
      "phones and gateways with a running CallManager move only to go home")                       \
    X(idle_phones_go_home, promise_return_idle, SHARE,                                             \
      "after recovery, phones without a call go home")                                             \
    X(busy_phones_go_home, promise_return_busy, SHARE,                                             \
      "after recovery, phones in a call go home after it, and not before")                         \
    X(gateways_go_home, promise_return_gateways, NONE,                                             \
      "after recovery, gateways finish their calls and go home in turns")                          \
    /* calls */                                                                                    \
    X(busy_phones_wait, promise_calls_stay, SHARE,                                                 \
      "phones whose call outlives its CallManager do not register until the call ends")            \
    X(busy_phones_rehome, promise_calls_after_hangup, BOTH,                                        \
      "phones whose call outlived its CallManager register again in time once it is over")         \
    X(preserved_media, promise_calls_media, BOTH,                                                  \
      "answered calls outlive their CallManager, and their media does not pause")                  \
    X(preserved_features, promise_calls_features, NONE,                                            \
      "in calls that outlive their CallManager hold, transfer and conference are refused")         \
    X(setup_drops, promise_calls_setup, SHARE,                                                     \
      "calls that were being set up when their CallManager died drop, and are "                    \
      "logged as dropped; no other call is")                                                       \
    X(calls_go_on, promise_calls_go_on, NONE,                                                      \
      "connected calls that are not tied to a failed CallManager continue, and no media pauses")   \
    X(features_work, promise_calls_features_stay, NONE,                                            \
      "calls from before the fault keep their CallManager, and hold and consultation still work "  \
      "in them")                                                                                   \
    /* call records */                                                                             \
    X(records_at_fault, promise_records_at_fault, SHARE,                                           \
      "when the PG loses sight of an agent's call, it writes a record of that call up to the "     \
      "fault")                                                                                     \
    X(second_record, promise_records_second, NONE,                                                 \
      "an agent's call of which the PG lost sight gets at most one more record, and only if the "  \
      "PG switches; the two are not linked")                                                       \
    X(late_wrapup, promise_records_wrapup, NONE,                                                   \
      "wrap-up data that an agent enters for a cut call is not in the cut record; if the "         \
      "phone lost its CallManager, it is in no record")                                            \
    X(cut_data, promise_records_data_lost, NONE,                                                   \
      "the record of a call or wrap-up that a PG switch cut holds no data that the agent enters")  \
    /* agents */                                                                                   \
    X(agents_logged_out, promise_agents_out, NONE,                                                 \
      "agents whose phone lost its CallManager are logged out with 50003, and get no call until "  \
      "it is registered")                                                                          \
    X(agents_return, promise_agents_back, BOTH,                                                    \
      "agents who were logged out log in again once their phone is registered, and become ready "  \
      "if they want calls; `at_most` counts from the logout to the login")                         \
    X(other_agents_stay, promise_agents_others, SHARE,                                             \
      "agents whose CallManager lives while another one dies stay logged in, unless their phone "  \
      "goes home")                                                                                 \
    X(no_agent_logged_out, promise_agents_none_out, SHARE,                                         \
      "the fault logs no agent out with 50003")                                                    \
    X(agents_keep_state, promise_agents_states, NONE,                                              \
      "agents stay available or not ready; an agent whose call or wrap-up was cut returns to the " \
      "previous state")                                                                            \
    /* PG sides */                                                                                 \
    X(provider_lost, promise_pg_lost, TIME,                                                        \
      "the active PG side loses its provider, and turns to no other CTI Manager")                  \
    X(heartbeats_missed, promise_pg_noticed, TIME,                                                 \
      "the surviving PG side notices in time that its partner's heartbeats have stopped")          \
    X(pg_switches, promise_pg_taken, TIME,                                                         \
      "the other PG side confirms all its monitors, then is active")                               \
    X(pg_as_wired, promise_pg_as_due, TIME,                                                        \
      "the other PG side takes over if the active side or its CTI Manager's node failed, even in " \
      "part; otherwise the active side stays active")                                              \
    X(pg_routes, promise_pg_routed, TIME,                                                          \
      "calls to dialled numbers are routed by the side that has to be active")                     \
    X(pg_stands_by, promise_pg_stands_by, NONE,                                                    \
      "the PG side that was active is back, holds the state of the other one, and is not active")  \
    X(pg_stays, promise_pg_stays, NONE, "the active PG side does not change after recovery")       \
    /* times without control */                                                                    \
    X(no_control, promise_control_none, NONE,                                                      \
      "while neither PG side can act, no side becomes active and no call is routed")               \
    X(control_returns, promise_control_back, TIME,                                                 \
      "a PG side becomes active in time once a failed side or CTI Manager returns")                \
    X(control_routes, promise_control_routed, NONE,                                                \
      "calls are routed after each time without control")                                          \
    /* cuts around a PG side */                                                                    \
    X(cut_noticed, promise_cut_noticed, TIME,                                                      \
      "when the private network is cut, both PG sides notice in time that the heartbeats have "    \
      "stopped")                                                                                   \
    X(cut_keeps, promise_cut_keeps, NONE,                                                          \
      "at the first cut of the private network the active PG side stays active")                   \
    X(cut_heavier, promise_cut_heavier, TIME,                                                      \
      "at the last cut of the private network the other PG side takes over in time, with all "     \
      "monitors")                                                                                  \
    X(cut_lets_go, promise_cut_lets_go, TIME,                                                      \
      "at the last cut, the PG side that is cut off gives up control in time")                     \
    X(cut_taken, promise_cut_taken, TIME,                                                          \
      "at the first cut around the active PG side, the other one takes over in time, with all "    \
      "monitors")                                                                                  \
    X(cut_one_active, promise_cut_one, NONE,                                                       \
      "the controller accepts one PG side at a time, each under a newer epoch")                    \
    X(cut_routes, promise_cut_routed, NONE, "calls are routed during each cut")                    \
    X(cut_stands_by, promise_cut_stands_by, NONE,                                                  \
      "the PG side that was cut off holds the state of the other one, and is not active once the " \
      "network is whole")                                                                          \
    X(cut_stays, promise_cut_stays, NONE,                                                          \
      "the active PG side does not change when the network is whole")                              \
    X(flap_noticed, promise_flap_noticed, NONE,                                                    \
      "the active PG side notices the cuts of a flapping link to its CTI Manager; up to half are " \
      "excused if the link was still down")                                                        \
    X(flap_moves, promise_flap_moves, NONE,                                                        \
      "the PG sides become active at most twice in all after the first cut of a flapping link")    \
    X(flap_taken, promise_flap_taken, TIME,                                                        \
      "the other PG side takes over in time after the first cut of a flapping link, with all "     \
      "monitors")                                                                                  \
    X(flap_routes, promise_flap_routed, NONE,                                                      \
      "calls are routed after the last cut of a flapping link")                                    \
    /* the registry */                                                                             \
    X(new_leader, promise_registry_leader, TIME,                                                   \
      "if the fault took the leader of the registry, a node leads in time; otherwise the "         \
      "leader stays the same")                                                                     \
    X(registers_without_publisher, promise_registry_registers, NONE,                               \
      "devices register while the publisher is away, and none is refused with NO_QUORUM")          \
    X(config_refused, promise_registry_config_refused, NONE,                                       \
      "every write of configuration is refused while the publisher is away")                       \
    X(user_data_written, promise_registry_user_data, NONE,                                         \
      "every write of user data succeeds while the publisher is away")                             \
    X(no_leader, promise_registry_no_leader, TIME,                                                 \
      "without a majority there is no leader, and no node keeps its lease")                        \
    X(registrations_refused, promise_registry_none_registers, NONE,                                \
      "without a majority registrations are refused with NO_QUORUM")                               \
    X(user_data_refused, promise_registry_user_data_refused, NONE,                                 \
      "without a majority every write of user data is refused")                                    \
    X(new_calls_refused, promise_registry_no_new_call, NONE,                                       \
      "without a majority new calls are refused with NO_QUORUM")                                   \
    X(minority_refuses, promise_partition_refuses, NONE,                                           \
      "a node without a quorum refuses calls and registrations, and takes none")                   \
    X(minority_serves, promise_partition_serves, NONE,                                             \
      "a node without a quorum takes calls and registrations, and refuses none for that reason")   \
    X(duplicates_reset, promise_partition_resets, TIME,                                            \
      "some device is reset as a duplicate, and each registers again in time once it has no call") \
    X(leader_returns, promise_registry_again, TIME,                                                \
      "with a majority again there is a leader in time, and devices register")                     \
    X(vote_splits, promise_raft_split, NONE,                                                       \
      "two candidates of one term refuse each other, that term has no leader, and a later one "    \
      "has")                                                                                       \
    X(caught_up_by_log, promise_raft_by_log, TIME,                                                 \
      "the node that failed gets the entries that it missed in time, and no snapshot")             \
    X(caught_up_by_snapshot, promise_raft_by_snapshot, TIME,                                       \
      "the node that failed installs a snapshot, and is up to date in time")                       \
    X(leader_deposed, promise_raft_deposed, TIME,                                                  \
      "a leader that is cut off steps down in time, another one leads, and the old one raises no " \
      "term")                                                                                      \
    X(member_returns, promise_raft_member, NONE,                                                   \
      "the node that was removed stopped its services, and is a member again in the end")          \
    X(same_state, promise_return_hash, NONE,                                                       \
      "after recovery, all members hold the same state of the registry")                           \
    /* the safety properties of the Raft paper */                                                  \
    X(election_safety, promise_safety_election, NONE, "a term has at most one leader")             \
    X(leader_append_only, promise_safety_append_only, NONE,                                        \
      "a leader never overwrites an entry of its own log")                                         \
    X(log_matching, promise_safety_matching, NONE,                                                 \
      "two logs with an entry of the same index and term are equal up to it")                      \
    X(leader_completeness, promise_safety_completeness, NONE,                                      \
      "an elected leader holds every entry that was committed in an earlier term")                 \
    X(state_machine_safety, promise_safety_state_machine, NONE,                                    \
      "no two nodes commit, and so apply, different entries at one index")                         \
    /* restarts */                                                                                 \
    X(all_restarted, promise_rolling_all, NONE,                                                    \
      "every node, PG side and controller side is restarted, and never two at once")               \
    X(control_gaps, promise_rolling_control, TIME,                                                 \
      "no PG pair is without an active side for longer than a switch may take")                    \
    X(restart_routes, promise_rolling_routed, NONE, "calls are routed after each restart")         \
    /* the central controller */                                                                   \
    X(controller_alone, promise_icm_alone, TIME,                                                   \
      "when a side of a duplexed controller fails the other one serves alone in time")             \
    X(controller_returns, promise_icm_returns, NONE,                                               \
      "the side that failed returns, and is given the state and the records that it lacks")        \
    X(controller_routes, promise_icm_routed, BOTH,                                                 \
      "when a controller side fails, each request for a route is answered in time, unless its "    \
      "call ends first")                                                                           \
    X(controller_pg_stays, promise_icm_pg_stays, NONE,                                             \
      "no PG side becomes active or gives up when a side of the controller fails")                 \
    X(no_record_cut, promise_icm_whole, NONE,                                                      \
      "the failure of a controller side cuts no call record short")                                \
    X(gone_none_routed, promise_gone_none_routed, NONE,                                            \
      "while the whole controller is down, no call is routed")                                     \
    X(gone_wait, promise_gone_wait, NONE,                                                          \
      "while the whole controller is down, outside callers are turned away only when the time "    \
      "for an answer is up")                                                                       \
    X(gone_outbox, promise_gone_outbox, SHARE,                                                     \
      "call records that are written while the whole controller is down are stored afterwards")    \
    X(gone_routes, promise_gone_routed, BOTH,                                                      \
      "callers who came while the controller was down, and still wait when a side serves again, "  \
      "are answered in time, or leave")                                                            \
    X(gone_pair, promise_gone_pair, NONE,                                                          \
      "after both controller sides were down, they pair again, and each asks the other for the "   \
      "records that it lacks")                                                                     \
    X(split_alone, promise_split_alone, TIME,                                                      \
      "when the controller sides are cut apart, the one chosen by the PG sides' paths serves "     \
      "alone in time")                                                                             \
    X(split_one, promise_split_one, NONE,                                                          \
      "at no time do both sides of the controller serve alone")                                    \
    X(split_routes, promise_split_routed, BOTH,                                                    \
      "while the controller sides are cut apart, each request for a route is answered in time, "   \
      "unless its call ends first")                                                                \
    X(split_records, promise_split_records, SHARE,                                                 \
      "every call record that a PG side writes after the controller sides were cut apart is "      \
      "stored")                                                                                    \
    X(split_returns, promise_split_returns, NONE,                                                  \
      "after each cut between the controller sides, the side that stopped serving gets the state " \
      "and the records that it lacks")

#define PROMISE_JUDGE(word, function, bounds, meaning) check_judge function;
PROMISE_JUDGE_MAP(PROMISE_JUDGE)
#undef PROMISE_JUDGE

/* X(word, function, when it holds). A condition is evaluated only for a run that has a fault. */
#define PROMISE_CONDITION_MAP(X)                                                                  \
    X(callmanager_lost, incident_callmanager_lost, "the fault takes a node or its CallManager")   \
    X(pg_lost, incident_pg_died,                                                                  \
      "the fault takes the active PG side, and the other one can take over")                      \
    X(pg_lost_ctimanager, incident_pg_lost_ctimanager,                                            \
      "the fault hits the node of the active PG side's CTI Manager, and the other side can take " \
      "over")                                                                                     \
    X(leader_lost, promise_registry_leader_lost, "the fault takes the leader of the registry")    \
    X(refuse, promise_partition_is_refuse, "the policy `partition` is `refuse`")                  \
    X(islands, promise_partition_is_islands, "the policy `partition` is `islands`")

typedef bool promise_holds(const struct history *h);
#define PROMISE_CONDITION(word, function, meaning) promise_holds function;
PROMISE_CONDITION_MAP(PROMISE_CONDITION)
#undef PROMISE_CONDITION

struct promise_judge {
    const char *word;
    check_judge *judge;
    enum promise_bound bounds;
    const char *meaning;
};

struct promise_condition {
    const char *word;
    promise_holds *holds;
    const char *meaning;
};

const struct promise_judge *promise_judges(size_t *ret_n);
const struct promise_condition *promise_conditions(size_t *ret_n);
/* NULL: there is none of that name. */
const struct promise_judge *promise_judge(const char *word);
const struct promise_condition *promise_condition(const char *word);
/* Parse the promise's bounds into the result. Returns false if a bound is invalid; it is left 0. */
bool promise_bounds(const struct promise *promise, struct check_result *ret_result);

#endif
