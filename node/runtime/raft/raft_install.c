#include "node/runtime/raft/raft_install.h"

#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_check.h"
#include "node/runtime/raft/raft_start.h"

#include <dirent.h>
#include <endian.h>
#include <errno.h>
#include <inttypes.h>
#include <raft.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#define DISK_FORMAT   1 /* of libraft's files */
#define FILE_NAME_LEN 80

struct folders {
    const char *now;
    char new[WHOLE_FILE_PATH_LEN], old[WHOLE_FILE_PATH_LEN];
};

static void name_folders(const char *folder, struct folders *ret)
{
    ret->now = folder;
    snprintf(ret->new, sizeof ret->new, "%s" RAFT_INSTALL_NEW, folder);
    snprintf(ret->old, sizeof ret->old, "%s" RAFT_INSTALL_OLD, folder);
}

/* -- libraft's files. Its own writer needs an event loop, and retries a failure for ever. -- */

static enum err write_file(const char *folder, const char *name, const void *bytes, size_t length)
{
    char path[WHOLE_FILE_PATH_LEN + FILE_NAME_LEN];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    return whole_file_write(path, bytes, length, 0600);
}

static enum err write_term(const char *folder, uint64_t term)
{
    const uint64_t version = 1;
    const uint64_t voted_for = 0;
    const uint64_t words[] = {htole64(DISK_FORMAT), htole64(version), htole64(term), voted_for};
    return write_file(folder, "metadata1", words, sizeof words);
}

/* The caller frees the result with raft_free. */
static struct raft_buffer encode_members(struct members members, const struct topology *t)
{
    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    PROC_SET_EACH (id, members.voters | members.standbys) {
        /* The log only needs a unique address; seam_send substitutes the current one. */
        const int role = proc_set_has(members.voters, id) ? RAFT_VOTER : RAFT_STANDBY;
        memory_need(raft_configuration_add(&configuration, id.v, topology_name(t, id), role) == 0);
    }

    struct raft_buffer encoded;
    memory_need(raft_configuration_encode(&configuration, &encoded) == 0);
    raft_configuration_close(&configuration);
    return encoded;
}

/* A snapshot's .meta file: the format, a checksum of the rest, the index and the length of the
 * configuration, and the configuration. */
static enum err write_members(const char *folder, const char *name, const struct raft_image *image,
                              const struct topology *t)
{
    const struct raft_buffer members = encode_members(image->members, t);
    uint64_t head[] = {htole64(DISK_FORMAT), 0, htole64(image->index), htole64(members.len)};
    const uint32_t of_head = raft_check_crc32((const uint8_t *)&head[2], 2 * sizeof head[0], 0);
    head[1] = htole64(raft_check_crc32(members.base, members.len, of_head));

    uint8_t *file = memory_bytes(sizeof head + members.len);
    memcpy(file, head, sizeof head);
    memcpy(file + sizeof head, members.base, members.len);
    const enum err err = write_file(folder, name, file, sizeof head + members.len);

    free(file);
    raft_free(members.base);
    return err;
}

static enum err build(const char *folder, const struct raft_image *image, const struct topology *t)
{
    if (mkdir(folder, 0700) != 0) {
        return ERR_IO;
    }

    char name[FILE_NAME_LEN];
    snprintf(name, sizeof name, "snapshot-%" PRIu64 "-%" PRIu64 "-1", image->term, image->index);
    TRY(write_file(folder, name, image->snapshot, image->snapshot_len));

    snprintf(name + strlen(name), sizeof name - strlen(name), ".meta");
    TRY(write_members(folder, name, image, t));
    TRY(write_term(folder, image->term));
    TRY(raft_start_inherit(folder));
    return raft_stamp_write(folder, image->stamp);
}

/* -- The exchange. -- */

static bool is_missing(const char *path)
{
    return access(path, F_OK) != 0 && errno == ENOENT;
}

/* Remove a folder of plain files, if it exists. */
static enum err remove_folder(const char *folder)
{
    DIR *dir = opendir(folder);
    if (dir == NULL) {
        return errno == ENOENT ? ERR_OK : ERR_IO;
    }

    for (const struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        (void)unlinkat(dirfd(dir), e->d_name, 0); /* rmdir reports what is left */
    }
    closedir(dir);
    return rmdir(folder) == 0 ? ERR_OK : ERR_IO;
}

enum err raft_install_resume(const char *folder)
{
    struct folders f;
    name_folders(folder, &f);

    /* The old folder is renamed only when the new one is complete. */
    if (is_missing(f.now) && !is_missing(f.old) && !is_missing(f.new)) {
        TRY(whole_file_rename(f.new, f.now));
    }

    TRY(remove_folder(f.new));
    return remove_folder(f.old);
}

enum err raft_install_set_aside(const char *folder, const char *aside)
{
    if (is_missing(folder)) {
        return ERR_OK;
    }

    TRY(remove_folder(aside));
    return whole_file_rename(folder, aside);
}

enum err raft_install_image(const char *folder, const struct raft_image *image,
                            const struct topology *topology)
{
    struct folders f;
    name_folders(folder, &f);
    TRY(raft_install_resume(folder));

    TRY(build(f.new, image, topology));
    if (!is_missing(f.now)) {
        TRY(whole_file_rename(f.now, f.old));
    }
    TRY(whole_file_rename(f.new, f.now));
    return remove_folder(f.old);
}
