/* sip_probe: tells a backup node whether the owner of a phone still reaches it.
 *
 * A REGISTER without reg-id at a backup can mean that the phone has lost its owner, or that it
 * registers at all its servers. So the backup asks with station_fallback, and the owner sends the
 * phone an OPTIONS. If the phone responds, the owner answers BUSY; if not, it says nothing.
 *
 * Source: docs/development/protocol/sip-edge.md, "Two flows". */
#ifndef NODE_EDGE_SIP_SIP_PROBE_H
#define NODE_EDGE_SIP_SIP_PROBE_H

#include "node/edge/sip/sip_edge.h"

#define SIP_PROBE_MS 2000 /* the backup's wait, in which UDP sends the OPTIONS three times */

/* Whether an SDL message to the node `owner` is such a question. */
bool sip_probe_takes(const struct topology *t, struct proc_id owner, const struct msg *msg);
void sip_probe_take(struct sip_edge *e, struct instant now, struct proc_id backup,
                    const struct msg_station_fallback *m);

/* Whether a transaction is one of this module. */
bool sip_probe_owns(struct sip_owner owner);
/* A response of any status shows that the phone is reached. */
void sip_probe_response(struct sip_edge *e, struct sip_owner owner);

/* Send an OPTIONS outside a dialog. Returns false if there is no room. */
bool sip_probe_send(struct sip_edge *e, const struct wire_path *path, const char *uri,
                    uint64_t ref);

#endif
