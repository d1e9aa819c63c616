#include "node/base/ingress.h"

#include "node/base/design.h"

#include <string.h>

uint32_t ingress_bit(const struct topology_gateway *g, const char *name)
{
    if (g->sip.ip == 0 && strcmp(g->name, name) == 0) {
        return INGRESS_GATEWAY;
    }

    for (uint32_t i = 0; i < g->cvp_n; i++) {
        if (strcmp(g->cvp[i], name) == 0) {
            return INGRESS_CVP(i);
        }
    }
    return 0;
}

bool ingress_is_open(const struct topology_gateway *g, uint32_t lost)
{
    const uint32_t servers = INGRESS_CVP(g->cvp_n) - INGRESS_CVP(0);
    return (lost & INGRESS_GATEWAY) == 0 && (servers == 0 || (servers & ~lost) != 0);
}

const struct topology_gateway *ingress_find(const struct topology *t, const char *name)
{
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (ingress_bit(&t->gateways[i], name) != 0) {
            return &t->gateways[i];
        }
    }
    return NULL;
}

bool ingress_is_cvp(const struct topology *t, const char *name)
{
    const struct topology_gateway *g = ingress_find(t, name);
    return g != NULL && ingress_bit(g, name) != INGRESS_GATEWAY;
}

static bool stays_open(const struct topology_gateway *g, const char *name)
{
    return ingress_is_open(g, ingress_bit(g, name));
}

uint32_t ingress_closed_by(const struct topology *t, const char *name)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        n += !stays_open(&t->gateways[i], name);
    }
    return n;
}

uint64_t ingress_channels_needed(const struct topology *t)
{
    return design_busy_with(t, t->traffic.ring_mean.us + t->traffic.talk_mean.us);
}

bool ingress_has_cvp(const struct topology *t)
{
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        if (t->gateways[i].cvp_n > 0) {
            return true;
        }
    }
    return false;
}
