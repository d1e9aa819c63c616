#include "cluster/study/impact/loss_cost.h"

#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/figures/downtime.h"
#include "cluster/judge/figures/site_procs.h"
#include "cluster/judge/figures/site_service.h"
#include "cluster/study/impact/call_outcomes.h"
#include "cluster/study/impact/pauses.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"
#include "node/base/percentile.h"

#define UNROUTED_STEP_US 100000 /* counting unrouted gateways at every event would be too slow */

#define KEY(name, key) [FIGURE_##name] = #key,
static const char *const keys[] = {LOSS_COST_MAP(KEY)};

const char *loss_cost_key(enum figure figure)
{
    return keys[figure];
}

bool loss_cost_is_time(enum figure figure)
{
    return strstr(keys[figure], "_ms") != NULL;
}

int64_t loss_cost_felt(int64_t ms)
{
    return ms >= LOSS_COST_FELT_MS ? ms : 0;
}

enum figure loss_cost_like(enum figure of_phones, enum site_kind kind)
{
    return (enum figure)(of_phones + (unsigned)kind * FIGURE_GATEWAYS_HIT);
}

/* One phone, gateway, agent or dialled number in one part of the run. */
struct user {
    struct downtime downtime;
    int64_t out_us; /* all its outages together */
    bool hit;
    bool logged_in, logged_out; /* of an agent: now; at some time */
    bool failed_over;           /* of an agent: a logout at a PG switch was reported */
};

/* One part of the run: without what was lost, or after the repair. */
struct part {
    int64_t from_us;
    int64_t sampled_us; /* the end of the time that the next five and `timeline` cover */
    int64_t uncontrolled_us, unrouted_us, broken_us, away_us;
    bool was_whole;
    int64_t paused_us;
    struct routing_span pauses; /* from the first one to the end of the last; 0: there was none */
    uint32_t logouts;
    struct loss_cost_timeline timeline;
};

/* The history goes through the reducer once more, part by part. */
struct reading {
    const struct history *h;
    const struct loss *loss;
    size_t next; /* event */
    struct site_state site;
    struct pauses pauses;
    uint32_t unrouted; /* gateways */
    uint32_t avoided;  /* lost gateways, whose callers the carrier sends to the others */
    uint32_t pairs;    /* that had an active side before the loss */
    struct user *devices, *agents; /* both by device.v */
    struct part part;
};

static struct user *user_of(const struct reading *r, enum site_kind kind, struct device_id id)
{
    return kind == SITE_AGENTS ? &r->agents[id.v] : &r->devices[id.v];
}

static size_t point_at(const struct part *part, int64_t at_us)
{
    return (size_t)((at_us - part->from_us) * LOSS_COST_POINTS / (part->timeline.length_us + 1));
}

static uint8_t percent(uint32_t part, uint32_t whole)
{
    return (uint8_t)(whole > 0 ? 100 * part / whole : 100);
}

/* The share that is in service. A call to a number needs a gateway that reaches it, too. */
static uint8_t share_of(const struct reading *r, enum site_kind kind)
{
    const struct site_state *s = &r->site;
    const uint8_t works = percent(s->count[kind] - site_service_down(s, kind), s->count[kind]);
    if (kind != SITE_NUMBERS) {
        return works;
    }

    const uint32_t tried = s->count[SITE_GATEWAYS] - min(r->avoided, s->out[SITE_GATEWAYS]);
    const uint32_t up = s->count[SITE_GATEWAYS] - s->out[SITE_GATEWAYS];
    return (uint8_t)(works * percent(up - min(up, r->unrouted), tried) / 100);
}

/* The present state has lasted until then. */
static void sample_until(struct reading *r, int64_t until_us)
{
    const struct site_state *s = &r->site;
    struct part *part = &r->part;
    if (until_us <= part->sampled_us) {
        return;
    }

    if (until_us / UNROUTED_STEP_US != part->sampled_us / UNROUTED_STEP_US) {
        r->unrouted = site_service_unrouted(s);
    }
    if (r->unrouted > 0) {
        part->unrouted_us += until_us - part->sampled_us;
    }

    for (size_t i = point_at(part, part->sampled_us); i <= point_at(part, until_us); i++) {
        for (int kind = 0; kind < SITE_KINDS; kind++) {
            const uint8_t works = share_of(r, (enum site_kind)kind);
            part->timeline.works[kind][i] = (uint8_t)min(part->timeline.works[kind][i], works);
        }
        part->timeline.away[i] = percent(s->away, s->count[SITE_PHONES] + s->count[SITE_GATEWAYS]);
    }

    part->was_whole = part->was_whole || site_service_is_whole(s);
    if (!part->was_whole) {
        part->broken_us = until_us - part->from_us;
    }
    if (s->away > 0) {
        part->away_us = until_us - part->from_us;
    }
    if (members_count(s->control) < r->pairs) {
        part->uncontrolled_us += until_us - part->sampled_us;
    }
    part->sampled_us = until_us;
}

static void add_pause(struct part *part, struct pauses_found found)
{
    if (found.some.until_us <= max(found.some.from_us, part->from_us)) {
        return;
    }
    if (part->pauses.until_us == 0) {
        part->pauses.from_us = max(found.some.from_us, part->from_us);
    }
    part->pauses.until_us = found.some.until_us;

    const struct routing_span pause = found.all;
    const int64_t from_us = max(pause.from_us, part->from_us);
    if (pause.until_us <= from_us) {
        return;
    }

    part->paused_us += pause.until_us - from_us;
    memset(&part->timeline.works[SITE_NUMBERS][point_at(part, from_us)], 0,
           point_at(part, pause.until_us) - point_at(part, from_us) + 1);
}

static void review_user(struct reading *r, enum site_kind kind, struct device_id id, int64_t at_us)
{
    const struct site_state *s = &r->site;
    struct user *user = user_of(r, kind, id);

    user->hit = user->hit || !site_service_works(s, kind, id);
    user->out_us += downtime_set(&user->downtime, site_service_is_missed(s, kind, id), at_us);

    const bool logged_in =
        kind == SITE_AGENTS && s->devices[id.v].agent.state != AGENT_STATE_LOGGED_OFF;
    if (user->logged_in && !logged_in && !user->logged_out) {
        user->logged_out = true;
        r->part.logouts++;
    }
    user->logged_in = logged_in;
}

static void review_device(struct reading *r, struct device_id id, int64_t at_us)
{
    review_user(r, r->site.devices[id.v].kind, id, at_us);
    if (site_service_is(&r->site, SITE_AGENTS, id)) {
        review_user(r, SITE_AGENTS, id, at_us);
    }
}

static void note_failover(struct reading *r, const struct event *e)
{
    if (e->kind == EVENT_AGENT_LOGOUT && event_agent_logout_code(e) == LOGOUT_FAILOVER &&
        e->device.v <= r->site.devices_n) {
        r->agents[e->device.v].failed_over = true;
    }
}

/* The agents whose only logout was that of a PG switch. */
static uint32_t brief_logouts(const struct reading *r)
{
    uint32_t n = 0;
    for (uint32_t v = 1; v <= r->site.devices_n; v++) {
        n += r->agents[v].failed_over && !r->agents[v].logged_out;
    }
    return n;
}

/* From `from_us` up to, but without, `until_us`. */
static void read_part(struct reading *r, int64_t from_us, int64_t until_us)
{
    struct site_state *s = &r->site;
    struct part *part = &r->part;

    *part = (struct part){.from_us = from_us, .sampled_us = from_us};
    part->timeline.length_us = until_us - from_us;
    memset(part->timeline.works, 100, sizeof part->timeline.works);

    memset(r->devices, 0, (s->devices_n + 1) * sizeof *r->devices);
    memset(r->agents, 0, (s->devices_n + 1) * sizeof *r->agents);
    for (struct device_id id = {1}; id.v <= s->devices_n; id.v++) {
        review_device(r, id, from_us);
    }

    for (; r->next < r->h->events_n && r->h->events[r->next].at.us < until_us; r->next++) {
        const struct event *e = &r->h->events[r->next];
        sample_until(r, e->at.us);
        site_state_take(s, e);
        note_failover(r, e);
        add_pause(part, pauses_take(&r->pauses, s, e, r->unrouted > 0));
        for (uint32_t i = 0; i < s->changed_n; i++) {
            review_device(r, s->changed[i], e->at.us);
        }
    }

    sample_until(r, until_us);
    add_pause(part, pauses_open(&r->pauses, s, until_us));
}

static int64_t ms_of(int64_t us, bool ended)
{
    return ended ? us / 1000 : LOSS_COST_NEVER;
}

/* A site that runs on a remnant is slow, but not closed, if a caller got through since its last
 * change. Agents without a desktop are no remnant: each takes only one more call. */
static int64_t routing_gap(const struct reading *r)
{
    const struct site_state *s = &r->site;
    const int64_t end_us = r->part.from_us + r->part.timeline.length_us;
    const struct routing_span open = pauses_open(&r->pauses, s, end_us).some;

    const bool remnant = s->reached_us > s->moved_us && s->out[SITE_AGENTS] < s->count[SITE_AGENTS];
    const bool busy = pauses_is_busy(&r->pauses, s, end_us);
    const bool stuck = open.from_us < open.until_us && !remnant && !busy;
    return ms_of(r->part.paused_us, !site_service_is_closed(s) && !stuck);
}

/* The five figures of a kind, in the places of those of phones. */
static void sum_up(const struct reading *r, enum site_kind kind, int64_t *ret)
{
    const struct site_state *s = &r->site;
    int64_t *times = memory_new(s->count[kind] + 1, sizeof *times);
    size_t n = 0;

    for (struct device_id id = {1}; id.v <= s->devices_n; id.v++) {
        const struct user *user = user_of(r, kind, id);
        const bool calls =
            site_service_works(s, kind, id) || (kind == SITE_PHONES && s->devices[id.v].srst);
        if (site_service_is(s, kind, id) && user->hit && calls) {
            times[n++] = user->out_us;
        }
    }
    percentile_sort(times, n);

    ret[FIGURE_PHONES_STRANDED] = site_service_down(s, kind);
    ret[FIGURE_PHONES_HIT] = (int64_t)n + ret[FIGURE_PHONES_STRANDED];
    ret[FIGURE_PHONES_P50] = n > 0 ? percentile_of(times, n, 50) / 1000 : 0;
    ret[FIGURE_PHONES_P99] = n > 0 ? percentile_of(times, n, 99) / 1000 : 0;
    ret[FIGURE_PHONES_MAX] = n > 0 ? percentile_of(times, n, 100) / 1000 : 0;
    free(times);
}

/* Where the phones are when the site has settled without what it lost. */
static void count_arrivals(const struct reading *r, int64_t lost_us, struct loss_cost *ret)
{
    for (struct device_id id = {1}; id.v <= r->site.count[SITE_PHONES]; id.v++) {
        const struct site_device *d = &r->site.devices[id.v];
        if (!d->works) {
            continue;
        }

        ret->carried[d->node.v]++;
        if (!proc_id_eq(d->node, history_server(r->h, id, lost_us))) {
            ret->arrived[d->node.v]++;
            group_set_add(&ret->groups[d->node.v], d->group);
        }
    }
}

static void count_srst(const struct site_state *s, struct loss_cost *ret)
{
    ret->of[FIGURE_PHONES_SRST] = s->srst;
    ret->of[FIGURE_CALLS_SRST] = (int64_t)s->total.srst_calls;

    for (struct device_id id = {1}; id.v <= s->count[SITE_PHONES] && s->srst > 0; id.v++) {
        const uint16_t place = s->devices[id.v].srst ? topology_srst_place(s->topology, id) : 0;
        if (place != 0) {
            const struct topology_srst_times times = topology_srst_times(s->topology, place);
            ret->srst.delay.us = max(ret->srst.delay.us, times.delay.us);
            ret->srst.monitor.us = max(ret->srst.monitor.us, times.monitor.us);
        }
    }
}

static void read_loss(struct reading *r, const struct play *p, struct loss_cost *ret)
{
    const struct site_state *s = &r->site;
    const uint64_t control = s->control;
    r->pairs = members_count(control);
    r->avoided = r->loss->rerouted + ingress_closed_by(s->topology, r->loss->entry);
    read_part(r, p->lost_us, p->back_us);

    count_arrivals(r, p->lost_us, ret);
    for (enum site_kind kind = 0; kind < SITE_KINDS; kind++) {
        sum_up(r, kind, &ret->of[loss_cost_like(FIGURE_PHONES_HIT, kind)]);
    }

    /* A lost entry is the loss and not its effect, as a lost server is. Its callers use others. */
    const int64_t closed = min((int64_t)ingress_closed_by(s->topology, r->loss->entry),
                               ret->of[FIGURE_GATEWAYS_STRANDED]);
    ret->of[FIGURE_GATEWAYS_HIT] -= closed;
    ret->of[FIGURE_GATEWAYS_STRANDED] -= closed;

    ret->of[FIGURE_GATEWAYS_UNROUTED] = site_service_unrouted(s);
    ret->of[FIGURE_UNROUTED_TIME] =
        ms_of(r->part.unrouted_us, ret->of[FIGURE_GATEWAYS_UNROUTED] == 0);
    ret->of[FIGURE_ROUTING_GAP] = routing_gap(r);
    ret->of[FIGURE_CONTROL_GAP] =
        ms_of(r->part.uncontrolled_us, members_count(s->control) >= r->pairs);
    ret->of[FIGURE_LOGGED_OUT_BRIEFLY] = brief_logouts(r);
    ret->of[FIGURE_LOGGED_OUT] = r->part.logouts + ret->of[FIGURE_LOGGED_OUT_BRIEFLY];
    count_srst(s, ret);
    ret->no_phone = loss_is_all_phones(s->topology, ret->of[FIGURE_PHONES_STRANDED]);
    ret->control = s->control;
    ret->took_over = s->control & ~control;
    ret->lost = r->part.timeline;

    const uint64_t taken = loss_takes(r->loss, SERVICE_NONE);
    const uint64_t serving = design_kind(s->topology, PROC_ICM) & ~site_procs_disabled(s);
    ret->disabled = site_procs_disabled(s) & ~taken;
    ret->split_brain = members_count(serving & r->loss->parted & r->loss->unpaired) == 2;
}

static void read_return(struct reading *r, const struct play *p, struct loss_cost *ret)
{
    const struct site_state *s = &r->site;
    read_part(r, p->back_us, p->end_us);

    int64_t agents[FIGURE_GATEWAYS_HIT];
    sum_up(r, SITE_AGENTS, agents);

    ret->of[FIGURE_BACK_WORKS] = ms_of(r->part.broken_us, site_service_is_whole(s));
    ret->of[FIGURE_BACK_HOME] = ms_of(r->part.away_us, s->away == 0);
    ret->of[FIGURE_BACK_ROUTING_GAP] = routing_gap(r);
    ret->of[FIGURE_BACK_LOGGED_OUT] = r->part.logouts;
    ret->of[FIGURE_BACK_AGENTS_MAX] = agents[FIGURE_PHONES_MAX];
    ret->of[FIGURE_LEFT_AWAY] = s->away;
    ret->of[FIGURE_LEFT_AGENTS] = s->out[SITE_AGENTS];
    ret->stays_active = s->control & ret->took_over;
    ret->back = r->part.timeline;
}

/* Those of the start, when no PG side was active yet, are not the loss's; those of the end are not
 * due yet. */
static void count_records(const struct history *h, const struct play *p, int64_t *ret)
{
    const int64_t due_us = play_record_us(h->topology);
    struct ledger ledger;
    ledger_make(h, &ledger);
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

void loss_cost_find(const struct history *h, const struct play *p, const struct loss *loss,
                    const struct baseline *baseline, struct loss_cost *ret)
{
    struct reading r = {.h = h,
                        .loss = loss,
                        .pauses.history = h,
                        .devices = memory_new(h->devices_n + 1, sizeof(struct user)),
                        .agents = memory_new(h->devices_n + 1, sizeof(struct user))};
    site_state_init(&r.site, h->topology);
    *ret = (struct loss_cost){.restless = p->restless};

    read_part(&r, h->begin_us, p->lost_us);
    read_loss(&r, p, ret);

    struct routing_span paused = r.part.pauses;
    if (ret->of[FIGURE_ROUTING_GAP] == LOSS_COST_NEVER) {
        paused.until_us = INT64_MAX;
    }
    call_outcomes_count(h, loss, p->lost_us, paused, baseline, ret);

    if (p->end_us > p->back_us) {
        read_return(&r, p, ret);
        count_records(h, p, ret->of);
    }

    free(r.devices);
    free(r.agents);
    site_state_deinit(&r.site);
}
