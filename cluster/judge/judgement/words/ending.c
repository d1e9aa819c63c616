#include "cluster/judge/judgement/words/ending.h"

#include "cluster/judge/judgement/exercised_json.h"
#include "cluster/judge/judgement/words/ending_lesson.h"
#include "cluster/judge/judgement/words/ending_lines.h"
#include "cluster/judge/judgement/words/ending_programs.h"
#include "cluster/judge/judgement/words/ending_raft.h"
#include "cluster/judge/judgement/words/ending_reason.h"
#include "cluster/judge/judgement/words/ending_tiles.h"
#include "cluster/judge/judgement/words/summary.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/raft_only.h"

#include <stdlib.h>
#include <string.h>

/* A promise may repeat the result of an invariant. The two count as the invariant. */
static bool is_repeat(const struct check_result *r)
{
    return r->same_as[0] != '\0';
}

static bool decides(const struct judged *j, const struct check_result *r)
{
    for (size_t i = 0; i < j->results_n; i++) {
        if (j->results[i].decides && strcmp(j->results[i].same_as, r->id) == 0) {
            return true;
        }
    }
    return r->decides;
}

/* The order of the reasons. A cause comes before the checks that lacked their cases through it. */
enum rank { RANK_USER, RANK_CAUSE, RANK_DECIDES, RANK_BESIDES, RANK_NONE };

static enum rank rank_of(const struct judged *j, const struct check_result *r)
{
    if (is_repeat(r) || (r->decides && ending_lesson_omits(j, r))) {
        return RANK_NONE;
    }
    if (!decides(j, r)) {
        const bool matters = r->verdict == VERDICT_FAIL || strcmp(r->id, CHECK_SKIPPED) == 0;
        return matters ? RANK_BESIDES : RANK_NONE;
    }

    if (strncmp(r->id, RUN_PROGRAMS_CHECK, strlen(RUN_PROGRAMS_CHECK)) == 0) {
        return RANK_USER;
    }
    return r->blind || r->stood_still ? RANK_CAUSE : RANK_DECIDES;
}

static bool is_told_by_another(const struct judged *j, const struct check_result *r)
{
    return unhealed_outage_explains(&j->outage, r) &&
           r != unhealed_outage_teller(&j->outage, j->results, j->results_n);
}

/* Takes the reference. An advice is given only once. */
static void add_reason(json_t *reasons, json_t *reason)
{
    json_t *advice = json_object_get(reason, "advice");
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        if (json_equal(advice, json_object_get(json_array_get(reasons, i), "advice"))) {
            json_string_set(advice, "");
        }
    }
    json_array_append_new(reasons, reason);
}

struct place {
    enum rank rank;
    bool basic;    /* it failed, and check_is_basic */
    int64_t at_us; /* of the check's first violation */
    size_t nth;
};

/* The earliest violation is the most likely cause of the others. But a check may see its violation
 * late: REG-1 dates a lost registration by its acknowledgement, and RAFT-3 by the next election. */
static int by_rank_and_time(const void *a, const void *b)
{
    const struct place *x = a;
    const struct place *y = b;
    if (x->rank != y->rank) {
        return compare(x->rank, y->rank);
    }
    if (x->basic != y->basic) {
        return x->basic ? -1 : 1;
    }
    return x->at_us != y->at_us ? compare(x->at_us, y->at_us)
                                : compare((int64_t)x->nth, (int64_t)y->nth);
}

/* The results that are told, in their order. The caller frees them. */
static struct place *order_reasons(const struct judged *j, size_t *ret_n)
{
    struct place *all = memory_new(j->results_n + 1, sizeof *all);
    size_t n = 0;

    for (size_t i = 0; i < j->results_n; i++) {
        const struct check_result *r = &j->results[i];
        if (rank_of(j, r) != RANK_NONE && !is_told_by_another(j, r)) {
            const bool basic = r->verdict == VERDICT_FAIL && check_is_basic(r);
            all[n++] = (struct place){rank_of(j, r), basic, judged_failed_us(j, r), i};
        }
    }

    qsort(all, n, sizeof *all, by_rank_and_time);
    *ret_n = n;
    return all;
}

static void add_reasons(const struct judged *j, json_t *ending)
{
    json_t *reasons = json_array();
    json_t *also = json_string("");
    bool quoted = false;

    size_t n = 0;
    struct place *all = order_reasons(j, &n);
    for (const struct place *p = all; p < all + n; p++) {
        if (json_array_size(reasons) < ENDING_REASONS_MAX) {
            const bool quotes = !quoted && p->rank != RANK_USER;
            add_reason(reasons, ending_reason_json(j, p->nth, quotes));
            quoted = quoted || quotes;
        } else {
            json_text_add(also, "%s %s", json_string_length(also) == 0 ? "Also not passed:" : ",",
                          j->results[p->nth].id);
        }
    }
    free(all);

    json_object_set_new(ending, "reasons", reasons);
    json_object_set_new(ending, "also", also);
}

/* Whether a check had something to judge, but could not. The reader must learn of that. */
static bool saw_too_little(const struct check_result *r)
{
    const bool had_cases = r->cases.judged + cases_excused(&r->cases) > 0;
    return r->verdict == VERDICT_INCONCLUSIVE &&
           (had_cases || r->blind || strcmp(r->id, CHECK_STEP) == 0);
}

/* "18 of 18 checks passed; 3 more had nothing to judge." */
static void add_checks(const struct judged *j, json_t *ending)
{
    uint32_t passed = 0, missed = 0, failed = 0, doubtful = 0, idle = 0;
    const bool is_lesson = json_object_get(ending, "lesson") != NULL;
    json_t *ids = json_string("");

    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (is_lesson ? ending_lesson_omits(j, r) : is_repeat(r)) {
            continue;
        }

        if (r->verdict == VERDICT_PASS) {
            passed++;
        } else if (rank_of(j, r) != RANK_NONE) {
            missed++;
            failed += r->verdict == VERDICT_FAIL;
        } else if (saw_too_little(r)) {
            json_text_add(ids, "%s%s", doubtful > 0 ? ", " : "", r->id);
            doubtful++;
        } else {
            idle++;
        }
    }

    json_t *text = json_sprintf("%u of %u checks passed", passed, passed + missed);
    if (failed > 0) {
        json_text_add(text, ", %u failed", failed);
    }
    if (missed > failed) {
        json_text_add(text, ", %u inconclusive", missed - failed);
    }

    /* An exercise asks one question, and most checks are about others. */
    const bool is_exercise = raft_only(j->run.history.topology);
    if (doubtful > 0 && !is_exercise) {
        json_text_add(text, "; %u more saw too little to judge (%s)", doubtful,
                      json_string_value(ids));
    }
    if (idle > 0 && !is_exercise) {
        json_text_add(text, "; %u more had nothing to judge", idle);
    }
    json_text_add(text, ".");
    json_decref(ids);

    json_object_set_new(ending, "checks", text);
    json_object_set_new(ending, "passed", json_integer(passed));
    json_object_set_new(ending, "counted", json_integer(passed + missed));
}

/* A lesson or an exercise shows one thing, and is no test of the others. */
static json_t *never_json(const struct judged *j, const json_t *ending)
{
    if (json_object_get(ending, "lesson") != NULL || j->figures.story != NULL) {
        return json_string("");
    }
    return exercised_json_never(&j->figures.exercised, j->run.history.topology,
                                j->run.trimmed != NULL);
}

/* A lesson or an exercise tells its own story, and without a fault there is no cost. */
static json_t *tiles_json(const struct judged *j, const json_t *ending)
{
    const bool has_story =
        json_object_get(ending, "lesson") != NULL || json_object_get(ending, "raft") != NULL;
    return has_story || j->figures.effects.faults_n == 0 ? json_array() : ending_tiles_json(j);
}

bool ending_tells_never(const char *scenario)
{
    return strcmp(scenario, "chaos") == 0;
}

json_t *ending_json(const struct judged *j)
{
    char summary[SUMMARY_LEN];
    json_t *ending = json_object();

    add_reasons(j, ending);
    json_object_set_new(ending, "programs", ending_programs_json(j));
    json_object_set_new(ending, "cost", json_text_of(summary_of(j, summary)));
    json_object_set_new(ending, "brief", json_text_of(summary_brief(j, summary)));
    json_object_set_new(ending, "lines", ending_lines_json(j));
    json_object_set_new(ending, "raft",
                        ending_raft_json(&j->figures, j->steps, j->results, j->results_n));
    json_object_set_new(ending, "lesson", ending_lesson_json(j));
    json_object_set_new(ending, "tiles", tiles_json(j, ending));
    json_object_set_new(ending, "never", never_json(j, ending));
    add_checks(j, ending);
    return ending;
}
