#include "cluster/lab/lifecycle/stop_time.h"

#include "cluster/lab/breaking/fault_log.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/workdir/retry_note.h"
#include "node/base/design.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define TEXT_LEN 24

/* A later fault makes another key. */
static uint64_t key_of(const struct cluster *c)
{
    return (uint64_t)fault_log_size(c);
}

/* The fleets are stopped first. While they all run, the cluster has gone on as before. */
static bool has_begun(const struct cluster *c)
{
    PROC_SET_EACH (id, design_kind(&c->topology, PROC_FLEET)) {
        struct proc_pid pid;
        if (proc_read(c, topology_name(&c->topology, id), &pid) == PROC_STATE_DEAD) {
            return true;
        }
    }
    return !workdir_running(&c->workdir, c->name);
}

int64_t stop_time_since(const struct cluster *c)
{
    char text[TEXT_LEN];
    if (retry_note_read(c, RETRY_NOTE_DOWN, key_of(c), text, sizeof text) != OUTCOME_DONE ||
        text[0] == '\0' || !has_begun(c)) {
        return 0;
    }

    const int64_t at_us = strtoll(text, NULL, 10);
    return at_us > c->began_us ? at_us : 0;
}

bool stop_time_note(const struct cluster *c, int64_t at_us)
{
    char text[TEXT_LEN], unsaid[1];
    snprintf(text, sizeof text, "%" PRId64, at_us);

    outcome_capture(unsaid, sizeof unsaid);
    const int code = retry_note_write(c, RETRY_NOTE_DOWN, key_of(c), text);
    outcome_capture(NULL, 0);
    return code == OUTCOME_DONE;
}

void stop_time_forget(const struct cluster *c)
{
    retry_note_remove(c, RETRY_NOTE_DOWN);
}
