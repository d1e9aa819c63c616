#include "cluster/lab/breaking/fault_log.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/spine.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* An upper bound for the bytes of one entry, which has a line for each process and its delay. */
#define ROOM ((PROCS_MAX + 2) * 512)

static int fail(const char *path)
{
    return outcome_error(OUTCOME_IO, "make room there, then: rehome faults", "cannot write %s: %s",
                         path, strerror(errno));
}

/* Open the log, and create it if needed. On failure, prints the error and returns -1. */
static int open_log(const struct cluster *c, char path[WORKDIR_PATH_MAX], int *ret_code)
{
    workdir_proc_path(c, "operator", "", path, WORKDIR_PATH_MAX);
    *ret_code = workdir_make_folder(path);
    if (*ret_code != OUTCOME_DONE) {
        return -1;
    }

    workdir_proc_path(c, "operator", SPINE_FILE, path, WORKDIR_PATH_MAX);
    int fd = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    *ret_code = fd < 0 ? fail(path) : OUTCOME_DONE;
    return fd;
}

/* The size up to the end of the last complete line. A killed writer may have left part of one. */
static int64_t size_of(int fd)
{
    char text[SPINE_LINE_MAX];
    int64_t size = (int64_t)lseek(fd, 0, SEEK_END);
    int64_t from = max(size - (int64_t)sizeof text, 0);
    ssize_t n = size > 0 ? pread(fd, text, sizeof text, (off_t)from) : 0;

    while (n > 0 && text[n - 1] != '\n') {
        n--;
    }
    return n > 0 ? from + n : 0;
}

int fault_log_check(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, "operator", SPINE_FILE, path, sizeof path);
    return workdir_check_file(path);
}

int64_t fault_log_size(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, "operator", SPINE_FILE, path, sizeof path);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }

    const int64_t size = size_of(fd);
    close(fd);
    return size;
}

/* A file system that does not support fallocate is assumed to have room. */
int fault_log_room(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    int code = OUTCOME_DONE;
    int fd = open_log(c, path, &code);
    if (fd < 0) {
        return code;
    }

    if (fallocate(fd, FALLOC_FL_KEEP_SIZE, (off_t)fault_log_size(c), ROOM) != 0 &&
        (errno == ENOSPC || errno == EDQUOT || errno == EFBIG || errno == EIO)) {
        code = fail(path);
    }
    close(fd);
    return code;
}

/* An event's sequence number is its line number, so that the judges find no gap in the sequence. */
static uint64_t lines_in(int fd)
{
    char text[16384];
    uint64_t n = 0;
    ssize_t got = 0;
    (void)lseek(fd, 0, SEEK_SET);
    while ((got = read(fd, text, sizeof text)) > 0) {
        for (ssize_t i = 0; i < got; i++) {
            n += text[i] == '\n';
        }
    }
    return n;
}

static struct event event_at(enum event_kind kind, int64_t at_us, int64_t wall_us, uint64_t seq)
{
    const int64_t clock = loop_clock();
    return (struct event){.kind = kind,
                          .at.us = at_us,
                          .wall_us = wall_us,
                          .hlc.v = (uint64_t)(wall_us / 1000) << 16,
                          .proc.v = PROCS_MAX + 1, /* the operator is not in the topology */
                          /* The operator has one incarnation for each boot of this machine. */
                          .incarnation.v = clock != 0 ? (uint64_t)clock : 1,
                          .seq = seq};
}

static void put_event(const struct cluster *c, FILE *out, const struct event *e)
{
    char line[SPINE_LINE_MAX];
    const size_t length = spine_format(&c->topology, e, line);
    (void)fwrite(line, 1, length, out);
}

/* A cut is dated by its order, so that no effect comes before it. If the machine was slow to put it
 * in place, the judges must not count that time against the cluster. */
static void put_delay(const struct cluster *c, FILE *out, const struct fault *f, uint64_t *seq)
{
    if ((faults_is_cut(f) || f->kind == FAULT_UNPLUG) && f->took_us > LOOP_LATE_US) {
        struct event e =
            event_at(EVENT_LOOP_LATE, f->at_us + f->took_us, f->wall_us + f->took_us, ++*seq);
        e.value = f->took_us;
        e.value2 = f->took_us;
        put_event(c, out, &e);
    }
}

static void put_one(const struct cluster *c, FILE *out, enum event_kind kind, const struct fault *f,
                    struct proc_id peer, uint64_t seq)
{
    struct event e = kind == EVENT_FAULT ? event_at(kind, f->at_us, f->wall_us, seq)
                                         : event_at(kind, tick_now_us(), tick_wall_us(), seq);
    const struct fault_event fault = faults_describe(f);
    fault_event_write(&fault, peer, &e);

    /* Scripts search the text for the amounts as they were typed. */
    char params[FAULT_PARAMS_TEXT_LEN];
    const size_t used = strlen(e.text);
    snprintf(e.text + used, sizeof e.text - used, "%s", fault_params_text(&f->params, params));

    put_event(c, out, &e);
}

/* Format a line for each process that these faults affect. The caller frees the text. */
static char *lines_of(const struct cluster *c, enum event_kind kind,
                      const struct fault *const *faults, uint32_t n, uint64_t seq, size_t *ret_size)
{
    char *text = NULL;
    FILE *out = memory_text(&text, ret_size);
    for (uint32_t i = 0; i < n; i++) {
        const struct fault *f = faults[i];
        uint64_t met = faults_affected(&c->topology, f);
        for (uint16_t v = 0; v <= c->topology.procs_n; v++) {
            if ((met >> v & 1) != 0) {
                put_one(c, out, kind, f, (struct proc_id){v}, ++seq);
            }
        }
        if (kind == EVENT_FAULT) {
            put_delay(c, out, f, &seq);
        }
    }
    memory_text_end(out);
    return text;
}

int fault_log_write(const struct cluster *c, enum event_kind kind,
                    const struct fault *const *faults, uint32_t n)
{
    char path[WORKDIR_PATH_MAX];
    size_t size = 0;
    int code = OUTCOME_DONE;
    int fd = n > 0 ? open_log(c, path, &code) : -1;
    if (fd < 0) {
        return code;
    }

    off_t before = (off_t)size_of(fd);
    char *text = lines_of(c, kind, faults, n, lines_in(fd), &size);
    bool good = ftruncate(fd, before) == 0;
    ssize_t done = good ? write(fd, text, size) : -1;
    if (done != (ssize_t)size) {
        if (done >= 0) {
            errno = ENOSPC;
        }
        code = fail(path);
        err_ignore(ftruncate(fd, before) == 0 ? ERR_OK : ERR_IO, "the next write truncates it");
    }

    free(text);
    close(fd);
    return code;
}
