#include "cluster/terminal/wrap.h"

#include "node/base/minmax.h"
#include "node/base/utf8.h"

#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <wchar.h>

#define LABELS_MAX 24 /* how far into a line the labels before its sentence may reach */

int wrap_room(FILE *f)
{
    if (isatty(fileno(f)) == 0) {
        return WRAP_ENDLESS;
    }

    struct winsize size;
    bool known = ioctl(fileno(f), TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    return known ? size.ws_col : WRAP_COLUMNS;
}

/* The display width of the first character; *ret_bytes is its length. An invalid byte or a control
 * character counts as one column. */
static int width_of_one(const char *text, size_t *ret_bytes)
{
    size_t len = utf8_length(text);
    if (len == 0) {
        *ret_bytes = 1;
        return 1;
    }

    *ret_bytes = len;
    int columns = wcwidth((wchar_t)utf8_code(text, len));
    return columns >= 0 ? columns : 1;
}

static int width_of(const char *text, int bytes)
{
    int width = 0;
    size_t len = 0;
    for (int i = 0; i < bytes; i += (int)len) {
        width += width_of_one(text + i, &len);
    }
    return width;
}

size_t wrap_bytes(const char *text, int columns)
{
    size_t bytes = 0;
    size_t len = 0;
    while (text[bytes] != '\0') {
        columns -= width_of_one(text + bytes, &len);
        if (columns < 0) {
            break;
        }
        bytes += len;
    }
    return bytes;
}

int wrap_width(const char *text)
{
    return width_of(text, (int)strlen(text));
}

int wrap_longest_word(const char *text)
{
    int longest = 0;
    while (*text != '\0') {
        int bytes = (int)strcspn(text, " \n");
        longest = max(longest, width_of(text, bytes));

        text += bytes;
        if (*text != '\0') {
            text++;
        }
    }
    return longest;
}

/* The width that must stay on one line. That is the next word; after several blanks it is the whole
 * phrase up to the next double blank, if that fits into `room`. */
static int width_of_part(const char *text, int word, int blanks, int room)
{
    if (blanks <= 1) {
        return word;
    }

    const char *end = strstr(text, "  ");
    int bytes = end != NULL ? (int)(end - text) : (int)strlen(text);
    int part = width_of(text, bytes);
    return part <= room ? part : word;
}

void wrap_put_within(FILE *f, const char *text, int columns, int at, int now)
{
    int blanks = 1; /* to print before the next word, unless it begins a line */
    while (*text != '\0') {
        int bytes = (int)strcspn(text, " \n");
        int word = width_of(text, bytes);
        if (bytes > 0 && now > at &&
            now + blanks + width_of_part(text, word, blanks, columns - at) > columns) {
            fprintf(f, "\n%*s", at, "");
            now = at;
        } else if (bytes > 0 && now > at) {
            fprintf(f, "%*s", blanks, "");
            now += blanks;
        }

        fprintf(f, "%.*s", bytes, text);
        now += word;
        if (bytes > 0) {
            blanks = 0;
        }
        text += bytes;

        if (*text == '\n') {
            fprintf(f, "\n%*s", at, "");
            now = at;
        } else if (*text == ' ') {
            blanks++;
        }
        if (*text != '\0') {
            text++;
        }
    }
    fputc('\n', f);
}

/* The offset of a line's sentence: after its leading labels, such as a time, which end with two
 * blanks. */
static int sentence_at(const char *line)
{
    int at = 0;
    for (int i = 0; i < LABELS_MAX && line[i] != '\0' && line[i + 1] != '\0'; i++) {
        if (line[i] == ' ' && line[i + 1] == ' ') {
            at = i + 2;
        }
    }
    return at + (int)strspn(line + at, " ");
}

void wrap_line(FILE *f, const char *text)
{
    int room = wrap_room(f);
    int at = sentence_at(text);
    if (wrap_width(text) <= room || strchr(text, '\n') != NULL) {
        fprintf(f, "%s\n", text);
        return;
    }

    fprintf(f, "%.*s", at, text);
    wrap_put_within(f, text + at, room, at, at);
}

void wrap_put(FILE *f, const char *text, int at, int now)
{
    wrap_put_within(f, text, WRAP_COLUMNS, at, now);
}
