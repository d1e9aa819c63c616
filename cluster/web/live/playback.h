/* playback: seeks to any moment of a run file, even while the file grows.
 *
 * The head cursor reads the file once, in time order, and saves checkpoints of its dashboard. A
 * seek replays the events since the nearest earlier checkpoint. When the checkpoints fill their
 * memory, every second one is dropped.
 *
 * It takes raw rows, which may arrive late or be deleted, and moves only a dashboard. For a whole
 * status of a finished run, with its registry and calls, see cluster/lab/query/run_player.h. */
#ifndef CLUSTER_WEB_LIVE_PLAYBACK_H
#define CLUSTER_WEB_LIVE_PLAYBACK_H

#include "cluster/judge/store/runfile.h"
#include "cluster/web/live/dashboard.h"
#include "cluster/web/live/timeline.h"

#define PLAYBACK_MEMORY (24u << 20)
/* The events that the head reads at a time, and the initial distance between checkpoints. */
#define PLAYBACK_SLICE  4096
#define PLAYBACK_SEARCH 100000

struct playback_config {
    struct runfile *file; /* borrowed, like the topology */
    const struct topology *topology;
    int64_t from_us;  /* earlier events belong to an earlier start of the cluster */
    int64_t after_id; /* rows up to this id belong to an earlier start too */
    size_t memory;    /* for checkpoints */
    int64_t shown_us; /* earlier events make the state, but are not shown; 0: all are */
};

struct playback_cursor {
    struct dashboard *dashboard; /* holds the rows up to `id` that happened until `at_us` */
    int64_t at_us, id;
    int64_t late_id; /* the last row that is dated up to `at_us` but was written after `id` */
};

struct playback {
    struct playback_config config;
    struct playback_cursor head;
    int64_t end_us; /* the time up to which the head reads */
    struct timeline *timeline;
    /* The remaining fields are private. */
    struct playback_cursor view, *checkpoints;
    size_t checkpoints_n, checkpoints_max;
    uint64_t every;
};

void playback_init(struct playback *t, const struct playback_config *config);
void playback_deinit(struct playback *t);
/* The first moment that a page shows. */
int64_t playback_begin_us(const struct playback *t);
/* Move the head towards that time, by one slice. This function and the following ones return the
 * errors of the database. */
MUST_CHECK enum err playback_read(struct playback *t, int64_t end_us);
/* Move the head to `end_us` over the faults alone, so that the timeline lists them all. The states
 * and the moments after the head's present time are then wrong, and must not be asked for. */
MUST_CHECK enum err playback_skim(struct playback *t);
/* The dashboard at a moment, clamped to the range that the head has read; valid until the next
 * call. */
MUST_CHECK enum err playback_seek(struct playback *t, int64_t at_us,
                                  const struct playback_cursor **ret_cursor);
/* The first stop of a kind after a moment; 0 if the head has read none. After PLAYBACK_SEARCH
 * events without one, the moment that the search has reached. */
MUST_CHECK enum err playback_next(struct playback *t, int64_t after_us, enum dashboard_stop stop,
                                  int64_t *ret_at_us);
/* Move the head back, because the file's later events have been deleted. */
MUST_CHECK enum err playback_rewind(struct playback *t, int64_t at_us);
/* Begin at the first checkpoint after a moment, because the file's earlier events have been
 * trimmed. Until the head has left such a checkpoint behind, nothing changes: call it again. */
void playback_forget(struct playback *t, int64_t before_us);
/* The events in the order of their numbers in the file, until `each` returns false. */
typedef bool playback_each(void *context, int64_t id, const struct event *e);
MUST_CHECK enum err playback_events(const struct playback *t, int64_t after_id, playback_each *each,
                                    void *context);
/* The same for from_us < at <= until_us, in the order of time. */
MUST_CHECK enum err playback_between(const struct playback *t, int64_t from_us, int64_t until_us,
                                     playback_each *each, void *context);
/* The number that a query of a run file returns, with ?1 as given; 0 if none. */
int64_t playback_query(struct runfile *file, const char *sql, int64_t value);

#endif
