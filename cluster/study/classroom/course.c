#include "cluster/study/classroom/course.h"

#include "cluster/chaos/runner/policies.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/study/classroom/classroom_script.h"
#include "node/base/minmax.h"

static uint32_t count_parts(const struct scenario *s)
{
    return max(s->partition_count, scenario_steps_branches(s));
}

/* The first part is the branch that the file itself plays. */
static uint32_t branch_of(const struct scenario *s, uint32_t nth)
{
    return (max(s->branch, 1u) - 1 + nth) % scenario_steps_branches(s) + 1;
}

static void name_part(const struct scenario *s, uint32_t nth, char ret[COURSE_NAME_LEN])
{
    if (policies_are_compared(s)) {
        snprintf(ret, COURSE_NAME_LEN, "%s/%s", s->name, partition_text(s->partition[nth]));
    } else if (nth > 0) {
        snprintf(ret, COURSE_NAME_LEN, "%s/%u", s->name, branch_of(s, nth));
    } else {
        snprintf(ret, COURSE_NAME_LEN, "%s", s->name);
    }
}

static json_t *part_json(const struct scenario *s, uint32_t nth)
{
    char name[COURSE_NAME_LEN];
    const char *policy = policies_are_compared(s) ? partition_text(s->partition[nth]) : NULL;
    name_part(s, nth, name);

    return json_pack("{s:s, s:o, s:s, s:I, s:i, s:i, s:s*}", "name", name, "title",
                     json_text_of(s->title), "scenario", s->name, "number", (json_int_t)s->lesson,
                     "part", (int)nth, "branch", (int)branch_of(s, nth), "policy", policy);
}

json_t *course_list(void)
{
    struct scenario_all all;
    json_t *parts = json_array();
    scenario_load_lessons(&all);

    for (uint32_t i = 0; i < all.n; i++) {
        for (uint32_t nth = 0; nth < count_parts(all.at[i]); nth++) {
            json_array_append_new(parts, part_json(all.at[i], nth));
        }
    }
    if (all.complaints != NULL) {
        fputs(all.complaints, stderr);
    }

    scenario_free(&all);
    return parts;
}

/* Play the scenario under all its policies, for the table at its end. */
static int compare_policies(const struct scenario_sim_options *options, json_t **ret)
{
    static struct sim_outcome outcome;
    TRY(policies_simulate(options, &outcome));

    *ret = json_array();
    for (enum tradeoff_figure f = 0; f < TRADEOFF_FIGURES; f++) {
        json_t *row = json_pack("{s:s}", "what", tradeoff_text(f));
        for (enum partition p = 0; p < PARTITION_COUNT; p++) {
            json_object_set_new(row, partition_text(p),
                                json_integer((json_int_t)outcome.tradeoffs[p].count[f]));
        }
        json_array_append_new(*ret, row);
    }
    return OUTCOME_DONE;
}

int course_narrow(struct scenario *s, const struct scenario_sim_options *options, uint32_t nth,
                  struct course_part *ret)
{
    if (nth >= count_parts(s)) {
        return outcome_error(OUTCOME_CONFIG, NULL, "the file of the lesson has changed");
    }

    name_part(s, nth, ret->name);
    if (scenario_steps_branches(s) > 1) {
        s->branch = branch_of(s, nth);
    }
    if (!policies_are_compared(s)) {
        return OUTCOME_DONE;
    }

    if (nth + 1 == s->partition_count) {
        TRY(compare_policies(options, &ret->comparison));
    }
    *s = policies_narrow(s, nth);
    return OUTCOME_DONE;
}

static int play(struct classroom_script *script, json_t *listed, const char *folder,
                json_t **ret_verdict)
{
    static struct sim_outcome outcome;
    TRY(classroom_script_init(script, NULL, json_text_at(listed, "scenario")));

    struct scenario_sim_options options = classroom_script_options(script);
    struct course_part part = {.comparison = NULL};
    const uint32_t nth = (uint32_t)json_integer_value(json_object_get(listed, "part"));
    TRY(course_narrow(&script->scenario, &options, nth, &part));
    json_object_set_new(listed, "comparison", part.comparison);

    options.folder = folder;
    return scenario_sim_run(&options, &outcome, ret_verdict);
}

int course_play(json_t *listed, const char *folder, json_t **ret_verdict)
{
    struct classroom_script script;
    const int code = play(&script, listed, folder, ret_verdict);
    classroom_script_deinit(&script);
    return code;
}
