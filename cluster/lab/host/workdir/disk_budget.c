#include "cluster/lab/host/workdir/disk_budget.h"

#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"
#include "node/runtime/call_log.h"
#include "node/runtime/spine.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ROOM_FILE        "trim.room"
#define ROOM_BYTES       500000 /* for the carried events of the processes */
#define ROOM_PHONE_BYTES 2000   /* and of each phone */

size_t disk_budget_files(const struct cluster *c,
                         struct disk_budget_file ret[DISK_BUDGET_FILES_MAX])
{
    size_t n = 0;
    ret[n++] = (struct disk_budget_file){.name = "operator/" SPINE_FILE, .of_operator = true};

    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const struct topology_proc *p = &c->topology.procs[i];
        ret[n] = (struct disk_budget_file){.legs = false};
        snprintf(ret[n++].name, DISK_BUDGET_NAME_LEN, "%s/" SPINE_FILE, p->name);

        if (p->kind == PROC_FLEET) {
            ret[n] = (struct disk_budget_file){.legs = true};
            snprintf(ret[n++].name, DISK_BUDGET_NAME_LEN, "%s/" CALL_LOG_FILE, p->name);
        }
    }
    return n;
}

int disk_budget_read_trimmed(const struct cluster *c, bool carried, struct trimmed **ret)
{
    char procs[WORKDIR_PATH_MAX];
    workdir_path(c, procs, sizeof procs, "proc");

    const enum err err = trimmed_read(procs, carried ? &c->topology : NULL, ret);
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err),
                             err == ERR_IO ? WORKDIR_MAKE_READABLE
                                           : "rehome down --destroy --no-report",
                             "cannot read %s/" TRIMMED_FILE ": %s", procs, err_text(err));
    }
    return OUTCOME_DONE;
}

void disk_budget_hold_room(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, ROOM_FILE);
    const int fd = open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd < 0) {
        return;
    }

    (void)fallocate(fd, 0, 0, ROOM_BYTES + (off_t)c->topology.phones_n * ROOM_PHONE_BYTES);
    close(fd);
}

static enum err write_with_room(const struct cluster *c, const char *path, const char *text,
                                size_t length)
{
    const enum err err = workdir_write(path, text, length);
    if (err == ERR_OK || (errno != ENOSPC && errno != EDQUOT)) {
        return err;
    }

    char room[WORKDIR_PATH_MAX];
    workdir_path(c, room, sizeof room, ROOM_FILE);
    (void)unlink(room);
    return workdir_write(path, text, length);
}

int disk_budget_write_trimmed(const struct cluster *c, const struct trimmed *t)
{
    char path[WORKDIR_PATH_MAX], line[SPINE_LINE_MAX];
    char *text = NULL;
    size_t length = 0;

    FILE *out = memory_text(&text, &length);
    char *head = trimmed_head(t);
    fprintf(out, "%s\n", head);
    free(head);
    for (size_t i = 0; i < t->carried_n; i++) {
        const size_t n = spine_format(&c->topology, &t->carried[i], line);
        (void)fwrite(line, 1, n, out);
    }
    memory_text_end(out);

    int code = OUTCOME_DONE;
    workdir_path(c, path, sizeof path, "proc/" TRIMMED_FILE);
    if (write_with_room(c, path, text, length) != ERR_OK) {
        code = outcome_error(OUTCOME_IO, "rehome runs prune", "cannot write %s: %s", path,
                             strerror(errno));
    }
    owner_inherit(path);
    free(text);
    return code;
}

static json_t *lengths_of(const struct cluster *c)
{
    struct disk_budget_file files[DISK_BUDGET_FILES_MAX];
    const size_t n = disk_budget_files(c, files);
    json_t *lengths = json_object();

    for (size_t i = 0; i < n; i++) {
        char path[WORKDIR_PATH_MAX];
        struct stat st;
        workdir_path(c, path, sizeof path, "proc/%s", files[i].name);
        if (stat(path, &st) == 0) {
            json_object_set_new(lengths, files[i].name, json_integer(st.st_size));
        }
    }
    return lengths;
}

/* A process that left the topology and came back has new files, which must be read from their
 * start. */
static int forget_lost_files(const struct cluster *c, const json_t *lengths)
{
    struct trimmed *t = NULL;
    TRY(disk_budget_read_trimmed(c, true, &t));
    if (t == NULL) {
        return OUTCOME_DONE;
    }

    const char *name = NULL;
    json_t *offset = NULL;
    void *next = NULL;
    json_object_foreach_safe(t->offsets, next, name, offset)
    {
        if (json_integer_value(json_object_get(lengths, name)) < json_integer_value(offset)) {
            json_object_del(t->offsets, name);
        }
    }

    const int code = disk_budget_write_trimmed(c, t);
    trimmed_free(&t);
    return code;
}

int disk_budget_begin_life(const struct cluster *c, int64_t bytes)
{
    char path[WORKDIR_PATH_MAX];
    struct budget b = {.bytes = BUDGET_DEFAULT};
    if (budget_read(c->folder, &b)) {
        json_decref(b.earlier);
    }
    if (bytes != 0) {
        b.bytes = bytes;
    }

    snprintf(b.cluster, sizeof b.cluster, "%s", c->name);
    if (realpath("/proc/self/exe", b.command) == NULL ||
        realpath(c->workdir.root, b.workdir) == NULL) {
        return outcome_error(OUTCOME_IO, NULL, "cannot find this program: %s", strerror(errno));
    }

    disk_budget_hold_room(c);
    b.earlier = lengths_of(c);
    char *text = budget_text(&b);
    int code = forget_lost_files(c, b.earlier);

    workdir_path(c, path, sizeof path, BUDGET_FILE);
    if (code == OUTCOME_DONE && workdir_write(path, text, strlen(text)) != ERR_OK) {
        code = outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }
    free(text);
    json_decref(b.earlier);
    return code;
}

/* -- What `status` says. -- */

static void look_at_trims(const struct cluster *c, struct disk_budget_state *s)
{
    char procs[WORKDIR_PATH_MAX];
    struct trimmed *t = NULL;
    workdir_path(c, procs, sizeof procs, "proc");
    err_ignore(trimmed_read(procs, NULL, &t), "every command that judges reports it");

    if (t != NULL && t->began_us == c->began_us && t->cut_us != 0) {
        s->cut_wall_us = t->cut_wall_us;
        for (size_t i = 0; i < t->findings_n; i++) {
            if (t->findings[i].verdict == VERDICT_FAIL) {
                text_add(s->failed, sizeof s->failed, "%s%s", s->failed[0] != '\0' ? ", " : "",
                         t->findings[i].id);
            }
        }
    }
    trimmed_free(&t);
}

void disk_budget_look(const struct cluster *c, struct disk_budget_state *s)
{
    char free_text[BUDGET_TEXT_LEN], need_text[BUDGET_TEXT_LEN];
    struct budget b = {.bytes = BUDGET_DEFAULT};
    if (budget_read(c->folder, &b)) {
        json_decref(b.earlier);
    }

    *s = (struct disk_budget_state){.budget_bytes = b.bytes,
                                    .used_bytes = budget_measure(c->folder, &c->topology).total,
                                    .free_bytes = workdir_free_bytes(c->folder)};
    look_at_trims(c, s);

    const int64_t need = max(b.bytes - s->used_bytes, INT64_C(0)) + DISK_BUDGET_RESERVE;
    if (s->free_bytes >= 0 && s->free_bytes < need) {
        snprintf(s->warning, sizeof s->warning,
                 "the disk may fill up: it has %s free, and the cluster may need %s more",
                 budget_size(s->free_bytes, free_text), budget_size(need, need_text));
        s->advice = "rehome runs prune";
    } else if (s->used_bytes > b.bytes) {
        snprintf(s->warning, sizeof s->warning, "events and logs take more than their budget");
        s->advice = "rehome runs trim";
    }
}

json_t *disk_budget_json(const struct disk_budget_state *s)
{
    char stamp[TRIMMED_STAMP_LEN];
    return json_pack("{s:I, s:I, s:o?, s:s?, s:s?, s:s?}", "budget_bytes",
                     (json_int_t)s->budget_bytes, "used_bytes", (json_int_t)s->used_bytes,
                     "free_bytes", s->free_bytes >= 0 ? json_integer(s->free_bytes) : NULL,
                     "trimmed_before",
                     s->cut_wall_us != 0 ? trimmed_stamp(s->cut_wall_us, stamp) : NULL, "failed",
                     s->failed[0] != '\0' ? s->failed : NULL, "warning",
                     s->warning[0] != '\0' ? s->warning : NULL);
}

const char *disk_budget_text(const struct disk_budget_state *s, char *ret, size_t size)
{
    char used[BUDGET_TEXT_LEN], budget[BUDGET_TEXT_LEN], stamp[TRIMMED_STAMP_LEN];
    snprintf(ret, size, "%s of %s", budget_size(s->used_bytes, used),
             budget_size(s->budget_bytes, budget));

    if (s->cut_wall_us != 0) {
        text_add(ret, size, ", trimmed before %s", trimmed_stamp(s->cut_wall_us, stamp));
    }
    if (s->failed[0] != '\0') {
        text_add(ret, size, "; FAILED in that part: %s", s->failed);
    }
    return ret;
}
