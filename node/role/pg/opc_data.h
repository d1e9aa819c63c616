/* opc_data: the variables that CTI clients attach to calls.
 *
 * They are kept apart from the calls, because they outlive them: a switch of sides cuts every call,
 * and the new side finds it again under the same id. So does a blind transfer between agents. */
#ifndef NODE_ROLE_PG_OPC_DATA_H
#define NODE_ROLE_PG_OPC_DATA_H

#include "node/role/pg/opc.h"

/* The variables of a call, valid until the next input; NULL if it has none. */
const struct call_data *opc_data_of(const struct opc *o, struct call_id call);

/* Apply a VARIABLE input. One that finds no room changes nothing, and yields OPC_FULL. */
void opc_data_set(struct opc *o, const struct msg_private_input *in);
/* The call is in the OPC, perhaps again, so its variables no longer expire. */
void opc_data_found(struct opc *o, struct call_id call);

void opc_data_export(const struct opc *o, uint32_t nth, struct msg_private_data *ret);
/* Errors  ERR_INVALID, ERR_FULL: as for opc_state_import_leg */
MUST_CHECK enum err opc_data_import(struct opc *o, const struct msg_private_data *m);

#endif
