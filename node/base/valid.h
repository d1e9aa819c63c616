/* valid: access to the part of a table that is in use. Tables have a fixed size, so no sanitizer
 * notices a row that is read beyond their count. */
#ifndef NODE_BASE_VALID_H
#define NODE_BASE_VALID_H

#include "node/base/err.h"

#include <stddef.h>

static inline size_t valid_index(size_t index, size_t count)
{
    ASSERT(index < count);
    return index;
}

/* A row of a table whose count has the table's name and `_n`: VALID_AT(g->pairs, i). */
#define VALID_AT(rows, index) ((rows)[valid_index(index, rows##_n)])

#endif
