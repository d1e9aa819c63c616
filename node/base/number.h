/* number: numbers as people write them in topology files, scenario files and options. They are
 * decimal even with leading zeros: 010 is ten. */
#ifndef NODE_BASE_NUMBER_H
#define NODE_BASE_NUMBER_H

#include "node/base/time.h"

#include <stdbool.h>
#include <stdint.h>

/* Whether the text consists of one or more digits and nothing else. */
bool number_is_whole(const char *text);
/* Read a whole number. Returns false if the text is not one, or is greater than `max`. */
bool number_read(const char *text, uint64_t max, uint64_t *ret);
/* Read "5s", "300ms", "2m" or "1h"; the default unit is seconds. Returns false if the text is not a
 * duration, or is longer than a year. */
bool number_read_duration(const char *text, struct duration *ret);
/* Read a rate such as "8" or "0.5", in thousandths. Returns false if the text is not a rate, or is
 * above a million. */
bool number_read_rate(const char *text, uint32_t *ret_mps);

/* Whether the text is valid as a phone's number or an agent's id: digits without a leading zero.
 * These are stored as integers and counted up from a first number, which would lose the zero. */
bool number_is_counted(const char *text);

#endif
