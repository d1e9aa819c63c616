/* frame: one picture of a terminal, built line by line and never larger than the terminal.
 *
 * A frame is drawn over the previous one without flicker: each line clears the rest of its row, and
 * the end clears the rows below. The module is pure: it produces text with escape sequences. */
#ifndef CLUSTER_TERMINAL_FRAME_H
#define CLUSTER_TERMINAL_FRAME_H

#include <stddef.h>
#include <stdint.h>

#define FRAME_BYTES   65536
#define FRAME_COLUMNS 400 /* a frame is never wider, even if the terminal is */

enum frame_style { FRAME_PLAIN, FRAME_BOLD, FRAME_DIM, FRAME_GOOD, FRAME_BAD, FRAME_MARK };

struct frame {
    uint32_t columns, rows; /* of the terminal */
    bool colours, unicode;  /* what the terminal supports */
    uint32_t at, line;      /* the cursor: column and line of the next character */
    size_t n;
    char text[FRAME_BYTES];
};

void frame_begin(struct frame *f, uint32_t columns, uint32_t rows, bool colours, bool unicode);
/* Add text at the cursor; what does not fit into the line is cut off. */
void frame_put(struct frame *f, enum frame_style style, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* A bar of up to `width` columns for `value` of `most`; a non-zero value is always visible. */
void frame_bar(struct frame *f, enum frame_style style, uint32_t width, uint64_t value,
               uint64_t most);
/* Pad with spaces up to a column. */
void frame_tab(struct frame *f, uint32_t column);
void frame_line_end(struct frame *f);
/* Lines that are left on the screen. */
uint32_t frame_left(const struct frame *f);
void frame_end(struct frame *f);

#endif
