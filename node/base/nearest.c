#include "node/base/nearest.h"

#include "node/base/err.h"
#include "node/base/minmax.h"
#include "node/base/name.h"

#include <stddef.h>
#include <string.h>

#define PREFIX_MIN 3 /* the shortest word that counts as an abbreviation of a candidate */

static uint32_t length_of(const char *s)
{
    return (uint32_t)min(strlen(s), (size_t)NEAREST_LEN);
}

/* The optimal string alignment distance. Only the last three rows of its table are kept. */
uint32_t nearest_distance(const char *a, const char *b)
{
    uint32_t rows[3][NEAREST_LEN + 1];
    uint32_t a_len = length_of(a);
    uint32_t b_len = length_of(b);
    ASSERT(a_len <= NEAREST_LEN);

    for (uint32_t j = 0; j <= b_len; j++) {
        rows[0][j] = j;
    }

    for (uint32_t i = 1; i <= a_len; i++) {
        uint32_t *row = rows[i % 3];
        const uint32_t *above = rows[(i + 2) % 3];
        const uint32_t *above2 = rows[(i + 1) % 3];

        row[0] = i;
        for (uint32_t j = 1; j <= b_len; j++) {
            uint32_t change = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            row[j] = min(change, min(above[j], row[j - 1]) + 1);
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                row[j] = min(row[j], above2[j - 2] + 1);
            }
        }
    }

    return rows[a_len % 3][b_len];
}

struct nearest nearest_to(const char *word)
{
    return (struct nearest){.word = word, .best = NULL, .distance = UINT32_MAX};
}

void nearest_offer(struct nearest *n, const char *candidate)
{
    const uint32_t word_len = length_of(n->word);
    const uint32_t candidate_len = length_of(candidate);

    /* The difference in length is a lower bound, so it may rule the candidate out cheaply. */
    uint32_t distance = max(word_len, candidate_len) - min(word_len, candidate_len);
    if (distance < n->distance) {
        distance = nearest_distance(n->word, candidate);
    }

    /* Wrong case counts as a single typo. */
    if (distance > 1 && name_is_same_host(n->word, candidate)) {
        distance = 1;
    }

    if (distance < n->distance) {
        n->best = candidate;
        n->distance = distance;
    }
}

const char *nearest_likely(const struct nearest *n)
{
    if (n->best == NULL) {
        return NULL;
    }

    uint32_t length = length_of(n->word);
    bool is_prefix = length >= PREFIX_MIN && strncmp(n->word, n->best, length) == 0;
    bool is_typo = n->distance <= 1 + length_of(n->best) / 4;
    return is_prefix || is_typo ? n->best : NULL;
}
