#include "cluster/sim/audit/audit_voice.h"

#include "node/base/memory.h"
#include "node/edge/sip/sip_probe.h"

#include <stdlib.h>
#include <string.h>

#define LATE_US 1000 /* a drifting clock rounds the time of a wake-up */
#define SPREAD  12   /* by Hoeffding's bound, chance exceeds it once in 10^10 tests */

struct audit_voice *audit_voice_new(const struct topology *t)
{
    struct audit_voice *v = memory_new(1, sizeof *v);
    const size_t n = topology_devices(t) + 1;

    for (uint32_t i = 0; i < t->procs_n; i++) {
        struct audit_voice_proc *p = &v->procs[i + 1];
        if (t->procs[i].kind == PROC_NODE) {
            p->manager.sessions = memory_new(n, sizeof *p->manager.sessions);
            p->manager.legs = memory_new(PARTIES_MAX, sizeof *p->manager.legs);
            p->rows = memory_new(n, sizeof *p->rows);
        } else if (t->procs[i].kind == PROC_PG) {
            p->provider.monitors = memory_new(n, sizeof *p->provider.monitors);
        } else if (t->procs[i].kind == PROC_FLEET) {
            p->users = memory_new(n, sizeof *p->users);
        }
    }
    return v;
}

void audit_voice_free(struct audit_voice *v)
{
    for (struct audit_voice_proc *p = v->procs; p <= v->procs + PROCS_MAX; p++) {
        free(p->manager.sessions);
        free(p->manager.legs);
        free(p->rows);
        free(p->provider.monitors);
        free(p->users);
    }
    free(v);
}

bool audit_voice_is_overdue(const struct audit *a, struct proc_id proc, struct instant at)
{
    return at.us < a->procs[proc.v].now.us - LATE_US && !sim_proc_waits(a->sim_procs[proc.v]);
}

bool audit_voice_is_drawn(struct instant at, struct instant now, struct duration mean)
{
    return at.us >= now.us + mean.us / 2 && at.us <= now.us + mean.us + mean.us / 2;
}

bool audit_voice_is_fair(struct audit_share *s, bool hit, uint32_t percent)
{
    s->draws++;
    s->hits += hit;

    const int64_t off = s->hits - s->draws * percent / 100;
    return off * off <= SPREAD * s->draws;
}

/* -- Events. -- */

static void forget_manager(struct audit *a, struct audit_manager *m)
{
    memset(m->sessions, 0, (topology_devices(a->topology) + 1) * sizeof *m->sessions);
    memset(m->legs, 0, m->legs_n * sizeof *m->legs);
    *m = (struct audit_manager){.sessions = m->sessions, .legs = m->legs};
}

static void node_traced(struct audit *a, const struct node *n, const struct event *e)
{
    struct audit_manager *m = &a->voice->procs[e->proc.v].manager;
    const bool ends = e->kind == EVENT_SERVICE_STOP || e->kind == EVENT_SERVICE_CRASH;

    if (e->kind == EVENT_SERVICE_START && strcmp(e->text, service_text(SERVICE_CALLMANAGER)) == 0) {
        forget_manager(a, m);
        audit_calls_restarts(a, &n->callmanager);
    } else if (e->kind == EVENT_LINK_DOWN && strcmp(e->text, msg_link_name(LINK_STATION)) == 0) {
        audit_sessions_link_down(a, &n->callmanager, e->peer);
    } else if (e->kind == EVENT_LINK_DOWN && strcmp(e->text, msg_link_name(LINK_SDL)) == 0) {
        audit_legs_unsubscribed(a, &n->callmanager, e->peer);
    } else if (e->kind == EVENT_CALL_PRESERVED) {
        a->voice->owes_log = false;
    }

    for (uint32_t i = 0; ends && i < m->legs_n; i++) {
        m->legs[i].published.v = 0;
    }
    audit_providers_traced(a, &n->ctimanager, e);
}

void audit_voice_traced(struct audit *a, const struct event *e)
{
    const struct sim_life_parts *parts = &a->procs[e->proc.v].parts;
    struct audit_voice_proc *p = &a->voice->procs[e->proc.v];
    audit_step_log(&a->voice->step, e);

    if (parts->node != NULL) {
        node_traced(a, parts->node, e);
    } else if (parts->fleet != NULL && e->kind == EVENT_PROCESS_START) {
        memset(p->users, 0, (topology_devices(a->topology) + 1) * sizeof *p->users);
        *p = (struct audit_voice_proc){.users = p->users};
    } else if (parts->fleet != NULL) {
        audit_devices_traced(a, parts->fleet, e);
    }
}

/* -- Messages. -- */

static void fleet_sent(struct audit *a, struct fleet *f, const struct msg *msg)
{
    if (msg->kind == MSG_STATION_DIAL) {
        audit_devices_dialled(a, f, &msg->station_dial);
    } else if (msg->kind == MSG_STATION_KEY) {
        const struct agent *agent = fleet_agent_at(f, msg->station_key.device);
        a->voice->key = msg->station_key;
        if (agent != NULL) {
            audit_agents_pressed(a, f, agent, msg);
        }
    } else if (msg_allowed(msg->kind, LINK_DESKTOP)) {
        audit_clients_sent(a, f, msg);
    }
}

void audit_voice_sent(struct audit *a, struct proc_id from, struct proc_id to,
                      const struct msg *msg)
{
    const struct sim_life_parts *parts = &a->procs[from.v].parts;
    struct node *n = parts->node;
    audit_step_send(&a->voice->step, msg);
    if (msg->kind == MSG_STATION_KEEPALIVE || msg->kind == MSG_STATION_KEEPALIVE_ACK) {
        return;
    }

    /* A CallManager builds its own messages in `out`; the others it only passes on. */
    if (n != NULL && msg == &n->callmanager.out) {
        audit_sessions_sent(a, &n->callmanager, msg);
        audit_legs_sent(a, &n->callmanager, msg);
        audit_keys_sent(a, &n->callmanager, msg);
        audit_mesh_sent(a, &n->callmanager, to, msg);
    } else if (n != NULL) {
        audit_providers_sent(a, &n->ctimanager, to, msg);
    } else if (parts->fleet != NULL) {
        fleet_sent(a, parts->fleet, msg);
    }
}

static enum service receiver_of(const struct audit_input *in)
{
    const enum msg_kind kind = in->msg->kind;
    switch ((int)in->link) {
    case LINK_STATION:
        if (kind == MSG_STATION_STRANDED) {
            return SERVICE_NONE; /* it is about no device */
        }
        return proc_id_eq(in->from, in->at) && sip_edge_takes(kind) ? SERVICE_NONE
                                                                    : SERVICE_CALLMANAGER;
    case LINK_SDL:
        return SERVICE_CALLMANAGER;
    case LINK_JTAPI:
        return SERVICE_CTIMANAGER;
    case LINK_LOCAL:
        return kind == MSG_SDL_EVENT || kind == MSG_SDL_REQUEST_RESULT || kind == MSG_SDL_SESSION
                   ? SERVICE_CTIMANAGER
                   : SERVICE_CALLMANAGER;
    default:
        return SERVICE_NONE;
    }
}

static void node_received(struct audit *a, struct node *n, const struct audit_input *in)
{
    const enum service service = receiver_of(in);
    if (service == SERVICE_NONE || sip_probe_takes(a->topology, in->at, in->msg)) {
        return;
    }
    if (!n->services[service].up) {
        audit_rule_always(audit_case_of(a, in->at, in->from.v), proc_id_eq(in->from, in->at),
                          "a service that is down keeps a link");
        return;
    }

    a->voice->before.service = service;
    if (service == SERVICE_CTIMANAGER) {
        audit_providers_received(a, &n->ctimanager, in);
        return;
    }

    a->voice->before.rejected = n->callmanager.rejected;
    if (in->link == LINK_STATION) {
        audit_sessions_received(a, &n->callmanager, in);
    } else {
        audit_mesh_received(a, &n->callmanager, in);
    }
    audit_keys_received(a, &n->callmanager, in);
}

void audit_voice_received(struct audit *a, const struct audit_input *in)
{
    const struct sim_life_parts *parts = &a->procs[in->at.v].parts;
    audit_step_begin(&a->voice->step);
    a->voice->before.service = SERVICE_NONE;

    if (parts->node != NULL) {
        node_received(a, parts->node, in);
    } else if (parts->fleet != NULL && in->link == LINK_STATION) {
        audit_devices_received(a, parts->fleet, in);
    } else if (parts->fleet != NULL && in->link == LINK_DESKTOP) {
        audit_clients_received(a, parts->fleet, in);
    }
}

static void node_handled(struct audit *a, struct node *n, const struct audit_input *in)
{
    const struct audit_before *before = &a->voice->before;
    if (before->service == SERVICE_NONE || !n->services[before->service].up) {
        return;
    }
    if (before->service == SERVICE_CTIMANAGER) {
        audit_providers_handled(a, &n->ctimanager, in);
        return;
    }

    audit_rule_always(audit_case_of(a, in->at, in->msg->kind),
                      n->callmanager.rejected == before->rejected,
                      "a CallManager is wrong about the validity of a message");
    if (in->link == LINK_STATION) {
        audit_sessions_handled(a, &n->callmanager, in);
    } else {
        audit_mesh_handled(a, &n->callmanager, in);
    }
    audit_keys_handled(a, &n->callmanager, in);
}

void audit_voice_handled(struct audit *a, const struct audit_input *in)
{
    const struct sim_life_parts *parts = &a->procs[in->at.v].parts;
    audit_step_end(&a->voice->step);

    if (parts->node != NULL) {
        node_handled(a, parts->node, in);
    } else if (parts->fleet != NULL && in->link == LINK_STATION) {
        audit_devices_handled(a, parts->fleet, in);
    } else if (parts->fleet != NULL && in->link == LINK_DESKTOP) {
        audit_clients_handled(a, parts->fleet, in);
    }
    a->voice->before.pressing = false;
}

void audit_voice_turn(struct audit *a, struct proc_id proc)
{
    const struct node *n = a->procs[proc.v].parts.node;
    if (a->voice->lost_link && n != NULL) {
        a->voice->lost_link = false;
        audit_providers_turn(a, &n->ctimanager);
    }
}

void audit_voice_look(struct audit *a, struct node *n)
{
    audit_calls_look(a, &n->callmanager);
    audit_sessions_look(a, &n->callmanager);
    audit_monitors_look(a, &n->ctimanager);
    if (n->callmanager.running) {
        audit_legs_look(a, &n->callmanager);
        audit_mesh_look(a, &n->callmanager);
    }
}
