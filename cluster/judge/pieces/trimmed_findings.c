#include "cluster/judge/pieces/trimmed_findings.h"

#include "cluster/judge/check/piece_results.h"
#include "cluster/judge/pieces/pieces.h"

#include <stdio.h>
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

/* Whether the piece's call records have had a chance to leave their outboxes. */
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

/* Why the result cannot stand although the piece has call records; NULL if it can. */
static const char *doubt_of(const struct pieces *p, const struct check_result *r)
{
    const struct history *h = &p->whole->outline.history;
    const bool ledger = strcmp(r->id, "TCD-1") == 0;
    const bool loggers = strcmp(r->id, "TCD-3") == 0;
    if ((!ledger && !loggers) || r->verdict == VERDICT_DOES_NOT_APPLY) {
        return NULL;
    }

    if (!h->rows_known) {
        return "the call records could not be read";
    }

    /* A delay explains a missing record, but no other fault of the ledger. */
    const uint64_t *n = p->sum.by_class;
    const bool only_missing =
        loggers || p->sum.proven + n[LEDGER_DUPLICATE] + n[LEDGER_UNEXPLAINED] == 0;
    const bool awaited = ledger && r->verdict != VERDICT_FAIL && p->sum.awaited > 0;
    if (awaited || (r->verdict == VERDICT_FAIL && only_missing && !were_delivered(h))) {
        return "call records were missing, but a fault may have held them up";
    }
    if (loggers && r->verdict == VERDICT_INCONCLUSIVE && cases_excused(&r->cases) > 0) {
        return "the loggers could not be compared";
    }
    return NULL;
}

/* Returns whether the call records could be judged. */
static bool remember(struct pieces *p, struct trimmed *t)
{
    char stamp[TRIMMED_STAMP_LEN], where[TRIMMED_STAMP_LEN + 32];
    bool sure = true;
    snprintf(where, sizeof where, "before the trim at %s", trimmed_stamp(t->cut_wall_us, stamp));

    for (struct check_result *r = p->results; r < p->results + p->results_n; r++) {
        const char *doubt = doubt_of(p, r);
        if (doubt != NULL) {
            sure = false;
            r->blind = true;
            check_report(r, VERDICT_INCONCLUSIVE, "%s", doubt);
        }
        piece_results_add(t->findings, &t->findings_n, r, where);
    }
    return sure;
}

enum err trimmed_findings_add(struct runfile *r, const struct topology *topology,
                              struct trimmed *next, bool *ret_sure)
{
    struct pieces *p = NULL;
    TRY(pieces_new(r, topology, PIECE_PLAN_USUAL, HISTORY_FOREVER, &p));

    enum err err = ERR_OK;
    while (err == ERR_OK && pieces_remain(p)) {
        err = pieces_judge(p);
    }
    if (err == ERR_OK) {
        *ret_sure = remember(p, next);
    }

    pieces_free(&p);
    return err;
}
