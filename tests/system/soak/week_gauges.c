#include "tests/system/soak/week.h"

#include "node/base/minmax.h"
#include "node/edge/sip/sip_call.h"
#include "node/edge/sip/sip_store.h"
#include "node/process/icm.h"
#include "node/process/node.h"
#include "node/process/pg.h"

#include <inttypes.h>
#include <malloc.h>
#include <stdio.h>

#define EMPTY (-1) /* it must be 0 at the end of every hour */

/* X(gauge, name, how much its lowest value may rise from one quarter to the next). Each is a sum
 * over the processes. "slots" are those that were ever used, so they also rise if a free list loses
 * one. */
#define GAUGES(X)                            \
    X(HEAP, "heap kB", 512)                  \
    X(CALLS, "CallManager calls", EMPTY)     \
    X(PARTIES, "CallManager legs", EMPTY)    \
    X(PARTY_SLOTS, "CallManager slots", 60)  \
    X(VIEW_SLOTS, "CTI Manager slots", 60)   \
    X(AHEAD, "CTI Manager events", EMPTY)    \
    X(SIP_SLOTS, "SIP call slots", 12)       \
    X(SIP_BLOCKS, "SIP message blocks", 100) \
    X(OPERATIONS, "operator requests", 4)    \
    X(OPC_CALLS, "OPC calls", EMPTY)         \
    X(OPC_LEGS, "OPC legs", EMPTY)           \
    X(OPC_DATA, "OPC call variables", 150)   \
    X(OUTBOX, "outbox records", EMPTY)       \
    X(CTI_SLOTS, "CTI Server slots", 60)     \
    X(ROUTER_CALLS, "router calls", EMPTY)   \
    X(ROUTER_AGENTS, "router agents", 0)

#define GAUGE_ENUM(gauge, name, slack) GAUGE_##gauge,
#define GAUGE_ROW(gauge, name, slack)  {name, slack},
enum gauge { GAUGES(GAUGE_ENUM) GAUGE_COUNT };

static const struct {
    const char *name;
    int64_t slack;
} gauges[] = {GAUGES(GAUGE_ROW)};

static int64_t readings[WEEK_HOURS_MAX][GAUGE_COUNT];

static void add_node(const struct node *n, int64_t *sum)
{
    sum[GAUGE_CALLS] += n->callmanager.calls_n;
    sum[GAUGE_PARTIES] += n->callmanager.parties_n;
    sum[GAUGE_PARTY_SLOTS] += n->callmanager.parties_used;
    sum[GAUGE_VIEW_SLOTS] += n->ctimanager.view.used;
    sum[GAUGE_AHEAD] += n->ctimanager.ahead_n;

    for (uint32_t i = 0; i < n->operations_n; i++) {
        sum[GAUGE_OPERATIONS] += n->operations[i].used;
    }
    if (n->sip_calls.calls != NULL) {
        sum[GAUGE_SIP_SLOTS] += n->sip_calls.calls->touched;
        sum[GAUGE_SIP_BLOCKS] += n->sip.store->used;
    }
}

static void add_pg(const struct pg_process *p, int64_t *sum)
{
    sum[GAUGE_OPC_CALLS] += p->pg.opc.calls_n;
    sum[GAUGE_OPC_LEGS] += p->pg.opc.legs_n;
    sum[GAUGE_OPC_DATA] += p->pg.opc.data_n;
    sum[GAUGE_OUTBOX] += (int64_t)(p->pg.outbox.head - p->pg.outbox.first);
    sum[GAUGE_CTI_SLOTS] += p->cti.calls_used + p->cti.slots_used + p->cti.readers_used;
}

/* All that is allocated, less the history and the call records, which stand for files. */
static int64_t heap_bytes(struct sim_world *w)
{
    const struct mallinfo2 heap = mallinfo2();
    const struct sim_history *h = sim_world_recording(w);
    size_t files = h->events_cap * sizeof h->events[0] + h->legs_cap * sizeof h->legs[0];

    for (uint16_t v = 1; v <= sim_world_topology(w)->procs_n; v++) {
        if (sim_world_topology(w)->procs[v - 1].kind == PROC_ICM) {
            files += sim_db_disk_bytes(sim_proc_store(sim_world_proc(w, (struct proc_id){v})));
        }
    }

    ASSERT(heap.uordblks + heap.hblkhd > files); /* a sanitizer's allocator reports nothing */
    return (int64_t)(heap.uordblks + heap.hblkhd - files);
}

int64_t week_gauges_read(struct sim_world *w, uint32_t hour)
{
    int64_t *sum = readings[hour];
    for (uint32_t v = 1; v <= sim_world_topology(w)->procs_n; v++) {
        const struct sim_life_parts p = week_parts(w, v);
        if (p.node != NULL) {
            add_node(p.node, sum);
        } else if (p.pg != NULL) {
            add_pg(p.pg, sum);
        } else if (p.icm != NULL) {
            sum[GAUGE_ROUTER_CALLS] += p.icm->mds.icm.router.calls_n;
            sum[GAUGE_ROUTER_AGENTS] += p.icm->mds.icm.router.agents_n;
        }
    }

    const int64_t bytes = heap_bytes(w);
    sum[GAUGE_HEAP] = bytes / 1000;
    return bytes;
}

/* Raft's log fills and is compacted, so a gauge swings. A leak raises its lowest value. */
static int64_t lowest(enum gauge g, uint32_t hours, uint32_t quarter)
{
    int64_t least = INT64_MAX;
    for (uint32_t hour = hours * quarter / 4; hour < hours * (quarter + 1) / 4; hour++) {
        least = min(least, readings[hour][g]);
    }
    return least;
}

const char *week_gauges_not_empty(uint32_t hour)
{
    for (enum gauge g = 0; g < GAUGE_COUNT; g++) {
        if (gauges[g].slack == EMPTY && readings[hour][g] != 0) {
            return gauges[g].name;
        }
    }
    return NULL;
}

bool week_gauges_judge(uint32_t hours)
{
    bool flat = true;
    printf("\n%-20s  the lowest value in each quarter of the run\n", "GAUGE");

    for (enum gauge g = 0; g < GAUGE_COUNT; g++) {
        printf("%-20s", gauges[g].name);
        for (uint32_t quarter = 0; quarter < 4; quarter++) {
            printf(" %8" PRId64, lowest(g, hours, quarter));
        }

        if (lowest(g, hours, 3) > lowest(g, hours, 2) + max(gauges[g].slack, 0)) {
            printf("  FAILED: it grows");
            flat = false;
        }
        putchar('\n');
    }
    return flat;
}
