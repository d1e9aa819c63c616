/* number: numbers as people write them in topology files, scenario files and options. They are
 * decimal, however many zeros lead: 010 is ten. */
#ifndef NODE_BASE_NUMBER_H
#define NODE_BASE_NUMBER_H

#include "node/base/time.h"

#include <stdbool.h>
#include <stdint.h>

/* Digits and nothing else. */
bool number_is_whole(const char *text);
/* Read a whole number. Returns false if the text is not one, or is greater than `max`. */
bool number_read(const char *text, uint64_t max, uint64_t *ret);
/* "5s", "300ms", "2m", "1h" (no unit: seconds); false: not a duration, or longer than a year. */
bool number_read_duration(const char *text, struct duration *ret);
/* "8", "0.5": in thousandths; false: not a rate, or above a million. */
bool number_read_rate(const char *text, uint32_t *ret_mps);

/* Whether the text can number a phone or an agent. A leading zero would be part of such a number,
 * and these are counted up from a first number, so they cannot have one. */
bool number_is_counted(const char *text);

#endif
