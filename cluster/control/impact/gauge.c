#include "cluster/control/impact/gauge.h"

#include "cluster/control/terminal/memory.h"

#define RANG 2 /* the value of call_begin */

void gauge_init(struct gauge *g, const struct topology *t)
{
    const uint32_t devices = topology_devices(t), agents = topology_agents_total(t);
    *g = (struct gauge){.topology = t,
                        .total = {devices - t->gateways_n - t->dialled_n, t->gateways_n, agents,
                                  design_routes(t) ? t->dialled_n : 0},
                        .devices = memory_new(devices + 1, sizeof *g->devices),
                        .agents = memory_new(agents + 1, sizeof *g->agents),
                        .stale = true};
    for (int kind = 0; kind < GAUGE_KINDS; kind++) {
        g->works[kind] = memory_new(g->total[kind] + 1, sizeof(bool));
    }
    struct device_info info;
    for (struct device_id id = {1}; topology_device_place(t, id, &info); id.v++) {
        g->devices[id.v].first_choice = design_home(t, info.group);
        g->devices[id.v].fleet = info.fleet;
    }
    for (uint32_t i = 0; topology_agent(t, i, &g->agents[i]); i++) {
    }
}

void gauge_deinit(struct gauge *g)
{
    for (int kind = 0; kind < GAUGE_KINDS; kind++) {
        free(g->works[kind]);
    }
    free(g->devices);
    free(g->agents);
}

struct device_id gauge_device(const struct gauge *g, enum gauge_kind kind, uint32_t nth)
{
    const struct device_id phone = {nth + 1};
    return kind == GAUGE_PHONES     ? phone
           : kind == GAUGE_GATEWAYS ? topology_gateway(g->topology, nth)
           : kind == GAUGE_AGENTS   ? g->agents[nth].device
                                    : topology_route_point(g->topology, nth);
}

/* -- Events. Each function answers whether something moved. -- */

static bool take_device(struct gauge *g, const struct event *e)
{
    struct gauge_device *d = &g->devices[e->device.v];
    if (e->kind == EVENT_REGISTERED || e->kind == EVENT_DEVICE_LOST) {
        d->node.v = e->kind == EVENT_REGISTERED ? e->peer.v : 0;
        d->drains = false;
        d->preserved = e->kind == EVENT_DEVICE_LOST && e->value != 0;
        return true;
    }
    if (e->kind == EVENT_CALL_END && d->preserved) {
        d->preserved = false;
        return true;
    }
    if (e->kind == EVENT_OWNER_CHANGED && !proc_id_some(d->fleet) && e->value >= d->index) {
        d->index = e->value;
        d->node.v = e->value2 == DEVICE_STATE_REGISTERED ? e->peer.v : 0;
        return true;
    }
    /* A side that is cut off logs everybody out, for itself alone. */
    if (e->kind == EVENT_AGENT_STATE &&
        (g->loss == NULL || !design_has(loss_takes(g->loss, SERVICE_NONE), e->proc))) {
        const bool was = d->logged_in;
        d->logged_in = e->value2 != AGENT_STATE_LOGGED_OFF;
        return was != d->logged_in;
    }
    d->drains = e->kind == EVENT_DRAIN || (d->drains && e->kind != EVENT_FALLBACK_ENDED);
    return e->kind == EVENT_DRAIN || e->kind == EVENT_FALLBACK_ENDED;
}

static bool take_side(struct gauge *g, const struct event *e)
{
    const uint64_t side = design_bit(e->proc);
    if (e->kind == EVENT_PG_ACTIVE) {
        g->active |= side;
    } else if (e->kind == EVENT_PG_STANDBY || e->kind == EVENT_PROVIDER_DOWN) {
        g->active &= ~side;
    } else if (e->kind == EVENT_MDS_STATE) {
        g->disabled =
            e->value == MDS_STATE_ISOLATED_DISABLED ? g->disabled | side : g->disabled & ~side;
    } else if (e->kind == EVENT_LINK_DOWN && e->proc.v <= PROCS_MAX &&
               design_has(g->unaware[e->proc.v], e->peer)) {
        g->unaware[e->proc.v] &= ~design_bit(e->peer);
    } else {
        return e->kind == EVENT_PG_SYNCED || e->kind == EVENT_RECOVERED;
    }
    return true;
}

/* The router's word and the phone's come from two processes, in either order. */
static void take_call(struct gauge *g, const struct event *e)
{
    struct gauge_device *d = &g->devices[e->device.v];
    struct call_id *last = e->kind == EVENT_ROUTED && e->value2 == ROUTE_LABEL ? &d->routed
                           : e->kind == EVENT_CALL_BEGIN && e->value == RANG   ? &d->rang
                                                                               : NULL;
    if (last != NULL && !call_id_eq(*last, e->call)) {
        *last = e->call;
        g->reached_us = call_id_eq(d->routed, d->rang) ? e->at.us : g->reached_us;
    }
}

void gauge_take(struct gauge *g, const struct event *e)
{
    take_call(g, e);
    if (device_id_some(e->device) ? take_device(g, e) : take_side(g, e)) {
        g->changed_us = e->at.us;
        g->stale = true;
    }
}

void gauge_lose(struct gauge *g, const struct loss *loss, int64_t at_us)
{
    DESIGN_EACH (fleet, design_kind(g->topology, PROC_FLEET)) {
        g->unaware[fleet.v] = loss != NULL ? g->active & loss_takes(loss, SERVICE_NONE) : 0;
    }
    g->active &= loss != NULL && !loss_is_cut(loss) ? ~loss->procs : UINT64_MAX;
    g->loss = loss;
    g->changed_us = at_us;
    g->stale = true;
}

/* -- What follows from them. -- */

static uint64_t taken(const struct gauge *g, enum service service)
{
    return g->loss != NULL ? loss_takes(g->loss, service) : 0;
}

static bool served(const struct gauge_device *d, uint64_t gone)
{
    return proc_id_some(d->node) && !design_has(gone, d->node) && !design_has(gone, d->fleet);
}

static bool has_side(const struct gauge *g, uint64_t sides, uint32_t pair)
{
    DESIGN_EACH (id, sides) {
        if (g->topology->procs[id.v - 1].pair == pair) {
            return true;
        }
    }
    return false;
}

static void set(struct gauge *g, enum gauge_kind kind, uint32_t nth, bool works)
{
    g->works[kind][nth] = works;
    g->out[kind] += !works;
}

static void read_devices(struct gauge *g, enum gauge_kind kind)
{
    const uint64_t gone = taken(g, SERVICE_CALLMANAGER);
    for (uint32_t i = 0; i < g->total[kind]; i++) {
        const struct gauge_device *d = &g->devices[gauge_device(g, kind, i).v];
        set(g, kind, i, served(d, gone));
        g->away += !proc_id_eq(d->node, d->first_choice);
        g->preserved += d->preserved;
    }
}

/* Skill groups of one range of agents. */
struct skills {
    uint64_t staffed, at_work;
};

/* A number that never had an agent loses nothing. */
static bool deserted(const struct topology *t, const struct skills *ranges,
                     const struct topology_dialled *number)
{
    struct skills all = {0};
    for (uint32_t i = 0; i < t->agents_n; i++) {
        all.staffed |= t->agents[i].pair == number->pair ? ranges[i].staffed : 0;
        all.at_work |= t->agents[i].pair == number->pair ? ranges[i].at_work : 0;
    }
    return ((all.staffed & ~all.at_work) >> number->skill & 1) != 0;
}

static void read_centre(struct gauge *g)
{
    const struct topology *t = g->topology;
    struct skills ranges[RANGES_MAX] = {0};
    bool anybody = false, trunk = false;
    DESIGN_EACH (id, g->active & ~taken(g, SERVICE_NONE)) {
        const bool blind =
            design_has(taken(g, SERVICE_CTIMANAGER), t->procs[id.v - 1].ctimanager_node);
        g->control |= blind ? 0 : design_bit(id);
    }
    for (uint32_t range = 0, i = 0; range < t->agents_n; range++) {
        const bool has_pg = has_side(g, g->control, t->agents[range].pair);
        for (const uint32_t end = i + t->agents[range].count; i < end; i++) {
            const struct agent_info *a = &g->agents[i];
            const struct gauge_device *phone = &g->devices[a->device.v];
            const bool gets_calls =
                has_pg && phone->logged_in && g->works[GAUGE_PHONES][a->device.v - 1];
            set(g, GAUGE_AGENTS, i,
                gets_calls && !has_side(g, g->unaware[phone->fleet.v], a->pair));
            anybody = anybody || gets_calls;
            ranges[range].staffed |= UINT64_C(1) << a->skill;
            ranges[range].at_work |= (uint64_t)gets_calls << a->skill;
        }
    }
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        trunk =
            trunk || (g->works[GAUGE_GATEWAYS][i] && !g->devices[topology_gateway(t, i).v].drains);
    }
    const bool open = anybody && trunk &&
                      (design_kind(t, PROC_ICM) & ~g->disabled & ~taken(g, SERVICE_NONE)) != 0;
    for (uint32_t i = 0; i < g->total[GAUGE_NUMBERS]; i++) {
        const bool held =
            served(&g->devices[topology_route_point(t, i).v], taken(g, SERVICE_CALLMANAGER));
        set(g, GAUGE_NUMBERS, i,
            open && held && !deserted(t, ranges, &t->dialled[i]) &&
                has_side(g, g->control, t->dialled[i].pair));
    }
}

bool gauge_read(struct gauge *g)
{
    if (g->stale) {
        memset(g->out, 0, sizeof g->out);
        g->away = g->preserved = 0;
        g->control = 0;
        read_devices(g, GAUGE_PHONES);
        read_devices(g, GAUGE_GATEWAYS);
        read_centre(g);
        g->stale = false;
    }
    return g->out[GAUGE_PHONES] + g->out[GAUGE_GATEWAYS] + g->out[GAUGE_AGENTS] +
               g->out[GAUGE_NUMBERS] ==
           0;
}
