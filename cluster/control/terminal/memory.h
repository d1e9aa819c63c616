/* memory: allocation that aborts the command when memory runs out. */
#ifndef CLUSTER_CONTROL_TERMINAL_MEMORY_H
#define CLUSTER_CONTROL_TERMINAL_MEMORY_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Abort unless `got`: for calls that can fail only for lack of memory. */
static inline void memory_need(bool got)
{
    if (!got) {
        abort();
    }
}

/* `n` items, all zero. */
static inline void *memory_new(size_t n, size_t size)
{
    void *items = calloc(n, size);
    memory_need(items != NULL);
    return items;
}

/* Resize the array to `n` items. */
static inline void *memory_more(void *items, size_t n, size_t size)
{
    void *more = realloc(items, n * size);
    memory_need(more != NULL);
    return more;
}

/* Append a copy of more items to an array of `*n`. */
static inline void *memory_append(void *items, uint32_t *n, const void *more, uint32_t more_n,
                                  size_t size)
{
    if (more_n > 0) {
        items = memory_more(items, (size_t)*n + more_n, size);
        memcpy((char *)items + *n * size, more, more_n * size);
        *n += more_n;
    }
    return items;
}

/* Make room for one more item in an array of `n` with capacity `*cap`. */
static inline void *memory_grow(void *items, size_t n, size_t *cap, size_t size)
{
    if (n < *cap) {
        return items;
    }

    *cap = *cap == 0 ? 256 : *cap * 2;
    return memory_more(items, *cap, size);
}

/* Open a stream that writes to memory. After memory_end, *ret_text holds the text; the caller frees
 * it. */
static inline FILE *memory_text(char **ret_text, size_t *ret_length)
{
    FILE *f = open_memstream(ret_text, ret_length);
    memory_need(f != NULL);
    return f;
}

static inline void memory_end(FILE *text)
{
    memory_need(fclose(text) == 0);
}

#endif
