/* callmanager_fixture: three CallManagers connected in memory, over three registries that apply the
 * same commands. It logs the messages to one fleet and to the local CTI Managers. */
#ifndef TESTS_UNIT_SUPPORT_CALLMANAGER_FIXTURE_H
#define TESTS_UNIT_SUPPORT_CALLMANAGER_FIXTURE_H

#include "node/role/callmanager/callmanager.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define PHONES      40u
#define GATEWAY     (PHONES + 1u)
#define ROUTE_POINT (PHONES + 2u)
#define FLEET       4u
#define QUEUE_MAX   256u
#define LOG_MAX     512u

struct cluster;

struct fixture_node {
    struct cluster *cluster;
    uint16_t node;
    bool alive, lease;
    uint64_t incarnations, seq;
    struct world world;
    struct registry registry;
    struct callmanager cm;
};

/* A message with its link, sender and receiver. */
struct letter {
    enum link link;
    uint16_t from, to;
    struct msg msg;
};

struct proposal {
    uint16_t from;
    uint64_t tag;
    struct msg_command command;
};

struct cluster {
    struct topology topology;
    struct instant now;
    uint64_t index;
    struct fixture_node nodes[FIXTURE_NODES + 1]; /* by node */
    uint32_t letters_n;
    struct letter letters[QUEUE_MAX];
    uint32_t proposals_n;
    struct proposal proposals[QUEUE_MAX];
    uint32_t log_n; /* messages to the fleet and to the local CTI Managers */
    struct letter log[LOG_MAX];
    struct msg_station_call legs[PHONES + 2]; /* the last station_call sent to each device */
    uint32_t epochs[PHONES + 4];
    uint16_t owners[PHONES + 4];
    uint32_t traced[EVENT_COUNT];
    struct registry_change changes[QUEUE_MAX];
    uint32_t changes_n;
    uint64_t counter;
};

static inline void fixture_send(void *context, enum link link, struct proc_id peer,
                                const struct msg *msg)
{
    struct fixture_node *s = context;
    struct cluster *c = s->cluster;
    assert_true(msg_allowed(msg->kind, link));

    if (link == LINK_SDL) {
        assert_true(c->letters_n < QUEUE_MAX);
        c->letters[c->letters_n++] = (struct letter){link, s->node, peer.v, *msg};
        return;
    }

    assert_true(c->log_n < LOG_MAX);
    c->log[c->log_n++] = (struct letter){link, s->node, peer.v, *msg};
    if (msg->kind == MSG_STATION_CALL) {
        c->legs[msg->station_call.device.v] = msg->station_call;
    } else if (msg->kind == MSG_STATION_REGISTERED) {
        c->epochs[msg->station_registered.device.v] = msg->station_registered.epoch;
        c->owners[msg->station_registered.device.v] = s->node;
    }
}

static inline void fixture_listen(void *, enum link, bool)
{
}

static inline void fixture_connect(void *, enum link, struct proc_id, bool)
{
}

static inline void fixture_trace(void *context, const struct event *event)
{
    struct fixture_node *s = context;
    s->cluster->traced[event->kind]++;
}

static inline enum err fixture_propose(void *context, struct instant,
                                       const struct msg_command *command, uint64_t tag)
{
    struct fixture_node *s = context;
    struct cluster *c = s->cluster;
    assert_true(c->proposals_n < QUEUE_MAX);
    c->proposals[c->proposals_n++] = (struct proposal){s->node, tag, *command};
    return ERR_OK;
}

static inline bool fixture_lease(void *context, struct instant)
{
    return ((struct fixture_node *)context)->lease;
}

static inline void fixture_changed(void *context, const struct registry_change *change)
{
    struct cluster *c = ((struct fixture_node *)context)->cluster;
    assert_true(c->changes_n < QUEUE_MAX);
    c->changes[c->changes_n++] = *change;
}

/* Apply one command of a node to all registries, and notify the live CallManagers of the
 * changes. */
static inline struct msg_command_result commit(struct cluster *c, uint16_t origin,
                                               const struct msg_command *command)
{
    static struct msg_propose propose;
    static struct msg_proposed proposed;

    memset(&propose, 0, sizeof propose);
    propose.origin.v = origin;
    propose.incarnation.v = 1;
    propose.seq = ++c->nodes[origin].seq;
    propose.commands_n = 1;
    propose.commands[0] = *command;

    c->index++;
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        struct fixture_node *s = &c->nodes[n];
        c->changes_n = 0;
        registry_apply(&s->registry, c->index, &propose, &proposed);
        for (uint32_t i = 0; s->alive && i < c->changes_n; i++) {
            callmanager_registry_changed(&s->cm, c->now, &c->changes[i]);
        }
    }
    return proposed.results[0];
}

/* Deliver the queued SDL messages in order, including those that they cause. */
static inline void deliver_all(struct cluster *c)
{
    for (uint32_t i = 0; i < c->letters_n; i++) {
        const struct letter *l = &c->letters[i];
        if (c->nodes[l->to].alive) {
            callmanager_message(&c->nodes[l->to].cm, c->now, l->link, (struct proc_id){l->from},
                                &l->msg);
        }
    }
    c->letters_n = 0;
}

/* Deliver all messages and commit all proposals, until none is left. */
static inline void settle(struct cluster *c)
{
    while (c->proposals_n > 0 || c->letters_n > 0) {
        if (c->letters_n > 0) {
            deliver_all(c);
            continue;
        }

        struct proposal p = c->proposals[0];
        c->proposals_n--;
        memmove(&c->proposals[0], &c->proposals[1], c->proposals_n * sizeof c->proposals[0]);
        struct msg_command_result result = commit(c, p.from, &p.command);
        if (c->nodes[p.from].alive) {
            callmanager_result(&c->nodes[p.from].cm, c->now, p.tag, &result);
        }
    }
}

static inline void service(struct cluster *c, uint16_t node, bool up)
{
    struct fixture_node *s = &c->nodes[node];
    struct msg_command command = {.kind = up ? COMMAND_SERVICE_UP : COMMAND_SERVICE_DOWN,
                                  .node = {node},
                                  .service = SERVICE_CALLMANAGER,
                                  .incarnation = {1000 + s->incarnations}};
    commit(c, node, &command);
}

static inline void sdl(struct cluster *c, uint16_t a, uint16_t b, bool up)
{
    uint16_t ends[2] = {a, b};
    for (int i = 0; i < 2; i++) {
        struct fixture_node *s = &c->nodes[ends[i]];
        struct proc_id peer = {ends[1 - i]};
        if (s->alive && up) {
            callmanager_link_up(&s->cm, c->now, LINK_SDL, peer);
        } else if (s->alive) {
            callmanager_link_down(&s->cm, c->now, LINK_SDL, peer);
        }
    }
}

static inline void start(struct cluster *c, uint16_t node)
{
    struct fixture_node *s = &c->nodes[node];
    s->incarnations++;
    s->alive = true;
    s->lease = true;

    callmanager_start(&s->cm, c->now, (struct incarnation){1000 + s->incarnations});
    service(c, node, true);
    callmanager_link_up(&s->cm, c->now, LINK_STATION, (struct proc_id){FLEET});

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        if (n != node && c->nodes[n].alive) {
            sdl(c, node, n, true);
        }
    }
    settle(c);
}

/* Crash a node's CallManager: its peers lose their sessions, then SERVICE_DOWN is committed. */
static inline void crash(struct cluster *c, uint16_t node)
{
    struct fixture_node *s = &c->nodes[node];
    callmanager_reset(&s->cm);
    s->alive = false;

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        if (n != node && c->nodes[n].alive) {
            sdl(c, node, n, false);
        }
    }

    service(c, node, false);
    settle(c);
}

static inline void cluster_free(struct cluster *c)
{
    topology_deinit(&c->topology);
    free(c);
}

/* The gateways after the first are there only to be counted and registered. */
static inline struct cluster *cluster_with_gateways(uint32_t gateways)
{
    struct cluster *c = calloc(1, sizeof *c);
    assert_non_null(c);

    fixture_topology(&c->topology, PHONES);
    fixture_fleet(&c->topology, FLEET);
    c->topology.gateways[0].channels = 8;
    while (c->topology.gateways_n < gateways) {
        struct topology_gateway more = c->topology.gateways[0];
        snprintf(more.name, sizeof more.name, "gw%u", c->topology.gateways_n + 1);
        directory_add_gateway(&c->topology, more);
    }
    c->now.us = 1000000;

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        struct fixture_node *s = &c->nodes[n];
        s->cluster = c;
        s->node = n;
        s->world = (struct world){.context = s,
                                  .send = fixture_send,
                                  .listen = fixture_listen,
                                  .connect = fixture_connect,
                                  .trace = fixture_trace};
        registry_init(&s->registry, &c->topology, (struct registry_watch){s, fixture_changed});
        struct callmanager_raft raft = {s, fixture_propose, fixture_lease};
        callmanager_init(&s->cm, &c->topology, (struct proc_id){n}, &s->world, &s->registry, &raft);
    }

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        start(c, n);
    }
    return c;
}

static inline struct cluster *cluster_new(void)
{
    return cluster_with_gateways(1);
}

static inline void station(struct cluster *c, uint16_t node, const struct msg *msg)
{
    callmanager_message(&c->nodes[node].cm, c->now, LINK_STATION, (struct proc_id){FLEET}, msg);
}

/* Send a registration, without committing it. */
static inline void ask(struct cluster *c, uint16_t node, uint32_t device)
{
    static struct msg m;
    m.kind = MSG_STATION_REGISTER;
    m.station_register = (struct msg_station_register){.device = {device}, .counter = ++c->counter};
    station(c, node, &m);
}

/* Register a device at a node. */
static inline void put(struct cluster *c, uint16_t node, uint32_t device)
{
    ask(c, node, device);
    settle(c);
    assert_int_equal(c->owners[device], node);
}

static inline void dial(struct cluster *c, uint32_t device, uint32_t line, const char *number,
                        const char *ani)
{
    static struct msg m;
    m.kind = MSG_STATION_DIAL;
    m.station_dial =
        (struct msg_station_dial){.device = {device}, .epoch = c->epochs[device], .line = line};
    snprintf(m.station_dial.number, NUMBER_LEN, "%s", number);
    snprintf(m.station_dial.ani, NUMBER_LEN, "%s", ani);
    station(c, c->owners[device], &m);
    settle(c);
}

/* Press a key. Returns the result sent to the phone, or REASON_COUNT if there was none. */
static inline enum reason press(struct cluster *c, uint32_t device, struct call_id call,
                                enum key key, const char *number)
{
    static struct msg m;
    m.kind = MSG_STATION_KEY;
    m.station_key = (struct msg_station_key){
        .device = {device}, .epoch = c->epochs[device], .call = call, .key = key};
    snprintf(m.station_key.number, NUMBER_LEN, "%s", number);

    uint32_t from = c->log_n;
    station(c, c->owners[device], &m);
    settle(c);

    for (uint32_t i = c->log_n; i > from; i--) {
        const struct msg *got = &c->log[i - 1].msg;
        if (got->kind == MSG_STATION_KEY_RESULT && got->station_key_result.device.v == device) {
            return (enum reason)got->station_key_result.reason;
        }
    }
    return REASON_COUNT;
}

static inline void tick(struct cluster *c, int64_t ms)
{
    c->now = instant_add(c->now, duration_ms(ms));
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        struct fixture_node *s = &c->nodes[n];
        if (s->alive && instant_reached(c->now, callmanager_deadline(&s->cm))) {
            callmanager_tick(&s->cm, c->now);
        }
    }
    settle(c);
}

static inline struct call_id call_of(const struct cluster *c, uint32_t device)
{
    return c->legs[device].call;
}

static inline void check_leg(const struct cluster *c, uint32_t device, enum leg state,
                             enum reason reason, uint32_t peer)
{
    assert_int_equal(c->legs[device].state, state);
    assert_int_equal(c->legs[device].reason, reason);
    assert_int_equal(c->legs[device].peer.v, peer);
}

/* Phone `a` dials phone `b`, which answers. */
static inline struct call_id talk(struct cluster *c, uint32_t a, uint32_t b)
{
    char number[NUMBER_LEN];
    snprintf(number, sizeof number, "%u", 1000 + b);
    dial(c, a, 1, number, "");
    check_leg(c, b, LEG_RINGING, REASON_NONE, 0);

    struct call_id call = call_of(c, b);
    assert_int_equal(press(c, b, call, KEY_ANSWER, ""), REASON_NONE);
    check_leg(c, a, LEG_CONNECTED, REASON_NONE, b);
    check_leg(c, b, LEG_CONNECTED, REASON_NONE, a);
    return call;
}

/* Subscribe a node's CTI Manager to the events of all devices. */
static inline void watch(struct cluster *c, uint16_t node)
{
    static struct msg m;
    m.kind = MSG_SDL_SUBSCRIBE;
    m.sdl_subscribe = (struct msg_sdl_subscribe){.on = true, .selective = true};
    struct callmanager *cm = &c->nodes[node].cm;
    callmanager_message(cm, c->now, LINK_LOCAL, (struct proc_id){node}, &m);

    struct msg_sdl_subscribe *change = &m.sdl_subscribe;
    for (uint32_t v = 1; v <= cm->devices_n; v++) {
        change->add[change->add_n++].device.v = v;
        if (change->add_n == MAX_device_ref || v == cm->devices_n) {
            callmanager_message(cm, c->now, LINK_LOCAL, (struct proc_id){node}, &m);
            change->add_n = 0;
        }
    }
    settle(c);
}

/* The latest event of this kind about the device that any CTI Manager received; NULL if none. */
static inline const struct msg_device_event *heard(const struct cluster *c, uint32_t device,
                                                   enum device_event kind)
{
    for (uint32_t i = c->log_n; i > 0; i--) {
        const struct letter *l = &c->log[i - 1];
        if (l->msg.kind == MSG_SDL_EVENT && l->msg.sdl_event.event.device.v == device &&
            l->msg.sdl_event.event.kind == (uint32_t)kind) {
            return &l->msg.sdl_event.event;
        }
    }
    return NULL;
}

/* Send a CTI request to a node's CallManager. Returns the result, or REASON_COUNT if there was
 * none. */
static inline enum reason cti(struct cluster *c, uint16_t node, uint32_t device,
                              struct call_id call, enum key key, const char *number)
{
    static struct msg m;
    static uint64_t id;
    m.kind = MSG_SDL_REQUEST;
    m.sdl_request =
        (struct msg_sdl_request){.id = ++id, .device = {device}, .call = call, .key = key};
    snprintf(m.sdl_request.number, NUMBER_LEN, "%s", number);

    callmanager_message(&c->nodes[node].cm, c->now, LINK_LOCAL, (struct proc_id){node}, &m);
    settle(c);

    for (uint32_t i = c->log_n; i > 0; i--) {
        const struct msg *got = &c->log[i - 1].msg;
        if (got->kind == MSG_SDL_REQUEST_RESULT && got->sdl_request_result.id == id) {
            return (enum reason)got->sdl_request_result.reason;
        }
    }
    return REASON_COUNT;
}

static inline void hold_route_point(struct cluster *c, uint16_t node)
{
    struct msg_command command = {.kind = COMMAND_ROUTE_POINT_OPEN,
                                  .device = {ROUTE_POINT},
                                  .node = {node},
                                  .incarnation = {1000 + c->nodes[node].incarnations}};
    assert_int_equal(commit(c, node, &command).reason, REASON_NONE);
    settle(c);
}

/* How many messages of this kind were sent to the fleet or to a CTI Manager. */
static inline uint32_t count(const struct cluster *c, enum msg_kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->log_n; i++) {
        n += c->log[i].msg.kind == kind;
    }
    return n;
}

static inline const struct msg *last(const struct cluster *c, enum msg_kind kind)
{
    for (uint32_t i = c->log_n; i > 0; i--) {
        if (c->log[i - 1].msg.kind == kind) {
            return &c->log[i - 1].msg;
        }
    }
    fail_msg("no %s was sent", msg_name(kind));
    return NULL;
}

#endif
