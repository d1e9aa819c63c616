/* expect_parts: the internals of expect: one sequence of events, and how faults affected a leg. */
#ifndef CLUSTER_CHECK_EXPECT_PARTS_H
#define CLUSTER_CHECK_EXPECT_PARTS_H

#include "cluster/check/expect.h"

/* A call that its CallManager drops in setup ends this long after the failure at most. */
#define EXPECT_DROP_US INT64_C(2000000)

/* Which of the events queued during a pause were delivered after it. */
enum expect_told {
    EXPECT_TOLD_NOTHING,
    EXPECT_TOLD_BEGIN, /* and not the end: the session that carried it was lost in between */
    EXPECT_TOLD_ALL,
    EXPECT_TOLDS
};

/* The alternatives that the facts leave open; each rests on a fact that the run recorded. */
struct expect_variant {
    bool early; /* the new side saw this phone's call when it was granted, not when it was active */
    bool missing;          /* a dead side's calls have no row, unless its partner held its state */
    bool no_whole;         /* the last row is partial, or was never due */
    enum expect_told told; /* by or to the paused process, which woke in time */
};

/* How the faults affected a leg. */
struct expect_felt {
    uint32_t faults;   /* in its time; one that touched many processes is one */
    uint32_t switches; /* the times without an active side that they led to */
    bool overlap;      /* one began before the effects of another had ended */
    bool silence;      /* the network delayed messages, differently for each party */
    bool unheard;      /* and lasted from the begin to the end */
};

/* An outage of a node that took its CallManager along. */
bool expect_course_callmanager(const struct history *h, const struct history_outage *o);
/* The leg was ended by a failure. */
bool expect_course_dropped(const struct expect_leg *what);
/* The outcome of one sequence of events, as a bit. */
uint64_t expect_course_follow(const struct history *h, const struct expect_leg *what, int64_t begin,
                              int64_t end, struct expect_variant v);

/* The latest time at which an outage can have effects: a death is noticed once, silence lasts. */
int64_t expect_felt_until(const struct history *h, const struct history_outage *o);
struct expect_felt expect_felt_by(const struct history *h, const struct expect_leg *what);
/* The allowed outcomes when faults overlap or delay messages. */
uint64_t expect_felt_mixed(const struct history *h, const struct expect_leg *what,
                           const struct expect_felt *felt);

#endif
