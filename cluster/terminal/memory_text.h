/* memory_text: text that is written to memory. The command ends when memory runs out. */
#ifndef CLUSTER_TERMINAL_MEMORY_TEXT_H
#define CLUSTER_TERMINAL_MEMORY_TEXT_H

#include "node/base/memory.h"

#include <stdio.h>

/* Open a stream that writes to memory. After memory_text_end, *ret_text holds the text; the caller
 * frees it. */
static inline FILE *memory_text(char **ret_text, size_t *ret_length)
{
    FILE *f = open_memstream(ret_text, ret_length);
    memory_need(f != NULL);
    return f;
}

static inline void memory_text_end(FILE *text)
{
    const int code = fclose(text);
    memory_need(code == 0);
}

#endif
