#include "node/process/pg_edge.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_devices.h"
#include "node/edge/ged188/ged188_precall.h"
#include "node/role/pg/opc_data.h"
#include "node/role/pg/opc_parts.h"

#include <string.h>

static struct ged188_server *server_at(void *process, struct instant now)
{
    struct pg_process *p = process;
    ged188_server_enter(&p->cti, now, p->wall_offset_us);
    return &p->cti;
}

/* -- From the role to the edge. -- */

static struct ged188_server *server(void *process)
{
    const struct pg_process *p = process;
    return server_at(process, p->pg.now);
}

static void on_begin(void *process)
{
    ged188_calls_clear(server(process));
}

static void on_device(void *process, const struct msg_device_event *event)
{
    ged188_devices_event(server(process), event);
}

static struct ged188_route route_of(struct opc *opc, const struct opc_agent *a)
{
    const struct opc_call *call = opc_table_call(opc, a->reserved);
    if (a->state != AGENT_STATE_RESERVED || call == NULL) {
        return (struct ged188_route){.call = {0}};
    }

    struct ged188_route route = {.call = call->id,
                                 .day = call->day,
                                 .key = call->key,
                                 .sequence = call->key_seq,
                                 .skill = call->skill};
    memcpy(route.from, call->from, sizeof route.from);
    memcpy(route.to, call->to, sizeof route.to);
    return route;
}

static void on_agent(void *process, const struct opc_agent *a)
{
    struct pg *pg = &((struct pg_process *)process)->pg;
    ged188_agents_wrap(server(process), a->info.nth, pg->opc.legs[a->wrapping].call);
    ged188_agents_set(server(process), a->info.nth, a->state, a->reason_code,
                      pg->opc.devices[a->info.device.v].in_service,
                      (struct instant){a->since_us - pg->clock_us});

    const struct ged188_route route = route_of(&pg->opc, a);
    ged188_precall_set(server(process), a->info.nth, &route);
}

static void on_active(void *process, bool active)
{
    /* The agents changed silently while this side was the standby. */
    const struct pg *pg = &((const struct pg_process *)process)->pg;
    for (uint32_t i = 0; active && i < pg->opc.agents_n; i++) {
        on_agent(process, &pg->opc.agents[i]);
    }

    ged188_server_side(server(process), active);
}

static void on_result(void *process, uint64_t ticket, enum reason reason)
{
    ged188_control_result(server(process), ticket, reason);
}

/* -- From the edge to the role. -- */

static enum reason request(void *process, struct agent_id agent, enum agent_request what,
                           uint32_t code)
{
    struct pg_process *p = process;
    return pg_client_request(&p->pg, p->cti.now, agent, what, code);
}

static enum reason press(void *process, const struct msg_desktop_control *key, uint64_t ticket)
{
    struct pg_process *p = process;
    return pg_client_press(&p->pg, p->cti.now, key, ticket);
}

static enum reason wrapup(void *process, const struct msg_desktop_wrapup *data)
{
    struct pg_process *p = process;
    return pg_client_wrapup(&p->pg, p->cti.now, data);
}

static enum reason set(void *process, struct call_id call, const struct call_variable *v)
{
    struct pg_process *p = process;
    return pg_client_variable(&p->pg, p->cti.now, call, v);
}

static const struct call_data *variables(void *process, struct call_id call)
{
    const struct pg_process *p = process;
    return opc_data_of(&p->pg.opc, call);
}

/* -- From the driver. -- */

void pg_edge_init(struct pg_process *p)
{
    ged188_server_init(&p->cti, p->pg.topology, p->pg.self, p->pg.world,
                       (struct ged188_pg){p, request, press, wrapup, set, variables});
    if (p->cti.port != 0) {
        p->pg.observer =
            (struct pg_observer){p, on_begin, on_device, on_agent, on_active, on_result};
    }
}

void pg_edge_start(struct pg_process *p, struct instant now)
{
    if (p->cti.port != 0) {
        ged188_server_start(server_at(p, now));
    }
}

void pg_edge_follow(struct pg_process *p, struct instant now)
{
    if (p->cti.port != 0) {
        ged188_server_controller(server_at(p, now), proc_id_some(p->pg.controller));
    }
}

enum reason pg_edge_dismiss(struct pg_process *p, struct instant now, struct agent_id agent)
{
    struct agent_info info;
    if (!topology_driven(p->pg.topology, agent) ||
        !topology_agent_by_id(p->pg.topology, agent, &info) || info.pair != p->cti.pair) {
        return REASON_BAD_REQUEST;
    }
    return ged188_control_dismiss(server_at(p, now), info.device);
}

struct instant pg_edge_deadline(const struct pg_process *p)
{
    return p->cti.port != 0 ? ged188_server_deadline(&p->cti) : INSTANT_NEVER;
}

void pg_edge_tick(struct pg_process *p, struct instant now)
{
    if (p->cti.port != 0) {
        ged188_server_tick(server_at(p, now));
    }
}

static void on_opened(void *process, struct instant now, const struct wire_path *path)
{
    ged188_server_opened(server_at(process, now), path);
}

static void on_bytes(void *process, struct instant now, const struct wire_path *path,
                     const void *bytes, size_t length)
{
    ged188_server_bytes(server_at(process, now), path, bytes, length);
}

static void on_closed(void *process, struct instant now, const struct wire_path *path)
{
    ged188_server_closed(server_at(process, now), path);
}

struct wire_entries pg_edge_entries(void)
{
    return (struct wire_entries){on_opened, on_bytes, on_closed};
}
