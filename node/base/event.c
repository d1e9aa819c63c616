#include "node/base/event.h"

#include "node/base/err.h"

#include <string.h>

#define WORD(name, word, text)        [EVENT_##name] = #word,
#define EXPLANATION(name, word, text) [EVENT_##name] = text,

static const char *const words[EVENT_COUNT] = {[EVENT_NONE] = "none", EVENT_MAP(WORD)};
static const char *const explanations[EVENT_COUNT] = {[EVENT_NONE] = "nothing",
                                                      EVENT_MAP(EXPLANATION)};

bool event_is_fault(const struct event *e)
{
    return e->kind == EVENT_FAULT || e->kind == EVENT_HEAL;
}

enum fault_kind event_fault(const struct event *e)
{
    bool known = event_is_fault(e) && e->value2 > FAULT_NONE && e->value2 < FAULT_COUNT;
    return known ? (enum fault_kind)e->value2 : FAULT_NONE;
}

uint32_t event_fault_id(const struct event *e)
{
    ASSERT(event_is_fault(e));
    return e->epoch;
}

int event_fault_part(const struct event *e)
{
    ASSERT(event_is_fault(e));
    return e->value == FAULT_PART_OTHER ? 1 : 0;
}

bool event_fault_is_outside(const struct event *e)
{
    return event_is_fault(e) && e->value == FAULT_PART_OUTSIDE;
}

void event_complete(struct event *e)
{
    if (event_is_fault(e) && e->value2 == FAULT_NONE) {
        e->value2 = fault_from_text(e->text);
    }
}

const char *event_word(enum event_kind kind)
{
    return (unsigned)kind < EVENT_COUNT ? words[kind] : "?";
}

const char *event_explanation(enum event_kind kind)
{
    return (unsigned)kind < EVENT_COUNT ? explanations[kind] : "unknown";
}

enum event_kind event_named(const char *word)
{
    for (unsigned i = EVENT_NONE + 1; i < EVENT_COUNT; i++) {
        if (words[i][0] == word[0] && strcmp(words[i], word) == 0) {
            return (enum event_kind)i;
        }
    }
    return EVENT_NONE;
}
