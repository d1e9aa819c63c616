#include "cluster/lab/host/disk/start_mark.h"

#include "cluster/lab/host/process/proc_folder.h"
#include "cluster/lab/host/workdir/owner.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#define SCHEMA      1
#define EARLIER_MAX 1000 /* for each process */

/* -- marks.json: {"schema": 1, "processes": {"sub1": {"valid": […], "earlier": […]}}} -- */

static enum err read_list(const char *path, json_t **ret)
{
    char *text = NULL;
    size_t length = 0;
    *ret = NULL;
    const enum err err = whole_file_read(path, &text, &length);
    if (err == ERR_UNKNOWN) {
        *ret = json_pack("{s:i, s:{}}", "schema", SCHEMA, "processes");
        return ERR_OK;
    }
    TRY(err);

    json_t *list = json_loadb(text, length, 0, NULL);
    free(text);
    const json_int_t schema = json_integer_value(json_object_get(list, "schema"));
    if (schema == SCHEMA && json_is_object(json_object_get(list, "processes"))) {
        *ret = list;
        return ERR_OK;
    }

    json_decref(list);
    return schema > SCHEMA ? ERR_VERSION : ERR_CORRUPT;
}

int start_mark_load(const struct cluster *c, json_t **ret_list)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, START_MARK_LIST);

    const enum err err = read_list(path, ret_list);
    if (err == ERR_VERSION) {
        return outcome_error(OUTCOME_DATA, "use the release that wrote it",
                             "%s has a format that this release does not know", path);
    }
    if (err == ERR_CORRUPT) {
        char next[ADVICE_MAX] = "rm";
        (void)advice_add(next, sizeof next, path);
        return outcome_error(OUTCOME_DATA, next,
                             "%s is damaged, so an old copy of a folder would pass for the newest. "
                             "Remove the file if you have put no folder back",
                             path);
    }
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, WORKDIR_MAKE_READABLE, "cannot read %s: %s", path,
                             strerror(errno));
    }
    return OUTCOME_DONE;
}

json_t *start_mark_peek(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, START_MARK_LIST);

    json_t *list = NULL;
    err_ignore(read_list(path, &list), "no process starts before start_mark_load has reported it");
    return list;
}

static int save(const struct cluster *c, const json_t *list)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, START_MARK_LIST);
    char *text = json_dumps(list, JSON_COMPACT);
    memory_need(text != NULL);

    const enum err err = workdir_write(path, text, strlen(text));
    const int error = errno;
    free(text);
    if (err != ERR_OK) {
        return outcome_errno(OUTCOME_IO, error, "cannot write %s", path);
    }

    owner_inherit(path);
    return OUTCOME_DONE;
}

static json_t *marks_of(const json_t *list, const char *name, const char *which)
{
    return json_object_get(json_object_get(json_object_get(list, "processes"), name), which);
}

static bool is_mark(const json_t *value, const char *mark)
{
    return json_is_string(value) && strcmp(json_string_value(value), mark) == 0;
}

static bool contains(const json_t *marks, const char *mark)
{
    for (size_t i = 0; i < json_array_size(marks); i++) {
        if (is_mark(json_array_get(marks, i), mark)) {
            return true;
        }
    }
    return false;
}

enum start_mark start_mark_judge(const json_t *list_or_null, const char *name, const char *mark)
{
    const json_t *valid = marks_of(list_or_null, name, "valid");
    if (valid == NULL) {
        return START_MARK_NEVER;
    }
    if (contains(valid, mark)) {
        return START_MARK_VALID;
    }
    if (mark[0] == '\0') {
        return START_MARK_MISSING;
    }

    const bool earlier = contains(marks_of(list_or_null, name, "earlier"), mark);
    return earlier ? START_MARK_EARLIER : START_MARK_UNKNOWN;
}

/* -- Changing the marks. -- */

/* Takes over `earlier`. */
static void set_marks(json_t *list, const char *name, const char *valid, json_t *earlier)
{
    json_object_set_new(json_object_get(list, "processes"), name,
                        json_pack("{s:[s], s:o}", "valid", valid, "earlier", earlier));
}

/* `mark` is the last of the valid ones. Those before it become earlier ones. */
static void end_other_marks(json_t *list, const char *name, const char *mark)
{
    json_t *earlier = json_array();
    json_array_extend(earlier, marks_of(list, name, "earlier"));

    const json_t *valid = marks_of(list, name, "valid");
    for (size_t i = 0; i + 1 < json_array_size(valid); i++) {
        json_array_append(earlier, json_array_get(valid, i));
    }
    while (json_array_size(earlier) > EARLIER_MAX) {
        json_array_remove(earlier, 0);
    }
    set_marks(list, name, mark, earlier);
}

static int write_mark(const struct cluster *c, struct proc_id id, const char *mark)
{
    struct proc_folder_job job = {0};
    proc_folder_add(&job, PROC_FOLDER_WRITE, START_MARK_FILE, mark);
    if (topology_proc_of(&c->topology, id)->kind == PROC_NODE) {
        proc_folder_add(&job, PROC_FOLDER_MAKE, "raft", NULL);
        proc_folder_add(&job, PROC_FOLDER_WRITE, START_MARK_OF_LOG, mark);
    }
    return proc_folder_change(c, id, &job, "write the mark of the start");
}

/* The command may be killed at any point, so both marks are valid while the files change. */
static int renew(const struct cluster *c, json_t *list, uint64_t procs, uint64_t run)
{
    uint64_t drawn = 0;
    if (getrandom(&drawn, sizeof drawn, 0) != sizeof drawn) {
        return outcome_errno(OUTCOME_IO, errno, "cannot draw a mark for the start");
    }
    char mark[START_MARK_LEN];
    snprintf(mark, sizeof mark, "%016" PRIx64, drawn);

    PROC_SET_EACH (id, procs) {
        json_t *valid = marks_of(list, topology_name(&c->topology, id), "valid");
        if (valid != NULL) {
            json_array_append_new(valid, json_string(mark));
        }
    }
    TRY(save(c, list));

    PROC_SET_EACH (id, procs) {
        TRY(write_mark(c, id, mark));
    }

    PROC_SET_EACH (id, procs & run) {
        end_other_marks(list, topology_name(&c->topology, id), mark);
    }
    return save(c, list);
}

int start_mark_renew(const struct cluster *c, uint64_t procs, uint64_t run)
{
    if (procs == 0) {
        return OUTCOME_DONE;
    }

    json_t *list = NULL;
    TRY(start_mark_load(c, &list));
    const int code = renew(c, list, procs, run);
    json_decref(list);
    return code;
}

/* The cluster abandons all that came after a copy, so only the marks before it are earlier ones. */
static json_t *marks_before(const json_t *earlier, const char *mark)
{
    json_t *before = json_array();
    for (size_t i = 0; i < json_array_size(earlier); i++) {
        if (is_mark(json_array_get(earlier, i), mark)) {
            return before;
        }
        json_array_append(before, json_array_get(earlier, i));
    }

    json_array_clear(before); /* the copy is not from this history at all */
    return before;
}

int start_mark_accept(const struct cluster *c, uint64_t procs, const char *mark)
{
    json_t *list = NULL;
    TRY(start_mark_load(c, &list));

    PROC_SET_EACH (id, procs) {
        const char *name = topology_name(&c->topology, id);
        set_marks(list, name, mark, marks_before(marks_of(list, name, "earlier"), mark));
    }

    const int code = save(c, list);
    json_decref(list);
    return code;
}

int start_mark_forget(const struct cluster *c, const char *name)
{
    json_t *list = NULL;
    TRY(start_mark_load(c, &list));

    const bool known = json_object_del(json_object_get(list, "processes"), name) == 0;
    const int code = known ? save(c, list) : OUTCOME_DONE;
    json_decref(list);
    return code;
}
