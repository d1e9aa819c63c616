#include "node/role/icm/majority.h"

#include "tests/unit/unit.h"

#include <string.h>

static struct topology cluster;
static const struct instant begin = {1000000};

static void sides(uint32_t pgs)
{
    memset(&cluster, 0, sizeof cluster);
    enum err err = topology_profile("lab", &cluster.timers);
    assert_int_equal(err, ERR_OK);
    for (uint32_t i = 0; i < pgs; i++) {
        cluster.procs[cluster.procs_n++].kind = PROC_PG;
    }
}

static struct instant later(void)
{
    return instant_add(begin, duration_ms(60000));
}

static struct majority waited(enum side side, uint32_t devices)
{
    struct majority m;
    majority_init(&m, &cluster, side);
    majority_wait(&m, begin);
    m.devices = devices;
    return m;
}

/* conforms: 33 */
TEST(test_majority__side_a_needs_half_of_the_pg_sides_and_side_b_more)
{
    sides(4);
    for (uint32_t n = 0; n <= 4; n++) {
        struct majority a = waited(SIDE_A, n);
        struct majority b = waited(SIDE_B, n);
        assert_int_equal(majority_may_begin(&a, later()), n >= 2);
        assert_int_equal(majority_may_begin(&b, later()), n >= 3);
    }
}

TEST(test_majority__a_policy_counts_each_pg_pair_once)
{
    const bool b_sides[PROCS_MAX + 1] = {[2] = true, [4] = true};
    const bool one_pair[PROCS_MAX + 1] = {[1] = true, [2] = true};
    sides(4);

    for (uint32_t i = 0; i < 4; i++) {
        cluster.procs[i].pair = 5000 + i / 2;
    }

    for (int once = 0; once < 2; once++) {
        cluster.policies.pg_counts_once = once;
        struct majority b = waited(SIDE_B, 0);
        majority_paths(&b, b_sides);
        assert_int_equal(majority_reached(&b), once);
        majority_paths(&b, one_pair);
        assert_false(majority_reached(&b));
    }
}

TEST(test_majority__a_side_waits_for_the_private_link_first)
{
    sides(2);
    struct majority m = waited(SIDE_A, 2);
    assert_false(majority_may_begin(&m, begin));
    assert_true(majority_may_begin(&m, m.not_before));
    majority_met(&m, begin);
    assert_true(majority_may_begin(&m, begin));
}

/* conforms: 34 */
TEST(test_majority__the_peer_status_decides_when_both_sides_have_a_majority)
{
    static const struct {
        enum side side;
        enum mds_state other;
        bool other_majority, go_on, begin, must_end;
    } cases[] = {
        {SIDE_A, MDS_STATE_PAIRED_ENABLED, true, true, false, false},
        {SIDE_A, MDS_STATE_PAIRED_DISABLED, true, true, true, false},
        {SIDE_A, MDS_STATE_ISOLATED_DISABLED, true, true, true, false},
        {SIDE_A, MDS_STATE_ISOLATED_ENABLED, true, false, false, false},
        {SIDE_B, MDS_STATE_PAIRED_ENABLED, true, false, false, false},
        {SIDE_B, MDS_STATE_PAIRED_ENABLED, false, true, false, false},
        {SIDE_B, MDS_STATE_ISOLATED_DISABLED, true, false, false, false},
        {SIDE_B, MDS_STATE_ISOLATED_DISABLED, false, true, true, false},
        {SIDE_B, MDS_STATE_ISOLATED_ENABLED, false, false, false, true},
    };

    sides(2);

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct majority m = waited(cases[i].side, 2);
        struct msg_mds_status other = {.state = cases[i].other,
                                       .majority = cases[i].other_majority};
        majority_test(&m, &other);
        assert_int_equal(majority_may_go_on(&m, later()), cases[i].go_on);
        assert_int_equal(majority_may_begin(&m, later()), cases[i].begin);
        assert_int_equal(majority_must_end(&m), cases[i].must_end);

        majority_test(&m, NULL);
        assert_true(majority_may_go_on(&m, later()));
        assert_true(majority_may_begin(&m, later()));
        assert_false(majority_must_end(&m));
    }
}
