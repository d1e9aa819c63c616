/* main_common: what the main() of every daemon does: options, folders, signals, the driver. */
#ifndef NODE_MAIN_MAIN_COMMON_H
#define NODE_MAIN_MAIN_COMMON_H

#include "node/base/topology.h"
#include "node/runtime/driver.h"
#include "node/runtime/identity.h"

struct main_options {
    const char *topology_file;
    const char *name;
    const char *state_dir;
    const char *keys_dir;
    const char *block;         /* "127.7.3" */
    const char *private_block; /* NULL: the private network is the same one */
    struct endpoint lan;       /* none: SIP and RTP use the block */
    struct topology topology;
    struct proc_id self;
    struct identity identity;
    bool host_knows_cluster; /* its id is from the file beside the topology */
    bool was_empty;          /* no process had started in the folder before this one */
};

/* Reads the options and the topology, makes the driver, and lets SIGTERM and SIGINT stop it.
 *
 * argv  --topology FILE --name NAME --state DIR --keys DIR --block 127.x.y [--private-block x.y.z]
 *       [--lan ADDRESS];
 *       `--clock` alone prints the clocks for each line of stdin, and then exits;
 *       `--pin FILE TOPOLOGY` pins the records of a database (store_pin.h), and then exits
 * kind  the kind that the topology must give NAME
 *
 * After an error it explains on stderr and exits with 64 (options), 65 (state or keys are damaged),
 * 73 (addresses in use), 74 (state or keys cannot be read or written), 75 (another program has
 * locked a database) or 78 (topology, name, or a key that others can read). */
struct driver *main_begin(int argc, char **argv, enum proc_kind kind,
                          struct main_options *ret_options);

/* Stop the driver at the end of the turn in which *ended became true. `ended` outlives the driver.
 */
void main_end_when(struct driver *driver, const bool *ended);

/* The exit code for an error, as listed at main_begin. */
int main_exit_code(enum err err);

/* Serve until stopped, sending READY, WATCHDOG and STOPPING to the service manager, if any. Returns
 * the exit code: 0; 65 or 74 if the stored state cannot be read; 73 if a port is in use. */
MUST_CHECK int main_serve(struct driver *driver, const struct process *process);

/* Why the process must abstain from this start on (node/base/wiped.h); NULL: it need not. */
const char *main_abstains(const struct main_options *options);

#endif
