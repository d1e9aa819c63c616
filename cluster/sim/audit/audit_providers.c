/* The audit of what a CTI Manager tells its PG sides: docs/development/protocol/jtapi.md. */
#include "cluster/sim/audit/audit_voice.h"

#include <string.h>

/* NULL if the process is not wired to this CTI Manager. */
static const struct provider *provider_of(const struct ctimanager *m, struct proc_id side)
{
    for (const struct provider *p = m->providers; p < m->providers + m->providers_n; p++) {
        if (proc_id_eq(p->peer, side)) {
            return p;
        }
    }
    return NULL;
}

/* -- Messages to the CTI Manager. -- */

static bool is_valid(const struct provider *p, const struct msg *msg)
{
    switch ((int)msg->kind) {
    case MSG_MONITOR:
        return p->state == PROVIDER_OPEN && msg->monitor.provider == p->id && p->in_service;
    case MSG_CTI_REQUEST:
        return p->state == PROVIDER_OPEN && msg->cti_request.provider == p->id;
    case MSG_CTI_EVENT_ACK:
        return msg->cti_event_ack.provider == p->id && msg->cti_event_ack.seq <= p->seq;
    default:
        return true;
    }
}

void audit_providers_received(struct audit *a, const struct ctimanager *m,
                              const struct audit_input *in)
{
    const struct audit_case c = audit_case_of(a, m->self, in->from.v);
    const struct provider *p = provider_of(m, in->from);
    const struct msg *msg = in->msg;
    struct audit_before *b = &a->voice->before;
    if (msg->kind == MSG_SDL_EVENT) {
        audit_watch_received(a, m, &msg->sdl_event.event);
    }
    if (p == NULL) {
        return;
    }

    b->accepted = is_valid(p, msg);
    if (msg->kind == MSG_PROVIDER_OPEN) {
        const struct msg_provider_open *open = &msg->provider_open;
        b->resumable = p->id != 0 && open->provider == p->id && !p->lapsed &&
                       open->applied >= p->acked && open->applied <= p->seq;
        audit_step_expect(&a->voice->step, c, MSG_PROVIDER_REACH, REASON_NONE,
                          "a new provider gets no weight");
    } else if (msg->kind == MSG_CTI_REQUEST && b->accepted) {
        a->voice->procs[in->from.v].provider.requests++;
        audit_step_expect(&a->voice->step, c, m->callmanager_up ? MSG_SDL_REQUEST : MSG_CTI_RESULT,
                          AUDIT_STEP_ANY, "a CTI request is neither relayed nor refused");
    }
}

static void check_session(struct audit *a, const struct ctimanager *m,
                          const struct msg_sdl_session *s)
{
    for (struct device_id id = {1}; s->up && id.v <= m->devices_n; id.v++) {
        if (proc_id_eq(registry_owner(m->registry, id), s->node) &&
            audit_watch_watchers(m, id) > 0) {
            audit_rule_always(audit_case_of(a, m->self, id.v),
                              m->devices[id.v].asked &&
                                  audit_step_has_sent(&a->voice->step, MSG_SDL_SNAPSHOT),
                              "no snapshot makes up for a lost session");
        }
    }
}

void audit_providers_handled(struct audit *a, const struct ctimanager *m,
                             const struct audit_input *in)
{
    const struct audit_case c = audit_case_of(a, m->self, in->from.v);
    const struct provider *p = provider_of(m, in->from);
    const struct msg *msg = in->msg;
    if (msg->kind == MSG_SDL_EVENT) {
        audit_watch_handled(a, m, &msg->sdl_event.event);
    } else if (msg->kind == MSG_SDL_SESSION) {
        check_session(a, m, &msg->sdl_session);
    }
    if (p == NULL) {
        return;
    }

    if (!a->voice->before.accepted) {
        audit_rule_always(c, audit_step_has_logged(&a->voice->step, EVENT_MESSAGE_REJECTED),
                          "a CTI Manager takes an invalid message");
    } else if (msg->kind == MSG_PROVIDER_CLOSE) {
        audit_rule_always(c, p->id == 0 || p->id != msg->provider_close.provider,
                          "a provider cannot be closed");
    } else if (msg->kind == MSG_CTI_EVENT_ACK) {
        audit_rule_always(c, p->acked >= msg->cti_event_ack.seq,
                          "an acknowledgement of events is ignored");
    } else if (msg->kind == MSG_MONITOR) {
        for (uint32_t i = 0; i < msg->monitor.devices_n; i++) {
            const uint32_t v = msg->monitor.devices[i].device.v;
            a->voice->procs[in->from.v].provider.monitors[v].known = false;
            audit_rule_always(c,
                              p->monitors[v].watch == PROVIDER_WAITING ||
                                  p->monitors[v].watch == PROVIDER_OPENING,
                              "a monitor is not queued");
        }
    }
}

/* -- Messages to a PG side. -- */

static void read_opened(struct audit *a, const struct ctimanager *m, const struct provider *p,
                        const struct msg_provider_opened *opened)
{
    const struct audit_case c = audit_case_of(a, m->self, p->peer.v);
    struct audit_provider *told = &a->voice->procs[p->peer.v].provider;

    audit_rule_always(c, opened->resumed == a->voice->before.resumable,
                      "a provider is wrongly resumed or replaced");
    audit_rule_always(c, opened->resumed || (p->id != 0 && p->seq == 0 && p->confirmed == 0),
                      "a new provider has a past");
    *told =
        (struct audit_provider){.monitors = told->monitors,
                                .seq = opened->resumed ? a->input->msg->provider_open.applied : 0,
                                .newest = opened->resumed ? told->newest : 0,
                                .in_service = opened->in_service,
                                .linked = true};
}

static void read_confirmed(struct audit *a, const struct ctimanager *m, struct audit_provider *told,
                           const struct msg_monitor_confirmed *confirmed)
{
    const struct device_id id = confirmed->device;
    const struct audit_case c = audit_case_of(a, m->self, id.v);
    audit_rule_always(c, confirmed->reason == REASON_NONE && !told->monitors[id.v].known,
                      "a monitor is refused, or confirmed twice");
    if (confirmed->reason != REASON_NONE) {
        return;
    }

    bool stale = m->view.first[id.v] != 0;
    for (uint32_t i = 0; i < m->ahead_n; i++) {
        stale = stale || device_id_eq(m->ahead[i].device, id);
    }
    audit_rule_always(c, !stale || audit_watch_watchers(m, id) > 1,
                      "a new monitor inherits old calls");
    told->monitors[id.v] = (struct audit_monitor){.known = true,
                                                  .in_service = confirmed->in_service,
                                                  .epoch = confirmed->epoch,
                                                  .owner = confirmed->owner};
}

static void check_loss(struct audit_case c, const struct ctimanager *m, struct proc_id owner,
                       const struct msg_device_event *e)
{
    const struct registry_node *node = registry_node(m->registry, owner);
    audit_rule_always(c, m->view.first[e->device.v] == 0,
                      "a device out of service keeps its calls");
    audit_rule_always(c, node == NULL || (e->reason == REASON_NODE_LOST) != node->up,
                      "a device is out of service for a wrong reason");
}

static void read_event(struct audit *a, const struct ctimanager *m, const struct provider *p,
                       const struct msg *msg)
{
    struct audit_provider *told = &a->voice->procs[p->peer.v].provider;
    const struct msg_device_event *e = &msg->cti_event.event;
    const struct audit_case c = audit_case_of(a, m->self, e->device.v);
    const bool replayed = audit_voice_handles(a, MSG_PROVIDER_OPEN);
    struct audit_monitor *monitor = &told->monitors[e->device.v];

    audit_rule_always(c, msg->cti_event.seq == ++told->seq && told->linked,
                      "CTI events are not sent in sequence");
    audit_rule_always(c, msg->correlation == (call_id_some(e->call) ? e->call.v : e->device.v),
                      "a CTI event has a wrong correlation");
    if (told->seq <= told->newest) {
        return;
    }

    told->newest = told->seq;
    if (!monitor->known || audit_voice_is_of_talk(e) ||
        (e->kind != DEVICE_EVENT_IN_SERVICE && e->kind != DEVICE_EVENT_OUT_OF_SERVICE)) {
        return;
    }

    const bool in_service = e->kind == DEVICE_EVENT_IN_SERVICE;
    audit_rule_always(c, in_service != monitor->in_service,
                      "a change of service is reported twice");
    if (!in_service && !replayed) {
        check_loss(c, m, monitor->owner, e);
    }
    *monitor = (struct audit_monitor){.known = true, .in_service = in_service, .epoch = e->epoch};
    if (!replayed) {
        monitor->owner = registry_owner(m->registry, e->device);
        monitor->needs_snapshot = in_service;
    }
}

static bool has_expired(const struct ctimanager *m, uint64_t asked)
{
    for (const struct ctimanager_request *r = m->requests;
         r < m->requests + CTIMANAGER_REQUESTS_MAX; r++) {
        if (r->id != 0 && r->asked == asked && r->deadline.us <= m->now.us) {
            return true;
        }
    }
    return false;
}

void audit_providers_sent(struct audit *a, const struct ctimanager *m, struct proc_id to,
                          const struct msg *msg)
{
    const struct audit_case c = audit_case_of(a, m->self, to.v);
    if (msg->kind == MSG_SDL_SNAPSHOT) {
        for (uint32_t i = 0; i < m->providers_n; i++) {
            struct audit_provider *told = &a->voice->procs[m->providers[i].peer.v].provider;
            told->monitors[msg->sdl_snapshot.device.v].needs_snapshot = false;
        }
        a->voice->listed.n = 0;
        audit_rule_always(c, audit_watch_watchers(m, msg->sdl_snapshot.device) > 0,
                          "a snapshot is asked for nobody");
    }

    const struct provider *p = provider_of(m, to);
    if (p == NULL) {
        return;
    }

    struct audit_provider *told = &a->voice->procs[to.v].provider;
    if (msg->kind == MSG_PROVIDER_OPENED) {
        read_opened(a, m, p, &msg->provider_opened);
    } else if (msg->kind == MSG_MONITOR_CONFIRMED) {
        read_confirmed(a, m, told, &msg->monitor_confirmed);
    } else if (msg->kind == MSG_CTI_EVENT) {
        read_event(a, m, p, msg);
    } else if (msg->kind == MSG_PROVIDER_STATE) {
        told->in_service = msg->provider_state.in_service;
        told->owed_goodbye = false;
    } else if (msg->kind == MSG_PROVIDER_REACH) {
        told->reach = msg->provider_reach.devices;
    } else if (msg->kind == MSG_CTI_RESULT && told->requests > 0) {
        told->requests--;
        audit_rule_always(c,
                          msg->cti_result.reason != REASON_TIMEOUT || a->input != NULL ||
                              has_expired(m, msg->cti_result.id),
                          "a CTI request times out early");
    }
}

void audit_providers_traced(struct audit *a, const struct ctimanager *m, const struct event *e)
{
    if (e->kind == EVENT_MESSAGE_REJECTED) {
        audit_rule_always(audit_case_of(a, e->proc, 0),
                          e->reason != REASON_OLD_EPOCH || e->text[0] != '\0',
                          "a rejection names no message");
    }

    for (const struct provider *p = m->providers; p < m->providers + m->providers_n; p++) {
        struct audit_provider *told = &a->voice->procs[p->peer.v].provider;
        if (e->kind == EVENT_LINK_DOWN && proc_id_eq(e->peer, p->peer) && told->linked) {
            told->linked = false;
            told->kept = p->in_service && !p->lapsed;
            a->voice->lost_link = true;
        } else if (e->kind == EVENT_SERVICE_STOP &&
                   strcmp(e->text, service_text(SERVICE_CTIMANAGER)) == 0) {
            told->owed_goodbye = p->state == PROVIDER_OPEN;
        }
    }
}

void audit_providers_turn(struct audit *a, const struct ctimanager *m)
{
    for (const struct provider *p = m->providers; p < m->providers + m->providers_n; p++) {
        struct audit_provider *told = &a->voice->procs[p->peer.v].provider;
        if (told->kept && m->callmanager_up) {
            audit_rule_always(audit_case_of(a, m->self, p->peer.v), p->state == PROVIDER_KEPT,
                              "a provider does not outlive its link");
        }
        told->kept = false;
    }
}
