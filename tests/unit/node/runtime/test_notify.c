#include "node/runtime/os/notify.h"

#include "tests/unit/unit.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define WATCHDOG_US "40000" /* a keepalive every 20 ms */
#define QUIET_MS    100

static uv_loop_t loop;
static struct notify notify;
static struct sockaddr_un address = {.sun_family = AF_UNIX};
static int manager; /* the socket that stands in for systemd */
static char message[256];

static int set_up(void **)
{
    char pid[32];
    snprintf(address.sun_path, sizeof address.sun_path, "/tmp/notify.%d", (int)getpid());
    snprintf(pid, sizeof pid, "%d", (int)getpid());
    manager = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(manager, (const struct sockaddr *)&address, sizeof address), 0);

    assert_int_equal(setenv("NOTIFY_SOCKET", address.sun_path, 1), 0);
    assert_int_equal(setenv("WATCHDOG_PID", pid, 1), 0);
    assert_int_equal(setenv("WATCHDOG_USEC", WATCHDOG_US, 1), 0);
    return uv_loop_init(&loop);
}

static void close_one(uv_handle_t *handle, void *)
{
    uv_close(handle, NULL);
}

static int tear_down(void **)
{
    uv_walk(&loop, close_one, NULL);
    uv_run(&loop, UV_RUN_DEFAULT);
    close(manager);
    unlink(address.sun_path);
    return uv_loop_close(&loop);
}

/* The next notification, if one arrives within `ms`; otherwise "". */
static const char *next_message(int ms)
{
    struct pollfd poll_fd = {manager, POLLIN, 0};
    message[0] = '\0';
    if (poll(&poll_fd, 1, ms) == 1) {
        ssize_t n = recv(manager, message, sizeof message - 1, 0);
        assert_true(n >= 0);
        message[n] = '\0';
    }
    return message;
}

TEST_WITH(test_notify__ready_is_sent_in_the_first_turn_of_the_loop, set_up, tear_down)
{
    notify_begin(&notify, &loop);
    assert_string_equal(next_message(0), "");

    uv_run(&loop, UV_RUN_NOWAIT);
    assert_string_equal(next_message(0), "READY=1\nWATCHDOG=1");
}

TEST_WITH(test_notify__a_running_loop_sends_keepalives, set_up, tear_down)
{
    notify_begin(&notify, &loop);
    uv_run(&loop, UV_RUN_NOWAIT);
    assert_string_equal(next_message(0), "READY=1\nWATCHDOG=1");

    for (int i = 0; i < 3; i++) {
        uv_run(&loop, UV_RUN_ONCE);
        assert_string_equal(next_message(0), "WATCHDOG=1");
    }
}

TEST_WITH(test_notify__a_hanging_loop_sends_no_keepalives, set_up, tear_down)
{
    notify_begin(&notify, &loop);
    uv_run(&loop, UV_RUN_NOWAIT);
    assert_string_equal(next_message(0), "READY=1\nWATCHDOG=1");
    assert_string_equal(next_message(QUIET_MS), "");
}

TEST_WITH(test_notify__without_a_watchdog_no_keepalives_are_sent, set_up, tear_down)
{
    unsetenv("WATCHDOG_USEC");
    notify_begin(&notify, &loop);
    uv_run(&loop, UV_RUN_DEFAULT); /* returns, because no timer is left */

    assert_string_equal(next_message(0), "READY=1\nWATCHDOG=1");
    assert_string_equal(next_message(0), "");
}

TEST_WITH(test_notify__stopping_is_the_last_notification, set_up, tear_down)
{
    notify_begin(&notify, &loop);
    uv_run(&loop, UV_RUN_NOWAIT);

    notify_end(&notify);
    uv_run(&loop, UV_RUN_DEFAULT);

    assert_string_equal(next_message(0), "READY=1\nWATCHDOG=1");
    assert_string_equal(next_message(0), "STOPPING=1");
    assert_string_equal(next_message(0), "");
}

TEST_WITH(test_notify__status_is_one_line, set_up, tear_down)
{
    notify_status("sub1 follows pub in term 7");
    assert_string_equal(next_message(0), "STATUS=sub1 follows pub in term 7");
}
