#include "cluster/chaos/search/trial.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/proc_set.h"
#include "node/config/yaml_print.h"

#include <inttypes.h>
#include <string.h>

const struct trial_settings trial_plain_settings = {
    .seed = 1, .servers = 3, .voters = 3, .latency_ms = 10, .batch = 32};

/* -- A step. -- */

/* Writes "S1,S3", and returns its end. */
static char *put_servers(char *at, uint64_t servers)
{
    PROC_SET_EACH (id, servers) {
        if (!proc_id_eq(id, proc_set_first(servers))) {
            *at++ = ',';
        }
        *at++ = 'S';
        *at++ = (char)('0' + id.v);
    }
    return at;
}

void trial_step_expand(const struct trial_step *step, struct scenario_step *ret)
{
    *ret = (struct scenario_step){.step = step->step,
                                  .at = scenario_time_of(step->at_us),
                                  .how = step->how,
                                  .of = step->of,
                                  .one_way = step->one_way,
                                  .wipe = step->wipe};

    if (step->target != 0) {
        ret->whom.kind = SCENARIO_WHOM_TARGET;
        ret->whom.target.proc = proc_set_first(step->target);
        put_servers(ret->target, step->target);
    } else if (step->from != 0) {
        ret->whom.kind = SCENARIO_WHOM_SIDES;
        ret->whom.sides = (struct cut_parts){.from.procs = step->from, .to.procs = step->to};
        put_servers(stpcpy(put_servers(ret->sides, step->from), " / "), step->to);
    }

    if (step->by_us != 0) {
        ret->by = scenario_time_of(step->by_us);
    }
    if (step->number != 0) {
        snprintf(ret->number, sizeof ret->number, "%u", step->number);
    }
    if (step->local) {
        ret->read = SCENARIO_READ_LOCAL;
    }
    if (step->deletes) {
        snprintf(ret->value, sizeof ret->value, "off");
    } else if (step->value != 0) {
        snprintf(ret->value, sizeof ret->value, "%u", step->value);
    }
}

/* -- The file. -- */

/* Only what differs from the defaults of an exercise is printed. */
static void print_settings(FILE *out, const struct trial_settings *s)
{
    const struct trial_settings *plain = &trial_plain_settings;
    fprintf(out, "servers: %u\n", s->servers);

    const bool has_raft = s->voters != s->servers || s->pre_vote || s->fast_failover ||
                          s->reads_by_entry || s->snapshot_every != 0;
    fputs(has_raft ? "raft:\n" : "", out);
    if (s->voters != s->servers) {
        fprintf(out, "  voters: %u\n", s->voters);
    }
    fputs(s->pre_vote ? "  pre_vote: true\n" : "", out);
    fputs(s->fast_failover ? "  fast_failover: true\n" : "", out);
    fputs(s->reads_by_entry ? "  reads: entry\n" : "", out);
    if (s->snapshot_every != 0) {
        fprintf(out, "  snapshot_every: %u\n  snapshot_keeps: %u\n", s->snapshot_every,
                s->snapshot_keeps);
    }

    if (s->latency_ms != plain->latency_ms) {
        fprintf(out, "raft_latency: %ums\n", s->latency_ms);
    }
    if (s->jitter_ms != plain->jitter_ms) {
        fprintf(out, "link_jitter: %ums\n", s->jitter_ms);
    }
    if (s->drift_percent != plain->drift_percent) {
        fprintf(out, "drift_percent: %u\n", s->drift_percent);
    }
    if (s->batch != plain->batch) {
        fprintf(out, "raft_batch: %u\n", s->batch);
    }
    if (s->bug != SIM_BUG_NONE) {
        fprintf(out, "raft_bug: %s\n", sim_bug_row(s->bug)->word);
    }
    if (s->seed != plain->seed) {
        fprintf(out, "seed: %" PRIu64 "\n", s->seed);
    }
}

static bool keeps_no_zero(const char *, const void *)
{
    return false;
}

void trial_print(FILE *out, const struct trial *t)
{
    static const cyaml_schema_field_t fields[] = {
        CYAML_FIELD_SEQUENCE("when", CYAML_FLAG_POINTER, struct scenario, when,
                             &scenario_steps_schema, 1, TRIAL_STEPS_MAX),
        CYAML_FIELD_END};
    static const cyaml_schema_value_t schema = {
        CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct scenario, fields)};

    /* A file needs a step, but a bug may show without one. To heal nothing changes nothing. */
    const struct trial_step idle = {.at_us = TRIAL_FIRST_US, .step = SCENARIO_HEAL};
    struct scenario s = {.when_count = t->steps_n > 0 ? t->steps_n : 1};
    s.when = memory_new(s.when_count, sizeof *s.when);
    for (uint32_t i = 0; i < s.when_count; i++) {
        trial_step_expand(t->steps_n > 0 ? &t->steps[i] : &idle, &s.when[i]);
    }

    print_settings(out, &t->settings);
    yaml_print_mapping(out, &schema, &s, keeps_no_zero);
    free(s.when);
}

struct scenario *trial_frame(const struct trial_settings *settings)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    print_settings(out, settings);
    fputs("when: [{at: 6ms, step: heal}]\n", out);
    memory_text_end(out);

    struct scenario *s = NULL;
    const enum err err = scenario_file_parse("trial", text, stderr, &s);
    ASSERT(err == ERR_OK);
    free(text);
    return s;
}
