/* wiped: how a process, the command and the judges tell each other that a disk was lost.
 *
 * A process notices an empty folder (node/main/main_folder.h), a stranger's
 * (node/runtime/identity.h), and an old log or database. Only the command notices an old copy of
 * the whole folder. Whoever finds a loss leaves these marker files in the folder. */
#ifndef NODE_BASE_WIPED_H
#define NODE_BASE_WIPED_H

#include "node/base/event.h"
#include "node/base/topology.h"

#include <stdio.h>
#include <string.h>

/* The process has promised nothing yet, so it may take part without a log or a database. It removes
 * the marker when it has one. The command makes it, or an operator on a host without the
 * command. */
#define WIPED_FIRST_FILE "first-start"
/* How far the log (raft_reached.h) or the database (store_mark.h) beside this file has got. */
#define WIPED_REACHED_FILE "reached"

/* The next start is the first after the loss. The process removes the marker. */
#define WIPED_FILE     "wiped"
#define WIPED_OLD_FILE "wiped-old" /* beside it: the folder is an old copy, and not empty */
/* A node has forgotten what it promised (node/replica/replica_rejoin.h). It removes the marker when
 * it has the log again. The command does so after a recovery or a restore.
 *
 * A controller side has forgotten which epochs and keys it issued (node/role/icm/mds.h). It removes
 * the marker when it has stored safe ones. An operator does so earlier to give up its partner.
 *
 * The file holds one of the reasons below, or nothing if an operator has made it. */
#define WIPED_ABSTAINS_FILE "abstains"

/* Where a node's old log is set aside. A recovery may use it as long as the node abstains. */
#define WIPED_OLD_LOG "raft.old-copy"

#define WIPED_WHY_EMPTY   "its folder was empty"
#define WIPED_WHY_OLD     "its folder was an old copy"
#define WIPED_WHY_OLD_LOG "its log was an old copy"
#define WIPED_WHY_FOREIGN "its folder was foreign"
#define WIPED_WHY_NO_LOG  "its log or database was gone"
#define WIPED_WHY_NEW     "it is new to the cluster"
#define WIPED_WHY_MARKED  "its folder was marked"

#define WIPED_START_TEXT "wiped"         /* of that first process_start */
#define WIPED_OLD_TEXT   "old copy"      /* in its place, for an old folder */
#define WIPED_FAULT_TEXT "power wipe"    /* of the fault that is inferred before either */
#define WIPED_WAIT_TEXT  "lost its disk" /* of the mds_state of a side that waits for `peer` */

static inline bool wiped_may_abstain(enum proc_kind kind)
{
    return kind == PROC_NODE || kind == PROC_ICM;
}

static inline bool wiped_is_old_start(const struct event *e)
{
    return e->kind == EVENT_PROCESS_START && strcmp(e->text, WIPED_OLD_TEXT) == 0;
}

/* Whether it is the first start with an empty or an old folder. */
static inline bool wiped_is_start(const struct event *e)
{
    const bool empty = e->kind == EVENT_PROCESS_START && strcmp(e->text, WIPED_START_TEXT) == 0;
    return empty || wiped_is_old_start(e);
}

/* The event with which a process begins or ceases to abstain. */
static inline struct event wiped_abstention(bool begins, const char *why)
{
    struct event e = {.kind = EVENT_ABSTAINS, .value = begins};
    snprintf(e.text, sizeof e.text, "%s", why);
    return e;
}

/* Whether the process says that it has lost its folder, or a part of it. */
static inline bool wiped_is_loss(const struct event *e)
{
    const bool abstains = e->kind == EVENT_ABSTAINS && e->value != 0;
    return wiped_is_start(e) || (abstains && strcmp(e->text, WIPED_WHY_NEW) != 0);
}

static inline bool wiped_is_wait(const struct event *e)
{
    return e->kind == EVENT_MDS_STATE && strcmp(e->text, WIPED_WAIT_TEXT) == 0;
}

#endif
