#include "node/runtime/raft/raft_image.h"

#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/registry/registry_snapshot.h"
#include "node/runtime/os/whole_file.h"

#include <endian.h>

#define MAGIC      "RHIMG001"
#define MAGIC_ERA  "RHIMG002"
#define MAGIC_NAME 5 /* the bytes of MAGIC before its version */

/* The numbers are little endian. */
struct head {
    char magic[sizeof MAGIC - 1];
    uint64_t checksum;
    uint64_t roster, generation, term, index, starts, voters, standbys;
    uint64_t epoch; /* only after MAGIC_ERA */
};
static_assert(sizeof(struct head) == 80, "the head is stored as it is");

static size_t head_length(bool begins_era)
{
    return begins_era ? sizeof(struct head) : offsetof(struct head, epoch);
}

void raft_image_take(struct raft_image *image, const struct registry *registry)
{
    const size_t room = registry_snapshot_room(registry);
    struct msg *scratch = memory_new(1, sizeof *scratch);
    image->snapshot = memory_more(image->snapshot, room, 1);
    const enum err err =
        registry_snapshot_encode(registry, scratch, image->snapshot, room, &image->snapshot_len);
    ASSERT(err == ERR_OK);
    free(scratch);

    for (struct proc_id id = {1}; id.v <= PROCS_MAX; id.v++) {
        const struct registry_node *node = registry_node(registry, id);
        if (node != NULL) {
            image->starts = max(image->starts, node->incarnation.v);
        }
    }
}

enum err raft_image_restore(const struct raft_image *image, struct registry *registry)
{
    struct msg *scratch = memory_new(1, sizeof *scratch);
    const enum err err =
        registry_snapshot_decode(registry, scratch, image->snapshot, image->snapshot_len);
    free(scratch);
    return err;
}

struct registry_era raft_image_era(const struct raft_image *image)
{
    if (image->epoch == 0) {
        return (struct registry_era){0};
    }
    return (struct registry_era){
        .index = image->index, .term = image->term, .epoch = (uint32_t)image->epoch};
}

void raft_image_deinit(struct raft_image *image)
{
    free(image->snapshot);
    *image = (struct raft_image){.snapshot = NULL};
}

static uint64_t checksum_of(const char *file, size_t length)
{
    const size_t from = offsetof(struct head, roster);
    return checksum_fnv1a(CHECKSUM_BEGIN, file + from, length - from);
}

enum err raft_image_write(const char *path, const struct raft_image *image)
{
    struct head head = {.roster = htole64(image->stamp.roster),
                        .generation = htole64(image->stamp.generation),
                        .term = htole64(image->term),
                        .index = htole64(image->index),
                        .starts = htole64(image->starts),
                        .voters = htole64(image->members.voters),
                        .standbys = htole64(image->members.standbys),
                        .epoch = htole64(image->epoch)};
    memcpy(head.magic, image->epoch != 0 ? MAGIC_ERA : MAGIC, sizeof head.magic);

    const size_t head_len = head_length(image->epoch != 0);
    const size_t length = head_len + image->snapshot_len;
    char *file = memory_bytes(length);
    memcpy(file, &head, head_len);
    memcpy(file + head_len, image->snapshot, image->snapshot_len);
    head.checksum = htole64(checksum_of(file, length));
    memcpy(file, &head, head_len);

    const enum err err = whole_file_write(path, file, length, 0600);
    free(file);
    return err;
}

static enum err parse(const char *file, size_t length, struct raft_image *ret)
{
    struct head head = {.epoch = 0};
    if (length <= sizeof head || memcmp(file, MAGIC, MAGIC_NAME) != 0) {
        return ERR_CORRUPT;
    }

    const bool begins_era = memcmp(file, MAGIC_ERA, sizeof head.magic) == 0;
    const size_t head_len = head_length(begins_era);
    memcpy(&head, file, head_len);
    if (!begins_era && memcmp(head.magic, MAGIC, sizeof head.magic) != 0) {
        return ERR_VERSION;
    }
    if (le64toh(head.checksum) != checksum_of(file, length)) {
        return ERR_CORRUPT;
    }

    *ret = (struct raft_image){
        .stamp = {.roster = le64toh(head.roster), .generation = le64toh(head.generation)},
        .term = le64toh(head.term),
        .index = le64toh(head.index),
        .starts = le64toh(head.starts),
        .epoch = le64toh(head.epoch),
        .members = {.voters = le64toh(head.voters), .standbys = le64toh(head.standbys)},
        .snapshot = memory_bytes(length - head_len),
        .snapshot_len = length - head_len};
    memcpy(ret->snapshot, file + head_len, ret->snapshot_len);
    return ERR_OK;
}

enum err raft_image_read(const char *path, struct raft_image *ret)
{
    char *file = NULL;
    size_t length = 0;
    TRY(whole_file_read(path, &file, &length));

    const enum err err = parse(file, length, ret);
    free(file);
    return err;
}
