/* client_figures: what the clients of the forwards and settings saw in a run: the waits of the
 * workload's schedules, the stale reads, and the requests around the moments that matter. */
#ifndef CLUSTER_JUDGE_FIGURES_CLIENT_FIGURES_H
#define CLUSTER_JUDGE_FIGURES_CLIENT_FIGURES_H

#include "cluster/judge/figures/request_log.h"
#include "cluster/judge/figures/staleness.h"
#include "cluster/judge/figures/throughput.h"
#include "cluster/judge/figures/waits.h"

#define CLIENT_FIGURES_AROUND ((size_t)120) /* requests that are kept on each side of a moment */

/* Consecutive requests. `at` is NULL until the moment has come. */
struct client_figures_excerpt {
    struct request *at;
    size_t n;
};

/* Begins as all zero, apart from the first two fields. */
struct client_figures {
    int64_t from_us; /* earlier events are ignored */
    int64_t illegal; /* the number of a read that REG-3 refuses, if known before its answer */

    struct waits writes, reads;
    struct throughput write_rate, read_rate;
    uint64_t requests, stale_reads;                      /* also those off the schedules */
    uint64_t asked_reads, answered_reads, refused_reads; /* likewise */
    bool has_own_reads;                                  /* of a step or a user */

    /* The first stale or illegal read, and the write that it has missed. Without one, its key is
     * "". */
    struct request wrong, missed;
    struct request refused; /* the first such read by hand, or else of the workload */
    struct client_figures_excerpt at_wrong, at_refused, at_fault, at_start;

    /* The remaining fields are private. */
    struct request_log log;
    struct staleness staleness;
    struct waits_operation last_read; /* the staleness of the request that was answered last */
};

/* Returns the request that the event asks or answers, valid until the next call; NULL if none. */
const struct request *client_figures_take(struct client_figures *c, const struct event *e);
/* Count a read of a step that no node has logged. */
void client_figures_add_unheard(struct client_figures *c, const struct request *read);
void client_figures_deinit(struct client_figures *c);

#endif
