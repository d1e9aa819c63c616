#include "cluster/check/effects.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum err effects_init(struct effects *all, const struct topology *topology)
{
    *all = (struct effects){.topology = topology,
                            .devices = calloc(DEVICES_MAX + 1, sizeof all->devices[0])};
    return all->devices != NULL ? ERR_OK : ERR_MEMORY;
}

void effects_deinit(struct effects *all)
{
    for (uint32_t i = 0; i < all->n; i++) {
        free(all->at[i].rehomed);
    }
    free(all->at);
    free(all->devices);
    *all = (struct effects){.at = NULL};
}

/* Room for one more after `n`, in steps that double; NULL: there is none, and `items` stay. */
static void *grown(void *items, size_t n, size_t size)
{
    return (n & (n - 1)) != 0 ? items : realloc(items, (n == 0 ? 1 : 2 * n) * size);
}

static uint64_t bit(struct proc_id proc)
{
    return proc_id_some(proc) && proc.v <= PROCS_MAX ? UINT64_C(1) << proc.v : 0;
}

uint64_t effects_core(uint64_t first, uint64_t second)
{
    uint64_t a = first, b = second;
    for (; a != 0 && b != 0; b &= b - 1) {
        a &= a - 1;
    }
    return a == 0 || second == 0 ? first : second;
}

/* -- Causes. -- */

/* Who was silent is given up a while later. */
static bool is_felt(const struct effects *all, const struct effect *f, int64_t at)
{
    return at - 2 * all->topology->timers.phone_keepalive.us <= f->until;
}

bool effects_is_over(const struct effects *all, const struct effect *one, int64_t now)
{
    return !is_felt(all, one, now) && one->timings.moved == one->timings.idle;
}

/* How likely it is that `f` is why one of `lost` is: it is about him, and has not only him on its
 * other side; it is still there; it is of a kind that always hurts, or was seen to. */
static int likelihood(const struct effect *f, uint64_t lost, int64_t at)
{
    const bool about = (effects_core(f->parts[0], f->parts[1]) & lost) != 0;
    const bool hurts =
        fault_row(f->kind)->notice != FAULT_NOTICE_DELAY || f->timings.detect != TIMINGS_NONE;
    return 4 * about + 2 * (at <= f->until) + hurts;
}

/* No timer runs on the wall clock, so nobody is lost by a wrong one. */
static struct effect *cause_of(const struct effects *all, uint64_t lost, int64_t at)
{
    struct effect *best = NULL;
    for (uint32_t i = all->over; i < all->n; i++) {
        struct effect *f = &all->at[i];
        if (f->kind != FAULT_CLOCK && f->timings.fault_at <= at && is_felt(all, f, at) &&
            ((f->parts[0] | f->parts[1]) & lost) != 0 &&
            (best == NULL || likelihood(f, lost, at) >= likelihood(best, lost, at))) {
            best = f;
        }
    }
    return best;
}

/* A side needs its CTI Manager. */
static struct effect *cause_at_pg(const struct effects *all, struct proc_id side, int64_t at)
{
    const struct topology_proc *p = topology_proc_of(all->topology, side);
    return p != NULL ? cause_of(all, bit(side) | bit(p->ctimanager_node), at) : NULL;
}

/* Of a record whose phone kept its server: the fault by which the PG switched, or is switching. */
static struct effect *cause_of_cut(const struct effects *all, const struct event *e)
{
    struct effect *f =
        cause_at_pg(all, all->active[timings_pair(all->topology, e->proc)], e->at.us);
    for (uint32_t i = all->over; i < all->n && f == NULL; i++) {
        f = all->at[i].timings.pg_active != TIMINGS_NONE && is_felt(all, &all->at[i], e->at.us)
                ? &all->at[i]
                : f;
    }
    return f;
}

/* -- Consequences. -- */

static void earliest(int64_t *time, const struct effect *f, const struct event *e)
{
    int64_t since = e->at.us - f->timings.fault_at;
    *time = *time == TIMINGS_NONE || since < *time ? since : *time;
}

static void latest(int64_t *time, int64_t since)
{
    *time = since > *time ? since : *time;
}

/* Everybody in a part is told of it, at one moment. */
static enum err on_fault(struct effects *all, const struct event *e)
{
    struct effect *f = all->n > 0 ? &all->at[all->n - 1] : NULL;
    if (f == NULL || f->timings.fault_at != e->at.us || f->kind != event_fault(e)) {
        struct effect *more = grown(all->at, all->n, sizeof *more);
        if (more == NULL) {
            return ERR_MEMORY;
        }
        all->at = more;
        f = &more[all->n++];
        *f = (struct effect){
            .kind = event_fault(e), .until = HISTORY_FOREVER, .timings = timings_none()};
        f->timings.fault_at = e->at.us;
        f->timings.steady = 0;
        memcpy(f->what, e->text, sizeof f->what);
    }
    f->parts[e->value == FAULT_TOLD_OTHER] |= bit(e->peer);
    while (all->over < all->n && !is_felt(all, &all->at[all->over], e->at.us)) {
        all->over++;
    }
    return ERR_OK;
}

/* Of all who are told of its end, the first in the part that it is about counts. */
static void on_heal(struct effects *all, const struct event *e)
{
    for (uint32_t i = all->over; i < all->n; i++) {
        struct effect *f = &all->at[i];
        uint64_t core = effects_core(f->parts[0], f->parts[1]);
        if (f->until == HISTORY_FOREVER && strcmp(f->what, e->text) == 0 &&
            core == f->parts[e->value == FAULT_TOLD_OTHER] &&
            (core & (~core + 1)) == bit(e->peer)) {
            f->until = e->at.us;
            return;
        }
    }
}

/* Who is cut off himself loses everybody. */
static struct effect *on_notice(struct effects *all, struct proc_id lost, const struct event *e)
{
    struct effect *f = bit(lost) != 0 ? cause_of(all, bit(lost) | bit(e->proc), e->at.us) : NULL;
    if (f != NULL) {
        earliest(&f->timings.detect, f, e);
    }
    return f;
}

static void on_leader(struct effects *all, const struct event *e)
{
    struct effect *f = cause_of(all, bit(all->leader), e->at.us);
    if (f != NULL) {
        earliest(&f->timings.elect, f, e);
        latest(&f->timings.steady, e->at.us - f->timings.fault_at);
    }
    all->leader = e->proc;
}

static void on_active(struct effects *all, const struct event *e)
{
    struct proc_id *side = &all->active[timings_pair(all->topology, e->proc)];
    struct effect *f = cause_at_pg(all, *side, e->at.us);
    f = f != NULL ? f : cause_of(all, UINT64_MAX, e->at.us); /* it needs a controller, too */
    if (f != NULL && !proc_id_eq(*side, e->proc)) {
        earliest(&f->timings.pg_active, f, e);
    }
    if (f != NULL) {
        latest(&f->timings.steady, e->at.us - f->timings.fault_at);
    }
    *side = e->proc;
}

/* They come in the order of time. */
static enum err on_rehomed(struct effect *f, const struct event *e)
{
    struct timings *t = &f->timings;
    int64_t *times = grown(f->rehomed, t->moved, sizeof *times);
    if (times == NULL) {
        return ERR_MEMORY;
    }
    f->rehomed = times;
    times[t->moved++] = e->at.us - t->fault_at;
    timings_rehomed(t, times);
    latest(&t->steady, t->last_rehome);
    return ERR_OK;
}

/* The registry may give a phone up, and the PG its agent, before the phone notices anything. */
static void on_loss(struct effects *all, const struct effects_device *d, const struct event *e)
{
    struct effect *f = d->by != 0 && is_felt(all, &all->at[d->by - 1], e->at.us)
                           ? &all->at[d->by - 1]
                           : cause_of(all, bit(d->node), e->at.us);
    if (e->kind == EVENT_TCD_WRITTEN && (f == NULL || f->timings.detect == TIMINGS_NONE)) {
        struct effect *at_pg = cause_of_cut(all, e);
        f = at_pg != NULL ? at_pg : f;
    }
    if (f != NULL) {
        f->agents_out += e->kind == EVENT_AGENT_LOGOUT && e->value2 == LOGOUT_PHONE_LOST;
        f->records_cut += e->kind == EVENT_TCD_WRITTEN && strcmp(e->text, "partial") == 0;
    }
}

static enum err on_device(struct effects *all, const struct event *e)
{
    struct effects_device *d = &all->devices[e->device.v <= DEVICES_MAX ? e->device.v : 0];
    struct effect *f = d->by != 0 ? &all->at[d->by - 1] : NULL;
    if (e->kind == EVENT_DEVICE_LOST) {
        f = on_notice(all, e->peer, e);
        d->by = f != NULL ? (uint32_t)(f - all->at) + 1 : 0;
        d->waits = f != NULL && e->value == 0;
        if (f != NULL) {
            f->timings.idle += d->waits;
            f->timings.kept_in_call += !d->waits;
        }
    } else if (e->kind == EVENT_REGISTERED) {
        bool waited = d->waits;
        d->waits = false;
        d->node = e->peer;
        return waited && f != NULL ? on_rehomed(f, e) : ERR_OK;
    } else if (e->kind == EVENT_FALLBACK) {
        d->home_at = e->at.us;
    } else if (d->home_at == 0 ||
               e->at.us - d->home_at > all->topology->timers.phone_keepalive.us) {
        on_loss(all, d, e);
    }
    return ERR_OK;
}

enum err effects_take(struct effects *all, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_FAULT:
        return e->value != HISTORY_OUTSIDE ? on_fault(all, e) : ERR_OK;
    case EVENT_HEAL:
        if (e->value != HISTORY_OUTSIDE) {
            on_heal(all, e);
        }
        break;
    case EVENT_LINK_DOWN:
    case EVENT_PROVIDER_DOWN:
    case EVENT_NODE_DOWN:
        (void)on_notice(all, e->peer, e);
        break;
    case EVENT_RAFT_STATE:
        (void)on_notice(all, e->value == RAFT_STATE_CANDIDATE ? all->leader : (struct proc_id){0},
                        e);
        break;
    case EVENT_RAFT_SERVING:
        on_leader(all, e);
        break;
    case EVENT_PG_ACTIVE:
        on_active(all, e);
        break;
    case EVENT_DEVICE_LOST:
    case EVENT_REGISTERED:
    case EVENT_FALLBACK:
    case EVENT_AGENT_LOGOUT:
    case EVENT_TCD_WRITTEN:
        return on_device(all, e);
    default:
        break;
    }
    return ERR_OK;
}

enum err effects_find(const struct history *h, struct effects *ret)
{
    enum err err = effects_init(ret, h->topology);
    for (size_t i = 0; i < h->events_n && err == ERR_OK; i++) {
        const struct event *e = &h->events[i];
        err = e->kind != EVENT_FAULT || e->at.us >= h->rehearsed_us ? effects_take(ret, e) : ERR_OK;
    }
    for (uint32_t i = 0; i < ret->n; i++) {
        struct timings *t = &ret->at[i].timings;
        t->lost = t->idle - t->moved;
        t->steady = t->lost > 0 ? TIMINGS_NONE : t->steady;
    }
    return err;
}

void effects_worst(const struct effects *all, struct timings *timings)
{
#define FORGET(field, key) timings->field = TIMINGS_NONE;
#define WORST(field, key)  latest(&timings->field, one->field);
    TIMINGS_MAP(FORGET)
    timings->routed = TIMINGS_NONE;
    timings->idle = timings->moved = timings->lost = timings->kept_in_call = 0;
    for (uint32_t i = 0; i < all->n; i++) {
        const struct timings *one = &all->at[i].timings;
        TIMINGS_MAP(WORST)
        timings->idle += one->idle;
        timings->moved += one->moved;
        timings->lost += one->lost;
        timings->kept_in_call += one->kept_in_call;
    }
    timings->steady = timings->lost > 0 ? TIMINGS_NONE : timings->steady;
}

/* -- Words. -- */

const char *effects_whom(const struct topology *t, const uint64_t parts[2],
                         char ret[EFFECTS_WHOM_LEN])
{
    bool everybody = parts[1] != 0; /* a simulation has no recorder */
    int n = 0;
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        everybody = everybody && (((parts[0] | parts[1]) >> v & 1) != 0 ||
                                  t->procs[v - 1].kind == PROC_RECORDER);
    }
    ret[0] = '\0';
    for (int i = 0; i < 2; i++) {
        const char *before = i == 0 ? "" : " / ";
        bool rest = everybody && parts[i] != effects_core(parts[0], parts[1]);
        for (uint16_t v = 1; v <= t->procs_n && !(rest && before[0] == ','); v++) {
            if ((parts[i] >> v & 1) != 0) {
                n += snprintf(ret + n, EFFECTS_WHOM_LEN - (size_t)n, "%s%s", before,
                              rest ? "rest" : t->procs[v - 1].name);
                before = ",";
            }
        }
    }
    return ret;
}
