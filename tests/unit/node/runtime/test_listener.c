#include "node/runtime/zmq/listener.h"

#include "node/runtime/os/log.h"
#include "node/runtime/zmq/link.h"
#include "node/runtime/zmq/zap.h"
#include "node/runtime/zmq/zcontext.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <arpa/inet.h>
#include <linux/capability.h>
#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#define PORT  2000
#define FILES 400 /* the descriptor limit in the test of exhaustion */
#define CROWD 360

/* sub1 listens, and the fleet dials it. */
static struct topology topology;
static struct loop loop;
static struct curve_keys server_keys, client_keys;
static struct zap *zap;
static char dir[64], block[32], address[48];
static struct link_socket *server, *client;
static unsigned left, refused, ups, losses, frames, slack_ms;

static void on_frame(void *, const char *, const char *, const uint8_t *, size_t)
{
    frames++;
}

static void on_status(void *, enum dialler_status status)
{
    ups += status == DIALLER_UP;
    losses += status == DIALLER_LOST;
}

static void on_left(void *)
{
    left++;
}

static void on_refused(void *)
{
    refused++;
}

static void listen_here(void)
{
    struct link_shared shared = {.loop = &loop, .curve_keys = &server_keys, .slack_ms = slack_ms};
    struct link_events events = {NULL, on_frame, NULL, on_left, on_refused};
    assert_int_equal(link_listen(&shared, address, PORT, 65536, &events, &server), ERR_OK);
}

static void dial(void)
{
    struct link_shared shared = {.loop = &loop, .curve_keys = &client_keys};
    struct link_events events = {NULL, on_frame, on_status, NULL, NULL};
    assert_int_equal(
        link_dial(&shared, "", address, PORT, 65536, "sub1", "fleet/station", &events, &client),
        ERR_OK);
}

static int set_up(void **)
{
    log_setup("test", LOG_ERROR);

    small_topology(&topology);
    small_folder(dir, sizeof dir);
    small_block(block, sizeof block);
    snprintf(address, sizeof address, "%s.12", block);
    left = refused = ups = losses = frames = slack_ms = 0;

    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &server_keys), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "fleet", &topology, &client_keys), ERR_OK);

    assert_int_equal(loop_init(&loop), ERR_OK);
    zcontext_acquire();
    assert_int_equal(zap_new(&loop, &server_keys, &zap), ERR_OK);
    return 0;
}

static int tear_down(void **)
{
    link_close(&client);
    link_close(&server);
    zap_free(&zap);
    loop_deinit(&loop);
    zcontext_release();
    small_remove(dir);
    return 0;
}

static void wait_for(const unsigned *what, unsigned n, int64_t ms)
{
    struct instant end = instant_add(loop_now(), duration_ms(ms));
    while (*what < n && !instant_reached(loop_now(), end)) {
        uv_run(&loop.uv, UV_RUN_NOWAIT);
        usleep(500);
    }
}

/* Open a raw connection and send `bytes`. Returns -1 if the connect times out. */
static int raw_connect(const void *bytes, size_t len)
{
    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(PORT)};
    assert_int_equal(inet_pton(AF_INET, address, &a.sin_addr), 1);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    struct timeval patience = {.tv_usec = 200000};
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience), 0);

    if (connect(fd, (const struct sockaddr *)&a, sizeof a) != 0) {
        close(fd);
        return -1;
    }
    assert_int_equal(send(fd, bytes, len, MSG_NOSIGNAL), len);
    return fd;
}

TEST_WITH(test_listener__slack_extends_the_handshake_timeout, set_up, tear_down)
{
    slack_ms = 500;
    listen_here();

    const struct instant before = loop_now();
    const int fd = raw_connect("", 0);
    wait_for(&refused, 1, 10000);

    assert_int_equal(refused, 1);
    assert_true(
        instant_reached(loop_now(), instant_add(before, duration_ms(LISTENER_HANDSHAKE_MS + 400))));
    close(fd);
}

TEST_WITH(test_listener__every_connection_without_a_key_counts_as_refused, set_up, tear_down)
{
    static const char http[] = "GET / HTTP/1.1\r\nHost: a-host-with-a-rather-long-name\r\n\r\n";
    static const uint8_t half[] = {0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f};
    static const uint8_t plain[64 + 2] = {0xff, [9] = 0x7f, 3, 0, 'P', 'L', 'A', 'I', 'N'};
    static const uint8_t curve[64 + 10] = {0xff, [9] = 0x7f, 3,   0,        'C',         'U',
                                           'R',  'V',        'E', [64] = 6, [65] = 0xff, 0xff};

    listen_here();
    close(raw_connect("", 0));
    wait_for(&refused, 1, 2000);
    assert_int_equal(refused, 1);

    int fds[] = {raw_connect(http, sizeof http), raw_connect(half, sizeof half),
                 raw_connect(plain, sizeof plain), raw_connect(curve, sizeof curve)};
    wait_for(&refused, 5, LISTENER_HANDSHAKE_MS + 2000); /* silent ones time out */
    assert_int_equal(refused, 5);
    assert_int_equal(left, 0);
    assert_int_equal(frames, 0);

    for (unsigned i = 0; i < sizeof fds / sizeof fds[0]; i++) {
        close(fds[i]);
    }
}

TEST_WITH(test_listener__an_authenticated_peer_that_leaves_does_not_count_as_refused, set_up,
          tear_down)
{
    listen_here();
    dial();
    wait_for(&ups, 1, 2000);
    assert_int_equal(ups, 1);

    close(raw_connect("x", 1));
    wait_for(&refused, 1, 2000);

    link_close(&client);
    wait_for(&left, 1, 2000);
    assert_int_equal(left, 1);
    assert_int_equal(refused, 1);
}

/* ZeroMQ's I/O thread must not block on the monitor's pipe while it holds a lock. */
TEST_WITH(test_listener__close_does_not_deadlock_after_a_flood_of_unread_events, set_up, tear_down)
{
    unsigned flood = 0;
    listen_here();

    for (unsigned i = 0; i < 6000; i++) {
        int fd = raw_connect("", 0);
        if (fd >= 0) { /* otherwise the kernel's backlog was full */
            close(fd);
            flood++;
        }
    }
    assert_true(flood > 3000);

    link_close(&server); /* this hangs if the monitor's pipe is full */
    assert_null(server);
}

static void flood_until_paused_and_reconnect(void)
{
    int crowd[CROWD];
    unsigned accepted = 0;
    struct rlimit limit;

    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    limit.rlim_cur = FILES;
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    listen_here();
    limit.rlim_cur = FILES + 2 * CROWD; /* the clients' descriptors are in this process, too */
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);

    dial();
    wait_for(&ups, 1, 2000);

    bool was_paused = false;
    for (unsigned i = 0; i < CROWD && !was_paused; i++) {
        crowd[accepted] = raw_connect("\xff", 1);
        was_paused = crowd[accepted] < 0;
        accepted += !was_paused;
        wait_for(&frames, 1, 2);
    }
    assert_true(was_paused);
    assert_true(accepted < CROWD);

    for (unsigned i = 0; i < accepted; i++) {
        close(crowd[i]);
    }
    wait_for(&refused, accepted, 2000);
    assert_int_equal(refused, accepted);
    assert_int_equal(losses, 0); /* the established connection was not affected */

    link_close(&client);
    dial();
    wait_for(&ups, 2, LISTENER_PAUSE_MS + 3000);
    assert_int_equal(ups, 2);
}

TEST_WITH(test_listener__accepting_pauses_near_the_descriptor_limit_and_resumes, set_up, tear_down)
{
    flood_until_paused_and_reconnect();
}

/* Newer kernels let only a process with CAP_NET_ADMIN attach a filter to a TCP socket. */
TEST_WITH(test_listener__accepting_pauses_without_privileges_too, set_up, tear_down)
{
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {0};
    assert_int_equal(syscall(SYS_capget, &header, sets), 0);
    sets[0].effective &= ~(1u << CAP_NET_ADMIN);
    assert_int_equal(syscall(SYS_capset, &header, sets), 0);

    flood_until_paused_and_reconnect();
}
