/* How a connection recovers lost packets, as Linux's TCP does (RFC 8985, RACK-TLP).
 *
 * The sender learns of a loss when a later packet is acknowledged, and resends at once. If two are
 * unacknowledged, it provokes an acknowledgement with a probe. Otherwise it waits for a timeout,
 * which doubles. Each loss shrinks the congestion window, which limits those later packets.
 *
 * Every frame is one packet, and the window never grows again, as on a connection with little
 * traffic. */
#include "cluster/sim/sim_net_parts.h"

#include "node/base/minmax.h"

#define TIMEOUT_MIN_US 200000 /* added to the round trip */
#define TIMEOUT_MAX_US 120000000
#define PROBE_MIN_US   2000    /* added to two round trips */
#define WINDOW_MIN     2       /* packets */
#define WINDOW_TENTHS  7       /* of the window that CUBIC keeps after a loss */
#define UNANSWERED_US  2000000 /* libraft's connections time out (RAFT_TCP_UNANSWERED_MS) */

/* As the sender estimates it. A healthy network adds too little to matter. */
static int64_t round_trip_us(struct sim_net *net, const struct conn *c)
{
    return path_of(net, c, DIALLER)->slow.latency_us + path_of(net, c, LISTENER)->slow.latency_us;
}

static sim_call on_resume;

static void resume_at(struct sim_net *net, struct conn *c, int from, int64_t at_us)
{
    struct way *w = &c->ways[from];
    if (w->resume_us == 0 || at_us < w->resume_us) {
        w->resume_us = at_us;
        sim_heap_push(net->config.heap, at_us, on_resume, net, c, (uint64_t)from);
    }
}

/* The first timeout after now. */
static int64_t next_timeout_us(struct sim_net *net, const struct conn *c, int from)
{
    int64_t wait_us = round_trip_us(net, c) + TIMEOUT_MIN_US;
    int64_t at_us = c->ways[from].held_since + wait_us;
    while (at_us <= now_of(net)) {
        wait_us = min(wait_us * 2, TIMEOUT_MAX_US);
        at_us += wait_us;
    }
    return at_us;
}

void sim_net_resend_schedule(struct sim_net *net, struct conn *c, int from)
{
    if (c->ways[from].held != NULL && way_is_open(net, c, from)) {
        resume_at(net, c, from, next_timeout_us(net, c, from));
    }
}

/* Close a libraft connection whose data has been unacknowledged for UNANSWERED_US. `number` is
 * generation << 1 | sending end. */
static void on_unanswered(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct conn *c = data;
    int from = (int)(number & 1);
    const struct way *w = &c->ways[from];
    if (c->generation == number >> 1 && w->held != NULL &&
        w->held_since + UNANSWERED_US <= now_of(net)) {
        sim_net_notice_close(net, c, from);
    }
}

/* The first held packet has just been sent and lost. */
static void begin_recovery(struct sim_net *net, struct conn *c, int from)
{
    struct way *w = &c->ways[from];
    w->held_since = now_of(net);
    w->backs_off = !way_is_open(net, c, from);
    w->probed = false;
    w->unacknowledged = 1;

    if (c->link == SIM_NET_RAFT) {
        sim_heap_push(net->config.heap, now_of(net) + UNANSWERED_US, on_unanswered, net, c,
                      (uint64_t)c->generation << 1 | (uint64_t)from);
    }
    sim_net_resend_schedule(net, c, from);
}

static void transmit_first(struct sim_net *net, struct conn *c, int from)
{
    struct way *w = &c->ways[from];
    struct sim_packet *p = w->held;
    w->held = p->next;
    if (w->held == NULL) {
        w->held_last = NULL;
    }
    sim_net_transmit(net, c, from, p);
}

void sim_net_resend_flush(struct sim_net *net, struct conn *c, int from)
{
    while (c->ways[from].held != NULL) {
        transmit_first(net, c, from);
    }
}

/* Send the missing packets again. The receiver reads on until the next one that it lacks. */
static void on_resume(void *self, void *data, uint64_t number)
{
    struct sim_net *net = self;
    struct conn *c = data;
    int from = (int)(number & 1);
    struct way *w = &c->ways[from];
    if (w->resume_us != now_of(net) || w->held == NULL) {
        return; /* an earlier retransmission came first, or the connection has closed */
    }

    const bool timed_out = now_of(net) >= w->held_since + round_trip_us(net, c) + TIMEOUT_MIN_US;
    w->resume_us = 0;
    w->window = max(w->window * WINDOW_TENTHS / 10, (uint32_t)WINDOW_MIN);

    if (!sim_net_passes(net, c, from)) {
        w->backs_off = w->backs_off || timed_out;
        w->unacknowledged = 1;
        sim_net_resend_schedule(net, c, from);
        return;
    }

    do {
        transmit_first(net, c, from);
    } while (w->held != NULL && (!w->held->missing || sim_net_passes(net, c, from)));

    if (w->held != NULL) {
        begin_recovery(net, c, from);
    }
}

/* Send a packet that follows a lost one. Returns whether the receiver has it. */
static bool send_behind(struct sim_net *net, struct conn *c, int from)
{
    struct way *w = &c->ways[from];
    if (w->backs_off || w->unacknowledged >= w->window) {
        return false;
    }

    const int64_t trip_us = max(round_trip_us(net, c), 1);
    const bool arrives = sim_net_passes(net, c, from);
    if (arrives && sim_net_passes(net, c, 1 - from)) {
        resume_at(net, c, from, now_of(net) + trip_us);
        return true;
    }

    w->unacknowledged++;
    if (!w->probed && sim_net_passes(net, c, from) && sim_net_passes(net, c, 1 - from)) {
        resume_at(net, c, from, now_of(net) + 3 * trip_us + PROBE_MIN_US);
    }
    w->probed = true;
    return arrives;
}

void sim_net_resend_put(struct sim_net *net, struct conn *c, int from, struct sim_packet *p)
{
    struct way *w = &c->ways[from];
    if (w->held == NULL && sim_net_passes(net, c, from)) {
        sim_net_transmit(net, c, from, p);
        return;
    }

    net->stats.held++;
    if (w->held == NULL) {
        p->missing = true;
        w->held = w->held_last = p;
        begin_recovery(net, c, from);
        return;
    }

    p->missing = !send_behind(net, c, from);
    w->held_last->next = p;
    w->held_last = p;
}
