#include "node/role/pg/opc_data.h"

#include "node/role/pg/opc_parts.h"

#include <string.h>

static uint32_t place_of(const struct opc *o, struct call_id call)
{
    uint32_t i = 0;
    while (i < o->data_n && !call_id_eq(o->data_keys[i].call, call)) {
        i++;
    }
    return i;
}

const struct call_data *opc_data_of(const struct opc *o, struct call_id call)
{
    const uint32_t i = place_of(o, call);
    return i < o->data_n ? &o->data[i] : NULL;
}

static void drop(struct opc *o, uint32_t i)
{
    if (i != --o->data_n) {
        o->data_keys[i] = o->data_keys[o->data_n];
        o->data[i] = o->data[o->data_n];
    }
}

/* Drop the variables of the calls that have long been gone. If the table is still full, those of
 * the call that has been gone for longest go too. */
static void make_room(struct opc *o)
{
    for (uint32_t i = o->data_n; i > 0; i--) {
        struct opc_data_key *key = &o->data_keys[i - 1];
        if (opc_table_call(o, key->call) != NULL) {
            key->gone_us = 0;
        } else if (key->gone_us == 0) {
            key->gone_us = o->at_us;
        } else if (o->at_us - key->gone_us > OPC_DATA_KEEP_US) {
            drop(o, i - 1);
        }
    }

    uint32_t oldest = OPC_DATA_MAX;
    int64_t oldest_us = INT64_MAX;
    for (uint32_t i = 0; o->data_n == OPC_DATA_MAX && i < o->data_n; i++) {
        if (o->data_keys[i].gone_us != 0 && o->data_keys[i].gone_us < oldest_us) {
            oldest = i;
            oldest_us = o->data_keys[i].gone_us;
        }
    }
    if (oldest != OPC_DATA_MAX) {
        drop(o, oldest);
    }
}

static struct call_data *find_or_add(struct opc *o, struct call_id call)
{
    const uint32_t i = place_of(o, call);
    if (i < o->data_n) {
        return &o->data[i];
    }

    make_room(o);
    if (o->data_n == OPC_DATA_MAX) {
        return NULL;
    }

    o->data_keys[o->data_n] = (struct opc_data_key){.call = call};
    o->data[o->data_n].text[0] = '\0';
    return &o->data[o->data_n++];
}

void opc_data_set(struct opc *o, const struct msg_private_input *in)
{
    if (!call_id_some(in->event.call)) {
        return;
    }

    struct call_variable v;
    memcpy(v.name, in->text, sizeof v.name);
    memcpy(v.value, in->value, sizeof v.value);

    struct call_data *data = find_or_add(o, in->event.call);
    if (data == NULL || !call_data_set(data, &v)) {
        opc_put(o, &(struct opc_output){.kind = OPC_FULL, .call = in->event.call});
    }
}

void opc_data_found(struct opc *o, struct call_id call)
{
    const uint32_t i = place_of(o, call);
    if (i < o->data_n) {
        o->data_keys[i].gone_us = 0;
    }
}

void opc_data_export(const struct opc *o, uint32_t nth, struct msg_private_data *ret)
{
    ASSERT(nth < o->data_n);
    *ret = (struct msg_private_data){.call = o->data_keys[nth].call,
                                     .gone_us = o->data_keys[nth].gone_us};
    memcpy(ret->text, o->data[nth].text, sizeof ret->text);
}

enum err opc_data_import(struct opc *o, const struct msg_private_data *m)
{
    if (o->data_n == OPC_DATA_MAX) {
        return ERR_FULL;
    }

    struct call_data *data = &o->data[o->data_n];
    memcpy(data->text, m->text, sizeof data->text);
    if (!call_id_some(m->call) || m->gone_us < 0 || opc_data_of(o, m->call) != NULL ||
        !call_data_is_valid(data)) {
        return ERR_INVALID;
    }

    o->data_keys[o->data_n++] = (struct opc_data_key){m->call, m->gone_us};
    return ERR_OK;
}
