/* run_list: the recorded runs below $REHOME_HOME: their list, and playbacks of the few that are
 * being looked at. */
#ifndef CLUSTER_WEB_LIVE_RUN_LIST_H
#define CLUSTER_WEB_LIVE_RUN_LIST_H

#include "cluster/web/live/playback.h"

#include <limits.h>

#define RUN_LIST_OPEN_MAX 3   /* the least recently used is closed */
#define RUN_LIST_LIST_MAX 200 /* only the newest runs are listed, with the total number */
#define RUN_LIST_GIVEN    "0" /* the name of the run in the folder `given` */

struct run_list_run {
    char name[NAME_MAX + 1];
    struct topology topology;
    struct playback playback;
    uint64_t used;
    enum err err; /* the error that stopped the playback */
};

struct run_list {
    const char *workdir;
    const char *given; /* the folder of one more run; may be NULL */
    struct run_list_run *open[RUN_LIST_OPEN_MAX];
    uint64_t uses;
};

void run_list_deinit(struct run_list *s);
json_t *run_list_list(const struct run_list *s);
/* The `run` that is being played in a cluster, and the `words` of its command, as a new object;
 * NULL: there is none. */
json_t *run_list_playing(const struct run_list *s, const char *cluster);
/* The stored verdict of a run, as a new object; NULL: it has none. */
json_t *run_list_verdict(const struct run_list *s, const char *run);
/* false: no run can have that name. */
bool run_list_path(const struct run_list *s, const char *run, const char *file, char ret[PATH_MAX]);
/* Valid until the next call. Errors as runfile_open_read_only, and ERR_UNKNOWN. */
MUST_CHECK enum err run_list_playback(struct run_list *s, const char *run,
                                      struct playback **ret_playback);
/* Open a run file, and read its first slice. Errors as runfile_open_read_only. */
MUST_CHECK enum err run_list_open(const char *path, struct run_list_run **ret_run);
/* NULL is fine. */
void run_list_close(struct run_list_run **run);
/* Read one more slice of each open run. Returns whether any had more to read. */
bool run_list_read(struct run_list *s);

#endif
