/* schedule: when the workload's client sends the operations of one kind, and to which node.
 *
 * Operations are due at an even rate. As in wrk2, that rate never waits for an answer. Each goes to
 * a random node. After a refusal or a timeout it goes to another one, and so on until one of its
 * requests succeeds, which may be an early one that is answered late. Once all nodes were tried,
 * the next round begins a timeout after the last request.
 *
 * An operation is late once it has waited for a timeout. Late operations share their retries: each
 * request of their key is a retry of them all, and only the oldest has requests made for it. So the
 * 2,000 writes of an outage of 40 s end with one request for each key, and not with a flood that
 * the cluster would still work off during the next steps. */
#ifndef NODE_PROCESS_SCHEDULE_H
#define NODE_PROCESS_SCHEDULE_H

#include "node/base/rand.h"
#include "node/base/topology.h"

#define SCHEDULE_OPEN_MAX     4096 /* operations; beyond that, the oldest is given up */
#define SCHEDULE_REQUESTS_MAX 16   /* unanswered at one node; more would be too many for REG-3 */

struct schedule_operation {
    uint64_t number; /* ascending */
    uint32_t key;    /* below 32 */
    uint64_t nodes;  /* that can serve it, as a proc_set */

    /* The remaining fields are private. */
    uint64_t tried;   /* in this round */
    uint64_t awaited; /* its last request; 0: that has failed, or there is none */
    uint64_t shared;  /* the first request of its key since it is late; 0: there is none yet */
    struct instant timeout, late_at;
    bool done;
};

struct schedule_request {
    uint64_t number; /* 0: the slot is free */
    uint64_t operation;
    uint32_t key;
    struct instant until; /* from then on, another request may take the slot */
};

struct schedule_config {
    uint32_t rate; /* operations a second; 0: none */
    struct instant first;
    struct duration timeout;
    struct duration lost_after; /* an unanswered request keeps its slot for so long */
    bool sparing;               /* an operation is late at once if its key awaits an answer */
    struct rand_state *rand;
    void *context;
    /* Send a request for the operation, and return its number. The numbers ascend. */
    uint64_t (*send)(void *context, struct proc_id node, uint32_t key);
    /* That request has ended the operation. */
    void (*done)(void *context, uint64_t operation, uint64_t request);
};

struct schedule {
    struct schedule_config config;
    struct instant due; /* of the next operation; NEVER: there is none */
    uint64_t head, tail;
    struct schedule_operation open[SCHEDULE_OPEN_MAX]; /* a ring */
    struct schedule_request requests[NODES_MAX + 1][SCHEDULE_REQUESTS_MAX];
};

void schedule_begin(struct schedule *s, const struct schedule_config *config);
/* No further operation becomes due. The open ones go on. */
void schedule_stop(struct schedule *s);
/* Give up the open operations. Late answers are still matched. */
void schedule_abandon(struct schedule *s);
bool schedule_is_empty(const struct schedule *s);

/* Add the operation that is due, and send it to one of `nodes` if one has room. */
void schedule_add(struct schedule *s, struct instant now, struct schedule_operation operation,
                  uint64_t nodes);
/* Send the operations that wait for their next try to `nodes`, as far as those have room. */
void schedule_retry(struct schedule *s, struct instant now, uint64_t nodes);
/* The next time at which an operation is due or times out. */
struct instant schedule_deadline(const struct schedule *s, struct instant now);

/* Remove the request from those that are unanswered. Its `number` is 0 if it is not among them. */
struct schedule_request schedule_take(struct schedule *s, struct proc_id node, uint64_t number);
/* A request that was taken has succeeded. That ends the operations that it was a try of. */
void schedule_succeed(struct schedule *s, const struct schedule_request *r);
/* A request that was taken has failed. */
void schedule_fail(struct schedule *s, const struct schedule_request *r);
/* The connection to the node has closed, so all its requests have failed. */
void schedule_disconnect(struct schedule *s, struct proc_id node);

#endif
