/* bench: bounded measurements, each on a cluster of its own. */
#include "cluster/command/command.h"
#include "cluster/study/bench/bench.h"
#include "cluster/study/bench/bench_load.h"
#include "cluster/study/bench/bench_machine.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/replica/member.h"

#include <stdlib.h>
#include <string.h>

#define CLIENTS_MAX     20000
#define DURATION_MS_MAX 60000
#define SITE_MIB        200 /* on disk, besides a KiB for each registration */

#define MEASUREMENTS "registrations|reads|failover|rehome|events|restart|clients"
static const struct measurement {
    bench_run *run;
    const char *options;            /* the options that this measurement accepts */
    uint32_t phones, count, agents; /* defaults of --phones, --count and --agents */
} measurements[] = {{bench_registrations, "--clients --rate --duration --count --node --nodes", 0,
                     BENCH_LOAD_MAX, 0},
                    {bench_reads,
                     "--read --reads --clients --rate --duration --count --node --nodes", 0,
                     BENCH_LOAD_MAX, 0},
                    {bench_failover, "--rounds --how --nodes", 0, 0, 0},
                    {bench_rehome, "--phones --agents", 10000, 0, 0},
                    {bench_events, "--count", 0, 50000, 0},
                    {bench_restart, "--phones --count", PHONES_MAX, BENCH_LOAD_MAX, 0},
                    {bench_clients, "--agents --duration", AGENTS_MAX, 0, 5000}};

static const struct measurement *chosen;
static struct bench_options bench;
static const char *clients, *rate, *duration, *count, *node, *rounds, *how, *phones, *agents;
static const char *nodes, *read_kind, *read_way;

static uint32_t number(const char *option, const char *text, uint32_t otherwise, uint32_t limit)
{
    return text != NULL ? options_number(option, text, 1, limit) : otherwise;
}

/* Whether the list has the whole name: --node is not in "--nodes". */
static bool takes(const char *options, const char *name)
{
    for (const char *at = strstr(options, name); at != NULL; at = strstr(at + 1, name)) {
        const char next = at[strlen(name)];
        if (at[-1] == '-' && (next == ' ' || next == '\0')) {
            return true;
        }
    }
    return false;
}

static void check_nodes(void)
{
    if (chosen->run == bench_failover && bench.nodes < 3) {
        exit(
            outcome_error(OUTCOME_USAGE, "rehome bench failover --nodes 3",
                          "a failover needs three nodes: of fewer, the survivors are no majority"));
    }
    if (bench.at_follower && bench.nodes == 1) {
        exit(outcome_error(OUTCOME_USAGE, "leave out --node, or give --nodes 3",
                           "a single node has no follower"));
    }
}

static void check_options(const struct options *o)
{
    chosen = &measurements[options_choice("measurement", o->args[0], MEASUREMENTS)];
    for (const struct option_row *row = command_bench_spec.rows; row->name != NULL; row++) {
        if (*row->text != NULL && !takes(chosen->options, row->name)) {
            exit(outcome_error(OUTCOME_USAGE, "rehome bench --help",
                               "bench %s has no --%s; it takes %s", o->args[0], row->name,
                               chosen->options));
        }
    }

    const uint32_t clients_max = chosen->run == bench_reads ? MEMBER_READS_MAX : CLIENTS_MAX;
    bench = (struct bench_options){
        .nodes = number("--nodes", nodes, BENCH_SITE_NODES, MEMBERS_VOTERS_MAX),
        .clients = number("--clients", clients, 1000, clients_max),
        .local = read_kind != NULL &&
                 options_choice("kind of read", read_kind, "local|linearizable") == 0,
        .by_entry = read_way != NULL && options_choice("way", read_way, "entry|index") == 0,
        .per_s = number("--rate", rate, 0, BENCH_LOAD_MAX),
        .duration_ms = duration != NULL ? options_duration_ms("--duration", duration) : 2000,
        .count = number("--count", count, chosen->count, BENCH_LOAD_MAX),
        .rounds = number("--rounds", rounds, 20, BENCH_ROUNDS_MAX),
        .phones = number("--phones", phones, chosen->phones, PHONES_MAX),
        .at_follower = node != NULL && options_choice("node", node, "leader|follower") == 1,
        .hang = how != NULL && options_choice("way", how, "crash|hang") == 1};
    bench.agents = number("--agents", agents, chosen->agents, min(bench.phones, AGENTS_MAX));

    check_nodes();
    if (bench.duration_ms == 0 || bench.duration_ms > DURATION_MS_MAX) {
        exit(outcome_error(OUTCOME_USAGE, "rehome bench registrations --duration 5s",
                           "--duration is between 1ms and %ds", DURATION_MS_MAX / 1000));
    }
}

const struct options_spec command_bench_spec = {
    .examples = "rehome bench registrations --clients 64\nrehome bench reads --reads index --node "
                "follower --clients 1\nrehome bench registrations --nodes 5\nrehome bench failover "
                "--how hang\nrehome "
                "bench rehome --phones 40000 --agents 5000",
    .args_doc = MEASUREMENTS,
    .lacks = OPTIONS_CLUSTER | OPTIONS_NO_WAIT,
    .doc = "Start three nodes on this machine, measure, and destroy them: registrations or reads a "
           "second, "
           "the time from a failed leader to the next commit, the time until the phones of a "
           "killed subscriber have moved, events a second into the run file, a restart after "
           "many registrations, or the CTI Server with many clients. All nodes share this "
           "machine's cores and disk, so --nodes shows what further replicas cost here, and not on "
           "machines of their own.",
    .rows = {{"clients", 0, "N", "requests at a time (default: 1000)", NULL, &clients},
             {"rate", 0, "N", "requests a second (default: as many as are answered)", NULL, &rate},
             {"duration", 0, "TIME", "of the requests or calls (default: 2s)", NULL, &duration},
             {"count", 0, "N", "requests at most (default: 1000000; events: 50000)", NULL, &count},
             {"node", 0, "leader|follower", "where they go (default: leader)", NULL, &node},
             {"nodes", 0, "N", "up to 7, which all vote (default: 3)", NULL, &nodes},
             {"read", 0, "local|linearizable", "default: linearizable", NULL, &read_kind},
             {"reads", 0, "entry|index", "how the leader confirms a read (default: index)", NULL,
              &read_way},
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

int command_bench(const struct options *o, struct view *)
{
    struct workdir workdir;
    char words[BENCH_WORDS_LEN];

    outcome_need(workdir_find(&workdir));
    outcome_need(workdir_make_folder(workdir.root));
    outcome_need(workdir_room(workdir.root, SITE_MIB + bench.count / 1024));

    json_t *machine = bench_machine_json(workdir.root);
    const bool durable = json_is_false(json_object_get(machine, "disk_in_memory"));
    json_t *root = json_pack("{s:i, s:s, s:i, s:b}", "schema", 1, "bench", o->args[0], "nodes",
                             (int)bench.nodes, "durable", durable);
    json_object_update_new(root, chosen->run(&bench, words));
    json_object_set_new(root, "machine", machine);
    bench_site_down();

    if (o->json) {
        table_json(root);
        return OUTCOME_DONE;
    }

    wrap_line(stdout, words);
    snprintf(words, sizeof words, "%u node%s on %lld cores of %s; a synced write takes %lld us%s",
             bench.nodes, bench.nodes > 1 ? "s together" : "", machine_number(machine, "cores"),
             json_string_value(json_object_get(machine, "cpu")), machine_number(machine, "sync_us"),
             durable ? "" : ", in memory: nothing is durable there");
    wrap_line(stdout, words);
    json_decref(root);
    return OUTCOME_DONE;
}
