/* following: tells a command that follows a cluster what has become of it. The cluster stays the
 * same across `down` and `up`, as long as it keeps its folder, its topology and its backend. */
#ifndef CLUSTER_LAB_QUERY_FOLLOWING_H
#define CLUSTER_LAB_QUERY_FOLLOWING_H

#include "cluster/lab/host/workdir/workdir.h"

struct following {
    const struct cluster *cluster;
    int folder;   /* held open, so that a new folder cannot get its inode number */
    bool is_down; /* the user was told so */
};

/* The cluster is borrowed. */
void following_init(struct following *f, const struct cluster *c);
void following_deinit(struct following *f);

/* Check that the cluster was neither destroyed nor replaced; prints an error if it was. */
MUST_CHECK int following_check(const struct following *f);
/* The same for a command that talks to the processes, and so cannot go on after a `down`. */
MUST_CHECK int following_check_life(const struct following *f);
/* Say so if the cluster has stopped, or runs again. */
void following_tell(struct following *f);

#endif
