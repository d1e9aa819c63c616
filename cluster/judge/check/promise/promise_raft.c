/* The judges of the scenarios about Raft itself (docs/reference/raft.md). */
#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "node/base/event_values.h"

#include <string.h>

#define MS 1000

/* The first event of a kind at or after `at`, by any node. If `peer` is set, the event must be
 * about it. */
static const struct event *first_from(const struct history *h, int64_t at, enum event_kind kind,
                                      struct proc_id peer)
{
    for (const struct event *e = h->events + history_from(h, at); e < h->events + h->events_n;
         e++) {
        if (e->kind == kind && (!proc_id_some(peer) || proc_id_eq(e->peer, peer))) {
            return e;
        }
    }
    return NULL;
}

void promise_raft_split(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    const struct event *split = NULL;
    if (fault == NULL) {
        return;
    }

    for (const struct event *e = h->events + history_from(h, fault->from);
         e < h->events + h->events_n; e++) {
        if (split == NULL && e->kind == EVENT_RAFT_VOTE &&
            event_raft_vote_ballot(e) == BALLOT_VOTED_SELF) {
            split = e;
        }
        if (split == NULL || e->kind != EVENT_RAFT_STATE ||
            event_raft_state_state(e) != RAFT_STATE_LEADER) {
            continue;
        }

        if (event_raft_state_term(e) > event_raft_vote_term(split)) {
            check_report(
                ret, check_pass_if(ret, true),
                "%s and %s each voted for itself in term %lld; %s won term %lld, %lld ms later",
                topology_name(h->topology, split->proc), topology_name(h->topology, split->peer),
                (long long)event_raft_vote_term(split), topology_name(h->topology, e->proc),
                (long long)event_raft_state_term(e), (long long)(e->at.us - split->at.us) / MS);
            return;
        }
        split = NULL; /* a third node's vote broke the tie in that term */
    }

    if (split != NULL) {
        check_report(ret, check_pass_if(ret, false), "no leader was elected after the split vote");
    } else {
        check_report(ret, VERDICT_INCONCLUSIVE, "no vote split");
    }
}

/* Whether the node that failed had installed a snapshot when the leader logged `done`. libraft
 * answers the leader just before it restores the state, so the node's next event counts too. */
static bool has_installed(const struct history *h, const struct history_outage *fault,
                          const struct event *done)
{
    for (const struct event *e = h->events + history_from(h, fault->from);
         e < h->events + h->events_n; e++) {
        if (!proc_id_eq(e->proc, fault->proc)) {
            continue;
        }

        if (e->kind == EVENT_RAFT_SNAPSHOT && strcmp(e->text, "installed") == 0) {
            return true;
        }
        if (e > done) {
            break;
        }
    }
    return false;
}

static void caught_up(const struct history *h, bool by_snapshot, struct check_result *ret)
{
    const int64_t back = incident_returned(h, ret);
    if (back < 0) {
        return;
    }

    const struct history_outage *fault = history_fault(h);
    const char *name = topology_name(h->topology, fault->proc);
    const struct event *done = first_from(h, fault->from, EVENT_RAFT_CAUGHT_UP, fault->proc);
    if (done == NULL) {
        check_report(ret, check_pass_if(ret, false), "no leader saw %s catch up", name);
        return;
    }

    const bool installed = has_installed(h, fault, done);
    const int64_t bound = check_at_most(ret, h->topology->timers.live_bound.us);
    const int64_t took_us = event_raft_caught_up_took(done);
    check_report(ret, check_pass_if(ret, installed == by_snapshot && took_us <= bound),
                 "%s was %llu %s behind, and caught up %s in %lld ms (bound %lld ms)", name,
                 COUNTED(event_raft_caught_up_entries(done), "entry", "entries"),
                 installed ? "by a snapshot" : "from the log", (long long)took_us / MS,
                 (long long)bound / MS);
}

void promise_raft_by_log(const struct history *h, struct check_result *ret)
{
    caught_up(h, false, ret);
}

void promise_raft_by_snapshot(const struct history *h, struct check_result *ret)
{
    caught_up(h, true, ret);
}

void promise_raft_deposed(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    const size_t place = history_from(h, fault->from);
    const char *name = topology_name(h->topology, fault->proc);
    const struct event *led = history_last(h, EVENT_RAFT_STATE, fault->proc, place);
    const struct event *down = history_next(h, EVENT_RAFT_STATE, fault->proc, place);
    const struct event *next = first_from(h, fault->from, EVENT_RAFT_SERVING, (struct proc_id){0});

    if (led == NULL || event_raft_state_state(led) != RAFT_STATE_LEADER) {
        check_report(ret, VERDICT_INCONCLUSIVE, "%s did not lead at the fault", name);
        return;
    }
    if (down == NULL || next == NULL || next->at.us > fault->until) {
        check_report(ret, check_pass_if(ret, false), "%s",
                     down == NULL ? "the leader never stepped down" : "the others had no leader");
        return;
    }

    /* The node learns the new term as a follower while the heal is not yet logged. A pre-vote in
     * that term raises none. */
    uint64_t raised = 0;
    int64_t term = event_raft_state_term(led);
    for (const struct event *e = down; e != NULL && e->at.us < fault->until;
         e = history_next(h, EVENT_RAFT_STATE, fault->proc, (size_t)(e - h->events) + 1)) {
        raised +=
            event_raft_state_state(e) != RAFT_STATE_FOLLOWER && event_raft_state_term(e) > term;
        term = event_raft_state_term(e);
    }

    const int64_t believed = down->at.us - fault->from;
    const int64_t usual_us = TOLERANCE_STEP_DOWN_ELECTIONS * h->topology->timers.raft_election.us;
    const int64_t bound =
        check_at_most(ret, awake_timeout_us(h, fault->proc, fault->from, usual_us));
    check_report(ret, check_pass_if(ret, raised == 0 && believed <= bound),
                 "%s believed for %lld ms that it led (bound %lld ms), and began %llu %s alone; "
                 "%s served after %lld ms",
                 name, (long long)believed / MS, (long long)bound / MS,
                 COUNTED(raised, "term", "terms"), topology_name(h->topology, next->proc),
                 (long long)(next->at.us - fault->from) / MS);
}

void promise_raft_member(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    const char *name = topology_name(h->topology, fault->proc);
    const struct event *left =
        history_next(h, EVENT_SERVICE_STOP, fault->proc, history_from(h, fault->from));

    /* The leader tells a spare once in `lease_renew`. A node that is replaced sooner hears it after
     * its restart. */
    while (left != NULL && left->reason != REASON_NOT_MEMBER && left->at.us < fault->until) {
        left = history_next(h, EVENT_SERVICE_STOP, fault->proc, (size_t)(left - h->events) + 1);
    }

    const enum membership is = members_of(history_members(h, h->end_us), fault->proc);
    if (left == NULL || left->reason != REASON_NOT_MEMBER) {
        check_report(ret, check_pass_if(ret, false), "%s never heard that it was removed", name);
        return;
    }

    check_report(ret, check_pass_if(ret, is != MEMBERSHIP_SPARE),
                 "%s stopped its services after %lld ms, and is a %s in the end", name,
                 (long long)(left->at.us - fault->from) / MS, membership_text(is));
}
