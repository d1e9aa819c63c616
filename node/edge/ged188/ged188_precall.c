#include "node/edge/ged188/ged188_precall.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_events.h"
#include "node/edge/ged188/ged188_tell.h"

#include <string.h>

static void tell(struct ged188_server *s, enum ged188_type type, const struct ged188_agent *a)
{
    /* The table lacks a call that waits at another pair. */
    struct ged188_call call = {.id = a->announced.call, .route = a->announced};
    memcpy(call.from, a->announced.from, sizeof call.from);
    memcpy(call.to, a->announced.to, sizeof call.to);

    const struct topology_agent *row = ged188_agents_row(s, a);
    struct ged188_message m;
    ged188_init(&m, type);
    m.agent_skill_target_id = row->id.v;
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT,
                    topology_device_number(s->topology, row->phone));
    ged188_events_add_context(s, &call, &m);

    ged188_tell_all(s, &m, GED188_BRIDGES | GED188_DEVICE, row->phone, NULL);
}

void ged188_precall_set(struct ged188_server *s, uint32_t nth, const struct ged188_route *route)
{
    ASSERT(nth < s->topology->agents_n);
    struct ged188_agent *a = &s->agents[nth];
    if (call_id_eq(a->announced.call, route->call)) {
        return;
    }

    if (call_id_some(a->announced.call) && !a->arrived) {
        tell(s, GED188_AGENT_PRE_CALL_ABORT_EVENT, a);
    }

    struct ged188_call *call = ged188_calls_of(s, route->call);
    a->announced = *route;
    a->arrived = ged188_calls_party(call, ged188_agents_row(s, a)->phone) != NULL;

    /* The announcement has no call ID, so a client finds the call by its RouterCallKey. */
    if (call != NULL) {
        call->route = *route;
        ged188_events_update(s, call, ged188_calls_device(call));
    }
    if (call_id_some(route->call)) {
        tell(s, GED188_AGENT_PRE_CALL_EVENT, a);
    }
}

struct device_id ged188_precall_phone(const struct ged188_server *s, struct call_id call)
{
    for (uint32_t i = 0; i < s->topology->agents_n; i++) {
        if (call_id_eq(s->agents[i].announced.call, call) && !s->agents[i].arrived) {
            return s->topology->agents[i].phone;
        }
    }
    return (struct device_id){0};
}
