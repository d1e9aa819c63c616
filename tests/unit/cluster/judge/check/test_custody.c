#include "cluster/judge/check/ledger/custody.h"

#include "tests/unit/cluster/judge/check/ledger_fixture.h"

#define KEY ((int64_t)4711 << 16)

/* A side writes a record of a call that no fleet logged; the time is in ms from T. */
static void writes(struct proc_id side, int64_t at_ms)
{
    struct event *e = good_run_event(EVENT_TCD_WRITTEN, side, T + at_ms * GOOD_MS);
    e->call = (struct call_id){0x700};
    e->device = (struct device_id){7};
    e->value = KEY;
}

static void fault(struct proc_id proc, const char *what, int64_t from_ms, int64_t until_ms)
{
    good_run_fault(EVENT_FAULT, proc, what, T + from_ms * GOOD_MS);
    good_run_fault(EVENT_HEAL, proc, what, T + until_ms * GOOD_MS);
}

static void dies(struct proc_id proc, int64_t at_ms)
{
    good_run_fault(EVENT_FAULT, proc, "crash", T + at_ms * GOOD_MS);
}

/* As if the run had ended with all outboxes empty. */
static size_t lost_when_delivered(void)
{
    struct custody custody;
    good_run_finish();
    good.delivered_us = T + 15000 * GOOD_MS;
    custody_find(&good, &custody);

    const size_t n = custody.lost_n;
    custody_free(&custody);
    history_free(&good);
    return n;
}

static uint64_t lost(void)
{
    reconcile();
    const uint64_t n = ledger.by_class[LEDGER_LOST];
    release();
    return n;
}

static void crashes(struct proc_id side, int64_t at_ms)
{
    dies(side, at_ms);
    good_run_event(EVENT_PROCESS_START, side, T + (at_ms + 500) * GOOD_MS);
}

TEST(test_custody__a_written_record_without_a_row_is_lost_although_no_fleet_saw_its_leg)
{
    char number[NUMBER_LEN];
    good_run_make();
    writes(GOOD_PGB, 0);
    reconcile();

    const struct ledger_entry *entry = &ledger.entries[ledger.entries_n - 1];
    assert_int_equal(ledger.by_class[LEDGER_LOST], 1);
    assert_int_equal(entry->found, LEDGER_LOST);
    assert_int_equal(ledger_entry_call(&good, entry).v, 0x700);
    assert_string_equal(ledger_entry_number(&good, entry, number), "1007");
    release();
}

TEST(test_custody__a_leg_inside_a_switch_is_not_unseen_if_its_record_was_written)
{
    switched();
    assert_int_equal(found_at(leg_at(200, 600)), LEDGER_UNSEEN);

    switched();
    writes(GOOD_PGA, 1500);
    assert_int_equal(found_at(leg_at(200, 600)), LEDGER_LOST);
}

TEST(test_custody__a_record_that_both_sides_wrote_is_lost_once)
{
    good_run_make();
    writes(GOOD_PGA, 0);
    writes(GOOD_PGB, 10);
    assert_int_equal(lost(), 1);
}

TEST(test_custody__the_row_of_another_pair_is_not_the_record)
{
    for (uint32_t pair = 5000; pair <= 5001; pair++) {
        good_run_make();
        writes(GOOD_PGB, 0);
        good_rows[good.rows_n++] = (struct history_row){.key = KEY, .pair = pair, .at_us = T};
        assert_int_equal(lost_when_delivered(), pair == 5000 ? 0 : 1);
    }
}

TEST(test_custody__only_the_writers_death_before_the_commit_excuses_a_record)
{
    good_run_make();
    writes(GOOD_PGB, 0);
    crashes(GOOD_PGB, 900);
    assert_int_equal(lost_when_delivered(), 0);

    good_run_make();
    writes(GOOD_PGB, 0);
    crashes(GOOD_PGB, 1100);
    assert_int_equal(lost_when_delivered(), 1);

    good_run_make();
    writes(GOOD_PGB, 0);
    crashes(GOOD_PGA, 100);
    assert_int_equal(lost_when_delivered(), 1);
}

TEST(test_custody__a_hang_or_a_stalled_disk_postpones_the_commit_and_a_cut_does_not)
{
    static const struct {
        const char *what;
        int64_t crash_ms;
        size_t lost;
    } cases[] = {{"hang", 5500, 0},
                 {"hang", 6500, 1},
                 {"disk_stall", 5500, 0},
                 {"disk_stall", 6500, 1},
                 {"partition", 5500, 1}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        writes(GOOD_PGB, 0);
        fault(GOOD_PGB, cases[i].what, 10, 5000);
        crashes(GOOD_PGB, cases[i].crash_ms);
        assert_int_equal(lost_when_delivered(), cases[i].lost);
    }
}

TEST(test_custody__a_record_written_just_after_a_disk_fault_waits_for_the_retry)
{
    static const struct {
        const char *what;
        int64_t crash_ms;
        size_t lost;
    } cases[] = {{"disk_full", 500, 0}, {"disk_full", 1000, 1}, {"hang", 500, 1}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        good.exact = true;
        fault(GOOD_PGB, cases[i].what, -3000, -100);
        writes(GOOD_PGB, 0);
        crashes(GOOD_PGB, cases[i].crash_ms);
        assert_int_equal(lost_when_delivered(), cases[i].lost);
    }
}

TEST(test_custody__a_record_waits_while_its_side_or_the_controller_is_down)
{
    const struct proc_id procs[] = {GOOD_PGB, GOOD_ICMA};
    for (size_t i = 0; i < 2; i++) {
        good_run_make();
        writes(GOOD_PGB, 0);
        dies(procs[i], 2000);
        assert_int_equal(lost(), 0);

        good_run_make();
        writes(GOOD_PGB, 0);
        dies(procs[i], 4000);
        assert_int_equal(lost(), 1);
    }
}

static uint64_t waiting(void)
{
    reconcile();
    const uint64_t n = ledger.waiting;
    release();
    return n;
}

/* The leg ends at 600 ms, and its side writes the record at once. */
static uint32_t leg_with_a_record_but_no_row(void)
{
    good_run_make();
    const uint32_t leg = leg_at(200, 600);
    struct event *e = good_run_event(EVENT_TCD_WRITTEN, GOOD_PGB, T + 700 * GOOD_MS);
    e->call = good_legs[leg].call;
    e->device = good_legs[leg].device;
    e->value = KEY;
    return leg;
}

TEST(test_custody__a_record_behind_a_dead_controller_is_waiting_and_its_leg_left_out)
{
    const uint32_t leg = leg_with_a_record_but_no_row();
    dies(GOOD_ICMA, 0);
    assert_int_equal(found_at(leg), LEDGER_LEFT_OUT);

    (void)leg_with_a_record_but_no_row();
    dies(GOOD_ICMA, 0);
    assert_int_equal(waiting(), 1);
}

TEST(test_custody__a_fault_beside_the_way_to_the_controller_lets_no_record_wait)
{
    (void)leg_with_a_record_but_no_row();
    good_run_cut(GOOD_PUB, true, 9, T - 5000 * GOOD_MS, HISTORY_FOREVER);
    good_run_cut(GOOD_ICMA, false, 9, T - 5000 * GOOD_MS, HISTORY_FOREVER);
    reconcile();

    assert_int_equal(ledger.waiting, 0);
    assert_int_equal(ledger.by_class[LEDGER_LOST], 1);
    release();
}

TEST(test_custody__a_record_of_the_last_seconds_may_be_on_its_way)
{
    good_run_make();
    writes(GOOD_PGB, (GOOD_END - T) / GOOD_MS - 2000);
    assert_int_equal(lost(), 0);
}
