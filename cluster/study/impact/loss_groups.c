#include "cluster/study/impact/loss_groups.h"

#include "cluster/terminal/memory_text.h"
#include "node/base/minmax.h"

#include <stdlib.h>

#define NEAR_MS   1000
#define NEAR_PART 5

/* The effect that no answer can make milder; -1: nothing is known. */
static int known_effect(const struct study_row *row)
{
    if (!row->doubt.effect) {
        return (int)row->effect;
    }
    return row->doubt.phones_known ? STUDY_PARTIAL : -1;
}

static int worst_first(const void *a, const void *b)
{
    const struct study_row *x = *(const struct study_row *const *)a;
    const struct study_row *y = *(const struct study_row *const *)b;
    if (known_effect(x) != known_effect(y)) {
        return compare(known_effect(y), known_effect(x));
    }
    if (x->effect != y->effect) {
        return compare((int)y->effect, (int)x->effect);
    }
    if (study_harm(x) != study_harm(y)) {
        return compare(study_harm(y), study_harm(x));
    }
    if (study_longest_ms(x) != study_longest_ms(y)) {
        return compare(study_longest_ms(y), study_longest_ms(x));
    }
    return x < y ? -1 : 1;
}

static bool is_near(int64_t a_ms, int64_t b_ms)
{
    const int64_t low = min(a_ms, b_ms);
    const int64_t high = max(a_ms, b_ms);
    return (low == 0) == (high == 0) && high - low <= max(high / NEAR_PART, NEAR_MS);
}

/* Whether the tables say about the same of both in the column of phones or of agents. */
static bool users_alike(const struct study_row *a, const struct study_row *b, enum site_kind kind)
{
    const int64_t *x = &a->median[loss_cost_like(FIGURE_PHONES_HIT, kind)];
    const int64_t *y = &b->median[loss_cost_like(FIGURE_PHONES_HIT, kind)];
    if (x[FIGURE_PHONES_STRANDED] + y[FIGURE_PHONES_STRANDED] > 0) {
        return x[FIGURE_PHONES_STRANDED] == y[FIGURE_PHONES_STRANDED];
    }
    if (loss_cost_felt(x[FIGURE_PHONES_MAX]) + loss_cost_felt(y[FIGURE_PHONES_MAX]) == 0) {
        return true;
    }
    return x[FIGURE_PHONES_HIT] == y[FIGURE_PHONES_HIT] &&
           is_near(x[FIGURE_PHONES_MAX], y[FIGURE_PHONES_MAX]);
}

static bool routing_alike(const struct study_row *a, const struct study_row *b)
{
    const struct study_routing x = study_routing_of(a);
    const struct study_routing y = study_routing_of(b);
    return x.part == y.part && is_near(x.ms, y.ms);
}

/* Counts of calls vary with the seed, but a loss that costs none must not show those of another. */
static bool calls_alike(const struct study_row *a, const struct study_row *b, enum figure figure)
{
    return (a->median[figure] == 0) == (b->median[figure] == 0);
}

static bool is_alike(const struct study_row *a, const struct study_row *b)
{
    return a->effect == b->effect && a->doubt.effect == b->doubt.effect &&
           a->median[FIGURE_PHONES_SRST] == b->median[FIGURE_PHONES_SRST] && routing_alike(a, b) &&
           users_alike(a, b, SITE_PHONES) && users_alike(a, b, SITE_AGENTS) &&
           calls_alike(a, b, FIGURE_CALLS_DROPPED) && calls_alike(a, b, FIGURE_RECORDS_MISSING);
}

static void add(struct loss_groups_list *list, const struct study_row *row)
{
    uint32_t i = 0;
    while (i < list->n && !is_alike(list->at[i].rows[0], row)) {
        i++;
    }
    if (i == list->n) {
        const struct loss_groups empty = {.worst = *row};
        list->at = memory_append(list->at, &list->n, &empty, 1, sizeof empty);
    }

    struct loss_groups *fold = &list->at[i];
    fold->rows = memory_append(fold->rows, &fold->n, &row, 1, sizeof(const struct study_row *));
    for (enum figure f = 0; f < FIGURE_COUNT; f++) {
        fold->worst.median[f] = max(fold->worst.median[f], row->median[f]);
    }
    fold->worst.loss.rerouted = max(fold->worst.loss.rerouted, row->loss.rerouted);

    struct guess_doubt *doubt = &fold->worst.doubt;
    doubt->routing = doubt->routing || row->doubt.routing;
    doubt->phones = doubt->phones || row->doubt.phones;
    doubt->agents = doubt->agents || row->doubt.agents;
}

struct loss_groups_list loss_groups_list_new(const struct study *s)
{
    const struct study_row **rows = memory_new(s->rows_n, sizeof(const struct study_row *));
    uint32_t n = 0;
    STUDY_EACH (row, s) {
        if (study_is_listed(row)) {
            rows[n++] = row;
        }
    }
    qsort(rows, n, sizeof(const struct study_row *), worst_first);

    struct loss_groups_list list = {0};
    for (uint32_t i = 0; i < n; i++) {
        add(&list, rows[i]);
    }
    free(rows);
    return list;
}

void loss_groups_list_free(struct loss_groups_list *list)
{
    for (uint32_t i = 0; i < list->n; i++) {
        free(list->at[i].rows);
    }
    free(list->at);
    *list = (struct loss_groups_list){0};
}
