#include "cluster/lab/program/user_program.h"

#include "cluster/judge/store/run_programs.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/fault/userns.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/lab/program/descendants.h"
#include "cluster/lab/program/user_output.h"
#include "cluster/terminal/tick.h"
#include "node/base/memory.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

#define SHELL       "/bin/sh"
#define LOOK_MS     50   /* how often the keeper looks for children that have ended */
#define KILL_MS     2000 /* a process that outlasts SIGKILL so long is stuck in the kernel */
#define CHUNK_BYTES 16384
#define DRAIN_MAX   64 /* chunks that are read after the end */
#define CANNOT_RUN  126
#define BY_SIGNAL   128

/* What the keeper found, in memory that it shares with the command. */
struct ending {
    int64_t at_us; /* 0: the program has not ended */
    int code;
    bool stopped;
    uint64_t lines_n;
};

struct user_program {
    char *command;
    pid_t keeper;  /* 0: it has ended */
    int lifeline;  /* the keeper stops the program when this socket is shut or closed */
    FILE *stamped; /* a file without a name, for user_output */
    int64_t began_us;
    struct ending *ending;
};

/* -- The program. -- */

[[noreturn]] static void give_up(const char *what)
{
    dprintf(STDERR_FILENO, "rehome: cannot %s: %s\n", what, strerror(errno));
    _exit(CANNOT_RUN);
}

static void set_environment(const json_t *variables)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_t *all = json_deep_copy(variables);
    json_object_foreach(all, name, value)
    {
        char bytes[PIPE_BUF];
        (void)setenv(name, json_text_bytes(value, bytes, sizeof bytes), 1);
    }

    /* The terminal only collects lines: nobody can see a colour, or leave a pager. */
    (void)setenv("TERM", "dumb", 1);
    (void)setenv("NO_COLOR", "1", 1);
    (void)setenv("PAGER", "cat", 1);
    (void)unsetenv("NOTIFY_SOCKET");
}

[[noreturn]] static void become_program(const struct user_program_spec *spec, int output)
{
    const int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
    if (dup2(output, STDOUT_FILENO) < 0 || dup2(output, STDERR_FILENO) < 0 ||
        dup2(nothing, STDIN_FILENO) < 0) {
        give_up("redirect its output");
    }

    /* A script that ends its children with `kill 0` must not hit the keeper. */
    (void)setpgid(0, 0);
    const struct cluster *c = spec->cluster;
    if (proc_id_some(spec->beside) && backend_of(c)->enter(c, spec->beside) != ERR_OK) {
        give_up("enter the network of the cluster");
    }
    if (!owner_become(c->folder, SHELL)) {
        give_up("become the owner of the cluster");
    }
    if (!userns_drop()) {
        give_up("drop the capabilities of the user namespace");
    }

    /* Ignored and blocked signals are inherited. */
    sigset_t none;
    sigemptyset(&none);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);
    (void)signal(SIGQUIT, SIG_DFL);

    set_environment(spec->variables);
    execl(SHELL, "sh", "-c", "--", spec->command, (char *)NULL);
    give_up("run " SHELL);
}

/* -- The keeper. -- */

struct keeper {
    pid_t program;
    int output; /* -1: at its end */
    int lifeline, log;
    uint64_t logged;
    int64_t stopping_us; /* since when; 0: the program may run */
    struct user_output lines;
    struct ending *ending;
};

/* The keeper never execs, so it would hold the command's locks, sockets and stdout open. */
static void close_others(const int kept[], size_t kept_n)
{
    DIR *list = opendir("/proc/self/fd");
    const int nothing = open("/dev/null", O_RDWR | O_CLOEXEC);
    for (const struct dirent *entry; list != NULL && (entry = readdir(list)) != NULL;) {
        const int fd = (int)strtol(entry->d_name, NULL, 10);
        bool keep = entry->d_name[0] == '.' || fd == dirfd(list) || fd == nothing;
        for (size_t i = 0; i < kept_n; i++) {
            keep = keep || fd == kept[i];
        }

        if (!keep && fd <= STDERR_FILENO) {
            (void)dup2(nothing, fd);
        } else if (!keep) {
            close(fd);
        }
    }

    if (list != NULL) {
        closedir(list);
    }
}

/* A pseudo-terminal that passes bytes unchanged, or else a pipe: the end to read, the end to
 * write. */
static bool open_output(int ret[2])
{
    struct termios mode;
    ret[0] = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC);
    const char *name = ret[0] >= 0 && unlockpt(ret[0]) == 0 ? ptsname(ret[0]) : NULL;
    ret[1] = name != NULL ? open(name, O_RDWR | O_NOCTTY | O_CLOEXEC) : -1;
    if (ret[1] < 0 || tcgetattr(ret[1], &mode) != 0) {
        return pipe2(ret, O_CLOEXEC) == 0;
    }

    cfmakeraw(&mode);
    return tcsetattr(ret[1], TCSANOW, &mode) == 0;
}

/* Returns whether there was output. */
static bool read_output(struct keeper *k)
{
    char bytes[CHUNK_BYTES];
    const ssize_t n = read(k->output, bytes, sizeof bytes);
    if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR)) {
        k->output = -1;
    }
    if (n <= 0) {
        return false;
    }

    user_output_take(&k->lines, bytes, (size_t)n, tick_now_us());
    if (k->logged < USER_PROGRAM_LOG_MAX && write(k->log, bytes, (size_t)n) > 0) {
        k->logged += (uint64_t)n;
    }
    return true;
}

/* Returns whether a descendant is left. */
static bool reap(struct keeper *k)
{
    int status = 0;
    pid_t pid = 0;
    while ((pid = waitpid(-1, &status, WNOHANG)) > 0) {
        if (pid == k->program) {
            k->ending->code =
                WIFEXITED(status) ? WEXITSTATUS(status) : BY_SIGNAL + WTERMSIG(status);
            k->ending->at_us = tick_now_us();
        }
    }
    return pid == 0;
}

static void begin_to_stop(struct keeper *k)
{
    k->stopping_us = tick_now_us();
    k->lifeline = -1;
    k->ending->stopped = k->ending->at_us == 0;
    (void)descendants_signal(SIGTERM);
    (void)descendants_signal(SIGCONT);
}

/* A daemon that the program has started stays a child of the keeper, which must not wait for it.
 * Look twice, because one look misses a process that forks and exits meanwhile. */
static bool has_only_daemons(const struct keeper *k)
{
    if (k->stopping_us == 0 || k->ending->at_us == 0 || descendants_signal(0) > 0) {
        return false;
    }
    return descendants_signal(0) == 0;
}

/* What the shell leaves in the background goes on, as it does after `program &` in a terminal. */
static void watch(struct keeper *k)
{
    while (reap(k) && !has_only_daemons(k)) {
        struct pollfd fds[] = {{k->output, POLLIN, 0}, {k->lifeline, POLLIN, 0}};
        (void)poll(fds, 2, LOOK_MS);
        if (fds[0].revents != 0) {
            (void)read_output(k);
        }
        if (k->stopping_us == 0 && (fds[1].revents != 0 || tick_interrupted())) {
            begin_to_stop(k);
        }

        const int64_t waited_ms = k->stopping_us != 0 ? (tick_now_us() - k->stopping_us) / 1000 : 0;
        if (waited_ms > USER_PROGRAM_GRACE_MS + KILL_MS) {
            return;
        }
        if (waited_ms > USER_PROGRAM_GRACE_MS) {
            (void)descendants_signal(SIGKILL);
        }
    }
}

[[noreturn]] static void become_keeper(const struct user_program_spec *spec,
                                       const struct user_program *p, int lifeline, int log)
{
    struct keeper k = {
        .lifeline = lifeline, .log = log, .lines.out = p->stamped, .ending = p->ending};
    int output[2];

    (void)setsid(); /* ^C is for the command, which then stops the program in good order */
    tick_catch_interrupts();
    descendants_adopt();
    close_others((const int[]){lifeline, log, fileno(p->stamped), userns_root()}, 4);
    if (!open_output(output)) {
        _exit(CANNOT_RUN);
    }

    k.program = fork();
    if (k.program < 0) {
        _exit(CANNOT_RUN);
    }
    if (k.program == 0) {
        become_program(spec, output[1]);
    }

    close(output[1]);
    k.output = output[0];
    (void)fcntl(k.output, F_SETFL, O_NONBLOCK);
    watch(&k);

    int chunks = 0;
    while (chunks < DRAIN_MAX && read_output(&k)) {
        chunks++;
    }
    user_output_end(&k.lines);
    k.ending->lines_n = k.lines.lines_n;
    _exit(fflush(p->stamped) == 0 ? 0 : 1);
}

/* -- The command's side. -- */

static void free_program(struct user_program **program)
{
    struct user_program *p = *program;
    if (p->stamped != NULL) {
        fclose(p->stamped);
    }
    if (p->lifeline >= 0) {
        close(p->lifeline);
    }

    (void)munmap(p->ending, sizeof *p->ending);
    free(p->command);
    free(p);
    *program = NULL;
}

/* On failure, see errno. */
static bool start_keeper(const struct user_program_spec *spec, struct user_program *p, int log)
{
    int ends[2];
    const int memory = memfd_create("lines", MFD_CLOEXEC);
    p->stamped = memory >= 0 ? fdopen(memory, "w+") : NULL;
    if (p->stamped == NULL || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        return false;
    }

    fflush(NULL);
    p->lifeline = ends[0];
    p->began_us = tick_now_us();
    p->keeper = fork();
    if (p->keeper == 0) {
        close(ends[0]);
        become_keeper(spec, p, ends[1], log);
    }

    close(ends[1]);
    return p->keeper > 0;
}

int user_program_start(const struct user_program_spec *spec, struct user_program **ret_program)
{
    const int log = open(spec->log, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (log < 0) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", spec->log);
    }
    owner_inherit(spec->log);

    struct user_program *p = memory_new(1, sizeof *p);
    p->command = memory_string(spec->command);
    p->lifeline = -1;
    p->ending =
        mmap(NULL, sizeof *p->ending, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    memory_need(p->ending != MAP_FAILED);
    p->ending->code = CANNOT_RUN;
    user_output_clean(p->command);

    int code = OUTCOME_DONE;
    if (!start_keeper(spec, p, log)) {
        code = outcome_error(OUTCOME_IO, NULL, "cannot start %s: %s", p->command, strerror(errno));
        free_program(&p);
    }

    close(log);
    *ret_program = p;
    return code;
}

bool user_program_ended(struct user_program *p)
{
    if (p->keeper != 0 && waitpid(p->keeper, NULL, WNOHANG) != 0) {
        p->keeper = 0;
    }
    return p->keeper == 0 || p->ending->at_us != 0;
}

bool user_program_unstarted(struct user_program *p)
{
    return user_program_ended(p) && !p->ending->stopped &&
           run_programs_is_unstarted(p->ending->code) &&
           p->ending->at_us - p->began_us <= USER_PROGRAM_START_MS * INT64_C(1000);
}

void user_program_stop(struct user_program *p)
{
    (void)shutdown(p->lifeline, SHUT_WR);
}

static json_t *lines_json(FILE *stamped)
{
    json_t *lines = json_array();
    char line[USER_OUTPUT_LINE_LEN + 32];

    if (fseek(stamped, 0, SEEK_SET) != 0) {
        return lines;
    }

    while (fgets(line, sizeof line, stamped) != NULL) {
        char *text = NULL;
        const json_int_t at_us = strtoll(line, &text, 10);
        text[strcspn(text, "\n")] = '\0';
        if (text[0] == ' ') {
            json_array_append_new(lines, json_pack("[I, o]", at_us, json_text_of(text + 1)));
        }
    }
    return lines;
}

json_t *user_program_finish(struct user_program **program)
{
    struct user_program *p = *program;
    user_program_stop(p);
    while (p->keeper != 0 && waitpid(p->keeper, NULL, 0) < 0 && errno == EINTR) {
    }

    const struct ending *e = p->ending;
    const int64_t ended_us = e->at_us != 0 ? e->at_us : tick_now_us();
    json_t *result = json_pack(
        "{s:o, s:I, s:I, s:i, s:b, s:I, s:o}", "command", json_text_of(p->command), "began_us",
        (json_int_t)p->began_us, "ended_us", (json_int_t)ended_us, "exit", e->code, "stopped",
        e->stopped, "lines_n", (json_int_t)e->lines_n, "lines", lines_json(p->stamped));

    free_program(program);
    return result;
}
