/* request: one write or read of a forward or a setting at one node, from its two events. The
 * workload logs its own requests, and a node logs those of everybody else. */
#ifndef CLUSTER_JUDGE_FIGURES_REQUEST_H
#define CLUSTER_JUDGE_FIGURES_REQUEST_H

#include "node/base/event.h"

#define REQUEST_NEVER INT64_MAX

enum request_kind { REQUEST_WRITE, REQUEST_READ, REQUEST_LOCAL_READ };

/* Jepsen calls these ok, fail and info. */
enum request_outcome { REQUEST_SUCCEEDED, REQUEST_REFUSED, REQUEST_UNKNOWN };

struct request {
    enum request_kind kind;
    struct proc_id node;
    char key[NUMBER_LEN];
    char value[NUMBER_LEN]; /* written, or found; "": none */
    int64_t asked_us;
    int64_t answered_us;   /* REQUEST_NEVER: there is no answer */
    uint64_t answered_seq; /* of that event */
    enum reason reason;
    uint32_t index; /* of a write's entry, or that a read has seen; 0 before release 1.4 */

    /* Its identity. */
    bool by_hand; /* its node has logged it */
    struct incarnation life;
    int64_t number;

    /* Set by request_log.h. */
    uint64_t nth;
    uint64_t asked_order, answered_order; /* of the events, which may have equal times */

    /* Set by raft_story.h: the place of its step among those that were played, from 1. */
    uint32_t played; /* 0: unknown */

    /* Set by staleness.h, for a read that has succeeded. */
    int64_t stale_us; /* -1: it is not stale */
};

/* Returns whether the event begins a request. */
bool request_ask(const struct event *e, struct request *ret);
bool request_is_answer(const struct event *e);
/* Complete the request if the event, which must be an answer, is its own. */
bool request_answer(struct request *r, const struct event *e);
enum request_outcome request_outcome(const struct request *r);

#endif
