#include "cluster/study/sweep/sweep_trials.h"

#include "cluster/chaos/runner/link_delay.h"
#include "cluster/chaos/runner/pool.h"
#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/sim/sim_pages.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <sys/mman.h>
#include <unistd.h>

/* A worker plays trial after trial, because a fork costs more than a short trial. It is replaced
 * after a round, so that the pool's limit applies to about one trial. */
#define ROUND_US 5000000
#define LIMIT_S  600
#define LINE_US  10000000       /* between two lines of progress, without a terminal */
#define BAR      "############" /* so short that the counts fit beside it in 80 columns */

/* In memory that the workers share. */
struct queue {
    _Atomic uint32_t next, done, failed, intended;
    uint32_t playing[]; /* by worker: the number of its last trial, from 1 */
};

struct player {
    struct sweep *sweep;
    enum sweep_side side;
    uint32_t all, n; /* the trials of the side, and those of them that this command plays */
    struct queue *queue;
    int64_t began_us, shown_us, round_until_us;
};

static void *share(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    memory_need(memory != MAP_FAILED);
    return memory;
}

/* -- Progress. -- */

static void clear_bar(const struct player *p)
{
    if (!p->sweep->ask.quiet && isatty(STDERR_FILENO)) {
        fputs("\r\033[K", stderr);
    }
}

static void show_progress(struct player *p)
{
    const uint32_t done = min((uint32_t)p->queue->done, p->n);
    const int64_t now_us = tick_now_us();
    if (p->sweep->ask.quiet || done == 0) {
        return;
    }

    char line[128] = "";
    text_add(line, sizeof line, "%u of %u", done, p->n);
    if (p->queue->failed > 0) {
        text_add(line, sizeof line, ", %u failed", (uint32_t)p->queue->failed);
    }
    if (p->queue->intended > 0) {
        text_add(line, sizeof line, ", %u failed as intended", (uint32_t)p->queue->intended);
    }

    const double left_s = (double)(now_us - p->began_us) / 1e6 * (p->n - done) / done;
    text_add(line, sizeof line, ", %.0f s left", left_s);

    /* A real trial may print, so it gets whole lines. */
    if (isatty(STDERR_FILENO) && p->side == SWEEP_SIM) {
        fprintf(stderr, "\r\033[K[%-*.*s] %s", (int)strlen(BAR), (int)(strlen(BAR) * done / p->n),
                BAR, line);
    } else if (now_us - p->shown_us >= LINE_US) {
        p->shown_us = now_us;
        outcome_progress("%s", line);
    }
}

/* -- One trial. -- */

static bool is_intended(const struct sweep_row *row, const char *id)
{
    for (uint32_t i = 0; i < row->fails.at_count; i++) {
        if (strcmp(row->fails.at[i], id) == 0) {
            return true;
        }
    }
    return false;
}

/* Take a check that decided the verdict. One that nobody intended goes before the others. */
static void add_reason(const struct sweep_row *row, struct sweep_trial *t, const char *id,
                       const char *observed)
{
    const bool intended = is_intended(row, id);
    if (t->why[0] == '\0' || (t->intended && !intended)) {
        t->intended = intended;
        snprintf(t->why, sizeof t->why, "%.24s: %.160s%s", id, observed,
                 strlen(observed) > 160 ? "..." : "");
    }
}

static void finish(const struct player *p, struct sweep_trial *t, enum verdict verdict,
                   const json_t *figures)
{
    t->verdict = verdict;
    t->unplayed = figures == NULL || json_is_true(json_object_get(figures, "unplayed"));
    snprintf(t->put_off, sizeof t->put_off, "%s", json_text_at(figures, "put_off"));
    t->generator_bound =
        json_is_true(json_object_get(json_object_get(figures, "replication"), "generator_bound"));
    measure_read(figures, t->figures);
    measure_read_ages(figures, t->ages);
    t->done = true;

    p->queue->done++;
    p->queue->failed += verdict == VERDICT_FAIL && !t->intended;
    p->queue->intended += verdict == VERDICT_FAIL && t->intended;
}

static void simulate(const struct player *p, uint32_t index)
{
    static struct sim_outcome outcome;
    const struct sweep *s = p->sweep;
    const struct scenario *scenario = s->rows[index % s->rows_n].variant.scenario;
    const struct scenario_sim_options o = {.scenario = scenario,
                                           .trigger = &scenario->triggers[0],
                                           .seed = s->ask.first_seed + index / s->rows_n,
                                           .audit = AUDIT_SAFETY,
                                           .figures = json_object(),
                                           .quiet = true};

    const int code = scenario_sim_run(&o, &outcome, NULL);
    if (code != OUTCOME_DONE) {
        _exit(code); /* the parent takes the printed error as the trial's reason */
    }

    struct sweep_trial *t = &s->trials[SWEEP_SIM][index];
    for (size_t i = 0; i < outcome.results_n; i++) {
        if (outcome.results[i].decides) {
            add_reason(&s->rows[index % s->rows_n], t, outcome.results[i].id,
                       outcome.results[i].observed);
        }
    }
    finish(p, t, outcome.verdict, o.figures);
    json_decref(o.figures);
}

static void take_verdict(const struct player *p, const struct sweep_row *row, struct sweep_trial *t,
                         const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        if (json_is_true(json_object_get(check, "decides"))) {
            add_reason(row, t, json_text_at(check, "id"), json_text_at(check, "observed"));
        }
    }
    snprintf(t->run, sizeof t->run, "%s", basename(json_text_at(verdict, "run")));

    const int code = judge_outcome(verdict);
    finish(p, t, check_verdict_of(code == OUTCOME_DONE, code == OUTCOME_NO), verdict);
}

static int play_real(const struct player *p, uint32_t index)
{
    const struct sweep *s = p->sweep;
    const struct scenario *scenario = s->rows[index % s->rows_n].variant.scenario;
    const struct scenario_run_options o = {.scenario = scenario,
                                           .word = scenario->file,
                                           .trigger = &scenario->triggers[0],
                                           .backend = s->ask.backend->word,
                                           .place = s->ask.place,
                                           .seed = s->ask.first_seed + index / s->rows_n,
                                           .seed_set = true,
                                           .quiet = true};

    json_t *verdict = NULL;
    struct sweep_trial *t = &s->trials[SWEEP_REAL][index];
    int code = scenario_run(&s->workdir, &o, &verdict);

    if (verdict != NULL) {
        take_verdict(p, &s->rows[index % s->rows_n], t, verdict);
        if (code == judge_outcome(verdict)) {
            code = OUTCOME_DONE;
        }
    } else if (code == OUTCOME_TIMEOUT) {
        /* An unwise setting may keep a cluster from becoming healthy. The other rows go on. */
        snprintf(t->why, sizeof t->why, "the cluster did not start or stop in time");
        finish(p, t, VERDICT_INCONCLUSIVE, NULL);
        code = OUTCOME_DONE;
    }

    json_decref(verdict);
    return code;
}

/* -- All trials. -- */

static uint32_t count_missing(const struct sweep *s, enum sweep_side side)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->rows_n * s->seeds[side]; i++) {
        n += !s->trials[side][i].done;
    }
    return n;
}

static void work(void *player, uint64_t worker, void *)
{
    const struct player *p = player;
    const struct sweep_trial *trials = p->sweep->trials[SWEEP_SIM];
    sim_pages_recycle();

    /* The worker before this one may have been killed from outside, in the middle of a trial. */
    const uint32_t last = p->queue->playing[worker];
    if (last != 0 && !trials[last - 1].done) {
        simulate(p, last - 1);
    }

    for (uint32_t index = p->queue->next++; index < p->all; index = p->queue->next++) {
        if (trials[index].done) {
            continue;
        }

        p->queue->playing[worker] = index + 1;
        simulate(p, index);
        if (tick_now_us() >= p->round_until_us) {
            return;
        }
    }
}

static void on_worker_end(void *player, uint64_t worker, const void *result, const char *message)
{
    const struct player *p = player;
    const uint32_t number = p->queue->playing[worker];
    if (result != NULL || number == 0) {
        return;
    }

    struct sweep_trial *t = &p->sweep->trials[SWEEP_SIM][number - 1];
    if (!t->done) {
        t->intended = false;
        snprintf(t->why, sizeof t->why, "the simulation crashed: %s", message);
        finish(p, t, VERDICT_FAIL, NULL);
    }
}

static bool on_poll(void *player)
{
    show_progress(player);
    return tick_interrupted();
}

static int play_all_simulated(struct player *p)
{
    const struct pool_work round = {.context = p,
                                    .n = min(p->sweep->ask.jobs, p->n),
                                    .jobs = p->sweep->ask.jobs,
                                    .limit_s = LIMIT_S,
                                    .result_size = 1,
                                    .run = work,
                                    .done = on_worker_end,
                                    .stop = on_poll,
                                    .repeats = true};

    bool going = true;
    while (going && count_missing(p->sweep, SWEEP_SIM) > 0) {
        p->queue->next = 0; /* a killed worker may have drawn a trial, and not yet noted that */
        p->round_until_us = tick_now_us() + ROUND_US;
        going = pool_run(&round);
    }
    clear_bar(p);

    if (tick_interrupted()) {
        return OUTCOME_INTERRUPTED;
    }
    return going ? OUTCOME_DONE : pool_error();
}

static int play_all_real(struct player *p)
{
    for (uint32_t i = 0; i < p->all; i++) {
        if (tick_interrupted()) {
            return OUTCOME_INTERRUPTED;
        }
        if (!p->sweep->trials[SWEEP_REAL][i].done) {
            TRY(play_real(p, i));
            show_progress(p);
        }
    }
    return OUTCOME_DONE;
}

static int play_side(struct sweep *s, enum sweep_side side)
{
    struct player p = {.sweep = s, .side = side, .all = s->seeds[side] * s->rows_n};
    const char *where = side == SWEEP_SIM ? "in virtual time" : "on real processes";
    p.n = count_missing(s, side);
    if (p.n < p.all && !s->ask.quiet) {
        outcome_progress("--from has %u of the %u trials %s", p.all - p.n, p.all, where);
    }
    if (p.n == 0) {
        return OUTCOME_DONE;
    }
    if (!s->ask.quiet) {
        outcome_progress("%u %s %s", p.n, p.n == 1 ? "trial" : "trials", where);
    }

    const size_t size = sizeof *p.queue + s->ask.jobs * sizeof p.queue->playing[0];
    p.queue = share(size);
    p.began_us = p.shown_us = tick_now_us();

    const int code = side == SWEEP_SIM ? play_all_simulated(&p) : play_all_real(&p);
    (void)munmap(p.queue, size);
    return code;
}

static size_t bytes_of(const struct sweep *s)
{
    return sizeof(struct sweep_trial) * s->rows_n * (s->seeds[SWEEP_SIM] + s->seeds[SWEEP_REAL]);
}

void sweep_trials_new(struct sweep *s)
{
    s->trials[SWEEP_SIM] = share(bytes_of(s));
    s->trials[SWEEP_REAL] = s->trials[SWEEP_SIM] + (size_t)s->rows_n * s->seeds[SWEEP_SIM];
}

int sweep_trials_play(struct sweep *s)
{
    tick_catch_interrupts();
    TRY(play_side(s, SWEEP_SIM));
    return play_side(s, SWEEP_REAL);
}

void sweep_trials_free(struct sweep *s)
{
    (void)munmap(s->trials[SWEEP_SIM], bytes_of(s));
}

/* A backend of separate machines can do all that netns does. */
static bool can_play(const struct scenario *s, const struct backend *backend)
{
    if (backend == &backend_local && fault_row(s->triggers[0].how)->place == FAULT_PLACE_CUTS) {
        return false;
    }

    for (uint32_t i = 0; i < s->backends_count; i++) {
        if (strcmp(s->backends[i], backend->away ? backend_netns.word : backend->word) == 0) {
            return true;
        }
    }
    return false;
}

int sweep_trials_check(const struct sweep *s)
{
    const struct backend *backend = s->ask.backend;
    if (backend == NULL || count_missing(s, SWEEP_REAL) == 0) {
        return OUTCOME_DONE;
    }

    char instead[ADVICE_MAX] = "rehome sweep";
    (void)advice_add(instead, sizeof instead, s->ask.word);

    for (uint32_t i = 0; i < s->rows_n; i++) {
        const struct scenario *one = s->rows[i].variant.scenario;
        if (!can_play(one, backend)) {
            return outcome_error(OUTCOME_USAGE,
                                 can_play(one, &backend_netns) ? "use --backend netns"
                                                               : "leave --backend out",
                                 "%s cannot be played on the backend %s", one->name, backend->word);
        }
        if (scenario_time_is_set(&one->raft_latency)) {
            return outcome_error(OUTCOME_USAGE, "use link_latency in its place",
                                 "real processes ignore raft_latency, so they cannot be compared");
        }
        if (backend == &backend_netns && link_delay_mean_us(one) > 0) {
            TRY(privileges_check(PRIVILEGES_SLOW, instead));
        }
    }

    TRY(backend->permitted(instead));
    return context_none_up(&s->workdir, "rehome down");
}
