#include "node/role/ctimanager/reach.h"

#include "node/base/valid.h"
#include "node/role/ctimanager/ctimanager.h"

#include <string.h>

static bool reached(const struct ctimanager *m, struct device_id device)
{
    struct proc_id owner = registry_owner(m->registry, device);
    if (proc_id_eq(owner, m->self)) {
        return m->callmanager_up;
    }
    return proc_id_some(owner) && m->sessions[owner.v];
}

static uint32_t count(const struct ctimanager *m, uint32_t pair)
{
    const struct topology *t = m->topology;
    uint32_t n = 0;

    for (uint32_t i = 0; i < t->agents_n; i++) {
        n += t->agents[i].pair == pair && reached(m, t->agents[i].phone);
    }
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        const struct device_id point = topology_route_point(t, i);
        const bool is_free = !proc_id_some(registry_owner(m->registry, point));
        n += t->dialled[i].pair == pair && (is_free || reached(m, point));
    }
    return n;
}

static void send_reach(struct ctimanager *m, struct provider *p)
{
    const struct topology_proc *side = topology_proc_of(m->topology, p->peer);
    ASSERT(side != NULL);
    uint32_t devices = m->stranded ? 0 : count(m, side->pair);
    if (p->state != PROVIDER_OPEN || devices == p->reach) {
        return;
    }

    p->reach = devices;
    struct msg out;
    out.kind = MSG_PROVIDER_REACH;
    out.correlation = 0;
    out.provider_reach = (struct msg_provider_reach){.provider = p->id, .devices = devices};
    world_send(m->world, LINK_JTAPI, p->peer, &out);
}

void reach_changed(struct ctimanager *m, struct instant now)
{
    m->reach_at = instant_min(m->reach_at, instant_add(now, duration_ms(REACH_EVERY_MS)));
}

void reach_standing(struct ctimanager *m, struct instant now, bool stranded)
{
    if (m->running && stranded != m->stranded) {
        reach_changed(m, now);
    }
    m->stranded = stranded;
}

void reach_session(struct ctimanager *m, struct instant now, struct proc_id node, bool up)
{
    if (topology_proc_of(m->topology, node) != NULL) {
        m->sessions[node.v] = up;
        reach_changed(m, now);
    }
}

void reach_opened(struct ctimanager *m, struct provider *p)
{
    /* No real count equals this, so the first one is always sent. */
    p->reach = UINT32_MAX;
    send_reach(m, p);
}

void reach_forget(struct ctimanager *m)
{
    memset(m->sessions, 0, sizeof m->sessions);
    m->reach_at = INSTANT_NEVER;
}

void reach_tick(struct ctimanager *m, struct instant now)
{
    if (!instant_reached(now, m->reach_at)) {
        return;
    }

    m->reach_at = INSTANT_NEVER;
    for (uint32_t i = 0; i < m->providers_n; i++) {
        send_reach(m, &VALID_AT(m->providers, i));
    }
}
