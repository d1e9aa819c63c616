#include "node/process/schedule.h"

#include "node/base/members.h"
#include "node/base/proc_set.h"

#include <string.h>

#define US_PER_S     1000000
#define KEY_BIT(key) (1u << (key))

void schedule_begin(struct schedule *s, const struct schedule_config *config)
{
    s->config = *config;
    s->due = config->rate > 0 ? config->first : INSTANT_NEVER;
    s->head = 0;
    s->tail = 0;
    memset(s->requests, 0, sizeof s->requests);
}

void schedule_stop(struct schedule *s)
{
    s->due = INSTANT_NEVER;
}

void schedule_abandon(struct schedule *s)
{
    s->head = s->tail;
}

bool schedule_is_empty(const struct schedule *s)
{
    return s->head == s->tail;
}

static struct schedule_operation *operation_at(struct schedule *s, uint64_t position)
{
    return &s->open[position % SCHEDULE_OPEN_MAX];
}

/* NULL if it is done, or was given up. */
static struct schedule_operation *find_open(struct schedule *s, uint64_t number)
{
    for (uint64_t i = s->head; i < s->tail; i++) {
        struct schedule_operation *o = operation_at(s, i);
        if (o->number == number) {
            return o->done ? NULL : o;
        }
    }
    return NULL;
}

static void drop_done(struct schedule *s)
{
    while (s->head < s->tail && operation_at(s, s->head)->done) {
        s->head++;
    }
}

/* -- Sending. -- */

/* A slot for a request of the operation. NULL if the node has no room, or owes it an answer. */
static struct schedule_request *find_slot(struct schedule *s, struct instant now,
                                          struct proc_id node, uint64_t operation)
{
    struct schedule_request *slot = NULL;
    for (uint32_t i = 0; i < SCHEDULE_REQUESTS_MAX; i++) {
        struct schedule_request *r = &s->requests[node.v][i];
        if (r->number == 0 || (slot == NULL && instant_reached(now, r->until))) {
            slot = r;
        } else if (r->operation == operation && !instant_reached(now, r->until)) {
            return NULL;
        }
    }
    return slot;
}

static uint64_t with_room(struct schedule *s, struct instant now, uint64_t nodes,
                          uint64_t operation)
{
    uint64_t found = 0;
    PROC_SET_EACH (node, nodes) {
        if (find_slot(s, now, node, operation) != NULL) {
            found |= proc_set_of(node);
        }
    }
    return found;
}

static struct proc_id draw_node(struct schedule *s, uint64_t nodes)
{
    ASSERT(nodes != 0);
    return proc_set_nth(nodes, rand_below(s->config.rand, members_count(nodes)));
}

static void share_request(struct schedule *s, struct instant now, uint32_t key, uint64_t request)
{
    for (uint64_t i = s->head; i < s->tail; i++) {
        struct schedule_operation *o = operation_at(s, i);
        if (o->key == key && o->shared == 0 && instant_reached(now, o->late_at)) {
            o->shared = request;
        }
    }
}

/* Returns whether a request was sent. */
static bool try_next_node(struct schedule *s, struct instant now, struct schedule_operation *o,
                          uint64_t nodes)
{
    const uint64_t ready = with_room(s, now, nodes & o->nodes, o->number);
    if (ready != 0 && (ready & ~o->tried) == 0 && instant_reached(now, o->timeout)) {
        o->tried = 0;
    }
    if ((ready & ~o->tried) == 0) {
        return false;
    }

    const struct proc_id node = draw_node(s, ready & ~o->tried);
    o->tried |= proc_set_of(node);
    o->timeout = instant_add(now, s->config.timeout);
    o->awaited = s->config.send(s->config.context, node, o->key);
    share_request(s, now, o->key, o->awaited);

    *find_slot(s, now, node, o->number) = (struct schedule_request){
        o->awaited, o->number, o->key, instant_add(now, s->config.lost_after)};
    return true;
}

static bool awaits_answer(struct schedule *s, uint32_t key)
{
    for (uint64_t i = s->head; i < s->tail; i++) {
        const struct schedule_operation *o = operation_at(s, i);
        if (!o->done && o->key == key && o->awaited != 0) {
            return true;
        }
    }
    return false;
}

void schedule_add(struct schedule *s, struct instant now, struct schedule_operation operation,
                  uint64_t nodes)
{
    if (s->tail - s->head == SCHEDULE_OPEN_MAX) {
        s->head++;
        drop_done(s);
    }

    const bool queues = s->config.sparing && awaits_answer(s, operation.key);
    struct schedule_operation *o = operation_at(s, s->tail++);
    *o = operation;
    o->late_at = queues ? now : instant_add(now, s->config.timeout);
    s->due.us += US_PER_S / s->config.rate;

    if (!queues) {
        (void)try_next_node(s, now, o, nodes);
    }
}

static void retry_some(struct schedule *s, struct instant now, uint64_t nodes, bool timed_out)
{
    uint64_t room = with_room(s, now, nodes, 0);
    uint32_t keys = 0; /* of the older operations, a bit each */

    for (uint64_t i = s->head; i < s->tail && room != 0; i++) {
        struct schedule_operation *o = operation_at(s, i);
        if (o->done || ((keys & KEY_BIT(o->key)) != 0 && instant_reached(now, o->late_at))) {
            continue;
        }
        keys |= KEY_BIT(o->key);

        const bool is_due =
            timed_out ? o->awaited != 0 && instant_reached(now, o->timeout) : o->awaited == 0;
        if (is_due && try_next_node(s, now, o, room)) {
            room = with_room(s, now, room, 0);
        }
    }
}

/* A request that has timed out may still succeed. So those operations go last, or their copies
 * would take all the room of a slow cluster. */
void schedule_retry(struct schedule *s, struct instant now, uint64_t nodes)
{
    if (!schedule_is_empty(s)) {
        retry_some(s, now, nodes, false);
        retry_some(s, now, nodes, true);
    }
}

struct instant schedule_deadline(const struct schedule *s, struct instant now)
{
    struct instant next = s->due;
    for (uint64_t i = s->head; i < s->tail; i++) {
        const struct schedule_operation *o = &s->open[i % SCHEDULE_OPEN_MAX];
        if (!o->done && !instant_reached(now, o->timeout)) {
            next = instant_min(next, o->timeout);
        }
    }
    return next;
}

/* -- Answers. -- */

struct schedule_request schedule_take(struct schedule *s, struct proc_id node, uint64_t number)
{
    for (uint32_t i = 0; i < SCHEDULE_REQUESTS_MAX; i++) {
        const struct schedule_request r = s->requests[node.v][i];
        if (r.number == number) {
            s->requests[node.v][i].number = 0;
            return r;
        }
    }
    return (struct schedule_request){.number = 0};
}

static void finish(struct schedule *s, struct schedule_operation *o, uint64_t request)
{
    /* Nobody waits for its other requests any more. A hung node thus still gets its share. */
    PROC_SET_EACH (node, o->nodes) {
        for (uint32_t i = 0; i < SCHEDULE_REQUESTS_MAX; i++) {
            if (s->requests[node.v][i].operation == o->number) {
                s->requests[node.v][i].until.us = 0;
            }
        }
    }

    o->done = true;
    s->config.done(s->config.context, o->number, request);
}

void schedule_succeed(struct schedule *s, const struct schedule_request *r)
{
    for (uint64_t i = s->head; i < s->tail; i++) {
        struct schedule_operation *o = operation_at(s, i);

        /* A request from before the operation was late may be older than the operation itself. */
        const bool shares = o->key == r->key && o->shared != 0 && r->number >= o->shared;
        if (!o->done && (o->number == r->operation || shares)) {
            finish(s, o, r->number);
        }
    }
    drop_done(s);
}

void schedule_fail(struct schedule *s, const struct schedule_request *r)
{
    struct schedule_operation *o = find_open(s, r->operation);
    if (o != NULL && o->awaited == r->number) {
        o->awaited = 0;
    }
}

void schedule_disconnect(struct schedule *s, struct proc_id node)
{
    for (uint32_t i = 0; i < SCHEDULE_REQUESTS_MAX; i++) {
        struct schedule_request *r = &s->requests[node.v][i];
        if (r->number != 0) {
            schedule_fail(s, r);
            r->number = 0;
        }
    }
}
