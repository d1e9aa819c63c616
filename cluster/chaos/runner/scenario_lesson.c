#include "cluster/chaos/runner/scenario_lesson.h"

#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/sim/sim_world.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <string.h>

#define NEGATION "not "

/* A sentence of the Raft view, or the answer to a phone. Returns false if the event has none. */
static bool sentence_of(struct raft_words *words, const struct topology *t, const struct event *e,
                        char ret[RAFT_WORDS_SENTENCE_LEN])
{
    if (e->kind == EVENT_REGISTERED) {
        snprintf(ret, RAFT_WORDS_SENTENCE_LEN, "a phone is registered with %s",
                 topology_name(t, e->peer));
        return e->device.v <= t->phones_n;
    }
    return raft_words_sentence(words, t, e, ret) != RAFT_WORDS_NONE;
}

bool scenario_lesson_saw(struct scenario_lesson *l, const struct sim_world *world, const char *text)
{
    const struct sim_history *history = sim_world_recording(world);
    const struct topology *t = sim_world_topology(world);

    while (l->read < history->events_n) {
        char sentence[RAFT_WORDS_SENTENCE_LEN];
        if (sentence_of(&l->words, t, &history->events[l->read++], sentence) && text != NULL &&
            strstr(sentence, text) != NULL) {
            return true;
        }
    }
    return false;
}

static json_t *split(const char *text, const char *separator)
{
    json_t *items = json_array();
    for (;;) {
        const char *end = strstr(text, separator);
        char one[SCENARIO_STEP_TEXT_LEN];
        snprintf(one, sizeof one, "%.*s", end != NULL ? (int)(end - text) : (int)strlen(text),
                 text);
        json_array_append_new(items, json_text_of(one));

        if (end == NULL) {
            return items;
        }
        text = end + strlen(separator);
    }
}

/* -- The claim. Its evidence lists sentences in their order. One that begins with "not" must be
 * absent between its neighbours. -- */

/* NULL: the list has ended. */
static const char *item_at(const json_t *evidence, size_t i)
{
    return json_string_value(json_array_get(evidence, i));
}

static size_t skip_negations(const json_t *evidence, size_t i)
{
    while (i < json_array_size(evidence) &&
           strncmp(item_at(evidence, i), NEGATION, strlen(NEGATION)) == 0) {
        i++;
    }
    return i;
}

/* Why the run contradicts the evidence, as a new string; NULL if it does not. */
static json_t *refute(const struct scenario_lesson *l, const struct sim_world *world,
                      const json_t *evidence)
{
    const struct sim_history *history = sim_world_recording(world);
    struct raft_words words = {0};
    size_t met = 0;

    for (size_t i = 0; i < history->events_n; i++) {
        char sentence[RAFT_WORDS_SENTENCE_LEN];
        if (!sentence_of(&words, sim_world_topology(world), &history->events[i], sentence) ||
            i < l->first) {
            continue;
        }

        const size_t next = skip_negations(evidence, met);
        if (next < json_array_size(evidence) && strstr(sentence, item_at(evidence, next)) != NULL) {
            met = next + 1;
        }
        for (size_t k = met; k < next; k++) {
            if (strstr(sentence, item_at(evidence, k) + strlen(NEGATION)) != NULL) {
                return json_sprintf("the run has \"%s\", which the claim rules out", sentence);
            }
        }
    }

    const char *missing = item_at(evidence, skip_negations(evidence, met));
    return missing != NULL ? json_sprintf("the run lacks \"%s\"", missing) : NULL;
}

bool scenario_lesson_shows(const struct sim_world *world, const char *evidence)
{
    json_t *items = split(evidence, SCENARIO_CHOICE_BAR);
    json_t *objection = refute(&(struct scenario_lesson){.first = 0}, world, items);
    const bool shows = objection == NULL;

    json_decref(objection);
    json_decref(items);
    return shows;
}

static json_t *judge_claim(const struct scenario_lesson *l, const struct sim_world *world,
                           const struct scenario_step *step)
{
    json_t *evidence = split(step->evidence, SCENARIO_CHOICE_BAR);
    json_t *observed = refute(l, world, evidence);
    const bool holds = observed == NULL;
    json_decref(evidence);

    if (holds) {
        observed = json_string("");
        json_text_add(observed, "in this order: %s", step->evidence);
    }
    return json_pack("{s:o, s:b, s:o, s:o}", "text", json_text_of(step->text), "holds", holds,
                     "observed", observed, "fails", split(step->fails, " "));
}

/* -- Texts. -- */

static void begin(struct scenario_lesson *l)
{
    l->steps = json_array();
    l->first = l->read;
    for (size_t v = 1; v <= NODES_MAX; v++) {
        l->setup = max(l->setup, l->words.stored[v]);
    }
}

void scenario_lesson_say(struct scenario_lesson *l, const struct sim_world *world,
                         const struct scenario_step *step)
{
    (void)scenario_lesson_saw(l, world, NULL);
    if (l->steps == NULL) {
        begin(l);
    }

    json_t *one = json_pack("{s:s, s:I, s:o}", "step", scenario_steps_word(step), "at_us",
                            (json_int_t)sim_world_now(world), "text", json_text_of(step->text));
    if (step->show[0] != '\0') {
        json_object_set_new(one, "show", split(step->show, " "));
    }
    if (step->choices[0] != '\0') {
        json_object_set_new(one, "choices", split(step->choices, SCENARIO_CHOICE_BAR));
    }
    if (step->answer[0] != '\0') {
        json_object_set_new(one, "answer", json_text_of(step->answer));
    }
    json_array_append_new(l->steps, one);
}

void scenario_lesson_claim(struct scenario_lesson *l, const struct sim_world *world,
                           const struct scenario_step *step)
{
    /* A later claim must not hide one that failed. */
    if (!json_is_false(json_object_get(l->claim, "holds"))) {
        json_decref(l->claim);
        l->claim = judge_claim(l, world, step);
    }
}

void scenario_lesson_deinit(struct scenario_lesson *l)
{
    json_decref(l->steps);
    json_decref(l->claim);
    l->steps = NULL;
    l->claim = NULL;
}
