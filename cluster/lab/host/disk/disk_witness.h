/* disk_witness: what the command keeps outside a process's folder, to know how far the process got.
 *
 *     clusters/NAME/events.jsonl.PROCESS  a second hard link to its events; likewise calls.log
 *                   incarnation.PROCESS   its count of starts, as last seen
 *
 * The events of another machine are fetched instead. The count is needed as well, because events
 * may not be fetched yet, and a copy over the folder changes a file under both of its links.
 *
 * A process syncs its count before it logs an event, and the command notes only what it has read.
 * So no crash leaves a folder behind its witness. */
#ifndef CLUSTER_LAB_HOST_DISK_DISK_WITNESS_H
#define CLUSTER_LAB_HOST_DISK_DISK_WITNESS_H

#include "cluster/lab/host/workdir/workdir.h"
#include "node/runtime/spine.h"

#define DISK_WITNESS_TAIL    (4 * SPINE_LINE_MAX) /* so many bytes of a file hold its last event */
#define DISK_WITNESS_LEAP    16 /* a process may have started this often in events that are lost */
#define DISK_WITNESS_EVICTED ".foreign" /* added to the name of a file by disk_witness_evict */

/* A place in the events of a process. All zero: unknown. */
struct disk_witness_place {
    uint64_t incarnation, seq;
};

/* The last event in a piece of an event file. A NUL must follow the `n` bytes. */
struct disk_witness_place disk_witness_last_of(const char *text, size_t n);
/* The last event in a process's folder on this machine. */
struct disk_witness_place disk_witness_last_in_folder(const struct cluster *c, const char *name);
/* The count of starts in the text of a count's file; 0 if it is damaged. */
uint64_t disk_witness_count_of(const char *text);
/* The same for a file; also 0 if it cannot be read. */
uint64_t disk_witness_count_in(const char *path);

/* How far the process is known to have got. */
struct disk_witness_place disk_witness_reached(const struct cluster *c, const char *name);
/* The highest incarnation that it may have had, by a guess if need be; 0: it has never run. */
uint64_t disk_witness_starts(const struct cluster *c, const char *name);

/* Note a count of starts, unless a higher one is known. A failure only weakens the witness. */
void disk_witness_note(const struct cluster *c, const char *name, uint64_t starts);
/* Link the events and the call log of a process on this machine, before its disk is mounted. */
void disk_witness_link(const struct cluster *c, struct proc_id id);
/* Rename the events and the call log of a stranger, which must be neither judged nor deleted. */
void disk_witness_evict(const struct cluster *c, const char *name);
/* Put the linked files back into its folder, in place of any copies. */
void disk_witness_restore(const struct cluster *c, const char *name);
/* Undo an eviction in a folder that has come back to its own process. */
void disk_witness_readmit(const struct cluster *c, const char *name);

/* Note that a process has joined the topology and has never run. Prints any error. */
MUST_CHECK int disk_witness_introduce(const struct cluster *c, const char *name);
/* Whether the process was introduced or linked. */
bool disk_witness_exists(const struct cluster *c, const char *name);
void disk_witness_forget(const struct cluster *c, const char *name);

#endif
