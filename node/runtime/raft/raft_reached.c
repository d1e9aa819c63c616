#include "node/runtime/raft/raft_reached.h"

#include "node/base/wiped.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_check.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <unistd.h>

static int open_locked(const char *state_dir, int flags, int lock)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" WIPED_REACHED_FILE, state_dir);

    const int fd = open(path, flags | O_CLOEXEC, 0600);
    if (fd >= 0 && flock(fd, lock) != 0) {
        const int error = errno;
        close(fd);
        errno = error;
        return -1;
    }
    return fd;
}

int raft_reached_open(const char *state_dir)
{
    return open_locked(state_dir, O_WRONLY | O_CREAT, LOCK_EX);
}

static bool put(int fd, uint64_t index)
{
    uint8_t bytes[RAFT_CHECK_MARK_LEN];
    raft_check_mark_encode(index, bytes);
    return pwrite(fd, bytes, sizeof bytes, 0) == (ssize_t)sizeof bytes;
}

void raft_reached_raise(int fd, uint64_t index)
{
    (void)put(fd, index);
}

bool raft_reached_lower(int fd, uint64_t index)
{
    return put(fd, index) && fdatasync(fd) == 0;
}

static bool ends_before(const char *state_dir, uint64_t reached)
{
    char folder[WHOLE_FILE_PATH_LEN];
    snprintf(folder, sizeof folder, "%s/raft", state_dir);

    /* The log's own mark often spares the reading of its segments. */
    uint64_t mark = 0, last = 0;
    if (raft_check_mark_read(folder, RAFT_CHECK_MARK, &mark) == ERR_OK && mark >= reached) {
        return false;
    }
    return raft_check_last(folder, &last) == ERR_OK && last != 0 && last < reached;
}

bool raft_reached_is_ahead(const char *state_dir)
{
    const int fd = open_locked(state_dir, O_RDONLY, LOCK_SH | LOCK_NB);
    if (fd < 0) {
        return false;
    }

    uint64_t reached = 0;
    const bool ahead = raft_check_mark_read(state_dir, WIPED_REACHED_FILE, &reached) == ERR_OK &&
                       ends_before(state_dir, reached);
    close(fd);
    return ahead;
}
