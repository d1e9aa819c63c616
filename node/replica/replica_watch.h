/* replica_watch: traces what the Raft view shows of a node: the entries of its log, its indexes,
 * its vote, its election timer, and a leader's commit latency and progress with each follower.
 *
 * It compares the replica with what it traced last, so it need not look at every change, and
 * Raft does not depend on it. Of many new entries it traces the first, the last of each term, and
 * the newest few. A reader therefore knows the term of every entry: one that was not traced has the
 * term of the next one that was. */
#ifndef NODE_REPLICA_REPLICA_WATCH_H
#define NODE_REPLICA_REPLICA_WATCH_H

#include "node/replica/replica.h"

#define REPLICA_WATCH_NEWEST   8     /* entries that one look traces with their content */
#define REPLICA_WATCH_LOADED   32    /* the same at the first look, or after a snapshot arrived */
#define REPLICA_WATCH_BYTES    65536 /* of entries that are decoded in a second */
#define REPLICA_WATCH_EVERY_MS 10    /* between two looks, unless it traces every change */

enum replica_watch_pace {
    REPLICA_WATCH_REAL,  /* a pause follows each look that has found something */
    REPLICA_WATCH_EXACT, /* it traces every change, as the checks expect of a simulation */
    REPLICA_WATCH_THIN   /* as REAL, in a simulation; each raft_log says so */
};

/* All zero at first, except for the first two fields. */
struct replica_watch {
    enum replica_watch_pace pace;
    bool timers; /* trace the election timer, which every heartbeat sets */

    struct instant due; /* of the next look */
    uint64_t marks[4];  /* stored, committed, applied, compacted */
    uint64_t term, voted_for;
    bool pre_vote;
    uint64_t expires_ms;
    uint64_t led_term;
    uint64_t match[PROCS_MAX + 1], next[PROCS_MAX + 1];

    struct instant budget_until;
    uint32_t budget; /* bytes that may still be decoded until then */
};

/* Trace what has changed since the last look, if the next one is due. */
void replica_watch_look(struct replica_watch *w, struct replica *r, struct instant now);

#endif
