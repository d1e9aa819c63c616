#include "cluster/chaos/scenario/scenario_setup.h"

#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_servers.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/site/topology_text.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/process/workload.h"

#include <string.h>

/* -- The settings. -- */

static const char *why_unaudited(const struct scenario *s)
{
    if (s->raft_bug != SIM_BUG_NONE) {
        return "raft_bug breaks Raft on purpose";
    }
    if (s->logs_count > 0) {
        return "the audit has not seen how the given logs were written";
    }
    return s->lesson != 0 ? "a lesson has the same checks as in the classroom" : NULL;
}

struct scenario_setup scenario_setup_of(const struct scenario *s, const struct topology *t)
{
    const bool holds_timers = raft_only(t) && s->lesson == 0 && !scenario_is_timed(s);

    /* A file that measures something needs all of its chance. */
    const bool measures = s->faults_count > 0 || scenario_asks_workload(s) || s->link_jitter.us > 0;

    /* Thousands of seeds are played, and nobody looks at their logs. */
    const bool traces_logs = s->raft_trace || !scenario_is_seed(s);

    const bool has_load = workload_plan_has_load(
        &(struct workload_plan){.rate = s->writes, .reads = s->reads, .clients = s->clients});

    /* A load makes 30,000 changes of the logs in a second. A broken rule needs them as evidence. */
    const bool thins_logs = has_load && !s->raft_trace && s->raft_bug == SIM_BUG_NONE;

    return (struct scenario_setup){.is_paced = raft_only(t),
                                   .is_watched = s->lesson > 0 || scenario_is_timed(s),
                                   .is_timed = raft_only(t) && scenario_is_timed(s),
                                   .holds_timers = holds_timers,
                                   .takes_refusals = raft_only(t) && s->lesson == 0,
                                   .has_one_answer = holds_timers && !measures,
                                   .is_random = s->drawn,
                                   .traces_logs = traces_logs,
                                   .thins_logs = thins_logs,
                                   .unaudited = why_unaudited(s),
                                   .has_load = has_load,
                                   .lookups = scenario_lookups(s),
                                   .writes = scenario_writes(s)};
}

/* -- The topology. -- */

struct topology_change scenario_setup_change(const struct scenario *s)
{
    const bool has_fickle = s->fickle_percent != 0 || s->fickle_given;
    return (struct topology_change){.snapshot_every = s->snapshot_every,
                                    .entries_in_flight = s->raft_batch,
                                    .fickle_percent = has_fickle ? &s->fickle_percent : NULL,
                                    .partition = s->partition,
                                    .witness = scenario_needs_witness(s)};
}

static void load_site(const struct scenario *s, const char *profile, uint64_t seed,
                      struct topology *ret)
{
    scenario_topology(&s->site, profile, ret);
    ret->traffic.fickle_percent = s->fickle_percent;
    ret->raft.entries_in_flight = s->raft_batch;

    if (s->site.traffic_seed == 0 && !s->site.traffic_seed_given) {
        ret->traffic.seed = seed;
    }
    if (s->snapshot_every != 0) {
        ret->raft.snapshot_every = s->snapshot_every;
    }
    if (s->partition != NULL) {
        ret->policies.partition = s->partition[0];
    }
}

int scenario_setup_load(const struct scenario *s, const char *name, const char *profile,
                        uint64_t seed, struct topology *ret)
{
    if (name == NULL && scenario_has_site(s)) {
        load_site(s, profile, seed, ret);
        return OUTCOME_DONE;
    }

    struct topology_change change = scenario_setup_change(s);
    change.profile = profile;
    change.seed = seed;
    change.seed_set = true;
    if (name == NULL && scenario_is_exercise(s)) {
        return scenario_servers_topology(s, &change, ret) == ERR_OK ? OUTCOME_DONE : OUTCOME_CONFIG;
    }

    char path[WORKDIR_PATH_MAX];
    TRY(cluster_run_topology(name != NULL ? name : s->topology, path, sizeof path));
    const enum err err = topology_file_prepare(path, &change, stderr, ret, NULL, NULL);
    return err == ERR_OK ? OUTCOME_DONE : OUTCOME_CONFIG;
}

void scenario_setup_write(FILE *out, const struct scenario *s)
{
    if (scenario_is_exercise(s)) {
        scenario_servers_write(out, s);
        return;
    }

    struct topology *t = memory_new(1, sizeof *t);
    scenario_topology(&s->site, NULL, t);
    topology_text_write(out, t);
    topology_deinit(t);
    free(t);
}

/* -- What cannot work. -- */

static bool begins_healthy(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->given_count; i++) {
        if (s->given[i].step == SCENARIO_HEALTHY && s->given[i].under[0] == '\0') {
            return true;
        }
    }
    return false;
}

static int admit_health(const struct scenario *s, const struct topology *t)
{
    if (scenario_needs_links(s, t) == SCENARIO_NEEDS_LINKS_HOPELESS) {
        return outcome_error(OUTCOME_CONFIG, SCENARIO_NEEDS_LINKS_ADVICE,
                             "with link_latency %s the cluster can never become healthy: a round "
                             "trip takes longer than a leader waits for its followers",
                             s->link_latency.text);
    }

    PROC_SET_EACH (id, design_kind(t, PROC_PG)) {
        const struct topology_proc *side = topology_proc_of(t, id);
        const struct topology_proc *node = topology_proc_of(t, side->ctimanager_node);
        if (node != NULL && !node->callmanager) {
            return outcome_error(OUTCOME_CONFIG,
                                 "in the topology, add callmanager to the services of that node, "
                                 "or give the PG side another ctimanager",
                                 "the cluster can never become healthy: %s uses the CTI Manager of "
                                 "%s, which serves only beside a CallManager",
                                 side->name, node->name);
        }
    }
    return OUTCOME_DONE;
}

/* A removal that would be refused even if every node voted cannot be helped by an earlier step. */
static int admit_removal(const char *target, const struct topology *t)
{
    const struct members all = {.voters = design_nodes(t)};
    const struct proc_id node = topology_proc_named(t, target);
    if (!proc_set_has(all.voters, node)) {
        return OUTCOME_DONE; /* a role, which only the run can look up */
    }

    const char *problem = members_change_problem(t, all, node, MEMBERSHIP_SPARE);
    if (problem != NULL) {
        return outcome_error(OUTCOME_CONFIG,
                             "leave that `remove` out, or give the site another node",
                             "%s can never be removed: %s", target, problem);
    }
    return OUTCOME_DONE;
}

static int admit_steps(const struct scenario_step *steps, uint32_t n, const struct topology *t)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct scenario_step *step = &steps[i];
        if (step->step == SCENARIO_REMOVE && step->under[0] == '\0' && step->branch == 0) {
            TRY(admit_removal(step->target, t));
        }
    }
    return OUTCOME_DONE;
}

int scenario_setup_admit(const struct scenario *s, const struct topology *t)
{
    if (begins_healthy(s)) {
        TRY(admit_health(s, t));
    }

    TRY(admit_steps(s->given, s->given_count, t));
    TRY(admit_steps(s->when, s->when_count, t));
    TRY(admit_steps(s->then, s->then_count, t));
    return admit_steps(s->finally, s->finally_count, t);
}
