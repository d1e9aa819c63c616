#include "cluster/control/impact/figures.h"

#include "cluster/check/ledger.h"
#include "cluster/control/impact/call_outcomes.h"
#include "cluster/control/terminal/memory.h"
#include "node/base/members.h"

#define READS_PER_KEEPALIVE 300 /* how finely times are told: 0.1 s in srnd */

#define KEY(name, key) [FIGURE_##name] = #key,
static const char *const keys[] = {FIGURES_MAP(KEY)};

const char *figures_key(enum figure figure)
{
    return keys[figure];
}

bool figures_is_time(enum figure figure)
{
    return strstr(keys[figure], "_ms") != NULL;
}

enum figure figures_like(enum figure of_phones, enum gauge_kind kind)
{
    return (enum figure)(of_phones + kind * FIGURE_GATEWAYS_HIT);
}

/* One phone, gateway, agent or number in one part of the run. */
struct item {
    int64_t free_us; /* the end of the call that it had at the loss: its time counts from then */
    int64_t out_us;
    bool hit;
};

/* The history is read once more, part by part. */
struct reading {
    const struct history *h;
    struct gauge gauge;
    size_t next; /* event */
    int64_t usual_gap_us, longest_gap_us;
    uint32_t pairs; /* that had an active side before the loss */
    /* Of the part. */
    int64_t from_us;
    struct item *items[GAUGE_KINDS];
    bool *logged_out; /* by device */
    uint32_t logouts;
    bool closed; /* no number worked at some time since a customer last got through */
    int64_t gap_us, uncontrolled_us, broken_us, away_us;
    int64_t paused_until_us; /* the end of the last routing pause; 0: there was none */
    bool was_whole;
    struct figures_course course;
};

static void raise_to(int64_t *most, int64_t value)
{
    *most = value > *most ? value : *most;
}

static size_t point_at(const struct reading *r, int64_t at_us)
{
    return (size_t)((at_us - r->from_us) * FIGURES_POINTS / (r->course.length_us + 1));
}

/* Fewer agents, numbers or gateways take fewer calls. */
static int64_t usual_gap_us(const struct reading *r)
{
    const struct gauge *g = &r->gauge;
    int64_t us = r->usual_gap_us * (1 + g->out[GAUGE_NUMBERS]);
    for (int kind = GAUGE_GATEWAYS; kind <= GAUGE_AGENTS; kind++) {
        us = g->out[kind] < g->total[kind] ? us * g->total[kind] / (g->total[kind] - g->out[kind])
                                           : us;
    }
    return us;
}

/* A pause between two customers counts if the site was closed in it, or if traffic cannot explain
 * it. */
static bool note_gap(struct reading *r, int64_t from_us, int64_t until_us)
{
    raise_to(&from_us, r->from_us);
    const bool counts = until_us > from_us && (r->closed || until_us - from_us > usual_gap_us(r));
    if (counts) {
        r->gap_us += until_us - from_us;
        r->paused_until_us = until_us;
        raise_to(&r->longest_gap_us, until_us - from_us);
        memset(&r->course.works[GAUGE_NUMBERS][point_at(r, from_us)], 0,
               point_at(r, until_us) - point_at(r, from_us) + 1);
    }
    r->closed = false;
    return counts;
}

static void take_until(struct reading *r, int64_t until_us)
{
    for (; r->next < r->h->events_n && r->h->events[r->next].at.us <= until_us; r->next++) {
        const struct event *e = &r->h->events[r->next];
        const int64_t reached_us = r->gauge.reached_us;
        const bool was_in = r->gauge.devices[e->device.v].logged_in;
        gauge_take(&r->gauge, e);
        if (r->gauge.reached_us != reached_us) {
            (void)note_gap(r, reached_us, e->at.us);
        }
        if (was_in && !r->gauge.devices[e->device.v].logged_in && !r->logged_out[e->device.v]) {
            r->logged_out[e->device.v] = true;
            r->logouts++;
        }
    }
}

static uint8_t percent(uint32_t part, uint32_t whole)
{
    return (uint8_t)(whole > 0 ? 100 * part / whole : 100);
}

/* What the gauge read last was so from..until. */
static void note_span(struct reading *r, int64_t from_us, int64_t until_us, bool whole)
{
    const struct gauge *g = &r->gauge;
    for (int kind = 0; kind < GAUGE_KINDS; kind++) {
        const uint8_t works = percent(g->total[kind] - g->out[kind], g->total[kind]);
        for (uint32_t i = 0; i < g->total[kind] && g->out[kind] > 0; i++) {
            struct item *it = &r->items[kind][i];
            const int64_t since_us = it->free_us > from_us ? it->free_us : from_us;
            it->hit = it->hit || !g->works[kind][i];
            it->out_us += !g->works[kind][i] && until_us > since_us ? until_us - since_us : 0;
        }
        for (size_t i = point_at(r, from_us); i <= point_at(r, until_us); i++) {
            uint8_t *least = &r->course.works[kind][i];
            *least = works < *least ? works : *least;
            r->course.away[i] = percent(g->away, g->total[GAUGE_PHONES] + g->total[GAUGE_GATEWAYS]);
        }
    }
    r->was_whole = r->was_whole || whole;
    r->broken_us = r->was_whole ? r->broken_us : until_us - r->from_us;
    r->away_us = g->away > 0 ? until_us - r->from_us : r->away_us;
    r->uncontrolled_us += members_count(g->control) < r->pairs ? until_us - from_us : 0;
}

static void begin_part(struct reading *r, int64_t from_us, int64_t until_us)
{
    const struct gauge *g = &r->gauge;
    r->from_us = from_us;
    r->logouts = 0;
    r->paused_until_us = 0;
    r->closed = r->was_whole = false;
    r->gap_us = r->uncontrolled_us = r->broken_us = r->away_us = 0;
    r->course.length_us = until_us - from_us;
    memset(r->course.works, 100, sizeof r->course.works);
    memset(r->logged_out, 0, r->h->devices_n + 1);
    for (enum gauge_kind kind = 0; kind < GAUGE_KINDS; kind++) {
        const bool talks = g->loss != NULL && (kind == GAUGE_PHONES || kind == GAUGE_AGENTS);
        for (uint32_t i = 0; i < g->total[kind]; i++) {
            r->items[kind][i] = (struct item){
                .free_us = talks ? history_busy_until(r->h, gauge_device(g, kind, i), from_us) : 0};
        }
    }
}

static void read_part(struct reading *r, int64_t from_us, int64_t until_us)
{
    struct gauge *g = &r->gauge;
    const int64_t step_us = g->topology->timers.phone_keepalive.us / READS_PER_KEEPALIVE;
    begin_part(r, from_us, until_us);
    for (int64_t at_us = from_us; at_us < until_us;) {
        const int64_t read_us = at_us;
        const bool whole = gauge_read(g);
        while (!g->stale && at_us < until_us) {
            r->closed = r->closed || g->out[GAUGE_NUMBERS] == g->total[GAUGE_NUMBERS];
            at_us = at_us + step_us < until_us ? at_us + step_us : until_us;
            take_until(r, at_us);
        }
        note_span(r, read_us, at_us, whole);
    }
    (void)gauge_read(g);
}

static int64_t ms_of(int64_t us, bool ended)
{
    return ended ? us / 1000 : FIGURES_NEVER;
}

/* With the pause that is open at the end of the part. A site that runs on a remnant is slow, and
 * not closed: somebody got through since the last change. */
static int64_t routing_gap(struct reading *r)
{
    const struct gauge *g = &r->gauge;
    if (g->total[GAUGE_NUMBERS] == 0) {
        return 0;
    }
    const bool flows =
        g->out[GAUGE_NUMBERS] < g->total[GAUGE_NUMBERS] && g->reached_us > g->changed_us;
    const bool stopped = !flows && note_gap(r, g->reached_us, r->from_us + r->course.length_us);
    return ms_of(r->gap_us, !stopped);
}

static int by_time(const void *a, const void *b)
{
    const struct item *x = a, *y = b;
    return (x->out_us > y->out_us) - (x->out_us < y->out_us);
}

/* The five figures of a kind, in the places of those of phones. */
static void sum_up(struct reading *r, enum gauge_kind kind, int64_t *ret)
{
    struct item *items = r->items[kind];
    size_t n = 0;
    for (uint32_t i = 0; i < r->gauge.total[kind]; i++) {
        if (items[i].hit && r->gauge.works[kind][i]) {
            items[n++] = items[i];
        }
    }
    qsort(items, n, sizeof items[0], by_time);
    ret[FIGURE_PHONES_STRANDED] = r->gauge.out[kind];
    ret[FIGURE_PHONES_HIT] = (int64_t)n + r->gauge.out[kind];
    ret[FIGURE_PHONES_P50] = n > 0 ? items[(n - 1) / 2].out_us / 1000 : 0;
    ret[FIGURE_PHONES_P99] = n > 0 ? items[(n * 99 - 1) / 100].out_us / 1000 : 0;
    ret[FIGURE_PHONES_MAX] = n > 0 ? items[n - 1].out_us / 1000 : 0;
}

static void read_loss(struct reading *r, const struct play *p, const struct loss *loss,
                      struct figures *ret)
{
    struct gauge *g = &r->gauge;
    const uint64_t control = g->control;
    r->pairs = members_count(control);
    gauge_lose(g, loss, p->lost_us);
    read_part(r, p->lost_us, p->back_us);
    for (struct device_id id = {1}; id.v <= g->total[GAUGE_PHONES]; id.v++) {
        const struct proc_id node = g->devices[id.v].node;
        struct device_info info;
        if (g->works[GAUGE_PHONES][id.v - 1] && topology_device_place(g->topology, id, &info)) {
            const bool moved = !proc_id_eq(node, history_server(r->h, id, p->lost_us));
            ret->carried[node.v]++;
            ret->arrived[node.v] += moved;
            ret->groups[node.v] |= (uint32_t)moved << info.group;
        }
    }
    for (enum gauge_kind kind = 0; kind < GAUGE_KINDS; kind++) {
        sum_up(r, kind, &ret->of[figures_like(FIGURE_PHONES_HIT, kind)]);
    }
    ret->of[FIGURE_ROUTING_GAP] = routing_gap(r);
    ret->of[FIGURE_CONTROL_GAP] = ms_of(r->uncontrolled_us, members_count(g->control) >= r->pairs);
    ret->of[FIGURE_LOGGED_OUT] = r->logouts;
    ret->took_over = g->control & ~control;
    ret->disabled = g->disabled & ~loss_takes(loss, SERVICE_NONE);
    const uint64_t serving = design_kind(g->topology, PROC_ICM) & ~g->disabled;
    const uint64_t inside = serving & loss_takes(loss, SERVICE_NONE);
    ret->split_brain = loss->kind == LOSS_WAN && inside != 0 && inside != serving;
    ret->lost = r->course;
}

static void read_return(struct reading *r, const struct play *p, struct figures *ret)
{
    struct gauge *g = &r->gauge;
    int64_t agents[FIGURE_GATEWAYS_HIT];
    /* Agents who all came back at once are all busy at once. */
    r->usual_gap_us += ret->of[FIGURE_AGENTS_HIT] > 0 ? play_call_us(g->topology) : 0;
    gauge_lose(g, NULL, p->back_us);
    read_part(r, p->back_us, p->end_us);
    sum_up(r, GAUGE_AGENTS, agents);
    ret->of[FIGURE_BACK_WORKS] = ms_of(r->broken_us, gauge_read(g));
    ret->of[FIGURE_BACK_HOME] = ms_of(r->away_us, g->away == 0);
    ret->of[FIGURE_BACK_ROUTING_GAP] = routing_gap(r);
    ret->of[FIGURE_BACK_LOGGED_OUT] = r->logouts;
    ret->of[FIGURE_BACK_AGENTS_MAX] = agents[FIGURE_PHONES_MAX];
    ret->of[FIGURE_LEFT_AWAY] = g->away;
    ret->of[FIGURE_LEFT_AGENTS] = g->out[GAUGE_AGENTS];
    ret->stays_active = g->control & ret->took_over;
    ret->back = r->course;
}

/* Those of the start, when no PG side was active yet, are not the loss's; those of the end are not
 * due yet. */
static void count_records(const struct history *h, const struct play *p, int64_t *ret)
{
    const int64_t due_us = play_record_us(h->topology);
    struct ledger ledger;
    memory_need(ledger_make(h, &ledger) == ERR_OK);
    for (size_t i = 0; i < ledger.entries_n; i++) {
        const struct ledger_entry *e = &ledger.entries[i];
        const int64_t ended_us = e->leg != UINT32_MAX ? h->legs[e->leg].end_us : INT64_MIN;
        if (ended_us >= p->lost_us - due_us && ended_us >= p->warm_us &&
            ended_us <= p->end_us - due_us) {
            ret[FIGURE_RECORDS_CUT] += e->found == LEDGER_TRUNCATED;
            ret[FIGURE_RECORDS_DOUBLED] += e->found == LEDGER_SPLIT || e->found == LEDGER_DUPLICATE;
            ret[FIGURE_RECORDS_MISSING] += e->found == LEDGER_UNSEEN || e->found == LEDGER_LOST;
        }
    }
    ledger_free(&ledger);
}

void figures_find(const struct history *h, const struct play *p, const struct loss *loss,
                  struct figures *ret)
{
    struct reading r = {.h = h, .logged_out = memory_new(h->devices_n + 1, sizeof(bool))};
    *ret = (struct figures){.restless = p->restless};
    gauge_init(&r.gauge, h->topology);
    for (int kind = 0; kind < GAUGE_KINDS; kind++) {
        r.items[kind] = memory_new(r.gauge.total[kind] + 1, sizeof(struct item));
    }
    begin_part(&r, p->warm_us, p->lost_us);
    take_until(&r, p->lost_us - 1);
    (void)gauge_read(&r.gauge);
    r.usual_gap_us = play_usual_gap_us(h->topology);
    raise_to(&r.usual_gap_us, 2 * r.longest_gap_us);
    read_loss(&r, p, loss, ret);
    if (ret->of[FIGURE_ROUTING_GAP] == FIGURES_NEVER) {
        r.paused_until_us = INT64_MAX;
    }
    call_outcomes_count(h, loss, p->lost_us, r.paused_until_us, ret->of);
    if (p->end_us > p->back_us) {
        read_return(&r, p, ret);
        count_records(h, p, ret->of);
    }
    for (int kind = 0; kind < GAUGE_KINDS; kind++) {
        free(r.items[kind]);
    }
    free(r.logged_out);
    gauge_deinit(&r.gauge);
}
