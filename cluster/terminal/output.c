#include "cluster/terminal/output.h"

#include "cluster/terminal/outcome.h"
#include "node/base/memory.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static bool reader_is_gone(void)
{
    struct pollfd p = {.fd = STDOUT_FILENO};
    return poll(&p, 1, 0) == 1 && (p.revents & POLLERR) != 0;
}

bool output_arrives(void)
{
    return fflush(stdout) == 0 && ferror(stdout) == 0;
}

/* At exit: the stream remembers earlier write errors, and a network file system may report one only
 * on close. */
static void check_at_exit(void)
{
    errno = 0;
    bool good = output_arrives();
    if (!good && reader_is_gone()) {
        (void)signal(SIGPIPE, SIG_DFL);
        (void)raise(SIGPIPE);
    }

    /* A close that succeeds may change errno. */
    int why = errno;
    if (fclose(stdout) != 0) {
        why = errno;
    } else if (good) {
        return;
    }

    if (why == 0) {
        _exit(outcome_error(OUTCOME_IO, NULL, "cannot write to standard output"));
    }
    _exit(outcome_errno(OUTCOME_IO, why, "cannot write to standard output"));
}

void output_begin(void)
{
    memory_need(atexit(check_at_exit) == 0);
}
