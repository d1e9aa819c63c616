/* silence: when a device gives up a CallManager that has fallen silent, under the timers of the
 * field. Without `tcp_retries`, as in the profile `lab`, it only counts missed keepalives.
 *
 *                       SCCP phone, gateway                  SIP phone
 *   the host is gone    a message, then tcp_retries          the same
 *   the process hangs   phone_misses keepalives unanswered   a message, then sip_timeout
 *
 * The message is the next keepalive, or an earlier attempt to dial. Each device sends its
 * keepalives at its own phase, so the devices of a site give up one after the other.
 *
 * Source: docs/development/protocol/station.md, "Noticing a silent CallManager". */
#ifndef NODE_STATION_SILENCE_H
#define NODE_STATION_SILENCE_H

#include "node/station/station.h"

/* Ask the world which hosts acknowledge. Call before each round of silence_has_lasted. */
void silence_look(struct station_env *env);
/* Let `step` pass. Returns true if the device gives up; the caller must then call station_lose. */
MUST_CHECK bool silence_has_lasted(struct station *s, struct station_env *env, struct instant now,
                                   struct duration step);
/* Whether a SIP phone sends its keepalive in this burst; bursts are `step` apart. */
bool silence_sip_is_due(const struct station *s, const struct station_env *env, uint64_t burst,
                        struct duration step);

#endif
