/* LIVE-3 judges the writes and reads of forwards and settings that a whole node gets in a calm
 * period. REG-3 asks only that their answers are right, which they also are if there are none.
 *
 * A node gives a request up after some seconds, and says that it had no quorum. One such answer may
 * be due to a disk that stalls unseen. And where answers are slow, the workload stops waiting for
 * those that a retry has made needless. In both cases the rule is broken only if the node then
 * serves no request of that kind for live_bound. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>

struct kind {
    enum event_kind asked, answered;
    bool by_client; /* the workload logs it, and not the node */
    const char *word;
};

static const struct kind kinds[] = {
    {EVENT_WRITE_ASKED, EVENT_WRITE_ANSWERED, true, "write"},
    {EVENT_READ_ASKED, EVENT_READ_ANSWERED, true, "read"},
    {EVENT_LOCAL_READ_ASKED, EVENT_LOCAL_READ_ANSWERED, true, "local read"},
    {EVENT_FORWARD_ASKED, EVENT_FORWARD_ANSWERED, false, "write"},
    {EVENT_FORWARD_READ_ASKED, EVENT_FORWARD_READ_ANSWERED, false, "read"},
};
#define KINDS (sizeof kinds / sizeof kinds[0])

struct request {
    const struct event *asked, *answered; /* answered: NULL if it never was */
    struct proc_id node;
};

/* The requests of one kind, in the order in which they were asked. */
struct requests {
    const struct history *h;
    const struct calm *calm;
    const struct kind *kind;
    struct request *at;
    size_t n;
    int64_t client_until_us; /* when the workload asked for the last time */
};

/* -- Finding the requests. -- */

static void take_answer(struct requests *all, const struct event *e)
{
    for (size_t i = all->n; i > 0; i--) {
        struct request *r = &all->at[i - 1];
        if (event_request(r->asked) == event_request(e) && proc_id_eq(r->asked->proc, e->proc) &&
            incarnation_eq(r->asked->incarnation, e->incarnation)) {
            r->answered = e;
            return;
        }
    }
}

static void collect(struct requests *all)
{
    const struct history *h = all->h;
    all->n = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == all->kind->asked) {
            all->at[all->n++] = (struct request){e, NULL, all->kind->by_client ? e->peer : e->proc};
        } else if (e->kind == all->kind->answered) {
            take_answer(all, e);
        }

        if (e->kind == EVENT_WRITE_ASKED || e->kind == EVENT_READ_ASKED ||
            e->kind == EVENT_LOCAL_READ_ASKED) {
            all->client_until_us = e->at.us;
        }
    }
}

static bool is_given_up(const struct request *r)
{
    return r->answered != NULL &&
           (r->answered->reason == REASON_NO_QUORUM || r->answered->reason == REASON_ROLLED_BACK);
}

static bool is_served(const struct request *r)
{
    return r->answered != NULL && !is_given_up(r);
}

/* -- When an answer is due. -- */

/* What became of the requests that were asked within a time. */
struct record {
    bool served; /* at least one, by the same node */
    bool slow;   /* one was served late, by any node */
};

static struct record record_around(const struct requests *all, const struct request *r,
                                   int64_t from_us, int64_t until_us)
{
    const struct request *other = r;
    while (other > all->at && other[-1].asked->at.us >= from_us) {
        other--;
    }

    struct record s = {false, false};
    for (; other < all->at + all->n && other->asked->at.us <= until_us; other++) {
        if (is_served(other)) {
            s.served = s.served || proc_id_eq(other->node, r->node);
            s.slow = s.slow || other->answered->at.us - other->asked->at.us > TOLERANCE_TRANSIT_US;
        }
    }
    return s;
}

/* By then a node has answered, or given up, unless its cluster commits slowly. */
static int64_t usual_bound_us(const struct history *h)
{
    return h->topology->timers.node_down_after.us * TOPOLOGY_GIVE_UP_FACTOR + TOLERANCE_ANSWER_US;
}

/* Whether a request that was not served breaks the rule by itself. */
static bool counts_alone(const struct requests *all, const struct request *r)
{
    const int64_t at_us = r->asked->at.us;
    const int64_t usual_us = usual_bound_us(all->h);
    return r->answered == NULL && !record_around(all, r, at_us - usual_us, at_us + usual_us).slow;
}

static int64_t due_us(const struct requests *all, const struct request *r)
{
    const int64_t usual_us = usual_bound_us(all->h);
    const int64_t long_us = max(all->h->topology->timers.live_bound.us, usual_us);
    return r->asked->at.us + (counts_alone(all, r) ? usual_us : long_us);
}

/* -- Excuses. -- */

/* Whether the node and a majority of the voters run, hold leases and have their logs. */
static bool is_whole(const struct history *h, struct proc_id node, int64_t at_us)
{
    uint64_t whole = 0;
    PROC_SET_EACH (id, design_nodes(h->topology)) {
        if (history_up(h, id, SERVICE_NONE, at_us) && expected_service_holds_lease(h, id, at_us) &&
            !history_abstains(h, id, at_us)) {
            whole |= proc_set_of(id);
        }
    }
    return proc_set_has(whole, node) && members_majority(history_members(h, at_us), whole);
}

/* Whether the workload may have missed the answer, because it had lost its link or had ended. */
static bool is_unheard(const struct requests *all, const struct request *r, int64_t until_us)
{
    const struct history *h = all->h;
    const int64_t from_us = r->asked->at.us - h->topology->timers.live_bound.us;
    EVENTS_EACH (e, history_during(h, history_events(h, EVENT_LINK_DOWN, r->asked->proc), from_us,
                                   until_us)) {
        if (proc_id_eq(e->peer, r->node)) {
            return true;
        }
    }
    return all->client_until_us < r->asked->at.us + TOLERANCE_ANSWER_US;
}

/* Count the request under its excuse, if it has one. */
static bool is_excused(const struct requests *all, const struct request *r, int64_t until_us,
                       struct cases *cases)
{
    const int64_t at_us = r->asked->at.us;
    if (cases_skip(cases, calm_excuse(all->calm, at_us, until_us))) {
        return true;
    }

    const char *why = NULL;
    if (!is_whole(all->h, r->node, at_us)) {
        why = "the node, or a majority of the voters, was not whole";
    } else if (r->answered == NULL && all->kind->by_client && is_unheard(all, r, until_us)) {
        why = "the client had ended, or lost its link";
    }

    cases_excuse(cases, why != NULL, why);
    return why != NULL;
}

/* -- The verdict. -- */

/* Returns whether the request breaks the rule. */
static bool judge_request(const struct requests *all, const struct request *r,
                          struct check_result *ret)
{
    const int64_t at_us = r->asked->at.us;
    const int64_t until_us = is_served(r) ? r->answered->at.us : due_us(all, r);
    if (!history_covers(all->h, at_us) || is_excused(all, r, until_us, &ret->cases)) {
        return false;
    }

    ret->cases.judged++;
    if (is_served(r) || (!counts_alone(all, r) && record_around(all, r, at_us, until_us).served)) {
        return false;
    }

    struct check_example example = {.at_us = at_us, .proc = r->node};
    if (all->kind->by_client) {
        snprintf(example.key, sizeof example.key, "%s", r->asked->text);
    }
    check_expect(&ret->example, example,
                 "a %s of %.40s through %s should be answered, but %s %lld ms", all->kind->word,
                 r->asked->text, topology_name(all->h->topology, r->node),
                 is_given_up(r) ? "that node found no quorum for" : "was not within",
                 (long long)((until_us - at_us) / 1000));
    return true;
}

static size_t count_asked(const struct history *h)
{
    size_t by_kind[EVENT_COUNT] = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        by_kind[e->kind]++;
    }

    size_t n = 0;
    for (const struct kind *k = kinds; k < kinds + KINDS; k++) {
        n += by_kind[k->asked];
    }
    return n;
}

void check_requests_live_3(const struct history *h, struct check_result *ret)
{
    const size_t n = count_asked(h);
    if (n == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no forward or setting was written or read");
        return;
    }

    struct calm calm;
    struct requests all = {.h = h, .calm = &calm, .at = memory_new(n, sizeof *all.at)};
    uint64_t bad = 0;
    calm_find(h, &calm);

    for (all.kind = kinds; all.kind < kinds + KINDS; all.kind++) {
        collect(&all);
        for (const struct request *r = all.at; r < all.at + all.n; r++) {
            bad += judge_request(&all, r, ret);
        }
    }
    free(all.at);
    calm_free(&calm);

    check_report(ret, check_verdict(ret, ret->cases.judged - bad, bad),
                 "%llu %s in calm periods, each with an answer",
                 COUNTED(ret->cases.judged, "write or read", "writes and reads"));
    check_if_failed(ret, "%llu %s not served in a calm period",
                    COUNTED(bad, "request was", "requests were"));
}
