/* cti_view: each device's calls as reported to providers, and their difference from a snapshot.
 *
 *   event ───────────────────────────▶ a leg begins, changes, moves, ends
 *   snapshot: row, row, end ─▶ compare ─▶ the events that lead from the reported to the real state
 *
 * Events of a device of another node are lost while the two nodes have no session. A snapshot gives
 * the current state, and providers get the events that can be inferred from it: a missing leg has
 * ended (NO_CALL), a new leg has begun. A call that began and ended in the gap is never reported.
 *
 * Source: docs/development/protocol/sdl.md, "Device events". */
#ifndef NODE_ROLE_CTIMANAGER_CTI_VIEW_H
#define NODE_ROLE_CTIMANAGER_CTI_VIEW_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define CTI_VIEW_LEGS_MAX 32768
#define CTI_VIEW_ROWS_MAX 1024 /* new legs buffered from snapshots that are not yet complete */
#define CTI_VIEW_BUCKETS  4096

struct cti_view_leg {
    struct call_id call; /* none: this slot is free */
    enum leg state;      /* DIALING, QUEUED, RINGING, CONNECTED or HOLDING */
    bool found;          /* the current snapshot contains this leg */
    uint32_t next;       /* the device's next leg; in a free slot, the next free slot */
    uint32_t previous;   /* the device's leg before this one; 0: none */
    uint32_t next_in_bucket;
    struct device_id device;
};

struct cti_view {
    const struct topology *topology;
    uint32_t free;                      /* head of the list of free slots in `legs` */
    uint32_t used;                      /* the highest slot that ever held a leg */
    uint32_t buckets[CTI_VIEW_BUCKETS]; /* by call: a route point has a leg for each caller */
    uint32_t first[DEVICES_MAX + 1];    /* each device's first leg; 0: none */
    struct cti_view_leg legs[CTI_VIEW_LEGS_MAX];
    uint32_t rows_n;
    struct msg_device_event rows[CTI_VIEW_ROWS_MAX];
};

/* Receives the difference as events that the device's node would have sent. `begins` marks a leg
 * first seen in the snapshot. */
struct cti_view_sink {
    void *context;
    void (*event)(void *context, const struct msg_device_event *event, bool begins);
};

void cti_view_init(struct cti_view *t, const struct topology *topology);
/* Clear the view of this device. */
void cti_view_forget(struct cti_view *t, struct device_id device);
/* Whether the event is consistent with the view. If not, earlier events were lost. */
bool cti_view_fits(struct cti_view *t, const struct msg_device_event *event);
/* Apply a reported event to the view. */
void cti_view_event(struct cti_view *t, const struct msg_device_event *event);
/* A snapshot of the device was requested; discard the rows of any earlier one. */
void cti_view_expect(struct cti_view *t, struct device_id device);
/* Report the changes to the leg of one snapshot row. A new leg waits for cti_view_end. */
void cti_view_row(struct cti_view *t, const struct msg_device_event *row,
                  const struct cti_view_sink *sink);
/* The device's snapshot is complete: end the missing legs, then begin the new ones. */
void cti_view_end(struct cti_view *t, const struct msg_device_event *end,
                  const struct cti_view_sink *sink);

#endif
