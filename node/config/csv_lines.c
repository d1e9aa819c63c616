#include "node/config/csv_lines.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/utf8.h"

#include <errno.h>
#include <iconv.h>
#include <string.h>

#define BLOCK_BYTES  ((size_t)32 * 1024)
#define SNIFF_BYTES  512
#define REPLACEMENT  "\xEF\xBF\xBD" /* U+FFFD */
#define NO_CONVERTER ((iconv_t)-1)

enum encoding { ENCODING_UNKNOWN, ENCODING_BYTES, ENCODING_UTF16_LE, ENCODING_UTF16_BE };

static const char *const iconv_names[] = {[ENCODING_BYTES] = "WINDOWS-1252",
                                          [ENCODING_UTF16_LE] = "UTF-16LE",
                                          [ENCODING_UTF16_BE] = "UTF-16BE"};

struct csv_lines {
    long (*read)(void *source, char *bytes, size_t room);
    void *source;
    size_t longest;

    enum encoding encoding;
    iconv_t converter; /* from that encoding */
    const char *kind;
    bool ended;
    bool after_cr; /* the last block ended in CR, so an LF that follows belongs to it */

    char *block; /* read, and not yet decoded */
    size_t block_n;

    char *text; /* decoded; the bytes from `begin` to `end` are not yet returned */
    size_t begin;
    size_t end;
    size_t room;
};

/* ---- What the bytes are ---- */

static const struct {
    const char *mark;
    const char *kind;
} foreign[] = {
    {"PK\x03\x04", "an Excel workbook (.xlsx) or a zip archive, not CSV; save the table as CSV"},
    {"\xD0\xCF\x11\xE0", "an Excel workbook (.xls), not CSV; save the table as CSV"},
    {"\x1F\x8B", "compressed with gzip, not CSV; unpack it first"},
    {"\xFD\x37zXZ", "compressed with xz, not CSV; unpack it first"},
    {"7z\xBC\xAF", "a 7-Zip archive, not CSV; unpack it first"},
    {"%PDF-", "a PDF document, not CSV"},
    {"{\\rtf", "rich text (.rtf), not CSV; save it as plain text"},
};

static bool has_mark(const struct csv_lines *lines, const char *mark)
{
    const size_t length = strlen(mark);
    return lines->block_n >= length && memcmp(lines->block, mark, length) == 0;
}

static void block_drop(struct csv_lines *lines, size_t n)
{
    lines->block_n -= n;
    memmove(lines->block, lines->block + n, lines->block_n);
}

/* Headings are mostly ASCII, so UTF-16 without a byte order mark has a zero in every other byte. */
static enum encoding guess_encoding(const struct csv_lines *lines)
{
    const size_t n = min(lines->block_n, (size_t)SNIFF_BYTES);
    size_t zeros[2] = {0};
    for (size_t i = 0; i < n; i++) {
        zeros[i % 2] += lines->block[i] == '\0';
    }

    if (zeros[1] > n / 4 && zeros[0] <= n / 16) {
        return ENCODING_UTF16_LE;
    }
    if (zeros[0] > n / 4 && zeros[1] <= n / 16) {
        return ENCODING_UTF16_BE;
    }
    return ENCODING_BYTES;
}

static enum err sniff(struct csv_lines *lines)
{
    for (size_t i = 0; i < sizeof foreign / sizeof *foreign; i++) {
        if (has_mark(lines, foreign[i].mark)) {
            lines->kind = foreign[i].kind;
            return ERR_INVALID;
        }
    }

    if (has_mark(lines, "\xEF\xBB\xBF")) {
        lines->encoding = ENCODING_BYTES;
        block_drop(lines, 3);
    } else if (has_mark(lines, "\xFF\xFE")) {
        lines->encoding = ENCODING_UTF16_LE;
        block_drop(lines, 2);
    } else if (has_mark(lines, "\xFE\xFF")) {
        lines->encoding = ENCODING_UTF16_BE;
        block_drop(lines, 2);
    } else {
        lines->encoding = guess_encoding(lines);
    }

    lines->converter = iconv_open("UTF-8", iconv_names[lines->encoding]);
    if (lines->converter == NO_CONVERTER) {
        lines->kind =
            "not readable here: the C library lacks its iconv modules (gconv); install them";
        return ERR_INVALID;
    }
    return ERR_OK;
}

/* ---- Decoding ---- */

/* Convert the text at *from, whose characters consist of units of `unit` bytes. A unit that stands
 * for no character becomes U+FFFD. A character that the text holds only in part is left there,
 * unless the text `ends`. Returns the length of the result. */
static size_t convert(iconv_t converter, size_t unit, bool ends, char **from, size_t *left,
                      char *ret)
{
    char *to = ret;
    size_t room = *left / unit * CSV_LINES_UTF8_FACTOR;

    while (iconv(converter, from, left, &to, &room) == (size_t)-1) {
        if (errno == EINVAL && (!ends || *left < unit)) {
            break;
        }

        memcpy(to, REPLACEMENT, sizeof REPLACEMENT - 1);
        to += sizeof REPLACEMENT - 1;
        room -= sizeof REPLACEMENT - 1;
        *from += unit;
        *left -= unit;
    }
    return (size_t)(to - ret);
}

static size_t decode(struct csv_lines *lines, char *ret)
{
    if (lines->encoding == ENCODING_BYTES) {
        const size_t length = lines->block_n;
        memcpy(ret, lines->block, length);
        lines->block_n = 0;
        return length;
    }

    char *from = lines->block;
    size_t left = lines->block_n;
    const size_t length = convert(lines->converter, 2, lines->ended, &from, &left, ret);
    block_drop(lines, lines->block_n - left);
    return length;
}

/* Replace CR LF and CR by LF, in place. Returns the new length. */
static size_t unify_line_ends(struct csv_lines *lines, char *text, size_t length)
{
    size_t from = 0;
    size_t to = 0;

    while (from < length) {
        if (lines->after_cr && text[from] == '\n') {
            from++;
        }

        const char *cr = memchr(text + from, '\r', length - from);
        const size_t run = cr != NULL ? (size_t)(cr - text) - from : length - from;
        memmove(text + to, text + from, run);
        from += run;
        to += run;

        lines->after_cr = cr != NULL;
        if (cr != NULL) {
            text[to++] = '\n';
            from++;
        }
    }
    return to;
}

static bool is_utf8(const char *text, size_t length)
{
    size_t at = 0;
    while (at < length) {
        if ((unsigned char)text[at] < 0x80) {
            at++;
            continue;
        }

        char one[5] = {0}; /* utf8_length needs a NUL at the end */
        memcpy(one, text + at, min(length - at, sizeof one - 1));
        const size_t n = utf8_length(one);
        if (n == 0) {
            return false;
        }
        at += n;
    }
    return true;
}

size_t csv_lines_to_utf8(const char *text, size_t length, char *ret)
{
    if (is_utf8(text, length)) {
        memcpy(ret, text, length);
        return length;
    }

    /* The csv_lines that gave the text has this converter open, so the system has it. */
    iconv_t converter = iconv_open("UTF-8", iconv_names[ENCODING_BYTES]);
    ASSERT(converter != NO_CONVERTER);

    char *copy = memcpy(memory_bytes(length), text, length); /* iconv takes no const */
    char *from = copy;
    const size_t n = convert(converter, 1, true, &from, &length, ret);

    free(copy);
    iconv_close(converter);
    return n;
}

/* ---- Lines ---- */

/* A source may give a few bytes at a time, but sniffing needs more. */
static enum err read_block(struct csv_lines *lines)
{
    while (!lines->ended && lines->block_n < SNIFF_BYTES) {
        const long got =
            lines->read(lines->source, lines->block + lines->block_n, BLOCK_BYTES - lines->block_n);
        if (got < 0) {
            return ERR_IO;
        }
        lines->block_n += (size_t)got;
        lines->ended = got == 0;
    }
    return ERR_OK;
}

/* Make room for one more block, which grows by at most half when it is decoded. */
static void make_room(struct csv_lines *lines)
{
    if (lines->begin > 0) {
        lines->end -= lines->begin;
        memmove(lines->text, lines->text + lines->begin, lines->end);
        lines->begin = 0;
    }

    if (lines->room - lines->end < 2 * BLOCK_BYTES) {
        lines->room *= 2;
        lines->text = memory_more(lines->text, lines->room, 1);
    }
}

static enum err fill(struct csv_lines *lines)
{
    TRY(read_block(lines));
    if (lines->encoding == ENCODING_UNKNOWN) {
        TRY(sniff(lines));
    }

    make_room(lines);
    char *fresh = lines->text + lines->end;
    const size_t length = decode(lines, fresh);
    if (memchr(fresh, '\0', length) != NULL) {
        lines->kind = "not text: it has zero bytes, as a binary or damaged file does";
        return ERR_INVALID;
    }
    lines->end += unify_line_ends(lines, fresh, length);

    if (lines->ended && lines->end > 0 && lines->text[lines->end - 1] != '\n') {
        lines->text[lines->end++] = '\n';
    }
    return ERR_OK;
}

enum err csv_lines_next(struct csv_lines *lines, const char **ret_line, size_t *ret_length)
{
    size_t searched = 0;

    for (;;) {
        const char *line = lines->text + lines->begin;
        const size_t waiting = lines->end - lines->begin;
        const char *lf = memchr(line + searched, '\n', waiting - searched);
        const size_t length = lf != NULL ? (size_t)(lf - line) + 1 : waiting;
        if (length > lines->longest) {
            return ERR_TOO_BIG;
        }

        if (lf != NULL || lines->ended) {
            lines->begin += length;
            *ret_line = line;
            *ret_length = length;
            return ERR_OK;
        }

        searched = waiting;
        TRY(fill(lines));
    }
}

const char *csv_lines_kind(const struct csv_lines *lines)
{
    return lines->kind;
}

struct csv_lines *csv_lines_new(long (*read)(void *source, char *bytes, size_t room), void *source,
                                size_t longest)
{
    struct csv_lines *lines = memory_new(1, sizeof *lines);
    lines->read = read;
    lines->source = source;
    lines->longest = longest;
    lines->converter = NO_CONVERTER;

    lines->block = memory_bytes(BLOCK_BYTES);
    lines->room = 3 * BLOCK_BYTES;
    lines->text = memory_bytes(lines->room);
    return lines;
}

void csv_lines_free(struct csv_lines *lines)
{
    if (lines->converter != NO_CONVERTER) {
        iconv_close(lines->converter);
    }
    free(lines->block);
    free(lines->text);
    free(lines);
}
