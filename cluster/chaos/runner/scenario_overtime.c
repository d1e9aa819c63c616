#include "cluster/chaos/runner/scenario_overtime.h"

#include "cluster/lab/operator/call_traffic.h"
#include "node/base/minmax.h"

#include <stdio.h>

/* The limits of steps were chosen for these mean times of a call. Each time is drawn up to 1.5
 * times its mean, and can begin again after a transfer or a failover. */
#define USUAL_PATIENCE_MS  20000
#define USUAL_RING_MS      1000
#define USUAL_TALK_MS      5000
#define USUAL_WRAPUP_MS    3000
#define LONGEST_CALL_TIMES 4

/* And for this mean time between two calls. One gap in 20,000 is ten times its mean. */
#define USUAL_GAP_MS      1000
#define LONGEST_GAP_TIMES 10

/* Virtual time is cheap, so a simulated `given` waits this much longer for a call. */
#define FIRST_CALL_MS 120000

static int64_t excess_us(struct duration mean, int64_t usual_ms)
{
    return max(mean.us - usual_ms * 1000, INT64_C(0));
}

/* The extra time for a step that waits for a call, on a site where calls are rare. */
static int64_t rarity_us(const struct topology_traffic *t, enum scenario_overtime_calls calls)
{
    const int64_t mps =
        t->agent_calls_mps + (calls == SCENARIO_OVERTIME_ANY_CALL ? t->phone_calls_mps : 0);
    if (mps == 0) {
        return 0;
    }
    return LONGEST_GAP_TIMES * excess_us(duration_ms(1000 * 1000 / mps), USUAL_GAP_MS);
}

/* The extra time for a step that waits until calls end, on a site with long simulated calls. A call
 * that a fickle agent lets ring is long too, and keeps that agent from the next one. */
static int64_t simulated_us(const struct scenario_step_state *st,
                            enum scenario_overtime_calls calls)
{
    const struct topology_traffic *t = &st->cluster->topology.traffic;
    if (t->agent_calls_mps == 0 && t->phone_calls_mps == 0) {
        return 0;
    }

    const int64_t rung_us =
        t->fickle_percent > 0 ? st->cluster->topology.timers.ring_timeout.us : 0;
    if (calls == SCENARIO_OVERTIME_ROUTED || calls == SCENARIO_OVERTIME_ANY_CALL) {
        /* A fickle agent lets the phone ring, and pauses for as long. */
        return 2 * rung_us + (st->traffic_off ? 0 : rarity_us(t, calls));
    }
    if (calls == SCENARIO_OVERTIME_NONE ||
        (calls == SCENARIO_OVERTIME_LAST_CALL && !st->traffic_off)) {
        return 0;
    }

    return LONGEST_CALL_TIMES *
           (excess_us(t->patience, USUAL_PATIENCE_MS) + excess_us(t->ring_mean, USUAL_RING_MS) +
            excess_us(t->talk_mean, USUAL_TALK_MS) + excess_us(t->wrapup_mean, USUAL_WRAPUP_MS) +
            rung_us);
}

struct duration scenario_overtime_grant(struct scenario_step_state *st,
                                        enum scenario_overtime_calls calls)
{
    struct duration more = {simulated_us(st, calls)};
    const bool needs_phones =
        calls != SCENARIO_OVERTIME_NONE && calls != SCENARIO_OVERTIME_ANY_CALL;
    const bool real = st->ops->world == NULL;

    if (calls == SCENARIO_OVERTIME_ANY_CALL && st->is_preparing && !real) {
        more.us += duration_ms(FIRST_CALL_MS).us;
    }
    if (needs_phones && real && call_traffic_end_by_hand(st->client, st->cluster)) {
        snprintf(st->detail, sizeof st->detail, "after the calls by hand were hung up");
        more.us += st->step->limit.us;
    }
    return more;
}
