#include "node/process/fleet_takeover.h"

void fleet_takeover_ask(struct fleet *f, struct proc_id node)
{
    if (!station_env_up(&f->env, node)) {
        return;
    }

    f->env.stranded_at[node.v] = f->now;
    for (struct proc_id id = {1}; id.v <= f->topology->procs_n; id.v++) {
        if (station_env_up(&f->env, id) && !proc_id_eq(id, node)) {
            f->env.msg.station_stranded.node = node;
            station_env_send(&f->env, id, (struct device_id){0}, MSG_STATION_STRANDED);
        }
    }
}

/* An offer may arrive long after its question, when the node serves again. */
static bool is_still_stranded(const struct fleet *f, struct proc_id node)
{
    if (!station_env_up(&f->env, node) || f->env.stranded_at[node.v].us == 0) {
        return false;
    }

    const struct duration age = instant_since(f->now, f->env.stranded_at[node.v]);
    return age.us < topology_register_wait(&f->topology->timers).us;
}

void fleet_takeover_offered(struct fleet *f, struct proc_id backup, struct proc_id node)
{
    if (!is_still_stranded(f, node)) {
        return;
    }

    /* A gateway is rarely idle, so it moves at once and preserves its calls. */
    for (struct gateway *g = f->gateways; g < f->gateways + f->gateways_n; g++) {
        if (station_may_move(&g->station, &f->env, node, backup)) {
            gateway_give_up(g, &f->env, f->now, REASON_NO_QUORUM);
            fleet_touch(f, g->station.device);
        }
    }

    for (struct phone *p = f->phones; p < f->phones + f->phones_n; p++) {
        if (phone_idle(p) && station_may_move(&p->station, &f->env, node, backup)) {
            phone_give_up(p, &f->env, f->now, REASON_NO_QUORUM);
            fleet_touch(f, p->station.device);
        }
    }
}
