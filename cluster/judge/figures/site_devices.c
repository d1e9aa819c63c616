#include "cluster/judge/figures/site_devices.h"

#include "cluster/judge/figures/site_service.h"

static enum site_kind kind_of(enum device_kind kind)
{
    if (kind == DEVICE_KIND_PHONE) {
        return SITE_PHONES;
    }
    return kind == DEVICE_KIND_GATEWAY ? SITE_GATEWAYS : SITE_NUMBERS;
}

void site_devices_init(struct site_state *s)
{
    const struct topology *t = s->topology;

    struct device_info device;
    for (struct device_id id = {1}; topology_device_place(t, id, &device); id.v++) {
        struct site_device *d = &s->devices[id.v];
        d->kind = kind_of(device.kind);
        d->fleet = device.fleet;
        d->sip = device.sip;
        d->trunk = device.trunk;
        d->group = (uint8_t)device.group;
        d->first_choice = design_home(t, device.group);
        s->count[d->kind]++;
        s->absent[d->kind] += d->sip;
    }

    struct agent_info agent;
    for (uint32_t i = 0; topology_agent(t, i, &agent); i++) {
        struct site_agent *a = &s->devices[agent.device.v].agent;
        a->pg = proc_set_first(design_pair(t, agent.pair)).v;
        a->fleet = topology_desktop(t, agent.device);
        a->skill = (uint16_t)agent.skill;
        site_state_team(s, (struct proc_id){a->pg}, a->skill)->staff++;
        s->pairs |= proc_set_of((struct proc_id){a->pg});
        s->count[SITE_AGENTS]++;
    }

    if (!design_routes(t)) {
        s->count[SITE_NUMBERS] = 0;
    }
    for (int kind = 0; kind < SITE_KINDS; kind++) {
        s->out[kind] = s->count[kind] - s->absent[kind];
    }
    s->away = s->out[SITE_PHONES] + s->out[SITE_GATEWAYS] - t->trunks_n;
}

/* -- Servers. -- */

static uint32_t *registered_count(struct site_state *s, const struct site_device *d)
{
    struct site_proc *node = &s->procs[d->node.v];
    return d->kind == SITE_PHONES ? &node->phones : &node->gateways;
}

static bool is_away(const struct site_device *d)
{
    return !d->sip && !d->trunk && !proc_id_eq(d->node, d->first_choice);
}

static void set_srst(struct site_state *s, struct site_device *d, bool srst)
{
    s->srst -= d->srst;
    d->srst = srst;
    s->srst += d->srst;
}

/* Of a phone or gateway. The caller reviews its service afterwards. */
static void move(struct site_state *s, struct site_device *d, struct proc_id node, bool preserved)
{
    site_service_withdraw(s, d);
    if (proc_id_some(d->node)) {
        --*registered_count(s, d);
    }
    s->away -= is_away(d);
    s->preserved -= d->preserved;

    set_srst(s, d, false);
    d->node = node;
    d->preserved = preserved;
    d->disowned = false;
    d->leaves = false;

    if (proc_id_some(d->node)) {
        ++*registered_count(s, d);
    }
    s->away += is_away(d);
    s->preserved += d->preserved;
}

void site_devices_lose(struct site_state *s, struct proc_id id)
{
    const enum proc_kind kind = topology_proc_of(s->topology, id)->kind;
    if (kind != PROC_FLEET && kind != PROC_NODE) {
        return;
    }

    for (struct site_device *d = s->devices + 1; d <= s->devices + s->devices_n; d++) {
        if (proc_id_eq(d->agent.fleet, id)) {
            d->agent.desktop = (struct proc_id){0};
        }

        d->holders &= ~proc_set_of(id);

        /* The node is the only witness of a SIP device, as the fleet is of its own. */
        if (proc_id_eq(d->sip ? d->node : d->fleet, id)) {
            move(s, d, (struct proc_id){0}, false);
            d->closed = false;
            d->legs = 0;
            d->talks = false;
        } else if (proc_id_eq(d->node, id)) {
            d->disowned = true;
        }
    }
    s->devices_stale = true;
}

void site_devices_close_desktops(struct site_state *s, struct proc_id side, uint64_t fleets)
{
    const enum proc_kind kind = topology_proc_of(s->topology, side)->kind;
    if (kind != PROC_PG && kind != PROC_DESKTOP) {
        return;
    }

    for (struct site_device *d = s->devices + 1; d <= s->devices + s->devices_n; d++) {
        if (proc_id_eq(d->agent.desktop, side) && proc_set_has(fleets, d->agent.fleet)) {
            d->agent.desktop = (struct proc_id){0};
        }
    }
}

static void take_registration(struct site_state *s, struct site_device *d, const struct event *e)
{
    if (d->kind == SITE_NUMBERS || e->peer.v > s->topology->procs_n) {
        return;
    }

    move(s, d, e->peer, false);
    d->epoch = e->epoch;
    d->registered_us = e->at.us;
    *site_state_registered(s, e->peer, d->group) = e->at.us;
    s->total.registrations++;
}

/* A SIP device logs nothing, so it is wherever the registry puts it. */
static void move_sip(struct site_state *s, struct site_device *d, const struct event *e,
                     bool registered)
{
    if (registered) {
        take_registration(s, d, e);
    } else {
        move(s, d, (struct proc_id){0}, false);
        d->epoch = e->epoch;
    }
    s->numbers_stale = s->numbers_stale || d->kind == SITE_GATEWAYS;
}

/* Every node logs each change of the registry, and a restarted node logs old changes again. */
static void take_owner(struct site_state *s, struct site_device *d, const struct event *e)
{
    const bool registered = event_owner_changed_state(e) == DEVICE_STATE_REGISTERED;
    const bool newer = e->epoch > d->epoch || (e->epoch == d->epoch && !registered);

    /* A route point is wherever the registry puts it. A phone or gateway does not see the registry:
     * it stays with its node, which refuses it from now on. */
    if (d->sip && newer) {
        move_sip(s, d, e, registered);
    } else if (d->kind == SITE_NUMBERS && newer) {
        d->node = registered ? e->peer : (struct proc_id){0};
        d->holders = proc_set_of(d->node);
        d->epoch = e->epoch;
        d->disowned = false;
        s->moved_us = e->at.us;
    } else if (newer && proc_id_eq(e->proc, d->node)) {
        d->disowned = true;
    }
}

/* Under the policy `islands` each node logs what it serves, and the registry only follows. */
static void take_claim(struct site_state *s, struct site_device *d, const struct event *e)
{
    const bool claimed = e->kind == EVENT_CLAIMED;

    if (d->kind == SITE_NUMBERS) {
        d->holders &= ~proc_set_of(e->proc);
        if (claimed) {
            d->holders |= proc_set_of(e->proc);
        }
        d->node = proc_set_first(d->holders);
        s->moved_us = e->at.us;
        s->numbers_stale = true;
    } else if (d->sip && (claimed || proc_id_eq(e->proc, d->node))) {
        struct event registration = *e;
        registration.peer = e->proc;
        move_sip(s, d, &registration, claimed);
    } else if (proc_id_eq(e->proc, d->node)) {
        d->disowned = !claimed;
    }
}

/* -- Calls and agents. -- */

/* The router and the phone are two processes, so their events may come in either order. */
static void take_delivery(struct site_state *s, struct site_agent *a, struct call_id *last,
                          const struct event *e)
{
    if (call_id_eq(*last, e->call)) {
        return;
    }

    *last = e->call;
    if (call_id_eq(a->routed, a->rang)) {
        s->reached_us = e->at.us;
        s->total.reached++;
    }
}

static void begin_leg(struct site_state *s, struct site_device *d, const struct event *e)
{
    d->legs++;
    s->procs[e->peer.v].call_us = e->at.us;

    if (event_call_begin_how(e) == CALL_DIALLED) {
        s->total.calls++;
    } else if (event_is_ring(e)) {
        take_delivery(s, &d->agent, &d->agent.rang, e);
    }
}

static void end_leg(struct site_state *s, struct site_device *d, int64_t at_us)
{
    if (d->legs > 0) {
        d->legs--;
    }
    if (d->legs == 0) {
        d->talks = false;
    }

    if (d->preserved) {
        d->preserved = false;
        s->preserved--;
        s->moved_us = at_us;
    }
}

/* Both sides of a pair log an agent's state. The agent sees only that of the side that its desktop
 * is connected to; a side that is cut off logs everybody out for itself alone. */
static bool is_seen_by_agent(const struct site_state *s, const struct site_device *d,
                             const struct event *e)
{
    const struct proc_id side = e->proc;
    uint64_t reached = design_sides(s->topology, side);
    if (proc_id_some(d->agent.fleet)) {
        reached &= s->procs[d->agent.fleet.v].reaches;
    }

    if ((reached & s->control) != 0) {
        return proc_set_has(reached & s->control, side);
    }

    /* After a fault, a login can pass a link that still counts as stalled. */
    if (proc_id_eq(d->agent.desktop, side) &&
        event_agent_state_state(e) != AGENT_STATE_LOGGED_OFF) {
        return true;
    }
    return proc_set_has(reached, side) || reached == 0;
}

static void take_agent_state(struct site_state *s, struct site_device *d, const struct event *e)
{
    struct site_agent *a = &d->agent;
    if (a->pg == 0 || !is_seen_by_agent(s, d, e)) {
        return;
    }

    const bool was_in = a->state != AGENT_STATE_LOGGED_OFF;
    a->state = event_agent_state_state(e);
    a->reason_code = event_agent_state_code(e);
    a->since_us = e->at.us;

    const bool is_in = a->state != AGENT_STATE_LOGGED_OFF;
    a->off_duty = !is_in && a->reason_code != LOGOUT_PHONE_LOST;
    s->total.reserved += a->state == AGENT_STATE_RESERVED;

    if (was_in != is_in) {
        s->total.logins += is_in;
        s->moved_us = e->at.us;
    }
}

/* -- Events. -- */

/* Returns whether the event is about the device's way to a server. */
static bool take_move(struct site_state *s, struct site_device *d, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_REGISTERED:
        take_registration(s, d, e);
        return true;
    case EVENT_DEVICE_LOST:
        if (d->kind != SITE_NUMBERS) {
            move(s, d, (struct proc_id){0}, event_device_lost_in_call(e));
        }
        return true;
    case EVENT_GATEWAY_OPEN:
        d->closed = !event_gateway_open_open(e);
        return true;
    case EVENT_SRST_ENTERED:
    case EVENT_SRST_LEFT:
        set_srst(s, d, e->kind == EVENT_SRST_ENTERED && d->kind == SITE_PHONES && !d->works);
        return true;
    case EVENT_DRAIN:
    case EVENT_FALLBACK:
    case EVENT_FALLBACK_ENDED:
        d->leaves = e->kind != EVENT_FALLBACK_ENDED;
        return true;
    default:
        return false;
    }
}

void site_devices_take(struct site_state *s, const struct event *e)
{
    if (!device_id_some(e->device)) {
        return;
    }
    struct site_device *d = &s->devices[e->device.v];

    switch ((int)e->kind) {
    case EVENT_CLAIMED:
    case EVENT_CLAIM_ENDED:
        take_claim(s, d, e);
        break;
    case EVENT_OWNER_CHANGED:
        if (topology_has_islands(s->topology)) {
            return;
        }
        take_owner(s, d, e);
        s->numbers_stale = s->numbers_stale || d->kind == SITE_NUMBERS;
        break;
    case EVENT_CALL_BEGIN:
        begin_leg(s, d, e);
        break;
    case EVENT_CALL_STATE:
        d->talks = d->talks || (d->legs > 0 && event_call_state_leg(e) == LEG_CONNECTED);
        break;
    case EVENT_CALL_END:
        end_leg(s, d, e->at.us);
        break;
    case EVENT_ROUTED:
        if (event_routed_how(e) == ROUTE_LABEL) {
            take_delivery(s, &d->agent, &d->agent.routed, e);
        }
        return;
    case EVENT_SRST_CALL:
        s->total.srst_calls++;
        return;
    case EVENT_DESKTOP_OPEN:
        d->agent.desktop = e->peer;
        s->logs_desktops = true;
        break;
    case EVENT_AGENT_STATE:
        take_agent_state(s, d, e);
        break;
    default:
        if (!take_move(s, d, e)) {
            return;
        }
        s->moved_us = e->at.us;
        s->numbers_stale = s->numbers_stale || d->kind == SITE_GATEWAYS;
        break;
    }

    site_service_review(s, e->device, e->at.us);
}
