#include "cluster/judge/judgement/words/ending_lesson.h"

#include "cluster/judge/check/history/raft_safety.h"
#include "cluster/judge/text/json_text.h"

#include <string.h>

static const json_t *claim_of(const struct judged *j)
{
    return json_object_get(j->steps, "claim");
}

static bool is_intended(const struct judged *j, const struct check_result *r)
{
    const json_t *ids = json_object_get(claim_of(j), "fails");
    for (size_t i = 0; json_is_string(json_array_get(ids, i)); i++) {
        if (strcmp(json_string_value(json_array_get(ids, i)), r->id) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_invariant(const struct check_result *r)
{
    size_t n = 0;
    const struct check *invariants = check_invariants(&n);
    for (size_t i = 0; i < n; i++) {
        if (strcmp(invariants[i].id, r->id) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_own_failure(const struct judged *j)
{
    for (size_t i = 0; i < j->results_n; i++) {
        if (j->results[i].verdict == VERDICT_FAIL && !is_invariant(&j->results[i])) {
            return true;
        }
    }
    return false;
}

bool ending_lesson_omits(const struct judged *j, const struct check_result *r)
{
    if (claim_of(j) == NULL) {
        return false;
    }
    if (is_invariant(r)) {
        return !r->decides || (is_intended(j, r) && has_own_failure(j));
    }
    return !r->decides && r->verdict != VERDICT_PASS && r->verdict != VERDICT_FAIL;
}

static json_t *note_of(const struct judged *j, bool intended)
{
    const struct raft_safety found = raft_safety_of(&j->run.history);
    json_t *note = json_string(intended ? "The lesson intends this failure." : "");
    if (found.loss[0] != '\0') {
        json_text_add(note, "%sOutside Raft's rules, %s.", intended ? " " : "", found.loss);
    }
    return note;
}

json_t *ending_lesson_json(const struct judged *j)
{
    if (claim_of(j) == NULL) {
        return NULL;
    }

    json_t *checks = json_array();
    bool intended = j->verdict == VERDICT_FAIL;
    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        intended = intended && (r->verdict != VERDICT_FAIL || is_intended(j, r));
        if (ending_lesson_omits(j, r)) {
            continue;
        }

        const size_t place = strcmp(r->id, CHECK_CLAIM) == 0 ? 0 : json_array_size(checks);
        json_array_insert_new(checks, place,
                              json_pack("{s:o, s:o, s:s, s:o}", "id", json_text_of(r->id), "title",
                                        json_text_of(r->title), "verdict",
                                        check_verdict_text(r->verdict), "observed",
                                        json_text_of(r->observed)));
    }
    return json_pack("{s:o, s:b, s:o}", "checks", checks, "intended", intended, "note",
                     note_of(j, intended));
}
