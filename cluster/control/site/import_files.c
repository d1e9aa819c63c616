#include "cluster/control/site/import_files.h"

#include "cluster/control/site/assumed.h"
#include "cluster/control/terminal/outcome.h"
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
#define ANOTHER      "name another file with -o"

static int refuse(enum outcome code, const char *path)
{
    if (errno == EEXIST) {
        return outcome_error(OUTCOME_EXISTS, ANOTHER, "%s is there already", path);
    }
    return outcome_error(code, code == OUTCOME_EXISTS ? ANOTHER : NULL, "cannot write %s: %s", path,
                         strerror(errno));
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
    snprintf(folder, sizeof folder, "%.*s.", files->folder_length, files->topology);
    return access(folder, W_OK) == 0 ? OUTCOME_DONE : refuse(OUTCOME_EXISTS, files->topology);
}

/* The name of the file of devices will stand in the topology. */
static bool is_text(const char *name)
{
    char *clean = memory_string(name);
    assumed_clean(clean);
    const bool same = strcmp(clean, name) == 0;
    free(clean);
    return same;
}

/* An import that was killed leaves its folder of drafts, and maybe the file of devices. */
static bool has_drafts(const struct import_files *files)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%.*s.", files->folder_length, files->topology);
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

int import_files_choose(const char *topology_path, struct import_files *ret)
{
    const char *slash = strrchr(topology_path, '/');
    const char *name = slash != NULL ? slash + 1 : topology_path;
    const char *dot = strrchr(name, '.');
    const char *end = dot != NULL && dot > name ? dot : name + strlen(name);

    if (name[0] == '\0' || !is_text(name)) {
        return outcome_error(OUTCOME_USAGE, ANOTHER, "-o needs a file whose name is plain text");
    }
    if (strlen(topology_path) + sizeof DRAFT_FOLDER + sizeof DEVICES_END >= PATH_MAX) {
        errno = ENAMETOOLONG;
        return refuse(OUTCOME_EXISTS, topology_path);
    }

    ret->folder_length = (int)(name - topology_path);
    snprintf(ret->topology, PATH_MAX, "%s", topology_path);
    snprintf(ret->devices, PATH_MAX, "%.*s" DEVICES_END, (int)(end - topology_path), topology_path);

    TRY(check_absent(ret->topology));
    if (!has_drafts(ret)) {
        TRY(check_absent(ret->devices));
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

static int write_draft(const char *draft, const char *path, const char *text)
{
    /* whole_file_write ignores the umask, but these files describe a real site. */
    const mode_t mask = umask(0);
    umask(mask);

    if (whole_file_write(draft, text, strlen(text), 0666 & ~mask) != ERR_OK) {
        return refuse(OUTCOME_IO, path);
    }
    return OUTCOME_DONE;
}

static int validate(const char *path, struct topology *ret)
{
    if (topology_file_load(path, stderr, ret) != ERR_OK) {
        return outcome_error(
            OUTCOME_BUG, NULL,
            "the import made a topology that is not valid, so no file was written");
    }
    return OUTCOME_DONE;
}

static bool holds(const char *path, const char *text)
{
    char *stored = NULL;
    size_t length = 0;
    const bool same =
        whole_file_read(path, &stored, &length) == ERR_OK && strcmp(stored, text) == 0;
    free(stored);
    return same;
}

static int write_through(const struct import_files *drafts, const struct import_files *files,
                         const char *topology, const char *devices, struct topology *ret)
{
    TRY(write_draft(drafts->devices, files->devices, devices));
    TRY(write_draft(drafts->topology, files->topology, topology));
    TRY(validate(drafts->topology, ret));

    const bool was_there = holds(files->devices, devices);
    if (!was_there && !move_new(drafts->devices, files->devices)) {
        return refuse(OUTCOME_IO, files->devices);
    }
    if (!move_new(drafts->topology, files->topology)) {
        const int code = refuse(OUTCOME_IO, files->topology);
        if (!was_there) {
            (void)unlink(files->devices);
        }
        return code;
    }
    return OUTCOME_DONE;
}

static void path_in(const char *folder, const char *name, char ret[PATH_MAX])
{
    const int length = snprintf(ret, PATH_MAX, "%s/%s", folder, name);
    ASSERT(length < PATH_MAX);
}

/* The drafts have their final names, in a folder of their own, because one names the other. */
static int write_both(const struct import_files *files, const char *topology, const char *devices,
                      struct topology *ret)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%.*s" DRAFT_FOLDER, files->folder_length, files->topology);
    if (mkdtemp(folder) == NULL) {
        return refuse(OUTCOME_EXISTS, files->topology);
    }

    struct import_files drafts;
    path_in(folder, files->topology + files->folder_length, drafts.topology);
    path_in(folder, files->devices + files->folder_length, drafts.devices);
    const int code = write_through(&drafts, files, topology, devices, ret);

    (void)unlink(drafts.topology);
    (void)unlink(drafts.devices);
    (void)rmdir(folder);
    return code;
}

int import_files_write(const struct import_files *files, const char *topology, const char *devices,
                       struct topology *ret)
{
    /* Ctrl-C waits for this short step, so that it leaves neither a draft nor one file of two. */
    sigset_t all, before;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);

    const int code = write_both(files, topology, devices, ret);

    sigprocmask(SIG_SETMASK, &before, NULL);
    return code;
}
