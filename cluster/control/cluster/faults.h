/* faults: the list of what is broken on purpose at the moment, kept in the cluster's folder.
 *
 * A fault is in the list before it is made, and until it is undone: `step` says what a command is
 * at. Whoever holds the lock and finds one that is half made or half undone knows that its maker
 * was killed (break.h). */
#ifndef CLUSTER_CONTROL_CLUSTER_FAULTS_H
#define CLUSTER_CONTROL_CLUSTER_FAULTS_H

#include "cluster/control/place/workdir.h"
#include "cluster/fault/cut.h"
#include "cluster/fault/dose.h"

#include <jansson.h>

#define FAULTS_TEXT_LEN 200

enum fault_step {
    FAULT_IS,
    FAULT_BEGINS,
    FAULT_ENDS,
    FAULT_OVER /* it is about to leave the list, and never in the file */
};

struct fault {
    uint32_t id; /* from 1 on; no two faults of a cluster's life have the same */
    char target[NAME_LEN];
    enum fault_kind kind; /* FAULT_NONE: of another version */
    enum service service; /* SERVICE_NONE: the whole process */
    struct cut cut;       /* of a partition or a slow link; else both sides are empty */
    struct dose dose;
    int64_t at_us; /* monotonic */
    int64_t wall_us;
    enum fault_step step;
    int64_t told; /* what fault_log_size() was when that step began */
};

struct faults {
    uint32_t n, room;
    uint32_t last_id;
    struct fault *at; /* the oldest first */
};

/* Whether it is between two sides, and has no one target. */
bool faults_has_parts(const struct fault *f);
/* Its target, or all on its sides: 1 << proc.v. */
uint64_t faults_met(const struct topology *t, const struct fault *f);
/* Whether networks are cut by it. */
bool faults_is_cut(const struct fault *f);
/* "callmanager"; empty: the whole process. */
const char *faults_service(const struct fault *f);

/* One command at a time changes the list and what hangs on it, the others wait. Closed, the lock is
 * given back. Says what is wrong (OUTCOME_TIMEOUT: somebody has held it for too long). */
MUST_CHECK int faults_lock(const struct cluster *c, int *ret_lock);
/* The same without waiting or a word: -1 if somebody has it, or it cannot be had (errno). */
int faults_try_lock(const struct cluster *c);
/* The list; freed by the caller. A file that cannot be read says so, and the list is empty. */
int faults_read(const struct cluster *c, struct faults *ret);
MUST_CHECK int faults_save(const struct cluster *c, const struct faults *f);
void faults_free(struct faults *f);
/* Of a cluster that begins anew or ends nothing is broken; numbers go on. */
void faults_forget(const struct cluster *c);

/* At the end of the list; its place is valid until the list changes. */
struct fault *faults_add(struct faults *f, const struct fault *one);
/* NULL: there is none with this number. */
struct fault *faults_find(const struct faults *f, uint32_t id);
/* Those that are over leave. */
void faults_sweep(struct faults *f);

/* The command that makes such a fault: "kill", "disk". */
const char *faults_command(enum fault_kind kind);
/* Whether it is one of degrade.h. */
bool faults_degrades(enum fault_kind kind);

/* As the contract's `faults` array, and one of it. */
json_t *faults_json(const struct topology *t, const struct faults *f);
json_t *faults_one_json(const struct topology *t, const struct fault *f);

/* "kill sub1 --service callmanager", "partition sub1 / pub,sub2" */
void faults_text(const struct topology *t, const struct fault *f, char ret[FAULTS_TEXT_LEN]);
/* "crash", "one-way, drop, private" */
void faults_how(const struct fault *f, char ret[FAULTS_TEXT_LEN]);
/* The command that undoes it. */
void faults_undo(const struct fault *f, char ret[FAULTS_TEXT_LEN]);

#endif
