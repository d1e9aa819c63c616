/* columns: every column of the command's tables, in one list, with its heading and its meaning.
 *
 * Tables (table.h) can use only these columns, so `rehome explain` can describe every one. */
#ifndef CLUSTER_TERMINAL_COLUMNS_H
#define CLUSTER_TERMINAL_COLUMNS_H

/* X(NAME, head, meaning). A head that ends in '>' marks a right-aligned column of numbers; one that
 * ends in '~' marks a column of sentences, which may be wrapped. */
#define COLUMN_MAP(X)                                                                              \
    X(NODE, "NODE", "a node of the Unified CM cluster; of a device: its owner")                    \
    X(STATE, "STATE~",                                                                             \
      "of a process: up, down, hung (it lives and does not answer) or starting; of a "             \
      "device, a leg or an agent: its state; a registration that Raft has not committed is "       \
      "provisional; a trunk needs none; of a log entry: appended, committed or "                   \
      "applied on this node")                                                                      \
    X(ROLE, "ROLE", "publisher (writes configuration) or subscriber")                              \
    X(RAFT, "RAFT",                                                                                \
      "the node's Raft state: leader, follower, candidate, unavailable, or abstains (it has lost " \
      "its disk, and does not vote yet)")                                                          \
    X(TERM, "TERM>", "the term of Raft: it rises with every election")                             \
    X(COMMIT, "COMMIT>",                                                                           \
      "the index up to which the log can never be lost; in a recorded run, the highest "           \
      "that any node had applied")                                                                 \
    X(STORED, "STORED>", "the index up to which this node has the log on its disk")                \
    X(APPLIED, "APPLIED>", "the index up to which this node's registry has applied the log")       \
    X(TRAILS, "TRAILS>", "how many of the leader's committed entries a node has not applied")      \
    X(SNAPSHOT, "SNAPSHOT>", "the last index that the node's newest snapshot holds; 0: none")      \
    X(MEMBER, "MEMBER", "the node's Raft membership: voter, standby or spare")                     \
    X(MATCH, "MATCH>", "the index up to which the leader knows that a follower stores its log")    \
    X(SERVED, "SERVED", "how the leader sends its log to a follower: probe, pipeline or snapshot") \
    X(LEASE, "LEASE",                                                                              \
      "the leader's confirmation that a node is not cut off; a node without a lease refuses new "  \
      "work, unless the policy `partition` is `islands`")                                          \
    X(REFUSE, "REFUSE>", "a figure of the run under the policy `partition: refuse`")               \
    X(ISLANDS, "ISLANDS>", "a figure of the run under the policy `partition: islands`")            \
    X(COUNTED, "COUNTED~", "what the figures of a row count")                                      \
    X(HASH, "HASH",                                                                                \
      "of the registry at the applied index; the same on all replicas at the same "                \
      "index. The table has its first 12 digits")                                                  \
    X(INDEX, "INDEX>", "the place of an entry in the log of Raft")                                 \
    X(KIND, "KIND",                                                                                \
      "of a device: phone, gateway or route_point; of a log entry: commands, barrier "             \
      "or members")                                                                                \
    X(FROM, "FROM", "of a leg: the caller; of a log entry: the node that asked for the change")    \
    X(WHAT, "WHAT~", "the content of a log entry")                                                 \
    X(PHONES, "PHONES>",                                                                           \
      "phones and gateways that are registered at the node, by the leader's "                      \
      "registry; under the policy `islands`, by the nodes of all islands")                         \
    X(MESSAGE, "MESSAGE~", "notes on a node: its fault, and calls that continue without it")       \
    X(SIDE, "SIDE", "A or B of a Peripheral Gateway or a controller")                              \
    X(NAME, "NAME", "of a process, a scenario or a setting")                                       \
    X(VALUE, "VALUE", "of a setting")                                                              \
    X(ACTIVE, "ACTIVE", "whether this PG side controls the devices, or stands by")                 \
    X(EPOCH, "EPOCH>",                                                                             \
      "of a device: every change of owner raises it, and requests with an older epoch are "        \
      "rejected; of a PG pair: every new active side has a higher one")                            \
    X(CTI, "CTI", "the node whose CTI Manager this PG side is wired to; the side uses no other")   \
    X(PROVIDER, "PROVIDER", "whether the PG side's provider at its CTI Manager is in service")     \
    X(CONTROLLER, "ICM", "whether the PG side has a path to the central controller")               \
    X(PEER, "PEER", "whether the PG side hears the other side on the private network")             \
    X(MONITORS, "MONITORS>",                                                                       \
      "devices that the PG side watches, of those that the active one must "                       \
      "watch")                                                                                     \
    X(CALLS, "CALLS>", "calls that the PG side has in view")                                       \
    X(OUTBOX, "OUTBOX>",                                                                           \
      "records that the PG side has stored and the controller has not "                            \
      "acknowledged")                                                                              \
    X(DEVICE, "DEVICE",                                                                            \
      "a phone (SEP and its number), a gateway, or a route point (RP and the "                     \
      "dialled number)")                                                                           \
    X(NUMBER, "NUMBER", "the directory number; of a scenario: an alternative to its name")         \
    X(SINCE, "SINCE", "when the registry changed last for the device")                             \
    X(CALL, "CALL",                                                                                \
      "the number of a call: node (2 digits), incarnation of its CallManager (4), "                \
      "count (10)")                                                                                \
    X(OTHER, "OTHER", "the other party: a phone's number, or a gateway")                           \
    X(TO, "TO", "of a leg: the called party; of a forward: where the calls go")                    \
    X(FOR, "FOR>", "the time spent in this state")                                                 \
    X(AGENT, "AGENT", "the number with which an agent logs in")                                    \
    X(PHONE, "PHONE", "the phone that the agent works with")                                       \
    X(SKILL, "SKILL", "the skill group that the agent belongs to")                                 \
    X(REASON, "REASON>", "the reason code of the agent's last change: 50003, 32767")               \
    X(IN_SERVICE, "IN-SERVICE", "whether the agent's phone is registered")                         \
    X(FAULT, "FAULT>", "the number of a fault, for `rehome heal`")                                 \
    X(AT, "AT>", "when a fault came, after the first one")                                         \
    X(NOTICED, "NOTICED>", "how long after a fault the first process noticed it")                  \
    X(ELECTED, "ELECTED>", "how long after a fault a new leader was elected")                      \
    X(REHOMED, "REHOMED>", "how long after a fault the last idle phone had a server again")        \
    X(SWITCH, "SWITCH>", "how long after a fault the other PG side had control")                   \
    X(OUT, "OUT>", "how many agents a fault logged out")                                           \
    X(PART, "PART>", "how many partial call records a fault left: of legs cut short, or split")    \
    X(MADE, "MADE>", "how many faults of a kind a campaign made")                                  \
    X(FELT, "FELT>",                                                                               \
      "how many faults cost phones their server, or the cluster its leader or its active PG side") \
    X(MEDIAN, "MEDIAN>",                                                                           \
      "of the faults that were felt: the median time until phones, leader and PG were in place "   \
      "again; of a sweep: the median of the trials that have the figure")                          \
    X(WORST, "WORST>", "the longest recovery time after a fault; of a sweep: the highest value")   \
    X(SEED, "SEED>", "the seed of the run with the longest recovery time")                         \
    X(PACKETS, "PACKETS>", "how many packets a cut of the network has lost or refused")            \
    X(TARGET, "TARGET", "what is broken on purpose")                                               \
    X(SERVICE, "SERVICE", "callmanager or ctimanager, if only that is broken")                     \
    X(HOW, "HOW",                                                                                  \
      "how it was broken, a word that `rehome explain` knows: crash, hang; of a cut: drop or "     \
      "reject, and where")                                                                         \
    X(UNDO, "UNDO", "the command that undoes the fault")                                           \
    X(TITLE, "TITLE~", "what a scenario rehearses")                                                \
    X(TRIGGERS, "TRIGGERS~",                                                                       \
      "the faults that a scenario can begin with; the first is the default")                       \
    X(NEEDS, "NEEDS",                                                                              \
      "of a scenario: the backend netns, if it cuts networks (`rehome sim --scenario` does "       \
      "without), or nothing")                                                                      \
    X(TEST, "TEST~", "of a scenario: the subject of the test")                                     \
    X(ACTION, "ACTION~", "of a scenario: the action taken")                                        \
    X(EXPECTED, "EXPECTED~",                                                                       \
      "of a scenario: the required outcome; of a leg in the ledger: the classes that the faults "  \
      "allow")                                                                                     \
    X(RESULT, "RESULT~", "of a scenario: the checks that judge it; explain knows each")            \
    X(VERDICT, "VERDICT", "pass, fail, inconclusive (too little was seen), or does not apply")     \
    X(CHECK, "CHECK", "a standard check, or one of a scenario; explain knows each")                \
    X(OBSERVED, "OBSERVED~", "what a check saw")                                                   \
    X(SIZE, "SIZE>", "what a recorded run takes on disk")                                          \
    X(RUN, "RUN", "the id of a recorded run, for `rehome report` and `rehome check`")              \
    X(CLASS, "CLASS", "of a leg in the ledger: lost, duplicate or unexplained")                    \
    X(BEGAN, "BEGAN", "when the leg began, as the fleet saw it")                                   \
    X(ENDED, "ENDED", "when the leg ended, as the fleet saw it")                                   \
    X(LOSS, "LOSS", "what a site loses, as `rehome impact --loss` and `--confirm` take it")        \
    X(EFFECT, "EFFECT",                                                                            \
      "of a loss: the site recovers by itself, or a part of it stays down, or all routing or all " \
      "phones do (outage)")                                                                        \
    X(NO_ROUTING, "NO-ROUTING",                                                                    \
      "how long no new customer call reaches an agent; part: only for some dialled numbers or "    \
      "gateways")                                                                                  \
    X(PHONES_OUT, "PHONES-OUT~", "how many phones cannot call, and for how long at worst")         \
    X(AGENTS_OUT, "AGENTS-OUT~", "how many agents cannot work, and for how long at worst")         \
    X(DROPS, "DROPS>", "calls in progress that a loss drops")                                      \
    X(SITE, "SITE~", "what a loss does to the site that `rehome impact` was given first")          \
    X(AGAINST, "AGAINST~", "what the same loss does to the site of --against")                     \
    X(FIGURE, "FIGURE", "a figure of a loss; docs/reference/impact.md defines each")               \
    X(COMPUTED, "COMPUTED", "a figure's minimum and maximum over the seeds, in virtual time")      \
    X(MEASURED, "MEASURED", "a figure's value on real processes")                                  \
    X(AGREES, "AGREES",                                                                            \
      "whether the measured value lies within the computed ones, with an allowance for chance "    \
      "and for the machine")                                                                       \
    X(SETTING, "SETTING", "a value of a setting that a sweep varies; the heading is its name")     \
    X(BACKEND, "BACKEND", "where the trials of a sweep ran; sim is virtual time")                  \
    X(TRIALS, "TRIALS>", "how many seeds a sweep played with these settings")                      \
    X(FAILED, "FAILED>", "the trials whose verdict is fail, or that crashed")                      \
    X(UNPLAYED, "UNPLAYED>", "the trials whose fault was not made; the figures leave them out")    \
    X(PUT_OFF, "PUT_OFF>", "the trials in which a fault came later than the file says")            \
    X(NEVER, "NEVER>", "the played trials in which the figure's event did not happen")             \
    X(CI95, "CI95>", "with 95 % confidence, the true MEAN or DIFFERENCE is at most this far off")  \
    X(MEAN, "MEAN>", "the average over the trials that have the figure")                           \
    X(P99, "P99>", "the value that 99 % of the trials with the figure did not exceed")             \
    X(FORMULA, "FORMULA>", "the mean that the experiment's formula predicts")                      \
    X(MEAN_A, "MEAN_A>", "of two sweeps that are compared: the mean in the first")                 \
    X(MEAN_B, "MEAN_B>", "of two sweeps that are compared: the mean in that of --against")         \
    X(DIFFERENCE, "DIFFERENCE>", "of two sweeps that are compared: MEAN_B less MEAN_A")            \
    X(RECOVERY_KEY, "RecoveryKey>", NULL)                                                          \
    X(ROUTER_CALL_KEY, "RouterCallKey>", NULL)                                                     \
    X(PERIPHERAL_CALL_KEY, "PeripheralCallKey>", NULL)                                             \
    X(DIGITS_DIALED, "DigitsDialed", NULL)                                                         \
    X(AGENT_PERIPHERAL_NUMBER, "AgentPeripheralNumber", NULL)                                      \
    X(CALL_DISPOSITION, "CallDisposition>", NULL)                                                  \
    X(DURATION, "Duration>", NULL)                                                                 \
    X(TALK_TIME, "TalkTime>", NULL)                                                                \
    X(WORK_TIME, "WorkTime>", NULL)                                                                \
    X(WRAPUP_DATA, "WrapupData", NULL)

#define COLUMN_ENUM(name, head, text) COLUMN_##name,
enum column { COLUMN_END, COLUMN_MAP(COLUMN_ENUM) COLUMN_COUNT };
#undef COLUMN_ENUM

/* The head as it is printed, without the mark. */
const char *columns_head(enum column column);
bool columns_right(enum column column);
bool columns_breaks(enum column column);
/* NULL for a column of the call records, which explain_records.h describes. */
const char *columns_meaning(enum column column);

#endif
