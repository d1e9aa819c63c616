#include "cluster/judge/check/piece_results.h"

#include "cluster/judge/check/history/counted.h"

#include <string.h>

/* The index of the result with this id; `n` if there is none. */
static size_t index_of(const struct check_result *results, size_t n, const char *id)
{
    size_t i = 0;
    while (i < n && strcmp(results[i].id, id) != 0) {
        i++;
    }
    return i;
}

static bool is_blind(const struct check_result *result)
{
    return result->verdict == VERDICT_INCONCLUSIVE && result->blind;
}

void piece_results_add(struct check_result findings[CHECK_FINDINGS_MAX], size_t *n,
                       const struct check_result *result, const char *where)
{
    const size_t i = index_of(findings, *n, result->id);
    if (i == CHECK_FINDINGS_MAX) {
        return; /* only a file that was edited has so many */
    }

    struct check_result *f = &findings[i];
    if (i == *n) {
        *f = (struct check_result){.verdict = VERDICT_PASS};
        memcpy(f->id, result->id, sizeof f->id);
        (*n)++;
    }
    cases_add(&f->cases, &result->cases);

    const bool first_failure = result->verdict == VERDICT_FAIL && f->verdict != VERDICT_FAIL;
    if (first_failure || (is_blind(result) && f->verdict == VERDICT_PASS)) {
        memcpy(f->title, result->title, sizeof f->title);
        f->must = result->must;
        f->example = result->example;
        check_report(f, result->verdict, "%s: %.400s", where, result->observed);
        f->stood_still = result->stood_still;
    }
}

void piece_results_report_pass(struct check_result *result)
{
    check_report(result, VERDICT_PASS, "%llu %s in all pieces of the run, and no violation",
                 COUNTED(result->cases.judged, "case", "cases"));
}

size_t piece_results_recall(const struct check_result *finding, struct check_result *results,
                            size_t n)
{
    const size_t i = index_of(results, n, finding->id);
    if (i == n) {
        if (finding->verdict != VERDICT_PASS && n < CHECK_FINDINGS_MAX) {
            results[n] = *finding;
            results[n++].must = true;
        }
        return n;
    }

    struct check_result *r = &results[i];
    struct cases cases = finding->cases;
    cases_add(&cases, &r->cases);
    r->cases = cases;
    if (r->verdict == VERDICT_FAIL) {
        return n;
    }

    if (finding->verdict != VERDICT_PASS) {
        r->verdict = finding->verdict;
        r->blind = finding->verdict == VERDICT_INCONCLUSIVE;
        r->must = r->must || finding->must;
        r->example = finding->example;
        r->stood_still = finding->stood_still;
        memcpy(r->observed, finding->observed, sizeof r->observed);
    } else if (r->verdict != VERDICT_PASS && !is_blind(r) && finding->cases.judged > 0) {
        piece_results_report_pass(r); /* the last piece had nothing to judge */
    }
    return n;
}
