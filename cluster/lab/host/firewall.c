#include "cluster/lab/host/firewall.h"

#include "cluster/lab/host/backend.h"
#include "cluster/lab/host/slowdown.h"
#include "proto/msg.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#define CONNECT_S 2

/* 0, or the errno of a connection that failed. */
static int try_connect(const char *address, uint16_t port, uint32_t timeout_s)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(port)};
    const struct timeval timeout = {.tv_sec = timeout_s};
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return 0; /* that says nothing about the machine */
    }

    int error = 0;
    if (inet_pton(AF_INET, address, &to.sin_addr) == 1 &&
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout) == 0 &&
        connect(fd, (struct sockaddr *)&to, sizeof to) != 0) {
        error = errno == EINPROGRESS ? ETIMEDOUT : errno;
    }
    close(fd);
    return error;
}

int firewall_check(const struct cluster *c, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct proc_pid pid;
    if (!backend_of(c)->away || proc_read(c, p->name, &pid) != PROC_STATE_ALIVE) {
        return OUTCOME_DONE;
    }

    char address[WORKDIR_BLOCK_LEN + 16];
    snprintf(address, sizeof address, "%s.%u", c->block, p->host);
    const uint16_t port = msg_link_port(LINK_OPERATOR);
    const int error = try_connect(address, port, CONNECT_S * slowdown_of(&c->topology));
    if (error == 0 || error == EINTR) {
        return OUTCOME_DONE;
    }

    return outcome_error(OUTCOME_TIMEOUT, "open the ports in docs/reference/machines.md",
                         "%s runs, but cannot be reached at %s:%u: %s. A firewall or a missing "
                         "route may be in the way",
                         p->name, address, (unsigned)port, strerror(error));
}
