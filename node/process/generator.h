/* generator: makes the load of a scenario and of `rehome bench`. It decides when a request is
 * sent, and to which node. Its caller makes the messages.
 *
 * In an open loop, operations are due at an even rate, whatever the answers. In a closed loop, each
 * client's next operation is due when its last one has succeeded. A wait counts from when the
 * operation was due, as in wrk2, so a stall is charged to every operation that it delayed.
 *
 * Each request goes to a random node that has fewer than `window` unanswered. The rest waits here,
 * and takes no memory in an open loop. A cluster that can do 50 writes a second, and is offered
 * 20,000, thus stays able to register a phone.
 *
 * After a refusal, a closed connection or a timeout, the operation goes to another node. Any of its
 * requests that succeeds ends it. A node that still answers is only busy, so the timeout counts
 * from its last answer. */
#ifndef NODE_PROCESS_GENERATOR_H
#define NODE_PROCESS_GENERATOR_H

#include "node/base/rand.h"
#include "node/base/topology.h"

/* A slot. All fields are private. */
struct generator_operation {
    struct generator_operation *prev, *next;
    struct generator_operation **list; /* that holds it */
    struct instant due, sent;
    uint64_t first, last; /* the numbers of its requests; 0: none yet */
    struct proc_id owes;  /* the node that has yet to answer the last one */
};

/* What a request and its answer carry. */
struct generator_request {
    uint32_t slot;   /* no two open operations have the same; the slots are used in turn */
    uint64_t number; /* ascending, also from one generator_begin to the next */
};

struct generator_config {
    struct generator_operation *slots; /* borrowed */
    uint32_t slots_n;
    uint32_t clients; /* operations that may be open at once; at most slots_n */
    uint32_t rate;    /* operations a second; 0: a closed loop */
    uint64_t count;   /* of all operations; 0: no limit */
    struct instant first;
    uint32_t window;
    struct duration timeout; /* 0: none */
    struct duration rest;    /* a node that has refused a request gets none for so long */
    uint64_t seed;

    void *context;
    void (*send)(void *context, struct instant now, struct proc_id node,
                 struct generator_request r);
    /* Optional: `n` operations were given up after about this wait. */
    void (*gave_up)(void *context, struct duration waited, uint64_t n);
};

struct generator_node {
    struct generator_operation *sent; /* the oldest first */
    uint32_t unanswered;              /* also requests whose operation has gone elsewhere */
    struct instant heard, rests_until;
};

/* Begins as all zero, but for `number`. The other fields are private. */
struct generator {
    uint64_t number; /* of the last request */

    struct generator_config config;
    struct rand_state rand;
    uint64_t number_before; /* of the last request before generator_begin */
    uint64_t begun;         /* operations */
    uint32_t open;
    bool runs;                                        /* operations fall due */
    bool is_current;                                  /* the last tick left nothing unsent */
    struct instant next;                              /* of the next tick */
    struct generator_operation *free, *fresh, *again; /* the last two wait to be sent */
    struct generator_node nodes[NODES_MAX + 1];
};

void generator_begin(struct generator *g, const struct generator_config *config);
/* No further operation falls due. Those that were never sent are given up. */
void generator_stop(struct generator *g, struct instant now);
/* Give up the open operations too. */
void generator_abandon(struct generator *g, struct instant now);
/* Whether no operation is open, and none will fall due. */
bool generator_is_over(const struct generator *g);

/* Send what is due to `nodes`. Returns how long an operation has waited for this call. */
struct duration generator_tick(struct generator *g, struct instant now, uint64_t nodes);
struct instant generator_deadline(const struct generator *g);

/* A request has succeeded. Returns false if its operation had ended before. */
bool generator_succeed(struct generator *g, struct instant now, struct proc_id node,
                       struct generator_request r, struct duration *ret_waited);
void generator_fail(struct generator *g, struct instant now, struct proc_id node,
                    struct generator_request r);
/* The connection to the node has closed or opened, so it will answer no earlier request. */
void generator_disconnect(struct generator *g, struct proc_id node);

#endif
