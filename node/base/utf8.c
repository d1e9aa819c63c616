#include "node/base/utf8.h"

#include <string.h>

/* A stand-in replaces an invalid byte. Its code point is U+EF00 plus the byte, which is above
 * 0x7f. */
#define STAND_IN_FIRST 0xef80
#define STAND_IN_LAST  0xefff
#define STAND_IN_LEN   3

/* The length of the multi-byte character that begins with `lead`; 0 if none can begin so. */
static size_t sequence_length(unsigned char lead)
{
    if (lead < 0xc2 || lead > 0xf4) {
        return 0;
    }
    if (lead < 0xe0) {
        return 2;
    }
    return lead < 0xf0 ? 3 : 4;
}

size_t utf8_length(const char *text)
{
    const unsigned char *c = (const unsigned char *)text;
    if (c[0] < 0x80) {
        return c[0] != '\0' ? 1 : 0;
    }

    size_t len = sequence_length(c[0]);
    if (len == 0) {
        return 0;
    }
    for (size_t i = 1; i < len; i++) {
        if ((c[i] & 0xc0u) != 0x80) {
            return 0;
        }
    }

    bool overlong = (c[0] == 0xe0 && c[1] < 0xa0) || (c[0] == 0xf0 && c[1] < 0x90);
    bool surrogate = c[0] == 0xed && c[1] >= 0xa0;
    bool beyond_unicode = c[0] == 0xf4 && c[1] >= 0x90;
    return overlong || surrogate || beyond_unicode ? 0 : len;
}

uint32_t utf8_code(const char *text, size_t length)
{
    static const unsigned char lead[] = {0, 0x7f, 0x1f, 0x0f, 0x07};
    uint32_t code = (unsigned char)text[0] & lead[length];
    for (size_t i = 1; i < length; i++) {
        code = code << 6 | ((unsigned char)text[i] & 0x3fu);
    }
    return code;
}

static bool is_stand_in(const char *text)
{
    return utf8_length(text) == STAND_IN_LEN && utf8_code(text, STAND_IN_LEN) >= STAND_IN_FIRST &&
           utf8_code(text, STAND_IN_LEN) <= STAND_IN_LAST;
}

/* A stand-in character in the input is treated as three invalid bytes, so that utf8_unescape can
 * reverse the result exactly. */
const char *utf8_escape(const char *bytes, char *ret, size_t size)
{
    size_t n = 0;
    while (*bytes != '\0') {
        const unsigned char byte = (unsigned char)*bytes;
        const char stand_in[STAND_IN_LEN] = {(char)0xee, (char)(0xbcu | byte >> 6),
                                             (char)(0x80u | (byte & 0x3fu))};

        const char *output = bytes;
        size_t consumed = utf8_length(bytes);
        size_t written = consumed;
        if (consumed == 0 || is_stand_in(bytes)) {
            output = stand_in;
            consumed = 1;
            written = STAND_IN_LEN;
        }
        if (n + written >= size) {
            break;
        }

        memcpy(ret + n, output, written);
        n += written;
        bytes += consumed;
    }

    ret[n] = '\0';
    return ret;
}

const char *utf8_unescape(const char *text, char *ret, size_t size)
{
    size_t n = 0;
    while (*text != '\0' && n + 1 < size) {
        if (is_stand_in(text)) {
            ret[n++] = (char)(utf8_code(text, STAND_IN_LEN) & 0xffu);
            text += STAND_IN_LEN;
        } else {
            ret[n++] = *text++;
        }
    }

    ret[n] = '\0';
    return ret;
}

bool utf8_is_control(uint32_t code)
{
    return code < 0x20 || (code >= 0x7f && code < 0xa0);
}
