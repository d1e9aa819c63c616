/* session: numbering, acknowledgement, replay, credit, heartbeat and resumption over a transport
 * that loses, repeats and reorders when it reconnects; one session joins two processes on a link.
 *
 * A message appended while the session is up is delivered once and in order, or the session goes
 * down at both ends. A session does no I/O: the driver passes in frames, transport events and the
 * time, and fetches outgoing frames with session_next. The connector is the end that dials, and the
 * listener the end that accepts.
 *
 *           transport_up               HELLO answered
 *    DOWN ────────────────► GREETING ────────────────► UP ◄─────┐ HELLO of the same session:
 *     ▲   (connector only)                             │        │ unacknowledged frames are
 *     │                                 transport_lost ▼        │ sent again
 *     └─────────────────────────────────────────────  LOST ─────┘
 *       from UP or LOST: refused, silent, overflow,
 *       BYE, or the peer is in another session
 *
 * Opening: the connector sends HELLO(a, 0). The listener answers HELLO(b, a), and remembers the
 * pair as a candidate. Any frame (a, b) confirms the candidate, which then replaces an older
 * session (down, then up). So a delayed HELLO cannot end a live session, because its candidate is
 * never confirmed. The ids a and b are random, so a restarted peer is never mistaken for its
 * previous incarnation.
 *
 * A gap (a sequence number too high, or a heartbeat that reports frames that never arrived) is
 * answered with HELLO(own id, peer's id, last frame received), and the peer resends from there. An
 * acknowledgement of a frame that was never sent ends the session.
 *
 * Silence: a session that receives nothing for heartbeat × misses goes down. Time during which the
 * driver itself was stalled is not counted. A HELLO that goes unanswered for as long is reported,
 * because the transport may be backing off, and a new connection may be faster. Heartbeats are sent
 * from the driver's own loop, so they stop when that loop hangs.
 *
 * Memory: frames wait in a ring that the caller owns. Messages are appended to the last frame as
 * long as it was never sent, so batches form by themselves. An empty ring starts at its beginning
 * again, so an idle session touches few pages. */
#ifndef NODE_BASE_SESSION_H
#define NODE_BASE_SESSION_H

#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/rand.h"
#include "node/base/time.h"
#include "node/base/vocabulary.h"

#include <stddef.h>
#include <stdint.h>

#define SESSION_HELLO_RETRY_MS 250
#define SESSION_ACK_DELAY_MS   25
#define SESSION_STALL_MS       200 /* TCP's shortest wait before a retransmission */

enum session_frame_kind { SESSION_HELLO, SESSION_DATA, SESSION_HEARTBEAT, SESSION_BYE };

struct session_frame {
    enum session_frame_kind kind;
    struct incarnation incarnation; /* of the sender */
    uint64_t session;               /* the sender's id of the session; 0 in a BYE */
    uint64_t peer_session;          /* the receiver's id of the session; 0 if not known */
    uint64_t seq;                   /* DATA: its number, from 1; HEARTBEAT: the last DATA sent */
    uint64_t ack;                   /* all frames up to this number were received */
    uint32_t credit;                /* frames that the sender accepts beyond `ack` */
    uint64_t topology;
    const uint8_t *payload; /* DATA; valid until the next call on the session */
    size_t len;
};

struct session_config {
    bool connector;
    struct incarnation incarnation;
    uint64_t topology;
    struct duration heartbeat;
    uint32_t misses;
    struct duration grace; /* how long a listener waits for a lost transport to come back */
    uint32_t credit;       /* in frames; less than the transport can buffer */
    uint32_t frame_bytes_max;
    uint32_t frame_items_max;
};

enum session_state { SESSION_DOWN, SESSION_GREETING, SESSION_UP, SESSION_LOST };

/* The effects of an input, in this order: down, up, deliver. */
struct session_events {
    bool down;
    enum reason reason;   /* with `down`: why the session ended */
    struct instant heard; /* with `down`: when the peer's last frame arrived */
    bool up;
    bool deliver;  /* the payload of the received frame is to be delivered */
    bool mismatch; /* the peer has another topology; nothing was done */
    bool silent;   /* connector: HELLO got no answer; try a new connection */
};

struct session {
    struct session_config config;
    enum session_state state;
    bool transport; /* frames can go out */
    struct rand_state rand;
    uint64_t id, peer_id;
    struct incarnation peer_incarnation;
    uint64_t candidate_id, candidate_peer; /* listener: a session that is not yet confirmed */
    struct incarnation candidate_incarnation;

    bool hello_due, candidate_due, heartbeat_due;
    uint64_t bye_to; /* the peer's id of a session to send BYE for; 0: none */
    struct instant last_heard, last_sent, last_tick, hello_at, ack_at, lost_at, gap_at;
    struct instant waits_since; /* for the acknowledgement of tx_una */

    uint64_t rx_next, rx_acked;
    uint64_t tx_una;  /* the first unacknowledged frame */
    uint64_t tx_send; /* the next frame to send */
    uint64_t tx_next; /* the number of the next new frame */
    uint64_t tx_high; /* the highest frame ever sent */
    uint32_t peer_credit;
    uint8_t *ring;
    size_t ring_cap, head, tail, send_at, last_at;

    uint64_t frames_sent, frames_received, frames_again, frames_stale, resumed;
};

/* ring  aligned to 8, `cap` bytes, owned by the caller; holds at least two of the largest frames
 * seed  for the session ids; must differ between processes */
void session_init(struct session *s, const struct session_config *config, uint8_t *ring, size_t cap,
                  uint64_t seed);

/* Append one message; it is dropped unless the session is UP or LOST. Returns false if the ring is
 * full, and the caller must then call session_overflow. Only that needs a reading of the clock. */
MUST_CHECK bool session_append(struct session *s, const uint8_t *bytes, size_t len);

/* End the session: news.down with REASON_OVERFLOW. */
struct session_events session_overflow(struct session *s, struct instant now);

/* Handle a received frame. For a listener, this is the only sign that the transport is up. */
struct session_events session_receive(struct session *s, struct instant now,
                                      const struct session_frame *frame);

/* The next frame to send now; false if there is none. Call after every input, until false. */
bool session_next(struct session *s, struct instant now, struct session_frame *ret_frame);

/* Transport events: the connection is up (connector), has closed, or was refused. */
void session_transport_up(struct session *s, struct instant now);
void session_transport_lost(struct session *s, struct instant now);
struct session_events session_transport_refused(struct session *s, struct instant now);

/* Run the timers. Call at session_deadline, or more often. */
struct session_events session_tick(struct session *s, struct instant now);
struct instant session_deadline(const struct session *s);

/* Schedule a heartbeat to test the connection. Call when the transport reports that some connection
 * closed, but not which. */
void session_probe(struct session *s);

/* Close the session gracefully: a BYE is queued for session_next. The caller gets no `down`. */
void session_close(struct session *s, struct instant now);

/* Up as far as the user of the session is concerned: a lost transport may still come back. */
static inline bool session_is_up(const struct session *s)
{
    return s->state == SESSION_UP || s->state == SESSION_LOST;
}

/* When the acknowledgement of a sent frame becomes overdue. No deadline watches for this. */
static inline struct instant session_stalls_at(const struct session *s)
{
    if (s->tx_una > s->tx_high) {
        return INSTANT_NEVER;
    }
    return instant_add(s->waits_since, duration_ms(SESSION_STALL_MS));
}

static inline bool session_is_stalled(const struct session *s, struct instant now)
{
    return instant_reached(now, session_stalls_at(s));
}

/* The next two are inline shortcuts: in most turns of a process, most sessions have nothing to do.
 *
 * Does the work of session_tick and returns true if the session is up and no timer is due. */
static inline bool session_idle(struct session *s, struct instant now)
{
    const int64_t heartbeat_us = s->config.heartbeat.us;
    if (s->state != SESSION_UP || now.us - s->last_tick.us > heartbeat_us ||
        now.us - s->last_heard.us >= heartbeat_us * s->config.misses) {
        return false;
    }

    s->last_tick = now;
    return true;
}

/* True only if session_next would return false. */
static inline bool session_is_mute(const struct session *s, struct instant now)
{
    return s->tx_send == s->tx_next && s->bye_to == 0 && !s->candidate_due && !s->hello_due &&
           !s->heartbeat_due && now.us < s->ack_at.us &&
           now.us - s->last_sent.us < s->config.heartbeat.us;
}

#endif
