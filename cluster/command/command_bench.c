/* bench: bounded measurements, each on a cluster of its own. */
#include "cluster/command/command.h"
#include "cluster/study/bench/bench.h"
#include "cluster/study/bench/bench_load.h"
#include "cluster/study/bench/bench_machine.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define CLIENTS_MAX     20000
#define DURATION_MS_MAX 60000
#define SITE_MIB        200 /* on disk, besides a KiB for each registration */

#define MEASUREMENTS "registrations|failover|rehome|events|restart|clients"
static const struct measurement {
    bench_run *run;
    const char *options;            /* the options that this measurement accepts */
    uint32_t phones, count, agents; /* defaults of --phones, --count and --agents */
} measurements[] = {
    {bench_registrations, "--clients --rate --duration --count --node", 0, BENCH_LOAD_MAX, 0},
    {bench_failover, "--rounds --how", 0, 0, 0},
    {bench_rehome, "--phones --agents", 10000, 0, 0},
    {bench_events, "--count", 0, 50000, 0},
    {bench_restart, "--phones --count", PHONES_MAX, BENCH_LOAD_MAX, 0},
    {bench_clients, "--agents --duration", AGENTS_MAX, 0, 5000}};

static const struct measurement *chosen;
static struct bench_options bench;
static const char *clients, *rate, *duration, *count, *node, *rounds, *how, *phones, *agents;

static uint32_t number(const char *option, const char *text, uint32_t otherwise, uint32_t limit)
{
    return text != NULL ? options_number(option, text, 1, limit) : otherwise;
}

static void check_options(const struct options *o)
{
    chosen = &measurements[options_choice("measurement", o->args[0], MEASUREMENTS)];
    for (const struct option_row *row = command_bench_spec.rows; row->name != NULL; row++) {
        if (*row->text != NULL && strstr(chosen->options, row->name) == NULL) {
            exit(outcome_error(OUTCOME_USAGE, "rehome bench --help",
                               "bench %s has no --%s; it takes %s", o->args[0], row->name,
                               chosen->options));
        }
    }

    bench = (struct bench_options){
        .clients = number("--clients", clients, 1000, CLIENTS_MAX),
        .per_s = number("--rate", rate, 0, BENCH_LOAD_MAX),
        .duration_ms = duration != NULL ? options_duration_ms("--duration", duration) : 2000,
        .count = number("--count", count, chosen->count, BENCH_LOAD_MAX),
        .rounds = number("--rounds", rounds, 20, BENCH_ROUNDS_MAX),
        .phones = number("--phones", phones, chosen->phones, PHONES_MAX),
        .at_follower = node != NULL && options_choice("node", node, "leader|follower") == 1,
        .hang = how != NULL && options_choice("way", how, "crash|hang") == 1};
    bench.agents = number("--agents", agents, chosen->agents, min(bench.phones, AGENTS_MAX));

    if (bench.duration_ms == 0 || bench.duration_ms > DURATION_MS_MAX) {
        exit(outcome_error(OUTCOME_USAGE, "rehome bench registrations --duration 5s",
                           "--duration is between 1ms and %ds", DURATION_MS_MAX / 1000));
    }
}

const struct options_spec command_bench_spec = {
    .examples = "rehome bench registrations --clients 64\nrehome bench failover --how hang\nrehome "
                "bench rehome --phones 40000 --agents 5000",
    .args_doc = MEASUREMENTS,
    .lacks = OPTIONS_CLUSTER | OPTIONS_NO_WAIT,
    .doc = "Start three nodes on this machine, measure, and destroy them: registrations a second, "
           "the time from a failed leader to the next commit, the time until the phones of a "
           "killed subscriber have moved, events a second into the run file, a restart after "
           "many registrations, or the CTI Server with many clients.",
    .rows = {{"clients", 0, "N", "requests at a time (default: 1000)", NULL, &clients},
             {"rate", 0, "N", "requests a second (default: as many as are answered)", NULL, &rate},
             {"duration", 0, "TIME", "of the registrations or calls (default: 2s)", NULL,
              &duration},
             {"count", 0, "N", "registrations at most (default: 1000000; events: 50000)", NULL,
              &count},
             {"node", 0, "leader|follower", "where they register (default: leader)", NULL, &node},
             {"rounds", 0, "N", "failures of the leader (default: 20)", NULL, &rounds},
             {"how", 0, "crash|hang", "how it fails (default: crash)", NULL, &how},
             {"phones", 0, "N", "default: 10000; restart: 50000", NULL, &phones},
             {"agents", 0, "N", "rehome: add this many agents and a PG pair; clients: default 5000",
              NULL, &agents}},
    .args_min = 1,
    .args_max = 1,
    .check = check_options};

static long long machine_number(const json_t *machine, const char *key)
{
    return json_integer_value(json_object_get(machine, key));
}

int command_bench(const struct options *o, struct view *s)
{
    struct workdir workdir;
    char words[BENCH_WORDS_LEN];
    (void)s;

    outcome_need(workdir_find(&workdir));
    outcome_need(workdir_make_folder(workdir.root));
    outcome_need(workdir_room(workdir.root, SITE_MIB + bench.count / 1024));

    json_t *machine = bench_machine_json(workdir.root);
    const bool durable = json_is_false(json_object_get(machine, "disk_in_memory"));
    json_t *root = json_pack("{s:i, s:s, s:i, s:b}", "schema", 1, "bench", o->args[0], "nodes", 3,
                             "durable", durable);
    json_object_update_new(root, chosen->run(&bench, words));
    json_object_set_new(root, "machine", machine);
    bench_site_down();

    if (o->json) {
        table_json(root);
        return OUTCOME_DONE;
    }

    wrap_line(stdout, words);
    snprintf(words, sizeof words, "on %lld cores of %s; a synced write takes %lld us%s",
             machine_number(machine, "cores"), json_string_value(json_object_get(machine, "cpu")),
             machine_number(machine, "sync_us"),
             durable ? "" : ", in memory: nothing is durable there");
    wrap_line(stdout, words);
    json_decref(root);
    return OUTCOME_DONE;
}
