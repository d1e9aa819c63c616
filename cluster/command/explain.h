/* explain: what the words on screens, in JSON and in files mean.
 *
 * Most words come from the lists that they are made of: vocabulary, events, columns, checks, exit
 * codes, links. */
#ifndef CLUSTER_COMMAND_EXPLAIN_H
#define CLUSTER_COMMAND_EXPLAIN_H

#include "node/base/nearest.h"

#include <jansson.h>
#include <stdint.h>

#define EXPLAIN_FOUND_MAX 32
#define EXPLAIN_OPTION    "option of other tools" /* a kind that only explain_find gives */

struct explain_found {
    const char *kind; /* "event", "reason", "exit code", … */
    const char *word;
    const char *text;
};

/* Call `each` for every word that can be explained, once for each of its meanings. */
void explain_all(void (*each)(const char *kind, const char *word, const char *text));
/* The same as a new array of {kind, word, text}. */
json_t *explain_all_json(void);

/* Find all meanings of a word, and return their number. If it is 0, `ret_near` has the nearest
 * known word. */
uint32_t explain_find(const char *word, struct explain_found ret_found[EXPLAIN_FOUND_MAX],
                      struct nearest *ret_near);

/* What people read for a kind. The JSON keeps the kinds under their released names. */
const char *explain_label(const char *kind);

#endif
