/* condition: a test such as "devices.registered == 1004" on a JSON object.
 *
 * A key is a path with dots. In a list, a step is an index from 0 (`nodes.0`, `nodes[0]`), the name
 * of an entry (`nodes.sub1`), or `length`. A value is JSON, or a word. A key alone must be true.
 * A name may have dots: the longest one that exists is taken. */
#ifndef CLUSTER_COMMAND_CONDITION_H
#define CLUSTER_COMMAND_CONDITION_H

#include "node/base/err.h"

#include <jansson.h>

#define CONDITION_LEN 256

struct condition {
    char key[CONDITION_LEN];
    bool less, equal, greater; /* the accepted orderings */
    json_t *value;             /* the caller releases it */
};

/* Both functions print any error and return OUTCOME_USAGE for it. */
MUST_CHECK int condition_read(const char *text, struct condition *ret);
/* OUTCOME_DONE: it holds; OUTCOME_NO: not now. `*ret_found` is a new reference to the value found;
 * null for an entry that a list currently lacks. */
MUST_CHECK int condition_test(const struct condition *c, json_t *object, json_t **ret_found);

#endif
