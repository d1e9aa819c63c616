#include "cluster/study/classroom/classroom_script.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_frame.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/number.h"

#include <string.h>

#define BY_HAND "by-hand"

/* A saved scenario must find a topology file from any folder. */
static int name_topology(struct scenario *s, const char *topology)
{
    char path[WORKDIR_PATH_MAX];
    TRY(cluster_run_topology(topology, path, sizeof path));

    char *whole = strcmp(path, topology) == 0 ? realpath(path, NULL) : NULL;
    snprintf(s->topology, sizeof s->topology, "%s", whole != NULL ? whole : topology);
    s->site = (struct scenario_site){.nodes = 0};
    free(whole);
    return OUTCOME_DONE;
}

int classroom_script_init(struct classroom_script *s, const char *topology, const char *scenario)
{
    const struct scenario *source = NULL;
    *s = (struct classroom_script){.frame = scenario_frame_classroom(), .seed = 1};
    if (scenario == NULL) {
        source = s->frame;
    } else {
        TRY(scenario_open(scenario, &s->files, &source));
    }
    if (topology != NULL) {
        TRY(scenario_suits_file(source, topology));
    }

    struct scenario *own = &s->scenario;
    *own = *source;
    own->actions = memory_new(SCENARIO_ACTIONS_MAX, sizeof *own->actions);
    for (uint32_t i = 0; i < source->actions_count; i++) {
        own->actions[i] = source->actions[i];
    }

    own->raft_trace = true;
    own->backends = s->frame->backends;
    own->backends_count = s->frame->backends_count;
    (void)number_read(own->seed, SCENARIO_SEED_MAX, &s->seed);
    snprintf(own->seed, sizeof own->seed, "%llu", (unsigned long long)s->seed);

    if (topology == NULL && scenario_has_own_cluster(own)) {
        return OUTCOME_DONE;
    }
    return name_topology(own, topology != NULL ? topology : source->topology);
}

void classroom_script_deinit(struct classroom_script *s)
{
    free(s->scenario.actions);
    scenario_free(&s->files);
    scenario_file_free(&s->frame);
}

struct scenario_sim_options classroom_script_options(const struct classroom_script *s)
{
    /* An exercise has the same checks here as its file has in a terminal. */
    const enum audit_scope audit = scenario_is_exercise(&s->scenario) ? AUDIT_SAFETY : AUDIT_NONE;
    return (struct scenario_sim_options){.scenario = &s->scenario,
                                         .trigger = &s->scenario.triggers[0],
                                         .seed = s->seed,
                                         .audit = audit,
                                         .quiet = true};
}

/* The first complaint about a file, without its place, which the page's user never saw. */
static int refuse(const char *complaints)
{
    const char *text = strstr(complaints, ": ");
    text = text != NULL ? text + strlen(": ") : complaints;
    return outcome_error(OUTCOME_USAGE, NULL, "%.*s", (int)strcspn(text, "\n"), text);
}

/* JSON is YAML, so the step is read and validated as part of a small scenario file. */
int classroom_script_read(const json_t *step, int64_t at_us, struct scenario_step *ret)
{
    json_t *action = json_deep_copy(step);
    json_object_set_new(action, "at", json_string(scenario_time_exact(at_us).text));

    json_t *file = json_pack("{s:s, s:s, s:s, s:[o]}", "name", BY_HAND, "title", BY_HAND,
                             "topology", "classroom", "actions", action);
    char *text = json_dumps(file, 0);
    memory_need(text != NULL);
    json_decref(file);

    char *complaints = NULL;
    size_t length = 0;
    struct scenario *read = NULL;
    FILE *out = memory_text(&complaints, &length);
    const enum err err = scenario_file_parse("action", text, out, &read);
    memory_text_end(out);

    int code = OUTCOME_DONE;
    if (err == ERR_OK) {
        *ret = read->actions[0];
    } else {
        code = refuse(complaints);
    }

    scenario_file_free(&read);
    free(complaints);
    free(text);
    return code;
}

uint32_t classroom_script_count(const struct classroom_script *s, int64_t until_us)
{
    uint32_t n = s->scenario.actions_count;
    while (n > 0 && s->scenario.actions[n - 1].at.us > until_us) {
        n--;
    }
    return n;
}

void classroom_script_take_over(struct classroom_script *s)
{
    snprintf(s->scenario.name, sizeof s->scenario.name, BY_HAND);
    s->scenario.number = 0;
    s->scenario.promises = s->frame->promises;
    s->scenario.promises_count = s->frame->promises_count;
    s->scenario.table_count = 0;
}
