#include "cluster/judge/check/ledger/stored_rows.h"
#include "node/base/wiped.h"
#include "tests/unit/cluster/judge/check/good_icm.h"
#include "tests/unit/unit.h"

#include <stdio.h>

static struct stored_rows stored;

static void compare(void)
{
    good_run_finish();
    stored_rows_find(&good, &stored);
}

static void release(void)
{
    stored_rows_free(&stored);
    history_free(&good);
}

TEST(test_stored_rows__a_missing_row_is_found_by_call_and_phone)
{
    good_run_make();
    const struct history_leg leg = good_legs[GOOD_LEG_DONE];
    compare();
    assert_int_equal(stored.gone_n, 0);
    assert_int_equal(stored.rows_n, good.rows_n);
    assert_false(stored_rows_lost(&stored, leg.call, leg.device));
    release();

    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    compare();
    assert_int_equal(stored.gone_n, 1);
    assert_true(stored_rows_lost(&stored, leg.call, leg.device));
    assert_false(stored_rows_lost(&stored, leg.call, (struct device_id){GOOD_GATEWAY}));
    assert_false(stored_rows_lost(&stored, good_legs[GOOD_LEG_KEPT].call, leg.device));
    release();
}

TEST(test_stored_rows__a_row_dated_outside_the_run_is_not_missing)
{
    good_run_make();
    good.rows_all_n = good.rows_n--;
    compare();
    assert_int_equal(stored.gone_n, 0);
    release();
}

TEST(test_stored_rows__no_row_is_missing_if_the_database_was_not_read)
{
    good_run_make();
    good.rows_n = 0;
    good.rows_known = false;
    compare();
    assert_int_equal(stored.gone_n, 0);
    release();
}

TEST(test_stored_rows__a_recovery_key_used_twice_is_counted)
{
    good_run_make();
    struct event *again = good_run_event(EVENT_TCD_STORED, GOOD_ICMA, GOOD_END);
    again->value2 = good_rows[GOOD_ROW_DONE].recovery_key;
    compare();
    assert_int_equal(stored.twice, 1);
    release();
}

/* Both PG sides wrote the row of a failure, and icmb stored one of them before it received the
 * other. `ordered` is that row's RecoveryKey minus that of the row that stayed. */
static void store_other_row(struct history_leg *leg, struct call_id call, int64_t ordered)
{
    good_icm_row(leg, 1, 30000 * GOOD_MS);
    const struct history_row *row = &good_rows[good.rows_n - 1];

    struct event *e = good_run_event(EVENT_TCD_STORED, GOOD_ICMB, 29000 * GOOD_MS);
    e->call = call;
    e->device = leg->device;
    e->value = row->key;
    e->value2 = row->recovery_key + ordered;
}

static void replace_row(int64_t ordered)
{
    good_icm_begin("controller-fails");
    struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
    store_other_row(leg, leg->call, ordered);
    compare();
}

/* icmb stores a row, starts again, and stores one of the same leg. */
static void store_around_start(const char *text, int64_t ordered)
{
    good_icm_begin("controller-fails");
    struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
    store_other_row(leg, leg->call, ordered);

    struct event *start = good_run_event(EVENT_PROCESS_START, GOOD_ICMB, 29500 * GOOD_MS);
    snprintf(start->text, sizeof start->text, "%s", text);
    compare();
}

TEST(test_stored_rows__only_a_logger_that_lost_its_disk_stores_a_row_again_and_none_may_vanish)
{
    store_around_start(WIPED_START_TEXT, 0);
    assert_int_equal(stored.twice + stored.gone_n, 0);
    release();

    store_around_start("", 0);
    assert_int_equal(stored.twice, 1);
    release();

    store_around_start(WIPED_START_TEXT, -5);
    assert_int_equal(stored.gone_n, 1);
    release();
}

TEST(test_stored_rows__a_logger_that_abstains_has_lost_its_rows_unless_it_is_new)
{
    static const struct {
        const char *why;
        int64_t ordered;
        uint64_t twice, gone;
    } rows[] = {
        {WIPED_WHY_NO_LOG, 0, 0, 0}, {WIPED_WHY_NEW, 0, 1, 0}, {WIPED_WHY_NO_LOG, -5, 0, 1}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        good_icm_begin("controller-fails");
        struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
        store_other_row(leg, leg->call, rows[i].ordered);

        struct event *e = good_run_event(EVENT_ABSTAINS, GOOD_ICMB, 29500 * GOOD_MS);
        e->value = 1;
        snprintf(e->text, sizeof e->text, "%s", rows[i].why);
        compare();

        assert_int_equal(stored.twice, rows[i].twice);
        assert_int_equal(stored.gone_n, rows[i].gone);
        release();
    }
}

TEST(test_stored_rows__a_record_may_be_delivered_again_only_after_a_lost_disk)
{
    const struct proc_id sides[] = {GOOD_PGA, GOOD_PGB};
    for (unsigned lost = 0; lost <= 1; lost++) {
        for (unsigned writers = 1; writers <= 2; writers++) {
            good_icm_begin("controller-fails");
            struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
            store_other_row(leg, leg->call, -5);
            for (unsigned i = 0; i < writers; i++) {
                struct event *e = good_run_event(EVENT_TCD_WRITTEN, sides[i], 28500 * GOOD_MS);
                e->call = leg->call;
                e->value = good_rows[good.rows_n - 1].key;
            }

            struct event *start = good_run_event(EVENT_PROCESS_START, GOOD_ICMB, 29500 * GOOD_MS);
            snprintf(start->text, sizeof start->text, "%s", lost ? WIPED_START_TEXT : "");
            compare();

            assert_int_equal(stored.gone_n, lost && writers == 1 ? 0 : 1);
            release();
        }
    }
}

TEST(test_stored_rows__a_row_replaced_by_a_lower_recovery_key_is_not_missing)
{
    replace_row(5);
    assert_int_equal(stored.gone_n, 0);
    release();

    replace_row(-5);
    assert_int_equal(stored.gone_n, 1);
    release();
}

TEST(test_stored_rows__a_row_may_be_replaced_by_that_of_the_call_which_its_leg_moved_to)
{
    const struct call_id consultation = {0x102};
    for (unsigned moved = 0; moved <= 1; moved++) {
        good_icm_begin("controller-fails");
        struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
        if (moved) {
            leg->moved_from = consultation;
        }
        store_other_row(leg, consultation, 5);

        compare();
        assert_int_equal(stored.gone_n, moved ? 0 : 1);
        release();
    }
}

TEST(test_stored_rows__a_row_of_another_pair_replaces_none)
{
    good_icm_begin("controller-fails");
    struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
    store_other_row(leg, leg->call, 5);
    good_rows[good.rows_n - 1].pair++;

    compare();
    assert_int_equal(stored.gone_n, 1);
    release();
}
