#include "cluster/chaos/runner/scenario_live.h"

#include "cluster/lab/breaking/former_members.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

#define SURVEY_MS 500
#define NOTICE_MS 200
#define NAP_MS    100 /* the longest sleep between two checks for an interrupt */

static int64_t now_us(void *)
{
    return tick_now_us();
}

static void pass_ms(void *context, uint32_t ms)
{
    const struct scenario_live *live = context;
    machines_try_silent(live->cluster);
    tick_sleep_ms(ms);
}

static bool interrupted(void *context)
{
    const struct scenario_live *live = context;
    return tick_interrupted() ||
           (live->companions != NULL && companions_unstarted(live->companions));
}

static void pass_until(void *context, int64_t at_us)
{
    for (int64_t now = tick_now_us(); now < at_us && !interrupted(context); now = tick_now_us()) {
        pass_ms(context, (uint32_t)min((at_us - now + 999) / 1000, NAP_MS));
    }
}

static void survey(void *context, struct cluster_status *ret)
{
    const struct scenario_live *live = context;
    status_poll_run(live->client, live->cluster, SURVEY_MS, ret);
}

static struct fault fault_of(const struct cluster *cluster, const struct scenario_fault *f)
{
    if (f->how == FAULT_ENTRY) {
        return break_entry(cluster, f->whom.words);
    }
    if (proc_id_some(f->target) && f->how != FAULT_SLOW) {
        return break_process(cluster, f->target, f->service, f->how);
    }

    struct cut cut = f->cut;
    if (proc_id_some(f->target)) {
        const uint64_t all = ((UINT64_C(1) << cluster->topology.procs_n) - 1) << 1;
        cut.from = UINT64_C(1) << f->target.v;
        cut.to = all & ~cut.from;
    }

    struct fault fault = break_network(&cut);
    if (f->how == FAULT_SLOW) {
        fault.kind = FAULT_SLOW;
    }
    return fault;
}

static int make(void *context, struct scenario_fault *f, int64_t *ret_t0_us)
{
    struct scenario_live *live = context;
    if (f->wipe) {
        return outcome_error(OUTCOME_CONFIG, "add --backend sim",
                             "only the simulation wipes a disk; on real processes, kill the target "
                             "and delete its folder");
    }

    if (proc_id_some(f->target) && f->how != FAULT_SLOW) {
        TRY(break_possible(live->cluster, f->service, f->how));
    } else {
        TRY(backend_cuts(live->cluster, f->how, "a scenario that cuts networks"));
    }

    struct fault fault = fault_of(live->cluster, f);
    fault.params = f->params;
    const int code = break_make(live->client, live->cluster, &fault);
    if (fault.id != 0) {
        (void)faults_add(&live->made, &fault);
    }

    f->id = fault.id;
    *ret_t0_us = fault.at_us;
    return code;
}

static int undo(void *context, const struct scenario_fault *f)
{
    const struct scenario_live *live = context;
    return break_undo(live->client, live->cluster, f->id);
}

static int change_member(void *context, struct proc_id node, bool joins)
{
    struct scenario_live *live = context;
    TRY(former_members_note(live->cluster, node, membership_of(live->client, live->cluster, node)));
    live->changed |= proc_set_of(node);

    const struct membership_change change = {.node = node,
                                             .wanted = joins ? MEMBERSHIP_VOTER : MEMBERSHIP_SPARE,
                                             .or_standby = joins,
                                             .no_wait = true};

    struct cluster_status *status = memory_new(1, sizeof *status);
    const int code = membership_change(live->client, live->cluster, &change, status);
    free(status);
    return code;
}

static void read_events(void *context, tail_event *each, void *each_context)
{
    struct scenario_live *live = context;
    if (live->tail == NULL) {
        live->tail = tail_new(live->cluster, live->cluster->began_us);
    }
    tail_read(live->tail, each, each_context);
}

struct scenario_step_ops scenario_live(struct scenario_live *live)
{
    return (struct scenario_step_ops){.context = live,
                                      .now_us = now_us,
                                      .pass_ms = pass_ms,
                                      .pass_until = pass_until,
                                      .interrupted = interrupted,
                                      .survey = survey,
                                      .make = make,
                                      .undo = undo,
                                      .read_events = read_events,
                                      .change_member = change_member,
                                      .notice_ms = NOTICE_MS,
                                      .writes_events = true};
}

int scenario_live_undo_all(struct scenario_live *live)
{
    int code = OUTCOME_DONE;
    for (enum faults_rank rank = 0; rank < FAULTS_RANKS; rank++) {
        for (uint32_t i = 0; i < live->made.n; i++) {
            const struct fault *f = &live->made.at[i];
            if (faults_rank(f) == rank &&
                break_undo(live->client, live->cluster, f->id) != OUTCOME_DONE) {
                code = OUTCOME_NO;
            }
        }
    }

    if (former_members_restore(live->client, live->cluster, live->changed) != OUTCOME_DONE) {
        code = OUTCOME_NO;
    }
    return code;
}

void scenario_live_deinit(struct scenario_live *live)
{
    tail_free(&live->tail);
    faults_free(&live->made);
}
