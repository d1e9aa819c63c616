#include "cluster/judge/check/invariant/check_sent_parts.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/client_facts.h"
#include "node/base/minmax.h"

#include <string.h>

#define VARIABLES_MAX 512 /* more than a call has room for */
#define SETTINGS_MAX  12  /* of one call, whose subsets are tried */

static bool is_same_pair(const struct history *h, struct proc_id a, struct proc_id b)
{
    return topology_proc_of(h->topology, a)->pair == topology_proc_of(h->topology, b)->pair;
}

/* Whether the side that became active at the event `active` had to have a copy of all that the
 * other side had at the event `since`. */
static bool had_copy(const struct history *h, size_t since, size_t active)
{
    const struct event *e = &h->events[since];
    const struct proc_id side = h->events[active].proc;
    const size_t copied = client_facts_last(h, EVENT_PG_SYNCED, side, active);
    const int64_t copied_us = h->events[copied].at.us;

    /* A copy from another activation of the other side does not count. */
    if (copied <= client_facts_last(h, EVENT_PG_ACTIVE, side, active) ||
        client_facts_last(h, EVENT_PG_STANDBY, e->proc, max(since, copied)) > min(since, copied) ||
        client_facts_last(h, EVENT_PROCESS_START, e->proc, max(since, copied)) >
            min(since, copied) ||
        client_facts_last(h, EVENT_PROCESS_START, side, active) > copied) {
        return false;
    }

    const int64_t from_us = min(copied_us, e->at.us),
                  sure_us = max(copied_us, e->at.us) + TOLERANCE_STATE_COPY_US;
    return sure_us < h->events[active].at.us &&
           !connectivity_hindered(h, e->proc, side, from_us, sure_us) &&
           !connectivity_hindered(h, side, e->proc, copied_us, h->events[active].at.us);
}

/* The next activation of either side of a pair after the event `since`; events_n if there is
 * none. */
static size_t next_active(const struct history *h, struct proc_id side, size_t since)
{
    size_t next = h->events_n;
    for (uint32_t v = 1; v <= h->topology->procs_n; v++) {
        const struct proc_id proc = {(uint16_t)v};
        const struct event *e = history_next(h, EVENT_PG_ACTIVE, proc, since + 1);
        if (e != NULL && is_same_pair(h, side, proc)) {
            next = min(next, (size_t)(e - h->events));
        }
    }
    return next;
}

/* Whether each switch between the setting of a variable and an event had to pass it on. */
static bool had_to_reach(const struct history *h, const struct event *set, const struct event *sent)
{
    size_t since = (size_t)(set - h->events);
    for (;;) {
        const struct proc_id holder = h->events[since].proc;
        const size_t active = next_active(h, holder, since);
        if (active > (size_t)(sent - h->events)) {
            return proc_id_eq(holder, sent->proc) &&
                   sent->at.us - set->at.us < TOLERANCE_VARIABLES_KEPT_US;
        }
        if (proc_id_eq(h->events[active].proc, holder) || !had_copy(h, since, active)) {
            return false;
        }
        since = active;
    }
}

static bool sets_variable_of(const struct history *h, const struct event *set,
                             const struct event *sent)
{
    return set->kind == EVENT_CALL_VARIABLE && call_id_eq(set->call, sent->call) &&
           history_kind(h, set->proc) == PROC_PG && is_same_pair(h, set->proc, sent->proc);
}

/* Whether the event has a value that nobody set. A switch may lose variables, but invents none. */
static bool is_invented(const struct history *h, const struct event *sent)
{
    const struct key_index_row events = history_call_events(h, sent->call);
    uint32_t hashes[SETTINGS_MAX];
    uint32_t n = 0;

    EVENTS_EACH (set, key_index_before(events, (size_t)(sent - h->events))) {
        if (!sets_variable_of(h, set, sent)) {
            continue;
        }
        if (n == SETTINGS_MAX || outages_unlogged(h, set->proc, set->at.us, sent->at.us)) {
            return false;
        }
        hashes[n++] = set->epoch;
    }

    for (uint32_t subset = 0; subset < 1u << n; subset++) {
        uint32_t digest = 0;
        for (uint32_t k = 0; k < n; k++) {
            digest += (subset >> k & 1) != 0 ? hashes[k] : 0;
        }
        if (digest == sent->epoch) {
            return false;
        }
    }
    return true;
}

void check_sent_variables_judge(const struct history *h, struct check_sent *tally,
                                const struct event *e)
{
    const struct key_index_row events = history_call_events(h, e->call);
    const char *names[VARIABLES_MAX] = {0};
    uint32_t names_n = 0, digest = 0;

    /* The last value of each variable counts. */
    EVENTS_EACH_BACK (set, key_index_before(events, (size_t)(e - h->events))) {
        if (!sets_variable_of(h, set, e)) {
            continue;
        }

        uint32_t k = 0;
        while (k < names_n && strcmp(names[k], set->text) != 0) {
            k++;
        }
        if (k < names_n) {
            continue;
        }
        if (names_n == VARIABLES_MAX || (!had_to_reach(h, set, e) && !is_invented(h, e))) {
            cases_excuse(&tally->cases, history_covers_call(h, e->call, e->at.us),
                         "a PG switch may have lost the variables of the call");
            return;
        }

        names[names_n++] = set->text;
        digest += set->epoch;
    }

    tally->variables += names_n > 0;
    tally->cases.judged += names_n > 0 && history_covers_call(h, e->call, e->at.us);
    if (digest != e->epoch && history_covers_call(h, e->call, e->at.us)) {
        check_sent_blame(h, tally, e, e->device, e->at.us,
                         "the call's variables are not those that were set", "");
    }
}
