#include "tests/system/soak/week.h"

#include "node/edge/sip/sip_call.h"
#include "node/process/fleet.h"
#include "node/process/node.h"
#include "node/process/pg.h"

#include <stdio.h>

#define SHORT_BY 3

/* X(limit, name, the bits at which the counter, or an id that is made of it, wraps) */
#define LIMITS(X)                                              \
    X(CALLS, "calls: ConnectionCallID, PeripheralCallKey", 32) \
    X(SIP_CALLS, "lines of SIP calls", 16)                     \
    X(GATEWAY_LINES, "lines of a gateway", 32)                 \
    X(PHONE_LINES, "lines of a phone", 32)                     \
    X(CALLERS, "callers", 32)                                  \
    X(KEEPALIVES, "rounds of keepalives", 32)                  \
    X(CTI_TICKETS, "requests of CTI clients", 32)              \
    X(PIM_REQUESTS, "requests of a PG side", 32)

#define LIMIT_ENUM(limit, name, bits) LIMIT_##limit,
#define LIMIT_ROW(limit, name, bits)  {name, bits, 0},
enum limit { LIMITS(LIMIT_ENUM) LIMIT_COUNT };

static struct {
    const char *name;
    unsigned bits;
    uint32_t passed;
} limits[] = {LIMITS(LIMIT_ROW)};

/* Takes the value of a counter, and returns its new one. */
typedef uint64_t visitor(enum limit limit, uint64_t value);

static uint64_t mask_of(enum limit limit)
{
    return (UINT64_C(1) << limits[limit].bits) - 1;
}

static uint64_t approach(enum limit limit, uint64_t value)
{
    const uint64_t near = (value | mask_of(limit)) - SHORT_BY;
    return near > value ? near : value;
}

static uint64_t note(enum limit limit, uint64_t value)
{
    limits[limit].passed += (value & mask_of(limit)) < mask_of(limit) - SHORT_BY;
    return value;
}

static void visit_fleet(struct fleet *f, visitor *visit)
{
    f->next_number = (uint32_t)visit(LIMIT_CALLERS, f->next_number);
    f->keepalive_round = (uint32_t)visit(LIMIT_KEEPALIVES, f->keepalive_round);
    for (struct gateway *g = f->gateways; g < f->gateways + f->gateways_n; g++) {
        g->lines = (uint32_t)visit(LIMIT_GATEWAY_LINES, g->lines);
    }
    for (struct phone *p = f->phones; p < f->phones + f->phones_n; p++) {
        p->lines = (uint32_t)visit(LIMIT_PHONE_LINES, p->lines);
    }
}

static void visit_node(struct node *n, visitor *visit)
{
    struct sip_calls *sip = n->sip_calls.calls;
    n->callmanager.calls_made = visit(LIMIT_CALLS, n->callmanager.calls_made);
    if (sip != NULL) {
        sip->made = (uint32_t)visit(LIMIT_SIP_CALLS, sip->made);
    }
}

static void visit_pg(struct pg_process *p, visitor *visit)
{
    p->cti.tickets = visit(LIMIT_CTI_TICKETS, p->cti.tickets);
    p->pg.pim.requests_made = visit(LIMIT_PIM_REQUESTS, p->pg.pim.requests_made);
}

static void visit_all(struct sim_world *w, visitor *visit)
{
    for (uint32_t v = 1; v <= sim_world_topology(w)->procs_n; v++) {
        const struct sim_life_parts p = week_parts(w, v);
        if (p.node != NULL) {
            visit_node(p.node, visit);
        } else if (p.pg != NULL) {
            visit_pg(p.pg, visit);
        } else if (p.fleet != NULL) {
            visit_fleet(p.fleet, visit);
        }
    }
}

void week_limits_approach(struct sim_world *w)
{
    visit_all(w, approach);
}

void week_limits_note(struct sim_world *w)
{
    visit_all(w, note);
}

bool week_limits_judge(void)
{
    bool all = true;
    printf("\n%-44s %5s %7s\n", "COUNTER", "BITS", "PASSED");

    for (enum limit l = 0; l < LIMIT_COUNT; l++) {
        printf("%-44s %5u %7u%s\n", limits[l].name, limits[l].bits, limits[l].passed,
               limits[l].passed == 0 ? "  FAILED: never" : "");
        all = all && limits[l].passed > 0;
    }
    return all;
}
