/* identity: the stamp by which a state folder says whose it is.
 *
 * It is one line, "1 CLUSTER NAME CHECKSUM": the format, the id of the cluster in hexadecimal, the
 * name of the process, and a checksum of all that. So a flipped bit makes no stranger of a sound
 * folder. Releases before 1.5 wrote none, and a folder without a readable one is adopted.
 *
 * A node has a second stamp in its Raft folder, which people also copy by itself. The id that a
 * cluster expects is in a file of the same form, beside its topology. */
#ifndef NODE_RUNTIME_IDENTITY_H
#define NODE_RUNTIME_IDENTITY_H

#include "node/base/err.h"
#include "node/base/topology.h"

#define IDENTITY_FILE         "identity"
#define IDENTITY_OF_LOG       "raft/" IDENTITY_FILE
#define IDENTITY_CLUSTER_FILE "cluster.id"
/* A stranger's files move into a folder whose name begins so. It is hidden, so that a later
 * sweep leaves it in place. */
#define IDENTITY_ASIDE    ".foreign-"
#define IDENTITY_TEXT_LEN (NAME_LEN + 64)

struct identity {
    uint64_t cluster; /* 0: unknown */
    char name[NAME_LEN];
};

struct identity identity_of(uint64_t cluster, const char *name);
/* Whether a stamp is that of another than `own`. One whose cluster is unknown is no stamp. */
bool identity_is_foreign(const struct identity *stamp, const struct identity *own);
/* Whose a foreign stamp is: "sub2", or "sub1 in another cluster (0123456789abcdef)". */
const char *identity_describe(const struct identity *stamp, const struct identity *own,
                              char ret[IDENTITY_TEXT_LEN]);
/* A name for the folder that takes this stranger's files, by the time of day. */
const char *identity_aside(const struct identity *stamp, int64_t wall_us,
                           char ret[IDENTITY_TEXT_LEN]);

const char *identity_format(const struct identity *stamp, char ret[IDENTITY_TEXT_LEN]);
/* A damaged text gives an unknown cluster.
 * Errors  ERR_VERSION  it is of a later format; the cluster is unknown then, too */
MUST_CHECK enum err identity_parse(const char *text, struct identity *ret);
/* The same for DIR/`file`, which need not exist.
 * Errors  also ERR_IO  see errno */
MUST_CHECK enum err identity_read(const char *dir, const char *file, struct identity *ret);
/* Write DIR/`file` atomically and durably, unless it has this stamp.
 * Errors  ERR_IO  see errno */
MUST_CHECK enum err identity_write(const char *dir, const char *file, const struct identity *stamp);

#endif
