/* sip_preserved: finds out how long an agent's SIP phone stays in a call whose node it has lost.
 *
 * Only the phone knows: it registers elsewhere at once, and sends its BYE to the lost node. So each
 * node keeps a copy of the agents' dialogs, and the phone's next node asks within that dialog until
 * it gets 481. Meanwhile its CallManager gives the phone no call.
 *
 * Source: docs/development/protocol/sip-edge.md#agents. */
#ifndef NODE_EDGE_SIP_SIP_PRESERVED_H
#define NODE_EDGE_SIP_SIP_PRESERVED_H

#include "node/edge/sip/sip_call.h"

#define SIP_PRESERVED_DIALOGS 4    /* of one phone; a further one replaces the oldest copy */
#define SIP_PRESERVED_ASK_MS  1000 /* from an answer to the next question */

struct sip_preserved;

struct sip_preserved *sip_preserved_new(struct sip_edge *e);
void sip_preserved_free(struct sip_preserved *p);

/* ---- This node's calls. These do nothing for other devices than agents' phones. ---- */

/* The call's dialog is established; may be repeated. */
void sip_preserved_share(struct sip_preserved *p, const struct sip_call *c);
/* The call is over, unless its phone was lost before. */
void sip_preserved_end(struct sip_preserved *p, const struct sip_call *c);
/* This node has begun or ceased to serve the phone. */
void sip_preserved_moved(struct sip_preserved *p, struct device_id phone);
/* Hang up the calls that the phone has kept from an earlier node. Returns false if it has none. */
bool sip_preserved_hang_up(struct sip_preserved *p, struct device_id phone);

/* ---- Other nodes. `p` is NULL while the edge does not run. ---- */

void sip_preserved_link(struct sip_preserved *p, struct proc_id node, bool up);
void sip_preserved_take(struct sip_preserved *p, struct instant now,
                        const struct msg_sdl_dialog *m);

/* ---- The phone ---- */

/* Whether a transaction is one of this module. */
bool sip_preserved_owns(struct sip_owner owner);
void sip_preserved_response(struct sip_preserved *p, struct sip_owner owner,
                            const struct sip_message *m);
/* A BYE that belongs to no call of this node. */
void sip_preserved_bye(struct sip_preserved *p, const struct sip_message *m);

struct instant sip_preserved_deadline(const struct sip_preserved *p);
void sip_preserved_tick(struct sip_preserved *p);

#endif
