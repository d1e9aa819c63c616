#include "node/runtime/os/listen.h"

#include "node/runtime/os/log.h"

#include <errno.h>
#include <linux/filter.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>

void listen_advise(uint16_t port)
{
    log_next("ss -ltunp 'sport = :%u'", port);
}

enum err listen_refused(const char *address, uint16_t port, int error)
{
    log_line(LOG_ERROR, "event=listen_failed address=%s:%u reason=\"%s\"", address, port,
             strerror(error));
    if (error == EADDRINUSE) {
        listen_advise(port);
    } else if (error == EADDRNOTAVAIL) {
        log_next("ip -brief address"); /* this machine does not have that address */
    } else {
        return ERR_IO;
    }
    return ERR_IN_USE;
}

/* Demand a TCP signature (RFC 2385) under a key that nobody knows from every peer, or stop that. */
static int demand_signatures(int fd, bool on)
{
    struct tcp_md5sig key = {.tcpm_addr.ss_family = AF_INET, .tcpm_flags = TCP_MD5SIG_FLAG_PREFIX};
    if (on) {
        key.tcpm_keylen = sizeof key.tcpm_key;
        if (getrandom(key.tcpm_key, sizeof key.tcpm_key, 0) < 0) {
            return errno;
        }
    }
    return setsockopt(fd, IPPROTO_TCP, TCP_MD5SIG_EXT, &key, sizeof key) == 0 ? 0 : errno;
}

/* Newer kernels attach a filter to a TCP socket only with CAP_NET_ADMIN, and not every kernel is
 * built with signatures. */
int listen_pause(int fd)
{
    static struct sock_filter drop_all[] = {{.code = BPF_RET | BPF_K}};
    const struct sock_fprog program = {.len = 1, .filter = drop_all};
    if (setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) == 0) {
        return 0;
    }
    return demand_signatures(fd, true);
}

void listen_resume(int fd)
{
    const int unused = 0;
    const bool resumed =
        setsockopt(fd, SOL_SOCKET, SO_DETACH_FILTER, &unused, sizeof unused) == 0 ||
        demand_signatures(fd, false) == 0;
    ASSERT(resumed);
}
