/* The audit of a device event at a CTI Manager. It plays what each provider gets on a copy of the
 * old view, which must give the new one. Source: docs/development/protocol/jtapi.md, "Events". */
#include "cluster/sim/audit/audit_voice.h"

#include <string.h>

#define BIT(state) (1u << LEG_##state)
#define ANY_LEG    (~BIT(IDLE))

/* The states in which a client can get each event, and the state that follows; IDLE: the same. */
static const struct {
    uint32_t from;
    enum leg to;
} moves[DEVICE_EVENT_COUNT] = {
    [DEVICE_EVENT_ORIGINATED] = {BIT(IDLE), LEG_DIALING},
    [DEVICE_EVENT_OFFERED] = {BIT(IDLE), LEG_QUEUED},
    [DEVICE_EVENT_RINGING] = {BIT(IDLE) | BIT(RINGING), LEG_RINGING},
    [DEVICE_EVENT_CONNECTED] = {~BIT(HOLDING), LEG_CONNECTED},
    [DEVICE_EVENT_HELD] = {BIT(CONNECTED), LEG_HOLDING},
    [DEVICE_EVENT_RETRIEVED] = {BIT(HOLDING), LEG_CONNECTED},
    [DEVICE_EVENT_CONFERENCED] = {ANY_LEG, LEG_CONNECTED},
    [DEVICE_EVENT_TRANSFERRED] = {ANY_LEG, LEG_IDLE},
    [DEVICE_EVENT_DISCONNECTED] = {ANY_LEG, LEG_ENDED},
    [DEVICE_EVENT_FAILED] = {ANY_LEG | BIT(IDLE), LEG_IDLE},
};

uint32_t audit_watch_watchers(const struct ctimanager *m, struct device_id device)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < m->providers_n; i++) {
        n += m->providers[i].monitors[device.v].watch == PROVIDER_CONFIRMED;
    }
    return n;
}

/* -- A client's view of one device. -- */

static void add(struct audit_view *view, struct call_id call, enum leg state)
{
    if (view->n < AUDIT_VIEW_LEGS) {
        view->legs[view->n++] = (struct cti_view_leg){.call = call, .state = state};
    }
}

/* Returns false if the device has too many legs. */
static bool copy_view(const struct ctimanager *m, struct device_id device, struct audit_view *ret)
{
    ret->n = 0;
    for (uint32_t i = m->view.first[device.v]; i != 0; i = m->view.legs[i].next) {
        add(ret, m->view.legs[i].call, m->view.legs[i].state);
    }
    return ret->n < AUDIT_VIEW_LEGS / 2;
}

static struct cti_view_leg *find(struct audit_view *view, struct call_id call)
{
    for (uint32_t i = 0; i < view->n; i++) {
        if (call_id_eq(view->legs[i].call, call)) {
            return &view->legs[i];
        }
    }
    return NULL;
}

/* Returns whether the event could follow the state of its leg. */
static bool play(struct audit_view *view, const struct msg_device_event *e)
{
    const enum leg to = moves[e->kind].to;
    struct cti_view_leg *leg = find(view, e->call);
    if (leg == NULL && to != LEG_IDLE) {
        leg = find(view, e->old_call);
    }

    const bool fits = (moves[e->kind].from >> (leg != NULL ? leg->state : LEG_IDLE) & 1) != 0;
    if (to == LEG_IDLE || (leg == NULL && !fits)) {
        return fits;
    }

    if (leg == NULL) {
        add(view, e->call, to);
    } else if (to == LEG_ENDED) {
        *leg = view->legs[--view->n];
    } else {
        *leg = (struct cti_view_leg){.call = e->call, .state = to};
    }
    return fits;
}

static bool is_same(const struct audit_view *one, struct audit_view *other)
{
    for (uint32_t i = 0; i < one->n; i++) {
        const struct cti_view_leg *leg = find(other, one->legs[i].call);
        if (leg == NULL || leg->state != one->legs[i].state) {
            return false;
        }
    }
    return one->n == other->n;
}

/* -- An event. -- */

static bool is_of_snapshot(const struct msg_device_event *e)
{
    return e->kind == DEVICE_EVENT_SNAPSHOT || e->kind == DEVICE_EVENT_SNAPSHOT_END;
}

void audit_watch_received(struct audit *a, const struct ctimanager *m,
                          const struct msg_device_event *e)
{
    struct audit_before *b = &a->voice->before;
    a->voice->procs[m->self.v].rows[e->device.v] += e->kind == DEVICE_EVENT_SNAPSHOT;
    b->follows_view = audit_watch_watchers(m, e->device) > 0 && copy_view(m, e->device, &b->view);
    if (!b->follows_view) {
        return;
    }

    b->asked = m->devices[e->device.v].asked;
    b->held = m->ahead_n;
    b->row = *registry_device(m->registry, e->device);
    for (uint32_t i = 0; i < m->providers_n; i++) {
        b->seqs[i] = m->providers[i].seq;
        b->first_snapshot[i] = m->providers[i].monitors[e->device.v].snapshot;
    }
}

/* A client tells the caller from the called party by the first event of a leg. */
static bool begins_rightly(const struct topology *t, struct audit_view *view,
                           const struct msg_device_event *e)
{
    if (find(view, e->call) != NULL || strcmp(e->from, e->to) == 0) {
        return true;
    }

    const bool dialled = strcmp(e->from, topology_device_number(t, e->device)) == 0;
    return !dialled || e->kind == DEVICE_EVENT_ORIGINATED;
}

static void check_provider(struct audit *a, const struct ctimanager *m, uint32_t nth,
                           const struct msg_device_event *e, struct audit_view *now)
{
    const struct audit_case c = audit_case_of(a, m->self, e->device.v);
    const struct audit_before *b = &a->voice->before;
    const struct provider *p = &m->providers[nth];
    const bool gets_rows = is_of_snapshot(e) && b->first_snapshot[nth];
    struct audit_view view = b->view;
    uint32_t copies = 0;

    for (uint64_t seq = b->seqs[nth] + 1; seq <= p->seq; seq++) {
        const struct msg_device_event *sent = &p->replay[seq % p->replay_n];
        if (!device_id_eq(sent->device, e->device)) {
            continue;
        }

        if (sent->kind == e->kind) {
            copies++;
            play(&view, sent);
        } else {
            const bool is_news = !gets_rows || find(&view, sent->call) != NULL;
            audit_rule_always(c,
                              is_of_snapshot(e) && is_news &&
                                  begins_rightly(a->topology, &view, sent) && play(&view, sent),
                              "a CTI Manager invents an event");
        }
    }
    audit_rule_always(c, gets_rows || is_same(&view, now), "the events do not lead to the view");

    view = b->view;
    const bool due =
        is_of_snapshot(e) ? gets_rows : !b->asked || audit_voice_is_of_talk(e) || play(&view, e);
    audit_rule_always(c, copies == (due ? 1 : 0), "a CTI Manager wrongly passes or drops an event");
    audit_rule_always(c,
                      p->monitors[e->device.v].snapshot ==
                          (b->first_snapshot[nth] && e->kind != DEVICE_EVENT_SNAPSHOT_END),
                      "a monitor is wrong about its first snapshot");
}

static void check_snapshot(struct audit *a, const struct ctimanager *m,
                           const struct msg_device_event *e, struct audit_view *now)
{
    const struct audit_case c = audit_case_of(a, m->self, e->device.v);
    struct audit_voice *v = a->voice;
    if (!proc_id_eq(v->listed_at.proc, c.proc) || v->listed_at.subject != c.subject) {
        v->listed_at = c;
        v->listed.n = 0;
    }
    if (e->kind == DEVICE_EVENT_SNAPSHOT) {
        add(&v->listed, e->call, e->state == LEG_HELD ? LEG_CONNECTED : (enum leg)e->state);
        return;
    }

    /* No event takes a leg back to an earlier state. */
    for (const struct cti_view_leg *row = v->listed.legs; row < v->listed.legs + v->listed.n;
         row++) {
        const struct cti_view_leg *leg = find(now, row->call);
        const bool talks = row->state == LEG_CONNECTED || row->state == LEG_HOLDING;
        audit_rule_always(c, leg != NULL && (!talks || leg->state == row->state),
                          "the view lacks a leg of a snapshot");
    }

    uint32_t *rows = &v->procs[m->self.v].rows[e->device.v];
    audit_rule_always(c, now->n <= *rows, "the view keeps a leg that a snapshot has not");
    *rows = 0;
    v->listed.n = 0;
}

void audit_watch_handled(struct audit *a, const struct ctimanager *m,
                         const struct msg_device_event *e)
{
    const struct audit_case c = audit_case_of(a, m->self, e->device.v);
    const struct audit_before *b = &a->voice->before;
    const struct registry_device *row = &m->registry->devices[e->device.v - 1];
    struct audit_view now;

    /* After each message a node polls its registry, which may cause further events. */
    if (!b->follows_view || !copy_view(m, e->device, &now) || row->epoch != b->row.epoch ||
        row->counter != b->row.counter || !proc_id_eq(row->owner, b->row.owner)) {
        a->voice->listed.n = 0;
        return;
    }

    if (e->epoch != 0 && e->epoch != row->epoch) {
        const bool held = m->ahead_n > b->held || m->devices[e->device.v].missed ||
                          topology_has_islands(a->topology);
        const bool rejected = audit_step_has_logged(&a->voice->step, EVENT_MESSAGE_REJECTED);
        audit_rule_always(c, is_same(&b->view, &now) && (e->epoch > row->epoch ? held : rejected),
                          "an event of another epoch is neither held back nor rejected");
        a->voice->listed.n = 0;
        return;
    }

    for (uint32_t i = 0; i < m->providers_n; i++) {
        if (m->providers[i].monitors[e->device.v].watch == PROVIDER_CONFIRMED) {
            check_provider(a, m, i, e, &now);
        }
    }
    if (is_of_snapshot(e)) {
        check_snapshot(a, m, e, &now);
    }
}
