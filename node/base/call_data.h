/* call_data: the variables of one call, as pairs of a name and a value.
 *
 * They are packed into one text, so that one message can carry them: for each variable, the lengths
 * of its name and of its value in two hex digits each, then the name and the value. */
#ifndef NODE_BASE_CALL_DATA_H
#define NODE_BASE_CALL_DATA_H

#include <stddef.h>

#define CALL_DATA_LEN       3072
#define CALL_DATA_NAME_LEN  40
#define CALL_DATA_VALUE_LEN 211

struct call_data {
    char text[CALL_DATA_LEN]; /* empty: no variables */
};

struct call_variable {
    char name[CALL_DATA_NAME_LEN];
    char value[CALL_DATA_VALUE_LEN];
};

/* Walk the variables; `*at` begins as 0. Returns false after the last, and at a malformed one. */
bool call_data_next(const struct call_data *d, size_t *at, struct call_variable *ret);
/* Add a variable, or replace the one of its name. Returns false, and changes nothing, if there is
 * no room. */
bool call_data_set(struct call_data *d, const struct call_variable *v);
/* Whether a text from outside consists of whole variables. */
bool call_data_is_valid(const struct call_data *d);

#endif
