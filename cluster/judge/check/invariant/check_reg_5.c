#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

/* A period in which a device sent no keepalive for its registration. */
struct absence {
    struct device_id device;
    struct proc_id fleet, node;
    uint32_t epoch;
    int64_t from, until;
};

struct findings {
    uint64_t left, stayed, excused;
    struct absence first;                /* that stayed; `until` is its deadline */
    uint64_t ended, outlived, undecided; /* sessions */
    const struct event *late;            /* the reset of the first that outlived its registration */
    int64_t late_us;
};

/* -- The registry follows the device. -- */

static bool is_listed(const struct history *h, const struct absence *a, int64_t at)
{
    const struct history_owned *row = history_owned(h, a->device, at);
    return row != NULL && row->epoch == a->epoch && proc_id_eq(row->owner, a->node);
}

/* When the node must have released a device that is silent since `from`. */
static int64_t deadline_us(const struct history *h, const struct absence *a, int64_t from)
{
    /* A node looks for silent devices twice in a keepalive period. */
    const int64_t wait_us = topology_expiry(h->topology, a->device).us +
                            h->topology->timers.phone_keepalive.us + TOLERANCE_ADMITTED_US +
                            history_clock_error_us(h, a->fleet, from) +
                            history_clock_error_us(h, a->node, from);

    /* The wait begins again when the node loses its link to the fleet. */
    const struct event *down = connectivity_last_event(
        h, EVENT_LINK_DOWN, a->node, a->fleet, LINK_STATION, history_from(h, from + wait_us));
    return (down != NULL ? max(from, down->at.us) : from) + wait_us;
}

/* Whether the node could commit throughout from..until. Its lease shows that enough others ran. */
static bool could_commit(const struct history *h, struct proc_id node, int64_t from, int64_t until)
{
    const uint64_t nodes = design_kind(h->topology, PROC_NODE);
    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        const bool slows_another = o->degraded && history_kind(h, o->proc) == PROC_NODE;
        const bool among_nodes = o->beyond == 0 || (o->beyond & nodes) != 0;
        if ((history_is_about(o, node) || slows_another) && among_nodes &&
            o->fault != FAULT_CLOCK) {
            return false;
        }
    }
    return expected_service_holds_lease(h, node, from) &&
           !history_lacked_lease(h, node, from, until);
}

/* Whether a keepalive from before the absence may have reached the node in from..until. */
static bool may_hear_late(const struct history *h, const struct absence *a, int64_t from,
                          int64_t until)
{
    for (HISTORY_OUTAGES(i, h, from - topology_expiry(h->topology, a->device).us, until)) {
        const struct history_outage *o = &h->outages[i];
        const bool passes = o->until <= until || o->fault == FAULT_SLOW;
        if (passes && history_is_about(o, a->fleet) && connectivity_hinders(h, o, a->node)) {
            return true;
        }
    }
    return false;
}

static bool is_excused(const struct history *h, const struct absence *a, int64_t from,
                       int64_t until)
{
    if (h->gaps > 0 || outages_unlogged(h, a->node, from, until)) {
        return true;
    }
    return !could_commit(h, a->node, from, until) || may_hear_late(h, a, from, until);
}

static void judge_absence(const struct history *h, struct absence a, struct findings *f)
{
    if (!history_covers(h, a.from) || !is_listed(h, &a, a.from)) {
        return;
    }

    const struct history_move *back = history_rehomed(h, a.device, a.from);
    a.until = min(a.until, h->end_us);
    if (back != NULL) {
        a.until = min(a.until, back->at);
    }

    /* After each fault that hindered it, the node gets its whole time again. */
    for (int64_t from = a.from; from < a.until;) {
        const int64_t due = deadline_us(h, &a, from);
        if (!is_listed(h, &a, min(due, a.until))) {
            f->left++;
            return;
        }
        if (due > a.until) {
            f->excused += from > a.from;
            return;
        }

        if (!is_excused(h, &a, from, due)) {
            a.until = due;
            if (f->stayed++ == 0 || due < f->first.until) {
                f->first = a;
            }
            return;
        }

        const int64_t change = disturbance_next_change_us(h, from);
        from = min(history_plus(change, h->topology->timers.phone_keepalive.us), due);
    }
}

/* The devices of a fleet that is dead or paused log no loss. */
static void judge_fleet(const struct history *h, const struct history_outage *o, struct findings *f)
{
    struct device_info info;
    for (struct device_id id = {1}; topology_device_place(h->topology, id, &info); id.v++) {
        const struct history_move *last = history_last_move(h, id, o->struck);
        if (!info.sip && proc_id_eq(info.fleet, o->proc) && last != NULL &&
            proc_id_some(last->node)) {
            judge_absence(
                h, (struct absence){id, o->proc, last->node, last->epoch, o->struck, o->until}, f);
        }
    }
}

/* -- The node follows the registry. -- */

/* When the node had applied the end of the session that it resets: a later epoch of the device, or
 * a snapshot that holds one. Returns the time of the reset if nothing shows an earlier one. */
static int64_t end_applied_us(const struct history *h, const struct event *reset)
{
    int64_t at = reset->at.us;
    int64_t index = INT64_MAX;
    for (uint32_t nth = history_owner_since(h, reset->device, at); nth-- > 0;) {
        const struct event *e = history_owner_change(h, reset->device, nth);
        const bool own = proc_id_eq(e->proc, reset->proc);
        if (own && e->epoch <= reset->epoch) {
            break;
        }
        if (e->epoch > reset->epoch) {
            index = min(index, event_applied_index(e));
        }
        if (own) {
            at = e->at.us;
        }
    }

    const struct event *e = history_last(h, EVENT_RAFT_SNAPSHOT, reset->proc, history_from(h, at));
    while (e != NULL && event_applied_index(e) >= index) {
        at = e->at.us;
        e = history_last(h, EVENT_RAFT_SNAPSHOT, reset->proc, (size_t)(e - h->events));
    }
    return at;
}

/* Whether the device may have asked the node for a new session by `at`. The node then keeps the old
 * one until that request is decided. */
static bool may_have_asked_again(const struct history *h, const struct event *reset, int64_t at)
{
    const int64_t until = at + 2 * history_clock_margin_us(h);
    int64_t granted = -1;
    int64_t asked = 0;

    EVENTS_EACH (e, history_until(h, history_device_events(h, reset->device), until)) {
        if (e->kind == EVENT_REGISTER_SENT && proc_id_eq(e->peer, reset->proc)) {
            asked = event_register_counter(e);
        } else if (e->kind == EVENT_REGISTER_ACKED && e->epoch == reset->epoch) {
            granted = event_register_counter(e);
        }
    }
    return asked != granted;
}

/* Since when, in from..until, the node's loop has run freely. */
static int64_t running_since(const struct history *h, struct proc_id node, int64_t from,
                             int64_t until)
{
    const uint32_t kinds = DISTURBANCE_DOWN | DISTURBANCE_DISK | DISTURBANCE_CLOCK;
    const int64_t since = disturbance_over_us(h, proc_set_of(node), kinds, from, until);

    const struct event *late =
        history_last(h, EVENT_LOOP_LATE, node, history_from(h, until + TOLERANCE_STAMP_SKEW_US));
    return min(late != NULL ? max(since, late->at.us) : since, until);
}

static void judge_reset(const struct history *h, const struct event *reset, struct findings *f)
{
    /* In an island a node serves by its own claim, whatever the registry says. */
    struct device_info info;
    if (topology_has_islands(h->topology) || !history_covers(h, reset->at.us) ||
        !topology_device_place(h->topology, reset->device, &info) || info.sip) {
        return;
    }

    const int64_t applied = end_applied_us(h, reset);
    const int64_t due =
        running_since(h, reset->proc, applied, reset->at.us) + TOLERANCE_ADMITTED_US;
    if (reset->at.us <= due) {
        f->ended++;
        return;
    }

    const int64_t earlier = applied - h->topology->timers.live_bound.us;
    if (h->gaps > 0 || outages_unlogged(h, info.fleet, earlier, due) ||
        may_have_asked_again(h, reset, due)) {
        f->undecided++;
    } else if (f->outlived++ == 0 || reset < f->late) {
        f->late = reset;
        f->late_us = reset->at.us - applied;
    }
}

/* -- The verdict. -- */

static void report(const struct history *h, const struct findings *f, struct check_result *ret)
{
    cases_excuse(&ret->cases, f->excused, "a fault hindered its node for as long as it was gone");
    cases_excuse(&ret->cases, f->undecided, "the device may have been registering there again");
    const enum verdict verdict = check_verdict(ret, f->left + f->ended, f->stayed + f->outlived);

    if (f->stayed > 0) {
        ret->example = (struct check_example){
            .at_us = f->first.until, .proc = f->first.node, .device = f->first.device};
        char device[CHECK_DEVICE_LEN];
        check_fail(ret,
                   "%llu %s gone, and stayed in the registry; "
                   "for example %s, which was still listed at %s after %lld ms",
                   COUNTED(f->stayed, "device was", "devices were"),
                   check_device_text(h, f->first.device, device),
                   topology_name(h->topology, f->first.node),
                   (long long)((f->first.until - f->first.from) / 1000));
    } else if (f->late != NULL) {
        ret->example = check_example_of(f->late);
        char device[CHECK_DEVICE_LEN];
        check_fail(ret,
                   "%llu %s outlived the registration; "
                   "for example %s kept %s for %lld ms after its own replica had dropped it",
                   COUNTED(f->outlived, "session", "sessions"),
                   topology_name(h->topology, f->late->proc),
                   check_device_text(h, f->late->device, device), (long long)(f->late_us / 1000));
    } else if (ret->cases.judged + cases_excused(&ret->cases) > 0) {
        check_report(ret, verdict, "%llu %s and %llu %s ended in time",
                     COUNTED(f->left, "abandoned registration", "abandoned registrations"),
                     COUNTED(f->ended, "outdated session", "outdated sessions"));
    } else {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "no device left its node");
    }
}

void check_reg_5(const struct history *h, struct check_result *ret)
{
    struct findings f = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_RESET_SENT) {
            judge_reset(h, e, &f);
        } else if (e->kind == EVENT_DEVICE_LOST && history_kind(h, e->proc) == PROC_FLEET &&
                   history_kind(h, e->peer) == PROC_NODE) {
            judge_absence(
                h, (struct absence){e->device, e->proc, e->peer, e->epoch, e->at.us, h->end_us},
                &f);
        }
    }
    for (uint32_t i = 0; i < h->outages_n; i++) {
        if (!h->outages[i].degraded && history_kind(h, h->outages[i].proc) == PROC_FLEET) {
            judge_fleet(h, &h->outages[i], &f);
        }
    }

    report(h, &f, ret);
}
