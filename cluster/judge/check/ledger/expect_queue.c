#include "cluster/judge/check/ledger/expect_queue.h"

#include "node/base/event_values.h"
#include "node/base/minmax.h"

#define WHOLES   (EXPECT_WHOLES_MAX + 1)
#define OUTCOMES ((EXPECT_PARTIALS_MAX + 1) * WHOLES)

/* Each outcome of one set, added to each of the other. */
static uint64_t sum_of(uint64_t one, uint64_t other)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < OUTCOMES && one >> i != 0; i++) {
        for (uint32_t k = 0; k < OUTCOMES && other >> k != 0 && (one >> i & 1) != 0; k++) {
            const uint32_t wholes = i % WHOLES + k % WHOLES;
            if ((other >> k & 1) != 0 && wholes < WHOLES) {
                sum |= EXPECT_BIT(i / WHOLES + k / WHOLES, wholes);
            }
        }
    }
    return sum;
}

static void add_visit(const struct history *h, const struct expect_leg *visit, uint64_t *set,
                      uint64_t *exact)
{
    uint64_t own = 0;
    *set = sum_of(*set, expect_rows(h, visit, &own));
    *exact = sum_of(*exact, own);
}

uint64_t expect_queue_rows(const struct history *h, struct expect_leg *what, uint64_t *ret_exact)
{
    if (!what->at_point) {
        return expect_rows(h, what, ret_exact);
    }

    uint64_t set = EXPECT_BIT(0, 0);
    *ret_exact = set;

    EVENTS_EACH (e, history_call_events(h, what->leg->call)) {
        if (e->kind != EVENT_CALL_RETURNED ||
            !device_id_eq(event_call_returned_point(e), what->device)) {
            continue;
        }

        what->went_on = true;
        what->end_us = min(what->end_us, e->at.us);
        add_visit(h, what, &set, ret_exact);
        *what = expect_at_point(h, what->leg, what->pair, what->device, e->at.us);
    }

    add_visit(h, what, &set, ret_exact);
    return set;
}
