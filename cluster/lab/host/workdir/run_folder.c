#include "cluster/lab/host/workdir/run_folder.h"

#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/tick.h"
#include "node/base/stamp.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define ROOT_LEN (WORKDIR_PATH_MAX / 2)

/* The link is replaced atomically. Errors are ignored: the link is a convenience, and a run can
 * always be found by its name. */
void run_folder_point(const struct workdir *h, const char *folder)
{
    const char *id = strrchr(folder, '/');
    char fresh[WORKDIR_PATH_MAX];
    char latest[WORKDIR_PATH_MAX];
    snprintf(latest, sizeof latest, "%.*s/runs/latest", ROOT_LEN, h->root);
    snprintf(fresh, sizeof fresh, "%.*s/runs/latest.%d", ROOT_LEN, h->root, (int)getpid());

    ASSERT(id != NULL);
    if (symlink(id + 1, fresh) == 0) {
        owner_inherit(fresh);
        if (rename(fresh, latest) != 0) {
            unlink(fresh);
        }
    }
}

int run_folder_make(const struct workdir *h, const char *what, char ret_folder[WORKDIR_PATH_MAX])
{
    return run_folder_make_in(h, "runs", what, ret_folder);
}

int run_folder_make_in(const struct workdir *h, const char *parent, const char *what,
                       char ret_folder[WORKDIR_PATH_MAX])
{
    char stamp[STAMP_LEN];
    snprintf(ret_folder, WORKDIR_PATH_MAX, "%.*s/%s/%s-%.32s-%d", ROOT_LEN, h->root, parent,
             stamp_text(tick_wall_us(), STAMP_NAME, stamp), what, (int)getpid());

    int code = workdir_make_folder(ret_folder);
    owner_keep(ret_folder);
    return code;
}
