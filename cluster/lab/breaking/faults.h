/* faults: the list of the active injected faults, kept in the cluster's folder.
 *
 * A fault is in the list before it is made, and until it is undone: `step` says how far the command
 * has got. A command that holds the lock and finds a half-made or half-undone fault knows that the
 * previous command was killed (break.h). */
#ifndef CLUSTER_LAB_BREAKING_FAULTS_H
#define CLUSTER_LAB_BREAKING_FAULTS_H

#include "cluster/lab/fault/cut.h"
#include "cluster/lab/fault/fault_params.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "node/base/fault_event.h"

#include <jansson.h>

#define FAULTS_TEXT_LEN (PROCS_MAX * NAME_LEN + 64) /* a cut may name every process */

enum fault_step {
    FAULT_ACTIVE, /* active */
    FAULT_BEGINS, /* being injected */
    FAULT_ENDS,   /* being undone */
    FAULT_OVER    /* about to be removed from the list; never saved */
};

struct fault {
    uint32_t id; /* from 1; unique within a cluster's life */
    char target[NAME_LEN];
    enum fault_kind kind; /* FAULT_NONE: unknown to this version of rehome */
    enum service service; /* SERVICE_NONE: the whole process */
    char entry[NAME_LEN]; /* of FAULT_ENTRY: its name; the target is its fleet */
    struct cut cut;       /* of a partition or a slow link; else both parts are empty */
    struct fault_params params;
    bool standby;  /* of `remove` and `replace`: the node had no vote before, and returns without */
    int64_t at_us; /* monotonic */
    int64_t wall_us;
    enum fault_step step;
    int64_t told;    /* fault_log_size() when `step` began; a larger log has the step's event */
    int64_t took_us; /* to inject it; not saved */
};

struct faults {
    uint32_t n, room;
    uint32_t last_id;
    struct fault *at; /* the oldest first */
};

/* Whether the fault lies between two parts instead of having one target. */
bool faults_has_parts(const struct fault *f);
/* Its target, or all processes in its parts: 1 << proc.v. */
uint64_t faults_affected(const struct topology *t, const struct fault *f);
/* Whether the fault cuts a network. */
bool faults_is_cut(const struct fault *f);
/* "callmanager"; empty: the whole process. */
const char *faults_service(const struct fault *f);
/* The process, gateway or CVP server that the user named. */
const char *faults_name(const struct fault *f);
/* What its events record. */
struct fault_event faults_describe(const struct fault *f);

/* Read the list, which the caller frees. If the file is unreadable, prints an error and gives an
 * empty list. */
int faults_read(const struct cluster *c, struct faults *ret);
MUST_CHECK int faults_save(const struct cluster *c, const struct faults *f);
void faults_free(struct faults *f);
/* Empty the list when a cluster restarts or ends. Numbering continues. */
void faults_forget(const struct cluster *c);

/* Say how to undo the listed faults that outlast a restart: Raft remembers a removed member. */
void faults_print_lasting(const struct cluster *c);
/* OUTCOME_TIMEOUT, with a message, if the disk of one of these processes (1 << proc.v) is stalled
 * on purpose, so that a reader of its database would hang. */
MUST_CHECK int faults_check_readable(const struct cluster *c, uint64_t procs);
/* The processes whose disks have a fault in place, as a proc_set. */
uint64_t faults_on_disks(const struct cluster *c);

/* Append a fault; the pointer is valid until the list changes. */
struct fault *faults_add(struct faults *f, const struct fault *one);
/* NULL: there is none with this number. */
struct fault *faults_find(const struct faults *f, uint32_t id);
/* Remove the faults that are over. */
void faults_sweep(struct faults *f);

/* The command that makes such a fault: "kill", "disk". */
const char *faults_command(enum fault_kind kind);
/* Whether this kind of fault is injected by a script (degrade.h). */
bool faults_degrades(enum fault_kind kind);

/* Whether this kind of fault can keep a process from running on its disk. */
bool faults_blocks_disk(enum fault_kind kind);

/* The order in which faults are undone: a process needs its network and its disk to come back, and
 * a node must run to become a member or to start a service. */
enum faults_rank {
    FAULTS_RANK_ENVIRONMENT,
    FAULTS_RANK_PROCESS,
    FAULTS_RANK_MEMBERS,
    FAULTS_RANK_SERVICE,
    FAULTS_RANKS
};
enum faults_rank faults_rank(const struct fault *f);

/* The `faults` array of the JSON output, and one element of it. */
json_t *faults_json(const struct topology *t, const struct faults *f);
json_t *faults_one_json(const struct topology *t, const struct fault *f);

/* "kill sub1 --service callmanager", "partition sub1 / pub,sub2" */
void faults_text(const struct topology *t, const struct fault *f, char ret[FAULTS_TEXT_LEN]);
/* "crash", "one-way, drop, private" */
void faults_how(const struct fault *f, char ret[FAULTS_TEXT_LEN]);
/* The command that undoes it. */
void faults_undo(const struct fault *f, char ret[FAULTS_TEXT_LEN]);

#endif
