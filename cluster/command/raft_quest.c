#include "cluster/command/raft_quest.h"

#include "cluster/chaos/search/trial_shrink.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define LIST       "list"
#define TRIALS_MAX 6000 /* without --seeds */
#define WORD_WIDTH 27
#define LINE_LEN   512

/* What a search has led to. */
struct result {
    const struct raft_quest_ask *ask;
    struct trial_quest quest;
    struct search search;
    struct trial_shrunk least;
    char path[SCENARIO_PATH_LEN], sound_path[SCENARIO_PATH_LEN];
    json_t *verdict;
    json_t *sound; /* the verdict of the same steps with the rule on */
};

__attribute__((format(printf, 1, 2))) static void say(const char *format, ...)
{
    char text[LINE_LEN + CHECK_OBSERVED_LEN];
    va_list values;
    va_start(values, format);
    vsnprintf(text, sizeof text, format, values);
    va_end(values);
    wrap_put_within(stdout, text, wrap_room(stdout), 0, 0);
}

/* -- The names. -- */

static void list_name(const char *word, const char *sentence, json_t *list_or_null)
{
    if (list_or_null != NULL) {
        json_array_append_new(list_or_null,
                              json_pack("{s:s, s:s}", "name", word, "sentence", sentence));
        return;
    }

    const int now = printf("%-*s", WORD_WIDTH, word);
    wrap_put_within(stdout, sentence, wrap_room(stdout), WORD_WIDTH, now);
}

static void list_bugs(json_t *list_or_null)
{
    for (enum sim_bug bug = SIM_BUG_NONE + 1; bug < SIM_BUG_COUNT; bug++) {
        const struct sim_bug_row *row = sim_bug_row(bug);
        char sentence[LINE_LEN];
        snprintf(sentence, sizeof sentence, "section %s: %s. Without this rule, %s", row->section,
                 row->rule, trial_quest_harm(bug)->sentence);
        list_name(row->word, sentence, list_or_null);
    }
}

static void list_goals(json_t *list_or_null)
{
    for (size_t i = 0; i < TRIAL_QUEST_GOALS; i++) {
        list_name(trial_quest_goals[i].word, trial_quest_goals[i].sentence, list_or_null);
    }
}

static bool is_list(const char *word_or_null)
{
    return word_or_null != NULL && strcmp(word_or_null, LIST) == 0;
}

static void list_names(const struct raft_quest_ask *ask)
{
    json_t *bugs = ask->search.json && is_list(ask->bug) ? json_array() : NULL;
    json_t *goals = ask->search.json && is_list(ask->goal) ? json_array() : NULL;
    if (is_list(ask->bug)) {
        list_bugs(bugs);
    }
    if (is_list(ask->goal)) {
        list_goals(goals);
    }

    if (ask->search.json) {
        table_json(json_pack("{s:i, s:o*, s:o*}", "schema", 1, "bugs", bugs, "goals", goals));
    }
}

static int read_bug(const char *word, enum sim_bug *ret)
{
    struct nearest near = nearest_to(word);
    for (enum sim_bug bug = SIM_BUG_NONE + 1; bug < SIM_BUG_COUNT; bug++) {
        if (strcmp(word, sim_bug_row(bug)->word) == 0) {
            *ret = bug;
            return OUTCOME_DONE;
        }
        nearest_offer(&near, sim_bug_row(bug)->word);
    }
    return outcome_no_near("bug", &near, "rehome sim --raft --bug list");
}

static int read_goal(const char *word, struct trial_quest *ret)
{
    for (size_t i = 0; i < TRIAL_QUEST_GOALS; i++) {
        if (strcmp(word, trial_quest_goals[i].word) == 0) {
            ret->goal = &trial_quest_goals[i];
            return OUTCOME_DONE;
        }
    }

    if (word[0] == '\0' || strlen(word) >= SCENARIO_STEP_TEXT_LEN) {
        return outcome_error(OUTCOME_USAGE, "rehome sim --raft --find list",
                             "--find takes the name of a goal, or 1 to %d characters of the trace",
                             SCENARIO_STEP_TEXT_LEN - 1);
    }
    ret->evidence = word;
    return OUTCOME_DONE;
}

/* -- The answer. -- */

static bool has_bug(const struct result *r)
{
    return r->quest.bug != SIM_BUG_NONE;
}

/* What is sought, as a clause. */
static const char *sought(const struct trial_quest *q, char ret[LINE_LEN])
{
    const char *harm = q->bug != SIM_BUG_NONE ? trial_quest_harm(q->bug)->sentence : "";
    const char *joint = q->bug != SIM_BUG_NONE ? ", and " : "";
    if (q->goal != NULL) {
        snprintf(ret, LINE_LEN, "%s%s%s", harm, joint, q->goal->sentence);
    } else if (q->evidence != NULL) {
        snprintf(ret, LINE_LEN, "%s%sthe trace has \"%.300s\"", harm, joint, q->evidence);
    } else {
        snprintf(ret, LINE_LEN, "%s", harm);
    }
    return ret;
}

static void print_json(const struct result *r)
{
    json_t *all = json_pack("{s:i, s:o?, s:o?, s:I, s:I, s:n, s:n, s:n, s:n}", "schema", 1, "bug",
                            has_bug(r) ? json_text_of(r->ask->bug) : NULL, "goal",
                            r->ask->goal != NULL ? json_text_of(r->ask->goal) : NULL, "trials",
                            (json_int_t)r->search.done, "reached", (json_int_t)r->search.finds.met,
                            "seed", "steps", "file", "check");
    if (r->verdict != NULL) {
        json_object_update_new(
            all, json_pack("{s:I, s:i, s:o, s:O*}", "seed", (json_int_t)r->least.seed, "steps",
                           (int)max(r->least.trial.steps_n, 1u), "file", json_text_of(r->path),
                           "raft", json_object_get(r->verdict, "raft")));
    }
    if (r->sound != NULL) {
        const struct sim_bug_row *row = sim_bug_row(r->quest.bug);
        json_object_update_new(all, json_pack("{s:s, s:o, s:s, s:s, s:{s:O, s:o, s:O*}}", "check",
                                              r->least.failure.check, "observed",
                                              json_text_of(r->least.failure.observed), "rule",
                                              row->rule, "section", row->section, "with_rule",
                                              "verdict", json_object_get(r->sound, "verdict"),
                                              "file", json_text_of(r->sound_path), "raft",
                                              json_object_get(r->sound, "raft")));
    }
    table_json(all);
}

static void print_text(const struct result *r)
{
    const struct trial_shrunk *least = &r->least;
    const uint32_t steps_n = max(least->trial.steps_n, 1u);
    char clause[LINE_LEN];
    if (has_bug(r)) {
        const struct sim_bug_row *row = sim_bug_row(r->quest.bug);
        say("The rule that is off, from section %s of the Raft paper: %s.", row->section,
            row->rule);
    }

    say("In %" PRIu64 " of %" PRIu64 " %s, %s. From seed %" PRIu64 ", %u %s enough:\n",
        r->search.finds.met, r->search.done, plural_of(r->search.done, "trial", "trials"),
        sought(&r->quest, clause), least->seed, steps_n,
        plural_of(steps_n, "step is", "steps are"));
    trial_print(stdout, &least->trial);
    putchar('\n');

    if (has_bug(r)) {
        say("The harm, by %s: %s.\n", least->failure.check, least->failure.observed);
    } else if (proc_id_some(least->find.server)) {
        say("That happens at S%u, %" PRId64 " ms after the start.\n", least->find.server.v,
            least->find.at_us / 1000);
    }
    judge_print(r->verdict, (struct judge_print_form){.all_checks = r->ask->search.form.all_checks,
                                                      .is_shrunk = true});

    if (has_bug(r)) {
        say("\nWith the rule on, the same steps give this:\n");
        judge_print_sentences(stdout, r->sound);
        putchar('\n');
    }
    raft_search_put_watch(r->path);
}

/* A word that was meant as a name has been sought in the trace. */
static void advise(const struct trial_quest *q)
{
    struct nearest near = nearest_to(q->evidence != NULL ? q->evidence : "");
    for (size_t i = 0; i < TRIAL_QUEST_GOALS && q->evidence != NULL; i++) {
        nearest_offer(&near, trial_quest_goals[i].word);
    }

    char line[LINE_LEN];
    if (nearest_likely(&near) != NULL) {
        snprintf(line, sizeof line, "rehome sim --raft --find %s", nearest_likely(&near));
        outcome_advice("did you mean", line);
    } else {
        outcome_progress("That does not prove it impossible; --seeds 1..100000 tries more.");
    }
}

static int tell_nothing(const struct result *r)
{
    char clause[LINE_LEN];
    outcome_progress("In %" PRIu64 " %s, it never happened that %s.", r->search.done,
                     plural_of(r->search.done, "trial", "trials"), sought(&r->quest, clause));
    advise(&r->quest);

    if (r->ask->search.json) {
        print_json(r);
    }
    return r->ask->goal != NULL ? OUTCOME_NO : OUTCOME_DONE;
}

/* The run with the bug comes last, so that it is the latest one. */
static int tell(struct result *r)
{
    const char *name = r->quest.goal != NULL ? r->quest.goal->word : "found";
    if (has_bug(r)) {
        static struct trial sound;
        sound = r->least.trial;
        sound.settings.bug = SIM_BUG_NONE;
        TRY(raft_search_keep("with-the-rule", &sound, r->sound_path, &r->sound));
        name = sim_bug_row(r->quest.bug)->word;
    }
    TRY(raft_search_keep(name, &r->least.trial, r->path, &r->verdict));

    if (r->ask->search.json) {
        print_json(r);
    } else {
        print_text(r);
    }
    return OUTCOME_DONE;
}

/* -- The search. -- */

/* --find says how many of the given seeds get there, so it plays them all. */
static bool search(struct result *r)
{
    const struct raft_search_ask *ask = &r->ask->search;
    struct search *s = &r->search;
    *s = (struct search){.first = ask->first,
                         .n = ask->n != 0 ? ask->n : TRIALS_MAX,
                         .jobs = ask->jobs,
                         .quest = &r->quest};

    const bool whole = ask->n != 0 && r->ask->goal != NULL ? search_run(s) : search_until_found(s);
    if (whole && s->failures_n > 0) {
        outcome_progress("%zu %s in another way, first seed %" PRIu64 ": %s: %s", s->failures_n,
                         plural_of(s->failures_n, "trial failed", "trials failed"),
                         s->failures[0].seed, s->failures[0].failure.check,
                         s->failures[0].failure.observed);
    }

    free(s->failures);
    s->failures = NULL;
    return whole && (s->finds.n == 0 || trial_shrink_finds(s, &r->least));
}

int raft_quest(const struct raft_quest_ask *ask)
{
    static struct result r;
    if (is_list(ask->bug) || is_list(ask->goal)) {
        list_names(ask);
        return OUTCOME_DONE;
    }

    r.ask = ask;
    if (ask->bug != NULL) {
        TRY(read_bug(ask->bug, &r.quest.bug));
    }
    if (ask->goal != NULL) {
        TRY(read_goal(ask->goal, &r.quest));
    }

    tick_catch_interrupts();
    if (!search(&r)) {
        return seed_range_cut_short();
    }
    if (r.search.finds.n == 0) {
        return tell_nothing(&r);
    }

    int code = OUTCOME_DONE;
    if (ask->prints) {
        raft_search_put_file(&r.least.trial);
    } else {
        code = tell(&r);
    }

    json_decref(r.verdict);
    json_decref(r.sound);
    return code == OUTCOME_DONE && has_bug(&r) ? OUTCOME_NO : code;
}
