/* zcontext: czmq's one ZeroMQ context of the process, and the sockets in it.
 *
 * The context runs only while it has a user. Its I/O thread stays in the network namespace in which
 * it started, and the command may visit the namespaces of several clusters, one after the other.
 *
 * A socket is libzmq's own handle, which czmq's zsock_set_… functions accept. It is not wrapped in
 * a zsock_t, because zsock_new aborts when no descriptor is left, and a flood of connections can
 * bring that about. */
#ifndef NODE_RUNTIME_ZMQ_ZCONTEXT_H
#define NODE_RUNTIME_ZMQ_ZCONTEXT_H

/* The first user starts the context. czmq installs no signal handler. A child of fork begins
 * without users, and must leave the sockets of its parent alone. */
void zcontext_acquire(void);
/* The last user ends the context, and waits for lingering messages. All sockets must be closed. */
void zcontext_release(void);

/* A socket of a type such as ZMQ_DEALER, which does not linger. NULL if no descriptor is left. */
void *zcontext_socket(int type);
/* Accepts NULL. */
void zcontext_close(void **socket);

#endif
