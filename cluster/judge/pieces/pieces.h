/* pieces: judges a run by the invariants with only a piece of it in memory
 * (docs/development/long-runs.md). A short run is one piece. */
#ifndef CLUSTER_JUDGE_PIECES_PIECES_H
#define CLUSTER_JUDGE_PIECES_PIECES_H

#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/pieces/piece_plan.h"

struct pieces {
    struct run_outline *whole;
    struct piece_plan plan;
    size_t n;          /* how many were judged */
    struct load piece; /* the one that was judged last; its history has its ledger */
    struct ledger sum; /* the counts of all their ledgers */
    /* After the last piece: what check_part would give for the whole. */
    struct check_result results[CHECK_RESULTS_MAX];
    size_t results_n;

    /* The remaining fields are private. */
    struct ledger ledger;
    struct check_result findings[CHECK_FINDINGS_MAX];
    size_t findings_n;
};

/* Arguments and errors as for run_outline_new and piece_plan_init. */
MUST_CHECK enum err pieces_new(struct runfile *runfile, const struct topology *topology,
                               int64_t events, int64_t whole_from_us, struct pieces **ret);
void pieces_free(struct pieces **pieces);

/* Whether a piece is left to judge. */
bool pieces_remain(const struct pieces *pieces);
/* Load and judge the next piece. After an error, as of load_piece, only pieces_free is allowed. */
MUST_CHECK enum err pieces_judge(struct pieces *pieces);
/* Instead of pieces_judge: load the next piece and make only its ledger, of what was known at
 * `until_us`. The piece with that moment is the last. */
MUST_CHECK enum err pieces_count(struct pieces *pieces, int64_t until_us);
/* After the last piece: give away the run, without its ledger. That is the only piece, or else the
 * outline (run_outline.h). Free it with load_free. */
void pieces_hand_over(struct pieces *pieces, struct load *ret_run);

#endif
