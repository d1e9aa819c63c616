#include "cluster/live/raft_words.h"

#include "node/base/event_values.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define WRITE(...) (snprintf(ret, RAFT_WORDS_LEN, __VA_ARGS__) > 0)

static bool describe_state(const struct raft_words *w, const struct topology *t,
                           const struct event *e, char ret[RAFT_WORDS_LEN])
{
    const enum raft_role state = event_raft_state_state(e);
    const long long term = event_raft_state_term(e);
    if (state == RAFT_STATE_LEADER) {
        return WRITE("has a majority, and leads term %lld", term);
    }
    if (state == RAFT_STATE_CANDIDATE) {
        return false; /* its RAFT_ASK events are shown instead */
    }

    const int64_t previous = w->state[e->proc.v];
    if (previous == RAFT_STATE_LEADER && term == w->term[e->proc.v]) {
        return WRITE("steps down: it has lost contact with the majority");
    }
    if (previous == RAFT_STATE_LEADER) {
        return WRITE("steps down: it has seen term %lld", term);
    }
    if (previous == RAFT_STATE_UNAVAILABLE) {
        return WRITE("starts as a follower in term %lld", term);
    }
    if (proc_id_some(e->peer)) {
        return WRITE("follows %s in term %lld", topology_name(t, e->peer), term);
    }
    return false;
}

static bool describe_progress(const struct event *e, const char *peer, char ret[RAFT_WORDS_LEN])
{
    const enum progress progress = event_raft_progress_served(e);
    if (progress == PROGRESS_PROBE) {
        return WRITE("probes %s: one message a heartbeat until the logs agree", peer);
    }
    if (progress == PROGRESS_SNAPSHOT) {
        return WRITE("sends %s a snapshot: the entries that it lacks are compacted", peer);
    }
    return WRITE("pipelines entries to %s: the logs agree", peer);
}

static bool describe(const struct raft_words *w, const struct topology *t, const struct event *e,
                     char ret[RAFT_WORDS_LEN])
{
    const char *peer = topology_name(t, e->peer);
    const int ballot = (int)strcspn(e->text, " ");
    char voters[MEMBERS_NAMES_LEN], standbys[MEMBERS_NAMES_LEN];

    switch ((int)e->kind) {
    case EVENT_FAULT:
    case EVENT_HEAL:
        return WRITE("-- %s: %s", e->kind == EVENT_FAULT ? "fault" : "healed", e->text);
    case EVENT_RAFT_STATE:
        return describe_state(w, t, e, ret);
    case EVENT_RAFT_ASK:
        return WRITE("asks %s for a %s in term %lld; its log ends at %lld", peer, e->text,
                     (long long)event_raft_ask_term(e), (long long)event_raft_ask_last_index(e));
    case EVENT_RAFT_VOTE:
        return WRITE("to %s, %.*s in term %lld -%s", peer, ballot, e->text,
                     (long long)event_raft_vote_term(e), e->text + ballot);
    case EVENT_RAFT_SERVING:
        return WRITE("takes requests: it has committed its log up to entry %lld",
                     (long long)event_raft_serving_applied(e));
    case EVENT_RAFT_PROGRESS:
        return describe_progress(e, peer, ret);
    case EVENT_RAFT_CAUGHT_UP:
        return WRITE("has brought %s up to date: %lld entries in %lld ms", peer,
                     (long long)event_raft_caught_up_entries(e),
                     (long long)event_raft_caught_up_took(e) / 1000);
    case EVENT_RAFT_TRUNCATED: {
        const long long entries = event_raft_truncated_entries(e);
        return WRITE("drops %lld uncommitted %s from index %lld on, as %s has others", entries,
                     plural_of((uint64_t)entries, "entry", "entries"),
                     (long long)event_raft_truncated_index(e), peer);
    }
    case EVENT_RAFT_SNAPSHOT:
        return WRITE("has %s a snapshot of the state at entry %lld", e->text,
                     (long long)event_raft_snapshot_index(e));
    case EVENT_RAFT_MEMBERS:
        return WRITE("holds entry %u: voters %s; standbys %s", e->epoch,
                     members_names(t, event_raft_members_voters(e), voters),
                     members_names(t, event_raft_members_standbys(e), standbys));
    case EVENT_LEASE_LOST:
        return WRITE("loses its lease, and accepts nothing new");
    default:
        return false;
    }
}

bool raft_words_describe(struct raft_words *w, const struct topology *t, const struct event *e,
                         char ret[RAFT_WORDS_LEN])
{
    const bool described = describe(w, t, e, ret);

    if (e->kind == EVENT_RAFT_STATE) {
        w->state[e->proc.v] = event_raft_state_state(e);
        w->term[e->proc.v] = event_raft_state_term(e);
    } else if (e->kind == EVENT_PROCESS_START) {
        w->state[e->proc.v] = RAFT_STATE_UNAVAILABLE;
        w->term[e->proc.v] = 0;
    }
    return described;
}
