#include "node/role/pg/opc_parts.h"
#include "node/role/pg/tcd.h"

/* Whether this pair monitors the number: it is an agent's phone or a route point. */
static bool is_monitored(const struct opc *o, const char *number)
{
    struct device_id device = topology_number(o->topology, number);
    return device_id_some(device) &&
           (o->devices[device.v].agent != 0 || o->devices[device.v].point);
}

uint32_t opc_kind_of(const struct opc *o, const struct opc_leg *leg)
{
    if (leg->parent != 0) {
        return leg->inbound ? TCD_TYPE_CONSULT_OFFERED : TCD_TYPE_CONSULT;
    }
    if (is_monitored(o, leg->inbound ? leg->from : leg->to)) {
        return TCD_TYPE_INSIDE;
    }
    return leg->inbound ? TCD_TYPE_OTHER_IN : TCD_TYPE_OUT;
}

void opc_kind_consult(struct opc *o, struct opc_leg *leg)
{
    struct opc_leg *first = opc_table_youngest(o, leg->device, leg);
    ASSERT(first != NULL);

    struct opc_call *call = opc_table_call(o, leg->call);
    call->parent = first->icr_call_key;
    first->child = call->icr_call_key;

    /* The node of the consulted party may have reported its leg first. */
    for (uint32_t place = call->legs; place != 0; place = o->legs[place].next) {
        struct opc_leg *one = &o->legs[place];
        one->parent = call->parent;
        if (one->call_type == TCD_TYPE_INSIDE) {
            one->call_type = opc_kind_of(o, one);
        }
    }
}

void opc_kind_transferred(struct opc_leg *leg, struct opc_call *to)
{
    leg->call_type = TCD_TYPE_TRANSFER_IN;
    if (leg->key == 0 && to->key != 0 && to->segment == 0 && leg->segment == 0) {
        leg->day = to->day;
        leg->key = to->key;
        leg->key_seq = ++to->key_seq;
        if (leg->skill == 0) {
            leg->skill = to->skill;
        }
    }
}

void opc_kind_handed_on(struct opc *o, const struct opc_leg *leg, struct device_id party)
{
    struct opc_call *call = opc_table_call(o, leg->call);
    call->moved = true;

    /* The target's node may have reported its leg first, which then looked like a direct call. */
    for (uint32_t place = call->legs; place != 0; place = o->legs[place].next) {
        struct opc_leg *one = &o->legs[place];
        const bool target = one != leg && !device_id_eq(one->device, party) && one->inbound &&
                            one->state != LEG_ENDED && one->begin_us >= leg->begin_us;
        if (target && one->call_type == opc_kind_of(o, one)) {
            opc_kind_transferred(one, call);
        }
    }
}
