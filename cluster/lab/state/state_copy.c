#include "cluster/lab/state/state_copy.h"

#include "cluster/lab/host/machine/machines.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <fnmatch.h>
#include <fts.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define FOLDER   ".copy" /* hidden, so that no run takes a copy for the file of a process */
#define FETCH_MS 120000

static char elsewhere[WORKDIR_PATH_MAX / 2];

void state_copy_beside(const char *file)
{
    if (snprintf(elsewhere, sizeof elsewhere, "%s.rehome-copy", file) >= (int)sizeof elsewhere) {
        elsewhere[0] = '\0';
    }
}

static void folder_of(const struct cluster *c, char ret[WORKDIR_PATH_MAX])
{
    if (elsewhere[0] != '\0') {
        snprintf(ret, WORKDIR_PATH_MAX, "%s", elsewhere);
    } else {
        workdir_path(c, ret, WORKDIR_PATH_MAX, FOLDER);
    }
}

/* A scratch file need not be synced. On failure, see errno. */
static bool write_plainly(const char *path, const char *bytes, size_t length)
{
    FILE *out = fopen(path, "we");
    if (out == NULL) {
        return false;
    }

    const bool written = fwrite(bytes, 1, length, out) == length;
    return fclose(out) == 0 && written;
}

static int save(const struct cluster *c, const char *name, const char *bytes, size_t length)
{
    char path[WORKDIR_PATH_MAX];
    char folder[WORKDIR_PATH_MAX];
    folder_of(c, path);
    text_add(path, sizeof path, "/%s", name);
    memcpy(folder, path, sizeof folder);
    TRY(workdir_make_folder(dirname(folder)));

    if (!write_plainly(path, bytes, length)) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

static bool matches(const char *const patterns[], const char *name)
{
    for (size_t i = 0; patterns[i] != NULL; i++) {
        if (fnmatch(patterns[i], name, FNM_PATHNAME) == 0) {
            return true;
        }
    }
    return false;
}

/* -- On this machine. -- */

static int cannot_read(const char *path, int error)
{
    return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(error));
}

static int copy_file(const struct cluster *c, const char *path, const char *name)
{
    char *bytes = NULL;
    size_t length = 0;
    if (whole_file_read(path, &bytes, &length) != ERR_OK) {
        return cannot_read(path, errno);
    }

    const int code = save(c, name, bytes, length);
    free(bytes);
    return code;
}

static int copy_here(const struct cluster *c, struct proc_id id, const char *const patterns[])
{
    char state[WORKDIR_PATH_MAX];
    workdir_proc_path(c, topology_name(&c->topology, id), "", state, sizeof state);
    char *const roots[] = {state, NULL};
    FTS *walk = fts_open(roots, FTS_LOGICAL, NULL);
    memory_need(walk != NULL);

    int code = OUTCOME_DONE;
    for (const FTSENT *e = NULL; code == OUTCOME_DONE && (e = fts_read(walk)) != NULL;) {
        const bool failed =
            e->fts_info == FTS_DNR || e->fts_info == FTS_NS || e->fts_info == FTS_ERR;

        /* A file that is listed and then gone was renamed by a process that runs. The copy would
         * lack it under both names. */
        const bool deep = e->fts_level > FTS_ROOTLEVEL;
        const char *name = deep ? e->fts_path + strlen(state) + 1 : "";
        if (failed && (e->fts_errno != ENOENT || (deep && matches(patterns, name)))) {
            code = cannot_read(e->fts_path, e->fts_errno);
        } else if (e->fts_info == FTS_F && deep && matches(patterns, name)) {
            code = copy_file(c, e->fts_path, name);
        }
    }

    fts_close(walk);
    return code;
}

/* -- On another machine. -- */

static int fetch_file(const struct cluster *c, const struct machines_layout *l, struct proc_id id,
                      const char *name)
{
    struct shell_output output;
    const struct machines_job job =
        machines_job(id, "cat '%s/%s/%s'", l->state, topology_name(&c->topology, id), name);
    TRY(machines_do(c, job, FETCH_MS, "read its state", &output));

    const int code = save(c, name, output.text, output.n);
    shell_output_free(&output);
    return code;
}

static int copy_there(const struct cluster *c, struct proc_id id, const char *const patterns[])
{
    struct machines_layout l;
    const char *proc = topology_name(&c->topology, id);
    if (!machines_layout(c, &l) || machines_is_new(c, proc)) {
        return OUTCOME_DONE; /* it has never run */
    }

    /* The state on a machine that another cluster has taken is not ours. */
    struct shell_output names;
    const struct machines_job job =
        machines_job(id,
                     "[ \"$(cat '%s/cluster' 2>/dev/null)\" != '%s' ] || [ ! -e '%s/%s' ] ||"
                     " find -L '%s/%s' -type f ! -path \"*'*\" -printf '%%P\\n'",
                     l.etc, l.owner, l.state, proc, l.state, proc);
    TRY(machines_do(c, job, MACHINES_ASK_MS, "read its state", &names));

    int code = OUTCOME_DONE;
    char *rest = names.text;
    for (const char *name = NULL; code == OUTCOME_DONE && (name = strsep(&rest, "\n")) != NULL;) {
        if (matches(patterns, name)) {
            code = fetch_file(c, &l, id, name);
        }
    }

    shell_output_free(&names);
    return code;
}

int state_copy_take(const struct cluster *c, struct proc_id id, const char *const patterns[],
                    char ret_folder[WORKDIR_PATH_MAX])
{
    state_copy_remove(c);
    folder_of(c, ret_folder);

    /* What is left of the last copy would pass for files of this process. */
    if (access(ret_folder, F_OK) == 0) {
        return outcome_error(OUTCOME_EXISTS, NULL, "cannot remove %s", ret_folder);
    }

    if (backend_of(c)->away) {
        return copy_there(c, id, patterns);
    }
    return copy_here(c, id, patterns);
}

void state_copy_remove(const struct cluster *c)
{
    char folder[WORKDIR_PATH_MAX];
    folder_of(c, folder);
    workdir_remove(folder);
}
