/* The subcommand `sweep`: an experiment over many seeds, with a table, a CSV file and charts. */
#include "cluster/command/command.h"
#include "cluster/command/verdict_output.h"
#include "cluster/study/sweep/sweep_doubts.h"
#include "cluster/study/sweep/sweep_folder.h"
#include "cluster/study/sweep/sweep_kept.h"
#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/study/sweep/sweep_text.h"
#include "cluster/study/sweep/sweep_trials.h"
#include "cluster/terminal/table.h"
#include "node/base/memory.h"
#include "node/base/number.h"

#define BACKENDS    "sim|local|netns|ssh|vagrant"
#define EXAMPLE     "rehome sweep election-timeout --vary raft.voters=3,5,7 --seeds 1..500"
#define REAL_TRIALS 5

static struct sweep_ask ask;
static const char *vary[OPTIONS_LIST_MAX + 1];
static const char *seeds, *backend_word, *real_trials, *jobs;

const struct options_spec command_sweep_spec = {
    .examples = "rehome sweep election-timeout\n" EXAMPLE "\n"
                "rehome sweep commit-latency --vary raft.voters=3 --backend netns\n"
                "rehome sweep ./mine.yaml --vary slow.latency=10ms,40ms --report out",
    .lacks = OPTIONS_NO_WAIT | OPTIONS_CLUSTER,
    .args_doc = "NAME|FILE",
    .doc = "Play an experiment, or any scenario, over many seeds for each value of one or two "
           "settings. It prints a table, and writes a page of charts and their data. `rehome "
           "report --against` compares two sweeps. The supplied "
           "experiments are election-timeout (Figure 16 of the Raft paper), election-disks, "
           "commit-latency, slow-disks, slow-follower, packet-loss, pre-vote, handover, "
           "reads, keepalive, throughput, batching and catch-up.\n\n"
           "A SETTING is a field of the topology (raft.election_timeout, raft.election_spread, "
           "raft.heartbeat, raft.pre_vote, raft.fast_failover, raft.reads, raft.voters, "
           "raft.commands_per_entry, "
           "phones.1.count), of "
           "the scenario (writes, clients, raft_batch, link_latency, trigger, topology), of all "
           "faults of a kind "
           "(slow.latency), or of one fault (faults.2.for).",
    .rows = {{"vary", 0, "SETTING=VALUES...",
              "the values to try, with commas; a single one only sets it", NULL, vary},
             {"seeds", 0, "A..B", "for each value (default: the experiment's, or 1..100)", NULL,
              &seeds},
             {"figures", 0, "LIST", "what to show, such as elect_ms,commit_p50_ms,lag_max", NULL,
              &ask.figures},
             {"backend", 0, BACKENDS, "add trials on real processes (default: only sim)", NULL,
              &backend_word},
             {"real-trials", 0, "N", "how many of those for each value (default: 5)", NULL,
              &real_trials},
             BACKEND_PLACE_ROWS(ask.place),
             {"jobs", 'j', "N", "simulated trials at a time " OPTIONS_JOBS_DEFAULT, NULL, &jobs},
             {"report", 0, "DIR", "where " SWEEP_PAGE ", the data and the charts go", NULL,
              &ask.report},
             OPTIONS_FROM},
    .args_min = 1,
    .args_max = 1};

static int read_backend(void)
{
    if (options_choice("backend", backend_word, BACKENDS) == 0) {
        if (real_trials != NULL) {
            return outcome_error(OUTCOME_USAGE, "add --backend netns",
                                 "--real-trials needs a real backend");
        }
        return OUTCOME_DONE;
    }

    ask.real_seeds = REAL_TRIALS;
    if (real_trials != NULL) {
        ask.real_seeds = options_number("--real-trials", real_trials, 1, SWEEP_REAL_MAX);
    }
    return backend_named(backend_word, &ask.backend);
}

static int read_options(const struct options *o)
{
    static struct setting settings[OPTIONS_LIST_MAX];
    ask.word = o->args[0];
    ask.quiet = o->quiet;
    ask.from = o->from;
    ask.jobs = options_jobs(jobs);

    for (ask.settings = settings; vary[ask.settings_n] != NULL; ask.settings_n++) {
        const char *why = setting_parse(vary[ask.settings_n], &settings[ask.settings_n]);
        if (why != NULL) {
            return outcome_error(OUTCOME_USAGE, EXAMPLE, "--vary '%.80s': %s", vary[ask.settings_n],
                                 why);
        }
    }

    ask.first_seed = 1;
    if (seeds != NULL) {
        ask.seeds = verdict_output_seeds(seeds, EXAMPLE, &ask.first_seed);
    }
    if (ask.first_seed + ask.seeds - 1 > UINT32_MAX) {
        return outcome_error(OUTCOME_USAGE, EXAMPLE, "a seed is at most %u", UINT32_MAX);
    }
    if (ask.report != NULL && ask.report[0] == '\0') {
        return outcome_error(OUTCOME_USAGE, "rehome sweep --help", "--report needs a folder");
    }
    return read_backend();
}

static void warn_of_settings(const struct sweep *s)
{
    json_t *lines = sweep_warnings(s->rows, s->rows_n);
    for (void *at = json_object_iter(lines); at != NULL; at = json_object_iter_next(lines, at)) {
        if (json_object_get(s->meant, json_object_iter_key(at)) == NULL) {
            outcome_progress("%s", json_object_iter_key(at));
        }
    }
    json_decref(lines);

    if (seeds != NULL && number_is_whole(seeds) && s->ask.first_seed > 1) {
        outcome_progress("note: --seeds %s plays that one seed; for %s trials, write 1..%s", seeds,
                         seeds, seeds);
    }
}

static void warn_of_doubts(const struct sweep *s)
{
    for (void *at = json_object_iter(s->doubts); at != NULL;
         at = json_object_iter_next(s->doubts, at)) {
        outcome_progress("warning: %s", json_object_iter_key(at));
    }
}

static int conclude(struct sweep *s, bool json)
{
    sweep_sum_choose_figures(s);
    sweep_doubts_find(s);
    warn_of_doubts(s);

    json_t *results = NULL;
    const int saved = sweep_folder_end(s, &results);
    if (saved == OUTCOME_DONE && json) {
        table_json(json_incref(results));
    } else if (saved == OUTCOME_DONE) {
        sweep_text_print(s);
    }
    json_decref(results);
    TRY(saved);

    const enum verdict verdict = sweep_sum_verdict(s);
    if (verdict == VERDICT_PASS) {
        return OUTCOME_DONE;
    }
    return verdict == VERDICT_FAIL ? OUTCOME_NO : OUTCOME_INCONCLUSIVE;
}

/* A folder of --from is read first, so that a refusal changes no file. */
static int play(struct sweep *s, bool json)
{
    TRY(sweep_kept_take(s));
    TRY(sweep_folder_begin(s));
    TRY(sweep_trials_check(s));
    warn_of_settings(s);

    const int played = sweep_trials_play(s);
    const int code = conclude(s, json);
    return played != OUTCOME_DONE ? played : code;
}

static int run(struct sweep *s, bool json)
{
    TRY(sweep_plan(s));

    sweep_trials_new(s);
    const int code = play(s, json);
    sweep_trials_free(s);
    return code;
}

int command_sweep(const struct options *o, struct view *)
{
    TRY(read_options(o));

    struct sweep *s = memory_new(1, sizeof *s);
    s->ask = ask;
    const int code = run(s, o->json);

    sweep_deinit(s);
    free(s);
    return code;
}
