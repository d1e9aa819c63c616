#include "node/edge/sip/sip_call_flow.h"

/* No response will come over the old path, and the timeout of a re-INVITE would end the call. */
static void abandon_requests(struct sip_call *c)
{
    c->media.stale = c->media.stale || c->ours.v != 0;
    c->ours.v = c->refer.notify.v = c->doubt.v = 0;
}

static void move(struct sip_calls *all, struct sip_call *c, const struct wire_path *path,
                 struct sip_text contact)
{
    abandon_requests(c);
    sip_dialog_follow(&c->dialog, path);
    sip_dialog_retarget(&c->dialog, all->edge, contact);
}

static void move_to_flow(struct sip_calls *all, struct sip_call *c)
{
    struct wire_path path;
    char uri[SIP_URI_MAX + 1];
    if (sip_binding_reach(all->edge, c->device, &path, uri)) {
        move(all, c, &path, sip_text_of(uri));

        /* Our 200 or its ACK may be lost with the old flow, and the timeout would end the call. */
        sip_transaction_repeat(all->edge, c->theirs, &path);
    }
}

static void doubt(struct sip_calls *all, struct sip_call *c)
{
    /* A caller has had a dialog since its 180. */
    const bool has_dialog =
        c->state == SIP_CALL_TALKING || c->leg == LEG_RINGBACK || c->leg == LEG_QUEUED;
    if (has_dialog && c->leg != LEG_ENDED) {
        c->doubt = sip_call_request(all, c, SIP_METHOD_OPTIONS, NULL);
    }
}

static bool is_on_newest_flow(const struct sip_calls *all, const struct sip_call *c)
{
    struct wire_path path;
    char uri[SIP_URI_MAX + 1];
    return sip_binding_reach(all->edge, c->device, &path, uri) &&
           sip_edge_same_path(&path, &c->dialog.path);
}

void sip_call_flow_registered(struct sip_calls *all, struct sip_call *c)
{
    const bool moved = !sip_binding_has_flow(all->edge, c->device, &c->dialog.path);
    if (c->state == SIP_CALL_TALKING) {
        if (!is_on_newest_flow(all, c)) {
            move_to_flow(all, c);
        }
        doubt(all, c);
    } else if (moved && c->dialog.path.stream == 0) {
        /* The transaction of the first INVITE cannot leave its port. */
        sip_call_hang_up(all, c, REASON_DROPPED_IN_SETUP);
    } else if (c->state == SIP_CALL_CALLING) {
        doubt(all, c);
    } else if (moved || c->dialog.path.stream == 0) {
        /* A phone that still rings absorbs the copy. One that has restarted rings anew, or resets
         * its old connection. */
        sip_transaction_repeat(all->edge, c->ours, &c->dialog.path);
    }
}

void sip_call_flow_dialled(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    const bool moved =
        c->state == SIP_CALL_TALKING && !sip_edge_same_path(&c->dialog.path, &in->path);
    if (moved) {
        move(all, c, &in->path, in->message->contact.uri);
    }

    /* To hold and dial is no sign of a restart. */
    if (moved || c->preserved || !c->media.holds) {
        doubt(all, c);
    }
}

/* A phone that talks at its backup refreshes at its home, so its restart shows only there. */
void sip_call_flow_lapsed(struct sip_calls *all, struct sip_call *c)
{
    if (c->doubt.v == 0 && instant_reached(all->edge->now, c->doubt_at)) {
        c->doubt_at = instant_add(all->edge->now, duration_ms(SIP_CALL_DOUBT_MS));
        doubt(all, c);
    }
}

void sip_call_flow_silent(struct sip_calls *all, struct sip_call *c)
{
    c->doubt.v = 0;
    sip_binding_silent(all->edge, c->device);

    /* A phone that loses its power closes no connection, and its INVITE cannot follow it. */
    if (c->state == SIP_CALL_CALLING && !is_on_newest_flow(all, c)) {
        sip_call_hang_up(all, c, REASON_DROPPED_IN_SETUP);
    }
}

void sip_call_flow_closed(struct sip_calls *all, struct sip_call *c)
{
    if (c->state != SIP_CALL_TALKING) {
        sip_call_hang_up(all, c, REASON_DROPPED_IN_SETUP);
        return;
    }

    const struct topology *t = all->edge->config.topology;
    struct device_info info;
    if (topology_device_place(t, c->device, &info) && info.kind == DEVICE_KIND_GATEWAY) {
        const struct wire_path by_udp = {.port = all->edge->port,
                                         .peer = t->gateways[info.index].sip};
        move(all, c, &by_udp, (struct sip_text){0});
        return;
    }

    abandon_requests(c);
    c->dialog.cut = true;
    move_to_flow(all, c);
}

/* If a cut loses the BYEs of both sides, their phones would stay busy for ever. Only a 481 ends the
 * call: a device that does not answer may still be talking. */
void sip_call_flow_probe(struct sip_calls *all, struct sip_call *c)
{
    if (!instant_reached(all->edge->now, c->probe_at)) {
        return;
    }

    const bool idle = c->ours.v == 0 && c->theirs.v == 0 && c->refer.notify.v == 0;
    if (c->probe_at.us != 0 && idle && !c->dialog.cut) {
        (void)sip_call_request(all, c, SIP_METHOD_OPTIONS, NULL);
    }
    c->probe_at = instant_add(all->edge->now, duration_ms(SIP_CALL_PROBE_MS));
}

/* baresip answers OPTIONS without a look at its dialogs, so an empty INFO asks again. */
bool sip_call_flow_probed(struct sip_calls *all, struct sip_call *c, struct sip_transaction_id id,
                          const struct sip_message *m)
{
    if (m->status == 481) {
        return false;
    }

    if (id.v == c->doubt.v) {
        c->doubt.v = 0;
        if (m->method == SIP_METHOD_OPTIONS && c->state == SIP_CALL_TALKING) {
            c->doubt = sip_call_request(all, c, SIP_METHOD_INFO, NULL);
        }
    }
    return true;
}
