#include "tests/unit/node/edge/sip/sip_edge_fixture.h"

static struct sip_transaction_id send_request(enum sip_method method)
{
    const struct sip_request r = {.method = method,
                                  .path = path,
                                  .uri = sip_text_of("sip:desk@h"),
                                  .from = sip_text_of("<sip:1@a>;tag=1"),
                                  .to = sip_text_of("<sip:2@a>"),
                                  .call_id = sip_text_of("d"),
                                  .cseq = 1,
                                  .content = {.headers = sip_text_of("Route: <sip:p;lr>\r\n")}};
    return sip_transaction_request(&edges[1], &r, (struct sip_owner){0});
}

static void respond_as(const char *tag, const char *request, uint32_t code)
{
    struct sip_message m;
    struct sip_writer w;
    assert_int_equal(sip_message_parse(sip_text_of(request), &m), SIP_PARSED_GOOD);
    sip_writer_reset(&w);
    sip_writer_status(&w, code);
    sip_writer_echo(&w, &m, path.peer, sip_text_of(tag));
    sip_writer_end(&w, NULL, (struct sip_text){0});
    sip_edge_bytes(&edges[1], c->now, &path, w.bytes, w.n);
}

static void respond(const char *request, uint32_t code)
{
    respond_as("b", request, code);
}

TEST_WITH(test_sip_transaction__a_request_is_repeated_until_it_times_out, set_up, tear_down)
{
    send_request(SIP_METHOD_BYE);
    live(SIP_TIMEOUT_MS - 10);
    assert_int_equal(sent_n, 11);
    assert_int_equal(timeouts_n, 0);

    live(10);
    assert_int_equal(timeouts_n, 1);
    assert_int_equal(edges[1].store->used, 0);
}

TEST_WITH(test_sip_transaction__the_200_to_a_cancel_does_not_answer_the_invite, set_up, tear_down)
{
    sip_transaction_cancel(&edges[1], send_request(SIP_METHOD_INVITE));
    assert_int_equal(sent_n, 1);
    memcpy(asked, sent, sizeof asked);

    respond(asked, 180);
    assert_memory_equal(sent, "CANCEL ", 7);
    respond(sent, 200);
    assert_int_equal(responses_n, 1);

    respond(asked, 487);
    respond(asked, 487);
    assert_memory_equal(sent, "ACK ", 4);
    assert_int_equal(sent_n, 4);
    assert_int_equal(responses_n, 2);
}

TEST_WITH(test_sip_transaction__a_200_to_an_invite_is_repeated_until_its_ack, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    sign(1, "INVITE", ONE_FLOW, "desk", "s3cret");
    sip_transaction_reply(&edges[1], accepted, 180, NULL);
    assert_int_equal(say(1, asked), 180);

    sent_n = 0;
    sip_transaction_reply(&edges[1], accepted, 200, NULL);
    live(1600);
    assert_int_equal(sent_n, 3);

    snprintf(asked, sizeof asked,
             "ACK sip:a SIP/2.0\r\nVia: SIP/2.0/UDP h;branch=z9hG4bK2\r\n" NAMES
             "CSeq: %u ACK\r\n" END,
             cseq);
    say(1, asked);
    say(1, asked);
    live(SIP_TIMEOUT_MS);
    assert_int_equal(sent_n, 3);
    assert_int_equal(requests_n, 2);
    assert_int_equal(timeouts_n, 0);
}

TEST_WITH(test_sip_transaction__a_full_table_refuses_a_transaction, set_up, tear_down)
{
    for (int i = 0; i < SIP_TRANSACTIONS_MAX; i++) {
        assert_true(send_request(SIP_METHOD_BYE).v != 0);
    }
    assert_int_equal(send_request(SIP_METHOD_BYE).v, 0);

    respond(sent, 200);
    assert_true(send_request(SIP_METHOD_BYE).v != 0);
}

TEST_WITH(test_sip_transaction__a_provisional_response_slows_the_repetition_or_ends_it, set_up,
          tear_down)
{
    send_request(SIP_METHOD_BYE);
    respond(sent, 100);
    live(SIP_T1_MS + SIP_T2_MS - 10);
    assert_int_equal(sent_n, 2);
    live(10);
    assert_int_equal(sent_n, 3);
    respond(sent, 299);

    sent_n = 0;
    send_request(SIP_METHOD_INVITE);
    live(31 * SIP_T1_MS);
    assert_int_equal(sent_n, 6);
    respond(sent, 199);
    live(SIP_TIMEOUT_MS);
    assert_int_equal(sent_n, 6);
    assert_int_equal(timeouts_n, 0);
}

TEST_WITH(test_sip_transaction__the_ack_of_a_failure_repeats_the_invite_s_headers, set_up,
          tear_down)
{
    struct sip_message invite;
    send_request(SIP_METHOD_INVITE);
    memcpy(asked, sent, sizeof asked);
    assert_int_equal(sip_message_parse(sip_text_of(asked), &invite), SIP_PARSED_GOOD);
    assert_true(has(";branch=z9hG4bK") && has("Max-Forwards: 70\r\n"));

    char via[128];
    assert_true(sip_text_copy(invite.vias.values[0], via, sizeof via));
    respond(asked, 499);
    assert_true(has("ACK sip:desk@h SIP/2.0\r\n") && has(via));
    assert_true(has("From: <sip:1@a>;tag=1\r\nTo: <sip:2@a>;tag=b\r\nCall-ID: d\r\n"
                    "CSeq: 1 ACK\r\nRoute: <sip:p;lr>\r\n"));

    send_request(SIP_METHOD_INVITE);
    assert_false(has(via));
}

TEST_WITH(test_sip_transaction__the_200_of_a_second_device_reaches_the_hook, set_up, tear_down)
{
    send_request(SIP_METHOD_INVITE);
    respond(sent, 200);
    respond(sent, 200);
    assert_int_equal(responses_n, 1);

    respond_as("other", sent, 200);
    assert_int_equal(responses_n, 2);
}

/* Send the CANCEL or the ACK of the last INVITE. */
static long follow(const char *method)
{
    char text[SIP_MESSAGE_MAX];
    snprintf(text, sizeof text,
             "%s sip:a SIP/2.0\r\n" VIA NAMES "CSeq: %u %s\r\nRequire: a\r\n" END, method, cseq,
             method);
    return say(1, text);
}

TEST_WITH(test_sip_transaction__all_responses_to_an_invite_and_its_cancel_have_one_tag, set_up,
          tear_down)
{
    enrol(1, ONE_FLOW);
    sign(1, "INVITE", ONE_FLOW "Timestamp: 54\r\n", "desk", "s3cret");
    sip_transaction_reply(&edges[1], accepted, 100, NULL);
    assert_true(has("To: <sip:1001@a>;tag=t\r\n") && has("Timestamp: 54\r\n"));

    assert_int_equal(follow("CANCEL"), 200);
    assert_true(has("To: <sip:1001@a>;tag=t\r\n"));
    sip_transaction_refuse(&edges[1], accepted, SIP_REFUSAL(487, "cancelled"));
    assert_true(has("To: <sip:1001@a>;tag=t\r\n"));
    assert_int_equal(follow("CANCEL"), 200);
}

TEST_WITH(test_sip_transaction__a_refusal_of_an_invite_is_repeated_until_its_ack, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    assert_int_equal(sign(1, "INVITE", "", "desk", "s3cret"), 400);
    assert_int_equal(say(1, asked), 400);

    sent_n = 0;
    live(3 * SIP_T1_MS);
    follow("ACK");
    live(SIP_TIMEOUT_MS);
    assert_int_equal(sent_n, 2);
    assert_int_equal(c->traced[EVENT_SIP_REFUSED], 1);
    assert_int_equal(edges[1].store->used, 0);
}

TEST_WITH(test_sip_transaction__an_invite_that_waits_for_an_owner_can_be_cancelled, set_up,
          tear_down)
{
    get_nonce(1);
    assert_int_equal(sign(1, "INVITE", ONE_FLOW, "desk", "s3cret"), 100);
    sent_n = 0;
    assert_int_equal(follow("CANCEL"), 487);
    assert_int_equal(sent_n, 2);

    live(100);
    assert_int_equal(requests_n + edges[1].inviting_n, 0);
}

TEST_WITH(test_sip_transaction__an_invite_that_comes_by_two_ways_makes_one_call, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    sign(1, "INVITE", ONE_FLOW, "desk", "s3cret");
    sip_transaction_reply(&edges[1], accepted, 200, NULL);
    strstr(asked, "bK1")[2] = '2';
    assert_int_equal(say(1, asked), 482);

    struct sip_message m;
    assert_int_equal(sip_message_parse(sip_text_of(sent), &m), SIP_PARSED_GOOD);
    snprintf(
        asked, sizeof asked,
        "ACK sip:a SIP/2.0\r\nVia: SIP/2.0/UDP h;branch=z9hG4bK2\r\nFrom: <sip:1001@a>;tag=f\r\n"
        "To: %.*s\r\nCall-ID: c\r\nCSeq: %u ACK\r\n" END,
        SIP_TEXT_ARGS(m.to.value), cseq);
    say(1, asked);
    assert_int_equal(requests_n, 1);
}

TEST_WITH(test_sip_transaction__a_request_without_a_branch_is_matched_too, set_up, tear_down)
{
    const char *bye =
        "BYE sip:a SIP/2.0\r\nVia: SIP / 2.0 / UDP h : 7000\r\n" NAMES "CSeq: 1 BYE\r\n" END;
    say(1, bye);
    sip_transaction_reply(&edges[1], accepted, 200, NULL);
    sip_transaction_refuse(&edges[1], accepted, SIP_REFUSAL(500, "too late"));

    live(SIP_TIMEOUT_MS - 10);
    assert_int_equal(say(1, bye), 200);
    assert_int_equal(requests_n, 1);
}
