#include "cluster/lab/state/stored_backup.h"

#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/disk/disk_look.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/plural.h"
#include "node/base/stamp.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

/* Two notes in the cluster's folder. The first has the id of the cluster whose backup was restored
 * last. The second has a line "FROM TO" for each era that gave up the entries between those two,
 * and a line "INDEX INDEX" for each entry that a restore has brought back. */
#define RESTORED_FROM "restored-from.id"
#define GIVEN_UP      "given-up"

#define STAGED     ".rehome-part"
#define OTHER_FILE "rehome raft backup OTHER_FILE"
#define MOVE_AWAY  "move that file away, or choose another name"

static_assert(BACKUP_TAKEN_LEN >= STAMP_LEN, "a stamp fits");

int stored_backup_extract(const struct cluster *c, const struct raft_image *image,
                          struct backup *ret)
{
    struct registry *registry = memory_new(1, sizeof *registry);
    registry_init(registry, &c->topology, (struct registry_watch){.changed = NULL});
    const enum err err = raft_image_restore(image, registry);

    *ret = (struct backup){.cluster_id = disk_look_cluster_id(c),
                           .reached = {.index = image->index,
                                       .term = image->term,
                                       .epoch = registry_era_epoch(registry)},
                           .starts = image->starts,
                           .forwards_n = registry->forwards_n,
                           .settings_n = registry->settings_n};
    snprintf(ret->cluster, sizeof ret->cluster, "%s", c->name);
    (void)stamp_text(tick_wall_us(), STAMP_MS, ret->taken);
    memcpy(ret->forwards, registry->forwards, sizeof ret->forwards);
    memcpy(ret->settings, registry->settings, sizeof ret->settings);
    backup_omit_test_keys(ret);
    free(registry);

    if (err != ERR_OK) {
        return outcome_error(OUTCOME_DATA, NULL, "the registry in %s cannot be decoded: %s",
                             c->folder, err_text(err));
    }
    return OUTCOME_DONE;
}

/* -- Reading. -- */

/* `ret_why` stays empty if the file is a sound backup. Fails only if it cannot be read. */
static int read_file(const char *path, char ret_why[BACKUP_WHY_LEN], struct backup *ret)
{
    struct stat st;
    ret_why[0] = '\0';
    if (stat(path, &st) == 0 && (!S_ISREG(st.st_mode) || st.st_size > BACKUP_BYTES_MAX)) {
        snprintf(ret_why, BACKUP_WHY_LEN, "is not a backup of rehome: it is %s",
                 S_ISREG(st.st_mode) ? "too large" : "not a plain file");
        return OUTCOME_DONE;
    }

    char *text = NULL;
    size_t length = 0;
    if (whole_file_read(path, &text, &length) != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(errno));
    }

    (void)backup_parse(text, length, ret_why, ret);
    free(text);
    return OUTCOME_DONE;
}

int stored_backup_load(const char *path, struct backup *ret)
{
    char why[BACKUP_WHY_LEN];
    TRY(read_file(path, why, ret));
    if (why[0] != '\0') {
        return outcome_error(OUTCOME_DATA, "restore another backup", "%s %s. Nothing was changed",
                             path, why);
    }
    return OUTCOME_DONE;
}

/* -- Whether a file may be replaced. -- */

/* The caller frees the text. */
static char *read_given_up(const struct cluster *c, char ret_path[WORKDIR_PATH_MAX])
{
    char *text = NULL;
    size_t length = 0;
    workdir_path(c, ret_path, WORKDIR_PATH_MAX, GIVEN_UP);
    return whole_file_read(ret_path, &text, &length) == ERR_OK ? text : memory_new(1, 1);
}

void stored_backup_note_given_up(const struct cluster *c, uint64_t from, uint64_t to)
{
    char path[WORKDIR_PATH_MAX];
    char *earlier = read_given_up(c, path);
    char *text = NULL;
    memory_need(asprintf(&text, "%s%" PRIu64 " %" PRIu64 "\n", earlier, from, to) >= 0);

    err_ignore(workdir_write(path, text, strlen(text)), "that must not keep the nodes stopped");
    free(text);
    free(earlier);
}

void stored_backup_note_restored(const struct cluster *c, const struct backup *b)
{
    const struct identity origin = identity_of(b->cluster_id, "cluster");
    err_ignore(identity_write(c->folder, RESTORED_FROM, &origin),
               "a later backup then refuses to replace that file");
    stored_backup_note_given_up(c, b->reached.index, b->reached.index);
}

/* A backup of such an entry may be its only copy. */
static bool was_given_up(const struct cluster *c, uint64_t index)
{
    char path[WORKDIR_PATH_MAX];
    char *text = read_given_up(c, path);
    char *rest = text;
    bool was = false;
    for (char *line = NULL; (line = strsep(&rest, "\n")) != NULL;) {
        const uint64_t from = strtoull(line, &line, 10);
        const uint64_t to = strtoull(line, NULL, 10);
        const bool brought_back = from == index && to == index;
        was = (was && !brought_back) || (from < index && index < to);
    }

    free(text);
    return was;
}

static bool is_of_predecessor(const struct cluster *c, const struct backup *old)
{
    struct identity origin;
    err_ignore(identity_read(c->folder, RESTORED_FROM, &origin), "the file is then kept");
    return origin.cluster == old->cluster_id;
}

/* What the old backup is of, if the new one does not follow from it; otherwise NULL. */
static const char *other_history(const struct cluster *c, const struct backup *b,
                                 const struct backup *old)
{
    if (old->cluster_id != 0 && b->cluster_id != 0 && old->cluster_id != b->cluster_id &&
        !is_of_predecessor(c, old)) {
        return "another cluster of this name";
    }
    if (old->reached.index > b->reached.index) {
        return "a later state";
    }
    return was_given_up(c, old->reached.index) ? "a state that a recovery or restore has given up"
                                               : NULL;
}

static int check_successor(const struct cluster *c, const struct backup *b,
                           const struct backup *old, const char *path)
{
    if (strcmp(old->cluster, b->cluster) != 0) {
        return outcome_error(OUTCOME_EXISTS, MOVE_AWAY,
                             "%s is a backup of another cluster, '%s', and this is '%s'. Nothing "
                             "was written",
                             path, old->cluster, b->cluster);
    }

    const uint32_t lost = backup_missing(old, b);
    const char *other = other_history(c, b, old);
    if (lost == 0 || other == NULL) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_EXISTS, MOVE_AWAY,
                         "%s is a backup of %s (taken %s), and has %u %s that the registry lacks "
                         "now. Nothing was written",
                         path, other, old->taken, lost,
                         plural_of(lost, "forward or setting", "forwards or settings"));
}

static int check_replaceable(const struct cluster *c, const struct backup *b, const char *path)
{
    if (b->incomplete) {
        return outcome_error(OUTCOME_UNREACHABLE, OTHER_FILE,
                             "%s is kept, and nothing was written: a backup may lack acknowledged "
                             "writes now, because no majority of the voters has a sound log",
                             path);
    }

    char why[BACKUP_WHY_LEN];
    struct backup *old = memory_new(1, sizeof *old);
    int code = read_file(path, why, old);
    if (code == OUTCOME_DONE && why[0] == '\0') {
        code = check_successor(c, b, old, path);
    } else if (code == OUTCOME_DONE && old->later_format) {
        code = outcome_error(OUTCOME_EXISTS, MOVE_AWAY, "%s %s. Nothing was written", path, why);
    }
    free(old);
    return code;
}

/* -- Writing. -- */

/* whole_file_write alone would overwrite FILE.new, which a user may well have given to another
 * backup. On failure, see errno. */
static bool write_staged(const char *file, const char *text, mode_t mode)
{
    char staged[PATH_MAX + sizeof STAGED];
    snprintf(staged, sizeof staged, "%s" STAGED, file);
    if (whole_file_write(staged, text, strlen(text), mode) == ERR_OK &&
        whole_file_rename(staged, file) == ERR_OK) {
        return true;
    }

    const int error = errno;
    (void)unlink(staged);
    errno = error;
    return false;
}

static int write_file(const struct backup *b, const char *path)
{
    char *json = backup_format(b);
    char *text = NULL;
    memory_need(asprintf(&text, "%s\n", json) >= 0);
    free(json);

    struct stat st;
    char room[PATH_MAX];
    const char *file = out_file_behind(path, room);
    const bool exists = lstat(file, &st) == 0;

    int code = OUTCOME_DONE;
    if (exists && !S_ISREG(st.st_mode)) {
        struct out_file stream;
        fputs(text, out_file_begin(&stream));
        code = out_file_end(&stream, path);
    } else if (!write_staged(file, text, exists ? st.st_mode & 0777 : 0644)) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    free(text);
    return code;
}

int stored_backup_save(const struct cluster *c, const struct backup *b, const char *path)
{
    struct stat st;
    const bool exists = stat(path, &st) == 0;
    if (!exists && errno != ENOENT) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    /* An empty file holds nothing to lose, and the shell makes one for `/dev/stdout >FILE`. */
    if (exists && S_ISREG(st.st_mode) && st.st_size > 0) {
        TRY(check_replaceable(c, b, path));
    }
    return write_file(b, path);
}

/* A command that is repeated finds the file of its first try. */
static bool holds_the_same(const char *path, const struct backup *b)
{
    char why[BACKUP_WHY_LEN];
    struct backup *old = memory_new(1, sizeof *old);
    outcome_capture(why, sizeof why);
    const bool same = stored_backup_load(path, old) == OUTCOME_DONE &&
                      backup_differences(old, b) == 0 && old->incomplete == b->incomplete;
    outcome_capture(NULL, 0);
    free(old);
    return same;
}

/* An index can come again with another content, after the cluster has gone back to a copy. */
int stored_backup_save_before(const struct cluster *c, const struct backup *b,
                              char ret_path[WORKDIR_PATH_MAX])
{
    const uint64_t index = b->reached.index;
    workdir_path(c, ret_path, WORKDIR_PATH_MAX, "before-%" PRIu64 ".backup", index);
    for (uint32_t n = 2; access(ret_path, F_OK) == 0 && !holds_the_same(ret_path, b); n++) {
        workdir_path(c, ret_path, WORKDIR_PATH_MAX, "before-%" PRIu64 "-%u.backup", index, n);
    }
    return write_file(b, ret_path);
}
