#include "node/runtime/zmq/zpart.h"

#include <errno.h>

int zpart_send(void *socket, const void *bytes, size_t len, int flags)
{
    int n = -1;
    do {
        n = zmq_send(socket, bytes, len, flags);
    } while (n < 0 && zmq_errno() == EINTR);
    return n;
}

int zpart_recv(void *socket, void *bytes, size_t cap, int flags)
{
    int n = -1;
    do {
        n = zmq_recv(socket, bytes, cap, flags);
    } while (n < 0 && zmq_errno() == EINTR);
    return n;
}

int zpart_send_msg(void *socket, zmq_msg_t *message, int flags)
{
    int n = -1;
    do {
        n = zmq_msg_send(message, socket, flags);
    } while (n < 0 && zmq_errno() == EINTR);
    return n;
}

int zpart_recv_msg(void *socket, zmq_msg_t *message, int flags)
{
    int n = -1;
    do {
        n = zmq_msg_recv(message, socket, flags);
    } while (n < 0 && zmq_errno() == EINTR);
    return n;
}
