/* ged188_tell: sends the CTI Server's messages, and decides which sessions hear an event. */
#ifndef NODE_EDGE_GED188_GED188_TELL_H
#define NODE_EDGE_GED188_GED188_TELL_H

#include "node/edge/ged188/ged188_server.h"

/* A call begins and ends once for a bridge, but for a device when that device joins and leaves. */
enum ged188_audience {
    GED188_BRIDGES = 1, /* ALL_EVENTS sessions, and monitors of the call */
    GED188_DEVICE = 2,  /* the desktop and the monitors of the device */
    GED188_PARTIES = 4, /* those of every device in the call */
    GED188_EVERYONE = GED188_BRIDGES | GED188_PARTIES,
};

void ged188_tell_one(struct ged188_server *s, struct ged188_session *to,
                     const struct ged188_message *m);
/* Send an event to one session, if its masks ask for it. */
void ged188_tell_if_asked(struct ged188_server *s, struct ged188_session *to,
                          const struct ged188_message *m);
/* Send an event about a device, and a call or NULL. A standby side sends none. */
void ged188_tell_all(struct ged188_server *s, struct ged188_message *m, unsigned audience,
                     struct device_id device, const struct ged188_call *call);

/* The confirmation of a request, if it has only an InvokeID. */
void ged188_tell_done(struct ged188_server *s, struct ged188_session *to,
                      const struct ged188_message *request);
void ged188_tell_failure(struct ged188_server *s, struct ged188_session *to, uint32_t invoke_id,
                         enum ged188_status status);
/* Begin a SYSTEM_EVENT. */
void ged188_tell_system(const struct ged188_server *s, enum ged188_system_event id,
                        struct ged188_message *ret);

/* Trace an event about a session. */
void ged188_tell_trace(const struct ged188_server *s, const struct ged188_session *session,
                       struct event event, const char *text);
/* Have the timeouts looked at soon. */
void ged188_tell_wake(struct ged188_server *s);

#endif
