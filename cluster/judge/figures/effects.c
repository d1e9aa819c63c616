#include "cluster/judge/figures/effects.h"

#include "cluster/judge/figures/effects_blame.h"
#include "cluster/judge/figures/effects_callers.h"
#include "cluster/judge/figures/effects_cause.h"
#include "cluster/judge/figures/effects_due.h"
#include "cluster/judge/figures/effects_outages.h"
#include "cluster/judge/figures/effects_records.h"
#include "cluster/judge/figures/site_faults.h"
#include "cluster/judge/figures/site_outage.h"
#include "cluster/judge/figures/site_procs.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>
#include <string.h>

#define BY_HAND (UINT64_C(1) << 48) /* removals without a fault event are numbered from here */

void effects_init(struct effects *all, const struct topology *topology, int64_t from_us)
{
    memset(all, 0, sizeof *all);
    all->from_us = from_us;
    all->due = timings_none();
    site_state_init(&all->state, topology);

    all->by_device = memory_new(all->state.devices_n + 1, sizeof *all->by_device);
}

void effects_deinit(struct effects *all)
{
    for (uint32_t i = 0; i < all->n; i++) {
        free(all->at[i].rehomed);
        free(all->at[i].counted);
    }
    free(all->at);
    free(all->by_device);
    free(all->cuts);
    stalls_deinit(&all->stalls);
    site_state_deinit(&all->state);

    all->at = NULL;
    all->by_device = NULL;
    all->cuts = NULL;
    all->n = 0;
}

/* Make room for one more item after `n`. The capacity is the next power of two. */
static void *grown(void *items, size_t n, size_t size)
{
    if ((n & (n - 1)) != 0) {
        return items;
    }

    return memory_more(items, max(2 * n, (size_t)1), size);
}

const struct effect *effects_numbered(const struct effects *all, uint64_t number)
{
    for (uint32_t i = all->n; i > 0; i--) {
        if (all->at[i - 1].fault.number == number) {
            return &all->at[i - 1];
        }
    }
    return NULL;
}

bool effects_is_over(const struct effects *all, const struct effect *one, int64_t now_us)
{
    /* Another fault may keep its records from the loggers. */
    if (one->records_awaited > 0 &&
        now_us - all->state.topology->timers.live_bound.us <= one->fault.until_us) {
        return false;
    }
    return !effects_cause_is_recent(all, one, now_us) && one->timings.moved == one->timings.idle;
}

/* -- Faults. -- */

/* A death or a standstill that follows from an ordered fault is no fault of its own. Neither is one
 * of the recorder, which no user depends on. */
static bool is_own_fault(const struct site_state *s, const struct site_fault *f)
{
    if (!f->outside) {
        return true;
    }

    uint64_t excused = design_kind(s->topology, PROC_RECORDER);
    for (const struct site_fault *other = s->faults; other < s->faults + s->faults_n; other++) {
        if (!other->outside && !fault_has_parts(other->kind)) {
            excused |= site_faults_harms(other);
        }
    }
    return (f->parts[0] & excused) == 0;
}

static void add_effect(struct effects *all, const struct site_fault *f)
{
    const bool stall = f->outside && f->kind == FAULT_HANG &&
                       stalls_within(&all->stalls, f->from_us, f->from_us + 1).n > 0;
    all->faults_n += !stall;

    all->at = grown(all->at, all->n, sizeof *all->at);
    all->at[all->n++] =
        (struct effect){.fault = *f, .timings = timings_begin(f->from_us), .stall = stall};
}

static struct site_fault since_start(const struct effects *all, struct site_fault f)
{
    f.from_us = max(f.from_us, all->from_us);
    return f;
}

void effects_resume(struct effects *all)
{
    const struct site_state *s = &all->state;
    const struct site_outage outage = site_outage_of(s);
    if (outage.text[0] == '\0') {
        return;
    }

    for (uint32_t i = 0; i < s->faults_n; i++) {
        const struct site_fault f = since_start(all, s->faults[i]);
        if (is_own_fault(s, &f)) {
            add_effect(all, &f);
        }
    }
    if (all->n > 0) {
        effects_outages_resume(all);
        effects_callers_resume(all);
    }
}

static void take_fault(struct effects *all, int64_t at_us)
{
    const struct site_fault *f = &all->state.last_fault;
    const struct effect *listed = effects_numbered(all, f->number);

    if (listed != NULL) {
        all->at[listed - all->at].fault = since_start(all, *f);
    } else if (f->until_us == SITE_NEVER && f->from_us >= all->from_us &&
               is_own_fault(&all->state, f)) {
        add_effect(all, f);
    }

    while (all->over < all->n && !effects_cause_is_recent(all, &all->at[all->over], at_us)) {
        all->over++;
    }
}

/* The open fault that keeps the node out of the members; NULL if there is none. */
static struct effect *removal_of(const struct effects *all, struct proc_id node)
{
    for (struct effect *f = all->at + all->over; f < all->at + all->n; f++) {
        if (fault_row(f->fault.kind)->target == FAULT_TARGET_MEMBERS &&
            proc_set_has(f->fault.parts[0], node) && f->fault.until_us == SITE_NEVER) {
            return f;
        }
    }
    return NULL;
}

/* `rehome raft remove` logs no fault, but takes a server from its phones like one. A node that was
 * removed before this run also stops its services at each start, but has never had a lease. */
static void take_membership(struct effects *all, const struct event *e)
{
    if (e->kind == EVENT_LEASE_GOT) {
        all->served |= proc_set_of(e->proc);
    }

    const bool removed = e->kind == EVENT_SERVICE_STOP && e->reason == REASON_NOT_MEMBER &&
                         proc_set_has(all->served, e->proc) && e->at.us >= all->from_us;
    if (!removed && e->kind != EVENT_SERVICE_START) {
        return;
    }

    struct effect *open = removal_of(all, e->proc);
    if (removed && open == NULL) {
        add_effect(all, &(struct site_fault){.number = BY_HAND + all->n,
                                             .kind = FAULT_REMOVE,
                                             .detail = "remove",
                                             .from_us = e->at.us,
                                             .until_us = SITE_NEVER,
                                             .parts = {proc_set_of(e->proc)}});
    } else if (!removed && open != NULL && open->fault.number >= BY_HAND) {
        open->fault.until_us = e->at.us;
    }

    if (removed) {
        all->served &= ~proc_set_of(e->proc);
    }
}

/* -- The stages of a failover. -- */

/* A process that is cut off loses all its peers, so the fault may also be at the one that logs. */
static uint32_t take_detection(struct effects *all, struct proc_id lost, const struct event *e)
{
    if (proc_set_of(lost) == 0) {
        return 0;
    }

    const uint64_t ends = proc_set_of(lost) | proc_set_of(e->proc);
    effects_due_notice(all, ends, e->at.us);

    const uint32_t cause = effects_cause_of(all, ends, e->at.us);
    struct effect *f = effects_cause_effect(all, cause);
    if (f != NULL) {
        timings_first(&f->timings, &f->timings.detect, e->at.us);
    }
    return cause;
}

/* The fault behind an election or a PG switch; NULL if there is none. */
static struct effect *behind_change(const struct effects *all, uint32_t cause, int64_t at_us)
{
    struct effect *f = effects_cause_effect(all, cause);
    return f != NULL && effects_blame_is_stale(all, f, at_us) ? NULL : f;
}

static void take_raft_state(struct effects *all, const struct event *e)
{
    if (event_raft_state_state(e) == RAFT_STATE_CANDIDATE) {
        (void)take_detection(all, all->leader, e);
    }
    if (event_raft_state_state(e) != RAFT_STATE_LEADER) {
        return;
    }

    uint32_t cause = effects_cause_of(all, proc_set_of(all->leader), e->at.us);
    if (cause == 0) { /* the leader stepped down because it lost its majority */
        cause = effects_cause_of(all, all->state.members.voters, e->at.us);
    }

    struct effect *f = behind_change(all, cause, e->at.us);
    if (f != NULL) {
        timings_unsteady(&f->timings, e->at.us);
        timings_first(&f->timings, &f->timings.elect, e->at.us);
    }
    all->leader = e->proc;
}

static void take_active(struct effects *all, const struct event *e)
{
    const struct proc_id pg = proc_set_first(design_sides(all->state.topology, e->proc));
    const struct proc_id before = all->active[pg.v];
    all->active[pg.v] = e->proc;

    uint32_t cause = effects_cause_at_pg(all, before, e->at.us);
    if (cause == 0) { /* a side also needs a controller */
        cause = effects_cause_of(all, UINT64_MAX, e->at.us);
    }

    struct effect *f = behind_change(all, cause, e->at.us);
    if (f != NULL) {
        timings_unsteady(&f->timings, e->at.us);
        if (!proc_id_eq(before, e->proc)) {
            timings_first(&f->timings, &f->timings.pg_active, e->at.us);
        }
    }
}

static void count_loss(struct effects *all, struct device_id id, uint32_t cause, bool in_call)
{
    struct effects_device *d = &all->by_device[id.v];
    if (in_call && all->faults_n > 0 && !d->kept_call &&
        (d->own.worked || d->own.blame != EFFECTS_STALL)) {
        d->kept_call = true;
        d->sip_kept = d->sip_call;
        all->kept_calls++;
    }

    d->went_home = false;
    if (d->waits) {
        return;
    }

    d->lost_by = cause;
    struct effect *f = effects_cause_effect(all, cause);
    if (f != NULL && effects_cause_count(all, f, id, in_call ? EFFECTS_KEPT : EFFECTS_MOVED)) {
        d->waits = !in_call;
        f->timings.idle += !in_call;
        f->timings.kept_in_call += in_call;
    }
}

static void take_loss(struct effects *all, struct effects_device *d, const struct event *e)
{
    uint32_t cause = take_detection(all, e->peer, e);

    /* A device may notice long after the fault that put it out of service. */
    if (!d->own.worked && d->own.cause != 0) {
        cause = d->own.cause;
    }
    count_loss(all, e->device, cause, event_device_lost_in_call(e));
}

static void take_registration(struct effects *all, struct effects_device *d, struct proc_id node,
                              int64_t at_us)
{
    d->node = node;
    if (!d->waits) {
        return;
    }
    d->waits = false;

    struct effect *f = effects_cause_effect(all, d->lost_by);
    f->rehomed = grown(f->rehomed, f->timings.moved, sizeof *f->rehomed);
    f->rehomed[f->timings.moved++] = max(at_us - f->fault.from_us, f->timings.last_rehome);
    timings_rehomed(&f->timings, f->rehomed);
    timings_unsteady(&f->timings, at_us);
}

/* A SIP device logs neither a loss nor a registration, so both are read from the state. */
static void follow_sip(struct effects *all, struct device_id id, int64_t at_us)
{
    const struct site_device *now = &all->state.devices[id.v];
    struct effects_device *d = &all->by_device[id.v];

    if (d->sip_served && !proc_id_eq(now->node, d->node)) {
        const bool forced = !site_procs_serves(&all->state, d->node);
        if (forced && d->own.counts) {
            count_loss(all, id, d->own.cause, d->sip_talked && call_id_some(d->sip_call));
        }
        d->went_home = !forced;
    }

    d->sip_served = proc_id_some(now->node);
    d->sip_talked = now->talks;
    if (d->sip_served) {
        take_registration(all, d, now->node, at_us);
    }
}

/* A call with an open consultation may be dropped with a node. A SIP phone of that node logs
 * nothing, so only the end of the other party's leg shows it. */
static void take_call_end(struct effects *all, const struct event *e)
{
    if (e->reason != REASON_DROPPED_IN_SETUP || e->value == 0 || !call_id_some(e->call) ||
        all->state.topology->sip_n == 0) {
        return;
    }

    for (uint32_t v = 1; v <= all->state.devices_n; v++) {
        struct effects_device *d = &all->by_device[v];
        if (call_id_eq(d->sip_call, e->call)) {
            d->sip_call = (struct call_id){0};
        }
        if (d->kept_call && call_id_eq(d->sip_kept, e->call)) {
            d->kept_call = false;
            all->kept_calls--;
        }
    }
}

static void take_stage(struct effects *all, const struct event *e)
{
    struct effects_device *d = &all->by_device[e->device.v];
    if (node_deaths_is_echo(&all->deaths, e)) {
        return;
    }

    switch ((int)e->kind) {
    case EVENT_LINK_DOWN:
    case EVENT_PROVIDER_DOWN:
    case EVENT_NODE_DOWN:
        (void)take_detection(all, e->peer, e);
        break;
    case EVENT_LEASE_LOST:
        (void)take_detection(all, all->leader, e);
        break;
    case EVENT_RAFT_STATE:
        take_raft_state(all, e);
        break;
    case EVENT_PG_ACTIVE:
        take_active(all, e);
        break;
    case EVENT_DEVICE_LOST:
        take_loss(all, d, e);
        break;
    case EVENT_CALL_STATE:
        if (all->state.devices[e->device.v].sip) {
            d->sip_call = e->call;
        }
        break;
    case EVENT_CALL_END:
        take_call_end(all, e);
        break;
    case EVENT_REGISTERED:
        take_registration(all, d, e->peer, e->at.us);
        break;
    case EVENT_FALLBACK:
    case EVENT_FALLBACK_ENDED:
        d->went_home = e->kind == EVENT_FALLBACK;
        break;
    case EVENT_AGENT_STATE:
        /* The login is under the phone's present epoch, so no logout is due for an earlier move. */
        if (e->epoch >= all->state.devices[e->device.v].epoch &&
            !all->state.devices[e->device.v].leaves &&
            event_agent_state_state(e) != AGENT_STATE_LOGGED_OFF) {
            d->went_home = false;
        }
        break;
    default:
        break;
    }
}

void effects_take(struct effects *all, const struct event *e)
{
    site_state_take(&all->state, e);
    if (e->device.v > all->state.devices_n) {
        return;
    }

    if (all->state.last_fault.number != 0) {
        take_fault(all, e->at.us);
    }
    if (topology_proc_of(all->state.topology, e->proc) != NULL) {
        take_membership(all, e);
        take_stage(all, e);
        effects_records_take(all, e);
    }
    effects_outages_take(all, e);
    effects_callers_take(all, e);
    effects_due_take(all, e->at.us);

    for (uint32_t i = 0; i < all->state.changed_n; i++) {
        if (all->state.devices[all->state.changed[i].v].sip) {
            follow_sip(all, all->state.changed[i], e->at.us);
        }
    }
}

/* -- The end. -- */

static void mark_unsteady(struct effects *all, uint32_t cause)
{
    if (cause != 0) {
        all->at[cause - 1].timings.steady = TIMINGS_NONE;
    }
}

/* The pair has no control at the end. Its last fault may not be the one that took that away. */
static void mark_by_agents(struct effects *all, struct proc_id pg)
{
    for (uint32_t v = 1; v <= all->state.devices_n; v++) {
        const struct site_device *d = &all->state.devices[v];
        const struct effects_user *agent = &all->by_device[v].agent;
        const bool idle = !d->talks && !agent->after_call && !all->by_device[v].logged_out;
        if (d->agent.pg == pg.v && idle && agent->counts && agent->blame == EFFECTS_FAULT) {
            mark_unsteady(all, agent->cause);
        }
    }
}

/* The faults after which a device, the leader or a PG pair never came back. */
static void mark_never_steady(struct effects *all, int64_t end_us)
{
    const struct site_state *s = &all->state;

    for (uint32_t i = 0; i < all->n; i++) {
        if (all->at[i].timings.lost > 0) {
            mark_unsteady(all, i + 1);
        }
    }

    if (proc_id_some(all->leader) && s->procs[all->leader.v].status <= SITE_HUNG) {
        mark_unsteady(all, effects_cause_of(all, proc_set_of(all->leader), end_us));
    }

    PROC_SET_EACH (pg, design_kind(s->topology, PROC_PG)) {
        if (proc_id_some(all->active[pg.v]) && (design_sides(s->topology, pg) & s->control) == 0) {
            mark_unsteady(all, effects_cause_at_pg(all, all->active[pg.v], end_us));
            mark_by_agents(all, pg);
        }
    }
}

static int ordered_first(const void *a, const void *b)
{
    const struct effect *one = a;
    const struct effect *other = b;
    if (one->stall != other->stall) {
        return one->stall ? 1 : -1;
    }

    const struct site_fault *x = &one->fault;
    const struct site_fault *y = &other->fault;
    if (x->outside != y->outside) {
        return x->outside ? 1 : -1;
    }
    if (x->from_us != y->from_us) {
        return compare(x->from_us, y->from_us);
    }
    return compare(x->number, y->number);
}

void effects_finish(struct effects *all, int64_t end_us)
{
    effects_due_finish(all, end_us);
    effects_outages_finish(all, end_us);
    effects_callers_finish(all, end_us);
    mark_never_steady(all, end_us);

    if (all->n > 1) {
        qsort(all->at, all->n, sizeof *all->at, ordered_first);
    }
    while (all->ordered_n < all->n && !all->at[all->ordered_n].fault.outside) {
        all->ordered_n++;
    }
}

/* -- The timings of a run. -- */

static void set_outages(const struct effects *all, struct timings *t)
{
    const struct effects_account *any = &all->by[EFFECTS_ANY];
    t->phones_out = any->devices.longest_us;
    t->agents_out = any->agents.longest_us;
    t->callers_out = any->callers.longest_us;

    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    t->phones_cost = cost->devices.longest_us;
    t->agents_cost = cost->agents.longest_us;
    t->callers_cost = cost->callers.longest_us;
}

/* The fault under test, as in history_fault_index. */
static const struct effect *first_effect(const struct effects *all)
{
    for (const struct effect *f = all->at; f < all->at + all->ordered_n; f++) {
        if (site_faults_harms(&f->fault) != 0) {
            return f;
        }
    }
    return all->at;
}

struct timings effects_from_first(const struct effects *all)
{
    if (all->n == 0) {
        return timings_none();
    }

    const struct effect *first = first_effect(all);
    struct timings t = first->timings;
    if (t.steady != TIMINGS_NONE) {
        t.steady = max(t.steady, t.detect);
    }
    for (const struct effect *f = first + 1; f < all->at + all->n; f++) {
        if (f->fault.from_us >= t.fault_at && !f->stall) {
            timings_add_later(&t, &f->timings);
            t.lost += f->timings.lost;
        }
    }

    set_outages(all, &t);
    return t;
}

struct timings effects_worst(const struct effects *all)
{
    if (all->n == 0) {
        return timings_none();
    }

    struct timings t = timings_begin(all->at[0].fault.from_us);
    for (uint32_t i = 0; i < max(all->ordered_n, 1u); i++) {
        timings_add_worst(&t, &all->at[i].timings);
    }

    set_outages(all, &t);
    return t;
}
