#include "proto/flat.h"

#include "proto/varint.h"

#include <protobuf-c/protobuf-c.h>
#include <string.h>

#define DECLINED    SIZE_MAX
#define TAG_BITS    14
#define LENGTH_BITS 28

static bool has_length(const ProtobufCFieldDescriptor *f)
{
    return f->type == PROTOBUF_C_TYPE_STRING || f->type == PROTOBUF_C_TYPE_MESSAGE;
}

/* -- Packing. -- */

/* Pack a number or a string, and return its length. */
static inline size_t put_value(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *message,
                               uint8_t *to)
{
    const void *member = (const char *)message + f->offset;
    if (f->label != PROTOBUF_C_LABEL_NONE) {
        return DECLINED;
    }

    switch ((int)f->type) {
    case PROTOBUF_C_TYPE_UINT32:
        return varint_put_field(to, VARINT_TAG(f->id, false), *(const uint32_t *)member);
    case PROTOBUF_C_TYPE_UINT64:
        return varint_put_field(to, VARINT_TAG(f->id, false), *(const uint64_t *)member);
    case PROTOBUF_C_TYPE_BOOL:
        return varint_put_field(to, VARINT_TAG(f->id, false),
                                *(const protobuf_c_boolean *)member != 0);
    case PROTOBUF_C_TYPE_SINT64: {
        const uint64_t bits = *(const uint64_t *)member; /* zigzag moves the sign to bit 0 */
        return varint_put_field(to, VARINT_TAG(f->id, false), bits << 1 ^ (0 - (bits >> 63)));
    }
    case PROTOBUF_C_TYPE_STRING: {
        const char *text = *(const char *const *)member;
        const size_t len = text[0] != '\0' ? strlen(text) : 0;
        const size_t head = varint_put_field(to, VARINT_TAG(f->id, true), len);
        /* NOLINTNEXTLINE(bugprone-not-null-terminated-result): the wire has a length instead. */
        memcpy(to + head, text, len);
        return head + len;
    }
    default:
        return DECLINED;
    }
}

/* A part's length comes before it and is seldom over one byte, so only a long part is moved. */
static size_t put_part(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *part, uint8_t *to)
{
    const size_t tag_len = varint_put(to, VARINT_TAG(f->id, true));
    uint8_t *fields = to + tag_len + 1;

    size_t len = 0;
    for (unsigned i = 0; i < part->descriptor->n_fields; i++) {
        const size_t n = put_value(&part->descriptor->fields[i], part, fields + len);
        if (n == DECLINED) {
            return DECLINED;
        }
        len += n;
    }

    if (len < VARINT_MORE) {
        to[tag_len] = (uint8_t)len;
        return tag_len + 1 + len;
    }

    uint8_t length[VARINT_BYTES_MAX];
    const size_t length_len = varint_put(length, len);
    memmove(to + tag_len + length_len, fields, len);
    memcpy(to + tag_len, length, length_len);
    return tag_len + length_len + len;
}

static size_t put_parts(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *message,
                        uint8_t *to)
{
    const void *member = (const char *)message + f->offset;
    if (f->label == PROTOBUF_C_LABEL_NONE) {
        const ProtobufCMessage *part = *(void *const *)member;
        return part != NULL ? put_part(f, part, to) : 0;
    }
    if (f->label != PROTOBUF_C_LABEL_REPEATED) {
        return DECLINED;
    }

    void *const *parts = *(void *const *const *)member;
    const void *count = (const char *)message + f->quantifier_offset;
    size_t len = 0;
    for (size_t i = 0; i < *(const size_t *)count; i++) {
        const size_t n = put_part(f, parts[i], to + len);
        if (n == DECLINED) {
            return DECLINED;
        }
        len += n;
    }
    return len;
}

bool flat_pack(const ProtobufCMessage *message, uint8_t *buf, size_t *ret_len)
{
    const ProtobufCFieldDescriptor *f = message->descriptor->fields;
    size_t len = 0;
    for (const ProtobufCFieldDescriptor *end = f + message->descriptor->n_fields; f < end; f++) {
        const size_t n = f->type == PROTOBUF_C_TYPE_MESSAGE ? put_parts(f, message, buf + len)
                                                            : put_value(f, message, buf + len);
        if (n == DECLINED) {
            return false;
        }
        len += n;
    }

    *ret_len = len;
    return true;
}

/* -- Unpacking. -- */

struct reading {
    struct varint_reader in;
    const ProtobufCAllocator *allocator;
    ProtobufCMessage *message;
    const ProtobufCFieldDescriptor *next, *end; /* the fields that may still come */
};

static bool begin(struct reading *r, const ProtobufCMessageDescriptor *d)
{
    r->message = r->allocator->alloc(r->allocator->allocator_data, d->sizeof_message);
    r->next = d->fields;
    r->end = d->fields + d->n_fields;
    if (r->message != NULL) {
        d->message_init(r->message);
    }
    return r->message != NULL;
}

/* Read a tag, and the number or the length after it. Returns NULL to decline. */
static inline const ProtobufCFieldDescriptor *take_head(struct reading *r, uint64_t *ret_value)
{
    const uint64_t tag = varint_take(&r->in, TAG_BITS);
    while (r->next < r->end && r->next->id < tag >> 3) {
        r->next++;
    }
    if (r->next == r->end) {
        return NULL;
    }

    const ProtobufCFieldDescriptor *f = r->next++;
    *ret_value = varint_take(&r->in, has_length(f) ? LENGTH_BITS : 64);
    if (r->in.broken || tag != VARINT_TAG(f->id, has_length(f)) ||
        (has_length(f) && *ret_value > r->in.len - r->in.at)) {
        return NULL;
    }
    return f;
}

static bool take_string(struct reading *r, size_t len, char **ret_text)
{
    *ret_text = r->allocator->alloc(r->allocator->allocator_data, len + 1);
    if (*ret_text == NULL) {
        return false;
    }

    memcpy(*ret_text, r->in.bytes + r->in.at, len);
    (*ret_text)[len] = '\0';
    r->in.at += len;
    return true;
}

static inline bool take_value(struct reading *r, const ProtobufCFieldDescriptor *f, uint64_t value)
{
    void *member = (char *)r->message + f->offset;
    if (f->label != PROTOBUF_C_LABEL_NONE) {
        return false;
    }

    switch ((int)f->type) {
    case PROTOBUF_C_TYPE_UINT32:
        *(uint32_t *)member = (uint32_t)value;
        return value <= UINT32_MAX;
    case PROTOBUF_C_TYPE_UINT64:
        *(uint64_t *)member = value;
        return true;
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)member = value != 0;
        return value == 1;
    case PROTOBUF_C_TYPE_SINT64:
        *(uint64_t *)member = value >> 1 ^ (0 - (value & 1));
        return true;
    case PROTOBUF_C_TYPE_STRING:
        return take_string(r, (size_t)value, member);
    default:
        return false;
    }
}

static bool take_part(struct reading *outer, const ProtobufCFieldDescriptor *field, size_t len,
                      void **ret_part)
{
    struct reading r = {.in = {.bytes = outer->in.bytes + outer->in.at, .len = len},
                        .allocator = outer->allocator};
    outer->in.at += len;
    if (!begin(&r, field->descriptor)) {
        return false;
    }

    while (r.in.at < len) {
        uint64_t value = 0;
        const ProtobufCFieldDescriptor *f = take_head(&r, &value);
        if (f == NULL || !take_value(&r, f, value)) {
            return false;
        }
    }

    *ret_part = r.message;
    return true;
}

/* If the next field is another element of `f`, read its tag and its length. */
static inline bool take_repeat(struct varint_reader *in, const ProtobufCFieldDescriptor *f,
                               size_t *ret_len)
{
    struct varint_reader ahead = *in;
    const uint64_t tag = varint_take(&ahead, TAG_BITS);
    const uint64_t len = varint_take(&ahead, LENGTH_BITS);
    if (ahead.broken || tag != VARINT_TAG(f->id, true) || len > ahead.len - ahead.at) {
        return false;
    }

    *in = ahead;
    *ret_len = (size_t)len;
    return true;
}

/* Read the part or parts of a field. The first one's length is already read. */
static bool take_parts(struct reading *r, const ProtobufCFieldDescriptor *f, size_t len)
{
    void *member = (char *)r->message + f->offset;
    if (f->label != PROTOBUF_C_LABEL_REPEATED) {
        return f->label == PROTOBUF_C_LABEL_NONE && take_part(r, f, len, member);
    }

    size_t count = 0;
    size_t skipped = len;
    struct varint_reader ahead = r->in;
    do {
        ahead.at += skipped;
        count++;
    } while (take_repeat(&ahead, f, &skipped));

    void **parts = r->allocator->alloc(r->allocator->allocator_data, count * sizeof *parts);
    if (parts == NULL) {
        return false;
    }
    *(void ***)member = parts;
    *(size_t *)(void *)((char *)r->message + f->quantifier_offset) = count;

    do {
        if (!take_part(r, f, len, parts++)) {
            return false;
        }
    } while (take_repeat(&r->in, f, &len));
    return true;
}

ProtobufCMessage *flat_unpack(const ProtobufCMessageDescriptor *descriptor,
                              const ProtobufCAllocator *allocator, const uint8_t *buf, size_t len)
{
    struct reading r = {.in = {.bytes = buf, .len = len}, .allocator = allocator};
    if (!begin(&r, descriptor)) {
        return NULL;
    }

    while (r.in.at < len) {
        uint64_t value = 0;
        const ProtobufCFieldDescriptor *f = take_head(&r, &value);
        if (f == NULL) {
            return NULL;
        }

        const bool taken = f->type == PROTOBUF_C_TYPE_MESSAGE ? take_parts(&r, f, (size_t)value)
                                                              : take_value(&r, f, value);
        if (!taken) {
            return NULL;
        }
    }
    return r.message;
}
