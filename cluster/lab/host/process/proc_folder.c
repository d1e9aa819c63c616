#include "cluster/lab/host/process/proc_folder.h"

#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/runtime/identity.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_reached.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is_missing(const char *path)
{
    return access(path, F_OK) != 0 && (errno == ENOENT || errno == ENOTDIR);
}

/* A script for the folder of a process on another machine, which it knows as $d. */
static FILE *begin_script(const struct cluster *c, struct machines_job *job, size_t *size,
                          struct machines_layout *ret_layout)
{
    (void)machines_layout(c, ret_layout);
    FILE *out = memory_text(&job->script, size);
    fprintf(out, "(d='%s/%s'\n", ret_layout->state, topology_name(&c->topology, job->to));
    return out;
}

/* -- Reading. -- */

static bool is_node(const struct cluster *c, struct proc_id id)
{
    return topology_proc_of(&c->topology, id)->kind == PROC_NODE;
}

static size_t read_tail(const char *path, char *ret, uint32_t most)
{
    const int fd = most > 0 ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        return 0;
    }

    const off_t size = lseek(fd, 0, SEEK_END);
    const ssize_t n = pread(fd, ret, most, max(size - (off_t)most, 0));
    close(fd);
    return (size_t)max(n, 0);
}

static void read_here(const struct cluster *c, struct proc_id id,
                      const struct proc_folder_file *files, uint32_t n,
                      struct proc_folder_view *ret)
{
    /* A disk whose server has died gives an error for every file, so all would seem to exist. */
    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, topology_name(&c->topology, id), "", folder, sizeof folder);
    DIR *listing = opendir(folder);
    *ret = (struct proc_folder_view){.answered = listing != NULL || errno != ENOTCONN};
    if (listing != NULL) {
        closedir(listing);
    }

    for (uint32_t i = 0; i < n && ret->answered; i++) {
        char path[WORKDIR_PATH_MAX];
        workdir_proc_path(c, topology_name(&c->topology, id), files[i].name, path, sizeof path);

        ret->at[i].exists = !is_missing(path);
        ret->at[i].text = memory_new(files[i].tail + 1, 1);
        ret->at[i].n = read_tail(path, ret->at[i].text, files[i].tail);
    }
    ret->log_is_behind = ret->answered && is_node(c, id) && raft_reached_is_ahead(folder);
}

/* The script prints a line for each file: "-", or "+" and its tail in hexadecimal. A last line
 * "!" says that the log is behind. A disk whose server has died hides its files and cannot be
 * listed, and the script then prints nothing. */
static struct machines_job read_job(const struct cluster *c, struct proc_id id,
                                    const struct proc_folder_file *files, uint32_t n)
{
    struct machines_job job = {.to = id};
    struct machines_layout l;
    size_t size = 0;
    FILE *out = begin_script(c, &job, &size, &l);

    fprintf(out,
            "ls \"$d\" >/dev/null 2>&1 || ! grep -qF \" $d \" /proc/mounts || exit 0\n"
            "show() { [ -e \"$d/$1\" ] || { echo -; return; }\n"
            "  printf +; [ $2 = 0 ] || tail -c $2 \"$d/$1\" 2>/dev/null | basenc --base16 -w0\n"
            "  echo; }\n");
    for (uint32_t i = 0; i < n; i++) {
        fprintf(out, "show '%s' %u\n", files[i].name, files[i].tail);
    }
    if (is_node(c, id)) {
        fprintf(out, "if '%s/%s' " RAFT_REACHED_OPTION " \"$d\" >/dev/null 2>&1; then echo !; fi\n",
                l.programs, proc_program(PROC_NODE));
    }
    fprintf(out, ")");

    memory_text_end(out);
    return job;
}

/* Frees the output. */
static void take_answer(struct shell_output *output, uint32_t n, struct proc_folder_view *ret)
{
    *ret = (struct proc_folder_view){.answered = output->code == 0 && output->n > 0};
    char *rest = output->text;
    for (uint32_t i = 0; i < n && ret->answered; i++) {
        const char *line = strsep(&rest, "\n");
        ret->answered = line != NULL && (line[0] == '+' || line[0] == '-');
        if (!ret->answered) {
            break;
        }

        ret->at[i].exists = line[0] == '+';
        ret->at[i].n = (strlen(line) - 1) / 2;
        ret->at[i].text = memory_new(ret->at[i].n + 1, 1);
        for (size_t k = 0; k < ret->at[i].n; k++) {
            const char digits[] = {line[1 + 2 * k], line[2 + 2 * k], '\0'};
            ret->at[i].text[k] = (char)strtoul(digits, NULL, 16);
        }
    }

    ret->log_is_behind = ret->answered && rest != NULL && rest[0] == '!';
    shell_output_free(output);
}

void proc_folder_read(const struct cluster *c, uint64_t procs, const struct proc_folder_file *files,
                      uint32_t n, struct proc_folder_view ret[PROCS_MAX + 1])
{
    ASSERT(n <= PROC_FOLDER_FILES_MAX);
    struct machines_job jobs[PROCS_MAX];
    uint32_t jobs_n = 0;
    PROC_SET_EACH (id, procs) {
        ret[id.v] = (struct proc_folder_view){.answered = false};
        if (!backend_of(c)->away) {
            read_here(c, id, files, n, &ret[id.v]);
        } else if (machines_known(c) && !machines_is_silent(c, id)) {
            jobs[jobs_n++] = read_job(c, id, files, n);
        }
    }

    machines_run(c, jobs, jobs_n, MACHINES_ASK_MS);
    for (uint32_t i = 0; i < jobs_n; i++) {
        take_answer(&jobs[i].output, n, &ret[jobs[i].to.v]);
    }
}

int proc_folder_read_one(const struct cluster *c, struct proc_id id,
                         const struct proc_folder_file *files, uint32_t n,
                         struct proc_folder_view *ret)
{
    ASSERT(n <= PROC_FOLDER_FILES_MAX);
    if (!backend_of(c)->away) {
        read_here(c, id, files, n, ret);
        return OUTCOME_DONE;
    }

    struct shell_output output = {.code = -1};
    TRY(machines_do(c, read_job(c, id, files, n), MACHINES_ASK_MS, "look at the folder", &output));
    take_answer(&output, n, ret);
    return OUTCOME_DONE;
}

void proc_folder_view_deinit(struct proc_folder_view *view)
{
    for (uint32_t i = 0; i < PROC_FOLDER_FILES_MAX; i++) {
        free(view->at[i].text);
    }
    *view = (struct proc_folder_view){.answered = false};
}

/* -- Changing. -- */

void proc_folder_add(struct proc_folder_job *job, enum proc_folder_verb verb, const char *file,
                     const char *with)
{
    ASSERT(job->n < PROC_FOLDER_STEPS_MAX);
    ASSERT(strchr(file, '\'') == NULL && (with == NULL || strchr(with, '\'') == NULL));

    job->at[job->n++] = (struct proc_folder_step){verb, file, with};
}

/* false: see errno. */
static bool step_here(const char *folder, const struct proc_folder_step *s)
{
    char path[WHOLE_FILE_PATH_LEN + NAME_LEN], other[WHOLE_FILE_PATH_LEN + NAME_LEN];
    snprintf(path, sizeof path, "%s/%s", folder, s->file);

    switch (s->verb) {
    case PROC_FOLDER_WRITE:
        if (whole_file_write(path, s->with, strlen(s->with), 0644) != ERR_OK) {
            return false;
        }
        owner_inherit(path);
        return true;
    case PROC_FOLDER_MAKE:
        if (mkdir(path, 0700) != 0) {
            return errno == EEXIST;
        }
        owner_inherit(path);
        return true;
    case PROC_FOLDER_REMOVE:
        return is_missing(path) || unlink(path) == 0;
    case PROC_FOLDER_MOVE:
        if (is_missing(path)) {
            return true;
        }
        snprintf(other, sizeof other, "%s/%s", folder, s->with);
        workdir_remove(other);
        return whole_file_rename(path, other) == ERR_OK;
    case PROC_FOLDER_SWEEP:
        return state_sweep(folder, s->file, (const char *const[]){s->with, NULL}, IDENTITY_FILE) ==
               ERR_OK;
    }
    UNREACHABLE("every verb is handled");
}

static void step_there(FILE *out, const struct proc_folder_step *s)
{
    fprintf(out, "f='%s' with='%s'\n", s->file, s->with != NULL ? s->with : "");
    switch (s->verb) {
    case PROC_FOLDER_WRITE:
        fprintf(out, "printf %%s \"$with\" >\"$f.new\"; chmod 644 \"$f.new\"; own \"$f.new\"\n"
                     "sync \"$f.new\"; mv \"$f.new\" \"$f\"\n"
                     "case $f in */*) sync \"${f%%/*}\" ;; esac\n");
        return;
    case PROC_FOLDER_MAKE:
        fprintf(out, "[ -e \"$f\" ] || { mkdir -m 700 \"$f\"; own \"$f\"; }\n");
        return;
    case PROC_FOLDER_REMOVE:
        fprintf(out, "rm -f \"$f\"\n");
        return;
    case PROC_FOLDER_MOVE:
        fprintf(out, "if [ -e \"$f\" ]; then rm -rf \"$with\"; mv \"$f\" \"$with\"; fi\n");
        return;
    case PROC_FOLDER_SWEEP:
        fprintf(out, "mkdir \"$f\"; own \"$f\"\n"
                     "for x in *; do case $x in \"$with\" | " IDENTITY_FILE " | " STATE_LOST_FOUND
                     ") ;; *) [ ! -e \"$x\" ] || mv \"$x\" \"$f\" ;; esac; done\n"
                     "sync \"$f\" .; [ ! -e " IDENTITY_FILE " ] || mv " IDENTITY_FILE " \"$f\"\n");
        return;
    }
    UNREACHABLE("every verb is handled");
}

static int change_there(const struct cluster *c, struct proc_id id,
                        const struct proc_folder_job *steps, const char *what)
{
    struct machines_job job = {.to = id};
    struct machines_layout l;
    size_t size = 0;
    FILE *out = begin_script(c, &job, &size, &l);

    /* The script is the subject of no `&&` or `if`, or `set -e` would do nothing. */
    fprintf(out, "set -e; own() { %s \"$1\"; }\n", l.units ? "chown rehome:rehome" : "true");
    fprintf(out, "mkdir -p \"$d\"; cd \"$d\"; own .; sync ..\n");
    for (uint32_t i = 0; i < steps->n; i++) {
        step_there(out, &steps->at[i]);
        fprintf(out, "sync .\n");
    }
    fprintf(out, ")");

    memory_text_end(out);
    return machines_do(c, job, MACHINES_START_MS, what, NULL);
}

int proc_folder_change(const struct cluster *c, struct proc_id id,
                       const struct proc_folder_job *job, const char *what)
{
    if (job->n == 0) {
        return OUTCOME_DONE;
    }
    if (backend_of(c)->away) {
        return change_there(c, id, job, what);
    }

    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, topology_name(&c->topology, id), "", folder, sizeof folder);
    TRY(workdir_make_folder(folder));

    for (uint32_t i = 0; i < job->n; i++) {
        if (!step_here(folder, &job->at[i])) {
            return outcome_errno(OUTCOME_IO, errno, "cannot %s in %s", what, folder);
        }
    }
    return OUTCOME_DONE;
}
