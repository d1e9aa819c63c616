#include "cluster/lab/breaking/unexpected_exits.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/process/proc.h"
#include "node/base/minmax.h"
#include "node/runtime/spine.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

/* Tell from the end of its event file how a process ended. A killed process logs no process_stop
 * event, one that got SIGTERM logs it without a text, and one that failed gives the reason. Returns
 * whether it ended by itself. */
static bool read_how(const struct cluster *c, const char *name, char ret_how[FAULTS_TEXT_LEN])
{
    static const char stop[] = "\"kind\":\"process_stop\"";
    static const char why[] = "\"text\":\"";
    char path[WORKDIR_PATH_MAX];
    char text[4 * SPINE_LINE_MAX + 1] = "";
    workdir_proc_path(c, name, SPINE_FILE, path, sizeof path);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    snprintf(ret_how, FAULTS_TEXT_LEN, "was killed, or crashed");
    if (fd < 0) {
        return false;
    }

    const off_t most = (off_t)sizeof text - 1;
    off_t size = lseek(fd, 0, SEEK_END);
    ssize_t n = pread(fd, text, (size_t)most, max(size - most, 0));
    close(fd);
    text[max(n, 0)] = '\0';

    char *end = strstr(text, stop);
    if (end == NULL || strstr(end, "\"kind\":\"process_start\"") != NULL) {
        return false;
    }

    end[strcspn(end, "\n")] = '\0';
    const char *reason = strstr(end, why);
    if (reason == NULL) {
        snprintf(ret_how, FAULTS_TEXT_LEN, "was told to end");
        return false;
    }

    reason += strlen(why);
    snprintf(ret_how, FAULTS_TEXT_LEN, "ended by itself: %.*s", (int)strcspn(reason, "\""), reason);
    return true;
}

/* The mark is the date 0 on the pid file. It needs no room on the disk, and it goes with the life
 * that it is about: a start writes that file anew, and a `down` that ends removes it. */
void unexpected_exits_expect(const struct cluster *c, const char *name)
{
    static const struct timespec times[2] = {{.tv_nsec = UTIME_OMIT}, {0}};
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "pid", path, sizeof path);
    (void)utimensat(AT_FDCWD, path, times, AT_SYMLINK_NOFOLLOW);
}

static bool is_expected(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    struct stat st;
    workdir_proc_path(c, name, "pid", path, sizeof path);
    return stat(path, &st) == 0 && st.st_mtime == 0;
}

static json_t *exit_json(const struct cluster *c, const char *name)
{
    char how[FAULTS_TEXT_LEN] = "was stopped by a `down` that did not finish";
    const bool by_down = is_expected(c, name);
    const bool by_itself = !by_down && read_how(c, name, how);
    return json_pack("{s:s, s:s, s:b, s:b}", "target", name, "how", how, "by_itself", by_itself,
                     "by_down", by_down);
}

static bool is_known(const struct faults *faults, const char *name)
{
    for (uint32_t i = 0; i < faults->n; i++) {
        const struct fault *f = &faults->at[i];
        if (strcmp(f->target, name) == 0 && f->service == SERVICE_NONE &&
            fault_row(f->kind)->life == FAULT_LIFE_ENDS) {
            return true;
        }
    }
    return false;
}

json_t *unexpected_exits_json(const struct cluster *c, const struct faults *faults)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        if (!is_known(faults, name) && proc_ended(c, name)) {
            json_array_append_new(list, exit_json(c, name));
        }
    }
    return list;
}

void unexpected_exits_text(const json_t *one, char ret[FAULTS_TEXT_LEN],
                           char ret_undo[FAULTS_TEXT_LEN])
{
    const char *name = json_string_value(json_object_get(one, "target"));
    const char *how = json_string_value(json_object_get(one, "how"));
    const bool by_others = !json_is_true(json_object_get(one, "by_itself")) &&
                           !json_is_true(json_object_get(one, "by_down"));
    snprintf(ret, FAULTS_TEXT_LEN, "%s %s%s", name, how, by_others ? ", not by rehome" : "");
    snprintf(ret_undo, FAULTS_TEXT_LEN, "rehome start %s", name);
}

/* Any order to a dead disk unmounts it, but a running process still has its files open there. */
static bool has_dead_disk(const struct cluster *c, const char *name, bool runs)
{
    char folder[WORKDIR_PATH_MAX];
    struct statfs fs;
    workdir_proc_path(c, name, "", folder, sizeof folder);
    if (statfs(folder, &fs) != 0) {
        return errno == ENOTCONN;
    }
    return runs && fs.f_type != FUSE_SUPER_MAGIC;
}

json_t *unexpected_exits_disks_json(const struct cluster *c)
{
    json_t *list = json_array();
    if (!c->disks || backend_of(c)->away) {
        return list;
    }

    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        struct proc_pid pid;
        const bool runs = proc_read(c, name, &pid) != PROC_STATE_DEAD;
        if (!script_has_disk(&c->topology.procs[i]) || !has_dead_disk(c, name, runs)) {
            continue;
        }

        json_t *undo = runs ? json_sprintf("rehome kill %s; rehome start %s", name, name)
                            : json_sprintf("rehome start %s", name);
        json_array_append_new(list, json_pack("{s:s, s:o}", "target", name, "undo", undo));
    }
    return list;
}
