#include "tests/unit/node/role/icm/icm_pair.h"
#include "tests/unit/unit.h"

static struct pair pair;
static const struct proc_id nobody = {0};

static uint32_t granted_to(struct proc_id pg)
{
    const struct pair_received *received = pair_last(&pair, pg, MSG_PG_GRANT);
    return received != NULL && received->grant.active ? received->grant.epoch : 0;
}

static uint32_t ask_anew(struct proc_id pg, struct proc_id side, uint32_t known)
{
    pair_hello(&pair, pg, side, known, false);
    pair_hello(&pair, pg, side, known, true);
    return granted_to(pg);
}

static void start_alone(struct proc_id side)
{
    pair_start_side(&pair, side);
    pair_link(&pair, PAIR_PGA, side, true);
    pair_link(&pair, PAIR_PGB, side, true);
    pair_pass(&pair, 5000, nobody);
}

/* pga is lost, and pgb asks over side B. Its grant waits for the disk of side A. */
static struct pair_side *begin_grant_to_pgb(void)
{
    pair_start(&pair);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, 0, true);
    pair_link(&pair, PAIR_PGA, PAIR_ICMA, false);
    pair_link(&pair, PAIR_PGA, PAIR_ICMB, false);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, false);

    struct pair_side *a = pair_of(&pair, PAIR_ICMA);
    a->holds_disk = true;
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, true);
    return a;
}

TEST(test_mds_epochs__a_side_that_slept_does_not_reissue_the_epoch_that_it_was_storing)
{
    struct pair_side *a = begin_grant_to_pgb();
    a->holds_disk = false;
    a->durable_n = a->stored_n;
    mds_stored(&a->mds, pair.now, a->durable_n);
    a->alive = false;
    pair_settle(&pair);
    const uint32_t first = granted_to(PAIR_PGB);
    assert_true(first > PAIR_EPOCH);

    pair_pass(&pair, 1000, PAIR_ICMA);
    a->alive = true;
    pair_kill(&pair, PAIR_ICMB);
    pair_link(&pair, PAIR_PGB, PAIR_ICMA, false);
    pair_link(&pair, PAIR_PGA, PAIR_ICMA, true);
    pair_pass(&pair, 3000, nobody);

    assert_true(ask_anew(PAIR_PGA, PAIR_ICMA, PAIR_EPOCH) > first);
}

TEST(test_mds_epochs__a_side_does_not_announce_an_epoch_that_its_lost_peer_may_issue_again)
{
    struct pair_side *a = begin_grant_to_pgb();
    pair_link(&pair, PAIR_PGA, PAIR_ICMB, true); /* side B needs the majority */
    pair_visible(&pair, false);
    pair_kill(&pair, PAIR_ICMA);
    a->holds_disk = false;
    const uint32_t first = granted_to(PAIR_PGB);
    assert_true(first > PAIR_EPOCH);

    pair_kill(&pair, PAIR_ICMB);
    start_alone(PAIR_ICMA);

    assert_int_not_equal(ask_anew(PAIR_PGA, PAIR_ICMA, PAIR_EPOCH), first);
}

TEST(test_mds_epochs__a_kept_epoch_does_not_replace_a_higher_one_on_disk)
{
    pair_start(&pair);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, 0, true);
    pair_kill(&pair, PAIR_ICMB);
    const uint32_t kept = ask_anew(PAIR_PGA, PAIR_ICMA, PAIR_EPOCH);
    pair_link(&pair, PAIR_PGA, PAIR_ICMA, false);
    const uint32_t higher = ask_anew(PAIR_PGB, PAIR_ICMA, kept);
    assert_true(higher > kept);

    pair_kill(&pair, PAIR_ICMA);
    start_alone(PAIR_ICMB);
    pair_start_side(&pair, PAIR_ICMA);
    pair_visible(&pair, true);
    pair_private(&pair, true);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMB, kept, true);
    assert_int_equal(granted_to(PAIR_PGA), kept);

    pair_kill(&pair, PAIR_ICMA);
    pair_kill(&pair, PAIR_ICMB);
    start_alone(PAIR_ICMA);

    assert_true(ask_anew(PAIR_PGA, PAIR_ICMA, kept) > higher);
}

TEST(test_mds_epochs__a_side_with_a_stuck_disk_leaves_the_pair_until_it_can_write)
{
    for (int i = 0; i < 2; i++) {
        pair_start(&pair);
        struct pair_side *stuck = &pair.sides[i];
        const struct proc_id other = pair.sides[1 - i].mds.self;

        stuck->holds_disk = true;
        pair_hello(&pair, PAIR_PGA, other, 0, false);
        pair_hello(&pair, PAIR_PGA, other, 0, true);
        pair_pass(&pair, 3500, nobody);
        assert_false(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT)->grant.active);

        pair_pass(&pair, 1000, nobody);
        assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT)->grant.active);
        assert_int_equal(stuck->mds.state, MDS_STATE_ISOLATED_DISABLED);

        stuck->holds_disk = false;
        pair_settle(&pair);
        assert_int_equal(stuck->mds.state, MDS_STATE_PAIRED_DISABLED);
        assert_int_equal(mds_sum(&pair.sides[0].mds), mds_sum(&pair.sides[1].mds));
    }
}

TEST(test_mds_epochs__the_enabled_side_does_not_leave_for_a_disk_that_is_stuck_too)
{
    pair_start(&pair);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, 0, false);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, 0, true);

    pair.sides[0].holds_disk = true;
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 1, 1);
    pair_pass(&pair, 2000, nobody);
    pair.sides[1].holds_disk = true;
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 2, 2);
    pair_pass(&pair, 10000, nobody);

    assert_int_equal(pair.sides[0].mds.state, MDS_STATE_PAIRED_ENABLED);
    pair_agent(&pair, PAIR_PGA, PAIR_ICMA, 5001, AGENT_STATE_READY);
    pair_route(&pair, PAIR_PGA, PAIR_ICMA, 7);
    assert_int_not_equal(pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer.key, 0);
}
