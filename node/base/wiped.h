/* wiped: how a process, the command and the judges tell each other that a disk was lost.
 *
 * An empty folder looks like a first start to its process. Only the command knows better, and it
 * leaves these marker files there. */
#ifndef NODE_BASE_WIPED_H
#define NODE_BASE_WIPED_H

#include "node/base/event.h"

#include <string.h>

/* The next start is the first after the loss. The process removes the marker. */
#define WIPED_FILE "wiped"
/* A node has forgotten what it promised (node/replica/replica_rejoin.h). It removes the marker when
 * it has the log again. The command does so earlier if there is no majority without the node. */
#define WIPED_ABSTAINS_FILE "abstains"

#define WIPED_START_TEXT "wiped"      /* of that first process_start */
#define WIPED_FAULT_TEXT "power wipe" /* of the fault that is inferred before it */

static inline bool wiped_is_start(const struct event *e)
{
    return e->kind == EVENT_PROCESS_START && strcmp(e->text, WIPED_START_TEXT) == 0;
}

#endif
