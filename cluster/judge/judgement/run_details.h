/* run_details: the single events and legs of a run that its report lists or draws. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_RUN_DETAILS_H
#define CLUSTER_JUDGE_JUDGEMENT_RUN_DETAILS_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/figures/node_deaths.h"
#include "cluster/judge/reader/sorted_keys.h"

#define RUN_DETAILS_MOMENTS_MAX 80
#define RUN_DETAILS_TOUCHED_MAX 200
#define RUN_DETAILS_OWNERS_MAX  8

/* What a SIP device did. */
struct run_details_sip {
    struct proc_id owners[RUN_DETAILS_OWNERS_MAX];
    uint32_t owners_n; /* may be more than are kept */
    struct proc_id last_owner;
    uint32_t calls, messages;
    struct event last; /* its last message; EVENT_NONE: it sent none */
};

struct run_details {
    struct event moments[RUN_DETAILS_MOMENTS_MAX];       /* the first faults and changes of roles */
    struct history_leg touched[RUN_DETAILS_TOUCHED_MAX]; /* preserved, or dropped in setup */
    uint64_t moments_n, touched_n;                       /* may be more than are kept */
    struct sorted_keys answers, hang_ups; /* the times at which talks began and ended */
    struct node_deaths deaths;
    struct run_details_sip *sip; /* by device.v; NULL if the site has no SIP device */
    uint32_t devices_n;
    int64_t from_us;
};

/* No moment before `from_us` is listed. */
void run_details_init(struct run_details *d, const struct topology *topology, int64_t from_us);
/* All zero is fine. */
void run_details_deinit(struct run_details *d);
void run_details_take(struct run_details *d, const struct event *e);
void run_details_take_leg(struct run_details *d, const struct history_leg *leg, bool touched);
/* After the last leg: sort the times. */
void run_details_finish(struct run_details *d);

#endif
