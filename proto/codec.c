#include "proto/codec.h"

#include "node/base/utf8.h"
#include "proto/controller.pb-c.h"
#include "proto/desktop.pb-c.h"
#include "proto/envelope.h"
#include "proto/flat.h"
#include "proto/frame.pb-c.h"
#include "proto/jtapi.pb-c.h"
#include "proto/mds.pb-c.h"
#include "proto/member.pb-c.h"
#include "proto/operator.pb-c.h"
#include "proto/private.pb-c.h"
#include "proto/sdl.pb-c.h"
#include "proto/station.pb-c.h"

#include <string.h>

#define ARENA_BYTES (256 * 1024) /* a full propose needs about 100 kB of parts and bookkeeping */

/* REHOME_NEXT_WIRE makes a build that poses as the next protocol version, for upgrade tests. */
#ifdef REHOME_NEXT_WIRE
#define SPOKEN (CODEC_VERSION + 1)
#else
#define SPOKEN CODEC_VERSION
#endif

#ifdef REHOME_NEXT_WIRE
static const uint8_t next_field[] = {0xc0, 0x3e, 0x01}; /* field 1000, unknown to this version */
#define NEXT_LEN sizeof next_field
#else
static const uint8_t next_field[] = {0};
#define NEXT_LEN ((size_t)0)
#endif

bool codec_understands(uint32_t spoken, uint32_t version)
{
    return version >= CODEC_VERSION && version <= spoken + 1;
}

/* Whether the kind is part of the replicated state. Every node must read such a message
 * identically, whatever its version, so unknown fields are never skipped in it. */
static bool is_replicated(uint32_t kind)
{
    return kind == MSG_PROPOSE || kind == MSG_PROPOSED || kind == MSG_SNAPSHOT_HEAD ||
           kind == MSG_SNAPSHOT_ROWS;
}

/* Whether the kind answers an operator. No daemon acts on such a message, and a process of a later
 * release may report more than the command knows, so unknown fields are always skipped in it. */
static bool is_answer(uint32_t kind)
{
    return kind == MSG_OP_NODE_STATUS || kind == MSG_OP_PG_STATUS || kind == MSG_OP_ICM_STATUS ||
           kind == MSG_OP_FLEET_STATUS || kind == MSG_OP_DEVICES || kind == MSG_OP_CALLS ||
           kind == MSG_OP_AGENTS || kind == MSG_OP_LOG || kind == MSG_OP_DONE ||
           kind == MSG_OP_TEXTS;
}

/* -- A bump allocator over fixed memory: bounded, never freed piece by piece. -- */

struct arena {
    uint8_t *bytes;
    size_t used, cap;
    bool full;
    bool newer; /* the message being decoded may have fields that this release lacks */
};

static void *arena_alloc(void *data, size_t size)
{
    struct arena *a = data;
    size_t align = alignof(max_align_t);
    size_t at = (a->used + align - 1) / align * align;
    if (at > a->cap || size > a->cap - at) {
        a->full = true;
        return NULL;
    }

    a->used = at + size;
    return a->bytes + at;
}

static void arena_free(void *, void *)
{
}

static void *unpack(const ProtobufCMessageDescriptor *descriptor, struct arena *arena,
                    const uint8_t *buf, size_t len)
{
    ProtobufCAllocator allocator = {arena_alloc, arena_free, arena};
    return protobuf_c_message_unpack(descriptor, &allocator, len, buf);
}

/* The reason why unpack() returned NULL. */
static enum err unpack_error(const struct arena *arena)
{
    return arena->full ? ERR_TOO_BIG : ERR_TRUNCATED;
}

/* Cast away const: protobuf-c's structs have non-const pointers to data that packing only reads. */
static char *borrow(const char *text)
{
    union {
        const char *constant;
        char *variable;
    } u = {.constant = text};
    return u.variable;
}

static ProtobufCBinaryData borrow_bytes(const uint8_t *bytes, size_t len)
{
    union {
        const uint8_t *constant;
        uint8_t *variable;
    } u = {.constant = bytes};
    return (ProtobufCBinaryData){.len = len, .data = u.variable};
}

/* The length of the UTF-8 character at `s`; 0 if it is invalid or an ASCII control character. */
static size_t character_len(const char *s)
{
    const unsigned char byte = (unsigned char)s[0];
    if (byte < 0x80) {
        return byte >= 0x20 && byte != 0x7f ? 1 : 0;
    }
    return utf8_length(s);
}

bool codec_text_is_clean(const char *text)
{
    const char *s = text;
    while (*s != '\0') {
        size_t len = character_len(s);
        if (len == 0) {
            return false;
        }
        s += len;
    }
    return true;
}

static enum err text_from(const char *text, char *ret_text, size_t cap)
{
    size_t len = strlen(text);
    if (len >= cap || !codec_text_is_clean(text)) {
        return ERR_INVALID;
    }

    memcpy(ret_text, text, len + 1);
    return ERR_OK;
}

static enum err first_err(enum err a, enum err b)
{
    return a != ERR_OK ? a : b;
}

/* -- Copy the received struct `pb` to our struct `m`. `err` keeps the first error. -- */

#define FROM(type, name, bound) FROM_##type(name, bound)
#define FROM_U32(name, bound)   m->name = pb->name;
#define FROM_U64(name, bound)   m->name = pb->name;
#define FROM_I64(name, bound)   m->name = pb->name;
#define FROM_BOOL(name, bound)  m->name = pb->name != 0;
#define FROM_ENUM(name, bound)                                       \
    err = first_err(err, pb->name < (bound) ? ERR_OK : ERR_INVALID); \
    m->name = pb->name;
#define FROM_DEVICE(name, bound) m->name.v = pb->name;
#define FROM_CALL(name, bound)   m->name.v = pb->name;
#define FROM_PROC(name, bound)                                           \
    err = first_err(err, pb->name <= UINT16_MAX ? ERR_OK : ERR_INVALID); \
    m->name.v = (uint16_t)pb->name;
#define FROM_AGENT(name, bound)  m->name.v = pb->name;
#define FROM_INC(name, bound)    m->name.v = pb->name;
#define FROM_STR(name, bound)    err = first_err(err, text_from(pb->name, m->name, sizeof m->name));
#define FROM_NUMBER(name, bound) FROM_STR(name, bound)

#define FROM_NESTED(name, part) err = first_err(err, part_##part##_from(arena, pb->name, &m->name));
#define FROM_REPEATED(name, part)                                            \
    err = first_err(err, pb->n_##name <= MAX_##part ? ERR_OK : ERR_TOO_BIG); \
    m->name##_n = err == ERR_OK ? (uint32_t)pb->n_##name : 0;                \
    for (uint32_t i = 0; i < m->name##_n && err == ERR_OK; i++) {            \
        err = part_##part##_from(arena, pb->name[i], &m->name[i]);           \
    }

static enum err check_unknown_fields(const struct arena *arena, const ProtobufCMessage *message)
{
    return message->n_unknown_fields == 0 || arena->newer ? ERR_OK : ERR_UNKNOWN;
}

/* Define part_X_from for each part. An omitted part decodes as all zero. */
#define PART(NAME, word, Pb)                                                              \
    static enum err part_##word##_from(const struct arena *arena, const Rehome__##Pb *pb, \
                                       struct msg_##word *m)                              \
    {                                                                                     \
        if (pb == NULL) {                                                                 \
            memset(m, 0, sizeof *m);                                                      \
            return ERR_OK;                                                                \
        }                                                                                 \
        enum err err = check_unknown_fields(arena, &pb->base);                            \
        FIELDS_##NAME(FROM) return err;                                                   \
    }
PART_MAP(PART)
#undef PART

/* Define unpack_X for each kind. */
#define BODY(NAME, word, Pb, links)                                              \
    static enum err unpack_##word(struct arena *arena, ProtobufCBinaryData body, \
                                  struct msg_##word *m)                          \
    {                                                                            \
        const Rehome__##Pb *pb =                                                 \
            unpack(&rehome__##word##__descriptor, arena, body.data, body.len);   \
        if (pb == NULL) {                                                        \
            return unpack_error(arena);                                          \
        }                                                                        \
        enum err err = check_unknown_fields(arena, &pb->base);                   \
        FIELDS_##NAME(FROM) return err;                                          \
    }
MSG_MAP(BODY)
#undef BODY

static enum err pack_body(const struct msg *msg, uint8_t buf[FLAT_BYTES_MAX], size_t *ret_len)
{
    *ret_len = flat_pack(msg, buf);
    return *ret_len <= CODEC_ITEM_MAX ? ERR_OK : ERR_FULL;
}

static enum err unpack_body(struct arena *arena, ProtobufCBinaryData body, struct msg *msg)
{
    if (flat_unpack(body.data, body.len, msg)) {
        return ERR_OK;
    }

    switch (msg->kind) {
#define UNPACK(NAME, word, Pb, links) \
    case MSG_##NAME:                  \
        return unpack_##word(arena, body, &msg->word);
        MSG_MAP(UNPACK)
#undef UNPACK
    case MSG_NONE:
    case MSG_COUNT:
        break;
    }
    UNREACHABLE("the kind was looked at before");
}

enum err codec_pack_message(const struct msg *msg, uint8_t *buf, size_t cap, size_t *ret_len)
{
    uint8_t body[FLAT_BYTES_MAX];
    struct envelope item = {.kind = msg->kind, .correlation = msg->correlation, .body = body};
    TRY(pack_body(msg, body, &item.len));
    return envelope_write(&item, false, buf, cap, ret_len);
}

enum err codec_pack(const struct msg *msg, uint8_t *buf, size_t cap, size_t *ret_len)
{
    uint8_t body[FLAT_BYTES_MAX];
    struct envelope item = {.kind = msg->kind, .correlation = msg->correlation, .body = body};
    TRY(pack_body(msg, body, &item.len));

    /* A build that poses as the next version adds an unknown field. */
    if (NEXT_LEN > 0 && !is_replicated(item.kind) && item.len + NEXT_LEN <= CODEC_ITEM_MAX) {
        memcpy(body + item.len, next_field, NEXT_LEN);
        item.len += NEXT_LEN;
    }
    return envelope_write(&item, true, buf, cap, ret_len);
}

/* Read an item's envelope, and set `arena->newer`. protobuf-c reads what envelope_read does not:
 * fields of a later version, or in another order. */
static enum err open_item(struct arena *arena, bool newer, const uint8_t *buf, size_t len,
                          struct envelope *ret_item)
{
    bool extended = false;
    if (!envelope_read(buf, len, ret_item)) {
        const Rehome__Item *pb = unpack(&rehome__item__descriptor, arena, buf, len);
        if (pb == NULL) {
            return unpack_error(arena);
        }
        *ret_item = (struct envelope){pb->kind, pb->correlation, pb->body.data, pb->body.len};
        extended = pb->base.n_unknown_fields > 0;
    }

    arena->newer = is_answer(ret_item->kind) || (newer && !is_replicated(ret_item->kind));
    if ((extended && !arena->newer) || ret_item->kind == MSG_NONE || ret_item->kind >= MSG_COUNT) {
        return ERR_UNKNOWN;
    }
    return ERR_OK;
}

static enum err unpack_item(uint32_t links, bool newer, const uint8_t *buf, size_t len,
                            struct msg *ret_msg)
{
    if (len > CODEC_ITEM_MAX) {
        return ERR_TOO_BIG;
    }

    alignas(max_align_t) uint8_t bytes[ARENA_BYTES];
    struct arena arena = {.bytes = bytes, .cap = sizeof bytes};
    struct envelope item;
    TRY(open_item(&arena, newer, buf, len, &item));

    enum msg_kind kind = (enum msg_kind)item.kind;
    for (enum link link = 0; link < LINK_COUNT; link++) {
        if ((links & (1u << link)) != 0 && msg_allowed(kind, link)) {
            ret_msg->kind = kind;
            ret_msg->correlation = item.correlation;
            return unpack_body(&arena, borrow_bytes(item.body, item.len), ret_msg);
        }
    }
    return ERR_REFUSED;
}

enum err codec_unpack_message(const uint8_t *buf, size_t len, struct msg *ret_msg)
{
    return unpack_item((1u << LINK_COUNT) - 1, false, buf, len, ret_msg);
}

enum err codec_unpack(enum link link, bool newer, const uint8_t *buf, size_t len,
                      struct msg *ret_msg)
{
    ASSERT((unsigned)link < LINK_COUNT);
    return unpack_item(1u << link, newer, buf, len, ret_msg);
}

/* Parses the protobuf tag and varint length by hand, because protobuf-c would copy the whole
 * batch. */
enum err codec_batch_next(struct codec_batch *batch, const uint8_t **ret_item, size_t *ret_len)
{
    const uint8_t *at = batch->at;
    if (at == batch->end) {
        return ERR_UNKNOWN;
    }
    if (*at != ((1u << 3) | 2u)) { /* field 1 (items), length-delimited */
        return ERR_TRUNCATED;
    }
    at++;

    size_t len = 0;
    for (unsigned shift = 0; shift <= 21; shift += 7) {
        if (at == batch->end) {
            return ERR_TRUNCATED;
        }
        uint8_t byte = *at++;
        len |= (size_t)(byte & 0x7fu) << shift;
        if (byte < 0x80) {
            if (len > (size_t)(batch->end - at)) {
                return ERR_TRUNCATED;
            }
            *ret_item = at;
            *ret_len = len;
            batch->at = at + len;
            return ERR_OK;
        }
    }
    return ERR_TOO_BIG;
}

static void frame_to(const struct codec_frame *frame, Rehome__Frame *ret_pb)
{
    ASSERT(frame->kind > CODEC_FRAME_NONE);
    ASSERT(frame->kind < CODEC_FRAME_COUNT);

    rehome__frame__init(ret_pb);
    ret_pb->version = SPOKEN;
    ret_pb->kind = (uint32_t)frame->kind;
    ret_pb->sender = borrow(frame->sender);
    ret_pb->incarnation = frame->incarnation.v;
    ret_pb->session = frame->session;
    ret_pb->peer_session = frame->peer_session;
    ret_pb->seq = frame->seq;
    ret_pb->ack = frame->ack;
    ret_pb->hlc = frame->hlc.v;
    ret_pb->credit = frame->credit;
    ret_pb->topology = frame->topology;
    ret_pb->batch = borrow_bytes(frame->batch, frame->batch_len);
}

size_t codec_frame_len(const struct codec_frame *frame)
{
    Rehome__Frame pb;
    frame_to(frame, &pb);
    return protobuf_c_message_get_packed_size(&pb.base) + NEXT_LEN;
}

void codec_frame_pack(const struct codec_frame *frame, uint8_t *buf)
{
    Rehome__Frame pb;
    frame_to(frame, &pb);
    memcpy(buf + protobuf_c_message_pack(&pb.base, buf), next_field, NEXT_LEN);
}

enum err codec_frame_unpack(enum link link, const uint8_t *buf, size_t len,
                            struct codec_scratch room, struct codec_frame *ret_frame)
{
    if (len > msg_link_frame_max(link)) {
        return ERR_TOO_BIG;
    }

    struct arena arena = {.bytes = room.bytes, .cap = room.cap};
    const Rehome__Frame *pb = unpack(&rehome__frame__descriptor, &arena, buf, len);
    if (pb == NULL) {
        return unpack_error(&arena);
    }

    if (!codec_understands(SPOKEN, pb->version)) {
        return ERR_VERSION;
    }
    arena.newer = pb->version > CODEC_VERSION; /* a newer sender may add fields */
    if (check_unknown_fields(&arena, &pb->base) != ERR_OK || pb->kind >= CODEC_FRAME_COUNT) {
        return ERR_UNKNOWN;
    }
    if (pb->kind == CODEC_FRAME_NONE) {
        return ERR_INVALID;
    }

    *ret_frame = (struct codec_frame){.kind = (enum codec_frame_kind)pb->kind,
                                      .incarnation = {pb->incarnation},
                                      .session = pb->session,
                                      .peer_session = pb->peer_session,
                                      .seq = pb->seq,
                                      .ack = pb->ack,
                                      .hlc = {pb->hlc},
                                      .credit = pb->credit,
                                      .topology = pb->topology,
                                      .newer = arena.newer,
                                      .batch = pb->batch.len > 0 ? pb->batch.data : buf,
                                      .batch_len = pb->batch.len};
    return text_from(pb->sender, ret_frame->sender, sizeof ret_frame->sender);
}
