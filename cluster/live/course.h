/* course: what the time bar shows of a whole run: the faults, the standing of each process, and how
 * many phones each node served. It holds changes only, so a calm cluster adds nothing. */
#ifndef CLUSTER_LIVE_COURSE_H
#define CLUSTER_LIVE_COURSE_H

#include "cluster/live/board.h"

#include <jansson.h>

#define COURSE_SLICES 400 /* of an answer; in each, the worst moment and the last one are told */

struct course;

struct course *course_new(void);
void course_free(struct course **course);
/* After each event. */
void course_note(struct course *c, const struct board *b, const struct event *e);
/* It rises with every change. */
uint64_t course_version(const struct course *c);
/* All faults; the rest within from..until. */
json_t *course_json(const struct course *c, const struct topology *t, int64_t from_us,
                    int64_t until_us);

#endif
