/* sim_disk: the disk of a simulated process, as its raft sees it: term, vote, log, snapshots.
 *
 * It outlives the process. Synced data stays; unsynced data is lost when the machine crashes,
 * except for a random part that had already been written, whose last record may be torn. Each
 * record has a checksum: a torn, unsynced tail is cut when the disk is loaded; damage to synced
 * data is found there, and refused.
 *
 *   append, truncate, install ──> written, one after the other ──(latency)──> synced
 *                                    └── crash: a prefix stays, the next record perhaps torn
 *
 * Writes that come while another is going on share the next one (group commit). Term, vote and
 * bootstrap are stored when the call returns, and sim_disk_block says when that would have been. A
 * snapshot is stored completely or not at all. */
#ifndef CLUSTER_SIM_SIM_DISK_H
#define CLUSTER_SIM_SIM_DISK_H

#include "node/base/err.h"
#include "node/base/time.h"

#include <stddef.h>
#include <stdint.h>

struct raft_configuration;
struct raft_entry;
struct raft_snapshot;
struct sim_disk;

/* The faults of a disk; all zero: none. They apply to writes and reads that end from now on. */
struct sim_disk_faults {
    /* The latency of a write with its sync. Both 0: SIM_DISK_MIN_US to SIM_DISK_MAX_US. */
    struct duration write_min, write_max;
    struct duration slow; /* added to each sync of a file */
    /* No operation ends before this time, by the process's clock; 0: no stall. */
    struct instant stall_until;
    uint64_t capacity; /* bytes for log and snapshots; 0: no limit */
    bool full;         /* appends and snapshots fail with RAFT_NOSPACE */
    bool io_error;     /* everything fails with RAFT_IOERR */
};

#define SIM_DISK_MIN_US       100
#define SIM_DISK_MAX_US       400
#define SIM_DISK_BYTES_PER_US 200 /* a long write or read takes longer */

/* An empty disk. All its randomness comes from `seed`. */
struct sim_disk *sim_disk_new(uint64_t seed);
/* Only when no sim_raft uses it. */
void sim_disk_free(struct sim_disk **disk);

/* Set the faults from now on. After a process has seen an error, all its writes fail whatever is
 * set: it must end. */
void sim_disk_set(struct sim_disk *disk, const struct sim_disk_faults *faults);
/* End the wait of the pending operations, as the heal of a slow disk does in rehome-disk. */
void sim_disk_hurry(struct sim_disk *disk, struct instant now);

/* The machine of the process crashed: lose unsynced data. The process is dead too: call this after
 * sim_raft_free, or right before it. The faults stay as they are. */
void sim_disk_crash(struct sim_disk *disk);

/* Flip one synced bit of a log entry or the snapshot. The next load returns RAFT_CORRUPT, unless
 * the running process overwrites it first. false: there is nothing to damage. */
bool sim_disk_damage(struct sim_disk *disk);

/* Replace all content by this snapshot and its term, while no process uses the disk. */
void sim_disk_install(struct sim_disk *disk, const struct raft_snapshot *snapshot);

/* Let the first start find this log, and the current term `term`. The first entry must be of
 * term 1, and will list the members. The others are barriers. `terms` is borrowed. */
void sim_disk_preset(struct sim_disk *disk, const uint32_t *terms, uint32_t n, uint32_t term);

struct sim_disk_stats {
    uint64_t term, vote;  /* vote 0: none in that term */
    uint64_t first, last; /* indexes of the log as written; last < first: it is empty */
    uint64_t synced;      /* last entry (or snapshot index) that survives any crash */
    uint64_t snapshot;    /* index of the snapshot; 0: none */
    uint64_t bytes;       /* used by the log and the snapshot */
    uint64_t lost;        /* unsynced entries lost in crashes */
    uint64_t torn;        /* log entries that crashes left torn */
    uint64_t appends, snapshots, failed; /* writes that succeeded, and that failed */
};
struct sim_disk_stats sim_disk_stats(const struct sim_disk *disk);
/* The term of the synced entry at `index`; 0 if there is none, or if it was compacted. */
uint64_t sim_disk_term_at(const struct sim_disk *disk, uint64_t index);

/* A checksum of what a load would see; equal disks have equal checksums. */
uint64_t sim_disk_digest(const struct sim_disk *disk);

/* -- For sim_raft. Results are libraft's error codes; sim_disk_pop returns each `tag`. -- */

int sim_disk_set_term(struct sim_disk *disk, uint64_t term);
int sim_disk_set_vote(struct sim_disk *disk, uint64_t vote);
/* The process syncs a term or a vote, and does nothing else until sim_disk_block_end. Returns false
 * if the disk has no fault that delays it: that sync then takes no time. */
bool sim_disk_block(struct sim_disk *disk, struct instant now);
struct instant sim_disk_block_end(const struct sim_disk *disk);
/* RAFT_CANTBOOTSTRAP: the disk is not new. */
int sim_disk_bootstrap(struct sim_disk *disk, const struct raft_configuration *configuration);
/* Force a configuration by appending it to the log. */
int sim_disk_recover(struct sim_disk *disk, const struct raft_configuration *configuration);
/* Implements raft_io.load. Cuts off a torn tail; what was loaded counts as synced. */
int sim_disk_load(struct sim_disk *disk, uint64_t *ret_term, uint64_t *ret_vote,
                  struct raft_snapshot **ret_snapshot, uint64_t *ret_first,
                  struct raft_entry **ret_entries, size_t *ret_n);

/* Copies the entries. */
void sim_disk_append(struct sim_disk *disk, struct instant now, void *tag,
                     const struct raft_entry *entries, unsigned n);
/* Drop the entry at `index` and what follows. Its completion is not reported. */
void sim_disk_truncate(struct sim_disk *disk, struct instant now, uint64_t index);
/* Copies the snapshot. With `trailing` 0 it replaces the log, in order with the appends. Otherwise
 * the log keeps `trailing` entries before the snapshot. */
void sim_disk_put(struct sim_disk *disk, struct instant now, void *tag, unsigned trailing,
                  const struct raft_snapshot *snapshot);
/* Begin to read the snapshot. The result is the one that is newest when the read ends. */
void sim_disk_get(struct sim_disk *disk, struct instant now, void *tag);

struct sim_disk_end {
    void *tag; /* NULL for a failed truncation */
    int code;
    struct raft_snapshot *snapshot; /* of a successful get; the caller owns it */
};
struct instant sim_disk_deadline(const struct sim_disk *disk);
/* The next operation that ended by `now`; false: none. */
bool sim_disk_pop(struct sim_disk *disk, struct instant now, struct sim_disk_end *ret);
/* The process is gone, so completions are no longer reported. Pending writes reach the disk by the
 * next load, unless the machine crashes before. */
void sim_disk_leave(struct sim_disk *disk);
/* KiB that are free, as libraft counts them (at most UINT16_MAX). */
unsigned short sim_disk_room(const struct sim_disk *disk);

#endif
