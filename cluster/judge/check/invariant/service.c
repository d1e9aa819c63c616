#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "node/base/proc_set.h"

#include <stdarg.h>

void service_fail(struct service_judge *s, enum service_case which, const struct event *e,
                  const char *format, ...)
{
    s->bad[which]++;

    va_list args;
    va_start(args, format);
    check_vexpect(&s->example, check_example_of(e), format, args);
    va_end(args);
}

struct key_index_row service_events_of(const struct history *h, struct device_id device,
                                       int64_t from, int64_t until)
{
    const struct key_index_row row = key_index_of(&h->index.by_device, device.v);
    const uint32_t first = key_index_before(row, history_from(h, from));
    const uint32_t end = key_index_before(row, history_from(h, until + 1));
    return first < end ? (struct key_index_row){row.at + first, end - first}
                       : (struct key_index_row){.n = 0};
}

bool service_is_release(const struct event *e)
{
    return e->kind == EVENT_CALL_END &&
           (e->reason == REASON_HUNG_UP || e->reason == REASON_ABANDONED ||
            e->reason == REASON_NO_ANSWER);
}

bool service_is_simulated(const struct history *h, struct device_id device, int64_t from,
                          int64_t until)
{
    struct agent_info agent;
    if (device.v > h->topology->phones_n) {
        return true;
    }
    if (topology_agent_by_device(h->topology, device, &agent) &&
        topology_driven(h->topology, agent.id)) {
        return false;
    }

    const struct key_index_row row = service_events_of(h, device, from, until);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (e->kind == EVENT_PHONE_TAKEN && device_id_eq(e->device, device)) {
            return false;
        }
    }
    return true;
}

/* Whether nothing has befallen the party, its fleet or its node since its call began. */
static bool was_spared(const struct calm *calm, const struct calm_period *p, const struct event *e,
                       int64_t begin, int64_t until)
{
    const struct history *h = calm->h;
    if (!calm_serves(calm, p, e->device, begin, until)) {
        return false;
    }
    if (begin >= p->from) {
        return true;
    }

    const struct proc_id server = history_server(h, e->device, begin);
    return e->kind != EVENT_CALL_PRESERVED && proc_id_some(server) &&
           history_healthy(h, e->proc, begin, until) && history_healthy(h, server, begin, until) &&
           history_healthy(h, call_id_owner(e->call), begin, until);
}

bool service_is_own_call(const struct calm *calm, struct call_id call, int64_t until)
{
    const struct history *h = calm->h;
    const struct calm_period *p = calm_during(calm, until - 2 * TOLERANCE_KEY_US, until);
    if (p == NULL || !p->acts || !proc_set_has(p->nodes, call_id_owner(call)) ||
        sip_history_in_call(h, call)) {
        return false;
    }

    const struct key_index_row row = key_index_of(&h->index.by_call, call.v);
    int64_t begin = 0;
    bool dialled = false;

    for (uint32_t i = 0; i < row.n && h->events[row.at[i]].at.us <= until; i++) {
        const struct event *e = &h->events[row.at[i]];
        const enum acts_change change = acts_change_of(h, e);
        if (!call_id_eq(e->call, call) || change == ACTS_NO_CHANGE) {
            continue;
        }

        if (begin == 0) {
            begin = e->at.us - TOLERANCE_KEY_US;
        }
        if (!was_spared(calm, p, e, begin, until) ||
            !service_is_simulated(h, e->device, begin, until)) {
            return false;
        }
        dialled = dialled || change == ACTS_DIALS;
    }
    return dialled;
}
