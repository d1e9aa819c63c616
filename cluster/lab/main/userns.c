/* rehome-userns: keeps the user namespace of a cluster alive while all its daemons are down. The
 * kernel frees a namespace with its last process.
 *
 *     rehome-userns FOLDER     it ends when this folder, the cluster's, is gone */
#include "node/runtime/os/state.h"

#include <err.h>
#include <fcntl.h>
#include <sysexits.h>
#include <unistd.h>

int main(int argc, char **argv)
{
    if (argc != 2 || argv[1][0] != '/') {
        errx(EX_USAGE, "this is started by `rehome up --backend netns`");
    }

    const int folder = open(argv[1], O_PATH | O_DIRECTORY | O_CLOEXEC);
    while (!state_is_gone(folder, argv[1])) {
        sleep(1);
    }
    return EX_IOERR;
}
