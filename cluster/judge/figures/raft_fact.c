#include "cluster/judge/figures/raft_fact.h"

#include "node/base/event_values.h"
#include "node/base/plural.h"

#include <stdio.h>

#define WRITE(...) (snprintf(ret, RAFT_FACT_LEN, __VA_ARGS__) > 0)

/* -- Elections. -- */

const char *raft_fact_why_stands(enum raft_cause cause)
{
    switch ((int)cause) {
    case RAFT_CAUSE_TIMER:
        return "by its timer";
    case RAFT_CAUSE_ORDER:
        return "by order";
    case RAFT_CAUSE_HANDOVER:
        return "as the leader hands over";
    case RAFT_CAUSE_LOST_LEADER:
        return "as its leader's connection has closed";
    case RAFT_CAUSE_ALONE:
        return "as the only voter";
    default:
        return NULL;
    }
}

const char *raft_fact_why_loses(enum raft_cause cause)
{
    switch ((int)cause) {
    case RAFT_CAUSE_STOOD_AGAIN:
        return "stands again";
    case RAFT_CAUSE_FOLLOWS:
        return "hears of a leader";
    case RAFT_CAUSE_LATER_TERM:
        return "hears of a later term";
    case RAFT_CAUSE_GAVE_WAY:
        return "gives way to another candidate";
    case RAFT_CAUSE_LATE_VOTES:
        return "wins its earlier election after all";
    default:
        return NULL;
    }
}

static const char *round_of(const struct event *e)
{
    return e->epoch != 0 ? "the pre-vote" : "the election";
}

static bool tell_start(const struct event *e, char ret[RAFT_FACT_LEN])
{
    const char *why = raft_fact_why_stands(raft_cause_of(e));
    return why != NULL && WRITE("stands in %s for term %lld, %s", round_of(e),
                                (long long)event_raft_stands_term(e), why);
}

static bool tell_end(const struct topology *t, const struct event *e, char ret[RAFT_FACT_LEN])
{
    const long long term = event_raft_stood_term(e);
    const char *why = raft_fact_why_loses(raft_cause_of(e));
    char names[MEMBERS_NAMES_LEN];

    if (raft_cause_of(e) == RAFT_CAUSE_WON) {
        return WRITE("wins %s for term %lld with the votes of %s", round_of(e), term,
                     members_names(t, event_raft_stood_votes(e), names));
    }
    return why != NULL && WRITE("gives up %s for term %lld: it %s", round_of(e), term, why);
}

void raft_fact_step_down(int64_t led_term, int64_t term, char ret[RAFT_FACT_LEN])
{
    if (term == led_term) {
        snprintf(ret, RAFT_FACT_LEN, "steps down: it has lost contact with the majority");
    } else {
        snprintf(ret, RAFT_FACT_LEN, "steps down: it has seen term %lld", (long long)term);
    }
}

/* -- Handovers and members. -- */

static bool tell_handover(const struct event *e, const char *peer, char ret[RAFT_FACT_LEN])
{
    if (e->reason != REASON_NONE) {
        return WRITE("refuses to hand over to %s: %s", peer, e->text);
    }

    switch ((int)raft_cause_of(e)) {
    case RAFT_CAUSE_ORDER:
        return WRITE("begins to hand over to %s, by order", peer);
    case RAFT_CAUSE_AGAIN:
        return WRITE("begins to hand over to %s again, for the same order", peer);
    case RAFT_CAUSE_LEAVES:
        return WRITE("begins to hand over to %s, as it is to give up its vote", peer);
    case RAFT_CAUSE_NO_LEASE:
        return WRITE("begins to hand over to %s, as it has no lease", peer);
    case RAFT_CAUSE_TOLD:
        return WRITE("tells %s to stand at once", peer);
    case RAFT_CAUSE_TAKEN_UP:
        return WRITE("ends the handover: %s stands", peer);
    case RAFT_CAUSE_TIMED_OUT:
        return WRITE("gives up the handover: %s has not taken over in an election timeout", peer);
    case RAFT_CAUSE_DEPOSED:
        return WRITE("gives up the handover to %s: it no longer leads", peer);
    default:
        return false;
    }
}

const char *raft_fact_change(const struct topology *t, const struct event *e,
                             char ret[RAFT_FACT_CHANGE_LEN])
{
    const char *peer = topology_name(t, e->peer);
    const enum member_change becomes = event_raft_change_becomes(e);
    if (becomes == CHANGE_ANNOUNCED) {
        snprintf(ret, RAFT_FACT_CHANGE_LEN, "announces %s", peer);
    } else {
        snprintf(ret, RAFT_FACT_CHANGE_LEN, "makes %s a %s", peer, raft_cause_change_text(becomes));
    }
    return ret;
}

static bool tell_change(const struct topology *t, const struct event *e, char ret[RAFT_FACT_LEN])
{
    const char *peer = topology_name(t, e->peer);
    const long long index = event_raft_change_index(e);
    char change[RAFT_FACT_CHANGE_LEN];
    if (e->reason != REASON_NONE) {
        return WRITE("refuses to make %s a %s: %s", peer,
                     raft_cause_change_text(event_raft_change_becomes(e)), e->text);
    }

    switch ((int)raft_cause_of(e)) {
    case RAFT_CAUSE_CATCHING_UP:
        return WRITE("waits for %s to catch up before it makes it a voter", peer);
    case RAFT_CAUSE_GIVEN_UP:
        return WRITE("gives up making %s a voter", peer);
    case RAFT_CAUSE_APPENDED:
    case RAFT_CAUSE_COMMITTED:
        return WRITE("has %s entry %lld of term %u, which %s", e->text, index, e->epoch,
                     raft_fact_change(t, e, change));
    case RAFT_CAUSE_OVERWRITTEN:
        return WRITE("undoes entry %lld of term %u, which %s: it is overwritten", index, e->epoch,
                     raft_fact_change(t, e, change));
    default:
        return false;
    }
}

/* -- Logs. -- */

static bool tell_snapshot(const struct event *e, char ret[RAFT_FACT_LEN])
{
    const char *why = "";
    if (e->reason != REASON_NONE) {
        why = e->reason == REASON_ORDERED ? ", by order" : ", as its log has grown";
    }
    return WRITE("has %s a snapshot of the state at entry %lld%s", e->text,
                 (long long)event_raft_snapshot_index(e), why);
}

static bool tell_repair(const struct event *e, const char *peer, char ret[RAFT_FACT_LEN])
{
    const long long index = event_raft_repair_index(e), n = event_raft_repair_refusals(e);
    const char *refusals = plural_of((uint64_t)n, "refusal", "refusals");
    const enum raft_cause cause = raft_cause_of(e);

    if (cause == RAFT_CAUSE_BEGUN) {
        return WRITE("is refused by %s, whose log does not match at entry %lld", peer, index);
    }
    if (cause == RAFT_CAUSE_BY_SNAPSHOT) {
        return WRITE("has repaired the log of %s after %lld %s, with its snapshot", peer, n,
                     refusals);
    }
    if (index == 0) { /* the entries were on their way already */
        return WRITE("has repaired the log of %s after %lld %s", peer, n, refusals);
    }
    return WRITE("has repaired the log of %s after %lld %s, going back to entry %lld", peer, n,
                 refusals, index);
}

bool raft_fact_words(const struct topology *t, const struct event *e, char ret[RAFT_FACT_LEN])
{
    const char *peer = topology_name(t, e->peer);

    switch ((int)e->kind) {
    case EVENT_RAFT_STANDS:
        return tell_start(e, ret);
    case EVENT_RAFT_STOOD:
        return tell_end(t, e, ret);
    case EVENT_RAFT_HANDOVER:
        return tell_handover(e, peer, ret);
    case EVENT_RAFT_CHANGE:
        return tell_change(t, e, ret);
    case EVENT_RAFT_DECLINED:
        return WRITE("%s", e->text);
    case EVENT_RAFT_SNAPSHOT:
        return tell_snapshot(e, ret);
    case EVENT_RAFT_SNAPSHOT_SENT:
        return WRITE("has sent %s its snapshot of the state at entry %lld", peer,
                     (long long)event_raft_snapshot_sent_index(e));
    case EVENT_RAFT_REPAIR:
        return tell_repair(e, peer, ret);
    case EVENT_RAFT_CAUGHT_UP: {
        const long long entries = event_raft_caught_up_entries(e);
        return WRITE("has brought %s up to date: %lld %s in %lld ms", peer, entries,
                     plural_of((uint64_t)entries, "entry", "entries"),
                     (long long)event_raft_caught_up_took(e) / 1000);
    }
    default:
        return false;
    }
}
