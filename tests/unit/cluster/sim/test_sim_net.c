#include "cluster/sim/sim_net.h"

#include "tests/unit/unit.h"

#include <string.h>

#define EVENTS_MAX 64

/* A network of two processes, and the events that they received. */
struct fixture {
    struct sim_heap heap;
    struct sim_net *net;
    size_t n;
    struct sim_net_event events[EVENTS_MAX];
    struct proc_id to[EVENTS_MAX];
    int64_t at[EVENTS_MAX];
    char bytes[EVENTS_MAX][8];
};

static const struct proc_id A = {1};
static const struct proc_id B = {2};

static void on_event(void *context, struct proc_id to, const struct sim_net_event *event)
{
    struct fixture *b = context;
    assert_true(b->n < EVENTS_MAX);
    b->events[b->n] = *event;
    b->to[b->n] = to;
    b->at[b->n] = b->heap.now_us;
    if (event->packet != NULL) {
        memcpy(b->bytes[b->n], event->packet->frame.batch, event->packet->frame.batch_len);
        sim_net_release(b->net, event->packet);
    }
    b->n++;
}

static void changed(void *)
{
}

static void begin(struct fixture *b)
{
    *b = (struct fixture){.n = 0};
    sim_heap_init(&b->heap);
    b->net = sim_net_new(&(struct sim_net_config){.heap = &b->heap,
                                                  .seed = 7,
                                                  .delay_min = {100},
                                                  .delay_max = {900},
                                                  .context = b,
                                                  .notify = on_event,
                                                  .changed = changed});
    sim_net_start(b->net, A);
    sim_net_start(b->net, B);
}

static void end(struct fixture *b)
{
    sim_net_free(&b->net);
    sim_heap_deinit(&b->heap);
}

static void run(struct fixture *b, int64_t until_us)
{
    while (sim_heap_run(&b->heap, until_us)) {
    }
}

static enum err send_text(struct fixture *b, struct proc_id from, struct proc_id to, bool dialled,
                          const char *text)
{
    struct codec_frame frame = {
        .kind = CODEC_FRAME_DATA, .batch = (const uint8_t *)text, .batch_len = strlen(text) + 1};
    return sim_net_send(b->net, from, to, LINK_SDL, dialled, &frame);
}

/* Connect A to B, and clear the recorded events. */
static void connected(struct fixture *b)
{
    begin(b);
    sim_net_listen(b->net, B, LINK_SDL, true);
    sim_net_dial(b->net, A, B, LINK_SDL);
    run(b, 100000);

    assert_int_equal(b->n, 1);
    assert_int_equal(b->events[0].kind, SIM_NET_DIALLED_UP);
    b->n = 0;
}

TEST(test_sim_net__a_connection_is_refused_until_the_peer_listens)
{
    struct fixture b;
    begin(&b);

    sim_net_dial(b.net, A, B, LINK_SDL);
    run(&b, 50000);
    assert_true(b.n >= 1);
    assert_int_equal(b.events[0].kind, SIM_NET_DIALLED_REFUSED);

    sim_net_listen(b.net, B, LINK_SDL, true);
    run(&b, 1000000);
    assert_int_equal(b.events[b.n - 1].kind, SIM_NET_DIALLED_UP);

    end(&b);
}

TEST(test_sim_net__order_holds_within_a_connection)
{
    struct fixture b;
    connected(&b);

    for (int c = 'a'; c <= 'z'; c++) {
        const char text[] = {(char)c, '\0'};
        assert_int_equal(send_text(&b, A, B, true, text), ERR_OK);
    }

    run(&b, 200000);
    assert_int_equal(b.n, 26);
    for (size_t i = 0; i < b.n; i++) {
        assert_int_equal(b.events[i].kind, SIM_NET_ACCEPTED_PACKET);
        assert_int_equal(b.bytes[i][0], 'a' + (char)i);
    }

    end(&b);
}

TEST(test_sim_net__data_held_by_a_cut_is_retransmitted_after_the_cut_heals)
{
    struct fixture b;
    connected(&b);

    sim_net_cut(b.net, SIM_WIRE_VISIBLE, A, B, true);
    assert_int_equal(send_text(&b, A, B, true, "late"), ERR_OK);
    assert_int_equal(send_text(&b, B, A, false, "now"), ERR_OK); /* the reverse path is open */
    run(&b, 1100000);
    assert_int_equal(b.n, 1);
    assert_string_equal(b.bytes[0], "now");

    sim_net_cut(b.net, SIM_WIRE_VISIBLE, A, B, false);
    run(&b, 1400000);
    assert_int_equal(b.n, 1); /* retransmissions are due after 200, 600 and 1400 ms */

    run(&b, 1600000);
    assert_int_equal(b.n, 2);
    assert_string_equal(b.bytes[1], "late");

    end(&b);
}

TEST(test_sim_net__sending_over_a_refused_path_resets_the_connection_at_once)
{
    struct fixture b;
    connected(&b);

    sim_net_refuse(b.net, SIM_WIRE_VISIBLE, A, B, true);
    run(&b, 200000);
    assert_int_equal(b.n, 0); /* A detects nothing until it sends */

    assert_int_equal(send_text(&b, A, B, true, "x"), ERR_OK);
    run(&b, 201000);
    assert_int_equal(b.n, 1);
    assert_int_equal(b.events[0].kind, SIM_NET_DIALLED_LOST);
    assert_int_equal(b.to[0].v, A.v);

    run(&b, 1000000);
    assert_true(b.n > 2);
    assert_int_equal(b.events[1].kind, SIM_NET_DIALLED_REFUSED);

    sim_net_refuse(b.net, SIM_WIRE_VISIBLE, A, B, false);
    run(&b, 1500000);
    assert_int_equal(b.events[b.n - 1].kind, SIM_NET_DIALLED_UP);

    end(&b);
}

TEST(test_sim_net__private_cuts_do_not_touch_the_visible_network)
{
    struct fixture b;
    connected(&b);

    sim_net_cut(b.net, SIM_WIRE_PRIVATE, A, B, true);
    assert_int_equal(send_text(&b, A, B, true, "x"), ERR_OK);
    run(&b, 200000);
    assert_int_equal(b.n, 1);

    end(&b);
}

TEST(test_sim_net__the_peer_detects_a_process_crash_at_once)
{
    struct fixture b;
    connected(&b);

    sim_net_end(b.net, B, SIM_END_CLOSED);
    run(&b, 110000);
    assert_true(b.n >= 1);
    assert_int_equal(b.events[0].kind, SIM_NET_DIALLED_LOST);
    assert_int_equal(b.to[0].v, A.v);
    assert_int_equal(send_text(&b, A, B, true, "x"), ERR_UNKNOWN);

    end(&b);
}

TEST(test_sim_net__a_power_cut_is_silent_until_the_machine_is_back)
{
    struct fixture b;
    connected(&b);

    sim_net_end(b.net, B, SIM_END_SILENT);
    assert_int_equal(send_text(&b, A, B, true, "x"), ERR_OK);
    run(&b, 5000000);
    assert_int_equal(b.n, 0);

    sim_net_start(b.net, B);
    assert_int_equal(send_text(&b, A, B, true, "y"), ERR_OK); /* B answers with a reset */
    run(&b, 5010000);
    assert_true(b.n >= 1);
    assert_int_equal(b.events[0].kind, SIM_NET_DIALLED_LOST);

    end(&b);
}

TEST(test_sim_net__a_hanging_listener_is_not_connected_to)
{
    struct fixture b;
    begin(&b);

    sim_net_listen(b.net, B, LINK_SDL, true);
    sim_net_pause(b.net, B, true);
    sim_net_dial(b.net, A, B, LINK_SDL);
    run(&b, 3000000);
    assert_int_equal(b.n, 0);

    sim_net_pause(b.net, B, false);
    run(&b, 6000000);
    assert_int_equal(b.n, 1);
    assert_int_equal(b.events[0].kind, SIM_NET_DIALLED_UP);

    end(&b);
}

TEST(test_sim_net__loss_delays_a_stream_and_loses_nothing)
{
    struct fixture b;
    connected(&b);

    const struct sim_net_slow slow = {.latency_us = 5000, .jitter_us = 1000, .loss_ppm = 300000};
    sim_net_slow(b.net, SIM_WIRE_VISIBLE, A, B, &slow);
    for (int i = 0; i < 20; i++) {
        assert_int_equal(send_text(&b, A, B, true, "x"), ERR_OK);
    }

    run(&b, 104000);
    assert_int_equal(b.n, 0);

    run(&b, 60000000);
    assert_int_equal(b.n, 20);
    assert_true(b.at[19] > 300000); /* at least one was retransmitted */

    end(&b);
}

/* Lose one packet on a link with a round trip of 10 ms. Returns when it was sent. */
static int64_t lose_one(struct fixture *b)
{
    const struct sim_net_slow delay = {.latency_us = 5000};
    sim_net_slow(b->net, SIM_WIRE_VISIBLE, A, B, &delay);
    sim_net_slow(b->net, SIM_WIRE_VISIBLE, B, A, &delay);

    sim_net_slow(b->net, SIM_WIRE_VISIBLE, A, B, &(struct sim_net_slow){.loss_ppm = 1000000});
    assert_int_equal(send_text(b, A, B, true, "lost"), ERR_OK);
    sim_net_slow(b->net, SIM_WIRE_VISIBLE, A, B, &(struct sim_net_slow){.loss_ppm = -1000000});
    return b->heap.now_us;
}

TEST(test_sim_net__a_lost_packet_is_resent_when_the_next_is_acknowledged)
{
    struct fixture b;
    connected(&b);
    const int64_t next_us = lose_one(&b) + 30000;
    run(&b, next_us);
    assert_int_equal(send_text(&b, A, B, true, "next"), ERR_OK);
    run(&b, 1000000);

    assert_int_equal(b.n, 2);
    assert_string_equal(b.bytes[0], "lost");
    assert_in_range(b.at[0] - next_us, 15000, 16000);
    end(&b);
}

TEST(test_sim_net__a_lost_packet_that_none_follows_waits_for_the_timeout)
{
    struct fixture b;
    connected(&b);
    const int64_t sent_us = lose_one(&b);
    run(&b, 1000000);

    assert_int_equal(b.n, 1);
    assert_in_range(b.at[0] - sent_us, 215000, 216000);
    end(&b);
}

TEST(test_sim_net__jitter_lies_on_both_sides_of_the_latency)
{
    struct fixture b;
    connected(&b);
    sim_net_slow(b.net, SIM_WIRE_VISIBLE, A, B,
                 &(struct sim_net_slow){.latency_us = 20000, .jitter_us = 30000});

    struct rand_state rand = {1};
    uint32_t none = 0;
    uint32_t longer = 0;
    for (int i = 0; i < 600; i++) {
        const int64_t us = sim_net_draw_delay(b.net, &rand, A, B);
        assert_in_range(us, 100, 50900);
        none += us <= 900;
        longer += us > 20500;
    }

    assert_in_range(none, 70, 130);
    assert_in_range(longer, 260, 340);
    end(&b);
}

TEST(test_sim_net__packets_in_flight_at_a_close_are_lost_or_arrive_late)
{
    struct fixture b;
    uint64_t arrived = 0;
    connected(&b);

    for (int i = 0; i < 100; i++) {
        b.n = 0;
        assert_int_equal(send_text(&b, A, B, true, "old"), ERR_OK);
        sim_net_hang_up(b.net, A, B, LINK_SDL, false);
        sim_net_dial(b.net, A, B, LINK_SDL);
        run(&b, b.heap.now_us + 1000000);
        for (size_t k = 0; k < b.n; k++) {
            arrived += b.events[k].packet != NULL;
        }
    }

    assert_true(sim_net_stats(b.net).strays > 0);
    assert_true(arrived > 0);
    assert_true(arrived < 100);
    end(&b);
}

/* Send a Raft message while the path loses every packet. */
static void lose_all(struct fixture *b, int64_t until_us)
{
    sim_net_slow(b->net, SIM_WIRE_VISIBLE, A, B, &(struct sim_net_slow){.loss_ppm = 1000000});
    const struct codec_frame frame = {.batch = (const uint8_t *)"x", .batch_len = 2};
    assert_int_equal(sim_net_send(b->net, A, B, SIM_NET_RAFT, true, &frame), ERR_OK);
    run(b, until_us);
    sim_net_slow(b->net, SIM_WIRE_VISIBLE, A, B, &(struct sim_net_slow){.loss_ppm = -1000000});
}

static void raft_connected(struct fixture *b)
{
    begin(b);
    sim_net_listen(b->net, B, SIM_NET_RAFT, true);
    sim_net_dial(b->net, A, B, SIM_NET_RAFT);
    run(b, 100000);
    b->n = 0;
}

TEST(test_sim_net__the_first_retransmission_after_a_lossy_time_arrives)
{
    struct fixture b;
    raft_connected(&b);

    lose_all(&b, 1000000);
    run(&b, 1600000);

    assert_int_equal(b.n, 1);
    assert_string_equal(b.bytes[0], "x");
    end(&b);
}

TEST(test_sim_net__a_lossy_raft_connection_times_out_and_is_back_soon_after_the_heal)
{
    struct fixture b;
    raft_connected(&b);

    lose_all(&b, 50000000);
    assert_int_equal(b.n, 1);
    assert_int_equal(b.events[0].kind, SIM_NET_DIALLED_LOST);

    run(&b, 51000000);
    assert_int_equal(b.n, 2);
    assert_int_equal(b.events[1].kind, SIM_NET_DIALLED_UP);
    end(&b);
}
