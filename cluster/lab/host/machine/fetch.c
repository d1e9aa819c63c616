/* The position is saved after the lines, so an interrupted fetch is truncated and repeated. A file
 * is synced on its machine first, because after a power cut it continues from its end on disk. */
#include "cluster/lab/host/machine/fetch.h"

#include "cluster/judge/store/runfile.h"
#include "cluster/lab/host/disk/disk_look.h"
#include "cluster/lab/host/machine/clocks.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "node/base/checksum.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/runtime/call_log.h"
#include "node/runtime/sip_log.h"
#include "node/runtime/spine.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define CHUNK_BYTES 4000000
#define RECORDS     "icm.db"
#define CURSOR_FILE "proc/%s/%s.taken"
#define FETCH_MS    120000
#define LEFT_BYTES  65536 /* a writer that starts looks at the end of its file */

/* How far a file has been fetched. Local bytes beyond `here` are from an unfinished fetch. */
struct cursor {
    int64_t there; /* the offset in the machine's file */
    int64_t here;  /* the length of the local copy at that point */
    struct clocks_life life;
    int64_t last_n;     /* the length of the last line, which the next fetch reads again */
    uint64_t last_sum;  /* its checksum */
    uint64_t first_sum; /* the checksum of the first line; 0: unknown */
    int64_t broke_at;   /* the offset at which the file no longer matched; 0: it does */
};

struct fetch {
    const struct cluster *c;
    struct machines_layout layout;
    struct clocks clocks;
    bool before_run;
    int code;
};

static struct cursor read_cursor(const struct cluster *c, const char *proc, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    struct cursor at = {0};
    workdir_path(c, path, sizeof path, CURSOR_FILE, proc, name);

    FILE *in = fopen(path, "re");
    if (in != NULL) {
        if (fscanf(in,
                   "%" SCNd64 " %" SCNd64 " %" SCNd64 " %" SCNd64 " %" SCNd64 " %" SCNx64
                   " %" SCNx64 " %" SCNd64,
                   &at.there, &at.here, &at.life.boot_us, &at.life.began_us, &at.last_n,
                   &at.last_sum, &at.first_sum, &at.broke_at) < 2) {
            at = (struct cursor){0};
        }
        fclose(in);
    }
    return at;
}

static bool write_cursor(const struct cluster *c, const char *proc, const char *name,
                         const struct cursor *at)
{
    char path[WORKDIR_PATH_MAX];
    char text[192];
    int n = snprintf(text, sizeof text,
                     "%" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %" PRIx64
                     " %" PRIx64 " %" PRId64 "\n",
                     at->there, at->here, at->life.boot_us, at->life.began_us, at->last_n,
                     at->last_sum, at->first_sum, at->broke_at);
    workdir_path(c, path, sizeof path, CURSOR_FILE, proc, name);
    return workdir_write(path, text, (size_t)n) == ERR_OK;
}

/* The checksum of the first line of a text. */
static uint64_t line_sum(const char *text, size_t n)
{
    const char *end = memchr(text, '\n', n);
    return checksum_fnv1a(CHECKSUM_BEGIN, text, end != NULL ? (size_t)(end - text) : n);
}

/* Convert the complete lines of `text` to our clocks and append them to a file. Returns the bytes
 * of `text` that were consumed, or -1 if the write failed. */
static int64_t append(struct fetch *f, const char *proc, const char *path, const char *text,
                      size_t n, struct cursor *at)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) {
        return -1;
    }

    FILE *out = NULL;
    if (ftruncate(fd, at->here) == 0 && lseek(fd, at->here, SEEK_SET) >= 0) {
        out = fdopen(fd, "w");
    }
    if (out == NULL) {
        close(fd);
        return -1;
    }

    size_t used = 0;
    for (const char *end = NULL; (end = memchr(text + used, '\n', n - used)) != NULL;) {
        size_t length = (size_t)(end - (text + used));
        char *line = clocks_line(&f->clocks, proc, text + used, length, &at->life);
        if (line != NULL) {
            fprintf(out, "%s\n", line);
        } else {
            fprintf(out, "%.*s\n", (int)length, text + used);
        }
        free(line);

        at->last_n = length < LEFT_BYTES ? (int64_t)length + 1 : 0;
        at->last_sum = line_sum(text + used, length);
        used += length + 1;
    }

    bool good = fflush(out) == 0;
    at->here = ftell(out);
    if (fclose(out) != 0 || !good) {
        return -1;
    }
    return (int64_t)used;
}

/* Whether the machine's file, of `size` bytes, still has the last line that was fetched from it. */
static bool goes_on(const struct cursor *asked, int64_t size, const char *text, size_t n)
{
    return size >= asked->there && (asked->last_n == 0 || line_sum(text, n) == asked->last_sum);
}

/* Whether a file that no longer matches is an older copy, and not a new file. `text` is its start,
 * which fetch_free_originals may have turned into zeros. */
static bool is_older_copy(const struct cursor *at, const char *text, size_t n)
{
    return text[0] == '\0' || at->first_sum == 0 || line_sum(text, n) == at->first_sum;
}

/* Append what a machine sent for the cursor `asked` from its file, which has `size` bytes. Another
 * fetch may have stored a part of it since. The caller holds the file's lock. false: a write
 * failed. */
static bool store(struct fetch *f, struct proc_id id, const char *name, const struct cursor *asked,
                  int64_t size, const char *text, size_t n)
{
    char path[WORKDIR_PATH_MAX];
    const char *proc = topology_name(&f->c->topology, id);
    struct cursor at = read_cursor(f->c, proc, name);
    if (at.broke_at != asked->broke_at) {
        return true;
    }

    if (!goes_on(asked, size, text, n)) {
        /* The start of the file will tell what became of it. */
        const struct cursor start = {
            .here = at.here, .first_sum = at.first_sum, .broke_at = at.there};
        return at.there != asked->there || write_cursor(f->c, proc, name, &start);
    }

    if (at.broke_at != 0 && is_older_copy(&at, text, n)) {
        /* It is unknown where the two copies part. Miss some lines rather than take any twice. */
        at.there = min(at.broke_at, size);
        at.broke_at = 0;
        const bool noted = f->before_run || clocks_note_went_back(f->c, id) == OUTCOME_DONE;
        return noted && write_cursor(f->c, proc, name, &at);
    }

    const int64_t stored = at.there - (asked->there - asked->last_n);
    if (stored < 0 || stored >= (int64_t)n) {
        return true;
    }

    /* Read the clocks only now: they are measured before a process starts, so they cover all that
     * it has written. */
    clocks_read_for(f->c, proc, &f->clocks);
    workdir_proc_path(f->c, proc, name, path, sizeof path);
    const int64_t used = append(f, proc, path, text + stored, n - (size_t)stored, &at);
    if (used <= 0) {
        return used == 0;
    }

    if (at.there == 0) {
        at.first_sum = line_sum(text, n);
        at.broke_at = 0;
    }
    at.there += used;
    return write_cursor(f->c, proc, name, &at);
}

/* Store a machine's answer: "SIZE\n", then the file's content from the last line of `asked`.
 * Returns whether there may be more to fetch. */
static bool store_answer(struct fetch *f, struct proc_id id, const char *name,
                         const struct shell_output *output, const struct cursor *asked)
{
    char path[WORKDIR_PATH_MAX];
    const char *proc = topology_name(&f->c->topology, id);
    char *rest = NULL;
    const int64_t size = strtoll(output->text, &rest, 10);
    if (rest == output->text || *rest != '\n' || size == asked->there) {
        return false; /* no such file yet, or nothing new */
    }
    rest++;
    const size_t n = output->n - (size_t)(rest - output->text);

    if (clocks_are_due(f->c, id, CLOCKS_AGE_MAX) &&
        clocks_measure_again(f->c, id) != OUTCOME_DONE) {
        f->code = OUTCOME_IO;
        return false;
    }

    /* The lock is not held while a machine is asked, which may take minutes. */
    workdir_proc_path(f->c, proc, name, path, sizeof path);
    const int lock = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (lock < 0 || flock(lock, LOCK_EX) != 0 || !store(f, id, name, asked, size, rest, n)) {
        f->code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    if (lock >= 0) {
        close(lock);
    }

    return !goes_on(asked, size, rest, n) || (n >= CHUNK_BYTES && memchr(rest, '\n', n) != NULL);
}

/* Report an unreachable machine once per outage, because a command that follows events fetches
 * repeatedly. */
static void report_unreachable(const struct fetch *f, const struct machines_job *job)
{
    static bool reported[PROCS_MAX + 1];
    bool away = job->err != ERR_OK && job->err != ERR_INVALID;
    bool was_reported = reported[job->to.v];
    reported[job->to.v] = away;
    if (!away || was_reported) {
        return;
    }
    outcome_progress("%s cannot be reached: its output since the last fetch is not recorded",
                     topology_name(&f->c->topology, job->to));
}

/* A shell pattern for the stamps of the folders whose lines are taken. Those of a stranger would be
 * judged as this run's. Before the run, `up` may yet adopt the folder. */
static const char *own_stamps(const struct fetch *f, const char *proc, char ret[IDENTITY_TEXT_LEN])
{
    const uint64_t cluster = disk_look_cluster_id(f->c);
    if (f->before_run) {
        snprintf(ret, IDENTITY_TEXT_LEN, "*");
    } else if (cluster == 0) {
        snprintf(ret, IDENTITY_TEXT_LEN, "*' %s '*", proc);
    } else {
        snprintf(ret, IDENTITY_TEXT_LEN, "*' %016" PRIx64 " %s '*", cluster, proc);
    }
    return ret;
}

/* The script syncs the file before it reads. Otherwise a power cut could shorten the file below our
 * offset, and we would miss the lines written after the reboot. */
static struct machines_job lines_job(const struct fetch *f, struct proc_id id, const char *name,
                                     const struct cursor *at)
{
    const int64_t from = at->there - at->last_n;
    const char *proc = topology_name(&f->c->topology, id);
    char own[IDENTITY_TEXT_LEN];
    return machines_job(id,
                        "d='%s/%s'; f=\"$d/%s\"; stamp=\n"
                        "[ ! -e \"$d/" IDENTITY_FILE "\" ] || read -r stamp <\"$d/" IDENTITY_FILE
                        "\"\n"
                        "case $stamp in '' | %s) ;; *) f= ;; esac\nif [ -e \"$f\" ]; then\n"
                        "size=$(stat -c %%s \"$f\") && echo \"$size\" &&\n"
                        "left=$((size - %" PRId64 ")) && { [ $left -le %d ] || left=%d; } &&\n"
                        "{ [ $size -le %" PRId64 " ] || { sync \"$f\" && tail -c +%" PRId64
                        " \"$f\" | head -c $left; }; }\nfi",
                        f->layout.state, proc, name, own_stamps(f, proc, own), from, CHUNK_BYTES,
                        CHUNK_BYTES, at->there, from + 1);
}

/* Fetch the file `name` of a set of processes, to its end. */
static void fetch_lines(struct fetch *f, const char *name, uint64_t procs)
{
    const struct topology *t = &f->c->topology;
    struct machines_job jobs[PROCS_MAX];
    struct cursor asked[PROCS_MAX];

    while (procs != 0 && f->code == OUTCOME_DONE) {
        uint32_t n = 0;
        for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
            if (proc_set_has(procs, id)) {
                asked[n] = read_cursor(f->c, topology_name(t, id), name);
                jobs[n] = lines_job(f, id, name, &asked[n]);
                n++;
            }
        }
        machines_run(f->c, jobs, n, FETCH_MS);

        procs = 0;
        for (uint32_t i = 0; i < n; i++) {
            struct machines_job *job = &jobs[i];
            report_unreachable(f, job);
            if (job->err == ERR_OK && store_answer(f, job->to, name, &job->output, &asked[i])) {
                procs |= proc_set_of(job->to);
            }
            shell_output_free(&job->output);
        }
    }
}

/* Run a job and save its output as the file `name`. If the call records cannot be fetched, mark the
 * old copy as out of date. */
static void fetch_whole(struct fetch *f, struct machines_job job, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    char late[WORKDIR_PATH_MAX + sizeof RUNFILE_LATE];

    machines_run(f->c, &job, 1, FETCH_MS);
    report_unreachable(f, &job);

    workdir_proc_path(f->c, topology_name(&f->c->topology, job.to), name, path, sizeof path);
    snprintf(late, sizeof late, "%s" RUNFILE_LATE, path);
    if (job.err != ERR_OK && strcmp(name, RECORDS) == 0 && access(path, F_OK) == 0) {
        err_ignore(workdir_write(late, "", 0), "the old copy then passes for current");
    } else {
        (void)unlink(late);
    }

    if (job.err == ERR_OK && workdir_write(path, job.output.text, job.output.n) != ERR_OK) {
        f->code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    shell_output_free(&job.output);
}

static void fetch_log(struct fetch *f, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&f->c->topology, id);
    char unit[2 * NAME_LEN];
    proc_remote_unit(p, unit, sizeof unit);

    if (f->layout.units) {
        fetch_whole(f, machines_job(id, "journalctl -q --no-pager -o cat -u %s", unit), "log");
    } else {
        fetch_whole(f, machines_job(id, "cat '%s/%s/log'", f->layout.state, p->name), "log");
    }
}

/* The controller's own program copies the database, so that the copy is a consistent snapshot. */
static void fetch_records(struct fetch *f, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&f->c->topology, id);
    if (p->kind == PROC_ICM) {
        fetch_whole(f,
                    machines_job(id,
                                 "d=$(mktemp -d) && '%s/%s' --copy '%s/%s/" RECORDS
                                 "' \"$d/copy\" && cat \"$d/copy\"; e=$?; rm -rf \"$d\"; (exit $e)",
                                 f->layout.programs, proc_program(p->kind), f->layout.state,
                                 p->name),
                    RECORDS);
    }
}

/* A node's two files become one here. */
static void fetch_sip(struct fetch *f, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&f->c->topology, id);
    if (p->kind == PROC_NODE && f->c->topology.sip_n > 0) {
        fetch_whole(f,
                    machines_job(id,
                                 "for f in " SIP_LOG_OLDER_FILE " " SIP_LOG_FILE
                                 "; do\nf='%s/%s/'$f\n[ ! -e \"$f\" ] || cat \"$f\"\ndone",
                                 f->layout.state, p->name),
                    SIP_LOG_FILE);
    }
}

static void fetch_logs_and_records(struct fetch *f)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(f->c, path, sizeof path, "ssh/fetch.lock");
    const int lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock < 0 || flock(lock, LOCK_EX) != 0) {
        f->code = outcome_errno(OUTCOME_IO, errno, "cannot lock %s", path);
    }

    for (struct proc_id id = {1}; id.v <= f->c->topology.procs_n && f->code == OUTCOME_DONE;
         id.v++) {
        fetch_log(f, id);
        fetch_records(f, id);
        fetch_sip(f, id);
    }

    if (lock >= 0) {
        close(lock);
    }
}

static void fetch_all_lines(struct fetch *f)
{
    fetch_lines(f, SPINE_FILE, UINT64_MAX);
    fetch_lines(f, CALL_LOG_FILE, design_kind(&f->c->topology, PROC_FLEET));
}

int fetch_before_run(const struct cluster *c)
{
    struct fetch f = {.c = c, .before_run = true};
    if (machines_layout(c, &f.layout)) {
        fetch_all_lines(&f);
    }
    return f.code;
}

static bool needs_measuring(const struct cluster *c, struct proc_id id, enum clocks_age age)
{
    const bool answers =
        !machines_is_silent(c, id) && !machines_is_off(c, topology_name(&c->topology, id));
    return answers && clocks_are_due(c, id, age);
}

int fetch_take(const struct cluster *c, bool all)
{
    struct fetch f = {.c = c};
    if (!machines_layout(c, &f.layout)) {
        return OUTCOME_DONE; /* the cluster was never started */
    }

    fetch_all_lines(&f);
    if (!all || f.code != OUTCOME_DONE) {
        return f.code;
    }

    for (struct proc_id id = {1}; id.v <= c->topology.procs_n; id.v++) {
        if (needs_measuring(c, id, CLOCKS_AGE_ANY)) {
            TRY(clocks_measure_again(c, id));
        }
    }

    fetch_logs_and_records(&f);
    return f.code;
}

static int rewind_file(const struct cluster *c, const char *proc, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, proc, name, path, sizeof path);
    const int lock = open(path, O_WRONLY | O_CLOEXEC);
    if (lock < 0) {
        return errno == ENOENT ? OUTCOME_DONE
                               : outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    const bool locked = flock(lock, LOCK_EX) == 0;
    const struct cursor old = read_cursor(c, proc, name);
    const struct cursor at = {.here = old.here, .life = old.life};

    int code = OUTCOME_DONE;
    if (!locked || !write_cursor(c, proc, name, &at)) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write beside %s", path);
    }
    close(lock);
    return code;
}

int fetch_rewind(const struct cluster *c, struct proc_id id)
{
    const char *proc = topology_name(&c->topology, id);
    TRY(rewind_file(c, proc, SPINE_FILE));
    return rewind_file(c, proc, CALL_LOG_FILE);
}

void fetch_free_originals(const struct cluster *c)
{
    const struct topology *t = &c->topology;
    struct machines_layout layout;
    struct machines_job jobs[PROCS_MAX];
    if (!machines_layout(c, &layout)) {
        return;
    }

    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const char *name = topology_name(t, id);
        jobs[id.v - 1] = machines_job(
            id,
            "punch() { f='%s/%s/'$1; [ $2 -eq 0 ] || [ \"$(stat -c %%s \"$f\")\" -lt $2 ] ||\n"
            "fallocate --punch-hole --offset 0 --length $2 \"$f\"; }\n"
            "punch " SPINE_FILE " %" PRId64 " && punch " CALL_LOG_FILE " %" PRId64,
            layout.state, name,
            max(read_cursor(c, name, SPINE_FILE).there - LEFT_BYTES, INT64_C(0)),
            max(read_cursor(c, name, CALL_LOG_FILE).there - LEFT_BYTES, INT64_C(0)));
    }
    machines_run(c, jobs, t->procs_n, FETCH_MS);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (jobs[i].err != ERR_OK) {
            outcome_progress("the machine of %s keeps its events until the next trim",
                             t->procs[i].name);
        }
        shell_output_free(&jobs[i].output);
    }
}

int fetch_events_of(const struct cluster *c, struct proc_id id)
{
    struct fetch f = {.c = c};
    if (!machines_layout(c, &f.layout)) {
        return OUTCOME_DONE;
    }

    fetch_lines(&f, SPINE_FILE, proc_set_of(id));

    if (needs_measuring(c, id, CLOCKS_AGE_USUAL)) {
        TRY(clocks_measure_again(c, id));

        /* Old measurements are thinned out, so convert the legs while theirs are all there. */
        fetch_lines(&f, CALL_LOG_FILE, design_kind(&c->topology, PROC_FLEET) & proc_set_of(id));
    }
    return f.code;
}
