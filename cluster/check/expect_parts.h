/* expect_parts: the internals of expect: the outcome of one sequence of events, and how faults
 * affected a leg. */
#ifndef CLUSTER_CHECK_EXPECT_PARTS_H
#define CLUSTER_CHECK_EXPECT_PARTS_H

#include "cluster/check/expect.h"

/* A call that its CallManager drops in setup ends this long after the failure at most. */
#define EXPECT_DROP_US INT64_C(2000000)

/* Which of the events queued during a pause were delivered after it. */
enum expect_delivered {
    EXPECT_DELIVERED_NOTHING,
    EXPECT_DELIVERED_BEGIN, /* the leg's begin but not its end: the session was lost in between */
    EXPECT_DELIVERED_ALL,
    EXPECT_DELIVERED_COUNT
};

/* The alternatives that the facts leave open; each rests on a fact that the run recorded. */
struct expect_variant {
    bool early;    /* the new side saw the call at its grant, before it became active */
    bool missing;  /* a dead side's calls have no row, unless its partner held its state */
    bool no_whole; /* the last row is partial, or was never due */
    enum expect_delivered delivered; /* the events queued by or for a paused process */
};

/* How the faults affected a leg. */
struct expect_faults {
    uint32_t faults;   /* during the leg; a fault that hit many processes counts once */
    uint32_t switches; /* the periods without an active PG side that the faults caused */
    bool overlap;      /* one fault began before the effects of another had ended */
    bool silence;      /* the network delayed messages, differently for each party */
    bool unheard;      /* a silence or pause lasted from the leg's begin to its end */
};

/* Whether the outage took down a node's CallManager. */
bool expect_takes_callmanager(const struct history *h, const struct history_outage *o);
/* Whether a failure ended the leg. */
bool expect_was_dropped(const struct expect_leg *what);
/* The outcome of one sequence of events, as a bit. */
uint64_t expect_sequence_outcome(const struct history *h, const struct expect_leg *what,
                                 int64_t begin, int64_t end, struct expect_variant v);

/* The latest time at which an outage can have effects: a death is noticed once, silence lasts. */
int64_t expect_faults_until(const struct history *h, const struct history_outage *o);
struct expect_faults expect_faults_of(const struct history *h, const struct expect_leg *what);
/* The allowed outcomes when faults overlap or delay messages. */
uint64_t expect_faults_outcomes(const struct history *h, const struct expect_leg *what,
                                const struct expect_faults *effects);

#endif
