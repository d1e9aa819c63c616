/* scenario_needs: what a site must have so that a scenario can show anything there. On any other
 * site the scenario does not apply, which is no fault of the site. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_NEEDS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_NEEDS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/base/topology.h"

/* X(word, function, what the site has, the message for a site that lacks it) */
#define SCENARIO_NEED_MAP(X)                                                                     \
    X(backup, needs_backup, "phones have a second server to go to",                              \
      "no phone has a second server to go to")                                                   \
    X(two_subscribers, needs_two_subscribers, "phones have a second subscriber to go to",        \
      "no phone has a second subscriber to go to")                                               \
    X(two_homes, needs_two_homes, "phones are at home on two servers",                           \
      "all phones are at home on one server")                                                    \
    X(tertiary, needs_tertiary, "phones have a third server to go to",                           \
      "no phone has a third server to go to")                                                    \
    X(apart, needs_apart, "a server with phones serves no PG side",                              \
      "every server with phones serves a PG side, too")                                          \
    X(pg_pair, needs_pg_pair, "a PG has two sides", "no PG has two sides")                       \
    X(two_ctimanagers, needs_two_ctimanagers, "the sides of a PG use two CTI Managers",          \
      "both sides of the PG use the same CTI Manager")                                           \
    X(cti_apart, needs_cti_apart, "no phone has its home on the server that PG side A uses",     \
      "the server that PG side A uses is home to phones: see subscriber-fails")                  \
    X(controller_pair, needs_controller_pair, "the central controller has two sides",            \
      "the central controller has one side")                                                     \
    X(one_pg, needs_one_pg, "there is one PG", "the site has several PGs, and the others go on") \
    X(majority, needs_majority, "without one of the servers the others are a majority",          \
      "the loss of one server breaks the majority")                                              \
    X(two_are_many, needs_two_are_many,                                                          \
      "three or four nodes vote, so the loss of two breaks the majority",                        \
      "without two of the servers the others are still a majority, or none is left")             \
    X(refuses, needs_refuses, "a node without a quorum refuses new work",                        \
      "its policy is `partition: islands`, so a node serves without a quorum")                   \
    X(three_voters, needs_three_voters, "three nodes vote",                                      \
      "the site does not have exactly three voters")                                             \
    X(long_log, needs_long_log, "2,048 entries or more lie between two snapshots",               \
      "a snapshot would come first: raft.snapshot_every is below 2048")                          \
    X(short_log, needs_short_log, "a snapshot leaves at most 64 entries in the log",             \
      "the log stays long: raft.snapshot_keeps is above 64")                                     \
    X(goes_on, needs_goes_on,                                                                    \
      "without one of the servers the others serve, as a majority or as islands",                \
      "the loss of one server breaks the majority, and the rest accept nothing new")             \
    X(publisher_leads, needs_publisher_leads,                                                    \
      "the publisher is one of three or more voters, and in no group",                           \
      "the publisher is in a CallManager group, or cannot lead without one of the others")

struct scenario_need {
    const char *word;
    bool (*has)(const struct topology *t);
    const char *meaning, *lack;
};

const struct scenario_need *scenario_needs(size_t *ret_n);
/* Why the scenario does not apply to a site; NULL: it does. */
const char *scenario_needs_lack(const struct scenario *s, const struct topology *t);
/* Whether the scenario needs a majority without one of the nodes. A site of two servers then gets a
 * third voter for the run (topology_change.witness). */
bool scenario_needs_witness(const struct scenario *s);
/* Whether the site is two servers that each serve alone. One may fail without `lose_quorum`. */
bool scenario_needs_one_of_two(const struct topology *t);

/* What the scenario's `link_latency` leaves of Raft. A leader steps down unless a majority answers
 * it within one election timeout. */
enum scenario_needs_links {
    SCENARIO_NEEDS_LINKS_FAST,
    SCENARIO_NEEDS_LINKS_DOUBTFUL,
    SCENARIO_NEEDS_LINKS_HOPELESS /* no leader lasts */
};
#define SCENARIO_NEEDS_LINKS_ADVICE \
    "lower `link_latency`, or raise `raft.election_timeout` to five times that latency"
enum scenario_needs_links scenario_needs_links(const struct scenario *s, const struct topology *t);

#endif
