/* promises: the promises of a scenario as JSON, the form in which a run file stores them. */
#ifndef CLUSTER_JUDGE_STORE_PROMISES_H
#define CLUSTER_JUDGE_STORE_PROMISES_H

#include "cluster/judge/check/promise/promise.h"

#include <jansson.h>

json_t *promises_json(const struct promise *promises, size_t n);
/* The promises as JSON text, which the caller frees. */
char *promises_write(const struct promise *promises, size_t n);
/* false: the text is malformed. More than PROMISES_MAX are left out. */
bool promises_read(const char *text, struct promise ret_promises[PROMISES_MAX], size_t *ret_n);

#endif
