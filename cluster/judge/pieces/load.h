/* load: a run file as the plain structs that the judges read. */
#ifndef CLUSTER_JUDGE_PIECES_LOAD_H
#define CLUSTER_JUDGE_PIECES_LOAD_H

#include "cluster/judge/reader/event_choice.h"
#include "cluster/judge/reader/run_clock.h"
#include "cluster/judge/store/trimmed.h"
#include "node/base/wall.h"

#define LOAD_BATCH_EVENTS 16384 /* a good `most` for load_batches */

struct run_outline;

struct load {
    struct history history; /* prepared */
    struct event *events;
    struct history_leg *legs;
    int64_t *leg_ids; /* of each leg: its place in the call logs */
    struct history_row *rows;
    struct wall wall;         /* maps the run's clock to the wall clock */
    struct run_clocks clocks; /* of the machines that the run was recorded on */
    struct trimmed *trimmed;  /* NULL: nothing of this run was trimmed */
};

/* Errors   ERR_IO; nothing is kept then. */
MUST_CHECK enum err load_run(struct runfile *runfile, const struct topology *topology,
                             struct load *ret_load);
/* Load the next piece of a run (docs/development/long-runs.md). `part` says what it is judged for,
 * and its events end at `end_us`. `piece` is all zero at first, and then holds the piece before;
 * neither the cut nor the end may go back. It lacks the clocks and the trim until
 * run_outline_hand_over. Free it with load_free, also after an error. Errors as load_run. */
MUST_CHECK enum err load_piece(struct run_outline *whole, const struct history_part *part,
                               int64_t end_us, struct load *piece);
/* Load the chosen events of a sketch (run_outline.h) and all legs, but no call records. The history
 * has the span of the whole run. Errors as load_run. */
MUST_CHECK enum err load_chosen(struct run_outline *sketch, const struct event_choice *choice,
                                struct load *ret_load);
/* Give `take` the events of a sketch in from_us..until_us, `most` at a time. Each batch has the
 * legs of the calls that begin or change in it. Errors as load_run. */
typedef void load_take(void *context, const struct history *batch);
MUST_CHECK enum err load_batches(struct run_outline *sketch, int64_t from_us, int64_t until_us,
                                 size_t most, load_take *take, void *context);
/* Make later loads of this run file omit everything before a moment, so that a restarted cluster
 * shows only its last life.
 * Errors   ERR_IO */
MUST_CHECK enum err load_begin_at(struct runfile *runfile, int64_t from_us);
/* Make later loads of this run file end at a moment (load_cut). Without an end, the checks would
 * take a shutdown for a failure, or read events that only some processes have flushed.
 * Errors   ERR_IO */
MUST_CHECK enum err load_end_at(struct runfile *runfile, int64_t until_us);
/* Make later loads judge only what happened before a moment; later events explain it. */
MUST_CHECK enum err load_part_until(struct runfile *runfile, int64_t until_us);
/* End the run at a moment: later events, legs and rows are gone, legs that were up then are
 * open. */
void load_cut(struct load *load, int64_t at_us);
/* The same for one leg. Returns whether it had begun. */
bool load_cut_leg(struct history_leg *leg, int64_t at_us);
void load_free(struct load *load);

/* What load_begin_at and load_end_at have set. */
void load_limits(struct runfile *runfile, int64_t *ret_from_us, int64_t *ret_until_us);

#endif
