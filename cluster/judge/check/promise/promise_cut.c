#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#define MS       1000
#define CUTS_MAX 32

/* The network cuts around the PG side that was active at the first fault. */
struct cuts {
    struct incident_sides sides;
    uint32_t all_n, private_n;
    struct promise_period all[CUTS_MAX], private[CUTS_MAX];
};

/* Find the cuts. If there are none or too many, returns false and sets the result to
 * inconclusive. */
static bool find(const struct history *h, struct check_result *ret, struct cuts *ret_cuts)
{
    *ret_cuts = (struct cuts){.sides = incident_cut_sides(h)};

    for (uint32_t i = history_fault_index(h);
         i < h->outages_n && proc_id_some(ret_cuts->sides.before); i++) {
        const struct history_outage *o = &h->outages[i];
        bool about = o->degraded && proc_id_eq(o->proc, ret_cuts->sides.before) &&
                     fault_row(o->fault)->target == FAULT_TARGET_PARTS;
        if (about && ret_cuts->all_n == CUTS_MAX) {
            check_report(ret, VERDICT_INCONCLUSIVE,
                         "more than %d cuts around a PG side: too many to judge", CUTS_MAX);
            ret_cuts->private_n = 0;
            return false;
        }

        if (about) {
            ret_cuts->all[ret_cuts->all_n++] = (struct promise_period){o->from, o->until};
        }
        if (about && o->fault == FAULT_PRIVATE) {
            ret_cuts->private[ret_cuts->private_n++] = (struct promise_period){o->from, o->until};
        }
    }

    if (ret_cuts->all_n == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no network was cut around an active PG side");
    }
    return ret_cuts->all_n > 0;
}

static bool find_private(const struct history *h, struct check_result *ret, struct cuts *ret_cuts)
{
    if (find(h, ret, ret_cuts) && ret_cuts->private_n == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "the private network was not cut");
    }
    return ret_cuts->private_n > 0;
}

/* How long after the cut the side lost its private link; FOREVER if it did not. */
static int64_t missed(const struct history *h, struct proc_id side, const struct promise_period cut)
{
    const struct event *down = promise_period_link_down(h, cut, side, "private");
    return down != NULL ? down->at.us - cut.from : HISTORY_FOREVER;
}

void promise_cut_noticed(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find_private(h, ret, &c)) {
        return;
    }

    int64_t bound = 0;
    int64_t slowest = 0;
    uint64_t good = 0;
    uint64_t late = 0;
    for (uint32_t i = 0; i < c.private_n; i++) {
        bound = check_at_most(ret, max(incident_notice_us(h, c.sides.before, c.private[i].from),
                                       incident_notice_us(h, c.sides.other, c.private[i].from)));
        int64_t a = missed(h, c.sides.before, c.private[i]);
        int64_t b = missed(h, c.sides.other, c.private[i]);
        int64_t both = max(a, b);

        good += both <= bound;
        late += both > bound;
        if (both != HISTORY_FOREVER) {
            slowest = max(slowest, both);
        }
    }

    check_report(ret, check_verdict(ret, good, late),
                 "%llu %s of the private network, noticed by both sides after %lld ms at most; "
                 "the bound is %lld ms, %llu %s it was exceeded",
                 COUNTED(c.private_n, "cut", "cuts"), (long long)(slowest / MS),
                 (long long)(bound / MS), COUNTED(late, "time", "times"));
    check_if_failed(ret, "%llu of %llu %s not noticed by both sides within %lld ms",
                    (unsigned long long)late, COUNTED(c.private_n, "cut was", "cuts were"),
                    (long long)(bound / MS));
}

void promise_cut_keeps(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find_private(h, ret, &c)) {
        return;
    }

    const struct promise_period cut = c.private[0];
    bool gave_up = promise_period_first(h, cut, EVENT_PG_STANDBY, c.sides.before) != NULL;
    bool taken = promise_period_first(h, cut, EVENT_PG_ACTIVE, c.sides.other) != NULL;
    check_report(ret, check_pass_if(ret, !gave_up && !taken), "%s %s active, %s %s",
                 topology_name(h->topology, c.sides.before), gave_up ? "was no longer" : "stayed",
                 topology_name(h->topology, c.sides.other), taken ? "was, too" : "was not");
}

/* Judge whether the other side took over during this cut, in time and with all monitors. */
static void judge_change(const struct history *h, const struct cuts *c,
                         const struct promise_period cut, struct check_result *ret)
{
    const char *name = topology_name(h->topology, c->sides.other);
    int64_t limit = check_at_most(ret, h->topology->timers.live_bound.us);
    struct promise_takeover t = promise_period_takeover(h, cut, c->sides.other, limit);
    if (t.active == NULL) {
        check_report(ret, check_pass_if(ret, t.as_promised), "%s was not active meanwhile", name);
        return;
    }

    check_report(ret, check_pass_if(ret, t.as_promised),
                 "%s active %lld ms after the cut, with %lld of %llu %s, under epoch %lld", name,
                 (long long)(t.took_us / MS), (long long)event_pg_active_monitors(t.active),
                 COUNTED(t.monitors_due, "monitor", "monitors"),
                 (long long)event_pg_epoch(t.active));
}

void promise_cut_heavier(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (find_private(h, ret, &c)) {
        judge_change(h, &c, c.private[c.private_n - 1], ret);
    }
}

void promise_cut_taken(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (find(h, ret, &c)) {
        judge_change(h, &c, c.all[0], ret);
    }
}

void promise_cut_lets_go(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find(h, ret, &c)) {
        return;
    }

    /* Two networks are cut one after the other, and the first cut may be enough. */
    const struct promise_period last = c.all[c.all_n - 1];
    struct promise_period cut = last;
    for (uint32_t i = 0; i < c.all_n; i++) {
        if (c.all[i].until > last.from) {
            cut.from = min(cut.from, c.all[i].from);
        }
    }

    const char *name = topology_name(h->topology, c.sides.before);
    const struct event *down = promise_period_first(h, cut, EVENT_PG_STANDBY, c.sides.before);
    if (down == NULL) {
        check_report(ret, check_pass_if(ret, false), "%s did not let go during the cut", name);
        return;
    }

    const int64_t took = down->at.us - (down->at.us < last.from ? cut.from : last.from);
    check_report(ret,
                 check_pass_if(ret, took <= check_at_most(ret, h->topology->timers.live_bound.us)),
                 "%s let go after %lld ms", name, (long long)(took / MS));
}

void promise_cut_one(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find(h, ret, &c)) {
        return;
    }

    uint32_t pair = h->topology->procs[c.sides.before.v - 1].pair;
    int64_t newest = 0;
    uint64_t grants = 0;
    uint64_t old = 0;
    struct check_result one = {.verdict = VERDICT_INCONCLUSIVE};
    check_pg_1(h, &one);

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        const struct topology_proc *p =
            e->kind == EVENT_PG_GRANTED ? topology_proc_of(h->topology, e->peer) : NULL;
        if (p != NULL && p->pair == pair) {
            grants++;
            old += event_pg_epoch(e) < newest;
            newest = max(newest, event_pg_epoch(e));
        }
    }

    check_report(ret, check_verdict(ret, grants - old, old + (one.verdict == VERDICT_FAIL)),
                 "%llu %s, the last epoch %lld, %llu under an older one than before; %s",
                 COUNTED(grants, "grant", "grants"), (long long)newest, (unsigned long long)old,
                 one.observed);
    check_if_failed(ret, "%llu %s had an older epoch than one before; %s",
                    COUNTED(old, "grant", "grants"),
                    one.verdict == VERDICT_FAIL ? one.observed : "");
}

void promise_cut_routed(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find(h, ret, &c)) {
        return;
    }

    uint64_t with = 0;
    uint64_t calls = 0;
    for (uint32_t k = 0; k < c.all_n; k++) {
        uint64_t routed = promise_period_routed_at(h, c.all[k], c.sides.before);
        with += routed > 0;
        calls += routed;
    }

    check_report(ret, check_verdict(ret, with, c.all_n - with),
                 "%llu %s routed meanwhile; in %llu of %llu %s some were",
                 COUNTED(calls, "call was", "calls were"), (unsigned long long)with,
                 COUNTED(c.all_n, "cut", "cuts"));
    check_if_failed(ret, "in %llu of %llu %s no call was routed",
                    (unsigned long long)(c.all_n - with), COUNTED(c.all_n, "cut", "cuts"));
}

/* When the last cut was healed. If one never was, returns FOREVER and sets the result to
 * inconclusive. */
static int64_t healed(const struct cuts *c, struct check_result *ret)
{
    int64_t last = 0;
    for (uint32_t i = 0; i < c->all_n; i++) {
        last = max(last, c->all[i].until);
    }

    if (last == HISTORY_FOREVER) {
        check_report(ret, VERDICT_INCONCLUSIVE, "the network was not healed");
    }
    return last;
}

/* The sync may come before the heal, because the private network may never have been cut. */
void promise_cut_stands_by(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find(h, ret, &c)) {
        return;
    }

    struct promise_period since = promise_period_since(healed(&c, ret));
    struct promise_period all = promise_period_since(c.all[0].from);
    if (since.from == HISTORY_FOREVER) {
        return;
    }

    const struct event *down = promise_period_first(h, all, EVENT_PG_STANDBY, c.sides.before);
    struct promise_period after =
        promise_period_since(down != NULL ? down->at.us : HISTORY_FOREVER);
    bool synced = promise_period_first(h, after, EVENT_PG_SYNCED, c.sides.before) != NULL;
    bool active = promise_period_first(h, since, EVENT_PG_ACTIVE, c.sides.before) != NULL;
    check_report(ret, check_pass_if(ret, synced && !active),
                 "%s was %s the state of %s; since the network healed it was %s",
                 topology_name(h->topology, c.sides.before), synced ? "given" : "never given",
                 topology_name(h->topology, c.sides.other), active ? "active" : "not active");
}

void promise_cut_stays(const struct history *h, struct check_result *ret)
{
    struct cuts c;
    if (!find(h, ret, &c)) {
        return;
    }

    struct proc_id active = {0};
    uint64_t changes = 0;
    int64_t since = healed(&c, ret);
    for (size_t i = 0; i < h->events_n && since != HISTORY_FOREVER; i++) {
        const struct event *e = &h->events[i];
        bool of_pair = proc_id_eq(e->proc, c.sides.before) || proc_id_eq(e->proc, c.sides.other);
        if (e->kind == EVENT_PG_ACTIVE && of_pair) {
            changes += e->at.us >= since && !proc_id_eq(e->proc, active);
            active = e->proc;
        }
    }

    if (since != HISTORY_FOREVER) {
        check_report(ret, check_verdict(ret, proc_id_some(active), changes),
                     "%s is active; %llu %s since the network healed",
                     topology_name(h->topology, active), COUNTED(changes, "change", "changes"));
    }
}
