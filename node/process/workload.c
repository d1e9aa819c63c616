#include "node/process/workload.h"

#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/proc_set.h"
#include "node/base/workload_key.h"

#include <inttypes.h>
#include <stdio.h>

#define US_PER_S       1000000
#define QUIET_US       300000 /* of each second: a node logs its hash for REG-4 only in a pause */
#define CLOSING_MS     50     /* between two rounds of reading back or deleting */
#define COLDER_ONE_IN  6      /* each rank is written about this much less than the one before */
#define SETTING_ONE_IN 4
#define GARBLED        (-1) /* stands for a content that is no number */
#define KEY_BIT(key)   (1u << (key))
/* In the simulation all clients share one link, and the others use lower ids. */
#define FIRST_ID (UINT64_C(1) << 60)

void workload_init(struct workload *w, const struct topology *topology, const struct world *world)
{
    *w = (struct workload){.topology = topology, .world = world, .next = INSTANT_NEVER};
}

static uint64_t all_nodes(const struct workload *w)
{
    return design_kind(w->topology, PROC_NODE);
}

static bool is_forward(uint32_t key)
{
    return key < WORKLOAD_RANKS;
}

static void name_key(uint32_t key, char ret[NUMBER_LEN])
{
    snprintf(ret, NUMBER_LEN, "%s%u", is_forward(key) ? WORKLOAD_KEY_FORWARD : WORKLOAD_KEY_SETTING,
             key % WORKLOAD_RANKS);
}

/* -- Requests. -- */

static void trace(const struct workload *w, const struct workload_request *r, struct event e)
{
    e.value = (int64_t)r->number;
    name_key(r->key, e.text);
    world_trace(w->world, &e);
}

/* Returns NULL if the node is not connected, or has too many requests of this kind pending. */
static const struct workload_request *add_request(struct workload *w, struct instant now,
                                                  struct proc_id node, uint32_t key, bool writes)
{
    struct workload_node *n = &w->nodes[node.v];
    const uint32_t first = writes ? 0 : WORKLOAD_WRITES_MAX;
    const uint32_t end = writes ? WORKLOAD_WRITES_MAX : WORKLOAD_PENDING_MAX;

    for (uint32_t i = first; i < end && n->up; i++) {
        struct workload_request *r = &n->pending[i];
        if (r->number == 0 || instant_reached(now, r->until)) {
            *r = (struct workload_request){++w->number, key, w->phase,
                                           instant_add(now, w->topology->timers.live_bound)};
            return r;
        }
    }
    return NULL;
}

static void send_command(const struct workload *w, struct proc_id node,
                         const struct msg_op_command *command)
{
    struct msg m;
    m.kind = MSG_OP_COMMAND;
    m.correlation = 0;
    m.op_command = *command;
    world_send(w->world, LINK_OPERATOR, node, &m);
}

static void send_read(struct workload *w, struct instant now, struct proc_id node, uint32_t key)
{
    const struct workload_request *r = add_request(w, now, node, key, false);
    if (r == NULL) {
        return;
    }

    struct msg_op_command c = {.id = FIRST_ID + r->number, .verb = OP_VERB_READ};
    name_key(key, is_forward(key) ? c.number : c.text);
    trace(w, r, (struct event){.kind = EVENT_READ_ASKED, .peer = node});
    send_command(w, node, &c);
}

static void read_everywhere(struct workload *w, struct instant now, uint32_t key)
{
    PROC_SET_EACH (node, all_nodes(w)) {
        send_read(w, now, node, key);
    }
}

/* A connected node; none if there is none. A spare's refusals would spoil a measurement. */
static struct proc_id draw_node(struct workload *w)
{
    struct proc_id up[PROCS_MAX];
    uint32_t n = 0;
    PROC_SET_EACH (node, all_nodes(w)) {
        up[n] = node;
        n += w->nodes[node.v].up && !(w->plan.even && w->nodes[node.v].spare);
    }
    return n > 0 ? up[rand_below(&w->rand, n)] : (struct proc_id){0};
}

/* This draws no random number, so that deletions change no other request of a seed. */
static bool deletes(const struct workload *w, uint32_t key, const char *name)
{
    if (w->phase != WORKLOAD_WRITING) {
        return true;
    }
    return workload_key_comes_and_goes(name) && (w->written & w->filled & KEY_BIT(key)) != 0;
}

/* The content is the number of the request, or nothing for a deletion. */
static void send_write(struct workload *w, struct instant now, uint32_t key)
{
    /* A node of release 1.1 would refuse these forwards when it applies them, and so diverge. Such
     * a node answers no read. */
    if (is_forward(key) && w->unheard != 0) {
        return;
    }

    const struct proc_id node = is_forward(key) ? draw_node(w) : topology_publisher(w->topology);
    const struct workload_request *r = add_request(w, now, node, key, true);
    if (r == NULL) {
        return;
    }

    struct event asked = {.kind = EVENT_WRITE_ASKED, .peer = node};
    char name[NUMBER_LEN];
    char content[NUMBER_LEN] = "";
    name_key(key, name);
    if (deletes(w, key, name)) {
        w->filled &= ~KEY_BIT(key);
    } else {
        snprintf(content, sizeof content, "%" PRIu64, r->number);
        asked.value2 = (int64_t)r->number;
        w->dirty |= KEY_BIT(key);
        w->filled |= KEY_BIT(key);
    }

    struct msg_op_command c = {.id = FIRST_ID + r->number};
    if (is_forward(key)) {
        c.verb = OP_VERB_FORWARD;
        snprintf(c.number, sizeof c.number, "%s", name);
        snprintf(c.to, sizeof c.to, "%s", content);
    } else {
        c.verb = OP_VERB_CONFIG_SET;
        snprintf(c.text, sizeof c.text, "%s=%s", name, content);
    }

    trace(w, r, asked);
    send_command(w, node, &c);
}

/* Whether one of `nodes` owes an answer about the key. */
static bool is_pending(const struct workload *w, uint64_t nodes, uint32_t key)
{
    PROC_SET_EACH (node, nodes) {
        for (uint32_t i = 0; i < WORKLOAD_PENDING_MAX; i++) {
            const struct workload_request *r = &w->nodes[node.v].pending[i];
            if (r->number != 0 && r->key == key && r->phase == w->phase) {
                return true;
            }
        }
    }
    return false;
}

/* -- Answers. -- */

static void on_write(struct workload *w, struct instant now, struct proc_id node,
                     const struct workload_request *r, enum reason reason)
{
    trace(w, r, (struct event){.kind = EVENT_WRITE_ANSWERED, .peer = node, .reason = reason});
    if (reason != REASON_NONE || r->phase != w->phase) {
        return;
    }

    if (w->phase == WORKLOAD_WRITING) {
        w->written |= KEY_BIT(r->key);
    } else {
        w->dirty &= ~KEY_BIT(r->key);
    }
    read_everywhere(w, now, r->key);
}

static void on_read(struct workload *w, struct proc_id node, const struct workload_request *r,
                    const struct msg_op_done *m)
{
    struct event e = {.kind = EVENT_READ_ANSWERED, .peer = node, .reason = (enum reason)m->reason};
    uint64_t content = 0;
    if (e.reason == REASON_NONE && m->text[0] != '\0') {
        e.value2 = number_read(m->text, INT64_MAX, &content) ? (int64_t)content : GARBLED;
    }
    trace(w, r, e);

    w->unheard &= ~proc_set_of(node);
    w->nodes[node.v].spare = e.reason == REASON_NOT_MEMBER;
    const bool final = e.reason == REASON_NONE || e.reason == REASON_NOT_MEMBER;
    if (final && r->phase == WORKLOAD_READING_BACK) {
        w->nodes[node.v].unread &= ~KEY_BIT(r->key);
    }
}

void workload_answer(struct workload *w, struct instant now, struct proc_id peer,
                     const struct msg_op_done *m)
{
    if (peer.v > PROCS_MAX || m->id <= FIRST_ID) {
        return;
    }

    for (uint32_t i = 0; i < WORKLOAD_PENDING_MAX; i++) {
        const struct workload_request r = w->nodes[peer.v].pending[i];
        if (FIRST_ID + r.number != m->id) {
            continue;
        }

        w->nodes[peer.v].pending[i].number = 0;
        if (i < WORKLOAD_WRITES_MAX) {
            on_write(w, now, peer, &r, (enum reason)m->reason);
        } else {
            on_read(w, peer, &r, m);
        }
        return;
    }
}

void workload_link(struct workload *w, struct proc_id peer, bool up)
{
    if (peer.v <= PROCS_MAX) {
        w->nodes[peer.v] = (struct workload_node){.up = up, .unread = w->nodes[peer.v].unread};
    }
}

/* -- The phases. -- */

static void enter(struct workload *w, struct instant now, enum workload_phase phase)
{
    w->phase = phase;
    w->next = phase == WORKLOAD_IDLE ? INSTANT_NEVER : now;
    w->phase_until.us = now.us + w->topology->timers.live_bound.us / 2;
}

void workload_begin(struct workload *w, struct instant now, struct workload_plan plan)
{
    ASSERT(plan.rate >= 1 && plan.rate <= WORKLOAD_RATE_MAX);
    w->plan = plan;
    w->rand.v = plan.seed * UINT64_C(0xda942042e4dd58b5) + 3; /* the traffic has the plain seed */
    w->written = 0;
    w->unheard = all_nodes(w);

    /* The log may hold the writes of an earlier life of this process. The clock has outrun their
     * numbers. */
    w->number = max(w->number, (uint64_t)now.us);

    /* The random start keeps the schedule out of step with the faults. */
    if (plan.even) {
        w->due = instant_add(now, duration_ms(WORKLOAD_LEAD_IN_MS));
        w->due.us += rand_between(&w->rand, 0, US_PER_S / plan.rate);
    }

    enter(w, now, WORKLOAD_WRITING);
    w->phase_until = plan.at_most.us > 0 ? instant_add(now, plan.at_most) : INSTANT_NEVER;
    read_everywhere(w, now, 0);
}

void workload_end(struct workload *w, struct instant now)
{
    if (w->phase != WORKLOAD_WRITING) {
        return;
    }

    PROC_SET_EACH (node, all_nodes(w)) {
        w->nodes[node.v].unread = w->dirty;
    }
    enter(w, now, WORKLOAD_READING_BACK);
}

void workload_clear(struct workload *w, struct instant now)
{
    workload_end(w, now);
    if (w->phase == WORKLOAD_IDLE && w->dirty != 0) {
        enter(w, now, WORKLOAD_DELETING);
    }
}

/* The last rank is never drawn. */
static uint32_t draw_key(struct workload *w)
{
    uint32_t rank = 0;
    while (rank < WORKLOAD_RANKS - 2 && rand_below(&w->rand, COLDER_ONE_IN) == 0) {
        rank++;
    }
    return rand_below(&w->rand, SETTING_ONE_IN) == 0 ? WORKLOAD_RANKS + rank : rank;
}

static void fill_keys(struct workload *w, struct instant now)
{
    for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
        if ((w->written & KEY_BIT(key)) == 0 && !is_pending(w, all_nodes(w), key)) {
            send_write(w, now, key);
        }
    }
}

/* This read goes on while no write succeeds, and so waits for the next leader. It leaves the last
 * slots to the reads that follow that leader's writes. */
static void read_somewhere(struct workload *w, struct instant now)
{
    const struct proc_id node = draw_node(w);
    const uint32_t any = (uint32_t)rand_below(&w->rand, (uint64_t)WORKLOAD_KEYS);
    if (w->nodes[node.v].pending[WORKLOAD_PENDING_MAX / 2].number == 0) {
        send_read(w, now, node, rand_below(&w->rand, 2) == 0 ? any : draw_key(w));
    }
}

static void write_in_bursts(struct workload *w, struct instant now)
{
    fill_keys(w, now);
    send_write(w, now, draw_key(w));
    read_somewhere(w, now);

    w->next.us = now.us + rand_between(&w->rand, 1, 2 * (US_PER_S - QUIET_US) / w->plan.rate);
    if (rand_below(&w->rand, w->plan.rate) == 0) {
        w->next.us += QUIET_US;
    }
}

static void send_due_write(struct workload *w, struct instant now)
{
    /* A client that has lost the publisher can still write forwards. */
    uint32_t key = draw_key(w);
    if (!w->nodes[topology_publisher(w->topology).v].up) {
        key %= WORKLOAD_RANKS;
    }

    const uint64_t number = w->number + 1;
    world_trace(w->world, &(struct event){.kind = EVENT_WRITE_DUE,
                                          .value = (int64_t)number,
                                          .value2 = now.us - w->due.us});
    send_write(w, now, key);
    w->number = number; /* also if the write could not be sent */
}

static void write_on_schedule(struct workload *w, struct instant now)
{
    if (!instant_reached(now, w->due)) {
        fill_keys(w, now);
        w->next.us = min(w->next.us, w->due.us);
        return;
    }

    send_due_write(w, now);
    fill_keys(w, now);
    read_somewhere(w, now);

    w->due.us += US_PER_S / w->plan.rate;
    w->next.us = max(w->due.us, now.us + 1);
}

static void read_back(struct workload *w, struct instant now)
{
    uint32_t unread = 0;
    PROC_SET_EACH (node, all_nodes(w)) {
        unread |= w->nodes[node.v].unread;
        for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
            if ((w->nodes[node.v].unread & KEY_BIT(key)) != 0 &&
                !is_pending(w, proc_set_of(node), key)) {
                send_read(w, now, node, key);
            }
        }
    }

    if (unread == 0 || instant_reached(now, w->phase_until)) {
        enter(w, now, WORKLOAD_DELETING);
    }
}

static void delete_keys(struct workload *w, struct instant now)
{
    if (w->dirty == 0 || instant_reached(now, w->phase_until)) {
        enter(w, now, WORKLOAD_IDLE);
        return;
    }

    for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
        if ((w->dirty & KEY_BIT(key)) != 0 && !is_pending(w, all_nodes(w), key)) {
            send_write(w, now, key);
        }
    }
}

struct instant workload_deadline(const struct workload *w)
{
    return w->next;
}

void workload_tick(struct workload *w, struct instant now)
{
    if (!instant_reached(now, w->next)) {
        return;
    }

    if (instant_reached(now, w->phase_until)) {
        workload_end(w, now);
    }

    w->next = instant_add(now, duration_ms(CLOSING_MS));
    if (w->phase == WORKLOAD_WRITING && w->plan.even) {
        write_on_schedule(w, now);
    } else if (w->phase == WORKLOAD_WRITING) {
        write_in_bursts(w, now);
    } else if (w->phase == WORKLOAD_READING_BACK) {
        read_back(w, now);
    } else {
        delete_keys(w, now);
    }
}
