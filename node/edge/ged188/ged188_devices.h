/* ged188_devices: turns the events of monitored devices into changes of calls, in Cisco's order.
 *
 * A CallManager reports each leg by itself, and rings a phone before it ends the leg at the route
 * point. The reports of two nodes may come in any order. */
#ifndef NODE_EDGE_GED188_GED188_DEVICES_H
#define NODE_EDGE_GED188_GED188_DEVICES_H

#include "node/edge/ged188/ged188_server.h"

/* Take an event of a monitored device, and tell the clients. */
void ged188_devices_event(struct ged188_server *s, const struct msg_device_event *e);

#endif
