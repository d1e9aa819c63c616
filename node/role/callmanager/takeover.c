#include "node/role/callmanager/takeover.h"

#include "node/role/callmanager/callmanager.h"

/* A fleet trusts a notice for one registration timeout, and a phone that has hung up waits for the
 * next one. */
#define NOTICES_PER_TIMEOUT 4

void takeover_standing(struct callmanager *cm, struct instant now, bool stranded, bool steady)
{
    cm->now = now;
    cm->steady = steady;
    if (!stranded) {
        cm->relieved = false;
        return;
    }
    if (!instant_reached(now, cm->notice_at)) {
        return;
    }

    /* A node that has just got its lease back keeps its devices, although it is not steady yet. */
    if (!callmanager_serving(cm) || callmanager_may_work(cm)) {
        return;
    }

    const struct topology *t = cm->topology;
    cm->notice_at.us = now.us + topology_register_wait(&t->timers).us / NOTICES_PER_TIMEOUT;

    struct msg *out = callmanager_out(cm, MSG_STATION_STRANDED, 0);
    out->station_stranded.node = cm->self;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        if (topology_proc_of(t, id)->kind == PROC_FLEET) {
            world_send(cm->world, LINK_STATION, id, out);
        } else if (mesh_is_up(cm, id)) {
            world_send(cm->world, LINK_SDL, id, out);
        }
    }
}

void takeover_asked(struct callmanager *cm, enum link link, struct proc_id peer,
                    const struct msg_station_stranded *m)
{
    /* When a quorum returns, the nodes get their leases one after the other. The first is not
     * steady yet, and so takes no devices from the others. */
    if (!cm->steady || !callmanager_may_work(cm)) {
        return;
    }

    struct msg *out = callmanager_out(cm, MSG_STATION_TAKEOVER, 0);
    out->station_takeover.node = m->node;
    world_send(cm->world, link, peer, out);
}

void takeover_offered(struct callmanager *cm, struct proc_id backup)
{
    const struct topology *t = cm->topology;
    for (uint32_t group = 0; group < t->groups_n; group++) {
        if (topology_rank(t, group, cm->self) < GROUP_MEMBERS_MAX &&
            topology_rank(t, group, backup) < GROUP_MEMBERS_MAX) {
            cm->relieved = true;
        }
    }
}
