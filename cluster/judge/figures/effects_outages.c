#include "cluster/judge/figures/effects_outages.h"

#include "cluster/judge/figures/effects_blame.h"
#include "cluster/judge/figures/effects_cause.h"
#include "cluster/judge/figures/site_procs.h"
#include "cluster/judge/figures/site_service.h"

/* -- Phones, gateways, agents and dialled numbers. -- */

static struct effects_outages *outages_of(struct effects_account *account, enum site_kind kind)
{
    if (kind == SITE_AGENTS) {
        return &account->agents;
    }
    return kind == SITE_NUMBERS ? &account->numbers : &account->devices;
}

static struct effects_user *user_of(struct effects *all, enum site_kind kind, struct device_id id)
{
    return kind == SITE_AGENTS ? &all->by_device[id.v].agent : &all->by_device[id.v].own;
}

void effects_outages_add(struct effects_outages *outages, int64_t length_us,
                         const struct effect *cause_or_null)
{
    outages->total_us += length_us;
    if (length_us > outages->longest_us || outages->total_us == 0) {
        outages->longest_us = length_us;
        outages->cause = cause_or_null != NULL ? cause_or_null->fault.number : 0;
    }
}

/* Each user counts once in an account, however many outages it has. */
static void count_user(struct effects *all, enum effects_blame blame, enum site_kind kind,
                       struct device_id id)
{
    struct effects_account *account = &all->by[blame];
    struct effects_device *d = &all->by_device[id.v];
    struct effects_user *user = user_of(all, kind, id);
    if (!user->hit[blame]) {
        user->hit[blame] = true;
        outages_of(account, kind)->hit++;
        account->gateways_hit += kind == SITE_GATEWAYS;
    }

    /* The logout is the fall-back's, even while a fault keeps the agent out. */
    const bool homing = blame == EFFECTS_FAULT && d->logged_out_homing;
    if (kind != SITE_AGENTS || !d->logged_out || homing) {
        return;
    }

    account->logouts.hit += !d->was_logged_out[blame];
    d->was_logged_out[blame] = true;

    /* A fault that takes an outage over has not caused the logout before it. */
    const struct site_agent *agent = &all->state.devices[id.v].agent;
    struct effect *f = effects_cause_effect(all, user->cause);
    if (blame == EFFECTS_FAULT && agent->state == AGENT_STATE_LOGGED_OFF &&
        agent->since_us >= f->fault.from_us) {
        f->logged_out += effects_cause_count(all, f, id, EFFECTS_LOGGED_OUT);
    }
}

/* Returns the length that was charged. */
static int64_t charge(struct effects *all, enum effects_blame blame, enum site_kind kind,
                      struct device_id id, int64_t until_us)
{
    const struct effects_user *user = user_of(all, kind, id);
    const struct effect *f = effects_cause_effect(all, user->cause);
    const int64_t us =
        effects_blame_length_us(all, blame, user->cause, user->downtime.since_us, until_us);

    count_user(all, blame, kind, id);
    effects_outages_add(outages_of(&all->by[blame], kind), us, f);
    if (kind == SITE_AGENTS && all->by_device[id.v].logged_out) {
        effects_outages_add(&all->by[blame].logouts, us, f);
    }
    return us;
}

static void end_outage(struct effects *all, enum site_kind kind, struct device_id id,
                       int64_t length_us)
{
    struct effects_user *user = user_of(all, kind, id);
    struct effect *f = effects_cause_effect(all, user->cause);
    const int64_t from_us = user->downtime.since_us;
    const int64_t until_us = from_us + length_us;

    user->blame = effects_blame_at_end(all, user->blame, user->cause, from_us, until_us);
    (void)charge(all, EFFECTS_ANY, kind, id, until_us);
    const int64_t charged_us = charge(all, user->blame, kind, id, until_us);
    effects_blame_note_stall(all, user->blame, from_us, until_us);
    if (f == NULL || kind == SITE_NUMBERS) {
        return;
    }

    const int64_t cost_us = user->blame == EFFECTS_FAULT ? charged_us : 0;
    if (kind == SITE_AGENTS) {
        f->timings.agents_out = max(f->timings.agents_out, length_us);
        f->timings.agents_cost = max(f->timings.agents_cost, cost_us);
        return;
    }

    f->timings.phones_out = max(f->timings.phones_out, length_us);
    f->timings.phones_cost = max(f->timings.phones_cost, cost_us);

    /* After a call, the call decided when the outage began. */
    if (!user->after_call && user->blame == EFFECTS_FAULT) {
        timings_unsteady(&f->timings, until_us);
    }
}

/* An agent logged out, or a SIP device left a node that works. */
static bool is_own_doing(const struct effects *all, enum site_kind kind, struct device_id id)
{
    const struct site_device *d = &all->state.devices[id.v];
    if (kind == SITE_AGENTS && d->agent.off_duty) {
        return true;
    }
    return d->sip && !d->works && site_procs_serves(&all->state, all->by_device[id.v].node);
}

static void find_blame(struct effects *all, enum site_kind kind, struct device_id id, int64_t at_us)
{
    const struct effects_device *d = &all->by_device[id.v];
    const struct site_device *phone = &all->state.devices[id.v];
    struct effects_user *user = user_of(all, kind, id);

    if (kind == SITE_AGENTS && !phone->works) {
        user->cause = d->own.cause;
        user->blame = d->own.blame;
    } else if (kind == SITE_AGENTS && d->went_home &&
               phone->agent.state == AGENT_STATE_LOGGED_OFF) {
        user->cause = 0;
        user->blame = EFFECTS_HOMING;
    } else {
        user->cause = effects_cause_of_outage(all, kind, id, at_us);
        user->blame = effects_blame_at_start(all, user->cause, at_us);
    }
}

/* A fault takes the outage over, so its first reason is charged with the time until then. */
static void close_blame(struct effects *all, enum site_kind kind, struct device_id id,
                        int64_t at_us)
{
    const struct effects_user *user = user_of(all, kind, id);
    if (user->counts && user->downtime.running) {
        (void)charge(all, user->blame, kind, id, max(at_us, user->downtime.since_us));
    }
}

/* The cause of an outage that begins at the end of a call. If a later fault now keeps the idle
 * users of the same group out, it keeps this one out too. */
static uint32_t cause_after_call(struct effects *all, enum site_kind kind, struct device_id id)
{
    const struct site_device *devices = all->state.devices;
    const uint32_t own = user_of(all, kind, id)->cause;

    for (struct device_id other = {1}; own < all->n && other.v <= all->state.devices_n; other.v++) {
        const struct effects_user *user = user_of(all, kind, other);
        const bool alike =
            site_service_is(&all->state, kind, other) &&
            devices[other.v].group == devices[id.v].group &&
            (kind != SITE_AGENTS || devices[other.v].agent.pg == devices[id.v].agent.pg);
        if (alike && user->counts && user->downtime.running && !user->after_call &&
            user->blame == EFFECTS_FAULT && user->cause > own) {
            return user->cause;
        }
    }
    return own;
}

static void note_crippled(struct effects *all, struct effects_user *user, bool crippled)
{
    all->crippled -= user->crippled;
    user->crippled = crippled;
    all->crippled += user->crippled;
}

static void review_user(struct effects *all, enum site_kind kind, struct device_id id,
                        int64_t at_us)
{
    const struct site_state *s = &all->state;
    struct effects_user *user = user_of(all, kind, id);
    const bool works = site_service_works(s, kind, id);
    const bool missed = site_service_is_missed(s, kind, id);

    if (user->worked && !works) {
        user->counts = all->n > 0 && !is_own_doing(all, kind, id);
        find_blame(all, kind, id, at_us);
    }

    /* A fall-back logs an agent out for a moment. A fault that takes the phone meanwhile keeps the
     * agent out, and so is the cause. */
    if (kind == SITE_AGENTS && user->blame != EFFECTS_FAULT && !s->devices[id.v].works &&
        all->by_device[id.v].own.blame == EFFECTS_FAULT) {
        close_blame(all, kind, id, at_us);
        find_blame(all, kind, id, at_us);
    }
    if (user->counts && !works) {
        count_user(all, EFFECTS_ANY, kind, id);
        count_user(all, user->blame, kind, id);
    }

    note_crippled(all, user,
                  user->counts && missed && user->blame == EFFECTS_FAULT && kind != SITE_PHONES);
    if (missed && !user->downtime.running) {
        user->after_call = !user->worked;
        if (user->after_call && user->blame == EFFECTS_FAULT) {
            user->cause = cause_after_call(all, kind, id);
        }
    }

    const bool talking = kind == SITE_PHONES && !works && !missed && !s->devices[id.v].sip;
    if (talking != user->talking) {
        user->talking = talking;
        all->phones_talking = talking ? all->phones_talking + 1 : all->phones_talking - 1;
    }

    const int64_t ended_us = downtime_set(&user->downtime, missed, at_us);
    if (ended_us > 0 && user->counts) {
        end_outage(all, kind, id, ended_us);
    }
    user->worked = works;
}

static void review_agent(struct effects *all, struct device_id id, int64_t at_us)
{
    struct effects_device *d = &all->by_device[id.v];
    const struct site_agent *agent = &all->state.devices[id.v].agent;
    const bool logs_out = !d->logged_out && agent->state == AGENT_STATE_LOGGED_OFF &&
                          agent->since_us != 0 && !agent->off_duty;
    d->logged_out = d->logged_out || logs_out;

    /* A fall-back before the first fault does not count. If that fault has taken the phone when the
     * agent logs in again, the rest of the outage does. */
    const bool is_back = d->logged_out_homing && agent->state != AGENT_STATE_LOGGED_OFF;
    if (is_back && !d->agent.counts && d->agent.blame == EFFECTS_FAULT) {
        d->agent.counts = true;
        d->logged_out = false;
        d->logged_out_homing = false;
    }

    /* The agent is out already, so the time stays with the first reason. */
    if (logs_out && d->went_home && d->agent.counts && !d->agent.worked) {
        d->logged_out_homing = true;
        count_user(all, EFFECTS_HOMING, SITE_AGENTS, id);
    }

    review_user(all, SITE_AGENTS, id, at_us);
    if (d->logged_out && d->agent.blame == EFFECTS_HOMING) {
        d->logged_out_homing = true;
    }
    if (agent->works) {
        d->logged_out = false;
        d->logged_out_homing = false;
    }
}

/* A new fault keeps out those of its users who are out for another reason just then. */
static void take_over(struct effects *all, uint32_t cause)
{
    const struct site_state *s = &all->state;

    for (struct device_id id = {1}; id.v <= s->devices_n; id.v++) {
        const enum site_kind kinds[] = {s->devices[id.v].kind, SITE_AGENTS};
        for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
            struct effects_user *user = user_of(all, kinds[i], id);
            if (user->counts && !user->worked && user->blame != EFFECTS_FAULT &&
                effects_cause_hits(all, &all->at[cause - 1], kinds[i], id)) {
                close_blame(all, kinds[i], id, all->at[cause - 1].fault.from_us);
                user->cause = cause;
                user->blame = EFFECTS_FAULT;
            }
        }
    }
}

/* A phone or gateway that is between two registrations at the first fault is out from then on. */
static void count_from_fault(struct effects *all, struct device_id id, int64_t at_us)
{
    const struct site_device *d = &all->state.devices[id.v];
    struct effects_user *user = &all->by_device[id.v].own;
    const bool left_service = user->downtime.running && !user->after_call;
    if (user->counts || !left_service || d->sip || d->kind == SITE_NUMBERS) {
        return;
    }

    user->counts = true;
    user->downtime.since_us = at_us;
    find_blame(all, d->kind, id, at_us);
    review_user(all, d->kind, id, at_us);
}

void effects_outages_take(struct effects *all, const struct event *e)
{
    const struct site_state *s = &all->state;
    if (all->crippled > 0) {
        all->crippled_us = e->at.us;
    }

    const uint32_t present = effects_cause_present(all);
    if (present != 0 && !all->at[present - 1].stall) {
        take_over(all, present);
        for (struct device_id id = {1}; present == 1 && id.v <= s->devices_n; id.v++) {
            count_from_fault(all, id, e->at.us);
        }
    }

    for (const struct device_id *id = s->changed; id < s->changed + s->changed_n; id++) {
        review_user(all, s->devices[id->v].kind, *id, e->at.us);
        if (site_service_is(s, SITE_AGENTS, *id)) {
            review_agent(all, *id, e->at.us);
        }
    }
}

static void resume_user(struct effects *all, enum site_kind kind, struct device_id id)
{
    const struct site_state *s = &all->state;
    const struct site_device *d = &s->devices[id.v];

    /* These may never have been in service. */
    const bool unused = d->sip || (kind == SITE_AGENTS && d->agent.since_us == 0) ||
                        (kind == SITE_NUMBERS && !site_service_is_closed(s));
    if (unused || !site_service_is(s, kind, id) || site_service_works(s, kind, id)) {
        return;
    }

    /* The events that would show the cause are gone, so the likeliest fault stands for it. */
    const uint32_t cause = effects_cause_of(all, UINT64_MAX, all->from_us);
    struct effects_user *user = user_of(all, kind, id);
    user->cause = cause;
    user->blame = effects_blame_at_start(all, cause, all->from_us);
    user->counts = !is_own_doing(all, kind, id);
    user->downtime.since_us = all->from_us;
    review_user(all, kind, id, all->from_us);
}

void effects_outages_resume(struct effects *all)
{
    for (struct device_id id = {1}; id.v <= all->state.devices_n; id.v++) {
        resume_user(all, all->state.devices[id.v].kind, id);
        resume_user(all, SITE_AGENTS, id);
    }
}

/* -- The end. -- */

/* A phone that has only just hung up had no time to register. */
static bool is_lost(const struct effects *all, struct device_id id, int64_t end_us)
{
    const struct effects_user *user = &all->by_device[id.v].own;
    const struct site_device *d = &all->state.devices[id.v];
    const int64_t bound_us = all->state.topology->timers.home_bound.us;

    const bool without_server = !proc_id_some(d->node) || d->disowned;
    const bool had_time = !user->after_call || end_us - user->downtime.since_us > bound_us;
    return d->kind != SITE_NUMBERS && without_server && user->counts && user->downtime.running &&
           had_time;
}

static void finish_user(struct effects *all, enum site_kind kind, struct device_id id,
                        int64_t end_us)
{
    struct effects_user *user = user_of(all, kind, id);
    if (!user->counts || !user->downtime.running) {
        return;
    }

    end_outage(all, kind, id, downtime_set(&user->downtime, false, end_us));
    outages_of(&all->by[EFFECTS_ANY], kind)->stranded++;
    outages_of(&all->by[user->blame], kind)->stranded++;
}

static void finish_device(struct effects *all, struct device_id id, int64_t end_us)
{
    const struct effects_device *d = &all->by_device[id.v];
    struct effect *f = effects_cause_effect(all, d->waits ? d->lost_by : d->own.cause);
    if (f != NULL && (d->waits || is_lost(all, id, end_us))) {
        f->timings.lost++;
    }

    finish_user(all, all->state.devices[id.v].kind, id, end_us);
    finish_user(all, SITE_AGENTS, id, end_us);
}

void effects_outages_finish(struct effects *all, int64_t end_us)
{
    for (struct device_id id = {1}; id.v <= all->state.devices_n; id.v++) {
        finish_device(all, id, end_us);
    }
}
