#include "node/role/pg/duplex.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/timeouts.h"

void duplex_init(struct duplex *d, const struct topology *topology, struct proc_id self,
                 const struct world *world)
{
    const struct topology_proc *proc = topology_proc_of(topology, self);
    ASSERT(proc != NULL);

    *d = (struct duplex){.topology = topology,
                         .world = world,
                         .side = proc->side,
                         .pair = proc->pair,
                         .controller_lost = INSTANT_NEVER,
                         .peer_reaches_since = INSTANT_NEVER,
                         .outweighed_since = INSTANT_NEVER,
                         .apart_since = INSTANT_NEVER};

    for (uint32_t i = 0; i < topology->procs_n; i++) {
        const struct topology_proc *other = &topology->procs[i];
        if (other->kind == PROC_PG && other->pair == proc->pair && other->side != proc->side) {
            d->paired = true;
        }
    }
}

void duplex_start(struct duplex *d, struct instant now)
{
    d->start_until = d->side == SIDE_B ? instant_add(now, duration_ms(DUPLEX_START_WAIT_MS)) : now;
    d->ask_at = now;
    d->hold_until = now;
    d->apart_since = now;
}

bool duplex_acts(const struct duplex *d)
{
    return d->state == DUPLEX_MONITORING || d->state == DUPLEX_ACTIVE;
}

uint32_t duplex_epoch(const struct duplex *d)
{
    return duplex_acts(d) ? d->epoch : d->highest;
}

static void send_hello(struct duplex *d, bool wants, uint32_t epoch)
{
    if (!proc_id_some(d->controller)) {
        return;
    }

    struct msg out;
    out.kind = MSG_PG_HELLO;
    out.correlation = 0;
    out.pg_hello = (struct msg_pg_hello){.side = d->side,
                                         .pair = d->pair,
                                         .epoch = epoch,
                                         .wants_active = wants,
                                         .number = ++d->hellos};
    world_send(d->world, LINK_CONTROLLER, d->controller, &out);
}

/* How long a link may be silent before it counts as lost. */
static struct duration mesh_timeout(const struct duplex *d)
{
    const struct topology_timers *timers = &d->topology->timers;
    return (struct duration){timeouts_mesh_us(timers)};
}

/* Whether the private link has been down for the mesh timeout. */
static bool apart(const struct duplex *d, struct instant now)
{
    return d->paired && !d->peer_up &&
           instant_reached(now, instant_add(d->apart_since, mesh_timeout(d)));
}

/* Report this side's weight, and whether the sides are apart, if either has changed. */
static void report_weight(struct duplex *d, struct instant now)
{
    bool is_apart = apart(d, now);
    if (!d->answered || (d->weight == d->reported_weight && is_apart == d->reported_apart)) {
        return;
    }

    d->reported_weight = d->weight;
    d->reported_apart = is_apart;

    struct msg out;
    out.kind = MSG_PG_WEIGHT;
    out.correlation = 0;
    out.pg_weight = (struct msg_pg_weight){
        .side = d->side, .pair = d->pair, .devices = d->weight, .apart = is_apart};
    world_send(d->world, LINK_CONTROLLER, d->controller, &out);
}

void duplex_weight(struct duplex *d, uint32_t devices)
{
    d->weight = devices;
}

struct duration duplex_sleep_max(const struct duplex *d)
{
    /* One heartbeat less than the peer's timeout: the pause may have begun just before a heartbeat
     * was due. */
    const struct topology_timers *timers = &d->topology->timers;
    return (struct duration){timers->private_heartbeat.us * (int64_t)(timers->private_misses - 1)};
}

void duplex_slept(struct duplex *d)
{
    if (d->state == DUPLEX_ASKING) {
        d->state = DUPLEX_STANDBY;
        send_hello(d, false, d->highest);
    } else if (duplex_acts(d)) {
        d->unsure = true;
        d->sure_by = d->hellos + 1;
        send_hello(d, true, d->epoch);
    }
}

void duplex_controller(struct duplex *d, struct instant now, struct proc_id controller)
{
    d->controller = controller;
    d->answered = false;

    /* A duplexed controller keeps the last report when the path changes, so even 0 is news. */
    if (d->reported_weight != 0 || d->reported_apart) {
        d->reported_weight = UINT32_MAX;
    }
    d->reported_apart = false;
    d->controller_lost =
        proc_id_some(controller) ? INSTANT_NEVER : instant_min(d->controller_lost, now);

    if (d->state == DUPLEX_ASKING) {
        d->state = DUPLEX_STANDBY;
    }

    send_hello(d, duplex_acts(d), duplex_epoch(d));
}

static void note_epoch(struct duplex *d, uint32_t epoch)
{
    d->highest = max(d->highest, epoch);
    if (d->agreed <= d->highest) {
        d->agreed = 0;
    }
}

/* When to retry a request for a grant. The delay doubles after DUPLEX_ASK_QUICK refusals. */
static struct instant retry_at(const struct duplex *d, struct instant now)
{
    uint32_t more = d->asked > DUPLEX_ASK_QUICK ? d->asked - DUPLEX_ASK_QUICK : 0;
    uint32_t doublings = min(more, (uint32_t)DUPLEX_ASK_DOUBLINGS);
    int64_t first_us = DUPLEX_ASK_BEATS * d->topology->timers.private_heartbeat.us;
    return instant_add(now, (struct duration){first_us << doublings});
}

void duplex_grant(struct duplex *d, struct instant now, const struct msg_pg_grant *grant)
{
    if (grant->pair != d->pair || grant->side != (uint32_t)d->side) {
        return;
    }

    d->answered = true;
    note_epoch(d, grant->epoch);

    if (grant->active) {
        if (d->state == DUPLEX_STANDBY) {
            /* The grant came too late: this side can no longer act, so it declines. */
            send_hello(d, false, d->highest);
        } else if (d->state == DUPLEX_ASKING) {
            d->epoch = grant->epoch;
            d->state = DUPLEX_MONITORING;
            d->asked = 0;
            d->active_since = INSTANT_NEVER; /* makes duplex_step return DUPLEX_BEGIN */
        } else if (grant->epoch > d->epoch + 1) {
            d->fenced = true; /* the peer had an epoch in between, and cut our calls */
        } else {
            /* A newer epoch than ours means that the peer was active meanwhile and gave up. */
            bool replaced = grant->epoch > d->epoch;
            d->fenced = d->fenced || replaced;
            d->unsure = d->unsure && (replaced || grant->hello < d->sure_by);
        }
    } else if (d->state == DUPLEX_ASKING) {
        d->state = DUPLEX_STANDBY;
        d->ask_at = retry_at(d, now);
        d->asked++;
    } else if (duplex_acts(d)) {
        d->fenced = true;
    }
}

/* The delay of the next request for a grant: the hold-down, doubled for each further loss. */
static struct duration hold_down(const struct duplex *d)
{
    ASSERT(d->losses > 0);
    uint32_t doublings = min(d->losses - 1, (uint32_t)TOPOLOGY_HOLD_DOUBLINGS);

    return (struct duration){d->topology->timers.pg_hold_down.us << doublings};
}

void duplex_provider(struct duplex *d, struct instant now, bool up, enum reason reason)
{
    if (up == d->provider_up) {
        return;
    }

    d->provider_up = up;
    if (!up) {
        d->why = reason;
        d->losses++;
        return;
    }

    if (d->losses > 0 && !d->closed) {
        /* The peer may be unable to serve, so the wait must leave time within live_bound. */
        const struct topology_timers *timers = &d->topology->timers;
        const int64_t longest_us = max(timers->pg_hold_down.us, timers->live_bound.us / 2);
        d->hold_until.us = now.us + min(hold_down(d).us, longest_us);
    }
    d->closed = false;
}

void duplex_provider_closed(struct duplex *d)
{
    d->closed = d->closed || d->provider_up;
    d->provider_up = false;
}

void duplex_peer_link(struct duplex *d, struct instant now, bool up)
{
    d->peer_up = up;
    d->apart_since = up ? INSTANT_NEVER : now;

    if (!up) {
        if (d->peer_active && !duplex_acts(d)) {
            d->peer_lost = true;
        }
        d->peer_active = false;
        d->peer_provider = false;
        d->peer_controller = false;
        d->peer_reaches_since = INSTANT_NEVER;
        d->asked = 0;
        d->ask_at = now;
    }
}

void duplex_peer_status(struct duplex *d, struct instant now,
                        const struct msg_private_status *status)
{
    bool reached = d->peer_controller && d->peer_provider;
    bool reaches = status->controller_up && status->provider_up;
    if (!reaches) {
        d->peer_reaches_since = INSTANT_NEVER;
    } else if (!reached) {
        d->peer_reaches_since = now;
    }

    if (!d->peer_active) {
        d->peer_active_since = now;
    }
    d->peer_active = status->active;
    d->peer_epoch = status->epoch;
    d->peer_provider = status->provider_up;
    d->peer_controller = status->controller_up;
    d->peer_weight = status->weight;
    note_epoch(d, status->epoch);

    if (status->active) {
        d->planned = false;
        d->asked = 0;
    }

    if (duplex_acts(d) && status->active && status->epoch > d->epoch) {
        d->fenced = true;
    }
}

void duplex_peer_gave_up(struct duplex *d, const struct msg_private_give_up *m)
{
    d->peer_active = false;
    d->peer_lost = false;
    d->planned = m->reason == REASON_PLANNED;
    d->asked = 0;

    if (m->epoch > d->highest) {
        note_epoch(d, m->epoch - 1);
        d->agreed = m->epoch;
    }
}

/* When a quorum returns, a node stays stranded for one more registration timeout, while one that
 * has just started never was. The sides must not switch because of that. */
struct duration duplex_outweighed_wait(const struct duplex *d)
{
    return (struct duration){2 * topology_register_wait(&d->topology->timers).us};
}

static void compare_weights(struct duplex *d, struct instant now)
{
    const bool peer_serves = d->peer_provider && d->peer_controller && d->peer_weight > 0;
    if (d->weight == 0 && peer_serves) {
        d->outweighed_since = instant_min(d->outweighed_since, now);
    } else {
        d->outweighed_since = INSTANT_NEVER;
    }
}

static bool is_outweighed(const struct duplex *d)
{
    return d->outweighed_since.us != INSTANT_NEVER.us;
}

static struct instant hand_over_at(const struct duplex *d)
{
    return instant_add(d->outweighed_since, duplex_outweighed_wait(d));
}

static bool may_ask(const struct duplex *d, struct instant now)
{
    if (is_outweighed(d)) {
        return false;
    }

    return d->provider_up && proc_id_some(d->controller) && d->answered && !d->peer_active &&
           instant_reached(now, d->ask_at) && instant_reached(now, d->hold_until) &&
           (d->agreed != 0 || d->peer_lost || instant_reached(now, d->start_until));
}

static struct instant later(struct instant a, struct instant b)
{
    return a.us > b.us ? a : b;
}

/* When an acting side that has lost the controller gives up; NEVER: it stays active.
 *
 * It gives up after the mesh timeout in two cases. Either the peer has both a controller and a
 * provider; the wait is needed because a returning controller reaches one side before the other. Or
 * the peer is unreachable too, and last reported a greater weight. */
static struct instant yield_at(const struct duplex *d)
{
    if (proc_id_some(d->controller) || d->controller_lost.us == INT64_MAX) {
        return INSTANT_NEVER;
    }

    if (d->peer_up) {
        return instant_add(later(d->peer_reaches_since, d->controller_lost), mesh_timeout(d));
    }

    if (!d->paired || d->weight >= d->peer_weight) {
        return INSTANT_NEVER;
    }
    return instant_add(later(d->apart_since, d->controller_lost), mesh_timeout(d));
}

static enum duplex_order give_up(struct duplex *d, struct instant now, enum reason why)
{
    d->why = why;
    d->state = DUPLEX_STANDBY;

    if (d->fenced && apart(d, now)) {
        /* The heavier side has taken over. Hold down, so that a flapping weight does not switch the
         * pair back and forth. */
        d->losses++;
        d->hold_until = instant_add(now, hold_down(d));
    }

    d->fenced = false;
    d->unsure = false;
    d->hands_over = false;
    d->deserted = false;
    d->ask_at = retry_at(d, now);
    send_hello(d, false, d->highest);
    return DUPLEX_GIVE_UP;
}

static void forget_losses(struct duplex *d, struct instant now)
{
    struct duration calm = {d->topology->timers.jtapi_heartbeat.us * DUPLEX_CALM_BEATS};
    if (d->losses > 0 && instant_reached(now, instant_add(d->active_since, calm))) {
        d->losses = 0;
    }
}

enum duplex_order duplex_step(struct duplex *d, struct instant now, bool open, bool all_confirmed)
{
    compare_weights(d, now);
    if (d->state == DUPLEX_STANDBY && may_ask(d, now)) {
        d->state = DUPLEX_ASKING;
        send_hello(d, true, d->agreed != 0 ? d->agreed : d->highest);
    }

    if (d->state == DUPLEX_ASKING && (!d->provider_up || d->peer_active)) {
        d->state = DUPLEX_STANDBY;
        send_hello(d, false, d->highest);
    }

    report_weight(d, now);
    if (!duplex_acts(d)) {
        return DUPLEX_NOTHING;
    }

    bool begun = d->active_since.us != INT64_MAX;
    if (!d->provider_up) {
        return give_up(d, now, d->why);
    }
    if (d->fenced) {
        return give_up(d, now, REASON_NOT_ACTIVE);
    }
    if (instant_reached(now, yield_at(d))) {
        return give_up(d, now, REASON_NO_CONTROLLER);
    }
    if (d->deserted || instant_reached(now, hand_over_at(d))) {
        return give_up(d, now, REASON_OUTWEIGHED);
    }
    if (d->unsure) {
        return DUPLEX_NOTHING;
    }

    if (!begun && !open) {
        return DUPLEX_NOTHING; /* the JTAPI link is being resumed, or is lost */
    }
    if (!begun) {
        d->active_since = now;
        return DUPLEX_BEGIN;
    }

    if (d->state == DUPLEX_MONITORING && all_confirmed) {
        d->state = DUPLEX_ACTIVE;
        d->active_since = now;
        return DUPLEX_ACTIVATE;
    }

    if (d->hands_over) {
        return give_up(d, now, REASON_PLANNED);
    }
    if (PLANTED(FAIL_BACK) && d->side == SIDE_B && d->peer_provider) {
        return give_up(d, now, REASON_NOT_ACTIVE);
    }

    forget_losses(d, now);
    return DUPLEX_NOTHING;
}

/* When this side will ask for a grant; NEVER: it cannot ask now. */
static struct instant next_ask_at(const struct duplex *d)
{
    if (d->state != DUPLEX_STANDBY || !d->provider_up || !proc_id_some(d->controller) ||
        !d->answered || d->peer_active || is_outweighed(d)) {
        return INSTANT_NEVER;
    }

    bool at_once = d->agreed != 0 || d->peer_lost;
    struct instant when = later(d->ask_at, d->hold_until);
    return at_once ? when : later(when, d->start_until);
}

struct instant duplex_deadline(const struct duplex *d)
{
    struct instant next =
        duplex_acts(d) ? instant_min(yield_at(d), hand_over_at(d)) : next_ask_at(d);

    if (d->answered && d->paired && !d->peer_up && !d->reported_apart) {
        next = instant_min(next, instant_add(d->apart_since, mesh_timeout(d)));
    }
    return next;
}
