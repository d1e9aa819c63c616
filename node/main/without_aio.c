/* without_aio: a node writes its log without the kernel's asynchronous I/O.
 *
 * libraft creates an AIO context for each segment of its log, and the kernel takes 20 to 50 ms to
 * destroy one. Requests would wait that long when a segment closes, and a killed node's sockets
 * would close that much later. Without AIO, a single registration takes up to 0.1 ms longer, and is
 * as durable. tests/command/raft.bats notices if another libraft gets the kernel's AIO again.
 *
 * libraft reaches that interface through syscall(), so this program defines its own syscall(). It
 * refuses non-blocking writes. libraft then falls back as it does on tmpfs: a thread of the pool
 * submits one write and waits for its result. That write is made here, with libraft's flags. All
 * other calls go to the C library. */
#include "node/base/plant.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define ARGS 6

typedef long call(long number, ...);

static _Thread_local struct io_event result; /* of this thread's last write */

/* The kernel's interface carries addresses as numbers. */
static void *address(long number)
{
    return (void *)number; /* NOLINT(performance-no-int-to-ptr) */
}

/* The planted bug: write through a second descriptor, which lacks O_DSYNC. */
static bool write_unsynced(const struct iocb *w)
{
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", (int)w->aio_fildes);
    const int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }

    const ssize_t written =
        pwritev(fd, address((long)w->aio_buf), (int)w->aio_nbytes, w->aio_offset);
    result = (struct io_event){.data = w->aio_data, .res = written >= 0 ? written : -errno};
    close(fd);
    return true;
}

static long submit(long n, struct iocb *const *writes)
{
    const struct iocb *w = n == 1 ? writes[0] : NULL;
    if (w == NULL || w->aio_lio_opcode != IOCB_CMD_PWRITEV || w->aio_flags != 0) {
        errno = EOPNOTSUPP;
        return -1;
    }
    if (PLANTED(LOG_NOSYNC) && write_unsynced(w)) {
        return 1;
    }

    const ssize_t written =
        TEMP_FAILURE_RETRY(pwritev2((int)w->aio_fildes, address((long)w->aio_buf),
                                    (int)w->aio_nbytes, w->aio_offset, w->aio_rw_flags));
    result = (struct io_event){.data = w->aio_data, .res = written >= 0 ? written : -errno};
    return 1;
}

static call *libc_syscall(void)
{
    static call *_Atomic known;
    call *next = known;
    if (next == NULL) {
        const void *found = dlsym(RTLD_NEXT, "syscall");
        memcpy(&next, &found, sizeof next);
        known = next;
    }
    return next;
}

/* Like the C library's syscall(), this reads six arguments however many were passed. */
__attribute__((no_sanitize_address)) long syscall(long sysno, ...)
{
    long a[ARGS];
    va_list args;
    va_start(args, sysno);
    for (int i = 0; i < ARGS; i++) {
        a[i] = va_arg(args, long);
    }
    va_end(args);

    switch (sysno) {
    case SYS_io_setup:
        *(aio_context_t *)address(a[1]) = 1;
        return 0;
    case SYS_io_destroy:
        return 0;
    case SYS_io_submit:
        return submit(a[1], address(a[2]));
    case SYS_io_getevents:
        memcpy(address(a[3]), &result, sizeof result);
        return 1;
    default:
        return libc_syscall()(sysno, a[0], a[1], a[2], a[3], a[4], a[5]);
    }
}
