#include "cluster/chaos/scenario/scenario_fit.h"

#include "cluster/chaos/scenario/all_nodes.h"
#include "cluster/chaos/scenario/scenario_checks.h"
#include "cluster/chaos/scenario/scenario_logs.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/ingress.h"
#include "node/base/raft_only.h"
#include "node/base/workload_key.h"
#include "node/config/topology_file.h"
#include "node/config/yaml_file.h"

#include <stdlib.h>
#include <string.h>

#define HINT_LEN   128
#define NO_PROCESS "there is no process or role '%s' in the topology '%s'"

struct fit {
    struct yaml_file file;
    const struct scenario *scenario;
    const struct topology *own;      /* the topology that the scenario names */
    const struct topology *topology; /* the topology that it will be played on */
    char hint[HINT_LEN];
    char missing[SCENARIO_TEXT_LEN]; /* the first complaint about a process that is not there */
};

/* "did you mean 'x'?", or NULL. */
static const char *did_you_mean(struct fit *f, const char *word_or_null)
{
    snprintf(f->hint, HINT_LEN, "did you mean '%s'?", word_or_null != NULL ? word_or_null : "");
    return word_or_null != NULL ? f->hint : NULL;
}

/* Load the topology that the scenario names. */
static bool load_own(struct fit *f, struct topology *ret)
{
    if (scenario_own_topology(f->scenario, ret)) {
        return true;
    }

    char path[BUNDLED_FILES_PATH_MAX];
    const char *name = f->scenario->topology;
    const yaml_node_t *at = yaml_file_at(&f->file, "topology");
    if (bundled_files_find("topologies", name, path, sizeof path)) {
        if (topology_file_load(path, f->file.complaints, ret) == ERR_OK) {
            return true;
        }
        yaml_file_complain(&f->file, at, NULL, "the topology '%s' is itself invalid", name);
        return false;
    }

    struct bundled_files files;
    struct nearest near = nearest_to(name);
    bundled_files_offer("topologies", &files, &near);
    yaml_file_complain(&f->file, at, did_you_mean(f, nearest_likely(&near)),
                       "there is no topology file '%s'", name);
    return false;
}

/* Whether a process is one side of a duplex pair. */
static bool is_paired(const struct topology *t, const struct topology_proc *p)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *other = &t->procs[i];
        if (other->kind == p->kind && other->pair == p->pair && other->side != p->side) {
            return true;
        }
    }
    return false;
}

static void judge_target(struct fit *f, const yaml_node_t *at, const char *word)
{
    const struct topology *t = f->topology;
    struct nearest near = target_nearest(word, t);
    if (near.distance != 0 && strcmp(word, SCENARIO_ITS_BACKUP) == 0) {
        yaml_file_complain(&f->file, at, "name a process or a role",
                           "only the steps break and heal take '%s'", word);
        return;
    }
    if (near.distance != 0) {
        yaml_file_complain(&f->file, at, did_you_mean(f, nearest_likely(&near)), NO_PROCESS, word,
                           t->name);
        if (f->missing[0] == '\0') {
            text_add(f->missing, sizeof f->missing, NO_PROCESS, word, t->name);
        }
        return;
    }

    const struct topology_proc *meant = topology_proc_of(f->own, topology_proc_named(f->own, word));
    const struct topology_proc *there = topology_proc_of(t, topology_proc_named(t, word));
    if (meant != NULL && there != NULL && is_paired(f->own, meant) && !is_paired(t, there)) {
        yaml_file_complain(&f->file, at, NULL, "'%s' has no other side in the topology '%s'", word,
                           t->name);
    }
}

static void judge_whom(struct fit *f, const char *list, uint32_t i, const char *target,
                       const char *sides)
{
    struct cut_parts_wrong w;
    if (target[0] != '\0') {
        judge_target(f, yaml_file_at(&f->file, "%s[%u].target", list, i), target);
    }
    if (sides[0] != '\0' && !cut_parts_check(sides, f->topology, &w)) {
        yaml_file_complain(&f->file, yaml_file_at(&f->file, "%s[%u].sides", list, i),
                           did_you_mean(f, w.near), "%s", w.why);
    }
}

static void judge_fault(struct fit *f, uint32_t i)
{
    const struct scenario_entry *e = &f->scenario->faults[i];
    if (e->fault != FAULT_ENTRY && strcmp(e->target, ALL_NODES) == 0) {
        if (e->fault == FAULT_SLOW && !all_nodes_fit(f->topology)) {
            yaml_file_complain(&f->file, yaml_file_at(&f->file, "faults[%u].target", i),
                               "name the links in `sides`",
                               "the names of all nodes together must have fewer than %d letters",
                               SCENARIO_TEXT_LEN);
        }
    } else if (e->fault != FAULT_ENTRY) {
        judge_whom(f, "faults", i, e->target, e->sides);
    } else if (ingress_find(f->topology, e->target) == NULL) {
        yaml_file_complain(&f->file, yaml_file_at(&f->file, "faults[%u].target", i),
                           "take a name from its `gateways`, but not that of a real SIP trunk",
                           "there is no gateway or CVP server '%s' in the topology '%s'", e->target,
                           f->topology->name);
    }
}

/* Servers without phones take any word for a number, but their events need these. */
static void judge_key(struct fit *f, const char *phase, uint32_t i, const char *number)
{
    if (strchr(number, '=') != NULL || workload_key_is(number)) {
        yaml_file_complain(&f->file, yaml_file_at(&f->file, "%s[%u].number", phase, i),
                           "for example 7 or x", "'%s' cannot be a number", number);
    }
}

static void judge_steps(struct fit *f, const char *phase, const struct scenario_step *steps,
                        uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const struct scenario_step *step = &steps[i];

        /* These two derive it from the scenario's target, which is checked separately. */
        const bool derived = (step->step == SCENARIO_BREAK || step->step == SCENARIO_HEAL) &&
                             strcmp(step->target, SCENARIO_ITS_BACKUP) == 0;
        judge_whom(f, phase, i, derived ? "" : step->target, step->sides);

        if (raft_only(f->topology)) {
            judge_key(f, phase, i, step->number);
        } else if (step->number[0] != '\0' &&
                   !device_id_some(topology_number(f->topology, step->number))) {
            yaml_file_complain(&f->file, yaml_file_at(&f->file, "%s[%u].number", phase, i),
                               "take the number of one of its `phones`",
                               "there is no number '%s' in the topology '%s'", step->number,
                               f->topology->name);
        }
    }
}

static void judge_results(struct fit *f)
{
    char id[CHECK_ID_LEN];
    const struct scenario *s = f->scenario;
    for (uint32_t i = 0; i < s->table_count; i++) {
        for (const char *at = s->table[i].result; scenario_checks_next(&at, id);) {
            struct nearest near;
            if (scenario_checks_find(s, id, &near) == NULL) {
                yaml_file_complain(&f->file, yaml_file_at(&f->file, "table[%u].result", i),
                                   did_you_mean(f, nearest_likely(&near)), "there is no check '%s'",
                                   id);
            }
        }
    }
}

static enum err judge_file(struct fit *f, const struct topology *topology_or_null, FILE *complaints)
{
    struct topology *own = memory_new(1, sizeof *own);
    const struct scenario *s = f->scenario;
    f->own = own;

    enum err err = yaml_file_open(&f->file, s->file, complaints);
    if (err == ERR_OK) {
        if (load_own(f, own)) {
            f->topology = topology_or_null != NULL ? topology_or_null : own;
            judge_target(f, yaml_file_at(&f->file, "target"), s->target);
            judge_steps(f, "given", s->given, s->given_count);
            judge_steps(f, "when", s->when, s->when_count);
            judge_steps(f, "then", s->then, s->then_count);
            judge_steps(f, "finally", s->finally, s->finally_count);
            judge_steps(f, "actions", s->actions, s->actions_count);
            for (uint32_t i = 0; i < s->faults_count; i++) {
                judge_fault(f, i);
            }
            scenario_logs_fit(&f->file, s, f->topology);
        }
        judge_results(f);
        err = f->file.faults == 0 ? ERR_OK : ERR_INVALID;
    }

    yaml_file_close(&f->file);
    topology_deinit(own);
    free(own);
    return err;
}

enum err scenario_fit(const struct scenario *s, const struct topology *topology_or_null,
                      FILE *complaints)
{
    struct fit f = {.scenario = s};
    return judge_file(&f, topology_or_null, complaints);
}

void scenario_fit_missing(const struct scenario *s, const struct topology *t,
                          char ret_why[SCENARIO_TEXT_LEN])
{
    struct fit f = {.scenario = s};
    err_ignore(judge_file(&f, t, NULL), "other errors are reported when the scenario is played");
    memcpy(ret_why, f.missing, sizeof f.missing);
}

enum err scenario_fit_beside(const struct scenario *s, const struct scenario_all *others,
                             FILE *complaints)
{
    struct yaml_file f;
    enum err err = yaml_file_open(&f, s->file, complaints);
    for (uint32_t i = 0; err == ERR_OK && i < others->n; i++) {
        const struct scenario *other = others->at[i];
        if (strcmp(s->name, other->name) == 0) {
            yaml_file_complain(&f, yaml_file_at(&f, "name"), "take another one",
                               "the name '%s' is also used by %s", s->name, other->file);
        }
        if (s->lesson == 0 && s->number == other->number) {
            yaml_file_complain(&f, yaml_file_at(&f, "number"), "take another one",
                               "the number %u is also used by %s", s->number, other->file);
        }
    }
    if (err == ERR_OK && f.faults > 0) {
        err = ERR_INVALID;
    }

    yaml_file_close(&f);
    return err;
}
