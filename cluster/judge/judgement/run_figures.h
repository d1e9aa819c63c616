/* run_figures: all figures of a recorded run, from one pass of the reducer over its events and one
 * over the fleet's call log. The summary, the JSON, the tiles and the charts only print them. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_RUN_FIGURES_H
#define CLUSTER_JUDGE_JUDGEMENT_RUN_FIGURES_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/figures/catch_up.h"
#include "cluster/judge/figures/client_figures.h"
#include "cluster/judge/figures/clients.h"
#include "cluster/judge/figures/dropped_calls.h"
#include "cluster/judge/figures/effects.h"
#include "cluster/judge/figures/exercised.h"
#include "cluster/judge/figures/raft_story.h"
#include "cluster/judge/figures/replication.h"
#include "cluster/judge/figures/tradeoff.h"
#include "cluster/judge/judgement/run_details.h"

/* What was in service from one moment until the next sample. */
struct run_sample {
    int64_t at_us;
    uint16_t served[NODES_MAX + 1]; /* phones and gateways, by node; at 0 those in an outage */
    uint16_t talking;               /* phones that keep a call without a server */
    uint16_t agents;
    uint64_t control; /* the PG sides that have control */
};

struct run_figures {
    /* The span of the figures. It begins with the run, or with its scenario if the cluster was up
     * before. It ends as outages_run_end_us. */
    int64_t begin_us, end_us;
    struct effects effects;
    struct stalls_sum stalls; /* since the first fault */
    struct clients clients;
    struct tradeoff tradeoff;
    struct exercised exercised;
    struct exercised since_fault; /* without the set-up; in a run without a fault, with it */
    struct run_sample *samples;   /* one for each millisecond with a change */
    size_t samples_n;
    uint64_t preserved, dropped_in_setup; /* legs */
    uint64_t disconnected;                /* outside callers whose call a failure ended */
    int64_t media_gap_us;                 /* the longest pause of an established call's media */
    int64_t clock_margin_us;              /* as history_clock_margin_us */
    uint32_t tampered; /* how often a Raft message was dropped, delayed or duplicated */
    uint32_t eras;     /* how often a recovery or a restore replaced the registry */
    struct run_details details;
    struct replication replication;
    struct catch_up catch_up;
    struct client_figures client;
    struct raft_story *story; /* NULL unless the cluster has only Raft */
    /* From the first fault to the end of the last; without faults, of the whole run. */
    struct replication_sum replicated;
    int64_t median_lag;
    struct waits_sum written, read;
    struct throughput_sample write_rate, read_rate;

    /* The remaining fields are private. */
    struct tradeoff_counter counter;
    int64_t election_us; /* the first that began under a schedule of the workload; 0: none */
    bool has_begun, has_fault;
    struct dropped_calls dropped;
    int64_t term; /* the highest that a node has reported */
    size_t samples_room;
    int64_t rehearsed_us, next_us; /* the events before next_us were taken */
    int64_t resume_us;             /* the cut of a trimmed run, until the events have reached it */
    int64_t *preserved_us; /* by device.v: when its call was last preserved before the span */
};

/* `outline` is that of the whole run (run_outline.h), and its topology is borrowed. */
void run_figures_init(struct run_figures *f, const struct history *outline);
/* Take the events of the next piece of the run, as far as they are new. */
void run_figures_take(struct run_figures *f, const struct history *piece);
void run_figures_take_leg(struct run_figures *f, const struct history_leg *leg);
/* After all pieces and legs. */
void run_figures_finish(struct run_figures *f);
/* All zero is fine. */
void run_figures_free(struct run_figures *f);
/* The sample in force at that time; before the first one, nothing is in service. */
struct run_sample run_figures_at(const struct run_figures *f, int64_t at_us);
/* Whether the machine held the process up, and the run does not count that as a fault. */
bool run_figures_is_stall(const struct run_figures *f, const struct history_outage *o);
/* Find the next period in which no side of a PG pair had control, after one has had it. `*cursor`
 * is 0 at first. Returns false if there is none. */
bool run_figures_next_gap(const struct run_figures *f, uint64_t sides, size_t *cursor,
                          int64_t *ret_from_us, int64_t *ret_until_us);

#endif
