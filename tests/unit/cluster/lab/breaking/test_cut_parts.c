#include "cluster/lab/breaking/cut_parts.h"

#include "tests/unit/unit.h"

static const struct topology topology = {
    .procs_n = 4,
    .procs = {{.name = "pub", .kind = PROC_NODE, .publisher = true, .host = 1},
              {.name = "sub1", .kind = PROC_NODE, .host = 2},
              {.name = "pga", .kind = PROC_PG, .host = 11},
              {.name = "pgb", .kind = PROC_PG, .host = 12}}};

#define PUB  (UINT64_C(1) << 1)
#define SUB1 (UINT64_C(1) << 2)
#define PGA  (UINT64_C(1) << 3)
#define PGB  (UINT64_C(1) << 4)

static uint64_t from, to;

static int find(const char *text)
{
    static struct cluster_status cluster_status;
    cluster_status.leader.v = 2;
    from = to = 0;
    return cut_parts_find(text, &topology, &cluster_status, &from, &to);
}

TEST(test_cut_parts__names_and_roles_are_parsed_with_or_without_blanks)
{
    assert_int_equal(find("leader,pga / pub , pgb"), OUTCOME_DONE);
    assert_int_equal(from, SUB1 | PGA);
    assert_int_equal(to, PUB | PGB);

    assert_int_equal(find("sub1/pub"), OUTCOME_DONE);
    assert_int_equal(from, SUB1);
    assert_int_equal(to, PUB);
}

TEST(test_cut_parts__rest_is_every_process_not_in_the_other_part)
{
    assert_int_equal(find("sub1 / rest"), OUTCOME_DONE);
    assert_int_equal(from, SUB1);
    assert_int_equal(to, PUB | PGA | PGB);

    assert_int_equal(find("rest / publisher,pga"), OUTCOME_DONE);
    assert_int_equal(from, SUB1 | PGB);
    assert_int_equal(to, PUB | PGA);
}

TEST(test_cut_parts__empty_overlapping_or_malformed_parts_are_refused)
{
    static const char *const bad[] = {
        "sub1", "sub1 / leader",           "sub1 /",      "/ sub1",      "rest / rest", "a / b / c",
        "",     "pub,sub1,pga,pgb / rest", "sub1 / sup2", "sub1,, / pub"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(find(bad[i]), OUTCOME_USAGE);
        assert_int_equal(from | to, 0);
    }
}

TEST(test_cut_parts__an_unfilled_role_is_not_a_usage_error)
{
    assert_int_equal(find("pg:active / pub"), OUTCOME_UNREACHABLE);
    assert_int_equal(cut_parts_known("pg:active / pub", &topology), OUTCOME_DONE);
    assert_int_equal(cut_parts_known("pg:activ / pub", &topology), OUTCOME_USAGE);

    assert_int_equal(cut_parts_known("sub1 pub", &topology), OUTCOME_USAGE);
    assert_int_equal(cut_parts_known("sub1 / ", &topology), OUTCOME_USAGE);
    assert_int_equal(cut_parts_known("sub1 / pub, sub1", &topology), OUTCOME_USAGE);
    assert_int_equal(cut_parts_known("rest / rest", &topology), OUTCOME_USAGE);

    struct cut_parts_wrong w;
    assert_false(cut_parts_check("pub / subl", &topology, &w));
    assert_string_equal(w.why, "there is no process or role 'subl'");
    assert_string_equal(w.near, "sub1");
}
