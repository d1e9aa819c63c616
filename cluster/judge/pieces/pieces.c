#include "cluster/judge/pieces/pieces.h"

#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/piece_results.h"
#include "node/base/memory.h"

#include <stdio.h>

enum err pieces_new(struct runfile *runfile, const struct topology *topology, int64_t events,
                    int64_t whole_from_us, struct pieces **ret)
{
    struct run_outline *whole = NULL;
    TRY(run_outline_new(runfile, topology, &whole));

    *ret = memory_new(1, sizeof **ret);
    (*ret)->whole = whole;
    piece_plan_init(&(*ret)->plan, whole, events, whole_from_us);
    return ERR_OK;
}

void pieces_free(struct pieces **pieces)
{
    ledger_free(&(*pieces)->ledger);
    load_free(&(*pieces)->piece);
    run_outline_free(&(*pieces)->whole);
    free(*pieces);
    *pieces = NULL;
}

bool pieces_remain(const struct pieces *p)
{
    return p->n == 0 || !p->plan.last;
}

/* A judge counts within its piece, and gives times from the start of that. Gaps in the recording
 * are counted in the outline, so each piece reports all of them. */
static void add_findings(struct pieces *p)
{
    const struct history *h = &p->piece.history;
    const int64_t zero_us = p->whole->outline.history.begin_us;
    char where[96];
    snprintf(where, sizeof where, "in the piece from %.3f s to %.3f s",
             (double)(h->begin_us - zero_us) / 1e6, (double)(h->end_us - zero_us) / 1e6);

    for (struct check_result *r = p->results; r < p->results + p->results_n; r++) {
        if (strcmp(r->id, CHECK_RECORD) == 0) {
            continue;
        }
        piece_results_add(p->findings, &p->findings_n, r, where);

        /* The findings now have the cases, and the first failure. */
        r->cases = (struct cases){0};
        if (r->verdict == VERDICT_FAIL) {
            r->verdict = VERDICT_INCONCLUSIVE;
        }
    }
}

/* TCD-1 reads only the ledger, so it can tell of the whole run. But a failure may have been put
 * down to a standstill, which only its piece shows. */
static void report_ledger(const struct pieces *p, struct check_result *r)
{
    struct history run = p->whole->outline.history;
    struct check_result whole = *r;
    run.ledger = &p->sum;
    whole.cases = (struct cases){0};
    check_tcd_1(&run, &whole);

    if (whole.verdict != VERDICT_FAIL || r->verdict == VERDICT_FAIL) {
        *r = whole;
    }
}

static void join_findings(struct pieces *p)
{
    for (size_t i = 0; i < p->findings_n; i++) {
        p->results_n = piece_results_recall(&p->findings[i], p->results, p->results_n);
    }

    for (struct check_result *r = p->results; r < p->results + p->results_n; r++) {
        if (r->verdict == VERDICT_PASS) {
            piece_results_report_pass(r);
        }
        if (strcmp(r->id, "TCD-1") == 0) {
            report_ledger(p, r);
        }
    }
}

static enum err load_next(struct pieces *p, int64_t until_us)
{
    if (p->n++ > 0) {
        piece_plan_next(&p->plan);
    }
    if (until_us < INT64_MAX && until_us <= p->plan.end_us) {
        piece_plan_stop(&p->plan);
    }

    ledger_free(&p->ledger);
    return load_piece(p->whole, &p->plan.part, p->plan.end_us, &p->piece);
}

static void make_ledger(struct pieces *p)
{
    ledger_make(&p->piece.history, &p->ledger);
    ledger_add(&p->whole->outline.history, &p->sum, &p->ledger);
    p->piece.history.ledger = &p->ledger;
}

enum err pieces_count(struct pieces *p, int64_t until_us)
{
    TRY(load_next(p, until_us));
    if (p->plan.last) {
        load_cut(&p->piece, until_us);
        load_cut(&p->whole->outline, until_us); /* a later fault casts no doubt */
    }

    make_ledger(p);
    return ERR_OK;
}

enum err pieces_judge(struct pieces *p)
{
    struct history *h = &p->piece.history;
    TRY(load_next(p, INT64_MAX));

    make_ledger(p);
    p->results_n = check_part(h, p->results);
    if (p->n == 1 && p->plan.last) {
        return ERR_OK;
    }

    add_findings(p);
    if (p->plan.last) {
        join_findings(p);
    }
    return ERR_OK;
}

void pieces_hand_over(struct pieces *p, struct load *ret_run)
{
    struct load *run = &p->whole->outline;
    if (p->n == 1) {
        run = &p->piece;
        run_outline_hand_over(p->whole, run);
    }

    *ret_run = *run;
    ret_run->history.ledger = NULL;
    *run = (struct load){0};
}
