/* judged: a recorded run with its verdict: the data behind the report and the JSON output. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_JUDGED_H
#define CLUSTER_JUDGE_JUDGEMENT_JUDGED_H

#include "cluster/judge/check/check.h"
#include "cluster/judge/check/invariant/unhealed_outage.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/judgement/ledger_list.h"
#include "cluster/judge/judgement/run_figures.h"
#include "cluster/judge/pieces/piece_plan.h"
#include "cluster/judge/store/run_programs.h"

#include <jansson.h>

struct judged {
    struct load run; /* of several pieces: only the outline (run_outline.h) */
    size_t pieces_n;
    char scenario[64], title[128], site[NAME_LEN];
    char build[NAME_LEN]; /* see judged_build */
    uint64_t seed;
    enum verdict verdict;
    size_t results_n;
    struct check_result results[CHECK_RESULTS_MAX];
    bool chaos;      /* the run played a list of faults; `timings` are the worst of all */
    size_t left_out; /* how many faults of that list were skipped */
    struct timings timings;
    struct run_figures figures;
    struct unhealed_outage outage;
    struct ledger ledger; /* only its counts, without those of ledger_list_is_earlier */
    struct ledger_list wrong, explained;
    json_t *programs; /* as run_programs.h has them; NULL: none */
    json_t *errors;   /* as runfile_errors */
    json_t *steps;    /* as step_checks.h has them; NULL: none */
};

/* Looks up the promises of a scenario, for runs of a release that did not store them in the run. */
typedef size_t judged_older(const char *scenario, struct promise ret[PROMISES_MAX]);

/* Load and judge; scenario, promises and seed come from the run file's meta. `older` may be NULL:
 * then such runs are judged by the invariants. Errors as load_run. */
MUST_CHECK enum err judged_make(struct runfile *runfile, const struct topology *topology,
                                judged_older *older, struct judged *ret_judged);
/* The same, with the size of a piece as for piece_plan_init. */
MUST_CHECK enum err judged_make_by(struct runfile *runfile, const struct topology *topology,
                                   judged_older *older, int64_t piece_events,
                                   struct judged *ret_judged);
void judged_free(struct judged *judged);
/* The build that played the run; NULL if its release did not record that. */
const char *judged_build(const struct judged *judged);
/* The JSON `ledger` of a run as it stood at a moment, a new reference. Its key `wrong` lists the
 * legs that the ledger cannot account for. `piece_events` and the errors as for judged_make_by. */
MUST_CHECK enum err judged_ledger(struct runfile *runfile, const struct topology *topology,
                                  int64_t at_us, int64_t piece_events, json_t **ret_ledger);
/* The first check of the call records that failed, or else could not look; NULL if there is none.
 * The ledger's counts do not show a row that changed, or what was found before a trim. */
const struct check_result *judged_records_flaw(const struct judged *judged);
/* {"calls_refused": 3, ...}, a new reference. */
json_t *judged_tradeoff(const struct tradeoff *tradeoff);
/* For a run that is whole in memory and has no file, add a verdict's `timings`, `replication`,
 * `exercised`, `unplayed` and `put_off` to the object. */
void judged_figures(const struct history *h, const json_t *steps, json_t *object);
/* For such a run, add the results of the bounds in `steps` to the `*n` results. */
void judged_bounds(const struct history *h, const json_t *steps,
                   struct check_result results[CHECK_RESULTS_MAX], size_t *n);
/* When a failed check was first violated; HISTORY_FOREVER if it does not say. */
int64_t judged_failed_us(const struct judged *judged, const struct check_result *result);
/* The object of `rehome scenario run --json` (docs/reference/chaos.md), a new reference; `run` and
 * `report` are paths. */
json_t *judged_json(const struct judged *judged, const char *run, const char *report);

#endif
