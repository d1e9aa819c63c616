/* The audit of a CTI Manager's tables: they agree with the registry and with what the PG sides were
 * told, and a timer runs for all that waits. */
#include "cluster/sim/audit/audit_voice.h"

#define RECENT_REQUESTS 16 /* that every look reads */

/* Whether the CTI Manager will wake up for this deadline. */
static bool is_timed(const struct audit *a, const struct ctimanager *m, struct instant at)
{
    return audit_voice_is_set(at) && ctimanager_deadline(m).us <= at.us &&
           !audit_voice_is_overdue(a, m->self, at);
}

/* A monitored route point without a holder. Only a new one waits for its first member. */
static void look_at_point(struct audit *a, const struct ctimanager *m, struct device_id id)
{
    const struct audit_case c = audit_case_of(a, m->self, id.v);
    const struct ctimanager_point *point = &m->points[id.v - m->points[0].device.v];
    const struct proc_id first = a->topology->groups[point->group].members[0];
    const bool waits =
        registry_device(m->registry, id)->epoch == 0 && point->waits_until.us > m->now.us &&
        !incarnation_some(registry_node(m->registry, first)->service[SERVICE_CALLMANAGER]);

    audit_rule_always(
        c, is_timed(a, m, m->points_at) && (point->asked != waits || m->points_at.us <= m->now.us),
        "a monitored route point is not opened in time");
}

static void look_at_monitor(struct audit *a, const struct ctimanager *m, const struct provider *p,
                            struct device_id id)
{
    const struct audit_case c = audit_case_of(a, m->self, id.v);
    const struct provider_monitor *monitor = &p->monitors[id.v];
    const struct audit_monitor *told = &a->voice->procs[p->peer.v].provider.monitors[id.v];
    const struct registry_device *row = &m->registry->devices[id.v - 1];
    const bool point = row->kind == DEVICE_KIND_ROUTE_POINT;
    const bool served = proc_id_some(row->owner);

    if (point && !served) {
        look_at_point(a, m, id);
    }
    if (monitor->watch == PROVIDER_OPENING) {
        audit_rule_always(c, point && !served && is_timed(a, m, p->opening_until),
                          "a monitor waits for nothing");
        return;
    }

    audit_rule_always(c, monitor->in_service == served && monitor->epoch == row->epoch,
                      "a monitor does not follow the registry");
    if (p->state == PROVIDER_OPEN && told->known) {
        audit_rule_always(c, told->in_service == served && (!served || told->epoch == row->epoch),
                          "a PG side is not told of a change of service");
        audit_rule_always(c, !told->needs_snapshot, "a device comes into view without its calls");
    }
    if (served && (monitor->snapshot || m->devices[id.v].asked)) {
        audit_rule_always(c, m->devices[id.v].asked && is_timed(a, m, m->snapshots_at),
                          "nobody asks for a missing snapshot");

        /* Each new owner is asked anew, and a phone may move faster than a request is repeated. */
        const struct audit_case request =
            audit_case_of(a, m->self, (uint64_t)row->epoch << 32 | id.v);
        audit_rule_eventually(request, AUDIT_CLEAR, false,
                              "a request for a snapshot is not answered");
    }
}

static void look_at_monitors(struct audit *a, const struct ctimanager *m, const struct provider *p)
{
    const struct audit_case c = audit_case_of(a, m->self, p->peer.v);
    uint32_t counts[PROVIDER_CONFIRMED + 1] = {0};

    for (struct device_id id = {1}; id.v <= m->devices_n; id.v++) {
        const enum provider_watch watch = p->monitors[id.v].watch;
        if (watch != PROVIDER_UNWATCHED) {
            counts[watch]++;
        }
        if (watch == PROVIDER_OPENING || watch == PROVIDER_CONFIRMED) {
            look_at_monitor(a, m, p, id);
        }
    }

    audit_rule_always(c,
                      counts[PROVIDER_WAITING] == p->waiting_n &&
                          counts[PROVIDER_OPENING] == p->opening &&
                          counts[PROVIDER_CONFIRMED] == p->confirmed,
                      "a provider miscounts its monitors");
    audit_rule_always(c, p->in_service || p->waiting_n + p->opening + p->confirmed == 0,
                      "a provider out of service has monitors");
    audit_rule_always(c, p->waiting_n > 0 ? is_timed(a, m, p->turn) : !audit_voice_is_set(p->turn),
                      "the timer of the monitors is wrong");
}

static bool reaches(const struct ctimanager *m, struct device_id device)
{
    const struct proc_id owner = m->registry->devices[device.v - 1].owner;
    return !m->stranded && (proc_id_eq(owner, m->self) || m->sessions[owner.v]);
}

static uint32_t reach_of(const struct ctimanager *m, const struct provider *p)
{
    const struct topology *t = m->topology;
    const uint32_t pair = t->procs[p->peer.v - 1].pair;
    uint32_t n = 0;

    for (uint32_t i = 0; i < t->agents_n; i++) {
        n += t->agents[i].pair == pair && reaches(m, t->agents[i].phone);
    }
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        const struct device_id point = topology_route_point(t, i);
        const bool is_free = !m->stranded && !proc_id_some(m->registry->devices[point.v - 1].owner);
        n += t->dialled[i].pair == pair && (is_free || reaches(m, point));
    }
    return n;
}

/* Check the last `n` requests, and return how many of them are open for this provider. */
static uint32_t look_at_requests(struct audit *a, const struct ctimanager *m,
                                 const struct provider *p, uint32_t n)
{
    uint32_t open = 0;
    for (uint32_t i = 0; i < n; i++) {
        const struct ctimanager_request *r =
            &m->requests[(m->requests_made - i) % CTIMANAGER_REQUESTS_MAX];
        if (r->id != 0) {
            open += r->provider == p->id;
            audit_rule_always(audit_case_of(a, m->self, r->id),
                              m->callmanager_up && is_timed(a, m, r->deadline),
                              "a CTI request waits for ever");
        }
    }
    return open;
}

static void look_at_provider(struct audit *a, const struct ctimanager *m, const struct provider *p)
{
    const struct audit_case c = audit_case_of(a, m->self, p->peer.v);
    const struct audit_provider *told = &a->voice->procs[p->peer.v].provider;
    const uint32_t recent = look_at_requests(a, m, p, RECENT_REQUESTS);

    look_at_monitors(a, m, p);
    audit_rule_always(c, !told->owed_goodbye, "a CTI Manager stops without a word");
    if (p->state == PROVIDER_KEPT) {
        audit_rule_always(c, p->in_service && m->callmanager_up && is_timed(a, m, p->kept_until),
                          "a useless provider is kept");
    }
    if (p->state != PROVIDER_OPEN) {
        return;
    }

    audit_rule_always(c, m->running && told->linked, "a provider is open without a link");
    audit_rule_always(c,
                      p->in_service == m->callmanager_up && told->in_service == p->in_service &&
                          told->seq == p->seq,
                      "a PG side is not told the state of its provider");
    audit_rule_always(c,
                      told->requests <= recent ||
                          told->requests <= look_at_requests(a, m, p, CTIMANAGER_REQUESTS_MAX),
                      "a CTI request ends without a result");
    audit_rule_always(
        c, !p->in_service || is_timed(a, m, m->reach_at) || told->reach == reach_of(m, p),
        "a PG side is not told its weight");
}

static void look_at_view(struct audit_case c, const struct ctimanager *m)
{
    const struct cti_view *view = &m->view;
    uint32_t slots = 0;

    for (uint32_t v = 1; v <= m->devices_n; v++) {
        for (uint32_t i = view->first[v]; i != 0 && slots <= view->used; i = view->legs[i].next) {
            slots++;
        }
    }
    for (uint32_t i = view->free; i != 0 && slots <= view->used; i = view->legs[i].next) {
        slots++;
    }
    audit_rule_always(c, slots == view->used, "a CTI Manager leaks legs");
}

void audit_monitors_look(struct audit *a, const struct ctimanager *m)
{
    const struct audit_case c = audit_case_of(a, m->self, 0);
    uint32_t providers = 0;
    uint32_t monitors = 0;

    for (const struct provider *p = m->providers; p < m->providers + m->providers_n; p++) {
        look_at_provider(a, m, p);
        providers += p->id != 0;
        monitors += p->confirmed;
    }
    audit_rule_always(c, providers == ctimanager_providers(m) && monitors == ctimanager_monitors(m),
                      "the status has a wrong number of providers or monitors");

    for (const struct msg_device_event *e = m->ahead; e < m->ahead + m->ahead_n; e++) {
        audit_rule_always(c, e->epoch > registry_device(m->registry, e->device)->epoch,
                          "an event is held back without need");
    }
    for (uint32_t v = 1; !m->running && v <= a->topology->procs_n; v++) {
        audit_rule_always(c, !m->sessions[v], "a CTI Manager that is down has sessions");
    }
    if (a->rules.looks % AUDIT_THOROUGH_EVERY == 0) {
        look_at_view(c, m);
    }
}
