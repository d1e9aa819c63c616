/* bench_site: the cluster that a measurement starts for itself: some nodes and a fleet. It has
 * no calls unless they are asked for. */
#ifndef CLUSTER_STUDY_BENCH_BENCH_SITE_H
#define CLUSTER_STUDY_BENCH_BENCH_SITE_H

#include "cluster/lab/operator/status_poll.h"

#define BENCH_SITE_NODES \
    3 /* unless more or fewer are asked for; only the first three serve phones */

struct bench_site_size {
    uint32_t nodes; /* all of them vote; 0: BENCH_SITE_NODES */
    uint32_t phones;
    uint32_t agents;      /* 0: no PG and no controller either */
    uint32_t cti_clients; /* for all events; with them, every agent has a desktop client, too */
    uint32_t calls_per_s; /* to the agents; only with `cti_clients` */
    bool recorder;
    bool reads_by_entry;
};

struct bench_site {
    struct cluster cluster;
    struct operator_client *client;
    struct cluster_status cluster_status;
    int64_t up_us; /* the time from the start until the cluster was healthy */
};

/* Start a site and return when it is healthy. There is one site at a time; it is destroyed by the
 * next call, or when the command ends. Like all of bench/, it ends the command when something
 * fails. */
struct bench_site *bench_site_up(const struct bench_site_size *size);
void bench_site_down(void);

/* Poll the cluster until `is` holds. Prints `what` on a timeout. */
typedef bool bench_site_holds(const struct bench_site *site);
void bench_site_await(struct bench_site *site, bench_site_holds *is, const char *what);
/* There is a leader, and every node has a lease and the whole log. */
bench_site_holds bench_site_steady;

/* The leader, after a hand-over if it was a node without phones. */
struct proc_id bench_site_leader(struct bench_site *site);
/* A follower with phones; `nth` takes them in turn. */
struct proc_id bench_site_follower(const struct bench_site *site, uint32_t nth);

/* Returns the moment of the signal. */
int64_t bench_site_signal(const struct bench_site *site, struct proc_id id, int signal);
/* Wait until a signalled process has exited. */
void bench_site_gone(const struct bench_site *site, struct proc_id id);

#endif
