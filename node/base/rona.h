/* rona: "redirection on no answer", Cisco's name for what follows when an agent's phone does not
 * take a routed call. Source: docs/development/protocol/desktop.md. */
#ifndef NODE_BASE_RONA_H
#define NODE_BASE_RONA_H

#include "node/base/topology.h"

#define RONA_CODE      32767u /* the reason code of the agent's NOT_READY */
#define RONA_BUSY_CODE 50005u /* likewise, if the phone was busy on another line */

/* How long our automatic desktops then leave the agent NOT_READY. A simulated agent is always at
 * the desk; the person at a SIP phone may have left it. */
static inline struct duration rona_pause(const struct topology *t, struct device_id phone)
{
    return duration_ms(topology_sip_user(t, phone)[0] != '\0' ? 30000 : 5000);
}

/* How long they wait after a NOT_READY with this code; zero if it is not about a routed call.
 * Without a pause, a waiting caller would be offered to a busy phone several times a second. */
static inline struct duration rona_pause_after(const struct topology *t, struct device_id phone,
                                               uint32_t code)
{
    if (code == RONA_CODE) {
        return rona_pause(t, phone);
    }
    return duration_ms(code == RONA_BUSY_CODE ? 2000 : 0);
}

#endif
