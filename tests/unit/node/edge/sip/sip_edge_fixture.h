/* sip_edge_fixture: three edges on the nodes of callmanager_fixture. Tests play the phones. */
#ifndef TESTS_UNIT_NODE_EDGE_SIP_SIP_EDGE_FIXTURE_H
#define TESTS_UNIT_NODE_EDGE_SIP_SIP_EDGE_FIXTURE_H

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
static uint32_t sent_n, closed_n, cseq, nc, requests_n, responses_n, timeouts_n, kept_n;
static struct event refused; /* the last one */
static void (*pass_event)(void *context, const struct event *event);
static struct sip_transaction_id accepted;

static inline void wire_send(void *, const struct wire_path *, const void *bytes, size_t length)
{
    sip_text_copy((struct sip_text){bytes, length}, sent, sizeof sent);
    sent_n++;
}

static inline void wire_keep(void *, const struct wire_path *, bool, const void *, size_t)
{
    kept_n++;
}

static inline void trace(void *context, const struct event *event)
{
    if (event->kind == EVENT_SIP_REFUSED) {
        refused = *event;
    }
    pass_event(context, event);
}

static inline void wire_listen(void *, uint16_t, bool, bool)
{
}

static inline void wire_close(void *, uint32_t)
{
    closed_n++;
}

static inline uint32_t wire_address(void *context)
{
    return LOOPBACK + ((struct fixture_node *)context)->node;
}

static inline void secret_of(void *, struct device_id, char ret[SIP_SECRET_LEN])
{
    snprintf(ret, SIP_SECRET_LEN, "s3cret");
}

static inline void on_request(void *self, const struct sip_input *in)
{
    requests_n++;
    if (in->message->method != SIP_METHOD_ACK) {
        accepted = sip_transaction_accept(self, in, sip_text_of("t"), (struct sip_owner){0});
    }
}

static inline void on_response(void *, struct sip_transaction_id, struct sip_owner,
                               const struct sip_input *)
{
    responses_n++;
}

static inline void on_timeout(void *, struct sip_transaction_id, struct sip_owner)
{
    timeouts_n++;
}

static inline int set_up(void **)
{
    c = cluster_new();
    directory_make_sip(&c->topology, desk, "desk");
    path = (struct wire_path){.port = SIP_PORT, .peer = {LOOPBACK, 7000}};
    sent_n = closed_n = requests_n = responses_n = timeouts_n = kept_n = cseq = 0;

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        struct fixture_node *s = &c->nodes[n];
        s->world.wire = (struct wire_effects){.listen = wire_listen,
                                              .send = wire_send,
                                              .close = wire_close,
                                              .address = wire_address,
                                              .keep = wire_keep};
        pass_event = s->world.trace;
        s->world.trace = trace;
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

static inline int tear_down(void **)
{
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        sip_edge_deinit(&edges[n]);
    }
    cluster_free(c);
    return 0;
}

/* Deliver the messages between each edge and its CallManager, without a commit. */
static inline void exchange(void)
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
static inline void live(int64_t ms)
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

static inline long status(void)
{
    return strncmp(sent, "SIP/2.0 ", 8) == 0 ? strtol(sent + 8, NULL, 10) : 0;
}

static inline bool has(const char *text)
{
    return strstr(sent, text) != NULL;
}

/* Returns the status of the response that came at once; 0 if none did. */
static inline long say(uint16_t node, const char *text)
{
    sent[0] = '\0';
    sip_edge_bytes(&edges[node], c->now, &path, text, strlen(text));
    return status();
}

static inline long sign(uint16_t node, const char *method, const char *headers, const char *user,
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

static inline void get_nonce(uint16_t node)
{
    assert_int_equal(say(node, "REGISTER sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 0 REGISTER\r\n" END),
                     401);
    memcpy(nonce, strstr(sent, "nonce=\"") + strlen("nonce=\""), sizeof nonce - 1);
    nc = 0;
}

static inline long log_in(uint16_t node, const char *headers)
{
    get_nonce(node);
    return sign(node, "REGISTER", headers, "desk", "s3cret");
}

static inline void enrol(uint16_t node, const char *headers)
{
    log_in(node, headers);
    live(300);
    assert_int_equal(status(), 200);
}

static inline uint16_t owner(void)
{
    return registry_owner(&c->nodes[3].registry, desk).v;
}

static inline void connect_to(uint16_t node, uint32_t slot)
{
    path.stream = 1u << 16 | slot;
    sip_edge_opened(&edges[node], c->now, &path);
}

#endif
