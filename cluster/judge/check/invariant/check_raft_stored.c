/* RAFT-4 compares each commit of a leader with what the voters logged as stored (raft_log).
 *
 * A simulated node logs every change, so its last mark shows what it had at the commit. A real node
 * logs at most every 10 ms, and so does a simulated one under load. Only its next mark can prove
 * that it lacked the entry. For example, sub1 commits entry 57 at 4.000 s. If pub at 4.003 s and
 * sub2 at 4.008 s have stored only 56, the rule is broken. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

struct commit {
    const struct history *h;
    const struct event *elected;       /* the leader's raft_state */
    const struct event *before, *mark; /* its two marks between which it committed the entry */
    int64_t index;
};

/* What the marks prove about the nodes. One that is in neither set may have had the entry. */
struct disks {
    uint64_t hold, lack;
};

static size_t place_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

/* How far the times of the node and of the leader may differ. */
static int64_t margin_us(const struct commit *c, struct proc_id node)
{
    return history_clock_error_us(c->h, node, c->mark->at.us) +
           history_clock_error_us(c->h, c->mark->proc, c->mark->at.us);
}

/* -- Lost disks. -- */

/* Older releases may not notice an empty or an old folder. Its log is then shorter than before. */
static bool starts_with_less(const struct history *h, const struct event *start)
{
    const struct event *before = history_last(h, EVENT_RAFT_LOG, start->proc, place_of(h, start));
    const struct event *after = history_next(h, EVENT_RAFT_LOG, start->proc, place_of(h, start));
    return before == NULL || after == NULL ||
           event_raft_log_stored(after) < event_raft_log_stored(before);
}

/* Whether the node may have confirmed the entry to this leader, and lost it before its mark. */
static bool has_lost_log(const struct commit *c, const struct event *mark)
{
    const struct history *h = c->h;
    const int64_t from_us = c->elected->at.us - margin_us(c, mark->proc);
    const struct event *abstains = history_last(h, EVENT_ABSTAINS, mark->proc, place_of(h, mark));
    if (abstains != NULL && abstains->at.us >= from_us) {
        return true;
    }

    EVENTS_EACH (start, history_during(h, history_events(h, EVENT_PROCESS_START, mark->proc),
                                       from_us, mark->at.us)) {
        /* The first start of a node in a run follows no confirmation. */
        const bool restarts =
            history_last(h, EVENT_PROCESS_START, mark->proc, place_of(h, start)) != NULL;
        if (wiped_is_start(start) || (restarts && starts_with_less(h, start))) {
            return true;
        }
    }
    return false;
}

/* -- One commit. -- */

static bool logs_every_change(const struct commit *c)
{
    return c->h->exact && c->mark->reason == REASON_NONE;
}

/* The mark that shows the most that the node can have had at the commit; or NULL. */
static const struct event *witness_of(const struct commit *c, struct proc_id node)
{
    const struct history *h = c->h;
    if (proc_id_eq(node, c->mark->proc)) {
        return c->mark;
    }

    const size_t after = history_from(h, c->mark->at.us + margin_us(c, node) + 1);
    return logs_every_change(c) ? history_last(h, EVENT_RAFT_LOG, node, after)
                                : history_next(h, EVENT_RAFT_LOG, node, after);
}

/* A node that installs a snapshot logs 0 as stored, whatever it has. */
static struct disks disks_of(const struct commit *c, uint64_t nodes)
{
    struct disks d = {0};
    PROC_SET_EACH (node, nodes) {
        const struct event *mark = witness_of(c, node);
        const struct event *last = history_last(c->h, EVENT_RAFT_LOG, node, c->h->events_n);
        const struct event *known = mark != NULL ? mark : last;

        if (known != NULL && event_raft_log_stored(known) >= c->index) {
            d.hold |= proc_set_of(node);
        } else if (mark != NULL && event_raft_log_stored(mark) > 0 && !has_lost_log(c, mark)) {
            d.lack |= proc_set_of(node);
        }
    }
    return d;
}

static void report(const struct commit *c, struct members members, struct disks d,
                   struct check_result *ret)
{
    const struct topology *t = c->h->topology;
    char voters[MEMBERS_NAMES_LEN], lacking[MEMBERS_NAMES_LEN];
    ret->example = check_example_of(c->mark);
    ret->example.kind = EVENT_RAFT_LOG;
    if (!logs_every_change(c)) {
        PROC_SET_EACH (node, d.lack & members.voters) {
            ret->example.evidence_us = max(ret->example.evidence_us, witness_of(c, node)->at.us);
        }
    }

    check_report(
        ret, VERDICT_FAIL,
        "%s committed entry %lld in term %lld, but of the voters %s it was not stored by %s",
        topology_name(t, c->mark->proc), (long long)c->index,
        (long long)event_raft_state_term(c->elected), members_names(t, members.voters, voters),
        members_names(t, d.lack & members.voters, lacking));
}

/* A node logs its members only when they differ from the first ones. */
static struct members voters_at(const struct history *h, const struct event *e)
{
    const struct event *change = history_last(h, EVENT_RAFT_MEMBERS, e->proc, place_of(h, e) + 1);
    const struct event *start = history_last(h, EVENT_PROCESS_START, e->proc, place_of(h, e));
    if (change == NULL || history_follows(start, change)) {
        return members_first(h->topology);
    }
    return (struct members){.voters = event_raft_members_voters(change)};
}

/* The leader may have changed the members between its two marks. Then a majority of any of those
 * sets of voters is enough. Returns false if the rule is broken. */
static bool judge_commit(const struct commit *c, struct check_result *ret)
{
    const struct history *h = c->h;
    const struct disks d = disks_of(c, design_nodes(h->topology));
    struct members members = {0};
    bool proven = false;
    bool possible = false;

    for (const struct event *e = c->before; e != NULL && e < c->mark;
         e = history_next(h, EVENT_RAFT_MEMBERS, e->proc, place_of(h, e) + 1)) {
        members = voters_at(h, e);
        proven = proven || members_majority(members, d.hold);
        possible = possible || members_majority(members, ~d.lack);
    }

    if (!possible) {
        report(c, members, d, ret);
    }
    if (proven || !possible) {
        ret->cases.judged++;
    } else {
        cases_excuse(&ret->cases, 1, "a voter had lost its log, or did not log what it had");
    }
    return possible;
}

/* -- All commits. -- */

void check_raft_stored_4(const struct history *h, struct check_result *ret)
{
    /* A missing event may have been a mark, or a change of the members. */
    if (h->gaps > 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "%s", cases_reason(EXCUSE_UNLOGGED));
        return;
    }

    /* By node. A commit that a new leader logs first may be one that it learnt of as a follower,
     * under other voters. So `before` is only a mark from after its election. */
    struct commit commits[PROCS_MAX + 1] = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->proc.v > PROCS_MAX) {
            continue;
        }

        struct commit *c = &commits[e->proc.v];
        if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
            *c = (struct commit){.h = h, .elected = e};
        } else if (e->kind == EVENT_RAFT_STATE || e->kind == EVENT_PROCESS_START) {
            c->elected = NULL;
        } else if (e->kind == EVENT_RAFT_LOG && c->elected != NULL) {
            c->before = c->mark;
            c->mark = e;
            c->index = event_raft_log_committed(e);

            const bool rises = c->before != NULL && c->index > event_raft_log_committed(c->before);
            if (rises && history_covers(h, e->at.us) && !history_is_trimmed(h, c->before->at.us) &&
                !judge_commit(c, ret)) {
                return;
            }
        }
    }

    if (ret->cases.judged == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "no commit was logged with what the voters had stored");
    } else {
        check_report(ret, VERDICT_PASS, "%llu %s, each on the disks of a majority",
                     COUNTED(ret->cases.judged, "commit", "commits"));
    }
}
