#include "cluster/lab/shell/shell.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define MARK_DIGITS 32
#define MARK_LEN    (MARK_DIGITS + 16)
#define ROOM_BYTES  65536

struct shell {
    pid_t pid;
    int fd;        /* a socket that is the shell's stdin and stdout */
    int stderr_fd; /* its stderr, kept apart: ssh delivers a login's warnings at any time */
    char begin[MARK_LEN], end[MARK_LEN]; /* the marker lines around a script's output */
    /* Output that was received and not yet returned to the caller. */
    char *text;
    size_t n, cap;
    bool has_written; /* ever, to its stdout */
};

void shell_output_free(struct shell_output *output)
{
    free(output->text);
    *output = (struct shell_output){0};
}

const char *shell_first_line(const struct shell_output *output, char *ret, size_t size)
{
    const char *text = output->text != NULL ? output->text : "";
    snprintf(ret, size, "%.*s", (int)strcspn(text, "\r\n"), text);
    return ret;
}

static int64_t now_ms(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* In the child: start a new session, so that ^C reaches only the parent, and die with the
 * parent. */
[[noreturn]] static void exec_child(const char *const argv[], int fd, int stderr_fd, pid_t parent)
{
    union {
        const char *const *given;
        char *const *taken;
    } words = {.given = argv}; /* execvp changes nothing */

    (void)setsid();
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent || dup2(fd, 0) < 0 ||
        dup2(fd, 1) < 0 || dup2(stderr_fd, 2) < 0) {
        _exit(127);
    }

    execvp(argv[0], words.taken);
    fprintf(stderr, "%s: %s\n", argv[0], strerror(errno));
    _exit(127);
}

struct shell *shell_open(const char *const argv[])
{
    int ends[2];
    uint64_t nonce[2] = {0};
    struct shell *s = memory_new(1, sizeof *s);

    s->stderr_fd = memfd_create("stderr", MFD_CLOEXEC);
    if (s->stderr_fd < 0 || fcntl(s->stderr_fd, F_SETFL, O_APPEND) != 0 ||
        getrandom(nonce, sizeof nonce, 0) != sizeof nonce ||
        socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        (void)close(s->stderr_fd);
        free(s);
        return NULL;
    }

    snprintf(s->begin, sizeof s->begin, "\n@%016" PRIx64 "%016" PRIx64 " begins\n", nonce[0],
             nonce[1]);
    snprintf(s->end, sizeof s->end, "\n@%016" PRIx64 "%016" PRIx64 " ends ", nonce[0], nonce[1]);

    fflush(NULL);
    pid_t self = getpid();
    s->pid = fork();
    if (s->pid == 0) {
        exec_child(argv, ends[1], s->stderr_fd, self);
    }

    close(ends[1]);
    s->fd = ends[0];
    if (s->pid < 0) {
        close(s->fd);
        close(s->stderr_fd);
        free(s);
        return NULL;
    }
    return s;
}

void shell_close(struct shell **shell)
{
    struct shell *s = *shell;
    if (s == NULL) {
        return;
    }

    close(s->fd);
    close(s->stderr_fd);
    (void)kill(s->pid, SIGKILL);
    while (waitpid(s->pid, NULL, 0) < 0 && errno == EINTR) {
    }

    free(s->text);
    free(s);
    *shell = NULL;
}

static enum err send_all(struct shell *s, const char *bytes, size_t n)
{
    while (n > 0) {
        ssize_t done = send(s->fd, bytes, n, MSG_NOSIGNAL);
        if (done < 0 && errno == EINTR) {
            continue;
        }
        if (done <= 0) {
            return ERR_IO;
        }
        bytes += done;
        n -= (size_t)done;
    }
    return ERR_OK;
}

enum err shell_write(struct shell *shell, const char *text)
{
    return send_all(shell, text, strlen(text));
}

enum err shell_send(struct shell *shell, const char *script)
{
    char before[2 * MARK_LEN], after[2 * MARK_LEN];
    /* printf assembles each marker from two parts, so an echo of the script contains no marker. */
    int digits = MARK_DIGITS;
    snprintf(before, sizeof before, "printf '\\n@%%s begins\\n' '%.*s'; {\n", digits,
             shell->begin + 2);
    snprintf(after, sizeof after, "\n} </dev/null 2>&1; printf '\\n@%%s ends %%d\\n' '%.*s' $?\n",
             digits, shell->end + 2);

    TRY(send_all(shell, before, strlen(before)));
    TRY(send_all(shell, script, strlen(script)));
    return send_all(shell, after, strlen(after));
}

static void make_room(struct shell *s)
{
    if (s->cap - s->n < ROOM_BYTES) {
        s->cap += 2 * ROOM_BYTES + s->cap / 2;
        s->text = memory_more(s->text, s->cap, 1);
    }
}

/* Count `n` bytes that were just read into the buffer; a failed read (-1) adds none. */
static void commit_bytes(struct shell *s, ssize_t n)
{
    if (n > 0) {
        s->n += (size_t)n;
    }
    s->text[s->n] = '\0';
}

/* Receive more output into the buffer.
 * Errors  ERR_TIMEOUT; ERR_IO: the shell has ended */
static enum err receive_more(struct shell *s, int64_t until_ms)
{
    struct pollfd p = {.fd = s->fd, .events = POLLIN};
    make_room(s);

    for (;;) {
        int64_t left = until_ms - now_ms();
        int ready = poll(&p, 1, (int)max(left, 0));
        if (ready < 0 && errno == EINTR) {
            continue;
        }
        if (ready == 0) {
            return ERR_TIMEOUT;
        }

        ssize_t n = recv(s->fd, s->text + s->n, ROOM_BYTES - 1, 0);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            return ERR_IO;
        }
        commit_bytes(s, n);
        s->has_written = true;
        return ERR_OK;
    }
}

/* Move the first `n` bytes of the buffer to `ret`, and discard the `skip` bytes after them. */
static void take(struct shell *s, size_t n, size_t skip, struct shell_output *ret)
{
    ret->text = memory_bytes(n + 1);

    memcpy(ret->text, s->text, n);
    ret->text[n] = '\0';
    ret->n = n;

    memmove(s->text, s->text + n + skip, s->n - n - skip);
    s->n -= n + skip;
}

/* Find the end marker in the output from offset `from` on. NULL: its line is not complete yet. */
static char *find_end(const struct shell *s, size_t from)
{
    size_t mark = strlen(s->end);
    size_t begin = from > mark ? from - mark : 0;
    if (s->n <= begin) {
        return NULL;
    }

    char *at = memmem(s->text + begin, s->n - begin, s->end, mark);
    if (at == NULL) {
        return NULL;
    }

    size_t rest = s->n - (size_t)(at + mark - s->text);
    return memchr(at + mark, '\n', rest) != NULL ? at : NULL;
}

/* Drop everything up to and including the begin marker: a login banner, a warning from `sudo`,
 * output of an earlier background job. Nothing is dropped if the script never began. */
static void drop_preamble(struct shell *s)
{
    if (s->n == 0) {
        return;
    }

    size_t mark = strlen(s->begin);
    char *at = memmem(s->text, s->n, s->begin, mark);
    if (at != NULL) {
        s->n -= (size_t)(at - s->text) + mark;
        memmove(s->text, at + mark, s->n);
    }
}

/* Append the shell's own stderr, which may explain why it ended. */
static void append_stderr(struct shell *s)
{
    make_room(s);
    commit_bytes(s, pread(s->stderr_fd, s->text + s->n, ROOM_BYTES - 1, 0));
}

/* Receive until the buffer has the end marker, which is then at `*ret_at`. */
static enum err receive_end(struct shell *s, uint32_t timeout_ms, char **ret_at)
{
    const int64_t until = now_ms() + timeout_ms;
    size_t seen = 0;
    while ((*ret_at = find_end(s, seen)) == NULL) {
        /* The marker may have arrived without the rest of its line: search it again next time. */
        seen = s->n > MARK_LEN ? s->n - MARK_LEN : 0;
        TRY(receive_more(s, until));
    }
    return ERR_OK;
}

bool shell_is_done(struct shell *shell, uint32_t timeout_ms)
{
    char *at = NULL;
    return receive_end(shell, timeout_ms, &at) != ERR_TIMEOUT;
}

bool shell_ended_mute(const struct shell *shell, char *ret_stderr, size_t size)
{
    struct pollfd hang_up = {.fd = shell->fd};
    if (shell->has_written || poll(&hang_up, 1, 0) != 1) {
        return false;
    }

    const ssize_t n = pread(shell->stderr_fd, ret_stderr, size - 1, 0);
    ret_stderr[max(n, 0)] = '\0';
    return true;
}

enum err shell_wait(struct shell *shell, uint32_t timeout_ms, struct shell_output *ret_output)
{
    struct shell *s = shell;
    char *at = NULL;
    *ret_output = (struct shell_output){.code = -1};

    const enum err err = receive_end(s, timeout_ms, &at);
    if (err != ERR_OK) {
        drop_preamble(s);
        append_stderr(s);
        if (s->n > 0) {
            take(s, s->n, 0, ret_output);
        }
        return err;
    }

    char *end = NULL;
    int code = (int)strtol(at + strlen(s->end), &end, 10);
    size_t line = (size_t)(end + 1 - at);
    size_t after = s->n - (size_t)(at - s->text);

    drop_preamble(s);
    take(s, s->n - after, line, ret_output);
    ret_output->code = code;

    err_ignore(ftruncate(s->stderr_fd, 0) == 0 ? ERR_OK : ERR_IO,
               "old warnings then appear in a later error");
    return code == 0 ? ERR_OK : ERR_INVALID;
}

enum err shell_line(struct shell *shell, uint32_t timeout_ms, char *ret, size_t size)
{
    struct shell *s = shell;
    int64_t until = now_ms() + timeout_ms;
    char *end = NULL;
    while (s->n == 0 || (end = memchr(s->text, '\n', s->n)) == NULL) {
        TRY(receive_more(s, until));
    }

    struct shell_output line;
    take(s, (size_t)(end - s->text), 1, &line);
    bool fits = line.n < size;
    snprintf(ret, size, "%s", line.text);
    shell_output_free(&line);
    return fits ? ERR_OK : ERR_TRUNCATED;
}
