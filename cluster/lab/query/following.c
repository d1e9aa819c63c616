#include "cluster/lab/query/following.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

void following_init(struct following *f, const struct cluster *c)
{
    *f = (struct following){.cluster = c, .folder = open(c->folder, O_PATH | O_CLOEXEC)};
}

void following_deinit(struct following *f)
{
    if (f->folder >= 0) {
        close(f->folder);
    }
    f->folder = -1;
}

/* NULL: nothing has happened to it. */
static const char *fate_of(const struct following *f)
{
    struct stat then, now;
    if (stat(f->cluster->folder, &now) != 0) {
        return "was destroyed or moved";
    }
    if (fstat(f->folder, &then) != 0 || then.st_dev != now.st_dev || then.st_ino != now.st_ino) {
        return "was replaced";
    }
    return workdir_was_rebuilt(f->cluster) ? "was started with another topology or backend" : NULL;
}

int following_check(const struct following *f)
{
    const char *fate = fate_of(f);
    if (fate != NULL) {
        return outcome_error(OUTCOME_UNREACHABLE, "repeat the command when the cluster is up",
                             "cluster '%s' %s meanwhile", f->cluster->name, fate);
    }
    return OUTCOME_DONE;
}

int following_check_life(const struct following *f)
{
    TRY(workdir_check_still_up(f->cluster));
    return following_check(f);
}

void following_tell(struct following *f)
{
    const bool is_down = !workdir_running(&f->cluster->workdir, f->cluster->name);
    if (is_down != f->is_down) {
        fflush(stdout);
        outcome_progress("cluster '%s' is %s", f->cluster->name,
                         is_down ? "down; waiting until it is up again, or for ^C" : "up again");
    }
    f->is_down = is_down;
}
