#include "cluster/sim/sim_net.h"

#include "cluster/sim/sim_net_parts.h"
#include "cluster/sim/sim_pages.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>
#include <string.h>

#define RETRY_MIN_US    20000 /* between connection attempts; doubles up to RETRY_MAX_US */
#define RETRY_MAX_US    200000
#define CONNECT_US      500000  /* an unanswered connection attempt times out */
#define HANDSHAKE_US    1000000 /* the handshake with a hung listener times out */
#define HANDSHAKE_TRIPS 4       /* one-way trips for TCP, ZMTP and CURVE */
#define STRAY_LATE_US   500000
#define SMALL_PACKET    384 /* bytes; packets up to this size are recycled */

struct sim_net *sim_net_new(const struct sim_net_config *config)
{
    struct sim_net *net = sim_pages_new(sizeof *net);
    ASSERT(config->delay_min.us >= 0);
    ASSERT(config->delay_max.us >= config->delay_min.us);
    net->config = *config;
    net->rand.v = config->seed;
    return net;
}

enum sim_wire sim_net_wire(uint32_t link)
{
    return link == LINK_PRIVATE ? SIM_WIRE_PRIVATE : SIM_WIRE_VISIBLE;
}

/* -- Packets. -- */

struct sim_packet *sim_net_packet_new(struct sim_net *net, const struct codec_frame *frame)
{
    struct sim_packet *p = NULL;
    if (frame->batch_len <= SMALL_PACKET && net->spare != NULL) {
        p = net->spare;
        net->spare = p->next;
    } else {
        size_t cap = max(frame->batch_len, (size_t)SMALL_PACKET);
        p = memory_bytes(sizeof *p + cap);
        p->cap = (uint32_t)cap;
    }

    p->next = NULL;
    p->refs = 1;
    p->number = 0;
    p->due_us = 0;
    p->frame = *frame;
    p->frame.batch = p->bytes;
    if (frame->batch_len > 0) {
        memcpy(p->bytes, frame->batch, frame->batch_len);
    }
    return p;
}

void sim_net_release(struct sim_net *net, struct sim_packet *p)
{
    ASSERT(p->refs > 0);
    if (--p->refs > 0) {
        return;
    }

    if (p->cap == SMALL_PACKET) {
        p->next = net->spare;
        net->spare = p;
    } else {
        free(p);
    }
}

static void drop_held(struct sim_net *net, struct way *w)
{
    while (w->held != NULL) {
        struct sim_packet *p = w->held;
        w->held = p->next;
        sim_net_release(net, p);
    }
    w->held_last = NULL;
    w->resume_us = 0;
}

static void free_packet_item(struct sim_net *net, const struct sim_item *item);

void sim_net_free(struct sim_net **ret_net)
{
    struct sim_net *net = *ret_net;
    if (net == NULL) {
        return;
    }

    for (size_t i = 0; i < net->config.heap->n; i++) {
        free_packet_item(net, &net->config.heap->items[i]);
    }
    for (size_t i = 0; i < net->list_n; i++) {
        drop_held(net, &net->list[i]->ways[0]);
        drop_held(net, &net->list[i]->ways[1]);
        free(net->list[i]);
    }

    while (net->spare != NULL) {
        struct sim_packet *p = net->spare;
        net->spare = p->next;
        free(p);
    }

    sim_pages_free(net, sizeof *net);
    *ret_net = NULL;
}

/* -- Paths. -- */

bool sim_net_open(const struct sim_net *net, enum sim_wire wire, struct proc_id from,
                  struct proc_id to)
{
    return net->paths[wire][from.v][to.v].cuts == 0;
}

int32_t sim_net_loss(const struct sim_net *net, enum sim_wire wire, struct proc_id from,
                     struct proc_id to)
{
    return net->paths[wire][from.v][to.v].slow.loss_ppm;
}

static bool draw_loss(struct rand_state *rand, const struct path *path)
{
    return path->slow.loss_ppm > 0 && rand_below(rand, 1000000) < (uint64_t)path->slow.loss_ppm;
}

bool sim_net_passes(struct sim_net *net, const struct conn *c, int from)
{
    return way_is_open(net, c, from) && !draw_loss(&net->rand, path_of(net, c, from));
}

static int64_t draw_delay(const struct sim_net *net, struct rand_state *rand,
                          const struct path *path)
{
    const struct sim_net_config *c = &net->config;
    int64_t us = rand_between(rand, c->delay_min.us, c->delay_max.us) + path->slow.latency_us;

    /* As in netem, the jitter lies on both sides of the latency, and makes no delay negative. */
    if (path->slow.jitter_us > 0) {
        const int64_t by_us = rand_between(rand, -path->slow.jitter_us, path->slow.jitter_us);
        us += max(by_us, -path->slow.latency_us);
    }
    return us;
}

static int64_t delay_of(struct sim_net *net, const struct path *path)
{
    return draw_delay(net, &net->rand, path);
}

int64_t sim_net_draw_delay(const struct sim_net *net, struct rand_state *rand, struct proc_id from,
                           struct proc_id to)
{
    return draw_delay(net, rand, &net->paths[SIM_WIRE_VISIBLE][from.v][to.v]);
}

bool sim_net_draw_loss(const struct sim_net *net, struct rand_state *rand, struct proc_id from,
                       struct proc_id to)
{
    return draw_loss(rand, &net->paths[SIM_WIRE_VISIBLE][from.v][to.v]);
}

bool sim_net_refuses(const struct sim_net *net, struct proc_id from, struct proc_id to)
{
    return net->paths[SIM_WIRE_VISIBLE][from.v][to.v].refusals > 0;
}

/* When something that one end sends now arrives at the other. */
static int64_t draw_arrival(struct sim_net *net, const struct conn *c, int from)
{
    const int64_t extra_us = c->link == SIM_NET_RAFT ? net->config.raft_latency.us : 0;
    return now_of(net) + delay_of(net, path_of(net, c, from)) + extra_us;
}

/* -- Connections. -- */

static struct conn *conn_of(struct sim_net *net, uint32_t link, struct proc_id dialler,
                            struct proc_id listener, bool make)
{
    ASSERT(link < SIM_NET_LINKS);
    ASSERT(dialler.v < PROCS);
    ASSERT(listener.v < PROCS);
    struct conn **slot = &net->conns[link][dialler.v][listener.v];
    if (*slot == NULL && make) {
        ASSERT(net->list_n < sizeof net->list / sizeof net->list[0]);
        *slot = memory_new(1, sizeof **slot);
        **slot = (struct conn){.ends = {dialler, listener}, .link = link};
        net->list[net->list_n++] = *slot;
    }
    return *slot;
}

static void notify(struct sim_net *net, struct proc_id to, enum sim_net_event_kind kind,
                   const struct conn *c, struct proc_id peer, struct sim_packet *packet)
{
    struct sim_net_event event = {kind, c->link, peer, packet};
    net->config.notify(net->config.context, to, &event);
}

static void try_later(struct sim_net *net, struct conn *c, int64_t us);

void sim_net_notice_close(struct sim_net *net, struct conn *c, int end)
{
    if (!c->open[end]) {
        return;
    }

    c->open[end] = false;
    drop_held(net, &c->ways[end]);
    if (end == DIALLER) {
        notify(net, c->ends[DIALLER], SIM_NET_DIALLED_LOST, c, c->ends[LISTENER], NULL);
        c->retry_us = RETRY_MIN_US;
        try_later(net, c, c->retry_us);
    } else {
        notify(net, c->ends[LISTENER], SIM_NET_ACCEPTED_LOST, c, c->ends[DIALLER], NULL);
    }
}

/* A close or reset arrives. `number` is generation << 1 | receiving end. */
static void on_closed(void *self, void *data, uint64_t number)
{
    struct conn *c = data;
    if (c->generation == number >> 1) {
        sim_net_notice_close(self, c, (int)(number & 1));
    }
}

/* Send a close from `end` to the other end, if it gets through. It arrives after the data in
 * flight; without `linger`, it may instead be a reset that overtakes the data. */
static void send_close(struct sim_net *net, struct conn *c, int end, bool linger)
{
    int other = 1 - end;
    if (!c->open[other] || !sim_net_passes(net, c, end)) {
        return;
    }

    int64_t at = draw_arrival(net, c, end);
    if (linger || rand_below(&net->rand, 2) == 0) {
        at = max(at, c->ways[end].last_us);
    }
    sim_heap_push(net->config.heap, at, on_closed, net, c,
                  (uint64_t)c->generation << 1 | (uint64_t)other);
}

/* Close the socket at `end`, and discard its unsent data. */
static void close_end(struct sim_net *net, struct conn *c, int end, bool notify_peer, bool linger)
{
    drop_held(net, &c->ways[end]);
    if (c->open[end]) {
        c->open[end] = false;
        net->stats.closed++;
    }
    if (notify_peer) {
        send_close(net, c, end, linger);
    }
}

/* -- Packets in flight. -- */

/* A packet in flight when its connection closes is usually lost. One in four strays: it arrives
 * late, perhaps twice. */
static bool draw_stray(struct sim_net *net)
{
    return rand_below(&net->rand, 4) == 0;
}

static bool can_receive(const struct sim_net *net, const struct conn *c, int end)
{
    const struct link_end *e = &net->procs[c->ends[end].v];
    return e->up && (end == DIALLER ? c->dialled : e->listens[c->link]);
}

static void deliver_packet(struct sim_net *net, struct conn *c, int to, struct sim_packet *p)
{
    notify(net, c->ends[to], to == DIALLER ? SIM_NET_DIALLED_PACKET : SIM_NET_ACCEPTED_PACKET, c,
           c->ends[1 - to], p);
}

/* Deliver a packet of a closed connection; the lowest bit of `number` is the receiving end. Only
 * the session layer tolerates strays, so libraft's packets never stray. */
static void on_stray(void *self, void *data, uint64_t number);

void sim_net_on_packet(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct sim_packet *p = data;
    struct conn *c = p->conn;
    int to = (int)(number & 1);
    uint32_t generation = (uint32_t)(number >> 1);

    if (p->due_us > now_of(net)) { /* sim_net_delay */
        sim_heap_push(net->config.heap, p->due_us, sim_net_on_packet, net, p, number);
        return;
    }
    if (p->due_us == 0) { /* sim_net_drop */
        sim_net_release(net, p);
        return;
    }

    if (c->generation == generation && c->open[to] && can_receive(net, c, to)) {
        deliver_packet(net, c, to, p);
        return;
    }

    if (c->generation == generation && !c->open[to] && c->open[1 - to] &&
        net->procs[c->ends[to].v].powered && sim_net_passes(net, c, to)) {
        /* The receiver has closed its socket, so its kernel answers with a reset. */
        int64_t at = draw_arrival(net, c, to);
        sim_heap_push(net->config.heap, at, on_closed, net, c,
                      (uint64_t)generation << 1 | (uint64_t)(1 - to));
    }

    if (c->link != SIM_NET_RAFT && can_receive(net, c, to) && draw_stray(net)) {
        net->stats.strays++;
        if (draw_stray(net)) { /* deliver a duplicate too */
            p->refs++;
            sim_heap_push(net->config.heap,
                          now_of(net) + rand_between(&net->rand, 0, STRAY_LATE_US), on_stray, net,
                          p, number);
        }
        sim_heap_push(net->config.heap, now_of(net) + rand_between(&net->rand, 0, STRAY_LATE_US),
                      on_stray, net, p, number);
        return;
    }

    sim_net_release(net, p);
}

static void on_stray(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct sim_packet *p = data;
    struct conn *c = p->conn;
    int to = (int)(number & 1);
    if (can_receive(net, c, to)) {
        deliver_packet(net, c, to, p);
    } else {
        sim_net_release(net, p);
    }
}

static void free_packet_item(struct sim_net *net, const struct sim_item *item)
{
    if (item->self == net && (item->call == sim_net_on_packet || item->call == on_stray)) {
        sim_net_release(net, item->data);
    }
}

void sim_net_transmit(struct sim_net *net, struct conn *c, int from, struct sim_packet *p)
{
    struct way *w = &c->ways[from];
    int64_t at = draw_arrival(net, c, from);
    w->last_us = max(w->last_us, at);
    p->conn = c;
    p->due_us = w->last_us;
    sim_heap_push(net->config.heap, w->last_us, sim_net_on_packet, net, p,
                  (uint64_t)c->generation << 1 | (uint64_t)(1 - from));
}

enum err sim_net_send(struct sim_net *net, struct proc_id from, struct proc_id to, uint32_t link,
                      bool dialled, const struct codec_frame *frame)
{
    struct conn *c =
        dialled ? conn_of(net, link, from, to, false) : conn_of(net, link, to, from, false);
    int end = dialled ? DIALLER : LISTENER;
    net->last_flight = (struct sim_net_flight){.number = 0};
    if (c == NULL || !c->open[end]) {
        return ERR_UNKNOWN;
    }

    if (link == SIM_NET_RAFT && proc_set_has(net->losing[from.v], to)) {
        return ERR_OK;
    }
    if (path_of(net, c, end)->refusals > 0) {
        sim_heap_push(net->config.heap, now_of(net), on_closed, net, c,
                      (uint64_t)c->generation << 1 | (uint64_t)end);
        return ERR_OK;
    }

    struct sim_packet *p = sim_net_packet_new(net, frame);
    net->stats.frames++;
    net->stats.bytes += frame->batch_len;
    sim_net_resend_put(net, c, end, p);

    if (link == SIM_NET_RAFT) {
        p->number = ++net->numbered;
    }
    net->last_flight = (struct sim_net_flight){p->number, from, to, p->due_us};
    return ERR_OK;
}

bool sim_net_acknowledges(struct sim_net *net, struct proc_id from, struct proc_id to,
                          uint32_t link)
{
    const struct conn *c = conn_of(net, link, from, to, false);
    return c != NULL && net->procs[to.v].powered && c->ways[DIALLER].held == NULL &&
           way_is_open(net, c, DIALLER) && way_is_open(net, c, LISTENER);
}

/* -- Dialling. -- */

static void on_connected(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct conn *c = data;
    if (c->dial != number || !c->dialled || c->open[DIALLER]) {
        return;
    }

    bool path_open = way_is_open(net, c, DIALLER) && way_is_open(net, c, LISTENER);
    const struct link_end *e = &net->procs[c->ends[LISTENER].v];
    if (!path_open || !e->up || !e->listens[c->link] || e->paused) {
        try_later(net, c, CONNECT_US);
        return;
    }

    /* Left from an old connection that the listener believed open. */
    drop_held(net, &c->ways[LISTENER]);
    drop_held(net, &c->ways[DIALLER]);
    c->generation++;
    c->open[DIALLER] = true;
    c->open[LISTENER] = true;
    c->ways[DIALLER] = (struct way){.last_us = now_of(net), .window = WINDOW_FIRST};
    c->ways[LISTENER] = c->ways[DIALLER];

    net->stats.opened++;
    notify(net, c->ends[DIALLER], SIM_NET_DIALLED_UP, c, c->ends[LISTENER], NULL);
}

static void on_refused(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct conn *c = data;
    if (c->dial != number || !c->dialled || c->open[DIALLER]) {
        return;
    }

    net->stats.refused++;
    c->retry_us = min(c->retry_us * 2, RETRY_MAX_US);
    try_later(net, c, c->retry_us);
    notify(net, c->ends[DIALLER], SIM_NET_DIALLED_REFUSED, c, c->ends[LISTENER], NULL);
}

static void on_try(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct conn *c = data;
    if (c->dial != number || !c->dialled || c->open[DIALLER]) {
        return;
    }

    const struct link_end *e = &net->procs[c->ends[LISTENER].v];
    bool path_open = sim_net_passes(net, c, DIALLER) && sim_net_passes(net, c, LISTENER);
    if (path_of(net, c, DIALLER)->refusals > 0) {
        sim_heap_push(net->config.heap, now_of(net), on_refused, net, c, number);
        return;
    }
    if (!path_open || !e->powered) {
        try_later(net, c, CONNECT_US);
        return;
    }

    int64_t trip = delay_of(net, path_of(net, c, DIALLER));
    trip += delay_of(net, path_of(net, c, LISTENER));
    if (!e->up || !e->listens[c->link]) {
        sim_heap_push(net->config.heap, now_of(net) + trip, on_refused, net, c, number);
    } else if (e->paused) {
        try_later(net, c, HANDSHAKE_US);
    } else {
        sim_heap_push(net->config.heap, now_of(net) + trip * (HANDSHAKE_TRIPS / 2), on_connected,
                      net, c, number);
    }
}

static void try_later(struct sim_net *net, struct conn *c, int64_t us)
{
    int64_t jitter = rand_between(&net->rand, 0, us / 4);
    sim_heap_push(net->config.heap, now_of(net) + us + jitter, on_try, net, c, c->dial);
}

void sim_net_dial(struct sim_net *net, struct proc_id from, struct proc_id to, uint32_t link)
{
    struct conn *c = conn_of(net, link, from, to, true);
    ASSERT(!c->dialled);
    c->dialled = true;
    c->dial++;
    c->retry_us = RETRY_MIN_US;
    try_later(net, c, 0);
}

static void mend_way(struct sim_net *net, struct conn *c, int from)
{
    if (c->link == SIM_NET_RAFT) {
        drop_held(net, &c->ways[from]);
    } else {
        sim_net_resend_flush(net, c, from); /* a session tolerates no gap */
    }
}

void sim_net_mend(struct sim_net *net, int64_t us)
{
    for (size_t i = 0; i < net->list_n; i++) {
        struct conn *c = net->list[i];
        if (!c->dialled || !way_is_open(net, c, DIALLER) || !way_is_open(net, c, LISTENER) ||
            !net->procs[c->ends[LISTENER].v].up) {
            continue;
        }

        if (!c->open[LISTENER]) {
            sim_net_notice_close(net, c, DIALLER);
        }
        if (c->open[DIALLER]) {
            mend_way(net, c, DIALLER);
            mend_way(net, c, LISTENER);
        } else {
            c->dial++;
            c->retry_us = RETRY_MIN_US;
            try_later(net, c, us);
        }
    }
}

void sim_net_lose(struct sim_net *net, uint64_t from, uint64_t to)
{
    PROC_SET_EACH (id, from) {
        net->losing[id.v] |= to;
    }
}

void sim_net_end_loss(struct sim_net *net)
{
    memset(net->losing, 0, sizeof net->losing);
}

void sim_net_hang_up(struct sim_net *net, struct proc_id from, struct proc_id to, uint32_t link,
                     bool linger)
{
    struct conn *c = conn_of(net, link, from, to, false);
    if (c == NULL || !c->dialled) {
        return;
    }

    c->dialled = false;
    c->dial++;
    if (linger && sim_net_passes(net, c, DIALLER)) {
        sim_net_resend_flush(net, c, DIALLER);
    }
    close_end(net, c, DIALLER, true, linger);
}

void sim_net_listen(struct sim_net *net, struct proc_id proc, uint32_t link, bool on)
{
    net->procs[proc.v].listens[link] = on;
    for (uint16_t v = 1; v < PROCS && !on; v++) {
        struct conn *c = conn_of(net, link, (struct proc_id){v}, proc, false);
        if (c != NULL) {
            close_end(net, c, LISTENER, true, false);
        }
    }
}

/* -- Processes. -- */

void sim_net_start(struct sim_net *net, struct proc_id proc)
{
    struct link_end *e = &net->procs[proc.v];
    ASSERT(!e->up);
    e->up = true;
    e->powered = true;
    e->paused = false;
    net->config.changed(net->config.context);
}

void sim_net_end(struct sim_net *net, struct proc_id proc, enum sim_end how)
{
    struct link_end *e = &net->procs[proc.v];
    bool notify_peer = how == SIM_END_CLOSED;
    for (size_t i = 0; i < net->list_n; i++) {
        struct conn *c = net->list[i];
        for (int end = 0; end < 2; end++) {
            if (c->ends[end].v == proc.v) {
                if (end == DIALLER) {
                    c->dialled = false;
                    c->dial++;
                }
                close_end(net, c, end, notify_peer, false);
            }
        }
    }

    *e = (struct link_end){.powered = notify_peer};
    net->config.changed(net->config.context);
}

void sim_net_pause(struct sim_net *net, struct proc_id proc, bool on)
{
    net->procs[proc.v].paused = on;
    net->config.changed(net->config.context);
}

bool sim_net_answers(const struct sim_net *net, struct proc_id proc)
{
    const struct link_end *e = &net->procs[proc.v];
    return e->up && !e->paused;
}

/* -- Faults. -- */

void sim_net_cut(struct sim_net *net, enum sim_wire wire, struct proc_id from, struct proc_id to,
                 bool on)
{
    struct path *path = &net->paths[wire][from.v][to.v];
    ASSERT(on || path->cuts > 0);
    path->cuts = (uint16_t)(on ? path->cuts + 1 : path->cuts - 1);

    for (size_t i = 0; i < net->list_n && path->cuts == 0; i++) {
        struct conn *c = net->list[i];
        if (c->ends[0].v == from.v && c->ends[1].v == to.v) {
            sim_net_resend_schedule(net, c, DIALLER);
        } else if (c->ends[1].v == from.v && c->ends[0].v == to.v) {
            sim_net_resend_schedule(net, c, LISTENER);
        }
    }

    net->config.changed(net->config.context);
}

void sim_net_refuse(struct sim_net *net, enum sim_wire wire, struct proc_id from, struct proc_id to,
                    bool on)
{
    struct path *path = &net->paths[wire][from.v][to.v];
    ASSERT(on || path->refusals > 0);
    path->refusals = (uint16_t)(on ? path->refusals + 1 : path->refusals - 1);
    sim_net_cut(net, wire, from, to, on);
}

void sim_net_slow(struct sim_net *net, enum sim_wire wire, struct proc_id from, struct proc_id to,
                  const struct sim_net_slow *more)
{
    struct sim_net_slow *slow = &net->paths[wire][from.v][to.v].slow;
    slow->latency_us += more->latency_us;
    slow->jitter_us += more->jitter_us;
    slow->loss_ppm += more->loss_ppm;

    ASSERT(slow->latency_us >= 0);
    ASSERT(slow->jitter_us >= 0);
    ASSERT(slow->loss_ppm >= 0);
    net->config.changed(net->config.context);
}

struct sim_net_stats sim_net_stats(const struct sim_net *net)
{
    return net->stats;
}
