/* checksum: the FNV-1a hash (64 bits), over plain bytes or over the values of a row. It is the same
 * in every process.
 *
 * A row's checksum detects accidental changes, and edits that ignore the checksum. Each value is
 * followed by a separator, so ("ab", "c") and ("a", "bc") differ; a number is summed as its decimal
 * digits. */
#ifndef NODE_BASE_CHECKSUM_H
#define NODE_BASE_CHECKSUM_H

#include <stddef.h>
#include <stdint.h>

#define CHECKSUM_BEGIN UINT64_C(0xcbf29ce484222325)

/* Continue the hash `sum`, which starts as CHECKSUM_BEGIN, over `len` bytes. Adds no separator.
 * `bytes` may be NULL if `len` is 0. */
uint64_t checksum_fnv1a(uint64_t sum, const void *bytes, size_t len);

/* Add one value of a row, and a separator, to `sum`. `bytes` may be NULL if `len` is 0. */
uint64_t checksum_bytes(uint64_t sum, const void *bytes, size_t len);
uint64_t checksum_number(uint64_t sum, int64_t number);

#endif
