/* sip_guard: limits the work that peers without a login can cause, and their guesses at secrets.
 *
 * A peer is an address with a port. It is a stranger until a phone logs in from it. Each message of
 * a stranger is charged to the peer and to its address; a known peer pays only for bad messages. So
 * a flood from one port starves nobody, and one from many ports starves no registered phone, even
 * where all share one address.
 *
 * Source: docs/development/protocol/sip-edge.md, "Limits". */
#ifndef NODE_EDGE_SIP_SIP_GUARD_H
#define NODE_EDGE_SIP_SIP_GUARD_H

#include "node/base/endpoint.h"
#include "node/base/id.h"
#include "node/base/time.h"

#include <stddef.h>

/* A message costs one unit, and one more for every SIP_GUARD_UNIT_BYTES. */
#define SIP_GUARD_UNIT_BYTES    1024
#define SIP_GUARD_PEER_PER_S    200
#define SIP_GUARD_PEER_BURST    1000
#define SIP_GUARD_ADDRESS_PER_S 2000
#define SIP_GUARD_ADDRESS_BURST 20000 /* 10,000 phones behind one address re-home at once */
/* Failed logins as one phone from one address: this many at once, then one in each pause. */
#define SIP_GUARD_LOGINS        5
#define SIP_GUARD_LOGIN_PAUSE_S 10
/* Refusals that are traced: those with the same address, user and cause, and all together. */
#define SIP_GUARD_ALIKE_BURST   3
#define SIP_GUARD_ALIKE_PAUSE_S 5
#define SIP_GUARD_TRACES_BURST  100
#define SIP_GUARD_TRACES_PER_S  2

#define SIP_GUARD_ACCOUNTS 4096 /* of each kind; those with the same hash share one */
#define SIP_GUARD_SETS     16384
#define SIP_GUARD_WAYS     4

/* An account holds the time at which all its charges will be paid off. */
struct sip_guard {
    uint64_t seed; /* secret, so that nobody can choose whose account to share */
    struct instant strangers[SIP_GUARD_ACCOUNTS], friends[SIP_GUARD_ACCOUNTS];
    struct instant addresses[SIP_GUARD_ACCOUNTS], logins[SIP_GUARD_ACCOUNTS];
    struct instant alike[SIP_GUARD_ACCOUNTS], traces;
    uint32_t known[SIP_GUARD_SETS][SIP_GUARD_WAYS]; /* hashes of known peers, the latest first */
};

/* Whether to read a message of this length. Charges a stranger for it. */
bool sip_guard_admit(struct sip_guard *g, struct instant now, struct endpoint peer, size_t length);
/* An admitted message was malformed, or its login failed. */
void sip_guard_blame(struct sip_guard *g, struct instant now, struct endpoint peer);
/* A phone has logged in from this peer, or it is a trunk. */
void sip_guard_trust(struct sip_guard *g, struct endpoint peer);

bool sip_guard_may_login(const struct sip_guard *g, struct instant now, uint32_t ip,
                         struct device_id phone);
void sip_guard_login_failed(struct sip_guard *g, struct instant now, uint32_t ip,
                            struct device_id phone);

/* Whether to trace a refusal, which is then charged. `what` is a hash of its user and cause. */
bool sip_guard_may_trace(struct sip_guard *g, struct instant now, uint32_t ip, uint32_t what);

#endif
