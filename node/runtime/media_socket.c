#include "node/runtime/media_socket.h"

#include "node/runtime/os/log.h"

#include <errno.h>
#include <sys/socket.h>

#define SOCKET_BYTES (4 << 20)

/* The usable size of a socket buffer. Linux reports twice that, to cover its own overhead. */
static int buffer_size(int fd, int option)
{
    int bytes = 0;
    socklen_t len = sizeof bytes;
    if (getsockopt(fd, SOL_SOCKET, option, &bytes, &len) != 0) {
        return 0;
    }
    return bytes / 2;
}

/* Ask for a buffer of SOCKET_BYTES, and return the size granted. The kernel silently caps the
 * request unless the `force` option is used, which needs root. */
static int enlarge_buffer(int fd, int option, int force)
{
    int bytes = SOCKET_BYTES;
    bool asked = setsockopt(fd, SOL_SOCKET, option, &bytes, sizeof bytes) == 0;
    if (!asked || buffer_size(fd, option) < bytes) {
        (void)setsockopt(fd, SOL_SOCKET, force, &bytes, sizeof bytes);
    }
    return buffer_size(fd, option);
}

void media_socket_configure(int fd)
{
    int yes = 1;
    int in = enlarge_buffer(fd, SO_RCVBUF, SO_RCVBUFFORCE);
    int out = enlarge_buffer(fd, SO_SNDBUF, SO_SNDBUFFORCE);
    if (in < SOCKET_BYTES || out < SOCKET_BYTES) {
        log_line(LOG_WARN,
                 "event=media_buffer receive=%d send=%d wanted=%d carry_on=\"what the kernel drops "
                 "is counted\" more=\"sysctl net.core.rmem_max=%d net.core.wmem_max=%d\"",
                 in, out, SOCKET_BYTES, SOCKET_BYTES, SOCKET_BYTES);
    }

    if (setsockopt(fd, SOL_SOCKET, SO_TIMESTAMPNS, &yes, sizeof yes) != 0) {
        log_line(LOG_WARN, "event=media_stamps errno=%d carry_on=\"when they were read\"", errno);
    }
    if (setsockopt(fd, SOL_SOCKET, SO_RXQ_OVFL, &yes, sizeof yes) != 0) {
        log_line(LOG_WARN, "event=media_drops errno=%d carry_on=\"drops are not counted\"", errno);
    }
}
