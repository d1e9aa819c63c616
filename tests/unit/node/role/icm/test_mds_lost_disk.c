#include "tests/unit/node/role/icm/icm_pair.h"
#include "tests/unit/unit.h"

static struct pair pair;
static const struct proc_id nobody = {0};

/* What a side has given to pga. */
struct issued {
    uint32_t epoch, key;
};

static struct mds *mds_of(struct proc_id side)
{
    return &pair_of(&pair, side)->mds;
}

static void wipe(struct proc_id side)
{
    pair_kill(&pair, side);
    pair_of(&pair, side)->durable_n = 0;
    pair_of(&pair, side)->wiped = true;
}

static void start_alone(struct proc_id side)
{
    pair_start_side(&pair, side);
    pair_link(&pair, PAIR_PGA, side, true);
    pair_link(&pair, PAIR_PGB, side, true);
    pair_pass(&pair, 5000, nobody);
}

static void meet(void)
{
    pair_visible(&pair, true);
    pair_private(&pair, true);
}

/* pga has just started and knows no epoch. It becomes active, and asks for a route. */
static struct issued activate(struct proc_id side)
{
    static uint64_t calls;
    pair.received_n = 0;
    pair_hello(&pair, PAIR_PGA, side, 0, false);
    pair_hello(&pair, PAIR_PGA, side, 0, true);
    const struct pair_received *granted = pair_last(&pair, PAIR_PGA, MSG_PG_GRANT);
    if (granted == NULL || !granted->grant.active) {
        return (struct issued){0};
    }

    struct msg msg = {.kind = MSG_ROUTE_REQUEST};
    calls++;
    msg.route_request = (struct msg_route_request){
        .epoch = granted->grant.epoch, .request = calls, .call = {calls}, .dialled = "80001"};
    pair_send(&pair, PAIR_PGA, side, &msg);
    const struct pair_received *routed = pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER);
    assert_non_null(routed);
    return (struct issued){granted->grant.epoch, routed->answer.key};
}

static struct issued expect_newer(struct proc_id side, struct issued before)
{
    const struct issued now = activate(side);
    assert_true(now.epoch > before.epoch);
    assert_true(now.key > before.key);
    return now;
}

/* Both sides die after they have served, and one returns first, without its disk. */
static struct issued lose_one_disk(struct proc_id empty, struct proc_id partner)
{
    pair_start(&pair);
    const struct issued before = activate(PAIR_ICMA);
    pair_kill(&pair, partner);
    wipe(empty);
    start_alone(empty);
    return before;
}

TEST(test_mds_lost_disk__either_side_waits_for_its_partner_and_then_issues_nothing_again)
{
    const struct proc_id sides[] = {PAIR_ICMA, PAIR_ICMB};
    for (unsigned i = 0; i < 2; i++) {
        const struct issued before = lose_one_disk(sides[i], sides[1 - i]);
        assert_int_equal(mds_of(sides[i])->state, MDS_STATE_ISOLATED_DISABLED);
        assert_int_equal(activate(sides[i]).epoch, 0);
        assert_true(mds_lacks_disk(mds_of(sides[i])));

        pair_start_side(&pair, sides[1 - i]);
        meet();
        assert_false(mds_lacks_disk(mds_of(sides[i])));
        expect_newer(sides[i], before);
    }
}

TEST(test_mds_lost_disk__side_b_serves_alone_although_it_sees_an_empty_side_a)
{
    const struct issued before = lose_one_disk(PAIR_ICMA, PAIR_ICMB);
    pair_start_side(&pair, PAIR_ICMB);
    pair_visible(&pair, true);
    pair_link(&pair, PAIR_PGA, PAIR_ICMB, true);
    pair_link(&pair, PAIR_PGB, PAIR_ICMB, true);
    pair_pass(&pair, 5000, nobody);

    assert_true(mds_awaits_partner(mds_of(PAIR_ICMA)));
    expect_newer(PAIR_ICMB, before);
}

TEST(test_mds_lost_disk__what_only_the_lost_disk_knew_is_not_issued_again)
{
    for (unsigned partner_serves = 0; partner_serves <= 1; partner_serves++) {
        pair_start(&pair);
        struct issued last = activate(PAIR_ICMA);
        pair_kill(&pair, PAIR_ICMB);
        for (unsigned i = 0; i < 20; i++) {
            pair_kill(&pair, PAIR_ICMA);
            start_alone(PAIR_ICMA);
            last = expect_newer(PAIR_ICMA, last);
        }

        wipe(PAIR_ICMA);
        if (partner_serves) {
            start_alone(PAIR_ICMB);
        } else {
            pair_start_side(&pair, PAIR_ICMB);
        }
        start_alone(PAIR_ICMA);
        meet();
        pair_kill(&pair, PAIR_ICMB);
        expect_newer(PAIR_ICMA, last);
    }
}

TEST(test_mds_lost_disk__two_empty_sides_form_a_pair)
{
    pair_start(&pair);
    struct issued last = activate(PAIR_ICMA);

    for (unsigned i = 0; i < 3; i++) {
        wipe(PAIR_ICMA);
        wipe(PAIR_ICMB);
        start_alone(PAIR_ICMB);
        start_alone(PAIR_ICMA);
        meet();
        assert_int_equal(mds_of(PAIR_ICMB)->state, MDS_STATE_PAIRED_DISABLED);
        last = expect_newer(PAIR_ICMA, last);
    }
}

TEST(test_mds_lost_disk__a_released_side_serves_alone_and_issues_nothing_again)
{
    const struct issued before = lose_one_disk(PAIR_ICMA, PAIR_ICMB);
    mds_release(mds_of(PAIR_ICMA), pair.now);
    pair_settle(&pair);

    assert_int_equal(mds_of(PAIR_ICMA)->state, MDS_STATE_ISOLATED_ENABLED);
    expect_newer(PAIR_ICMA, before);
}

TEST(test_mds_lost_disk__the_loss_is_over_only_when_the_leap_is_on_disk)
{
    const struct issued before = lose_one_disk(PAIR_ICMA, PAIR_ICMB);
    struct pair_side *a = pair_of(&pair, PAIR_ICMA);
    a->holds_disk = true;
    pair_start_side(&pair, PAIR_ICMB);
    meet();
    assert_true(mds_lacks_disk(&a->mds));

    a->holds_disk = false;
    pair_settle(&pair);
    assert_false(mds_lacks_disk(&a->mds));

    pair_kill(&pair, PAIR_ICMB);
    pair_kill(&pair, PAIR_ICMA);
    start_alone(PAIR_ICMA);
    expect_newer(PAIR_ICMA, before);
}

static struct issued start_single(void)
{
    pair_make(&pair);
    pair.topology.procs[PAIR_ICMB.v - 1].kind = PROC_NODE;
    start_alone(PAIR_ICMA);
    return expect_newer(PAIR_ICMA, (struct issued){0});
}

TEST(test_mds_lost_disk__a_single_controller_serves_at_once_and_issues_nothing_again)
{
    struct issued last = start_single();
    for (unsigned i = 0; i < 3; i++) {
        wipe(PAIR_ICMA);
        start_alone(PAIR_ICMA);
        assert_false(mds_lacks_disk(mds_of(PAIR_ICMA)));
        last = expect_newer(PAIR_ICMA, last);
    }
}

TEST(test_mds_lost_disk__a_pg_side_that_survived_keeps_its_epoch)
{
    const struct issued before = start_single();
    wipe(PAIR_ICMA);
    start_alone(PAIR_ICMA);

    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, before.epoch, true);
    const struct pair_received *granted = pair_last(&pair, PAIR_PGA, MSG_PG_GRANT);
    assert_true(granted->grant.active);
    assert_int_equal(granted->grant.epoch, before.epoch);
}

/* A restart moves the RecoveryKeys ahead of the clock. A row with a lower one would lie below the
 * partner's bound, and never be fetched. */
TEST(test_mds_lost_disk__new_rows_get_keys_above_those_that_the_partner_has)
{
    pair_start(&pair);
    pair_of(&pair, PAIR_ICMA)->mds.wall_offset_us += RECOVERY_AHEAD_US;
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 1, 1);
    pair_kill(&pair, PAIR_ICMB);
    wipe(PAIR_ICMA);
    start_alone(PAIR_ICMA);
    pair_start_side(&pair, PAIR_ICMB);

    /* Side B sends no rows while its disk is behind. */
    struct pair_side *b = pair_of(&pair, PAIR_ICMB);
    b->mds.recovery.put = UINT64_MAX;
    meet();
    pair_private(&pair, false);
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 2, 2);
    b->mds.recovery.put = 0;
    pair_private(&pair, true);

    uint64_t sum_a = 0, sum_b = 0;
    assert_int_equal(pair_rows(&pair, PAIR_ICMA, &sum_a), 2);
    assert_int_equal(pair_rows(&pair, PAIR_ICMB, &sum_b), 2);
    assert_int_equal(sum_a, sum_b);
}
