#include "cluster/site/topology_notes.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/design.h"
#include "node/base/ingress.h"
#include "node/base/members.h"
#include "node/base/memory.h"
#include "node/base/plural.h"
#include "node/base/raft_only.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#define SENTENCE_LEN 512

#define SHORT_TIMEOUT_MS    50 /* a busy machine delays a process or a synced write for so long */
#define NARROW_SPREAD_PARTS 10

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

static void note_raft_timers(const struct notes *notes, const struct topology_timers *t)
{
    const int64_t election_ms = duration_to_ms(t->raft_election);
    const int64_t heartbeat_ms = duration_to_ms(t->raft_heartbeat);
    const int64_t spread_ms = duration_to_ms(t->raft_spread);

    if (election_ms < SHORT_TIMEOUT_MS) {
        note(notes, "warning",
             "raft.election_timeout is only %" PRId64 " ms, so a slow write or a busy machine can "
             "depose the leader",
             election_ms);
    }

    /* libraft skips a heartbeat that follows an entry, so two periods may pass without one. */
    if (2 * heartbeat_ms > election_ms) {
        note(notes, "warning",
             "raft.heartbeat (%" PRId64 " ms) is more than half of the election timeout (%" PRId64
             " ms), so a healthy leader may not last",
             heartbeat_ms, election_ms);
    }
    if (spread_ms * NARROW_SPREAD_PARTS < election_ms) {
        note(notes, "warning",
             "raft.election_spread is only %" PRId64 " ms, so followers stand together and may "
             "split the vote again and again",
             spread_ms);
    }
}

static void note_raft_votes(const struct notes *notes, const struct topology *t)
{
    const uint32_t voters = t->raft.voters;
    const uint32_t nodes = members_count(design_kind(t, PROC_NODE));
    if (raft_only(t)) {
        return; /* an exercise studies such choices */
    }

    /* The default is no mistake on a small site, even if the file spells it out. */
    if (voters > nodes && voters != MEMBERS_VOTERS_DEFAULT) {
        note(notes, "warning", "raft.voters is %u, but the site has only %u %s", voters, nodes,
             plural_of(nodes, "node", "nodes"));
    } else if (voters > 0 && voters % 2 == 0) {
        note(notes, "warning", "raft.voters is even: %u voters survive no more losses than %u",
             voters, voters - 1);
    }

    if (t->raft.no_pre_vote) {
        note(notes, "warning",
             "raft.pre_vote is off, so a node that was cut off can depose a healthy leader");
    }
}

static void note_ignored(const struct notes *notes, const struct topology *t)
{
    bool delay = false;
    bool monitor = false;
    for (uint32_t i = 0; i < t->places_n; i++) {
        delay = delay || t->places[i].srst_delay.us != 0;
        monitor = monitor || t->places[i].connection_monitor.us != 0;
    }

    const struct {
        const char *key;
        bool given;
    } all[] = {{"srnd_timers", t->has_srnd_timers},
               {"srst_delay", delay},
               {"connection_monitor", monitor}};

    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i].given && strcmp(t->timers.profile, "srnd") != 0) {
            note(notes, "warning",
                 "the profile %s ignores %s, which only `rehome impact` and the profile srnd use",
                 t->timers.profile, all[i].key);
        }
    }
}

static void note_lone_ctimanagers(const struct notes *notes, const struct topology *t)
{
    PROC_SET_EACH (id, design_kind(t, PROC_PG)) {
        const struct topology_proc *side = topology_proc_of(t, id);
        const struct topology_proc *node = topology_proc_of(t, side->ctimanager_node);
        if (node != NULL && !node->callmanager) {
            note(notes, "warning",
                 "%s can never become active, because a CTI Manager serves only beside a "
                 "CallManager; add callmanager to the services of %s, or give %s another "
                 "ctimanager",
                 side->name, node->name, side->name);
        }
    }
}

static void note_settings(const struct notes *notes, const struct topology *t)
{
    note_raft_timers(notes, &t->timers);
    note_raft_votes(notes, t);
    note_ignored(notes, t);
    note_lone_ctimanagers(notes, t);
}

static void note_overload(const struct notes *notes, const struct topology *t)
{
    note_few_agents(notes, t);
    note_few_channels(notes, t);
}

static void note_all(const struct notes *notes, const struct topology *t, bool settings)
{
    note_idle_agents(notes, t);
    note_missing_vru_pg(notes, t);
    note_overload(notes, t);
    if (settings) {
        note_settings(notes, t);
    }
}

void topology_notes_settings(const struct topology *t, FILE *f)
{
    note_settings(&(struct notes){.file = f}, t);
}

void topology_notes_print(const struct topology *t, bool settings, FILE *f)
{
    note_all(&(struct notes){.file = f}, t, settings);
}

json_t *topology_notes_json(const struct topology *t, bool settings)
{
    const struct notes notes = {.array = json_array()};
    memory_need(notes.array != NULL);

    note_all(&notes, t, settings);
    return notes.array;
}

json_t *topology_notes_warnings(const struct topology *t)
{
    const struct notes notes = {.array = json_array()};
    memory_need(notes.array != NULL);

    note_overload(&notes, t);
    return notes.array;
}
