#include "node/role/ctimanager/cti_view.h"

#include "node/base/lookup.h"
#include "node/base/valid.h"

#include <string.h>

#define STEPS_MAX 2

/* The events that take a leg from its reported state (first index) to its real state (second).
 * Other pairs need none: a connected leg that waits again after a blind transfer gets no event, and
 * no leg goes back to an earlier state. */
static const enum device_event steps[LEG_COUNT][LEG_COUNT][STEPS_MAX] = {
    [LEG_IDLE] = {[LEG_DIALING] = {DEVICE_EVENT_ORIGINATED},
                  [LEG_QUEUED] = {DEVICE_EVENT_OFFERED},
                  [LEG_RINGING] = {DEVICE_EVENT_RINGING},
                  [LEG_CONNECTED] = {DEVICE_EVENT_CONNECTED},
                  [LEG_HOLDING] = {DEVICE_EVENT_CONNECTED, DEVICE_EVENT_HELD}},
    [LEG_DIALING] = {[LEG_CONNECTED] = {DEVICE_EVENT_CONNECTED},
                     [LEG_HOLDING] = {DEVICE_EVENT_CONNECTED, DEVICE_EVENT_HELD}},
    [LEG_RINGING] = {[LEG_CONNECTED] = {DEVICE_EVENT_CONNECTED},
                     [LEG_HOLDING] = {DEVICE_EVENT_CONNECTED, DEVICE_EVENT_HELD}},
    [LEG_CONNECTED] = {[LEG_HOLDING] = {DEVICE_EVENT_HELD}},
    [LEG_HOLDING] = {[LEG_CONNECTED] = {DEVICE_EVENT_RETRIEVED}},
};

void cti_view_init(struct cti_view *t, const struct topology *topology)
{
    memset(t->first, 0, (topology_devices(topology) + 1) * sizeof t->first[0]);
    memset(t->buckets, 0, sizeof t->buckets);
    t->topology = topology;
    t->free = t->used = t->rows_n = 0;
}

static uint32_t *bucket_of(struct cti_view *t, struct call_id call)
{
    return &t->buckets[lookup_hash_number((uint32_t)(call.v ^ call.v >> 32)) % CTI_VIEW_BUCKETS];
}

static void enter_bucket(struct cti_view *t, struct cti_view_leg *leg)
{
    uint32_t *first = bucket_of(t, leg->call);
    leg->next_in_bucket = *first;
    *first = (uint32_t)(leg - t->legs);
}

static void leave_bucket(struct cti_view *t, const struct cti_view_leg *leg)
{
    uint32_t *link = bucket_of(t, leg->call);
    while (&t->legs[*link] != leg) {
        ASSERT(*link != 0);
        link = &t->legs[*link].next_in_bucket;
    }
    *link = leg->next_in_bucket;
}

static struct cti_view_leg *find(struct cti_view *t, struct device_id device, struct call_id call)
{
    if (!call_id_some(call)) {
        return NULL;
    }

    for (uint32_t i = *bucket_of(t, call); i != 0; i = t->legs[i].next_in_bucket) {
        if (call_id_eq(t->legs[i].call, call) && device_id_eq(t->legs[i].device, device)) {
            return &t->legs[i];
        }
    }
    return NULL;
}

static void add(struct cti_view *t, struct device_id device, struct call_id call, enum leg state)
{
    if (t->free == 0 && t->used + 1 < CTI_VIEW_LEGS_MAX) {
        t->free = ++t->used;
        t->legs[t->free].next = 0;
    }

    uint32_t i = t->free;
    if (i == 0) {
        /* The table is full. The leg's events still pass, but a lost one will go undetected. */
        return;
    }

    t->free = t->legs[i].next;
    t->legs[i] = (struct cti_view_leg){
        .call = call, .state = state, .next = t->first[device.v], .device = device};
    enter_bucket(t, &t->legs[i]);

    if (t->first[device.v] != 0) {
        t->legs[t->first[device.v]].previous = i;
    }
    t->first[device.v] = i;
}

static void drop(struct cti_view *t, uint32_t *link)
{
    uint32_t i = *link;
    ASSERT(i != 0);
    *link = t->legs[i].next;
    if (*link != 0) {
        t->legs[*link].previous = t->legs[i].previous;
    }

    leave_bucket(t, &t->legs[i]);
    t->legs[i] = (struct cti_view_leg){.next = t->free};
    t->free = i;
}

void cti_view_forget(struct cti_view *t, struct device_id device)
{
    while (t->first[device.v] != 0) {
        drop(t, &t->first[device.v]);
    }
}

/* The state of a leg after an event; IDLE if the event does not determine it. */
static enum leg state_after(enum device_event kind)
{
    switch (kind) {
    case DEVICE_EVENT_ORIGINATED:
        return LEG_DIALING;
    case DEVICE_EVENT_OFFERED:
        return LEG_QUEUED;
    case DEVICE_EVENT_RINGING:
        return LEG_RINGING;
    case DEVICE_EVENT_CONNECTED:
    case DEVICE_EVENT_RETRIEVED:
    case DEVICE_EVENT_CONFERENCED:
        return LEG_CONNECTED;
    case DEVICE_EVENT_HELD:
        return LEG_HOLDING;
    case DEVICE_EVENT_DISCONNECTED:
        return LEG_ENDED;
    case DEVICE_EVENT_TRANSFERRED:
    case DEVICE_EVENT_FAILED:
    case DEVICE_EVENT_SNAPSHOT:
    case DEVICE_EVENT_SNAPSHOT_END:
    case DEVICE_EVENT_IN_SERVICE:
    case DEVICE_EVENT_OUT_OF_SERVICE:
    case DEVICE_EVENT_NONE:
    case DEVICE_EVENT_COUNT:
        return LEG_IDLE;
    }
    UNREACHABLE("every event is listed");
}

/* Whether an event of this kind can be the first one of a leg. */
static bool begins(enum device_event kind)
{
    return kind == DEVICE_EVENT_ORIGINATED || kind == DEVICE_EVENT_OFFERED ||
           kind == DEVICE_EVENT_RINGING || kind == DEVICE_EVENT_CONNECTED;
}

/* Whether the event can directly follow the reported state. If not, an event in between was
 * lost. */
static bool follows(enum leg reported, enum device_event kind)
{
    switch (kind) {
    case DEVICE_EVENT_ORIGINATED:
    case DEVICE_EVENT_OFFERED:
        return false;
    case DEVICE_EVENT_RINGING:
        return reported == LEG_RINGING;
    case DEVICE_EVENT_CONNECTED:
        return reported != LEG_HOLDING;
    case DEVICE_EVENT_HELD:
        return reported == LEG_CONNECTED;
    case DEVICE_EVENT_RETRIEVED:
        return reported == LEG_HOLDING;
    case DEVICE_EVENT_CONFERENCED:
    case DEVICE_EVENT_TRANSFERRED:
    case DEVICE_EVENT_DISCONNECTED:
    case DEVICE_EVENT_FAILED:
    case DEVICE_EVENT_SNAPSHOT:
    case DEVICE_EVENT_SNAPSHOT_END:
    case DEVICE_EVENT_IN_SERVICE:
    case DEVICE_EVENT_OUT_OF_SERVICE:
    case DEVICE_EVENT_NONE:
    case DEVICE_EVENT_COUNT:
        return true;
    }
    UNREACHABLE("every event is listed");
}

/* Find the event's leg. After a transfer or conference the view still has it under `old_call`. */
static struct cti_view_leg *leg_of(struct cti_view *t, const struct msg_device_event *e)
{
    struct cti_view_leg *leg = find(t, e->device, e->call);
    if (leg == NULL && (e->kind == DEVICE_EVENT_RINGING || e->kind == DEVICE_EVENT_CONNECTED ||
                        e->kind == DEVICE_EVENT_CONFERENCED)) {
        leg = find(t, e->device, e->old_call);
    }
    return leg;
}

bool cti_view_fits(struct cti_view *t, const struct msg_device_event *e)
{
    const struct cti_view_leg *leg = leg_of(t, e);
    return leg != NULL ? follows(leg->state, (enum device_event)e->kind)
                       : begins((enum device_event)e->kind);
}

void cti_view_event(struct cti_view *t, const struct msg_device_event *e)
{
    enum leg state = state_after((enum device_event)e->kind);
    struct cti_view_leg *leg = leg_of(t, e);
    if (leg == NULL) {
        if (begins((enum device_event)e->kind) && call_id_some(e->call)) {
            add(t, e->device, e->call, state);
        }
        return;
    }

    if (!call_id_eq(leg->call, e->call)) {
        leave_bucket(t, leg);
        leg->call = e->call;
        enter_bucket(t, leg);
    }

    if (state == LEG_ENDED) {
        drop(t, leg->previous != 0 ? &t->legs[leg->previous].next : &t->first[e->device.v]);
    } else if (state != LEG_IDLE) {
        leg->state = state;
    }
}

/* ---- Snapshots ---- */

static bool is_point(const struct cti_view *t, struct device_id device)
{
    struct device_info info;
    return topology_device(t->topology, device, &info) && info.kind == DEVICE_KIND_ROUTE_POINT;
}

static enum leg snapshot_state(const struct cti_view *t, const struct msg_device_event *row)
{
    switch ((enum leg)row->state) {
    case LEG_RINGING:
        return LEG_RINGING;
    case LEG_CONNECTED:
    case LEG_HELD:
        return LEG_CONNECTED;
    case LEG_HOLDING:
    case LEG_CONSULTING:
        return LEG_HOLDING;
    case LEG_QUEUED:
        return is_point(t, row->device) ? LEG_QUEUED : LEG_DIALING;
    case LEG_DIALING:
    case LEG_RINGBACK:
    case LEG_IDLE:
        return LEG_DIALING;
    case LEG_ENDED:
    case LEG_COUNT:
        return LEG_IDLE;
    }
    return LEG_IDLE;
}

static void emit_steps(const struct msg_device_event *row, enum leg from, enum leg to, bool begins,
                       const struct cti_view_sink *sink)
{
    ASSERT((unsigned)from < LEG_COUNT);
    ASSERT((unsigned)to < LEG_COUNT);

    struct msg_device_event e = *row;
    e.state = 0;
    e.old_call = (struct call_id){0};
    for (uint32_t i = 0; i < STEPS_MAX && steps[from][to][i] != DEVICE_EVENT_NONE; i++) {
        e.kind = steps[from][to][i];
        sink->event(sink->context, &e, begins);
    }
}

/* Whether the device is the calling party of this snapshot row. */
static bool dialled(const struct cti_view *t, const struct msg_device_event *row)
{
    struct device_info info;
    bool known = topology_device(t->topology, row->device, &info);
    ASSERT(known);
    return strcmp(row->from, info.number) == 0 && strcmp(row->to, info.number) != 0;
}

static void begin(struct cti_view *t, const struct msg_device_event *row,
                  const struct cti_view_sink *sink)
{
    enum leg now = snapshot_state(t, row);
    enum leg from = LEG_IDLE;
    if (now != LEG_DIALING && now != LEG_QUEUED && dialled(t, row)) {
        emit_steps(row, LEG_IDLE, LEG_DIALING, true, sink);
        from = LEG_DIALING;
    }

    emit_steps(row, from, now, true, sink);
    add(t, row->device, row->call, now);
}

void cti_view_expect(struct cti_view *t, struct device_id device)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < t->rows_n; i++) {
        if (!device_id_eq(VALID_AT(t->rows, i).device, device)) {
            t->rows[kept++] = VALID_AT(t->rows, i);
        }
    }
    t->rows_n = kept;

    for (uint32_t i = t->first[device.v]; i != 0; i = t->legs[i].next) {
        t->legs[i].found = false;
    }
}

void cti_view_row(struct cti_view *t, const struct msg_device_event *row,
                  const struct cti_view_sink *sink)
{
    struct cti_view_leg *leg = find(t, row->device, row->call);
    enum leg now = snapshot_state(t, row);
    if (now == LEG_IDLE || !call_id_some(row->call)) {
        return;
    }

    /* A new leg waits for cti_view_end, so that legs that have ended are reported before it. */
    if (leg == NULL && t->rows_n < CTI_VIEW_ROWS_MAX) {
        t->rows[t->rows_n++] = *row;
        return;
    }

    if (leg == NULL) {
        begin(t, row, sink); /* the buffer is full: report the new leg at once */
        leg = find(t, row->device, row->call);
    } else {
        emit_steps(row, leg->state, now, false, sink);
    }

    if (leg != NULL) {
        leg->found = true;
        if (steps[leg->state][now][0] != DEVICE_EVENT_NONE) {
            leg->state = now;
        }
    }
}

/* End the device's legs that are missing from the snapshot. */
static void end_missed(struct cti_view *t, const struct msg_device_event *end,
                       const struct cti_view_sink *sink)
{
    uint32_t *link = &t->first[end->device.v];
    while (*link != 0) {
        struct cti_view_leg *leg = &t->legs[*link];
        if (leg->found) {
            leg->found = false;
            link = &leg->next;
            continue;
        }

        struct msg_device_event e = {.device = end->device,
                                     .epoch = end->epoch,
                                     .call = leg->call,
                                     .kind = DEVICE_EVENT_DISCONNECTED,
                                     .reason = REASON_NO_CALL};
        drop(t, link);
        sink->event(sink->context, &e, false);
    }
}

void cti_view_end(struct cti_view *t, const struct msg_device_event *end,
                  const struct cti_view_sink *sink)
{
    end_missed(t, end, sink);

    uint32_t kept = 0;
    for (uint32_t i = 0; i < t->rows_n; i++) {
        struct msg_device_event row = VALID_AT(t->rows, i);
        if (!device_id_eq(row.device, end->device)) {
            t->rows[kept++] = row;
        } else if (find(t, row.device, row.call) == NULL) {
            begin(t, &row, sink);
        }
    }
    t->rows_n = kept;
}
