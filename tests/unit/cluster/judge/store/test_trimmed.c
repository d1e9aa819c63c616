/* An error of SQLite is not an answer: each access to the run file fails in turn. */
#include "cluster/judge/store/trimmed.h"

#include "tests/unit/unit.h"

#include <sqlite3.h>

static int deny_nth(void *left, int action, const char *, const char *, const char *, const char *)
{
    return action == SQLITE_SELECT && --*(int *)left == 0 ? SQLITE_DENY : SQLITE_OK;
}

static enum err keep_and_read(struct runfile *r, const struct trimmed *t)
{
    int64_t followed = 0;
    struct trimmed *read = NULL;
    TRY(trimmed_keep(r, t));
    TRY(trimmed_followed(r, &followed));
    TRY(trimmed_of_run(r, t->began_us, &read));

    assert_int_equal(followed, t->trims);
    assert_non_null(read);
    trimmed_free(&read);
    return ERR_OK;
}

TEST(test_trimmed__a_query_that_fails_is_an_error)
{
    static struct topology topology;
    struct trimmed *t = trimmed_new();
    t->trims = 3;
    t->cut_us = 7;

    int nth = 0;
    for (int left = 0; left <= 0;) {
        struct runfile *r = NULL;
        assert_int_equal(runfile_open(":memory:", &topology, &r), ERR_OK);
        left = ++nth;
        sqlite3_set_authorizer(runfile_db(r), deny_nth, &left);

        const enum err err = keep_and_read(r, t);
        assert_true((err == ERR_OK) == (left > 0));
        sqlite3_set_authorizer(runfile_db(r), NULL, NULL);
        runfile_free(&r);
    }

    assert_true(nth > 4);
    trimmed_free(&t);
}
