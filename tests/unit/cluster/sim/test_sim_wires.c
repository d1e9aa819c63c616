#include "cluster/sim/sim_wires.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define PORT 5060
#define S    INT64_C(1000000)

struct peer {
    struct proc_id id;
    struct sim_wires_host *host;
    struct wire_path last;
    size_t opened, closed, pieces, length;
    char bytes[4096];
};

static struct sim_heap heap;
static struct sim_net *net;
static struct sim_wires *wires;
static struct wire_effects wire;
static struct peer a, b;

static void deliver(void *context, const struct sim_wires_event *event)
{
    struct peer *s = context;
    s->last = event->path;
    s->opened += event->kind == SIM_WIRES_OPENED;
    s->closed += event->kind == SIM_WIRES_CLOSED;

    if (event->kind == SIM_WIRES_BYTES) {
        memcpy(s->bytes + s->length, event->bytes, event->length);
        s->length += event->length;
        s->pieces++;
    }
}

static void changed(void *)
{
}

static void start(struct peer *s)
{
    sim_wires_start(s->host);
    wire.listen(s->host, PORT, true, true);
}

static void pass(int64_t us)
{
    const int64_t until_us = heap.now_us + us;
    while (sim_heap_run(&heap, until_us)) {
    }
}

static struct wire_path to_b(bool stream)
{
    struct wire_path path = {.port = PORT, .peer = {sim_wires_proc_ip(b.id), PORT}};
    if (stream) {
        path.stream = wire.dial(a.host, PORT, path.peer);
        pass(S);
    }
    return path;
}

static void say(const struct wire_path *path, const char *text)
{
    wire.send(a.host, path, text, strlen(text));
    pass(S);
}

static void begin(void)
{
    sim_heap_init(&heap);
    net = sim_net_new(&(struct sim_net_config){
        .heap = &heap, .delay_min = {60}, .delay_max = {300}, .changed = changed});
    wires = sim_wires_new(&heap, net, 1);
    wire = sim_wires_effects();

    a = (struct peer){.id = {1}};
    b = (struct peer){.id = {2}};
    a.host = sim_wires_host(wires, sim_wires_proc_ip(a.id), a.id, deliver, &a);
    b.host = sim_wires_host(wires, sim_wires_proc_ip(b.id), b.id, deliver, &b);
    start(&a);
    start(&b);
}

static void end(void)
{
    sim_wires_free(&wires);
    sim_net_free(&net);
    sim_heap_deinit(&heap);
}

TEST(test_sim_wires__a_stream_keeps_its_order_and_is_cut_at_random_points)
{
    begin();
    const struct wire_path path = to_b(true);
    char sent[1001] = "";

    for (size_t i = 0; i < 100; i++) {
        snprintf(sent + 10 * i, 11, "%10zu", i);
        wire.send(a.host, &path, sent + 10 * i, 10);
    }
    wire.close(a.host, path.stream);
    pass(S);

    assert_string_equal(b.bytes, sent);
    assert_true(b.pieces > 110);
    assert_true(a.opened == 1 && b.opened == 1 && a.closed == 0 && b.closed == 1);
    end();
}

TEST(test_sim_wires__a_crash_resets_streams_and_refuses_new_ones)
{
    begin();
    (void)to_b(true);

    sim_wires_end(b.host, SIM_END_CLOSED);
    pass(S);
    assert_int_equal(a.closed, 1);
    (void)to_b(true);

    assert_true(a.opened == 1 && a.closed == 2 && b.closed == 0);
    end();
}

TEST(test_sim_wires__a_loss_of_power_is_silent_until_the_host_is_back)
{
    begin();
    const struct wire_path path = to_b(true);

    sim_wires_end(b.host, SIM_END_SILENT);
    say(&path, "anybody?");
    assert_int_equal(a.closed, 0);
    start(&b);
    pass(10 * S);

    assert_int_equal(a.closed, 1);
    assert_int_equal(b.length, 0);
    end();
}

TEST(test_sim_wires__a_cut_delays_a_stream_and_loses_a_datagram)
{
    begin();
    const struct wire_path stream = to_b(true), datagrams = to_b(false);

    sim_net_cut(net, SIM_WIRE_VISIBLE, a.id, b.id, true);
    say(&stream, "late");
    say(&datagrams, "lost");
    assert_int_equal(b.length, 0);
    sim_net_cut(net, SIM_WIRE_VISIBLE, a.id, b.id, false);
    pass(10 * S);
    assert_string_equal(b.bytes, "late");

    sim_net_refuse(net, SIM_WIRE_VISIBLE, a.id, b.id, true);
    say(&stream, "rejected");
    assert_int_equal(a.closed, 1);
    end();
}

TEST(test_sim_wires__a_hung_host_accepts_and_reads_afterwards)
{
    begin();

    sim_wires_pause(b.host, true);
    const struct wire_path stream = to_b(true), datagrams = to_b(false);
    say(&stream, "one ");
    say(&datagrams, "two");
    assert_true(a.opened == 1 && b.opened == 0 && b.length == 0);
    sim_wires_pause(b.host, false);
    pass(S);

    assert_int_equal(b.opened, 1);
    assert_string_equal(b.bytes, "one two");
    assert_true(endpoint_eq(b.last.peer, (struct endpoint){sim_wires_proc_ip(a.id), PORT}));
    end();
}

TEST(test_sim_wires__a_lossy_path_loses_only_datagrams)
{
    begin();
    const struct wire_path stream = to_b(true), datagrams = to_b(false);
    sim_net_slow(net, SIM_WIRE_VISIBLE, a.id, b.id, &(struct sim_net_slow){.loss_ppm = 300000});

    for (int i = 0; i < 100; i++) {
        say(&stream, "s");
    }
    pass(300 * S);
    assert_int_equal(b.length, 100);
    for (int i = 0; i < 100; i++) {
        say(&datagrams, "d");
    }

    assert_in_range(b.length, 150, 190);
    end();
}

TEST(test_sim_wires__closing_a_port_resets_its_streams_and_their_ids)
{
    begin();
    (void)to_b(true);
    const struct wire_path old = b.last;

    wire.listen(b.host, PORT, true, false);
    wire.listen(b.host, PORT, true, true);
    (void)to_b(true);
    wire.send(b.host, &old, "old", 3);
    pass(S);

    assert_true(a.closed == 1 && b.closed == 0 && a.length == 0);
    assert_int_equal(wire_slot(b.last.stream), wire_slot(old.stream));
    end();
}

TEST(test_sim_wires__the_first_retransmission_after_a_lossy_time_arrives)
{
    begin();
    const struct wire_path stream = to_b(true);

    sim_net_slow(net, SIM_WIRE_VISIBLE, a.id, b.id, &(struct sim_net_slow){.loss_ppm = 1000000});
    say(&stream, "late");
    assert_int_equal(b.length, 0);
    sim_net_slow(net, SIM_WIRE_VISIBLE, a.id, b.id, &(struct sim_net_slow){.loss_ppm = -1000000});
    pass(S);

    assert_string_equal(b.bytes, "late");
    end();
}
