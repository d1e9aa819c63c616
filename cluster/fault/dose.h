/* dose: the strength of a fault, such as its latency, loss or memory limit. Commands, scenario
 * files and the list of faults use the same notation, and it is kept as it was written. */
#ifndef CLUSTER_FAULT_DOSE_H
#define CLUSTER_FAULT_DOSE_H

#include "node/base/fault.h"

#include <stdint.h>

#define DOSE_LEN      16
#define DOSE_TEXT_LEN 128
#define DOSE_ALL      100000 /* a share is counted in thousandths of a percent */

/* X(NAME, word, unit, minimum, maximum, the expected form for error messages) */
#define DOSE_MAP(X)                                                              \
    X(LATENCY, latency, TIME, 1, INT64_C(60000000), "a time up to 1m, as 80ms")  \
    X(JITTER, jitter, TIME, 0, INT64_C(60000000), "a time up to 1m, as 20ms")    \
    X(LOSS, loss, SHARE, 0, DOSE_ALL, "a share, as 1% or 0.5%")                  \
    X(RATE, rate, BITS, 8000, INT64_C(10000000000), "8kbit to 10gbit, as 1mbit") \
    X(SKEW, skew, TIME, INT64_C(-31536000000000), INT64_C(31536000000000),       \
      "a time up to 8760h, ahead or behind, as +3s or -1h")                      \
    X(CPU, cpu, SHARE, 1000, DOSE_ALL, "1% to 100% of one processor, as 5%")     \
    X(MEMORY, memory, BYTES, 0, INT64_C(1) << 40, "bytes, as 0, 256k or 8m")

#define DOSE_ENUM(name, ...) DOSE_##name,
enum dose_part { DOSE_MAP(DOSE_ENUM) DOSE_PARTS };
#undef DOSE_ENUM

struct dose {
    char of[DOSE_PARTS][DOSE_LEN]; /* "": not specified */
};

const char *dose_word(enum dose_part part);
/* The expected form, for error messages: "a share, as 1% or 0.5%". */
const char *dose_takes(enum dose_part part);
/* The parts that this kind of fault accepts, as bits 1 << part. Unless that is 0, at least one must
 * be given. */
unsigned dose_parts(enum fault_kind kind);
/* Returns false, and sets nothing, if the text is not valid for this part. */
bool dose_set(struct dose *dose, enum dose_part part, const char *text);
/* Microseconds, parts of DOSE_ALL, bits a second, or bytes; 0 if it was not specified. */
int64_t dose_value(const struct dose *dose, enum dose_part part);
/* All parts that are set, each after a space: " 80ms ~20ms 1%". */
const char *dose_text(const struct dose *dose, char ret[DOSE_TEXT_LEN]);

#endif
