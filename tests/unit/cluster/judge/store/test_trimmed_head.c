#include "cluster/judge/store/trimmed.h"

#include "cluster/judge/check/piece_results.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define RELEASED_WORDS "late; this machine stood still for 8.2 s, which can explain that"

static json_t *head_of(const char *observed, bool stood_still)
{
    struct check_result r = {.id = "HOME-1", .blind = true, .stood_still = stood_still};
    snprintf(r.observed, sizeof r.observed, "%s", observed);
    struct trimmed *t = trimmed_new();
    t->trims = 1;
    piece_results_add(t->findings, &t->findings_n, &r, "before the trim");

    char *text = trimmed_head(t);
    json_t *head = json_loads(text, 0, NULL);
    free(text);
    trimmed_free(&t);
    return head;
}

static json_t *released_head_of(const char *observed)
{
    json_t *head = head_of(observed, false);
    json_object_del(json_array_get(json_object_get(head, "findings"), 0), "stood_still");
    return head;
}

/* Takes the reference. */
static bool recalls_standstill(json_t *head)
{
    char folder[] = "/tmp/rehome-trimmed-XXXXXX", path[64];
    assert_non_null(mkdtemp(folder));
    snprintf(path, sizeof path, "%s/" TRIMMED_FILE, folder);
    assert_int_equal(json_dump_file(head, path, JSON_COMPACT), 0);
    json_decref(head);

    struct trimmed *t = NULL;
    assert_int_equal(trimmed_read(folder, NULL, &t), ERR_OK);
    unlink(path);
    rmdir(folder);

    struct check_result r = {.id = "HOME-1", .verdict = VERDICT_PASS};
    piece_results_recall(&t->findings[0], &r, 1);
    trimmed_free(&t);
    return r.stood_still;
}

TEST(test_trimmed_head__a_standstill_outlives_a_trim_whatever_the_sentence_says)
{
    assert_true(recalls_standstill(head_of("late", true)));
    assert_false(recalls_standstill(head_of(RELEASED_WORDS, false)));
}

TEST(test_trimmed_head__the_standstill_in_a_finding_of_an_older_release_is_recognised)
{
    assert_true(recalls_standstill(released_head_of(RELEASED_WORDS)));
    assert_false(recalls_standstill(released_head_of("late")));
}
