#include "cluster/judge/check/invariant/unhealed_outage.h"

#include "cluster/judge/check/history/actual_service.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/outages.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define GRAIN 1000 /* microseconds to which the start of an outage is found */

/* The users of one kind at one moment. */
struct users {
    uint32_t served;
    uint32_t stranded; /* out of service, and by design */
};

struct census {
    struct users devices, numbers, agents;
    bool
        routes; /* the site has callers, and an agent has logged in; else no number can be missed */
};

/* A SIP device has no fleet, and the users of a dead fleet miss nothing. */
static bool has_live_fleet(const struct expected_service *p, struct device_id id,
                           struct device_info *ret)
{
    return topology_device_place(p->h->topology, id, ret) && proc_id_some(ret->fleet) &&
           history_up(p->h, ret->fleet, SERVICE_NONE, p->at);
}

/* -- Phones and gateways. -- */

/* A phone in a call, or just after it, had no chance to register, and one in a branch has its
 * router. The site survives the loss of a gateway, if count_numbers sees callers get through. */
static bool misses_service(const struct expected_service *p, struct device_id id,
                           const struct device_info *device)
{
    const struct history *h = p->h;
    const enum expected_service_obstacle obstacle = expected_service_of_device(p, device);
    if (obstacle == EXPECTED_SERVICE_CLEAR) {
        return false;
    }
    if (device->kind != DEVICE_KIND_PHONE) {
        return !actual_service_is_closed(p, id);
    }

    const bool at_router =
        topology_srst_place(h->topology, id) != 0 && !proc_id_some(history_server(h, id, p->at));
    return !at_router && history_busy_until(h, id, p->at) <= p->at &&
           !history_had_leg(
               h, id, max(p->at - h->topology->timers.home_bound.us, history_recovers_since(h)),
               p->at);
}

static struct users count_devices(const struct expected_service *p)
{
    struct users all = {0};
    struct device_info device;

    for (struct device_id id = {1}; topology_device_place(p->h->topology, id, &device); id.v++) {
        if (device.kind == DEVICE_KIND_ROUTE_POINT) {
            continue;
        }
        if (actual_service_nodes(p, id) != 0) {
            all.served++;
        } else {
            all.stranded += has_live_fleet(p, id, &device) && misses_service(p, id, &device);
        }
    }
    return all;
}

/* -- Callers and agents. A PG pair is out if it serves none of them. -- */

/* Whether the agent would be at work, but for the faults: it is logged in, or has lost its phone
 * since the first of them. */
static bool is_on_duty(const struct expected_service *p, const struct topology_agent *agent)
{
    const struct event *state = actual_service_agent_state(p, agent);
    if (state == NULL || event_agent_state_state(state) != AGENT_STATE_LOGGED_OFF) {
        return state != NULL;
    }

    const struct history_outage *fault = history_fault(p->h);
    return event_agent_state_code(state) == LOGOUT_PHONE_LOST && fault != NULL &&
           state->at.us >= fault->from;
}

/* Whether an agent who takes the number's calls is on duty; if none, no fault took its service. A
 * skill group without agents counts as served by any agent. */
static bool has_agents_on_duty(const struct expected_service *p,
                               const struct topology_dialled *number)
{
    const struct topology *t = p->h->topology;
    bool staffed = false;
    bool others = false;

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        if (agent->skill == number->skill && is_on_duty(p, agent)) {
            return true;
        }
        staffed = staffed || agent->skill == number->skill;
        others = others || is_on_duty(p, agent);
    }
    return !staffed && others;
}

static bool is_agent_blocked(const struct expected_service *p, const struct topology_agent *agent)
{
    struct device_info phone;
    return has_live_fleet(p, agent->phone, &phone) &&
           expected_service_of_agent(p, agent) != EXPECTED_SERVICE_CLEAR;
}

static void add_pair(struct users *all, struct users pair)
{
    all->served += pair.served;
    all->stranded += pair.served == 0 ? pair.stranded : 0;
}

static struct users count_agents(const struct expected_service *p, uint32_t pair)
{
    const struct topology *t = p->h->topology;
    struct users all = {0};

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        if (agent->pair != pair) {
            continue;
        }
        if (actual_service_of_agent(p, agent)) {
            return (struct users){.served = 1};
        }

        const bool talks = history_busy_until(p->h, agent->phone, p->at) > p->at;
        all.stranded += !talks && is_on_duty(p, agent) && is_agent_blocked(p, agent);
    }
    return all;
}

/* Whether the faults block a way from a gateway to the number, or from there to an agent. */
static bool is_number_blocked(const struct expected_service *p,
                              const struct topology_dialled *number)
{
    const struct topology *t = p->h->topology;
    if (expected_service_of_pair(p, number->pair) != EXPECTED_SERVICE_CLEAR) {
        return true;
    }

    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct device_id id = topology_gateway(t, i);
        struct device_info gateway;
        if (has_live_fleet(p, id, &gateway) &&
            (actual_service_is_closed(p, id) ||
             expected_service_of_caller(p, &gateway, number) != EXPECTED_SERVICE_CLEAR)) {
            return true;
        }
    }

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        if (agent->skill == number->skill && is_agent_blocked(p, agent)) {
            return true;
        }
    }
    return false;
}

static struct users count_numbers(const struct expected_service *p, uint32_t pair)
{
    const struct topology *t = p->h->topology;
    struct users all = {0};

    for (uint32_t i = 0; i < t->dialled_n; i++) {
        if (t->dialled[i].pair != pair) {
            continue;
        }
        if (actual_service_of_number(p, i)) {
            return (struct users){.served = 1};
        }
        all.stranded +=
            is_number_blocked(p, &t->dialled[i]) && has_agents_on_duty(p, &t->dialled[i]);
    }
    return all;
}

/* -- The outage. -- */

static struct census take_census(const struct history *h, int64_t at)
{
    struct expected_service p;
    expected_service_init(&p, h, at);
    struct census c = {.devices = count_devices(&p)};
    for (uint32_t i = 0; i < h->topology->agents_n && design_routes(h->topology) && !c.routes;
         i++) {
        c.routes = actual_service_agent_state(&p, &h->topology->agents[i]) != NULL;
    }

    PROC_SET_EACH (side, design_kind(h->topology, PROC_PG)) {
        if (proc_id_eq(side, proc_set_first(design_sides(h->topology, side)))) {
            add_pair(&c.numbers, count_numbers(&p, topology_proc_of(h->topology, side)->pair));
            add_pair(&c.agents, count_agents(&p, topology_proc_of(h->topology, side)->pair));
        }
    }

    if (!c.routes) {
        c.numbers.stranded = 0;
    }
    return c;
}

static bool is_outage(struct census c)
{
    return c.devices.stranded + c.numbers.stranded + c.agents.stranded > 0;
}

/* Name the gravest part of the outage. */
static void describe(struct census c, struct unhealed_outage *o)
{
    const char *total = NULL;
    if (c.devices.stranded > 0 && c.devices.served == 0) {
        total = "no server served a phone";
    } else if (c.routes && c.numbers.served == 0) {
        total = "no caller could reach an agent";
    } else if (c.agents.stranded > 0 && c.agents.served == 0) {
        total = "no agent was in service";
    }

    o->total = total != NULL;
    if (o->total) {
        snprintf(o->clause, sizeof o->clause, "%s", total);
    } else if (c.devices.stranded > 0) {
        snprintf(o->clause, sizeof o->clause, "%u %s had no service", c.devices.stranded,
                 plural_of(c.devices.stranded, "phone or gateway", "phones or gateways"));
    } else if (c.numbers.stranded > 0) {
        snprintf(o->clause, sizeof o->clause, "%u %s had no service", c.numbers.stranded,
                 plural_of(c.numbers.stranded, "dialled number", "dialled numbers"));
    } else {
        snprintf(o->clause, sizeof o->clause, "%u %s had no service", c.agents.stranded,
                 plural_of(c.agents.stranded, "agent", "agents"));
    }
}

struct unhealed_outage unhealed_outage_find(const struct history *h)
{
    struct unhealed_outage outage = {.end_us = outages_run_end_us(h)};
    const uint32_t faults = DISTURBANCE_ANY | DISTURBANCE_IF_FAULT;
    if (!history_covers(h, h->end_us) ||
        !disturbance_in(h, DISTURBANCE_ALL_PROCS, faults, outage.end_us, outage.end_us)) {
        return outage;
    }

    const struct census c = take_census(h, outage.end_us);
    if (is_outage(c)) {
        describe(c, &outage);
    }
    return outage;
}

/* For how long the outage that lasts at `end` has lasted since the last fault, up to the bound. */
static int64_t lasted_us(const struct history *h, int64_t end)
{
    int64_t served =
        min(max(history_recovers_since(h), end - h->topology->timers.live_bound.us), end);
    if (is_outage(take_census(h, served))) {
        return end - served;
    }

    int64_t out = end;
    while (out - served > GRAIN) {
        const int64_t middle = served + (out - served) / 2;
        *(is_outage(take_census(h, middle)) ? &out : &served) = middle;
    }
    return end - out;
}

/* -- The results. -- */

bool unhealed_outage_report(const struct history *h, struct check_result *ret)
{
    const struct unhealed_outage outage = unhealed_outage_find(h);
    if (outage.clause[0] == '\0') {
        return false;
    }

    const int64_t bound_us = h->topology->timers.live_bound.us;
    const int64_t us = lasted_us(h, outage.end_us);
    if (us >= bound_us) {
        ret->example = (struct check_example){.at_us = outage.end_us};
        check_report(ret, VERDICT_FAIL, "%s at the end", outage.clause);
        return true;
    }

    ret->cases.judged = 0;
    (void)cases_skip(&ret->cases, EXCUSE_RUN_ENDED);
    check_report(ret, VERDICT_INCONCLUSIVE,
                 "%s at the end, %lld ms into the outage and before the bound of %lld ms",
                 outage.clause, (long long)(us / 1000), (long long)(bound_us / 1000));
    return true;
}

bool unhealed_outage_explains(const struct unhealed_outage *outage, const struct check_result *r)
{
    if (outage->clause[0] == '\0' || !r->decides) {
        return false;
    }

    /* A violation that came earlier, or that is about one process, is a reason of its own. */
    if (r->verdict == VERDICT_FAIL) {
        return strcmp(r->id, "LIVE-1") == 0 && r->example.at_us >= outage->end_us &&
               !proc_id_some(r->example.proc);
    }

    /* These required checks find their cases only in a cluster that serves. */
    const bool needs_service =
        strcmp(r->id, "LIVE-1") == 0 || strcmp(r->id, "HOME-1") == 0 || strcmp(r->id, "TCD-1") == 0;
    return needs_service && r->verdict == VERDICT_INCONCLUSIVE && !r->blind;
}

/* LIVE-1 is the last of them, and the one that is about a recovery. */
const struct check_result *unhealed_outage_teller(const struct unhealed_outage *outage,
                                                  const struct check_result *results, size_t n)
{
    const struct check_result *last = NULL;
    for (const struct check_result *r = results; r < results + n; r++) {
        if (unhealed_outage_explains(outage, r)) {
            last = r;
        }
    }
    return last;
}
