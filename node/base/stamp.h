/* stamp: a time of the wall clock as text, in UTC. */
#ifndef NODE_BASE_STAMP_H
#define NODE_BASE_STAMP_H

#include <stdint.h>

#define STAMP_LEN 32 /* enough for any year of an int64_t */

enum stamp_form {
    STAMP_US,   /* 2026-11-23T20:15:00.123456Z */
    STAMP_MS,   /* 2026-11-23T20:15:00.123Z */
    STAMP_SQL,  /* 2026-11-23 20:15:00.123 */
    STAMP_NAME, /* 20261123T201500Z, for the name of a file */
    STAMP_DAY   /* 2026-11-23 */
};

/* Digits that the form lacks are cut off, not rounded. Returns `ret_text`. */
const char *stamp_text(int64_t wall_us, enum stamp_form form, char ret_text[STAMP_LEN]);

#endif
