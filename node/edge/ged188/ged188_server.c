#include "node/edge/ged188/ged188_server.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_query.h"
#include "node/edge/ged188/ged188_tell.h"

#include <stdio.h>
#include <string.h>

#define WATCHING ((uint32_t)(GED188_SERVICE_ALL_EVENTS | GED188_SERVICE_PERIPHERAL_MONITOR))
#define OFFERED                                                                  \
    (WATCHING | GED188_SERVICE_CLIENT_EVENTS | GED188_SERVICE_CALL_DATA_UPDATE | \
     GED188_SERVICE_CLIENT_CONTROL)

void ged188_server_init(struct ged188_server *s, const struct topology *topology,
                        struct proc_id self, const struct world *world, struct ged188_pg pg)
{
    const uint16_t port = topology_cti_port(topology, self);
    if (port == 0) {
        s->port = 0;
        return;
    }

    memset(s, 0, offsetof(struct ged188_server, agents));
    s->topology = topology;
    s->world = world;
    s->pg = pg;
    s->port = port;
    s->pair = topology_proc_of(topology, self)->pair;
    s->sweep_at = INSTANT_NEVER;
    for (uint32_t i = 0; i < topology->agents_n; i++) {
        s->agents[i] = (struct ged188_agent){.state = GED188_AGENT_LOGOUT};
    }
}

void ged188_server_start(struct ged188_server *s)
{
    s->world->wire.listen(s->world->context, s->port, false, true);
}

void ged188_server_enter(struct ged188_server *s, struct instant now, int64_t wall_offset_us)
{
    s->now = now;
    s->wall_offset_us = wall_offset_us;
}

/* -- The end of a session. -- */

static void return_reader(struct ged188_server *s, struct ged188_session *session)
{
    if (session->reader != 0) {
        s->readers_free[s->readers_free_n++] = session->reader;
        session->reader = 0;
    }
}

static void forget(struct ged188_server *s, struct ged188_session *session, uint32_t status,
                   const char *why)
{
    if (session->open) {
        const struct event event = {
            .kind = EVENT_CLIENT_CLOSED, .epoch = status, .value2 = (int64_t)session->sent};
        ged188_tell_trace(s, session, event, why);
    }

    struct ged188_watcher *w = ged188_query_watcher(s, session);
    if (w != NULL) {
        memmove(w, &s->watchers[--s->watchers_n], sizeof *w);
    }
    if (session->agent != 0) {
        s->agents[session->agent - 1].desktop = NULL;
    }

    return_reader(s, session);
    *session = (struct ged188_session){0};
}

static void hang_up(struct ged188_server *s, struct ged188_session *session, uint32_t status,
                    const char *why)
{
    s->world->wire.close(s->world->context, session->path.stream);
    forget(s, session, status, why);
}

/* End a session for a reason that answers no request. */
static void fail(struct ged188_server *s, struct ged188_session *session, enum ged188_status status,
                 const char *why)
{
    struct ged188_message m;
    ged188_init(&m, GED188_FAILURE_EVENT);
    m.status = status;
    ged188_tell_one(s, session, &m);
    hang_up(s, session, status, why);
}

/* A client that stayed connected after a refusal would never try the other side. */
static void refuse(struct ged188_server *s, struct ged188_session *session, uint32_t invoke_id,
                   enum ged188_status status, const char *client)
{
    if (!session->open) {
        const struct event event = {.kind = EVENT_CLIENT_REFUSED, .value2 = status};
        ged188_tell_trace(s, session, event, client);
    }

    ged188_tell_failure(s, session, invoke_id, status);
    hang_up(s, session, status, "it sent a malformed message");
}

/* -- The beginning of a session. -- */

/* Takes the same time wherever the first difference is. Some clients send a NUL at the end. */
static bool knows_password(const struct ged188_server *s, const struct ged188_message *request)
{
    const char *password = s->topology->cti.password;
    const size_t length = strlen(password);
    struct ged188_item given;
    if (length == 0) {
        return true;
    }
    if (!ged188_find(request, GED188_TAG_CLIENT_PASSWORD, &given)) {
        return false;
    }

    unsigned differs = given.length < length;
    for (size_t i = 0; i < given.length; i++) {
        differs |= (unsigned char)given.bytes[i] ^ (i < length ? (unsigned char)password[i] : 0u);
    }
    return differs == 0;
}

/* Beyond its allowance, an address gets the same answer whatever its password is. */
static enum ged188_status judge_password(struct ged188_server *s, struct endpoint from,
                                         const struct ged188_message *request)
{
    const struct duration pause = duration_ms(GED188_GUESS_PAUSE_MS);
    struct instant *forgiven = &s->forgiven[from.ip % GED188_GUESSERS];
    if (forgiven->us - s->now.us > (GED188_GUESSES_FREE - 1) * pause.us) {
        return GED188_E_UNSPECIFIED_FAILURE;
    }
    if (knows_password(s, request)) {
        return GED188_E_NO_ERROR;
    }

    *forgiven = instant_add(instant_reached(s->now, *forgiven) ? s->now : *forgiven, pause);
    return GED188_E_INVALID_PASSWORD;
}

static uint32_t services_for(const struct ged188_message *request)
{
    uint32_t services = request->services_requested & OFFERED;
    if ((services & GED188_SERVICE_ALL_EVENTS) != 0) {
        services &= ~(uint32_t)GED188_SERVICE_CLIENT_EVENTS;
    }
    if (request->version_number >= GED188_VERSION_STANDBY) {
        services |= request->services_requested & GED188_SERVICE_ACTIVE_STANDBY;
    }
    return services;
}

static bool is_our_peripheral(const struct ged188_server *s, const struct ged188_message *request)
{
    return request->peripheral_id == s->pair || request->peripheral_id == GED188_NONE32;
}

static enum ged188_status judge_desktop(struct ged188_server *s,
                                        const struct ged188_message *request,
                                        struct ged188_agent **ret)
{
    if (!is_our_peripheral(s, request)) {
        return GED188_E_INVALID_PERIPHERAL_ID;
    }

    const enum ged188_status status = ged188_agents_named(s, request, ret);
    if (status != GED188_E_NO_ERROR) {
        return status;
    }

    const char *client = ged188_text(request, GED188_TAG_CLIENT_ID);
    const bool taken = (*ret)->desktop != NULL && strcmp((*ret)->client, client) != 0;
    return taken ? GED188_E_DEVICE_IN_USE : GED188_E_NO_ERROR;
}

/* `ret_agent` is set only for a desktop. */
static enum ged188_status judge_open(struct ged188_server *s, struct endpoint from,
                                     const struct ged188_message *request,
                                     struct ged188_agent **ret_agent)
{
    const uint32_t services = services_for(request);
    const bool desktop = (services & GED188_SERVICE_CLIENT_EVENTS) != 0;

    const enum ged188_status status = judge_password(s, from, request);
    if (status != GED188_E_NO_ERROR) {
        return status;
    }
    if (!s->active && (services & GED188_SERVICE_ACTIVE_STANDBY) == 0) {
        return request->version_number >= GED188_VERSION_STANDBY
                   ? GED188_E_INVALID_CLIENT_FOR_STANDBY
                   : GED188_E_CTI_SERVER_OFFLINE;
    }
    if (request->idle_timeout < GED188_IDLE_TIMEOUT_MIN_S) {
        return GED188_E_INVALID_TIMEOUT;
    }
    if ((services & WATCHING) != 0 && s->watchers_n == GED188_WATCHERS_MAX) {
        return GED188_E_UNSPECIFIED_FAILURE;
    }
    return desktop ? judge_desktop(s, request, ret_agent) : GED188_E_NO_ERROR;
}

static void confirm_open(struct ged188_server *s, struct ged188_session *session,
                         uint32_t invoke_id)
{
    struct ged188_message m;
    ged188_init(&m, GED188_OPEN_CONF);
    m.invoke_id = invoke_id;
    m.services_granted = session->services;
    m.pg_status = s->controller_up ? 0 : GED188_PGS_CC_DOWN;
    m.controller_time = (uint32_t)((s->now.us + s->wall_offset_us) / GED188_SECOND_US);
    m.peripheral_online = s->active ? 1 : 0;
    m.session_type = s->active ? GED188_SESSION_ACTIVE : GED188_SESSION_STANDBY;

    if (session->agent != 0) {
        const struct ged188_agent *a = &s->agents[session->agent - 1];
        m.agent_state = s->active ? a->state : GED188_AGENT_UNKNOWN;
        ged188_agents_add_names(s, a, &m);
    }
    ged188_add_number(&m, GED188_TAG_NUM_PERIPHERALS, 1);
    ged188_add_number(&m, GED188_TAG_PERIPHERAL_ID, s->pair);
    ged188_add_number(&m, GED188_TAG_MULTILINE_AGENT_CONTROL, 0);
    ged188_tell_one(s, session, &m);
}

/* An agent has one desktop, so a client that comes back need not wait for its old session's end. */
static void seat(struct ged188_server *s, struct ged188_session *session, struct ged188_agent *a,
                 const char *client)
{
    if (a->desktop != NULL) {
        fail(s, a->desktop, GED188_E_NEW_SESSION_OPENED, "a new session took its agent");
    }

    a->desktop = session;
    snprintf(a->client, sizeof a->client, "%s", client);
    session->agent = (uint32_t)(a - s->agents) + 1;
}

static void open_session(struct ged188_server *s, struct ged188_session *session,
                         const struct ged188_message *request)
{
    const char *client = ged188_text(request, GED188_TAG_CLIENT_ID);
    struct ged188_agent *a = NULL;
    const enum ged188_status status = judge_open(s, session->path.peer, request, &a);
    session->version = request->version_number;
    if (status != GED188_E_NO_ERROR) {
        refuse(s, session, request->invoke_id, status, client);
        return;
    }

    session->open = true;
    session->services = services_for(request);
    session->call_mask = request->call_msg_mask;
    session->agent_mask = request->agent_state_mask;
    session->idle_s = request->idle_timeout;

    struct event event = {.kind = EVENT_CLIENT_OPENED,
                          .epoch = session->version,
                          .value2 =
                              (int64_t)((uint64_t)session->call_mask << 32 | session->services)};
    if (a != NULL) {
        seat(s, session, a, client);
        event.device = s->topology->agents[session->agent - 1].phone;
    }
    if ((session->services & WATCHING) != 0) {
        s->watchers[s->watchers_n].session = session;
        s->watchers[s->watchers_n++].monitors_n = 0;
    }

    ged188_tell_trace(s, session, event, client);
    confirm_open(s, session, request->invoke_id);
    if (s->active) {
        ged188_query_greet(s, session);
    }
}

/* -- Requests. -- */

/* Answer a request of an open session, or return why it fails. */
static enum ged188_status serve(struct ged188_server *s, struct ged188_session *session,
                                const struct ged188_message *request)
{
    if (request->type == GED188_OPEN_REQ) {
        return GED188_E_SESSION_ALREADY_OPEN;
    }
    if (request->type == GED188_CLOSE_REQ) {
        ged188_tell_done(s, session, request);
        hang_up(s, session, request->status, "it closed the session");
        return GED188_E_NO_ERROR;
    }
    if (request->type == GED188_HEARTBEAT_REQ) {
        ged188_tell_done(s, session, request);
        return GED188_E_NO_ERROR;
    }

    if (!s->active) {
        return GED188_E_SERVER_NOT_MASTER;
    }
    if (request->type == GED188_CLIENT_EVENT_REPORT_REQ ||
        request->type == GED188_RELEASE_CALL_REQ) {
        ged188_tell_done(s, session, request);
        return GED188_E_NO_ERROR;
    }

    if (!ged188_layout_is_request(request->type)) {
        return GED188_E_FUNCTION_NOT_AVAILABLE;
    }

    const bool names_peripheral =
        request->type != GED188_MONITOR_STOP_REQ && request->type != GED188_CHANGE_MONITOR_MASK_REQ;
    if (names_peripheral && !is_our_peripheral(s, request)) {
        return GED188_E_INVALID_PERIPHERAL_ID;
    }

    const enum ged188_status status = ged188_query_answer(s, session, request);
    if (status != GED188_E_FUNCTION_NOT_AVAILABLE) {
        return status;
    }
    return ged188_control_request(s, session, request);
}

static void receive(struct ged188_server *s, struct ged188_session *session,
                    struct ged188_span bytes)
{
    struct ged188_message m;
    enum ged188_status status = ged188_decode(bytes.bytes, bytes.length, session->version, &m);
    const bool readable = status == GED188_E_NO_ERROR || status == GED188_E_FUNCTION_NOT_AVAILABLE;
    session->heard = s->now;

    if (!readable) {
        refuse(s, session, m.invoke_id, status, "");
    } else if (!session->open && m.type == GED188_OPEN_REQ) {
        open_session(s, session, &m);
    } else if (!session->open) {
        refuse(s, session, m.invoke_id, GED188_E_SESSION_NOT_OPEN, "");
    } else {
        if (status == GED188_E_NO_ERROR) {
            status = serve(s, session, &m);
        }
        if (status != GED188_E_NO_ERROR) {
            ged188_tell_failure(s, session, m.invoke_id, status);
        }
    }
}

/* -- Streams. -- */

void ged188_server_opened(struct ged188_server *s, const struct wire_path *path)
{
    const uint32_t slot = wire_slot(path->stream);
    ASSERT(slot >= 1 && slot <= WIRE_STREAMS_MAX && s->sessions[slot].path.stream == 0);

    s->sessions[slot] = (struct ged188_session){.path = *path,
                                                .version = GED188_VERSION_MAX,
                                                .idle_s = GED188_OPEN_WAIT_S,
                                                .heard = s->now};
    if (slot > s->slots_used) {
        s->slots_used = slot;
    }
    ged188_tell_wake(s);
}

static struct ged188_session *session_of(struct ged188_server *s, const struct wire_path *path)
{
    struct ged188_session *session = &s->sessions[wire_slot(path->stream)];
    return path->stream != 0 && session->path.stream == path->stream ? session : NULL;
}

/* A reader has room for the largest message, so a stream holds one only while it needs it. */
static struct ged188_reader *borrow_reader(struct ged188_server *s, struct ged188_session *session)
{
    if (session->reader != 0) {
        return &s->readers[session->reader - 1];
    }

    ASSERT(s->readers_free_n > 0 || s->readers_used < GED188_READERS_MAX);
    session->reader =
        s->readers_free_n > 0 ? s->readers_free[--s->readers_free_n] : (uint16_t)++s->readers_used;
    s->readers[session->reader - 1].held = 0;
    return &s->readers[session->reader - 1];
}

void ged188_server_bytes(struct ged188_server *s, const struct wire_path *path, const void *bytes,
                         size_t length)
{
    struct ged188_session *session = session_of(s, path);
    if (session == NULL) {
        return;
    }

    struct ged188_reader *reader = borrow_reader(s, session);
    struct ged188_span input = {bytes, length};
    struct ged188_span message;
    while (session->path.stream != 0 && ged188_read(reader, &input, &message)) {
        receive(s, session, message);
    }

    /* The last reader is never kept, so whole messages always get through. */
    if (reader->held == 0 || session->path.stream == 0) {
        return_reader(s, session);
    } else if (s->readers_free_n == 0 && s->readers_used == GED188_READERS_MAX) {
        fail(s, session, GED188_E_TOO_MUCH_DATA, "too many clients sent half a message");
    }
}

void ged188_server_closed(struct ged188_server *s, const struct wire_path *path)
{
    struct ged188_session *session = session_of(s, path);
    if (session != NULL) {
        forget(s, session, GED188_E_CLIENT_DISCONNECTED, "it hung up, or did not read");
    }
}

/* -- The side. -- */

void ged188_server_side(struct ged188_server *s, bool active)
{
    if (s->active == active) {
        return;
    }

    struct ged188_message m;
    ged188_init(&m, GED188_STANDBY_ACTIVE_EVENT);
    s->active = active;
    for (struct ged188_session *c = s->sessions + 1; c <= s->sessions + s->slots_used; c++) {
        if (c->open && active) {
            ged188_tell_one(s, c, &m);
            ged188_query_greet(s, c);
        } else if (c->open) {
            fail(s, c, GED188_E_CTI_SERVER_OFFLINE, "the side is no longer active");
        }
    }
}

void ged188_server_controller(struct ged188_server *s, bool up)
{
    if (s->controller_up == up) {
        return;
    }

    struct ged188_message m;
    s->controller_up = up;
    ged188_tell_system(
        s, up ? GED188_SYS_CENTRAL_CONTROLLER_ONLINE : GED188_SYS_CENTRAL_CONTROLLER_OFFLINE, &m);
    for (uint32_t i = 1; s->active && i <= s->slots_used; i++) {
        if (s->sessions[i].open) {
            ged188_tell_one(s, &s->sessions[i], &m);
        }
    }
}

struct instant ged188_server_deadline(const struct ged188_server *s)
{
    return s->sweep_at;
}

void ged188_server_tick(struct ged188_server *s)
{
    if (!instant_reached(s->now, s->sweep_at)) {
        return;
    }

    bool again = false;
    s->sweep_at = INSTANT_NEVER;
    for (struct ged188_session *c = s->sessions + 1; c <= s->sessions + s->slots_used; c++) {
        if (c->path.stream == 0 || c->idle_s == GED188_NONE32) {
            continue;
        }

        if (instant_since(s->now, c->heard).us >= c->idle_s * GED188_SECOND_US) {
            fail(s, c, GED188_E_TIMEOUT, "it was silent for its IdleTimeout");
        } else {
            again = true;
        }
    }

    const bool orders = ged188_control_sweep(s);
    const bool calls = ged188_calls_sweep(s);
    if (again || orders || calls) {
        ged188_tell_wake(s);
    }
}
