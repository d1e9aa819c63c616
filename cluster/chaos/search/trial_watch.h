/* trial_watch: what has happened in a trial so far, by its events. The same sights are the cues at
 * which a step is aimed, the goals of `--find`, and the harm that a bug does. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_WATCH_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_WATCH_H

#include "cluster/chaos/search/trial.h"
#include "cluster/sim/sim_world.h"

#define TRIAL_WATCH_ENTRIES 512 /* later entries are not watched */

enum trial_watch_sight {
    TRIAL_WATCH_NONE,

    /* Cues. */
    TRIAL_WATCH_VOTED, /* for another server */
    TRIAL_WATCH_ELECTED,
    TRIAL_WATCH_APPENDED, /* by a leader */
    TRIAL_WATCH_RECEIVED, /* a follower has a new entry, but not yet on its disk */
    TRIAL_WATCH_ON_MAJORITY,
    TRIAL_WATCH_COMMITTED, /* by a leader */
    TRIAL_WATCH_ANSWERED,  /* a write */

    /* Goals; trial_quest.c has their sentences. */
    TRIAL_WATCH_SPLIT_VOTE,
    TRIAL_WATCH_TWO_LEADERS,
    TRIAL_WATCH_OVERWRITTEN,
    TRIAL_WATCH_OVERWRITTEN_ON_MAJORITY,
    TRIAL_WATCH_SHORTER_LOG_WINS,
    TRIAL_WATCH_SNAPSHOT_INSTALLED,
    TRIAL_WATCH_STALE_READ,
    TRIAL_WATCH_UNANSWERED_SURVIVES,

    /* Harm. */
    TRIAL_WATCH_TERM_WON_TWICE,
    TRIAL_WATCH_LOST_WRITE, /* it was acknowledged, and another entry is committed in its place */
    TRIAL_WATCH_DOUBLED_WRITE,
    TRIAL_WATCH_STALE_LINEARIZABLE_READ,
    TRIAL_WATCH_SIGHTS
};

/* The elections that no `time_out` has begun: those of timers, and of handovers. */
struct trial_watch_timers {
    uint32_t n;
    struct proc_id server; /* of the last */
    int64_t at_us;
};

struct trial_watch_seen {
    uint32_t n;
    struct proc_id server;       /* of the last time */
    struct proc_id first_server; /* and of the first */
    int64_t first_us;
    struct trial_watch_timers timers; /* until the first */
};

struct trial_watch_server {
    bool leads;
    bool is_told_to_stand; /* by a step, and it has not done so yet */
    int64_t term;
    int64_t vote_term, led_term;
    struct proc_id vote;
    int64_t outvotes_in; /* the last term in which a server with a longer log voted for it */
    int64_t last, stored, committed;
    int64_t terms[TRIAL_WATCH_ENTRIES];    /* by index; 0: unknown */
    bool on_majority[TRIAL_WATCH_ENTRIES]; /* at some time */
};

struct trial_watch_request {
    struct event asked;
    bool is_open, is_unanswered;
    int64_t index;     /* a write: of its entry, once it is acknowledged */
    uint32_t newest;   /* a read: the newest write that was acknowledged before it, from 1 */
    uint64_t appliers; /* a write: the servers that have applied it in their present life */
};

/* All zero at first. */
struct trial_watch {
    struct trial_watch_seen seen[TRIAL_WATCH_SIGHTS];
    struct trial_watch_timers timers;

    size_t read; /* events */
    struct members members;
    struct trial_watch_server servers[TRIAL_SERVERS_MAX + 1];
    struct {
        int64_t term; /* of the entry that was committed first */
        bool is_contested, is_acknowledged;
    } committed[TRIAL_WATCH_ENTRIES];
    uint32_t requests_n;
    struct trial_watch_request requests[TRIAL_STEPS_MAX];
};

/* Read the events that are new. */
void trial_watch_look(struct trial_watch *w, const struct sim_world *world);

#endif
