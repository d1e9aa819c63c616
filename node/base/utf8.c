#include "node/base/utf8.h"

#include <stdbool.h>
#include <string.h>

/* U+EF00 and the byte that it stands for, which is above 0x7f. */
#define STAND_IN_FIRST 0xef80
#define STAND_IN_LAST  0xefff
#define STAND_IN_LEN   3

size_t utf8_length(const char *text)
{
    const unsigned char *c = (const unsigned char *)text;
    size_t len = c[0] < 0x80 ? 1 : c[0] >= 0xc2 && c[0] < 0xe0 ? 2 : (c[0] & 0xf0u) == 0xe0 ? 3 : 4;
    if (len == 1 || c[0] < 0xc2 || c[0] > 0xf4) {
        return len == 1 && c[0] != '\0' ? 1 : 0;
    }
    for (size_t i = 1; i < len; i++) {
        if ((c[i] & 0xc0u) != 0x80) {
            return 0;
        }
    }
    /* Overlong, half of a surrogate pair, beyond the last character. */
    bool wrong = (c[0] == 0xe0 && c[1] < 0xa0) || (c[0] == 0xed && c[1] >= 0xa0) ||
                 (c[0] == 0xf0 && c[1] < 0x90) || (c[0] == 0xf4 && c[1] >= 0x90);
    return wrong ? 0 : len;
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

/* A character that looks like a stand-in is taken for three bytes: so each text has its own. */
const char *utf8_fit(const char *bytes, char *ret, size_t size)
{
    size_t n = 0;
    while (*bytes != '\0') {
        size_t len = is_stand_in(bytes) ? 0 : utf8_length(bytes);
        const unsigned char byte = (unsigned char)*bytes;
        const char stand_in[STAND_IN_LEN] = {(char)0xee, (char)(0xbcu | byte >> 6),
                                             (char)(0x80u | (byte & 0x3fu))};
        size_t put = len != 0 ? len : STAND_IN_LEN;
        if (n + put >= size) {
            break;
        }
        memcpy(ret + n, len != 0 ? bytes : stand_in, put);
        n += put;
        bytes += len != 0 ? len : 1;
    }
    ret[n] = '\0';
    return ret;
}

const char *utf8_bytes(const char *text, char *ret, size_t size)
{
    size_t n = 0;
    while (*text != '\0' && n + 1 < size) {
        bool stands = is_stand_in(text);
        ret[n++] = (char)(stands ? utf8_code(text, STAND_IN_LEN) & 0xffu : (unsigned char)*text);
        text += stands ? STAND_IN_LEN : 1;
    }
    ret[n] = '\0';
    return ret;
}

bool utf8_is_control(uint32_t code)
{
    return code < 0x20 || (code >= 0x7f && code < 0xa0);
}
