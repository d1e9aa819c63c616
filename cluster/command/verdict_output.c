#include "cluster/command/verdict_output.h"

#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/junit.h"
#include "cluster/judge/figures/timings.h"
#include "cluster/lab/query/label.h"
#include "cluster/terminal/synonym.h"
#include "cluster/terminal/table.h"
#include "node/base/nearest.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Copy the text up to the next comma, and return what follows the comma. */
static const char *take_word(const char *text, char ret[NEAREST_LEN])
{
    size_t length = strcspn(text, ",");
    if (length >= NEAREST_LEN) {
        exit(outcome_error(OUTCOME_USAGE, "for example --at-most pg_active_ms=1000",
                           "'%.*s' is too long for a bound", (int)length, text));
    }

    snprintf(ret, NEAREST_LEN, "%.*s", (int)length, text);
    return text[length] == ',' ? text + length + 1 : text + length;
}

json_t *verdict_output_bounds(const char *text_or_null)
{
    if (text_or_null == NULL) {
        return NULL;
    }

    /* The loop runs at least once, so that an empty text is an error. */
    json_t *bounds = json_object();
    for (const char *at = text_or_null; *at != '\0' || at == text_or_null;) {
        char word[NEAREST_LEN];
        at = take_word(at, word);
        char *ms = strchr(word, '=');
        if (ms == NULL) {
            exit(outcome_error(OUTCOME_USAGE, "for example --at-most pg_active_ms=1000",
                               "'%s' is not of the form FIELD=MILLISECONDS", word));
        }
        *ms++ = '\0';

        struct nearest near = nearest_to(word);
#define OFFER(field, key) nearest_offer(&near, key);
        TIMINGS_MAP(OFFER)
        if (near.distance != 0) {
            exit(outcome_no_such("field of timings", &near));
        }

        if (json_object_get(bounds, near.best) != NULL) {
            exit(outcome_error(OUTCOME_USAGE, NULL, "%s has two bounds", word));
        }
        json_object_set_new(bounds, near.best,
                            json_integer(options_number(word, ms, 0, INT32_MAX)));
    }
    return bounds;
}

uint32_t verdict_output_kinds(const char *text, const char *example)
{
#define WORD(name, word, ...) ", " #word
    static const char known[] = FAULT_MAP(WORD);
    uint32_t kinds = 0;
    while (*text != '\0' && strcmp(text, "none") != 0) {
        char word[NEAREST_LEN], next[2 * NEAREST_LEN];
        text = take_word(text, word);

        struct nearest near = nearest_to(word);
        for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
            nearest_offer(&near, fault_word(k));
        }
        if (fault_named(word) == FAULT_NONE) {
            snprintf(next, sizeof next, "%s %s", example,
                     synonym_fault(word) != NULL ? synonym_fault(word) : near.best);
            exit(outcome_error(OUTCOME_USAGE, next, "there is no fault '%s'; there are %s", word,
                               &known[2]));
        }
        kinds |= 1u << fault_named(word);
    }
    return kinds;
}

static uint64_t seed_of(const char *text, char **end)
{
    unsigned long long v = strtoull(text, end, 10);
    return text[0] >= '0' && text[0] <= '9' ? v : UINT64_MAX;
}

uint64_t verdict_output_seeds(const char *text, const char *example, uint64_t *ret_first)
{
    char *end = NULL;
    const uint64_t first = seed_of(text, &end);
    const uint64_t last = strncmp(end, "..", 2) == 0 ? seed_of(end + 2, &end) : first;
    if (last == UINT64_MAX || *end != '\0' || last < first ||
        last - first >= VERDICT_OUTPUT_SEEDS_MAX) {
        exit(outcome_error(OUTCOME_USAGE, example,
                           "--seeds takes A..B with A up to B, at most %d of them",
                           VERDICT_OUTPUT_SEEDS_MAX));
    }
    if (last > SCENARIO_SEED_MAX) {
        exit(outcome_error(OUTCOME_USAGE, example,
                           "a seed is %" PRId64 " at most, so that JSON can hold it",
                           SCENARIO_SEED_MAX));
    }

    *ret_first = first;
    return last - first + 1;
}

static const struct junit no_verdict = {.unfinished =
                                            "rehome ended without a verdict: it was interrupted or "
                                            "could not run. Its output says why."};

void verdict_output_withdraw(const char *folder_or_null, const char *junit_or_null)
{
    struct stat st;
    if (folder_or_null != NULL && folder_or_null[0] != '\0') {
        scenario_run_withdraw(folder_or_null);
    }

    /* A pipe or a terminal takes only one document. */
    if (junit_or_null != NULL && stat(junit_or_null, &st) == 0 && S_ISREG(st.st_mode)) {
        outcome_need(junit_write(junit_or_null, &no_verdict));
    }
}

static int make_report_folder(const char *folder_or_null)
{
    if (folder_or_null == NULL) {
        return OUTCOME_DONE;
    }
    if (folder_or_null[0] == '\0') {
        return outcome_error(OUTCOME_EXISTS, NULL, "the folder has no name");
    }
    return workdir_make_output(folder_or_null);
}

void verdict_output_prepare(const char *folder_or_null, const char *junit_or_null)
{
    char path[PATH_MAX], why[PATH_MAX];
    outcome_capture(why, sizeof why);
    int code = make_report_folder(folder_or_null);
    outcome_capture(NULL, 0);
    if (code != OUTCOME_DONE) {
        exit(outcome_error(OUTCOME_EXISTS, "take another --report DIR", "%s", why));
    }

    snprintf(path, sizeof path, "%s", label_or(junit_or_null, ""));
    if (junit_or_null != NULL && access(path, W_OK) != 0 &&
        access(dirname(path), W_OK | X_OK) != 0) {
        exit(outcome_error(OUTCOME_EXISTS, "take another --junit FILE", "cannot write %s: %s",
                           junit_or_null, strerror(errno)));
    }

    if (junit_or_null != NULL && access(junit_or_null, F_OK) != 0) {
        outcome_need(junit_write(junit_or_null, &no_verdict));
    }
}

int verdict_output_print(const struct options *o, struct judge_print_form form,
                         json_t *verdict_or_null, const char *junit_or_null, int code)
{
    if (verdict_or_null == NULL) {
        return code;
    }

    if (o->json) {
        table_json(json_incref(verdict_or_null));
    } else {
        judge_print(verdict_or_null, form);
    }

    int written = junit_write(junit_or_null, &(struct junit){.verdicts = verdict_or_null});
    json_decref(verdict_or_null);
    return written == OUTCOME_DONE ? code : written;
}
