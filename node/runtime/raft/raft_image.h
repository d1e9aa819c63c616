/* raft_image: the whole state of Raft at one index, apart from any node, and its file.
 *
 * raft_read makes an image of a node's folder, and raft_install makes a folder of an image. The
 * file is "RHIMG001", a checksum of the rest, seven numbers (roster, generation, term, index,
 * starts, voters, standbys; 8 bytes each, little endian), and a snapshot of the registry. An
 * image that begins an era is "RHIMG002", and has its epoch as an eighth number. */
#ifndef NODE_RUNTIME_RAFT_RAFT_IMAGE_H
#define NODE_RUNTIME_RAFT_RAFT_IMAGE_H

#include "node/base/members.h"
#include "node/registry/registry_era.h"
#include "node/runtime/raft/raft_stamp.h"

/* The image that the command leaves beside the topology file, for the nodes to install. */
#define RAFT_IMAGE_CARRIED "carried"

struct raft_image {
    struct raft_stamp stamp;
    uint64_t term, index; /* of the last entry */
    uint64_t starts;      /* the highest incarnation that any node has had in the registry */
    uint64_t epoch;       /* that of every device if the image begins an era; otherwise 0 */
    struct members members;
    uint8_t *snapshot; /* owned */
    size_t snapshot_len;
};

/* Give the image a snapshot of this registry, and raise its `starts` to the registry's. */
void raft_image_take(struct raft_image *image, const struct registry *registry);
/* Replace the content of `registry` by the image's. Errors as registry_snapshot_decode. */
MUST_CHECK enum err raft_image_restore(const struct raft_image *image, struct registry *registry);
/* The era that the image begins; all zero if it only continues a log. */
struct registry_era raft_image_era(const struct raft_image *image);
/* Free the snapshot, and zero the image. */
void raft_image_deinit(struct raft_image *image);

/* Write the file atomically and durably, mode 0600. Errors as whole_file_write. */
MUST_CHECK enum err raft_image_write(const char *path, const struct raft_image *image);
/* Errors   ERR_UNKNOWN  there is no such file
 *          ERR_VERSION  it is of another format
 *          ERR_CORRUPT  it is damaged
 *          ERR_IO       see errno
 * `*ret` is unchanged after each. */
MUST_CHECK enum err raft_image_read(const char *path, struct raft_image *ret);

#endif
