/* raft_tcp: libraft's transport: TCP connections between the nodes of this cluster only
 * (node/runtime/raft/raft_greeting.h), from this node's address, without Nagle's delays. A closed
 * connection is reported. The kernel closes a connection on which nothing is acknowledged for
 * RAFT_TCP_UNANSWERED_MS. Otherwise TCP's backoff during a network cut would delay the next
 * retransmission, and after the cut the node would lag for as long again.
 *
 * A connection is closed if it has not authenticated within a second. When more than
 * RAFT_TCP_UNAUTHENTICATED_MAX connections are unauthenticated, the oldest is closed. */
#ifndef NODE_RUNTIME_RAFT_RAFT_TCP_H
#define NODE_RUNTIME_RAFT_RAFT_TCP_H

#include "node/runtime/raft/raft_greeting.h"

#define RAFT_TCP_UNAUTHENTICATED_MAX 256
#define RAFT_TCP_GREETING_MS         1000
#define RAFT_TCP_UNANSWERED_MS       2000

struct uv_loop_s;
struct raft_uv_transport;

struct raft_tcp_config {
    struct uv_loop_s *loop;
    const struct raft_greeting_peers *book; /* borrowed */
    void *context;
    /* An incoming connection from `peer` has closed. */
    void (*peer_lost)(void *context, struct proc_id peer);
    /* A connection was refused. */
    void (*refused)(void *context, enum err why);
    /* A peer has proved its key, and its folder is of another cluster; with `cluster` 0, of this
     * one. It may be NULL. */
    void (*greeted)(void *context, struct proc_id peer, uint64_t cluster);
    /* This node cannot listen on its address. libraft gets the error too, and does not start. */
    void (*failed)(void *context, enum err why, const char *what);
};

/* Fill in the transport, for raft_uv_init. */
void raft_tcp_init(struct raft_uv_transport *transport, const struct raft_tcp_config *config);
/* Call it only after libraft has closed the transport, or if libraft never used it. */
void raft_tcp_deinit(struct raft_uv_transport *transport);

#endif
