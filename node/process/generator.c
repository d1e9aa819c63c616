#include "node/process/generator.h"

#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#define NDEBUG /* the lists would call assert() */
#include <utlist.h>

#define US_PER_S      1000000
#define BACKLOG_PARTS 4096 /* a backlog is given up in so many parts, and not one by one */

static void move_to(struct generator_operation *o, struct generator_operation **list)
{
    ASSERT(o != *o->list || o->prev == o || o->next != NULL);
    DL_DELETE(*o->list, o);
    DL_APPEND(*list, o);
    o->list = list;
}

static void close_operation(struct generator *g, struct generator_operation *o)
{
    move_to(o, &g->free);
    o->first = o->last = 0;
    g->open--;
}

void generator_begin(struct generator *g, const struct generator_config *config)
{
    ASSERT(config->clients > 0 && config->clients <= config->slots_n && config->window > 0);
    *g = (struct generator){.number = g->number,
                            .number_before = g->number,
                            .config = *config,
                            .rand = {config->seed},
                            .runs = true,
                            .next = config->first};

    for (struct generator_operation *o = config->slots; o < config->slots + config->slots_n; o++) {
        *o = (struct generator_operation){.list = &g->free};
        DL_APPEND(g->free, o);
    }
}

/* -- Operations fall due. -- */

static struct instant due_of(const struct generator *g, uint64_t nth)
{
    const int64_t us = g->config.rate > 0 ? (int64_t)(nth * US_PER_S / g->config.rate) : 0;
    return instant_add(g->config.first, (struct duration){us});
}

/* NEVER while an operation must end first. */
static struct instant next_due(const struct generator *g)
{
    return g->runs && g->open < g->config.clients ? due_of(g, g->begun) : INSTANT_NEVER;
}

static void open_operation(struct generator *g, struct instant due)
{
    struct generator_operation *o = g->free;
    move_to(o, &g->fresh);
    o->due = due;
    o->owes = (struct proc_id){0};

    g->open++;
    g->runs = ++g->begun != g->config.count;
}

/* Retries go first. NULL if nothing waits. */
static struct generator_operation *next_to_send(struct generator *g, struct instant now)
{
    if (g->again != NULL) {
        return g->again;
    }

    if (g->fresh == NULL && instant_reached(now, next_due(g))) {
        open_operation(g, next_due(g));
    }
    return g->fresh;
}

/* -- Sending. -- */

static bool has_room(const struct generator *g, struct proc_id node)
{
    return g->nodes[node.v].unanswered < g->config.window;
}

static void await_answer(struct generator *g, struct instant now, struct generator_operation *o)
{
    o->sent = now;
    move_to(o, &g->nodes[o->owes.v].sent);
}

static void send(struct generator *g, struct instant now, struct generator_operation *o,
                 struct proc_id node)
{
    o->last = ++g->number;
    if (o->first == 0) {
        o->first = o->last;
    }
    o->owes = node;
    g->nodes[node.v].unanswered++;
    await_answer(g, now, o);

    g->config.send(g->config.context, now, node,
                   (struct generator_request){(uint32_t)(o - g->config.slots), o->last});
}

/* Returns those of `ready` that still have room. */
static uint64_t send_waiting(struct generator *g, struct instant now, uint64_t ready)
{
    struct generator_operation *o = NULL;
    while (ready != 0 && (o = next_to_send(g, now)) != NULL) {
        const uint64_t others = ready & ~proc_set_of(o->owes);
        if (others == 0) {
            await_answer(g, now, o); /* a second request would only queue behind the first */
            continue;
        }

        const uint64_t nth = rand_below(&g->rand, members_count(others));
        const struct proc_id node = proc_set_nth(others, nth);
        send(g, now, o, node);
        if (!has_room(g, node)) {
            ready &= ~proc_set_of(node);
        }
    }
    return ready;
}

/* When the node's oldest request times out. */
static struct instant timeout_of(const struct generator *g, const struct generator_node *n)
{
    if (n->sent == NULL || g->config.timeout.us == 0) {
        return INSTANT_NEVER;
    }
    return (struct instant){max(n->sent->sent.us, n->heard.us) + g->config.timeout.us};
}

/* Returns those of `nodes` that can take a request now. */
static uint64_t review_nodes(struct generator *g, struct instant now, uint64_t nodes)
{
    uint64_t ready = 0;
    for (struct proc_id id = {1}; id.v <= NODES_MAX; id.v++) {
        struct generator_node *n = &g->nodes[id.v];
        while (instant_reached(now, timeout_of(g, n))) {
            move_to(n->sent, &g->again);
        }
        if (has_room(g, id) && instant_reached(now, n->rests_until)) {
            ready |= proc_set_of(id);
        }
    }
    return ready & nodes;
}

static void plan_next_tick(struct generator *g, struct instant now, uint64_t ready)
{
    g->next = ready != 0 || !instant_reached(now, next_due(g)) ? next_due(g) : INSTANT_NEVER;
    for (const struct generator_node *n = g->nodes + 1; n <= g->nodes + NODES_MAX; n++) {
        g->next = instant_min(g->next, timeout_of(g, n));
        if (!instant_reached(now, n->rests_until)) {
            g->next = instant_min(g->next, n->rests_until);
        }
    }
}

struct duration generator_tick(struct generator *g, struct instant now, uint64_t nodes)
{
    struct duration late = {0};
    if (generator_is_over(g)) {
        return late;
    }

    if (g->config.rate == 0) {
        while (instant_reached(now, next_due(g))) {
            open_operation(g, now);
        }
    } else if (g->is_current && instant_reached(now, next_due(g))) {
        late = instant_since(now, next_due(g));
    }

    const uint64_t ready = send_waiting(g, now, review_nodes(g, now, nodes));
    g->is_current = ready != 0 && g->open < g->config.clients;
    plan_next_tick(g, now, ready);
    return late;
}

struct instant generator_deadline(const struct generator *g)
{
    return generator_is_over(g) ? INSTANT_NEVER : g->next;
}

/* -- Answers. -- */

/* The operation that the request was made for; NULL if that has ended. */
static struct generator_operation *take_answer(struct generator *g, struct proc_id node,
                                               struct generator_request r)
{
    if (r.number <= g->number_before || r.number > g->number || r.slot >= g->config.slots_n) {
        return NULL;
    }

    struct generator_node *n = &g->nodes[node.v];
    n->unanswered -= min(n->unanswered, 1u);
    g->next.us = 0;

    struct generator_operation *o = &g->config.slots[r.slot];
    return o->first != 0 && r.number >= o->first ? o : NULL;
}

bool generator_succeed(struct generator *g, struct instant now, struct proc_id node,
                       struct generator_request r, struct duration *ret_waited)
{
    struct generator_operation *o = take_answer(g, node, r);
    g->nodes[node.v].heard = now;
    if (o == NULL) {
        return false;
    }

    *ret_waited = instant_since(now, o->due);
    close_operation(g, o);
    return true;
}

static void retry(struct generator *g, struct generator_operation *o)
{
    o->owes = (struct proc_id){0};
    move_to(o, &g->again);
}

void generator_fail(struct generator *g, struct instant now, struct proc_id node,
                    struct generator_request r)
{
    struct generator_operation *o = take_answer(g, node, r);
    g->nodes[node.v].rests_until = instant_add(now, g->config.rest);
    if (o != NULL && r.number == o->last) {
        retry(g, o);
    }
}

void generator_disconnect(struct generator *g, struct proc_id node)
{
    for (struct generator_operation *o = g->again; o != NULL; o = o->next) {
        if (proc_id_eq(o->owes, node)) {
            o->owes = (struct proc_id){0};
        }
    }

    struct generator_node *n = &g->nodes[node.v];
    while (n->sent != NULL) {
        retry(g, n->sent);
    }
    n->unanswered = 0;
    g->next.us = 0;
}

/* -- The end. -- */

static void give_up(const struct generator *g, struct instant now, struct instant due, uint64_t n)
{
    if (g->config.gave_up != NULL) {
        g->config.gave_up(g->config.context, instant_since(now, due), n);
    }
}

static void give_up_list(struct generator *g, struct instant now,
                         struct generator_operation *const *list)
{
    while (*list != NULL) {
        give_up(g, now, (*list)->due, 1);
        close_operation(g, *list);
    }
}

/* The operations that are due, but have no slot yet. */
static void give_up_backlog(const struct generator *g, struct instant now)
{
    const uint64_t us = (uint64_t)max(now.us - g->config.first.us, 0);
    uint64_t end = us * g->config.rate / US_PER_S;
    if (g->config.count != 0) {
        end = min(end, g->config.count);
    }

    const uint64_t part = (end - min(g->begun, end)) / BACKLOG_PARTS + 1;
    for (uint64_t nth = g->begun; nth < end; nth += part) {
        give_up(g, now, due_of(g, nth), min(part, end - nth));
    }
}

void generator_stop(struct generator *g, struct instant now)
{
    if (g->runs) {
        give_up_backlog(g, now);
    }
    g->runs = false;
    give_up_list(g, now, &g->fresh);
}

void generator_abandon(struct generator *g, struct instant now)
{
    generator_stop(g, now);
    give_up_list(g, now, &g->again);
    for (size_t v = 1; v <= NODES_MAX; v++) {
        give_up_list(g, now, &g->nodes[v].sent);
    }
}

bool generator_is_over(const struct generator *g)
{
    return !g->runs && g->open == 0;
}
