#include "cluster/control/runner/scenario_lesson.h"

#include "cluster/recording/json_text.h"
#include "cluster/sim/sim_world.h"

#include <stdio.h>
#include <string.h>

bool scenario_lesson_saw(struct scenario_lesson *l, const struct sim_world *world, const char *text)
{
    const struct sim_history *history = sim_world_recording(world);
    const struct topology *t = sim_world_topology(world);

    while (l->read < history->events_n) {
        char sentence[RAFT_WORDS_SENTENCE_LEN];
        const enum raft_words_weight weight =
            raft_words_sentence(&l->words, t, &history->events[l->read++], sentence);
        if (weight != RAFT_WORDS_NONE && text != NULL && strstr(sentence, text) != NULL) {
            return true;
        }
    }
    return false;
}

static json_t *choices_of(const char *text)
{
    json_t *choices = json_array();
    for (;;) {
        const char *bar = strstr(text, SCENARIO_CHOICE_BAR);
        char one[SCENARIO_TEXT_LEN];
        snprintf(one, sizeof one, "%.*s", bar != NULL ? (int)(bar - text) : (int)strlen(text),
                 text);
        json_array_append_new(choices, json_text_of(one));

        if (bar == NULL) {
            return choices;
        }
        text = bar + strlen(SCENARIO_CHOICE_BAR);
    }
}

void scenario_lesson_say(struct scenario_lesson *l, const struct sim_world *world,
                         const struct scenario_step *step)
{
    (void)scenario_lesson_saw(l, world, NULL);

    json_t *one = json_pack("{s:I, s:o}", "at_us", (json_int_t)sim_world_now(world), "text",
                            json_text_of(step->text));
    if (step->step == SCENARIO_ASK) {
        json_object_set_new(one, "choices", choices_of(step->choices));
        json_object_set_new(one, "answer", json_text_of(step->answer));
    }

    if (l->steps == NULL) {
        l->steps = json_array();
    }
    json_array_append_new(l->steps, one);
}
