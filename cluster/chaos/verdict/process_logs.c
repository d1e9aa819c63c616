#include "cluster/chaos/verdict/process_logs.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/store/trimmed.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/process/proc.h"
#include "node/base/minmax.h"
#include "node/runtime/os/log.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Open the last PROCESS_LOGS_BYTES_MAX of a log; NULL if there is none. */
static FILE *open_end(const char *path)
{
    FILE *log = fopen(path, "re");
    if (log != NULL) {
        const long from = max(proc_log_size(path) - PROCESS_LOGS_BYTES_MAX, 0L);
        (void)fseek(log, (long)trimmed_skip(fileno(log), from), SEEK_SET);
    }
    return log;
}

/* -- The last error. The lines are those of node/runtime/os/log.h. -- */

static bool begins(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* The rest of the line after a key, or NULL. */
static const char *after(const char *line, const char *key)
{
    const char *at = strstr(line, key);
    return at != NULL ? at + strlen(key) : NULL;
}

/* The quoted explanation in a line that may be fatal, or NULL. Journal lines have no level. */
static const char *explanation_of(const char *line)
{
    const char *level = after(line, " level=");
    if ((level != NULL && !begins(level, "error ")) || after(line, " carry_on=") != NULL) {
        return NULL;
    }

    const char *reason = after(line, " reason=\"");
    return reason != NULL ? reason : after(line, " what=\"");
}

/* Copy the text up to one of the characters `ends`, without `folder` in its paths. */
static void quote(const char *text, const char *ends, const char *folder,
                  char ret[PROCESS_LOGS_ERROR_LEN])
{
    size_t n = 0;
    while (*text != '\0' && strchr(ends, *text) == NULL && n + 1 < PROCESS_LOGS_ERROR_LEN) {
        if (begins(text, folder) && text[strlen(folder)] == '/') {
            text += strlen(folder) + 1;
        } else {
            ret[n++] = *text++;
        }
    }
    ret[n] = '\0';
}

void process_logs_last_error(FILE *log, const char *folder, char ret[PROCESS_LOGS_ERROR_LEN])
{
    char *line = NULL;
    size_t room = 0;
    bool takes_plain = false;
    ret[0] = '\0';

    while (getline(&line, &room, log) > 0) {
        const char *event = after(line, "event=");
        const char *explanation = explanation_of(line);

        if (event != NULL && (begins(event, "start ") || begins(event, "stop "))) {
            ret[0] = '\0';
        } else if (explanation != NULL) {
            quote(explanation, "\"\n", folder, ret);
        } else if (event == NULL && takes_plain && !begins(line, LOG_NEXT)) {
            quote(line, "\n", folder, ret); /* a failed assertion, for example */
        }

        /* A plain line after an explanation only sums it up. In the journal, which has no times,
         * plain lines are routine. */
        takes_plain = begins(line, "time=") && explanation == NULL;
    }
    free(line);
}

json_t *process_logs_errors(const struct cluster *c)
{
    json_t *errors = json_object();
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        char path[WORKDIR_PATH_MAX], error[PROCESS_LOGS_ERROR_LEN];
        workdir_proc_path(c, name, "log", path, sizeof path);
        FILE *log = open_end(path);
        if (log == NULL) {
            continue;
        }

        process_logs_last_error(log, c->folder, error);
        fclose(log);

        struct proc_pid pid;
        if (error[0] != '\0' && proc_read(c, name, &pid) == PROC_STATE_DEAD) {
            json_object_set_new(errors, name, json_text_of(error));
        }
    }
    return errors;
}

/* -- The copies. -- */

static const char *path_in(const char *run_folder, const char *file, char ret[PATH_MAX])
{
    snprintf(ret, PATH_MAX, "%s/" RECORDING_LOGS "/%s", run_folder, file);
    return ret;
}

static int copy_end(const char *from, const char *run_folder, const char *file)
{
    char path[PATH_MAX];
    TRY(workdir_make_output(path_in(run_folder, "", path)));
    FILE *log = open_end(from);
    if (log == NULL) {
        return OUTCOME_DONE;
    }

    /* A trim leaves zeros before the first line. */
    struct out_file copy;
    FILE *out = out_file_begin(&copy);
    for (int byte = getc(log); byte != EOF; byte = getc(log)) {
        if (byte != '\0') {
            putc(byte, out);
        }
    }

    fclose(log);
    return out_file_end(&copy, path_in(run_folder, file, path));
}

void process_logs_keep(const struct cluster *c, const char *run_folder)
{
    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < c->topology.procs_n && code == OUTCOME_DONE; i++) {
        char from[WORKDIR_PATH_MAX], file[NAME_LEN + sizeof ".log"];
        workdir_proc_path(c, c->topology.procs[i].name, "log", from, sizeof from);
        snprintf(file, sizeof file, "%s.log", c->topology.procs[i].name);
        code = copy_end(from, run_folder, file);
    }
}

/* The name of the next log in a folder, or NULL. */
static const char *next_log(DIR *folder)
{
    for (const struct dirent *e = readdir(folder); e != NULL; e = readdir(folder)) {
        const char *dot = strrchr(e->d_name, '.');
        if (dot != NULL && strcmp(dot, ".log") == 0) {
            return e->d_name;
        }
    }
    return NULL;
}

int process_logs_copy(const char *run_folder, const char *to_folder)
{
    char path[PATH_MAX];
    process_logs_remove(to_folder);
    DIR *folder = opendir(path_in(run_folder, "", path));
    if (folder == NULL) {
        return OUTCOME_DONE;
    }

    int code = OUTCOME_DONE;
    for (const char *file = next_log(folder); file != NULL && code == OUTCOME_DONE;
         file = next_log(folder)) {
        code = copy_end(path_in(run_folder, file, path), to_folder, file);
    }
    closedir(folder);
    return code;
}

void process_logs_remove(const char *run_folder)
{
    char path[PATH_MAX];
    DIR *folder = opendir(path_in(run_folder, "", path));
    if (folder == NULL) {
        return;
    }

    for (const char *file = next_log(folder); file != NULL; file = next_log(folder)) {
        (void)unlink(path_in(run_folder, file, path));
    }
    closedir(folder);
    (void)rmdir(path_in(run_folder, "", path));
}
