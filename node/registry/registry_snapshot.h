/* registry_snapshot: encodes the whole registry into bytes, and decodes it.
 *
 * "RHREG001", length and checksum of what follows (8 bytes each, little endian), then a codec
 * batch: a head, the rows, the last answer of each origin; zeros up to a multiple of 8. libraft has
 * no checksum over the data of a snapshot, so the format has its own. */
#ifndef NODE_REGISTRY_REGISTRY_SNAPSHOT_H
#define NODE_REGISTRY_REGISTRY_SNAPSHOT_H

#include "node/registry/registry.h"

#include <stddef.h>

/* An upper bound of what registry_snapshot_encode writes now. */
size_t registry_snapshot_room(const struct registry *r);

/* Encode the whole registry in one call. `scratch` is overwritten.
 * Errors   ERR_FULL  `cap` is less than registry_snapshot_room() */
MUST_CHECK enum err registry_snapshot_encode(const struct registry *r, struct msg *scratch,
                                             uint8_t *buf, size_t cap, size_t *ret_len);

/* Encode in slices; the registry must not change between the calls. Set `buf` and `cap` (at least
 * registry_snapshot_room()), and call until the result is true. `len` is then the length. */
#define REGISTRY_SNAPSHOT_SLICE 2048 /* devices */
struct registry_snapshot_part {
    uint8_t *buf;
    size_t cap, len;
    uint32_t devices;
};
bool registry_snapshot_slice(const struct registry *r, struct msg *scratch,
                             struct registry_snapshot_part *part);

/* Check that the bytes are an undamaged snapshot.
 * Errors   ERR_CORRUPT, ERR_TRUNCATED, ERR_VERSION */
MUST_CHECK enum err registry_snapshot_check(const uint8_t *buf, size_t len);

/* Replace all state; reports REGISTRY_CHANGE_ALL. The caller knows that the snapshot was written
 * under the same roster (node/base/roster.h).
 * Errors   those of registry_snapshot_check, and ERR_INVALID if the rows do not match this topology
 *          or the hash in the head. The registry is then empty, and the process must exit. */
MUST_CHECK enum err registry_snapshot_decode(struct registry *r, struct msg *scratch,
                                             const uint8_t *buf, size_t len);

#endif
