/* device_talk: an agent's SIP phone that registers here during a preserved call.
 *
 * A Cisco phone registers only after such a call. To the same effect, the SIP phone is busy for
 * callers and out of service for CTI, until this node's edge reports the end of the call.
 *
 * Source: docs/development/protocol/sip-edge.md#agents. */
#ifndef NODE_ROLE_CALLMANAGER_DEVICE_TALK_H
#define NODE_ROLE_CALLMANAGER_DEVICE_TALK_H

#include "proto/msg.h"

struct callmanager;

/* The edge's report, which may precede the registration. Without a call, the phone is free. */
void device_talk_report(struct callmanager *cm, const struct msg_station_preserved *m);
/* The device has got a session or lost a leg: tell CTI if it is out of service now. */
void device_talk_review(struct callmanager *cm, struct device_id device);
/* The IN_SERVICE or OUT_OF_SERVICE that describes the device; false if there is none to send. */
bool device_talk_event(const struct callmanager *cm, struct device_id device,
                       struct msg_device_event *ret);

#endif
