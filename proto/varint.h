/* varint: protobuf's numbers, seven bits to a byte, for the encoders that are written by hand. */
#ifndef PROTO_VARINT_H
#define PROTO_VARINT_H

#include <stddef.h>
#include <stdint.h>

#define VARINT_BYTES_MAX 10
#define VARINT_MORE      0x80

/* A field begins with a tag: its number, and in the lowest three bits whether a length follows. */
#define VARINT_TAG(number, has_length) ((number) << 3 | ((has_length) ? 2u : 0u))

struct varint_reader {
    const uint8_t *bytes;
    size_t at, len;
    bool broken; /* a number was cut off, or too long */
};

/* Returns the number of bytes written. */
static inline size_t varint_put(uint8_t *to, uint64_t value)
{
    size_t n = 0;
    for (; value >= VARINT_MORE; value >>= 7) {
        to[n++] = (uint8_t)(value | VARINT_MORE);
    }
    to[n++] = (uint8_t)value;
    return n;
}

/* A tag and a number, or nothing if the number is 0, as in proto3. */
static inline size_t varint_put_field(uint8_t *to, uint32_t tag, uint64_t value)
{
    if (value == 0) {
        return 0;
    }

    const size_t n = varint_put(to, tag);
    return n + varint_put(to + n, value);
}

/* The next number, which may have so many bytes as `bits` need; 0 if it is broken. */
static inline uint64_t varint_take(struct varint_reader *r, unsigned bits)
{
    uint64_t value = 0;
    for (unsigned shift = 0; shift < bits && r->at < r->len; shift += 7) {
        const uint8_t byte = r->bytes[r->at++];
        value |= (uint64_t)(byte & (VARINT_MORE - 1)) << shift;
        if (byte < VARINT_MORE) {
            return value;
        }
    }

    r->broken = true;
    return 0;
}

#endif
