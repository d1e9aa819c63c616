/* cti_view: what providers have been told of the calls of each device, and the difference to a
 * snapshot.
 *
 *   event ───────────────────────────▶ a leg begins, changes, moves, ends
 *   snapshot: row, row, end ─▶ compare ─▶ the events that lead from what was told to what is
 *
 * Events of a device of another node are lost while the two nodes have no session. A snapshot says
 * what is; those who watch are then told how it came about as far as that can be known: a leg that
 * is gone has ended (NO_CALL), one that is new has begun. A call that began and ended unseen stays
 * so.
 *
 * Source: docs/protocol.md, "Route points and CTI". */
#ifndef NODE_ROLE_CTIMANAGER_CTI_VIEW_H
#define NODE_ROLE_CTIMANAGER_CTI_VIEW_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define CTI_VIEW_LEGS_MAX 32768
#define CTI_VIEW_ROWS_MAX 1024 /* new calls in the snapshots that are on their way */

struct cti_view_leg {
    struct call_id call; /* none: this place is free */
    enum leg state;      /* DIALING, QUEUED, RINGING, CONNECTED or HOLDING */
    bool found;          /* in the snapshot that is being read */
    uint32_t next;       /* of the same device; in a free place: the next free one */
};

struct cti_view {
    const struct topology *topology;
    uint32_t free,
        used; /* the first of the legs that are free again; the last that was ever used */
    uint32_t first[DEVICES_MAX + 1]; /* leg of a device; 0: none */
    struct cti_view_leg legs[CTI_VIEW_LEGS_MAX];
    uint32_t rows_n;
    struct msg_device_event rows[CTI_VIEW_ROWS_MAX];
};

/* Who is told the difference: an event as the device's node would have sent it. `begins`: of a leg
 * that was in the snapshot and never heard of before. */
struct cti_view_sink {
    void *context;
    void (*event)(void *context, const struct msg_device_event *event, bool begins);
};

void cti_view_init(struct cti_view *t, const struct topology *topology);
/* Nothing was told of this device. */
void cti_view_forget(struct cti_view *t, struct device_id device);
/* Does the event follow from what was told? Else others before it were lost. */
bool cti_view_fits(struct cti_view *t, const struct msg_device_event *event);
/* An event of a device is told. */
void cti_view_event(struct cti_view *t, const struct msg_device_event *event);
/* A snapshot of a device is asked for; what came of an earlier one does not count. */
void cti_view_expect(struct cti_view *t, struct device_id device);
/* A row of a snapshot: what has changed about its leg; one that is new waits for cti_view_end. */
void cti_view_row(struct cti_view *t, const struct msg_device_event *row,
                  const struct cti_view_sink *sink);
/* The snapshot of a device is complete: first what is gone ends, then what is new begins. */
void cti_view_end(struct cti_view *t, const struct msg_device_event *end,
                  const struct cti_view_sink *sink);

#endif
