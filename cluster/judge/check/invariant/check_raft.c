#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/raft_safety.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/wiped.h"

#include <stdlib.h>

struct claim {
    int64_t term;
    uint16_t node;
    size_t event;
};

static int by_term(const void *a, const void *b)
{
    const struct claim *x = a;
    const struct claim *y = b;
    return x->term != y->term ? compare(x->term, y->term) : compare(x->event, y->event);
}

/* Collect each claim of leadership with its term. Returns how often a node served in a term in
 * which it had not logged that it leads. */
static uint64_t collect(const struct history *h, struct claim *all, size_t *ret_n,
                        struct check_example *ret_example)
{
    int64_t leads[PROCS_MAX + 1] = {0}; /* by node: the term that it leads; 0: none */
    uint64_t not_leading = 0;
    *ret_n = 0;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->proc.v > PROCS_MAX) {
            continue;
        }

        if (e->kind == EVENT_PROCESS_START) {
            leads[e->proc.v] = 0;
        } else if (e->kind == EVENT_RAFT_STATE) {
            leads[e->proc.v] =
                event_raft_state_state(e) == RAFT_STATE_LEADER ? event_raft_state_term(e) : 0;
        } else if (e->kind == EVENT_RAFT_SERVING) {
            const bool wrong =
                leads[e->proc.v] != event_raft_serving_term(e) && history_covers(h, e->at.us);
            not_leading += check_note_if(ret_example, wrong, e);
        }

        bool leader = e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER;
        if (leader || e->kind == EVENT_RAFT_SERVING) {
            all[(*ret_n)++] = (struct claim){event_term(e), e->proc.v, i};
        }
    }
    return not_leading;
}

void check_raft_1(const struct history *h, struct check_result *ret)
{
    struct claim *all = memory_new(h->events_n + 1, sizeof all[0]);

    size_t n = 0;
    uint64_t not_leading = collect(h, all, &n, &ret->example);
    uint64_t twice = 0;
    int64_t where = 0;
    if (n > 0) {
        qsort(all, n, sizeof all[0], by_term);
    }

    uint64_t terms = 0;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || all[i].term != all[i - 1].term) {
            terms++;
            ret->cases.judged += history_covers(h, h->events[all[i].event].at.us);
        } else if (all[i].node != all[i - 1].node) {
            (void)check_note(&ret->example, check_example_of(&h->events[all[i].event]));
            if (twice++ == 0) {
                where = all[i].term;
            }
        }
    }
    free(all);

    if (twice > 0) {
        check_report(ret, VERDICT_FAIL, "two leaders in term %lld", (long long)where);
    } else {
        check_report(ret, check_verdict_of(terms, not_leading),
                     "%llu %s with a leader, one each; %llu %s a node served that did not lead",
                     COUNTED(terms, "term", "terms"), COUNTED(not_leading, "time", "times"));
        check_if_failed(ret, "%llu %s a node served that did not lead",
                        COUNTED(not_leading, "time", "times"));
    }
}

/* The log index that the node had applied when it logged `e`; 0 if the event carries none. */
static int64_t applied_by(const struct event *e)
{
    const bool applies = e->kind == EVENT_OWNER_CHANGED || e->kind == EVENT_STATE_HASH;
    return applies ? event_applied_index(e) : 0;
}

/* Returns whether the number has fallen. */
static bool note_fall(struct check_result *ret, const struct event *e, const char *what,
                      int64_t before, int64_t now)
{
    if (now < before) {
        check_expect(&ret->example, check_example_of(e),
                     "the %s should be at least %lld, but was %lld", what, (long long)before,
                     (long long)now);
    }
    return now < before;
}

void check_raft_2(const struct history *h, struct check_result *ret)
{
    int64_t term[PROCS_MAX + 1] = {0};
    int64_t applied[PROCS_MAX + 1] = {0};
    bool corrupted[PROCS_MAX + 1] = {
        false}; /* its log was corrupted, so it may restart with an empty one */
    bool empty[PROCS_MAX + 1] = {false}; /* it starts without its log, or with an old one */
    bool abstains[PROCS_MAX + 1] = {false};
    int64_t first_term = 0; /* an emptied node begins at most here: at 1, or with a carried state */
    uint64_t terms = 0;
    uint64_t indices = 0;
    uint64_t term_back = 0;
    uint64_t index_back = 0;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_FAULT && event_fault(e) == FAULT_ROT && e->peer.v <= PROCS_MAX) {
            corrupted[e->peer.v] = true;
        }
        if (e->proc.v > PROCS_MAX) {
            continue;
        }

        if (e->kind == EVENT_PROCESS_START) {
            applied[e->proc.v] = 0; /* a restart replays the log, but must keep the term */
            empty[e->proc.v] = empty[e->proc.v] || wiped_is_start(e);
        } else if (e->kind == EVENT_ABSTAINS) {
            /* A node repeats this at each start, but has lost its term only at the first. */
            empty[e->proc.v] |= event_abstains_begins(e) && !abstains[e->proc.v];
            abstains[e->proc.v] = event_abstains_begins(e);
        } else if (e->kind == EVENT_RAFT_EMPTY) {
            empty[e->proc.v] = true;
        } else if (e->kind == EVENT_RAFT_STATE) {
            if (terms++ == 0) {
                first_term = max(event_raft_state_term(e), INT64_C(1));
            }

            bool fresh_log = event_raft_state_term(e) <= first_term &&
                             (corrupted[e->proc.v] || members_of(history_members(h, e->at.us),
                                                                 e->proc) == MEMBERSHIP_SPARE);
            const bool back = event_raft_state_term(e) < term[e->proc.v];
            const bool excused = back && (fresh_log || empty[e->proc.v]);
            const bool covered = history_covers(h, e->at.us);
            cases_excuse(&ret->cases, excused && covered, "the node began with an empty log");
            ret->cases.judged += !excused && covered;
            term_back +=
                !excused && note_fall(ret, e, "term", term[e->proc.v], event_raft_state_term(e));
            corrupted[e->proc.v] = false;
            empty[e->proc.v] = false;
            term[e->proc.v] = event_raft_state_term(e);
        } else if (applied_by(e) > 0) {
            indices++;
            ret->cases.judged += history_covers(h, e->at.us);
            index_back +=
                note_fall(ret, e, "applied index", applied[e->proc.v], event_applied_index(e));
            applied[e->proc.v] = event_applied_index(e);
        }
    }

    check_report(ret, check_verdict_of(terms, term_back + index_back),
                 "%llu %s of a term, of which %llu went back; "
                 "%llu of an applied index, of which %llu went back",
                 COUNTED(terms, "report", "reports"), (unsigned long long)term_back,
                 (unsigned long long)indices, (unsigned long long)index_back);
    check_if_failed(ret,
                    "%llu %s a node's term went back; %llu %s a node's applied index went back",
                    COUNTED(term_back, "time", "times"), COUNTED(index_back, "time", "times"));
}

struct reached {
    int64_t term;
    int64_t committed; /* the highest index known to be committed when the term first appeared */
};

/* The index that the leader of `term` must have applied when it begins to serve. Whatever any node
 * applied is committed, so every later leader has it. But a paused leader may begin to serve after
 * a newer term began, and cannot know what was committed since. */
static int64_t required_index(const struct reached *all, size_t n, int64_t term, int64_t committed)
{
    size_t next = n;
    while (next > 0 && all[next - 1].term > term) {
        next--;
    }
    return next < n ? all[next].committed : committed;
}

/* Report the first leader that began to serve with the log of an era that was over. Unlike a paused
 * leader, it can still commit. false: there is none. */
static bool report_old_leader(const struct history *h, struct check_result *ret)
{
    for (const struct event *era = eras_next(h, NULL); era != NULL; era = eras_next(h, era)) {
        for (const struct event *e = era; e < h->events + h->events_n; e++) {
            if (e->kind == EVENT_RAFT_SERVING &&
                event_raft_serving_applied(e) < event_raft_era_index(era)) {
                ret->example = check_example_of(e);
                check_report(ret, VERDICT_FAIL,
                             "%s served in term %lld with %llu %s applied, in an era that is over: "
                             "a recovery had begun one at entry %lld",
                             topology_name(h->topology, e->proc),
                             (long long)event_raft_serving_term(e),
                             COUNTED(event_raft_serving_applied(e), "entry", "entries"),
                             (long long)event_raft_era_index(era));
                return true;
            }
        }
    }
    return false;
}

void check_raft_3(const struct history *h, struct check_result *ret)
{
    if (check_raft_lost_entry(h, ret) || report_old_leader(h, ret)) {
        return;
    }

    struct reached *all = memory_new(h->events_n + 1, sizeof all[0]); /* in order of term */
    int64_t committed = 0;
    int64_t lacks = 0;
    uint64_t judged = 0;
    uint64_t bad = 0;
    size_t n = 0;
    const struct event *first = NULL;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (applied_by(e) > committed) {
            committed = applied_by(e);
        }
        if (e->kind == EVENT_RAFT_STATE && (n == 0 || event_raft_state_term(e) > all[n - 1].term)) {
            all[n++] = (struct reached){event_raft_state_term(e), committed};
        }
        if (e->kind != EVENT_RAFT_SERVING || event_raft_serving_applied(e) == 0 || committed == 0 ||
            !history_covers(h, e->at.us)) {
            continue;
        }

        judged++;
        const int64_t required = required_index(all, n, event_raft_serving_term(e), committed);
        if (event_raft_serving_applied(e) < required && bad++ == 0) {
            ret->example = check_example_of(e);
            first = e;
            lacks = required;
        }
    }

    free(all);
    ret->cases.judged = judged;
    if (bad > 0) {
        check_report(
            ret, VERDICT_FAIL,
            "%s served in term %lld with %llu %s applied, although %lld were committed",
            topology_name(h->topology, first->proc), (long long)event_raft_serving_term(first),
            COUNTED(event_raft_serving_applied(first), "entry", "entries"), (long long)lacks);
    } else if (judged == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "no leader began to serve after something was applied");
    } else if (eras_next(h, NULL) != NULL) {
        const struct raft_safety found = raft_safety_of(h);
        check_report(
            ret, VERDICT_PASS,
            "%s; apart from that, each leader began to serve with everything that was applied",
            found.loss);
    } else {
        check_report(
            ret, VERDICT_PASS,
            "%llu %s began to serve, each with everything that was applied before the next",
            COUNTED(judged, "leader", "leaders"));
    }
}
