#include "node/edge/ged188/ged188_client.h"

#include "node/edge/ged188/ged188_desk.h"

#include <stdio.h>
#include <string.h>

#define RETRY_MS       500 /* after both sides failed: one to two times this */
#define SLOW_RETRY_MS  3000
#define SLOW_PAUSE_MS  1000
#define OPEN_WAIT_MS   10000
#define STEP_AGAIN_MS  1000 /* added to the pause before a step that had no effect is repeated */
#define UNANSWERED_MAX 3    /* heartbeats; Cisco's rule, like the next */
#define IDLE_BEATS     4
#define OPEN_CUT       20 /* the bytes of its OPEN_REQ that a slow client sends at first */

/* The InvokeID of a request about a seat is this plus the seat. */
#define INVOKE_SEAT 0x80000000u

#define CALL_EVENTS  0x1fffffu /* every bit of CallMsgMask up to AGENT_PRE_CALL_ABORT_MASK */
#define AGENT_EVENTS 0x3ffu

static bool is_desktop(const struct ged188_client *c)
{
    return c->config.agent != 0;
}

static struct ged188_link *other(struct ged188_client *c, const struct ged188_link *l)
{
    return l == &c->links[0] ? &c->links[1] : &c->links[0];
}

static struct ged188_link *link_of(struct ged188_client *c, uint32_t stream)
{
    for (size_t i = 0; i < 2; i++) {
        if (c->links[i].state != GED188_LINK_IDLE && c->links[i].path.stream == stream) {
            return &c->links[i];
        }
    }
    return NULL;
}

static struct instant after_ms(const struct ged188_client *c, int64_t ms)
{
    return instant_add(c->now, duration_ms(ms));
}

/* -- Tracing. -- */

static void trace(const struct ged188_client *c, const struct ged188_link *l, enum event_kind kind,
                  int64_t value2, const char *text)
{
    struct event e = {.kind = kind, .peer = l->side, .value = c->config.number, .value2 = value2};
    if (is_desktop(c)) {
        e.device = c->config.topology->agents[c->config.agent - 1].phone;
    }

    snprintf(e.text, sizeof e.text, "%s", text);
    world_trace(c->config.world, &e);
}

static void on_change(void *context, uint32_t seat, uint32_t type)
{
    struct ged188_client *c = context;
    const struct ged188_seat *s = &c->picture.seats[seat];
    struct event e = {.kind = EVENT_OWN_CLIENT_KNOWS,
                      .device = c->config.topology->agents[c->picture.first + seat].phone,
                      .epoch = s->calls_n,
                      .value = c->config.number,
                      .value2 = s->state};
    snprintf(e.text, sizeof e.text, "%s", ged188_layout_name(type));
    world_trace(c->config.world, &e);

    if (is_desktop(c)) {
        c->step_at = instant_add(c->now, ged188_desk_pause(&c->picture, &c->rand));
    }
}

/* -- Sending. -- */

static void send_bytes(const struct ged188_client *c, const struct ged188_link *l,
                       const uint8_t *bytes, size_t length)
{
    const struct world *w = c->config.world;
    w->wire.send(w->context, &l->path, bytes, length);
}

static void send_message(const struct ged188_client *c, const struct ged188_link *l,
                         const struct ged188_message *m)
{
    uint8_t bytes[GED188_MESSAGE_MAX];
    const size_t length = ged188_encode(m, c->config.version, bytes);
    send_bytes(c, l, bytes, length);
}

static size_t write_open(const struct ged188_client *c, uint8_t ret[GED188_MESSAGE_MAX])
{
    const struct ged188_client_config *config = &c->config;
    const struct topology *t = config->topology;
    char name[NAME_LEN];
    snprintf(name, sizeof name, "rehome-%s-%u", is_desktop(c) ? "desktop" : "events",
             config->number);

    struct ged188_message m;
    ged188_init(&m, GED188_OPEN_REQ);
    m.version_number = config->version;
    m.idle_timeout = (uint32_t)(IDLE_BEATS * duration_to_ms(config->heartbeat) / 1000);
    m.call_msg_mask = CALL_EVENTS;
    m.agent_state_mask = AGENT_EVENTS;
    m.services_requested = GED188_SERVICE_CLIENT_CONTROL | GED188_SERVICE_CALL_DATA_UPDATE;
    m.services_requested |=
        is_desktop(c) ? GED188_SERVICE_CLIENT_EVENTS : GED188_SERVICE_ALL_EVENTS;
    m.services_requested |= config->standby ? GED188_SERVICE_ACTIVE_STANDBY : 0;
    ged188_add_text(&m, GED188_TAG_CLIENT_ID, name);
    ged188_add_bytes(&m, GED188_TAG_CLIENT_PASSWORD, t->cti.password, strlen(t->cti.password));

    if (is_desktop(c)) {
        m.peripheral_id = config->pair;
        ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT,
                        topology_device_number(t, t->agents[config->agent - 1].phone));
    }
    return ged188_encode(&m, config->version, ret);
}

static void send_open(struct ged188_client *c, struct ged188_link *l)
{
    uint8_t bytes[GED188_MESSAGE_MAX];
    const size_t length = write_open(c, bytes);
    const size_t sent = l->state == GED188_LINK_PAUSED ? OPEN_CUT : 0;

    if (c->config.vice == GED188_CLIENT_SLOW && sent == 0) {
        send_bytes(c, l, bytes, OPEN_CUT);
        l->state = GED188_LINK_PAUSED;
        l->due = after_ms(c, SLOW_PAUSE_MS);
        return;
    }

    send_bytes(c, l, bytes + sent, length - sent);
    l->state = GED188_LINK_OPENING;
    l->due = after_ms(c, OPEN_WAIT_MS);
}

/* The server answers in order. So once this heartbeat is confirmed, the client has heard of all
 * that the server knew when it was sent. */
static void send_heartbeat(struct ged188_client *c, struct ged188_link *l)
{
    struct ged188_message m;
    ged188_init(&m, GED188_HEARTBEAT_REQ);
    m.invoke_id = ++l->heartbeats;
    send_message(c, l, &m);

    l->unanswered++;
    l->asked_at = c->now;
    l->due = instant_add(c->now, c->config.heartbeat);
}

/* No events are repeated for a new session: the client has to ask for the state of each seat. */
static void ask_for_seats(struct ged188_client *c, const struct ged188_link *l)
{
    const struct topology *t = c->config.topology;
    static const enum ged188_type questions[] = {GED188_QUERY_AGENT_STATE_REQ,
                                                 GED188_SNAPSHOT_DEVICE_REQ};
    struct ged188_message m;

    for (uint32_t i = 0; i < c->picture.count; i++) {
        const struct topology_agent *agent = &t->agents[c->picture.first + i];
        for (size_t k = 0; k < 2 && agent->pair == c->config.pair; k++) {
            ged188_init(&m, questions[k]);
            m.invoke_id = INVOKE_SEAT + i;
            m.peripheral_id = agent->pair;
            ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT,
                            topology_device_number(t, agent->phone));
            send_message(c, l, &m);
        }
    }
}

static void send_garbage(struct ged188_client *c, struct ged188_link *l)
{
    static const struct {
        enum ged188_status status;
        uint8_t length, bytes[12];
    } garbage[] = {
        {GED188_E_INVALID_MESSAGE_LENGTH, 8, {0, 1, 0, 0, 0, 0, 0, GED188_HEARTBEAT_REQ}},
        {GED188_E_BAD_MESSAGE_FORMAT, 10, {0, 0, 0, 2, 0, 0, 0, GED188_HEARTBEAT_REQ, 0, 0}},
        {GED188_E_INVALID_MSG_TYPE_FOR_VERSION, 12, {0, 0, 0, 4, 0, 0, 9, 9, 0, 0, 0, 0}}};

    const size_t nth = (size_t)rand_below(&c->rand, sizeof garbage / sizeof garbage[0]);
    send_bytes(c, l, garbage[nth].bytes, garbage[nth].length);
    l->awaited = garbage[nth].status;
}

/* -- Sessions. -- */

static struct instant retry_at(struct ged188_client *c)
{
    const int64_t ms = c->config.vice == GED188_CLIENT_SLOW ? SLOW_RETRY_MS : RETRY_MS;
    return after_ms(c, rand_between(&c->rand, ms, 2 * ms));
}

/* The stream of `l` is gone. Without ACTIVE_STANDBY, the sides are tried in turns. */
static void lose(struct ged188_client *c, struct ged188_link *l, const char *why)
{
    if (l->state == GED188_LINK_ACTIVE) {
        trace(c, l, EVENT_OWN_CLIENT_SESSION, 0, why);
        c->step_at = INSTANT_NEVER;
    }

    l->state = GED188_LINK_IDLE;
    if (c->config.standby || !proc_id_some(other(c, l)->side)) {
        l->due = retry_at(c);
        return;
    }

    const bool at_once = c->failures++ % 2 == 0 && c->config.vice != GED188_CLIENT_SLOW;
    l->due = INSTANT_NEVER;
    other(c, l)->due = at_once ? c->now : retry_at(c);
}

static void hang_up(struct ged188_client *c, struct ged188_link *l, const char *why)
{
    const struct world *w = c->config.world;
    w->wire.close(w->context, l->path.stream);
    lose(c, l, why);
}

/* The server broke the protocol. */
static void complain(struct ged188_client *c, struct ged188_link *l, uint32_t type,
                     const char *what)
{
    trace(c, l, EVENT_OWN_CLIENT_WRONGED, type, what);
    hang_up(c, l, what);
}

static void dial(struct ged188_client *c, struct ged188_link *l)
{
    const struct world *w = c->config.world;
    const struct endpoint to = {w->wire.address_of(w->context, l->side),
                                topology_cti_port(c->config.topology, l->side)};
    const uint32_t stream = w->wire.dial(w->context, GED188_CLIENT_PORT, to);
    if (stream == 0) {
        lose(c, l, "no stream");
        return;
    }

    *l = (struct ged188_link){.side = l->side, .path = {stream, GED188_CLIENT_PORT, to}};
    c->config.readers[l - c->links].held = 0;
    send_open(c, l);
}

static void activate(struct ged188_client *c, struct ged188_link *l)
{
    if (other(c, l)->state == GED188_LINK_ACTIVE) {
        hang_up(c, other(c, l), "the other side is active");
    }

    l->state = GED188_LINK_ACTIVE;
    c->failures = 0;
    trace(c, l, EVENT_OWN_CLIENT_SESSION, 1, "");

    ged188_picture_clear(&c->picture);
    ask_for_seats(c, l);
    send_heartbeat(c, l);
}

/* -- Receiving. -- */

static void on_open(struct ged188_client *c, struct ged188_link *l, const struct ged188_message *m)
{
    if (m->type != GED188_OPEN_CONF || l->state != GED188_LINK_OPENING) {
        complain(c, l, m->type, "a message before the session was open");
    } else if (m->session_type != GED188_SESSION_STANDBY) {
        activate(c, l);
    } else if (c->config.standby) {
        l->state = GED188_LINK_STANDBY;
        l->due = instant_add(c->now, c->config.heartbeat);
    } else {
        complain(c, l, m->type, "a standby session that was not asked for");
    }
}

static void on_failure(struct ged188_client *c, struct ged188_link *l,
                       const struct ged188_message *m)
{
    const bool offline = m->status == GED188_E_CTI_SERVER_OFFLINE || m->status == GED188_E_TIMEOUT;
    const bool open = l->state == GED188_LINK_STANDBY || l->state == GED188_LINK_ACTIVE;
    const char *name = ged188_status_name(m->status);

    if (l->awaited != GED188_E_NO_ERROR && m->status != l->awaited && !offline) {
        complain(c, l, m->type, "the wrong status for a malformed message");
    } else if (offline || !open || m->type == GED188_FAILURE_EVENT ||
               l->awaited != GED188_E_NO_ERROR) {
        hang_up(c, l, name != NULL ? name : "refused");
    }
}

static void on_heartbeat(struct ged188_client *c, struct ged188_link *l,
                         const struct ged188_message *m)
{
    l->unanswered = 0;
    if (m->invoke_id != l->heartbeats) {
        return;
    }

    if (l->awaited != GED188_E_NO_ERROR) {
        complain(c, l, m->type, "the session outlived a malformed message");
    } else if (l->state == GED188_LINK_ACTIVE) {
        trace(c, l, EVENT_OWN_CLIENT_SYNCED, instant_since(c->now, l->asked_at).us, "");
    }
}

static void on_message(struct ged188_client *c, struct ged188_link *l,
                       const struct ged188_message *m)
{
    const bool answer =
        m->type == GED188_QUERY_AGENT_STATE_CONF || m->type == GED188_SNAPSHOT_DEVICE_CONF;

    if (m->type == GED188_FAILURE_CONF || m->type == GED188_FAILURE_EVENT) {
        on_failure(c, l, m);
    } else if (l->state == GED188_LINK_PAUSED || l->state == GED188_LINK_OPENING) {
        on_open(c, l, m);
    } else if (m->type == GED188_HEARTBEAT_CONF) {
        on_heartbeat(c, l, m);
    } else if (l->state == GED188_LINK_STANDBY) {
        if (m->type == GED188_STANDBY_ACTIVE_EVENT) {
            activate(c, l);
        }
    } else if (!answer) {
        ged188_picture_event(&c->picture, m);
    } else if (m->invoke_id - INVOKE_SEAT < c->picture.count) {
        ged188_picture_answer(&c->picture, m->invoke_id - INVOKE_SEAT, m);
    } else {
        complain(c, l, m->type, "an answer to no request");
    }
}

void ged188_client_bytes(struct ged188_client *c, struct instant now, uint32_t stream,
                         struct ged188_span bytes)
{
    struct ged188_link *l = link_of(c, stream);
    struct ged188_span one;
    struct ged188_message m;
    c->now = now;

    while (l != NULL && l->state != GED188_LINK_IDLE &&
           ged188_read(&c->config.readers[l - c->links], &bytes, &one)) {
        const enum ged188_status status =
            ged188_decode(one.bytes, one.length, c->config.version, &m);
        if (status != GED188_E_NO_ERROR) {
            complain(c, l, m.type, ged188_status_name(status));
        } else if (ged188_layout_is_request(m.type)) {
            complain(c, l, m.type, "a request from the server");
        } else {
            on_message(c, l, &m);
        }
    }
}

void ged188_client_closed(struct ged188_client *c, struct instant now, uint32_t stream)
{
    struct ged188_link *l = link_of(c, stream);
    c->now = now;

    if (l != NULL) {
        lose(c, l, "the connection ended");
    }
}

/* -- Time. -- */

static void keep_alive(struct ged188_client *c, struct ged188_link *l)
{
    if (c->config.vice == GED188_CLIENT_MUTE) {
        /* It gives up only well after the server should have. */
        l->due = instant_add(c->now, c->config.heartbeat);
        if (++l->unanswered > 2 * IDLE_BEATS) {
            hang_up(c, l, "silence");
        }
        return;
    }
    if (l->unanswered >= UNANSWERED_MAX) {
        hang_up(c, l, "no answer to heartbeats");
        return;
    }

    if (c->config.vice == GED188_CLIENT_GARBLER && l->awaited == GED188_E_NO_ERROR) {
        send_garbage(c, l);
    }
    send_heartbeat(c, l);
}

static void tick_link(struct ged188_client *c, struct ged188_link *l)
{
    switch (l->state) {
    case GED188_LINK_IDLE:
        dial(c, l);
        return;
    case GED188_LINK_PAUSED:
        send_open(c, l);
        return;
    case GED188_LINK_OPENING:
        hang_up(c, l, "no answer");
        return;
    case GED188_LINK_STANDBY:
    case GED188_LINK_ACTIVE:
        keep_alive(c, l);
        return;
    }
    UNREACHABLE("every state is listed");
}

static void take_step(struct ged188_client *c, const struct ged188_link *l)
{
    struct ged188_message m;
    c->step_at = INSTANT_NEVER;

    if (ged188_desk_note(&c->picture, &c->rand, &m)) {
        send_message(c, l, &m);
    }
    if (ged188_desk_step(&c->picture, &c->rand, &m)) {
        send_message(c, l, &m);
        c->step_at =
            instant_add(after_ms(c, STEP_AGAIN_MS), ged188_desk_pause(&c->picture, &c->rand));
    }
}

void ged188_client_tick(struct ged188_client *c, struct instant now)
{
    c->now = now;
    for (struct ged188_link *l = c->links; l < c->links + 2; l++) {
        if (instant_reached(now, l->due)) {
            tick_link(c, l);
        }
        if (l->state == GED188_LINK_ACTIVE && instant_reached(now, c->step_at)) {
            take_step(c, l);
        }
    }
}

struct instant ged188_client_deadline(const struct ged188_client *c)
{
    return instant_min(c->step_at, instant_min(c->links[0].due, c->links[1].due));
}

void ged188_client_init(struct ged188_client *c, const struct ged188_client_config *config)
{
    const struct topology *t = config->topology;
    *c = (struct ged188_client){.config = *config,
                                .links = {{.due = INSTANT_NEVER}, {.due = INSTANT_NEVER}},
                                .rand = {t->traffic.seed ^ (uint64_t)config->number << 32},
                                .step_at = INSTANT_NEVER};
    c->picture = (struct ged188_picture){.topology = t,
                                         .seats = config->seats,
                                         .first = is_desktop(c) ? config->agent - 1 : 0,
                                         .count = is_desktop(c) ? 1 : t->agents_n,
                                         .context = c,
                                         .changed = on_change};

    size_t n = 0;
    for (uint32_t i = 0; i < t->procs_n && n < 2; i++) {
        if (t->procs[i].kind == PROC_PG && t->procs[i].pair == config->pair) {
            c->links[n++].side.v = (uint16_t)(i + 1);
        }
    }
    ASSERT(n > 0);
}

void ged188_client_start(struct ged188_client *c, struct instant now)
{
    c->now = now;
    c->links[0].due = retry_at(c);
    if (c->config.standby && proc_id_some(c->links[1].side)) {
        c->links[1].due = retry_at(c);
    }
}
