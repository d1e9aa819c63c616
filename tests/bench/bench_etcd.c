/* bench_etcd: the client of tests/bench/versus-etcd. Like `rehome bench` it is written in C, and
 * sends all requests over one connection: gRPC, without encryption.
 *
 *   bench_etcd ADDRESS puts CLIENTS MS   each client puts its own key in a loop
 *   bench_etcd ADDRESS gets CLIENTS MS   each client reads one key in a loop, linearizably
 *   bench_etcd ADDRESS rate PER_S MS     puts at an even rate, each timed from when it was due
 *   bench_etcd ADDRESS gap PID SIGNAL    the time from the signal until a later put succeeds
 *
 * etcd loses what a follower forwards to a dead leader, so `gap` sends another put every 2 ms. */
#include "node/base/percentile.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <nghttp2/nghttp2.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define PORT         2379
#define CLIENTS_MAX  5000
#define RATE_CLIENTS 1000 /* puts at a time, as in `rehome bench` */
#define SECOND_US    INT64_C(1000000)
#define PUTS_MAX     1000000
#define WARM_UP      20
#define AGAIN_US     2000
#define SILENCE_US   10000000
#define BODY_LEN     32
#define GET_LEN      22 /* a get has only the key of a put */

struct put {
    int64_t sent_us;
    bool good, open;
};

static struct put clients[CLIENTS_MAX];
static int64_t took_us[PUTS_MAX], until_us;
static size_t done, waiting;
static nghttp2_session *session;
static int fd;
static bool reading; /* requests are gets of the key of the first client */

static void need(bool good, const char *what)
{
    if (!good) {
        fprintf(stderr, "bench_etcd: %s\n", what);
        exit(1);
    }
}

static int64_t now_us(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

/* Writes a put as large as a registration: a device name as the key, and an 8-byte counter. */
static ssize_t on_body(nghttp2_session *, int32_t, uint8_t *buf, size_t room, uint32_t *flags,
                       nghttp2_data_source *source, void *)
{
    const size_t len = reading ? GET_LEN : BODY_LEN;
    char body[2 * BODY_LEN] = {[4] = (char)(len - 5)};
    need(room >= BODY_LEN, "the window of the connection is full");
    snprintf(body + 5, sizeof body - 5, "\n\017SEP%012d\022\010%08zu",
             reading ? 0 : (int)((struct put *)source->ptr - clients), done);
    memcpy(buf, body, len);
    *flags |= NGHTTP2_DATA_FLAG_EOF;
    return (ssize_t)len;
}

static void put(struct put *p)
{
    static char headers[][2][24] = {{":method", "POST"},
                                    {":scheme", "http"},
                                    {":authority", "etcd"},
                                    {":path", "/etcdserverpb.KV/Put"},
                                    {"content-type", "application/grpc"},
                                    {"te", "trailers"}};
    if (reading) {
        snprintf(headers[3][1], sizeof headers[3][1], "/etcdserverpb.KV/Range");
    }

    nghttp2_nv head[sizeof headers / sizeof headers[0]];
    for (size_t i = 0; i < sizeof head / sizeof head[0]; i++) {
        head[i] = (nghttp2_nv){(uint8_t *)headers[i][0], (uint8_t *)headers[i][1],
                               strlen(headers[i][0]), strlen(headers[i][1]), 0};
    }

    *p = (struct put){.sent_us = now_us(), .open = true};
    waiting++;
    need(nghttp2_submit_request(session, NULL, head, sizeof head / sizeof head[0],
                                &(nghttp2_data_provider){.source.ptr = p, .read_callback = on_body},
                                p) > 0,
         "cannot send");
}

static int on_header(nghttp2_session *s, const nghttp2_frame *frame, const uint8_t *name, size_t,
                     const uint8_t *value, size_t value_len, uint8_t, void *)
{
    struct put *p = nghttp2_session_get_stream_user_data(s, frame->hd.stream_id);
    if (strcmp((const char *)name, "grpc-status") == 0) {
        p->good = value_len == 1 && value[0] == '0';
    }
    return 0;
}

static int on_close(nghttp2_session *s, int32_t stream, uint32_t, void *)
{
    struct put *p = nghttp2_session_get_stream_user_data(s, stream);
    waiting--;
    p->open = false;
    if (p->good) {
        took_us[done++] = now_us() - p->sent_us;
    }
    if (now_us() < until_us && done + waiting < PUTS_MAX) {
        put(p);
    }
    return 0;
}

/* Sends all pending output in one write, and reads the replies. Returns false on a timeout. */
static bool turn(int64_t wait_us)
{
    static uint8_t bytes[1 << 20];
    const uint8_t *part = NULL;
    size_t len = 0;
    for (ssize_t n; (n = nghttp2_session_mem_send(session, &part)) > 0; len += (size_t)n) {
        need(len + (size_t)n <= sizeof bytes, "too much to send");
        memcpy(bytes + len, part, (size_t)n);
    }
    need(len == 0 || write(fd, bytes, len) == (ssize_t)len, "cannot write");

    const struct timespec wait = {wait_us / SECOND_US, wait_us % SECOND_US * 1000};
    if (ppoll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, &wait, NULL) != 1) {
        return false;
    }
    const ssize_t n = read(fd, bytes, sizeof bytes);
    need(n > 0 && nghttp2_session_mem_recv(session, bytes, (size_t)n) == n, "the connection broke");
    return true;
}

static void drain(void)
{
    while (waiting > 0) {
        need(turn(SILENCE_US), "no answer");
    }
    need(done > 0, "every put was refused");
}

static void dial(const char *address)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(PORT)};
    nghttp2_session_callbacks *calls = NULL;
    fd = socket(AF_INET, SOCK_STREAM, 0);
    need(inet_pton(AF_INET, address, &to.sin_addr) == 1 &&
             connect(fd, (struct sockaddr *)&to, sizeof to) == 0 &&
             setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)) == 0,
         "cannot connect");

    need(nghttp2_session_callbacks_new(&calls) == 0, "no memory");
    nghttp2_session_callbacks_set_on_header_callback(calls, on_header);
    nghttp2_session_callbacks_set_on_stream_close_callback(calls, on_close);
    need(nghttp2_session_client_new(&session, calls, NULL) == 0 &&
             nghttp2_submit_settings(session, 0, NULL, 0) == 0 &&
             nghttp2_session_set_local_window_size(session, 0, 0, INT32_MAX) == 0,
         "no memory");
    nghttp2_session_callbacks_del(calls);

    for (int i = 0; i < WARM_UP; i++) {
        put(clients);
        drain();
    }
    done = 0;
}

static void finish(int64_t began_us)
{
    drain();

    const long long per_s = (long long)done * SECOND_US / (now_us() - began_us);
    percentile_sort(took_us, done);
    printf("{\"%s_per_s\": %lld, \"latency_us\": {\"p50\": %lld, \"p99\": %lld}}\n",
           reading ? "reads" : "registrations", per_s, (long long)percentile_of(took_us, done, 50),
           (long long)percentile_of(took_us, done, 99));
}

static void measure_rate(long per_s, long ms)
{
    need(per_s > 0 && per_s * ms / 1000 < PUTS_MAX, "the rate is out of range");
    const int64_t began_us = now_us();
    size_t client = 0;

    for (int64_t sent = 0, now = began_us; now < began_us + ms * 1000; now = now_us()) {
        const int64_t due_us = began_us + sent * SECOND_US / per_s;
        if (waiting == RATE_CLIENTS) {
            need(turn(SILENCE_US), "no answer");
        } else if (due_us > now) {
            turn(due_us - now);
        } else {
            do {
                client = (client + 1) % RATE_CLIENTS;
            } while (clients[client].open);
            put(&clients[client]);
            clients[client].sent_us = due_us;
            sent++;
        }
    }
    finish(began_us);
}

static void measure_puts(long n, long ms)
{
    const int64_t began_us = now_us();
    need(n <= CLIENTS_MAX, "too many clients");
    until_us = began_us + ms * 1000;
    for (long i = 0; i < n; i++) {
        put(&clients[i]);
    }
    finish(began_us);
}

static void measure_gap(long pid, long signal)
{
    const int64_t began_us = now_us();
    need(pid > 1 && kill((pid_t)pid, (int)signal) == 0, "no such process");
    for (int64_t sent = 0; done == 0; turn(1000)) {
        need(sent < CLIENTS_MAX, "no new leader");
        if (now_us() >= began_us + sent * AGAIN_US) {
            put(&clients[sent++]);
        }
    }
    printf("{\"commit_gap_ms\": {\"p50\": %lld}}\n", (long long)(now_us() - began_us + 500) / 1000);
}

int main(int argc, char **argv)
{
    need(argc == 5,
         "usage: bench_etcd ADDRESS puts|gets CLIENTS MS | rate PER_S MS | gap PID SIGNAL");
    dial(argv[1]);

    const long first = strtol(argv[3], NULL, 10);
    const long second = strtol(argv[4], NULL, 10);
    reading = strcmp(argv[2], "gets") == 0;
    if (reading || strcmp(argv[2], "puts") == 0) {
        measure_puts(first, second);
    } else if (strcmp(argv[2], "rate") == 0) {
        measure_rate(first, second);
    } else {
        measure_gap(first, second);
    }
    return 0;
}
