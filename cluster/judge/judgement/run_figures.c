#include "cluster/judge/judgement/run_figures.h"

#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/check/invariant/judges.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"

#include <stdlib.h>
#include <string.h>

#define GRAIN_US 1000

static struct run_sample sample_of(const struct effects *all, int64_t at_us)
{
    const struct site_state *s = &all->state;
    struct run_sample sample = {.at_us = at_us, .control = s->control};
    sample.talking = (uint16_t)all->phones_talking;
    sample.agents = (uint16_t)(s->count[SITE_AGENTS] - s->out[SITE_AGENTS]);
    sample.served[0] =
        (uint16_t)(s->out[SITE_PHONES] + s->out[SITE_GATEWAYS] - all->phones_talking);

    for (int v = 1; v <= NODES_MAX; v++) {
        sample.served[v] = (uint16_t)(s->procs[v].phones_served + s->procs[v].gateways_served);
    }
    return sample;
}

static void add_sample(struct run_figures *f, int64_t at_us)
{
    struct run_sample now = sample_of(&f->effects, at_us);

    if (f->samples_n > 0) {
        struct run_sample *last = &f->samples[f->samples_n - 1];
        if (now.agents == last->agents && now.control == last->control &&
            memcmp(now.served, last->served, sizeof now.served) == 0) {
            return;
        }
        if (at_us - last->at_us < GRAIN_US) {
            now.at_us = last->at_us;
            *last = now;
            return;
        }
    }

    f->samples = memory_grow(f->samples, f->samples_n, &f->samples_room, sizeof now);
    f->samples[f->samples_n++] = now;
}

/* Each absence of a client goes to the last fault before it. */
static void charge_absences(struct run_figures *f)
{
    const struct effects *all = &f->effects;
    uint32_t before = 0;
    for (uint32_t i = 0; i < f->clients.absences_n; i++) {
        const struct clients_absence *a = &f->clients.absences[i];
        while (before < all->ordered_n && all->at[before].fault.from_us <= a->lost_us) {
            before++;
        }
        if (before > 0) {
            struct timings *t = &all->at[before - 1].timings;
            t->client_back = max(t->client_back, a->back);
        }
    }
}

static bool is_unordered_hang(const struct history_outage *o)
{
    return o->outside && o->fault == FAULT_HANG;
}

/* Whether a fault of the same process, such as a stalled disk, explains the hang. */
static bool follows_from_fault(const struct history *h, const struct history_outage *hang)
{
    for (HISTORY_OUTAGES(i, h, hang->from, hang->until)) {
        const struct history_outage *o = &h->outages[i];
        if (o->injected && !o->outside && !fault_has_parts(o->fault) &&
            proc_id_eq(o->proc, hang->proc) && o->from < hang->until && hang->from < o->until) {
            return true;
        }
    }
    return false;
}

/* The loader takes a long stall of one process for a hang by another tool. That is the fault under
 * test only in a run that ordered none. */
static void find_stalls(struct stalls *stalls, const struct history *h)
{
    for (size_t i = 0; i < h->standstills_n; i++) {
        stalls_add(stalls, h->standstills[i].from, h->standstills[i].until);
    }

    const bool ordered = history_fault(h) != NULL && !history_fault(h)->outside;
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (!is_unordered_hang(o) || history_kind(h, o->proc) == PROC_RECORDER ||
            o->until == HISTORY_FOREVER || follows_from_fault(h, o)) {
            continue;
        }
        if (ordered || 2 * standstill_us(h, o->from, o->until) > o->until - o->from) {
            stalls_add(stalls, o->from, o->until);
        }
    }
}

void run_figures_init(struct run_figures *f, const struct history *outline)
{
    const int64_t from_us = max(outline->rehearsed_us, outline->part.cut_us);
    memset(f, 0, sizeof *f);
    f->begin_us = max(outline->rehearsed_us, outline->begin_us);
    f->end_us = outages_run_end_us(outline);
    f->rehearsed_us = outline->rehearsed_us;
    f->next_us = INT64_MIN;
    f->resume_us = outline->part.cut_us > outline->rehearsed_us ? from_us : INT64_MAX;
    f->exercised.from_us = from_us;
    f->since_fault.from_us = from_us;
    f->client.from_us = from_us;
    f->dropped.from_us = from_us;

    effects_init(&f->effects, outline->topology, from_us);
    find_stalls(&f->effects.stalls, outline);
    tradeoff_init(&f->counter, outline->topology, from_us);
    replication_init(&f->replication);
    run_details_init(&f->details, outline->topology, f->rehearsed_us);
    f->preserved_us = memory_new(f->details.devices_n + 1, sizeof f->preserved_us[0]);
    add_sample(f, outline->begin_us);

    if (raft_only(outline->topology)) {
        f->story = memory_new(1, sizeof *f->story);
    }
}

/* A run may start in an era that began before it. */
static void count_era(struct run_figures *f, const struct event *e)
{
    const bool had_registry = f->term > 0;
    if (eras_take(&f->term, e) && had_registry && e->at.us >= f->exercised.from_us) {
        f->eras++;
    }
}

static void note_election(struct run_figures *f, const struct event *e)
{
    if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_CANDIDATE &&
        f->client.writes.n + f->client.writes.groups_n + f->client.reads.n > 0 &&
        f->election_us == 0) {
        f->election_us = e->at.us;
    }
}

static void take_client(struct run_figures *f, const struct event *e)
{
    const struct request *request = client_figures_take(&f->client, e);
    if (f->story == NULL) {
        return;
    }

    raft_story_take(f->story, &f->effects.state, e);
    if (request != NULL) {
        raft_story_take_request(f->story, request);
    }
}

/* What was lost before the scenario belongs to an earlier fault. */
static void disown(struct run_figures *f, const struct event *e)
{
    if (e->at.us >= f->rehearsed_us) {
        f->has_begun = true;
        clients_forget(&f->clients, f->rehearsed_us);
        return;
    }

    const bool preserves = e->kind == EVENT_CALL_PRESERVED ||
                           (e->kind == EVENT_DEVICE_LOST && event_device_lost_in_call(e));
    if (preserves && e->device.v <= f->details.devices_n) {
        f->preserved_us[e->device.v] = e->at.us;
    }
}

static void take_event(struct run_figures *f, const struct event *e)
{
    if (!f->has_begun) {
        disown(f, e);
    }
    if (e->at.us >= f->resume_us) {
        f->resume_us = INT64_MAX;
        effects_resume(&f->effects);
    }

    if (e->kind == EVENT_FAULT && e->at.us >= f->since_fault.from_us && !f->has_fault) {
        f->has_fault = true;
        memset(f->since_fault.count, 0, sizeof f->since_fault.count);
    }

    const uint64_t control = f->effects.state.control;
    effects_take(&f->effects, e);
    clients_take(&f->clients, &f->effects.state, e);
    exercised_take(&f->exercised, &f->effects.state, e);
    exercised_take(&f->since_fault, &f->effects.state, e);
    tradeoff_take(&f->counter, e);
    dropped_calls_take(&f->dropped, &f->effects.state, e);
    count_era(f, e);
    take_client(f, e);
    note_election(f, e);
    replication_take(&f->replication, &f->effects.state, e);
    if (!event_is_fault(e) || f->has_begun) {
        catch_up_take(&f->catch_up, f->effects.state.topology, e);
    }

    if (f->effects.state.changed_n > 0 || f->effects.state.control != control) {
        add_sample(f, e->at.us);
    }
}

void run_figures_take(struct run_figures *f, const struct history *piece)
{
    for (size_t i = history_from(piece, f->next_us); i < piece->events_n; i++) {
        const struct event *e = &piece->events[i];
        const bool ends_run = e->kind == EVENT_PROCESS_STOP && e->at.us == f->end_us &&
                              outages_is_shutdown(history_ending(piece), e);

        run_details_take(&f->details, e);
        f->tampered += e->kind == EVENT_RAFT_TAMPERED;
        if (e->at.us <= f->end_us && !ends_run) {
            take_event(f, e);
        }
    }

    f->preserved += sip_history_legs(piece, f->rehearsed_us).preserved;
    f->next_us = piece->end_us + 1;
    f->clock_margin_us = max(f->clock_margin_us, history_clock_margin_us(piece));
    f->media_gap_us = max(f->media_gap_us, check_call_gaps(piece, f->rehearsed_us).longest_us);
}

void run_figures_take_leg(struct run_figures *f, const struct history_leg *leg)
{
    const bool is_own = leg->open || leg->end_us >= f->rehearsed_us;
    const bool was_preserved =
        leg->device.v <= f->details.devices_n && f->preserved_us[leg->device.v] > leg->begin_us;
    const bool preserved = is_own && leg->preserved && !was_preserved;
    const bool dropped = is_own && leg->reason == REASON_DROPPED_IN_SETUP;

    f->preserved += preserved;
    f->dropped_in_setup += dropped;
    run_details_take_leg(&f->details, leg, preserved || dropped);
}

/* Commits, writes and reads cover the same span. A handover is no fault, but a client waits for it
 * too, so an earlier election also begins the span. */
static void sum_replication(struct run_figures *f)
{
    const struct effects *all = &f->effects;
    int64_t from_us = f->rehearsed_us;
    int64_t until_us = INT64_MAX;

    if (all->ordered_n > 0) {
        from_us = f->election_us != 0 ? f->election_us : INT64_MAX;
        until_us = INT64_MIN;
    }
    for (size_t i = 0; i < all->ordered_n; i++) {
        from_us = min(from_us, all->at[i].fault.from_us);
        until_us = max(until_us, all->at[i].fault.until_us);
    }

    f->replicated = replication_sum(&f->replication, from_us, until_us);
    f->written = waits_sum(&f->client.writes, from_us, until_us, f->end_us);
    f->read = waits_sum(&f->client.reads, from_us, until_us, f->end_us);
    f->write_rate = throughput_slice(&f->client.write_rate, from_us, until_us);
    f->read_rate = throughput_slice(&f->client.read_rate, from_us, until_us);

    /* The quiet time before and after a load would hide its lag. */
    const struct throughput *load = &f->client.write_rate;
    if (load->is_load) {
        from_us = max(from_us, load->at[0].at_us);
        until_us = min(until_us, load->at[load->n - 1].at_us);
    }
    f->median_lag = replication_median_lag(&f->replication, from_us, min(until_us, f->end_us));
}

void run_figures_finish(struct run_figures *f)
{
    effects_finish(&f->effects, f->end_us);
    if (f->effects.n > 0) {
        f->stalls = stalls_within(&f->effects.stalls, f->effects.at[0].fault.from_us, f->end_us);
    }

    charge_absences(f);
    sum_replication(f);
    run_details_finish(&f->details);
    f->tradeoff = f->counter.sum;
    f->dropped_in_setup += f->dropped.sip_legs;
    f->disconnected = dropped_calls_callers(&f->dropped);
}

void run_figures_free(struct run_figures *f)
{
    effects_deinit(&f->effects);
    clients_deinit(&f->clients);
    dropped_calls_deinit(&f->dropped);
    tradeoff_deinit(&f->counter);
    replication_deinit(&f->replication);
    client_figures_deinit(&f->client);
    run_details_deinit(&f->details);
    free(f->samples);
    f->samples = NULL;
    free(f->preserved_us);
    f->preserved_us = NULL;
    free(f->story);
    f->story = NULL;
}

struct run_sample run_figures_at(const struct run_figures *f, int64_t at_us)
{
    size_t low = 0;
    size_t high = f->samples_n;

    while (high - low > 1) {
        const size_t middle = low + (high - low) / 2;
        if (f->samples[middle].at_us <= at_us) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return f->samples[low];
}

bool run_figures_is_stall(const struct run_figures *f, const struct history_outage *o)
{
    if (!is_unordered_hang(o)) {
        return false;
    }

    for (uint32_t i = f->effects.ordered_n; i < f->effects.faults_n; i++) {
        const struct site_fault *fault = &f->effects.at[i].fault;
        if (fault->from_us == o->from && proc_set_has(fault->parts[0], o->proc)) {
            return false;
        }
    }
    return true;
}

bool run_figures_next_gap(const struct run_figures *f, uint64_t sides, size_t *cursor,
                          int64_t *ret_from_us, int64_t *ret_until_us)
{
    size_t i = *cursor;
    while (i < f->samples_n && (f->samples[i].control & sides) == 0) {
        i++;
    }
    while (i < f->samples_n && (f->samples[i].control & sides) != 0) {
        i++;
    }
    if (i == f->samples_n) {
        return false;
    }

    *ret_from_us = f->samples[i].at_us;
    while (i < f->samples_n && (f->samples[i].control & sides) == 0) {
        i++;
    }
    *ret_until_us = i < f->samples_n ? f->samples[i].at_us : f->end_us;
    *cursor = i;
    return true;
}
