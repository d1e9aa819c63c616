/* timings: how long each stage of a failover took, and how long users were out of service.
 * docs/reference/terms.md defines each under its key. */
#ifndef CLUSTER_JUDGE_FIGURES_TIMINGS_H
#define CLUSTER_JUDGE_FIGURES_TIMINGS_H

#include <stdint.h>

#define TIMINGS_NONE (-1)

/* In microseconds; TIMINGS_NONE: it did not happen. */
struct timings {
    int64_t fault_at; /* on the clock of the events; TIMINGS_NONE: there was no fault */

    /* After the fault. */
    int64_t detect;                              /* the first process noticed */
    int64_t elect;                               /* a Raft leader was elected, perhaps the same */
    int64_t first_rehome, p50, p99, last_rehome; /* idle devices were registered again */
    int64_t pg_active;                           /* the other PG side had control */
    int64_t routed;                              /* callers reached agents again */
    int64_t steady;                              /* devices, leader and PG were in place */

    /* The longest single outage. */
    int64_t phones_out, agents_out, callers_out;
    int64_t client_back; /* of a CTI client (clients.h) */

    /* The longest that a fault caused, without the stalls of the machine in it. */
    int64_t phones_cost, agents_cost, callers_cost;

    uint64_t idle, moved;        /* devices that lost their server while idle; that found one */
    uint64_t kept_in_call, lost; /* devices that lost it in a call; that never found one */
};

/* X(field, its key in JSON) */
#define TIMINGS_MAP(X)                 \
    X(detect, "detect_ms")             \
    X(elect, "elect_ms")               \
    X(first_rehome, "first_rehome_ms") \
    X(p50, "rehome_p50_ms")            \
    X(p99, "rehome_p99_ms")            \
    X(last_rehome, "last_rehome_ms")   \
    X(pg_active, "pg_active_ms")       \
    X(steady, "steady_ms")             \
    X(phones_out, "phones_out_ms")     \
    X(agents_out, "agents_out_ms")     \
    X(callers_out, "callers_out_ms")   \
    X(phones_cost, "phones_cost_ms")   \
    X(agents_cost, "agents_cost_ms")   \
    X(callers_cost, "callers_cost_ms") \
    X(client_back, "client_back_ms")

/* Nothing has happened. */
struct timings timings_none(void);
/* A fault was made then, and has had no effect yet. */
struct timings timings_begin(int64_t fault_at);
/* Set the four re-homing times from the sorted times of all `moved` devices. */
void timings_rehomed(struct timings *t, const int64_t *times);

/* Lower a time after the fault to the moment `at_us`, or set it if it has not happened yet. */
void timings_first(const struct timings *t, int64_t *time, int64_t at_us);
/* Raise `steady` to the moment `at_us`. */
void timings_unsteady(struct timings *t, int64_t at_us);
/* Make `all` the worst of itself and `one`, each counted from its own fault, and add the
 * devices. */
void timings_add_worst(struct timings *all, const struct timings *one);
/* Add a later fault's stages, counted from the first. `steady` becomes the slower recovery. */
void timings_add_later(struct timings *first, const struct timings *later);

#endif
