/* explain_keys: the numbers in JSON that are no column, and not in the glossary. */
#ifndef CLUSTER_LAB_QUERY_EXPLAIN_KEYS_H
#define CLUSTER_LAB_QUERY_EXPLAIN_KEYS_H

/* X(key, meaning) */
#define JSON_KEY_MAP(X)                                                                       \
    X("schema", "the version of the JSON; fields may be added without a new one")             \
    X("id", "the name of a check, or the number of a fault or an agent")                      \
    X("at_ms", "when it began, after the first fault")                                        \
    X("at_us", "when it happened, on the machine's monotonic clock")                          \
    X("wall_us", "when it happened, in microseconds since 1970")                              \
    X("for_ms", "how long the fault, the state or the leg has lasted")                        \
    X("duration_ms", "for how long a chaos run draws faults")                                 \
    X("timings", "the times of a failover, on which --at-most sets bounds")                   \
    X("agents_out", "of a fault: how many agents it logged out")                              \
    X("records_cut",                                                                          \
      "of a fault: the partial call records that it left in the database; in `impact`: "      \
      "legs with one partial record")                                                         \
    X("faults_before", "of `shrink`: the faults of the run that failed")                      \
    X("tries", "of `shrink`: how often it played its result on real processes")               \
    X("tries_failed", "of `shrink`: how many of those runs failed the check")                 \
    X("faults_left_out", "the faults of the list that were skipped")                          \
    X("trials_unplayed", "of a row of a sweep: the trials whose fault was not made")          \
    X("trials_put_off", "of a row of a sweep: the trials in which a fault came late")         \
    X("mean_ci95", "the 95 % confidence interval of a mean, as [low, high]")                  \
    X("difference_ci95", "the 95 % confidence interval of the difference of two sweeps")      \
    X("variant", "of a row of a sweep: the number of its files in the folder `variants`")     \
    X("clock_margin_us", "how far the clocks of the run's machines may differ")               \
    X("judged", "the cases that a check judged")                                              \
    X("count", "how many there are")                                                          \
    X("longest_ms", "of stalls: the longest")                                                 \
    X("total_ms", "of stalls: all together")                                                  \
    X("sessions", "of a CTI client: how many it opened")                                      \
    X("refused", "of a CTI client: how many of its attempts a side refused")                  \
    X("snapshots", "of a CTI client: how often it asked for the state of a call or a device") \
    X("version", "of a CTI client: that of GED-188 in its last session")                      \
    X("noticed_ms", "of a CTI client: from the loss of its side to its first new attempt")    \
    X("back_ms", "of a CTI client: from the loss of its side to a session at the active one") \
    X("missed_call_events",                                                                   \
      "of a CTI client: events of calls that it had asked for, while it had no session")      \
    X("missed_agent_events",                                                                  \
      "of a CTI client: events of agents that it had asked for, while it had no session")     \
    X("ran_ms", "of a program of --with: how long it ran")                                    \
    X("lines", "of a program of --with: how many it printed")                                 \
    X("reason_code", "why an agent is not ready or logged out; ask for the number itself")    \
    X("first", "the first of a range of seeds or log entries")                                \
    X("last", "the last of a range of seeds or log entries")                                  \
    X("done", "of a range of seeds: those that have a verdict")                               \
    X("passed", "the checks of a run, or the seeds of a campaign, that passed")               \
    X("counted", "the checks that passed, failed, or made the run inconclusive")              \
    X("played", "of a campaign: the seeds that this command played")                          \
    X("other_build", "of impact: another build made it; of a campaign: always 0")             \
    X("hlc", "of an event: its hybrid logical clock")                                         \
    X("seq", "of an event: its number within one life of its process")                        \
    X("value", "of an event: its first number; ask for the kind of the event")                \
    X("value2", "of an event: its second number; ask for the kind of the event")              \
    X("net", "of a cut or a slow link: its network, visible or private")                      \
    X("amount",                                                                               \
      "of a fault: its delay or skew in us, its processor time in us of 100 ms, or bytes")    \
    X("jitter_us", "of a slow link: by how much its delay varies")                            \
    X("loss_ppm", "of a slow link: how many of a million packets it loses")                   \
    X("rate_kbit", "of a slow link: the kilobits that it carries in a second")                \
    X("n", "of a figure of a sweep: the trials that have it")                                 \
    X("p999", "the 99.9th percentile of several measurements")                                \
    X("min", "the least of several measurements")                                             \
    X("max", "the greatest of several measurements")                                          \
    X("stands_for", "in `impact`: the like losses that this one was played for")              \
    X("timers", "the timeouts and intervals of a site")                                       \
    X("monitors_wanted", "of a PG side: the devices that it must monitor to be active")       \
    X("bytes", "of a log entry: its size")                                                    \
    X("devices_lost", "of a simulation: how often a device lost its CallManager")             \
    X("events", "how many events were logged")                                                \
    X("build", "a checksum of the programs that gave the result")                             \
    X("memory_mib", "of a simulation: the most memory that it took")                          \
    X("virtual_s", "of a simulation: the simulated seconds")                                  \
    X("wall_s", "of a simulation: the real seconds")                                          \
    X("logged_in", "agents who are logged in")                                                \
    X("total", "how many the site has")                                                       \
    X("media_flowing", "calls whose parties exchange media")                                  \
    X("budget_bytes", "the disk space that the cluster may take")                             \
    X("used_bytes", "the disk space that it takes")                                           \
    X("free_bytes", "what is left on that disk")                                              \
    X("tcd_rows", "the call records in a logger's database")                                  \
    X("rss_kib", "the resident memory of a process")

#define JSON_KEYS_OF_USERS(X, key, users)                                                      \
    X(key "_hit", users " that were out of service at some time")                              \
    X(key "_stranded", users " that stayed out of service until the repair")                   \
    X(key "_p50_ms", "the median time out of service of the " users " that came back")         \
    X(key "_p99_ms", "the time within which 99 in 100 of the " users " that came back did so") \
    X(key "_max_ms", "the longest time out of service of the " users " that came back")

/* The figures of `rehome impact`. */
#define JSON_IMPACT_KEY_MAP(X)                                                                  \
    JSON_KEYS_OF_USERS(X, "phones", "phones")                                                   \
    JSON_KEYS_OF_USERS(X, "gateways", "gateways")                                               \
    JSON_KEYS_OF_USERS(X, "agents", "agents")                                                   \
    JSON_KEYS_OF_USERS(X, "numbers", "dialled numbers")                                         \
    X("phones_srst", "phones that a branch router serves at the repair")                        \
    X("calls_srst", "the calls that phones made at a branch router")                            \
    X("gateways_unrouted", "gateways in service that reach no dialled number, while others do") \
    X("gateways_unrouted_ms", "how long some gateway reached no dialled number")                \
    X("routing_gap_ms", "the sum of the routing pauses")                                        \
    X("control_gap_ms", "how long a PG had no active side")                                     \
    X("agents_logged_out", "agents whom the PG logged out before the repair")                   \
    X("agents_logged_out_briefly",                                                              \
      "agents whose only logout was the momentary one of a PG switch")                          \
    X("calls_go_on", "calls that the loss did not disturb")                                     \
    X("calls_preserved", "calls that the loss left with voice only")                            \
    X("calls_dropped", "calls that the loss ended")                                             \
    X("calls_kept", "callers whose call failed, and who stayed for another one behind CVP")     \
    X("records_doubled", "legs with several records")                                           \
    X("records_missing", "legs without a record")                                               \
    X("back_works_ms", "from the repair until everything works")                                \
    X("back_home_ms", "from the repair until every device is home")                             \
    X("back_routing_gap_ms", "the routing pauses after the repair")                             \
    X("back_agents_logged_out", "agents who are logged out after the repair")                   \
    X("back_agents_max_ms", "the longest that an agent is out after the repair")                \
    X("left_devices_away", "devices that do not go home by themselves")                         \
    X("left_agents_out", "agents who do not come back by themselves")

#endif
