#include "node/runtime/os/listen.h"
#include "node/runtime/zmq/link.h"

#include "node/base/minmax.h"
#include "node/runtime/os/log.h"
#include "node/runtime/zmq/zap.h"
#include "node/runtime/zmq/zcontext.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <zmq.h>

#define PORT      2000
#define BYTES_MAX 65536

/* The callbacks that one end of the link has received. */
struct seen {
    unsigned frames, ups, losses, refusals, unanswered, wrong_peers, left, turned_away;
    size_t len;
    char user[NAME_LEN];
    char routing[LINK_ROUTING_LEN];
    char bytes[64];
};

static struct topology topology;
static struct loop loop;
static struct curve_keys server_keys, client_keys;
static struct zap *zap;
static char dir[64], block[32], address[48];
static struct seen at_server, at_client;
static struct link_socket *server, *client; /* closed after every test, failed ones too */

static void on_frame(void *context, const char *user, const char *routing, const uint8_t *bytes,
                     size_t len)
{
    struct seen *s = context;
    s->frames++;
    s->len = len;
    snprintf(s->user, sizeof s->user, "%s", user != NULL ? user : "");
    snprintf(s->routing, sizeof s->routing, "%s", routing);
    snprintf(s->bytes, sizeof s->bytes, "%.*s", (int)min(len, (size_t)60), (const char *)bytes);
}

static void on_status(void *context, enum dialler_status status)
{
    struct seen *s = context;
    unsigned *const counts[] = {[DIALLER_UP] = &s->ups,
                                [DIALLER_LOST] = &s->losses,
                                [DIALLER_REFUSED] = &s->refusals,
                                [DIALLER_UNANSWERED] = &s->unanswered,
                                [DIALLER_WRONG_PEER] = &s->wrong_peers};
    ++*counts[status];
}

static void on_left(void *context)
{
    ((struct seen *)context)->left++;
}

static void on_refused(void *context)
{
    ((struct seen *)context)->turned_away++;
}

static struct link_events events_of(struct seen *seen)
{
    return (struct link_events){seen, on_frame, on_status, on_left, on_refused};
}

static struct link_shared shared_of(const struct curve_keys *keys)
{
    return (struct link_shared){.loop = &loop, .curve_keys = keys};
}

static int set_up(void **)
{
    log_setup("test", LOG_ERROR);

    small_topology(&topology);
    small_folder(dir, sizeof dir);
    small_block(block, sizeof block);
    snprintf(address, sizeof address, "%s.12", block);
    memset(&at_server, 0, sizeof at_server);
    memset(&at_client, 0, sizeof at_client);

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

/* Run the loop until `what` is at least `n`, or for `ms`. */
static void wait_for(const unsigned *what, unsigned n, int64_t ms)
{
    struct instant end = instant_add(loop_now(), duration_ms(ms));
    while (*what < n && !instant_reached(loop_now(), end)) {
        uv_run(&loop.uv, UV_RUN_NOWAIT);
        usleep(500);
    }
}

static struct link_socket *listener(void)
{
    struct link_shared shared = shared_of(&server_keys);
    struct link_events events = events_of(&at_server);
    struct link_socket *s = NULL;
    assert_int_equal(link_listen(&shared, address, PORT, BYTES_MAX, &events, &s), ERR_OK);
    return s;
}

static struct link_socket *dialler(const struct curve_keys *keys, const char *routing)
{
    struct link_shared shared = shared_of(keys);
    struct link_events events = events_of(&at_client);
    struct link_socket *s = NULL;
    char from[48];
    snprintf(from, sizeof from, "%s.17", block);
    assert_int_equal(
        link_dial(&shared, from, address, PORT, BYTES_MAX, "sub1", routing, &events, &s), ERR_OK);
    return s;
}

static enum err send_text(struct link_socket *s, const char *routing, const char *text, size_t len)
{
    struct link_out out;
    link_out_begin(&out, len);
    memset(out.bytes, 'x', len);
    memcpy(out.bytes, text, min(strlen(text), len));
    return link_send(s, routing, &out);
}

TEST_WITH(test_link__frames_go_both_ways_and_carry_the_keys_owner, set_up, tear_down)
{
    server = listener();
    client = dialler(&client_keys, "fleet/station");
    wait_for(&at_client.ups, 1, 2000);
    assert_int_equal(at_client.ups, 1);

    assert_int_equal(send_text(client, "", "hello", 5), ERR_OK);
    wait_for(&at_server.frames, 1, 2000);
    assert_string_equal(at_server.bytes, "hello");
    assert_string_equal(at_server.user, "fleet");
    assert_string_equal(at_server.routing, "fleet/station");

    assert_int_equal(send_text(server, "fleet/station", "there", 5), ERR_OK);
    wait_for(&at_client.frames, 1, 2000);
    assert_string_equal(at_client.bytes, "there");

    assert_int_equal(send_text(server, "nobody/station", "there", 5), ERR_UNKNOWN);
}

TEST_WITH(test_link__a_connector_that_began_without_a_descriptor_tries_again, set_up, tear_down)
{
    struct link_shared shared = shared_of(&client_keys);
    struct link_events events = events_of(&at_client);
    struct rlimit limit;
    server = listener();
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);

    /* libzmq's threads cannot poll under a limit of 0. */
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &(struct rlimit){3, limit.rlim_max}), 0);
    const enum err err =
        link_dial(&shared, "", address, PORT, BYTES_MAX, "sub1", "fleet/station", &events, &client);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(err, ERR_OK);

    wait_for(&at_client.ups, 1, 10000);
    assert_int_equal(at_client.ups, 1);
}

TEST_WITH(test_link__a_connector_can_be_reopened_right_after_a_close, set_up, tear_down)
{
    for (int i = 0; i < 100; i++) {
        struct link_socket *s = dialler(&client_keys, "fleet/station");
        link_close(&s);
    }
}

TEST_WITH(test_link__a_client_with_an_unknown_key_is_refused, set_up, tear_down)
{
    server = listener();
    struct curve_keys unknown = client_keys;
    assert_int_equal(zmq_curve_keypair(unknown.own_public, unknown.own_secret), 0);
    client = dialler(&unknown, "fleet/station");

    wait_for(&at_client.ups, 1, 500);
    assert_int_equal(at_client.ups, 0);
    assert_int_equal(at_server.frames, 0);
    assert_true(zap_refused(zap) > 0);
}

TEST_WITH(test_link__a_server_with_the_wrong_key_is_refused, set_up, tear_down)
{
    struct curve_keys wrong = server_keys;
    assert_int_equal(zmq_curve_keypair(wrong.own_public, wrong.own_secret), 0);
    struct link_shared shared = shared_of(&wrong);
    struct link_events events = events_of(&at_server);
    assert_int_equal(link_listen(&shared, address, PORT, BYTES_MAX, &events, &server), ERR_OK);
    client = dialler(&client_keys, "fleet/station");

    wait_for(&at_client.ups, 1, 500);
    assert_int_equal(at_client.ups, 0);
    assert_int_equal(at_server.frames, 0);
}

TEST_WITH(test_link__an_unencrypted_client_is_refused, set_up, tear_down)
{
    server = listener();

    void *plain = zcontext_socket(ZMQ_DEALER);
    char endpoint[64];
    snprintf(endpoint, sizeof endpoint, "tcp://%s:%d", address, PORT);
    assert_int_equal(zmq_connect(plain, endpoint), 0);

    /* Do not block: if the client was refused already, it has no connection and would wait
     * forever. */
    int sent = zmq_send(plain, "hi", 2, ZMQ_DONTWAIT);
    assert_true(sent == 2 || zmq_errno() == EAGAIN);

    wait_for(&at_server.frames, 1, 300);
    assert_int_equal(at_server.frames, 0);
    zcontext_close(&plain);
}

TEST_WITH(test_link__an_oversized_frame_is_dropped_with_its_connection, set_up, tear_down)
{
    server = listener();
    client = dialler(&client_keys, "fleet/station");
    wait_for(&at_client.ups, 1, 2000);

    assert_int_equal(send_text(client, "", "big", BYTES_MAX + 100), ERR_OK);
    wait_for(&at_server.frames, 1, 300);
    assert_int_equal(at_server.frames, 0);
    assert_int_equal(at_client.losses, 1);

    wait_for(&at_client.ups, 2, 2000);
    assert_int_equal(send_text(client, "", "small", BYTES_MAX), ERR_OK);
    wait_for(&at_server.frames, 1, 2000);
    assert_int_equal(at_server.len, BYTES_MAX);
}

TEST_WITH(test_link__a_listeners_close_and_restart_are_reported, set_up, tear_down)
{
    server = listener();
    client = dialler(&client_keys, "fleet/station");
    wait_for(&at_client.ups, 1, 2000);

    link_close(&server);
    struct instant begin = loop_now();
    wait_for(&at_client.refusals, 1, 2000);
    struct duration took = instant_since(loop_now(), begin);

    assert_int_equal(at_client.losses, 1);
    assert_true(at_client.refusals >= 1);
    print_message("refused after %d us\n", (int)took.us);
    assert_true(took.us < 300000);

    server = listener();
    wait_for(&at_client.ups, 2, 2000);
    assert_int_equal(at_client.ups, 2);

    link_close(&client);
    wait_for(&at_server.left, 1, 2000);
    assert_int_equal(at_server.left, 1);
}

/* A plain TCP socket, not ZeroMQ's, that listens at sub1's address. */
static int other_program(void)
{
    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(PORT)};
    int yes = 1;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(inet_pton(AF_INET, address, &a.sin_addr), 1);
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes), 0);
    assert_int_equal(bind(fd, (const struct sockaddr *)&a, sizeof a), 0);
    assert_int_equal(listen(fd, 8), 0);
    return fd;
}

TEST_WITH(test_link__dialling_continues_after_another_program_had_the_port, set_up, tear_down)
{
    static const char page[] = "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n"
                               "<html>some text that is longer than a greeting of ZeroMQ</html>";
    int web = other_program();
    client = dialler(&client_keys, "fleet/station");

    for (unsigned i = 0; i < 4000 && at_client.wrong_peers < 3; i++) {
        int caller = accept(web, NULL, NULL);
        if (caller >= 0) {
            assert_int_equal(write(caller, page, sizeof page), sizeof page);
        }
        wait_for(&at_client.wrong_peers, 3, 1);
        if (caller >= 0) {
            close(caller);
        }
    }
    close(web);

    assert_int_equal(at_client.wrong_peers, 3);
    assert_int_equal(at_client.losses, 0);

    server = listener();
    wait_for(&at_client.ups, 1, 4000);
    assert_int_equal(at_client.ups, 1);
}

/* The port drops all packets, like a paused listener or a cut network. */
TEST_WITH(test_link__a_silent_port_is_reported_as_unanswered_not_refused, set_up, tear_down)
{
    int silent = other_program();
    assert_int_equal(listen_pause(silent), 0);

    client = dialler(&client_keys, "fleet/station");
    wait_for(&at_client.unanswered, 2, 4000);
    assert_int_equal(at_client.unanswered, 2);
    assert_int_equal(at_client.refusals, 0);

    close(silent);
    wait_for(&at_client.refusals, 1, 4000);
    assert_int_equal(at_client.refusals, 1);
}

/* The connection is already closed when the connector starts to read. */
TEST_WITH(test_link__frames_sent_just_before_a_close_are_delivered, set_up, tear_down)
{
    enum { FRAMES_N = 3 * LINK_FRAMES_TURN };
    server = listener();
    client = dialler(&client_keys, "fleet/station");
    wait_for(&at_client.ups, 1, 4000);
    assert_int_equal(send_text(client, "", "hello", 5), ERR_OK);
    wait_for(&at_server.frames, 1, 4000);

    for (unsigned i = 0; i < FRAMES_N; i++) {
        assert_int_equal(send_text(server, "fleet/station", "bye", 3), ERR_OK);
    }
    link_linger(server);
    link_close(&server);

    usleep(200000); /* let all frames and the close arrive before the first read */
    wait_for(&at_client.losses, 1, 4000);
    assert_int_equal(at_client.losses, 1);
    assert_int_equal(at_client.frames, FRAMES_N);
}

static void on_alarm(int)
{
}

/* Raise a signal every `us` microseconds, so that some interrupt a message between its parts. */
static void alarm_every(int us)
{
    const struct itimerval every = {.it_interval.tv_usec = us, .it_value.tv_usec = us};
    const struct sigaction action = {.sa_handler = on_alarm};
    assert_int_equal(sigaction(SIGALRM, &action, NULL), 0);
    assert_int_equal(setitimer(ITIMER_REAL, &every, NULL), 0);
}

TEST_WITH(test_link__signals_do_not_lose_or_misroute_frames, set_up, tear_down)
{
    enum { ROUNDS = 100, FRAMES = 200 };
    server = listener();
    client = dialler(&client_keys, "fleet/station");
    wait_for(&at_client.ups, 1, 4000);
    assert_int_equal(send_text(client, "", "hello", 5), ERR_OK);
    wait_for(&at_server.frames, 1, 4000);

    alarm_every(20);
    for (unsigned i = 0; i < ROUNDS; i++) {
        for (unsigned k = 0; k < FRAMES; k++) {
            assert_int_equal(send_text(server, "fleet/station", "there", 5), ERR_OK);
        }
        wait_for(&at_client.frames, (i + 1) * FRAMES, 4000);
    }
    alarm_every(0);

    assert_int_equal(at_client.frames, ROUNDS * FRAMES);
    assert_int_equal(at_client.len, 5);
}

TEST_WITH(test_link__listening_on_a_taken_address_fails, set_up, tear_down)
{
    server = listener();
    struct link_shared shared = shared_of(&server_keys);
    struct link_events events = events_of(&at_server);
    struct link_socket *second = NULL;
    assert_int_equal(link_listen(&shared, address, PORT, BYTES_MAX, &events, &second), ERR_IN_USE);
}

TEST_WITH(test_link__secret_keys_are_private, set_up, tear_down)
{
    char path[128];
    struct stat st;
    snprintf(path, sizeof path, "%s/sub1.cert_secret", dir);
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(st.st_mode & 0777, 0600);

    struct curve_keys keys;
    assert_int_equal(chmod(path, 0640), 0);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_PERMISSION);

    snprintf(path, sizeof path, "%s/sub1.cert", dir);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(curve_keys_load(dir, "fleet", &topology, &keys), ERR_IO);
}

TEST_WITH(test_link__a_port_can_be_opened_again_right_after_its_close, set_up, tear_down)
{
    for (unsigned i = 0; i < 200; i++) {
        server = listener();
        assert_non_null(server);
        link_close(&server);
    }
}
