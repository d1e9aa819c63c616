/* acts: what a simulated person can do, and what follows from it at the phones and the desktop.
 *
 * CALL-4 reads the two tables in both directions. A change needs an act whose row names it, and an
 * act must have the changes of its rows. docs/reference/verdicts.md gives them in words. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_ACTS_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_ACTS_H

#include "cluster/judge/check/history/history.h"

#define ACTS_BIT(n) (1u << (n))

/* What a leg at a simulated phone or gateway can do. */
enum acts_change {
    ACTS_NO_CHANGE,
    ACTS_DIALS,
    ACTS_RINGS,
    ACTS_TALKS,
    ACTS_HOLDS,
    ACTS_IS_HELD,
    ACTS_MUTES,
    ACTS_ENDS,
    ACTS_IS_PRESERVED,
    ACTS_CHANGES
};

/* Each uint32_t has a bit for each acts_change. */
struct acts_effects {
    uint32_t own, other; /* at the phone of the person who acts, and at another party */
};

struct acts_row {
    const char *name;
    uint32_t states;          /* of the person's leg, in which the act has its effects */
    struct acts_effects must; /* in a call of two parties */
    struct acts_effects may;  /* besides those */
    struct acts_effects old;  /* the part of `must` that is asked of any call, since 1.3.0 */
};

/* Each uint32_t has a bit for each agent_state. */
struct acts_desktop_row {
    enum acts_change change;    /* at the agent's phone, */
    enum agent_request request; /* or else what the agent asks for */
    uint32_t from;              /* what the desktop showed until then */
    uint32_t shows;             /* one of these comes next */
    bool must;
};

/* NULL for a key that is no act. */
const struct acts_row *acts_of_key(enum key key);
const struct acts_desktop_row *acts_desktop_rows(size_t *ret_n);

/* Whether a fleet logs with `e` that a person has pressed a key, which event_key tells. */
bool acts_is_act(const struct event *e);
/* Whether it is an act that sends the other party on to a third. */
bool acts_is_transfer(const struct event *e);
/* The change that a fleet logs with `e`. */
enum acts_change acts_change_of(const struct history *h, const struct event *e);
/* "ring" */
const char *acts_change_text(enum acts_change change);

#endif
