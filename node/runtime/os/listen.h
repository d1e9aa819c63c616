/* listen: listening TCP sockets: pausing one, and reporting a failure to listen with the address,
 * the cause, and how to find the port's holder. */
#ifndef NODE_RUNTIME_OS_LISTEN_H
#define NODE_RUNTIME_OS_LISTEN_H

#include "node/base/err.h"

#include <stdint.h>

/* `error` is an errno. Returns ERR_IN_USE, or ERR_IO if the error is not about the address. */
MUST_CHECK enum err listen_refused(const char *address, uint16_t port, int error);
/* Log only how to find the port's holder, for callers that have reported the failure. */
void listen_advise(uint16_t port);

/* Make a listening socket drop every new connection attempt, as a slow network would. Established
 * connections are not affected. Returns 0, or an errno. */
MUST_CHECK int listen_pause(int fd);
/* End a pause that has begun. */
void listen_resume(int fd);

#endif
