#include "cluster/site/import_files.h"

#include "cluster/site/assumption_notes.h"
#include "cluster/terminal/outcome.h"
#include "node/base/memory.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/whole_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#define DEVICES_END  "-devices.csv"
#define DRAFT_FOLDER ".import-XXXXXX"
#define RECORD_END   ".import"
#define OLD_END      ".old"

static const char *topology_of(const struct import_files *files)
{
    return files->at[IMPORT_FILE_TOPOLOGY].path;
}

static int refuse(enum outcome code, const char *path)
{
    if (errno == EEXIST) {
        return outcome_error(OUTCOME_EXISTS, IMPORT_FILES_ANOTHER, "%s is there already", path);
    }
    if (code != OUTCOME_EXISTS) {
        return outcome_errno(code, errno, "cannot write %s", path);
    }
    return outcome_error(code, IMPORT_FILES_ANOTHER, "cannot write %s: %s", path, strerror(errno));
}

static int check_absent(const char *path)
{
    struct stat status;
    if (lstat(path, &status) == 0) {
        errno = EEXIST;
    }
    return errno == ENOENT ? OUTCOME_DONE : refuse(OUTCOME_EXISTS, path);
}

static int check_folder(const struct import_files *files)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%.*s.", files->folder_length, topology_of(files));
    return access(folder, W_OK) == 0 ? OUTCOME_DONE : refuse(OUTCOME_EXISTS, topology_of(files));
}

/* The name of the file of devices will stand in the topology. */
static bool is_text(const char *name)
{
    char *clean = memory_string(name);
    assumption_notes_clean(clean);
    const bool same = strcmp(clean, name) == 0;
    free(clean);
    return same;
}

/* An import that was killed leaves its folder of drafts, and maybe the file of devices. */
static bool has_drafts(const struct import_files *files)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%.*s.", files->folder_length, topology_of(files));
    DIR *dir = opendir(folder);
    if (dir == NULL) {
        return false;
    }

    bool has = false;
    for (const struct dirent *e = readdir(dir); e != NULL && !has; e = readdir(dir)) {
        has = strncmp(e->d_name, DRAFT_FOLDER, strcspn(DRAFT_FOLDER, "X")) == 0;
    }
    closedir(dir);
    return has;
}

static bool are_all_there(const struct import_files *files)
{
    for (const struct import_file *file = files->at; file < files->at + IMPORT_FILES; file++) {
        struct stat status;
        if (lstat(file->path, &status) != 0 || !S_ISREG(status.st_mode)) {
            return false;
        }
    }
    return true;
}

static int read_old(struct import_files *files)
{
    for (struct import_file *file = files->at; file < files->at + IMPORT_FILES; file++) {
        if (whole_file_read(file->path, &file->old, &file->old_length) != ERR_OK) {
            return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", file->path,
                                 strerror(errno));
        }
    }
    return OUTCOME_DONE;
}

static int check_all_absent(const struct import_files *files, bool may_update)
{
    if (may_update && access(topology_of(files), F_OK) == 0 &&
        access(files->at[IMPORT_FILE_RECORD].path, F_OK) != 0) {
        return outcome_error(OUTCOME_EXISTS, IMPORT_FILES_ANOTHER,
                             "%s is there already, without the record of an earlier import (%s)",
                             topology_of(files), files->at[IMPORT_FILE_RECORD].path);
    }

    TRY(check_absent(topology_of(files)));
    return has_drafts(files) ? OUTCOME_DONE : check_absent(files->at[IMPORT_FILE_DEVICES].path);
}

void import_files_deinit(struct import_files *files)
{
    for (size_t i = 0; i < IMPORT_FILES; i++) {
        free(files->at[i].old);
    }
}

int import_files_choose(const char *topology_path, bool may_update, struct import_files *ret)
{
    const char *slash = strrchr(topology_path, '/');
    const char *name = slash != NULL ? slash + 1 : topology_path;
    const char *dot = strrchr(name, '.');
    const char *end = dot != NULL && dot > name ? dot : name + strlen(name);

    if (name[0] == '\0' || !is_text(name)) {
        return outcome_error(OUTCOME_USAGE, IMPORT_FILES_ANOTHER,
                             "-o needs a file whose name is plain text");
    }
    if (strlen(topology_path) + sizeof DRAFT_FOLDER + sizeof DEVICES_END + sizeof OLD_END >=
        PATH_MAX) {
        errno = ENAMETOOLONG;
        return refuse(OUTCOME_EXISTS, topology_path);
    }

    ret->folder_length = (int)(name - topology_path);
    snprintf(ret->at[IMPORT_FILE_TOPOLOGY].path, PATH_MAX, "%s", topology_path);
    snprintf(ret->at[IMPORT_FILE_DEVICES].path, PATH_MAX, "%.*s" DEVICES_END,
             (int)(end - topology_path), topology_path);
    snprintf(ret->at[IMPORT_FILE_RECORD].path, PATH_MAX, "%.*s.%s" RECORD_END, ret->folder_length,
             topology_path, name);

    ret->again = may_update && are_all_there(ret);
    if (ret->again) {
        TRY(read_old(ret));
    } else {
        TRY(check_all_absent(ret, may_update));
    }
    return check_folder(ret);
}

/* Not every file system can rename without replacing, and not every one has links. */
static bool move_new(const char *from, const char *to)
{
    if (renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE) == 0) {
        return true;
    }
    return errno != EEXIST && link(from, to) == 0;
}

/* The drafts have their final names, in a folder of their own, because one names the other. */
struct drafts {
    const struct import_files *files;
    char *const *texts;
    char paths[IMPORT_FILES][PATH_MAX];
    char copies[IMPORT_FILES][PATH_MAX]; /* of the files that are replaced */
};

static int write_draft(const char *draft, const char *path, const char *bytes, size_t length)
{
    /* whole_file_write ignores the umask, but these files describe a real site. */
    const mode_t mask = umask(0);
    umask(mask);

    struct stat old;
    const mode_t mode = stat(path, &old) == 0 ? old.st_mode & 0777 : 0666 & ~mask;
    return whole_file_write(draft, bytes, length, mode) == ERR_OK ? OUTCOME_DONE
                                                                  : refuse(OUTCOME_IO, path);
}

static int write_drafts(const struct drafts *d)
{
    for (size_t i = 0; i < IMPORT_FILES; i++) {
        const struct import_file *file = &d->files->at[i];
        if (d->texts[i] != NULL) {
            TRY(write_draft(d->paths[i], file->path, d->texts[i], strlen(d->texts[i])));
        }
        if (d->files->again) {
            TRY(write_draft(d->texts[i] != NULL ? d->copies[i] : d->paths[i], file->path, file->old,
                            file->old_length));
        }
    }
    return OUTCOME_DONE;
}

static int validate(const struct drafts *d, struct topology *ret)
{
    if (topology_file_load(d->paths[IMPORT_FILE_TOPOLOGY], stderr, ret) == ERR_OK) {
        return OUTCOME_DONE;
    }

    if (d->files->again) {
        return outcome_error(
            OUTCOME_CONFIG, "correct the edit, or " IMPORT_FILES_ANOTHER,
            "the export and your edits of %s do not make a valid topology, so no file was changed",
            topology_of(d->files));
    }
    return outcome_error(OUTCOME_BUG, NULL,
                         "the import made a topology that is not valid, so no file was written");
}

static bool holds(const char *path, const char *bytes, size_t length)
{
    char *stored = NULL;
    size_t stored_length = 0;
    const bool same = whole_file_read(path, &stored, &stored_length) == ERR_OK &&
                      stored_length == length && memcmp(stored, bytes, length) == 0;
    free(stored);
    return same;
}

/* The topology comes last, so an import that is killed before can be repeated. */
static int create_last_two(const struct drafts *d)
{
    const char *record = d->files->at[IMPORT_FILE_RECORD].path;
    if (d->texts[IMPORT_FILE_RECORD] == NULL) {
        (void)unlink(record); /* of files that the user has deleted */
    } else if (rename(d->paths[IMPORT_FILE_RECORD], record) != 0) {
        return refuse(OUTCOME_IO, record);
    }

    if (!move_new(d->paths[IMPORT_FILE_TOPOLOGY], topology_of(d->files))) {
        const int code = refuse(OUTCOME_IO, topology_of(d->files));
        (void)unlink(record);
        return code;
    }
    return OUTCOME_DONE;
}

static int create_all(const struct drafts *d)
{
    const char *devices = d->files->at[IMPORT_FILE_DEVICES].path;
    const char *text = d->texts[IMPORT_FILE_DEVICES];
    ASSERT(text != NULL);
    const bool was_there = holds(devices, text, strlen(text));
    if (!was_there && !move_new(d->paths[IMPORT_FILE_DEVICES], devices)) {
        return refuse(OUTCOME_IO, devices);
    }

    const int code = create_last_two(d);
    if (code != OUTCOME_DONE && !was_there) {
        (void)unlink(devices);
    }
    return code;
}

static void put_back(const struct drafts *d, size_t replaced)
{
    for (size_t i = 0; i < replaced; i++) {
        if (d->texts[i] != NULL && rename(d->copies[i], d->files->at[i].path) != 0) {
            outcome_progress("%s may be newer than the other files; repeat the import",
                             d->files->at[i].path);
        }
    }
}

/* The record comes last. If the import is killed before, the next one takes what was replaced for
 * edits that agree with the export. */
static int replace_all(const struct drafts *d)
{
    const struct import_file *at = d->files->at;
    for (size_t i = 0; i < IMPORT_FILES; i++) {
        if (!holds(at[i].path, at[i].old, at[i].old_length)) {
            return outcome_error(
                OUTCOME_IO, "repeat the import",
                "%s was edited or became unreadable during the import, so no file was changed",
                at[i].path);
        }
    }

    for (size_t i = 0; i < IMPORT_FILES; i++) {
        if (d->texts[i] != NULL && whole_file_rename(d->paths[i], at[i].path) != ERR_OK) {
            const int code = refuse(OUTCOME_IO, at[i].path);
            put_back(d, i + 1);
            return code;
        }
    }
    return OUTCOME_DONE;
}

static int write_through(const struct drafts *d, struct topology *ret)
{
    TRY(write_drafts(d));
    TRY(validate(d, ret));
    return d->files->again ? replace_all(d) : create_all(d);
}

static void path_in(const char *folder, const char *name, const char *end, char ret[PATH_MAX])
{
    const int length = snprintf(ret, PATH_MAX, "%s/%s%s", folder, name, end);
    ASSERT(length < PATH_MAX);
}

static int write_all(const struct import_files *files, char *const *texts, struct topology *ret)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%.*s" DRAFT_FOLDER, files->folder_length, topology_of(files));
    if (mkdtemp(folder) == NULL) {
        return refuse(OUTCOME_EXISTS, topology_of(files));
    }

    struct drafts d = {.files = files, .texts = texts};
    for (size_t i = 0; i < IMPORT_FILES; i++) {
        path_in(folder, files->at[i].path + files->folder_length, "", d.paths[i]);
        path_in(folder, files->at[i].path + files->folder_length, OLD_END, d.copies[i]);
    }
    const int code = write_through(&d, ret);

    for (size_t i = 0; i < IMPORT_FILES; i++) {
        (void)unlink(d.paths[i]);
        (void)unlink(d.copies[i]);
    }
    (void)rmdir(folder);
    return code;
}

int import_files_write(const struct import_files *files, char *const texts[IMPORT_FILES],
                       struct topology *ret)
{
    /* Ctrl-C waits for this short step, so that it leaves neither a draft nor only some files. */
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);

    const int code = write_all(files, texts, ret);

    sigprocmask(SIG_SETMASK, &before, NULL);
    return code;
}
