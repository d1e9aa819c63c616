/* ged188_update: Cisco's Call Data Update service, by which a client sets a call's variables. */
#ifndef NODE_EDGE_GED188_GED188_UPDATE_H
#define NODE_EDGE_GED188_GED188_UPDATE_H

#include "node/edge/ged188/ged188_server.h"

/* Carry out and confirm a SET_CALL_DATA_REQ, or return why it fails. */
enum ged188_status ged188_update_request(struct ged188_server *s, struct ged188_session *session,
                                         const struct ged188_message *request);

#endif
