/* Setting up and clearing calls of SIP phones, and their dialogs. */
#include "node/edge/sip/sip_call_setup.h"
#include "node/edge/sip/sip_trunk.h"
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

static void check_idle(void)
{
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        assert_int_equal(site->c->nodes[n].cm.parties_n, 0);
        for (uint32_t v = 1; v <= GATEWAY; v++) {
            assert_int_equal(site->hooks[n].calls->counts[v], 0);
        }
    }
}

static void check_fails(struct ua *u, const char *number, const char *status)
{
    ua_dial(u, number, "", ua_sdp(u, 4000, "sendrecv"));
    ua_expect(u, "100");
    ua_expect(u, status);
    assert_true(ua_got(u, "Warning: 399 "));
    ua_ack_refusal(u);
}

TEST(test_sip_call__two_phones_on_two_nodes_talk_and_hang_up)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    assert_true(sip_text_is(b->got.from.user, "1001"));
    assert_true(ua_got(b, "c=IN IP4 127.0.2.1\r\n"));

    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");
    ua_expect(a, "200");
    assert_true(ua_got(a, "c=IN IP4 127.0.2.2\r\n"));
    ua_request(a, "ACK", "", "");
    assert_int_equal(site_leg(3, 2)->state, LEG_CONNECTED);

    ua_request(b, "BYE", "", "");
    ua_expect(b, "200");
    ua_expect(a, "BYE");
    check_idle();
    site_close();
}

TEST(test_sip_call__a_leg_has_the_events_of_a_phone_in_a_fleet)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    site_run(1000);
    ua_request(a, "BYE", "", "");

    const struct event *begin = site_event(EVENT_CALL_BEGIN, 1);
    assert_int_equal(begin->value, CALL_DIALLED);
    assert_string_equal(begin->text, "1002");
    assert_int_equal(site_event(EVENT_CALL_BEGIN, 2)->value, CALL_RANG);
    assert_int_equal(site_event(EVENT_CALL_STATE, 2)->value, LEG_CONNECTED);
    for (uint32_t v = 1; v <= 2; v++) {
        const struct event *end = site_event(EVENT_CALL_END, v);
        assert_int_equal(end->call.v, begin->call.v);
        assert_int_equal(end->reason, REASON_HUNG_UP);
        assert_int_equal(end->value, 1000000);
    }
    site_close();
}

TEST(test_sip_call__a_phone_of_a_fleet_calls_a_sip_phone)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    put(site->c, 3, FLEET_PHONE);
    dial(site->c, FLEET_PHONE, 1, "1001", "");
    site_settle();

    ua_follow(a, MEDIA_PORT, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    check_leg(site->c, FLEET_PHONE, LEG_CONNECTED, REASON_NONE, 1);
    assert_int_equal(site->c->legs[FLEET_PHONE].media_port, 4000);
    site_close();
}

TEST(test_sip_call__a_call_to_a_dialled_number_waits_and_is_routed)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    put(site->c, 3, FLEET_PHONE);
    hold_route_point(site->c, 3);
    ua_dial(a, "8000", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");

    const struct call_id call = site_leg(2, 1)->call;
    assert_int_equal(cti(site->c, 2, ROUTE_POINT, call, KEY_ROUTE, ""), REASON_NONE);
    site_run(SIP_CALL_SETUP_RING_AGAIN_MS);
    ua_expect(a, "180");

    assert_int_equal(cti(site->c, 2, ROUTE_POINT, call, KEY_ROUTE, "1011"), REASON_NONE);
    assert_int_equal(press(site->c, FLEET_PHONE, call, KEY_ANSWER, ""), REASON_NONE);
    site_settle();
    ua_expect(a, "200");
    ua_check_media(a, MEDIA_PORT, "sendrecv");
    site_close();
}

TEST(test_sip_call__a_call_that_fails_gets_the_status_of_its_reason)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    struct ua *c = ua_phone(3, 2, false);

    check_fails(c, "1001", "486");
    check_fails(c, "9999", "404");
    site->c->nodes[2].lease = false;
    check_fails(ua_trunk(2), "1003", "503");
    site_close();
}

TEST(test_sip_call__an_invite_that_cannot_be_served_is_refused_before_it_dials)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    ua_dial(a, "bob", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "404");
    ua_dial(a, "1002", "", "v=0\r\nc=IN IP4 127.0.2.1\r\nm=audio 4000 RTP/SAVP 8\r\n");
    ua_expect(a, "488");
    assert_true(ua_got(a, "Warning: 302 "));

    assert_null(site_event(EVENT_CALL_BEGIN, 1));
    check_idle();
    site_close();
}

TEST(test_sip_call__a_number_may_have_escapes_and_parameters)
{
    site_open();
    struct ua *a = ua_trunk(2);
    check_fails(a, "%2b49*1%23;phone-context=x", "404");
    assert_string_equal(site_event(EVENT_CALL_BEGIN, GATEWAY)->text, "+49*1#");

    static const char *const others[] = {"123456789012345678901234", "12%41"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        ua_dial(a, others[i], "", ua_sdp(a, 4000, "sendrecv"));
        ua_expect(a, "404");
    }
    site_close();
}

TEST(test_sip_call__the_callers_cancel_reaches_the_called_phone)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");

    ua_request(a, "CANCEL", "", "");
    ua_expect(a, "200");
    ua_expect(a, "487");
    ua_expect(b, "CANCEL");
    assert_int_equal(site_event(EVENT_CALL_END, 2)->reason, REASON_ABANDONED);
    check_idle();
    site_close();
}

TEST(test_sip_call__an_answer_that_crosses_the_cancel_gets_ack_and_bye)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");
    ua_request(a, "CANCEL", "", "");
    ua_expect(b, "CANCEL");

    ua_respond_invite(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");
    assert_true(sip_text_is(ua_expect(b, "BYE")->to.tag, "ua"));
    check_idle();
    site_close();
}

TEST(test_sip_call__an_unanswered_call_is_cancelled_after_the_ring_timeout)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");

    site_run(duration_to_ms(site->c->topology.timers.ring_timeout));
    ua_expect(a, "480");
    ua_expect(b, "CANCEL");
    check_idle();
    site_close();
}

TEST(test_sip_call__a_rejected_call_is_busy_for_the_caller)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");

    ua_respond(b, 603, "");
    ua_expect(b, "ACK");
    ua_expect(a, "486");
    check_idle();
    site_close();
}

TEST(test_sip_call__an_answer_without_audio_ends_the_call)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");

    ua_respond(b, 200, "v=0\r\nc=IN IP4 127.0.2.2\r\nm=audio 0 RTP/AVP 0\r\n");
    ua_expect(b, "ACK");
    ua_expect(b, "BYE");
    ua_expect(a, "486");
    check_idle();
    site_close();
}

TEST(test_sip_call__a_bye_waits_for_the_ack)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(a, "200");

    ua_request(b, "BYE", "", "");
    ua_expect_nothing(a);
    ua_request(a, "ACK", "", "");
    ua_expect(a, "BYE");
    check_idle();
    site_close();
}

TEST(test_sip_call__a_call_without_its_ack_is_ended)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");

    site_run(SIP_TIMEOUT_MS);
    ua_expect(b, "BYE");
    check_idle();
    site_close();
}

TEST(test_sip_call__requests_go_over_the_connection_and_never_to_the_contact)
{
    site_open();
    struct ua *a = ua_phone(1, 2, true);
    struct ua *b = ua_phone(2, 2, true);
    ua_talk(a, b);

    ua_request(a, "BYE", "", "");
    ua_expect(b, "BYE");
    assert_true(ua_got(b, "BYE sip:ua@127.0.2.2:1 SIP/2.0\r\nVia: SIP/2.0/TCP"));
    site_close();
}

TEST(test_sip_call__a_closed_connection_ends_a_call_in_setup)
{
    site_open();
    struct ua *a = ua_phone(1, 2, true);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");

    sip_edge_closed(&site->edges[2], site->c->now, &(struct wire_path){a->stream, SIP_PORT, a->at});
    site_settle();
    ua_expect(b, "CANCEL");
    check_idle();
    site_close();
}

TEST(test_sip_call__other_methods_are_answered_and_leave_the_call_alone)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    static const char *const answers[][2] = {
        {"OPTIONS", "200"},   {"UPDATE", "200"},  {"INFO", "200"}, {"NOTIFY", "489"},
        {"SUBSCRIBE", "489"}, {"MESSAGE", "405"}, {"DANCE", "501"}};
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        ua_request(a, answers[i][0], "", "");
        ua_expect(a, answers[i][1]);
    }
    ua_request(a, "INFO", "", "Signal=1");
    ua_expect(a, "415");

    ua_expect_nothing(b);
    assert_int_equal(site_leg(2, 1)->state, LEG_CONNECTED);
    site_close();
}

TEST(test_sip_call__a_request_out_of_order_or_with_a_wrong_tag_changes_nothing)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    a->cseq--;
    ua_request(a, "BYE", "", "");
    ua_expect(a, "500");
    a->from[strlen(a->from) - 1] = 'x';
    ua_request(a, "BYE", "", "");

    ua_expect_nothing(b);
    assert_int_equal(site_leg(2, 1)->state, LEG_CONNECTED);
    site_close();
}

TEST(test_sip_call__cti_may_only_hang_up_or_transfer_a_sip_phone)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    assert_int_equal(cti(site->c, 2, 1, (struct call_id){0}, KEY_DIAL, "1002"), REASON_UNSUPPORTED);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    const struct call_id call = site_leg(2, 1)->call;
    assert_int_equal(cti(site->c, 2, 2, call, KEY_ANSWER, ""), REASON_UNSUPPORTED);

    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");
    assert_int_equal(cti(site->c, 2, 2, call, KEY_HOLD, ""), REASON_UNSUPPORTED);
    assert_int_equal(cti(site->c, 2, 2, call, KEY_TRANSFER, "1003"), REASON_UNSUPPORTED);
    assert_int_equal(cti(site->c, 2, 2, call, KEY_HANGUP, ""), REASON_NONE);
    site_settle();
    ua_expect(b, "BYE");
    site_close();
}

/* ---- A random walk ---- */

#define WALKS      40
#define WALK_STEPS 400

#define ANY(r, list) (list)[rand_below(r, sizeof(list) / sizeof(list)[0])]

static const char *any_sdp(const struct ua *u, struct rand_state *r)
{
    static const char *const directions[] = {"sendrecv", "sendrecv", "sendonly", "inactive"};
    return rand_below(r, 10) == 0
               ? ""
               : ua_sdp(u, (uint16_t)rand_between(r, 4000, 4001), ANY(r, directions));
}

static void react(struct ua *u, struct rand_state *r)
{
    static const uint32_t statuses[] = {200, 200, 200, 200, 200, 200, 180, 486, 491, 481};
    const struct sip_message *m = ua_expect(u, "");
    if (m->status == 0 && m->method != SIP_METHOD_ACK) {
        /* A re-INVITE that only rings would keep its transaction for SIP_RINGING_MS. */
        const uint32_t status = ANY(r, statuses);
        ua_respond(u, status == 180 && m->to.tag.n > 0 ? 500 : status, any_sdp(u, r));
    } else if (m->status == 200 && m->method == SIP_METHOD_INVITE) {
        ua_request(u, "ACK", "", any_sdp(u, r));
    } else if (m->status >= 300 && m->method == SIP_METHOD_INVITE) {
        ua_ack_refusal(u);
    }
}

static void act(struct ua *u, struct rand_state *r)
{
    static const char *const numbers[] = {"1001", "1002", "1003"};
    static const char *const methods[] = {"INVITE", "INVITE", "UPDATE", "REFER", "BYE", "CANCEL"};
    const char *method = ANY(r, methods);
    char refer_to[64];
    snprintf(refer_to, sizeof refer_to, "Refer-To: <sip:%s@test>\r\n", ANY(r, numbers));

    if (sip_binding_epoch(&site->edges[u->node], (struct device_id){u->device}) == 0) {
        ua_phone(u->device, u->node, false);
    } else if (site_leg(u->node, u->device) == NULL) {
        u->inbox_seen = u->inbox_n;
        ua_dial(u, ANY(r, numbers), "", any_sdp(u, r));
    } else if (rand_below(r, 3) == 0) {
        site_run(1000);
    } else {
        ua_request(u, method, refer_to, any_sdp(u, r));
    }
}

/* The edge has a live call exactly if the CallManager has a leg, and in the same state. */
static void check_agrees(const struct ua *u)
{
    const struct party *leg = site_leg(u->node, u->device);
    struct sip_calls *all = site->hooks[u->node].calls;
    const struct device_id device = {u->device};
    uint32_t live = 0;
    for (struct sip_call *c = NULL; (c = sip_call_of_device(all, device, c)) != NULL;) {
        if (c->leg != LEG_ENDED) {
            assert_non_null(leg);
            assert_int_equal(c->leg, leg->state);
            live++;
        }
    }
    assert_int_equal(live, leg != NULL && leg->server.v == u->node);
}

static void end_all(struct ua **uas, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct party *leg = site_leg(uas[i]->node, uas[i]->device);
        if (leg != NULL) {
            cti(site->c, leg->owner.v, uas[i]->device, leg->call, KEY_HANGUP, "");
            site_settle();
        }
    }
    site_run(4 * SIP_TIMEOUT_MS); /* transactions and registrations expire */
}

TEST(test_sip_call__phones_that_act_at_random_leave_no_call_behind)
{
    uint32_t answered = 0;
    for (uint64_t seed = 1; seed <= WALKS; seed++) {
        struct rand_state r = {seed};
        site_open();
        /* An open OPTIONS to the trunk would count as stored text. */
        site->hooks[2].trunks->round_at = site->hooks[3].trunks->round_at = INSTANT_NEVER;
        struct ua *uas[] = {ua_phone(1, 2, false), ua_phone(2, 3, false), ua_phone(3, 3, false)};

        for (uint32_t step = 0; step < WALK_STEPS; step++) {
            struct ua *u = uas[rand_below(&r, 3)];
            if (u->inbox_seen < u->inbox_n && rand_below(&r, 8) != 0) {
                react(u, &r);
            } else {
                act(u, &r);
            }

            for (size_t i = 0; i < 3; i++) {
                uas[i]->lapses = true;
                check_agrees(uas[i]);
                answered += site_event(EVENT_CALL_STATE, uas[i]->device) != NULL;
            }
            site->events_n = 0;
        }

        end_all(uas, 3);
        check_idle();
        assert_int_equal(site->edges[2].store->used + site->edges[3].store->used, 0);
        site_close();
    }
    assert_true(answered > WALKS);
}
