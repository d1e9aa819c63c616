/* effects: what each fault did, and what all of them did together, computed event by event during
 * a run or after it. */
#ifndef CLUSTER_FIGURES_EFFECTS_H
#define CLUSTER_FIGURES_EFFECTS_H

#include "cluster/figures/downtime.h"
#include "cluster/figures/routing_pause.h"
#include "cluster/figures/timings.h"

struct effect {
    struct site_fault fault;
    struct timings timings;
    uint32_t logged_out, records_cut;
    int64_t *rehomed; /* when each moved device was registered again, after the fault */
};

/* The outages of one kind of user since the first fault. */
struct effects_outages {
    uint32_t hit;      /* users that were out of service at some time */
    uint32_t stranded; /* those of them that still were at the end */
    int64_t longest_us, total_us;
    uint64_t cause; /* the number of the fault behind the longest; 0: none explains it */
};

/* A phone, gateway, agent or dialled number. */
struct effects_user {
    struct downtime downtime;
    uint32_t cause; /* of its present outage: index into `at`, from 1; 0: none */
    bool worked;    /* at the last event */
    bool hit;
    bool talking;    /* it counts in `phones_talking` */
    bool counts;     /* its present outage began after the first fault */
    bool after_call; /* that outage began with the end of a conversation */
};

struct effects_device {
    struct effects_user own, agent;
    int64_t home_at;     /* its last return home; no fault is charged for that */
    struct proc_id node; /* that served it last */
    uint32_t lost_by;    /* the last fault that took its server: index into `at`, from 1 */
    bool waits;          /* it was idle then, and has no new server yet */
    bool kept_call;      /* it has lost its server in a call at some time */
    bool logged_out, was_logged_out; /* for the loss of its phone: in this outage; ever */
};

struct effects {
    struct site_state state;
    struct effect *at; /* in the order of their start, until effects_finish */
    uint32_t n;

    struct effects_outages devices; /* phones and gateways */
    struct effects_outages agents, numbers;
    struct effects_outages logouts; /* the outages of agents that included a forced logout */
    struct effects_outages callers; /* the pauses of routing; `hit` counts them */
    uint32_t phones_talking;        /* phones that are out of service now, but in a conversation */
    uint32_t gateways_hit;          /* the gateways among `devices.hit` */
    uint32_t kept_calls;            /* devices that lost their server in a call */
    uint64_t reached;               /* calls that reached an agent */
    uint32_t ordered_n;             /* after effects_finish: the leading faults that were ordered */

    struct effects_device *by_device; /* by device.v */

    /* The remaining fields are private. */
    int64_t from_us;
    uint32_t over; /* this many leading faults can have no further effect */
    struct routing_pause routing;
    uint32_t routing_cause;
    uint64_t served; /* the nodes that have had a lease since they last joined */
    struct proc_id leader;
    struct proc_id active[PROCS_MAX + 1]; /* the last active side, by the first side of its pair */
};

/* Faults before `from_us` change the state, but are not listed. The topology is borrowed. */
void effects_init(struct effects *all, const struct topology *topology, int64_t from_us);
void effects_deinit(struct effects *all);
void effects_take(struct effects *all, const struct event *e);
/* The run ends: count the outages that are still open, and move the faults that nobody ordered to
 * the end of the list. No event may follow. */
void effects_finish(struct effects *all, int64_t end_us);

/* Whether the fault can have no further effect at that time. */
bool effects_is_over(const struct effects *all, const struct effect *one, int64_t now_us);
/* NULL if no listed fault has that number. */
const struct effect *effects_numbered(const struct effects *all, uint64_t number);

/* After effects_finish: the timings of the run, counted from its first fault. A fault that nobody
 * ordered is the first only if there is no other. */
struct timings effects_from_first(const struct effects *all);
/* After effects_finish: the worst value of each timing over the faults, and their devices
 * together. */
struct timings effects_worst(const struct effects *all);

#endif
