/* Three real members, and unauthenticated clients that connect to libraft's port. */
#include "node/runtime/raft/raft_tcp.h"
#include "tests/unit/support/raft_cluster.h"
#include "tests/unit/support/raft_keys.h"
#include "tests/unit/unit.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#define PHONES 10
#define VICTIM 1

static uint32_t wanted;

static bool refused(const struct cluster_node *node, enum err why)
{
    return node->refused[why] >= wanted;
}

static bool refused_invalid(struct cluster *c)
{
    return refused(&c->nodes[VICTIM], ERR_INVALID);
}

static bool refused_truncated(struct cluster *c)
{
    return refused(&c->nodes[VICTIM], ERR_TRUNCATED);
}

static bool refused_timeout(struct cluster *c)
{
    return refused(&c->nodes[VICTIM], ERR_TIMEOUT);
}

static bool refused_full(struct cluster *c)
{
    return refused(&c->nodes[VICTIM], ERR_FULL);
}

static bool refused_permission(struct cluster *c)
{
    return refused(&c->nodes[VICTIM], ERR_PERMISSION);
}

static struct sockaddr_in address_of(uint32_t node)
{
    char text[RAFT_ADDRESS_LEN];
    struct sockaddr_in a = {.sin_family = AF_INET};
    cluster_address(node, text);
    char *colon = strchr(text, ':');
    *colon = '\0';
    a.sin_port = htons((uint16_t)strtoul(colon + 1, NULL, 10));
    assert_int_equal(inet_pton(AF_INET, text, &a.sin_addr), 1);
    return a;
}

/* Open a raw connection to the victim and send `bytes`. The kernel accepts it even while the node's
 * loop is not running. */
static int raw_connect(const void *bytes, size_t len)
{
    struct sockaddr_in a = address_of(VICTIM);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(connect(fd, (const struct sockaddr *)&a, sizeof a), 0);
    assert_int_equal(send(fd, bytes, len, MSG_NOSIGNAL), len);
    return fd;
}

static bool was_closed(int fd)
{
    char byte;
    ssize_t n = recv(fd, &byte, 1, MSG_DONTWAIT);
    return n == 0 || (n < 0 && errno == ECONNRESET);
}

static int client_fd; /* the test's end of a connection to the victim */

static bool has_answered(struct cluster *)
{
    int n = 0;
    return ioctl(client_fd, FIONREAD, &n) == 0 && n >= RAFT_GREETING_ANSWER_LEN;
}

static bool has_lost(struct cluster *c)
{
    return c->nodes[VICTIM].lost >= wanted;
}

static bool has_closed(struct cluster *)
{
    return was_closed(client_fd);
}

/* Complete the handshake with the victim, as the node with this id. */
static void greet_as(struct cluster *c, uint16_t id)
{
    struct raft_greeting_peers book = {0};
    struct raft_greeting g;
    uint8_t hello[RAFT_GREETING_HELLO_LEN];
    uint8_t answer[RAFT_GREETING_ANSWER_LEN];
    uint8_t proof[RAFT_GREETING_PROOF_LEN];

    raft_keys_know(&book, id, VICTIM + 1, "127.0.0.1:1");
    raft_greeting_hello(&g, &book, &book.peers[0], hello);
    client_fd = raw_connect(hello, sizeof hello);
    assert_true(cluster_until(c, has_answered, 2000));

    assert_int_equal(recv(client_fd, answer, sizeof answer, MSG_DONTWAIT), sizeof answer);
    assert_int_equal(raft_greeting_prove(&g, answer, proof), ERR_OK);
    assert_int_equal(send(client_fd, proof, sizeof proof, MSG_NOSIGNAL), sizeof proof);
}

static struct cluster *running(void)
{
    struct cluster *c = cluster_new(3, PHONES);
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, 10000));
    return c;
}

/* Check that the cluster still has a leader, and that all three registries agree. */
static void assert_still_works(struct cluster *c, uint64_t counter)
{
    cluster_register(c, VICTIM, 1, counter, counter);
    assert_true(cluster_until(c, cluster_has_leader, 5000));
    assert_true(cluster_until(c, cluster_agrees, 5000));
    for (uint32_t i = 0; i < c->n; i++) {
        assert_true(c->nodes[i].running);
        assert_string_equal(c->nodes[i].failure, "");
    }
}

TEST(test_raft_tcp__a_plain_libraft_handshake_is_refused)
{
    /* libraft's own handshake as node 3, followed by an AppendEntries that claims 2^32 entries. */
    static const uint64_t attack[] = {1, 3, 16, 0x3a302e302e373231, 0x31, 1, 40, 99,
                                      0, 0, 0,  0xffffffff};
    struct cluster *c = running();

    int fd = raw_connect(attack, sizeof attack);
    wanted = 1;
    assert_true(cluster_until(c, refused_invalid, 2000));
    assert_true(was_closed(fd));
    close(fd);

    assert_still_works(c, 1);
    cluster_free(c);
}

TEST(test_raft_tcp__garbage_of_every_length_is_refused)
{
    uint8_t bytes[3 * RAFT_GREETING_LEN_MAX];
    struct cluster *c = running();
    unsigned seed = 7;
    unsigned n = 0;

    for (size_t len = RAFT_GREETING_HELLO_LEN; len <= sizeof bytes; len += 7) {
        for (size_t i = 0; i < len; i++) {
            bytes[i] = (uint8_t)rand_r(&seed);
        }
        close(raw_connect(bytes, len));
        n++;
    }
    wanted = n;
    assert_true(cluster_until(c, refused_invalid, 5000));

    for (size_t len = 0; len < RAFT_GREETING_HELLO_LEN; len += 5) {
        close(raw_connect(bytes, len));
    }
    wanted = 1;
    assert_true(cluster_until(c, refused_truncated, 5000));

    assert_still_works(c, 1);
    cluster_free(c);
}

TEST(test_raft_tcp__an_unfinished_handshake_times_out)
{
    struct cluster *c = running();

    int fd = raw_connect("RHRAFT01", 8);
    wanted = 1;
    assert_true(cluster_until(c, refused_timeout, RAFT_TCP_GREETING_MS + 1000));
    assert_true(was_closed(fd));
    close(fd);
    cluster_free(c);
}

TEST(test_raft_tcp__a_node_id_with_the_wrong_key_is_refused)
{
    struct cluster *c = running();
    struct raft_greeting_peers book = {0};
    struct raft_greeting g;
    uint8_t hello[RAFT_GREETING_HELLO_LEN];
    uint8_t proof[RAFT_GREETING_PROOF_LEN] = {0};

    raft_keys_know(&book, 7, VICTIM + 1, "127.0.0.1:1");
    book.self.v = 1;
    raft_greeting_hello(&g, &book, &book.peers[0], hello);

    int fd = raw_connect(hello, sizeof hello);
    assert_int_equal(send(fd, proof, sizeof proof, MSG_NOSIGNAL), sizeof proof);
    wanted = 1;
    assert_true(cluster_until(c, refused_permission, 2000));
    close(fd);

    assert_still_works(c, 1);
    cluster_free(c);
}

TEST(test_raft_tcp__a_closed_connection_is_reported_as_peer_lost)
{
    struct cluster *c = running();
    greet_as(c, 3);
    cluster_until(c, NULL, 50);

    wanted = c->nodes[VICTIM].lost + 1;
    close(client_fd);
    assert_true(cluster_until(c, has_lost, 2000));

    assert_still_works(c, 1);
    cluster_free(c);
}

/* libraft closes a connection after a malformed message. The sender must see that close, or it
 * keeps sending into a dead connection. */
TEST(test_raft_tcp__a_close_by_libraft_reaches_the_peer)
{
    static const uint64_t without_header[] = {1, 0};
    struct cluster *c = running();
    greet_as(c, 3);
    assert_false(cluster_until(c, has_closed, 50));

    assert_int_equal(send(client_fd, without_header, sizeof without_header, MSG_NOSIGNAL),
                     sizeof without_header);
    assert_true(cluster_until(c, has_closed, 2000));
    close(client_fd);

    assert_still_works(c, 1);
    cluster_free(c);
}

TEST(test_raft_tcp__a_flood_of_unauthenticated_connections_does_not_lock_out_a_node)
{
    static int fds[RAFT_TCP_UNAUTHENTICATED_MAX + 50];
    struct cluster *c = running();

    for (unsigned i = 0; i < sizeof fds / sizeof fds[0]; i++) {
        fds[i] = raw_connect("R", 1);
        /* Run the loop each time: the kernel's backlog is shorter than the flood, and newer
         * versions of libuv accept only one connection in a turn. */
        (void)uv_run(&c->loop, UV_RUN_NOWAIT);
    }

    wanted = 50;
    assert_true(cluster_until(c, refused_full, 2000));
    assert_true(was_closed(fds[0]));

    cluster_kill(c, 2);
    cluster_start(c, 2);
    assert_still_works(c, 1);

    for (unsigned i = 0; i < sizeof fds / sizeof fds[0]; i++) {
        close(fds[i]);
    }
    cluster_free(c);
}

static uint32_t refusals(const struct cluster *c)
{
    return c->nodes[0].refused[ERR_PERMISSION] + c->nodes[1].refused[ERR_PERMISSION];
}

TEST(test_raft_tcp__an_impostor_at_a_nodes_address_is_refused)
{
    static const uint8_t forged_answer[RAFT_GREETING_ANSWER_LEN] = "RHRAFT01";
    struct cluster *c = running();
    cluster_kill(c, 2);
    /* Finish the election before the impostor listens: during a slow one, the dialler's handshake
     * would time out. */
    assert_true(cluster_until(c, cluster_has_leader, 5000));

    struct sockaddr_in a = address_of(2);
    int on = 1;
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on), 0);
    assert_int_equal(bind(listener, (const struct sockaddr *)&a, sizeof a), 0);
    assert_int_equal(listen(listener, 8), 0);
    struct timeval patience = {.tv_usec = 1000};
    assert_int_equal(setsockopt(listener, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience), 0);

    int fd = -1;
    for (unsigned i = 0; i < 500 && refusals(c) == 0; i++) {
        cluster_until(c, NULL, 10);
        if (fd >= 0) {
            continue;
        }

        fd = accept(listener, NULL, NULL);
        if (fd >= 0) {
            assert_int_equal(send(fd, forged_answer, sizeof forged_answer, MSG_NOSIGNAL),
                             sizeof forged_answer);
        }
    }

    assert_true(fd >= 0);
    assert_int_equal(refusals(c), 1);
    uint8_t got[256];
    ssize_t n = recv(fd, got, sizeof got, MSG_DONTWAIT);
    assert_int_equal(n, RAFT_GREETING_HELLO_LEN); /* only our HELLO, no Raft message */

    close(fd);
    close(listener);
    cluster_free(c);
}

/* Whether `fd` is a connection that a node has opened to another node. */
static bool is_dialled(int fd)
{
    struct sockaddr_in peer = {0};
    socklen_t len = sizeof peer;
    return getpeername(fd, (struct sockaddr *)&peer, &len) == 0 && peer.sin_family == AF_INET &&
           peer.sin_port == address_of(VICTIM).sin_port;
}

/* Without TCP_USER_TIMEOUT, data sent during a network cut waits for TCP's doubling retransmission
 * timer: after a cut of six seconds, for six more. */
TEST(test_raft_tcp__outgoing_connections_have_a_tcp_user_timeout)
{
    uint32_t dialled = 0;
    struct cluster *c = cluster_new(3, PHONES);
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, 10000));

    for (int fd = 3; fd < 1024; fd++) {
        if (!is_dialled(fd)) {
            continue;
        }

        dialled++;
        unsigned ms = 0;
        socklen_t len = sizeof ms;
        assert_int_equal(getsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &ms, &len), 0);
        assert_int_equal(ms, RAFT_TCP_UNANSWERED_MS);
    }

    assert_true(dialled >= 4); /* opened by the leader and by candidates */
    cluster_free(c);
}

static int vote_status; /* -1 until the send has ended */

static void on_vote_sent(struct raft_io_send *, int status)
{
    vote_status = status;
}

static bool has_sent_vote(struct cluster *)
{
    return vote_status != -1;
}

/* After a peer's restart, a vote may be the first write that fails on the old connection. */
TEST(test_raft_tcp__a_vote_that_meets_a_dead_connection_is_sent_on_a_new_one)
{
    static const enum raft_message_type types[] = {RAFT_REQUEST_VOTE, RAFT_REQUEST_VOTE_RESULT};
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        struct cluster *c = running();
        assert_true(cluster_until(c, cluster_has_leader, 5000));
        const uint32_t from = cluster_leader(c);
        const uint32_t to = (from + 1) % c->n;
        for (int fd = 3; fd < 1024; fd++) {
            if (is_dialled(fd)) {
                assert_int_equal(shutdown(fd, SHUT_WR), 0);
            }
        }

        char address[RAFT_ADDRESS_LEN];
        cluster_address(to, address);
        const struct raft_message vote = {
            .type = types[i], .server_id = to + 1, .server_address = address};
        struct raft_io *io = raft_disk_io(c->nodes[from].disk);
        struct raft_io_send req = {0};
        vote_status = -1;
        assert_int_equal(io->send(io, &req, &vote, on_vote_sent), 0);

        assert_true(cluster_until(c, has_sent_vote, 5000));
        assert_int_equal(vote_status, 0);
        assert_still_works(c, 1);
        cluster_free(c);
    }
}

static bool all_have_dialled(struct cluster *c)
{
    uint32_t n = 0;
    for (int fd = 3; fd < 1024; fd++) {
        n += is_dialled(fd);
    }
    return n == c->n * (c->n - 1);
}

/* With one voter, no election makes the others connect. */
TEST(test_raft_tcp__followers_dial_each_other_at_the_start)
{
    struct cluster *c = cluster_new(3, PHONES);
    c->topology.raft.voters = 1;
    cluster_start_all(c);

    assert_true(cluster_until(c, all_have_dialled, 5000));
    cluster_free(c);
}
