#include "cluster/web/live/raft_words.h"

#include "cluster/web/live/raft_message.h"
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
    if (previous == RAFT_STATE_LEADER) {
        raft_fact_step_down(w->term[e->proc.v], term, ret);
        return true;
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
    if (e->epoch == 0) { /* a run before 2.0.0 lacks the match index */
        return WRITE("pipelines entries to %s: it has found how far the logs agree", peer);
    }
    return WRITE("pipelines entries to %s: the logs agree up to entry %u", peer, e->epoch);
}

/* The term of the last entry decides a vote before its index does. A run before 2.0.0 lacks it. */
static bool describe_ask(const struct event *e, const char *peer, char ret[RAFT_WORDS_LEN])
{
    char last_term[32] = "";
    if (e->epoch != 0) {
        snprintf(last_term, sizeof last_term, ", an entry of term %u", e->epoch);
    }
    return WRITE("asks %s for a %s in term %lld; its log ends at %lld%s", peer, e->text,
                 (long long)event_raft_ask_term(e), (long long)event_raft_ask_last_index(e),
                 last_term);
}

static bool describe_answer(const struct event *e, char ret[RAFT_WORDS_LEN])
{
    const int length = (int)strcspn(e->text, "=");
    const char *to =
        e->text[length] != '\0' && e->text[length + 1] != '\0' ? e->text + length + 1 : "off";
    const char *what = "write";
    if (e->kind == EVENT_FORWARD_READ_ANSWERED) {
        what = event_forward_read_answered_local(e) ? "local read" : "linearizable read";
    }

    if (e->reason != REASON_NONE) {
        return WRITE("fails a %s of %.*s: %s", what, length, e->text, reason_text(e->reason));
    }
    return WRITE("answers a %s of %.*s: %s", what, length, e->text, to);
}

const enum event_kind raft_words_kinds[] = {EVENT_FAULT,
                                            EVENT_HEAL,
                                            EVENT_RAFT_STATE,
                                            EVENT_RAFT_ASK,
                                            EVENT_RAFT_VOTE,
                                            EVENT_RAFT_SERVING,
                                            EVENT_RAFT_PROGRESS,
                                            EVENT_RAFT_CAUGHT_UP,
                                            EVENT_RAFT_TRUNCATED,
                                            EVENT_RAFT_SNAPSHOT,
                                            EVENT_RAFT_MEMBERS,
                                            EVENT_RAFT_ERA,
                                            EVENT_RAFT_TIMEOUT,
                                            EVENT_RAFT_STANDS,
                                            EVENT_RAFT_STOOD,
                                            EVENT_RAFT_HANDOVER,
                                            EVENT_RAFT_CHANGE,
                                            EVENT_RAFT_DECLINED,
                                            EVENT_RAFT_SNAPSHOT_SENT,
                                            EVENT_RAFT_REPAIR,
                                            EVENT_FORWARD_ANSWERED,
                                            EVENT_FORWARD_READ_ANSWERED,
                                            EVENT_LEASE_LOST,
                                            EVENT_PROCESS_START,
                                            EVENT_NONE};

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
        return describe_ask(e, peer, ret);
    case EVENT_RAFT_VOTE:
        return WRITE("to %s, %.*s in term %lld -%s", peer, ballot, e->text,
                     (long long)event_raft_vote_term(e), e->text + ballot);
    case EVENT_RAFT_SERVING:
        return WRITE("takes requests: it has committed its log up to entry %lld",
                     (long long)event_raft_serving_applied(e));
    case EVENT_RAFT_PROGRESS:
        return describe_progress(e, peer, ret);
    case EVENT_RAFT_TRUNCATED: {
        const long long entries = event_raft_truncated_entries(e);
        return WRITE("drops %lld uncommitted %s from index %lld on, as %s has others", entries,
                     plural_of((uint64_t)entries, "entry", "entries"),
                     (long long)event_raft_truncated_index(e), peer);
    }
    case EVENT_RAFT_MEMBERS:
        return WRITE("holds entry %u: voters %s; standbys %s", e->epoch,
                     members_names(t, event_raft_members_voters(e), voters),
                     members_names(t, event_raft_members_standbys(e), standbys));
    case EVENT_RAFT_ERA:
        return WRITE("starts in the era that began with entry %lld of term %lld",
                     (long long)event_raft_era_index(e), (long long)event_raft_era_term(e));
    case EVENT_RAFT_TIMEOUT:
        return WRITE("times out, by order");
    case EVENT_FORWARD_ANSWERED:
    case EVENT_FORWARD_READ_ANSWERED:
        return describe_answer(e, ret);
    case EVENT_LEASE_LOST:
        return WRITE("loses its lease, and %s",
                     topology_has_islands(t) ? "goes on without a quorum" : "accepts nothing new");
    default:
        return raft_fact_words(t, e, ret);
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
        w->stored[e->proc.v] = -1;
    }
    return described;
}

/* -- The details of the Raft view. -- */

static bool describe_marks(struct raft_words *w, const struct event *e, char ret[RAFT_WORDS_LEN])
{
    const long long stored = event_raft_log_stored(e);
    const long long committed = event_raft_log_committed(e);
    const bool loads = w->stored[e->proc.v] < 0;
    const bool stores = stored > w->stored[e->proc.v];
    const bool commits = committed > w->committed[e->proc.v];
    w->stored[e->proc.v] = stored;
    w->committed[e->proc.v] = committed;

    if (loads) {
        return WRITE("has loaded its log up to entry %lld", stored);
    }
    if (commits && w->state[e->proc.v] == RAFT_STATE_LEADER) {
        return WRITE("commits up to entry %lld", committed);
    }
    if (commits) {
        return WRITE("learns that entry %lld is committed", committed);
    }
    return stores && WRITE("has entry %lld on its disk", stored);
}

static bool describe_detail(struct raft_words *w, const struct topology *t, const struct event *e,
                            char ret[RAFT_WORDS_LEN])
{
    switch ((int)e->kind) {
    case EVENT_RAFT_ENTRY: /* a node that starts traces the entries that it has loaded */
        return w->stored[e->proc.v] >= 0 && event_raft_entry_term(e) != 0 &&
               WRITE("appends entry %lld of term %lld", (long long)event_raft_entry_index(e),
                     (long long)event_raft_entry_term(e));
    case EVENT_RAFT_FOLLOWER:
        return WRITE("notes for %s: match %lld, next %lld", topology_name(t, e->peer),
                     (long long)event_raft_follower_match(e),
                     (long long)event_raft_follower_next(e));
    case EVENT_RAFT_LOG:
        return describe_marks(w, e, ret);
    default:
        return false;
    }
}

#define WRITE_SENTENCE(...) snprintf(ret, RAFT_WORDS_SENTENCE_LEN, __VA_ARGS__)

static const char *tampering_of(const struct event *e)
{
    if (event_raft_tampered_copy(e) != 0) {
        return "duplicated";
    }
    return event_raft_tampered_due_in(e) != 0 ? "delayed" : "dropped";
}

/* The view has room for few sentences of one moment, and another one says as much. */
static bool is_implied(const struct event *e)
{
    if (e->kind != EVENT_RAFT_STOOD) {
        return e->kind == EVENT_RAFT_STANDS && raft_cause_of(e) == RAFT_CAUSE_ORDER;
    }
    return raft_cause_of(e) == RAFT_CAUSE_STOOD_AGAIN ||
           (raft_cause_of(e) == RAFT_CAUSE_WON && e->epoch == 0);
}

enum raft_words_weight raft_words_sentence(struct raft_words *w, const struct topology *t,
                                           const struct event *e, char ret[RAFT_WORDS_SENTENCE_LEN])
{
    if (e->kind == EVENT_RAFT_TAMPERED) {
        WRITE_SENTENCE("a message to %s is %s", topology_name(t, e->peer), tampering_of(e));
        return RAFT_WORDS_NEWS;
    }
    if (topology_proc_of(t, e->proc) == NULL || event_is_fault(e)) {
        return RAFT_WORDS_NONE;
    }

    if (is_implied(e)) {
        return RAFT_WORDS_NONE;
    }

    const char *name = topology_name(t, e->proc);
    char words[RAFT_WORDS_LEN];
    if (e->kind == EVENT_RAFT_SENT || e->kind == EVENT_CONFIRM_SENT) {
        raft_message_words(e->text, words, sizeof words);
        WRITE_SENTENCE("%s sends %s %.100s", name, topology_name(t, e->peer), words);
        return RAFT_WORDS_MESSAGE;
    }
    if (e->kind == EVENT_RAFT_RECEIVED || e->kind == EVENT_CONFIRM_RECEIVED) {
        raft_message_words(e->text, words, sizeof words);
        WRITE_SENTENCE("%s receives from %s %.100s", name, topology_name(t, e->peer), words);
        return RAFT_WORDS_MESSAGE;
    }

    /* A new leader probes and pipelines to every follower, which would bury its election. */
    const bool is_routine =
        (e->kind == EVENT_RAFT_PROGRESS && event_raft_progress_served(e) != PROGRESS_SNAPSHOT) ||
        (e->kind == EVENT_RAFT_REPAIR && raft_cause_of(e) == RAFT_CAUSE_BEGUN);
    enum raft_words_weight weight = is_routine ? RAFT_WORDS_DETAIL : RAFT_WORDS_NEWS;
    if (!raft_words_describe(w, t, e, words)) {
        weight = describe_detail(w, t, e, words) ? RAFT_WORDS_DETAIL : RAFT_WORDS_NONE;
    }
    if (weight != RAFT_WORDS_NONE) {
        WRITE_SENTENCE("%s %s", name, words);
    }
    return weight;
}
