#include "tests/unit/node/edge/sip/sip_call_fixture.h"

#include "node/edge/sip/sip_preserved.h"
#include "node/edge/sip/sip_probe.h"

#define TRUNK_UA (SIP_PHONES + 1)
#define STEP_MS  100

struct site *site;

/* ---- The world ---- */

static void on_send(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    const struct fixture_node *s = context;
    const bool for_edge =
        msg->kind == MSG_SDL_DIALOG || sip_probe_takes(&site->c->topology, peer, msg);
    if (!for_edge && (link != LINK_STATION || peer.v != s->node)) {
        fixture_send(context, link, peer, msg);
        return;
    }

    assert_true(site->mail_n < QUEUE_MAX);
    site->mail[site->mail_n++] = (struct letter){link, s->node, peer.v, *msg};
}

static void on_trace(void *, const struct event *event)
{
    assert_true(site->events_n < LOG_MAX);
    site->events[site->events_n++] = *event;
}

static void on_changed(void *context, const struct registry_change *change)
{
    fixture_changed(context, change);
    assert_true(site->changes_n < QUEUE_MAX);
    site->changed[site->changes_n] = ((const struct fixture_node *)context)->node;
    site->changes[site->changes_n++] = *change;
}

static void on_listen(void *, uint16_t, bool, bool)
{
}

static void on_close(void *, uint32_t)
{
}

static uint32_t on_address(void *context)
{
    return NODE_IP(((const struct fixture_node *)context)->node);
}

static bool is_options(const char *text)
{
    return strncmp(text, "OPTIONS", strlen("OPTIONS")) == 0;
}

static void on_bytes(void *context, const struct wire_path *path, const void *bytes, size_t length)
{
    const struct fixture_node *s = context;
    for (struct ua *u = &site->uas[1]; u <= &site->uas[TRUNK_UA]; u++) {
        if (!endpoint_eq(u->at, path->peer) || u->stream != path->stream) {
            continue;
        }

        /* A trunk gets OPTIONS from every node; the tests follow only those of its own. */
        u->options += is_options(bytes);
        if (is_options(bytes) && (u->mute || (u->node != s->node && u->also != s->node))) {
            return;
        }

        if (u->inbox_n - u->inbox_seen == INBOX_MAX - 1) {
            return; /* as a socket does; the last slot holds the message that was expected last */
        }
        snprintf(u->inbox[u->inbox_n++ % INBOX_MAX], TEXT_LEN, "%.*s", (int)length,
                 (const char *)bytes);
    }
}

static bool may_work(void *node, struct instant)
{
    return callmanager_may_work(node);
}

static void secret_of(void *, struct device_id, char ret[SIP_SECRET_LEN])
{
    snprintf(ret, SIP_SECRET_LEN, "secret");
}

static void open_node(struct cluster *c, uint16_t n)
{
    struct fixture_node *s = &c->nodes[n];
    s->cluster = c;
    s->node = n;
    s->world = (struct world){
        .context = s,
        .send = on_send,
        .listen = fixture_listen,
        .connect = fixture_connect,
        .trace = on_trace,
        .wire = {.listen = on_listen, .send = on_bytes, .close = on_close, .address = on_address}};
    registry_init(&s->registry, &c->topology, (struct registry_watch){s, on_changed});
    const struct callmanager_raft raft = {s, fixture_propose, fixture_lease};
    callmanager_init(&s->cm, &c->topology, (struct proc_id){n}, &s->world, &s->registry, &raft);

    const struct sip_config config = {.topology = &c->topology,
                                      .self = {n},
                                      .world = &s->world,
                                      .registry = &s->registry,
                                      .node = &s->cm,
                                      .may_work = may_work,
                                      .secret = secret_of,
                                      .key = {(uint8_t)n},
                                      .hooks =
                                          sip_call_hooks_init(&site->hooks[n], &site->edges[n])};
    sip_edge_init(&site->edges[n], &config);
}

void site_open(void)
{
    site = calloc(1, sizeof *site);
    assert_non_null(site);
    struct cluster *c = site->c = calloc(1, sizeof *c);
    assert_non_null(c);
    c->now.us = 1000000;

    struct topology *t = &c->topology;
    fixture_topology(t, PHONES);
    fixture_fleet(t, FLEET);
    t->procs[FLEET - 1].host = 30;
    t->timers.phone_misses = 3;
    for (uint32_t v = 1; v <= SIP_PHONES; v++) {
        char user[NUMBER_LEN];
        snprintf(user, sizeof user, "%u", 1000 + v);
        directory_make_sip(t, (struct device_id){v}, user);
    }
    directory_add_agents(t, (struct topology_agent){.id = {5001}, .phone = {AGENT_PHONE}}, 1,
                         false);
    t->gateways[0].fleet.v = 0;
    t->gateways[0].channels = 2;
    t->gateways[0].sip = (struct endpoint){UA_IP(TRUNK_UA), 5070};

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        open_node(c, n);
    }
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        start(c, n);
        sip_edge_start(&site->edges[n], c->now);
    }
    site_settle();
}

void site_close(void)
{
    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        sip_edge_deinit(&site->edges[n]);
        sip_call_hooks_deinit(&site->hooks[n]);
    }
    cluster_free(site->c);
    free(site);
}

static void deliver_mail(struct cluster *c)
{
    for (uint32_t i = 0; i < site->changes_n; i++) {
        sip_edge_registry_changed(&site->edges[site->changed[i]], c->now, &site->changes[i]);
    }
    site->changes_n = 0;

    for (uint32_t i = 0; i < site->mail_n; i++) {
        const struct letter *l = &site->mail[i];
        if (l->msg.kind == MSG_SDL_DIALOG) {
            sip_preserved_take(site->hooks[l->to].preserved, c->now, &l->msg.sdl_dialog);
        } else if (l->link == LINK_SDL) {
            sip_probe_take(&site->edges[l->to], c->now, (struct proc_id){l->from},
                           &l->msg.station_fallback);
        } else if (sip_edge_takes(l->msg.kind)) {
            sip_edge_message(&site->edges[l->to], c->now, &l->msg);
        } else {
            callmanager_message(&c->nodes[l->to].cm, c->now, l->link, (struct proc_id){l->to},
                                &l->msg);
        }
    }
    site->mail_n = 0;
}

void site_settle(void)
{
    do {
        deliver_mail(site->c);
        if (!site->slow_mesh) {
            settle(site->c);
        }
    } while (site->mail_n > 0 || site->changes_n > 0);
}

void site_crash(uint16_t node)
{
    sip_edge_reset(&site->edges[node]);
    crash(site->c, node);
    site_settle();
}

static void keep_fleet_alive(struct cluster *c)
{
    static struct msg m = {.kind = MSG_STATION_KEEPALIVE};
    for (uint32_t v = FLEET_PHONE; v <= FLEET_PHONE2; v++) {
        if (c->owners[v] != 0) {
            m.station_keepalive = (struct msg_station_keepalive){{v}, c->epochs[v]};
            station(c, c->owners[v], &m);
        }
    }
    c->log_n = 0;
}

/* Real refreshes would fill the inboxes that the tests read. */
static void keep_phones_registered(void)
{
    for (uint32_t device = 1; device <= SIP_PHONES; device++) {
        const struct ua *u = &site->uas[device];
        if (u->node == 0 || u->lapses || !site->edges[u->node].running) {
            continue;
        }

        struct sip_flow *flow = &site->edges[u->node].bindings[device].flows[0];
        flow->expires = instant_add(flow->expires, duration_ms(STEP_MS));
    }
}

void site_run(int64_t ms)
{
    struct cluster *c = site->c;
    struct ua *trunk = &site->uas[TRUNK_UA];
    for (; ms > 0; ms -= STEP_MS) {
        keep_fleet_alive(c);
        keep_phones_registered();
        tick(c, STEP_MS);
        for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
            if (instant_reached(c->now, sip_edge_deadline(&site->edges[n]))) {
                sip_edge_tick(&site->edges[n], c->now);
            }
        }
        site_settle();

        if (trunk->inbox_seen < trunk->inbox_n &&
            is_options(trunk->inbox[trunk->inbox_seen % INBOX_MAX])) {
            ua_expect(trunk, "OPTIONS");
            ua_respond(trunk, 200, "");
        }
    }
}

const struct event *site_event(enum event_kind kind, uint32_t device)
{
    for (uint32_t i = site->events_n; i > 0; i--) {
        if (site->events[i - 1].kind == kind && site->events[i - 1].device.v == device) {
            return &site->events[i - 1];
        }
    }
    return NULL;
}

const struct party *site_leg(uint16_t node, uint32_t device)
{
    const struct callmanager *cm = &site->c->nodes[node].cm;
    const uint32_t index = cm->devices[device].parties;
    return index != 0 ? &cm->parties[index] : NULL;
}

/* ---- User agents ---- */

static struct wire_path path_of(const struct ua *u)
{
    return (struct wire_path){u->stream, SIP_PORT, u->at};
}

static void send_text(const struct ua *u, struct sip_writer *w, const char *sdp)
{
    const struct wire_path path = path_of(u);
    sip_writer_end(w, u->type != NULL ? u->type : SIP_SDP_TYPE, sip_text_of(sdp));
    sip_edge_bytes(&site->edges[u->node], site->c->now, &path, w->bytes, w->n);
    site_settle();
}

/* The Contact names a port on which the UA does not listen, as that of baresip does over TCP. */
static void write_contact(const struct ua *u, struct sip_writer *w)
{
    char at[ENDPOINT_TEXT_LEN];
    const struct endpoint contact = {u->at.ip, u->stream != 0 ? 1 : u->at.port};
    sip_writer_format(w, "Contact: <sip:ua@%s>", endpoint_text(contact, at));
    if (u->reg_id != 0) {
        sip_writer_format(w, ";+sip.instance=\"<urn:uuid:1>\";reg-id=%u", u->reg_id);
    }
    sip_writer_add(w, "\r\n");
}

static void send_request(const struct ua *u, const char *method, uint32_t cseq, uint32_t branch,
                         const char *headers, const char *sdp)
{
    static struct sip_writer w;
    char at[ENDPOINT_TEXT_LEN];
    sip_writer_reset(&w);
    sip_writer_format(&w, "%s %.*s SIP/2.0\r\n", method, (int)strcspn(u->to + 1, ">"), u->to + 1);
    sip_writer_format(&w, "Via: SIP/2.0/%s %s;branch=z9hG4bK%u\r\n", u->stream != 0 ? "TCP" : "UDP",
                      endpoint_text(u->at, at), branch);
    sip_writer_format(&w, "From: %s\r\nTo: %s\r\nCall-ID: %s\r\nCSeq: %u %s\r\n%s%s", u->from,
                      u->to, u->call_id, cseq, method, u->authorization, headers);
    write_contact(u, &w);
    send_text(u, &w, sdp);
}

void ua_request(struct ua *u, const char *method, const char *headers, const char *sdp)
{
    if (strcmp(method, "CANCEL") == 0) {
        u->to[strcspn(u->to, ";")] = '\0';
        send_request(u, method, u->invite_cseq, u->invite_branch, headers, sdp);
        return;
    }
    if (strcmp(method, "ACK") == 0) {
        send_request(u, method, u->invite_cseq, ++u->branch, headers, sdp);
        return;
    }

    u->cseq++;
    u->branch++;
    if (strcmp(method, "INVITE") == 0) {
        u->invite_cseq = u->cseq;
        u->invite_branch = u->branch;
    }
    send_request(u, method, u->cseq, u->branch, headers, sdp);
}

void ua_ack_refusal(struct ua *u)
{
    send_request(u, "ACK", u->invite_cseq, u->invite_branch, "", "");
}

/* Answer the challenge that was expected last. */
static void authorize(struct ua *u, const char *method)
{
    char user[NUMBER_LEN];
    char uri[sizeof u->to];
    char response[SIP_DIGEST_LEN];
    struct sip_credentials c;
    assert_true(sip_message_credentials(&u->got, &c));
    snprintf(user, sizeof user, "%u", 1000 + u->device);
    snprintf(uri, sizeof uri, "%.*s", (int)strcspn(u->to + 1, ">"), u->to + 1);

    c.user = sip_text_of(user);
    c.uri = sip_text_of(uri);
    c.qop = sip_text_of("auth");
    c.nc = sip_text_of("00000001");
    c.cnonce = sip_text_of("abc");
    sip_digest_response(&c, "secret", sip_text_of(method), response);
    snprintf(u->authorization, sizeof u->authorization,
             "Authorization: Digest username=\"%s\", realm=\"" SIP_REALM "\", nonce=\"%.*s\", "
             "uri=\"%s\", response=\"%s\", qop=auth, nc=00000001, cnonce=\"abc\"\r\n",
             user, SIP_TEXT_ARGS(c.nonce), uri, response);
}

static void begin(struct ua *u, const char *method, const char *number, const char *headers,
                  const char *sdp)
{
    const uint32_t own = u->device == GATEWAY ? 4930123 : 1000 + u->device;
    snprintf(u->call_id, sizeof u->call_id, "dialog-%u", ++site->dialogs);
    snprintf(u->from, sizeof u->from, "<sip:%u@test>;tag=t%u", own, site->dialogs);
    snprintf(u->to, sizeof u->to, "<sip:%s@test>", number);
    ua_request(u, method, headers, sdp);
    if (u->device == GATEWAY) {
        return;
    }

    ua_expect(u, "401");
    if (strcmp(method, "INVITE") == 0) {
        ua_ack_refusal(u);
    }
    u->to[strcspn(u->to, ";")] = '\0';
    authorize(u, method);
    ua_request(u, method, headers, sdp);
    u->authorization[0] = '\0';
}

void ua_dial(struct ua *u, const char *number, const char *headers, const char *sdp)
{
    begin(u, "INVITE", number, headers, sdp);
}

struct ua_dialog ua_dialog(const struct ua *u)
{
    struct ua_dialog d;
    strcpy(d.call_id, u->call_id);
    strcpy(d.from, u->from);
    strcpy(d.to, u->to);
    return d;
}

void ua_return_to(struct ua *u, const struct ua_dialog *d)
{
    strcpy(u->call_id, d->call_id);
    strcpy(u->from, d->from);
    strcpy(u->to, d->to);
}

void ua_begin_register(struct ua *u, uint16_t node)
{
    const struct ua_dialog call = ua_dialog(u);
    char number[NUMBER_LEN];
    snprintf(number, sizeof number, "%u", 1000 + u->device);

    u->also = u->node;
    u->node = node;
    begin(u, "REGISTER", number, "", "");
    u->node = u->also;
    u->also = 0;
    ua_return_to(u, &call);
}

void ua_register(struct ua *u)
{
    ua_begin_register(u, u->node);
    if (u->inbox_seen == u->inbox_n) {
        site_run(SIP_PROBE_MS); /* its former node does not reach it */
    }
    ua_expect(u, "200");
}

struct ua *ua_phone(uint32_t device, uint16_t node, bool tcp)
{
    struct ua *u = &site->uas[device];
    *u = (struct ua){.device = device,
                     .at = {UA_IP(device), 5062},
                     .node = node,
                     .stream = tcp ? 1u << 16 | device : 0,
                     .branch = 1000 * site->dialogs};
    if (tcp) {
        const struct wire_path path = path_of(u);
        sip_edge_opened(&site->edges[node], site->c->now, &path);
    }

    ua_register(u);
    return u;
}

struct ua *ua_trunk(uint16_t node)
{
    struct ua *u = &site->uas[TRUNK_UA];
    u->device = GATEWAY;
    u->at = site->c->topology.gateways[0].sip;
    u->node = node;
    return u;
}

const char *ua_sdp(const struct ua *u, uint16_t port, const char *direction)
{
    static char text[TEXT_LEN];
    char ip[ENDPOINT_TEXT_LEN];
    snprintf(text, sizeof text,
             "v=0\r\no=- 1 1 IN IP4 0.0.0.0\r\ns=-\r\nc=IN IP4 %s\r\nt=0 0\r\n"
             "m=audio %u RTP/AVP 0 8\r\na=%s\r\n",
             endpoint_text((struct endpoint){.ip = u->at.ip}, ip), port, direction);
    return text;
}

static void respond(struct ua *u, const struct sip_message *request, uint32_t status,
                    const char *sdp)
{
    static struct sip_writer w;
    sip_writer_reset(&w);
    sip_writer_status(&w, status);
    sip_writer_echo(&w, request, (struct endpoint){NODE_IP(u->node), SIP_PORT},
                    sip_text_of(u->tag != NULL ? u->tag : "ua"));
    sip_writer_add(&w, u->lines != NULL ? u->lines : "");
    write_contact(u, &w);
    send_text(u, &w, sdp);
}

void ua_respond(struct ua *u, uint32_t status, const char *sdp)
{
    respond(u, &u->got, status, sdp);
}

void ua_respond_invite(struct ua *u, uint32_t status, const char *sdp)
{
    static struct sip_message invite;
    assert_int_equal(sip_message_parse(sip_text_of(u->invite), &invite), SIP_PARSED_GOOD);
    respond(u, &invite, status, sdp);
}

/* Learn the dialog from a message that begins it. */
static void learn(struct ua *u, const struct sip_message *m)
{
    if (m->method != SIP_METHOD_INVITE) {
        return;
    }
    if (m->status != 0) {
        assert_true(sip_text_copy(m->to.value, u->to, sizeof u->to));
        return;
    }

    assert_true(sip_text_copy(m->bytes, u->invite, sizeof u->invite));
    if (m->to.tag.n == 0) {
        assert_true(sip_text_copy(m->call_id, u->call_id, sizeof u->call_id));
        assert_true(sip_text_copy(m->from.value, u->to, sizeof u->to));
        snprintf(u->from, sizeof u->from, "%.*s;tag=ua", SIP_TEXT_ARGS(m->to.value));
    }
}

const struct sip_message *ua_expect(struct ua *u, const char *what)
{
    if (u->inbox_seen == u->inbox_n) {
        fail_msg("device %u got nothing instead of %s", u->device, what);
    }

    const char *text = u->inbox[u->inbox_seen++ % INBOX_MAX];
    assert_int_equal(sip_message_parse(sip_text_of(text), &u->got), SIP_PARSED_GOOD);
    const char *word = u->got.status != 0 ? text + strlen("SIP/2.0 ") : text;
    if (strncmp(word, what, strlen(what)) != 0) {
        fail_msg("device %u got this instead of %s:\n%s", u->device, what, text);
    }

    learn(u, &u->got);
    return &u->got;
}

void ua_expect_nothing(const struct ua *u)
{
    if (u->inbox_seen < u->inbox_n) {
        fail_msg("device %u got:\n%s", u->device, u->inbox[u->inbox_seen % INBOX_MAX]);
    }
}

bool ua_got(const struct ua *u, const char *text)
{
    return strstr(u->got.bytes.at, text) != NULL;
}

void ua_check_media(const struct ua *u, uint16_t port, const char *direction)
{
    char stream[64];
    char way[64];
    snprintf(stream, sizeof stream, "m=audio %u RTP/AVP 0", port);
    snprintf(way, sizeof way, "\r\na=%s\r\n", direction);
    if (!ua_got(u, stream) || !ua_got(u, "a=rtpmap:0 PCMU/8000\r\n") || !ua_got(u, way)) {
        fail_msg("device %u got this instead of %u %s:\n%s", u->device, port, direction,
                 u->got.bytes.at);
    }
}

void ua_talk(struct ua *a, struct ua *b)
{
    char number[NUMBER_LEN];
    snprintf(number, sizeof number, "%u", 1000 + b->device);
    ua_dial(a, number, "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");

    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(a, "200");
    ua_check_media(a, 5000, "sendrecv");
    ua_request(a, "ACK", "", "");
    ua_expect_nothing(a);
    ua_expect_nothing(b);
}

struct call_id ua_talk_to_fleet(struct ua *a, uint32_t phone)
{
    char number[NUMBER_LEN];
    snprintf(number, sizeof number, "%u", 1000 + phone);
    ua_dial(a, number, "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");

    const struct call_id call = call_of(site->c, phone);
    assert_int_equal(press(site->c, phone, call, KEY_ANSWER, ""), REASON_NONE);
    site_settle();
    ua_expect(a, "200");
    ua_check_media(a, MEDIA_PORT, "sendrecv");
    ua_request(a, "ACK", "", "");
    return call;
}

void ua_reinvite(struct ua *u, uint16_t port, const char *direction)
{
    ua_request(u, "INVITE", "", ua_sdp(u, port, direction));
    ua_expect(u, "200");
    ua_request(u, "ACK", "", "");
}

void ua_follow(struct ua *u, uint16_t port, const char *direction, const char *sdp)
{
    ua_expect(u, "INVITE");
    ua_check_media(u, port, direction);
    ua_respond(u, 200, sdp);
    ua_expect(u, "ACK");
}

void ua_expect_notify(struct ua *u, const char *status, const char *subscription)
{
    const struct sip_message *m = ua_expect(u, "NOTIFY");
    const struct sip_text got = sip_message_header(m, "Subscription-State");
    assert_memory_equal(m->body.at, status, strlen(status));
    assert_memory_equal(got.at, subscription, strlen(subscription));

    ua_expect_nothing(u); /* the next request waits for this response */
    ua_respond(u, 200, "");
}
