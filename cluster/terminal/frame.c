#include "cluster/terminal/frame.h"

#include "node/base/minmax.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define TEXT_LEN  1024
#define KEEP_FREE 64 /* bytes reserved for the escape sequences that end a line and the frame */
#define EIGHTHS   8

static void append_raw(struct frame *f, const char *text)
{
    size_t n = strlen(text);
    if (f->n + n + 1 < sizeof f->text) {
        memcpy(f->text + f->n, text, n + 1);
        f->n += n;
    }
}

void frame_begin(struct frame *f, uint32_t columns, uint32_t rows, bool colours, bool unicode)
{
    f->columns = min(columns, (uint32_t)FRAME_COLUMNS);
    f->rows = rows;
    f->colours = colours;
    f->unicode = unicode;
    f->at = 0;
    f->line = 0;
    f->n = 0;

    append_raw(f, "\033[H");
}

uint32_t frame_left(const struct frame *f)
{
    return f->line < f->rows ? f->rows - f->line : 0;
}

/* Append as many whole characters as fit. Control characters become a question mark, and so do
 * non-ASCII characters on a terminal without Unicode. */
static void append_visible(struct frame *f, const char *text)
{
    for (const char *c = text; *c != '\0'; c++) {
        bool begins = ((unsigned char)*c & 0xc0) != 0x80; /* not a UTF-8 continuation byte */
        if ((begins && f->at == f->columns) || f->n + KEEP_FREE >= sizeof f->text) {
            return;
        }

        if (begins) {
            f->at++;
        }

        bool shown = f->unicode || (unsigned char)*c < 0x80;
        if ((unsigned char)*c < 0x20 || *c == 0x7f || (!shown && begins)) {
            f->text[f->n++] = '?';
        } else if (shown) {
            f->text[f->n++] = *c;
        }
    }
}

static const char *const escapes[] = {[FRAME_PLAIN] = "",         [FRAME_BOLD] = "\033[1m",
                                      [FRAME_DIM] = "\033[2m",    [FRAME_GOOD] = "\033[32m",
                                      [FRAME_BAD] = "\033[1;31m", [FRAME_MARK] = "\033[36m"};

static void put(struct frame *f, enum frame_style style, const char *text)
{
    if (frame_left(f) == 0) {
        return;
    }

    bool styled = f->colours && style != FRAME_PLAIN;
    if (styled) {
        append_raw(f, escapes[style]);
    }
    append_visible(f, text);
    if (styled) {
        append_raw(f, "\033[0m");
    }
}

void frame_put(struct frame *f, enum frame_style style, const char *format, ...)
{
    char text[TEXT_LEN];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);

    put(f, style, text);
}

void frame_bar(struct frame *f, enum frame_style style, uint32_t width, uint64_t value,
               uint64_t most)
{
    static const char *const parts[EIGHTHS] = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};

    uint64_t eighths = most > 0 ? value * width * EIGHTHS / most : 0;
    uint64_t columns = min(width, (uint32_t)FRAME_COLUMNS);
    eighths = min(eighths, columns * EIGHTHS);
    if (value > 0 && eighths == 0) {
        eighths = 1;
    }
    if (!f->unicode) {
        /* ASCII has no partial blocks: round up to whole columns. */
        eighths = (eighths + EIGHTHS - 1) / EIGHTHS * EIGHTHS;
    }

    char text[FRAME_COLUMNS * 3 + 4] = "";
    size_t n = 0;
    for (uint64_t i = 0; i < eighths / EIGHTHS; i++) {
        n += (size_t)snprintf(text + n, sizeof text - n, "%s", f->unicode ? "█" : "#");
    }
    snprintf(text + n, sizeof text - n, "%s", parts[eighths % EIGHTHS]);
    put(f, style, text);
}

void frame_tab(struct frame *f, uint32_t column)
{
    while (frame_left(f) > 0 && f->at < column && f->at < f->columns &&
           f->n + KEEP_FREE < sizeof f->text) {
        append_visible(f, " ");
    }
}

void frame_line_end(struct frame *f)
{
    if (frame_left(f) == 0) {
        return;
    }

    if (f->at < f->columns) {
        append_raw(f, "\033[K");
    }
    f->line++;
    f->at = 0;

    /* A newline after the last row would scroll the terminal. */
    if (frame_left(f) > 0) {
        append_raw(f, "\r\n");
    }
}

void frame_end(struct frame *f)
{
    if (frame_left(f) > 0) {
        append_raw(f, "\033[J");
    }
}
