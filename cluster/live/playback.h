/* playback: a run file that can be wound to any moment, also while it grows.
 *
 * The head reads it once, in the order of time, and leaves checkpoints of its dashboard. A moment
 * costs the events since the checkpoint before it. When the checkpoints fill their memory, every
 * second one is dropped. */
#ifndef CLUSTER_LIVE_PLAYBACK_H
#define CLUSTER_LIVE_PLAYBACK_H

#include "cluster/live/dashboard.h"
#include "cluster/live/timeline.h"
#include "cluster/recording/runfile.h"

#define PLAYBACK_MEMORY (24u << 20)
#define PLAYBACK_SLICE \
    4096 /* events that the head reads at a time, and between the first checkpoints */

struct playback_config {
    struct runfile *file; /* borrowed, as is the next */
    const struct topology *topology;
    int64_t from_us;  /* earlier events are of an earlier life of the cluster, */
    int64_t after_id; /* as are the rows up to this one */
    size_t memory;    /* for checkpoints */
};

struct playback_cursor {
    struct dashboard *dashboard; /* holds the rows up to `id` that happened until `at_us` */
    int64_t at_us, id;
    int64_t late_id; /* the last row of its time that was written after `id` */
};

struct playback {
    struct playback_config config;
    struct playback_cursor head;
    int64_t end_us; /* where the head is to go */
    struct timeline *timeline;
    /* The remaining fields are private. */
    struct playback_cursor view, *checkpoints;
    size_t checkpoints_n, checkpoints_max;
    uint64_t every;
};

void playback_init(struct playback *t, const struct playback_config *config);
void playback_deinit(struct playback *t);
/* Move the head towards that time, by one slice. This function and the next two return the errors
 * of the database. */
MUST_CHECK enum err playback_read(struct playback *t, int64_t end_us);
/* The dashboard at a moment, or at the nearest one that the head has passed; valid until the next
 * call. */
MUST_CHECK enum err playback_wind(struct playback *t, int64_t at_us,
                                  const struct playback_cursor **ret_cursor);
/* The events in the order of their numbers in the file, until `each` returns false. */
typedef bool playback_each(void *context, int64_t id, const struct event *e);
MUST_CHECK enum err playback_events(const struct playback *t, int64_t after_id, playback_each *each,
                                    void *context);
/* The number that a query of a run file returns, with ?1 as given; 0 if none. */
int64_t playback_ask(struct runfile *file, const char *sql, int64_t value);

#endif
