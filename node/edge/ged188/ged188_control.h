/* ged188_control: the requests with which a CTI client drives an agent and its calls. */
#ifndef NODE_EDGE_GED188_GED188_CONTROL_H
#define NODE_EDGE_GED188_GED188_CONTROL_H

#include "node/edge/ged188/ged188_server.h"

/* Carry out a request, which is answered now or by its result; or return why it fails.
 * FUNCTION_NOT_AVAILABLE: it is none of these, or the session lacks the service. */
enum ged188_status ged188_control_request(struct ged188_server *s, struct ged188_session *session,
                                          const struct ged188_message *request);
/* The CTI Manager's answer to a key. */
void ged188_control_result(struct ged188_server *s, uint64_t ticket, enum reason reason);
/* A phone began a call. If a client ordered that, confirm it and give the call its variables.
 * Returns whether one did. */
bool ged188_control_dialled(struct ged188_server *s, struct device_id phone,
                            struct ged188_call *call);
/* A phone's call was answered, or has ended. If it was dialled for a single-step conference, join
 * the held call, or else retrieve it. */
void ged188_control_consulted(struct ged188_server *s, struct device_id phone,
                              struct ged188_call *call, bool answered);
/* Fail the requests that waited too long. Returns whether some still wait. */
bool ged188_control_sweep(struct ged188_server *s);
/* Hang up a call at the phone of an agent of this pair, or log the agent out if it has none. */
enum reason ged188_control_dismiss(struct ged188_server *s, struct device_id phone);

#endif
