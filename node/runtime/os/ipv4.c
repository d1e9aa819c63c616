#include "node/runtime/os/ipv4.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

/* Both are large for the moment when all phones of a dead node arrive. The kernel caps them. */
#define BACKLOG        4096
#define DATAGRAM_BYTES (4 << 20)

/* Left alone, the kernel would hold megabytes for each peer that does not read. */
#define STREAM_BYTES (64 << 10)

static struct sockaddr_in address_of(struct endpoint e)
{
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons(e.port), .sin_addr.s_addr = htonl(e.ip)};
}

static struct endpoint peer_of(const struct sockaddr_in *a)
{
    return (struct endpoint){.ip = ntohl(a->sin_addr.s_addr), .port = ntohs(a->sin_port)};
}

static bool set_int(int fd, int level, int option, int value)
{
    return setsockopt(fd, level, option, &value, sizeof value) == 0;
}

static bool bind_to(int fd, struct endpoint at)
{
    const struct sockaddr_in a = address_of(at);
    return bind(fd, (const struct sockaddr *)&a, sizeof a) == 0;
}

static int give_up(int fd)
{
    const int error = errno;
    if (fd >= 0) {
        close(fd);
    }

    errno = error;
    return -1;
}

/* An accepted socket inherits these options from its listener. */
static int stream_socket(void)
{
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0 || !set_int(fd, IPPROTO_TCP, TCP_NODELAY, 1) ||
        !set_int(fd, SOL_SOCKET, SO_SNDBUF, STREAM_BYTES)) {
        return give_up(fd);
    }
    return fd;
}

int ipv4_listen(struct endpoint at)
{
    const int fd = stream_socket();
    if (fd < 0 || !set_int(fd, SOL_SOCKET, SO_REUSEADDR, 1) || !bind_to(fd, at) ||
        listen(fd, BACKLOG) != 0) {
        return give_up(fd);
    }
    return fd;
}

int ipv4_accept(int listener, struct endpoint *ret_peer)
{
    struct sockaddr_in a = {0};
    socklen_t length = sizeof a;
    const int fd = accept(listener, (struct sockaddr *)&a, &length);
    if (fd < 0 || fcntl(fd, F_SETFL, O_NONBLOCK) != 0 || fcntl(fd, F_SETFD, FD_CLOEXEC) != 0) {
        return give_up(fd);
    }

    *ret_peer = peer_of(&a);
    return fd;
}

int ipv4_dial(uint32_t ip, struct endpoint to)
{
    const int fd = stream_socket();
    if (fd < 0 || !set_int(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1) ||
        !bind_to(fd, (struct endpoint){.ip = ip})) {
        return give_up(fd);
    }

    /* epoll reports a socket that failed to connect as hung up, so the result is not needed. */
    const struct sockaddr_in a = address_of(to);
    /* NOLINTNEXTLINE(bugprone-unused-return-value) */
    (void)connect(fd, (const struct sockaddr *)&a, sizeof a);
    return fd;
}

bool ipv4_connected(int fd)
{
    struct sockaddr_in a;
    socklen_t length = sizeof a;
    return getpeername(fd, (struct sockaddr *)&a, &length) == 0;
}

void ipv4_reset(int fd)
{
    const struct linger none = {.l_onoff = 1, .l_linger = 0};
    (void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &none, sizeof none); /* if not, a FIN will do */
    close(fd);
}

/* Without SO_REUSEADDR: UDP needs none to restart, and it would let two processes share a port. */
int ipv4_datagrams(struct endpoint at)
{
    const int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0 || !set_int(fd, SOL_SOCKET, SO_RCVBUF, DATAGRAM_BYTES) || !bind_to(fd, at)) {
        return give_up(fd);
    }
    return fd;
}

ssize_t ipv4_receive(int fd, void *buffer, size_t cap, struct endpoint *ret_peer)
{
    struct sockaddr_in a = {0};
    socklen_t length = sizeof a;
    const ssize_t n = recvfrom(fd, buffer, cap, 0, (struct sockaddr *)&a, &length);

    *ret_peer = peer_of(&a);
    return n;
}

void ipv4_send(int fd, struct endpoint to, const void *bytes, size_t length)
{
    const struct sockaddr_in a = address_of(to);
    (void)sendto(fd, bytes, length, 0, (const struct sockaddr *)&a, sizeof a);
}
