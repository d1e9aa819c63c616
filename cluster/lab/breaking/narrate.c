#include "cluster/lab/breaking/narrate.h"

#include "cluster/judge/figures/dropped_calls.h"
#include "cluster/judge/figures/effects.h"
#include "cluster/judge/figures/node_deaths.h"
#include "cluster/lab/operator/tail.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/tick.h"
#include "node/base/plural.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TEXT_LEN    320
#define WAITING_MAX 64
#define SIP_WAIT_US 3000000 /* enough for a SIP phone with two flows to move */
#define HOLD_US     400000  /* after this delay every process has written its events */

/* A line that is held back until no earlier event can still arrive. */
struct waiting {
    int64_t at_us;
    char text[TEXT_LEN];
};

struct narrate {
    const struct topology *topology;
    struct tail *tail;
    int64_t t0_us, printed_from_us;
    bool quiet;
    struct effects effects;
    struct dropped_calls dropped;
    struct node_deaths deaths;
    uint64_t last_fault;     /* the id and kind of the last event of a cut that was printed */
    struct proc_id new_home; /* the node that the last displaced device registered with */
    bool sip_was_out;        /* some SIP phone was, at the last event */
    bool noticed, node_down; /* these lines are printed once */
    bool summarised;
    uint32_t waiting_n;
    struct waiting waiting[WAITING_MAX]; /* in the order of time */
};

struct narrate *narrate_new(const struct cluster *c, int64_t t0_us, bool quiet)
{
    struct narrate *u = memory_new(1, sizeof *u);
    u->topology = &c->topology;
    u->t0_us = t0_us;
    u->quiet = quiet;

    /* A SIP phone logs no loss, so only earlier events show where it was, and whether it talked. */
    const bool sip = c->topology.sip_n > 0 && !quiet;
    u->tail = tail_new(c, sip ? min(c->began_us, t0_us) : t0_us);
    u->printed_from_us = sip ? t0_us : 0;
    effects_init(&u->effects, &c->topology, u->printed_from_us);
    u->dropped.from_us = u->printed_from_us;
    return u;
}

void narrate_free(struct narrate **u)
{
    if (*u != NULL) {
        tail_free(&(*u)->tail);
        effects_deinit(&(*u)->effects);
        dropped_calls_deinit(&(*u)->dropped);
        free(*u);
        *u = NULL;
    }
}

/* Print what happened up to a moment. */
static void print_until(struct narrate *u, int64_t until_us)
{
    uint32_t n = 0;
    while (n < u->waiting_n && u->waiting[n].at_us <= until_us) {
        outcome_progress("%s", u->waiting[n++].text);
    }

    u->waiting_n -= n;
    memmove(u->waiting, u->waiting + n, u->waiting_n * sizeof u->waiting[0]);
}

__attribute__((format(printf, 3, 4))) static void put(struct narrate *u, int64_t at_us,
                                                      const char *format, ...)
{
    va_list args;
    if (u->quiet) {
        return;
    }

    if (u->waiting_n == WAITING_MAX) {
        print_until(u, u->waiting[0].at_us);
    }
    uint32_t i = u->waiting_n++;
    for (; i > 0 && u->waiting[i - 1].at_us > at_us; i--) {
        u->waiting[i] = u->waiting[i - 1];
    }

    u->waiting[i].at_us = at_us;
    va_start(args, format);
    vsnprintf(u->waiting[i].text, TEXT_LEN, format, args);
    va_end(args);
}

__attribute__((format(printf, 4, 5))) static void add_line(struct narrate *u, int64_t at_us,
                                                           const char *what, const char *format,
                                                           ...)
{
    char text[TEXT_LEN - 32];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    put(u, at_us, " +%.2f s  %-7s %s", (double)(at_us - u->t0_us) / 1e6, what, text);
}

/* The timings of the first fault that displaced an idle device; failing that, of the last fault
 * that hit a device in a call. */
static struct timings moves_of(const struct narrate *u)
{
    struct timings found = timings_none();
    for (const struct effect *f = u->effects.at; f < u->effects.at + u->effects.n; f++) {
        if (f->timings.idle > 0) {
            return f->timings;
        }
        if (f->timings.kept_in_call > 0) {
            found = f->timings;
        }
    }
    return found;
}

static void summarise_calls(struct narrate *u, int64_t at_us)
{
    const uint32_t kept = u->effects.kept_calls;
    const unsigned long long legs = u->dropped.fleet_legs + u->dropped.sip_legs;
    if (kept == 0 && legs > 0) {
        put(u, at_us, "           %llu %s dropped", legs,
            plural_of(legs, "leg in setup was", "legs in setup were"));
    } else if (kept > 0) {
        put(u, at_us, "           %u %s in a call and kept %s media; %llu %s dropped", kept,
            plural_of(kept, "was", "were"), plural_of(kept, "its", "their"), legs,
            plural_of(legs, "leg in setup was", "legs in setup were"));
    }

    const unsigned long long callers = dropped_calls_callers(&u->dropped);
    if (callers > 0) {
        put(u, at_us, "           %llu %s disconnected", callers,
            plural_of(callers, "caller was", "callers were"));
    }
}

/* Print how many devices moved, and how fast; only once. */
static void summarise(struct narrate *u)
{
    if (u->summarised) {
        return;
    }
    u->summarised = true;

    const struct timings t = moves_of(u);
    int64_t at_us = u->t0_us;
    if (t.moved > 0) {
        at_us = t.fault_at + t.last_rehome;
        add_line(u, at_us, "phones",
                 "%llu of %llu idle phones and gateways on %s   p50 %lld ms   p99 %lld ms",
                 (unsigned long long)t.moved, (unsigned long long)t.idle,
                 topology_name(u->topology, u->new_home), (long long)t.p50 / 1000,
                 (long long)t.p99 / 1000);
    }
    summarise_calls(u, at_us);
}

void narrate_flush(struct narrate *u, bool with_sum)
{
    const struct timings t = moves_of(u);
    if (with_sum && t.moved >= t.idle) {
        summarise(u);
    }
    print_until(u, INT64_MAX);
}

/* A cut has an event for each process that it separates, and gets one line. */
static void on_fault(struct narrate *u, const struct event *e)
{
    const char *what = event_word(e->kind);
    if (!fault_has_parts(event_fault(e))) {
        add_line(u, e->at.us, what, "%s: %s", topology_name(u->topology, e->peer), e->text);
        return;
    }

    const uint64_t key = (uint64_t)event_fault_id(e) * EVENT_COUNT + e->kind;
    if (key != u->last_fault) {
        u->last_fault = key;
        add_line(u, e->at.us, what, "%s of the %snetwork", e->text,
                 event_fault(e) == FAULT_SLOW && e->net == FAULT_NET_PRIVATE ? "private " : "");
    }
}

static void on_device_lost(struct narrate *u, const struct event *e)
{
    /* A gateway without power is out of service, and has noticed nothing. */
    if (u->noticed || e->reason == REASON_OUT_OF_SERVICE) {
        return;
    }

    u->noticed = true;
    if (e->reason == REASON_NO_QUORUM) {
        add_line(u, e->at.us, "phones", "the idle ones leave %s, which has no lease",
                 topology_name(u->topology, e->peer));
    } else {
        add_line(u, e->at.us, "phones", "the first ones notice that their CallManager is gone");
    }
}

static void print_event(struct narrate *u, const struct event *e)
{
    const char *who = topology_name(u->topology, e->proc);

    switch ((int)e->kind) {
    case EVENT_FAULT:
        on_fault(u, e);
        break;
    case EVENT_HEAL:
        summarise(u);
        on_fault(u, e);
        break;
    case EVENT_RAFT_SERVING:
        add_line(u, e->at.us, "raft", "%s leader, term %lld", who,
                 (long long)event_raft_serving_term(e));
        break;
    case EVENT_NODE_DOWN:
        if (!u->node_down) {
            u->node_down = true;
            add_line(u, e->at.us, "raft", "the registry considers %s dead",
                     topology_name(u->topology, e->peer));
        }
        break;
    case EVENT_PROVIDER_DOWN:
        add_line(u, e->at.us, "pg", "%s lost its CTI Manager (%s)", who, reason_text(e->reason));
        break;
    case EVENT_PG_STANDBY:
        if (e->reason == REASON_OUTWEIGHED) {
            add_line(u, e->at.us, "pg", "%s cannot serve its agents, and hands over", who);
        }
        break;
    case EVENT_PG_ACTIVE:
        add_line(u, e->at.us, "pg", "%s active, %lld %s", who,
                 (long long)event_pg_active_monitors(e),
                 plural_of((uint64_t)event_pg_active_monitors(e), "monitor", "monitors"));
        break;
    case EVENT_SERVICE_START:
        add_line(u, e->at.us, "service", "%s of %s started", e->text, who);
        break;
    case EVENT_DEVICE_LOST:
        on_device_lost(u, e);
        break;
    default:
        break;
    }
}

static bool is_sip_out(const struct narrate *u, struct device_id id)
{
    const struct effects_user *own = &u->effects.by_device[id.v].own;
    return u->effects.state.devices[id.v].sip && own->counts && !own->worked;
}

static uint32_t sip_out(const struct narrate *u)
{
    uint32_t n = 0;
    for (struct device_id id = {1}; id.v <= u->topology->phones_n; id.v++) {
        n += is_sip_out(u, id);
    }
    return n;
}

bool narrate_awaits_sip(const struct narrate *u)
{
    return tick_now_us() - u->t0_us < SIP_WAIT_US && sip_out(u) > 0;
}

static uint32_t sip_hit(const struct narrate *u)
{
    uint32_t n = 0;
    for (uint32_t v = 1; v <= u->topology->phones_n; v++) {
        n += u->effects.state.devices[v].sip && u->effects.by_device[v].own.hit[EFFECTS_ANY];
    }
    return n;
}

static bool has_changed_sip(const struct site_state *s)
{
    for (uint32_t i = 0; i < s->changed_n; i++) {
        if (s->devices[s->changed[i].v].sip) {
            return true;
        }
    }
    return false;
}

/* The return of the last SIP phone gets a line. */
static void follow_sip(struct narrate *u, int64_t at_us)
{
    if (!has_changed_sip(&u->effects.state)) {
        return;
    }

    const bool was_out = u->sip_was_out;
    u->sip_was_out = sip_out(u) > 0;
    if (was_out && !u->sip_was_out) {
        const uint32_t hit = sip_hit(u);
        add_line(u, at_us, "phones", "%u of %u SIP %s in service again", hit, hit,
                 plural_of(hit, "phone", "phones"));
    }
}

/* The line has no time, because the end of the wait is no event. */
static void summarise_sip(struct narrate *u)
{
    const uint32_t hit = sip_hit(u);
    const uint32_t out = sip_out(u);
    if (out > 0) {
        put(u, INT64_MAX,
            "           %u of %u SIP %s in service again; a SIP phone returns by its own timers",
            hit - out, hit, plural_of(hit, "phone", "phones"));
    }
}

static void take_figures(struct narrate *u, const struct event *e)
{
    effects_take(&u->effects, e);
    dropped_calls_take(&u->dropped, &u->effects.state, e);
}

static void each_event(void *context, const struct event *e, const char *)
{
    struct narrate *u = context;
    const bool echo = node_deaths_is_echo(&u->deaths, e);
    if (e->at.us < u->printed_from_us || echo) {
        take_figures(u, e);
        return;
    }

    if (e->kind == EVENT_OWNER_CHANGED && proc_id_some(e->peer) && is_sip_out(u, e->device)) {
        u->new_home = e->peer;
    }
    if (e->kind == EVENT_REGISTERED && u->effects.by_device[e->device.v].waits) {
        u->new_home = e->peer;
    }

    take_figures(u, e);
    print_event(u, e);
    follow_sip(u, e->at.us);
}

void narrate_step(struct narrate *u)
{
    const int64_t now_us = tick_now_us();
    tail_read(u->tail, each_event, u);

    /* Summarise once all idle devices have moved and no further move was seen for a while. */
    const struct timings t = moves_of(u);
    if (t.idle > 0 && t.moved >= t.idle && now_us - t.fault_at - t.last_rehome > HOLD_US / 2) {
        summarise(u);
    }
    print_until(u, now_us - HOLD_US);
}

void narrate_end(struct narrate *u)
{
    narrate_step(u);
    summarise(u);
    summarise_sip(u);
    print_until(u, INT64_MAX);
}
