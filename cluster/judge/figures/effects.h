/* effects: what each fault did, and what all of them did together, computed event by event during
 * a run or after it. */
#ifndef CLUSTER_JUDGE_FIGURES_EFFECTS_H
#define CLUSTER_JUDGE_FIGURES_EFFECTS_H

#include "cluster/judge/figures/downtime.h"
#include "cluster/judge/figures/node_deaths.h"
#include "cluster/judge/figures/routing_pause.h"
#include "cluster/judge/figures/stalls.h"
#include "cluster/judge/figures/timings.h"

struct effect {
    struct site_fault fault;
    struct timings timings;
    bool stall;             /* a hang that nobody ordered, and that is one of `stalls` */
    bool silenced, noticed; /* it has silenced a link; a process has reported that */
    uint32_t logged_out, records_cut;
    uint32_t records_awaited; /* cut, but no logger has seen them yet */
    int64_t *rehomed;         /* when each moved device was registered again, after the fault */
    uint8_t *counted;         /* by device.v, a bit for each effects_count; NULL until the first */
};

/* The outages of one kind of user since the first fault. */
struct effects_outages {
    uint32_t hit;      /* users that were out of service at some time */
    uint32_t stranded; /* those of them that still were at the end */
    int64_t longest_us, total_us;
    uint64_t cause; /* the number of the fault behind the longest; 0: none explains it */
};

/* What an outage is put down to. */
enum effects_blame {
    EFFECTS_UNEXPLAINED,
    EFFECTS_FAULT,
    EFFECTS_STALL,
    EFFECTS_HOMING, /* an agent is logged out when its phone goes home */
    EFFECTS_ANY,    /* all of these, at their full length */
    EFFECTS_BLAMES
};

/* The outages with one blame. Except under STALL and ANY, their lengths are without stalls. */
struct effects_account {
    struct effects_outages devices; /* phones and gateways */
    struct effects_outages agents, numbers;
    struct effects_outages logouts; /* the outages of agents that included a forced logout */
    struct effects_outages callers; /* the pauses of routing; `hit` counts them */
    uint32_t gateways_hit;          /* the gateways among `devices.hit` */
};

/* A phone, gateway, agent or dialled number. */
struct effects_user {
    struct downtime downtime;
    uint32_t cause; /* of its present outage: index into `at`, from 1; 0: none */
    enum effects_blame blame;
    bool worked; /* at the last event */
    bool hit[EFFECTS_BLAMES];
    bool crippled;   /* it counts in `crippled` */
    bool talking;    /* it counts in `phones_talking` */
    bool counts;     /* its present outage began after the first fault, and against its will */
    bool after_call; /* that outage began with the end of a conversation */
};

struct effects_device {
    struct effects_user own, agent;
    struct call_id sip_call; /* of a SIP device: its last established call, unless it was dropped */
    struct call_id sip_kept; /* the one for which it counts in `kept_calls` */
    struct proc_id node;     /* that served it last */
    uint32_t lost_by;        /* the last fault that took its server: index into `at`, from 1 */
    uint32_t last_cut;       /* index into `cuts`, from 1 */
    bool went_home;          /* since its agent's login; no fault is charged for that */
    bool waits;              /* it was idle when it lost its server, and has no new one yet */
    bool kept_call;          /* it has lost its server in a call at some time */
    bool sip_served, sip_talked; /* of a SIP device, at the last event */
    bool logged_out;             /* its agent, for the loss of the phone, in this outage */
    bool logged_out_homing;      /* that was because the phone went home */
    bool was_logged_out[EFFECTS_BLAMES];
};

/* A time without a leader, or without control, that a fault has caused (effects_due.h). */
struct effects_wait {
    int64_t since_us; /* 0: there is none */
    uint64_t cause;   /* the fault's number */
};

struct effects {
    struct site_state state;
    struct effect *at; /* in the order of their start, until effects_finish */
    uint32_t n;

    /* A process reports a stall only afterwards, so the caller adds all before the first event. */
    struct stalls stalls;
    bool stalled; /* a stall caused an outage, or was taken off one */
    struct effects_account by[EFFECTS_BLAMES];
    uint32_t phones_talking; /* phones that are out of service now, but in a conversation */
    uint32_t kept_calls;     /* devices that lost their server in a call */
    uint64_t reached;        /* calls that reached an agent */
    uint32_t ordered_n;      /* after effects_finish: the leading faults that were ordered */
    uint32_t faults_n;       /* likewise, those that are no stalls */

    struct effects_device *by_device; /* by device.v */

    /* The remaining fields are private. */
    int64_t from_us;
    uint32_t over; /* this many leading faults can have no further effect */
    struct routing_pause routing;
    bool routing_closed;   /* the uncharged part of the pause had a time without any number */
    int64_t busy_from_us;  /* since when callers only wait for busy agents; 0: they do not */
    int64_t busy_until_us; /* the end of the last such wait that was too long to count as a cost */
    uint32_t routing_cause;
    enum effects_blame routing_blame;
    uint32_t crippled;   /* agents, gateways and numbers that a fault keeps out of service now */
    int64_t crippled_us; /* when there last was one */
    struct effects_cut *cuts; /* one for each record that was cut short */
    size_t cuts_n, cuts_room;
    uint64_t served; /* the nodes that have had a lease since they last joined */
    struct proc_id leader;
    struct timings due, due_to; /* the longest waits so far, and their faults (effects_due.h) */
    struct effects_wait leaderless;
    struct effects_wait uncontrolled[PROCS_MAX + 1]; /* of a pair, by its first side */
    uint64_t control;                                /* that of the state, at the last event */
    struct node_deaths deaths;
    struct proc_id active[PROCS_MAX + 1]; /* the last active side, by the first side of its pair */
};

/* Faults before `from_us` change the state, but are not listed. The topology is borrowed. */
void effects_init(struct effects *all, const struct topology *topology, int64_t from_us);
void effects_deinit(struct effects *all);
void effects_take(struct effects *all, const struct event *e);
/* The events so far only stood for a trimmed part, which ends at `from_us`. If somebody is out of
 * service then, list the faults that last, and time them and the outages from there. */
void effects_resume(struct effects *all);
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
