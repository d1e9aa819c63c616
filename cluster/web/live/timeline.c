#include "cluster/web/live/timeline.h"

#include "cluster/judge/figures/replication.h"
#include "cluster/judge/figures/throughput.h"
#include "cluster/web/live/frame_json.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define GRAIN_US 5000 /* phone moves within this time are merged into one moment */

struct moment {
    int64_t at_us;
    uint16_t phones[NODES_MAX];
    uint16_t absent; /* SIP phones without a node */
    uint8_t statuses[PROCS_MAX];
};

struct timeline {
    struct moment *moments;
    struct site_fault *faults; /* by the number of the fault, from `forgotten` + 1 */
    size_t forgotten;
    size_t moments_n, moments_cap, faults_n;
    uint64_t version;
    struct replication replication;
    struct throughput writes, reads;
};

struct timeline *timeline_new(void)
{
    struct timeline *c = memory_new(1, sizeof *c);
    replication_init(&c->replication);
    return c;
}

void timeline_free(struct timeline **timeline)
{
    free((*timeline)->moments);
    free((*timeline)->faults);
    replication_deinit(&(*timeline)->replication);
    throughput_deinit(&(*timeline)->writes);
    throughput_deinit(&(*timeline)->reads);
    free(*timeline);
    *timeline = NULL;
}

uint64_t timeline_version(const struct timeline *c)
{
    return c->version;
}

static void note_fault(struct timeline *c, const struct site_fault *f)
{
    if (f->number <= c->forgotten) {
        return;
    }

    const size_t nth = f->number - c->forgotten;
    if (nth > c->faults_n) {
        c->faults_n = nth;
        c->faults = memory_more(c->faults, c->faults_n, sizeof *c->faults);
    }

    c->faults[nth - 1] = *f;
    c->version++;
}

static void note_moment(struct timeline *c, const struct site_state *s, int64_t at_us)
{
    struct moment now = {.at_us = at_us, .absent = (uint16_t)s->absent[SITE_PHONES]};
    struct moment none = {0};
    struct moment *last = c->moments_n > 0 ? &c->moments[c->moments_n - 1] : &none;

    for (struct proc_id id = {1}; id.v <= s->topology->procs_n; id.v++) {
        now.statuses[id.v - 1] = (uint8_t)s->procs[id.v].status;
        if (id.v <= NODES_MAX) {
            now.phones[id.v - 1] = (uint16_t)s->procs[id.v].phones_served;
        }
    }

    const bool same_statuses = memcmp(now.statuses, last->statuses, sizeof now.statuses) == 0;
    if (same_statuses && memcmp(now.phones, last->phones, sizeof now.phones) == 0) {
        return;
    }

    c->version++;
    if (same_statuses && now.at_us - last->at_us < GRAIN_US) {
        memcpy(last->phones, now.phones, sizeof now.phones);
        last->absent = now.absent;
        return;
    }

    now.at_us = max(now.at_us, last->at_us);
    if (c->moments_n == c->moments_cap) {
        c->moments_cap = 2 * c->moments_cap + 256;
        c->moments = memory_more(c->moments, c->moments_cap, sizeof now);
    }
    c->moments[c->moments_n++] = now;
}

void timeline_note(struct timeline *c, const struct site_state *s, const struct event *e)
{
    if (s->last_fault.number != 0) {
        note_fault(c, &s->last_fault);
    }
    note_moment(c, s, e->at.us);
    replication_take(&c->replication, s, e);
    throughput_take(&c->writes, &c->reads, e);
}

void timeline_rewind(struct timeline *c, const struct site_state *s, int64_t at_us)
{
    while (c->faults_n > 0 && c->faults[c->faults_n - 1].from_us > at_us) {
        c->faults_n--;
    }
    for (size_t i = 0; i < c->faults_n; i++) {
        if (c->faults[i].until_us > at_us) {
            c->faults[i].until_us = SITE_NEVER;
        }
    }

    /* The last moment that stays may have been merged with later ones. */
    while (c->moments_n > 0 && c->moments[c->moments_n - 1].at_us > at_us) {
        c->moments_n--;
    }
    note_moment(c, s, at_us);
    replication_rewind(&c->replication, at_us);
    throughput_rewind(&c->writes, at_us);
    throughput_rewind(&c->reads, at_us);
    c->version++;
}

void timeline_forget(struct timeline *c, int64_t before_us)
{
    size_t n = 0;
    while (n + 1 < c->moments_n && c->moments[n + 1].at_us <= before_us) {
        n++;
    }
    if (n > 0) {
        c->moments_n -= n;
        memmove(c->moments, c->moments + n, c->moments_n * sizeof *c->moments);
    }

    n = 0;
    while (n < c->faults_n && c->faults[n].until_us < before_us) {
        n++;
    }
    if (n > 0) {
        c->forgotten += n;
        c->faults_n -= n;
        memmove(c->faults, c->faults + n, c->faults_n * sizeof *c->faults);
    }
    c->version++;
}

/* A score that ranks moments: the processes that are up, plus the phones in service. */
static uint32_t health_of(const struct moment *m)
{
    uint32_t health = 0;
    for (int i = 0; i < PROCS_MAX; i++) {
        health += m->statuses[i] >= SITE_UP;
        if (i < NODES_MAX) {
            health += m->phones[i];
        }
    }
    return health;
}

static void add_moment(json_t *moments, const struct topology *t, const struct moment *m)
{
    json_t *phones = json_array();
    json_t *statuses = json_array();
    for (uint32_t i = 0; i < t->procs_n; i++) {
        json_array_append_new(statuses,
                              json_string(site_procs_word((enum site_status)m->statuses[i])));
        if (t->procs[i].kind == PROC_NODE) {
            json_array_append_new(phones, json_integer(m->phones[i]));
        }
    }

    json_array_append_new(moments, json_pack("{s:I, s:o, s:o, s:o*}", "at_us", (json_int_t)m->at_us,
                                             "phones", phones, "standings", statuses, "absent",
                                             m->absent > 0 ? json_integer(m->absent) : NULL));
}

json_t *timeline_json(const struct timeline *c, const struct topology *t, int64_t shown_us,
                      int64_t from_us, int64_t until_us, int64_t slices)
{
    json_t *moments = json_array();
    json_t *faults = json_array();

    size_t i = 0;
    while (i + 1 < c->moments_n && c->moments[i + 1].at_us <= from_us) {
        i++;
    }

    for (; i < c->moments_n && c->moments[i].at_us <= until_us; i++) {
        const struct moment *worst = &c->moments[i];
        const int64_t end_us = worst->at_us + (until_us - from_us) / slices;
        while (i + 1 < c->moments_n && c->moments[i + 1].at_us < end_us) {
            i++;
            if (health_of(&c->moments[i]) < health_of(worst)) {
                worst = &c->moments[i];
            }
        }

        add_moment(moments, t, worst);
        if (worst != &c->moments[i]) {
            add_moment(moments, t, &c->moments[i]);
        }
    }

    for (i = 0; i < c->faults_n; i++) {
        if (c->faults[i].until_us < shown_us) {
            continue;
        }

        json_t *fault = frame_json_fault(t, &c->faults[i]);
        json_object_set_new(fault, "until_us",
                            c->faults[i].until_us != SITE_NEVER
                                ? json_integer(c->faults[i].until_us)
                                : json_null());
        json_array_append_new(faults, fault);
    }

    return json_pack("{s:o, s:o}", "moments", moments, "faults", faults);
}

static json_t *slice_json(const struct topology *t, const struct replication_sample *s)
{
    json_t *lag = json_array();
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        const bool known = s->peak[id.v] != REPLICATION_UNKNOWN;
        json_array_append_new(lag, known ? json_integer(s->peak[id.v]) : json_null());
    }

    return json_pack("{s:I, s:I, s:I, s:I, s:o}", "at_us", (json_int_t)s->at_us, "commits",
                     (json_int_t)s->commits, "mean_us",
                     (json_int_t)max(replication_mean_us(s), INT64_C(0)), "longest_us",
                     (json_int_t)s->longest_us, "lag", lag);
}

/* A schedule has too few writes for a chart of their rate. */
static json_t *load_json(const struct throughput *t, int64_t from_us, int64_t until_us,
                         int64_t step_us)
{
    json_t *slices = json_array();
    for (int64_t at_us = from_us - from_us % step_us; t->is_load && at_us <= until_us;
         at_us += step_us) {
        const struct throughput_sample s =
            throughput_slice(t, max(at_us, from_us), at_us + step_us);
        if (s.timed > 0 || (s.offered_us > 0 && s.succeeded == 0)) {
            json_array_append_new(
                slices,
                json_pack("{s:I, s:o?, s:I, s:I, s:I}", "at_us", (json_int_t)s.at_us, "per_s",
                          s.offered_us > 0 ? json_integer((json_int_t)throughput_per_s(&s)) : NULL,
                          "timed", (json_int_t)s.timed, "mean_us",
                          (json_int_t)max(throughput_mean_us(&s), INT64_C(0)), "longest_us",
                          (json_int_t)s.longest_us));
        }
    }
    return slices;
}

json_t *timeline_replication(const struct timeline *c, const struct topology *t, int64_t from_us,
                             int64_t until_us, int64_t most)
{
    /* Slices lie on a fixed grid, so that a chart does not flicker while its span moves. */
    int64_t step_us = 1000;
    while (step_us < (until_us - from_us) / most) {
        step_us *= 2;
    }

    json_t *slices = json_array();
    struct replication_sample last = {0};
    for (int64_t at_us = from_us - from_us % step_us; at_us <= until_us; at_us += step_us) {
        const struct replication_sample s =
            replication_slice(&c->replication, max(at_us, from_us), at_us + step_us);
        if (at_us <= from_us || s.commits > 0 || memcmp(s.peak, last.peak, sizeof s.peak) != 0) {
            json_array_append_new(slices, slice_json(t, &s));
        }
        last = s;
    }
    return json_pack("{s:I, s:o, s:o, s:o}", "step_us", (json_int_t)step_us, "slices", slices,
                     "writes", load_json(&c->writes, from_us, until_us, step_us), "reads",
                     load_json(&c->reads, from_us, until_us, step_us));
}
