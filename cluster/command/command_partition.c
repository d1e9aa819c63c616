/* partition, slow: cut or degrade the network between processes. */
#include "cluster/command/command.h"
#include "cluster/command/degrade_common.h"
#include "cluster/command/fault_progress.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/lab/host/backend/backend.h"

#include <stdlib.h>

#define NETS "visible|private"

static const char *net, *time_word;
static bool one_way, drop, reject;

static void print_cut(const struct view *s, const struct fault *f)
{
    char parts[FAULTS_TEXT_LEN];
    char undo[FAULTS_TEXT_LEN];
    cut_text(&f->cut, &s->cluster.topology, parts, sizeof parts);
    faults_undo(f, undo);

    outcome_done(undo, "%s: what %s on the %s network is %s.", parts,
                 f->cut.one_way ? "the first send to the others" : "they send to each other",
                 cut_net_word(f->cut.net), f->cut.reject ? "refused" : "lost");
}

static void check_options(const struct options *)
{
    if (drop && reject) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "--drop or --reject, not both"));
    }
}

static int check_parts(const struct options *o, const struct cluster *c)
{
    TRY(cut_parts_known(o->args[0], &c->topology));
    return backend_cuts(c, FAULT_PARTITION, "a partition");
}

const struct options_spec command_partition_spec = {
    .examples = "rehome partition \"sub1 / rest\"\nrehome partition \"leader / follower\" "
                "--one-way --for 5s\nrehome partition \"pga / pgb\" --net private",
    .args_doc = "\"A,B / C,D\"",
    .doc = "Cuts the network between two sides, each made of processes and roles as `rehome "
           "kill` knows them, or `rest` (all others) or `other:nodes`. "
           "Needs networks that can be cut: netns, "
           "ssh or vagrant.",
    .rows = {{"one-way", 0, NULL, "cut only the first side's packets", &one_way, NULL},
             {"drop", 0, NULL, "drop packets silently (the default)", &drop, NULL},
             {"reject", 0, NULL, "tell the sender at once: a reset, or unreachable", &reject, NULL},
             {"net", 0, NETS, "which network (default: visible)", NULL, &net},
             {"for", 0, "TIME", "heal it after this long", NULL, &time_word}},
    .args_min = 1,
    .args_max = 1,
    .check = check_options,
    .fits = check_parts};

static struct cut find_link(const struct options *o, const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    struct cut cut = {.one_way = one_way, .reject = reject};
    cut.net = (enum cut_net)options_choice("network", net, NETS);
    outcome_need(cut_parts_find(o->args[0], t, &s->cluster_status, &cut.from, &cut.to));

    if (!cut_separates(&cut, t)) {
        char parts[FAULTS_TEXT_LEN];
        cut_text(&cut, t, parts, sizeof parts);
        exit(outcome_error(OUTCOME_USAGE, "take the sides \"pga / pgb\", or leave --net out",
                           "%s: on the private network only the two sides of a Peripheral "
                           "Gateway, or of the central controller, speak to each other",
                           parts));
    }
    return cut;
}

int command_partition(const struct options *o, struct view *s)
{
    uint32_t for_ms = time_word != NULL ? options_duration_ms("--for", time_word) : 0;
    const struct cut cut = find_link(o, s);
    struct fault f = break_network(&cut);
    outcome_need(break_make(s->client, &s->cluster, &f));

    if (!o->quiet) {
        print_cut(s, &f);
    }
    return fault_progress_follow(s, o, &f, for_ms);
}

static const char *fault_params_words[FAULT_PARAMS_PARTS];
static struct fault_params params;

static void check_params(const struct options *)
{
    if (degrade_common_params(fault_params_words, &params) == 0) {
        exit(outcome_error(OUTCOME_USAGE, "rehome slow --help",
                           "slow needs --latency, --jitter, --loss or --rate"));
    }
}

static int check_link(const struct options *o, const struct cluster *c)
{
    TRY(cut_parts_known(o->args[0], &c->topology));
    return backend_cuts(c, FAULT_SLOW, "a slow link");
}

const struct options_spec command_slow_spec = {
    .examples = "rehome slow \"sub1 / pga\" --latency 80ms --jitter 20ms --loss 1%\n"
                "rehome slow \"leader / rest\" --rate 1mbit --for 20s",
    .args_doc = "\"A,B / C,D\"",
    .doc = "Makes the network between two sides slow or lossy, in each direction. The sides are "
           "those of `rehome partition`, and so are the backends.",
    .rows = {{"latency", 0, "TIME", "add this delay to every packet", NULL,
              &fault_params_words[FAULT_PARAMS_LATENCY]},
             {"jitter", 0, "TIME", "vary the delay by up to this much; may reorder packets", NULL,
              &fault_params_words[FAULT_PARAMS_JITTER]},
             {"loss", 0, "SHARE", "the share of packets lost, such as 1%", NULL,
              &fault_params_words[FAULT_PARAMS_LOSS]},
             {"rate", 0, "BITS", "each process's rate limit, such as 1mbit", NULL,
              &fault_params_words[FAULT_PARAMS_RATE]},
             {"net", 0, NETS, "which network (default: visible)", NULL, &net},
             {"for", 0, "TIME", "heal it after this long", NULL, &time_word}},
    .args_min = 1,
    .args_max = 1,
    .check = check_params,
    .fits = check_link};

int command_slow(const struct options *o, struct view *s)
{
    struct fault f = {.kind = FAULT_SLOW, .cut = find_link(o, s), .params = params};
    return degrade_common_inject(o, s, &f, time_word);
}
