/* expect_parts: the internals of expect: the outcome of one sequence of events, and how faults
 * affected a leg. */
#ifndef CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_PARTS_H
#define CLUSTER_JUDGE_CHECK_LEDGER_EXPECT_PARTS_H

#include "cluster/judge/check/ledger/expect.h"

/* Which of the CTI events that were queued during a hang reached the PG afterwards. */
enum expect_delivered {
    EXPECT_DELIVERED_NOTHING,
    EXPECT_DELIVERED_BEGIN, /* the leg's begin but not its end: the session was lost in between */
    EXPECT_DELIVERED_ALL,
    EXPECT_DELIVERED_COUNT
};

/* Whether a new PG side tracked the leg from its grant, before it was active. */
enum expect_early {
    EXPECT_EARLY_NEVER,
    EXPECT_EARLY_ALWAYS,
    EXPECT_EARLY_AS_LOGGED, /* the sides of several windows may differ */
    EXPECT_EARLY_COUNT
};

/* One possible order of events, where the recorded run does not show which order occurred. */
struct expect_variant {
    enum expect_early early;
    bool missing;  /* a dead PG side wrote no call record, nor could its partner */
    bool no_whole; /* the last call record is truncated, or was never due */
    enum expect_delivered delivered; /* the events queued by or for a hung process */
};

/* How the faults affected a leg. */
struct expect_faults {
    uint32_t faults;   /* during the leg; a fault that hit many processes counts once */
    uint32_t switches; /* the periods without an active PG side that the faults caused */
    bool overlap;      /* one fault began before the effects of another had ended */
    bool silence;      /* a network fault delayed messages, differently for each process */
    bool unheard;      /* a network fault or hang lasted from the leg's begin to its end */
};

/* Whether the outage took down a node's CallManager. */
bool expect_takes_callmanager(const struct history *h, const struct history_outage *o);
/* Whether a failure ended the leg. */
bool expect_was_dropped(const struct expect_leg *what);
/* The outcome (one EXPECT_BIT) if the PG received the leg at begin..end, in the order `v`. */
uint64_t expect_sequence_outcome(const struct history *h, const struct expect_leg *what,
                                 int64_t begin, int64_t end, struct expect_variant v);

/* The latest time at which an outage can affect calls: the detection time after the start of a
 * crash, or after the end of a hang or network fault. */
int64_t expect_faults_until(const struct history *h, const struct history_outage *o);
struct expect_faults expect_faults_of(const struct history *h, const struct expect_leg *what);
/* The allowed outcomes when faults overlap or delay messages. */
uint64_t expect_faults_outcomes(const struct history *h, const struct expect_leg *what,
                                const struct expect_faults *effects);

#endif
