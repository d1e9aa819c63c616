#include "cluster/live/raft_words.h"

#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define SAY(...) (snprintf(ret, RAFT_WORDS_LEN, __VA_ARGS__) > 0)

static bool say_state(const struct raft_words *w, const struct topology *t, const struct event *e,
                      char ret[RAFT_WORDS_LEN])
{
    const long long term = e->value2;
    if (e->value == RAFT_STATE_LEADER) {
        return SAY("has a majority, and leads term %lld", term);
    }
    if (e->value == RAFT_STATE_CANDIDATE) {
        return false; /* its requests say more */
    }
    if (w->state[e->proc.v] == RAFT_STATE_LEADER) {
        return term == w->term[e->proc.v] ? SAY("steps down: it hears no majority")
                                          : SAY("steps down: it hears of term %lld", term);
    }
    return w->state[e->proc.v] == RAFT_STATE_UNAVAILABLE
               ? SAY("starts as a follower in term %lld", term)
               : proc_id_some(e->peer) &&
                     SAY("follows %s in term %lld", topology_name(t, e->peer), term);
}

static bool say_progress(const struct event *e, const char *peer, char ret[RAFT_WORDS_LEN])
{
    return e->value == PROGRESS_PROBE
               ? SAY("probes %s: one message a heartbeat until the logs agree", peer)
           : e->value == PROGRESS_SNAPSHOT
               ? SAY("sends %s a snapshot: the entries that it lacks are compacted", peer)
               : SAY("pipelines entries to %s: the logs agree", peer);
}

static bool say(const struct raft_words *w, const struct topology *t, const struct event *e,
                char ret[RAFT_WORDS_LEN])
{
    const char *peer = topology_name(t, e->peer);
    const long long value = e->value, value2 = e->value2;
    const int ballot = (int)strcspn(e->text, " ");
    char voters[MEMBERS_NAMES_LEN], standbys[MEMBERS_NAMES_LEN];
    switch ((int)e->kind) {
    case EVENT_FAULT:
    case EVENT_HEAL:
        return SAY("-- %s: %s", e->kind == EVENT_FAULT ? "fault" : "healed", e->text);
    case EVENT_RAFT_STATE:
        return say_state(w, t, e, ret);
    case EVENT_RAFT_ASK:
        return SAY("asks %s for a %s in term %lld; its log ends at %lld", peer, e->text, value2,
                   value);
    case EVENT_RAFT_VOTE:
        return SAY("to %s, %.*s in term %lld -%s", peer, ballot, e->text, value2, e->text + ballot);
    case EVENT_RAFT_SERVING:
        return SAY("takes requests: it has committed its log up to entry %lld", value);
    case EVENT_RAFT_PROGRESS:
        return say_progress(e, peer, ret);
    case EVENT_RAFT_CAUGHT_UP:
        return SAY("has brought %s up to date: %lld entries in %lld ms", peer, value,
                   value2 / 1000);
    case EVENT_RAFT_TRUNCATED:
        return SAY("drops %lld uncommitted %s from index %lld on, as %s has others", value2,
                   plural_of((uint64_t)value2, "entry", "entries"), value, peer);
    case EVENT_RAFT_SNAPSHOT:
        return SAY("has %s a snapshot of the state at entry %lld", e->text, value);
    case EVENT_RAFT_MEMBERS:
        return SAY("holds entry %u: voters %s; standbys %s", e->epoch,
                   members_names(t, (uint64_t)value, voters),
                   members_names(t, (uint64_t)value2, standbys));
    case EVENT_LEASE_LOST:
        return SAY("loses its lease, and accepts nothing new");
    default:
        return false;
    }
}

bool raft_words_say(struct raft_words *w, const struct topology *t, const struct event *e,
                    char ret[RAFT_WORDS_LEN])
{
    const bool said = say(w, t, e, ret);
    if (e->kind == EVENT_RAFT_STATE || e->kind == EVENT_PROCESS_START) {
        w->state[e->proc.v] = e->kind == EVENT_RAFT_STATE ? e->value : RAFT_STATE_UNAVAILABLE;
        w->term[e->proc.v] = e->value2;
    }
    return said;
}
