/* Three edges on the CallManagers of callmanager_fixture. The tests play the phones. */
#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_guard.h"
#include "node/edge/sip/sip_login.h"
#include "node/edge/sip/sip_stream.h"
#include "tests/unit/support/callmanager_fixture.h"

#define LOOPBACK 0x7f000001u
#define CONTACT  "Contact: <sip:desk@127.0.0.1:7000;x=Y>"
#define ONE_FLOW CONTACT "\r\n"
#define FLOW(id) CONTACT ";+sip.instance=\"<urn:uuid:1>\";reg-id=" #id "\r\n"
#define NAMES    "From: <sip:1001@a>;tag=f\r\nTo: <sip:1001@a>\r\nCall-ID: c\r\n"
#define VIA      "Via: SIP/2.0/UDP h;branch=z9hG4bK1;rport\r\n"
#define PING     "OPTIONS sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n"
#define END      "Content-Length: 0\r\n\r\n"

static const struct device_id desk = {1};
static struct cluster *c;
static struct sip_edge edges[FIXTURE_NODES + 1];
static struct wire_path path; /* that the phone uses */
static char sent[SIP_MESSAGE_MAX + 1], asked[SIP_MESSAGE_MAX], nonce[SIP_NONCE_LEN];
static uint32_t sent_n, closed_n, cseq, nc, requests_n, responses_n, timeouts_n;
static struct sip_transaction_id accepted;

static void wire_send(void *context, const struct wire_path *to, const void *bytes, size_t length)
{
    (void)context, (void)to;
    sip_text_copy((struct sip_text){bytes, length}, sent, sizeof sent);
    sent_n++;
}

static void wire_listen(void *context, uint16_t port, bool datagrams, bool on)
{
    (void)context, (void)port, (void)datagrams, (void)on;
}

static void wire_close(void *context, uint32_t stream)
{
    (void)context, (void)stream;
    closed_n++;
}

static uint32_t wire_address(void *context)
{
    return LOOPBACK + ((struct fixture_node *)context)->node;
}

static void secret_of(void *secrets, struct device_id phone, char ret[SIP_SECRET_LEN])
{
    (void)secrets, (void)phone;
    snprintf(ret, SIP_SECRET_LEN, "s3cret");
}

static void on_request(void *self, const struct sip_input *in)
{
    requests_n++;
    if (in->message->method != SIP_METHOD_ACK) {
        accepted = sip_transaction_accept(self, in, sip_text_of("t"), (struct sip_owner){0});
    }
}

static void on_response(void *self, struct sip_transaction_id id, struct sip_owner owner,
                        const struct sip_input *in)
{
    (void)self, (void)id, (void)owner, (void)in;
    responses_n++;
}

static void on_timeout(void *self, struct sip_transaction_id id, struct sip_owner owner)
{
    (void)self, (void)id, (void)owner;
    timeouts_n++;
}

static int set_up(void **state)
{
    (void)state;
    c = cluster_new();
    directory_make_sip(&c->topology, desk, "desk");
    path = (struct wire_path){.port = SIP_PORT, .peer = {LOOPBACK, 7000}};
    sent_n = closed_n = requests_n = responses_n = timeouts_n = 0;

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        struct fixture_node *s = &c->nodes[n];
        s->world.wire = (struct wire_effects){
            .listen = wire_listen, .send = wire_send, .close = wire_close, .address = wire_address};
        sip_edge_init(&edges[n], &(struct sip_config){.topology = &c->topology,
                                                      .self = {n},
                                                      .world = &s->world,
                                                      .registry = &s->registry,
                                                      .node = s,
                                                      .may_work = fixture_lease,
                                                      .secret = secret_of,
                                                      .key = {(uint8_t)n},
                                                      .hooks = {.self = &edges[n],
                                                                .request = on_request,
                                                                .response = on_response,
                                                                .timeout = on_timeout}});
        sip_edge_start(&edges[n], c->now);
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        sip_edge_deinit(&edges[n]);
    }
    cluster_free(c);
    return 0;
}

/* Deliver the messages between each edge and its CallManager, without a commit. */
static void exchange(void)
{
    for (uint32_t i = 0; i < c->log_n; i++) {
        const struct letter *l = &c->log[i];
        if (l->link != LINK_STATION || l->from != l->to) {
            continue;
        }

        if (sip_edge_takes(l->msg.kind)) {
            sip_edge_message(&edges[l->to], c->now, &l->msg);
        } else {
            callmanager_message(&c->nodes[l->to].cm, c->now, LINK_STATION, (struct proc_id){l->to},
                                &l->msg);
        }
    }
    c->log_n = 0;
}

/* Let time pass, in steps, with every message delivered and every proposal committed. */
static void live(int64_t ms)
{
    for (int64_t done = 0; done < ms; done += 10) {
        exchange();
        settle(c);
        exchange();

        c->now = instant_add(c->now, duration_ms(10));
        for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
            const struct registry_change change = {.kind = REGISTRY_CHANGE_DEVICE, .device = desk};
            sip_edge_registry_changed(&edges[n], c->now, &change);
            sip_edge_tick(&edges[n], c->now);
            callmanager_tick(&c->nodes[n].cm, c->now);
        }
    }
}

static long status(void)
{
    return strncmp(sent, "SIP/2.0 ", 8) == 0 ? strtol(sent + 8, NULL, 10) : 0;
}

/* Returns the status of the response that came at once; 0 if none did. */
static long say(uint16_t node, const char *text)
{
    sent[0] = '\0';
    sip_edge_bytes(&edges[node], c->now, &path, text, strlen(text));
    return status();
}

static long sign(uint16_t node, const char *method, const char *headers, const char *user,
                 const char *secret)
{
    char count[16];
    char response[SIP_DIGEST_LEN];
    snprintf(count, sizeof count, "%08x", ++nc);
    sip_digest_response(&(struct sip_credentials){.user = sip_text_of(user),
                                                  .realm = sip_text_of(SIP_REALM),
                                                  .nonce = sip_text_of(nonce),
                                                  .uri = sip_text_of("sip:a"),
                                                  .qop = sip_text_of("auth"),
                                                  .nc = sip_text_of(count),
                                                  .cnonce = sip_text_of("x")},
                        secret, sip_text_of(method), response);

    snprintf(asked, sizeof asked,
             "%s sip:a SIP/2.0\r\n" VIA NAMES "CSeq: %u %s\r\n%sAuthorization: Digest "
             "username=\"%s\",realm=\"rehome\",nonce=\"%s\",uri=\"sip:a\",qop=auth,nc=%s,"
             "cnonce=\"x\",response=\"%s\"\r\n" END,
             method, ++cseq, method, headers, user, nonce, count, response);
    return say(node, asked);
}

static void get_nonce(uint16_t node)
{
    assert_int_equal(say(node, "REGISTER sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 1 REGISTER\r\n" END),
                     401);
    memcpy(nonce, strstr(sent, "nonce=\"") + strlen("nonce=\""), sizeof nonce - 1);
    nc = 0;
}

static long log_in(uint16_t node, const char *headers)
{
    get_nonce(node);
    return sign(node, "REGISTER", headers, "desk", "s3cret");
}

static void enrol(uint16_t node, const char *headers)
{
    log_in(node, headers);
    live(300);
    assert_int_equal(status(), 200);
}

static uint16_t owner(void)
{
    return registry_owner(&c->nodes[3].registry, desk).v;
}

static void connect_to(uint16_t node, uint32_t slot)
{
    path.stream = 1u << 16 | slot;
    sip_edge_opened(&edges[node], c->now, &path);
}

/* ---- Registration ---- */

TEST_WITH(test_sip_edge__the_200_waits_for_the_commit_and_a_refresh_does_not, set_up, tear_down)
{
    assert_int_equal(log_in(1, CONTACT ";expires=3600\r\n"), 0);
    exchange();
    assert_int_equal(c->proposals_n, 1);
    assert_int_equal(say(1, asked), 0);

    live(10);
    assert_int_equal(status(), 200);
    assert_non_null(strstr(sent, CONTACT ";expires=10\r\n"));
    assert_int_equal(owner(), 1);

    assert_int_equal(sign(1, "REGISTER", ONE_FLOW, "desk", "s3cret"), 200);
    assert_int_equal(c->log_n, 0);
    assert_int_equal(c->traced[EVENT_SIP_RECEIVED], 1);
}

TEST_WITH(test_sip_edge__expiry_unregister_and_a_closed_stream_release_the_phone, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    live(12000);
    assert_int_equal(owner(), 1);
    live(1000);
    assert_int_equal(owner(), 0);

    enrol(1, ONE_FLOW);
    assert_int_equal(log_in(1, "Contact: <sip:old@h>;expires=0\r\n"), 200);
    live(10);
    assert_int_equal(owner(), 1);
    assert_int_equal(log_in(1, "Contact: *\r\nExpires: 0\r\n"), 200);
    live(10);
    assert_int_equal(owner(), 0);

    connect_to(1, 1);
    enrol(1, ONE_FLOW);
    sip_edge_closed(&edges[1], c->now, &path);
    live(10);
    assert_int_equal(owner(), 0);
    assert_int_equal(edges[1].store->used, 0);
}

TEST_WITH(test_sip_edge__without_a_lease_it_waits_briefly_and_then_answers_503, set_up, tear_down)
{
    assert_int_equal(say(1, PING END), 200);
    c->nodes[1].lease = false;
    assert_int_equal(say(1, PING END), 503);

    assert_int_equal(log_in(1, ONE_FLOW), 0);
    live(1100);
    assert_int_equal(status(), 503);
    assert_non_null(strstr(sent, "Retry-After: 2\r\n"));
    assert_int_equal(log_in(1, ONE_FLOW), 503);
    assert_int_equal(owner(), 0);
}

TEST_WITH(test_sip_edge__questions_change_nothing, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    for (uint16_t node = 1; node <= 2; node++) {
        assert_int_equal(log_in(node, CONTACT ";expires=0;cisco-keep-alive\r\n"), 200);
        assert_int_equal(log_in(node, ""), 200);
        assert_int_equal(strstr(sent, CONTACT) != NULL, node == 1);
    }

    live(100);
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__a_node_outside_the_group_refuses, set_up, tear_down)
{
    c->topology.groups[0].members_n = 2;
    assert_int_equal(log_in(3, ONE_FLOW), 403);
}

TEST_WITH(test_sip_edge__the_standby_claims_at_once_and_gives_the_phone_back, set_up, tear_down)
{
    log_in(2, FLOW(2));
    live(100);
    enrol(1, FLOW(1));
    assert_int_equal(owner(), 1);

    sip_edge_reset(&edges[1]);
    crash(c, 1);
    live(20);
    assert_int_equal(owner(), 2);

    start(c, 1);
    sip_edge_start(&edges[1], c->now);
    enrol(1, FLOW(1));
    assert_int_equal(owner(), 2);
    live(3000);
    assert_int_equal(owner(), 1);
    assert_int_equal(sip_binding_epoch(&edges[2], desk), 0);
}

TEST_WITH(test_sip_edge__a_phone_in_a_call_is_not_taken_back, set_up, tear_down)
{
    put(c, 2, 2);
    enrol(2, ONE_FLOW);
    dial(c, 2, 1, "1001", "");

    enrol(1, ONE_FLOW);
    live(2000);
    assert_int_equal(owner(), 2);

    live(4000); /* the caller sends no keepalives, so its call ends */
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__an_invite_at_another_node_waits_until_that_owns_the_phone, set_up,
          tear_down)
{
    enrol(1, ONE_FLOW);
    get_nonce(2);
    assert_int_equal(sign(2, "INVITE", ONE_FLOW, "desk", "s3cret"), 0);
    assert_int_equal(say(2, asked), 0);
    assert_int_equal(requests_n, 0);

    live(10);
    assert_int_equal(owner(), 2);
    assert_int_equal(requests_n, 1);
}

/* ---- Authentication ---- */

TEST_WITH(test_sip_edge__the_digest_is_that_of_rfc_2617, set_up, tear_down)
{
    const struct sip_credentials example = {
        .user = sip_text_of("Mufasa"),
        .realm = sip_text_of("testrealm@host.com"),
        .nonce = sip_text_of("dcd98b7102dd2f0e8b11d0f600bfb0c093"),
        .uri = sip_text_of("/dir/index.html"),
        .response = sip_text_of("6629fae49393a05397450978507c4ef1"),
        .qop = sip_text_of("auth"),
        .nc = sip_text_of("00000001"),
        .cnonce = sip_text_of("0a4f113b")};
    assert_true(sip_digest_matches(&example, "Circle Of Life", sip_text_of("GET")));
}

TEST_WITH(test_sip_edge__credentials_with_a_long_gap_are_not_parsed, set_up, tear_down)
{
    for (int gap = 32; gap <= 33; gap++) {
        struct sip_credentials credentials;
        snprintf(asked, sizeof asked, "Digest username=a,%*srealm=b,nonce=c,uri=d,response=e",
                 gap - 1, "");
        const struct sip_message m = {.authorization = sip_text_of(asked)};
        assert_int_equal(sip_message_credentials(&m, &credentials), gap == 32);
    }
}

TEST_WITH(test_sip_edge__a_used_foreign_or_old_nonce_is_stale, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    assert_int_equal(say(1, asked), 200);
    path.peer.port++;
    assert_int_equal(say(1, asked), 401);
    assert_non_null(strstr(sent, "stale=true"));
    assert_int_equal(sign(2, "REGISTER", "", "desk", "s3cret"), 401);

    sip_edge_reset(&edges[1]);
    sip_edge_start(&edges[1], c->now);
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 401);

    get_nonce(1);
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 200);
    c->now = instant_add(c->now, duration_ms((SIP_NONCE_LIFE_S + 1) * 1000LL));
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 401);
}

TEST_WITH(test_sip_edge__failed_logins_lock_out_all_but_the_registered_phone, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    path.peer.port++;
    assert_int_equal(sign(1, "REGISTER", "", "nobody", ""), 403);
    for (int i = 0; i < SIP_GUARD_LOGINS; i++) {
        assert_int_equal(sign(1, "REGISTER", "", "desk", "guess"), 403);
    }
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 403);

    path.peer.port--;
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 200);
    path.peer.port++;
    live(SIP_GUARD_LOGIN_PAUSE_S * 1000LL);
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 200);
}

/* ---- Bad input ---- */

TEST_WITH(test_sip_edge__malformed_messages_get_400_or_are_counted, set_up, tear_down)
{
    static const struct {
        const char *text;
        long status;
    } cases[] = {
        {"hello", 0},
        {"OPTIONS sip:a SIP/2.0\r\n" NAMES "CSeq: 1 OPTIONS\r\n" END, 0},
        {"SIP/2.0 99 Low\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n" END, 0},
        {"OPTIONS sip:a SIP/3.0\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n" END, 400},
        {"OPTIONS sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 1 BYE\r\n" END, 400},
        {"OPTIONS sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 99999999999 OPTIONS\r\n" END, 400},
        {PING "no colon\r\n" END, 400},
        {PING "Subject: a\rb\r\n" END, 400},
        {PING "To: <sip:b@a>\r\n" END, 400},
        {PING "Contact: <>\r\n" END, 400},
        {PING "Route: a,a,a,a,a,a,a,a,a\r\n" END, 400},
        {PING "Content-Length: 5\r\n\r\nabc", 400},
        {PING "Content-Length: -1\r\n\r\n", 400},
        {PING, 400},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(say(1, cases[i].text), cases[i].status);
        assert_int_equal(edges[1].counts[SIP_COUNT_MALFORMED], i + 1);
    }
    live(10);
    assert_int_equal(c->traced[EVENT_MESSAGE_REJECTED], 1);
}

TEST_WITH(test_sip_edge__compact_and_folded_headers_are_read, set_up, tear_down)
{
    assert_int_equal(say(1, "OPTIONS sip:a SIP/2.0\r\n"
                            "v: SIP/2.0/UDP h;branch=z9hG4bK1;rport,\r\n SIP/2.0/TCP g\r\n"
                            "f: \"A, <b>; c\"\r\n\t<sip:1@a>;tag=f\r\nT : sip:2@a\r\ni:c\r\n"
                            "cseq: 7\r\n  OPTIONS\r\nl: 0\r\n\r\n"),
                     200);
    assert_non_null(strstr(sent, ";rport=7000;received=127.0.0.1\r\nVia: SIP/2.0/TCP g\r\n"));
    assert_non_null(strstr(sent, "Call-ID: c\r\nCSeq: 7 OPTIONS\r\n"));
}

TEST_WITH(test_sip_edge__a_stream_may_be_cut_anywhere, set_up, tear_down)
{
    static const char bytes[] = PING "l: 2\r\n\r\nab\r\n\r\n" PING END;
    connect_to(1, 1);

    for (size_t cut = 1; cut < sizeof bytes - 1; cut++) {
        sent_n = 0;
        sip_edge_bytes(&edges[1], c->now, &path, bytes, cut);
        sip_edge_bytes(&edges[1], c->now, &path, bytes + cut, sizeof bytes - 1 - cut);
        assert_int_equal(sent_n, 3); /* two responses and a pong */
    }
    assert_int_equal(closed_n + edges[1].store->used, 0);
}

TEST_WITH(test_sip_edge__streams_that_exceed_a_limit_are_closed, set_up, tear_down)
{
    connect_to(1, 1);
    assert_int_equal(say(1, PING "Content-Length: 9000\r\n\r\n"), 400);
    assert_int_equal(closed_n, 1);

    connect_to(1, 1);
    enrol(1, ONE_FLOW);
    for (uint32_t slot = 2; slot <= SIP_STREAMS_PER_ADDRESS + 1; slot++) {
        connect_to(1, slot);
    }
    assert_int_equal(closed_n, 2);
    assert_int_equal(say(1, PING END), 200);

    live(SIP_STREAM_LOGIN_S * 1000LL + 300);
    assert_int_equal(closed_n, 1 + SIP_STREAMS_PER_ADDRESS);
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__a_flood_starves_no_other_peer, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    path.peer.port = 1;
    for (int i = 0; i < 2 * SIP_GUARD_ADDRESS_BURST; i++) {
        say(1, "junk");
    }
    assert_int_equal(edges[1].counts[SIP_COUNT_MALFORMED], SIP_GUARD_PEER_BURST);
    path.peer.port = 2;
    assert_int_equal(say(1, PING END), 200);

    for (path.peer.port = 10000; path.peer.port < 40000; path.peer.port++) {
        say(1, "junk");
    }
    assert_int_equal(say(1, PING END), 0);
    path.peer = (struct endpoint){LOOPBACK + 9, 2};
    assert_int_equal(say(1, PING END), 200);
    path.peer = (struct endpoint){LOOPBACK, 7000};
    assert_int_equal(log_in(1, ONE_FLOW), 200);
}

/* ---- Transactions ---- */

static struct sip_transaction_id send_request(enum sip_method method)
{
    const struct sip_request r = {.method = method,
                                  .path = path,
                                  .uri = sip_text_of("sip:desk@h"),
                                  .from = sip_text_of("<sip:1@a>;tag=1"),
                                  .to = sip_text_of("<sip:2@a>"),
                                  .call_id = sip_text_of("d"),
                                  .cseq = 1};
    return sip_transaction_request(&edges[1], &r, (struct sip_owner){0});
}

static void respond(const char *request, uint32_t code)
{
    struct sip_message m;
    struct sip_writer w;
    assert_int_equal(sip_message_parse(sip_text_of(request), &m), SIP_PARSED_GOOD);
    sip_writer_reset(&w);
    sip_writer_status(&w, code);
    sip_writer_echo(&w, &m, path.peer, sip_text_of("b"));
    sip_writer_end(&w, NULL, (struct sip_text){0});
    sip_edge_bytes(&edges[1], c->now, &path, w.bytes, w.n);
}

TEST_WITH(test_sip_edge__a_request_is_repeated_until_it_times_out, set_up, tear_down)
{
    send_request(SIP_METHOD_BYE);
    live(SIP_TIMEOUT_MS - 10);
    assert_int_equal(sent_n, 11);
    assert_int_equal(timeouts_n, 0);

    live(10);
    assert_int_equal(timeouts_n, 1);
    assert_int_equal(edges[1].store->used, 0);
}

TEST_WITH(test_sip_edge__the_200_to_a_cancel_does_not_answer_the_invite, set_up, tear_down)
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

TEST_WITH(test_sip_edge__a_200_to_an_invite_is_repeated_until_its_ack, set_up, tear_down)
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

TEST_WITH(test_sip_edge__a_full_table_refuses_a_transaction, set_up, tear_down)
{
    for (int i = 0; i < SIP_TRANSACTIONS_MAX; i++) {
        assert_true(send_request(SIP_METHOD_BYE).v != 0);
    }
    assert_int_equal(send_request(SIP_METHOD_BYE).v, 0);

    respond(sent, 200);
    assert_true(send_request(SIP_METHOD_BYE).v != 0);
}
