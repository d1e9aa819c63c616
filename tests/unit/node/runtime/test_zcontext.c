#include "node/runtime/zmq/zcontext.h"

#include "node/runtime/os/cleanup.h"
#include "tests/unit/unit.h"

#include <czmq.h>
#include <sys/resource.h>

static void on_signal(int)
{
}

static bool keeps_the_signal_handlers(void)
{
    signal(SIGINT, on_signal);
    signal(SIGTERM, SIG_DFL);

    zcontext_acquire();
    const bool kept = signal(SIGINT, on_signal) == on_signal && signal(SIGTERM, SIG_DFL) == SIG_DFL;
    zcontext_release();

    return kept && signal(SIGINT, SIG_DFL) == on_signal;
}

static int exit_code_of(pid_t child)
{
    int status = 0;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

TEST(test_zcontext__czmq_installs_no_signal_handler)
{
    assert_true(keeps_the_signal_handlers());
    assert_true(keeps_the_signal_handlers());
}

/* After a fork, czmq forgets that it was told to leave the signals alone. */
TEST(test_zcontext__czmq_installs_no_signal_handler_in_a_child)
{
    zcontext_acquire();

    const pid_t child = fork();
    if (child == 0) {
        zcontext_acquire();
        void *socket = zcontext_socket(ZMQ_PAIR);
        _exit(socket != NULL && signal(SIGTERM, SIG_DFL) == SIG_DFL ? 0 : 1);
    }

    assert_int_equal(exit_code_of(child), 0);
    zcontext_release();
}

TEST(test_zcontext__a_socket_is_refused_while_no_descriptor_is_left)
{
    struct rlimit limit;
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    const struct rlimit none = {.rlim_cur = 0, .rlim_max = limit.rlim_max};

    zcontext_acquire();
    void *first = zcontext_socket(ZMQ_PAIR);

    assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
    void *second = zcontext_socket(ZMQ_PAIR);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_null(second);

    second = zcontext_socket(ZMQ_PAIR);
    assert_non_null(second);

    zcontext_close(&first);
    zcontext_close(&second);
    zcontext_release();
}

TEST(test_zcontext__the_variables_of_czmq_change_no_socket)
{
    setenv("ZSYS_LINGER", "5000", 1);
    setenv("ZSYS_IPV6", "1", 1);
    setenv("ZSYS_MAX_SOCKETS", "1", 1);
    setenv("ZSYS_LOGSENDER", "inproc://log", 1);
    setenv("ZSYS_IO_THREADS", "", 1);

    zcontext_acquire();
    void *first = zcontext_socket(ZMQ_PAIR);
    void *second = zcontext_socket(ZMQ_PAIR);

    assert_non_null(second);
    assert_int_equal(zsock_linger(second), 0);
    assert_int_equal(zsock_ipv6(second), 0);
    assert_int_equal(zmq_ctx_get(zsys_init(), ZMQ_IO_THREADS), 1);
    assert_non_null(getenv("ZSYS_LOGSENDER"));

    zcontext_close(&first);
    zcontext_close(&second);
    zcontext_release();
}

TEST(test_zcontext__the_context_lasts_until_its_last_user_leaves)
{
    zcontext_acquire();
    zcontext_acquire();
    void *socket = zcontext_socket(ZMQ_PAIR);
    assert_int_equal(zmq_ctx_set(zsys_init(), ZMQ_MAX_MSGSZ, 4711), 0);

    zcontext_release();
    assert_int_equal(zmq_ctx_get(zsys_init(), ZMQ_MAX_MSGSZ), 4711);

    zcontext_close(&socket);
    zcontext_release();
    zcontext_acquire();
    assert_int_equal(zmq_ctx_get(zsys_init(), ZMQ_MAX_MSGSZ), INT_MAX);
    zcontext_release();
}

static void exit_with_0_if_a_socket_can_be_made(void)
{
    _exit(zcontext_socket(ZMQ_PAIR) != NULL ? 0 : 1);
}

TEST(test_zcontext__a_cleanup_from_before_the_start_can_use_the_context)
{
    const pid_t child = fork();
    if (child == 0) {
        cleanup_add(exit_with_0_if_a_socket_can_be_made);
        zcontext_acquire();
        exit(zcontext_socket(ZMQ_PAIR) != NULL ? 2 : 3);
    }

    assert_int_equal(exit_code_of(child), 0);
}
