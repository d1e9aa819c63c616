/* Links of a PG side that go down and come back: what the side does during and after the outage,
 * and that the pair does not switch each time. */
#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A    0
#define B    1
#define CALL UINT64_C(0x0100010000000001)

static struct pg_world *alone(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    return w;
}

static struct pg_world *pair(void)
{
    struct pg_world *w = alone();
    pg_world_start(w, B);
    pg_world_run(w, 500);
    return w;
}

/* Flap side A's JTAPI link, or those of both sides, ten times. Returns how often the active side
 * changed. */
static int switches_while_flapping(bool both, int64_t down_ms, int64_t up_ms)
{
    struct pg_world *w = pair();
    int active = A;
    int switches = 0;

    for (int64_t ms = 0; ms < 10 * (down_ms + up_ms); ms += 100) {
        int64_t at = ms % (down_ms + up_ms);
        for (int side = A; side <= (both ? B : A); side++) {
            if (at == 0 || at == down_ms) {
                pg_world_cti(w, side, at == down_ms);
            }
        }

        pg_world_run(w, 100);
        if (pg_world_is_active(w, 1 - active)) {
            active = 1 - active;
            switches++;
        }
    }

    pg_world_run(w, 20000);
    assert_true(pg_world_is_active(w, A) != pg_world_is_active(w, B));
    pg_world_free(w);
    return switches;
}

/* conforms: 56 */
TEST(test_pg_flap__link_that_flaps_ten_times_does_not_bounce_the_pair)
{
    for (int64_t down_ms = 100; down_ms <= 800; down_ms *= 2) {
        for (int64_t up_ms = 100; up_ms <= 1600; up_ms *= 2) {
            assert_true(switches_while_flapping(false, down_ms, up_ms) <= 1);
            assert_true(switches_while_flapping(true, down_ms, up_ms) <= 2);
        }
    }
}

/* Take the provider from the lone side A for a second. Returns how long A is held down
 * afterwards. */
static int64_t held_down_ms(struct pg_world *w)
{
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, A));

    pg_world_cti(w, A, true);
    int64_t ms = 0;
    while (!pg_world_is_active(w, A) && ms < 30000) {
        pg_world_run(w, 100);
        ms += 100;
    }
    return ms;
}

/* conforms: 56 */
TEST(test_pg_flap__flapping_provider_is_held_down_longer_each_time)
{
    struct pg_world *w = alone();
    int64_t waits[3] = {0};

    for (int i = 0; i < 3; i++) {
        waits[i] = held_down_ms(w);
    }
    assert_true(waits[0] >= 900);
    assert_true(waits[1] > waits[0]);
    assert_true(waits[2] > waits[1]);
    pg_world_free(w);
}

TEST(test_pg_flap__hold_down_is_capped_and_reset_by_a_calm_minute)
{
    struct pg_world *w = alone();

    for (int i = 0; i < 3; i++) {
        assert_int_equal(held_down_ms(w), 1000 << i);
    }
    assert_int_equal(held_down_ms(w), 5000);

    pg_world_run(w, 59000);
    assert_int_equal(held_down_ms(w), 5000);

    pg_world_run(w, 60000);
    assert_int_equal(held_down_ms(w), 1000);
    pg_world_free(w);
}

/* The private link, or both sides' links to the controller, flap ten times. */
TEST(test_pg_flap__flapping_private_or_controller_links_cause_at_most_two_switches)
{
    for (unsigned controller = 0; controller <= 1; controller++) {
        struct pg_world *w = pair();
        uint32_t before = pg_world_count(&w->sides[A], EVENT_PG_ACTIVE) +
                          pg_world_count(&w->sides[B], EVENT_PG_ACTIVE);

        for (int i = 0; i < 20; i++) {
            bool up = i % 2 == 1;
            if (controller == 1) {
                pg_world_controller(w, up);
            } else {
                pg_world_private(w, up);
            }
            pg_world_run(w, 700);
        }

        pg_world_run(w, 10000);
        uint32_t after = pg_world_count(&w->sides[A], EVENT_PG_ACTIVE) +
                         pg_world_count(&w->sides[B], EVENT_PG_ACTIVE);
        assert_true(after - before <= 2);
        assert_true(pg_world_is_active(w, A) != pg_world_is_active(w, B));
        pg_world_free(w);
    }
}

TEST(test_pg_flap__refused_side_retries_with_exponential_backoff)
{
    static const int64_t beats[] = {2, 2, 2, 2, 2, 2, 2, 2, 2, 4, 8, 16, 32, 32};
    struct pg_world *w = pair();
    struct pg_world_side *s = &w->sides[B];

    s->sent_n = 0;
    struct instant last = w->now;
    pg_world_private(w, false);
    pg_world_run(w, 12000);
    assert_int_equal(w->refused, 1 + sizeof beats / sizeof beats[0]);
    for (uint32_t i = 1, n = 0; i < s->sent_n; i++) {
        if (s->sent[i].kind == MSG_PG_HELLO) {
            assert_int_equal(instant_since(s->sent[i].at, last).us,
                             beats[n++] * w->topology.timers.private_heartbeat.us);
            last = s->sent[i].at;
        }
    }
    pg_world_free(w);
}

/* Side A loses its provider while the private link is down. B has no provider either, so it is
 * never granted. */
TEST(test_pg_flap__standby_cuts_calls_if_its_peer_returns_inactive_or_with_a_new_epoch)
{
    for (unsigned granted = 0; granted <= 1; granted++) {
        struct pg_world *w = pair();

        pg_world_routed_call(w, A, 0, CALL);
        pg_world_cti(w, B, false);
        pg_world_run(w, 1000);
        pg_world_private(w, false);
        pg_world_cti(w, A, false);
        pg_world_run(w, 1000);
        if (granted == 1) {
            pg_world_cti(w, A, true);
            pg_world_run(w, 2000);
        }

        assert_int_equal(pg_world_is_active(w, A), granted);
        assert_int_equal(w->sides[B].rows_n, 0);

        pg_world_private(w, true);
        assert_int_equal(w->sides[B].rows_n, 1);
        assert_true(w->sides[B].rows[0].partial);
        assert_int_equal(w->sides[B].rows[0].icr_call_key, w->sides[A].rows[0].icr_call_key);
        pg_world_free(w);
    }
}

TEST(test_pg_flap__side_without_a_controller_yields_to_a_peer_that_can_serve)
{
    struct pg_world *w = pair();

    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    w->controller_linked[A] = false;
    pg_link_down(&w->sides[A].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, REASON_TIMEOUT);
    pg_world_run(w, 5000);
    pg_world_cti(w, B, true);
    pg_world_run(w, 999);
    assert_true(pg_world_is_active(w, A));

    pg_world_run(w, 1);
    assert_false(pg_world_is_active(w, A));
    assert_true(pg_world_is_active(w, B));
    pg_world_free(w);
}

TEST(test_pg_flap__active_side_claims_its_epoch_in_a_new_session)
{
    struct pg_world *w = alone();
    struct pg_world_side *s = &w->sides[A];

    pg_world_controller(w, false);
    s->sent_n = 0;
    pg_world_controller(w, true);
    assert_int_equal(s->sent[0].kind, MSG_PG_HELLO);
    assert_true(s->sent[0].hello.wants_active);
    assert_int_equal(s->sent[0].hello.epoch, 1);
    pg_world_free(w);
}

TEST(test_pg_flap__standby_asks_only_after_its_hello_is_answered)
{
    struct pg_world *w = pair();
    struct pg_world_side *s = &w->sides[B];

    pg_world_controller(w, false);
    pg_world_kill(w, A);
    s->sent_n = 0;
    pg_link_up(&s->pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM); /* the controller does not answer */
    pg_world_run(w, 5000);
    assert_int_equal(s->sent_n, 1);
    assert_int_equal(s->sent[0].kind, MSG_PG_HELLO);
    assert_false(s->sent[0].hello.wants_active);

    pg_world_controller(w, true);
    assert_true(pg_world_is_active(w, B));
    pg_world_free(w);
}

TEST(test_pg_flap__waiting_calls_are_requested_again_when_the_controller_returns)
{
    struct pg_world *w = alone();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_controller(w, false);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL + 1, REASON_NONE);
    pg_world_run(w, 3000);
    assert_int_equal(w->routes, 1);
    assert_int_equal(w->sides[A].requests_n, 0); /* no caller was disconnected */

    pg_world_controller(w, true);
    assert_int_equal(w->routes, 3);
    assert_int_equal(w->sides[A].rows_n, 0);
    pg_world_free(w);
}

/* A caller hangs up in the queue, which produces one record. */
static void abandon(struct pg_world *w, uint64_t call)
{
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), call, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), call, REASON_ABANDONED);
}

TEST(test_pg_flap__record_is_not_sent_before_it_is_stored)
{
    struct pg_world *w = alone();
    struct pg_world_side *s = &w->sides[A];

    s->holds_disk = true;
    abandon(w, CALL);
    pg_world_controller(w, false);
    pg_world_controller(w, true);
    assert_int_equal(s->rows_n, 1);
    assert_int_equal(pg_world_sent(s, MSG_RECORD_TCD), 0);

    s->holds_disk = false;
    pg_world_run(w, 0);
    assert_int_equal(pg_world_sent(s, MSG_RECORD_TCD), 1);
    assert_int_equal(s->sent[s->sent_n - 1].outbox, (UINT64_C(1) << 32) + 1);
    pg_world_free(w);
}

TEST(test_pg_flap__only_unacknowledged_records_are_sent_again)
{
    struct pg_world *w = alone();
    struct pg_world_side *s = &w->sides[A];

    abandon(w, CALL);
    abandon(w, CALL + 1);
    assert_int_equal(pg_world_sent(s, MSG_RECORD_TCD), 2);

    struct msg msg = {.kind = MSG_RECORD_ACK};
    msg.record_ack.outbox = s->rows[0].outbox;
    pg_message(&s->pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &msg);
    assert_int_equal(s->trimmed, s->rows[0].outbox);

    pg_world_controller(w, false);
    s->sent_n = 0;
    pg_world_controller(w, true);
    assert_int_equal(pg_world_sent(s, MSG_RECORD_TCD), 1);
    assert_int_equal(s->sent[1].outbox, s->rows[1].outbox); /* after the hello */
    pg_world_free(w);
}

static void path(struct pg_world *w, struct proc_id controller, bool open)
{
    struct msg msg = {.kind = MSG_PG_PATH};
    msg.pg_path.open = open;
    pg_message(&w->sides[A].pg, w->now, LINK_CONTROLLER, controller, &msg);
    pg_world_run(w, 100);
}

TEST(test_pg_flap__side_keeps_its_path_until_it_closes_and_resends_all_on_the_next)
{
    struct pg_world *w = pg_world_new();
    struct pg_world_side *s = &w->sides[A];
    w->topology.procs[w->topology.procs_n++] =
        (struct topology_proc){.name = "icmb", .kind = PROC_ICM, .side = SIDE_B};
    const struct proc_id icmb = topology_proc_named(&w->topology, "icmb");

    pg_world_start(w, A);
    path(w, icmb, true);
    path(w, PG_WORLD_ICM, true);
    abandon(w, CALL);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL + 1, REASON_NONE);
    assert_int_equal(s->controller.v, icmb.v);

    s->sent_n = 0;
    path(w, icmb, false);
    assert_int_equal(s->sent[0].kind, MSG_PG_HELLO);
    assert_int_equal(pg_world_sent(s, MSG_AGENT_UPDATE), PG_WORLD_AGENTS);
    assert_int_equal(pg_world_sent(s, MSG_ROUTE_REQUEST), 1);
    assert_int_equal(pg_world_sent(s, MSG_ROUTE_CANCEL), 1);
    assert_int_equal(pg_world_sent(s, MSG_RECORD_TCD), 1);
    for (uint32_t i = 0; i < s->sent_n; i++) {
        assert_int_equal(s->sent[i].to.v, PG_WORLD_ICM.v);
    }
    pg_world_free(w);
}

TEST(test_pg_flap__a_further_loss_of_a_controller_does_not_delay_the_yield)
{
    struct pg_world *w = pair();
    w->controller_linked[A] = false;

    for (int i = 0; i < 2; i++) {
        pg_link_down(&w->sides[A].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, REASON_TIMEOUT);
        pg_world_run(w, 500);
    }

    assert_false(pg_world_is_active(w, A));
    pg_world_free(w);
}

TEST(test_pg_flap__a_caller_who_is_queued_after_the_route_is_withdrawn)
{
    struct pg_world *w = alone();
    struct pg_world_side *s = &w->sides[A];
    const struct msg queued = {
        .kind = MSG_ROUTE_ANSWER,
        .route_answer = {.request = 1, .call = {CALL}, .kind = ROUTE_QUEUED}};
    s->sent_n = 0;

    pg_message(&s->pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &queued);

    assert_int_equal(pg_world_sent(s, MSG_ROUTE_CANCEL), 1);
    pg_world_free(w);
}
