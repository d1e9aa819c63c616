/* notify: reports a process's state to its service manager: ready, alive, stopping.
 *
 * This is the protocol of sd_notify(3). Without a manager ($NOTIFY_SOCKET is not set) nothing is
 * sent. The loop itself sends the watchdog keepalives, so they stop when it hangs. */
#ifndef NODE_RUNTIME_OS_NOTIFY_H
#define NODE_RUNTIME_OS_NOTIFY_H

#include <uv.h>

/* The caller provides the storage, which must outlive the loop. */
struct notify {
    uv_timer_t timer;
    bool ready; /* "ready" has been sent */
};

/* Send "ready" in the loop's first turn, then keepalives twice as often as the manager requires. */
void notify_begin(struct notify *notify, uv_loop_t *loop);
/* Send "stopping", and stop the keepalives. */
void notify_end(struct notify *notify);
/* Report the process's current state, as one line for `systemctl status`. */
void notify_status(const char *text);

#endif
