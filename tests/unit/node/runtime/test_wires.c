#include "node/runtime/wires.h"

#include "node/runtime/datagrams.h"
#include "node/runtime/os/ipv4.h"
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#define PORT 5060

/* The wires under test, and what they delivered. */
static struct {
    struct loop loop;
    struct wires *wires;
    struct endpoint at;
    struct wire_path last;
    size_t opened, closed, bytes, arrivals, refused[ERR_COUNT];
    char text[64];
    void (*on_bytes)(void);
} t;

static uint8_t bulk[WIRE_UNSENT_MAX / 2];

static void on_opened(void *, struct instant, const struct wire_path *path)
{
    t.last = *path;
    t.opened++;
}

static void on_bytes(void *, struct instant, const struct wire_path *path, const void *bytes,
                     size_t length)
{
    t.last = *path;
    t.bytes += length;
    t.arrivals++;
    snprintf(t.text, sizeof t.text, "%.*s", (int)length, (const char *)bytes);

    if (t.on_bytes != NULL) {
        t.on_bytes();
    }
}

static void on_closed(void *, struct instant, const struct wire_path *path)
{
    t.last = *path;
    t.closed++;
}

static struct instant now_of(void *)
{
    return loop_now();
}

static void on_refused(void *, enum err why)
{
    t.refused[why]++;
}

/* Each test process has a loopback address of its own. */
static void begin(void)
{
    static const struct wire_entries entries = {on_opened, on_bytes, on_closed};
    memset(&t, 0, sizeof t);
    t.at = (struct endpoint){127u << 24 | 0xC00000u | ((uint32_t)getpid() & 0x3FFFFFu), PORT};
    assert_int_equal(loop_init(&t.loop), ERR_OK);

    const struct wires_config config = {
        .loop = &t.loop, .ip = t.at.ip, .entries = &entries, .now = now_of, .refused = on_refused};
    assert_int_equal(wires_new(&config, &t.wires), ERR_OK);
    assert_int_equal(wires_listen(t.wires, PORT, true, true), ERR_OK);
}

static void end(void)
{
    wires_free(&t.wires);
    loop_deinit(&t.loop);
}

static void turn(void)
{
    uv_run(&t.loop.uv, UV_RUN_NOWAIT);
    wires_turn(t.wires);
}

static void await(const size_t *count, size_t wanted)
{
    while (*count < wanted) {
        (void)poll(&(struct pollfd){.fd = uv_backend_fd(&t.loop.uv), .events = POLLIN}, 1, 10);
        turn();
    }
}

/* A blocking client, once the wires have accepted it. */
static int client(void)
{
    const int fd = ipv4_dial(t.at.ip, t.at);
    assert_int_equal(fcntl(fd, F_SETFL, 0), 0);
    await(&t.opened, t.opened + 1);
    return fd;
}

static void expect(int fd, const char *text)
{
    char got[64] = "";
    assert_int_equal(poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, -1), 1);
    assert_true(recv(fd, got, sizeof got - 1, 0) > 0);
    assert_string_equal(got, text);
}

static void expect_reset(int fd)
{
    char byte;
    assert_int_equal(recv(fd, &byte, 1, 0), -1);
    assert_int_equal(errno, ECONNRESET);
    close(fd);
}

TEST(test_wires__a_stream_carries_bytes_both_ways_and_reports_its_end)
{
    begin();
    const int fd = client();
    const struct wire_path path = t.last;

    assert_int_equal(send(fd, "ping", 4, 0), 4);
    await(&t.bytes, 4);
    wires_send(t.wires, &path, "pong", 4);
    expect(fd, "pong");
    close(fd);
    await(&t.closed, 1);

    assert_string_equal(t.text, "ping");
    assert_int_equal(t.last.stream, path.stream);
    assert_int_equal(path.port, PORT);
    assert_int_equal(path.peer.ip, t.at.ip);
    end();
}

TEST(test_wires__a_datagram_is_answered_at_its_source)
{
    begin();
    const int fd = ipv4_datagrams((struct endpoint){t.at.ip, PORT + 1});

    ipv4_send(fd, t.at, "ping", 4);
    await(&t.bytes, 4);
    wires_send(t.wires, &t.last, "pong", 4);
    wires_end_turn(t.wires);

    expect(fd, "pong");
    assert_int_equal(t.last.stream, 0);
    assert_int_equal(t.last.peer.port, PORT + 1);
    close(fd);
    end();
}

TEST(test_wires__datagrams_leave_in_order_past_a_bad_one_and_before_their_port_closes)
{
    begin();
    const struct wire_path good = {.port = PORT, .peer = {t.at.ip, PORT + 1}};
    const struct wire_path bad = {.port = PORT, .peer = {t.at.ip, 0}};
    const int fd = ipv4_datagrams(good.peer);

    /* The bad ones take the ring round many times, and leave the receiver's buffer alone. */
    const uint32_t n = 200;
    for (uint32_t i = 0; i < n; i++) {
        for (uint32_t k = 0; k < i % (2 * DATAGRAMS_BATCH); k++) {
            wires_send(t.wires, &bad, bulk, i % 7 == 0 ? 30000 : 1);
        }
        wires_send(t.wires, &good, &i, sizeof i);
        if (i % 50 < 10) {
            wires_end_turn(t.wires);
        }
    }
    assert_int_equal(wires_listen(t.wires, PORT, true, false), ERR_OK);

    for (uint32_t i = 0; i < n; i++) {
        uint32_t got = 0;
        struct endpoint from;
        assert_int_equal(poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 10000), 1);
        assert_int_equal(ipv4_receive(fd, &got, sizeof got, &from), sizeof got);
        assert_int_equal(got, i);
    }
    close(fd);
    end();
}

TEST(test_wires__the_id_of_a_closed_stream_does_not_reach_its_successor)
{
    begin();
    close(client());
    await(&t.closed, 1);
    const struct wire_path old = t.last;
    const int fd = client();

    wires_send(t.wires, &old, "old", 3);
    wires_close(t.wires, old.stream);
    wires_send(t.wires, &t.last, "new", 3);

    assert_int_equal(wire_slot(t.last.stream), wire_slot(old.stream));
    expect(fd, "new");
    close(fd);
    end();
}

TEST(test_wires__a_close_waits_for_the_unsent_bytes)
{
    begin();
    const int fd = client();
    for (size_t i = 0; i < sizeof bulk; i++) {
        bulk[i] = (uint8_t)(i % 251);
    }

    wires_send(t.wires, &t.last, bulk, sizeof bulk);
    wires_close(t.wires, t.last.stream);
    assert_true(wires_end_turn(t.wires).us != INSTANT_NEVER.us);

    static uint8_t got[sizeof bulk + 1];
    size_t total = 0;
    for (ssize_t n = -1; n != 0; turn()) {
        n = recv(fd, got + total, sizeof got - total, MSG_DONTWAIT);
        assert_true(n >= 0 || errno == EAGAIN);
        total += n > 0 ? (size_t)n : 0;
    }
    assert_int_equal(total, sizeof bulk);
    assert_memory_equal(got, bulk, sizeof bulk);
    assert_int_equal(t.closed, 0);
    close(fd);
    end();
}

TEST(test_wires__a_peer_that_does_not_read_is_closed_in_the_next_turn)
{
    begin();
    const int fd = client();

    for (int i = 0; i < 64; i++) {
        wires_send(t.wires, &t.last, bulk, sizeof bulk);
    }
    assert_int_equal(t.closed, 0);
    assert_true(instant_reached(loop_now(), wires_end_turn(t.wires)));
    turn();

    assert_int_equal(t.closed, 1);
    assert_int_equal(t.refused[ERR_TOO_BIG], 1);
    close(fd);
    end();
}

static void close_the_port(void)
{
    assert_int_equal(wires_listen(t.wires, PORT, true, false), ERR_OK);
}

TEST(test_wires__closing_a_port_resets_its_streams_and_it_opens_again)
{
    begin();
    const int a = client(), b = client();
    t.on_bytes = close_the_port;

    assert_int_equal(send(a, "a", 1, 0), 1);
    assert_int_equal(send(b, "b", 1, 0), 1);
    await(&t.bytes, 1);

    expect_reset(a);
    expect_reset(b);
    assert_int_equal(t.bytes, 1);
    assert_int_equal(t.closed, 0);
    assert_int_equal(wires_listen(t.wires, PORT, true, true), ERR_OK);
    close(client());
    end();
}

TEST(test_wires__a_port_opens_while_old_connections_linger)
{
    begin();
    const int fd = client();
    wires_close(t.wires, t.last.stream);
    close_the_port();

    assert_int_equal(wires_listen(t.wires, PORT, true, true), ERR_OK);
    close(fd);
    end();
}

TEST(test_wires__a_port_that_is_taken_is_an_error)
{
    begin();
    const int fd = ipv4_datagrams((struct endpoint){t.at.ip, PORT + 1});

    assert_int_equal(wires_listen(t.wires, PORT + 1, true, true), ERR_IN_USE);
    assert_int_equal(wires_listen(t.wires, PORT + 1, false, true), ERR_OK);
    close(fd);
    end();
}

TEST(test_wires__a_dialled_stream_opens_or_is_reported_closed)
{
    begin();
    const struct wire_path path = {.stream = wires_dial(t.wires, PORT, t.at)};
    wires_send(t.wires, &path, "early", 5);
    await(&t.bytes, 5);
    assert_int_equal(t.opened, 2);

    const uint32_t refused = wires_dial(t.wires, PORT, (struct endpoint){t.at.ip, PORT + 1});
    await(&t.closed, 1);

    assert_int_equal(t.last.stream, refused);
    assert_int_equal(t.opened, 2);
    assert_int_equal(wires_dial(t.wires, PORT + 2, t.at), 0);
    end();
}

static int flooder;

static void flood(void)
{
    ipv4_send(flooder, t.at, "x", 1);
    ipv4_send(flooder, t.at, "x", 1);
}

/* Every datagram that is read causes two more, so a turn that read until the end would not end. */
TEST(test_wires__a_flood_ends_no_turn_late_and_starves_no_stream)
{
    begin();
    const int fd = client();
    flooder = ipv4_datagrams((struct endpoint){t.at.ip, PORT + 1});
    t.on_bytes = flood;

    flood();
    await(&t.arrivals, 1000);
    close(fd);
    await(&t.closed, 1);

    const size_t before = t.arrivals;
    turn();
    assert_true(t.arrivals > before);
    close(flooder);
    end();
}

TEST(test_wires__streams_leave_descriptors_for_the_rest_of_the_process)
{
    struct rlimit limit;
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &(struct rlimit){128, limit.rlim_max}), 0);
    begin();

    int fd = -1;
    while (t.refused[ERR_FULL] == 0) {
        const size_t before = t.opened;
        fd = ipv4_dial(t.at.ip, t.at);
        assert_true(fd >= 0);
        while (t.opened == before && t.refused[ERR_FULL] == 0) {
            turn();
        }
    }

    assert_in_range(dup(0), 64, 95); /* the links' doors shut at 96 */
    assert_int_equal(fcntl(fd, F_SETFL, 0), 0);
    expect_reset(fd);
    end();
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
}
