/* piece_plan: where a long run is divided into the pieces that are judged one after the other.
 *
 *     cut         from                    until          end
 *      |-----------|=======================|--------------|
 *
 * A piece is judged for from..until, and the next one from there on. It is loaded with enough
 * events on both sides to hold its calls whole, with the judges' margin around them. */
#ifndef CLUSTER_JUDGE_PIECES_PIECE_PLAN_H
#define CLUSTER_JUDGE_PIECES_PIECE_PLAN_H

#include "cluster/judge/pieces/run_outline.h"

/* For the number of events in from..until. */
#define PIECE_PLAN_USUAL 0         /* enough to keep the overlap small */
#define PIECE_PLAN_WHOLE INT32_MAX /* the run is one piece */

struct piece_plan {
    struct history_part part; /* of the present piece */
    int64_t end_us;
    bool last;

    /* The remaining fields are private. */
    const struct run_outline *whole;
    int64_t events, whole_from_us;
    int64_t margin_us, reach_us;
    int64_t until_us, next_cut_us; /* as in `part`, but regardless of what a trim has limited */
};

/* Plan the first piece. What follows `whole_from_us` stays in one piece. `whole` is borrowed. */
void piece_plan_init(struct piece_plan *plan, const struct run_outline *whole, int64_t events,
                     int64_t whole_from_us);
/* Plan the piece after one that is not the last. */
void piece_plan_next(struct piece_plan *plan);
/* Make the present piece the last, as if the run ended in it. */
void piece_plan_stop(struct piece_plan *plan);

#endif
