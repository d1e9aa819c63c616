/* The audit of what a CallManager announces: the device hears of each change of a leg, and every
 * subscriber gets exactly the events for it. Source: docs/development/protocol/sdl.md, "Device
 * events". */
#include "cluster/sim/audit/audit_voice.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

uint32_t audit_legs_subscribers(const struct callmanager *cm, struct device_id device)
{
    return members_count(cm->subscribers.of[device.v]);
}

uint32_t audit_legs_served(const struct callmanager *cm, struct device_id device)
{
    uint32_t n = 0;
    for (uint32_t i = cm->devices[device.v].parties; i != 0; i = cm->parties[i].next) {
        n += proc_id_eq(cm->parties[i].server, cm->self);
    }
    return n;
}

static struct audit_leg *leg_of(struct audit *a, const struct callmanager *cm,
                                const struct party *p)
{
    struct audit_manager *m = &a->voice->procs[cm->self.v].manager;
    const uint32_t index = party_index(cm, p);
    m->legs_n = max(m->legs_n, index + 1);
    return &m->legs[index];
}

/* -- The events of a change. -- */

static bool is_talk(uint32_t state)
{
    return state == LEG_CONNECTED || state == LEG_HOLDING || state == LEG_HELD;
}

/* The event that precedes DISCONNECTED, if any. */
static enum device_event event_of_end(const struct msg_station_call *was, uint32_t reason,
                                      bool consultation)
{
    if (reason == REASON_TRANSFERRED) {
        return consultation ? DEVICE_EVENT_NONE : DEVICE_EVENT_TRANSFERRED;
    }

    const bool wanted = reason == REASON_HUNG_UP || reason == REASON_ABANDONED;
    return wanted || is_talk(was->state) || was->state == LEG_RINGING ? DEVICE_EVENT_NONE
                                                                      : DEVICE_EVENT_FAILED;
}

static enum device_event event_of_change(const struct msg_station_call *was,
                                         const struct msg_station_call *m)
{
    const bool same_call = call_id_eq(was->call, m->call);
    if (m->state == LEG_CONNECTED && device_id_some(m->peer2) && !device_id_some(was->peer2)) {
        return DEVICE_EVENT_CONFERENCED;
    }
    if (is_talk(m->state) && (m->state == LEG_HOLDING) != (was->state == LEG_HOLDING)) {
        return m->state == LEG_HOLDING ? DEVICE_EVENT_HELD : DEVICE_EVENT_RETRIEVED;
    }
    if (m->state == LEG_CONNECTED && !(same_call && device_id_eq(was->peer, m->peer))) {
        return DEVICE_EVENT_CONNECTED;
    }
    if (m->state == LEG_HELD && !same_call) {
        return DEVICE_EVENT_CONNECTED;
    }
    if (m->state == LEG_RINGING && !same_call) {
        return DEVICE_EVENT_RINGING;
    }
    return m->state == LEG_DIALING ? DEVICE_EVENT_ORIGINATED : DEVICE_EVENT_NONE;
}

static void settle(struct audit_voice *v)
{
    if (v->changed.rules == NULL) {
        return;
    }

    uint32_t missing = 0;
    for (uint32_t kind = DEVICE_EVENT_NONE + 1; kind < DEVICE_EVENT_COUNT; kind++) {
        missing += v->owed[kind];
    }
    audit_rule_always(v->changed, missing == 0, "the change of a leg lacks its CTI event");
    audit_rule_always(v->changed, !v->owes_log, "a preserved leg is not logged");
    audit_rule_always(v->changed, !call_id_some(v->owes_gone),
                      "the owner of a call is not told of a lost device");

    memset(v->owed, 0, sizeof v->owed);
    v->changed.rules = NULL;
}

static void read_event(struct audit *a, struct callmanager *cm, const struct msg_device_event *e)
{
    const struct audit_case c = audit_case_of(a, cm->self, e->device.v);
    const struct device *d = &cm->devices[e->device.v];
    const struct party *p = party_find(cm, e->call, e->device);
    const bool point = d->kind == DEVICE_KIND_ROUTE_POINT;
    const bool ends = e->kind == DEVICE_EVENT_DISCONNECTED;
    if (e->kind == DEVICE_EVENT_SNAPSHOT_END) {
        return;
    }
    if (audit_voice_is_of_talk(e)) {
        audit_rule_always(c,
                          (e->kind == DEVICE_EVENT_OUT_OF_SERVICE) == d->talks_elsewhere &&
                              e->epoch == d->epoch,
                          "CTI is misinformed about the preserved call of a SIP phone");
        return;
    }
    if (point && e->kind == DEVICE_EVENT_FAILED) {
        a->voice->procs[cm->self.v].manager.failed = e->call;
        audit_rule_always(c, p == NULL || p->state != LEG_ENDED,
                          "a call fails at a route point that did not route it");
        return;
    }

    audit_rule_always(c,
                      p != NULL && strcmp(e->from, p->from) == 0 && strcmp(e->to, p->to) == 0 &&
                          (point || d->trunk || e->epoch == d->epoch),
                      "a CTI event has wrong numbers or a wrong epoch");
    if (p == NULL || e->kind == DEVICE_EVENT_SNAPSHOT) {
        return;
    }

    struct audit_leg *leg = leg_of(a, cm, p);
    leg->published.v = !ends && !d->trunk ? e->device.v : 0;
    if (point) {
        audit_rule_always(c, ends || e->kind == DEVICE_EVENT_OFFERED,
                          "a route point has the event of a phone");
    } else if (a->voice->owed[e->kind] > 0) {
        a->voice->owed[e->kind]--;
    } else {
        /* A device that has lost its session is not told. */
        audit_rule_always(c, ends && p->state != LEG_ENDED, "a CTI event reports no change");
    }

    if (ends && p->state != LEG_ENDED && !proc_id_eq(p->owner, cm->self)) {
        a->voice->changed = c;
        a->voice->owes_gone = p->call;
    }
}

/* -- A change. -- */

/* The owner of a call ends one of its legs. */
static void read_end(struct audit *a, struct callmanager *cm, const struct party *p,
                     uint32_t reason)
{
    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    const struct audit_before *b = &a->voice->before;
    const struct call *call = call_find(cm, p->call);
    if (call != NULL && reason == REASON_DROPPED_IN_SETUP) {
        const struct call *other =
            call_find(cm, call_id_some(call->consult) ? call->consult : call->consult_of);
        audit_rule_always(c,
                          other == NULL || other->initiator_lost ||
                              party_find(cm, call->id, call->initiator) != NULL,
                          "half of a transfer will be preserved");
    }
    if (call == NULL || !device_id_some(call->routed_by) || reason == REASON_REDIRECTED ||
        reason == REASON_TRANSFERRED ||
        (proc_id_eq(call->routed_server, cm->self) &&
         audit_legs_subscribers(cm, call->routed_by) == 0)) {
        return;
    }

    const bool abandoned = b->pressing ? b->party.state != LEG_RINGING : call->caller_left;
    audit_rule_always(c,
                      call_id_eq(a->voice->procs[cm->self.v].manager.failed, p->call) != abandoned,
                      "a route point is misinformed about the failure of its call");
}

/* A node preserves or drops a leg, because it has lost the owner of the call. */
static void check_orphan(struct audit *a, const struct callmanager *cm, const struct party *p,
                         bool talked)
{
    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    bool consults = call_id_some(p->consult_of);
    for (uint32_t i = cm->devices[p->device.v].parties; i != 0; i = cm->parties[i].next) {
        consults = consults || call_id_eq(cm->parties[i].consult_of, p->call);
    }

    audit_rule_always(c, p->preserved == (talked && !consults),
                      "a leg without an owner is wrongly preserved or dropped");

    const bool by_owner = audit_voice_handles(a, MSG_SDL_GONE) &&
                          proc_id_eq(a->input->from, p->owner) &&
                          call_id_eq(a->input->msg->sdl_gone.call, p->call);
    audit_rule_always(c,
                      !cm->mesh[p->owner.v].up || by_owner || call_id_eq(a->voice->gone, p->call),
                      "a living owner is not told of a leg that was given up");
}

static void check_content(struct audit *a, const struct callmanager *cm, const struct party *p,
                          const struct msg_station_call *was, const struct msg_station_call *m)
{
    const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
    struct audit_session *s = &a->voice->procs[cm->self.v].manager.sessions[p->device.v];
    const bool joins = m->reason == REASON_TRANSFERRED || m->reason == REASON_CONFERENCED;

    if (!call_id_eq(was->call, m->call)) {
        const bool dials = m->state == LEG_DIALING;
        audit_rule_always(c, call_id_some(was->call) || dials || m->state == LEG_RINGING,
                          "a leg begins in the middle");
        audit_rule_always(c,
                          strcmp(dials ? p->from : p->to, p->own) == 0 &&
                              strcmp(dials ? p->to : p->from, m->number) == 0,
                          "a leg enters a call with wrong numbers");
    }
    if (!call_id_some(was->call) && m->state == LEG_RINGING) {
        audit_rule_always(c,
                          s->moves_until.us <= cm->now.us && audit_legs_served(cm, p->device) == 1,
                          "a phone rings while it is busy or falls back");
    }

    if (call_id_some(s->joined) && (joins || device_id_some(m->peer2))) {
        audit_rule_always(c, call_id_eq(m->consult_of, s->joined),
                          "a transfer or conference does not name its consultation");
    }
    s->joined.v = joins && call_id_some(p->consult_of) && audit_legs_served(cm, p->device) > 1
                      ? p->call.v
                      : 0;

    audit_rule_always(c,
                      (m->reason != REASON_NO_ANSWER || was->state != LEG_QUEUED) &&
                          (m->reason != REASON_NO_CONTROLLER || was->state == LEG_QUEUED),
                      "a call ends by the wrong timeout");
    audit_rule_always(c, m->state != LEG_ENDED || m->reason != REASON_NONE,
                      "a leg ends without a reason");
}

static void read_shown(struct audit *a, struct callmanager *cm, const struct msg_station_call *m)
{
    struct audit_voice *v = a->voice;
    const struct audit_case c = audit_case_of(a, cm->self, m->device.v);
    const struct party *p = party_find(cm, m->call, m->device);
    settle(v);
    audit_rule_always(c, m->number[0] != '\0', "a device is shown no number");
    if (p == NULL) {
        return; /* dialling was refused */
    }

    struct audit_leg *leg = leg_of(a, cm, p);
    struct msg_station_call was = leg->shown;
    const uint64_t session = cm->devices[m->device.v].counter;
    if (!device_id_eq(was.device, m->device) || leg->session != session || was.state == LEG_ENDED ||
        !(call_id_eq(was.call, m->call) || call_id_eq(was.call, m->consult_of)) ||
        m->state == LEG_DIALING) {
        was = (struct msg_station_call){.state = LEG_IDLE};
    }

    check_content(a, cm, p, &was, m);
    if ((m->reason == REASON_PRESERVED || m->reason == REASON_DROPPED_IN_SETUP) &&
        !proc_id_eq(p->owner, cm->self) && !audit_voice_handles(a, MSG_SDL_LEG)) {
        check_orphan(a, cm, p, is_talk(was.state));
    }

    if (was.state != m->state) {
        leg->since = cm->now;
    }
    leg->shown = *m;
    leg->session = session;
    leg->preserved = m->reason == REASON_PRESERVED || (leg->preserved && was.state != LEG_IDLE);

    const uint32_t subscribers = audit_legs_subscribers(cm, m->device);
    v->changed = c;
    v->owes_log = m->reason == REASON_PRESERVED;
    if (m->state == LEG_ENDED) {
        v->owed[event_of_end(&was, m->reason, call_id_some(p->consult_of))] = subscribers;
        v->owed[DEVICE_EVENT_DISCONNECTED] = subscribers;
        read_end(a, cm, p, m->reason);
    } else {
        v->owed[event_of_change(&was, m)] = subscribers;
    }
}

static void read_relayed(struct audit *a, struct callmanager *cm, const struct msg_sdl_leg *m)
{
    const struct party *p = party_find(cm, m->call, m->device);
    if (p == NULL) {
        a->voice->procs[cm->self.v].manager.failed = m->call;
    } else if (m->state == LEG_ENDED) {
        read_end(a, cm, p, m->reason);
    }
}

void audit_legs_sent(struct audit *a, struct callmanager *cm, const struct msg *msg)
{
    if (msg->kind == MSG_STATION_CALL) {
        read_shown(a, cm, &msg->station_call);
    } else if (msg->kind == MSG_SDL_LEG) {
        read_relayed(a, cm, &msg->sdl_leg);
    } else if (msg->kind == MSG_SDL_EVENT) {
        read_event(a, cm, &msg->sdl_event.event);
    } else if (msg->kind == MSG_SDL_GONE) {
        a->voice->gone = msg->sdl_gone.call;
        a->voice->owes_gone.v = 0;
    }
}

void audit_legs_unsubscribed(struct audit *a, const struct callmanager *cm, struct proc_id leaving)
{
    struct audit_manager *m = &a->voice->procs[cm->self.v].manager;
    for (struct audit_leg *leg = m->legs; leg < m->legs + m->legs_n; leg++) {
        if ((cm->subscribers.of[leg->published.v] & ~proc_set_of(leaving)) == 0) {
            leg->published.v = 0;
        }
    }
}

void audit_legs_look(struct audit *a, const struct callmanager *cm)
{
    settle(a->voice);
    for (const struct party *p = cm->parties + 1; p <= cm->parties + cm->parties_used; p++) {
        const struct audit_leg *leg = leg_of(a, cm, p);
        const struct audit_case c = audit_case_of(a, cm->self, p->device.v);
        const bool served = proc_id_eq(p->server, cm->self);

        audit_rule_always(c, served || !device_id_some(leg->published),
                          "a leg ends without a CTI event");
        if (served && cm->devices[p->device.v].kind != DEVICE_KIND_ROUTE_POINT) {
            audit_rule_always(c,
                              call_id_eq(leg->shown.call, p->call) &&
                                  leg->shown.state == p->state && leg->preserved == p->preserved,
                              "a device is not told the state of its leg");
            audit_rule_always(c, leg->since.us == p->since.us,
                              "the state of a leg has a wrong age");
        }
    }
}
