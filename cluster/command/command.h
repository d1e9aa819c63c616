/* command: the subcommands of `rehome`. */
#ifndef CLUSTER_COMMAND_COMMAND_H
#define CLUSTER_COMMAND_COMMAND_H

#include "cluster/lab/query/cluster_view.h"

/* X(word, what it needs, in one line). The order is that of `rehome --help`.
 *
 * main reads the options by command_WORD_spec, opens what is needed (CLUSTER_VIEW_…; with --run the
 * run instead), and calls command_WORD, which returns the exit code. main closes the view however
 * the command ends. */
#define COMMANDS_RUN(X)                                           \
    X(up, NOTHING, "start a cluster; returns when it is healthy") \
    X(down, NOTHING, "stop it; --destroy also removes its state") \
    X(wait, ASKED, "return when a field of the status has a value")

#define COMMANDS_LOOK(X)                                                         \
    X(status, ALIVE, "one screen: nodes, Raft, phones, calls, PG sides, faults") \
    X(watch, ALIVE, "the same, live on the terminal; a recorded run, replayed")  \
    X(open, NOTHING, "the live page: watch, break by a click, wind time back")   \
    X(registrations, ALIVE, "who serves what; with a device, its history")       \
    X(raft, ALIVE, "terms, logs, votes and snapshots; change the members")       \
    X(calls, ALIVE, "the calls that are up")                                     \
    X(agents, ALIVE, "the agents and their states")                              \
    X(pg, ALIVE, "the sides of the Peripheral Gateway")                          \
    X(tcd, FILES, "call records; with --check, the ledger")                      \
    X(events, FILES, "what happened, and why")                                   \
    X(logs, FILES, "the log of a process")

#define COMMANDS_USE(X)                                                     \
    X(phone, ALIVE, "press a phone's buttons; print a SIP phone's account") \
    X(agent, ALIVE, "log an agent in or out, or change its state")          \
    X(traffic, ALIVE, "stop or resume the calls of the fleets")             \
    X(forward, ALIVE, "send the calls of a number to another; read that")   \
    X(config, ALIVE, "write configuration on the publisher, or read it")

#define COMMANDS_BREAK(X)                                                    \
    X(kill, ALIVE, "stop, crash or hang a process or a service")             \
    X(start, ASKED, "bring back a killed or hung process")                   \
    X(partition, ALIVE, "cut the network between processes (netns, or ssh)") \
    X(slow, ALIVE, "add network latency or loss")                            \
    X(disk, ALIVE, "fill, slow down or damage the disk of a process")        \
    X(clock, ALIVE, "set the wall clock of a process wrong")                 \
    X(starve, ALIVE, "give a process too little processor or memory")        \
    X(faults, FILES, "what is broken on purpose")                            \
    X(heal, ASKED, "undo all faults")

#define COMMANDS_JUDGE(X)                                                         \
    X(scenario, NOTHING, "list, show or run a rehearsed failure with a verdict")  \
    X(chaos, NOTHING, "random faults from a seed, under traffic, with a verdict") \
    X(sim, NOTHING, "whole clusters in virtual time, from seeds")                 \
    X(sweep, NOTHING, "vary a setting over many seeds: a table and charts")       \
    X(bench, NOTHING, "measure registrations, failover, re-homing or events")

#define COMMANDS_PAST(X)                                               \
    X(runs, NOTHING, "the recorded runs with their sizes; prune them") \
    X(check, NOTHING, "judge a recorded run again")                    \
    X(shrink, NOTHING, "find the few faults that make a run fail")     \
    X(report, NOTHING, "write a recorded run as one HTML file")        \
    X(pcap, NOTHING, "write the SIP messages as a capture for sngrep")

#define COMMANDS_SITE(X)                                                        \
    X(topology, NOTHING, "import, write or check a site's file; make its keys") \
    X(impact, NOTHING, "what the loss of each server does to a site")

#define COMMANDS_HELP(X) X(explain, NOTHING, "an event, a reason, a column, an exit code")

/* G(X, a list of commands, its heading) */
#define COMMAND_GROUPS(G, X)                                 \
    G(X, COMMANDS_RUN, "Run a cluster")                      \
    G(X, COMMANDS_LOOK, "Look at it")                        \
    G(X, COMMANDS_USE, "Use it")                             \
    G(X, COMMANDS_BREAK, "Break it")                         \
    G(X, COMMANDS_JUDGE, "Play failures, and get a verdict") \
    G(X, COMMANDS_PAST, "Study a recorded run")              \
    G(X, COMMANDS_SITE, "Plan your own site")                \
    G(X, COMMANDS_HELP, "Look up a word")

#define COMMAND_GROUP(X, list, heading) list(X)
#define COMMAND_LIST(X)                 COMMAND_GROUPS(COMMAND_GROUP, X)

#define COMMAND_DECLARE(word, needs, text)                  \
    extern const struct options_spec command_##word##_spec; \
    int command_##word(const struct options *o, struct view *s);
COMMAND_LIST(COMMAND_DECLARE)
#undef COMMAND_DECLARE

/* The timer profiles. */
#define COMMAND_PROFILES "lab|srnd|slow"

#endif
