#include "node/runtime/zmq/zcontext.h"

#include "node/base/err.h"
#include "node/runtime/os/cleanup.h"

#include <czmq.h>

#define SOCKETS_MAX 4096

static unsigned users;
static pid_t owner; /* the process that `users` counts for */

static void start(void)
{
    zsys_handler_set(NULL);

    /* czmq reads the variables ZSYS_…, which may be meant for another program. They are only
     * hidden, because a user's program that rehome starts may be that other one. */
    static char *nothing[] = {NULL};
    char **const environment = environ;
    environ = nothing;
    const void *context = zsys_init();
    environ = environment;
    ASSERT(context != NULL);

    zsys_set_max_sockets(SOCKETS_MAX);

    /* czmq logs to stdout, which carries the command's data. */
    zsys_set_logstream(NULL);

    /* zsys_init has registered an exit handler that gives up the context if a socket is open. */
    cleanup_run_first();
}

void zcontext_acquire(void)
{
    if (owner != getpid()) {
        owner = getpid();
        users = 0;
    }

    if (users == 0) {
        start();
    }
    users++;
}

void zcontext_release(void)
{
    ASSERT(users > 0);
    users--;
    if (users == 0) {
        zsys_shutdown();
    }
}

void *zcontext_socket(int type)
{
    ASSERT(users > 0);
    return zsys_socket(type, NULL, 0);
}

void zcontext_close(void **socket)
{
    if (*socket != NULL) {
        zsys_close(*socket, NULL, 0);
        *socket = NULL;
    }
}
