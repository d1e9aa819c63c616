#include "cluster/command/recovery_wait.h"

#include "cluster/terminal/outcome.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdio.h>

#define POLL_MS   200
#define SURVEY_MS 1000
#define WHAT_LEN  96
#define SECOND_US INT64_C(1000000)

/* Whether the node runs all that it needs to serve devices, and lacks only a lease. */
static bool awaits_lease(const struct view *s, struct proc_id node)
{
    const struct cluster_status *status = &s->cluster_status;
    const struct cluster_status_proc *p = &status->procs[node.v - 1];
    return p->node.callmanager && !p->node.lease && 2 * status->nodes_up > status->nodes &&
           !cluster_status_spare(status, &s->cluster.topology, node);
}

static bool can_take_over(const struct view *s, const struct topology_proc *side,
                          const struct msg_op_pg_status *pg)
{
    const struct proc_id active =
        cluster_status_active(&s->cluster_status, &s->cluster.topology, side->pair);
    return pg->provider_up && pg->controller_up && !proc_id_some(active);
}

static bool find_process(const struct view *s, char ret[WHAT_LEN])
{
    const struct topology *t = &s->cluster.topology;
    for (uint16_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *proc = &t->procs[i];
        const struct cluster_status_proc *p = &s->cluster_status.procs[i];
        const bool up = p->state == CLUSTER_STATUS_UP;

        const char *what = NULL;
        if (p->state == CLUSTER_STATUS_STARTING) {
            what = "is starting";
        } else if (up && proc->kind == PROC_NODE && awaits_lease(s, (struct proc_id){i + 1})) {
            what = "has no lease yet";
        } else if (up && proc->kind == PROC_PG && can_take_over(s, proc, &p->pg)) {
            what = "is not active yet";
        }

        if (what != NULL) {
            snprintf(ret, WHAT_LEN, "%s %s", proc->name, what);
            return true;
        }
    }
    return false;
}

/* Whether every group of devices has a node that serves, so that a device that is away can move. */
static bool have_all_a_home(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    for (const struct topology_group *g = t->groups; g < t->groups + t->groups_n; g++) {
        bool served = false;
        for (uint32_t i = 0; i < g->members_n; i++) {
            served = served || cluster_status_serves(&s->cluster_status, t, g->members[i]);
        }
        if (!served) {
            return false;
        }
    }
    return s->cluster_status.phones > 0; /* a fleet answered */
}

static bool find_devices(struct view *s, char ret[WHAT_LEN])
{
    struct cluster_status_homes homes = {0};
    if (!have_all_a_home(s)) {
        return false;
    }

    cluster_view_homes(s, &homes);
    const uint32_t n = cluster_status_on_the_way(&s->cluster_status, &homes);

    snprintf(ret, WHAT_LEN, "%u %s on the way", n, plural_of(n, "device is", "devices are"));
    return n > 0;
}

/* The status shows what a dead process prevents, but not what a cut or a bad disk does. While such
 * a fault lasts, only the failover after it is known to be under way. */
static int64_t hopeful_until_us(const struct view *s)
{
    struct faults all;
    bool hinders = false;
    int64_t newest_us = 0;

    cluster_view_faults(s, &all);
    for (const struct fault *f = all.at; f < all.at + all.n; f++) {
        const enum fault_target target = fault_row(f->kind)->target;
        hinders = hinders || (target != FAULT_TARGET_PROCESS && target != FAULT_TARGET_SERVICE);
        newest_us = max(newest_us, f->at_us);
    }
    faults_free(&all);
    return hinders ? newest_us + s->cluster.topology.timers.home_bound.us : INT64_MAX;
}

static bool is_recovering(struct view *s, char ret_what[WHAT_LEN])
{
    status_poll_run(s->client, &s->cluster, SURVEY_MS, &s->cluster_status);
    return find_process(s, ret_what) || find_devices(s, ret_what);
}

static void draw(const char *what, int64_t left_us)
{
    char line[2 * WHAT_LEN];
    snprintf(line, sizeof line, "waiting up to %d s for the recovery (^C skips): %s",
             (int)((left_us + SECOND_US - 1) / SECOND_US), what);
    fprintf(stderr, "\r\033[K%.*s", (int)wrap_bytes(line, wrap_room(stderr) - 1), line);
}

void recovery_wait(struct view *s, bool quiet)
{
    char what[WHAT_LEN];
    bool drawn = false;

    outcome_capture(what, sizeof what);
    const int opened = operator_open(&s->cluster, &s->client);
    outcome_capture(NULL, 0);
    if (opened != OUTCOME_DONE) {
        return;
    }

    tick_catch_interrupts();
    const int64_t until_us = min(tick_now_us() + RECOVERY_WAIT_S * SECOND_US, hopeful_until_us(s));
    while (!tick_interrupted() && tick_now_us() < until_us && is_recovering(s, what)) {
        if (!quiet) {
            draw(what, max(until_us - tick_now_us(), INT64_C(0)));
            drawn = true;
        }
        tick_sleep_ms(POLL_MS);
    }

    if (drawn) {
        fputs("\r\033[K", stderr);
    }
    tick_forget_interrupt();
    operator_close(&s->client);
}
