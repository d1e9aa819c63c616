/* memory: allocation that never returns NULL. When memory runs out, the process ends.
 *
 * The caller releases every result with free(). The functions are inline, so that the symbols of
 * each object file show whether it allocates (tests/lint/reach.txt). */
#ifndef NODE_BASE_MEMORY_H
#define NODE_BASE_MEMORY_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Report that memory ran out, and abort. Defined in err.c. */
[[noreturn]] void err_no_memory(void);

/* End the process unless `got`: for calls that can fail only for lack of memory. */
static inline void memory_need(bool got)
{
    if (!got) {
        err_no_memory();
    }
}

/* `n` items, all zero. */
static inline void *memory_new(size_t n, size_t size)
{
    void *items = calloc(n, size);
    memory_need(items != NULL);
    return items;
}

/* `size` bytes, not initialized. */
static inline void *memory_bytes(size_t size)
{
    void *bytes = malloc(size);
    memory_need(bytes != NULL);
    return bytes;
}

/* A copy of the string. */
static inline char *memory_string(const char *text)
{
    size_t size = strlen(text) + 1;
    return memcpy(memory_bytes(size), text, size);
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

#endif
