/* Agents at SIP phones who cannot answer: they refuse, or are still in a preserved call. */
#include "node/edge/sip/sip_preserved.h"
#include "proto/codec.h"
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

/* -- Refusals. -- */

/* A phone of the fleet calls the route point, and is sent on to the agent. */
static struct ua *rung_agent(void)
{
    site_open();
    struct ua *agent = ua_phone(AGENT_PHONE, 2, false);
    put(site->c, 1, FLEET_PHONE);
    watch(site->c, 1);
    hold_route_point(site->c, 3);

    dial(site->c, FLEET_PHONE, 1, "8000", "");
    assert_int_equal(cti(site->c, 1, ROUTE_POINT, call_of(site->c, FLEET_PHONE), KEY_ROUTE, "1004"),
                     REASON_NONE);
    site_settle();
    ua_expect(agent, "INVITE");
    assert_null(site_leg(3, ROUTE_POINT));
    return agent;
}

static void check_returned(void)
{
    assert_int_equal(site->c->legs[FLEET_PHONE].state, LEG_QUEUED);
    assert_non_null(site_leg(3, ROUTE_POINT));
    assert_null(site_leg(2, AGENT_PHONE));
}

TEST(test_sip_agent__any_refusal_returns_the_caller_to_the_queue)
{
    static const uint32_t statuses[] = {302, 403, 480, 486, 503, 603};
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        ua_respond(rung_agent(), statuses[i], "");

        check_returned();
        assert_int_equal(heard(site->c, AGENT_PHONE, DEVICE_EVENT_DISCONNECTED)->other.v,
                         ROUTE_POINT);
        assert_int_equal(heard(site->c, AGENT_PHONE, DEVICE_EVENT_DISCONNECTED)->reason,
                         REASON_NO_ANSWER);
        site_close();
    }
}

TEST(test_sip_agent__silence_returns_the_caller_to_the_queue)
{
    (void)rung_agent();
    site_run(duration_to_ms(site->c->topology.timers.ring_timeout));

    check_returned();
    site_close();
}

TEST(test_sip_agent__a_phone_that_moves_while_it_rings_returns_the_caller)
{
    (void)rung_agent();
    callmanager_message(
        &site->c->nodes[1].cm, site->c->now, LINK_SDL, (struct proc_id){2},
        &(struct msg){
            .kind = MSG_SDL_GONE,
            .sdl_gone = {call_of(site->c, FLEET_PHONE), {AGENT_PHONE}, REASON_NOT_OWNER}});
    site_settle();

    assert_int_equal(site->c->legs[FLEET_PHONE].state, LEG_QUEUED);
    site_close();
}

TEST(test_sip_agent__a_returned_caller_waits_for_a_route_point_without_an_owner)
{
    struct ua *agent = rung_agent();
    site_crash(3);
    ua_respond(agent, 486, "");
    assert_int_equal(site->c->legs[FLEET_PHONE].state, LEG_QUEUED);

    hold_route_point(site->c, 1);
    site_settle();
    assert_non_null(site_leg(1, ROUTE_POINT));
    site_close();
}

/* -- Preserved calls. -- */

static struct ua talking; /* the agent's phone, with the dialog of its call */

static void link_edges(uint16_t from, uint16_t to)
{
    sip_preserved_link(site->hooks[from].preserved, (struct proc_id){to}, true);
    site_settle();
}

/* The agent talks through node 2, which tells node `told` and dies. The phone goes to node 3. */
static struct ua *preserved_agent(uint16_t told)
{
    site_open();
    watch(site->c, 1);
    put(site->c, 1, FLEET_PHONE);
    link_edges(2, told);
    struct ua *agent = ua_phone(AGENT_PHONE, 2, false);
    ua_talk(ua_phone(1, 2, false), agent);
    talking = *agent;

    site_crash(2);
    return ua_phone(AGENT_PHONE, 3, false);
}

static bool is_busy(void)
{
    return device_may_ring(&site->c->nodes[3].cm, (struct device_id){AGENT_PHONE}) == REASON_BUSY;
}

static void answer_question(struct ua *agent, int64_t after_ms, const char *method, uint32_t status)
{
    site_run(after_ms);
    assert_true(sip_text_is(ua_expect(agent, method)->call_id, talking.call_id));
    ua_respond(agent, status, "");
}

TEST(test_sip_agent__a_phone_is_busy_and_out_of_service_until_it_answers_481)
{
    struct ua *agent = preserved_agent(3);
    assert_non_null(heard(site->c, AGENT_PHONE, DEVICE_EVENT_OUT_OF_SERVICE));
    dial(site->c, FLEET_PHONE, 1, "1004", "");
    check_leg(site->c, FLEET_PHONE, LEG_ENDED, REASON_BUSY, 0);

    answer_question(agent, 1, "INFO", 405);
    answer_question(agent, SIP_PRESERVED_ASK_MS, "OPTIONS", 200);
    assert_true(is_busy());

    answer_question(agent, SIP_PRESERVED_ASK_MS, "INFO", 481);
    assert_false(is_busy());
    assert_non_null(heard(site->c, AGENT_PHONE, DEVICE_EVENT_IN_SERVICE));
    site_close();
}

TEST(test_sip_agent__silence_does_not_free_the_phone_but_its_bye_does)
{
    struct ua *agent = preserved_agent(3);
    site_run(5000);
    assert_true(is_busy());

    *agent = talking;
    agent->node = 3;
    ua_request(agent, "BYE", "", "");
    assert_false(is_busy());
    site_close();
}

TEST(test_sip_agent__an_operator_ends_the_preserved_call)
{
    struct ua *agent = preserved_agent(3);
    assert_true(sip_preserved_hang_up(site->hooks[3].preserved, (struct device_id){AGENT_PHONE}));
    site_settle();

    ua_expect(agent, "BYE");
    assert_false(is_busy());
    site_close();
}

TEST(test_sip_agent__a_late_copy_counts_once_the_phone_confirms_it)
{
    struct ua *agent = preserved_agent(1);
    link_edges(1, 3);
    assert_false(is_busy());

    answer_question(agent, 1, "INFO", 200);
    assert_true(is_busy());
    site_close();
}

TEST(test_sip_agent__a_call_that_ended_before_the_move_is_not_awaited)
{
    site_open();
    link_edges(2, 3);
    struct ua *agent = ua_phone(AGENT_PHONE, 2, false);
    ua_talk(ua_phone(1, 2, false), agent);
    ua_request(agent, "BYE", "", "");
    ua_expect(agent, "200");

    site_crash(2);
    (void)ua_phone(AGENT_PHONE, 3, false);
    assert_false(is_busy());
    site_close();
}

TEST(test_sip_agent__a_copy_has_the_route_as_one_clean_line)
{
    site_open();
    struct ua *agent = ua_phone(AGENT_PHONE, 2, false);
    put(site->c, 1, FLEET_PHONE);
    ua_dial(agent, "1011", "Record-Route: <sip:a;lr>\r\nRecord-Route: <sip:b;lr>\r\n",
            ua_sdp(agent, 4000, "sendrecv"));
    (void)press(site->c, FLEET_PHONE, call_of(site->c, FLEET_PHONE), KEY_ANSWER, "");
    site_settle();

    sip_preserved_link(site->hooks[2].preserved, (struct proc_id){3}, true);
    const char *routes = site->mail[0].msg.sdl_dialog.routes;
    assert_true(codec_text_is_clean(routes));
    assert_non_null(strstr(routes, "Route: <sip:a;lr>, "));
    assert_non_null(strstr(routes, "  <sip:b;lr>"));
    site_close();
}
