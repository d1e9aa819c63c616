/* wrap: text for people, broken at blanks so that a line keeps within a width. */
#ifndef CLUSTER_TERMINAL_WRAP_H
#define CLUSTER_TERMINAL_WRAP_H

#include <stdio.h>

#define WRAP_COLUMNS 80
#define WRAP_ENDLESS 0x10000 /* a line of a pipe */

/* The line width of a stream: that of its terminal, or WRAP_ENDLESS if it is no terminal. */
int wrap_room(FILE *f);

/* Print text with a left margin of `at`, starting at column `now` of the current line, and end the
 * line. Line breaks in the text are kept. A word that is too long for any line is not broken. */
void wrap_put(FILE *f, const char *text, int at, int now);
/* As wrap_put, with a given line width. */
void wrap_put_within(FILE *f, const char *text, int columns, int at, int now);

/* Print a line, wrapped at spaces if it does not fit. Continuation lines start where its sentence
 * begins, after any columns with a time and a word. */
void wrap_line(FILE *f, const char *text);

/* The number of bytes of a text that fill `columns` columns, or its whole length if it is
 * shorter. */
size_t wrap_bytes(const char *text, int columns);
/* The display width of a text, and of its longest word. */
int wrap_width(const char *text);
int wrap_longest_word(const char *text);

#endif
