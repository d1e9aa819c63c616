/* shelf: the recorded runs below $REHOME_HOME: their list, and tapes of the few that are being
 * looked at. */
#ifndef CLUSTER_LIVE_SHELF_H
#define CLUSTER_LIVE_SHELF_H

#include "cluster/live/tape.h"

#include <limits.h>

#define SHELF_OPEN_MAX 3   /* the one that was used longest ago is closed */
#define SHELF_LIST_MAX 200 /* the newest; the list says how many there are */

struct shelf_run {
    char name[NAME_MAX + 1];
    struct topology topology;
    struct tape tape;
    uint64_t used;
    enum err err; /* that stopped its head */
};

struct shelf {
    const char *home;
    struct shelf_run *open[SHELF_OPEN_MAX];
    uint64_t uses;
};

void shelf_deinit(struct shelf *s);
json_t *shelf_list(const struct shelf *s);
/* false: no run can have that name. */
bool shelf_path(const struct shelf *s, const char *run, const char *file, char ret[PATH_MAX]);
/* Valid until the next call. Errors as runfile_look, and ERR_UNKNOWN. */
MUST_CHECK enum err shelf_tape(struct shelf *s, const char *run, struct tape **ret_tape);
/* Move each head on by a slice; answers whether one has further to go. */
bool shelf_read(struct shelf *s);

#endif
