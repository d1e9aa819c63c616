#include "cluster/recording/trimmed_findings.h"

#include "cluster/check/ledger/ledger.h"
#include "cluster/recording/load.h"
#include "node/base/memory.h"

#include <stdlib.h>
#include <string.h>

#define CAUSE_US INT64_C(15000000) /* the longest look back that no timer sets: that of AGT-1 */
#define STEP_US  INT64_C(500000)

int64_t trimmed_findings_margin_us(const struct topology *t)
{
    return CAUSE_US + t->timers.live_bound.us + 2 * t->traffic.wrapup_mean.us;
}

static bool delivers(const struct history *h, int64_t at)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const enum proc_kind kind = history_kind(h, id);
        if ((kind == PROC_PG || kind == PROC_ICM) && !history_healthy(h, id, at, at)) {
            return false;
        }
    }
    return true;
}

/* Whether the part's call records have had a chance to leave their outboxes. */
static bool were_delivered(const struct history *h)
{
    const int64_t due_us = h->part.until_us + h->topology->timers.live_bound.us;
    for (int64_t at = due_us; at <= h->end_us; at += STEP_US) {
        if (delivers(h, at)) {
            return true;
        }
    }
    return false;
}

/* Why the result cannot stand although the part has call records; NULL if it can. */
static const char *doubt_of(const struct history *h, const struct check_result *r)
{
    const bool ledger = strcmp(r->id, "TCD-1") == 0;
    const bool loggers = strcmp(r->id, "TCD-3") == 0;
    if ((!ledger && !loggers) || r->verdict == VERDICT_DOES_NOT_APPLY) {
        return NULL;
    }

    if (!h->rows_known) {
        return "the call records could not be read";
    }

    /* A delay explains a missing record, but no other fault of the ledger. */
    const uint64_t *n = h->ledger->by_class;
    const bool only_missing = loggers || n[LEDGER_DUPLICATE] + n[LEDGER_UNEXPLAINED] == 0;
    if (r->verdict == VERDICT_FAIL && only_missing && !were_delivered(h)) {
        return "call records were missing, but a fault may have held them up";
    }
    if (loggers && r->verdict == VERDICT_INCONCLUSIVE && h->rows_n > 0) {
        return "the loggers could not be compared";
    }
    return NULL;
}

/* The first failure of a check stays; it replaces only a doubt. */
static void remember(struct trimmed *t, const struct check_result *r, enum verdict verdict,
                     const char *observed)
{
    char stamp[TRIMMED_STAMP_LEN];
    struct check_result *f = t->findings;
    while (f < t->findings + t->findings_n && strcmp(f->id, r->id) != 0) {
        f++;
    }

    if (f == t->findings + CHECK_FINDINGS_MAX) {
        return; /* only a file that was edited has so many */
    }
    if (f == t->findings + t->findings_n) {
        t->findings_n++;
    } else if (f->verdict == VERDICT_FAIL || verdict != VERDICT_FAIL) {
        return;
    }

    *f = *r;
    check_report(f, verdict, "before the trim at %s: %.400s", trimmed_stamp(t->cut_wall_us, stamp),
                 observed);
}

enum err trimmed_findings_add(struct runfile *r, const struct topology *topology,
                              struct trimmed *next, bool *ret_sure)
{
    struct load run;
    enum verdict verdict = VERDICT_INCONCLUSIVE;
    TRY(load_run(r, topology, &run));

    struct history *h = &run.history;
    struct check_result *results = memory_new(CHECK_RESULTS_MAX, sizeof *results);
    h->findings_n = 0; /* `next` has them already */

    struct ledger ledger;
    ledger_make(h, &ledger);
    h->ledger = &ledger;
    const size_t n = check_run(h, NULL, 0, results, &verdict);

    *ret_sure = true;
    for (const struct check_result *one = results; one < results + n; one++) {
        const char *doubt = doubt_of(h, one);
        if (doubt != NULL) {
            *ret_sure = false;
            remember(next, one, VERDICT_INCONCLUSIVE, doubt);
        } else if (one->verdict == VERDICT_FAIL || strcmp(one->id, CHECK_RECORD) == 0) {
            remember(next, one, one->verdict, one->observed);
        }
    }

    free(results);
    ledger_free(&ledger);
    load_free(&run);
    return ERR_OK;
}
