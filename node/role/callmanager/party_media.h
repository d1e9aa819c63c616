/* party_media: where the parties of a call take media, if one of them is a SIP device.
 *
 * Two devices of fleets find each other in the topology. A SIP device names its address when it
 * dials or presses a key; the owner of the call keeps that, and tells the other parties.
 *
 * Source: docs/reference/protocol/calls.md, "Media addresses". */
#ifndef NODE_ROLE_CALLMANAGER_PARTY_MEDIA_H
#define NODE_ROLE_CALLMANAGER_PARTY_MEDIA_H

#include "node/role/callmanager/call.h"

/* On the owner: keep the address that the party has named. Ignores an empty address, and one from a
 * device of a fleet. */
void party_media_take(struct callmanager *cm, struct party *p, struct endpoint at);
/* On the owner: set `peer_at` and `peer2_at` for the party's present state and peers. */
void party_media_find(struct callmanager *cm, struct party *p);
/* Like call_key, for a key that may come with the party's new address. KEY_NONE changes only the
 * address. */
enum reason party_media_key(struct callmanager *cm, struct call *call, struct party *p,
                            enum key key, const char *number, struct endpoint at);

#endif
