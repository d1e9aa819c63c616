#include "cluster/judge/check/history/agent_readiness.h"

#include "cluster/judge/check/history/sip_history.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/rona.h"

#include <stdlib.h>

/* One agent, as of the last event. */
struct desk {
    struct agent_readiness_spell spell;
    struct incarnation life; /* of its fleet */
    bool on_duty, registered;
    bool logged_out; /* and perhaps not back, under a policy other than `auto` */
    uint32_t legs;
};

static bool concerns_desk(const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_AGENT_INTENT:
    case EVENT_DESKTOP_STATE:
    case EVENT_CALL_BEGIN:
    case EVENT_CALL_END:
    case EVENT_REGISTERED:
    case EVENT_DEVICE_LOST:
        return true;
    default:
        return false;
    }
}

/* A state of a call or a wrap-up matters only if it ends READY. */
static bool is_detail(const struct desk *d, const struct event *e)
{
    if (e->kind != EVENT_DESKTOP_STATE || d->spell.ready) {
        return false;
    }

    const enum agent_state state = event_desktop_state_state(e);
    return state != AGENT_STATE_READY && state != AGENT_STATE_LOGGED_OFF;
}

static void allow(struct desk *d, const struct event *e, int64_t us)
{
    d->spell.due = max(d->spell.due, e->at.us + us);
}

static void note_state(const struct topology *t, struct desk *d, const struct event *e)
{
    const enum agent_state state = event_desktop_state_state(e);
    d->spell.ready = state == AGENT_STATE_READY;
    d->logged_out = state == AGENT_STATE_LOGGED_OFF;

    /* The call may never ring, and the agent may then be set to NOT_READY. */
    d->spell.due = e->at.us;
    if (state == AGENT_STATE_RESERVED) {
        allow(d, e, t->timers.reserve_timeout.us + rona_pause(t, e->device).us);
    }
}

static void note(const struct topology *t, struct desk *d, const struct event *e)
{
    if (e->kind == EVENT_AGENT_INTENT) {
        d->on_duty = event_agent_intent_works(e);
    } else if (e->kind == EVENT_DESKTOP_STATE) {
        note_state(t, d, e);
    } else if (e->kind == EVENT_CALL_BEGIN) {
        d->legs++;
        d->spell.due = e->at.us;
    } else if (e->kind == EVENT_CALL_END) {
        d->legs -= d->legs > 0;
        allow(d, e, t->traffic.wrapup_mean.us * 3 / 2);
        if (event_call_end_talked(e) == 0) {
            allow(d, e, rona_pause(t, e->device).us);
        }
    } else {
        d->registered = e->kind == EVENT_REGISTERED;
    }
}

static void end_spell(const struct topology *t, struct desk *d, int64_t at,
                      struct agent_readiness *all)
{
    const bool stays_out = d->logged_out && t->policies.login != LOGIN_AUTO;
    if (d->on_duty && d->registered && d->legs == 0 && !stays_out && d->spell.from < at) {
        d->spell.until = at;
        all->spells[all->n++] = d->spell;
    }
    d->spell.from = at;
}

static void find_spells(const struct history *h, const struct topology_agent *agent,
                        struct agent_readiness *all)
{
    struct desk d = {.spell.agent = agent};

    EVENTS_EACH (e, history_device_events(h, agent->phone)) {
        if (!concerns_desk(e) || is_detail(&d, e) || history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        end_spell(h->topology, &d, e->at.us, all);
        if (!incarnation_eq(d.life, e->incarnation)) {
            d = (struct desk){.spell = {.agent = agent, .from = e->at.us}, .life = e->incarnation};
        }
        note(h->topology, &d, e);
    }
    end_spell(h->topology, &d, h->end_us, all);
}

void agent_readiness_find(const struct history *h, struct agent_readiness *ret_staff)
{
    const struct topology *t = h->topology;
    size_t most = t->agents_n + 1;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        most += concerns_desk(e);
    }

    *ret_staff = (struct agent_readiness){.spells = memory_new(most, sizeof *ret_staff->spells)};
    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        if (!sip_history_is(h, agent->phone)) {
            find_spells(h, agent, ret_staff);
        }
    }
}

void agent_readiness_free(struct agent_readiness *staff)
{
    free(staff->spells);
    *staff = (struct agent_readiness){.n = 0};
}

const struct agent_readiness_spell *agent_readiness_during(const struct agent_readiness *staff,
                                                           const struct topology_agent *agent,
                                                           int64_t from, int64_t until)
{
    size_t low = 0;
    size_t high = staff->n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        const struct agent_readiness_spell *s = &staff->spells[middle];
        if (s->agent < agent || (s->agent == agent && s->until < until)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    const struct agent_readiness_spell *s = &staff->spells[low];
    return low < staff->n && s->agent == agent && s->from <= from ? s : NULL;
}
