#include "cluster/lab/host/disk/disk_witness.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/owner.h"
#include "node/base/minmax.h"
#include "node/runtime/call_log.h"
#include "node/runtime/os/state.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define COUNT_LEN 32

static const char *spare_path(const struct cluster *c, const char *name, const char *file,
                              char ret[WORKDIR_PATH_MAX])
{
    workdir_path(c, ret, WORKDIR_PATH_MAX, "%s.%s", file, name);
    return ret;
}

/* Link a file anew, because it may have been replaced. A link across a mounted disk fails, and the
 * one from before the mount then stays. */
static void link_spare(const struct cluster *c, const char *name, const char *file)
{
    char path[WORKDIR_PATH_MAX], spare[WORKDIR_PATH_MAX], fresh[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, file, path, sizeof path);
    const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    if (fd >= 0) {
        close(fd);
        owner_give(c->folder); /* it skips a file that has two links */
    }

    if (link(path, spare_path(c, name, "link", fresh)) == 0) {
        (void)rename(fresh, spare_path(c, name, file, spare));
    }
    (void)unlink(fresh);
}

void disk_witness_link(const struct cluster *c, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    link_spare(c, p->name, SPINE_FILE);
    if (p->kind == PROC_FLEET) {
        link_spare(c, p->name, CALL_LOG_FILE);
    }
}

static void restore_spare(const struct cluster *c, const char *name, const char *file)
{
    char folder[WORKDIR_PATH_MAX], path[WORKDIR_PATH_MAX];
    char spare[WORKDIR_PATH_MAX], fresh[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", folder, sizeof folder);
    workdir_proc_path(c, name, file, path, sizeof path);
    if (access(spare_path(c, name, file, spare), F_OK) != 0 ||
        workdir_make_folder(folder) != OUTCOME_DONE) {
        return;
    }

    (void)unlink(spare_path(c, name, "link", fresh));
    if (link(spare, fresh) == 0) {
        (void)rename(fresh, path);
    }
    (void)unlink(fresh);
}

void disk_witness_restore(const struct cluster *c, const char *name)
{
    restore_spare(c, name, SPINE_FILE);
    restore_spare(c, name, CALL_LOG_FILE);
}

static void evict_spare(const struct cluster *c, const char *name, const char *file)
{
    char path[WORKDIR_PATH_MAX], spare[WORKDIR_PATH_MAX], aside[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, file, path, sizeof path);
    workdir_path(c, aside, sizeof aside, "proc/%s/%s" DISK_WITNESS_EVICTED, name, file);

    struct stat theirs, ours;
    if (access(aside, F_OK) == 0 || stat(path, &theirs) != 0) {
        return;
    }

    /* A copy over the folder's files has replaced ours under both links. */
    if (stat(spare_path(c, name, file, spare), &ours) == 0 && ours.st_ino == theirs.st_ino) {
        err_ignore(workdir_write(spare, "", 0), "the run then has some events twice");
    }
    (void)rename(path, aside);
}

void disk_witness_evict(const struct cluster *c, const char *name)
{
    evict_spare(c, name, SPINE_FILE);
    evict_spare(c, name, CALL_LOG_FILE);
}

static void readmit_spare(const struct cluster *c, const char *name, const char *file)
{
    char aside[WORKDIR_PATH_MAX];
    workdir_path(c, aside, sizeof aside, "proc/%s/%s" DISK_WITNESS_EVICTED, name, file);
    restore_spare(c, name, file);
    (void)unlink(aside);
}

void disk_witness_readmit(const struct cluster *c, const char *name)
{
    readmit_spare(c, name, SPINE_FILE);
    readmit_spare(c, name, CALL_LOG_FILE);
}

void disk_witness_forget(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    (void)unlink(spare_path(c, name, SPINE_FILE, path));
    (void)unlink(spare_path(c, name, CALL_LOG_FILE, path));
    (void)unlink(spare_path(c, name, STATE_COUNT_FILE, path));
}

int disk_witness_introduce(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    (void)unlink(spare_path(c, name, STATE_COUNT_FILE, path));

    if (workdir_write(spare_path(c, name, SPINE_FILE, path), "", 0) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

bool disk_witness_exists(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    return access(spare_path(c, name, SPINE_FILE, path), F_OK) == 0;
}

/* -- The last event. -- */

/* The number after `key`, if the text begins with that; else 0. */
static uint64_t value_at(const char *text, const char *key)
{
    return strncmp(text, key, strlen(key)) == 0 ? strtoull(text + strlen(key), NULL, 10) : 0;
}

struct disk_witness_place disk_witness_last_of(const char *text, size_t n)
{
    struct disk_witness_place last = {0};
    uint64_t of_line = 0;

    /* A trim leaves zeros in place of lines, so the text is no string. A crash may cut a number
     * short, so the highest place counts. */
    for (size_t i = 0; i < n; i++) {
        of_line = text[i] == '\n' ? 0 : max(of_line, value_at(text + i, "\"incarnation\":"));
        if (of_line > last.incarnation) {
            last = (struct disk_witness_place){.incarnation = of_line};
        }
        if (of_line != 0 && of_line == last.incarnation) {
            last.seq = max(last.seq, value_at(text + i, "\"seq\":"));
        }
    }
    return last;
}

static struct disk_witness_place last_in(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return (struct disk_witness_place){0};
    }

    char text[DISK_WITNESS_TAIL + 1] = "";
    const off_t most = (off_t)sizeof text - 1;
    const off_t size = lseek(fd, 0, SEEK_END);
    const ssize_t n = pread(fd, text, (size_t)most, max(size - most, 0));
    close(fd);

    return disk_witness_last_of(text, (size_t)max(n, 0));
}

struct disk_witness_place disk_witness_last_in_folder(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, SPINE_FILE, path, sizeof path);
    return last_in(path);
}

/* -- The count of starts. -- */

uint64_t disk_witness_count_of(const char *text)
{
    const uint64_t count = strtoull(text, NULL, 10);
    return count < STATE_COUNT_MAX ? count : 0;
}

uint64_t disk_witness_count_in(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }

    char text[COUNT_LEN] = "";
    const ssize_t n = read(fd, text, sizeof text - 1);
    close(fd);
    return n > 0 ? disk_witness_count_of(text) : 0;
}

void disk_witness_note(const struct cluster *c, const char *name, uint64_t starts)
{
    char path[WORKDIR_PATH_MAX];
    if (starts <= disk_witness_count_in(spare_path(c, name, STATE_COUNT_FILE, path))) {
        return;
    }

    /* The count only grows, so its text covers the last one. It is not worth a sync. */
    const int fd = open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644);
    if (fd >= 0) {
        (void)dprintf(fd, "%" PRIu64 "\n", starts);
        close(fd);
        owner_inherit(path);
    }
}

struct disk_witness_place disk_witness_reached(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    const uint64_t noted = disk_witness_count_in(spare_path(c, name, STATE_COUNT_FILE, path));
    const struct disk_witness_place logged = backend_of(c)->away
                                                 ? disk_witness_last_in_folder(c, name)
                                                 : last_in(spare_path(c, name, SPINE_FILE, path));

    if (noted > logged.incarnation) {
        return (struct disk_witness_place){.incarnation = noted};
    }
    return logged;
}

/* Releases before 1.2 made no links. If one of them has started some process, it has started all,
 * and the others tell roughly how often. */
static uint64_t guess_incarnation(const struct cluster *c)
{
    uint64_t most = 0;
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        if (!disk_witness_exists(c, name)) {
            const uint64_t starts = disk_witness_last_in_folder(c, name).incarnation;
            most = max(most, starts);
        }
    }
    return most != 0 ? most + DISK_WITNESS_LEAP : 0;
}

uint64_t disk_witness_starts(const struct cluster *c, const char *name)
{
    const uint64_t known = disk_witness_reached(c, name).incarnation;
    if (disk_witness_exists(c, name)) {
        return known;
    }

    /* Releases before 1.2 fetched no events at `up`. */
    if (backend_of(c)->away) {
        return known == 0 && c->up ? 1 : known;
    }
    return max(known, guess_incarnation(c));
}
