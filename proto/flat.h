/* flat: packs the body of a message straight from its struct, and unpacks the usual one.
 *
 * The bytes are those of protobuf-c, which would need a copy of each message in its own structs.
 * Whatever flat_unpack declines goes to protobuf-c, which alone decides what is malformed. */
#ifndef PROTO_FLAT_H
#define PROTO_FLAT_H

#include "proto/msg.h"

#include <stddef.h>

#define FLAT_BYTES_MAX (80 * 1024) /* a bound for every kind, checked when flat.c is compiled */

/* Returns the length. Asserts that every field is within its bound. */
size_t flat_pack(const struct msg *msg, uint8_t buf[FLAT_BYTES_MAX]);

/* Fill in the body for `msg->kind` from bytes that have only known fields, in order, within their
 * bounds, and with text in ASCII. Returns false to decline, which leaves the body undefined. */
bool flat_unpack(const uint8_t *buf, size_t len, struct msg *msg);

#endif
