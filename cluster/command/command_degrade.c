/* disk, clock, starve: faults that degrade one process. */
#include "cluster/command/command.h"
#include "cluster/command/degrade_common.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/target.h"

#include <stdlib.h>

static const char *time_word, *fault_params_words[FAULT_PARAMS_PARTS];
static bool asked[FAULT_COUNT]; /* the fault kinds that the options select */
static struct fault fault;

/* Set `fault` from the options. Each option selects one fault kind; exit unless exactly one is
 * given. */
static void choose(const char *command, const char *options)
{
    char next[NAME_LEN];
    uint32_t n = 0;

    (void)degrade_common_params(fault_params_words, &fault.params);
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
            asked[k] =
                asked[k] || (fault_params_words[p] != NULL && fault_params_parts(k) == 1u << p);
        }
        if (asked[k]) {
            fault.kind = k;
            n++;
        }
    }

    if (n != 1) {
        snprintf(next, sizeof next, "rehome %s --help", command);
        exit(outcome_error(OUTCOME_USAGE, next, "%s needs %s", command, options));
    }
}

static int check_target(const struct options *o, const struct cluster *c)
{
    return target_known(o->args[0], &c->topology);
}

static int degrade(const struct options *o, struct view *s)
{
    struct proc_id id = {0};
    outcome_need(target_find(o->args[0], &s->cluster.topology, &s->cluster_status, &id));

    const struct topology_proc *p = topology_proc_of(&s->cluster.topology, id);
    const char *lack = break_lacks(p, SERVICE_NONE, fault.kind);
    if (lack != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome status", "%s %s", p->name, lack);
    }

    snprintf(fault.target, sizeof fault.target, "%s", p->name);
    return degrade_common_inject(o, s, &fault, time_word);
}

#define OF_A_TARGET .args_doc = "TARGET", .args_min = 1, .args_max = 1, .fits = check_target

static void check_disk(const struct options *)
{
    choose("disk", "one of --full, --slow, --stall, --error, --read-only and --rot");
}

const struct options_spec command_disk_spec = {
    OF_A_TARGET,
    .examples =
        "rehome disk leader --slow 50ms --for 20s\nrehome disk icma --full\nrehome disk sub1 --rot",
    .doc =
        "Breaks the disk of a node, a PG side or a controller side. All but --rot need a cluster "
        "that was started with --disks. If the fault ends the process, healing restarts it.",
    .rows = {{"full", 0, NULL, "every write fails: no space left", &asked[FAULT_DISK_FULL], NULL},
             {"slow", 0, "TIME", "add this delay to every sync", NULL,
              &fault_params_words[FAULT_PARAMS_LATENCY]},
             {"stall", 0, NULL, "no sync ends", &asked[FAULT_DISK_STALL], NULL},
             {"error", 0, NULL, "every change fails: input/output error", &asked[FAULT_DISK_ERROR],
              NULL},
             {"read-only", 0, NULL, "every change fails: read-only file system",
              &asked[FAULT_DISK_READ_ONLY], NULL},
             {"rot", 0, NULL, "kill a node and change a byte of its log; it must refuse to start",
              &asked[FAULT_ROT], NULL},
             {"for", 0, "TIME", "heal it after this long", NULL, &time_word}},
    .check = check_disk};

int command_disk(const struct options *o, struct view *s)
{
    return degrade(o, s);
}

static void check_clock(const struct options *)
{
    choose("clock", "--skew");
}

const struct options_spec command_clock_spec = {
    OF_A_TARGET,
    .examples = "rehome clock sub1 --skew +3s\nrehome clock pg:active --skew -1h --for 20s",
    .doc = "Sets the wall clock of one process wrong. Its timers, and the clock of the machine, go "
           "on as before.",
    .rows = {{"skew", 0, "TIME", "the offset: ahead (+3s) or behind (-1h)", NULL,
              &fault_params_words[FAULT_PARAMS_SKEW]},
             {"for", 0, "TIME", "set it right after this long", NULL, &time_word}},
    .check = check_clock};

int command_clock(const struct options *o, struct view *s)
{
    return degrade(o, s);
}

static void check_starve(const struct options *)
{
    choose("starve", "either --cpu or --memory");
}

const struct options_spec command_starve_spec = {
    OF_A_TARGET,
    .examples = "rehome starve leader --cpu 2% --for 20s\nrehome starve pga --memory 0",
    .doc = "Limits the processor time or memory of a process with a control group; needs root. If "
           "the kernel kills the process, healing restarts it.",
    .rows = {{"cpu", 0, "SHARE", "the share of one processor, such as 2%", NULL,
              &fault_params_words[FAULT_PARAMS_CPU]},
             {"memory", 0, "BYTES", "the extra memory allowed, such as 0 or 256k", NULL,
              &fault_params_words[FAULT_PARAMS_MEMORY]},
             {"for", 0, "TIME", "heal it after this long", NULL, &time_word}},
    .check = check_starve};

int command_starve(const struct options *o, struct view *s)
{
    return degrade(o, s);
}
