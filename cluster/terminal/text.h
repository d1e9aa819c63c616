/* text: builds a string piece by piece in a buffer of fixed size. */
#ifndef CLUSTER_TERMINAL_TEXT_H
#define CLUSTER_TERMINAL_TEXT_H

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* Append as by printf; text that does not fit is cut off. */
__attribute__((format(printf, 3, 4))) static inline void text_add(char *text, size_t size,
                                                                  const char *format, ...)
{
    size_t n = strlen(text);
    va_list args;
    va_start(args, format);
    vsnprintf(text + n, size - n, format, args);
    va_end(args);
}

#endif
