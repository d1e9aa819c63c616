#include "cluster/control/site/topology_notes.h"

#include "cluster/recording/json_text.h"
#include "node/base/design.h"
#include "node/base/ingress.h"
#include "node/base/memory.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <stdarg.h>

#define SENTENCE_LEN 512

/* Where the sentences go: to one of the two. */
struct notes {
    FILE *file;
    json_t *array;
};

__attribute__((format(printf, 3, 4))) static void note(const struct notes *notes, const char *label,
                                                       const char *format, ...)
{
    char sentence[SENTENCE_LEN];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof sentence, format, args);
    va_end(args);

    if (notes->file != NULL) {
        fprintf(notes->file, "%s: %s\n", label, sentence);
    } else {
        json_array_append_new(notes->array, json_text_of(sentence));
    }
}

static void note_few_agents(const struct notes *notes, const struct topology *t)
{
    const struct topology_traffic *traffic = &t->traffic;
    const int64_t held_us = traffic->ring_mean.us + traffic->talk_mean.us + traffic->wrapup_mean.us;
    const uint64_t needed = design_busy_with(t, held_us);
    const uint32_t agents = topology_agents_total(t);

    if (needed > agents) {
        note(notes, "warning",
             "the traffic needs %" PRIu64 " %s (agent_calls_per_second times %.10g s of ring, talk "
             "and wrapup), but the site has %" PRIu32 ", so callers queue and give up",
             needed, plural_of(needed, "agent", "agents"), (double)held_us / 1e6, agents);
    }
}

static void note_few_channels(const struct notes *notes, const struct topology *t)
{
    const int64_t held_us = t->traffic.ring_mean.us + t->traffic.talk_mean.us;
    const uint64_t needed = ingress_channels_needed(t);

    uint64_t channels = 0;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        channels += t->gateways[i].channels;
    }

    if (needed > channels) {
        note(notes, "warning",
             "the traffic needs %" PRIu64 " gateway %s (agent_calls_per_second times %.10g s of "
             "ring and talk), but the site has %" PRIu64 ", so not all callers get through",
             needed, plural_of(needed, "channel", "channels"), (double)held_us / 1e6, channels);
    }
}

/* Skill groups that have agents but no dialled number. */
static void note_idle_agents(const struct notes *notes, const struct topology *t)
{
    if (t->skills_n == 0) {
        return;
    }

    uint32_t *idle = memory_new(t->skills_n, sizeof *idle);
    const uint32_t agents = topology_agents_total(t);
    for (uint32_t i = 0; i < agents; i++) {
        struct agent_info info;
        if (topology_agent(t, i, &info) && info.skill < t->skills_n) {
            idle[info.skill]++;
        }
    }
    for (uint32_t i = 0; i < t->dialled_n; i++) {
        idle[t->dialled[i].skill] = 0;
    }

    for (uint32_t i = 0; i < t->skills_n; i++) {
        if (idle[i] > 0) {
            note(notes, "note",
                 "no dialled number leads to the skill group %s, so its %" PRIu32 " %s no calls",
                 t->skills[i].name, idle[i], plural_of(idle[i], "agent gets", "agents get"));
        }
    }
    free(idle);
}

/* Behind a real CVP, calls reach the agents of one pair while another pair is lost. */
static void note_missing_vru_pg(const struct notes *notes, const struct topology *t)
{
    if (!ingress_has_cvp(t)) {
        return;
    }

    for (const struct topology_dialled *d = t->dialled; d < t->dialled + t->dialled_n; d++) {
        bool own = false;
        bool others = false;
        for (const struct topology_agent *a = t->agents; a < t->agents + t->agents_n; a++) {
            own = own || a->pair == d->pair;
            others = others || (a->pair != d->pair && a->skill == d->skill);
        }

        if (own && others) {
            note(notes, "note",
                 "%s stops with the agent PG %u, which it would not behind a real CVP; give the "
                 "dialled numbers a pair without agents, as the VRU PG",
                 d->number, d->pair);
            return;
        }
    }
}

static void note_overload(const struct notes *notes, const struct topology *t)
{
    note_few_agents(notes, t);
    note_few_channels(notes, t);
}

static void note_all(const struct notes *notes, const struct topology *t)
{
    note_idle_agents(notes, t);
    note_missing_vru_pg(notes, t);
    note_overload(notes, t);
}

void topology_notes_print(const struct topology *t, FILE *f)
{
    note_all(&(struct notes){.file = f}, t);
}

json_t *topology_notes_json(const struct topology *t)
{
    const struct notes notes = {.array = json_array()};
    memory_need(notes.array != NULL);

    note_all(&notes, t);
    return notes.array;
}

json_t *topology_notes_warnings(const struct topology *t)
{
    const struct notes notes = {.array = json_array()};
    memory_need(notes.array != NULL);

    note_overload(&notes, t);
    return notes.array;
}
