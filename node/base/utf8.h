/* utf8: decodes characters, and makes arbitrary bytes safe where only valid text is allowed (JSON):
 * file names, and text that was cut in the middle of a character. */
#ifndef NODE_BASE_UTF8_H
#define NODE_BASE_UTF8_H

#include <stddef.h>
#include <stdint.h>

/* The length in bytes of the character at NUL-terminated `text`; 0 if missing or incomplete. */
size_t utf8_length(const char *text);
/* The code point of the character at `text`, which has `length` bytes. */
uint32_t utf8_code(const char *text, size_t length);

#define UTF8_FIT_FACTOR 3 /* utf8_escape lengthens a text by at most this factor */

/* Copy the text, replacing each invalid byte with a private-use character (U+EF80 to U+EFFF). Valid
 * text is unchanged. The result is truncated to fit `ret`. */
const char *utf8_escape(const char *bytes, char *ret, size_t size);
/* Reverse utf8_escape. The result is never longer than `text`. */
const char *utf8_unescape(const char *text, char *ret, size_t size);
/* Whether the character is an invisible control code, which may move a terminal's cursor or
 * worse. */
bool utf8_is_control(uint32_t code);

#endif
