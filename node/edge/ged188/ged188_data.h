/* ged188_data: call variables between the floating fields of messages and the OPC, which keeps
 * them: CallVariable1 to 10, CallWrapupData, and named variables and arrays. */
#ifndef NODE_EDGE_GED188_GED188_DATA_H
#define NODE_EDGE_GED188_GED188_DATA_H

#include "node/edge/ged188/ged188_server.h"

/* Take the variables of a request, or return why they are refused. */
enum ged188_status ged188_data_read(const struct ged188_message *request, struct call_data *ret);
/* Add those variables of a call that `data` lacks. A failure leaves it unchanged. */
enum ged188_status ged188_data_inherit(const struct ged188_server *s, struct call_id call,
                                       struct call_data *data);
/* Set variables in a call: all, or none. */
enum ged188_status ged188_data_store(struct ged188_server *s, struct call_id call,
                                     const struct call_data *changes);
/* Add the variables of a call, if the message's layout has such fields. */
void ged188_data_add(const struct ged188_server *s, struct call_id call, struct ged188_message *m);
/* The sum of the hashes of a message's variables. Events have it in place of the values. */
uint32_t ged188_data_digest(const struct ged188_message *m);

#endif
