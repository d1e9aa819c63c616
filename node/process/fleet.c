#include "node/process/fleet.h"

#include "node/base/directory.h"
#include "node/base/minmax.h"
#include "node/process/fleet_keepalive.h"
#include "node/process/fleet_op.h"
#include "node/process/fleet_order.h"
#include "node/process/fleet_takeover.h"
#include "node/process/phone_traffic.h"

#include <stdio.h>
#include <string.h>

#define LOG_MEDIA_MS  1500 /* a leg's entry waits this long for its media reports */
#define LOG_WRAPUP_MS 4000 /* with wrap-up data: this plus twice the mean wrap-up time */
#define CALLS_AT_ONCE 64   /* calls of each kind that may begin in one tick */

static uint32_t count_phones(const struct topology *t, struct proc_id self)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->phones_n; i++) {
        n += proc_id_eq(t->phones[i].fleet, self);
    }
    return n;
}

static bool my_gateway(const struct topology *t, struct proc_id self, uint32_t i)
{
    return proc_id_eq(t->gateways[i].fleet, self);
}

static bool my_agent(const struct topology *t, struct proc_id self, uint32_t nth)
{
    struct agent_info agent;
    return topology_agent(t, nth, &agent) && proc_id_eq(topology_desktop(t, agent.device), self);
}

/* The size of each table, and its offset in the fleet's block of memory. */
struct plan {
    uint32_t phones, gateways, channels, agents;
    size_t phones_at, gateways_at, channels_at, agents_at, agent_of_at, calls_at, alarm_at;
    size_t bytes;
};

static size_t reserve(struct plan *p, size_t bytes)
{
    size_t at = p->bytes;
    p->bytes += (bytes + 15) / 16 * 16;
    return at;
}

static struct plan plan_of(const struct topology *t, struct proc_id self)
{
    struct plan p = {.phones = count_phones(t, self)};
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (my_gateway(t, self, i)) {
            p.gateways++;
            p.channels += t->gateways[i].channels;
        }
    }
    for (uint32_t i = 0; i < topology_agents_total(t); i++) {
        p.agents += my_agent(t, self, i);
    }

    /* The struct fleet is at the start of the block, and the leg log at its end. CTI clients
     * come after the block. */
    (void)reserve(&p, sizeof(struct fleet));
    p.phones_at = reserve(&p, p.phones * sizeof(struct phone));
    p.gateways_at = reserve(&p, p.gateways * sizeof(struct gateway));
    p.channels_at = reserve(&p, p.channels * sizeof(struct gateway_channel));
    p.agents_at = reserve(&p, p.agents * sizeof(struct agent));
    p.agent_of_at = reserve(&p, t->phones_n * sizeof(uint16_t));
    p.calls_at = reserve(&p, (PHONE_LEGS * p.phones + p.channels) * 2 * sizeof(uint64_t));
    p.alarm_at = reserve(&p, alarm_size(p.phones + p.gateways + p.agents));
    (void)reserve(&p, LEG_LOG_MAX * sizeof(struct leg_log_wait));
    return p;
}

size_t fleet_size(const struct topology *topology, struct proc_id self)
{
    return plan_of(topology, self).bytes + own_clients_size(topology, self);
}

static uint32_t slot_of(const struct fleet *f, struct device_id device)
{
    return device.v <= DEVICES_MAX ? f->slot[device.v] : 0;
}

struct phone *fleet_phone(struct fleet *f, struct device_id device)
{
    uint32_t slot = slot_of(f, device);
    return slot >= 1 && slot <= f->phones_n ? &f->phones[slot - 1] : NULL;
}

static struct gateway *gateway_at(struct fleet *f, struct device_id device)
{
    uint32_t slot = slot_of(f, device);
    return slot > f->phones_n ? &f->gateways[slot - 1 - f->phones_n] : NULL;
}

struct agent *fleet_agent_at(struct fleet *f, struct device_id device)
{
    if (device.v == 0 || device.v > f->topology->phones_n) {
        return NULL;
    }

    uint32_t nth = f->agent_of[device.v - 1];
    return nth > 0 ? &f->agents[nth - 1] : NULL;
}

static void arm_phone(struct fleet *f, const struct phone *p)
{
    alarm_set(&f->alarm, (uint32_t)(p - f->phones), phone_deadline(p));
}

static void arm_gateway(struct fleet *f, const struct gateway *g)
{
    alarm_set(&f->alarm, f->phones_n + (uint32_t)(g - f->gateways), gateway_deadline(g));
}

static void arm_agent(struct fleet *f, const struct agent *a)
{
    alarm_set(&f->alarm, f->phones_n + f->gateways_n + (uint32_t)(a - f->agents),
              agent_deadline(a));
}

/* If an operator controls the other end of a preserved call, put this phone under manual control
 * too, so that its simulated user does not hang up. */
static void inherit_manual_control(struct fleet *f, struct phone *p, struct call_id call)
{
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        const struct phone *other = fleet_phone(f, p->legs[i].peer);
        if (call_id_eq(p->legs[i].call, call) && other != NULL && other->person.by_hand) {
            p->person.by_hand = true;
        }
    }
}

static void notify_agent(struct fleet *f, struct agent *a, const struct phone *p,
                         const struct notice *n)
{
    if (n->kind == NOTICE_LEG || n->kind == NOTICE_ENDED) {
        agent_phone(a, &f->agent_env, f->now, n->call, n->state, n->incoming, n->answered);
        if (p->person.by_hand) {
            agent_hands_off(a);
        }
    } else if (n->kind == NOTICE_PRESERVED) {
        agent_hands_off(a);
    } else if (n->kind == NOTICE_KEY && n->reason != REASON_NONE) {
        agent_refused(a, &f->agent_env, f->now, n->key);
    }

    arm_agent(f, a);
}

/* Dispatch the phones' notices to agents and waiting operators. That may queue further notices. */
static void dispatch_notices(struct fleet *f)
{
    struct notice n;
    while (station_env_take_notice(&f->env, &n)) {
        struct phone *p = fleet_phone(f, n.device);
        if (p == NULL) {
            continue;
        }

        struct agent *a = fleet_agent_at(f, n.device);
        if (n.kind == NOTICE_PRESERVED) {
            inherit_manual_control(f, p, n.call);
        }

        if (a != NULL && !proc_id_eq(call_id_owner(n.call), f->self)) { /* not a router's call */
            notify_agent(f, a, p, &n);
        }

        fleet_order_notice(f, &n);
        arm_phone(f, p);
    }
}

static struct phone *router_phone(void *context, struct device_id device)
{
    return fleet_phone(context, device);
}

static void after_phone(struct fleet *f, struct phone *p)
{
    const struct phone *other = NULL;
    if (p->srst.place != 0) {
        other = srst_router_serve(&f->router, p, &f->env, f->now);
    }
    if (other != NULL) {
        arm_phone(f, other);
    }

    dispatch_notices(f);
    arm_phone(f, p);
}

static void after_gateway(struct fleet *f, const struct gateway *g)
{
    dispatch_notices(f);
    arm_gateway(f, g);
}

void fleet_touch(struct fleet *f, struct device_id device)
{
    struct phone *p = fleet_phone(f, device);
    if (p != NULL) {
        after_phone(f, p);
    }

    const struct gateway *g = gateway_at(f, device);
    if (g != NULL) {
        after_gateway(f, g);
    }

    const struct agent *a = fleet_agent_at(f, device);
    if (a != NULL) {
        arm_agent(f, a);
    }
}

static enum reason agent_key(void *context, struct device_id device, enum key key,
                             const char *number)
{
    struct fleet *f = context;
    struct phone *p = fleet_phone(f, device);
    ASSERT(p != NULL); /* an agent at a SIP phone learns of no call, and so presses no key */

    if (p->srst.on) {
        return REASON_SRST;
    }

    enum reason reason = phone_key(p, &f->env, f->now, key, number);
    if (p->srst.place != 0) {
        srst_review(&p->srst, &p->station, &f->env, f->now, phone_idle(p));
    }
    arm_phone(f, p);

    /* The key may have queued notices for the agent that pressed it. They are not dispatched here,
     * because that would re-enter the agent while it is still running. */
    return reason;
}

static void agent_wrapup(void *context, struct device_id device, struct call_id call,
                         const char *text)
{
    struct fleet *f = context;
    leg_log_wrapup(&f->log, device, call, text);
}

/* The agent at a phone, also if a CTI client and not this fleet works as that agent.
 * Nobody is an agent in the call of an SRST router. */
static struct agent_id agent_of(struct fleet *f, struct device_id device, struct call_id call)
{
    const struct phone *p = fleet_phone(f, device);
    return p != NULL && !proc_id_eq(call_id_owner(call), f->self) ? p->agent : (struct agent_id){0};
}

static void leg_ended(void *context, const struct leg_entry *entry)
{
    struct fleet *f = context;
    struct leg_entry r = *entry;
    r.agent = agent_of(f, r.device, r.call);

    const bool answered = r.answer.us != INSTANT_NEVER.us;
    f->calls_done += !r.incoming && answered;

    const bool wrapup = fleet_agent_at(f, r.device) != NULL && answered;
    int64_t ms = LOG_MEDIA_MS;
    if (wrapup) {
        ms = LOG_WRAPUP_MS + 2 * duration_to_ms(f->topology->traffic.wrapup_mean);
    }
    leg_log_add(&f->log, &r, instant_add(f->now, duration_ms(ms)), wrapup);
}

static void init_devices(struct fleet *f, struct incarnation incarnation)
{
    const struct topology *t = f->topology;
    station_env_init(&f->env, t, f->world, incarnation);
    f->env.context = f;
    f->env.ended = leg_ended;
    f->router = (struct srst_router){.fleet = f->self, .context = f, .phone = router_phone};

    uint32_t phones = 0;
    uint32_t gateways = 0;
    uint32_t channels = 0;
    for (uint32_t v = 1; v <= topology_devices(t); v++) {
        struct device_id id = {v};
        struct device_info info;
        bool known = topology_device(t, id, &info);
        ASSERT(known);
        if (!proc_id_eq(info.fleet, f->self) || info.kind == DEVICE_KIND_ROUTE_POINT) {
            continue;
        }

        if (info.kind == DEVICE_KIND_PHONE) {
            phone_init(&f->phones[phones], &f->env, id);
            f->slot[v] = (uint16_t)++phones;
        } else {
            uint32_t n = t->gateways[info.index].channels;
            gateway_init(&f->gateways[gateways], &f->env, id, &f->channels[channels], n);
            channels += n;
            gateways++;
            f->slot[v] = (uint16_t)(f->phones_n + gateways);
        }
    }

    ASSERT(phones == f->phones_n);
    ASSERT(gateways == f->gateways_n);
}

static void init_agents(struct fleet *f)
{
    const struct topology *t = f->topology;
    f->agent_env.topology = t;
    f->agent_env.world = f->world;
    f->agent_env.context = f;
    f->agent_env.key = agent_key;
    f->agent_env.wrapup = agent_wrapup;

    uint32_t n = 0;
    for (uint32_t i = 0; i < topology_agents_total(t); i++) {
        if (my_agent(t, f->self, i)) {
            agent_init(&f->agents[n], &f->agent_env, i);
            f->agent_of[f->agents[n].device.v - 1] = (uint16_t)(n + 1);
            n++;
        }
    }

    ASSERT(n == f->agents_n);
}

static void share_traffic(struct fleet *f)
{
    const struct topology *t = f->topology;
    traffic_init(&f->traffic, t->traffic.seed ^ ((uint64_t)f->self.v << 48));
    traffic_share(&f->traffic, TRAFFIC_AGENTS, f->gateways_n, t->gateways_n);
    traffic_share(&f->traffic, TRAFFIC_PHONES, f->phones_n, t->phones_n);
}

struct fleet *fleet_init(void *memory, const struct topology *topology, struct proc_id self,
                         struct incarnation incarnation, const struct world *world)
{
    ASSERT(memory != NULL);

    struct plan p = plan_of(topology, self);
    char *block = memory;
    const size_t log_at = p.bytes - LEG_LOG_MAX * sizeof(struct leg_log_wait);
    memset(block, 0, log_at);

    struct fleet *f = memory;
    f->topology = topology;
    f->world = world;
    f->self = self;
    f->phones_n = p.phones;
    f->gateways_n = p.gateways;
    f->channels_n = p.channels;
    f->agents_n = p.agents;

    f->phones = (void *)(block + p.phones_at);
    f->gateways = (void *)(block + p.gateways_at);
    f->channels = (void *)(block + p.channels_at);
    f->agents = (void *)(block + p.agents_at);
    f->agent_of = (void *)(block + p.agent_of_at);
    f->calls = (void *)(block + p.calls_at);
    alarm_init(&f->alarm, p.phones + p.gateways + p.agents, block + p.alarm_at);
    leg_log_init(&f->log, (void *)(block + log_at));

    f->keepalive_at = INSTANT_NEVER;
    init_devices(f, incarnation);
    init_agents(f);
    share_traffic(f);
    if (own_clients_size(topology, self) > 0) {
        f->clients = own_clients_init(block + p.bytes, topology, world);
    }

    return f;
}

void fleet_set_log(struct fleet *f, void *context,
                   void (*write)(void *context, const struct leg_entry *entry))
{
    f->log.context = context;
    f->log.write = write;
}

static void fleet_start(void *self, struct instant now)
{
    struct fleet *f = self;
    const struct topology *t = f->topology;
    f->now = now;
    f->env.started = now;
    world_trace(f->world, &(struct event){.kind = EVENT_ACTS_LOGGED});

    f->world->listen(f->world->context, LINK_OPERATOR, true);
    for (uint32_t i = 0; i < t->procs_n; i++) {
        struct proc_id id = {(uint16_t)(i + 1)};
        if (t->procs[i].kind == PROC_NODE && t->procs[i].callmanager) {
            f->world->connect(f->world->context, LINK_STATION, id, true);
        } else if (agent_connects_to(t, id) && f->agents_n > 0) {
            f->world->connect(f->world->context, LINK_DESKTOP, id, true);
        }
    }

    for (uint32_t i = 0; i < f->phones_n; i++) {
        phone_start(&f->phones[i], &f->env, now);
        after_phone(f, &f->phones[i]);
    }
    for (uint32_t i = 0; i < f->gateways_n; i++) {
        gateway_start(&f->gateways[i], &f->env, now);
        after_gateway(f, &f->gateways[i]);
    }
    for (uint32_t i = 0; i < f->agents_n; i++) {
        agent_start(&f->agents[i], &f->agent_env, now);
        arm_agent(f, &f->agents[i]);
    }

    own_clients_start(f->clients, now);
    fleet_keepalive_start(f);
    traffic_set(&f->traffic, TRAFFIC_AGENTS, now, t->traffic.agent_calls_mps);
    traffic_set(&f->traffic, TRAFFIC_PHONES, now, t->traffic.phone_calls_mps);
}

static void station_link(struct fleet *f, struct proc_id peer, bool up)
{
    station_env_link(&f->env, f->now, peer, up);

    /* Gateways go first, because all outside callers depend on them. */
    for (uint32_t i = 0; i < f->gateways_n; i++) {
        if (up) {
            gateway_link_up(&f->gateways[i], &f->env, f->now, peer);
        } else {
            gateway_link_down(&f->gateways[i], &f->env, f->now, peer);
        }
        after_gateway(f, &f->gateways[i]);
    }

    for (uint32_t i = 0; i < f->phones_n; i++) {
        if (up) {
            phone_link_up(&f->phones[i], &f->env, f->now, peer);
        } else {
            phone_link_down(&f->phones[i], &f->env, f->now, peer);
        }
        after_phone(f, &f->phones[i]);
    }
}

static void desktop_link(struct fleet *f, struct proc_id peer, bool up)
{
    f->agent_env.up[peer.v] = up;

    for (uint32_t i = 0; i < f->agents_n; i++) {
        if (up) {
            agent_link_up(&f->agents[i], &f->agent_env, f->now, peer);
        } else {
            agent_link_down(&f->agents[i], &f->agent_env, f->now, peer);
        }
        arm_agent(f, &f->agents[i]);
    }
}

static void on_link(struct fleet *f, struct instant now, enum link link, struct proc_id peer,
                    bool up)
{
    f->now = now;
    if (link == LINK_OPERATOR && !up) {
        fleet_order_gone(f, peer);
    }

    if (topology_proc_of(f->topology, peer) == NULL) {
        return;
    }
    if (link == LINK_STATION) {
        station_link(f, peer, up);
    } else if (link == LINK_DESKTOP) {
        desktop_link(f, peer, up);
    }
}

static void fleet_link_up(void *self, struct instant now, enum link link, struct proc_id peer)
{
    struct fleet *f = self;
    if (link == LINK_STATION && f->env.timed_out[peer.v]) {
        /* SIP phones may still trust the old session, which the node no longer has. */
        f->env.timed_out[peer.v] = false;
        on_link(f, now, link, peer, false);
    }
    on_link(f, now, link, peer, true);
}

static void fleet_link_down(void *self, struct instant now, enum link link, struct proc_id peer,
                            enum reason reason)
{
    struct fleet *f = self;
    if (link == LINK_STATION) {
        f->env.timed_out[peer.v] = reason == REASON_TIMEOUT && f->topology->sip_timed_n > 0;
    }
    on_link(f, now, link, peer, false);
}

/* The device that a STATION message is about. */
static struct device_id station_device(const struct msg *msg)
{
    /* `device` is the first field of every STATION message, so any member of the union will do. */
    if (msg->kind >= MSG_STATION_REGISTER && msg->kind <= MSG_STATION_CALL) {
        return msg->station_keepalive.device;
    }
    return (struct device_id){0};
}

static void on_station(struct fleet *f, struct proc_id peer, const struct msg *msg)
{
    struct device_id device = station_device(msg);
    struct phone *p = fleet_phone(f, device);
    struct gateway *g = gateway_at(f, device);

    if (msg->kind == MSG_STATION_STRANDED) {
        fleet_takeover_ask(f, peer);
    } else if (msg->kind == MSG_STATION_TAKEOVER) {
        fleet_takeover_offered(f, peer, msg->station_takeover.node);
    } else if (p != NULL) {
        phone_message(p, &f->env, f->now, peer, msg);
        after_phone(f, p);
    } else if (g != NULL) {
        gateway_message(g, &f->env, f->now, peer, msg);
        after_gateway(f, g);
    } else {
        station_env_reject(&f->env, device, peer, "no such device in this fleet");
    }
}

static void on_desktop(struct fleet *f, struct proc_id peer, const struct msg *msg)
{
    /* `agent` is the first field of every DESKTOP message, so any member of the union will do. */
    const struct topology_agent *row = NULL;
    if (msg->kind >= MSG_DESKTOP_OPEN && msg->kind <= MSG_DESKTOP_CLOSED) {
        row = directory_agent(f->topology, msg->desktop_open.agent);
    }

    struct agent *a = row != NULL ? fleet_agent_at(f, row->phone) : NULL;
    if (a == NULL) {
        station_env_reject(&f->env, (struct device_id){0}, peer, "no such agent in this fleet");
        return;
    }

    agent_message(a, &f->agent_env, f->now, peer, msg);
    dispatch_notices(f);
    arm_agent(f, a);
    fleet_order_desktop(f, a, msg);
}

static void fleet_message(void *self, struct instant now, enum link link, struct proc_id peer,
                          const struct msg *msg)
{
    struct fleet *f = self;
    f->now = now;
    if (link == LINK_STATION) {
        on_station(f, peer, msg);
    } else if (link == LINK_DESKTOP) {
        on_desktop(f, peer, msg);
    } else if (link == LINK_OPERATOR) {
        fleet_op_message(f, peer, msg);
    }
}

static void fleet_media(void *self, struct instant now, const struct media_report *report)
{
    struct fleet *f = self;
    f->now = now;

    if (!report->silent && !report->resumed) {
        struct event e = {.kind = EVENT_MEDIA_END,
                          .device = report->device,
                          .call = report->call,
                          .value = (int64_t)report->received,
                          .value2 = report->gap.us};
        world_trace(f->world, &e);
    }

    /* A real phone may pause as it likes. The judges read gaps from the call log, so these stay out
     * of it. */
    struct media_report counted = *report;
    struct device_info peer;
    if (topology_device_place(f->topology, report->peer, &peer) && peer.sip) {
        counted.gap = (struct duration){0};
    }

    struct phone *p = fleet_phone(f, report->device);
    struct gateway *g = gateway_at(f, report->device);
    bool live = false;
    if (p != NULL) {
        live = phone_media(p, &f->env, now, &counted);
        after_phone(f, p);
    } else if (g != NULL) {
        live = gateway_media(g, &f->env, now, &counted);
        after_gateway(f, g);
    }

    /* The leg has ended, and its log entry may be waiting for this report. */
    if (!live) {
        leg_log_media(&f->log, &counted);
    }
}

/* Begin an inbound call for an agent, through the next gateway that can take one. */
static void call_agents(struct fleet *f)
{
    const struct topology *t = f->topology;
    for (uint32_t i = 0; i < f->gateways_n && t->dialled_n > 0; i++) {
        struct gateway *g = &f->gateways[f->next_gateway];
        f->next_gateway = (f->next_gateway + 1) % f->gateways_n;
        if (!gateway_can_call(g, &f->env)) {
            continue;
        }

        char ani[NUMBER_LEN];
        snprintf(ani, sizeof ani, "49%03u%07u", (unsigned)(f->self.v % 1000),
                 (unsigned)(f->next_number % 10000000));
        const char *number = t->dialled[f->next_number % t->dialled_n].number;
        f->next_number++;

        enum reason reason = gateway_call(g, &f->env, f->now, number, ani);
        ASSERT(reason == REASON_NONE);
        after_gateway(f, g);
        return;
    }
}

static struct instant fleet_deadline(const void *self)
{
    const struct fleet *f = self;
    struct instant first = instant_min(alarm_next(&f->alarm), f->keepalive_at);
    first = instant_min(first, traffic_deadline(&f->traffic));
    first = instant_min(first, own_clients_deadline(f->clients));
    return instant_min(first, fleet_order_deadline(f));
}

static void run_alarm(struct fleet *f, uint32_t id)
{
    if (id < f->phones_n) {
        phone_tick(&f->phones[id], &f->env, f->now);
        after_phone(f, &f->phones[id]);
    } else if (id < f->phones_n + f->gateways_n) {
        struct gateway *g = &f->gateways[id - f->phones_n];
        gateway_tick(g, &f->env, f->now);
        after_gateway(f, g);
    } else {
        struct agent *a = &f->agents[id - f->phones_n - f->gateways_n];
        agent_tick(a, &f->agent_env, f->now);
        dispatch_notices(f);
        arm_agent(f, a);
    }
}

static void fleet_tick(void *self, struct instant now)
{
    struct fleet *f = self;
    f->now = now;

    uint32_t id = 0;
    /* The loop is bounded, so that an alarm that is due again at once cannot keep it running. */
    for (uint32_t i = 0; i < f->alarm.n && alarm_due(&f->alarm, now, &id); i++) {
        run_alarm(f, id);
    }

    if (instant_reached(now, f->keepalive_at)) {
        fleet_keepalive_burst(f);
        leg_log_flush(&f->log, now);
    }

    for (uint32_t i = 0; i < CALLS_AT_ONCE && traffic_due(&f->traffic, TRAFFIC_AGENTS, now); i++) {
        call_agents(f);
    }
    for (uint32_t i = 0; i < CALLS_AT_ONCE && traffic_due(&f->traffic, TRAFFIC_PHONES, now); i++) {
        phone_traffic_call(f);
    }

    fleet_order_tick(f);
    own_clients_tick(f->clients, now);
}

static void fleet_opened(void *self, struct instant, const struct wire_path *path)
{
    own_clients_opened(((struct fleet *)self)->clients, path);
}

static void fleet_bytes(void *self, struct instant now, const struct wire_path *path,
                        const void *bytes, size_t length)
{
    own_clients_bytes(((struct fleet *)self)->clients, now, path, bytes, length);
}

static void fleet_closed(void *self, struct instant now, const struct wire_path *path)
{
    own_clients_closed(((struct fleet *)self)->clients, now, path);
}

struct process fleet_entries(struct fleet *f)
{
    return (struct process){.self = f,
                            .start = fleet_start,
                            .message = fleet_message,
                            .link_up = fleet_link_up,
                            .link_down = fleet_link_down,
                            .media = fleet_media,
                            .deadline = fleet_deadline,
                            .tick = fleet_tick,
                            .wire = {fleet_opened, fleet_bytes, fleet_closed}};
}

static void log_open(struct fleet *f, const struct call_leg *leg, struct device_id device)
{
    struct leg_entry r;
    if (leg->state == LEG_IDLE || !call_id_some(leg->call)) {
        return;
    }

    call_leg_entry(leg, device, f->now, &r);
    r.agent = agent_of(f, device, r.call);
    r.open = true;
    r.media_open = 0;

    leg_log_add(&f->log, &r, f->now, false);
}

void fleet_stop(struct fleet *f, struct instant now)
{
    f->now = now;
    leg_log_flush(&f->log, INSTANT_NEVER);

    for (uint32_t i = 0; i < f->phones_n; i++) {
        for (uint32_t k = 0; k < PHONE_LEGS; k++) {
            log_open(f, &f->phones[i].legs[k], f->phones[i].station.device);
        }
    }
    for (uint32_t i = 0; i < f->gateways_n; i++) {
        for (uint32_t k = 0; k < f->gateways[i].channels_n; k++) {
            log_open(f, &f->gateways[i].channels[k].leg, f->gateways[i].station.device);
        }
    }
}
