/* ged188_events: writes Cisco's messages about a call, and sends those that are events. */
#ifndef NODE_EDGE_GED188_GED188_EVENTS_H
#define NODE_EDGE_GED188_GED188_EVENTS_H

#include "node/edge/ged188/ged188_server.h"

/* What happened to a device's connection to a call. */
struct ged188_change {
    struct device_id device;
    enum reason reason;
    struct device_id target; /* of a diversion, if it is known */
};

/* `audience` has bits of enum ged188_audience. */
void ged188_events_tell(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                        struct ged188_change change, unsigned audience);
/* A transfer or a conference that the event's device reports. `consultation` may be NULL. */
void ged188_events_joined(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                          const struct ged188_call *consultation, const struct msg_device_event *e);
/* The variables or the RouterCallKey of a call changed. */
void ged188_events_update(struct ged188_server *s, const struct ged188_call *call,
                          struct device_id device);

/* Begin a message about a device's connection to a call. */
void ged188_events_begin(const struct ged188_server *s, enum ged188_type type,
                         const struct ged188_call *call, struct device_id device,
                         struct ged188_message *ret);
/* Add the numbers, the route and the variables of a call, as far as the layout has such fields. */
void ged188_events_add_context(const struct ged188_server *s, const struct ged188_call *call,
                               struct ged188_message *m);
enum ged188_device_type ged188_events_device_type(const struct ged188_server *s,
                                                  struct device_id device);

#endif
