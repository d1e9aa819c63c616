#include "node/role/icm/grants.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/timeouts.h"
#include "node/base/valid.h"

static struct grants_pair *pair_of(struct grants *g, struct proc_id peer)
{
    const struct grants_pair *p = grants_of(g, peer);
    return p != NULL ? &g->pairs[p - g->pairs] : NULL;
}

static struct grants_pair *pair_numbered(struct grants *g, uint32_t pair)
{
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        if (VALID_AT(g->pairs, i).pair == pair) {
            return &VALID_AT(g->pairs, i);
        }
    }
    return NULL;
}

/* The arrays of a pair have side A at index 0, and side B at index 1. */
static uint32_t index_of(enum side side)
{
    return side == SIDE_B ? 1 : 0;
}

static enum side side_at(uint32_t index)
{
    return index == 1 ? SIDE_B : SIDE_A;
}

static uint32_t side_index(const struct grants_pair *p, struct proc_id peer)
{
    return proc_id_eq(p->sides[1], peer) ? 1 : 0;
}

void grants_init(struct grants *g, const struct topology *topology, const struct world *world)
{
    *g = (struct grants){.topology = topology, .world = world};
    for (uint32_t i = 0; i < topology->procs_n; i++) {
        const struct topology_proc *proc = &VALID_AT(topology->procs, i);
        if (proc->kind != PROC_PG) {
            continue;
        }

        struct grants_pair *p = pair_numbered(g, proc->pair);
        if (p == NULL) {
            ASSERT(g->pairs_n < GRANTS_PAIRS_MAX);
            p = &g->pairs[g->pairs_n++];
            p->pair = proc->pair;
        }
        p->sides[index_of(proc->side)] = (struct proc_id){(uint16_t)(i + 1)};
    }
}

void grants_note_issued(struct grants *g, const struct msg_pg_grant *grant)
{
    struct grants_pair *p = pair_numbered(g, grant->pair);
    if (p != NULL) {
        p->begun = max(p->begun, grant->epoch);
    }
}

void grants_restore(struct grants *g, const struct msg_pg_grant *grant)
{
    struct grants_pair *p = pair_numbered(g, grant->pair);
    grants_note_issued(g, grant);
    if (p == NULL || !grant->active || grant->epoch < p->highest) {
        return;
    }

    p->highest = grant->epoch;
    p->active = p->sides[index_of((enum side)grant->side)];
}

void grants_leap(struct grants *g, struct incarnation starts, bool met)
{
    const uint32_t by_starts = (uint32_t)min(starts.v * GRANTS_LEAP, (uint64_t)EPOCH_MAX / 2);

    for (uint32_t i = 0; i < g->pairs_n; i++) {
        struct grants_pair *p = &VALID_AT(g->pairs, i);
        const uint32_t known = max(p->begun, p->highest);
        p->begun = known + GRANTS_LEAP;
        if (!met || known == 0) {
            p->begun = max(p->begun, by_starts);
        }
    }
}

void grants_begin(struct grants *g)
{
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        struct grants_pair *p = &VALID_AT(g->pairs, i);
        p->linked[0] = p->linked[1] = false;
        p->met[0] = p->met[1] = false;
        p->greeted[0] = p->greeted[1] = false;
        p->weight[0] = p->weight[1] = (struct grants_weight){.reported = false};

        /* The other controller side may already have announced this grant. */
        if (proc_id_some(p->pending)) {
            p->begun = max(p->begun, p->pending_epoch);
        }
        p->pending = (struct proc_id){0};
        p->pending_is_new = false;
    }
}

void grants_linked(struct grants *g, struct proc_id peer, bool greeted)
{
    struct grants_pair *p = pair_of(g, peer);
    ASSERT(p != NULL);
    p->linked[side_index(p, peer)] = true;
    p->greeted[side_index(p, peer)] = greeted;
}

void grants_path_lost(struct grants *g, struct proc_id peer)
{
    struct grants_pair *p = pair_of(g, peer);
    if (p != NULL) {
        p->greeted[side_index(p, peer)] = false;
    }
}

static bool any_linked(const struct grants *g)
{
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        if (VALID_AT(g->pairs, i).linked[0] || VALID_AT(g->pairs, i).linked[1]) {
            return true;
        }
    }
    return false;
}

/* The first PG side connects after a time with none. Probably the controller was cut off and the PG
 * sides are alive, so give the others the mesh timeout to reconnect. */
static void wait_for_all(struct grants *g, struct instant now)
{
    const struct topology_timers *timers = &g->topology->timers;
    struct duration timeout = {timeouts_mesh_us(timers)};
    g->patient_until = instant_add(now, timeout);
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        VALID_AT(g->pairs, i).met[0] = VALID_AT(g->pairs, i).met[1] = false;
    }
}

void grants_link(struct grants *g, struct instant now, struct proc_id peer, bool up)
{
    struct grants_pair *p = pair_of(g, peer);
    if (p == NULL) {
        return;
    }

    if (up && !any_linked(g)) {
        wait_for_all(g, now);
    }

    p->linked[side_index(p, peer)] = up;
    p->met[side_index(p, peer)] = true;
    p->weight[side_index(p, peer)] = (struct grants_weight){.reported = false};
}

static void send_grant(const struct grants *g, const struct grants_pair *p, struct proc_id peer)
{
    struct msg msg = {.kind = MSG_PG_GRANT};
    msg.pg_grant.side = side_at(side_index(p, peer));
    msg.pg_grant.pair = p->pair;
    msg.pg_grant.epoch = p->highest;
    msg.pg_grant.active = proc_id_eq(p->active, peer);
    msg.pg_grant.hello = p->hello[side_index(p, peer)];
    world_send(g->world, LINK_CONTROLLER, peer, &msg);
}

static void trace(const struct grants *g, enum event_kind kind, struct proc_id peer, uint32_t epoch)
{
    struct event event = {.kind = kind, .peer = peer, .epoch = epoch, .value = (int64_t)epoch};
    world_trace(g->world, &event);
}

/* Trace a pending grant that has just become durable. */
static void trace_stored(const struct grants *g, struct instant now, const struct grants_pair *p)
{
    struct event event = {.kind = EVENT_PG_GRANTED,
                          .peer = p->active,
                          .epoch = p->highest,
                          .reason = p->pending_why,
                          .value = (int64_t)p->highest,
                          .value2 = instant_since(now, p->pending_since).us};
    world_trace(g->world, &event);
}

/* Start to store a new grant. grants_stored() announces it. */
static void store_grant(struct grants *g, struct instant now, struct grants_pair *p,
                        struct proc_id peer, uint32_t epoch, enum reason why)
{
    ASSERT(epoch > p->highest);
    struct msg msg = {.kind = MSG_PG_GRANT};
    msg.pg_grant.side = side_at(side_index(p, peer));
    msg.pg_grant.pair = p->pair;

    /* The store has one row for each pair. If a side keeps an epoch below one that was issued, the
     * row keeps the higher one, without its holder. */
    msg.pg_grant.epoch = max(epoch, p->begun);
    msg.pg_grant.active = epoch >= p->begun;

    p->pending = peer;
    p->pending_since = now;
    p->pending_epoch = epoch;
    p->pending_why = why;
    p->ticket = g->world->store(g->world->context, &msg);
    ASSERT(p->ticket != 0);
}

/* The first epoch from `epoch` on that this controller side may issue: even for A, odd for B. */
static uint32_t own_epoch(const struct grants *g, uint32_t epoch)
{
    bool odd = epoch % 2 == 1;
    bool is_own = g->orders == SIDE_NONE || odd == (g->orders == SIDE_B);
    return is_own ? epoch : epoch + 1;
}

void grants_go_on_alone(struct grants *g, enum side side)
{
    g->orders = side;

    /* A new epoch of the lost side may not be on its disk, so it could issue that one again. */
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        struct grants_pair *p = &VALID_AT(g->pairs, i);
        const uint32_t own = own_epoch(g, p->pending_epoch);
        if (proc_id_some(p->pending) && p->pending_is_new && own != p->pending_epoch) {
            store_grant(g, p->pending_since, p, p->pending, own, p->pending_why);
        }
    }
}

enum err grants_weigh(struct grants *g, struct proc_id peer, const struct msg_pg_weight *weight)
{
    struct grants_pair *p = pair_of(g, peer);
    if (p == NULL || weight->pair != p->pair) {
        return ERR_INVALID;
    }
    uint32_t side = side_index(p, peer);
    if (weight->side != side_at(side)) {
        return ERR_INVALID;
    }

    p->weight[side] = (struct grants_weight){
        .reported = true, .apart = weight->apart, .devices = weight->devices};
    return ERR_OK;
}

/* Whether both PG sides report that they are apart, and `side` reaches more devices. */
static bool outweighs(const struct grants_pair *p, uint32_t side)
{
    const struct grants_weight *own = &p->weight[side];
    const struct grants_weight *other = &p->weight[1 - side];
    return own->reported && other->reported && own->apart && other->apart &&
           own->devices > other->devices;
}

/* Whether the PG side is connected, or still has time to reconnect. */
static bool is_present(const struct grants *g, struct instant now, const struct grants_pair *p,
                       uint32_t side)
{
    return p->linked[side] || (!p->met[side] && !instant_reached(now, g->patient_until));
}

enum err grants_hello(struct grants *g, struct instant now, struct proc_id peer,
                      const struct msg_pg_hello *hello)
{
    struct grants_pair *p = pair_of(g, peer);
    if (p == NULL || hello->pair != p->pair) {
        return ERR_INVALID;
    }
    uint32_t side = side_index(p, peer);
    const uint32_t known = max(p->begun, p->highest);
    if (hello->side != side_at(side) || !epoch_plausible(known, hello->epoch)) {
        return ERR_INVALID;
    }

    /* A standby's first hello on a path never asks to be active. So a side whose first hello does
     * is already acting, under the epoch in that hello. */
    bool acts = !p->greeted[side] && hello->wants_active;
    p->greeted[side] = true;
    p->hello[side] = hello->number;

    if (!hello->wants_active) {
        /* The side gave up or restarted, so the other side may now get the grant. */
        if (proc_id_eq(p->active, peer)) {
            p->active = (struct proc_id){0};
        }
        send_grant(g, p, peer);
        return ERR_OK;
    }

    bool pending = proc_id_some(p->pending);
    if (!pending && proc_id_eq(p->active, peer) && hello->epoch == p->highest) {
        trace(g, EVENT_PG_GRANTED, peer, p->highest);
        send_grant(g, p, peer); /* the active side has only reconnected */
        return ERR_OK;
    }

    if (pending) {
        /* Do not answer the active side yet: it must not resume before it learns that it is
         * replaced. */
        if (!proc_id_eq(p->pending, peer) && !proc_id_eq(p->active, peer)) {
            trace(g, EVENT_PG_REFUSED, peer, hello->epoch);
            send_grant(g, p, peer);
        }
        return ERR_OK;
    }

    bool agreed = hello->epoch > p->highest;
    bool other_active = proc_id_some(p->active) && !proc_id_eq(p->active, peer);
    if (other_active && PLANTED(TWO_ACTIVE)) {
        p->active = peer;
        trace(g, EVENT_PG_GRANTED, peer, p->highest);
        send_grant(g, p, peer);
        return ERR_OK;
    }

    bool other_keeps_it = other_active && is_present(g, now, p, 1 - side) && !agreed;
    if (other_keeps_it && !outweighs(p, side)) {
        trace(g, EVENT_PG_REFUSED, peer, hello->epoch);
        send_grant(g, p, peer);
        return ERR_OK;
    }

    uint32_t epoch = agreed && hello->epoch > known ? hello->epoch : known + 1;
    p->pending_is_new = !(agreed && acts);
    uint32_t granted = p->pending_is_new ? own_epoch(g, epoch) : hello->epoch;
    store_grant(g, now, p, peer, granted, other_keeps_it ? REASON_OUTWEIGHED : REASON_NONE);
    return ERR_OK;
}

const struct grants_pair *grants_stored(struct grants *g, struct instant now, uint64_t ticket)
{
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        struct grants_pair *p = &VALID_AT(g->pairs, i);
        if (!proc_id_some(p->pending) || p->ticket > ticket) {
            continue;
        }

        struct proc_id before = p->active;
        ASSERT(p->pending_epoch > p->highest);
        p->active = p->pending;
        p->highest = p->pending_epoch;
        p->begun = max(p->begun, p->highest);
        p->pending = (struct proc_id){0};

        trace_stored(g, now, p);
        send_grant(g, p, p->active);
        if (proc_id_some(before) && !proc_id_eq(before, p->active)) {
            send_grant(g, p, before);
        }
        return p;
    }
    return NULL;
}

const struct grants_pair *grants_of(const struct grants *g, struct proc_id peer)
{
    for (uint32_t i = 0; i < g->pairs_n; i++) {
        const struct grants_pair *p = &VALID_AT(g->pairs, i);
        if (proc_id_some(peer) &&
            (proc_id_eq(p->sides[0], peer) || proc_id_eq(p->sides[1], peer))) {
            return p;
        }
    }
    return NULL;
}

bool grants_valid(const struct grants *g, struct proc_id peer, uint32_t epoch)
{
    const struct grants_pair *p = grants_of(g, peer);
    return p != NULL && proc_id_eq(p->active, peer) && p->highest == epoch;
}
