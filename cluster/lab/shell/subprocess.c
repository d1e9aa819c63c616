#include "cluster/lab/shell/subprocess.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define NO_PROGRAM   127
#define NO_NAMESPACE 126
#define PATH_MORE    ":/usr/sbin:/sbin:/usr/bin:/bin"
#define PATH_LEN     4096

enum err subprocess_enter(const char *netns)
{
    int fd = open(netns, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        if (errno == ENOENT) {
            return ERR_UNKNOWN;
        }
        return errno == EACCES ? ERR_PERMISSION : ERR_IO;
    }

    enum err err = ERR_OK;
    if (setns(fd, CLONE_NEWNET) != 0) {
        err = errno == EPERM ? ERR_PERMISSION : ERR_IO;
    }
    close(fd);
    return err;
}

/* An in-memory file with the text, for the child's stdin: unlike a pipe, it cannot deadlock.
 * Returns -1 on failure. */
static int text_file(const char *text)
{
    int fd = memfd_create("tool", MFD_CLOEXEC);
    if (fd < 0) {
        return -1;
    }

    size_t left = strlen(text);
    while (left > 0) {
        ssize_t n = write(fd, text, left);
        if (n < 0 && errno != EINTR) {
            close(fd);
            return -1;
        }
        if (n > 0) {
            text += n;
            left -= (size_t)n;
        }
    }

    if (lseek(fd, 0, SEEK_SET) != 0) {
        close(fd);
        return -1;
    }
    return fd;
}

/* ip and nft live in sbin folders, which an ordinary user's PATH may lack. */
static void widen_path(void)
{
    char path[PATH_LEN];
    const char *old = getenv("PATH");
    int n = snprintf(path, sizeof path, "%s" PATH_MORE, old != NULL ? old : "");
    if (n > 0 && (size_t)n < sizeof path) {
        (void)setenv("PATH", path, 1);
    }
}

[[noreturn]] static void exec_child(const char *const argv[], const char *netns, int in, int out,
                                    pid_t parent)
{
    union {
        const char *const *given;
        char *const *taken;
    } words = {.given = argv}; /* execvp changes nothing */

    /* Start a new session, so that ^C reaches only the parent. Die with the parent, so that a later
     * clean-up does not race with this child. */
    (void)setsid();
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) {
        _exit(NO_NAMESPACE);
    }
    if (dup2(in, 0) < 0 || dup2(out, 1) < 0 || dup2(out, 2) < 0) {
        _exit(NO_NAMESPACE);
    }
    if (netns != NULL && subprocess_enter(netns) != ERR_OK) {
        _exit(NO_NAMESPACE);
    }

    widen_path();
    execvp(argv[0], words.taken);
    _exit(NO_PROGRAM);
}

/* Read until end of file; discard what does not fit, so that the child never blocks. */
static void read_output(int fd, struct subprocess_output *ret)
{
    char rest[512] = "";
    for (;;) {
        bool full = ret->n + 1 >= sizeof ret->text;
        ssize_t n = 0;
        if (full) {
            n = read(fd, rest, sizeof rest);
        } else {
            n = read(fd, ret->text + ret->n, sizeof ret->text - 1 - ret->n);
        }

        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            break;
        }
        if (!full) {
            ret->n += (size_t)n;
        }
    }
    ret->text[ret->n] = '\0';
}

/* Wait for the child; returns its exit code, or 128 plus the signal that killed it. */
static int wait_for(pid_t pid)
{
    int status = 0;
    while (waitpid(pid, &status, 0) < 0) {
        if (errno != EINTR) {
            return NO_NAMESPACE;
        }
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

enum err subprocess_run(const char *const argv[], const char *netns, const char *text,
                        struct subprocess_output *ret_output)
{
    return subprocess_run_after(NULL, argv, netns, text, ret_output);
}

enum err subprocess_run_after(bool (*prepare)(void), const char *const argv[], const char *netns,
                              const char *text, struct subprocess_output *ret_output)
{
    int report[2];
    int in = text_file(text);
    *ret_output = (struct subprocess_output){0};
    if (in < 0) {
        return ERR_IO;
    }
    if (pipe2(report, O_CLOEXEC) != 0) {
        close(in);
        return ERR_IO;
    }

    fflush(NULL);
    pid_t self = getpid();
    pid_t pid = fork();
    if (pid == 0) {
        if (prepare != NULL && !prepare()) {
            _exit(NO_NAMESPACE);
        }
        exec_child(argv, netns, in, report[1], self);
    }
    close(in);
    close(report[1]);

    int code = NO_NAMESPACE;
    if (pid > 0) {
        read_output(report[0], ret_output);
        code = wait_for(pid);
    }
    close(report[0]);

    if (code == NO_PROGRAM || code == NO_NAMESPACE) {
        snprintf(ret_output->text, sizeof ret_output->text, "%s cannot be run", argv[0]);
        return code == NO_PROGRAM ? ERR_UNKNOWN : ERR_PERMISSION;
    }
    return code == 0 ? ERR_OK : ERR_IO;
}
