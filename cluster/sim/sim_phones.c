#include "cluster/sim/sim_phones.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>

#define CALL_OVER_US INT64_C(130000000) /* two probes of a dialog, and a little */
#define SILENCE_US   INT64_C(60000000)  /* grace, a question, and its timeout */
#define TALK_OVER_US INT64_C(10000000)  /* a few questions about a preserved call */

struct phone {
    struct sim_shared *shared;
    struct sim_ua_config config;
    struct sim_ua *ua; /* NULL until it is switched on */
    int64_t wake_us;   /* the earliest wake-up that is scheduled */
};

struct sim_phones {
    struct sim_shared *shared;
    uint32_t n;
    struct phone all[];
};

static struct instant now_of(const struct phone *p)
{
    return (struct instant){p->shared->heap.now_us};
}

static sim_call wake;

static void rearm(struct phone *p)
{
    const int64_t at_us = max(sim_ua_deadline(p->ua).us, now_of(p).us + 1);
    if (at_us < p->wake_us) {
        p->wake_us = at_us;
        sim_heap_push(&p->shared->heap, at_us, wake, p, NULL, 0);
    }
}

static void wake(void *self, void *, uint64_t)
{
    struct phone *p = self;
    if (p->wake_us != now_of(p).us) {
        return;
    }

    p->wake_us = INT64_MAX;
    sim_ua_tick(p->ua, now_of(p));
    rearm(p);
}

static void on_wire(void *context, const struct sim_wires_event *event)
{
    struct phone *p = context;
    sim_wires_enter(event, sim_ua_entries(), p->ua, now_of(p));
    rearm(p);
}

static void on_speak(void *context, struct endpoint to)
{
    struct phone *p = context;
    sim_media_speak(p->shared->media, p->config.device, to);
    p->shared->media_changed(p->shared->context);
}

/* The process whose paths a phone has. A fleet is preferred: it is on the side of the phones when a
 * single server is cut off. */
static struct proc_id stands_at(const struct topology *t, struct device_id device)
{
    const uint16_t place = t->phones[device.v - 1].place;
    struct proc_id best = {0};
    int best_score = -1;

    for (uint16_t v = 1; v <= t->procs_n; v++) {
        const struct topology_proc *p = &t->procs[v - 1];
        const bool near = place != 0 && strcmp(p->place, t->places[place - 1].name) == 0;
        const int score = (near ? 2 : 0) + (p->kind == PROC_FLEET ? 1 : 0);
        if (score > best_score) {
            best = (struct proc_id){v};
            best_score = score;
        }
    }
    return best;
}

static void add_phone(struct sim_phones *all, struct device_id device, struct rand_state *rand,
                      bool vices)
{
    const struct topology *t = all->shared->topology;
    struct phone *p = &all->all[all->n++];
    *p = (struct phone){.shared = all->shared, .wake_us = INT64_MAX};

    struct sim_ua_config *c = &p->config;
    *c = (struct sim_ua_config){.topology = t,
                                .device = device,
                                .port = SIP_PORT,
                                .wire = sim_wires_effects(),
                                .speak = on_speak,
                                .context = p};
    c->make = sim_ua_draw(t, rand_next(rand), vices);
    c->seed = rand_next(rand);
    c->wire_context = sim_wires_host(all->shared->wires, sim_wires_device_ip(device),
                                     stands_at(t, device), on_wire, p);
    snprintf(c->secret, sizeof c->secret, "%s", topology_sip_user(t, device));

    const struct topology_group *g = &t->groups[t->phones[device.v - 1].group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        c->servers[i] = (struct endpoint){sim_wires_proc_ip(g->members[i]), SIP_PORT};
    }
}

struct sim_phones *sim_phones_new(struct sim_shared *shared, uint64_t seed, bool vices)
{
    const struct topology *t = shared->topology;
    struct sim_phones *p = memory_new(1, sizeof *p + t->sip_n * sizeof p->all[0]);
    struct rand_state rand = {seed};
    p->shared = shared;

    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        if (t->phones[id.v - 1].sip_user != 0) {
            add_phone(p, id, &rand, vices);
        }
    }
    return p;
}

void sim_phones_free(struct sim_phones **phones)
{
    struct sim_phones *p = *phones;
    for (uint32_t i = 0; i < p->n && p->all[i].ua != NULL; i++) {
        sim_ua_free(&p->all[i].ua);
    }

    free(p);
    *phones = NULL;
}

void sim_phones_start(struct sim_phones *all)
{
    for (struct phone *p = all->all; p < all->all + all->n && p->ua == NULL; p++) {
        sim_wires_start(p->config.wire_context);
        p->ua = sim_ua_new(&p->config, now_of(p));
        rearm(p);
    }
}

void sim_phones_traffic(struct sim_phones *all, uint32_t agents_mps, uint32_t phones_mps)
{
    for (struct phone *p = all->all; p < all->all + all->n && p->ua != NULL; p++) {
        sim_ua_traffic(p->ua, now_of(p), agents_mps, phones_mps);
        rearm(p);
    }
}

struct sim_ua_counts sim_phones_counted(const struct sim_phones *all)
{
    struct sim_ua_counts sum = {0};
    for (uint32_t i = 0; i < all->n && all->all[i].ua != NULL; i++) {
        sim_ua_count(all->all[i].ua, &sum);
    }
    return sum;
}

/* -- The verdict. -- */

/* Whether every fault is healed at the end of the run. */
static bool is_whole(const struct history *h)
{
    return !disturbance_in(h, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY | DISTURBANCE_IF_FAULT,
                           h->end_us - 1, h->end_us);
}

/* Whether `node` had begun a call of the phone since it registered it, and not ended that. */
static bool has_call(const struct history *h, struct device_id phone, struct proc_id node,
                     int64_t at_us)
{
    EVENTS_EACH_BACK (e, history_device_events(h, phone)) {
        if (proc_id_eq(e->proc, node) && e->at.us <= at_us &&
            (e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_END ||
             e->kind == EVENT_REGISTER_ACKED)) {
            return e->kind == EVENT_CALL_BEGIN;
        }
    }
    return false;
}

/* Whether `node` still waits for the end of a call that the phone had at an earlier node. */
static bool awaits_talk(const struct history *h, struct device_id phone, struct proc_id node)
{
    EVENTS_EACH_BACK (e, history_device_events(h, phone)) {
        if (proc_id_eq(e->proc, node) &&
            (e->kind == EVENT_TALK_AWAITED || e->kind == EVENT_TALK_OVER ||
             e->kind == EVENT_REGISTER_ACKED)) {
            return e->kind == EVENT_TALK_AWAITED && e->at.us < h->end_us - TALK_OVER_US;
        }
    }
    return false;
}

/* After a mishap a phone registers at its home. A backup that has its call learns of that only when
 * the registration expires and the phone stays silent. */
static int64_t mishap_over_us(const struct phone *p, const struct history *h)
{
    const struct device_id phone = p->config.device;
    const int64_t at_us = sim_ua_steady_since(p->ua).us;
    const struct proc_id owner = history_owner(h, phone, at_us);
    if (!proc_id_some(owner) || !has_call(h, phone, owner, at_us) ||
        topology_rank(h->topology, h->topology->phones[phone.v - 1].group, owner) == 0) {
        return at_us;
    }
    return at_us + p->config.make.expires_s * INT64_C(1000000) + SILENCE_US;
}

/* What is wrong with a phone that has no vice; NULL if nothing is. Counts it if it is due. */
static const char *find_wrong(const struct phone *p, const struct history *h, int64_t calm_us,
                              uint32_t *due)
{
    const struct topology *t = h->topology;
    const struct sim_ua_make *make = &p->config.make;
    const int64_t served_us =
        make->timeout.us + make->expires_s * INT64_C(1000000) + t->timers.live_bound.us;
    if (sim_ua_fault(p->ua)[0] != '\0') {
        return sim_ua_fault(p->ua);
    }
    if (h->end_us - calm_us < served_us || h->end_us < mishap_over_us(p, h)) {
        return NULL;
    }

    ++*due;
    const struct proc_id owner = history_owner(h, p->config.device, h->end_us);
    if (!proc_id_some(owner)) {
        return "has no owner";
    }

    if (max(sim_ua_idle_since(p->ua).us, calm_us) < h->end_us - CALL_OVER_US &&
        has_call(h, p->config.device, owner, h->end_us)) {
        return "has hung up long ago, but its node still has the call";
    }

    if (sim_ua_idle_since(p->ua).us < h->end_us - TALK_OVER_US &&
        awaits_talk(h, p->config.device, owner)) {
        return "has left its preserved call, but its agent still gets no other";
    }

    /* After a call, it may be on its way home. */
    const int64_t home_us =
        make->expires_s * INT64_C(1000000) + t->timers.fallback_watch.us + t->timers.home_bound.us;
    if (sim_ua_idle_since(p->ua).us > h->end_us - home_us || calm_us > h->end_us - home_us) {
        return NULL;
    }

    const uint32_t rank = topology_rank(t, t->phones[p->config.device.v - 1].group, owner);
    if (!sim_ua_registered(p->ua, now_of(p), rank)) {
        return "is not registered with its owner";
    }
    return rank > 0 && t->policies.fallback != FALLBACK_MANUAL ? "is idle, but not at home" : NULL;
}

bool sim_phones_are_simulated(const struct sim_phones *all)
{
    return all->n > 0 && all->all[0].ua != NULL;
}

bool sim_phones_judge(const struct sim_phones *all, const struct history *h,
                      struct check_result *ret)
{
    if (!sim_phones_are_simulated(all)) {
        return false;
    }

    *ret = (struct check_result){.id = SIM_PHONES_CHECK,
                                 .title = "Simulated SIP phones that behave are served"};
    const int64_t calm_us = is_whole(h) ? history_calm_since(h) : h->end_us;
    uint32_t due = 0;
    for (const struct phone *p = all->all; p < all->all + all->n; p++) {
        const struct sim_ua_make *make = &p->config.make;
        const int64_t steady_us = max(calm_us, sim_ua_steady_since(p->ua).us);
        const char *wrong = make->vice == SIM_UA_GOOD ? find_wrong(p, h, steady_us, &due) : NULL;
        if (wrong != NULL) {
            check_report(ret, VERDICT_FAIL, "phone %s (device %u, %s, %s) %s",
                         topology_device_number(h->topology, p->config.device), p->config.device.v,
                         make->tcp ? "TCP" : "UDP", make->flows > 1 ? "two flows" : "one flow",
                         wrong);
            return true;
        }
    }

    const struct sim_ua_counts n = sim_phones_counted(all);
    check_report(ret, check_verdict(ret, due, 0),
                 "%u of %llu %s due at the end, and served; they talked %llu %s", due,
                 COUNTED(all->n, "SIP phone was", "SIP phones were"),
                 COUNTED(n.talked, "time", "times"));
    return true;
}
