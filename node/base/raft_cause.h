/* raft_cause: why something in Raft began, and how it ended. An event stores the word in its text,
 * so a released word stays. */
#ifndef NODE_BASE_RAFT_CAUSE_H
#define NODE_BASE_RAFT_CAUSE_H

#include "node/base/event.h"

#define RAFT_CAUSE_MAP(X)                                                                  \
    /* An election begins. */                                                              \
    X(TIMER, timer)                                                                        \
    X(ORDER, order) /* a handover too */                                                   \
    X(HANDOVER, handover)                                                                  \
    X(LOST_LEADER, lost_leader)                                                            \
    X(ALONE, alone)                                                                        \
    /* It ends. */                                                                         \
    X(WON, won)                                                                            \
    X(STOOD_AGAIN, stood_again)                                                            \
    X(FOLLOWS, follows)                                                                    \
    X(LATER_TERM, later_term)                                                              \
    X(GAVE_WAY, gave_way)                                                                  \
    X(LATE_VOTES, late_votes) /* a pre-vote, as the election before it is won after all */ \
    /* A handover. */                                                                      \
    X(AGAIN, again)                                                                        \
    X(LEAVES, leaves)                                                                      \
    X(NO_LEASE, no_lease)                                                                  \
    X(TOLD, told)                                                                          \
    X(TAKEN_UP, taken_up)                                                                  \
    X(TIMED_OUT, timed_out)                                                                \
    X(DEPOSED, deposed)                                                                    \
    /* A change of the members. */                                                         \
    X(CATCHING_UP, catching_up)                                                            \
    X(APPENDED, appended)                                                                  \
    X(COMMITTED, committed)                                                                \
    X(OVERWRITTEN, overwritten)                                                            \
    X(GIVEN_UP, given_up)                                                                  \
    /* The repair of a log. */                                                             \
    X(BEGUN, begun)                                                                        \
    X(REPAIRED, repaired)                                                                  \
    X(BY_SNAPSHOT, by_snapshot)

#define RAFT_CAUSE_ENUM(name, word) RAFT_CAUSE_##name,
enum raft_cause { RAFT_CAUSE_NONE, RAFT_CAUSE_MAP(RAFT_CAUSE_ENUM) RAFT_CAUSE_COUNT };
#undef RAFT_CAUSE_ENUM

/* NULL for RAFT_CAUSE_NONE. */
const char *raft_cause_text(enum raft_cause cause);
/* The event, with the cause as its text. */
struct event raft_cause_put(enum raft_cause cause, struct event e);
/* RAFT_CAUSE_NONE if the event's text is no such word, as that of a refusal. */
enum raft_cause raft_cause_of(const struct event *e);
/* "?" for a number that is none. */
const char *raft_cause_change_text(enum member_change change);

#endif
