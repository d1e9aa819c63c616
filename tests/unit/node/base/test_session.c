#include "node/base/session.h"

#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#define HEARTBEAT_MS 100
#define MISSES       3
#define RING_BYTES   8192
#define FRAME_MAX    1024
#define WIRE_MAX     4096
#define SEEDS        400
#define STEPS        3000

/* The tests join two session ends by a wire. It keeps order within one connection. Across
 * connections it may lose the newest frames, delay old ones, and repeat them. */
struct wire_frame {
    struct session_frame frame;
    uint8_t bytes[FRAME_MAX];
};

struct wire {
    struct wire_frame *frames[WIRE_MAX];
    size_t n;
};

struct end {
    struct session s;
    uint64_t ring[RING_BYTES / 8];
    struct wire out;
    /* The session as its user sees it. */
    bool up;
    uint32_t era, sent;              /* count of sessions; messages sent in the current one */
    uint32_t received_era, received; /* the peer's era, and messages received in this session */
    unsigned downs, ups;
    enum reason reason;
    struct instant heard_at; /* from the last `down`: when the peer's last frame arrived */
};

struct pair {
    struct end a, b; /* a is the connector */
    struct instant now;
    struct rand_state rand;
    bool connected;
};

static void pair_init(struct pair *p, uint64_t seed)
{
    memset(p, 0, sizeof *p);
    struct session_config config = {.connector = true,
                                    .incarnation = {1},
                                    .topology = 77,
                                    .heartbeat = duration_ms(HEARTBEAT_MS),
                                    .misses = MISSES,
                                    .grace = duration_ms(200),
                                    .credit = 8,
                                    .frame_bytes_max = FRAME_MAX,
                                    .frame_items_max = 5};

    p->now.us = 1000000;
    p->rand.v = seed;
    session_init(&p->a.s, &config, (uint8_t *)p->a.ring, sizeof p->a.ring, seed * 2 + 1);
    config.connector = false;
    session_init(&p->b.s, &config, (uint8_t *)p->b.ring, sizeof p->b.ring, seed * 2 + 2);
}

static void wire_clear(struct wire *w)
{
    for (size_t i = 0; i < w->n; i++) {
        free(w->frames[i]);
    }
    w->n = 0;
}

static void pair_deinit(struct pair *p)
{
    wire_clear(&p->a.out);
    wire_clear(&p->b.out);
}

static void pump(struct pair *p, struct end *e)
{
    struct session_frame f;
    while (session_next(&e->s, p->now, &f)) {
        if (!p->connected || e->out.n == WIRE_MAX) {
            continue; /* lost */
        }

        struct wire_frame *w = malloc(sizeof *w);
        assert_non_null(w);
        w->frame = f;
        assert_true(f.len <= FRAME_MAX);
        if (f.len > 0) {
            memcpy(w->bytes, f.payload, f.len);
        }
        w->frame.payload = w->bytes;
        e->out.frames[e->out.n++] = w;
    }
}

static void check_payload(struct end *e, const struct session_frame *f)
{
    for (size_t at = 0; at < f->len;) {
        uint32_t m[3]; /* length, era, number */
        assert_true(at + sizeof m <= f->len);
        memcpy(m, f->payload + at, sizeof m);

        if (e->received == 0) {
            e->received_era = m[1];
        }
        assert_int_equal(m[1], e->received_era); /* no message of another session */
        assert_int_equal(m[2], e->received + 1); /* in order, once */
        e->received++;
        at += m[0];
    }
}

static void handle_news(struct end *e, struct session_events news)
{
    assert_false(news.mismatch);
    if (news.down) {
        assert_true(e->up);
        e->up = false;
        e->downs++;
        e->reason = news.reason;
        e->heard_at = news.heard;
    }

    if (news.up) {
        assert_false(e->up);
        e->up = true;
        e->ups++;
        e->era++;
        e->sent = 0;
        e->received = 0;
    }
}

static void send_message(struct pair *p, struct end *e, size_t len)
{
    uint8_t bytes[FRAME_MAX] = {0};
    uint32_t m[3] = {(uint32_t)len, e->era, e->sent + 1};
    memcpy(bytes, m, sizeof m);

    struct session_events news = {0};
    if (!session_append(&e->s, bytes, len)) {
        news = session_overflow(&e->s, p->now);
    }
    if (e->up && !news.down) {
        e->sent++;
    }
    handle_news(e, news);
    pump(p, e);
}

static void deliver_at(struct pair *p, struct end *from, struct end *to, size_t i, bool keep)
{
    struct wire_frame *w = from->out.frames[i];
    struct session_events news = session_receive(&to->s, p->now, &w->frame);
    handle_news(to, news);
    if (news.deliver) {
        check_payload(to, &w->frame);
    }

    if (!keep) {
        free(w);
        from->out.n--;
        memmove(&from->out.frames[i], &from->out.frames[i + 1],
                (from->out.n - i) * sizeof from->out.frames[0]);
    }

    pump(p, to);
}

static void deliver_all(struct pair *p)
{
    while (p->a.out.n + p->b.out.n > 0) {
        if (p->a.out.n > 0) {
            deliver_at(p, &p->a, &p->b, 0, false);
        }
        if (p->b.out.n > 0) {
            deliver_at(p, &p->b, &p->a, 0, false);
        }
    }
}

static void advance(struct pair *p, int64_t ms)
{
    p->now = instant_add(p->now, duration_ms(ms));
    handle_news(&p->a, session_tick(&p->a.s, p->now));
    handle_news(&p->b, session_tick(&p->b.s, p->now));
    pump(p, &p->a);
    pump(p, &p->b);
}

static void reconnect(struct pair *p)
{
    p->connected = true;
    session_transport_up(&p->a.s, p->now);
    pump(p, &p->a);
}

static void disconnect(struct pair *p)
{
    p->connected = false;
    session_transport_lost(&p->a.s, p->now);
    session_transport_lost(&p->b.s, p->now);
}

static void run_idle(struct pair *p, int64_t ms)
{
    for (int64_t t = 0; t < ms; t += 10) {
        advance(p, 10);
        deliver_all(p);
    }
}

static struct pair pair;

static void establish(uint64_t seed)
{
    pair_init(&pair, seed);
    reconnect(&pair);
    deliver_all(&pair);
    assert_true(pair.a.up && pair.b.up);
}

TEST(test_session__a_handshake_brings_both_ends_up)
{
    establish(1);
    assert_true(pair.a.s.peer_id == pair.b.s.id && pair.b.s.peer_id == pair.a.s.id);

    send_message(&pair, &pair.a, 20);
    send_message(&pair, &pair.b, 20);
    deliver_all(&pair);

    assert_int_equal(pair.b.received, 1);
    assert_int_equal(pair.a.received, 1);
    pair_deinit(&pair);
}

TEST(test_session__messages_of_one_turn_make_one_frame)
{
    establish(1);

    uint8_t m[12] = {12};
    for (unsigned i = 0; i < 5; i++) {
        assert_true(session_append(&pair.a.s, m, sizeof m));
    }

    struct session_frame f;
    assert_true(session_next(&pair.a.s, pair.now, &f));
    assert_int_equal(f.len, 60);
    assert_false(session_next(&pair.a.s, pair.now, &f));
    pair_deinit(&pair);
}

TEST(test_session__a_broken_connection_is_resumed_without_loss)
{
    establish(2);

    for (unsigned i = 0; i < 6; i++) {
        send_message(&pair, &pair.a, 20);
        send_message(&pair, &pair.b, 20);
    }

    disconnect(&pair);
    wire_clear(&pair.a.out);
    wire_clear(&pair.b.out);
    send_message(&pair, &pair.a, 20);
    advance(&pair, 20);

    reconnect(&pair);
    deliver_all(&pair);

    assert_int_equal(pair.b.received, 7);
    assert_int_equal(pair.a.received, 6);
    assert_int_equal(pair.a.downs + pair.b.downs, 0);
    assert_true(pair.a.s.resumed == 1);
    pair_deinit(&pair);
}

TEST(test_session__a_loss_inside_a_connection_is_repaired)
{
    establish(3);

    send_message(&pair, &pair.b, 20);
    wire_clear(&pair.b.out); /* the transport drops the frame silently */
    send_message(&pair, &pair.b, 20);
    deliver_all(&pair);
    assert_int_equal(pair.a.received, 2);

    send_message(&pair, &pair.a, 20);
    wire_clear(&pair.a.out); /* no later frame shows the gap, but a heartbeat does */
    run_idle(&pair, 2 * HEARTBEAT_MS);
    assert_int_equal(pair.b.received, 1);
    assert_int_equal(pair.a.downs + pair.b.downs, 0);
    pair_deinit(&pair);
}

TEST(test_session__a_session_stalls_until_its_oldest_frame_is_acknowledged)
{
    establish(4);
    run_idle(&pair, 1000);

    send_message(&pair, &pair.a, 20);
    pump(&pair, &pair.a);
    advance(&pair, SESSION_STALL_MS - 1);
    assert_false(session_is_stalled(&pair.a.s, pair.now));

    send_message(&pair, &pair.a, 20);
    advance(&pair, 1);
    assert_true(session_is_stalled(&pair.a.s, pair.now));
    assert_false(session_is_stalled(&pair.b.s, pair.now));

    run_idle(&pair, 2 * SESSION_ACK_DELAY_MS);
    assert_false(session_is_stalled(&pair.a.s, pair.now));
    assert_int_equal(pair.a.downs, 0);
    pair_deinit(&pair);
}

/* conforms: 31, 51 */
TEST(test_session__the_session_goes_down_after_the_missed_heartbeats)
{
    establish(4);
    run_idle(&pair, 1000);
    assert_int_equal(pair.a.downs, 0);

    struct instant cut = pair.now;
    for (unsigned i = 0; i < 29; i++) {
        advance(&pair, 10);
        wire_clear(&pair.a.out);
        wire_clear(&pair.b.out);
    }
    assert_int_equal(pair.a.downs, 0);

    for (unsigned i = 0; i < 12; i++) { /* the last frame came up to one heartbeat before the cut */
        advance(&pair, 10);
        wire_clear(&pair.a.out);
        wire_clear(&pair.b.out);
    }
    assert_int_equal(pair.a.downs, 1);
    assert_int_equal(pair.b.downs, 1);
    assert_int_equal(pair.a.reason, REASON_TIMEOUT);
    assert_in_range(cut.us - pair.a.heard_at.us, 0, HEARTBEAT_MS * 1000);
    assert_in_range(cut.us - pair.b.heard_at.us, 0, HEARTBEAT_MS * 1000);

    run_idle(&pair, 2 * SESSION_HELLO_RETRY_MS);
    assert_true(pair.a.up && pair.b.up);
    pair_deinit(&pair);
}

TEST(test_session__an_unanswered_hello_is_reported_once_per_silence_period)
{
    establish(5);
    disconnect(&pair);
    handle_news(&pair.a, session_transport_refused(&pair.a.s, pair.now));
    session_transport_up(&pair.a.s, pair.now);

    unsigned silent = 0;
    for (unsigned ms = 10; ms <= 2 * HEARTBEAT_MS * MISSES; ms += 10) {
        struct session_frame f;
        while (session_next(&pair.a.s, pair.now, &f)) { /* discard the frames */
        }
        pair.now = instant_add(pair.now, duration_ms(10));
        silent += session_tick(&pair.a.s, pair.now).silent;
        assert_int_equal(silent, ms / ((uint64_t)HEARTBEAT_MS * MISSES));
    }

    session_transport_lost(&pair.a.s, pair.now);
    pair.now = instant_add(pair.now, duration_ms(10 * HEARTBEAT_MS * MISSES));
    assert_false(session_tick(&pair.a.s, pair.now).silent);
    pair_deinit(&pair);
}

TEST(test_session__a_stall_of_this_process_does_not_count_as_peer_silence)
{
    establish(5);
    run_idle(&pair, 500);

    pair.now = instant_add(pair.now, duration_ms(5000)); /* both were stopped */
    advance(&pair, 0);
    deliver_all(&pair);
    run_idle(&pair, 500);

    assert_int_equal(pair.a.downs + pair.b.downs, 0);
    pair_deinit(&pair);
}

TEST(test_session__a_refused_connection_ends_the_session_at_once)
{
    establish(6);

    disconnect(&pair);
    assert_true(session_is_up(&pair.a.s));

    handle_news(&pair.a, session_transport_refused(&pair.a.s, pair.now));
    assert_int_equal(pair.a.downs, 1);
    assert_int_equal(pair.a.reason, REASON_NODE_LOST);

    /* A second refusal reports nothing, because the session is already down. */
    assert_false(session_transport_refused(&pair.a.s, pair.now).down);
    pair_deinit(&pair);
}

TEST(test_session__a_listener_keeps_a_lost_session_for_the_grace_period)
{
    establish(7);
    disconnect(&pair);
    wire_clear(&pair.a.out);

    advance(&pair, 100);
    assert_int_equal(pair.b.downs, 0);

    advance(&pair, 100);
    assert_int_equal(pair.b.downs, 1);
    assert_int_equal(pair.b.reason, REASON_NODE_LOST);
    pair_deinit(&pair);
}

TEST(test_session__a_restarted_peer_gets_a_new_session)
{
    for (unsigned which = 0; which < 2; which++) {
        establish(8 + which);
        send_message(&pair, &pair.a, 20);
        send_message(&pair, &pair.b, 20);
        deliver_all(&pair);

        disconnect(&pair);
        struct end *dead = which == 0 ? &pair.a : &pair.b;
        struct end *alive = which == 0 ? &pair.b : &pair.a;
        struct session_config config = dead->s.config;
        config.incarnation.v++;
        session_init(&dead->s, &config, (uint8_t *)dead->ring, sizeof dead->ring, 999);
        dead->up = false;
        dead->downs = 0;

        advance(&pair, 10);
        reconnect(&pair);
        deliver_all(&pair);

        assert_true(dead->up && alive->up);
        assert_int_equal(alive->downs, 1);
        assert_int_equal(alive->reason, REASON_STALE_LINK);
        assert_true(alive->s.peer_incarnation.v == 2);
        pair_deinit(&pair);
    }
}

TEST(test_session__a_delayed_hello_does_not_end_a_session)
{
    pair_init(&pair, 10);
    reconnect(&pair);
    deliver_at(&pair, &pair.a, &pair.b, 0, true); /* HELLO, kept for later */
    struct wire_frame *late = pair.a.out.frames[0];
    pair.a.out.n = 0;
    deliver_all(&pair);
    assert_true(pair.a.up && pair.b.up);

    send_message(&pair, &pair.a, 20);
    deliver_all(&pair);

    pair.a.out.frames[pair.a.out.n++] = late;
    deliver_all(&pair);
    send_message(&pair, &pair.a, 20);
    deliver_all(&pair);

    assert_int_equal(pair.b.received, 2);
    assert_int_equal(pair.a.downs + pair.b.downs, 0);
    pair_deinit(&pair);
}

TEST(test_session__a_full_ring_takes_both_ends_down)
{
    establish(11);

    unsigned sent = 0;
    while (pair.a.downs == 0) {
        send_message(&pair, &pair.a, 500);
        sent++;
        assert_true(sent < 100);
    }
    assert_int_equal(pair.a.reason, REASON_OVERFLOW);

    deliver_all(&pair);
    assert_int_equal(pair.b.downs, 1);
    assert_true(pair.a.up && pair.b.up); /* a new session */

    send_message(&pair, &pair.a, 500);
    deliver_all(&pair);
    assert_int_equal(pair.b.received, 1);
    pair_deinit(&pair);
}

TEST(test_session__credit_limits_the_frames_in_flight)
{
    establish(12);

    for (unsigned i = 0; i < 40; i++) {
        send_message(&pair, &pair.a, 100);
    }
    assert_true(pair.a.out.n <= 8);

    deliver_all(&pair);
    assert_int_equal(pair.b.received, 40);
    pair_deinit(&pair);
}

TEST(test_session__a_peer_with_another_topology_is_rejected)
{
    pair_init(&pair, 13);
    pair.a.s.config.topology = 78;

    session_transport_up(&pair.a.s, pair.now);
    struct session_frame f;
    assert_true(session_next(&pair.a.s, pair.now, &f));

    assert_true(session_receive(&pair.b.s, pair.now, &f).mismatch);
    assert_false(session_next(&pair.b.s, pair.now, &f));
    pair_deinit(&pair);
}

TEST(test_session__closing_ends_the_session_at_the_peer)
{
    establish(14);

    session_close(&pair.a.s, pair.now);
    pump(&pair, &pair.a);
    deliver_all(&pair);

    assert_int_equal(pair.b.downs, 1);
    assert_false(session_is_up(&pair.b.s));
    pair_deinit(&pair);
}

TEST(test_session__garbage_frames_are_harmless)
{
    establish(15);

    struct rand_state r = {4711};
    for (unsigned i = 0; i < 100000; i++) {
        struct end *e = rand_below(&r, 2) == 0 ? &pair.a : &pair.b;
        const uint64_t ids[] = {
            0, e->s.id, e->s.peer_id, e->s.candidate_id, e->s.candidate_peer, rand_next(&r)};
        struct session_frame f = {.kind = (enum session_frame_kind)rand_below(&r, 4),
                                  .session = ids[rand_below(&r, 6)],
                                  .peer_session = ids[rand_below(&r, 6)],
                                  .seq = rand_below(&r, 5),
                                  .ack = rand_below(&r, 3),
                                  .credit = (uint32_t)rand_below(&r, 3),
                                  .topology = 77};

        handle_news(e, session_receive(&e->s, pair.now, &f));
        while (session_next(&e->s, pair.now, &f)) {
        }

        if (rand_below(&r, 50) == 0) {
            wire_clear(&pair.a.out);
            wire_clear(&pair.b.out);
            pair.now = instant_add(pair.now, duration_ms(10));
            handle_news(e, session_tick(&e->s, pair.now));
        }
    }
    pair_deinit(&pair);
}

/* Break the connection. The frames in flight are lost from a random point on; the earlier ones
 * still arrive. */
static void break_connection(struct pair *p)
{
    struct wire *wires[] = {&p->a.out, &p->b.out};
    for (unsigned i = 0; i < 2; i++) {
        size_t keep = (size_t)rand_below(&p->rand, wires[i]->n + 1);
        while (wires[i]->n > keep) {
            free(wires[i]->frames[--wires[i]->n]);
        }
    }

    p->connected = false;
    if (rand_below(&p->rand, 4) != 0) {
        session_transport_lost(&p->a.s, p->now);
    }
    if (rand_below(&p->rand, 2) == 0) {
        session_transport_lost(&p->b.s, p->now); /* else the listener has to time out */
    }
}

/* The rare cases of random_step, for `dice` from 940 to 999. */
static void random_fault(struct pair *p, struct end *e, struct end *other, uint64_t dice)
{
    if (dice < 960) {
        if (p->connected) {
            break_connection(p);
        }
    } else if (dice < 990) {
        if (!p->connected) {
            reconnect(p);
        }
    } else if (dice < 995) {
        /* Deliver a frame out of order, and keep it to be repeated, as from an old connection. */
        if (e->out.n > 0) {
            deliver_at(p, e, other, (size_t)rand_below(&p->rand, e->out.n), true);
        }
    } else if (dice < 998 && e->out.n > 0) {
        free(e->out.frames[--e->out.n]); /* silently drop the newest frame */
    } else if (dice == 998) {
        handle_news(&p->a, session_transport_refused(&p->a.s, p->now));
        p->connected = false;
    }
}

static void random_step(struct pair *p)
{
    struct end *e = rand_below(&p->rand, 2) == 0 ? &p->a : &p->b;
    struct end *other = e == &p->a ? &p->b : &p->a;
    uint64_t dice = rand_below(&p->rand, 1000);

    if (dice < 300) {
        send_message(p, e, 12 + (size_t)rand_below(&p->rand, dice < 5 ? FRAME_MAX - 12 : 60));
    } else if (dice < 800) {
        if (e->out.n > 0) {
            deliver_at(p, e, other, 0, false);
        }
    } else if (dice < 940) {
        advance(p, rand_between(&p->rand, 0, 20));
    } else {
        random_fault(p, e, other, dice);
    }
}

TEST(test_session__messages_arrive_once_and_in_order_or_the_session_ends)
{
    unsigned resumed = 0;
    unsigned downs = 0;
    unsigned frames = 0;

    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        pair_init(&pair, seed);
        for (unsigned step = 0; step < STEPS; step++) {
            random_step(&pair);
        }

        if (!pair.connected) {
            reconnect(&pair);
        }
        run_idle(&pair, 3000);

        if (!pair.a.up || !pair.b.up) {
            fail_msg("seed %u: no session after the last fault", (unsigned)seed);
        }
        /* All messages sent in the current session have arrived. */
        if (pair.a.received != pair.b.sent || pair.b.received != pair.a.sent) {
            fail_msg("seed %u: sent %u received %u; sent %u received %u", (unsigned)seed,
                     pair.a.sent, pair.b.received, pair.b.sent, pair.a.received);
        }

        resumed += (unsigned)pair.a.s.resumed;
        downs += pair.a.downs;
        frames += (unsigned)(pair.a.s.frames_received + pair.b.s.frames_received);
        pair_deinit(&pair);
    }

    print_message("%u frames, %u resumed, %u down\n", frames, resumed, downs);
    assert_true(resumed > SEEDS);
    assert_true(downs > SEEDS);
}
