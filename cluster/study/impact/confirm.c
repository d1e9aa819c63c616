#include "cluster/study/impact/confirm.h"

#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/figures/routing_pause.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/operator/tail.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/study/impact/loss_entries.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/runtime/os/cleanup.h"

#include <stdlib.h>
#include <unistd.h>

#define MACHINE_MS   1000 /* tolerance for process starts, elections and disk writes */
#define ORDER_MS     10000
#define TIME_PART    10 /* a time may differ by one tenth */
#define CHANCE_TIMES 3  /* a count of calls may differ by so many standard deviations */

static struct {
    struct cluster cluster;
    struct operator_client *connection;
    struct tail *tail;
    struct play play;
    uint32_t cuts[LINKS_CUTS_MAX], cuts_n; /* the ids of their faults */
    uint32_t entry;                        /* the id of the fault of a gateway or CVP server */
    bool quiet;
} live;

int confirm_possible(const struct confirm *c, const struct workdir *h)
{
    const struct loss *loss = &c->row->loss;
    if ((loss_is_cut(loss) || loss->beyond != 0) && c->backend->cut == NULL) {
        return outcome_error(OUTCOME_USAGE, "add --backend netns",
                             "the backend %s cannot cut a network", c->backend->word);
    }
    return context_none_up(h, "rehome down");
}

static void on_event(void *context, const struct event *e, const char *)
{
    struct play *play = context;
    site_state_take(&play->site, e);
}

static int64_t pass(void *, int64_t us)
{
    tick_sleep_ms((uint32_t)((us + 999) / 1000));
    tail_read(live.tail, on_event, &live.play);
    return tick_now_us();
}

static struct fault inject(struct fault fault)
{
    outcome_need(break_make(live.connection, &live.cluster, &fault));
    return fault;
}

static int64_t cut_off(const struct loss *loss)
{
    struct cut cuts[LINKS_CUTS_MAX];
    live.cuts_n = loss_cuts(loss, &live.cluster.topology, cuts);

    /* A link with a backup needs no cut. */
    int64_t at_us = tick_now_us();
    for (uint32_t i = 0; i < live.cuts_n; i++) {
        const struct fault made = inject(break_network(&cuts[i]));
        live.cuts[i] = made.id;
        if (i == 0) {
            at_us = made.at_us;
        }
    }
    return at_us;
}

/* A power cut is imitated in a way that every backend supports: the process hangs, and repair()
 * kills it before the restart. Returns the time of the first fault. */
static int64_t lose(const struct loss *loss)
{
    int64_t at_us = 0;
    PROC_SET_EACH (id, loss->procs) {
        const bool hangs = loss->silent || loss_pauses(loss, &live.cluster.topology, id);
        const enum fault_kind kind = hangs ? FAULT_HANG : FAULT_CRASH;
        const int64_t made_us = inject(break_process(&live.cluster, id, loss->service, kind)).at_us;
        if (at_us == 0) {
            at_us = made_us;
        }
    }
    return at_us;
}

static int64_t repair(const struct loss *loss)
{
    const int64_t at_us = tick_now_us();
    for (uint32_t i = 0; i < live.cuts_n; i++) {
        outcome_need(break_undo(live.connection, &live.cluster, live.cuts[i]));
    }
    if (loss_is_cut(loss)) {
        return at_us;
    }

    PROC_SET_EACH (id, loss->procs) {
        if (loss->silent && !loss_pauses(loss, &live.cluster.topology, id)) {
            (void)inject(break_process(&live.cluster, id, SERVICE_NONE, FAULT_CRASH));
        }
    }

    PROC_SET_EACH (id, loss->procs) {
        outcome_need(break_start(live.connection, &live.cluster, id, loss->service));
    }
    return at_us;
}

/* The side stays up as the standby, so there is nothing to repair. */
static int64_t hand_over(const struct loss *loss, bool on)
{
    const int64_t at_us = tick_now_us();
    const struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_HAND_OVER};
    if (on) {
        outcome_need(
            operator_order(live.connection, proc_set_first(loss->procs), &order, ORDER_MS, NULL));
    }
    return at_us;
}

static int64_t set_entry(const struct loss *loss, bool on)
{
    if (on) {
        const struct fault made = inject(break_entry(&live.cluster, loss->entry));
        live.entry = made.id;
        return made.at_us;
    }

    const int64_t at_us = tick_now_us();
    outcome_need(break_undo(live.connection, &live.cluster, live.entry));
    return at_us;
}

static int64_t set(void *, const struct loss *loss, bool on)
{
    if (!live.quiet) {
        outcome_progress("%s %s; waiting until the site has settled", on ? "losing" : "repairing",
                         loss->title);
    }

    if (loss->kind == LOSS_PLANNED) {
        return hand_over(loss, on);
    }
    if (loss_entries_is(loss)) {
        return set_entry(loss, on);
    }
    if (!on) {
        return repair(loss);
    }
    if (loss_is_cut(loss)) {
        return cut_off(loss);
    }

    const int64_t at_us = lose(loss);
    (void)cut_off(loss); /* those whose way led through a lost place */
    return at_us;
}

static void take_down(void)
{
    if (live.tail != NULL) {
        tail_free(&live.tail);
        operator_close(&live.connection);
        site_state_deinit(&live.play.site);
        tick_forget_interrupt();
        err_ignore(cluster_down(&live.cluster, true) == OUTCOME_DONE ? ERR_OK : ERR_IO,
                   "cluster_down has printed the error");
    }
}

static void measure(struct confirm *c)
{
    json_t *verdict = NULL;
    struct recorded_run *past = NULL;
    outcome_need(scenario_run_stop_fleets(&live.cluster));
    outcome_need(judge_cluster(&live.cluster, judge_until(&live.cluster), &verdict));
    outcome_need(recorded_run_open(
        json_text_bytes(json_object_get(verdict, "run"), c->run, sizeof c->run), &past));

    struct load whole;
    outcome_need(recorded_run_outcome(past, load_run(past->file, &past->topology, &whole)));
    loss_cost_find(&whole.history, &live.play, &c->row->loss, &(struct baseline){0}, &c->measured);

    /* Real processes cannot play the same calls twice, so the model's baseline stands in. */
    int64_t *of = c->measured.of;
    const int64_t anyway = min((int64_t)c->row->typical->left_anyway, of[FIGURE_CALLS_DROPPED]);
    of[FIGURE_CALLS_DROPPED] -= anyway;
    of[FIGURE_CALLS_GO_ON] += anyway;

    load_free(&whole);
    recorded_run_close(&past);
    json_decref(verdict);
}

void confirm_play(struct confirm *c, const struct workdir *h, const char *path)
{
    char name[NAME_LEN];
    scenario_run_cluster((int)getpid(), name);
    const struct cluster_run_options up = {.topology = path,
                                           .backend = c->backend->word,
                                           .place = c->place,
                                           .cluster = name,
                                           .wait = true,
                                           .quiet = c->quiet};

    outcome_need(cluster_run_up(h, &up, &live.cluster));
    live.quiet = c->quiet;
    live.tail = tail_new(&live.cluster, 0);
    live.play = (struct play){.pass = pass, .set = set};
    site_state_init(&live.play.site, &live.cluster.topology);
    cleanup_add(take_down);
    outcome_need(operator_open(&live.cluster, &live.connection));

    const char *why = play_warm(&live.play, 1);
    if (why != NULL) {
        exit(outcome_error(OUTCOME_TIMEOUT, "try again on an idle machine",
                           "the real cluster does not settle: %s", why));
    }

    if (!tick_interrupted()) {
        play_loss(&live.play, &c->row->loss, true);
    }
    if (tick_interrupted()) {
        exit(outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted; the cluster is taken down"));
    }

    measure(c);
    take_down();
}

/* By how much a measured figure may lie outside the range of the seeds. */
static int64_t tolerance(const struct topology *t, const struct study_row *row, enum figure figure)
{
    if (row->max[figure] == LOSS_COST_NEVER) {
        return 0;
    }
    if (figure == FIGURE_BACK_HOME) {
        return row->max[figure] / 2 + MACHINE_MS; /* fall-back waits for the longest calls */
    }
    if (loss_cost_is_time(figure)) {
        int64_t ms = MACHINE_MS + row->max[figure] / TIME_PART;
        if (figure == FIGURE_ROUTING_GAP || figure == FIGURE_BACK_ROUTING_GAP) {
            ms += routing_pause_usual_us(t) / 1000; /* a gap is measured between random calls */
        }
        return ms;
    }

    /* Only the counts that depend on random calls vary. Their standard deviation is about the
     * square root of the count. */
    if (figure < FIGURE_LOGGED_OUT || figure > FIGURE_BACK_LOGGED_OUT) {
        return 0;
    }
    int64_t root = 1;
    while (root * root < row->max[figure]) {
        root++;
    }
    return CHANCE_TIMES * root;
}

bool confirm_agrees(const struct confirm *c, const struct study *s, enum figure figure)
{
    const int64_t measured = c->measured.of[figure];
    const int64_t more = tolerance(&s->site, c->row, figure);
    return measured >= c->row->min[figure] - more && measured <= c->row->max[figure] + more;
}

uint32_t confirm_differences(const struct confirm *c, const struct study *s)
{
    uint32_t n = 0;
    for (enum figure f = 0; f < FIGURE_COUNT; f++) {
        n += !confirm_agrees(c, s, f);
    }
    return n;
}
