#include "node/role/icm/mds.h"

#include "proto/record.h"
#include "tests/unit/node/role/icm/icm_pair.h"
#include "tests/unit/unit.h"

static struct pair pair;
static const struct proc_id nobody = {0};

static enum mds_state state_of(struct proc_id side)
{
    return pair_of(&pair, side)->mds.state;
}

static void assert_lockstep(void)
{
    const struct mds *a = &pair.sides[0].mds;
    const struct mds *b = &pair.sides[1].mds;
    assert_int_equal(a->seq, b->seq);
    assert_true(mds_sum(a) == mds_sum(b));
    assert_int_equal(a->icm.router.call_keys.next, b->icm.router.call_keys.next);
}

/* Start both controller sides. pga is active, with its path over `side`, and agent 5001 is
 * ready. */
static void serving(struct proc_id side)
{
    pair_start(&pair);
    pair_hello(&pair, PAIR_PGA, side, 0, true);
    pair_agent(&pair, PAIR_PGA, side, 5001, AGENT_STATE_READY);
}

TEST(test_mds__two_sides_that_start_form_a_pair)
{
    pair_start(&pair);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_PAIRED_ENABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();
    assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_PATH)->open);
}

TEST(test_mds__a_side_opens_no_path_while_it_waits_for_its_partner)
{
    pair_make(&pair);

    pair_start_side(&pair, PAIR_ICMA);
    pair_link(&pair, PAIR_PGA, PAIR_ICMA, true);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, 0, true);
    assert_null(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT));
    assert_null(pair_last(&pair, PAIR_PGA, MSG_PG_PATH));

    pair_pass(&pair, 2000, nobody);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_ENABLED);
    assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_PATH)->open);
}

/* conforms: 36 */
TEST(test_mds__both_routers_apply_each_input_and_only_the_active_path_answers)
{
    struct proc_id sides[] = {PAIR_ICMA, PAIR_ICMB};

    for (unsigned i = 0; i < 2; i++) {
        serving(sides[i]);

        pair_route(&pair, PAIR_PGA, sides[i], 77);
        uint32_t answers = 0;
        for (uint32_t k = 0; k < pair.received_n; k++) {
            answers += pair.received[k].kind == MSG_ROUTE_ANSWER;
            if (pair.received[k].kind != MSG_PG_PATH) {
                assert_int_equal(pair.received[k].from.v, sides[i].v);
            }
        }
        assert_int_equal(answers, 1);
        assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer.agent.v, 5001);
        assert_lockstep();
    }
}

/* conforms: 36 */
TEST(test_mds__a_queued_call_survives_the_loss_of_a_side)
{
    struct proc_id sides[] = {PAIR_ICMA, PAIR_ICMB};

    for (unsigned i = 0; i < 2; i++) {
        struct proc_id other = sides[1 - i];
        serving(sides[i]);

        pair_agent(&pair, PAIR_PGA, sides[i], 5001, AGENT_STATE_TALKING);
        pair_route(&pair, PAIR_PGA, sides[i], 77);
        struct msg_route_answer queued = pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer;
        assert_int_equal(queued.kind, ROUTE_QUEUED);

        pair_kill(&pair, sides[i]);
        assert_int_equal(state_of(other), MDS_STATE_ISOLATED_ENABLED);

        pair_hello(&pair, PAIR_PGA, other, PAIR_EPOCH, true);
        assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT)->grant.active);
        assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT)->grant.epoch, PAIR_EPOCH);

        pair_agent(&pair, PAIR_PGA, other, 5001, AGENT_STATE_READY);
        struct msg_route_answer label = pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer;
        assert_int_equal(label.kind, ROUTE_LABEL);
        assert_int_equal(label.key, queued.key);
    }
}

/* conforms: 35 */
TEST(test_mds__an_answer_that_was_lost_with_a_path_is_given_again)
{
    serving(PAIR_ICMA);

    pair_route(&pair, PAIR_PGA, PAIR_ICMA, 77);
    struct msg_route_answer first = pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer;
    pair_kill(&pair, PAIR_ICMA);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMB, PAIR_EPOCH, true);
    pair_agent(&pair, PAIR_PGA, PAIR_ICMB, 5002, AGENT_STATE_READY);
    pair_route(&pair, PAIR_PGA, PAIR_ICMB, 77);

    struct msg_route_answer again = pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer;
    assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->from.v, PAIR_ICMB.v);
    assert_int_equal(again.agent.v, first.agent.v);
    assert_int_equal(again.key, first.key);
}

/* conforms: 35 */
TEST(test_mds__an_input_forwarded_to_a_side_that_dies_is_applied_locally)
{
    serving(PAIR_ICMB);

    struct msg msg = {.kind = MSG_ROUTE_REQUEST};
    msg.route_request = (struct msg_route_request){.epoch = PAIR_EPOCH, .request = 5, .call = {5}};
    snprintf(msg.route_request.dialled, sizeof msg.route_request.dialled, "80001");

    /* B forwards the request to A, which dies before it orders it. */
    mds_message(&pair_of(&pair, PAIR_ICMB)->mds, pair.now, LINK_CONTROLLER, PAIR_PGA, &msg);
    assert_null(pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER));

    pair_kill(&pair, PAIR_ICMA);
    assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer.kind, ROUTE_LABEL);
}

/* conforms: 37 */
TEST(test_mds__a_returning_side_gets_the_state_before_it_serves)
{
    serving(PAIR_ICMA);

    pair_agent(&pair, PAIR_PGA, PAIR_ICMA, 5002, AGENT_STATE_READY);
    pair_agent(&pair, PAIR_PGA, PAIR_ICMA, 5003, AGENT_STATE_TALKING);
    pair_kill(&pair, PAIR_ICMB);
    pair_route(&pair, PAIR_PGA, PAIR_ICMA, 7); /* one agent is reserved, one stays ready */
    pair_start_side(&pair, PAIR_ICMB);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_DISABLED);

    pair_visible(&pair, true);
    pair_private(&pair, true);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();

    pair_kill(&pair, PAIR_ICMA);
    pair_link(&pair, PAIR_PGA, PAIR_ICMB, true);
    pair_link(&pair, PAIR_PGB, PAIR_ICMB, true);
    assert_int_equal(grants_valid(&pair.sides[1].mds.icm.grants, PAIR_PGA, PAIR_EPOCH), true);
}

TEST(test_mds__a_cut_private_link_leaves_one_side_enabled)
{
    serving(PAIR_ICMB);

    pair_private(&pair, false);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_ENABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_DISABLED);
    assert_false(pair_last(&pair, PAIR_PGA, MSG_PG_PATH)->open);

    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, PAIR_EPOCH, true);
    assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT)->grant.active);

    pair_private(&pair, true);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_PAIRED_ENABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();
}

TEST(test_mds__a_side_without_pg_paths_is_disabled_when_the_private_link_is_cut)
{
    serving(PAIR_ICMB);

    pair_link(&pair, PAIR_PGA, PAIR_ICMA, false);
    pair_link(&pair, PAIR_PGB, PAIR_ICMA, false);
    pair_private(&pair, false);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_DISABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);

    pair_link(&pair, PAIR_PGA, PAIR_ICMA, true); /* A has the majority again, but B serves */
    pair_link(&pair, PAIR_PGB, PAIR_ICMA, true);
    pair_pass(&pair, 3000, nobody);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_DISABLED);
}

/* conforms: 33 */
TEST(test_mds__a_lone_side_stops_when_it_loses_the_majority_later)
{
    serving(PAIR_ICMA);
    pair_kill(&pair, PAIR_ICMA);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);

    pair_link(&pair, PAIR_PGA, PAIR_ICMB, false);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_DISABLED);
    assert_false(pair_last(&pair, PAIR_PGB, MSG_PG_PATH)->open);

    pair_link(&pair, PAIR_PGA, PAIR_ICMB, true);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);
    assert_true(pair_last(&pair, PAIR_PGB, MSG_PG_PATH)->open);
}

TEST(test_mds__side_b_takes_over_when_a_lone_side_a_loses_the_majority)
{
    serving(PAIR_ICMA);
    pair_private(&pair, false);
    pair_link(&pair, PAIR_PGA, PAIR_ICMA, false);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_ENABLED); /* half is enough for A */

    pair_link(&pair, PAIR_PGB, PAIR_ICMA, false);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_DISABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);
}

/* conforms: 40 */
TEST(test_mds__two_sides_that_both_served_alone_merge_into_one_pair)
{
    serving(PAIR_ICMA);

    pair_visible(&pair, false);
    pair_private(&pair, false);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_ENABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);

    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 1, 1);
    pair_record(&pair, PAIR_PGB, PAIR_ICMB, 2, 1);
    pair_visible(&pair, true);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_DISABLED);

    pair_private(&pair, true);
    assert_lockstep();
    uint64_t a = 0;
    uint64_t b = 0;
    assert_int_equal(pair_rows(&pair, PAIR_ICMA, &a), 2);
    assert_int_equal(pair_rows(&pair, PAIR_ICMB, &b), 2);
    assert_true(a == b);
}

/* The visible network is faster: B's status PAIRED_ENABLED arrives over it before anything arrives
 * over the private link. */
TEST(test_mds__a_side_does_not_start_alone_while_its_peer_reports_paired_enabled)
{
    serving(PAIR_ICMB);

    pair_link(&pair, PAIR_PGA, PAIR_ICMA, false);
    pair_link(&pair, PAIR_PGB, PAIR_ICMA, false);
    pair_private(&pair, false);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_DISABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);

    pair_link(&pair, PAIR_PGB, PAIR_ICMA, true);
    struct msg msg = {.kind = MSG_MDS_STATUS};
    msg.mds_status = (struct msg_mds_status){.state = MDS_STATE_PAIRED_ENABLED, .majority = true};
    mds_message(&pair_of(&pair, PAIR_ICMA)->mds, pair.now, LINK_CONTROLLER, PAIR_ICMB, &msg);
    pair_settle(&pair);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_ISOLATED_DISABLED);

    pair_private(&pair, true);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_PAIRED_DISABLED);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_ENABLED);
    assert_lockstep();
}

TEST(test_mds__sides_that_served_alone_in_turn_use_different_key_blocks)
{
    pair_start(&pair);

    pair_kill(&pair, PAIR_ICMB);
    uint32_t alone_a = pair.sides[0].mds.icm.router.call_keys.next;
    pair_kill(&pair, PAIR_ICMA);
    pair_start_side(&pair, PAIR_ICMB); /* B comes back first, and knows nothing of A's keys */
    pair_link(&pair, PAIR_PGA, PAIR_ICMB, true);
    pair_link(&pair, PAIR_PGB, PAIR_ICMB, true);
    pair_pass(&pair, 3000, nobody);

    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);
    uint32_t alone_b = pair.sides[1].mds.icm.router.call_keys.next;
    assert_int_equal(alone_a / CALL_KEYS_ALONE % 2, 0);
    assert_int_equal(alone_b / CALL_KEYS_ALONE % 2, 1);
}

static uint32_t granted_to(struct proc_id pg)
{
    const struct pair_received *received = pair_last(&pair, pg, MSG_PG_GRANT);
    return received != NULL && received->grant.active ? received->grant.epoch : 0;
}

/* Restart a side while its partner is dead, and let it start to serve alone. */
static void begins_alone(struct proc_id side)
{
    pair_start_side(&pair, side);
    pair_link(&pair, PAIR_PGA, side, true);
    pair_link(&pair, PAIR_PGB, side, true);
    pair_pass(&pair, 3000, nobody);
    assert_int_equal(state_of(side), MDS_STATE_ISOLATED_ENABLED);
}

/* The pair is split twice, and both sides keep serving each time. In between, B takes A's state. */
TEST(test_mds__sides_that_serve_at_the_same_time_use_different_key_blocks)
{
    uint32_t keys[2][2] = {{0}};
    serving(PAIR_ICMA);

    for (unsigned time = 0; time < 2; time++) {
        pair_visible(&pair, false);

        pair_private(&pair, false);
        for (unsigned side = 0; side < 2; side++) {
            const struct mds *m = &pair.sides[side].mds;
            assert_int_equal(m->state, MDS_STATE_ISOLATED_ENABLED);
            keys[time][side] = m->icm.router.call_keys.next;
            assert_true(m->icm.router.call_keys.durable > m->icm.router.call_keys.next);
        }

        pair_visible(&pair, true);
        pair_private(&pair, true);
        assert_lockstep();
    }

    /* A stays in its block. B took A's state in between, but must still skip its old block. */
    assert_int_equal(keys[0][0] / CALL_KEYS_ALONE, keys[1][0] / CALL_KEYS_ALONE);
    assert_int_equal(keys[0][0] / CALL_KEYS_ALONE % 2, 0);
    assert_int_equal(keys[0][1] / CALL_KEYS_ALONE % 2, 1);
    assert_int_equal(keys[1][1] / CALL_KEYS_ALONE % 2, 1);
    assert_true(keys[1][1] / CALL_KEYS_ALONE > keys[0][1] / CALL_KEYS_ALONE);
}

TEST(test_mds__sides_that_served_alone_never_grant_the_same_epoch)
{
    serving(PAIR_ICMA);

    pair_kill(&pair, PAIR_ICMA);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMB, PAIR_EPOCH, false);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, false);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH + 1, true);

    uint32_t by_b = granted_to(PAIR_PGB);
    assert_true(by_b > PAIR_EPOCH);

    pair_kill(&pair, PAIR_ICMB);
    begins_alone(PAIR_ICMA); /* neither A nor the PG sides know of B's grant */
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, 0, false);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, PAIR_EPOCH, true);
    assert_true(granted_to(PAIR_PGA) > PAIR_EPOCH);
    assert_int_not_equal(granted_to(PAIR_PGA), by_b);
}

/* Both sides serve alone, and B grants an epoch. B then takes the state of A, which never saw that
 * grant, and serves alone again. In two of the cases, A or B restarts in between. */
TEST(test_mds__a_side_does_not_reissue_an_epoch_after_taking_the_state_of_its_peer)
{
    enum { NO_RESTART, A_RESTARTS, B_RESTARTS, CASES };

    for (unsigned c = 0; c < CASES; c++) {
        serving(PAIR_ICMA);

        pair_visible(&pair, false);
        pair_private(&pair, false);
        assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);

        pair_hello(&pair, PAIR_PGA, PAIR_ICMB, PAIR_EPOCH, false);
        pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, false);
        pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, true);
        uint32_t first = granted_to(PAIR_PGB);
        assert_true(first > PAIR_EPOCH);

        pair_visible(&pair, true);
        pair_private(&pair, true);
        assert_lockstep();

        if (c != NO_RESTART) {
            struct proc_id restarted = c == A_RESTARTS ? PAIR_ICMA : PAIR_ICMB;
            pair_kill(&pair, restarted);
            pair_start_side(&pair, restarted);
            pair_visible(&pair, true);
            pair_private(&pair, true);
            pair_link(&pair, PAIR_PGA, restarted, true);
            pair_link(&pair, PAIR_PGB, restarted, true);
            assert_lockstep();
        }

        pair_kill(&pair, PAIR_ICMA);
        assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);

        pair_hello(&pair, PAIR_PGB, PAIR_ICMB, first, false);
        pair_hello(&pair, PAIR_PGA, PAIR_ICMB, PAIR_EPOCH, false);
        pair_hello(&pair, PAIR_PGA, PAIR_ICMB, PAIR_EPOCH, true);
        assert_true(granted_to(PAIR_PGA) > first);
    }
}

TEST(test_mds__an_active_pg_side_keeps_an_epoch_that_the_controller_side_never_saw)
{
    serving(PAIR_ICMA);

    pair_kill(&pair, PAIR_ICMA);
    pair_hello(&pair, PAIR_PGA, PAIR_ICMB, PAIR_EPOCH, false);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, false);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH, true);
    uint32_t by_b = granted_to(PAIR_PGB);
    pair_kill(&pair, PAIR_ICMB);
    begins_alone(PAIR_ICMA);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMA, by_b, true);
    assert_int_equal(granted_to(PAIR_PGB), by_b);
}

TEST(test_mds__a_record_is_acknowledged_when_both_disks_have_it)
{
    serving(PAIR_ICMA);

    pair_of(&pair, PAIR_ICMB)->holds_disk = true;
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 1, 9);
    assert_null(pair_last(&pair, PAIR_PGA, MSG_RECORD_ACK));

    pair_of(&pair, PAIR_ICMB)->holds_disk = false;
    pair_settle(&pair);
    assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_RECORD_ACK)->acked, 9);
}

/* conforms: 38 */
TEST(test_mds__the_gap_of_a_returning_logger_is_filled)
{
    serving(PAIR_ICMA);

    uint32_t key = 0;

    for (; key < 3; key++) {
        pair_record(&pair, PAIR_PGA, PAIR_ICMA, key + 1, key + 1);
    }

    pair_of(&pair, PAIR_ICMB)->holds_disk = true; /* B has more in memory than on disk */
    key++;
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, key, key);
    pair_kill(&pair, PAIR_ICMB);
    pair_of(&pair, PAIR_ICMB)->holds_disk = false;

    for (uint32_t i = 0; i < 3 * RECOVERY_PAGE; i++) {
        key++;
        pair_record(&pair, PAIR_PGA, PAIR_ICMA, key, key);
    }

    pair_start_side(&pair, PAIR_ICMB);
    pair_private(&pair, true);
    uint64_t a = 0;
    uint64_t b = 0;
    assert_int_equal(pair_rows(&pair, PAIR_ICMA, &a), key);
    assert_int_equal(pair_rows(&pair, PAIR_ICMB, &b), key);
    assert_true(a == b);
    assert_true(pair.sides[1].mds.recovery.complete);
    assert_int_equal(pair.sides[0].served, 3 * RECOVERY_PAGE + 1); /* only the missing rows */

    pair_private(&pair, false);
    pair_private(&pair, true);
    assert_int_equal(pair.sides[0].served, 3 * RECOVERY_PAGE + 1);
}

TEST(test_mds__recovery_finds_all_rows_after_the_wall_clock_steps_back)
{
    serving(PAIR_ICMA);

    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 1, 1);

    pair_of(&pair, PAIR_ICMA)->holds_disk = true; /* the next row is on B's disk only */
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 2, 2);
    pair_kill(&pair, PAIR_ICMB);
    pair_kill(&pair, PAIR_ICMA);
    pair_of(&pair, PAIR_ICMA)->holds_disk = false;
    pair_of(&pair, PAIR_ICMA)->skew_us = INT64_C(-3600000000);

    pair_start_side(&pair, PAIR_ICMA);
    pair_link(&pair, PAIR_PGA, PAIR_ICMA, true);
    pair_pass(&pair, 2000, nobody);
    pair_record(&pair, PAIR_PGA, PAIR_ICMA, 3, 3);

    pair_start_side(&pair, PAIR_ICMB);
    pair_private(&pair, true);

    uint64_t a = 0;
    uint64_t b = 0;
    assert_int_equal(pair_rows(&pair, PAIR_ICMA, &a), 3);
    assert_int_equal(pair_rows(&pair, PAIR_ICMB, &b), 3);
    assert_true(a == b);
}

TEST(test_mds__a_record_that_a_pg_sends_with_a_recovery_key_is_rejected)
{
    serving(PAIR_ICMA);

    pair.topology.procs[3].kind = PROC_NODE; /* makes the controller simplex */

    static struct mds alone;
    mds_init(&alone, &pair.topology, PAIR_ICMA, &pair.sides[0].world, PAIR_WALL_US);
    struct msg msg = {.kind = MSG_RECORD_STATE};
    msg.record_state = (struct msg_record_state){
        .outbox = 1, .peripheral = 5000, .agent = {5001}, .wall_us = PAIR_WALL_US};

    uint32_t stored = pair.sides[0].stored_n;
    record_order(&msg, PAIR_PGA, 7);
    mds_message(&alone, pair.now, LINK_CONTROLLER, PAIR_PGA, &msg);
    assert_int_equal(pair.sides[0].stored_n, stored);
    assert_int_equal(alone.icm.rejected, 1);

    record_order(&msg, nobody, 0);
    mds_message(&alone, pair.now, LINK_CONTROLLER, PAIR_PGA, &msg);
    assert_int_equal(pair.sides[0].stored_n, stored + 1);
}

TEST(test_mds__both_routers_use_the_wall_clock_of_the_enabled_side)
{
    serving(PAIR_ICMA);
    struct mds *a = &pair_of(&pair, PAIR_ICMA)->mds;
    struct mds *b = &pair_of(&pair, PAIR_ICMB)->mds;
    const int64_t day_us = INT64_C(86400000000);

    mds_wall(b, b->wall_offset_us + 5 * day_us); /* no effect: B is disabled */
    mds_wall(a, a->wall_offset_us + day_us);
    pair_settle(&pair);
    assert_int_equal(a->icm.router.call_keys.wall_offset_us, a->wall_offset_us - a->clock_us);
    assert_int_equal(b->icm.router.call_keys.wall_offset_us,
                     a->icm.router.call_keys.wall_offset_us);
    assert_lockstep();
}

TEST(test_mds__a_paused_side_hands_control_to_its_partner)
{
    serving(PAIR_ICMA);

    pair_pass(&pair, 1000, PAIR_ICMA); /* B has not timed out yet */
    mds_tick(&pair_of(&pair, PAIR_ICMA)->mds, pair.now);
    pair_settle(&pair);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_ENABLED);
    assert_int_equal(state_of(PAIR_ICMA), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();
    assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_PATH)->open);
}

TEST(test_mds__a_side_that_detects_a_missing_input_fetches_the_state_again)
{
    serving(PAIR_ICMA);

    struct msg msg = {.kind = MSG_MDS_INPUT};
    msg.mds_input = (struct msg_mds_input){.seq = pair.sides[1].mds.seq + 2,
                                           .at_us = pair.sides[1].mds.at_us,
                                           .kind = MDS_INPUT_TICK,
                                           .via = SIDE_A};
    mds_message(&pair.sides[1].mds, pair.now, LINK_PRIVATE, PAIR_ICMA, &msg);
    pair_settle(&pair);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();
}

TEST(test_mds__a_side_that_asked_twice_for_the_state_ends_in_lockstep)
{
    serving(PAIR_ICMA);

    const struct msg again = {.kind = MSG_MDS_STATE_REQUEST};
    mds_message(&pair.sides[0].mds, pair.now, LINK_PRIVATE, PAIR_ICMB, &again);
    pair_settle(&pair);

    pair_route(&pair, PAIR_PGA, PAIR_ICMA, 77);
    assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_ROUTE_ANSWER)->answer.agent.v, 5001);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();
}

TEST(test_mds__a_state_with_a_wrong_checksum_is_fetched_again)
{
    serving(PAIR_ICMA);

    pair_private(&pair, false);
    pair.wrong_sums = 2;
    pair_private(&pair, true);
    assert_int_equal(pair.wrong_sums, 0);
    assert_int_equal(pair.sides[1].mds.icm.rejected, 2);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();
}

TEST(test_mds__a_side_that_was_disabled_begins_without_agents_and_calls)
{
    const struct router *router = &pair.sides[1].mds.icm.router;

    for (unsigned queued = 0; queued <= 1; queued++) {
        serving(PAIR_ICMB);

        if (queued == 1) {
            pair_agent(&pair, PAIR_PGA, PAIR_ICMB, 5001, AGENT_STATE_TALKING);
            pair_route(&pair, PAIR_PGA, PAIR_ICMB, 77);
        }

        pair_private(&pair, false);
        assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_DISABLED);
        assert_int_equal(router_ready(router) + router_queued(router), 1);
        assert_false(pair_last(&pair, PAIR_PGA, MSG_PG_PATH)->open);

        pair_kill(&pair, PAIR_ICMA);
        assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);
        assert_int_equal(router_ready(router) + router_queued(router), 0);
        assert_true(pair_last(&pair, PAIR_PGA, MSG_PG_PATH)->open);
    }
}

TEST(test_mds__no_second_tick_is_ordered_until_the_first_is_acknowledged)
{
    serving(PAIR_ICMA);

    pair_route(&pair, PAIR_PGA, PAIR_ICMA, 7);
    struct mds *a = &pair.sides[0].mds;
    struct instant due = {icm_deadline(&a->icm).us - a->clock_us};
    while (!instant_reached(instant_add(pair.now, duration_ms(50)), due)) {
        pair_pass(&pair, 50, nobody);
    }
    pair.now = due;
    uint64_t before = a->ordered;
    mds_tick(a, pair.now);
    assert_int_equal(a->ordered, before + 1);
    assert_false(instant_reached(pair.now, mds_deadline(a)));

    mds_tick(a, pair.now);
    assert_int_equal(a->ordered, before + 1);

    pair_settle(&pair);
    assert_lockstep();
}

TEST(test_mds__a_side_that_falls_too_far_behind_fetches_the_state_again)
{
    serving(PAIR_ICMA);

    struct msg msg = {.kind = MSG_AGENT_UPDATE};
    msg.agent_update = (struct msg_agent_update){
        .epoch = PAIR_EPOCH, .agent = {5001}, .state = AGENT_STATE_NOT_READY};
    for (uint32_t i = 0; i <= MDS_INPUTS_MAX; i++) { /* B reads none of them */
        pair.mail_n = 0;
        mds_message(&pair.sides[0].mds, pair.now, LINK_CONTROLLER, PAIR_PGA, &msg);
    }

    pair_settle(&pair);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_PAIRED_DISABLED);
    assert_lockstep();

    pair_agent(&pair, PAIR_PGA, PAIR_ICMA, 5001, AGENT_STATE_READY);
    assert_lockstep();
}

/* -- What a restart finds on the disk. -- */

static const struct icm *icm_of(struct proc_id side)
{
    return &pair_of(&pair, side)->mds.icm;
}

static void restart(struct proc_id side)
{
    pair_kill(&pair, side);
    pair_start_side(&pair, side);
}

static void serve_alone(struct proc_id side)
{
    pair_link(&pair, PAIR_PGA, side, true);
    pair_link(&pair, PAIR_PGB, side, true);
    pair_pass(&pair, 1100, nobody);
    assert_int_equal(state_of(side), MDS_STATE_ISOLATED_ENABLED);
}

TEST(test_mds__writes_that_are_under_way_during_a_state_transfer_reach_both_disks)
{
    pair_make(&pair);
    pair_start_side(&pair, PAIR_ICMA);
    pair_of(&pair, PAIR_ICMA)->holds_disk = true;
    serve_alone(PAIR_ICMA);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMA, 0, true);

    pair_start_side(&pair, PAIR_ICMB);
    pair_private(&pair, true);
    pair_of(&pair, PAIR_ICMA)->holds_disk = false;
    pair_settle(&pair);
    const uint32_t durable = icm_of(PAIR_ICMB)->router.call_keys.durable;

    restart(PAIR_ICMB);
    assert_int_equal(icm_of(PAIR_ICMB)->router.call_keys.durable, durable);
    assert_true(grants_valid(&icm_of(PAIR_ICMB)->grants, PAIR_PGB, PAIR_EPOCH));
}

TEST(test_mds__the_older_disk_of_the_peer_does_not_overwrite_a_newer_one)
{
    serving(PAIR_ICMA);
    const struct call_keys old = icm_of(PAIR_ICMA)->router.call_keys;
    pair_kill(&pair, PAIR_ICMA);
    pair_hello(&pair, PAIR_PGB, PAIR_ICMB, PAIR_EPOCH + 1, true);
    const uint32_t durable = icm_of(PAIR_ICMB)->router.call_keys.durable;
    restart(PAIR_ICMB);

    struct mds *b = &pair_of(&pair, PAIR_ICMB)->mds;
    struct msg msg = {.kind = MSG_ROUTE_ANSWER};
    msg.route_answer =
        (struct msg_route_answer){.kind = ROUTE_NONE, .day = old.day, .key = old.durable};
    mds_message(b, pair.now, LINK_PRIVATE, PAIR_ICMA, &msg);
    msg.kind = MSG_PG_GRANT;
    msg.pg_grant =
        (struct msg_pg_grant){.side = SIDE_A, .pair = 5000, .epoch = PAIR_EPOCH, .active = true};
    mds_message(b, pair.now, LINK_PRIVATE, PAIR_ICMA, &msg);
    pair_settle(&pair);

    restart(PAIR_ICMB);
    assert_int_equal(icm_of(PAIR_ICMB)->router.call_keys.durable, durable);
    assert_true(grants_valid(&icm_of(PAIR_ICMB)->grants, PAIR_PGB, PAIR_EPOCH + 1));
}

TEST(test_mds__a_state_transfer_that_breaks_off_does_not_bring_old_keys_back)
{
    serving(PAIR_ICMA);
    pair_kill(&pair, PAIR_ICMA);
    const uint32_t used = icm_of(PAIR_ICMB)->router.call_keys.durable;
    restart(PAIR_ICMB);

    struct mds *b = &pair_of(&pair, PAIR_ICMB)->mds;
    struct msg msg = {.kind = MSG_MDS_STATUS, .mds_status.state = MDS_STATE_PAIRED_ENABLED};
    mds_link_up(b, pair.now, LINK_PRIVATE, PAIR_ICMA);
    mds_message(b, pair.now, LINK_PRIVATE, PAIR_ICMA, &msg);
    msg.kind = MSG_MDS_PAIR;
    msg.mds_pair = (struct msg_mds_pair){.pair = 5000, .highest = PAIR_EPOCH};
    mds_message(b, pair.now, LINK_PRIVATE, PAIR_ICMA, &msg);
    mds_link_down(b, pair.now, LINK_PRIVATE, PAIR_ICMA);

    serve_alone(PAIR_ICMB);
    assert_true(icm_of(PAIR_ICMB)->router.call_keys.next >= used);
}

TEST(test_mds__the_next_range_of_keys_does_not_erase_the_block_of_the_other_side)
{
    serving(PAIR_ICMA);
    pair_visible(&pair, false);
    pair_private(&pair, false);
    assert_int_equal(state_of(PAIR_ICMB), MDS_STATE_ISOLATED_ENABLED);
    const uint32_t used = icm_of(PAIR_ICMB)->router.call_keys.durable;
    pair_private(&pair, true);

    for (uint64_t call = 1; call <= CALL_KEYS_RANGE / 2 + 2; call++) {
        pair.received_n = 0;
        pair_route(&pair, PAIR_PGA, PAIR_ICMA, call);
    }
    pair_kill(&pair, PAIR_ICMB);
    pair_kill(&pair, PAIR_ICMA);
    pair_start_side(&pair, PAIR_ICMB);

    serve_alone(PAIR_ICMB);
    assert_true(icm_of(PAIR_ICMB)->router.call_keys.next >= used);
}

/* A session that replaces another may begin with the status that the loss of the old one caused. */
TEST(test_mds__a_side_notes_the_epochs_of_its_peer_even_if_its_status_came_first)
{
    serving(PAIR_ICMA);
    pair_kill(&pair, PAIR_ICMB);

    struct mds *a = &pair_of(&pair, PAIR_ICMA)->mds;
    struct msg msg = {.kind = MSG_MDS_STATUS, .mds_status.state = MDS_STATE_ISOLATED_DISABLED};
    mds_link_up(a, pair.now, LINK_PRIVATE, PAIR_ICMB);
    mds_message(a, pair.now, LINK_PRIVATE, PAIR_ICMB, &msg);
    msg.kind = MSG_PG_GRANT;
    msg.pg_grant = (struct msg_pg_grant){.side = SIDE_B, .pair = 5000, .epoch = 7, .active = true};
    mds_message(a, pair.now, LINK_PRIVATE, PAIR_ICMB, &msg);

    pair_hello(&pair, PAIR_PGA, PAIR_ICMA, PAIR_EPOCH + 1, true);
    assert_int_equal(pair_last(&pair, PAIR_PGA, MSG_PG_GRANT)->grant.epoch, 8);
}

TEST(test_mds__a_hello_that_comes_late_over_the_old_path_makes_the_side_greet_again)
{
    serving(PAIR_ICMA);
    struct msg msg = {.kind = MSG_PG_HELLO};
    msg.pg_hello = (struct msg_pg_hello){
        .side = SIDE_A, .pair = 5000, .epoch = PAIR_EPOCH, .wants_active = true, .number = 3};
    pair.received_n = 0;
    pair_send(&pair, PAIR_PGA, PAIR_ICMB, &msg);
    assert_null(pair_last(&pair, PAIR_PGA, MSG_PG_PATH));

    msg.pg_hello.number = 2;
    pair_send(&pair, PAIR_PGA, PAIR_ICMA, &msg);
    const struct pair_received *path = pair_last(&pair, PAIR_PGA, MSG_PG_PATH);
    assert_non_null(path);
    assert_true(path->open && proc_id_eq(path->from, PAIR_ICMB));
    assert_lockstep();
}
