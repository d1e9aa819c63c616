#include "node/runtime/os/std_fds.h"

#include <fcntl.h>
#include <unistd.h>

void std_fds_hold(void)
{
    int fd = open("/dev/null", O_RDONLY);
    while (fd >= 0 && fd <= STDERR_FILENO) {
        fd = open("/dev/null", O_RDONLY);
    }
    if (fd >= 0) {
        close(fd);
    }
}
