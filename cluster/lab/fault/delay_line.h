/* delay_line: the frames in flight on a slow link. Each is either lost, or delayed by the latency
 * and then queued for the link's rate.
 *
 * As in netem, jitter is uniform around the latency, so frames overtake each other unless the line
 * has a rate. A line that is full drops new frames. */
#ifndef CLUSTER_LAB_FAULT_DELAY_LINE_H
#define CLUSTER_LAB_FAULT_DELAY_LINE_H

#include "node/base/rand.h"

#include <stddef.h>

#define DELAY_LINE_FRAMES    10000
#define DELAY_LINE_JITTER_US (INT32_MAX / 1000) /* more has no effect; netem has the same limit */

struct delay_frame {
    struct delay_frame *prev, *next;
    int64_t due_us;
    size_t length;
    uint8_t bytes[];
};

struct delay_line {
    int64_t latency_us, jitter_us;
    int64_t loss; /* parts of FAULT_PARAMS_ALL */
    int64_t rate; /* bits a second; 0: unlimited */
    struct rand_state rand;
    /* Internal state; initialize to zero. */
    int64_t busy_until_us;
    struct delay_frame *frames; /* sorted by due time */
    uint32_t n;
};

/* Queue a copy of a frame. false: the frame is lost. */
bool delay_line_put(struct delay_line *l, int64_t now_us, const uint8_t *bytes, size_t length);
/* The next frame that is due, which the caller frees; NULL if no frame is due. */
struct delay_frame *delay_line_take(struct delay_line *l, int64_t now_us);

#endif
