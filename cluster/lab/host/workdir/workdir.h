/* workdir: the folder that holds all the command's state ($REHOME_HOME).
 *
 *     clusters/NAME/cluster.json      backend, addresses, state; written by up and down
 *                  topology.yaml      the effective topology
 *                  carried            Raft's state, as the last edit or recovery left it
 *                  marks.json         which folders its processes last left (start_mark.h)
 *                  before-N.backup    the registry that a restore, a recovery or an edit replaced
 *                  before-HASH.yaml   the topology that an edit replaced
 *                  unfinished-KIND    what a command that did not end left for its next try
 *                  trim.room          space that is held back for a trim on a full disk
 *                  changing/          an unfinished change of the topology (stored_state.h)
 *                  removed/           the folders of the sides that edits have removed
 *                  given-up, restored-from.id   which backups may be replaced (stored_backup.c)
 *                  faults.json        what is broken on purpose at the moment
 *                  lock               held by the command that works on it (cluster_lock.h)
 *                  page.json          address and token of the live page; every `up` makes it anew
 *                  userns.pid         the process that keeps its user namespace alive
 *                  keys/              CURVE keys, 0600
 *                  proc/PROCESS/      its state, events.jsonl, log, pid; or fetched copies
 *                  ssh/               how its machines are reached, if it has some
 *     context, context.doubt          which cluster a command means (context.h)
 *     runs/ID/                        a recorded run; runs/latest points to the newest
 *     impact/KEY/                     the last `rehome impact` of a site
 *     reports/ID.html                 the report of a run whose own folder is read-only */
#ifndef CLUSTER_LAB_HOST_WORKDIR_WORKDIR_H
#define CLUSTER_LAB_HOST_WORKDIR_WORKDIR_H

#include "cluster/terminal/advice.h"
#include "cluster/terminal/outcome.h"
#include "node/base/topology.h"

#include <stddef.h>
#include <stdint.h>

#define WORKDIR_PATH_MAX      1024
#define WORKDIR_BLOCK_LEN     16
#define WORKDIR_MAKE_READABLE "make it readable, and repeat the command"

struct workdir {
    char root[WORKDIR_PATH_MAX];
};

struct workdir_names {
    char (*at)[NAME_LEN];
    uint32_t n;
};

struct cluster {
    struct workdir workdir;
    char name[NAME_LEN];
    char folder[WORKDIR_PATH_MAX];
    char backend[NAME_LEN];                /* "local", "netns", "ssh", "vagrant" */
    char block[WORKDIR_BLOCK_LEN];         /* "127.x.y": the first three numbers of every address */
    char private_block[WORKDIR_BLOCK_LEN]; /* the same on the private network */
    char lan[WORKDIR_BLOCK_LEN];           /* the address of `up --lan`; empty: none */
    bool up;                /* it was started, and not taken down, when it was loaded */
    bool disks;             /* its servers have disks of their own, which can be broken */
    bool changed;           /* it runs with a topology other than the stored one */
    char again[ADVICE_MAX]; /* the command that starts it as it was started */
    int64_t began_us;       /* monotonic time of its last start; 0: not known */
    int64_t clock;          /* identifies that monotonic clock (loop_clock) */
    int64_t wall_us;        /* the wall clock at that start; 0: not known */
    uint64_t started_hash;  /* of the topology of that start; 0: not known */
    char build[NAME_LEN];   /* of the programs of that start; "": not known */
    struct topology topology;
};

/* Find the workdir without creating it. Prints any error and returns its exit code. */
MUST_CHECK int workdir_find(struct workdir *ret);
/* Create a folder and its parents, mode 0700. */
MUST_CHECK int workdir_make_folder(const char *path);
/* The same for a folder that the user named for results: its mode follows the umask. */
MUST_CHECK int workdir_make_output(const char *path);
/* Fail if the file is there but cannot be read, for a caller that would take it for missing. */
MUST_CHECK int workdir_check_file(const char *path);
/* The free space at `path`; -1: not known. */
int64_t workdir_free_bytes(const char *path);
/* Whether less than this is known to be free. */
bool workdir_lacks_room(const char *path, uint32_t need_mib);
/* Check for this much free space at `path`, which must exist. */
MUST_CHECK int workdir_room(const char *path, uint32_t need_mib);
/* Write a whole file atomically, by rename; mode 0600. */
MUST_CHECK enum err workdir_write(const char *path, const char *text, size_t length);

/* The path of something in a cluster's folder. */
void workdir_path(const struct cluster *c, char *ret, size_t size, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* The path of `proc/NAME/rest` in a cluster's folder. */
void workdir_proc_path(const struct cluster *c, const char *proc, const char *rest, char *ret,
                       size_t size);

/* The names of the processes that have a folder in a cluster's; the caller frees `at`. */
struct workdir_names workdir_procs(const struct cluster *c);
/* Whether any process of the cluster is alive; on other machines, whether the cluster has not been
 * taken down. */
bool workdir_running(const struct workdir *h, const char *name);
/* Whether there is such a cluster. A stray file, or the empty folder of a failed `up`, is none. */
bool workdir_has(const struct workdir *h, const char *name);
/* The names of all clusters, sorted; the caller frees `at`. */
struct workdir_names workdir_clusters(const struct workdir *h);
/* Whether the folder was copied from that of a cluster which is still there, and not used since. */
bool workdir_is_copy(const struct workdir *h, const char *name, char ret_original[NAME_LEN]);
/* The command that starts the cluster as it was last started; `rehome up` if that is unknown. */
void workdir_again(const struct workdir *h, const char *name, char ret[ADVICE_MAX]);
/* The name of a kept cluster that was started by this command; false if there is none. */
bool workdir_started_by(const struct workdir *h, const char *again, char ret_name[NAME_LEN]);

/* Load a cluster by name; OUTCOME_USAGE with the nearest name if there is none. If its files are
 * damaged (OUTCOME_DATA, OUTCOME_CONFIG), ret->folder is still valid. `*ret` must be zeroed or
 * loaded; the caller releases its topology. */
MUST_CHECK int workdir_load(const struct workdir *h, const char *name, struct cluster *ret);
/* Whether the cluster has been neither started nor stopped since it was loaded. */
bool workdir_is_as_loaded(const struct cluster *c);
/* Check that a cluster that was up when it was loaded has not been taken down since; prints an
 * error if it has. */
MUST_CHECK int workdir_check_still_up(const struct cluster *c);
/* Whether it was started with another topology or backend since it was loaded. */
bool workdir_was_rebuilt(const struct cluster *c);
MUST_CHECK int workdir_save(const struct cluster *c, bool up);
/* Whether the last start of the cluster is known to have had another topology than this one. */
bool workdir_started_otherwise(const struct cluster *c, const struct topology *topology);

/* Remove the remains of clusters whose `up` was killed before they started, or whose removal was
 * killed. */
void workdir_sweep(const struct workdir *h);

/* How long ago a file was written; INT64_MAX if it is not there. */
int64_t workdir_age_ms(const char *path);
/* Remove a folder and all in it that can be removed. */
void workdir_remove(const char *path);
/* Remove the state of a cluster; prints an error if some of it cannot be removed. */
MUST_CHECK int workdir_destroy(const struct cluster *c);

#endif
