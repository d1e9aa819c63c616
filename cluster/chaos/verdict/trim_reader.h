/* trim_reader: the event files and call logs of a cluster as one stream in the order of time, with
 * the offsets up to which each has been taken. A leg counts at its end. */
#ifndef CLUSTER_CHAOS_VERDICT_TRIM_READER_H
#define CLUSTER_CHAOS_VERDICT_TRIM_READER_H

#include "cluster/lab/host/workdir/disk_budget.h"

struct trim_reader;

struct trim_reader_line {
    int64_t at_us;
    size_t bytes;
    bool is_leg;
    struct event event;
    struct history_leg leg;
};

/* Begin at `offsets` (trimmed.h). Prints any error. */
MUST_CHECK int trim_reader_new(const struct cluster *c, const json_t *offsets,
                               struct trim_reader **ret);
/* NULL is fine. */
void trim_reader_free(struct trim_reader **r);
/* The earliest line that is left, valid until it is taken; NULL: there is none. */
const struct trim_reader_line *trim_reader_peek(struct trim_reader *r);
void trim_reader_take(struct trim_reader *r);
/* Where the lines that were not taken begin, as a new object. */
json_t *trim_reader_offsets(const struct trim_reader *r);
/* Whether reading a file failed, so that the stream lacks its rest. */
bool trim_reader_failed(const struct trim_reader *r);

#endif
