#include "cluster/lab/host/address/loopback.h"

#include "node/base/number.h"
#include "node/runtime/media.h"
#include "proto/msg.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#define TRIES_MAX    256
#define HOLDER_HOST  255
#define HOLDER_PORT  8999
#define FIRST_SECOND 16 /* 127.0 to 127.15 are left to others */

/* A socket bound to 127.x.y.host:port, or -1. */
static int bound(uint32_t x, uint32_t y, uint32_t host, uint16_t port, int type)
{
    int fd = socket(AF_INET, type | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return -1;
    }

    /* Connections in TIME_WAIT must not make a TCP port look taken. */
    int on = type == SOCK_STREAM ? 1 : 0;
    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);

    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(port)};
    a.sin_addr.s_addr = htonl(127u << 24 | x << 16 | y << 8 | host);
    if (bind(fd, (const struct sockaddr *)&a, sizeof a) != 0 ||
        (type == SOCK_STREAM && listen(fd, 1) != 0)) {
        close(fd);
        return -1;
    }
    return fd;
}

static bool is_free(uint32_t x, uint32_t y, uint32_t host, uint16_t port, int type)
{
    int fd = bound(x, y, host, port, type);
    if (fd < 0) {
        return false;
    }

    close(fd);
    return true;
}

#define PORTS_MAX (LINK_COUNT + 8)

struct port {
    uint16_t number;
    int type;
};

/* List every port that a process of any kind may listen on; returns their number. */
static uint32_t ports_of_all(struct port ret[PORTS_MAX])
{
    uint32_t n = 0;
    ret[n++] = (struct port){RAFT_PORT, SOCK_STREAM};
    ret[n++] = (struct port){TAP_PORT, SOCK_STREAM};
    ret[n++] = (struct port){MEDIA_PORT, SOCK_DGRAM};
    ret[n++] = (struct port){CTI_PORT_B, SOCK_STREAM}; /* that of side A is LINK_DESKTOP's */
    ret[n++] = (struct port){CTI_DESKTOP_PORT, SOCK_STREAM};
    for (enum link link = LINK_LOCAL + 1; link < LINK_COUNT; link++) {
        ret[n++] = (struct port){msg_link_port(link), SOCK_STREAM};
    }
    return n;
}

static bool host_is_free(uint32_t x, uint32_t y, uint32_t host, char ret_taken[LOOPBACK_PORT_LEN])
{
    struct port ports[PORTS_MAX];
    uint32_t n = ports_of_all(ports);
    for (uint32_t i = 0; i < n; i++) {
        if (!is_free(x, y, host, ports[i].number, ports[i].type)) {
            snprintf(ret_taken, LOOPBACK_PORT_LEN, "127.%u.%u.%u:%u", x, y, host, ports[i].number);
            return false;
        }
    }
    return true;
}

/* Detect a port that is bound to the wildcard address, which rules out every block. Binding 0.0.0.0
 * would also fail for a listener at a single address. The caller holds the block, so no other `up`
 * probes the holder's address at the same moment. */
static bool everywhere_free(uint32_t x, uint32_t y, char ret_taken[LOOPBACK_PORT_LEN])
{
    struct port ports[PORTS_MAX];
    uint32_t n = ports_of_all(ports);
    for (uint32_t i = 0; i < n; i++) {
        if (!is_free(x, y, HOLDER_HOST, ports[i].number, ports[i].type)) {
            snprintf(ret_taken, LOOPBACK_PORT_LEN, LOOPBACK_EVERYWHERE "%u", ports[i].number);
            return false;
        }
    }
    return true;
}

static bool block_is_free(const struct topology *t, uint32_t x, uint32_t y,
                          char ret_taken[LOOPBACK_PORT_LEN])
{
    /* An operator port at any host shows another cluster, whatever its topology. */
    bool all_free = true;
    for (uint32_t host = 1; all_free && host < HOLDER_HOST; host++) {
        all_free = is_free(x, y, host, msg_link_port(LINK_OPERATOR), SOCK_STREAM);
    }
    for (uint32_t i = 0; all_free && i < t->procs_n; i++) {
        all_free = host_is_free(x, y, t->procs[i].host, ret_taken);
    }
    return all_free;
}

/* Parse "127.x.y", with nothing after it. */
static bool read_block(const char *text, uint32_t *ret_x, uint32_t *ret_y)
{
    char x[LOOPBACK_LEN], y[LOOPBACK_LEN];
    char more = 0;
    uint64_t second = 0;
    uint64_t third = 0;
    bool good = sscanf(text, "127.%15[0-9].%15[0-9]%c", x, y, &more) == 2 &&
                number_read(x, 255, &second) && number_read(y, 255, &third);

    *ret_x = (uint32_t)second;
    *ret_y = (uint32_t)third;
    return good;
}

enum err loopback_reserve(const struct topology *topology, const char *wanted, uint64_t seed,
                          char ret_block[LOOPBACK_LEN], int *ret_fd,
                          char ret_taken[LOOPBACK_PORT_LEN])
{
    uint32_t x = 0;
    uint32_t y = 0;
    ret_taken[0] = '\0';

    if (wanted != NULL && !read_block(wanted, &x, &y)) {
        return ERR_INVALID;
    }

    const uint32_t tries = wanted != NULL ? 1 : TRIES_MAX;
    for (uint32_t i = 0; i < tries; i++) {
        if (wanted == NULL) {
            uint64_t at = seed + i;
            x = FIRST_SECOND + (uint32_t)((at >> 8) % (255 - FIRST_SECOND));
            y = (uint32_t)(at % 256);
        }

        ret_taken[0] = '\0';
        const int holder = bound(x, y, HOLDER_HOST, HOLDER_PORT, SOCK_STREAM);
        if (holder < 0) {
            continue;
        }

        if (!everywhere_free(x, y, ret_taken)) {
            close(holder);
            return ERR_IN_USE;
        }
        if (block_is_free(topology, x, y, ret_taken)) {
            snprintf(ret_block, LOOPBACK_LEN, "127.%u.%u", x, y);
            *ret_fd = holder;
            return ERR_OK;
        }
        close(holder);
    }
    return ERR_IN_USE;
}
