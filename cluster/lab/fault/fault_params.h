/* fault_params: the strength of a fault, such as its latency, loss or memory limit. Commands,
 * scenario files and the list of faults use the same notation, and it is kept as it was written. */
#ifndef CLUSTER_LAB_FAULT_FAULT_PARAMS_H
#define CLUSTER_LAB_FAULT_FAULT_PARAMS_H

#include "node/base/fault.h"

#include <stdint.h>

#define FAULT_PARAMS_LEN      16
#define FAULT_PARAMS_TEXT_LEN 128
#define FAULT_PARAMS_ALL      100000 /* a share is counted in thousandths of a percent */

/* X(NAME, word, unit, minimum, maximum, the expected form for error messages) */
#define FAULT_PARAMS_MAP(X)                                                                       \
    X(LATENCY, latency, TIME, 1, INT64_C(60000000),                                               \
      "a time up to 1m, as 80ms; " NUMBER_TIME_UNITS)                                             \
    X(JITTER, jitter, TIME, 0, INT64_C(60000000), "a time up to 1m, as 20ms; " NUMBER_TIME_UNITS) \
    X(LOSS, loss, SHARE, 0, FAULT_PARAMS_ALL, "a share, as 1% or 0.5%")                           \
    X(RATE, rate, BITS, 8000, INT64_C(10000000000), "8kbit to 10gbit, as 1mbit")                  \
    X(SKEW, skew, TIME, INT64_C(-31536000000000), INT64_C(31536000000000),                        \
      "a time up to 8760h, ahead or behind, as +3s or -1h; " NUMBER_TIME_UNITS)                   \
    X(CPU, cpu, SHARE, 1000, FAULT_PARAMS_ALL, "1% to 100% of one processor, as 5%")              \
    X(MEMORY, memory, BYTES, 0, INT64_C(1) << 40, "bytes, as 0, 256k or 8m")

#define FAULT_PARAMS_ENUM(name, ...) FAULT_PARAMS_##name,
enum fault_params_part { FAULT_PARAMS_MAP(FAULT_PARAMS_ENUM) FAULT_PARAMS_PARTS };
#undef FAULT_PARAMS_ENUM

struct fault_params {
    char of[FAULT_PARAMS_PARTS][FAULT_PARAMS_LEN]; /* "": not specified */
};

const char *fault_params_word(enum fault_params_part part);
/* The expected form, for error messages: "a share, as 1% or 0.5%". */
const char *fault_params_takes(enum fault_params_part part);
/* The parts that this kind of fault accepts, as bits 1 << part. Unless that is 0, at least one must
 * be given. */
unsigned fault_params_parts(enum fault_kind kind);
/* Returns false, and sets nothing, if the text is not valid for this part. */
bool fault_params_set(struct fault_params *params, enum fault_params_part part, const char *text);
/* Microseconds, parts of FAULT_PARAMS_ALL, bits a second, or bytes; 0 if it was not specified. */
int64_t fault_params_value(const struct fault_params *params, enum fault_params_part part);
struct fault_amounts fault_params_amounts(const struct fault_params *params);
/* The reverse, for a fault of that kind. An amount that is not valid is left out. */
struct fault_params fault_params_of(enum fault_kind kind, const struct fault_amounts *amounts);
/* All parts that are set, each after a space: " 80ms ~20ms 1%". */
const char *fault_params_text(const struct fault_params *params, char ret[FAULT_PARAMS_TEXT_LEN]);

#endif
