#include "cluster/chaos/random/sim_seed.h"

#include "cluster/chaos/random/chaos_hard.h"
#include "cluster/chaos/random/chaos_wipe.h"
#include "cluster/chaos/runner/policies.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_site.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* Only one seed in five keeps its traffic, which makes it slower. That is never a hard one, whose
 * aimed faults would then wait longer for their moments. */
static bool ends_calmly(uint64_t seed)
{
    return seed % CHAOS_HARD_SEED_EVERY == CHAOS_HARD_SEED_EVERY - 1;
}

static bool is_kept(const struct sim_seed *s, uint32_t index)
{
    if (index >= s->faults_max) {
        return false;
    }
    return s->only == SIM_SEED_ALL ||
           (index < CHAOS_DRAW_SEED_FAULTS_MAX && (s->only >> index & 1) != 0);
}

static void thin_rate(char rate[NAME_LEN], uint32_t percent)
{
    scenario_site_rate(scenario_site_mps(rate) * percent / 100, rate);
}

void sim_seed_thin(struct scenario *scenario, uint32_t percent)
{
    if (scenario_has_site(scenario)) {
        thin_rate(scenario->site.agent_calls_per_second, percent);
        thin_rate(scenario->site.phone_calls_per_second, percent);
    }
}

void sim_seed_case_init(const struct sim_seed *s, uint64_t seed, struct sim_seed_case *ret)
{
    const struct scenario *whole = s->scenario;
    ret->drawn = NULL;
    if (whole == NULL) {
        ret->drawn = chaos_draw_with_site(seed, s->profile, s->kinds);
        ret->drawn->site.islands = s->islands;
        ret->drawn->fickle_percent = CHAOS_HARD_FICKLE_PERCENT;

        bool wipes = false;
        if (seed % CHAOS_HARD_SEED_EVERY == 0 && s->kinds != 0) {
            chaos_hard_add_to_seed(seed, s->kinds, ret->drawn);
        } else {
            chaos_draw_lasting(seed, ret->drawn);
            wipes = chaos_wipe_add_to_seed(seed, s->kinds, ret->drawn);
        }
        if (s->kinds_text == NULL && !wipes && ret->drawn->faults_count > 0) {
            chaos_draw_members(seed, ret->drawn);
        }
        if (ends_calmly(seed) && s->kinds != 0) {
            chaos_draw_calm_end(ret->drawn);
        }
        if (s->sip) {
            chaos_draw_sip(seed, ret->drawn);
        }
        if (s->cti) {
            chaos_draw_cti(seed, ret->drawn);
        }
        whole = ret->drawn;
    }

    struct scenario *part = &ret->scenario;
    *part = *whole;
    part->faults = memory_new(whole->faults_count + 1, sizeof part->faults[0]);
    part->faults_count = 0;
    for (uint32_t i = 0; i < whole->faults_count; i++) {
        if (is_kept(s, i)) {
            part->faults[part->faults_count++] = whole->faults[i];
        }
    }

    sim_seed_thin(part, s->traffic);
}

void sim_seed_case_deinit(struct sim_seed_case *c)
{
    free(c->scenario.faults);
    scenario_file_free(&c->drawn);
}

/* The audit's limits of time are made for drawn sites and supplied scenarios. Another site may be
 * overloaded or miswired on purpose, and a lesson slows Raft down or tampers with it. */
static bool suits_all_rules(const struct sim_seed *s, const struct scenario *scenario)
{
    if (s->topology != NULL || scenario->actions_count > 0 || scenario->raft_trace) {
        return false;
    }

    /* A seed's file has one step in each phase. Others, such as a recovery, break the audit's
     * rules. */
    return scenario_is_seed(scenario) ||
           (s->scenario_word != NULL && strpbrk(s->scenario_word, "./") == NULL);
}

void sim_seed_play(const struct sim_seed *s, const struct scenario *scenario, uint64_t seed,
                   struct sim_outcome *ret)
{
    char folder[WORKDIR_PATH_MAX];
    struct scenario_sim_options o = {.scenario = scenario,
                                     .trigger = s->trigger,
                                     .topology = s->topology,
                                     .profile = s->profile,
                                     .seed = seed,
                                     .folder = s->report,
                                     .audit =
                                         suits_all_rules(s, scenario) ? AUDIT_ALL : AUDIT_SAFETY,
                                     .quiet = s->quiet || !s->alone || s->scenario == NULL};
    if (o.trigger == NULL) {
        o.trigger = &scenario->triggers[0];
    }

    /* A range keeps only the runs that fail, each in a folder of its own. */
    if (s->report != NULL && !s->alone) {
        snprintf(folder, sizeof folder, "%s/seed-%" PRIu64, s->report, seed);
        o.folder = folder;
        o.failed_only = true;
    }

    const int code = policies_are_compared(scenario) ? policies_simulate(&o, ret)
                                                     : scenario_sim_run(&o, ret, NULL);
    if (code != OUTCOME_DONE) {
        _exit(code); /* the error was printed, and the parent reports it */
    }
}

/* " --name value", if there is one. There is room: what is too long to be a path was refused. */
static void add_word(char ret[SIM_SEED_LINE_LEN], const char *name, const char *value)
{
    char option[32];
    snprintf(option, sizeof option, "--%s", name);
    if (value != NULL && advice_add(ret, SIM_SEED_LINE_LEN, option)) {
        (void)advice_add(ret, SIM_SEED_LINE_LEN, value);
    }
}

static void add_number(char ret[SIM_SEED_LINE_LEN], const char *name, uint32_t value)
{
    char text[16];
    snprintf(text, sizeof text, "%u", value);
    add_word(ret, name, text);
}

/* " --only 2,5" */
static void add_only(char ret[SIM_SEED_LINE_LEN], uint32_t only)
{
    char text[96] = "";
    for (uint32_t i = 0; i < CHAOS_DRAW_SEED_FAULTS_MAX; i++) {
        const size_t used = strlen(text);
        if ((only >> i & 1) != 0) {
            snprintf(text + used, sizeof text - used, ",%u", i + 1);
        }
    }
    add_word(ret, "only", text + 1);
}

static void write_line(const struct sim_seed *s, const char *option, uint64_t seed,
                       char ret[SIM_SEED_LINE_LEN])
{
    snprintf(ret, SIM_SEED_LINE_LEN, "rehome sim --%s %" PRIu64, option, seed);
    if (s->islands) {
        (void)advice_add(ret, SIM_SEED_LINE_LEN, "--islands");
    }
    if (s->sip) {
        (void)advice_add(ret, SIM_SEED_LINE_LEN, "--sip");
    }
    if (s->cti) {
        (void)advice_add(ret, SIM_SEED_LINE_LEN, "--cti");
    }
    add_word(ret, "scenario", s->scenario_word);
    add_word(ret, "trigger", s->trigger != NULL ? s->trigger->name : NULL);
    add_word(ret, "target", s->target);
    add_word(ret, "topology", s->topology);
    add_word(ret, "profile", s->profile);
    add_word(ret, "faults", s->kinds_text);

    if (s->only == 0) {
        add_number(ret, "faults-max", 0);
    } else if (s->faults_max != SIM_SEED_ALL) {
        add_number(ret, "faults-max", s->faults_max);
    }
    if (s->only != SIM_SEED_ALL && s->only != 0) {
        add_only(ret, s->only);
    }
    if (s->traffic != 100) {
        add_number(ret, "traffic", s->traffic);
    }
    add_word(ret, "plant", s->plant);
}

void sim_seed_line(const struct sim_seed *s, uint64_t seed, char ret[SIM_SEED_LINE_LEN])
{
    write_line(s, "seeds", seed, ret);
}

void sim_seed_shrink_line(const struct sim_seed *s, uint64_t seed, char ret[SIM_SEED_LINE_LEN])
{
    write_line(s, "shrink", seed, ret);
}
