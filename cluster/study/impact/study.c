#include "cluster/study/impact/study.h"

#include "cluster/judge/figures/routing_pause.h"
#include "cluster/study/impact/branches.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/directory.h"
#include "node/base/minmax.h"

#define BUSY_PERCENT 70 /* of the agents, where traffic is assumed */
#define SPREAD_PART  5
#define SPREAD_MS    1000

#define ROW(name, word, text) [STUDY_##name] = {#word, text},
static const char *const effects[][2] = {STUDY_EFFECT_MAP(ROW)};

const char *study_effect_word(enum study_effect effect)
{
    return effects[effect][0];
}

const char *study_effect_text(enum study_effect effect)
{
    return effects[effect][1];
}

struct study *study_new(const struct topology *site, enum loss_how how)
{
    struct study *s = memory_new(1, sizeof *s);
    struct topology_traffic *traffic = &s->site.traffic;
    directory_copy(site, &s->site);
    s->places_left_out = branches_separate(&s->site);
    s->site.policies.pg_counts_once = true; /* ADR 0021 */
    s->site.policies.partition = PARTITION_ISLANDS;
    s->how = how;

    s->traffic_assumed = design_routes(site) && traffic->agent_calls_mps == 0;
    if (s->traffic_assumed) {
        const int64_t busy = (int64_t)topology_agents_total(site) * BUSY_PERCENT * 10000000;
        traffic->agent_calls_mps = (uint32_t)(1 + busy / (routing_pause_call_us(site) + 1000));
    }

    struct loss_list losses = loss_list(&s->site, how);
    s->rows = memory_new(losses.n, sizeof *s->rows);
    for (; s->rows_n < losses.n; s->rows_n++) {
        s->rows[s->rows_n].loss = losses.at[s->rows_n];
    }
    s->symmetries = symmetry_find(&s->site, &losses);
    free(losses.at);
    return s;
}

void study_free(struct study **study)
{
    struct study *s = *study;
    if (s == NULL) {
        return;
    }

    STUDY_EACH (row, s) {
        free(row->runs);
    }
    free(s->rows);
    free(s->symmetries);
    topology_deinit(&s->site);
    free(s);
    *study = NULL;
}

/* -- Combining the seeds of one loss. -- */

static int64_t sum_of_kinds(const int64_t *of, enum figure of_phones)
{
    int64_t sum = 0;
    for (enum site_kind kind = 0; kind < SITE_KINDS; kind++) {
        sum += of[loss_cost_like(of_phones, kind)];
    }
    return sum;
}

static int64_t longest_ms(const int64_t *of)
{
    int64_t ms = of[FIGURE_ROUTING_GAP];
    if (of[FIGURE_UNROUTED_TIME] != LOSS_COST_NEVER) {
        ms = max(ms, of[FIGURE_UNROUTED_TIME]);
    }
    for (enum site_kind kind = 0; kind < SITE_KINDS; kind++) {
        ms = max(ms, of[loss_cost_like(FIGURE_PHONES_MAX, kind)]);
    }
    return loss_cost_felt(ms);
}

uint32_t study_moved(const struct loss_cost *run)
{
    uint32_t phones = 0;
    for (uint32_t v = 1; v <= PROCS_MAX; v++) {
        phones += run->arrived[v];
    }
    return phones;
}

static enum study_effect effect_of(const struct study_row *row, const struct loss_cost *run)
{
    const struct loss *loss = &row->loss;
    const int64_t *of = run->of;
    if (of[FIGURE_ROUTING_GAP] == LOSS_COST_NEVER || run->no_phone) {
        return STUDY_OUTAGE;
    }
    if (sum_of_kinds(of, FIGURE_PHONES_STRANDED) + of[FIGURE_PHONES_SRST] > loss->rerouted ||
        of[FIGURE_GATEWAYS_UNROUTED] > 0 || row->channels.lacking > 0) {
        return STUDY_PARTIAL;
    }

    const int64_t affected =
        longest_ms(of) + study_moved(run) + loss->rerouted + of[FIGURE_LOGGED_OUT] +
        of[FIGURE_RECORDS_DOUBLED] + of[FIGURE_CALLS_DROPPED] + of[FIGURE_CALLS_PRESERVED] +
        of[FIGURE_CALLS_KEPT] + of[FIGURE_RECORDS_CUT] + of[FIGURE_RECORDS_MISSING];
    return affected > 0 ? STUDY_RECOVERS : STUDY_NONE;
}

/* Of the runs with the worst effect, the one that has the median of a figure. */
static const struct loss_cost *median_run(const struct study_row *row, enum figure figure)
{
    for (const struct loss_cost *run = row->runs;; run++) {
        uint32_t before = 0;
        for (const struct loss_cost *other = row->runs; other < row->runs + row->seeds; other++) {
            const bool less = other->of[figure] < run->of[figure] ||
                              (other->of[figure] == run->of[figure] && other < run);
            before += less && effect_of(row, other) == row->effect;
        }
        if (before == row->seeds_worst / 2 && effect_of(row, run) == row->effect) {
            return run;
        }
    }
}

uint32_t study_whole_runs(const struct study_row *row)
{
    if (row->seeds == 0 || row->typical->back.length_us <= 0) {
        return 0;
    }
    return row->seeds;
}

void study_add_run(const struct study *s, struct study_row *row, const struct loss_cost *run)
{
    const struct topology *t = &s->site;
    if (study_whole_runs(row) == 0) {
        *row = (struct study_row){.loss = row->loss, .runs = row->runs};
    }
    row->runs = memory_append(row->runs, &row->seeds, run, 1, sizeof *run);

    row->calls_guessed = study_calls_are_guessed(s);
    row->channels = loss_channels_of(&row->loss, t);
    if (row->calls_guessed || guess_has(t->guessed, GUESS_CHANNELS)) {
        row->channels.lacking = 0;
    }

    const enum study_effect effect = effect_of(row, run);
    if (effect > row->effect) {
        row->effect = effect;
        row->seeds_worst = 1;
    } else if (effect == row->effect) {
        row->seeds_worst++;
    }

    row->typical = median_run(row, FIGURE_ROUTING_GAP);
    for (enum figure f = 0; f < FIGURE_COUNT; f++) {
        row->median[f] = median_run(row, f)->of[f];
        row->min[f] = row->seeds == 1 ? run->of[f] : min(row->min[f], run->of[f]);
        row->max[f] = max(row->max[f], run->of[f]);
    }

    row->doubt = guess_doubt_of(t, &row->loss, row->median);
    row->no_gateway = t->gateways_n > 0 && row->median[FIGURE_GATEWAYS_STRANDED] == t->gateways_n;
}

static const enum figure leading[] = {FIGURE_ROUTING_GAP, FIGURE_PHONES_MAX, FIGURE_AGENTS_MAX};

static int64_t spread_of(const struct study_row *row, enum figure f)
{
    if (row->max[f] == LOSS_COST_NEVER) {
        return 0;
    }
    return row->max[f] - row->min[f];
}

int64_t study_spread_ms(const struct study_row *row)
{
    int64_t most = 0;
    for (size_t i = 0; i < sizeof leading / sizeof leading[0]; i++) {
        most = max(most, spread_of(row, leading[i]));
    }
    return most;
}

bool study_is_stable(const struct study_row *row)
{
    bool stable = row->seeds >= STUDY_SEEDS_LEAST && row->seeds_worst == row->seeds;
    for (size_t i = 0; i < sizeof leading / sizeof leading[0]; i++) {
        const int64_t spread = spread_of(row, leading[i]);
        stable = stable && (spread <= SPREAD_MS || spread <= row->median[leading[i]] / SPREAD_PART);
    }
    return stable;
}

/* -- Queries. -- */

bool study_calls_are_guessed(const struct study *s)
{
    return s->traffic_assumed || guess_has(s->site.guessed, GUESS_TRAFFIC);
}

const struct study_row *study_find(const struct study *s, const char *id)
{
    for (uint32_t i = 0; i < s->rows_n; i++) {
        if (strcmp(s->rows[i].loss.id, id) == 0) {
            return &s->rows[i];
        }
    }
    return NULL;
}

const struct study_row *study_original(const struct study *s, const struct study_row *row)
{
    const struct study_row *original = &s->rows[s->symmetries[row - s->rows].original];
    return original != row && original->seeds > 0 ? original : NULL;
}

const struct study_row *study_of(const struct study *s, uint64_t servers)
{
    STUDY_EACH (row, s) {
        if ((row->loss.kind == LOSS_SERVER || row->loss.kind == LOSS_PAIR) &&
            row->loss.procs == servers && row->seeds > 0) {
            return row;
        }
    }
    return NULL;
}

bool study_is_single(const struct study_row *row)
{
    return row->seeds > 0 && row->loss.kind != LOSS_PAIR;
}

bool study_is_listed(const struct study_row *row)
{
    return study_is_single(row) && !row->loss.alias;
}

bool study_is_fact(const struct study_row *row)
{
    return study_is_listed(row) && !row->doubt.open;
}

bool study_spreads(const struct study_row *row)
{
    const int64_t *of = row->median;
    return row->effect == STUDY_OUTAGE || of[FIGURE_NUMBERS_STRANDED] > 0 ||
           of[FIGURE_PHONES_STRANDED] + of[FIGURE_PHONES_SRST] > row->loss.phones ||
           of[FIGURE_GATEWAYS_STRANDED] + of[FIGURE_GATEWAYS_UNROUTED] > row->loss.gateways ||
           of[FIGURE_AGENTS_STRANDED] > row->loss.agents;
}

const struct study_row *study_only_centre(const struct study *s)
{
    STUDY_EACH (row, s) {
        if (study_is_fact(row) && guess_doubt_is_only_centre(&s->site, &row->loss)) {
            return row;
        }
    }
    return NULL;
}

const struct study_row *study_listed(const struct study *s, const struct study_row *row)
{
    return row->loss.alias ? study_find(s, row->loss.same_as) : row;
}

/* A phone in SRST counts half. */
static int64_t srst_harm(const struct study_row *row)
{
    return (row->median[FIGURE_PHONES_SRST] + 1) / 2;
}

int64_t study_harm(const struct study_row *row)
{
    int64_t harm = sum_of_kinds(row->median, FIGURE_PHONES_STRANDED) - row->loss.rerouted +
                   row->median[FIGURE_GATEWAYS_UNROUTED] + srst_harm(row) + row->channels.lacking;
    if (row->effect == STUDY_OUTAGE) {
        harm += 2 * DEVICES_MAX; /* an outage ranks above any partial outage */
    }
    return harm;
}

int64_t study_known_harm(const struct study_row *row)
{
    if (row->doubt.phones_known) {
        return row->median[FIGURE_PHONES_STRANDED] + srst_harm(row);
    }
    return row->doubt.open ? 0 : study_harm(row);
}

struct study_routing study_routing_of(const struct study_row *row)
{
    const int64_t *of = row->median;
    const int64_t gap = loss_cost_felt(of[FIGURE_ROUTING_GAP]);
    if (gap == LOSS_COST_NEVER || row->no_gateway) {
        return (struct study_routing){false, LOSS_COST_NEVER};
    }
    if (of[FIGURE_NUMBERS_STRANDED] + of[FIGURE_GATEWAYS_STRANDED] > row->loss.rerouted ||
        of[FIGURE_GATEWAYS_UNROUTED] > 0 || row->channels.lacking > 0) {
        return (struct study_routing){true, LOSS_COST_NEVER};
    }

    const int64_t gateways = max(of[FIGURE_GATEWAYS_MAX], of[FIGURE_UNROUTED_TIME]);
    const int64_t part = loss_cost_felt(max(of[FIGURE_NUMBERS_MAX], gateways));
    if (part > 2 * gap) {
        return (struct study_routing){true, part};
    }
    return (struct study_routing){false, gap};
}

int64_t study_longest_ms(const struct study_row *row)
{
    return longest_ms(row->median);
}

/* The lasting part of a figure: a count as it is, and for a time 1 if it never ends, else 0. */
static int64_t lasting(const struct study_row *row, enum figure figure)
{
    if (!loss_cost_is_time(figure)) {
        return row->median[figure];
    }
    return row->median[figure] == LOSS_COST_NEVER ? 1 : 0;
}

uint64_t study_further(const struct study *s, const struct study_row *row, enum figure figure)
{
    if (row->loss.kind != LOSS_SERVER) {
        return 0;
    }

    uint64_t set = 0;
    PROC_SET_EACH (id, design_servers(&s->site)) {
        const struct study_row *both = study_of(s, row->loss.procs | proc_set_of(id));
        const struct study_row *alone = study_of(s, proc_set_of(id));
        if (both != NULL && alone != NULL && lasting(both, figure) > lasting(row, figure) &&
            lasting(both, figure) > lasting(alone, figure)) {
            set |= proc_set_of(id);
        }
    }
    return set;
}

void study_compare(const struct study *s, const struct study *other, study_both *each,
                   void *context)
{
    STUDY_EACH (row, s) {
        const struct study_row *same = study_find(other, row->loss.id);
        if (same != NULL) {
            same = study_listed(other, same);
        }
        if (study_is_listed(row) &&
            (row->effect != STUDY_NONE || (same != NULL && same->effect != STUDY_NONE))) {
            each(context, row, same);
        }
    }

    STUDY_EACH (row, other) {
        if (study_is_listed(row) && row->effect != STUDY_NONE &&
            study_find(s, row->loss.id) == NULL) {
            each(context, NULL, row);
        }
    }
}
