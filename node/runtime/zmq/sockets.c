#include "node/runtime/zmq/sockets.h"

#include "node/base/memory.h"
#include "node/runtime/os/log.h"
#include "proto/peers.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

struct dialer {
    struct sockets *sockets;
    enum link link;
    struct proc_id peer;
    struct link_socket *socket;
    uint64_t secret; /* random suffix of our routing id; 0 before the first dial */
};

struct listener {
    struct sockets *sockets;
    enum link link;
    struct link_socket *socket;
};

struct sockets {
    struct sockets_config config;
    struct hub *hub;
    struct listener listeners[LINK_COUNT];
    struct dialer dialers[LINK_COUNT][PROCS_MAX + 1];
    struct codec_scratch room;
};

/* A CTI Server takes Cisco's port, so our own desktop link moves aside. */
static uint16_t port_of(const struct sockets *s, enum link link)
{
    const bool aside = link == LINK_DESKTOP && s->config.topology->cti.on;
    return aside ? CTI_DESKTOP_PORT : msg_link_port(link);
}

bool sockets_address(const struct sockets *s, enum link link, struct proc_id id,
                     char ret_address[LINK_ADDRESS_LEN])
{
    if (id.v == 0 || id.v > s->config.topology->procs_n) {
        return false;
    }
    snprintf(ret_address, LINK_ADDRESS_LEN, "%s%u",
             link == LINK_PRIVATE ? s->config.private_block : s->config.block,
             topology_proc_of(s->config.topology, id)->host);
    return true;
}

bool sockets_acknowledges(const struct sockets *s, enum link link, struct proc_id peer)
{
    ASSERT(peer.v <= PROCS_MAX);
    const struct link_socket *socket = s->dialers[link][peer.v].socket;
    return socket != NULL && link_acknowledged(socket);
}

static void rejected(struct sockets *s, enum link link, struct proc_id peer, enum err why)
{
    s->config.rejected(s->config.context, link, peer, why);
}

/* -- Dialling. -- */

static void on_dialer_frame(void *context, const char *, const char *, const uint8_t *bytes,
                            size_t len)
{
    const struct dialer *d = context;
    struct sockets *s = d->sockets;
    struct codec_frame frame;

    enum err err = codec_frame_unpack(d->link, bytes, len, s->room, &frame);
    if (err == ERR_OK && strcmp(frame.sender, topology_name(s->config.topology, d->peer)) != 0) {
        err = ERR_PERMISSION;
    }
    if (err != ERR_OK) {
        rejected(s, d->link, d->peer, err);
        return;
    }

    hub_dialled_frame(s->hub, d->link, d->peer, &frame);
}

static void on_dialer_status(void *context, enum dialler_status status)
{
    const struct dialer *d = context;
    struct hub *hub = d->sockets->hub;
    switch (status) {
    case DIALLER_UP:
        hub_dialled_up(hub, d->link, d->peer);
        return;
    case DIALLER_LOST:
        hub_dialled_lost(hub, d->link, d->peer);
        return;
    case DIALLER_REFUSED:
        hub_dialled_refused(hub, d->link, d->peer);
        return;
    case DIALLER_WRONG_PEER:
        rejected(d->sockets, d->link, d->peer, ERR_PERMISSION);
        hub_dialled_unanswered(hub, d->link, d->peer);
        return;
    case DIALLER_UNANSWERED:
        hub_dialled_unanswered(hub, d->link, d->peer);
        return;
    }
    UNREACHABLE("every status is handled above");
}

/* A ROUTER socket sends the frames for a routing id to the last connection that claimed it,
 * whatever its key. So the id ends in a secret that only this process and that listener know. A
 * redial keeps the secret, so that the new connection replaces the dead one. */
static uint64_t secret_of(const struct dialer *d)
{
    uint64_t secret = d->secret;
    while (secret == 0) {
        ssize_t n = getrandom(&secret, sizeof secret, 0);
        ASSERT(n == sizeof secret || errno == EINTR);
    }
    return secret;
}

/* Errors  as link_dial */
static enum err ground_dial(void *context, enum link link, struct proc_id peer)
{
    struct sockets *s = context;
    const struct sockets_config *c = &s->config;
    char from[LINK_ADDRESS_LEN] = "";
    char address[LINK_ADDRESS_LEN];
    char routing[HUB_ROUTING_LEN + NAME_LEN];
    if (peer.v > PROCS_MAX || !sockets_address(s, link, peer, address)) {
        return ERR_UNKNOWN;
    }

    /* An operator has no address: `from` stays empty, and the kernel chooses one. */
    (void)sockets_address(s, link, c->self, from);
    struct dialer *d = &s->dialers[link][peer.v];
    *d = (struct dialer){.sockets = s, .link = link, .peer = peer, .secret = secret_of(d)};
    snprintf(routing, sizeof routing, "%s/%s/%016" PRIx64, c->name,
             c->guest[0] != '\0' ? c->guest : msg_link_name(link), d->secret);

    struct link_events events = {
        .context = d, .frame = on_dialer_frame, .status = on_dialer_status};
    enum err err = link_dial(&c->shared, from, address, port_of(s, link), msg_link_frame_max(link),
                             topology_name(c->topology, peer), routing, &events, &d->socket);
    if (err != ERR_OK) {
        log_line(LOG_ERROR, "event=dial_failed link=%s peer=%s reason=\"%s\"", msg_link_name(link),
                 topology_name(c->topology, peer), err_text(err));
    }
    return err;
}

static void ground_hang_up(void *context, enum link link, struct proc_id peer, bool linger)
{
    struct sockets *s = context;
    struct dialer *d = &s->dialers[link][peer.v];
    if (linger && d->socket != NULL) {
        link_linger(d->socket);
    }
    link_close(&d->socket);
}

/* -- Listening. -- */

/* Authenticate a frame's sender: the key's owner, the routing id and the envelope must give the
 * same name, and that process must be allowed to dial this link. */
static enum err identify(const struct sockets *s, enum link link, const char *user,
                         const char *routing, const char *sender, struct proc_id *ret_proc)
{
    size_t len = strlen(user);
    if (strncmp(routing, user, len) != 0 || routing[len] != '/' || strcmp(sender, user) != 0) {
        return ERR_PERMISSION;
    }

    if (strcmp(user, CURVE_KEYS_OPERATOR) == 0) {
        *ret_proc = hub_guest(s->hub, routing);
        if (link != LINK_OPERATOR) {
            return ERR_PERMISSION;
        }
        return ret_proc->v == 0 ? ERR_FULL : ERR_OK;
    }

    *ret_proc = topology_proc_named(s->config.topology, user);
    if (!peers_may_dial(s->config.topology, link, *ret_proc, s->config.self)) {
        return ERR_PERMISSION;
    }
    return ERR_OK;
}

static void on_listener_frame(void *context, const char *user, const char *routing,
                              const uint8_t *bytes, size_t len)
{
    const struct listener *l = context;
    struct sockets *s = l->sockets;
    struct codec_frame frame;
    struct proc_id proc = {0};

    enum err err = codec_frame_unpack(l->link, bytes, len, s->room, &frame);
    if (err == ERR_OK) {
        err = identify(s, l->link, user, routing, frame.sender, &proc);
    }
    if (err != ERR_OK) {
        rejected(s, l->link, proc, err);
        return;
    }

    hub_accepted_frame(s->hub, l->link, proc, routing, &frame);
}

static void on_someone_left(void *context)
{
    const struct listener *l = context;
    hub_connection_closed(l->sockets->hub, l->link);
}

static void on_refused(void *context)
{
    const struct listener *l = context;
    rejected(l->sockets, l->link, (struct proc_id){0}, ERR_PERMISSION);
}

/* Errors  as link_listen */
static enum err ground_listen(void *context, enum link link, bool on)
{
    struct sockets *s = context;
    struct listener *l = &s->listeners[link];
    char address[LINK_ADDRESS_LEN];
    if (!on) {
        link_close(&l->socket);
        return ERR_OK;
    }

    if (!sockets_address(s, link, s->config.self, address)) {
        return ERR_INVALID;
    }
    struct link_events events = {.context = l,
                                 .frame = on_listener_frame,
                                 .connection_closed = on_someone_left,
                                 .refused = on_refused};
    return link_listen(&s->config.shared, address, port_of(s, link), msg_link_frame_max(link),
                       &events, &l->socket);
}

/* -- Sending. -- */

static enum err ground_send(void *context, enum link link, struct proc_id peer, bool dialled,
                            const char *routing, const struct codec_frame *frame)
{
    struct sockets *s = context;
    struct link_out out;
    struct link_socket *socket =
        dialled ? s->dialers[link][peer.v].socket : s->listeners[link].socket;
    ASSERT(socket != NULL);

    link_out_begin(&out, codec_frame_len(frame));
    codec_frame_pack(frame, out.bytes);
    return link_send(socket, routing, &out);
}

/* -- Clocks, setup and teardown. -- */

static struct instant ground_now(void *)
{
    return loop_now();
}

static int64_t ground_wall_ms(void *)
{
    return loop_wall_us() / 1000;
}

struct sockets *sockets_new(const struct sockets_config *config)
{
    struct sockets *s = memory_new(1, sizeof *s);
    s->config = *config;
    for (enum link link = 0; link < LINK_COUNT; link++) {
        s->listeners[link] = (struct listener){.sockets = s, .link = link};
        if (msg_link_frame_max(link) > s->room.cap) {
            s->room.cap = msg_link_frame_max(link);
        }
    }

    s->room.cap += CODEC_ROOM_MORE;
    s->room.bytes = memory_bytes(s->room.cap);
    return s;
}

struct hub_transport sockets_ground(struct sockets *s)
{
    return (struct hub_transport){.context = s,
                                  .now = ground_now,
                                  .wall_ms = ground_wall_ms,
                                  .listen = ground_listen,
                                  .dial = ground_dial,
                                  .hang_up = ground_hang_up,
                                  .send = ground_send};
}

void sockets_attach(struct sockets *s, struct hub *hub)
{
    s->hub = hub;
}

void sockets_free(struct sockets **sockets)
{
    struct sockets *s = *sockets;
    if (s == NULL) {
        return;
    }

    for (enum link link = 0; link < LINK_COUNT; link++) {
        link_close(&s->listeners[link].socket);
        for (uint32_t v = 0; v <= PROCS_MAX; v++) {
            link_close(&s->dialers[link][v].socket);
        }
    }

    free(s->room.bytes);
    free(s);
    *sockets = NULL;
}
