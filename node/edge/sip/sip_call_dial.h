/* sip_call_dial: turns a device's INVITE into a call or a consultation, by the other calls that its
 * phone has.
 *
 * Source: docs/development/protocol/sip-edge.md, "A second call". */
#ifndef NODE_EDGE_SIP_SIP_CALL_DIAL_H
#define NODE_EDGE_SIP_SIP_CALL_DIAL_H

#include "node/edge/sip/sip_call.h"

#define SIP_CALL_DIAL_WAIT_MS 2000 /* for the phone's other call to end, or to be on hold */

/* Begin with the INVITE of the new call `c`. Its number is set. */
void sip_call_dial_begin(struct sip_calls *all, struct sip_call *c, const struct sip_input *in);
/* Dial, consult, wait or refuse. */
void sip_call_dial_advance(struct sip_calls *all, struct sip_call *c);
/* Returns true if `m` refuses the dial for a leg that the phone has just hung up, of which the
 * owner of that call has not heard yet. The call then dials again. */
bool sip_call_dial_retries(struct sip_calls *all, struct sip_call *c,
                           const struct msg_station_call *m);
/* The CallManager has begun or refused a consultation of the phone. Returns the call that waited
 * for that; NULL if it has ended. */
struct sip_call *sip_call_dial_consulted(struct sip_calls *all, struct device_id phone);
/* Another call of the same phone whose leg has not ended. NULL if none, and for a trunk. */
struct sip_call *sip_call_dial_other(struct sip_calls *all, const struct sip_call *c,
                                     const struct sip_call *after);

#endif
