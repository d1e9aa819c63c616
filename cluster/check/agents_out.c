#include "cluster/check/agents_out.h"

#include "cluster/check/phones_out.h"

static bool is_back(const struct event *e)
{
    return e->kind == EVENT_AGENT_STATE && e->value2 != AGENT_STATE_LOGGED_OFF &&
           e->value2 != AGENT_STATE_UNKNOWN;
}

static void add(struct agents_out *out, int64_t time)
{
    out->together += time;
    out->longest = time > out->longest ? time : out->longest;
}

/* The PG may hear that a phone was lost when it has another server already. A loss from before the
 * agent's last logout was told then. */
static int64_t lost_since(const struct history *h, struct device_id phone, int64_t at, int64_t told)
{
    uint32_t n = history_moves(h, phone, at);
    const struct history_move *before =
        n > 2 ? &h->moves[h->moves_of[phone.v].first + n - 2] : NULL;
    bool late = before != NULL && !proc_id_some(before->node) && before->at > told &&
                at - before->at < h->topology->timers.fallback_watch.us;
    return phones_out_since(h, phone, late ? before->at : at);
}

struct agents_out agents_out_find(const struct history *h)
{
    struct agents_out out = {0};
    const struct history_outage *fault = history_fault(h);
    for (uint32_t i = 0; fault != NULL && i < topology_agents_total(h->topology); i++) {
        struct agent_info info;
        int64_t since = HISTORY_FOREVER; /* FOREVER: at work */
        int64_t told = INT64_MIN;        /* his last logout */
        if (!topology_agent(h->topology, i, &info)) {
            continue;
        }
        struct key_index_row row = key_index_of(&h->index.by_value, info.id.v);
        for (uint32_t k = 0; k < row.n; k++) {
            const struct event *e = &h->events[row.at[k]];
            if (e->kind == EVENT_AGENT_LOGOUT && e->at.us >= fault->from &&
                e->value2 == LOGOUT_PHONE_LOST && since == HISTORY_FOREVER) {
                int64_t lost = lost_since(h, info.device, e->at.us, told);
                int64_t free = history_busy_until(h, info.device, lost);
                since = free > lost ? free : lost;
                told = e->at.us;
            } else if (since != HISTORY_FOREVER && is_back(e) && e->value == info.id.v) {
                add(&out, e->at.us > since ? e->at.us - since : 0);
                since = HISTORY_FOREVER;
            }
        }
        if (since != HISTORY_FOREVER) {
            add(&out, h->end_us > since ? h->end_us - since : 0);
        }
        out.agents += told != INT64_MIN ? 1 : 0;
    }
    return out;
}
