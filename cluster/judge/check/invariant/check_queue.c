/* AGT-3: in a calm period, an idle agent becomes ready, and no caller waits beside a ready agent of
 * the skill group, or is overtaken by a later caller. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/agent_readiness.h"
#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>

/* Proof that the skill group could have served a caller who waited from before `late` until after
 * `early`: an agent was ready from `early` to `late`, or a caller who dialled at `late` reached an
 * agent at `early`. */
struct chance {
    uint32_t skill;
    int64_t early, late;
    bool of_caller;
};

struct queues {
    const struct history *h;
    struct calm calm;
    struct chance *chances; /* by skill and `early`; `late` is then the highest so far */
    size_t chances_n, chances_cap;
    uint64_t ready, stuck, served, passed_over;
    struct cases cases; /* the excused ones */
    struct check_example example;
};

static void add_chance(struct queues *q, struct chance chance)
{
    if (q->chances_n == q->chances_cap) {
        q->chances_cap = 2 * q->chances_cap + 1;
        q->chances = memory_more(q->chances, q->chances_cap, sizeof *q->chances);
    }
    q->chances[q->chances_n++] = chance;
}

/* -- Agents. -- */

static void judge_spell(struct queues *q, const struct calm_period *p,
                        const struct agent_readiness_spell *s)
{
    const int64_t from = max(s->from, p->from);
    const int64_t until = min(s->until, p->until);
    const struct proc_id node = history_server(q->h, s->agent->phone, from);
    if (!proc_set_has(p->nodes, node) || !calm_has_pair(&q->calm, p, s->agent->pair)) {
        return;
    }

    if (s->ready) {
        q->ready += s->from >= p->from && history_covers(q->h, s->from);
        if (until - from >= TOLERANCE_CALL_NEWS_US) {
            add_chance(q, (struct chance){s->agent->skill, from, until, false});
        }
        return;
    }

    const int64_t bound = max(q->h->topology->timers.live_bound.us / 2, TOLERANCE_CALL_NEWS_US);
    const int64_t due = max(from, s->due) + bound;
    if (due < until && history_covers(q->h, due)) {
        q->stuck++;
        check_expect(&q->example, (struct check_example){.at_us = due, .device = s->agent->phone},
                     "an idle agent should be ready within %lld ms, but was not after %lld ms",
                     (long long)(bound / 1000), (long long)((until - due + bound) / 1000));
    }
}

/* Why it does not count that the agent became ready. */
static enum excuse spell_excuse(const struct queues *q, const struct agent_readiness_spell *s)
{
    const struct calm_period *p = calm_during(&q->calm, s->from, s->from + 1);
    if (p == NULL) {
        return calm_excuse(&q->calm, s->from, s->from + 1);
    }
    if (!proc_set_has(p->nodes, history_server(q->h, s->agent->phone, s->from))) {
        return EXCUSE_MOVED;
    }
    return calm_has_pair(&q->calm, p, s->agent->pair) ? EXCUSE_NONE : EXCUSE_DOWN;
}

static void judge_agents(struct queues *q)
{
    const struct calm_period *end = q->calm.periods + q->calm.n;
    struct agent_readiness staff;
    agent_readiness_find(q->h, &staff);

    for (const struct agent_readiness_spell *s = staff.spells; s < staff.spells + staff.n; s++) {
        if (s->ready && history_covers(q->h, s->from)) {
            (void)cases_skip(&q->cases, spell_excuse(q, s));
        }
        for (const struct calm_period *p = calm_after(&q->calm, s->from);
             p < end && p->from < s->until; p++) {
            judge_spell(q, p, s);
        }
    }
    agent_readiness_free(&staff);
}

/* -- Callers. -- */

static int by_skill_and_time(const void *a, const void *b)
{
    const struct chance *x = a;
    const struct chance *y = b;
    return x->skill != y->skill ? compare(x->skill, y->skill) : compare(x->early, y->early);
}

static void sort_chances(struct queues *q)
{
    if (q->chances_n > 0) {
        qsort(q->chances, q->chances_n, sizeof *q->chances, by_skill_and_time);
    }

    for (size_t i = 1; i < q->chances_n; i++) {
        const struct chance *before = &q->chances[i - 1];
        if (q->chances[i].skill == before->skill && q->chances[i].late < before->late) {
            q->chances[i].late = before->late;
            q->chances[i].of_caller = before->of_caller;
        }
    }
}

/* NULL if a caller who waited in from..until had none. */
static const struct chance *find_chance(const struct queues *q, uint32_t skill, int64_t from,
                                        int64_t until)
{
    const struct chance key = {.skill = skill, .early = until - TOLERANCE_CALL_NEWS_US};
    size_t low = 0;
    size_t high = q->chances_n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (by_skill_and_time(&q->chances[middle], &key) <= 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    if (until - from < TOLERANCE_CALL_NEWS_US || low == 0) {
        return NULL;
    }

    const struct chance *last = &q->chances[low - 1];
    return last->skill == skill && last->late >= from + TOLERANCE_CALL_NEWS_US ? last : NULL;
}

/* The number whose queue the caller of `e` joins; NULL if it is no such caller. */
static const struct topology_dialled *queue_of(const struct history *h, const struct event *e,
                                               struct dial *ret_dial)
{
    const struct topology_dialled *number = dial_begins(h, e) ? dial_route_point(h, e->text) : NULL;
    if (number == NULL || history_is_trimmed(h, e->at.us)) {
        return NULL;
    }

    *ret_dial = dial_follow(h, e);
    return ret_dial->hops == 0 ? number : NULL;
}

static void note_served(struct queues *q, const struct event *e)
{
    struct dial d;
    const struct topology_dialled *number = queue_of(q->h, e, &d);
    if (number == NULL || !dial_is_served(q->h, &d)) {
        return;
    }

    const bool covered = history_covers_call(q->h, e->call, e->at.us);
    const enum excuse excuse = calm_excuse(&q->calm, e->at.us, d.waited_until);
    if (excuse != EXCUSE_NONE) {
        cases_excuse(&q->cases, covered, cases_reason(excuse));
        return;
    }

    q->served += covered;
    add_chance(q, (struct chance){number->skill, d.waited_until, e->at.us, true});
}

/* A phone may refuse a routed call without ringing, and its caller then joins the end of the queue.
 * Returns that moment, or else `until`. */
static int64_t first_wait_until(const struct history *h, struct call_id call, int64_t until)
{
    bool offered = false;

    EVENTS_EACH (e, history_before(h, history_call_events(h, call), until)) {
        if (e->kind != EVENT_ROUTED) {
            continue;
        }

        if (offered && event_routed_how(e) == ROUTE_QUEUED) {
            return e->at.us;
        }
        offered = event_routed_how(e) == ROUTE_LABEL;
    }
    return until;
}

static void judge_caller(struct queues *q, const struct event *e)
{
    const struct history *h = q->h;
    struct dial d;
    const struct topology_dialled *number = queue_of(h, e, &d);
    if (number == NULL || !history_covers_call(h, e->call, e->at.us)) {
        return;
    }

    const struct device_id point = topology_number(h->topology, e->text);
    const int64_t waited_until = first_wait_until(h, e->call, d.waited_until);
    const struct calm_period *end = q->calm.periods + q->calm.n;
    for (const struct calm_period *p = calm_after(&q->calm, e->at.us);
         p < end && p->from < waited_until; p++) {
        const int64_t from = max(e->at.us, p->from);
        const int64_t until = min(waited_until, p->until);
        const struct chance *chance = find_chance(q, number->skill, from, until);
        if (chance != NULL && calm_has_pair(&q->calm, p, number->pair) &&
            proc_set_has(p->nodes, call_id_owner(e->call)) &&
            calm_serves(&q->calm, p, point, from, until)) {
            q->passed_over++;
            check_expect(
                &q->example,
                (struct check_example){.at_us = from, .device = e->device, .call = e->call},
                "a caller of %s should reach %s, but waited for %lld ms", e->text,
                chance->of_caller ? "an agent before a later caller" : "the agent who was ready",
                (long long)((until - from) / 1000));
            return;
        }
    }
}

void check_queue_agt_3(const struct history *h, struct check_result *ret)
{
    struct queues q = {.h = h};
    calm_find(h, &q.calm);
    judge_agents(&q);

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        note_served(&q, e);
    }
    sort_chances(&q);
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        judge_caller(&q, e);
    }
    free(q.chances);
    calm_free(&q.calm);

    ret->cases = q.cases;
    const enum verdict verdict = check_verdict(ret, q.served + q.ready, q.passed_over + q.stuck);
    ret->example = q.example;
    if (verdict == VERDICT_FAIL) {
        check_fail(ret,
                   "%llu %s kept waiting beside a free agent, or were overtaken; "
                   "%llu %s an idle agent did not become ready; the cluster was calm",
                   COUNTED(q.passed_over, "caller was", "callers were"),
                   COUNTED(q.stuck, "time", "times"));
        return;
    }
    check_report(
        ret, verdict,
        "while the cluster was calm, %llu %s reached an agent, and %llu %s an agent became ready",
        COUNTED(q.served, "caller", "callers"), COUNTED(q.ready, "time", "times"));
}
