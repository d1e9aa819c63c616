#include "proto/envelope.h"

#include "proto/varint.h"

#include <string.h>

#define TAG_KIND        VARINT_TAG(1, false)
#define TAG_CORRELATION VARINT_TAG(2, false)
#define TAG_BODY        VARINT_TAG(3, true)
#define TAG_BATCH_ITEM  VARINT_TAG(1, true)

/* The bytes that varint_put_field writes. Each tag above takes one. */
static size_t field_len(uint64_t value)
{
    size_t len = value != 0 ? 1 : 0;
    for (; value != 0; value >>= 7) {
        len++;
    }
    return len;
}

enum err envelope_write(const struct envelope *item, bool batched, uint8_t *buf, size_t cap,
                        size_t *ret_len)
{
    const size_t len =
        field_len(item->kind) + field_len(item->correlation) + field_len(item->len) + item->len;
    const size_t batch_len = batched ? field_len(len) : 0;
    if (batch_len + len > cap) {
        return ERR_FULL;
    }

    size_t at = batched ? varint_put_field(buf, TAG_BATCH_ITEM, len) : 0;
    at += varint_put_field(buf + at, TAG_KIND, item->kind);
    at += varint_put_field(buf + at, TAG_CORRELATION, item->correlation);
    at += varint_put_field(buf + at, TAG_BODY, item->len);
    memcpy(buf + at, item->body, item->len);
    *ret_len = at + item->len;
    return ERR_OK;
}

/* The number after the tag; 0 if another field is next. */
static inline uint64_t take_field(struct varint_reader *r, uint8_t tag, unsigned bits)
{
    if (r->at == r->len || r->bytes[r->at] != tag) {
        return 0;
    }

    r->at++;
    return varint_take(r, bits);
}

bool envelope_read(const uint8_t *buf, size_t len, struct envelope *ret_item)
{
    struct varint_reader r = {.bytes = buf, .len = len};
    const uint64_t kind = take_field(&r, TAG_KIND, 28);
    const uint64_t correlation = take_field(&r, TAG_CORRELATION, 64);
    const uint64_t body_len = take_field(&r, TAG_BODY, 28);
    if (r.broken || kind == 0 || body_len != len - r.at) {
        return false;
    }

    *ret_item = (struct envelope){(uint32_t)kind, correlation, buf + r.at, (size_t)body_len};
    return true;
}
