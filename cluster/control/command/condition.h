/* condition: "devices.registered == 1004", asked of a JSON object.
 *
 * A key is a path with dots. In a list a step is a place from 0 (`nodes.0`, `nodes[0]`), the name
 * of an entry (`nodes.sub1`), or `length`. A value is JSON, or a word. A key alone has to be true.
 */
#ifndef CLUSTER_CONTROL_COMMAND_CONDITION_H
#define CLUSTER_CONTROL_COMMAND_CONDITION_H

#include "node/base/err.h"

#include <jansson.h>
#include <stdbool.h>

#define CONDITION_LEN 256

struct condition {
    char key[CONDITION_LEN];
    bool less, equal, greater; /* the accepted orderings */
    json_t *value;             /* the caller releases it */
};

/* These print any error: OUTCOME_USAGE. */
MUST_CHECK int condition_read(const char *text, struct condition *ret);
/* OUTCOME_DONE: it holds; OUTCOME_NO: not now. `*ret_found` is a new reference to the value found;
 * null for an entry that a list currently lacks. */
MUST_CHECK int condition_ask(const struct condition *c, json_t *object, json_t **ret_found);

#endif
