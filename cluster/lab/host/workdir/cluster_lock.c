#include "cluster/lab/host/workdir/cluster_lock.h"

#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/tick.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define WAIT_MS 90000 /* `up` may wait a minute for the cluster's health */
#define TELL_MS 1000  /* after this wait, print what the command is waiting for */
#define POLL_MS 5

enum purpose { TO_WORK, TO_START, TO_STOP };

static struct {
    int fd;
    uint32_t depth;
} held = {.fd = -1};

/* The last holder may have destroyed the cluster, and the file with it. */
static bool is_in_place(int fd, const char *path)
{
    struct stat ours, there;
    return fstat(fd, &ours) == 0 && stat(path, &there) == 0 && ours.st_dev == there.st_dev &&
           ours.st_ino == there.st_ino;
}

/* false: see errno, which is EWOULDBLOCK if another try may succeed. */
static bool try_once(const struct cluster *c)
{
    if (held.depth > 0) {
        held.depth++;
        return true;
    }

    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, CLUSTER_LOCK_FILE);
    const int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        return false;
    }
    owner_inherit(path);

    const bool locked = flock(fd, LOCK_EX | LOCK_NB) == 0;
    const int error = locked ? EWOULDBLOCK : errno;
    if (!locked || !is_in_place(fd, path)) {
        close(fd);
        errno = error;
        return false;
    }

    held.fd = fd;
    held.depth = 1;
    return true;
}

static int refuse_busy(const struct cluster *c, int64_t waited_us)
{
    char path[WORKDIR_PATH_MAX];
    char next[ADVICE_MAX] = "wait for it, or end it; this names it: fuser -v";
    workdir_path(c, path, sizeof path, CLUSTER_LOCK_FILE);
    (void)advice_add(next, sizeof next, path);
    return outcome_error(OUTCOME_TIMEOUT, next,
                         "another command has been working on cluster '%s' for %lld s", c->name,
                         (long long)(waited_us / 1000000));
}

static int give_up(const struct cluster *c, enum purpose purpose, int error)
{
    if (purpose == TO_STOP) {
        held.depth = 1;
        return OUTCOME_DONE;
    }
    if (error == ENOENT) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up",
                             "cluster '%s' was destroyed meanwhile", c->name);
    }
    return outcome_errno(purpose == TO_START ? OUTCOME_EXISTS : OUTCOME_IO, error,
                         "cannot write %s/" CLUSTER_LOCK_FILE, c->folder);
}

static int wait_for(const struct cluster *c, enum purpose purpose)
{
    const int64_t began_us = tick_now_us();
    const int64_t limit_us = (int64_t)WAIT_MS * 1000 * slowdown_of(&c->topology);
    for (bool told = false;; tick_sleep_ms(POLL_MS)) {
        if (purpose == TO_START) {
            TRY(workdir_make_folder(c->folder));
        }
        if (try_once(c)) {
            return OUTCOME_DONE;
        }

        const bool swept = purpose == TO_START && errno == ENOENT;
        if (errno != EWOULDBLOCK && !swept) {
            return give_up(c, purpose, errno);
        }

        const int64_t waited_us = tick_now_us() - began_us;
        if (waited_us > limit_us) {
            return refuse_busy(c, waited_us);
        }
        if (!told && waited_us > TELL_MS * 1000) {
            told = true;
            outcome_progress("another command is working on cluster '%s'; waiting for it", c->name);
        }
    }
}

int cluster_lock_take(const struct cluster *c)
{
    TRY(wait_for(c, TO_WORK));

    /* A command that holds the lock already has made any such change itself. */
    if (held.depth > 1 || workdir_is_as_loaded(c)) {
        return OUTCOME_DONE;
    }

    cluster_lock_release();
    return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "cluster '%s' was %s meanwhile",
                         c->name, c->up ? "taken down" : "started");
}

bool cluster_lock_try(const struct cluster *c)
{
    return try_once(c);
}

int cluster_lock_take_to_start(const struct cluster *c)
{
    return wait_for(c, TO_START);
}

int cluster_lock_take_to_stop(const struct cluster *c)
{
    return wait_for(c, TO_STOP);
}

void cluster_lock_remove_if_alone(const struct cluster *c)
{
    struct dirent **names = NULL;
    const int n = scandir(c->folder, &names, NULL, NULL);
    for (int i = 0; i < n; i++) {
        free(names[i]);
    }
    free(names);

    if (n == 3) { /* with "." and ".." */
        workdir_remove(c->folder);
    }
}

void cluster_lock_release(void)
{
    ASSERT(held.depth > 0);
    if (--held.depth == 0 && held.fd >= 0) {
        close(held.fd);
        held.fd = -1;
    }
}
