/* driver: implements `struct world` for one real process: clock, sessions, disk, media, wires.
 *
 * In one turn of the loop the driver delivers the received frames as messages, then the messages of
 * LINK_LOCAL, then the deadlines. It commits the store once, and finally sends in batches what the
 * roles have queued. Roles handle one event at a time; their requests are carried out afterwards.
 *
 *     driver_new → driver_world → roles are made → driver_run → driver_free
 *
 * The listener of LINK_OPERATOR is open from the start. */
#ifndef NODE_RUNTIME_DRIVER_H
#define NODE_RUNTIME_DRIVER_H

#include "node/base/topology.h"
#include "node/runtime/os/loop.h"
#include "proto/world.h"

struct driver;
struct curve_keys; /* node/runtime/zmq/curve_keys.h */

struct driver_config {
    const struct topology *topology; /* borrowed */
    struct proc_id self;             /* none for an operator, which is not part of the topology */
    const char *guest;               /* for operators: a unique name, "PID-N" */
    const char *state_dir;           /* exists; NULL for operators */
    const char *keys_dir;
    const char *block;         /* "127.7.3": the first three numbers of every address */
    const char *private_block; /* the block of the private network; NULL: there is one network */
    uint32_t lan;              /* the address for SIP and RTP (proto/lan.h); 0: that of the block */
};

/* Increment the incarnation, load the keys, open the event file.
 *
 * Errors   ERR_IO        state or keys cannot be read or written
 *          ERR_CORRUPT   state or keys are damaged; the log names the file
 *          ERR_VERSION   a database of another program or version
 *          ERR_PERMISSION  this process's secret key is open to others
 *          ERR_IN_USE    the addresses are taken: the process runs already
 *          ERR_INVALID   not a process of the topology */
MUST_CHECK enum err driver_new(const struct driver_config *config, struct driver **ret_driver);
void driver_free(struct driver **driver);

/* The interface that the roles use; valid as long as the driver. */
const struct world *driver_world(struct driver *driver);
/* The loop, for code that shares it, such as libraft. A turn follows each of its callbacks, so the
 * deadlines and messages that it causes need no extra handling. */
uv_loop_t *driver_loop(struct driver *driver);
/* For a generator of load: see loop_be_punctual. */
MUST_CHECK enum err driver_be_punctual(struct driver *driver);
/* The keys of the cluster, as they were read at the start. */
const struct curve_keys *driver_keys(const struct driver *driver);
/* How often this process has started, this start included. */
struct incarnation driver_incarnation(const struct driver *driver);
/* "127.7.3.12", on the visible network; false if the process has no address. */
bool driver_address(const struct driver *driver, struct proc_id proc, char *ret_address,
                    size_t cap);

/* Restore the stored state, start the process, and serve it until driver_stop.
 *
 * Errors   ERR_IO, ERR_CORRUPT  the stored state cannot be read; the process did not start
 *          ERR_IN_USE           a role asked to listen on a port that is taken
 *          the error passed to driver_fail */
MUST_CHECK enum err driver_run(struct driver *driver, const struct process *process);
/* Call `after` at the end of each turn, once the roles have run; it may stop the driver. (A prepare
 * handle of libuv runs earlier, because the handle started last is called first.) */
void driver_after_turn(struct driver *driver, void (*after)(void *context), void *context);
void driver_stop(struct driver *driver);
/* Like driver_stop, after a fatal error. The process's stop event records `why`. */
void driver_fail(struct driver *driver, enum err why);

/* Count and trace a connection refused at libraft's port, like a rejection by the hub. */
void driver_refused(struct driver *driver, enum err why);

#endif
