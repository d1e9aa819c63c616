#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A    0
#define CALL UINT64_C(0x0100010000000001)

static const struct instant now = {1000000};

TEST(test_pg_feed__each_number_is_applied_once_and_in_order)
{
    struct feed f;
    feed_begin(&f, 7);
    assert_int_equal(feed_take(&f, now, 7, 1), FEED_APPLY);
    assert_int_equal(feed_take(&f, now, 7, 1), FEED_REPEATED);
    assert_int_equal(feed_take(&f, now, 7, 2), FEED_APPLY);
    assert_int_equal(feed_take(&f, now, 8, 3), FEED_FOREIGN);
    assert_int_equal(feed_take(&f, now, 7, 4), FEED_GAP);
    assert_true(f.applied == 2);
}

TEST(test_pg_feed__acknowledgement_is_due_after_a_delay_or_enough_events)
{
    struct feed f;
    feed_begin(&f, 7);
    assert_true(feed_deadline(&f).us == INT64_MAX);
    assert_int_equal(feed_take(&f, now, 7, 1), FEED_APPLY);
    assert_false(feed_ack_due(&f, now));
    assert_true(feed_ack_due(&f, instant_add(now, duration_ms(FEED_ACK_MS))));

    for (uint64_t seq = 2; seq <= FEED_ACK_EVENTS; seq++) {
        assert_int_equal(feed_take(&f, now, 7, seq), FEED_APPLY);
    }
    assert_true(feed_ack_due(&f, now));

    feed_acked(&f);
    assert_false(feed_ack_due(&f, now));
}

static struct pg_world *ready(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    return w;
}

TEST(test_pg_feed__gap_is_traced_and_ends_the_provider)
{
    struct pg_world *w = ready();

    w->sides[A].seq++; /* skip a number, as if an event were lost */
    uint64_t before = w->sides[A].provider;
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_CTI_GAP), 1);
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PROVIDER_DOWN), 1);
    assert_false(pg_world_is_active(w, A));
    assert_true(w->sides[A].provider != before);
    pg_world_free(w);
}

TEST(test_pg_feed__short_link_outage_is_resumed_and_replayed_events_are_skipped)
{
    struct pg_world *w = ready();
    struct pg_world_side *s = &w->sides[A];

    uint64_t provider = s->provider;
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    uint64_t applied = s->pg.pim.feed.applied;
    pg_link_down(&s->pg, w->now, LINK_JTAPI, s->cti, REASON_TIMEOUT);
    pg_world_run(w, 100);
    pg_link_up(&s->pg, w->now, LINK_JTAPI, s->cti);
    pg_world_run(w, 100);

    assert_true(s->provider == provider);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(w->routes, 1);

    struct msg msg = {.kind = MSG_CTI_EVENT}; /* replay an event that was applied already */
    msg.cti_event.provider = provider;
    msg.cti_event.seq = applied;
    msg.cti_event.event = (struct msg_device_event){
        .device = pg_world_point(w), .call = {CALL + 1}, .kind = DEVICE_EVENT_OFFERED};
    pg_message(&s->pg, w->now, LINK_JTAPI, s->cti, &msg);
    pg_world_run(w, 100);
    assert_int_equal(w->routes, 1);
    assert_true(s->pg.pim.feed.applied == applied);
    assert_int_equal(pg_world_count(s, EVENT_CTI_GAP), 0);
    pg_world_free(w);
}

TEST(test_pg_feed__long_link_outage_loses_the_provider)
{
    struct pg_world *w = ready();

    pg_world_cti(w, A, false);
    pg_world_run(w, 100);
    assert_true(pg_world_is_active(w, A));

    pg_world_run(w, 200);
    assert_false(pg_world_is_active(w, A));
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PROVIDER_DOWN), 1);
    pg_world_free(w);
}

TEST(test_pg_feed__side_gives_up_at_once_if_its_provider_is_out_of_service_or_not_resumed)
{
    enum { REPORTED_OUT, RESUMED_OUT, NOT_RESUMED, CASES };

    for (int c = 0; c < CASES; c++) {
        struct pg_world *w = ready();
        struct pg_world_side *s = &w->sides[A];

        if (c == REPORTED_OUT) {
            struct msg msg = {.kind = MSG_PROVIDER_STATE};
            msg.provider_state.provider = s->provider;
            msg.provider_state.reason = REASON_SERVICE_LOST;
            pg_message(&s->pg, w->now, LINK_JTAPI, s->cti, &msg);
        } else {
            pg_link_down(&s->pg, w->now, LINK_JTAPI, s->cti, REASON_TIMEOUT);
            assert_true(pg_world_is_active(w, A));
            s->cti_out = c == RESUMED_OUT;
            if (c == NOT_RESUMED) {
                s->provider = 0;
            }
            pg_world_cti(w, A, true);
        }

        assert_false(pg_world_is_active(w, A));
        assert_int_equal(pg_world_count(s, EVENT_PG_STANDBY), 1);
        pg_world_free(w);
    }
}

TEST(test_pg_feed__side_that_gives_up_closes_its_provider_and_opens_another)
{
    struct pg_world *w = ready();
    struct pg_world_side *s = &w->sides[A];

    uint64_t provider = s->provider;
    struct msg msg = {.kind = MSG_PG_GRANT};
    msg.pg_grant = (struct msg_pg_grant){.side = SIDE_A, .pair = 5000, .epoch = 9};
    pg_message(&s->pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &msg);
    pg_world_run(w, 0);

    assert_int_equal(s->closed, provider);
    assert_int_not_equal(s->provider, provider);
    assert_true(s->pg.pim.in_service);
    assert_int_equal(s->monitored_n, 0);
    pg_world_free(w);
}
