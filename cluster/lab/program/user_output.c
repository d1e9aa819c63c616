#include "cluster/lab/program/user_output.h"

#include "node/base/utf8.h"

#include <inttypes.h>
#include <string.h>

#define ESCAPE     '\033'
#define NOT_IN_XML 0xfffe /* nor is the code after it */

/* The length of the colour or cursor sequence at `text`; 0 if there is none. */
static size_t sequence_length(const char *text)
{
    if (text[0] != ESCAPE || text[1] != '[') {
        return 0;
    }

    const size_t n = 2 + strspn(text + 2, "0123456789;?");
    return text[n] >= '@' && text[n] <= '~' ? n + 1 : n;
}

void user_output_clean(char *text)
{
    char *to = text;
    for (const char *from = text; *from != '\0';) {
        const size_t length = utf8_length(from);
        const uint32_t code = length > 0 ? utf8_code(from, length) : 0;

        if (sequence_length(from) > 0) {
            from += sequence_length(from);
        } else if (length == 0) {
            *to++ = '?';
            from++;
        } else if (utf8_is_control(code) || code == NOT_IN_XML || code == NOT_IN_XML + 1) {
            *to++ = ' ';
            from += length;
        } else {
            memmove(to, from, length);
            to += length;
            from += length;
        }
    }

    while (to > text && to[-1] == ' ') {
        to--;
    }
    *to = '\0';
}

static void write_last(const struct user_output *o)
{
    fprintf(o->out, "%" PRId64 " %s\n", o->last_us, o->last);
}

static void end_line(struct user_output *o)
{
    o->line[o->line_n] = '\0';
    o->line_n = 0;
    user_output_clean(o->line);
    if (o->line[0] == '\0') {
        return;
    }

    memcpy(o->last, o->line, sizeof o->last);
    o->last_us = o->line_us;
    if (++o->lines_n <= USER_OUTPUT_LINES_MAX) {
        write_last(o);
    }
}

void user_output_take(struct user_output *o, const char *bytes, size_t n, int64_t at_us)
{
    for (const char *c = bytes; c < bytes + n; c++) {
        /* A progress line ends with a carriage return alone. */
        if (*c == '\n' || *c == '\r') {
            end_line(o);
        } else if (*c != '\0' && o->line_n + 1 < sizeof o->line) {
            o->line[o->line_n++] = *c;
            o->line_us = at_us;
        }
    }
}

void user_output_end(struct user_output *o)
{
    end_line(o);
    if (o->lines_n > USER_OUTPUT_LINES_MAX) {
        write_last(o);
    }
}
