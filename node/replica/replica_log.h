/* replica_log: a view of the Raft log for people to read.
 *
 * libraft does not expose its log, but every change to it goes through the raft_io, so its load,
 * append, truncate and snapshot_put pass through here. The last entries are remembered, committed
 * or not, and the newest ones with their content. Nothing that libraft does depends on it. */
#ifndef NODE_REPLICA_REPLICA_LOG_H
#define NODE_REPLICA_REPLICA_LOG_H

#include "proto/msg.h"

#include <raft.h>

#define REPLICA_LOG_ROWS  1024    /* entries */
#define REPLICA_LOG_BYTES 1048576 /* for the content of all entries together */

struct replica_log_row {
    uint64_t term;
    enum log_entry kind;
    uint32_t bytes;
    uint64_t at; /* the position of its content in `store` */
};

struct replica_log {
    int (*load)(struct raft_io *io, raft_term *term, raft_id *voted_for,
                struct raft_snapshot **snapshot, raft_index *start_index,
                struct raft_entry *entries[], size_t *n_entries);
    int (*append)(struct raft_io *io, struct raft_io_append *req, const struct raft_entry entries[],
                  unsigned n, raft_io_append_cb cb);
    int (*truncate)(struct raft_io *io, raft_index index);
    int (*snapshot_put)(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
                        const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb);
    uint64_t first, next;                          /* indices that are remembered: [first, next) */
    struct replica_log_row rows[REPLICA_LOG_ROWS]; /* index i is rows[i % REPLICA_LOG_ROWS] */
    uint64_t changed; /* the lowest index that was added or removed since replica_log_changed */
    uint64_t stored;  /* total ever stored; `store` has the newest */
    uint8_t store[REPLICA_LOG_BYTES];
};

/* Wrap the functions of the io of the replica that this log belongs to. */
void replica_log_init(struct replica_log *l, struct raft_io *io);

/* Fill a page, except for commit, applied and snapshot, with the entries after `after`, omitting
 * the first `skip` commands of the first entry. `scratch` is overwritten. */
void replica_log_page(const struct replica_log *l, uint64_t after, uint32_t skip,
                      struct msg *scratch, struct msg_op_log *ret_page);

/* The lowest index at which the log has changed since the last call; UINT64_MAX if it has not. */
uint64_t replica_log_changed(struct replica_log *l);

/* What an entry holds, in brief. */
struct replica_log_summary {
    struct msg_op_log_row first; /* its first command; `kept` is false if the content is gone */
    uint32_t alike;              /* commands that differ from the first only in their device */
    bool others;                 /* it has other commands, too */
};

/* The row of a remembered entry; NULL for any other index. */
const struct replica_log_row *replica_log_row(const struct replica_log *l, uint64_t index);
/* Summarise a remembered entry. `scratch` is overwritten. */
void replica_log_summarise(const struct replica_log *l, uint64_t index, struct msg *scratch,
                           struct replica_log_summary *ret);

#endif
