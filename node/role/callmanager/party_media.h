/* party_media: where the parties of a call take media, if one of them is a SIP device.
 *
 * Two devices of fleets find each other in the topology. A SIP device names its address and its
 * codecs when it dials or presses a key; the owner of the call keeps them, and tells the others.
 *
 * Source: docs/development/protocol/calls.md, "Media addresses". */
#ifndef NODE_ROLE_CALLMANAGER_PARTY_MEDIA_H
#define NODE_ROLE_CALLMANAGER_PARTY_MEDIA_H

#include "node/role/callmanager/call.h"

bool party_media_is_sip(const struct callmanager *cm, struct device_id device);
/* On the owner: keep what the party has said, unless it is a device of a fleet. */
void party_media_take(struct callmanager *cm, struct party *p, struct party_audio said);
/* On the owner: set `peer_at`, `peer2_at` and `peer_codecs` for its present state and peers. */
void party_media_find(struct callmanager *cm, struct party *p);
/* On the owner: write the codecs of its peers into the empty fields of a message. `ret_second` may
 * be NULL. */
void party_media_codecs(struct callmanager *cm, const struct party *p, char *ret_first,
                        char *ret_second);
/* Like call_key, for a key that may come with the party's new media. KEY_NONE changes only those.
 * With KEY_TRANSFER, they are the media of the consultation. */
enum reason party_media_key(struct callmanager *cm, struct call *call, struct party *p,
                            enum key key, const char *number, struct party_audio said);

#endif
