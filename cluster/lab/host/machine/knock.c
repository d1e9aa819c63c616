#include "cluster/lab/host/machine/knock.h"

#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

static bool find_address(const struct cluster *c, struct proc_id id, uint16_t port,
                         struct sockaddr_in *ret)
{
    char text[WORKDIR_BLOCK_LEN + 16];
    snprintf(text, sizeof text, "%s.%u", c->block, topology_proc_of(&c->topology, id)->host);

    *ret = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port)};
    return inet_pton(AF_INET, text, &ret->sin_addr) == 1;
}

/* Returns 0 or an errno. The caller closes `*ret_fd` unless it is -1. */
static int begin(const struct cluster *c, struct proc_id id, uint16_t port, int *ret_fd)
{
    struct sockaddr_in to;
    *ret_fd = -1;
    if (!find_address(c, id, port, &to)) {
        return EADDRNOTAVAIL;
    }

    *ret_fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (*ret_fd < 0 || connect(*ret_fd, (struct sockaddr *)&to, sizeof to) != 0) {
        return errno;
    }
    return 0;
}

static int finish(int fd, int64_t until_us)
{
    struct pollfd p = {.fd = fd, .events = POLLOUT};
    int ready = 0;
    do {
        ready = poll(&p, 1, (int)max((until_us - tick_now_us()) / 1000, 0));
    } while (ready < 0 && errno == EINTR);

    int error = ETIMEDOUT;
    socklen_t size = sizeof error;
    if (ready > 0 && getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0) {
        return errno;
    }
    return error;
}

void knock(const struct cluster *c, uint64_t procs, uint16_t port, uint32_t timeout_ms,
           int ret_errors[PROCS_MAX + 1])
{
    int fds[PROCS_MAX + 1] = {0};
    PROC_SET_EACH (id, procs) {
        ret_errors[id.v] = begin(c, id, port, &fds[id.v]);
    }

    const int64_t until_us = tick_now_us() + (int64_t)timeout_ms * 1000;
    PROC_SET_EACH (id, procs) {
        if (ret_errors[id.v] == EINPROGRESS) {
            ret_errors[id.v] = finish(fds[id.v], until_us);
        }
        if (fds[id.v] >= 0) {
            close(fds[id.v]);
        }
    }
}

bool knock_is_here(const struct cluster *c, struct proc_id id)
{
    struct sockaddr_in address;
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return false;
    }

    const bool here = find_address(c, id, 0, &address) &&
                      bind(fd, (struct sockaddr *)&address, sizeof address) == 0;
    close(fd);
    return here;
}
