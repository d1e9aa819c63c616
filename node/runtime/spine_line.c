/* spine_line: an event as a line of JSON. Every registration writes four, so this file uses no
 * printf, and each function takes the end of the text so far and returns the new end. */
#include "node/base/event_columns.h"
#include "node/base/stamp.h"
#include "node/base/utf8.h"
#include "node/runtime/spine.h"

#include <string.h>

/* Room is checked only at words. At most two numbers and their keys lie between two words. */
#define NUMBERS_ROOM 80
#define WORD_ROOM    (NAME_LEN + NUMBERS_ROOM)

#define PUT_LITERAL(at, literal) put_bytes(at, literal, sizeof(literal) - 1)

static inline char *put_bytes(char *at, const char *bytes, size_t len)
{
    memcpy(at, bytes, len);
    return at + len;
}

/* -- Numbers. -- */

static inline void put_two(char *at, uint32_t v)
{
    static const char pairs[] = "00010203040506070809101112131415161718192021222324"
                                "25262728293031323334353637383940414243444546474849"
                                "50515253545556575859606162636465666768697071727374"
                                "75767778798081828384858687888990919293949596979899";
    memcpy(at, pairs + (size_t)v * 2, 2);
}

static inline char *put_four(char *at, uint32_t v)
{
    put_two(at, v / 100);
    put_two(at + 2, v % 100);
    return at + 4;
}

static inline char *put_eight(char *at, uint32_t v)
{
    return put_four(put_four(at, v / 10000), v % 10000);
}

static inline char *put_up_to_four(char *at, uint32_t v)
{
    if (v >= 1000) {
        return put_four(at, v);
    }
    if (v >= 100) {
        *at++ = (char)('0' + v / 100);
    }
    if (v >= 10) {
        put_two(at, v % 100);
        return at + 2;
    }
    *at = (char)('0' + v);
    return at + 1;
}

static inline char *put_up_to_eight(char *at, uint32_t v)
{
    if (v < 10000) {
        return put_up_to_four(at, v);
    }
    return put_four(put_up_to_four(at, v / 10000), v % 10000);
}

static char *put_number(char *at, int64_t value)
{
    const uint64_t eight = 100000000;
    uint64_t v = (uint64_t)value;
    if (value < 0) {
        *at++ = '-';
        v = 0 - v;
    }

    if (v < eight) {
        return put_up_to_eight(at, (uint32_t)v);
    }

    const uint64_t high = v / eight;
    if (high < eight) {
        at = put_up_to_eight(at, (uint32_t)high);
    } else {
        at = put_up_to_four(at, (uint32_t)(high / eight));
        at = put_eight(at, (uint32_t)(high % eight));
    }
    return put_eight(at, (uint32_t)(v % eight));
}

static char *put_wall(char *at, int64_t wall_us)
{
    /* The formatted date is cached: thousands of events share one second. */
    static _Thread_local int64_t second = -1;
    static _Thread_local char date[STAMP_LEN];
    if (second != wall_us / 1000000) {
        second = wall_us / 1000000;
        stamp_text(wall_us, STAMP_US, date);
    }

    const uint32_t us = (uint32_t)(wall_us % 1000000);
    at = put_bytes(at, date, sizeof "2026-11-23T20:15:00." - 1);
    put_two(at, us / 10000);
    return put_four(at + 2, us % 10000);
}

/* -- Words. -- */

/* An invalid UTF-8 byte becomes `?`: a text that was truncated in the middle of a character must
 * not make the line unreadable. */
static char *put_escaped(char *at, const char *end, const char *text)
{
    size_t len = 0;
    for (const char *c = text; *c != '\0'; c += len) {
        ASSERT(end - at > NUMBERS_ROOM);
        const unsigned char byte = (unsigned char)*c;
        len = utf8_length(c);
        if (len == 0) {
            *at++ = '?';
            len = 1;
        } else if (byte == '"' || byte == '\\') {
            *at++ = '\\';
            *at++ = *c;
        } else if (byte < 0x20 || byte == 0x7f) {
            at = PUT_LITERAL(at, "\\u00");
            *at++ = "0123456789abcdef"[byte >> 4];
            *at++ = "0123456789abcdef"[byte & 15u];
        } else {
            at = put_bytes(at, c, len);
        }
    }
    return at;
}

/* The space and `!` need no escape either, but are rare, and would cost a third comparison. */
static inline bool is_plain(char c)
{
    return c > '"' && c < 0x7f && c != '\\';
}

/* The word and its closing quote. */
static char *put_word(char *at, const char *end, const char *word)
{
    ASSERT(end - at > WORD_ROOM);
    size_t plain = 0;
    for (; plain < NAME_LEN && is_plain(word[plain]); plain++) {
        at[plain] = word[plain];
    }

    at += plain;
    if (word[plain] != '\0') {
        at = put_escaped(at, end, word + plain);
    }
    return PUT_LITERAL(at, "\"");
}

size_t spine_format(const struct topology *topology, const struct event *e,
                    char ret_line[SPINE_LINE_MAX])
{
    ASSERT(e->wall_us >= 0);
    ASSERT(memchr(e->text, '\0', sizeof e->text) != NULL);

    const char *end = ret_line + (SPINE_LINE_MAX - 1); /* callers may add a NUL */
    char *at = put_wall(PUT_LITERAL(ret_line, "{\"at\":\""), e->wall_us);
    at = put_number(PUT_LITERAL(at, "Z\",\"at_us\":"), e->at.us);

    char room[CALL_ID_DIGITS + 1];
    const char *word = NULL;
#define NUMBER(column, member, type, always)                                       \
    if (e->member != 0 || (always)) {                                              \
        at = put_number(PUT_LITERAL(at, ",\"" #column "\":"), (int64_t)e->member); \
    }
#define WORD(column, member, noun)                                        \
    word = EVENT_WORD_##noun(topology, e->member, room);                  \
    if (word[0] != '\0') {                                                \
        at = put_word(PUT_LITERAL(at, ",\"" #column "\":\""), end, word); \
    }
    EVENT_COLUMNS(NUMBER, WORD)
    return (size_t)(PUT_LITERAL(at, "}\n") - ret_line);
}
