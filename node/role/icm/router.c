#include "node/role/icm/router.h"

#include "node/base/directory.h"
#include "node/base/valid.h"

#include <string.h>

static_assert(SKILLS_MAX <= UINT16_MAX && ROUTER_CALLS_MAX <= UINT16_MAX, "they fit a place");

void router_init(struct router *r, const struct topology *topology, const struct world *world,
                 const struct grants *grants)
{
    memset(r, 0, offsetof(struct router, agents));
    r->topology = topology;
    r->world = world;
    r->grants = grants;
    r->first_due = INSTANT_NEVER;
    call_keys_init(&r->call_keys, world);

    r->agents_n = topology_agents_total(topology);
    ASSERT(r->agents_n <= AGENTS_MAX);
    for (uint32_t i = 0; i < r->agents_n; i++) {
        r->agents[i] = (struct router_agent){.state = AGENT_STATE_UNKNOWN};
        bool known = topology_agent(topology, i, &r->agents[i].info);
        ASSERT(known);
    }
}

struct router_agent *router_agent_numbered(struct router *r, struct agent_id id)
{
    const struct topology_agent *row = directory_agent(r->topology, id);
    return row != NULL ? &r->agents[row - r->topology->agents] : NULL;
}

static bool is_free(const struct router_agent *a)
{
    return a->state == AGENT_STATE_READY && !call_id_some(a->reserved);
}

/* The agent who has been ready longer goes first; in a tie, the first in the topology. */
static bool goes_before(const struct router_agent *a, const struct router_agent *b)
{
    return a->since.us < b->since.us || (a->since.us == b->since.us && a->info.nth < b->info.nth);
}

/* The link at which the agent joins the free ones: usually that of the last who did. */
static struct router_agent **join_free(struct router *r, struct router_agent *a)
{
    struct router_agent *newest = r->newest[a->info.skill];
    struct router_agent **link = &r->free[a->info.skill];
    if (newest != NULL && is_free(newest) && goes_before(newest, a)) {
        link = &newest->next;
    }
    while (*link != NULL && goes_before(*link, a)) {
        link = &(*link)->next;
    }

    r->newest[a->info.skill] = a;
    return link;
}

/* Move the agent to the list that its state and reservation ask for, if any. */
static void relist(struct router *r, struct router_agent *a)
{
    if (a->link != NULL) {
        *a->link = a->next;
        if (a->next != NULL) {
            a->next->link = a->link;
        }
        a->link = NULL;
    }
    if (!is_free(a) && !call_id_some(a->reserved)) {
        return;
    }

    a->link = is_free(a) ? join_free(r, a) : &r->reserved;
    a->next = *a->link;
    *a->link = a;
    if (a->next != NULL) {
        a->next->link = &a->next;
    }
}

/* The order of a list differs between the sides of a pair, so a tie goes by the topology. */
static struct router_agent *agent_reserved_for(struct router *r, struct call_id call)
{
    struct router_agent *first = NULL;
    for (struct router_agent *a = r->reserved; a != NULL; a = a->next) {
        if (call_id_eq(a->reserved, call) && (first == NULL || a->info.nth < first->info.nth)) {
            first = a;
        }
    }
    return first;
}

/* End the agent's reservation, if any. Every change of an agent's state ends here too. */
static void release(struct router *r, struct router_agent *a)
{
    const bool was_first = call_id_some(a->reserved) && a->reserved_until.us == r->first_due.us;
    a->reserved = (struct call_id){0};
    relist(r, a);
    if (!was_first) {
        return;
    }

    r->first_due = INSTANT_NEVER;
    for (const struct router_agent *other = r->reserved; other != NULL; other = other->next) {
        r->first_due = instant_min(r->first_due, other->reserved_until);
    }
}

void router_reserve(struct router *r, struct router_agent *a, struct call_id call,
                    struct instant until)
{
    release(r, a);
    a->reserved = call;
    a->reserved_until = until;
    relist(r, a);
    if (call_id_some(call)) {
        r->first_due = instant_min(r->first_due, until);
    }
}

/* Tell the agent's own pair of a call that another pair routes. It goes out before the answer, to
 * be there when the phone rings. That pair redirects nothing, so its label is the number for the
 * call record. */
static void announce(const struct router *r, const struct router_call *c, uint32_t pair,
                     struct msg *answer)
{
    const struct msg_route_answer original = answer->route_answer;
    answer->route_answer.request = 0;
    if (c->dialled[0] != '\0') {
        memcpy(answer->route_answer.label, c->dialled, sizeof c->dialled);
    }

    for (uint32_t i = 0; i < r->grants->pairs_n; i++) {
        const struct grants_pair *p = &VALID_AT(r->grants->pairs, i);
        if (p->pair == pair && proc_id_some(p->active)) {
            world_send(r->world, LINK_CONTROLLER, p->active, answer);
        }
    }
    answer->route_answer = original;
}

static void answer(struct router *r, const struct router_call *c, enum route kind,
                   const struct router_agent *agent, uint32_t skill)
{
    struct msg msg; /* an initializer would clear all 47 kB */
    msg.kind = MSG_ROUTE_ANSWER;
    msg.correlation = c->call.v;

    struct msg_route_answer *m = &msg.route_answer;
    *m = (struct msg_route_answer){0};
    m->request = c->request;
    m->call = c->call;
    m->kind = kind;
    m->day = c->day;
    m->key = c->key;
    m->key_seq = c->seq;
    if (skill < r->topology->skills_n) {
        m->skill = r->topology->skills[skill].number;
    }

    struct event event = {.kind = EVENT_ROUTED, .peer = c->pg, .call = c->call};
    event.value2 = kind;

    if (agent != NULL) {
        m->agent = agent->info.id;
        m->device = agent->info.device;
        memcpy(m->label, agent->info.number, sizeof m->label);
        event.value = agent->info.id.v;
        event.device = agent->info.device;
    }
    if (agent != NULL && agent->info.pair != c->pair) {
        announce(r, c, agent->info.pair, &msg);
    }

    world_send(r->world, LINK_CONTROLLER, c->pg, &msg);
    world_trace(r->world, &event);
}

static void route_to(struct router *r, struct instant now, struct router_call *c,
                     struct router_agent *agent)
{
    ASSERT(is_free(agent));
    agent->request = c->request;
    agent->day = c->day;
    agent->key = c->key;
    agent->seq = c->seq + 1;
    router_reserve(
        r, agent, c->call,
        instant_add(instant_add(now, r->topology->timers.reserve_timeout), ROUTER_RESERVE_MORE));

    c->seq++;
    r->routed++;
    answer(r, c, ROUTE_LABEL, agent, agent->info.skill);
}

/* Where the queue of a skill group begins, which is where that of the one before it ends. */
static uint32_t queue_at(const struct router *r, uint32_t skill)
{
    uint32_t low = 0;
    uint32_t high = r->calls_n;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (r->places[middle].skill < skill) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

bool router_enqueue(struct router *r, const struct router_call *call)
{
    const uint32_t end = queue_at(r, call->skill + 1);
    if (r->calls_n == ROUTER_CALLS_MAX || end - queue_at(r, call->skill) == ROUTER_QUEUE_MAX) {
        return false;
    }

    if (r->calls_n == r->slots_n) {
        r->places[r->calls_n].slot = (uint16_t)r->slots_n++;
    }
    const uint16_t slot = r->places[r->calls_n].slot;
    r->slots[slot] = *call;

    memmove(&r->places[end + 1], &r->places[end], (r->calls_n - end) * sizeof r->places[0]);
    r->places[end] = (struct router_place){
        .skill = (uint16_t)call->skill, .slot = slot, .tag = (uint16_t)call->call.v};
    r->calls_n++;
    r->keyless += call->key == 0;
    return true;
}

static void dequeue(struct router *r, uint32_t nth)
{
    r->keyless -= router_call_at(r, nth)->key == 0;
    r->calls_n--;

    const struct router_place freed = r->places[nth];
    memmove(&r->places[nth], &r->places[nth + 1], (r->calls_n - nth) * sizeof r->places[0]);
    r->places[r->calls_n] = freed;
}

/* Answer the callers of one skill group in the order of arrival. */
static void serve(struct router *r, struct instant now, uint32_t skill)
{
    uint32_t i = queue_at(r, skill);
    bool all_busy = false;
    while (i < r->calls_n && r->places[i].skill == skill) {
        if (all_busy && r->places[i].settled) {
            i++;
            continue;
        }

        struct router_call *c = &VALID_AT(r->slots, r->places[i].slot);
        if (c->key == 0) {
            if (!call_keys_take(&r->call_keys, now, &c->day, &c->key)) {
                return; /* no call key is durable yet, so all later callers wait too */
            }
            r->keyless--;
        }

        struct router_agent *agent = all_busy ? NULL : r->free[skill];
        if (agent != NULL) {
            struct router_call served = *c;
            dequeue(r, i);
            route_to(r, now, &served, agent);
            continue;
        }

        all_busy = true;
        if (!c->queued_sent) {
            c->queued_sent = true;
            answer(r, c, ROUTE_QUEUED, NULL, skill);
        }
        r->places[i++].settled = true;
    }
}

void router_serve(struct router *r, struct instant now)
{
    for (uint32_t i = 0; i < r->calls_n;) {
        const uint32_t skill = r->places[i].skill;
        serve(r, now, skill);
        i = queue_at(r, skill + 1);
    }
}

void router_forget(struct router *r, uint32_t pair)
{
    for (uint32_t i = 0; i < r->agents_n; i++) {
        if (r->agents[i].info.pair == pair) {
            r->agents[i].state = AGENT_STATE_UNKNOWN;
            release(r, &r->agents[i]);
        }
    }

    for (uint32_t i = r->calls_n; i > 0; i--) {
        if (router_call_at(r, i - 1)->pair == pair) {
            dequeue(r, i - 1);
        }
    }
}

void router_agent(struct router *r, struct instant now, uint32_t pair,
                  const struct msg_agent_update *update)
{
    struct router_agent *a = router_agent_numbered(r, update->agent);
    if (a == NULL || a->info.pair != pair) {
        return;
    }

    struct instant since = now;
    if (update->for_us > 0 && update->for_us < now.us) {
        since.us = now.us - update->for_us;
    }

    bool ready = update->state == AGENT_STATE_READY;
    /* The PG sent this update before it received our route answer, so the reservation stays. */
    bool stale = ready && call_id_some(a->reserved) && a->state == AGENT_STATE_READY;
    a->state = update->state;
    a->since = since;
    if (stale) {
        return;
    }

    release(r, a);
    if (ready) {
        serve(r, now, a->info.skill);
    }
}

static bool dialled_skill(const struct topology *t, const char *number, uint32_t pair,
                          uint32_t *ret_skill)
{
    struct device_info point;
    if (!topology_device_place(t, topology_number(t, number), &point) ||
        point.kind != DEVICE_KIND_ROUTE_POINT || t->dialled[point.index].pair != pair) {
        return false;
    }

    *ret_skill = t->dialled[point.index].skill;
    return true;
}

static bool is_place_of(const struct router *r, uint32_t nth, struct call_id call)
{
    return r->places[nth].tag == (uint16_t)call.v && call_id_eq(router_call_at(r, nth)->call, call);
}

static struct router_place *find_place(struct router *r, uint32_t skill, struct call_id call)
{
    for (uint32_t i = queue_at(r, skill); i < r->calls_n && r->places[i].skill == skill; i++) {
        if (is_place_of(r, i, call)) {
            return &r->places[i];
        }
    }
    return NULL;
}

/* A pair reports its own agent's state before it asks again. The news of another pair may come
 * later, so that agent stays reserved, or a phone that refuses would be rung again and again. */
static void forget_route(struct router *r, struct router_agent *a, uint32_t pair)
{
    static const struct call_id no_such_call = {UINT64_MAX};
    if (a->info.pair == pair) {
        release(r, a);
    } else {
        a->reserved = no_such_call;
    }
}

void router_request(struct router *r, struct instant now, struct proc_id pg, uint32_t pair,
                    const struct msg_route_request *request)
{
    struct router_call c = {
        .call = request->call, .request = request->request, .pg = pg, .pair = pair};
    memcpy(c.dialled, request->dialled, sizeof c.dialled);

    uint32_t skill = 0;
    if (!dialled_skill(r->topology, request->dialled, pair, &skill)) {
        answer(r, &c, ROUTE_NONE, NULL, UINT32_MAX);
        return;
    }

    struct router_agent *reserved_agent = agent_reserved_for(r, request->call);
    if (reserved_agent != NULL && reserved_agent->request == request->request) {
        /* A repeated request: the answer was lost with a path, so send the same one again. */
        c.day = reserved_agent->day;
        c.key = reserved_agent->key;
        c.seq = reserved_agent->seq;
        answer(r, &c, ROUTE_LABEL, reserved_agent, skill);
        return;
    }
    if (reserved_agent != NULL) {
        forget_route(r, reserved_agent, pair); /* a new request, so the earlier route failed */
    }

    c.skill = skill;
    struct router_place *place = find_place(r, skill, request->call);
    if (place != NULL) {
        /* A repeated request for a queued call keeps its position. */
        struct router_call *waiting = &VALID_AT(r->slots, place->slot);
        place->settled = false;
        waiting->request = request->request;
        waiting->pg = pg;
        waiting->queued_sent = false;
    } else if (!router_enqueue(r, &c)) {
        answer(r, &c, ROUTE_NONE, NULL, skill);
    }

    serve(r, now, skill);
}

void router_cancel(struct router *r, struct instant now, uint32_t pair,
                   const struct msg_route_cancel *cancel)
{
    for (uint32_t i = r->calls_n; i > 0; i--) {
        if (is_place_of(r, i - 1, cancel->call) && router_call_at(r, i - 1)->pair == pair) {
            dequeue(r, i - 1);
        }
    }

    struct router_agent *a = agent_reserved_for(r, cancel->call);
    if (a != NULL && a->info.pair == pair) {
        release(r, a);
        if (a->state == AGENT_STATE_READY) {
            serve(r, now, a->info.skill);
        }
    }
}

struct instant router_deadline(const struct router *r)
{
    return r->first_due;
}

void router_tick(struct router *r, struct instant now)
{
    for (uint32_t i = 0; i < r->agents_n; i++) {
        struct router_agent *a = &r->agents[i];
        if (call_id_some(a->reserved) && instant_reached(now, a->reserved_until)) {
            release(r, a);
        }
    }

    router_serve(r, now);
}

uint32_t router_queued(const struct router *r)
{
    return r->calls_n;
}

uint32_t router_ready(const struct router *r)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->agents_n; i++) {
        n += is_free(&r->agents[i]);
    }
    return n;
}
