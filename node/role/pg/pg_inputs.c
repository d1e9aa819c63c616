#include "node/role/pg/pg_inputs.h"

#include "node/base/minmax.h"
#include "node/role/pg/opc_data.h"
#include "node/role/pg/pg_out.h"

static void order(struct pg *pg, struct instant now, struct msg_private_input *in)
{
    /* This comes before the input has a number, because the observer may order one of its own. */
    if (in->kind == OPC_INPUT_DEVICE_EVENT && pg->observer.context != NULL) {
        pg->observer.device(pg->observer.context, &in->event);
    }

    int64_t at_us = now.us + pg->clock_us;
    in->seq = pg->opc.seq + 1;
    in->at_us = max(at_us, pg->opc.at_us);
    pg->inputs++;

    if (pg->peer_synced) {
        struct msg out;
        out.kind = MSG_PRIVATE_INPUT;
        out.correlation = in->event.call.v;
        out.private_input = *in;
        world_send(pg->world, LINK_PRIVATE, pg->peer, &out);
    }

    pg->cutting = in->kind == OPC_INPUT_PROVIDER_LOST;
    opc_input(&pg->opc, in);
    pg->cutting = false;
}

void pg_inputs_apply(struct pg *pg, struct msg_private_input *in)
{
    ASSERT(in->kind != OPC_INPUT_PROVIDER_LOST);
    if (!pg->duplex.unsure) {
        order(pg, pg->now, in);
    } else if (pg->held_n < PG_HELD_MAX) {
        pg->held[pg->held_n++] = *in;
    } else {
        pg->duplex.fenced = true;
    }
}

void pg_inputs_cut(struct pg *pg, enum reason reason)
{
    bool slept = pg->asleep_since.us != INSTANT_NEVER.us;
    struct msg_private_input in = {.kind = OPC_INPUT_PROVIDER_LOST, .reason = reason};

    pg->held_n = 0;
    order(pg, slept ? pg->asleep_since : pg->now, &in);
    pg->asleep_since = INSTANT_NEVER;
}

void pg_inputs_release(struct pg *pg)
{
    ASSERT(!pg->duplex.unsure);
    pg->asleep_since = INSTANT_NEVER;

    uint32_t held_n = pg->held_n;
    pg->held_n = 0;
    for (uint32_t i = 0; i < held_n; i++) {
        order(pg, pg->now, &pg->held[i]);
    }
}

void pg_inputs_ask_state(struct pg *pg)
{
    struct msg out;
    out.kind = MSG_PRIVATE_STATE_REQUEST;
    out.correlation = 0;
    out.private_state_request = (struct msg_private_state_request){.seq = pg->opc.seq};
    world_send(pg->world, LINK_PRIVATE, pg->peer, &out);
    pg->sync = PG_SYNC_ASKED;
}

void pg_inputs_drop_sync(struct pg *pg)
{
    if (pg->sync == PG_SYNC_TAKING) {
        opc_clear(&pg->opc);
    }
    pg->sync = PG_SYNC_NONE;
}

static void apply_peer_input(struct pg *pg, const struct msg_private_input *m)
{
    if (duplex_acts(&pg->duplex) || pg->sync != PG_SYNC_DONE) {
        return;
    }
    if (m->seq != pg->opc.seq + 1 || m->at_us < pg->opc.at_us) {
        pg_out_reject(pg, pg->peer, REASON_BAD_REQUEST, "an input out of order");
        pg_inputs_ask_state(pg);
        return;
    }

    pg->clock_us = m->at_us - pg->now.us;
    pg->cutting = m->kind == OPC_INPUT_PROVIDER_LOST;
    pg->inputs++;
    opc_input(&pg->opc, m);
    pg->cutting = false;

    if (++pg->inputs_since_ack >= PG_ACK_INPUTS) {
        struct msg out;
        out.kind = MSG_PRIVATE_INPUT_ACK;
        out.correlation = 0;
        out.private_input_ack = (struct msg_private_input_ack){.seq = pg->opc.seq};
        world_send(pg->world, LINK_PRIVATE, pg->peer, &out);
        pg->inputs_since_ack = 0;
    }
}

static void send_to_peer(void *context, const struct msg *msg)
{
    const struct pg *pg = context;
    world_send(pg->world, LINK_PRIVATE, pg->peer, msg);
}

bool pg_inputs_has_begun(const struct pg *pg)
{
    return pg->opc.epoch == pg->duplex.epoch;
}

void pg_inputs_answer_peer(struct pg *pg)
{
    if (!pg->peer_asked || !pg_inputs_has_begun(pg)) {
        return;
    }

    /* The peer sets its clock by the time of the state, and the last input may be long ago. */
    if (!pg->duplex.unsure) {
        pg->opc.at_us = max(pg->opc.at_us, pg->now.us + pg->clock_us);
    }

    opc_state_export(&pg->opc, pg, send_to_peer);
    pg->peer_asked = false;
    pg->peer_synced = true;
}

void pg_inputs_forget_peer(struct pg *pg)
{
    pg->peer_asked = false;
    pg->peer_synced = false;
}

/* Whether to accept a message of a state transfer. The first one clears the old state. */
static bool accept_transfer(struct pg *pg)
{
    if (duplex_acts(&pg->duplex) || pg->sync == PG_SYNC_NONE || pg->sync == PG_SYNC_DONE) {
        pg_out_reject(pg, pg->peer, REASON_BAD_STATE, "unrequested state transfer");
        return false;
    }

    if (pg->sync == PG_SYNC_ASKED) {
        opc_clear(&pg->opc);
        pg->sync = PG_SYNC_TAKING;
    }
    return true;
}

static void after_import(struct pg *pg, enum err err, bool last)
{
    if (err != ERR_OK) {
        pg_out_reject(pg, pg->peer, REASON_BAD_REQUEST, err_text(err));
        pg_inputs_drop_sync(pg); /* the state is requested again at the peer's next status */
    } else if (last) {
        pg->sync = PG_SYNC_DONE;
        pg->clock_us = pg->opc.at_us - pg->now.us;
        struct event event = {
            .kind = EVENT_PG_SYNCED, .peer = pg->peer, .value = (int64_t)pg->opc.seq};
        world_trace(pg->world, &event);
    }
}

bool pg_inputs_private(struct pg *pg, const struct msg *msg)
{
    if (msg->kind == MSG_PRIVATE_INPUT) {
        apply_peer_input(pg, &msg->private_input);
    } else if (msg->kind == MSG_PRIVATE_INPUT_ACK) {
        pg->peer_acked = msg->private_input_ack.seq;
    } else if (msg->kind == MSG_PRIVATE_STATE_REQUEST) {
        pg->peer_asked = duplex_acts(&pg->duplex);
        pg_inputs_answer_peer(pg);
    } else if (msg->kind == MSG_PRIVATE_AGENT) {
        if (accept_transfer(pg)) {
            after_import(pg, opc_state_import_agent(&pg->opc, &msg->private_agent), false);
        }
    } else if (msg->kind == MSG_PRIVATE_DATA) {
        if (accept_transfer(pg)) {
            after_import(pg, opc_data_import(&pg->opc, &msg->private_data), false);
        }
    } else if (msg->kind == MSG_PRIVATE_LEG) {
        if (accept_transfer(pg)) {
            after_import(pg, opc_state_import_leg(&pg->opc, &msg->private_leg),
                         msg->private_leg.last);
        }
    } else {
        return false;
    }
    return true;
}
