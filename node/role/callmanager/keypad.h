/* keypad: handles a device's dialling and key presses, here or at the owner of the call. */
#ifndef NODE_ROLE_CALLMANAGER_KEYPAD_H
#define NODE_ROLE_CALLMANAGER_KEYPAD_H

#include "node/base/topology.h"
#include "proto/msg.h"

struct callmanager;

void keypad_dial(struct callmanager *cm, struct proc_id peer, const struct msg_station_dial *m);
void keypad_key(struct callmanager *cm, struct proc_id peer, const struct msg_station_key *m);
/* Send the result of a key press to the device. */
void keypad_result(struct callmanager *cm, struct device_id device, struct call_id call,
                   enum key key, enum reason reason);

#endif
