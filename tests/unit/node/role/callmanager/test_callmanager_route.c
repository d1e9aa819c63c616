/* route: offers to phones and route points, and their failures. A caller leaves a route point only
 * when the target phone rings, on whichever node that phone is. */
#include "tests/unit/support/callmanager_fixture.h"

/* Phones 1, 2 at node 1, phones 11, 12 at node 2, phones 21, 22 at node 3; CTI at node 3; the route
 * point at `node`. */
static struct cluster *with_route_point(uint16_t node)
{
    struct cluster *c = cluster_new();
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        put(c, n, 10u * (n - 1) + 1);
        put(c, n, 10u * (n - 1) + 2);
    }
    watch(c, 3);
    hold_route_point(c, node);
    return c;
}

/* Phone 1 calls the route point and waits there. */
static struct call_id queue(struct cluster *c)
{
    dial(c, 1, 1, "8000", "");
    assert_int_equal(c->legs[1].state, LEG_QUEUED);
    return call_of(c, 1);
}

/* Deliver mesh messages until one of `kind` is next in the queue. */
static void deliver_until(struct cluster *c, enum msg_kind kind)
{
    static struct letter l;
    while (c->letters_n > 0 && c->letters[0].msg.kind != kind) {
        l = c->letters[0];
        c->letters_n--;
        memmove(&c->letters[0], &c->letters[1], c->letters_n * sizeof c->letters[0]);
        callmanager_message(&c->nodes[l.to].cm, c->now, l.link, (struct proc_id){l.from}, &l.msg);
    }
    assert_true(c->letters_n > 0);
}

/* Send a ROUTE from node 3's CTI Manager without delivering mesh messages. Returns the request
 * id. */
static uint64_t ask_route(struct cluster *c, struct call_id call, const char *number)
{
    static struct msg m;
    static uint64_t id = 1000;
    m.kind = MSG_SDL_REQUEST;
    m.sdl_request = (struct msg_sdl_request){
        .id = ++id, .device = {ROUTE_POINT}, .call = call, .key = KEY_ROUTE};
    snprintf(m.sdl_request.number, NUMBER_LEN, "%s", number);
    callmanager_message(&c->nodes[3].cm, c->now, LINK_LOCAL, (struct proc_id){3}, &m);
    return id;
}

/* The result of a request, or REASON_COUNT if there is none yet. Fails if there are two. */
static enum reason answer_to(const struct cluster *c, uint64_t id)
{
    enum reason reason = REASON_COUNT;
    for (uint32_t i = 0; i < c->log_n; i++) {
        const struct msg *m = &c->log[i].msg;
        if (m->kind == MSG_SDL_REQUEST_RESULT && m->sdl_request_result.id == id) {
            assert_int_equal(reason, REASON_COUNT);
            reason = (enum reason)m->sdl_request_result.reason;
        }
    }
    return reason;
}

static void check_no_calls(const struct cluster *c)
{
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        assert_int_equal(c->nodes[n].cm.parties_n, 0);
        assert_int_equal(callmanager_calls(&c->nodes[n].cm), 0);
    }
}

static void check_still_queued(struct cluster *c)
{
    assert_int_equal(c->legs[1].state, LEG_QUEUED);
    assert_null(heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED));
    assert_null(heard(c, ROUTE_POINT, DEVICE_EVENT_FAILED));
}

TEST(test_callmanager_route__a_busy_phone_leaves_the_caller_in_the_queue)
{
    /* Try each placement of the route point and of the busy phone. */
    for (uint16_t point = 1; point <= 2; point++) {
        for (uint32_t phone = 2; phone <= 22; phone += 10) {
            struct cluster *c = with_route_point(point);
            dial(c, phone, 1, phone == 2 ? "1012" : "1002", "");
            struct call_id call = queue(c);

            char number[NUMBER_LEN];
            snprintf(number, sizeof number, "%u", 1000 + phone);
            assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, number), REASON_BUSY);
            check_still_queued(c);

            assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1021"), REASON_NONE);
            check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
            assert_int_equal(c->legs[1].state, LEG_RINGBACK);
            assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED)->reason,
                             REASON_REDIRECTED);

            assert_int_equal(press(c, 21, call, KEY_ANSWER, ""), REASON_NONE);
            check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 21);
            cluster_free(c);
        }
    }
}

static void forward(struct cluster *c, const char *number, const char *to)
{
    struct msg_command command = {.kind = COMMAND_FORWARD};
    snprintf(command.number, sizeof command.number, "%s", number);
    snprintf(command.text, sizeof command.text, "%s", to);
    assert_int_equal(commit(c, 1, &command).reason, REASON_NONE);
}

TEST(test_callmanager_route__a_routed_call_rings_at_a_phone_that_is_forwarded)
{
    static const char *const targets[] = {"1002", "1021", "1001", "8000", "999"};
    for (size_t i = 0; i < sizeof targets / sizeof targets[0]; i++) {
        struct cluster *c = with_route_point(1);
        forward(c, "1021", targets[i]);
        struct call_id call = queue(c);

        assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1021"), REASON_NONE);
        check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
        cluster_free(c);
    }
}

TEST(test_callmanager_route__a_forward_of_the_route_point_takes_only_new_callers)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    forward(c, "8000", "1002");

    crash(c, 2);
    hold_route_point(c, 1);
    assert_int_equal(c->legs[1].state, LEG_QUEUED);
    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1021"), REASON_NONE);

    dial(c, 22, 1, "8000", "");
    check_leg(c, 2, LEG_RINGING, REASON_NONE, 0);
    cluster_free(c);
}

TEST(test_callmanager_route__an_unregistered_target_keeps_the_caller_queued)
{
    for (uint16_t node = 1; node <= 3; node++) {
        struct cluster *c = with_route_point(1);
        struct call_id call = queue(c);

        /* The phone unregisters, but that is never committed to the registry. */
        uint32_t phone = 10u * (node - 1) + 2;
        static struct msg m;
        m.kind = MSG_STATION_UNREGISTER;
        m.station_unregister = (struct msg_station_unregister){
            .device = {phone}, .epoch = c->epochs[phone], .counter = ++c->counter};
        station(c, node, &m);
        uint32_t proposals = c->proposals_n;
        c->proposals_n = 0;
        assert_int_equal(proposals, 1);

        char number[NUMBER_LEN];
        snprintf(number, sizeof number, "%u", 1000 + phone);
        assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, number), REASON_UNREGISTERED);
        check_still_queued(c);
        cluster_free(c);
    }
}

TEST(test_callmanager_route__a_crash_during_an_offer_keeps_the_caller_queued)
{
    struct cluster *c = with_route_point(1);
    struct call_id call = queue(c);

    uint64_t id = ask_route(c, call, "1011");
    deliver_until(c, MSG_SDL_OFFER);
    assert_int_equal(answer_to(c, id), REASON_COUNT);
    check_still_queued(c);

    crash(c, 2);
    assert_int_equal(answer_to(c, id), REASON_UNREGISTERED);
    check_still_queued(c);

    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1002"), REASON_NONE);
    check_leg(c, 2, LEG_RINGING, REASON_NONE, 0);
    cluster_free(c);
}

TEST(test_callmanager_route__a_session_lost_during_an_offer_stops_the_ringing)
{
    struct cluster *c = with_route_point(1);
    struct call_id call = queue(c);

    uint64_t id = ask_route(c, call, "1011");
    deliver_until(c, MSG_SDL_OFFERED);
    check_leg(c, 11, LEG_RINGING, REASON_NONE, 0);

    c->letters_n = 0; /* messages in flight are lost with the session */
    sdl(c, 1, 2, false);
    settle(c);
    check_leg(c, 11, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    check_still_queued(c);
    assert_int_equal(answer_to(c, id), REASON_UNREGISTERED);
    cluster_free(c);
}

TEST(test_callmanager_route__a_hang_up_by_the_caller_withdraws_the_offer)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    uint64_t id = ask_route(c, call, "1021");
    deliver_until(c, MSG_SDL_OFFERED);

    assert_int_equal(press(c, 1, call, KEY_HANGUP, ""), REASON_NONE);
    assert_int_equal(answer_to(c, id), REASON_NO_CALL);
    check_leg(c, 21, LEG_ENDED, REASON_ABANDONED, 0);
    assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED)->reason, REASON_ABANDONED);
    check_no_calls(c);
    cluster_free(c);
}

TEST(test_callmanager_route__a_second_route_is_refused_while_one_is_pending)
{
    struct cluster *c = with_route_point(1);
    struct call_id call = queue(c);

    uint64_t first = ask_route(c, call, "1011");
    uint64_t second = ask_route(c, call, "1012");
    settle(c);

    assert_int_equal(answer_to(c, first), REASON_NONE);
    assert_int_equal(answer_to(c, second), REASON_BAD_STATE);
    check_leg(c, 11, LEG_RINGING, REASON_NONE, 0);
    assert_int_equal(c->legs[12].state, LEG_IDLE);
    cluster_free(c);
}

TEST(test_callmanager_route__an_answer_that_overtakes_sdl_offered_connects)
{
    /* An ANSWER requested by CTI can reach the call's owner before the phone's node confirms the
     * offer. */
    struct cluster *c = with_route_point(1);
    struct call_id call = queue(c);
    uint64_t id = ask_route(c, call, "1011");
    deliver_until(c, MSG_SDL_OFFERED);

    static struct msg m;
    m.kind = MSG_SDL_REQUEST;
    m.sdl_request =
        (struct msg_sdl_request){.id = 77, .device = {11}, .call = call, .key = KEY_ANSWER};
    callmanager_message(&c->nodes[1].cm, c->now, LINK_SDL, (struct proc_id){3}, &m);
    settle(c);

    assert_int_equal(answer_to(c, 77), REASON_NONE);
    assert_int_equal(answer_to(c, id), REASON_NONE);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 11);
    check_leg(c, 11, LEG_CONNECTED, REASON_NONE, 1);
    assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED)->reason, REASON_REDIRECTED);
    cluster_free(c);
}

TEST(test_callmanager_route__an_unconfirmed_offer_times_out)
{
    struct cluster *c = with_route_point(1);
    struct call_id call = queue(c);
    uint64_t id = ask_route(c, call, "1011");
    deliver_until(c, MSG_SDL_OFFERED);

    static struct letter late;
    late = c->letters[0];
    c->letters_n = 0;

    tick(c, 20000);
    assert_int_equal(answer_to(c, id), REASON_TIMEOUT);
    check_still_queued(c);
    check_leg(c, 11, LEG_ENDED, REASON_TIMEOUT, 0);

    /* The late sdl_offered is ignored. */
    callmanager_message(&c->nodes[1].cm, c->now, LINK_SDL, (struct proc_id){2}, &late.msg);
    check_still_queued(c);

    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1011"), REASON_NONE);
    check_leg(c, 11, LEG_RINGING, REASON_NONE, 0);
    cluster_free(c);
}

TEST(test_callmanager_route__an_offer_survives_a_crash_of_the_route_point_node)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    uint64_t id = ask_route(c, call, "1021");
    deliver_until(c, MSG_SDL_OFFERED);

    static struct letter offered;
    offered = c->letters[0];
    c->letters_n = 0;
    crash(c, 2);
    assert_int_equal(c->legs[1].state, LEG_QUEUED);

    callmanager_message(&c->nodes[1].cm, c->now, LINK_SDL, (struct proc_id){3}, &offered.msg);
    settle(c);
    assert_int_equal(answer_to(c, id), REASON_NONE);
    assert_int_equal(c->legs[1].state, LEG_RINGBACK);

    assert_int_equal(press(c, 21, call, KEY_ANSWER, ""), REASON_NONE);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 21);
    cluster_free(c);
}

TEST(test_callmanager_route__a_refused_call_returns_to_a_route_point_that_moved)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    dial(c, 21, 1, "1022", "");
    uint64_t id = ask_route(c, call, "1021");
    deliver_until(c, MSG_SDL_OFFER);

    static struct letter offer;
    offer = c->letters[0];
    c->letters_n = 0;
    crash(c, 2);
    hold_route_point(c, 1);

    callmanager_message(&c->nodes[3].cm, c->now, LINK_SDL, (struct proc_id){1}, &offer.msg);
    settle(c);
    assert_int_equal(answer_to(c, id), REASON_BUSY);
    assert_int_equal(c->legs[1].state, LEG_QUEUED);
    assert_true(call_id_eq(heard(c, ROUTE_POINT, DEVICE_EVENT_OFFERED)->call, call));

    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1002"), REASON_NONE);
    cluster_free(c);
}

/* Node 2 was cut off. Its registry applies both the loss of the route point and its reopening on
 * node 1 before its CallManager is notified of either. */
TEST(test_callmanager_route__a_former_route_point_owner_reports_its_old_epoch)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    uint32_t epoch = heard(c, ROUTE_POINT, DEVICE_EVENT_OFFERED)->epoch;

    c->nodes[2].alive = false;
    service(c, 2, false);
    hold_route_point(c, 1);
    assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_OFFERED)->epoch, epoch + 2);

    c->nodes[2].alive = true;
    c->log_n = 0;
    const struct registry_change change = {.kind = REGISTRY_CHANGE_DEVICE, .device = {ROUTE_POINT}};
    callmanager_registry_changed(&c->nodes[2].cm, c->now, &change);
    settle(c);

    const struct msg_device_event *over = heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED);
    assert_non_null(over);
    assert_true(call_id_eq(over->call, call));
    assert_int_equal(over->epoch, epoch);
    /* The reason is not a hang-up, because the caller still waits at the new owner. */
    assert_int_equal(over->reason, REASON_OUT_OF_SERVICE);
    assert_int_equal(c->nodes[2].cm.parties_n, 0);
    cluster_free(c);
}

/* Node 2 is declared down and returns at once. Its sdl_gone for the leg that it had is still on its
 * way when node 1 offers the call again, and so node 1 takes it for the answer to that offer. */
static void cross_an_offer_with_an_old_loss(struct cluster *c)
{
    service(c, 2, false);
    service(c, 2, true);
    hold_route_point(c, 2);
}

TEST(test_callmanager_route__an_offer_that_crosses_an_old_loss_is_repeated)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    cross_an_offer_with_an_old_loss(c);
    tick(c, 50);

    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1021"), REASON_NONE);
    check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
    assert_int_equal(c->nodes[2].cm.rejected, 0);
    cluster_free(c);
}

TEST(test_callmanager_route__an_offer_that_crosses_an_old_loss_leaves_no_leg)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = queue(c);
    cross_an_offer_with_an_old_loss(c);

    assert_int_equal(press(c, 1, call, KEY_HANGUP, ""), REASON_NONE);
    check_no_calls(c);
    cluster_free(c);
}

/* Get node 2's permission for the device to fall back to node 1, without registering there yet. */
static void begin_fallback(struct cluster *c, uint32_t device)
{
    static struct msg m;
    m.kind = MSG_STATION_FALLBACK;
    m.station_fallback = (struct msg_station_fallback){
        .device = {device}, .epoch = c->epochs[device], .target = {1}};
    station(c, 2, &m);
    assert_int_equal(last(c, MSG_STATION_FALLBACK_ANSWER)->station_fallback_answer.reason,
                     REASON_NONE);
}

TEST(test_callmanager_route__a_phone_that_is_falling_back_rings_after_its_move)
{
    /* The call is owned by the node that the phone moves to, then by the node that it leaves. */
    for (uint32_t caller = 1; caller <= 12; caller += 11) {
        struct cluster *c = with_route_point(3);
        dial(c, caller, 1, "8000", "");
        struct call_id call = call_of(c, caller);
        begin_fallback(c, 11);

        uint64_t id = ask_route(c, call, "1011");
        settle(c);
        assert_int_equal(answer_to(c, id), REASON_COUNT);
        assert_int_equal(c->legs[caller].state, LEG_QUEUED);

        put(c, 1, 11);
        tick(c, 60);
        assert_int_equal(answer_to(c, id), REASON_NONE);
        check_leg(c, 11, LEG_RINGING, REASON_NONE, 0);
        assert_int_equal(c->legs[caller].state, LEG_RINGBACK);
        assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED)->reason,
                         REASON_REDIRECTED);
        cluster_free(c);
    }
}

TEST(test_callmanager_route__a_stuck_fall_back_keeps_the_caller_queued)
{
    for (uint32_t caller = 1; caller <= 12; caller += 11) {
        struct cluster *c = with_route_point(3);
        dial(c, caller, 1, "8000", "");
        struct call_id call = call_of(c, caller);
        begin_fallback(c, 11);

        uint64_t id = ask_route(c, call, "1011");
        settle(c);
        for (uint32_t i = 0; i < 60 && answer_to(c, id) == REASON_COUNT; i++) {
            begin_fallback(c, 11);
            tick(c, 60);
        }

        assert_int_equal(answer_to(c, id), REASON_UNREGISTERED);
        assert_int_equal(c->legs[caller].state, LEG_QUEUED);
        assert_null(heard(c, ROUTE_POINT, DEVICE_EVENT_DISCONNECTED));
        cluster_free(c);
    }
}

TEST(test_callmanager_route__a_hang_up_during_a_fall_back_cancels_the_retry)
{
    struct cluster *c = with_route_point(3);
    struct call_id call = queue(c);
    begin_fallback(c, 11);
    uint64_t id = ask_route(c, call, "1011");
    settle(c);

    assert_int_equal(press(c, 1, call, KEY_HANGUP, ""), REASON_NONE);
    assert_int_equal(answer_to(c, id), REASON_NO_CALL);

    put(c, 1, 11);
    tick(c, 60);
    assert_int_equal(c->legs[11].state, LEG_IDLE);
    check_no_calls(c);
    cluster_free(c);
}

TEST(test_callmanager_route__a_routed_call_to_a_remote_phone_has_a_ring_timeout)
{
    struct cluster *c = with_route_point(1);
    struct call_id call = queue(c);
    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1011"), REASON_NONE);

    c->now = instant_add(c->now, c->topology.timers.ring_timeout);
    tick(c, 0);
    check_leg(c, 1, LEG_ENDED, REASON_NO_ANSWER, 0);
    check_leg(c, 11, LEG_ENDED, REASON_NO_ANSWER, 0);
    assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_FAILED)->reason, REASON_NO_ANSWER);
    check_no_calls(c);
    cluster_free(c);
}

TEST(test_callmanager_route__a_consultation_in_the_queue_cannot_be_completed)
{
    struct cluster *c = with_route_point(2);
    struct call_id first = talk(c, 1, 2);
    assert_int_equal(press(c, 2, first, KEY_TRANSFER, "8000"), REASON_NONE);
    assert_int_equal(c->legs[2].state, LEG_QUEUED);
    struct call_id second = call_of(c, 2);

    assert_int_equal(press(c, 2, first, KEY_TRANSFER_COMPLETE, ""), REASON_BAD_STATE);
    assert_int_equal(press(c, 2, second, KEY_TRANSFER_COMPLETE, ""), REASON_BAD_STATE);
    assert_int_equal(press(c, 2, second, KEY_CONFERENCE_COMPLETE, ""), REASON_BAD_STATE);
    check_leg(c, 1, LEG_HELD, REASON_NONE, 2);

    assert_int_equal(cti(c, 3, ROUTE_POINT, second, KEY_ROUTE, "1011"), REASON_NONE);
    assert_int_equal(press(c, 2, second, KEY_TRANSFER_COMPLETE, ""), REASON_NONE);
    cluster_free(c);
}

TEST(test_callmanager_route__a_blind_transfer_may_go_to_a_route_point)
{
    struct cluster *c = with_route_point(2);
    struct call_id call = talk(c, 1, 2);

    assert_int_equal(press(c, 2, call, KEY_TRANSFER_BLIND, "8000"), REASON_NONE);
    check_leg(c, 2, LEG_ENDED, REASON_TRANSFERRED, 0);
    check_still_queued(c);
    assert_true(call_id_eq(heard(c, ROUTE_POINT, DEVICE_EVENT_OFFERED)->call, call));

    assert_int_equal(cti(c, 3, ROUTE_POINT, call, KEY_ROUTE, "1011"), REASON_NONE);
    assert_int_equal(press(c, 11, call, KEY_ANSWER, ""), REASON_NONE);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 11);
    cluster_free(c);
}

TEST(test_callmanager_route__reopening_a_route_point_restarts_the_route_timeout)
{
    /* The route point reopens on the node that owns the call, then on another node. */
    for (uint16_t node = 1; node <= 3; node += 2) {
        struct cluster *c = with_route_point(2);
        c->topology.timers.route_timeout = duration_ms(1000);
        queue(c);

        crash(c, 2);
        tick(c, 900);
        hold_route_point(c, node);

        tick(c, 999);
        assert_int_equal(c->legs[1].state, LEG_QUEUED);

        tick(c, 1);
        check_leg(c, 1, LEG_ENDED, REASON_NO_CONTROLLER, 0);
        cluster_free(c);
    }
}
