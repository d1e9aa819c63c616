#include "cluster/judge/recording/unhealed_outage.h"

#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/figures/site_faults.h"
#include "cluster/judge/figures/site_service.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

/* The users of one kind who are out of service by design. */
struct stranded {
    uint32_t n;
    int64_t since_us; /* of the first */
};

struct search {
    const struct history *h;
    const struct effects *effects;
    struct expected_service prospect;
};

static void add_user(struct stranded *all, int64_t since_us)
{
    all->since_us = all->n == 0 ? since_us : min(all->since_us, since_us);
    all->n++;
}

static void add_users(struct stranded *all, struct stranded more)
{
    if (more.n > 0) {
        add_user(all, more.since_us);
        all->n += more.n - 1;
    }
}

/* Whether the user was in service before a fault, and misses it at the end. */
static bool is_out(const struct search *s, enum site_kind kind, struct device_id id)
{
    const struct effects_device *d = &s->effects->by_device[id.v];
    const struct effects_user *user = kind == SITE_AGENTS ? &d->agent : &d->own;
    return user->counts && site_service_is_missed(&s->effects->state, kind, id);
}

/* A SIP device has no fleet, and the users of a dead fleet miss nothing. */
static bool has_live_fleet(const struct search *s, struct device_id id, struct device_info *ret)
{
    return topology_device_place(s->h->topology, id, ret) && proc_id_some(ret->fleet) &&
           history_up(s->h, ret->fleet, SERVICE_NONE, s->prospect.at);
}

/* -- Phones and gateways. -- */

static struct stranded find_devices(const struct search *s)
{
    const struct site_state *state = &s->effects->state;
    const int64_t hung_up_by = s->prospect.at - s->h->topology->timers.home_bound.us;
    struct stranded all = {0};

    for (struct device_id id = {1}; id.v <= state->devices_n; id.v++) {
        const struct effects_user *user = &s->effects->by_device[id.v].own;
        const enum site_kind kind = state->devices[id.v].kind;
        struct device_info device;
        if (kind == SITE_NUMBERS || !is_out(s, kind, id) || !has_live_fleet(s, id, &device)) {
            continue;
        }

        /* The site survives the loss of a gateway, if find_numbers sees callers get through. */
        if (state->devices[id.v].closed) {
            continue;
        }

        /* A phone that has only just hung up had no time to register. */
        if (user->after_call && user->downtime.since_us > hung_up_by) {
            continue;
        }
        if (expected_service_of_device(&s->prospect, &device) != EXPECTED_SERVICE_CLEAR) {
            add_user(&all, user->downtime.since_us);
        }
    }
    return all;
}

/* -- Callers and agents. A PG pair is out if it serves none of them. -- */

static bool is_agent_blocked(const struct search *s, const struct topology_agent *agent)
{
    struct device_info phone;
    return has_live_fleet(s, agent->phone, &phone) &&
           expected_service_of_agent(&s->prospect, agent) != EXPECTED_SERVICE_CLEAR;
}

static struct stranded find_agents(const struct search *s, uint32_t pair)
{
    const struct topology *t = s->h->topology;
    struct stranded all = {0};

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        if (agent->pair != pair) {
            continue;
        }
        if (site_service_works(&s->effects->state, SITE_AGENTS, agent->phone)) {
            return (struct stranded){0};
        }
        if (is_out(s, SITE_AGENTS, agent->phone) && is_agent_blocked(s, agent)) {
            add_user(&all, s->effects->by_device[agent->phone.v].agent.downtime.since_us);
        }
    }
    return all;
}

/* Whether the faults block a way from a gateway to the number, or from there to an agent. */
static bool is_number_blocked(const struct search *s, const struct topology_dialled *number)
{
    const struct topology *t = s->h->topology;
    if (expected_service_of_pair(&s->prospect, number->pair) != EXPECTED_SERVICE_CLEAR) {
        return true;
    }

    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct device_id id = topology_gateway(t, i);
        struct device_info gateway;
        if (has_live_fleet(s, id, &gateway) &&
            (s->effects->state.devices[id.v].closed ||
             expected_service_of_caller(&s->prospect, &gateway, number) !=
                 EXPECTED_SERVICE_CLEAR)) {
            return true;
        }
    }

    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        if (agent->skill == number->skill && is_agent_blocked(s, agent)) {
            return true;
        }
    }
    return false;
}

static struct stranded find_numbers(const struct search *s, uint32_t pair)
{
    const struct topology *t = s->h->topology;
    struct stranded all = {0};

    for (uint32_t i = 0; i < t->dialled_n; i++) {
        const struct device_id point = topology_route_point(t, i);
        if (t->dialled[i].pair != pair) {
            continue;
        }
        if (site_service_works(&s->effects->state, SITE_NUMBERS, point)) {
            return (struct stranded){0};
        }
        if (is_out(s, SITE_NUMBERS, point) && is_number_blocked(s, &t->dialled[i])) {
            add_user(&all, s->effects->by_device[point.v].own.downtime.since_us);
        }
    }
    return all;
}

/* -- The outage. -- */

static bool is_no_device_served(const struct site_state *state)
{
    for (int v = 1; v <= NODES_MAX; v++) {
        if (state->procs[v].phones_served + state->procs[v].gateways_served > 0) {
            return false;
        }
    }
    return true;
}

/* Name the gravest part of the outage. */
static void describe(const struct site_state *state, uint32_t devices, uint32_t numbers,
                     uint32_t agents, struct unhealed_outage *o)
{
    const char *total = NULL;
    if (devices > 0 && is_no_device_served(state)) {
        total = "no server served a phone";
    } else if (site_service_is_closed(state)) {
        total = "no caller could reach an agent";
    } else if (agents > 0 && state->out[SITE_AGENTS] == state->count[SITE_AGENTS]) {
        total = "no agent was in service";
    }

    o->total = total != NULL;
    if (o->total) {
        snprintf(o->clause, sizeof o->clause, "%s", total);
    } else if (devices > 0) {
        snprintf(o->clause, sizeof o->clause, "%u %s had no service", devices,
                 plural_of(devices, "phone or gateway", "phones or gateways"));
    } else if (numbers > 0) {
        snprintf(o->clause, sizeof o->clause, "%u %s had no service", numbers,
                 plural_of(numbers, "dialled number", "dialled numbers"));
    } else {
        snprintf(o->clause, sizeof o->clause, "%u %s had no service", agents,
                 plural_of(agents, "agent", "agents"));
    }
}

struct unhealed_outage unhealed_outage_find(const struct history *h, const struct run_figures *f)
{
    struct unhealed_outage outage = {.end_us = f->end_us};
    if (!site_faults_any_harms(&f->effects.state) || !history_covers(h, h->end_us)) {
        return outage;
    }

    struct search s = {.h = h, .effects = &f->effects};
    expected_service_init(&s.prospect, h, f->end_us);

    const struct stranded devices = find_devices(&s);
    struct stranded numbers = {0}, agents = {0};
    PROC_SET_EACH (side, design_kind(h->topology, PROC_PG)) {
        if (proc_id_eq(side, proc_set_first(design_sides(h->topology, side)))) {
            add_users(&numbers, find_numbers(&s, topology_proc_of(h->topology, side)->pair));
            add_users(&agents, find_agents(&s, topology_proc_of(h->topology, side)->pair));
        }
    }

    struct stranded all = devices;
    add_users(&all, numbers);
    add_users(&all, agents);
    if (all.n > 0) {
        describe(&f->effects.state, devices.n, numbers.n, agents.n, &outage);
        outage.lasted_us = max(f->end_us - max(all.since_us, history_recovers_since(h)), 0);
    }
    return outage;
}

/* -- The results. -- */

void unhealed_outage_judge(const struct unhealed_outage *outage, const struct topology *t,
                           struct check_result *results, size_t n)
{
    const int64_t bound_us = t->timers.live_bound.us;

    for (struct check_result *r = results; r < results + n && outage->clause[0] != '\0'; r++) {
        const bool is_live_1 = strcmp(r->id, "LIVE-1") == 0 || strcmp(r->same_as, "LIVE-1") == 0;
        if (!is_live_1 || r->verdict != VERDICT_PASS) {
            continue;
        }

        if (outage->lasted_us >= bound_us) {
            r->example = (struct check_example){.at_us = outage->end_us};
            check_report(r, VERDICT_FAIL, "%s at the end", outage->clause);
            continue;
        }

        cases_excuse(&r->cases, r->cases.judged, "the run ended before the bound");
        r->cases.judged = 0;
        check_report(r, VERDICT_INCONCLUSIVE,
                     "%s at the end, %lld ms into the outage and before the bound of %lld ms",
                     outage->clause, (long long)(outage->lasted_us / 1000),
                     (long long)(bound_us / 1000));
    }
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
