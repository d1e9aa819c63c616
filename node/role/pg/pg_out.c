#include "node/role/pg/pg_out.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/role/pg/opc_parts.h"
#include "proto/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int64_t wall_us(const struct pg *pg)
{
    return pg->now.us + pg->wall_offset_us;
}

void pg_out_reject(struct pg *pg, struct proc_id peer, enum reason reason, const char *why)
{
    struct event event = {.kind = EVENT_MESSAGE_REJECTED, .peer = peer, .reason = reason};
    snprintf(event.text, sizeof event.text, "%s", why);
    pg->rejected++;
    world_trace(pg->world, &event);
}

static void to_controller(struct pg *pg, struct msg *out)
{
    if (proc_id_some(pg->controller)) {
        world_send(pg->world, LINK_CONTROLLER, pg->controller, out);
    }
}

static const struct opc_agent *agent_of(const struct pg *pg, uint32_t place)
{
    ASSERT(place < pg->opc.agents_n);
    return &pg->opc.agents[place];
}

static uint32_t skill_of(const struct pg *pg, const struct opc_agent *a)
{
    return a->info.skill < pg->topology->skills_n ? pg->topology->skills[a->info.skill].number : 0;
}

static void update_agent(struct pg *pg, const struct opc_agent *a)
{
    struct msg out;
    out.kind = MSG_AGENT_UPDATE;
    out.correlation = a->info.id.v;
    out.agent_update = (struct msg_agent_update){.epoch = pg->duplex.epoch,
                                                 .agent = a->info.id,
                                                 .state = a->state,
                                                 .skill = a->info.skill,
                                                 .device = a->info.device,
                                                 .for_us = pg->opc.at_us - a->since_us};
    to_controller(pg, &out);
}

static void request_route(struct pg *pg, struct call_id call, uint64_t request, const char *dialled,
                          const char *ani)
{
    struct msg out;
    out.kind = MSG_ROUTE_REQUEST;
    out.correlation = call.v;
    out.route_request =
        (struct msg_route_request){.epoch = pg->duplex.epoch, .request = request, .call = call};
    snprintf(out.route_request.dialled, sizeof out.route_request.dialled, "%s", dialled);
    snprintf(out.route_request.ani, sizeof out.route_request.ani, "%s", ani);

    struct event event = {.kind = EVENT_ROUTE_REQUESTED, .call = call, .epoch = pg->duplex.epoch};
    snprintf(event.text, sizeof event.text, "%s", dialled);
    world_trace(pg->world, &event);

    to_controller(pg, &out);
}

static void send_cancel(struct pg *pg, const struct msg_route_cancel *cancel)
{
    ASSERT(cancel->epoch == pg->duplex.epoch);
    struct msg out;
    out.kind = MSG_ROUTE_CANCEL;
    out.correlation = cancel->call.v;
    out.route_cancel = *cancel;
    to_controller(pg, &out);
}

static void cancel_route(struct pg *pg, const struct opc_output *o)
{
    struct msg_route_cancel *cancel = &pg->cancels[pg->cancels_made++ % PG_CANCELS_MAX];
    *cancel = (struct msg_route_cancel){
        .epoch = pg->duplex.epoch, .request = o->request, .call = o->call, .reason = o->reason};
    send_cancel(pg, cancel);
}

static int by_arrival(const void *left, const void *right)
{
    const struct opc_call *a = *(const struct opc_call *const *)left;
    const struct opc_call *b = *(const struct opc_call *const *)right;
    if (a->begin_us != b->begin_us) {
        return compare(a->begin_us, b->begin_us);
    }
    return compare(a->request, b->request);
}

/* A router that has lost its queue serves the callers in the order of these requests. */
static void resend_requests(struct pg *pg)
{
    uint32_t n = 0;
    for (uint32_t i = 1; i <= pg->opc.calls_max; i++) {
        const struct opc_call *call = &pg->opc.calls[i];
        if (call_id_some(call->id) && call->waiting) {
            pg->sorted[n++] = call;
        }
    }
    qsort(pg->sorted, n, sizeof(const struct opc_call *), by_arrival);

    for (uint32_t i = 0; i < n; i++) {
        const struct opc_call *call = pg->sorted[i];
        request_route(pg, call->id, call->request, call->to, call->from);
    }
}

void pg_out_resend_all(struct pg *pg)
{
    /* A duplexed router keeps its queue when a side changes its path. A caller whose cancel was
     * lost with the old path would stay there, and block an agent when its turn comes. */
    for (uint32_t i = 0; pg->duplexed && i < min(pg->cancels_made, (uint64_t)PG_CANCELS_MAX); i++) {
        send_cancel(pg, &pg->cancels[i]);
    }

    for (uint32_t i = 0; i < pg->opc.agents_n; i++) {
        update_agent(pg, &pg->opc.agents[i]);
    }
    resend_requests(pg);
}

static void show_agent(struct pg *pg, uint32_t place)
{
    desktop_agent(&pg->desktop, place);
    if (pg->observer.context != NULL) {
        pg->observer.agent(pg->observer.context, agent_of(pg, place));
    }
}

static void agent_changed(struct pg *pg, const struct opc_output *o)
{
    const struct opc_agent *a = agent_of(pg, o->agent);
    struct event event = {.kind = EVENT_AGENT_STATE,
                          .device = a->info.device,
                          .epoch = a->epoch,
                          .value = a->info.id.v,
                          .value2 = a->state};
    snprintf(event.text, sizeof event.text, "%u", a->reason_code);
    world_trace(pg->world, &event);

    if (pg->duplex.state == DUPLEX_ACTIVE) {
        update_agent(pg, a);
    }
    show_agent(pg, o->agent);

    struct msg out;
    out.kind = MSG_RECORD_STATE;
    out.correlation = 0;
    out.record_state =
        (struct msg_record_state){.peripheral = pg->opc.pair,
                                  .agent = a->info.id,
                                  .wall_us = wall_us(pg),
                                  .event = a->state,
                                  .state = a->state,
                                  .reason_code = a->reason_code,
                                  .skill = skill_of(pg, a),
                                  .icr_call_key = o->icr_call_key,
                                  .peripheral_call_key = (uint32_t)(o->call.v & UINT32_MAX)};
    outbox_add(&pg->outbox, &out);
}

static void logged_out(struct pg *pg, const struct opc_output *o)
{
    const struct opc_agent *a = agent_of(pg, o->agent);
    struct event event = {.kind = EVENT_AGENT_LOGOUT,
                          .device = a->info.device,
                          .epoch = a->epoch,
                          .value = a->info.id.v,
                          .value2 = o->reason_code};
    world_trace(pg->world, &event);

    struct msg out;
    out.kind = MSG_RECORD_LOGOUT;
    out.correlation = 0;
    out.record_logout = (struct msg_record_logout){.peripheral = pg->opc.pair,
                                                   .agent = a->info.id,
                                                   .wall_us = wall_us(pg),
                                                   .login_ms = (uint32_t)(o->for_us / 1000),
                                                   .reason_code = o->reason_code,
                                                   .skill = skill_of(pg, a)};
    outbox_add(&pg->outbox, &out);
}

static void write_row(struct pg *pg, const struct msg_record_tcd *row)
{
    struct msg out;
    out.kind = MSG_RECORD_TCD;
    out.correlation = row->call.v;
    out.record_tcd = *row;

    if (PLANTED(ROW_LOST) && row->icr_call_key % 8 == 0) {
        return;
    }
    outbox_add(&pg->outbox, &out);
    if (PLANTED(ROW_TWICE) || PLANTED(AMEND)) {
        struct msg again = out;
        if (PLANTED(ROW_TWICE)) {
            again.record_tcd.leg += 64;
        }
        snprintf(again.record_tcd.wrapup, sizeof again.record_tcd.wrapup, "amended");
        outbox_add(&pg->outbox, &again);
    }

    struct event event = {.kind = EVENT_TCD_WRITTEN,
                          .call = row->call,
                          .device = row->device,
                          .reason = (enum reason)row->fail_cause,
                          .epoch = pg->duplex.epoch,
                          .value = record_key(row),
                          .value2 = row->disposition};
    if (row->partial) {
        snprintf(event.text, sizeof event.text, "partial");
    }
    world_trace(pg->world, &event);
}

/* The acting side writes every row. The standby writes only the rows of cut calls, and keeps the
 * others for a moment in case the acting side dies. */
static void handle_row(struct pg *pg, const struct opc_output *o)
{
    struct msg_record_tcd row = *o->tcd;
    row.wall_us = wall_us(pg);

    if (duplex_acts(&pg->duplex) || pg->cutting) {
        write_row(pg, &row);
        return;
    }

    struct msg_record_tcd oldest;
    if (pg->late.n == STANDBY_ROWS_ROWS && standby_rows_take(&pg->late, &oldest)) {
        write_row(pg, &oldest);
    }
    standby_rows_keep(&pg->late, pg->now, &row);
}

void pg_out_standby_rows(struct pg *pg)
{
    struct msg_record_tcd row;
    while (standby_rows_take(&pg->late, &row)) {
        write_row(pg, &row);
    }
}

static void ask_cti(struct pg *pg, const struct opc_output *o)
{
    struct pim_request request = {.call = o->call, .key = o->key};
    if (o->key == KEY_ROUTE && o->number[0] != '\0') {
        request.route = true;
        request.request = o->request;
    } else if (o->key == KEY_ROUTE) {
        pg->queued[opc_table_call(&pg->opc, o->call) - pg->opc.calls] = o->request;
    }

    /* A route to an agent is repeated when its reservation expires, and a ROUTE without a number
     * when the provider is resumed. */
    if (pim_ask(&pg->pim, &request, o->device, o->number) != ERR_OK) {
        pg->rejected++;
    }
}

void pg_out_requeue(struct pg *pg)
{
    for (uint32_t i = 1; i <= pg->opc.calls_max; i++) {
        const struct opc_call *call = &pg->opc.calls[i];
        if (call->waiting && pg->queued[i] == call->request) {
            ask_cti(pg, &(struct opc_output){.device = call->point,
                                             .call = call->id,
                                             .request = call->request,
                                             .key = KEY_ROUTE,
                                             .number = ""});
        }
    }
}

static void trace_state_after_call(struct pg *pg, const struct opc_output *o)
{
    const struct opc_agent *a = agent_of(pg, o->agent);
    world_trace(pg->world, &(struct event){.kind = EVENT_AGENT_AFTER,
                                           .device = a->info.device,
                                           .epoch = a->epoch,
                                           .value = a->info.id.v,
                                           .value2 = a->before});
}

static void trace_leg(struct pg *pg, enum event_kind kind, const struct opc_output *o)
{
    world_trace(pg->world, &(struct event){.kind = kind,
                                           .call = o->call,
                                           .device = o->device,
                                           .epoch = pg->duplex.epoch,
                                           .value = o->record});
}

static void reject_table_full(struct pg *pg, const struct opc_output *o)
{
    struct event event = {.kind = EVENT_MESSAGE_REJECTED, .call = o->call, .reason = REASON_FULL};
    snprintf(event.text, sizeof event.text, "a table of the OPC is full");
    pg->rejected++;
    world_trace(pg->world, &event);
}

void pg_out_sink(void *context, const struct opc_output *o)
{
    struct pg *pg = context;
    if (!duplex_acts(&pg->duplex) && o->kind != OPC_TCD) {
        return;
    }

    switch (o->kind) {
    case OPC_ROUTE_REQUEST:
        if (pg->duplex.state == DUPLEX_ACTIVE) {
            request_route(pg, o->call, o->request, o->number, o->ani);
        } /* a MONITORING side sends the request when it becomes active */
        return;
    case OPC_ROUTE_CANCEL:
        cancel_route(pg, o);
        return;
    case OPC_CTI:
        ask_cti(pg, o);
        return;
    case OPC_AGENT:
        agent_changed(pg, o);
        return;
    case OPC_AGENT_AFTER:
        trace_state_after_call(pg, o);
        return;
    case OPC_SERVICE:
        show_agent(pg, o->agent);
        return;
    case OPC_RESULT:
        pg->result = o->reason;
        desktop_result(&pg->desktop, o->agent, o->asked, o->reason);
        return;
    case OPC_LOGOUT:
        logged_out(pg, o);
        return;
    case OPC_CALL:
        desktop_call(&pg->desktop, o->agent, o->event);
        return;
    case OPC_TRACKED:
        trace_leg(pg, EVENT_LEG_TRACKED, o);
        return;
    case OPC_PASSED:
        trace_leg(pg, EVENT_LEG_PASSED, o);
        return;
    case OPC_TCD:
        handle_row(pg, o);
        return;
    case OPC_FULL:
        reject_table_full(pg, o);
        return;
    }
    UNREACHABLE("every output is listed");
}
