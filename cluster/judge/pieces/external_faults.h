/* external_faults: faults that the command did not cause: a process was killed, stopped or
 * restarted by another tool or the kernel, it crashed, or its machine was turned off. The judges
 * need these just as they need ordered faults. */
#ifndef CLUSTER_JUDGE_PIECES_EXTERNAL_FAULTS_H
#define CLUSTER_JUDGE_PIECES_EXTERNAL_FAULTS_H

#include "cluster/judge/check/history/history.h"

/* The text of a process's start if its machine had also rebooted. */
#define EXTERNAL_FAULTS_BOOT "boot"

struct external_faults;

/* Begin to infer unlogged faults and their ends. Before `cut_us` (0: no trim) too few events are
 * left to infer from. */
struct external_faults *external_faults_new(const struct topology *topology, int64_t cut_us);
/* Every end of a process is logged, so a process that its peers still miss at the end has not
 * failed. That holds in a simulation of Raft alone, which may end before a link is back. */
void external_faults_trust_ends(struct external_faults *s);
/* Take the next event in the order of time. */
void external_faults_take(struct external_faults *scan, const struct event *e);
/* Free the scan, and return what it found as new events (value: FAULT_PART_OUTSIDE), which the
 * caller frees. `away`: the processes (1 << proc.v) whose machines were silent or had rebooted. */
void external_faults_finish(struct external_faults **scan, uint64_t away, struct event **ret_events,
                            size_t *ret_n);

/* The command logs a power cut when it orders it, but another machine may run on for seconds. These
 * are copies of such faults, each moved to the last sign of life of its process. */
struct external_faults_cuts {
    struct event *at; /* the owner frees it */
    size_t n, capacity;
    size_t of[PROCS_MAX + 1]; /* 1 + the index of the cut that ends the process's current run */
};

bool external_faults_is_power_cut(const struct event *e);
/* Take the next event in the order of time. `cuts` is all zero at first. */
void external_faults_cuts_take(struct external_faults_cuts *cuts, const struct event *e);

#endif
