/* nearest: which word of a list the user probably meant (edit distance, with swaps of neighbours).
 *
 *     struct nearest n = nearest_to("subscribr");
 *     nearest_offer(&n, "publisher");
 *     nearest_offer(&n, "subscriber");
 *     nearest_likely(&n)  ->  "subscriber" */
#ifndef NODE_BASE_NEAREST_H
#define NODE_BASE_NEAREST_H

#include <stdint.h>

#define NEAREST_LEN 64 /* longer words are compared only up to this length */

struct nearest {
    const char *word;
    const char *best; /* the nearest candidate so far (borrowed), or NULL */
    uint32_t distance;
};

struct nearest nearest_to(const char *word);
void nearest_offer(struct nearest *n, const char *candidate);
/* The nearest candidate, if the word looks like a typo of it or is a prefix of it; else NULL. */
const char *nearest_likely(const struct nearest *n);
/* How many characters must be inserted, deleted, changed or swapped. */
uint32_t nearest_distance(const char *a, const char *b);

#endif
