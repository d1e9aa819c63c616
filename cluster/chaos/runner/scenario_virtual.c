#include "cluster/chaos/runner/scenario_virtual.h"

#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/terminal/tick.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

bool scenario_virtual_is(const char *backend)
{
    return backend != NULL && strcmp(backend, SCENARIO_VIRTUAL_BACKEND) == 0;
}

enum audit_scope scenario_virtual_audit(const struct scenario *s)
{
    const bool is_drawn_site = scenario_is_seed(s) && s->drawn;
    return is_drawn_site && s->actions_count == 0 && !s->raft_trace ? AUDIT_ALL : AUDIT_SAFETY;
}

/* The name has the seed and the policy, because one command may start several runs in a second. */
static int make_folder(const struct workdir *h, const struct scenario *s, uint64_t seed,
                       char ret[WORKDIR_PATH_MAX])
{
    char name[2 * NAME_LEN];
    if (s->partition != NULL) {
        snprintf(name, sizeof name, "%.20s-%s", s->name, partition_text(s->partition[0]));
    } else {
        snprintf(name, sizeof name, "%s-%" PRIu64, s->name, seed);
    }
    return run_folder_make(h, name, ret);
}

int scenario_virtual_run(const struct workdir *h, const struct scenario_run_options *options,
                         json_t **ret_verdict)
{
    static struct sim_outcome outcome;
    const struct scenario *s = options->scenario;
    char folder[WORKDIR_PATH_MAX];
    const struct scenario_sim_options o = {
        .scenario = s,
        .trigger = options->trigger,
        .topology = options->topology,
        .profile = options->profile,
        .seed = options->seed_set ? options->seed : strtoull(scenario_seed(s), NULL, 10),
        .folder = folder,
        .at_most = options->at_most,
        .audit = options->topology == NULL && options->profile == NULL ? scenario_virtual_audit(s)
                                                                       : AUDIT_SAFETY,
        .quiet = options->quiet};

    if (o.topology != NULL && options->word != NULL) {
        TRY(scenario_suits_file(s, o.topology));
    }
    TRY(scenario_sim_warn(&o));
    TRY(make_folder(h, s, o.seed, folder));

    tick_catch_interrupts();
    const int code = scenario_sim_run(&o, &outcome, ret_verdict);
    if (code != OUTCOME_DONE) {
        workdir_remove(folder);
        return code == OUTCOME_INTERRUPTED ? outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted")
                                           : code;
    }

    json_object_set_new(*ret_verdict, "topology",
                        json_text_of(o.topology != NULL ? o.topology : s->topology));
    run_folder_point(h, folder);
    if (options->report_folder != NULL) {
        TRY(scenario_run_copy(folder, options->report_folder, *ret_verdict));
    }
    return judge_outcome(*ret_verdict);
}
