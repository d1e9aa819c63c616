#include "node/runtime/os/listen.h"

#include "node/runtime/os/log.h"

#include <errno.h>
#include <string.h>

void listen_advise(uint16_t port)
{
    log_next("ss -ltunp 'sport = :%u'", port);
}

enum err listen_refused(const char *address, uint16_t port, int error)
{
    log_line(LOG_ERROR, "event=listen_failed address=%s:%u reason=\"%s\"", address, port,
             strerror(error));
    if (error == EADDRINUSE) {
        listen_advise(port);
    } else if (error == EADDRNOTAVAIL) {
        log_next("ip -brief address"); /* this machine does not have that address */
    } else {
        return ERR_IO;
    }
    return ERR_IN_USE;
}
