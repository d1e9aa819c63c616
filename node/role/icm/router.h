/* router: tracks the ready agents and waiting calls of each skill group, and picks the next agent.
 *
 *   agent:  READY ── LABEL sent ──▶ reserved here ── the PG reports RESERVED ──▶ busy … READY
 *             ▲                        │ cancel, or reserve_timeout + ROUTER_RESERVE_MORE
 *             └────────────────────────┘
 *   call:   request ── an agent is ready ──▶ LABEL        (longest available first)
 *              └────── none is ──▶ QUEUED ── an agent becomes ready ──▶ LABEL (order of arrival)
 *
 * The agent may belong to another PG pair than the request. That pair then gets the answer too, as
 * an announcement of the call.
 *
 * icm.c checks epochs first, so the router accepts every input. */
#ifndef NODE_ROLE_ICM_ROUTER_H
#define NODE_ROLE_ICM_ROUTER_H

#include "node/base/topology.h"
#include "node/role/icm/call_keys.h"
#include "node/role/icm/grants.h"
#include "proto/world.h"

#define ROUTER_QUEUE_MAX    512   /* callers per skill group */
#define ROUTER_CALLS_MAX    16384 /* callers of all skill groups */
#define ROUTER_RESERVE_MORE duration_ms(1000)

struct router_agent {
    struct agent_info info;
    enum agent_state state;
    struct instant since;    /* when the state began, as the PG reported it */
    struct call_id reserved; /* the call routed to the agent; the next fields repeat that answer */
    uint64_t request;
    uint32_t day, key, seq;
    struct instant reserved_until;
    /* A free or reserved agent is in a list. `link` is what points to it there; else NULL. */
    struct router_agent *next, **link;
};

struct router_call {
    struct call_id call;
    uint64_t request;
    struct proc_id pg;
    uint32_t pair;
    uint32_t skill; /* index into the topology's skills */
    uint32_t day, key, seq;
    bool queued_sent;         /* the answer QUEUED has been sent */
    char dialled[NUMBER_LEN]; /* empty after a state transfer */
};

/* A caller's place in the queues. It is small, because each arrival and departure moves all later
 * places, and it has what a search needs. */
struct router_place {
    uint16_t skill;
    uint16_t slot; /* in `slots` */
    uint16_t tag;  /* the low bits of the call's id */
    bool settled;  /* it is known to have its call key and the answer QUEUED */
};

struct router {
    const struct topology *topology;
    const struct world *world;
    const struct grants *grants; /* for the active side of each pair */
    struct call_keys call_keys;
    struct instant first_due; /* the earliest expiry of a reservation */
    uint64_t routed;
    uint32_t agents_n, calls_n, slots_n;
    uint32_t keyless;                        /* the callers that have no call key yet */
    struct router_agent *reserved;           /* a list in no order */
    struct router_agent *free[SKILLS_MAX];   /* lists, with the longest available first */
    struct router_agent *newest[SKILLS_MAX]; /* the last to join each, who may have left since */
    /* The tables come last: router_init does not clear them, so unused pages stay untouched. */
    struct router_agent agents[AGENTS_MAX];
    /* By skill group, then in the order of arrival. Those from `calls_n` up to `slots_n` hold the
     * free slots. */
    struct router_place places[ROUTER_CALLS_MAX];
    struct router_call slots[ROUTER_CALLS_MAX];
};

/* The waiting call at one of the `calls_n` places. */
static inline const struct router_call *router_call_at(const struct router *r, uint32_t nth)
{
    ASSERT(nth < r->calls_n);
    return &r->slots[r->places[nth].slot];
}

void router_init(struct router *r, const struct topology *topology, const struct world *world,
                 const struct grants *grants);
/* NULL: there is no such agent. */
struct router_agent *router_agent_numbered(struct router *r, struct agent_id id);
/* Reserve an agent for a call; a call of none cancels the reservation. */
void router_reserve(struct router *r, struct router_agent *a, struct call_id call,
                    struct instant until);
/* Put a call at the end of the queue of its skill group. Returns false if there is no room. */
bool router_enqueue(struct router *r, const struct router_call *call);
/* Forget this pair's agents and waiting callers: its active side changed, or is unreachable. */
void router_forget(struct router *r, uint32_t pair);
void router_agent(struct router *r, struct instant now, uint32_t pair,
                  const struct msg_agent_update *update);
void router_request(struct router *r, struct instant now, struct proc_id pg, uint32_t pair,
                    const struct msg_route_request *request);
void router_cancel(struct router *r, struct instant now, uint32_t pair,
                   const struct msg_route_cancel *cancel);
/* Answer the waiting requests that can be served now that call keys are durable. */
void router_serve(struct router *r, struct instant now);
struct instant router_deadline(const struct router *r);
void router_tick(struct router *r, struct instant now);
uint32_t router_queued(const struct router *r);
uint32_t router_ready(const struct router *r);

#endif
