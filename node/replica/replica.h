/* replica: one libraft instance without I/O of its own, which applies what is committed to the
 * registry.
 *
 * This is the only sans-I/O module with callbacks: libraft runs over the `struct raft_io` that the
 * driver provides (disk and TCP, or simulated), and calls in from there. Results are reported
 * through hooks from inside such a callback, or are detected by `replica_poll`, which the driver
 * calls after every event of its loop.
 *
 * A log entry is a format number and a length (4 bytes each, little endian), then a codec batch of
 * `propose` messages, padded to 8 bytes. What arrives while an entry is in flight forms the next
 * (group commit). Only an entry that raft.commands_per_entry keeps from growing does not wait
 * (pipelining). Requests to libraft carry no callback, because not every raft_io could fire one; a
 * request is complete when the applied index reaches it. */
#ifndef NODE_REPLICA_REPLICA_H
#define NODE_REPLICA_REPLICA_H

#include "node/base/members.h"
#include "node/base/raft_cause.h"
#include "node/registry/registry_era.h"
#include "node/registry/registry_snapshot.h"
#include "node/replica/replica_log.h"
#include "proto/world.h"

#include <raft.h>

#define REPLICA_ENTRY_MAX   262144 /* bytes of one log entry */
#define REPLICA_BATCHES_MAX 16384  /* that wait for an entry */
#define REPLICA_FLIGHT_MAX  1024   /* entries of commands that are appended and not yet applied */
#define REPLICA_ADDRESS_LEN 48
#define REPLICA_SENDS       8 /* to a follower, whose times are kept */

struct replica_peer {
    struct proc_id id;
    char address[REPLICA_ADDRESS_LEN]; /* "ip:port", as the raft_io understands it */
};

struct replica_hooks {
    void *context;
    /* A batch was applied on this node, in log order. */
    void (*applied)(void *context, uint64_t index, const struct msg_propose *propose,
                    const struct msg_proposed *proposed);
    /* The result of replica_confirm. If `ok`, everything committed before the request is applied
     * here, up to `index`. Otherwise this node no longer leads. */
    void (*confirmed)(void *context, bool ok, uint64_t index);
};

struct replica_config {
    struct proc_id self;
    const struct topology *topology;
    struct registry *registry; /* borrowed; nobody else applies to it */
    const struct world *world; /* borrowed; for traces only */
    struct raft_io *io; /* borrowed until replica_close is done; start and send get wrapped */
    uint32_t peers_n;   /* all nodes of the topology, this one included */
    struct replica_peer peers[NODES_MAX];
    struct registry_era era; /* that the last recovery or restore began */
    struct replica_hooks hooks;
};

/* What the leader tracks about a follower. Times are in ms, by libraft's clock. */
struct replica_follower {
    uint64_t term, stored;         /* the last entry that it acknowledged in this term */
    uint64_t less_since;           /* since when it denies having that entry; 0: it does not */
    uint64_t heard;                /* the time of its last answer */
    uint64_t lacked, behind_since; /* entries it lacked on returning, and when; 0: not behind */
    uint64_t awaits;               /* notify it that this index is committed; 0: nothing due */
    enum progress progress;        /* as last traced */

    uint64_t sent_at[REPLICA_SENDS]; /* of the latest messages to it, the newest first */
    struct replica_repair {
        uint32_t refusals; /* 0: none is under way */
        uint64_t refused;  /* the first index that it refused */
        uint64_t from;     /* the lowest entry that was sent to it since */
        bool by_snapshot;
    } repair;
};

/* See replica_campaign.h. */
struct replica_campaign {
    bool is_open, pre_vote;
    bool has_won; /* the election by which it leads is traced */
    uint64_t term;
    uint64_t asked, votes; /* sets of nodes */
    enum raft_cause cause;
    enum raft_cause due; /* of an election that the current tick begins; NONE: the timer */
    uint64_t ignored_in; /* the last term in which it has traced an ignored TimeoutNow */
};

/* See replica_handover.h. */
struct replica_handover {
    struct proc_id to; /* none: no handover is under way */
    uint64_t term;
    bool told, was_ready; /* TimeoutNow was sent, and `to` had confirmed the whole log then */
};

/* See replica_change.h. */
struct replica_change {
    uint64_t index, term; /* of the newest entry that was seen uncommitted */
    bool is_open;         /* its fate is not known yet */
    struct proc_id node;
    enum member_change becomes;
    struct proc_id promotee; /* the standby whose catch-up the leader awaits */
    struct proc_id refused;  /* the node and the reason of the last refusal */
    const char *why;
};

/* The last vote request or answer traced for a peer, kept to suppress repeats. */
struct replica_ballot {
    uint64_t term;
    bool pre_vote;
    int64_t value;
    uint64_t at; /* its last repeat, by libraft's clock */
};

/* A large snapshot in progress. It is encoded in slices from a copy of the registry, so that the
 * event loop is not blocked. */
struct replica_taking {
    struct registry *copy; /* NULL: none is being taken */
    struct registry_snapshot_part part;
    struct instant next_at;
    /* The arguments of libraft's snapshot_put call, deferred until the encoding is done. */
    unsigned trailing;
    struct raft_io_snapshot_put *req;
    const struct raft_snapshot *snapshot;
    raft_io_snapshot_put_cb cb;
};

/* How long this node's entries took as a leader, from their append until they were committed and
 * applied. Whoever reports them clears the struct. */
struct replica_commits {
    uint32_t n;
    struct duration sum, longest;
};

/* A batch that waits for an entry. */
struct replica_batch {
    uint32_t len, commands;
};

/* An entry of commands in flight. */
struct replica_flight {
    struct raft_apply request;
    struct instant since;
};

/* See replica_rejoin.h. All zero: the node has its disk. */
struct replica_rejoin {
    bool deaf, abstains;
    const char *why;    /* it abstains; borrowed */
    uint64_t committed; /* the entry that a majority has committed without it; 0: none yet */
};

/* See replica_patience.h. Times are in ms, by libraft's clock. */
struct replica_patience {
    uint64_t term, votes; /* its last campaign, unless it has won that, and who voted for it */
    uint64_t synced_at;   /* when a sync began whose length is not known yet; 0: none */
    uint64_t voted_until; /* after a slow vote, it ignores pre-votes until then */
};

struct replica {
    struct raft raft;
    struct raft_fsm fsm;
    struct replica_config config;

    /* The functions that the seam wraps: those of the raft_io, and libraft's two callbacks. */
    int (*io_start)(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick, raft_io_recv_cb recv);
    raft_io_tick_cb io_tick;
    raft_io_recv_cb io_recv;
    int (*io_send)(struct raft_io *io, struct raft_io_send *req, const struct raft_message *message,
                   raft_io_send_cb cb);
    int (*io_snapshot_get)(struct raft_io *io, struct raft_io_snapshot_get *req,
                           raft_io_snapshot_get_cb cb);
    int (*io_snapshot_put)(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *req,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb cb);
    int (*io_load)(struct raft_io *io, raft_term *term, raft_id *voted_for,
                   struct raft_snapshot **snapshot, raft_index *first, struct raft_entry *entries[],
                   size_t *n);
    int (*io_set_term)(struct raft_io *io, raft_term term);
    int (*io_set_vote)(struct raft_io *io, raft_id id);
    int (*io_truncate)(struct raft_io *io, raft_index index);
    int (*io_append)(struct raft_io *io, struct raft_io_append *req,
                     const struct raft_entry entries[], unsigned n, raft_io_append_cb cb);

    struct raft_entry *loaded; /* from the disk, until replica_seam_own_loaded; borrowed */
    size_t loaded_n;

    struct raft_message *receiving; /* being handled by libraft; NULL: none */
    uint64_t last_index, last_term; /* the end of the log before that message */
    uint64_t kept_term;             /* the term that is on disk */
    bool refusing;                  /* libraft is refusing a message of an earlier term */

    struct replica_follower followers[PROCS_MAX];
    struct replica_ballot asked[PROCS_MAX], answered[PROCS_MAX];
    struct members members; /* as last traced */
    uint64_t dismissed;     /* index of the entry that removed this node, per a leader; 0: none */
    uint64_t leader_commit; /* the commit index in a leader's latest AppendEntries */
    uint64_t led_since, ticked_at, leader_heard, dismissed_at; /* by libraft's clock */
    struct replica_rejoin rejoin;
    struct replica_patience patience;
    struct replica_campaign campaign;
    struct replica_handover handover;
    struct replica_change changing;
    bool snapshot_ordered;
    uint32_t snapshot_every;
    uint64_t rests_until; /* by libraft's clock; see replica_fsm_rests */
    struct replica_taking taking;
    struct replica_commits commits;

    struct raft_change change;
    struct raft_barrier barrier;
    struct raft_transfer transfer;

    bool running, closed;
    bool barrier_busy, confirm_wanted, confirm_busy;
    enum err failure;          /* ERR_OK: none */
    struct instant barrier_at; /* when the latest barrier was submitted */
    struct instant passed;     /* when the latest committed barrier was submitted */
    uint64_t serving_term;     /* the last term in which our barrier committed; 0: none */
    enum raft_role standing;   /* as last noticed */
    uint64_t term;             /* as last noticed */

    const bool *timers_held; /* borrowed; may be NULL. See replica_timers_held. */

    bool ticked;        /* the first tick has run */
    unsigned drawn;     /* libraft's random state when the seam last drew a timeout */
    uint64_t lost_term; /* the term in which the leader's connection closed */
    struct instant lost_at, lost_until; /* the next and the last time to campaign after that */
    struct duration round_trip;         /* of a slowed network; lengthens the pause between those */
    uint64_t insists_in;                /* the term in which it gives way to nobody */
    uint64_t unopposed_until;           /* on libraft's clock; see replica_ask_unopposed */
    uint64_t contradicted_in;           /* the last term in which a leader had another log */
    bool gave_way;                      /* to another candidate: its own pre-vote is void */
    struct instant timeout_at; /* when the election timer expires, if before the next tick */
    uint64_t hashed;           /* index of the last hash that was traced */
    size_t log_bytes;          /* applied since the last snapshot */
    size_t next_len;           /* of `next` */
    uint32_t batches_n, flight_first, flight_n;
    /* The large fields come last: replica_init does not clear them, so unused pages stay
     * untouched. */
    uint8_t next[REPLICA_ENTRY_MAX]; /* the waiting batches, packed */
    struct replica_batch batches[REPLICA_BATCHES_MAX];
    struct replica_flight flight[REPLICA_FLIGHT_MAX]; /* a ring */
    struct msg decoded, answer;
    struct replica_log log; /* a copy for display */
};

/* Make a stopped replica over `config->io`.
 *
 * Errors   ERR_INVALID, ERR_MEMORY, ERR_IO: libraft refuses; nothing is to be closed */
MUST_CHECK enum err replica_init(struct replica *r, const struct replica_config *config);
/* Load the disk synchronously and start. The very first start also writes the initial membership to
 * disk; later starts keep the stored one.
 *
 * Errors   ERR_IO, ERR_CORRUPT: the disk; replica_close must still be called */
MUST_CHECK enum err replica_start(struct replica *r);
/* Begin to close. replica_closed() becomes true in a callback of the raft_io; only then may `r` be
 * freed. */
void replica_close(struct replica *r);
bool replica_closed(const struct replica *r);

/* After every event of the loop: notice leadership, submit pending batches. */
void replica_poll(struct replica *r, struct instant now);
/* Trace what libraft's last step has done to an election, a handover or a change of the members. */
void replica_notice(struct replica *r);
struct instant replica_deadline(const struct replica *r);

/* Leader only: add a batch (a MSG_PROPOSE) to those that wait for a log entry.
 * Errors   ERR_STATE: not the leader; ERR_FULL: too many wait, retry after a commit */
MUST_CHECK enum err replica_submit(struct replica *r, const struct msg *propose);
/* Leader only: confirm the leadership with a barrier entry. The `confirmed` hook is called once for
 * all requests that were made before the barrier was submitted.
 * Errors   ERR_STATE: not the leader */
MUST_CHECK enum err replica_confirm(struct replica *r);

/* The connection to `peer` closed; this is a hint, not proof. If the peer is the leader, this node
 * recognises no leader until it hears one, and asks for pre-votes at once, the voters one after the
 * other so that they do not split the vote; if their requests cross, all but one give way. A voter
 * that still hears the leader grants no pre-vote, and the leader stays. Does nothing if the site
 * has turned fast failover off. */
void replica_peer_lost(struct replica *r, struct instant now, struct proc_id peer);

/* For a leader without a lease: try to hand over to the responsive voter with the longest log. */
void replica_yield(struct replica *r);

/* Transfer the leadership to a given voter; replica_leader shows whether it took over.
 * Errors   ERR_STATE    not the leader, or already handing over
 *          ERR_INVALID  it is not another voter */
MUST_CHECK enum err replica_transfer(struct replica *r, struct proc_id to);

/* Give way to no other candidate until the term changes, so that a split vote can be shown. */
void replica_insist(struct replica *r);

/* Make the election timer expire now. The node insists on that campaign.
 * Errors   ERR_STATE: this node leads or has no vote, so it has no such timer */
MUST_CHECK enum err replica_time_out(struct replica *r);

/* For one election timeout, ask for votes as after a handover: no voter may refuse because it has
 * just heard a leader. */
void replica_ask_unopposed(struct replica *r);

/* Whether a simulated exercise holds the election timers. Until it lets them run, only
 * replica_time_out begins an election, and a leader without a majority goes on leading. */
bool replica_timers_held(const struct replica *r);

/* Forget the leader, as after an election timeout without a message from it. */
void replica_forget_leader(struct replica *r);

/* Take a snapshot with the next tick, unless the last one holds all that is applied. */
void replica_compact(struct replica *r);

/* A page of the log, as replica_log_page. */
void replica_read_log(const struct replica *r, uint64_t after, uint32_t skip, struct msg *scratch,
                      struct msg_op_log *ret_page);

/* Whether this node leads. A new leadership counts only once replica_poll has noticed it. */
bool replica_leads(const struct replica *r);
/* Whether this node leads and has committed a barrier in its term. */
bool replica_serving(const struct replica *r);
/* When the latest committed barrier was submitted: a majority followed this node after that. */
struct instant replica_passed(const struct replica *r);
/* The leader as this node knows it; none: unknown. */
struct proc_id replica_leader(const struct replica *r);
uint64_t replica_term(const struct replica *r);
enum raft_role replica_state(const struct replica *r);
/* Index of the last applied log entry, barriers included. */
uint64_t replica_applied(const struct replica *r);
uint64_t replica_committed(const struct replica *r);
uint64_t replica_last(const struct replica *r);
/* Whether the log lacks entries that a leader has reported as committed. */
bool replica_trails(const struct replica *r);
/* Index of the last entry that is on this node's disk. */
uint64_t replica_stored(const struct replica *r);
/* Index that the last snapshot covers, taken here or installed; 0: none. One that is just being
 * installed counts. */
uint64_t replica_snapshot(const struct replica *r);
/* The error that stopped the replica, or ERR_OK. After an error the process must end: its disk is
 * not trusted. */
enum err replica_failure(const struct replica *r);

#endif
