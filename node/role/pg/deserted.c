#include "node/role/pg/deserted.h"

#include "node/base/proc_set.h"
#include "node/role/pg/pg.h"

void deserted_link(struct pg *pg, struct proc_id peer, bool up)
{
    if (topology_proc_of(pg->topology, peer) == NULL) {
        return;
    }

    if (up) {
        pg->deserted.links |= proc_set_of(peer);
        pg->deserted.since.us = 0;
    } else {
        pg->deserted.links &= ~proc_set_of(peer);
    }
}

static bool could_take_over(const struct pg *pg)
{
    const struct duplex *d = &pg->duplex;
    return pim_weight(&pg->pim) > 0 && d->answered && instant_reached(pg->now, d->hold_until);
}

void deserted_asked(struct pg *pg)
{
    const struct duplex *d = &pg->duplex;
    if (!d->peer_active || !could_take_over(pg)) {
        return;
    }

    /* Just after a switch, desktops try both sides. */
    const struct instant settled = instant_add(d->peer_active_since, duplex_outweighed_wait(d));
    if (!instant_reached(pg->now, settled) || !instant_reached(pg->now, pg->deserted.report_at)) {
        return;
    }

    pg->deserted.report_at = instant_add(pg->now, pg->topology->timers.private_heartbeat);

    struct msg out;
    out.kind = MSG_PRIVATE_DESKTOPS;
    out.correlation = 0;
    out.private_desktops.epoch = d->peer_epoch;
    world_send(pg->world, LINK_PRIVATE, pg->peer, &out);
}

void deserted_reported(struct pg *pg, uint32_t epoch)
{
    struct duplex *d = &pg->duplex;
    if (!duplex_acts(d) || epoch != d->epoch || pg->deserted.links != 0) {
        return;
    }

    /* A fleet that returns reaches one side before the other, so one report is not enough. */
    if (pg->deserted.since.us == 0) {
        pg->deserted.since = pg->now;
    } else if (instant_since(pg->now, pg->deserted.since).us >= duplex_outweighed_wait(d).us) {
        pg->deserted.since.us = 0;
        d->deserted = true;
    }
}
