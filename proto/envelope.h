/* envelope: the message Item of frame.proto, written and read by hand. Every message travels in
 * one, and protobuf-c takes longer for it than for most bodies. */
#ifndef PROTO_ENVELOPE_H
#define PROTO_ENVELOPE_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

struct envelope {
    uint32_t kind;
    uint64_t correlation;
    const uint8_t *body; /* borrowed */
    size_t len;
};

/* Write the bytes that protobuf-c would write; with `batched`, those of a Batch of this one item.
 *
 * Errors   ERR_FULL  they do not fit into `cap` */
MUST_CHECK enum err envelope_write(const struct envelope *item, bool batched, uint8_t *buf,
                                   size_t cap, size_t *ret_len);

/* Read an item whose fields are known and in the order of their numbers. Returns false for any
 * other bytes, which may still be valid protobuf. */
bool envelope_read(const uint8_t *buf, size_t len, struct envelope *ret_item);

#endif
