/* The second rule of CALL-4 at the phones and gateways: an act has the effects of its row (acts.h).
 * An act is not judged if another one crossed it. */
#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/consultation.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <string.h>

/* What a call's phones and gateways logged before an act, and soon after. */
struct around {
    enum leg state;           /* of the person's own leg, before the act */
    struct acts_effects seen; /* after it */
    bool crossed;             /* another party pressed a key just before */
    bool released;            /* a party hung up just before, or soon after */
};

static void note_before(struct around *a, const struct event *e, const struct event *act)
{
    const bool own = device_id_eq(e->device, act->device);
    if (e->kind == EVENT_CALL_STATE && own) {
        a->state = event_call_state_leg(e);
    } else if (event_is_ring(e) && own) {
        a->state = LEG_RINGING;
    } else if (acts_is_transfer(e) && !own) {
        a->state = LEG_RINGBACK; /* the fleet does not log that a leg waits again */
    }

    if (e->at.us > act->at.us - TOLERANCE_TRANSIT_US) {
        a->crossed = a->crossed || (acts_is_act(e) && !own);
        a->released = a->released || service_is_release(e);
    }
}

static struct around look_around(const struct service_judge *s, const struct event *act,
                                 int64_t until)
{
    const struct history *h = s->h;
    const int64_t after = act->at.us - s->margin_us;
    struct around a = {.state = LEG_IDLE};

    EVENTS_EACH (e, history_until(h, history_call_events(h, act->call), until)) {
        const bool own = device_id_eq(e->device, act->device);
        if (history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }

        if (e < act) {
            note_before(&a, e, act);
        } else {
            a.released = a.released || service_is_release(e);
        }
        if (e > act || (!own && e->at.us > after)) {
            *(own ? &a.seen.own : &a.seen.other) |= ACTS_BIT(acts_change_of(h, e));
        }
    }
    return a;
}

static bool is_up(const struct history_leg *leg, int64_t at)
{
    return leg->begin_us <= at && (leg->open || leg->end_us >= at);
}

/* Find the leg at which the key was pressed. The table of acts holds for a call of two parties, if
 * the other is in no second call, and a node of the period controls both. For example, a hold has
 * no effect on a party that is itself consulting. */
static enum excuse find_leg(const struct service_judge *s, const struct calm_period *p,
                            const struct event *act, const struct history_leg **ret_leg)
{
    const struct history *h = s->h;
    const int64_t at = act->at.us;
    uint32_t parties = 0;
    *ret_leg = NULL;

    LEGS_EACH (leg, history_call_legs(h, act->call)) {
        const bool joins_later = call_id_some(leg->moved_from) && event_key_completes(act);
        if (!is_up(leg, at) || joins_later) {
            continue;
        }

        /* A desktop has no control of a call that its PG side did not see begin. */
        const bool at_desktop = proc_id_some(act->peer);
        if (leg->begin_us < p->from && (leg->preserved || leg->open || at_desktop)) {
            return EXCUSE_RECOVERING;
        }
        if (!calm_serves(&s->calm, p, leg->device, at, at + TOLERANCE_KEY_US)) {
            return EXCUSE_MOVED;
        }

        parties++;
        const int64_t since = max(at - TOLERANCE_KEY_US, leg->begin_us + 1);
        if (device_id_eq(leg->device, act->device)) {
            *ret_leg = leg;
        } else if (consultation_leg(h, leg, since, at + TOLERANCE_KEY_US) != NULL) {
            return EXCUSE_CROSSED;
        }
    }
    return parties == 2 && *ret_leg != NULL ? EXCUSE_NONE : EXCUSE_CROSSED;
}

/* A completion needs a consultation that was answered, and that neither of its parties has left.
 * Every other key needs that there is none. For example, if the third party has just hung up, the
 * key that completes the transfer does nothing. */
static bool key_can_work(const struct history *h, const struct event *act,
                         const struct history_leg *leg, enum leg state)
{
    const int64_t at = act->at.us;
    const enum key key = event_key(act);
    const struct history_leg *consult = consultation_leg(h, leg, at - TOLERANCE_TRANSIT_US, at - 1);
    if ((unsigned)state >= LEG_COUNT || (acts_of_key(key)->states & ACTS_BIT(state)) == 0) {
        return false;
    }

    if (event_key_completes(act)) {
        return consult != NULL && consult->answer_us != 0 && consult->answer_us < at &&
               (consult->reason != REASON_HUNG_UP || consult->end_us > at + TOLERANCE_KEY_US);
    }
    return consult == NULL &&
           (act->text[0] != '\0' || (key != KEY_TRANSFER && key != KEY_CONFERENCE));
}

static bool has_control(const struct service_judge *s, const struct calm_period *p,
                        const struct event *act)
{
    struct agent_info agent;
    return !proc_id_some(act->peer) ||
           (topology_agent_by_device(s->h->topology, act->device, &agent) &&
            calm_has_pair(&s->calm, p, agent.pair) &&
            s->h->topology->policies.control != CONTROL_UNTIL_CLEAR);
}

static void judge_effects(struct service_judge *s, const struct event *act, const struct around *a,
                          bool overtaken)
{
    const struct acts_row *row = acts_of_key(event_key(act));
    const enum excuse excuse =
        service_call_excuse(&s->calm, act->call, act->at.us + TOLERANCE_KEY_US);
    const struct acts_effects *due = excuse == EXCUSE_NONE ? &row->must : &row->old;
    const uint32_t own = due->own & ~a->seen.own;
    const uint32_t other = due->other & ~a->seen.other;

    if ((due->own | due->other) == 0) {
        (void)service_skip(s, excuse);
    } else if ((own | other) == 0) {
        s->good[SERVICE_ACTS]++;
    } else if (overtaken) {
        (void)service_skip(s, EXCUSE_CROSSED);
    } else {
        service_fail(s, SERVICE_ACTS, act, "after the act \"%s\", %s should %s, but did not",
                     row->name, own != 0 ? "the phone" : "the other party",
                     acts_change_text((enum acts_change)__builtin_ctz(own != 0 ? own : other)));
    }
}

/* A node may refuse the call, and the caller may leave before the node has answered. A trunk may
 * first try a node that is silent. */
static void judge_dial(struct service_judge *s, const struct calm_period *p,
                       const struct event *act)
{
    const struct history *h = s->h;
    const int64_t due = act->at.us + TOLERANCE_KEY_US;
    struct device_info info;
    if (!p->acts || !topology_device_place(h->topology, act->device, &info) || info.trunk) {
        (void)service_skip(s, EXCUSE_UNLOGGED);
        return;
    }
    if (!service_is_simulated(h, act->device, act->at.us, due)) {
        (void)service_skip(s, EXCUSE_OUTSIDER);
        return;
    }

    EVENTS_EACH (e, service_events_of(h, act->device, act->at.us, due)) {
        const bool leaves =
            e->kind == EVENT_PERSON_ACTED && event_key(e) == KEY_HANGUP && !call_id_some(e->call);
        if (e <= act) {
            continue;
        }

        if (leaves || e->kind == EVENT_KEY_REFUSED) {
            (void)service_skip(s, EXCUSE_CROSSED);
            return;
        }
        if (acts_change_of(h, e) == ACTS_DIALS && strcmp(e->text, act->text) == 0) {
            s->good[SERVICE_ACTS]++;
            return;
        }
    }
    service_fail(s, SERVICE_ACTS, act, "a call to %s should begin, but its node did not answer",
                 act->text);
}

/* The consultation that a key at `at` began. `latest` may be that of the next key: an agent whose
 * caller has hung up can consult again within a second. */
static const struct history_leg *first_consultation(const struct history *h,
                                                    const struct history_leg *leg,
                                                    const struct history_leg *latest, int64_t at)
{
    const struct history_leg *earlier = consultation_leg(h, leg, at, latest->begin_us - 1);
    while (earlier != NULL && earlier->begin_us >= at) {
        latest = earlier;
        earlier = consultation_leg(h, leg, at, latest->begin_us - 1);
    }
    return latest;
}

/* service_arrival.c judges whether the consultation reaches the number that its leg shows. */
static void judge_consultation(struct service_judge *s, const struct event *act,
                               const struct history_leg *consult)
{
    const bool dials = (acts_of_key(event_key(act))->must.own & ACTS_BIT(ACTS_DIALS)) != 0;
    if (dials && !consult->incoming && consult->to[0] != '\0' &&
        strcmp(consult->to, act->text) != 0 &&
        service_call_excuse(&s->calm, act->call, act->at.us + TOLERANCE_KEY_US) == EXCUSE_NONE) {
        service_fail(s, SERVICE_ACTS, act, "a consultation should go to %s, but went to %s",
                     act->text, consult->to);
    }
}

void service_effects_judge(struct service_judge *s, const struct event *act)
{
    const int64_t at = act->at.us;
    const int64_t due = at + TOLERANCE_KEY_US;
    const enum key key = event_key(act);
    if (service_skip(s, calm_excuse(&s->calm, at, due))) {
        return;
    }

    const struct calm_period *p = calm_during(&s->calm, at, due);
    if (key == KEY_DIAL) {
        judge_dial(s, p, act);
        return;
    }

    const struct history_leg *leg = NULL;
    if (service_skip(s, find_leg(s, p, act, &leg)) ||
        service_skip(s, has_control(s, p, act) ? EXCUSE_NONE : EXCUSE_RECOVERING)) {
        return;
    }
    ASSERT(leg != NULL);

    struct around a = look_around(s, act, due);
    if (!key_can_work(s->h, act, leg, a.state)) {
        (void)service_skip(s, EXCUSE_CROSSED);
        return;
    }

    const bool is_held = (a.seen.own & ACTS_BIT(ACTS_IS_HELD)) != 0;
    const bool overtaken = a.crossed || is_held || (a.released && key != KEY_HANGUP);
    if (key == KEY_TRANSFER_BLIND) {
        service_arrival_judge(s, act, overtaken);
        return;
    }

    /* A consultation is another call. */
    const struct history_leg *consult = consultation_leg(s->h, leg, at, due);
    if (consult != NULL) {
        a.seen.own |= ACTS_BIT(ACTS_DIALS);
        judge_consultation(s, act, first_consultation(s->h, leg, consult, at));
    }
    judge_effects(s, act, &a, overtaken);
}
