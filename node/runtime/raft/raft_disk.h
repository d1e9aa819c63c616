/* raft_disk: libraft's I/O for a real process: the log and snapshots on disk, and messages over
 * raft_tcp. It adds two things that libraft lacks: a check of the files before the start, and the
 * mark, a file with the highest index that the log has reached. */
#ifndef NODE_RUNTIME_RAFT_RAFT_DISK_H
#define NODE_RUNTIME_RAFT_RAFT_DISK_H

#include "node/replica/replica.h"
#include "node/runtime/raft/raft_greeting.h"

#define RAFT_DISK_TEXT_LEN 512

struct uv_loop_s;
struct raft_disk;

struct raft_disk_config {
    struct uv_loop_s *loop;
    const char *folder;                     /* exists; belongs to this process */
    const char *state_dir;                  /* for raft_reached.h; NULL: nothing is noted */
    const struct raft_greeting_peers *book; /* this node and its peers; copied */
    /* Whether another folder has taken the place of this one. NULL: that cannot happen. */
    bool (*is_gone)(void);
    void *context;
    /* A connection from a peer closed; meant for member_peer_lost. */
    void (*peer_lost)(void *context, struct proc_id peer);
    /* A connection was refused because it is not from a node of this cluster. */
    void (*refused)(void *context, enum err why);
    /* As in struct raft_tcp_config. */
    void (*greeted)(void *context, struct proc_id peer, uint64_t cluster);
    /* Storage failed (ERR_IO), or the port is taken (ERR_IN_USE): log `what` and end the process;
     * the log is not trusted any more. */
    void (*failed)(void *context, enum err why, const char *what);
    /* Storage is blocked, and will resume when it can: log `what`. */
    void (*waits)(void *context, const char *what);
};

/* Read all files of a folder as libraft would, but refuse what libraft would overlook: a truncated
 * or damaged closed segment, a gap, a damaged open segment that goes on with valid data or ends
 * below the mark, a bad snapshot. A torn last write above the mark is fine. The only change
 * on disk is that of raft_metadata_undo_bootstrap.
 *
 * ret_text  empty, or a sentence that names the file; a warning if the result is ERR_OK
 * Errors    ERR_CORRUPT, ERR_IO; the folder is then unchanged */
MUST_CHECK enum err raft_disk_check(const char *folder, char ret_text[RAFT_DISK_TEXT_LEN]);

/* Whether this folder has a metadata file, which holds libraft's term and vote. Also true if that
 * cannot be determined. */
bool raft_disk_has_vote(const char *folder);

/* Create the I/O. It does not verify the files: call raft_disk_check first.
 * Errors   ERR_IO: nothing is created */
MUST_CHECK enum err raft_disk_new(const struct raft_disk_config *config, struct raft_disk **ret);
/* For struct member_config; valid until raft_disk_free. */
struct raft_io *raft_disk_io(struct raft_disk *d);
/* Only after member_closed(), or if it was never initialised. The loop must run once more. */
void raft_disk_free(struct raft_disk **d);
/* A peer has closed its connection. libraft would notice that its own connection to that peer is
 * dead only by writing to it; redial now so that this does not cost a vote. */
void raft_disk_redial(struct raft_disk *disk, struct proc_id peer);

#endif
