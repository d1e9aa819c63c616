#include "proto/flat.h"

#include "proto/numbered.h"
#include "proto/varint.h"

#include <string.h>

#define LENGTH_BITS 28

/* -- PACKED_MAX_x: a bound on the packed length of a part or a kind. -- */

#define TAG_MAX    2
#define NUMBER_MAX (TAG_MAX + VARINT_BYTES_MAX)
#define HEAD_MAX   (TAG_MAX + 3) /* with a length below 2 MiB */

#define MOST(type, name, bound) MOST_##type(bound) +
#define MOST_U32(bound)         NUMBER_MAX
#define MOST_U64(bound)         NUMBER_MAX
#define MOST_I64(bound)         NUMBER_MAX
#define MOST_BOOL(bound)        NUMBER_MAX
#define MOST_ENUM(bound)        NUMBER_MAX
#define MOST_DEVICE(bound)      NUMBER_MAX
#define MOST_CALL(bound)        NUMBER_MAX
#define MOST_PROC(bound)        NUMBER_MAX
#define MOST_AGENT(bound)       NUMBER_MAX
#define MOST_INC(bound)         NUMBER_MAX
#define MOST_STR(bound)         (HEAD_MAX + (bound))
#define MOST_NUMBER(bound)      MOST_STR(NUMBER_LEN)
#define MOST_NESTED(part)       (HEAD_MAX + PACKED_MAX_##part)
#define MOST_REPEATED(part)     (MAX_##part * MOST_NESTED(part))

#define PACKED_MAX(NAME, word, ...) PACKED_MAX_##word = FIELDS_##NAME(MOST) 0,
enum { PART_MAP(PACKED_MAX) MSG_MAP(PACKED_MAX) };
#undef PACKED_MAX

/* -- Packing. Each function returns the end of what it wrote. -- */

static uint8_t *put_number(uint8_t *to, uint32_t number, uint64_t value)
{
    return to + varint_put_field(to, VARINT_TAG(number, false), value);
}

static uint8_t *put_enum(uint8_t *to, uint32_t number, uint32_t value, uint32_t bound)
{
    ASSERT(value < bound);
    return put_number(to, number, value);
}

static uint8_t *put_signed(uint8_t *to, uint32_t number, int64_t value)
{
    const uint64_t bits = (uint64_t)value; /* zigzag moves the sign to bit 0 */
    return put_number(to, number, bits << 1 ^ (0 - (bits >> 63)));
}

static uint8_t *put_text(uint8_t *to, uint32_t number, const char *text, size_t cap)
{
    if (text[0] == '\0') {
        return to;
    }

    const char *end = memchr(text, '\0', cap);
    ASSERT(end != NULL);
    const size_t len = (size_t)(end - text);

    to += varint_put_field(to, VARINT_TAG(number, true), len);
    memcpy(to, text, len);
    return to + len;
}

/* A part's length comes before it and is seldom over one byte, so only a long part is moved. */
static uint8_t *put_length(uint8_t *fields, uint8_t *end)
{
    const size_t len = (size_t)(end - fields);
    uint8_t length[VARINT_BYTES_MAX];
    const size_t more = varint_put(length, len) - 1;
    if (more > 0) {
        memmove(fields + more, fields, len);
    }

    varint_put(fields - 1, len);
    return end + more;
}

#define PUT(type, name, bound, nr)  PUT_##type(name, bound, nr)
#define PUT_U32(name, bound, nr)    to = put_number(to, nr, m->name);
#define PUT_U64(name, bound, nr)    to = put_number(to, nr, m->name);
#define PUT_BOOL(name, bound, nr)   to = put_number(to, nr, m->name);
#define PUT_I64(name, bound, nr)    to = put_signed(to, nr, m->name);
#define PUT_ENUM(name, bound, nr)   to = put_enum(to, nr, m->name, bound);
#define PUT_DEVICE(name, bound, nr) to = put_number(to, nr, m->name.v);
#define PUT_CALL(name, bound, nr)   to = put_number(to, nr, m->name.v);
#define PUT_PROC(name, bound, nr)   to = put_number(to, nr, m->name.v);
#define PUT_AGENT(name, bound, nr)  to = put_number(to, nr, m->name.v);
#define PUT_INC(name, bound, nr)    to = put_number(to, nr, m->name.v);
#define PUT_STR(name, bound, nr)    to = put_text(to, nr, m->name, sizeof m->name);
#define PUT_NUMBER(name, bound, nr) to = put_text(to, nr, m->name, sizeof m->name);
#define PUT_NESTED(name, part, nr)  to = put_part_##part(to, nr, &m->name);
#define PUT_REPEATED(name, part, nr)               \
    ASSERT(m->name##_n <= MAX_##part);             \
    for (uint32_t i = 0; i < m->name##_n; i++) {   \
        to = put_part_##part(to, nr, &m->name[i]); \
    }

#define PUT_PART(NAME, word, Pb)                                                              \
    static uint8_t *put_part_##word(uint8_t *to, uint32_t number, const struct msg_##word *m) \
    {                                                                                         \
        to += varint_put(to, VARINT_TAG(number, true)) + 1;                                   \
        uint8_t *fields = to;                                                                 \
        NUMBERED_##NAME(PUT) return put_length(fields, to);                                   \
    }
PART_MAP(PUT_PART)

#define PUT_BODY(NAME, word, Pb, links)                                           \
    static uint8_t *put_##word(uint8_t *to, const struct msg *msg)                \
    {                                                                             \
        static_assert(PACKED_MAX_##word <= FLAT_BYTES_MAX, "it fits the buffer"); \
        const struct msg_##word *m = &msg->word;                                  \
        NUMBERED_##NAME(PUT) return to;                                           \
    }
MSG_MAP(PUT_BODY)

/* -- Unpacking. An absent field reads as zero, and anything unusual breaks the reader. -- */

/* Skip the tag, if it is next. */
static inline bool take_tag(struct varint_reader *r, uint32_t tag)
{
    const size_t left = r->len - r->at;
    if (tag < VARINT_MORE) {
        const bool next = left >= 1 && r->bytes[r->at] == tag;
        r->at += next;
        return next;
    }

    if (left < 2 || r->bytes[r->at] != (uint8_t)(tag | VARINT_MORE) ||
        r->bytes[r->at + 1] != tag >> 7) {
        return false;
    }
    r->at += 2;
    return true;
}

static inline uint64_t take_number(struct varint_reader *r, uint32_t number, uint64_t most)
{
    if (!take_tag(r, VARINT_TAG(number, false))) {
        return 0;
    }

    const uint64_t value = varint_take(r, 64);
    if (value > most) {
        r->broken = true;
    }
    return value;
}

static uint32_t take_enum(struct varint_reader *r, uint32_t number, uint32_t bound)
{
    return (uint32_t)take_number(r, number, bound - 1);
}

/* No packer writes a false, and protobuf-c reads one with bits beyond the 64th as true. */
static bool take_bool(struct varint_reader *r, uint32_t number)
{
    const bool present = take_tag(r, VARINT_TAG(number, false));
    if (present && varint_take(r, 1) != 1) {
        r->broken = true;
    }
    return present;
}

static int64_t take_signed(struct varint_reader *r, uint32_t number)
{
    const uint64_t value = take_number(r, number, UINT64_MAX);
    return (int64_t)(value >> 1 ^ (0 - (value & 1)));
}

/* The content of a text or a part. Returns false, and an empty content, if it is not next. */
static inline bool take_content(struct varint_reader *r, uint32_t number, struct varint_reader *ret)
{
    *ret = (struct varint_reader){.bytes = r->bytes};
    if (!take_tag(r, VARINT_TAG(number, true))) {
        return false;
    }

    const uint64_t len = varint_take(r, LENGTH_BITS);
    if (len > r->len - r->at) {
        r->broken = true;
        return false;
    }

    *ret = (struct varint_reader){.bytes = r->bytes + r->at, .len = (size_t)len};
    r->at += ret->len;
    return true;
}

static void take_text(struct varint_reader *r, uint32_t number, size_t cap, char *ret_text)
{
    struct varint_reader text;
    (void)take_content(r, number, &text);

    size_t n = 0;
    for (; n < text.len && n + 1 < cap && text.bytes[n] >= ' ' && text.bytes[n] <= '~'; n++) {
        ret_text[n] = (char)text.bytes[n];
    }
    ret_text[n] = '\0';
    r->broken = r->broken || n < text.len;
}

static bool is_finished(const struct varint_reader *r)
{
    return !r->broken && r->at == r->len;
}

#define TAKE(type, name, bound, nr)  TAKE_##type(name, bound, nr)
#define TAKE_U32(name, bound, nr)    m->name = (uint32_t)take_number(r, nr, UINT32_MAX);
#define TAKE_U64(name, bound, nr)    m->name = take_number(r, nr, UINT64_MAX);
#define TAKE_I64(name, bound, nr)    m->name = take_signed(r, nr);
#define TAKE_BOOL(name, bound, nr)   m->name = take_bool(r, nr);
#define TAKE_ENUM(name, bound, nr)   m->name = take_enum(r, nr, bound);
#define TAKE_DEVICE(name, bound, nr) m->name.v = (uint32_t)take_number(r, nr, UINT32_MAX);
#define TAKE_AGENT(name, bound, nr)  m->name.v = (uint32_t)take_number(r, nr, UINT32_MAX);
#define TAKE_CALL(name, bound, nr)   m->name.v = take_number(r, nr, UINT64_MAX);
#define TAKE_INC(name, bound, nr)    m->name.v = take_number(r, nr, UINT64_MAX);
#define TAKE_PROC(name, bound, nr)   m->name.v = (uint16_t)take_number(r, nr, UINT16_MAX);
#define TAKE_STR(name, bound, nr)    take_text(r, nr, sizeof m->name, m->name);
#define TAKE_NUMBER(name, bound, nr) take_text(r, nr, sizeof m->name, m->name);
#define TAKE_NESTED(name, part, nr)           \
    if (!take_part_##part(r, nr, &m->name)) { \
        memset(&m->name, 0, sizeof m->name);  \
    }
#define TAKE_REPEATED(name, part, nr)                                                    \
    m->name##_n = 0;                                                                     \
    while (m->name##_n < MAX_##part && take_part_##part(r, nr, &m->name[m->name##_n])) { \
        m->name##_n++;                                                                   \
    }

/* take_part_X returns whether such a part was next. */
#define TAKE_PART(NAME, word, Pb)                                               \
    static bool take_part_##word(struct varint_reader *outer, uint32_t number,  \
                                 struct msg_##word *m)                          \
    {                                                                           \
        struct varint_reader content, *r = &content;                            \
        if (!take_content(outer, number, r)) {                                  \
            return false;                                                       \
        }                                                                       \
        NUMBERED_##NAME(TAKE) outer->broken = outer->broken || !is_finished(r); \
        return true;                                                            \
    }
PART_MAP(TAKE_PART)

#define TAKE_BODY(NAME, word, Pb, links)                              \
    static bool take_##word(struct varint_reader *r, struct msg *msg) \
    {                                                                 \
        struct msg_##word *m = &msg->word;                            \
        NUMBERED_##NAME(TAKE) return is_finished(r);                  \
    }
MSG_MAP(TAKE_BODY)

/* -- By kind. -- */

#define ROW(NAME, word, Pb, links) [MSG_##NAME] = {put_##word, take_##word},
static const struct {
    uint8_t *(*put)(uint8_t *to, const struct msg *msg);
    bool (*take)(struct varint_reader *r, struct msg *msg);
} kinds[MSG_COUNT] = {MSG_MAP(ROW)};

size_t flat_pack(const struct msg *msg, uint8_t buf[FLAT_BYTES_MAX])
{
    ASSERT(msg->kind > MSG_NONE && msg->kind < MSG_COUNT);
    return (size_t)(kinds[msg->kind].put(buf, msg) - buf);
}

bool flat_unpack(const uint8_t *buf, size_t len, struct msg *msg)
{
    ASSERT(msg->kind > MSG_NONE && msg->kind < MSG_COUNT);
    struct varint_reader r = {.bytes = buf, .len = len};
    return kinds[msg->kind].take(&r, msg);
}
