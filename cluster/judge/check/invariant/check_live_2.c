/* LIVE-2 looks at the site each time that its faults have lasted for another live_bound. It fails
 * only an outage that lasts, because a sound site has short ones, as when a phone moves. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/actual_service.h"
#include "cluster/judge/check/history/agent_readiness.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#define SAMPLES         20 /* of the half bound before a look */
#define TURNED_AWAY_MIN 3  /* fewer callers may have met a short outage */

enum user { USER_DEVICE, USER_DESKTOP, USER_CALLER, USERS };

struct look {
    const struct history *h;
    struct expected_service prospect;
    struct agent_readiness staff;
    int64_t from, at, until; /* half a bound earlier; the look; the next look or change */
    uint64_t served, unserved[USERS];
    struct check_result *result;
};

static void note_unserved(struct look *l, enum user user, struct device_id device)
{
    const struct check_example example = {.at_us = l->at, .device = device};
    const struct proc_id node = history_server(l->h, device, l->at);
    l->unserved[user]++;

    if (user != USER_DEVICE) {
        (void)check_note(&l->result->example, example);
    } else if (proc_id_some(node)) {
        check_expect(&l->result->example, example,
                     "a device should be at a node that takes its calls, but was at %s",
                     topology_name(l->h->topology, node));
    } else {
        check_expect(&l->result->example, example, "a device should be registered, but was not");
    }
}

static void count(struct look *l, enum user user, struct device_id device, bool served,
                  enum expected_service_obstacle obstacle)
{
    if (served) {
        l->served++;
    } else if (obstacle != EXPECTED_SERVICE_CLEAR) {
        cases_excuse(&l->result->cases, 1, expected_service_text(obstacle));
    } else {
        note_unserved(l, user, device);
    }
}

/* -- Phones, gateways and desktops. -- */

typedef bool device_test(const struct expected_service *p, struct device_id device,
                         struct proc_id fleet, int64_t at);

static bool lately(const struct look *l, device_test *holds, struct device_id device,
                   struct proc_id fleet)
{
    for (int64_t i = 0; i <= SAMPLES; i++) {
        if (holds(&l->prospect, device, fleet, l->at - (l->at - l->from) * i / SAMPLES)) {
            return true;
        }
    }
    return false;
}

static bool is_in_call(const struct expected_service *p, struct device_id device, struct proc_id,
                       int64_t at)
{
    return history_busy_until(p->h, device, at) > at;
}

static void judge_device(struct look *l, struct device_id id, const struct device_info *device)
{
    const bool served = lately(l, actual_service_can_call, id, device->fleet);
    const enum expected_service_obstacle obstacle =
        expected_service_of_device(&l->prospect, device);
    if (obstacle == EXPECTED_SERVICE_NO_NODE && topology_srst_place(l->h->topology, id) != 0) {
        return; /* its branch router serves it */
    }

    if (!served && device->kind == DEVICE_KIND_PHONE && lately(l, is_in_call, id, device->fleet)) {
        cases_excuse(&l->result->cases, 1, "the phone moves only after its call");
        return;
    }
    count(l, USER_DEVICE, id, served, obstacle);
}

/* A fleet with a fault of its own is no witness, and SIP devices and route points have none. */
static bool is_witness(const struct look *l, struct proc_id fleet)
{
    return proc_set_has(l->prospect.healthy, fleet);
}

static void judge_devices(struct look *l)
{
    const struct topology *t = l->h->topology;
    struct device_info device;
    for (struct device_id id = {1}; topology_device_place(t, id, &device); id.v++) {
        if (is_witness(l, device.fleet) && !device.trunk) {
            judge_device(l, id, &device);
        }
    }

    for (uint32_t i = 0; i < t->agents_n; i++) {
        const struct topology_agent *agent = &t->agents[i];
        const struct proc_id fleet = topology_desktop(t, agent->phone);
        if (is_witness(l, fleet)) {
            count(l, USER_DESKTOP, agent->phone,
                  lately(l, actual_service_has_desktop, agent->phone, fleet),
                  expected_service_of_desktop(&l->prospect, fleet, agent->pair));
        }
    }
}

/* -- Callers. -- */

/* Of one gateway, or of one dialled number. */
struct callers {
    uint32_t through, turned_away;
};

/* Whether a skill group had an agent with nothing to do throughout the look, and what kept callers
 * from the best placed of them. Without such an agent, a wait in the queue is no outage. */
struct team {
    bool idle;
    enum expected_service_obstacle obstacle;
};

/* Whether every process and link works well, or not at all. A slow one may delay any agent. */
static bool is_nothing_slow(const struct look *l)
{
    const uint32_t slow = DISTURBANCE_SLOW_LINK | DISTURBANCE_DISK | DISTURBANCE_CPU |
                          DISTURBANCE_MEMORY | DISTURBANCE_CLOCK;
    return !disturbance_in(l->h, DISTURBANCE_ALL_PROCS, slow, l->from, l->until);
}

static void find_teams(const struct look *l, struct team *teams)
{
    const struct topology *t = l->h->topology;
    if (l->until - l->at < l->at - l->from || !is_nothing_slow(l)) {
        return;
    }

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        const struct agent_readiness_spell *spell =
            agent_readiness_during(&l->staff, agent, l->at, l->until - 1);
        struct team *team = &teams[agent->skill];
        const bool can_improve = !team->idle || team->obstacle != EXPECTED_SERVICE_CLEAR;
        if (spell != NULL && spell->due <= l->at && can_improve &&
            is_witness(l, topology_desktop(t, agent->phone))) {
            *team = (struct team){true, expected_service_of_agent(&l->prospect, agent)};
        }
    }
}

static void take_caller(struct look *l, const struct event *e, const struct device_info *gateway,
                        const struct team *teams, struct callers *by_device)
{
    const struct history *h = l->h;
    const struct topology_dialled *number = dial_route_point(h, e->text);
    const struct device_id point = topology_number(h->topology, e->text);
    const struct dial d = dial_follow(h, e);
    if (number == NULL || d.hops > 0) {
        return;
    }

    if (d.ring != NULL) {
        const bool served = dial_is_served(h, &d) && d.waited_until < l->until;
        by_device[e->device.v].through += served;
        by_device[point.v].through += served;
        return;
    }
    if (e->at.us < l->at) {
        return; /* the site still had time to recover */
    }

    /* The next fault may have ended the call, so only an earlier end counts. */
    const bool ended = d.end != NULL && d.end->at.us < l->until;
    const bool refused = ended && d.end->reason != REASON_ABANDONED;
    const bool waited = min(d.waited_until, l->until) - e->at.us >= TOLERANCE_CALL_NEWS_US;
    if (!refused && !(waited && teams[number->skill].idle)) {
        return;
    }

    enum expected_service_obstacle obstacle =
        expected_service_of_caller(&l->prospect, gateway, number);
    if (obstacle == EXPECTED_SERVICE_CLEAR && !refused) {
        obstacle = teams[number->skill].obstacle;
    }
    if (obstacle != EXPECTED_SERVICE_CLEAR) {
        count(l, USER_CALLER, point, false, obstacle);
        return;
    }
    by_device[e->device.v].turned_away++;
    by_device[point.v].turned_away++;
}

/* A call that a node refuses at once has no leg, so its number is not known. */
static void take_refusals(struct look *l, struct device_id id, const struct device_info *gateway,
                          struct callers *callers)
{
    const struct history *h = l->h;
    uint32_t refused = 0;

    EVENTS_EACH (e, history_during(h, history_device_events(h, id), l->at, l->until - 1)) {
        if (e->kind == EVENT_KEY_REFUSED) {
            /* A gateway that drains to go home is busy on purpose. */
            refused += event_key_refused_key(e) == KEY_DIAL && e->reason != REASON_BUSY;
        }
    }
    if (refused == 0 || callers->through > 0) {
        return;
    }

    for (uint32_t i = 0; i < h->topology->dialled_n; i++) {
        const enum expected_service_obstacle obstacle =
            expected_service_of_caller(&l->prospect, gateway, &h->topology->dialled[i]);
        if (obstacle != EXPECTED_SERVICE_CLEAR) {
            count(l, USER_CALLER, id, false, obstacle);
            return;
        }
    }
    callers->turned_away += refused;
}

static void judge_callers(struct look *l)
{
    const struct history *h = l->h;
    struct callers *by_device = memory_new(h->devices_n + 1, sizeof *by_device);
    struct team *teams = memory_new(h->topology->skills_n + 1, sizeof *teams);
    find_teams(l, teams);

    for (uint32_t g = 0; g < h->topology->gateways_n; g++) {
        const struct device_id id = topology_gateway(h->topology, g);
        struct device_info gateway;
        if (!topology_device_place(h->topology, id, &gateway) || !is_witness(l, gateway.fleet)) {
            continue;
        }

        EVENTS_EACH (e, history_during(h, history_device_events(h, id), l->from, l->until - 1)) {
            if (dial_begins(h, e)) {
                take_caller(l, e, &gateway, teams, by_device);
            }
        }
        take_refusals(l, id, &gateway, &by_device[id.v]);
    }

    for (struct device_id id = {1}; id.v <= h->devices_n; id.v++) {
        const struct callers *c = &by_device[id.v];
        if (c->through > 0 || c->turned_away >= TURNED_AWAY_MIN) {
            count(l, USER_CALLER, id, c->through > 0, EXPECTED_SERVICE_CLEAR);
        }
    }
    free(teams);
    free(by_device);
}

/* -- The looks. -- */

static bool has_fault(const struct history *h, int64_t at)
{
    return disturbance_in(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY | DISTURBANCE_IF_FAULT, at, at);
}

/* Judge a time in which no outage began or ended. */
static void judge_period(struct look *l, int64_t from, int64_t until)
{
    const struct history *h = l->h;
    const int64_t bound = h->topology->timers.live_bound.us;

    for (l->at = from + bound; l->at < until && has_fault(h, l->at); l->at += bound) {
        l->from = l->at - bound / 2;
        l->until = min(l->at + bound, until);

        /* Skip a time without events, which can be very long in a trimmed or damaged run. */
        const size_t next = history_from(h, l->at);
        const int64_t next_us = next < h->events_n ? h->events[next].at.us : until;
        const int64_t skipped = (next_us - l->at) / bound * bound;

        if (history_covers(h, l->at) && !history_meddled(h, l->at - bound, l->until)) {
            expected_service_init(&l->prospect, h, l->at);
            judge_devices(l);
            judge_callers(l);
        }
        l->at += skipped;
    }
}

void check_live_2(const struct history *h, struct check_result *ret)
{
    struct look l = {.h = h, .result = ret};
    agent_readiness_find(h, &l.staff);
    for (int64_t from = disturbance_next_change_us(h, INT64_MIN); from < h->end_us;) {
        const int64_t until = min(disturbance_next_change_us(h, from), h->end_us);
        judge_period(&l, from, until);
        from = until;
    }
    agent_readiness_free(&l.staff);

    const long long bound_ms = h->topology->timers.live_bound.us / 1000;
    const uint64_t bad =
        l.unserved[USER_DEVICE] + l.unserved[USER_DESKTOP] + l.unserved[USER_CALLER];
    const enum verdict verdict = check_verdict(ret, l.served, bad);

    if (verdict == VERDICT_FAIL) {
        check_fail(ret,
                   "%llu %s a device could not call; %llu %s a desktop had no PG side; "
                   "%llu %s a gateway or number served none of its callers; "
                   "healthy servers had been within reach for %lld ms",
                   COUNTED(l.unserved[USER_DEVICE], "time", "times"),
                   COUNTED(l.unserved[USER_DESKTOP], "time", "times"),
                   COUNTED(l.unserved[USER_CALLER], "time", "times"), bound_ms);
    } else if (verdict == VERDICT_PASS) {
        check_report(ret, verdict, "all that could be served was, once a fault had lasted %lld ms",
                     bound_ms);
    } else {
        check_report(ret, verdict, "no fault lasted %lld ms while anything could be served",
                     bound_ms);
    }
}
