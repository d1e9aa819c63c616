/* The five safety properties of Figure 3 of the Raft paper, with which the lessons end. */
#include "cluster/judge/check/history/raft_safety.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/promise/promise.h"
#include "node/base/event_values.h"

/* A violation reads "NODE `did` entry 5 of term 2`rest`". */
static void report(const struct history *h, const struct raft_safety_property *p, const char *did,
                   const char *rest, struct check_result *ret)
{
    ret->of_raft = true;
    ret->cases.judged = p->tested;
    if (p->broken_by == NULL) {
        check_report(ret, check_verdict_of(p->tested, 0), "entries tested: %llu",
                     (unsigned long long)p->tested);
        return;
    }

    ret->example = check_example_of(p->broken_by);
    check_report(ret, VERDICT_FAIL, "%s %s entry %lld of term %lld%s",
                 topology_name(h->topology, p->broken_by->proc), did,
                 (long long)event_raft_entry_index(p->entry),
                 (long long)event_raft_entry_term(p->entry), rest);
}

void promise_safety_election(const struct history *h, struct check_result *ret)
{
    check_raft_1(h, ret);
}

void promise_safety_append_only(const struct history *h, struct check_result *ret)
{
    const struct raft_safety found = raft_safety_of(h);
    report(h, &found.append_only, "overwrote", " while it led", ret);
}

void promise_safety_matching(const struct history *h, struct check_result *ret)
{
    const struct raft_safety found = raft_safety_of(h);
    report(h, &found.matching, "and another node differ at or before",
           ", although both hold that term there", ret);
}

void promise_safety_completeness(const struct history *h, struct check_result *ret)
{
    const struct raft_safety found = raft_safety_of(h);
    report(h, &found.completeness, "became leader without", ", which was committed", ret);

    if (ret->verdict != VERDICT_FAIL && found.loss[0] != '\0') {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "it does not hold across a recovery: %s",
                     found.loss);
    }
}

/* A node applies exactly what it has committed, so the commits are compared. */
void promise_safety_state_machine(const struct history *h, struct check_result *ret)
{
    const uint64_t tested = raft_safety_of(h).repeated_commits;
    ret->of_raft = true;
    ret->cases.judged = tested;
    if (!check_raft_lost_entry(h, ret)) {
        check_report(ret, check_verdict_of(tested, 0), "entries tested: %llu",
                     (unsigned long long)tested);
    }
}
