#include "cluster/chaos/runner/seed_log.h"

#include "cluster/chaos/runner/parts.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/terminal/outcome.h"
#include "node/base/memory.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/uio.h>
#include <unistd.h>

#define HEAD  "sim.json"
#define LINES "seeds.jsonl"

/* The bits of a seed's state. */
#define TAKEN  1u
#define STORED 2u

typedef void line_reader(struct seed_log *log, uint64_t seed, json_t *result);

static const char *path_in(const char *folder, const char *name, char ret[PATH_MAX])
{
    snprintf(ret, PATH_MAX, "%s/%s", folder, name);
    return ret;
}

/* Give `each` the whole lines of seeds in the range. */
static int read_lines(struct seed_log *log, const char *folder, line_reader *each)
{
    char path[PATH_MAX];
    FILE *in = fopen(path_in(folder, LINES, path), "re");
    if (in == NULL) {
        return errno == ENOENT ? OUTCOME_DONE
                               : outcome_errno(OUTCOME_IO, errno, "cannot read %s", path);
    }

    char *line = NULL;
    for (size_t size = 0; getline(&line, &size, in) > 0;) {
        json_t *result = json_loads(line, 0, NULL);
        const json_t *number = json_object_get(result, "seed");
        const uint64_t seed = (uint64_t)json_integer_value(number);
        if (json_is_integer(number) && seed - log->first < log->n) {
            each(log, seed, result);
        }
        json_decref(result);
    }

    free(line);
    fclose(in);
    return OUTCOME_DONE;
}

/* One call writes the whole line, because other commands may append to the same file. */
static void append(struct seed_log *log, char *text)
{
    char newline[] = "\n";
    const struct iovec line[] = {{text, strlen(text)}, {newline, 1}};
    errno = ENOSPC; /* the reason for a short write */
    if (log->error == 0 && writev(log->fd, line, 2) != (ssize_t)line[0].iov_len + 1) {
        log->error = errno;
    }
}

void seed_log_add(struct seed_log *log, uint64_t seed, json_t *result)
{
    if (log->fd >= 0 && (log->states[seed - log->first] & STORED) == 0) {
        json_object_set_new(result, "seed", json_integer((json_int_t)seed));
        char *text = json_dumps(result, JSON_COMPACT);
        memory_need(text != NULL);
        append(log, text);
        free(text);
    }
    json_decref(result);
}

static void note_stored(struct seed_log *log, uint64_t seed, json_t *)
{
    log->states[seed - log->first] |= STORED;
}

static void take_line(struct seed_log *log, uint64_t seed, json_t *result)
{
    uint8_t *state = &log->states[seed - log->first];
    if ((*state & TAKEN) == 0 && log->take(log->context, seed, result)) {
        *state |= TAKEN;
        seed_log_add(log, seed, json_incref(result));
    }
}

static int take_folder(void *log, const char *folder, const json_t *)
{
    return read_lines(log, folder, take_line);
}

/* The old lines go first, so that they never stand under the new head. */
static int begin_anew(const struct parts *p, const char *folder)
{
    char path[PATH_MAX];
    if (unlink(path_in(folder, LINES, path)) != 0 && errno != ENOENT) {
        return outcome_errno(OUTCOME_IO, errno, "cannot replace %s", path);
    }

    json_t *head = json_object();
    int code = OUTCOME_DONE;
    parts_sign(p, head);
    if (!json_text_save(head, path_in(folder, HEAD, path))) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    json_decref(head);
    return code;
}

static int open_lines(struct seed_log *log, const struct parts *p)
{
    char path[PATH_MAX], last = '\n', nothing[] = "";
    TRY(parts_match(p, log->report) ? read_lines(log, log->report, note_stored)
                                    : begin_anew(p, log->report));

    log->fd =
        open(path_in(log->report, LINES, path), O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC, 0666);
    if (log->fd < 0) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    /* A machine that lost its power may have left half a line. */
    if (pread(log->fd, &last, 1, lseek(log->fd, 0, SEEK_END) - 1) == 1 && last != '\n') {
        append(log, nothing);
    }
    return OUTCOME_DONE;
}

/* Commands may share a folder. The lock keeps them from beginning it at the same time. */
static int open_report(struct seed_log *log, const struct parts *p)
{
    TRY(workdir_make_output(log->report));

    const int lock = open(log->report, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0) {
        return outcome_errno(OUTCOME_IO, errno, "cannot open %s", log->report);
    }

    (void)flock(lock, LOCK_EX); /* some network file systems have no locks */
    const int code = open_lines(log, p);
    close(lock);
    return code;
}

int seed_log_open(struct seed_log *log)
{
    struct parts p = {.file = HEAD,
                      .options = log->options,
                      .from = log->from,
                      .report = log->report,
                      .context = log};
    log->fd = -1;
    log->states = memory_new(log->n, sizeof *log->states);
    log->missing = memory_new(log->n, sizeof *log->missing);

    /* A folder is refused before the report is touched. */
    TRY(parts_read(&p));
    if (log->report != NULL) {
        TRY(open_report(log, &p));
    }

    p.take = take_folder;
    TRY(parts_read(&p));
    for (uint64_t i = 0; i < log->n; i++) {
        if ((log->states[i] & TAKEN) == 0) {
            log->missing[log->missing_n++] = log->first + i;
        }
    }
    return OUTCOME_DONE;
}

int seed_log_close(struct seed_log *log)
{
    if (log->fd >= 0 && close(log->fd) != 0 && log->error == 0) {
        log->error = errno;
    }
    free(log->states);
    free(log->missing);

    if (log->error != 0) {
        return outcome_errno(OUTCOME_IO, log->error, "cannot write %s/" LINES, log->report);
    }
    return OUTCOME_DONE;
}

/* A number of 64 bits may come out negative, and goes back as it was. */
json_t *seed_log_list(const uint64_t *numbers, size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        json_array_append_new(list, json_integer((json_int_t)numbers[i]));
    }
    return list;
}

bool seed_log_numbers(const json_t *list, size_t n, uint64_t *ret_numbers)
{
    for (size_t i = 0; i < n; i++) {
        if (!json_is_integer(json_array_get(list, i))) {
            return false;
        }
        ret_numbers[i] = (uint64_t)json_integer_value(json_array_get(list, i));
    }
    return json_array_size(list) == n;
}
