#include "tests/unit/node/role/ctimanager/ctimanager_fixture.h"

static void device_event(struct cluster *c, uint32_t device, uint32_t epoch, uint64_t call)
{
    static struct msg msg;
    msg.kind = MSG_SDL_EVENT;
    msg.sdl_event.event = (struct msg_device_event){
        .device = {device}, .epoch = epoch, .call = {call}, .kind = DEVICE_EVENT_RINGING};
    ctimanager_message(&c->m, c->now, LINK_LOCAL, SUB1, &msg);
}

static void acknowledge(struct cluster *c, uint64_t provider, uint64_t seq)
{
    static struct msg msg;
    msg.kind = MSG_CTI_EVENT_ACK;
    msg.cti_event_ack = (struct msg_cti_event_ack){.provider = provider, .seq = seq};
    from_pg(c, &msg);
}

/* conforms: 26 */
TEST(test_ctimanager__monitors_are_confirmed_one_by_one_at_the_rate)
{
    struct cluster *c = start();
    monitor_all(c, open_provider(c, 0, 0));

    run(c, 110);
    assert_in_range(ctimanager_monitors(&c->m), 40, 55);

    run(c, 112);
    assert_int_equal(ctimanager_monitors(&c->m), PHONES + DIALLED);

    int64_t at = 0;
    for (uint32_t i = 0; i < c->sent_n; i++) {
        if (c->sent[i].kind == MSG_MONITOR_CONFIRMED) {
            assert_true(c->sent[i].at.us - at >= 2000);
            at = c->sent[i].at.us;
            assert_true(c->sent[i].confirmed.in_service);
        }
    }
    stop(c);
}

TEST(test_ctimanager__phone_monitors_are_confirmed_at_their_own_rate)
{
    struct cluster *c = start();
    c->topology.timers.point_monitors_per_s = 5;
    c->topology.timers.phone_monitors_per_s = 50;

    monitor_all(c, open_provider(c, 0, 0));
    run(c, 1000 * DIALLED / 5 + 1000 * PHONES / 50 - 1);
    assert_int_equal(ctimanager_monitors(&c->m), PHONES + DIALLED - 1);

    run(c, 1);
    assert_int_equal(ctimanager_monitors(&c->m), PHONES + DIALLED);
    stop(c);
}

/* conforms: 15 */
TEST(test_ctimanager__route_points_are_opened_at_the_first_living_callmanager)
{
    struct cluster *c = start();

    ready(c);
    assert_int_equal(c->proposed, DIALLED);
    for (uint32_t i = 0; i < DIALLED; i++) {
        assert_int_equal(registry_owner(&c->registry, topology_route_point(&c->topology, i)).v, 1);
    }

    service(c, SUB1, false, 1);
    run(c, 100);
    for (uint32_t i = 0; i < DIALLED; i++) {
        assert_int_equal(registry_owner(&c->registry, topology_route_point(&c->topology, i)).v, 2);
    }
    stop(c);
}

/* A new cluster in which only the second member of the group has come up so far. */
static struct cluster *start_without_the_first_member(void)
{
    struct cluster *c = start();
    c->topology.groups[0].members[0] = SUB2;
    c->topology.groups[0].members[1] = SUB1;
    registry_init(&c->registry, &c->topology, (struct registry_watch){0});
    service(c, SUB1, true, 1);

    monitor_all(c, open_provider(c, 0, 0));
    run(c, 1000);
    assert_int_equal(c->proposed, 0);
    return c;
}

TEST(test_ctimanager__a_new_route_point_waits_for_its_first_member)
{
    struct cluster *c = start_without_the_first_member();

    service(c, SUB2, true, 1);
    run(c, 10);
    assert_int_equal(registry_owner(&c->registry, topology_route_point(&c->topology, 0)).v, SUB2.v);
    stop(c);
}

TEST(test_ctimanager__a_first_member_that_never_starts_is_passed_over)
{
    struct cluster *c = start_without_the_first_member();

    run(c, 1200);
    assert_int_equal(registry_owner(&c->registry, topology_route_point(&c->topology, 0)).v, SUB1.v);
    stop(c);
}

TEST(test_ctimanager__a_lost_route_point_proposal_is_retried)
{
    struct cluster *c = start();
    c->commits = false;

    monitor_all(c, open_provider(c, 0, 0));
    run(c, 1200);
    assert_true(c->proposed >= 2 * DIALLED);
    assert_true(c->proposed <= 4 * DIALLED);

    run(c, 2000);
    assert_int_equal(ctimanager_monitors(&c->m), PHONES + DIALLED); /* some are out of service */
    stop(c);
}

/* conforms: 19 */
TEST(test_ctimanager__a_pg_side_wired_to_another_node_is_rejected)
{
    struct cluster *c = start();
    static struct msg msg;
    msg.kind = MSG_PROVIDER_OPEN;
    msg.provider_open = (struct msg_provider_open){0};
    uint32_t before = c->sent_n;

    ctimanager_message(&c->m, c->now, LINK_JTAPI, PGB, &msg);
    assert_int_equal(c->sent_n, before);
    assert_int_equal(ctimanager_providers(&c->m), 0);
    assert_true(c->m.rejected == 1);
    stop(c);
}

TEST(test_ctimanager__events_are_numbered_without_gaps)
{
    struct cluster *c = start();
    ready(c);

    for (uint32_t i = 1; i <= 20; i++) {
        device_event(c, i, 1, 100 + i);
    }

    uint64_t seq = 0;
    for (uint32_t i = 0; i < c->sent_n; i++) {
        assert_int_equal(c->sent[i].kind, MSG_CTI_EVENT);
        assert_true(c->sent[i].event.seq == seq + 1 || seq == 0);
        seq = c->sent[i].event.seq;
    }
    assert_int_equal(c->sent_n, 20);
    stop(c);
}

TEST(test_ctimanager__resume_replays_what_is_not_acknowledged)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);
    for (uint32_t i = 1; i <= 5; i++) {
        device_event(c, i, 1, 100 + i);
    }
    uint64_t first = c->sent[0].event.seq;
    acknowledge(c, provider, first + 1);

    ctimanager_link_down(&c->m, c->now, LINK_JTAPI, PGA, REASON_TIMEOUT);
    device_event(c, 6, 1, 106);
    run(c, 500);

    c->sent_n = 0;
    assert_true(open_provider(c, provider, first + 2) == provider);
    assert_true(c->sent[0].opened.resumed);
    assert_int_equal(count(c, MSG_CTI_EVENT), 3);
    assert_int_equal(c->sent[1].kind, MSG_PROVIDER_REACH);
    assert_true(c->sent[2].event.seq == first + 3);
    assert_true(c->sent[4].event.seq == first + 5);
    stop(c);
}

TEST(test_ctimanager__a_disconnected_provider_expires_after_cti_misses)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    ctimanager_link_down(&c->m, c->now, LINK_JTAPI, PGA, REASON_TIMEOUT);
    run(c, 2900);
    assert_int_equal(ctimanager_providers(&c->m), 1);

    run(c, 200);
    assert_int_equal(ctimanager_providers(&c->m), 0);

    uint64_t next = open_provider(c, provider, 0);
    assert_true(next != provider);
    assert_false(last_of(c, MSG_PROVIDER_OPENED)->opened.resumed);
    stop(c);
}

/* The provider was briefly out of service while its link was already dead, but not yet detected. */
TEST(test_ctimanager__provider_without_its_monitors_is_not_resumed)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    ctimanager_local_callmanager(&c->m, c->now, false);
    ctimanager_local_callmanager(&c->m, c->now, true);
    ctimanager_link_down(&c->m, c->now, LINK_JTAPI, PGA, REASON_TIMEOUT);

    uint64_t next = open_provider(c, provider, c->m.providers[0].seq);
    assert_true(next != provider);
    assert_false(last_of(c, MSG_PROVIDER_OPENED)->opened.resumed);
    assert_true(last_of(c, MSG_PROVIDER_OPENED)->opened.in_service);

    ctimanager_link_down(&c->m, c->now, LINK_JTAPI, PGA, REASON_TIMEOUT);
    assert_true(open_provider(c, next, 0) == next);
    assert_true(last_of(c, MSG_PROVIDER_OPENED)->opened.resumed);
    stop(c);
}

TEST(test_ctimanager__a_disconnected_provider_is_closed_if_service_is_lost)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    ctimanager_link_down(&c->m, c->now, LINK_JTAPI, PGA, REASON_TIMEOUT);
    assert_int_equal(ctimanager_providers(&c->m), 1);

    ctimanager_local_callmanager(&c->m, c->now, false);
    assert_int_equal(ctimanager_providers(&c->m), 0);

    ctimanager_local_callmanager(&c->m, c->now, true);
    assert_true(open_provider(c, provider, 0) != provider);
    assert_false(last_of(c, MSG_PROVIDER_OPENED)->opened.resumed);
    stop(c);
}

TEST(test_ctimanager__full_replay_buffer_closes_the_provider)
{
    struct cluster *c = start();
    ready(c);

    for (uint32_t i = 0; i <= PROVIDER_REPLAY_MIN; i++) {
        device_event(c, 1, 1, 100 + i);
    }

    assert_int_equal(ctimanager_providers(&c->m), 0);
    const struct sent *s = last_of(c, MSG_PROVIDER_STATE);
    assert_non_null(s);
    assert_false(s->state.in_service);
    assert_int_equal(s->state.reason, REASON_OVERFLOW);
    stop(c);
}

TEST(test_ctimanager__a_moved_device_goes_out_of_service_and_back_in)
{
    struct cluster *c = start();
    ready(c);

    register_phone(c, 7, SUB2, 2);
    assert_int_equal(count(c, MSG_CTI_EVENT), 2);
    assert_int_equal(c->sent[0].event.event.kind, DEVICE_EVENT_OUT_OF_SERVICE);
    assert_int_equal(c->sent[0].event.event.epoch, 1);
    assert_int_equal(c->sent[1].event.event.kind, DEVICE_EVENT_IN_SERVICE);
    assert_true(c->sent[1].event.event.epoch > 1);

    c->sent_n = 0;
    device_event(c, 7, 1, 5); /* a late event from the old owner */
    assert_int_equal(c->sent_n, 0);
    stop(c);
}

TEST(test_ctimanager__losing_the_callmanager_fails_requests_and_drops_monitors)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    static struct msg msg;
    msg.kind = MSG_CTI_REQUEST;
    msg.cti_request = (struct msg_cti_request){
        .provider = provider, .id = 9, .device = {101}, .call = {77}, .key = KEY_ROUTE};
    from_pg(c, &msg);
    assert_int_equal(count(c, MSG_SDL_REQUEST), 1);

    ctimanager_local_callmanager(&c->m, c->now, false);
    assert_int_equal(last_of(c, MSG_CTI_RESULT)->result.reason, REASON_SERVICE_LOST);
    assert_false(last_of(c, MSG_PROVIDER_STATE)->state.in_service);
    assert_int_equal(ctimanager_monitors(&c->m), 0);

    open_provider(c, 0, 0);
    assert_false(last_of(c, MSG_PROVIDER_OPENED)->opened.in_service);

    ctimanager_local_callmanager(&c->m, c->now, true);
    assert_true(last_of(c, MSG_PROVIDER_STATE)->state.in_service);
    stop(c);
}

TEST(test_ctimanager__requests_for_3000_waiting_callers_are_all_passed_on)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    static struct msg msg;
    for (uint64_t id = 1; id <= 3000; id++) {
        msg.kind = MSG_CTI_REQUEST;
        msg.cti_request = (struct msg_cti_request){
            .provider = provider, .id = id, .device = {101}, .call = {id}, .key = KEY_ROUTE};
        from_pg(c, &msg);
    }
    assert_int_equal(count(c, MSG_SDL_REQUEST), 3000);
    assert_int_equal(count(c, MSG_CTI_RESULT), 0);
    stop(c);
}

TEST(test_ctimanager__a_result_is_sent_once_with_the_pg_sides_request_id)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    static struct msg msg;
    msg.kind = MSG_CTI_REQUEST;
    msg.cti_request = (struct msg_cti_request){
        .provider = provider, .id = 4711, .device = {101}, .call = {77}, .key = KEY_ROUTE};
    from_pg(c, &msg);

    uint64_t ours = last_of(c, MSG_SDL_REQUEST)->request.id;
    msg.kind = MSG_SDL_REQUEST_RESULT;
    msg.sdl_request_result =
        (struct msg_sdl_request_result){.id = ours, .origin = SUB1, .reason = REASON_BUSY};
    ctimanager_message(&c->m, c->now, LINK_LOCAL, SUB1, &msg);
    ctimanager_message(&c->m, c->now, LINK_LOCAL, SUB1, &msg);

    assert_int_equal(count(c, MSG_CTI_RESULT), 1);
    assert_true(last_of(c, MSG_CTI_RESULT)->result.id == 4711);
    assert_int_equal(last_of(c, MSG_CTI_RESULT)->result.reason, REASON_BUSY);
    stop(c);
}

TEST(test_ctimanager__a_crash_drops_all_providers_and_sends_nothing)
{
    struct cluster *c = start();
    uint64_t provider = ready(c);

    ctimanager_reset(&c->m);
    assert_int_equal(c->sent_n, 0);
    assert_int_equal(ctimanager_providers(&c->m), 0);
    assert_true(ctimanager_deadline(&c->m).us == INT64_MAX);

    ctimanager_start(&c->m, c->now, (struct incarnation){4});
    ctimanager_local_callmanager(&c->m, c->now, true);
    assert_true(open_provider(c, provider, 0) != provider);
    stop(c);
}
