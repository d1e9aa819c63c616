/* raft_greeting: the handshake between two nodes before libraft may read from their connection.
 *
 * libraft trusts whatever arrives on its TCP port: a header with a wrong count ends the process, a
 * high term deposes the leader. Addresses prove nothing on one machine, and checking each message
 * would still let a stranger raise the term. So only a node that holds a key of this cluster gets
 * that far, and it is then fully trusted:
 *
 *     dialler ── HELLO   magic, its node id, nonce          ──► listener
 *     dialler ◄─ ANSWER  magic, nonce, proof of the listener ── listener
 *     dialler ── PROOF   proof of the dialler               ──► listener
 *
 * A proof is an HMAC over the prover's role, both node ids and both nonces, under a key that only
 * the two can compute: the Diffie-Hellman secret of their CURVE keys. No I/O happens here.
 *
 * The second half of a nonce is a tag and the id of the sender's cluster, which the proofs thus
 * cover. A node that is older than OLDEST_PEER sends random bytes there, and is refused. */
#ifndef NODE_RUNTIME_RAFT_RAFT_GREETING_H
#define NODE_RUNTIME_RAFT_RAFT_GREETING_H

#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/topology.h"

#include <stddef.h>
#include <stdint.h>

#define RAFT_GREETING_KEY_LEN    32
#define RAFT_GREETING_NONCE_LEN  32
#define RAFT_GREETING_HELLO_LEN  (8 + 8 + RAFT_GREETING_NONCE_LEN)
#define RAFT_GREETING_ANSWER_LEN (8 + RAFT_GREETING_NONCE_LEN + RAFT_GREETING_PROOF_LEN)
#define RAFT_GREETING_PROOF_LEN  32
#define RAFT_GREETING_LEN_MAX    RAFT_GREETING_ANSWER_LEN
#define RAFT_ADDRESS_LEN         48

struct raft_greeting_peer {
    struct proc_id id;
    char address[RAFT_ADDRESS_LEN]; /* "ip:port" */
    uint8_t key[RAFT_GREETING_KEY_LEN];
};

/* The nodes that may connect to this one, with their addresses and shared keys. */
struct raft_greeting_peers {
    struct proc_id self;
    uint64_t cluster; /* the id in this node's folder (node/runtime/identity.h); 0: unknown */
    uint32_t n;
    struct raft_greeting_peer peers[NODES_MAX];
};

/* Add a node. `secret` is this node's CURVE key, `public_key` the peer's.
 *
 * Errors  ERR_FULL     more than NODES_MAX
 *         ERR_INVALID  an invalid key, or an address that is too long */
MUST_CHECK enum err raft_greeting_add_peer(struct raft_greeting_peers *book, struct proc_id id,
                                           const char *address,
                                           const uint8_t secret[RAFT_GREETING_KEY_LEN],
                                           const uint8_t public_key[RAFT_GREETING_KEY_LEN]);
/* NULL if the node is not in `book`. */
const struct raft_greeting_peer *raft_greeting_peer(const struct raft_greeting_peers *book,
                                                    uint64_t id);

/* The state of one handshake, at either end. */
struct raft_greeting {
    struct proc_id self;
    const struct raft_greeting_peer *peer;       /* as claimed; proven only after the last step */
    uint64_t cluster;                            /* this node's */
    uint8_t nonces[2 * RAFT_GREETING_NONCE_LEN]; /* the dialler's, then the listener's */
};

/* Dialler: begin. */
void raft_greeting_hello(struct raft_greeting *g, const struct raft_greeting_peers *book,
                         const struct raft_greeting_peer *peer,
                         uint8_t ret_hello[RAFT_GREETING_HELLO_LEN]);

/* Listener: a HELLO came.
 *
 * Errors  ERR_INVALID     the bytes are not a HELLO
 *         ERR_VERSION     a HELLO of another version
 *         ERR_PERMISSION  the sender is not in the book; *g is not set */
MUST_CHECK enum err raft_greeting_answer(struct raft_greeting *g,
                                         const struct raft_greeting_peers *book,
                                         const uint8_t hello[RAFT_GREETING_HELLO_LEN],
                                         uint8_t ret_answer[RAFT_GREETING_ANSWER_LEN]);

/* Dialler: the ANSWER came; with the PROOF sent, the connection is good.
 *
 * Errors  ERR_INVALID, ERR_PERMISSION  the listener is not the peer
 *         ERR_VERSION                  it is of a release that cannot run with this one */
MUST_CHECK enum err raft_greeting_prove(struct raft_greeting *g,
                                        const uint8_t answer[RAFT_GREETING_ANSWER_LEN],
                                        uint8_t ret_proof[RAFT_GREETING_PROOF_LEN]);

/* Listener: the PROOF came.
 *
 * Errors  ERR_PERMISSION  the dialler is not the peer
 *         ERR_VERSION     it is older than OLDEST_PEER */
MUST_CHECK enum err raft_greeting_admit(const struct raft_greeting *g,
                                        const uint8_t proof[RAFT_GREETING_PROOF_LEN]);

/* After the last step: the id of the peer's cluster, if both know theirs and the two differ.
 * libraft must then not get the connection. Otherwise 0. */
uint64_t raft_greeting_other_cluster(const struct raft_greeting *g);

#endif
