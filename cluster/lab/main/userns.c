/* rehome-userns: keeps the user namespace of a cluster alive while all its daemons are down. The
 * kernel frees a namespace with its last process.
 *
 *     rehome-userns FOLDER     the folder only tells the readers of `ps` which cluster it is */
#include <err.h>
#include <sysexits.h>
#include <unistd.h>

int main(int argc, char **argv)
{
    if (argc != 2 || argv[1][0] != '/') {
        errx(EX_USAGE, "this is started by `rehome up --backend netns`");
    }

    for (;;) {
        pause();
    }
}
