/* zpart: sends and receives the parts of ZeroMQ messages, retrying after signals.
 *
 * A call that a signal interrupts has done nothing (EINTR). A caller that gives up then leaves half
 * a message in the socket, and the next message is taken for the rest of it: it goes to the wrong
 * peer, or a REP socket stops answering. */
#ifndef NODE_RUNTIME_ZMQ_ZPART_H
#define NODE_RUNTIME_ZMQ_ZPART_H

#include <stddef.h>
#include <zmq.h>

/* Like the ZeroMQ calls of the same names, but these never fail with EINTR. */
int zpart_send(void *socket, const void *bytes, size_t len, int flags);
int zpart_recv(void *socket, void *bytes, size_t cap, int flags);
int zpart_send_msg(void *socket, zmq_msg_t *message, int flags);
int zpart_recv_msg(void *socket, zmq_msg_t *message, int flags);

#endif
