/* The judges on long runs, with more switches, epochs and providers than fit a small fixed
 * table. */
#include "cluster/judge/check/check.h"
#include "cluster/judge/check/ledger/ledger.h"

#include "tests/unit/cluster/judge/check/switches.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

/* Judge TCD-1 for a call of agent 5007 that outlives `switches` PG switches, and has `cut_rows`
 * partial rows and a final one. */
static const struct check_result *call_over(uint32_t switches, uint32_t cut_rows,
                                            struct ledger *ret_ledger)
{
    switches_make(switches);
    struct history_leg *leg =
        good_run_talk(5007, 0x107, 25000 * GOOD_MS, SWITCHES_AT(switches) - 200 * GOOD_MS);
    good.legs_n--; /* drop the caller's leg */

    for (uint32_t i = 0; i <= cut_rows; i++) {
        bool last = i == cut_rows;
        int64_t at = last ? leg->end_us + 1000 * GOOD_MS : SWITCHES_AT(i) + 1000 * GOOD_MS;
        struct history_row *row = good_run_row(leg, 700 + i, at);
        row->partial = !last;
        row->disposition = last ? 13 : 27;
    }

    good_run_event(EVENT_LINK_UP, GOOD_FLEET, SWITCHES_AT(switches + 10))->peer = GOOD_SUB1;
    good_run_finish();
    ledger_make(&good, ret_ledger);
    return good_run_judged("TCD-1");
}

TEST(test_long_run__a_call_has_one_cut_record_for_each_switch_that_it_outlived)
{
    struct ledger l;
    assert_int_equal(call_over(15, 15, &l)->verdict, VERDICT_PASS);
    assert_int_equal(l.entries[0].found, LEDGER_SPLIT);
    assert_int_equal(l.entries[0].rows_n, 16);
    for (uint32_t i = 0; i < 16; i++) {
        assert_int_equal(l.entries[0].rows[i], i);
    }
    ledger_free(&l);
    history_free(&good);
}

TEST(test_long_run__two_active_sides_are_caught_after_many_epochs)
{
    const int64_t epochs = 700;
    good_run_begin(NULL);

    for (int64_t epoch = 2; epoch <= epochs; epoch++) {
        struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, SWITCHES_AT(epoch));
        e->peer = GOOD_PGA;
        e->value = epoch;
    }

    good_run_event(EVENT_PG_ACTIVE, GOOD_PGB, SWITCHES_AT(epochs + 1))->value = epochs;
    good_run_caught("PG-1");
}

TEST(test_long_run__an_event_applied_twice_is_caught_after_many_providers)
{
    good_run_begin(NULL);

    for (int64_t provider = 1; provider <= 400; provider++) {
        for (int64_t again = 0; again <= (provider == 400 ? 1 : 0); again++) {
            struct event *e = good_run_event(EVENT_CTI_APPLIED, GOOD_PGA,
                                             SWITCHES_AT(provider) + again * GOOD_MS);
            e->value = 3;
            e->value2 = 1000 + provider;
        }
    }

    good_run_caught("CTI-1");
}
