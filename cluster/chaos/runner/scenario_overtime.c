#include "cluster/chaos/runner/scenario_overtime.h"

#include "cluster/lab/operator/call_traffic.h"
#include "node/base/minmax.h"

#include <stdio.h>

/* A call lasts at most so many times the sum of its mean times. Each time is drawn up to 1.5 times
 * its mean, and can begin again after a transfer or a failover. */
#define LONGEST_CALL_TIMES 4

/* The limits of steps were chosen for this mean time between two calls. One gap in 20,000 is ten
 * times its mean. */
#define USUAL_GAP_MS      1000
#define LONGEST_GAP_TIMES 10

/* Virtual time is cheap, so a simulated `given` waits this much longer for a call. */
#define FIRST_CALL_MS 120000

#define SECOND_US 1000000

static bool has_traffic(const struct topology_traffic *t)
{
    return t->agent_calls_mps > 0 || t->phone_calls_mps > 0;
}

/* For how long a fickle agent lets the phone ring. */
static int64_t rung_us(const struct topology *t)
{
    return t->traffic.fickle_percent > 0 ? t->timers.ring_timeout.us : 0;
}

/* -- A step that waits for a call to begin. -- */

/* The extra time on a site where calls are rare. */
static int64_t rarity_us(const struct topology_traffic *t, enum scenario_overtime_calls calls)
{
    const int64_t mps =
        t->agent_calls_mps + (calls == SCENARIO_OVERTIME_ANY_CALL ? t->phone_calls_mps : 0);
    if (mps == 0) {
        return 0;
    }

    const int64_t excess_ms = max(1000 * 1000 / mps - USUAL_GAP_MS, INT64_C(0));
    return duration_ms(LONGEST_GAP_TIMES * excess_ms).us;
}

static int64_t next_call_us(const struct scenario_step_state *st,
                            enum scenario_overtime_calls calls)
{
    const struct topology *t = &st->cluster->topology;
    int64_t us = 0;

    /* A fickle agent lets the phone ring, and pauses for as long. */
    if (has_traffic(&t->traffic)) {
        us = 2 * rung_us(t) + (st->traffic_off ? 0 : rarity_us(&t->traffic, calls));
    }
    if (calls == SCENARIO_OVERTIME_ANY_CALL && st->is_preparing && st->ops->world != NULL) {
        us += duration_ms(FIRST_CALL_MS).us;
    }
    return us;
}

/* -- A step that waits for calls to end. -- */

static int64_t longest_call_us(const struct topology *t)
{
    const struct topology_traffic *traffic = &t->traffic;
    if (!has_traffic(traffic)) {
        return 0;
    }
    return LONGEST_CALL_TIMES * (traffic->patience.us + traffic->ring_mean.us +
                                 traffic->talk_mean.us + traffic->wrapup_mean.us + rung_us(t));
}

void scenario_overtime_note_calls(struct scenario_step_state *st)
{
    const int64_t began_us = st->until_us - st->step->limit.us;
    st->held_us = scenario_step_now_us(st) - began_us;
}

/* The step's limit counts from the end of the last call that has kept it waiting. For example, a
 * gateway goes home only without calls, and on a busy site its last caller may queue for 30 s. A
 * step `home` with 20 s then has 50 s, while a gateway that stays away without a call has 20 s. */
static int64_t last_call_us(const struct scenario_step_state *st)
{
    const int64_t whole_seconds_us = (st->held_us + SECOND_US - 1) / SECOND_US * SECOND_US;
    return min(whole_seconds_us, longest_call_us(&st->cluster->topology));
}

/* -- Both. -- */

static int64_t by_hand_us(struct scenario_step_state *st, enum scenario_overtime_calls calls)
{
    const bool needs_phones =
        calls != SCENARIO_OVERTIME_NONE && calls != SCENARIO_OVERTIME_ANY_CALL;
    if (!needs_phones || st->ops->world != NULL ||
        !call_traffic_end_by_hand(st->client, st->cluster)) {
        return 0;
    }

    snprintf(st->detail, sizeof st->detail, "after the calls by hand were hung up");
    return st->step->limit.us;
}

bool scenario_overtime_extend(struct scenario_step_state *st, enum scenario_overtime_calls calls)
{
    const bool awaits_call =
        calls == SCENARIO_OVERTIME_ROUTED || calls == SCENARIO_OVERTIME_ANY_CALL;
    int64_t us = awaits_call ? next_call_us(st, calls) : last_call_us(st);
    if (st->overtime.us == 0) {
        us += by_hand_us(st, calls);
    }

    if (us <= st->overtime.us) {
        return false;
    }
    st->overtime.us = us;
    return true;
}
