/* counted: a count in the sentence of a check, with the words that agree with it. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_COUNTED_H
#define CLUSTER_JUDGE_CHECK_HISTORY_COUNTED_H

#include "node/base/plural.h"

/* The two arguments of "%llu %s", as in COUNTED(n, "call was", "calls were"). It evaluates `n`
 * twice. */
#define COUNTED(n, one, many) (unsigned long long)(n), plural_of((uint64_t)(n), one, many)

#endif
