#include "node/hub/hub.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/session.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PROC_SLOTS  (PROCS_MAX + HUB_GUESTS_MAX + 1)
#define CACHE_LINE  64
#define RING_SHIFTS 48

struct peer {
    struct hub *hub;
    size_t place; /* in `list` and `rests` */
    enum link link;
    struct proc_id proc;
    char routing[HUB_ROUTING_LEN]; /* identifies the peer's connection at our listener */
    struct session session;
    uint8_t *ring;
    bool dials;         /* we dialled; otherwise the session runs over our listener */
    bool wanted;        /* a role wants the connection kept */
    bool dial_failed;   /* the last dial failed, so accept the peer's own connection */
    bool redial;        /* the dialled socket went silent: make a new one */
    bool dead;          /* to be freed at the end of the turn */
    bool down_pending;  /* the `down` event has not been delivered yet */
    enum reason reason; /* this and `heard` are the arguments of that event */
    struct instant heard;
    struct instant idle_since; /* when the peer was created, or last lost its session */
};

/* In most turns, most sessions have nothing to do. Such a peer rests: no turn reads it, until a
 * timer is due or something happens to it. */
struct rest {
    struct instant until;    /* 0: the peer is awake */
    struct instant deadline; /* of its session; INSTANT_NEVER while it is awake */
};

struct hub {
    struct hub_config config;
    uint64_t stalled[LINK_COUNT]; /* sets of processes, because a stall outlives its session */
    bool listens[LINK_COUNT];
    struct peer *peers[LINK_COUNT][PROC_SLOTS];
    struct peer *list[LINK_COUNT * PROC_SLOTS]; /* the same peers, as a compact list */
    size_t list_n;
    size_t awake_from, awake_end; /* all peers outside these places rest */
    struct instant rest_until;    /* no rest ends earlier */
    bool has_dead;
    struct instant turned_at;
    struct rest rests[LINK_COUNT * PROC_SLOTS];

    /* Scratch space, which hub_new does not clear. */
    struct msg message; /* the message that is being delivered */
    uint8_t packed[CODEC_ITEM_MAX + CODEC_HEADER_MAX];
};

static struct instant now_of(const struct hub *hub)
{
    return hub->config.ground.now(hub->config.ground.context);
}

static int64_t wall_ms(const struct hub *hub)
{
    return hub->config.ground.wall_ms(hub->config.ground.context);
}

struct hub *hub_new(const struct hub_config *config)
{
    struct hub *hub = memory_bytes(sizeof *hub);
    memset(hub, 0, offsetof(struct hub, message));
    hub->config = *config;
    return hub;
}

static void rejected(struct hub *hub, enum link link, struct proc_id peer, enum err why)
{
    hub->config.events.rejected(hub->config.events.context, link, peer, why);
}

/* -- Peers. -- */

static void heartbeat_of(const struct hub *hub, enum link link, struct session_config *config)
{
    const struct topology_timers *t = &hub->config.topology->timers;
    switch (link) {
    case LINK_STATION:
        config->heartbeat = t->phone_keepalive;
        config->misses = t->phone_misses;
        break;
    case LINK_JTAPI:
        config->heartbeat = t->jtapi_heartbeat;
        config->misses = t->cti_misses;
        break;
    case LINK_DESKTOP:
        config->heartbeat = t->desktop_heartbeat;
        config->misses = t->cti_misses;
        break;
    case LINK_PRIVATE:
        config->heartbeat = t->private_heartbeat;
        config->misses = t->private_misses;
        break;
    case LINK_LOCAL:
    case LINK_SDL:
    case LINK_MEMBER:
    case LINK_CONTROLLER:
    case LINK_OPERATOR:
    case LINK_COUNT:
        config->heartbeat = t->mesh_heartbeat;
        config->misses = t->mesh_misses;
        break;
    }
}

/* Give the peer a fresh session, as connector or as listener. */
static void peer_reset(struct peer *p, bool connector)
{
    const struct hub_config *c = &p->hub->config;
    uint32_t frame_max = msg_link_frame_max(p->link) - CODEC_HEADER_MAX;
    struct session_config config = {.connector = connector,
                                    .incarnation = c->incarnation,
                                    .topology = c->topology->hash,
                                    .grace = duration_ms(HUB_GRACE_MS),
                                    .credit = HUB_CREDIT,
                                    .frame_bytes_max = min(frame_max, HUB_BATCH_BYTES),
                                    .frame_items_max = CODEC_ITEMS_MAX};
    heartbeat_of(p->hub, p->link, &config);

    /* Step the seed (Knuth's LCG), so that each session draws different ids. */
    p->hub->config.seed = p->hub->config.seed * 6364136223846793005u + 1442695040888963407u;

    /* A session mostly uses the start of its ring. If all rings began at the start of a page, they
     * would evict each other from the processor's cache. */
    const size_t shift = (size_t)(p->hub->config.seed >> 32) % RING_SHIFTS * CACHE_LINE;
    session_init(&p->session, &config, p->ring + shift, HUB_RING_BYTES,
                 p->hub->config.seed ^ (uint64_t)now_of(p->hub).us);
}

static void set_awake(struct hub *hub, size_t place)
{
    hub->rests[place] = (struct rest){.deadline = INSTANT_NEVER};
    hub->awake_from = min(hub->awake_from, place);
    hub->awake_end = max(hub->awake_end, place + 1);
}

static struct peer *peer_new(struct hub *hub, enum link link, struct proc_id proc, bool connector)
{
    struct peer *p = memory_new(1, sizeof *p);
    p->hub = hub;
    p->link = link;
    p->proc = proc;
    p->idle_since = now_of(hub);

    /* The ring is large, but memory is committed only for the pages that a session touches. */
    p->ring = memory_bytes(HUB_RING_BYTES + RING_SHIFTS * CACHE_LINE);
    peer_reset(p, connector);

    ASSERT(hub->peers[link][proc.v] == NULL);
    hub->peers[link][proc.v] = p;
    p->place = hub->list_n++;
    hub->list[p->place] = p;
    set_awake(hub, p->place);
    return p;
}

static void hang_up(struct peer *p, bool linger)
{
    const struct hub_transport *g = &p->hub->config.ground;
    if (p->dials) {
        p->dials = false;
        g->hang_up(g->context, p->link, p->proc, linger);
    }
}

static void peer_free(struct peer *p)
{
    ASSERT(!p->dials);
    free(p->ring);
    free(p);
}

/* This must precede any change of the peer or its session. */
static void wake(struct peer *p)
{
    if (p->hub->rests[p->place].until.us != 0) {
        set_awake(p->hub, p->place);
        (void)session_idle(&p->session, p->hub->turned_at); /* the ticks that it was spared */
    }
}

/* Returns whether the peer rests now. */
static bool rest_if_idle(struct peer *p, struct instant now)
{
    struct hub *hub = p->hub;
    struct session *s = &p->session;
    if (p->down_pending || p->redial || proc_set_has(hub->stalled[p->link], p->proc) ||
        !session_is_mute(s, now) || !session_idle(s, now)) {
        return false;
    }

    const struct instant deadline = session_deadline(s);
    const struct instant until = instant_min(deadline, session_stalls_at(s));
    hub->rests[p->place] = (struct rest){until, deadline};
    hub->rest_until = instant_min(hub->rest_until, until);
    return true;
}

static void wake_due(struct hub *hub, struct instant now)
{
    hub->rest_until = INSTANT_NEVER;
    for (size_t i = 0; i < hub->list_n; i++) {
        if (instant_reached(now, hub->rests[i].until)) {
            wake(hub->list[i]);
        } else {
            hub->rest_until = instant_min(hub->rest_until, hub->rests[i].until);
        }
    }
}

/* Find a peer, and wake it. */
static struct peer *peer_of(struct hub *hub, enum link link, struct proc_id proc)
{
    if (proc.v >= PROC_SLOTS) {
        return NULL;
    }

    struct peer *p = hub->peers[link][proc.v];
    if (p == NULL || p->dead) {
        return NULL;
    }

    wake(p);
    return p;
}

/* Drop the peer: it receives no more frames and causes no more events. It is freed at the end of
 * the turn, because a caller may still hold it. */
static void peer_kill(struct peer *p, bool linger)
{
    wake(p);
    hang_up(p, linger);
    p->dead = true;
    p->hub->has_dead = true;
    p->down_pending = false;
    p->hub->peers[p->link][p->proc.v] = NULL;
}

static void free_dead_peers(struct hub *hub)
{
    size_t kept = 0;
    for (size_t i = 0; i < hub->list_n; i++) {
        if (hub->list[i]->dead) {
            peer_free(hub->list[i]);
        } else {
            hub->list[i]->place = kept;
            hub->rests[kept] = hub->rests[i];
            hub->list[kept++] = hub->list[i];
        }
    }
    hub->list_n = kept;
    hub->awake_from = 0;
    hub->awake_end = kept;
    hub->has_dead = false;
}

/* -- Session events. A callback may kill the peer, so `dead` is checked after each one. -- */

static void queue_down(struct peer *p, enum reason reason, struct instant heard)
{
    p->down_pending = true;
    p->reason = reason;
    p->heard = heard;
}

static void deliver_down(struct peer *p)
{
    if (p->down_pending) {
        struct hub_events *e = &p->hub->config.events;
        p->down_pending = false;
        e->down(e->context, p->link, p->proc, p->reason, p->heard);
    }
}

static void handle_news(struct peer *p, struct session_events news)
{
    struct hub_events *e = &p->hub->config.events;
    p->redial = p->redial || (p->dials && news.silent);

    if (news.mismatch) {
        rejected(p->hub, p->link, p->proc, ERR_VERSION);
    }

    if (news.down) {
        queue_down(p, news.reason, news.heard);
        p->idle_since = now_of(p->hub);
        p->redial = p->redial || (p->dials && news.reason == REASON_TIMEOUT);
        deliver_down(p);
    }
    if (news.up && !p->dead) {
        deliver_down(p);
        e->up(e->context, p->link, p->proc);
    }
}

static void review_stall(const struct peer *p, struct instant now)
{
    uint64_t *known = &p->hub->stalled[p->link];
    const bool stalled = session_is_stalled(&p->session, now);
    if (stalled == proc_set_has(*known, p->proc)) {
        return;
    }

    const struct hub_events *e = &p->hub->config.events;
    const uint64_t peer = proc_set_of(p->proc);
    if (e->stalled != NULL && peer != 0 && !p->dead && session_is_up(&p->session)) {
        *known ^= peer;
        e->stalled(e->context, p->link, p->proc, stalled);
    }
}

static void deliver(struct peer *p, const struct codec_frame *frame)
{
    struct hub *hub = p->hub;
    struct hub_events *e = &hub->config.events;
    struct codec_batch batch = {frame->batch, frame->batch + frame->batch_len};
    const uint8_t *item = NULL;
    size_t len = 0;

    for (unsigned i = 0; i < CODEC_ITEMS_MAX && !p->dead; i++) {
        enum err err = codec_batch_next(&batch, &item, &len);
        if (err == ERR_UNKNOWN) {
            return; /* the end of the batch */
        }
        if (err != ERR_OK) {
            rejected(hub, p->link, p->proc, err);
            return;
        }

        err = codec_unpack(p->link, frame->newer, item, len, &hub->message);
        if (err != ERR_OK) {
            rejected(hub, p->link, p->proc, err);
            continue;
        }
        e->message(e->context, p->link, p->proc, &hub->message);
    }
}

static void receive(struct peer *p, const struct codec_frame *frame)
{
    static const enum session_frame_kind kinds[CODEC_FRAME_COUNT] = {
        [CODEC_FRAME_HELLO] = SESSION_HELLO,
        [CODEC_FRAME_DATA] = SESSION_DATA,
        [CODEC_FRAME_HEARTBEAT] = SESSION_HEARTBEAT,
        [CODEC_FRAME_BYE] = SESSION_BYE,
    };

    struct session_frame f = {.kind = kinds[frame->kind],
                              .incarnation = frame->incarnation,
                              .session = frame->session,
                              .peer_session = frame->peer_session,
                              .seq = frame->seq,
                              .ack = frame->ack,
                              .credit = frame->credit,
                              .topology = frame->topology};

    hlc_merge(p->hub->config.hlc, frame->hlc, wall_ms(p->hub));
    deliver_down(p);
    if (p->dead) {
        return;
    }

    struct session_events news = session_receive(&p->session, now_of(p->hub), &f);
    handle_news(p, news);
    if (news.deliver && !p->dead) {
        deliver(p, frame);
    }
}

/* Send all frames that the session has ready. */
static void flush(struct peer *p, struct instant now)
{
    struct hub *hub = p->hub;
    const struct hub_transport *g = &hub->config.ground;
    struct session_frame f;

    static const enum codec_frame_kind kinds[] = {
        [SESSION_HELLO] = CODEC_FRAME_HELLO,
        [SESSION_DATA] = CODEC_FRAME_DATA,
        [SESSION_HEARTBEAT] = CODEC_FRAME_HEARTBEAT,
        [SESSION_BYE] = CODEC_FRAME_BYE,
    };

    bool has_socket = p->dials || hub->listens[p->link];
    while (has_socket && session_next(&p->session, now, &f)) {
        struct codec_frame frame = {.kind = kinds[f.kind],
                                    .incarnation = f.incarnation,
                                    .session = f.session,
                                    .peer_session = f.peer_session,
                                    .seq = f.seq,
                                    .ack = f.ack,
                                    .hlc = hlc_tick(hub->config.hlc, wall_ms(hub)),
                                    .credit = f.credit,
                                    .topology = f.topology,
                                    .batch = f.payload,
                                    .batch_len = f.len};
        memcpy(frame.sender, hub->config.name, sizeof frame.sender);

        enum err err = g->send(g->context, p->link, p->proc, p->dials, p->routing, &frame);
        if (err == ERR_UNKNOWN) {
            session_transport_lost(&p->session, now);
        }
        if (err != ERR_OK) {
            break; /* the session detects the loss and resends */
        }
    }
}

/* -- Dialling. -- */

/* The peer that a socket event refers to; NULL if we have hung up in the meantime. */
static struct peer *dialled(struct hub *hub, enum link link, struct proc_id proc)
{
    struct peer *p = peer_of(hub, link, proc);
    return p != NULL && p->dials ? p : NULL;
}

void hub_dialled_frame(struct hub *hub, enum link link, struct proc_id proc,
                       const struct codec_frame *frame)
{
    struct peer *p = dialled(hub, link, proc);
    if (p != NULL) {
        receive(p, frame);
    }
}

void hub_dialled_up(struct hub *hub, enum link link, struct proc_id proc)
{
    struct peer *p = dialled(hub, link, proc);
    if (p != NULL) {
        p->dial_failed = false;
        session_transport_up(&p->session, now_of(hub));
    }
}

void hub_dialled_lost(struct hub *hub, enum link link, struct proc_id proc)
{
    struct peer *p = dialled(hub, link, proc);
    if (p != NULL) {
        session_transport_lost(&p->session, now_of(hub));
    }
}

void hub_dialled_refused(struct hub *hub, enum link link, struct proc_id proc)
{
    struct peer *p = dialled(hub, link, proc);
    if (p != NULL) {
        p->dial_failed = true;
        handle_news(p, session_transport_refused(&p->session, now_of(hub)));
    }
}

void hub_dialled_unanswered(struct hub *hub, enum link link, struct proc_id proc)
{
    struct peer *p = dialled(hub, link, proc);
    if (p != NULL) {
        p->dial_failed = true;
        session_transport_lost(&p->session, now_of(hub));
    }
}

static enum err dial(struct peer *p)
{
    const struct hub_transport *g = &p->hub->config.ground;
    p->redial = false;
    enum err err = g->dial(g->context, p->link, p->proc);
    p->dials = err == ERR_OK;
    return err;
}

/* Give up our own connection, and use the one that the peer dialled. */
static void switch_to_listener(struct peer *p)
{
    if (session_is_up(&p->session)) {
        queue_down(p, REASON_STALE_LINK, p->session.last_heard);
    }

    hang_up(p, false);
    peer_reset(p, false);
    p->idle_since = now_of(p->hub);
}

/* Dial with a new socket: the old one went silent, or the peer no longer dials us. */
static void dial_again(struct peer *p)
{
    hang_up(p, false);
    if (!p->session.config.connector) {
        peer_reset(p, true);
    }

    session_transport_lost(&p->session, now_of(p->hub));
    enum err err = dial(p);
    if (err != ERR_OK) {
        rejected(p->hub, p->link, p->proc, err);
    }
}

enum err hub_connect(struct hub *hub, enum link link, struct proc_id proc, bool on)
{
    ASSERT(link != LINK_LOCAL);
    ASSERT(proc.v != hub->config.self.v);
    struct peer *p = peer_of(hub, link, proc);

    if (!on) {
        if (p != NULL && p->wanted) {
            session_close(&p->session, now_of(hub));
            flush(p, now_of(hub));
            peer_kill(p, true);
        }
        return ERR_OK;
    }

    if (p != NULL) {
        p->wanted = true; /* keep using the existing connection while it lasts */
        return ERR_OK;
    }

    p = peer_new(hub, link, proc, true);
    p->wanted = true;
    enum err err = dial(p);
    if (err != ERR_OK) {
        peer_kill(p, false);
    }
    return err;
}

/* -- Listening. -- */

struct proc_id hub_guest(const struct hub *hub, const char *routing)
{
    struct proc_id free_slot = {0};
    for (uint32_t v = PROCS_MAX + 1; v < PROC_SLOTS; v++) {
        const struct peer *p = hub->peers[LINK_OPERATOR][v];
        if (p != NULL && strcmp(p->routing, routing) == 0) {
            return p->proc;
        }
        if (p == NULL && free_slot.v == 0) {
            free_slot.v = (uint16_t)v;
        }
    }
    return free_slot;
}

/* Find or create the peer for a frame at our listener. Returns NULL if our own connection to that
 * peer takes precedence. */
static struct peer *admit(struct hub *hub, enum link link, struct proc_id proc, const char *routing)
{
    struct peer *p = peer_of(hub, link, proc);
    if (p == NULL) {
        p = peer_new(hub, link, proc, false);
    } else if (p->dials) {
        bool mine_wins = hub->config.self.v < proc.v && !p->dial_failed;
        if (mine_wins || session_is_up(&p->session)) {
            return NULL;
        }
        switch_to_listener(p);
    }

    if (strcmp(p->routing, routing) != 0) {
        snprintf(p->routing, sizeof p->routing, "%s", routing);
    }
    return p;
}

void hub_accepted_frame(struct hub *hub, enum link link, struct proc_id proc, const char *routing,
                        const struct codec_frame *frame)
{
    ASSERT(proc.v > 0 && proc.v < PROC_SLOTS);
    if (!hub->listens[link]) {
        return;
    }

    struct peer *p = admit(hub, link, proc, routing);
    if (p != NULL) {
        receive(p, frame);
    }
}

void hub_connection_closed(struct hub *hub, enum link link)
{
    for (size_t i = 0; i < hub->list_n; i++) {
        struct peer *p = hub->list[i];
        if (p->link == link && !p->dials && !p->dead) {
            wake(p);
            session_probe(&p->session);
        }
    }
}

enum err hub_listen(struct hub *hub, enum link link, bool on)
{
    ASSERT(link != LINK_LOCAL);
    const struct hub_transport *g = &hub->config.ground;

    if (hub->listens[link] == on) {
        return ERR_OK;
    }

    enum err err = g->listen(g->context, link, on);
    if (err != ERR_OK) {
        return err;
    }

    hub->listens[link] = on;
    for (size_t i = 0; i < hub->list_n && !on; i++) {
        struct peer *p = hub->list[i];
        if (p->link == link && !p->dead && !p->dials) {
            peer_kill(p, false);
        }
    }
    return ERR_OK;
}

/* -- Sending. -- */

void hub_send(struct hub *hub, enum link link, struct proc_id proc, const struct msg *msg)
{
    struct peer *p = peer_of(hub, link, proc);
    if (p == NULL || !session_is_up(&p->session)) {
        return;
    }

    ASSERT(msg_allowed(msg->kind, link));
    size_t len = 0;
    enum err err = codec_pack(msg, hub->packed, sizeof hub->packed, &len);
    ASSERT(err == ERR_OK);

    if (!session_append(&p->session, hub->packed, len)) {
        /* The loss is delivered after the current event, not inside it. */
        const struct session_events news = session_overflow(&p->session, now_of(hub));
        queue_down(p, news.reason, news.heard);
    }
}

/* When to stop waiting for the peer to connect to us; INSTANT_NEVER if we are not waiting. */
static struct instant give_up_at(const struct peer *p)
{
    bool waits = !p->dials && p->session.state == SESSION_DOWN;
    bool guest = p->proc.v > PROCS_MAX;
    struct duration grace = duration_ms(HUB_GRACE_MS);
    if (guest && p->session.candidate_id != 0) { /* a slow guest needs time to confirm */
        grace.us += p->session.config.heartbeat.us * p->session.config.misses;
    }

    return waits && (p->wanted || guest) ? instant_add(p->idle_since, grace) : INSTANT_NEVER;
}

static void flush_awake(struct hub *hub, struct instant now)
{
    const size_t from = hub->awake_from;
    const size_t end = hub->awake_end;
    hub->awake_from = SIZE_MAX;
    hub->awake_end = 0;

    for (size_t i = from; i < end; i++) {
        struct peer *p = hub->list[i];
        if (hub->rests[i].until.us != 0 || p->dead) {
            continue;
        }

        if (!session_is_mute(&p->session, now)) {
            flush(p, now);
        }
        if (!rest_if_idle(p, now)) {
            set_awake(hub, i);
        }
    }
}

void hub_turn(struct hub *hub, struct instant now)
{
    if (instant_reached(now, hub->rest_until)) {
        wake_due(hub, now);
    }

    for (size_t i = hub->awake_from; i < hub->awake_end; i++) {
        if (hub->rests[i].until.us != 0) {
            continue;
        }

        struct peer *p = hub->list[i];
        review_stall(p, now);
        if (p->dead || (!p->down_pending && !p->redial && session_idle(&p->session, now))) {
            continue;
        }

        deliver_down(p);
        if (!p->dead) {
            handle_news(p, session_tick(&p->session, now));
        }
        if (p->dead) {
            continue;
        }

        bool given_up = instant_reached(now, give_up_at(p));
        if (p->redial || (given_up && p->wanted)) {
            dial_again(p);
        } else if (given_up && p->proc.v > PROCS_MAX) {
            peer_kill(p, false); /* a guest that left */
        }
    }

    flush_awake(hub, now);
    hub->turned_at = now;
    if (hub->has_dead) {
        free_dead_peers(hub);
    }
}

struct instant hub_deadline(const struct hub *hub)
{
    struct instant at = INSTANT_NEVER;
    for (size_t i = 0; i < hub->list_n; i++) {
        at = instant_min(at, hub->rests[i].deadline);
    }

    for (size_t i = hub->awake_from; i < hub->awake_end; i++) {
        if (hub->rests[i].until.us != 0) {
            continue;
        }

        const struct peer *p = hub->list[i];
        if (p->down_pending || p->redial) {
            return (struct instant){0};
        }
        at = instant_min(at, session_deadline(&p->session));
        if (p->session.state == SESSION_DOWN) {
            at = instant_min(at, give_up_at(p));
        }
    }
    return at;
}

void hub_free(struct hub **hub)
{
    struct hub *h = *hub;
    if (h == NULL) {
        return;
    }

    for (size_t i = 0; i < h->list_n; i++) {
        hang_up(h->list[i], false);
        peer_free(h->list[i]);
    }

    free(h);
    *hub = NULL;
}
