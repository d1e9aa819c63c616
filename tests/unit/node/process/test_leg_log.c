#include "node/process/leg_log.h"

#include "tests/unit/unit.h"

static struct leg_entry written[2];

static void keep(void *, const struct leg_entry *entry)
{
    written[entry->end.us] = *entry;
}

/* An agent transfers a caller, and gets the same call back before any wrap-up of the first leg. */
TEST(test_leg_log__a_call_that_returns_to_a_phone_has_its_own_media_and_wrapup)
{
    static struct leg_log_wait waits[LEG_LOG_MAX];
    struct leg_log log;
    leg_log_init(&log, waits);
    log.write = keep;

    struct leg_entry leg = {.device = {1}, .call = {7}, .media_open = 1};
    struct media_report report = {.device = leg.device, .call = leg.call};
    for (leg.end.us = 0; leg.end.us < 2; leg.end.us++) {
        leg_log_add(&log, &leg, INSTANT_NEVER, true);
        report.received += 10;
        leg_log_media(&log, &report);
    }
    leg_log_wrapup(&log, leg.device, leg.call, "sold");
    leg_log_flush(&log, INSTANT_NEVER);

    assert_int_equal(written[0].received, 10);
    assert_int_equal(written[1].received, 20);
    assert_string_equal(written[0].wrapup, "");
    assert_string_equal(written[1].wrapup, "sold");
}
