#include "node/edge/sip/sip_trunk.h"

#include "node/edge/sip/sip_probe.h"

#include <stdio.h>

#define ADDRESS_LEN 80
#define PROBE       (UINT64_C(1) << 40) /* in the `ref` of an OPTIONS: above that of any call */

void sip_trunk_start(struct sip_trunks *all, struct sip_edge *e, void *self,
                     void (*down)(void *self, struct device_id trunk))
{
    const struct topology *t = e->config.topology;
    all->edge = e;
    all->self = self;
    all->down = down;
    all->round_at = INSTANT_NEVER;

    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct topology_gateway *g = &t->gateways[i];
        const bool member = topology_rank(t, g->group, e->config.self) < GROUP_MEMBERS_MAX;
        all->trunks[i] = (struct sip_trunk){.watched = g->sip.ip != 0 && member};
        if (all->trunks[i].watched) {
            all->round_at = e->now;
        }
    }
}

static void set_up(struct sip_trunks *all, uint32_t index, bool up)
{
    const struct sip_config *config = &all->edge->config;
    const struct device_id device = topology_gateway(config->topology, index);
    if (all->trunks[index].up == up) {
        return;
    }

    all->trunks[index].up = up;
    world_trace(config->world,
                &(struct event){.kind = EVENT_SIP_TRUNK, .device = device, .value = up});
    if (!up) {
        all->down(all->self, device);
    }
}

static void probe(struct sip_trunks *all, uint32_t index)
{
    struct sip_edge *e = all->edge;
    const struct endpoint peer = e->config.topology->gateways[index].sip;
    const struct wire_path path = {.port = e->port, .peer = peer};

    char text[ENDPOINT_TEXT_LEN];
    char uri[ADDRESS_LEN];
    snprintf(uri, sizeof uri, "sip:%s", endpoint_text(peer, text));
    all->trunks[index].asked = sip_probe_send(e, &path, uri, PROBE | index);
}

void sip_trunk_tick(struct sip_trunks *all)
{
    const struct sip_edge *e = all->edge;
    const struct topology *t = e->config.topology;
    if (!instant_reached(e->now, all->round_at)) {
        return;
    }

    /* Rounds are counted instead of time, so that a stall of this node is no silence. */
    all->round_at = instant_add(e->now, t->timers.phone_keepalive);
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        struct sip_trunk *trunk = &all->trunks[i];
        if (trunk->up && ++trunk->misses > t->timers.phone_misses) {
            set_up(all, i, false);
        }
        if (trunk->watched && !trunk->asked) {
            probe(all, i);
        }
    }
}

void sip_trunk_heard(struct sip_trunks *all, struct device_id device)
{
    struct device_info info;
    if (topology_device_place(all->edge->config.topology, device, &info) &&
        info.kind == DEVICE_KIND_GATEWAY) {
        all->trunks[info.index].misses = 0;
    }
}

bool sip_trunk_owns(struct sip_owner owner)
{
    return owner.ref >= PROBE;
}

void sip_trunk_probed(struct sip_trunks *all, struct sip_owner owner, bool answered)
{
    const uint32_t index = (uint32_t)owner.ref;
    all->trunks[index].asked = false;
    if (answered) {
        all->trunks[index].misses = 0;
        set_up(all, index, true);
    }
}
