#include "cluster/study/impact/rounds.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/study/impact/model.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/tick.h"

#define RUN_LIMIT_S 3600

struct round {
    struct study *study;
    const struct study_work *work;
    char what[NAME_LEN];
    uint32_t seed;
    bool pairs, and_back, trial;
    struct model *model;
    struct baseline baseline;
    uint32_t *rows, rows_n, done;
    int code;
};

static void run(void *context, uint64_t piece, void *ret_result)
{
    const struct round *r = context;
    model_lose(r->model, &r->study->rows[r->rows[piece]].loss, r->and_back, &r->baseline,
               ret_result);
}

static bool stop(void *context)
{
    const struct round *r = context;
    return r->code != OUTCOME_DONE || tick_interrupted();
}

/* Whether the row gets the runs of an equal loss. One that the user names is played itself. */
static bool is_mirrored(const struct round *r, uint32_t i)
{
    return r->work->only == NULL && r->study->symmetries[i].original != i;
}

static void take(const struct round *r, struct study_row *row, const struct loss_cost *run)
{
    const bool first = row->seeds == 0;
    study_add_run(r->study, row, run);
    if (first && study_is_listed(row) && !r->trial && r->work->only == NULL) {
        r->work->played(r->work->context, row);
    }
}

static void done(void *context, uint64_t piece, const void *result, const char *error)
{
    struct round *r = context;
    struct study_row *row = &r->study->rows[r->rows[piece]];
    if (stop(r)) {
        return;
    }
    if (result == NULL) {
        r->work->progress(r->work->context, NULL, 0, 0);
        r->code = outcome_error(OUTCOME_BUG, "if memory ran out, try again with --jobs 1",
                                "cannot compute the loss of %s with seed %u: %s", row->loss.title,
                                r->seed, error);
        return;
    }

    take(r, row, result);
    for (uint32_t i = 0; i < r->study->rows_n; i++) {
        if (is_mirrored(r, i) && r->study->symmetries[i].original == r->rows[piece]) {
            struct loss_cost mirrored;
            symmetry_apply(&r->study->symmetries[i], &r->study->site, result, &mirrored);
            take(r, &r->study->rows[i], &mirrored);
        }
    }
    r->work->progress(r->work->context, r->what, ++r->done, r->rows_n);
}

static void run_baseline(void *context, uint64_t, void *ret_result)
{
    struct round *r = context;
    model_go_on(r->model, &r->baseline);
    memcpy(ret_result, r->baseline.callers, r->baseline.n * sizeof *r->baseline.callers);
}

static void baseline_done(void *context, uint64_t, const void *result, const char *error)
{
    struct round *r = context;
    if (result != NULL) {
        memcpy(r->baseline.callers, result, r->baseline.n * sizeof *r->baseline.callers);
    } else {
        r->work->progress(r->work->context, NULL, 0, 0);
        r->code = outcome_error(OUTCOME_BUG, NULL, "cannot compute seed %u without a loss: %s",
                                r->seed, error);
    }
}

/* Runs each piece on a copy of the warm model. */
static void play_copies(struct round *r, struct pool_work pool)
{
    pool.context = r;
    pool.jobs = r->work->jobs;
    pool.limit_s = RUN_LIMIT_S;
    pool.stop = stop;
    pool.repeats = true;
    if (!stop(r) && !pool_run(&pool) && !stop(r)) {
        r->code = pool_error();
    }
}

static bool is_due(const struct round *r, const struct study_row *row)
{
    const struct study_work *w = r->work;
    const bool is_pair = row->loss.kind == LOSS_PAIR;
    const bool repeats = row->loss.kind == LOSS_LINK && row->loss.alias;
    const bool selected = w->only != NULL ? row == w->only : is_pair == r->pairs && !repeats;
    return selected && study_whole_runs(row) + 1 == r->seed &&
           (w->seeds > 0 || !study_is_stable(row));
}

static int play_round(struct round r)
{
    for (uint32_t i = 0; i < r.study->rows_n; i++) {
        if (is_due(&r, &r.study->rows[i]) && !is_mirrored(&r, i)) {
            r.rows = memory_append(r.rows, &r.rows_n, &i, 1, sizeof i);
        }
    }

    if (r.rows == NULL) {
        return OUTCOME_DONE;
    }

    r.work->progress(r.work->context, r.what, 0, r.rows_n);
    const char *why = model_new(&r.study->site, r.seed, &r.model);
    if (why != NULL) {
        r.work->progress(r.work->context, NULL, 0, 0);
        r.code = outcome_error(
            OUTCOME_CONFIG,
            "check the `ctimanager` of each PG side, and the skills of agents and dialled numbers",
            "the site '%s' does not work even without a loss: %s", r.study->site.name, why);
    }

    r.baseline = model_waiting(r.model);
    if (r.baseline.n > 0) {
        play_copies(&r, (struct pool_work){.n = 1,
                                           .result_size = r.baseline.n * sizeof *r.baseline.callers,
                                           .run = run_baseline,
                                           .done = baseline_done});
    }
    play_copies(
        &r, (struct pool_work){
                .n = r.rows_n, .result_size = sizeof(struct loss_cost), .run = run, .done = done});

    free(r.baseline.callers);
    model_free(&r.model);
    free(r.rows);
    return tick_interrupted() ? OUTCOME_INTERRUPTED : r.code;
}

int rounds_singles(struct study *s, const struct study_work *work)
{
    struct round r = {.study = s, .work = work, .and_back = true};
    const uint32_t seeds = work->seeds > 0 ? work->seeds : STUDY_SEEDS_MOST;
    for (r.seed = 1; r.seed <= seeds && r.code == OUTCOME_DONE; r.seed++) {
        snprintf(r.what, sizeof r.what, "seed %u", r.seed);
        r.code = play_round(r);
    }
    return r.code;
}

int rounds_pairs(struct study *s, const struct study_work *work)
{
    return play_round((struct round){
        .study = s, .work = work, .what = "pairs of servers", .seed = 1, .pairs = true});
}

int rounds_first_look(struct study *s, const struct study_work *work)
{
    return play_round((struct round){.study = s, .work = work, .what = "first look", .seed = 1});
}

int rounds_trial(struct study *s, const struct study_work *work)
{
    return play_round((struct round){
        .study = s, .work = work, .what = "trying the changes", .seed = 1, .trial = true});
}
