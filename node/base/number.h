/* number: numbers as people write them in topology files, scenario files and options. They are
 * decimal even with leading zeros: 010 is ten. */
#ifndef NODE_BASE_NUMBER_H
#define NODE_BASE_NUMBER_H

#include "node/base/time.h"

#include <stddef.h>
#include <stdint.h>

/* Whether the text consists of one or more digits and nothing else. */
bool number_is_whole(const char *text);
/* Read a whole number. Returns false if the text is not one, or is greater than `max`. */
bool number_read(const char *text, uint64_t max, uint64_t *ret);
/* For the message about a text that is no duration. */
#define NUMBER_TIME_UNITS "the units are ms, s, m and h"

/* Read "5s", "300 ms", "2m" or "1H"; the default unit is seconds. Returns false if the text is not
 * a duration, or is longer than a year. */
bool number_read_duration(const char *text, struct duration *ret);
/* Read a rate such as "8" or "0.5", in thousandths. Returns false if the text is not a rate, or is
 * above a million. */
bool number_read_rate(const char *text, uint32_t *ret_mps);

/* Whether the text is valid as an agent's id: digits without a leading zero. An id is stored as an
 * integer, which would lose the zero. */
bool number_is_counted(const char *text);

/* Whether the text is a directory number: digits, * and #, with or without a + before them. With
 * `pattern` it may also have X, Unified CM's sign for any digit. */
bool number_is_dialable(const char *text, bool pattern);
/* Add `steps` to the digits that end `first`. Leading zeros and all before the digits stay: 0099
 * becomes 0100, and desk9 becomes desk10. Returns false if there are steps but no such digits, or
 * if the result does not fit. */
bool number_count_on(const char *first, uint32_t steps, char *ret, size_t size);
/* The reverse: how many steps lead from `first` to `text`. Returns false if no number of steps
 * does. */
bool number_steps(const char *first, const char *text, uint32_t *ret_steps);

#endif
