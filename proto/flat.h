/* flat: a quick way to pack and unpack the usual message, whose parts have no parts. It follows
 * protobuf-c's descriptors and gives the same results in less time. Whatever it declines goes to
 * protobuf-c, which alone decides what is malformed. */
#ifndef PROTO_FLAT_H
#define PROTO_FLAT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct ProtobufCMessage;
struct ProtobufCMessageDescriptor;
struct ProtobufCAllocator;

/* `buf` must have room for the message. Returns false to decline. */
bool flat_pack(const struct ProtobufCMessage *message, uint8_t *buf, size_t *ret_len);

/* Unpack bytes that have only known fields, in order, and once each unless they are lists. Returns
 * NULL to decline, and frees nothing. */
struct ProtobufCMessage *flat_unpack(const struct ProtobufCMessageDescriptor *descriptor,
                                     const struct ProtobufCAllocator *allocator, const uint8_t *buf,
                                     size_t len);

#endif
