#include "cluster/recording/outside.h"

#include "tests/unit/good_run.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#define S INT64_C(1000000)

static struct event events[32];
static size_t n;
static uint64_t away;
static struct event *found;
static size_t found_n;

static struct event *add(enum event_kind kind, struct proc_id proc, int64_t at_s)
{
    struct event *e = &events[n++];
    *e = (struct event){
        .kind = kind, .proc = proc, .incarnation = {1}, .at = {at_s * S}, .wall_us = GOOD_WALL};
    return e;
}

static void ordered(enum event_kind kind, struct proc_id at_whom, const char *what, int64_t at_s)
{
    struct event *e = add(kind, GOOD_GUEST, at_s);
    e->peer = at_whom;
    e->value = 1;
    strcpy(e->text, what);
    event_complete(e);
}

/* pga and icma, with a session between them, since second 1; nothing of pga after second 10. */
static int set_up(void **state)
{
    (void)state;
    good_run_make();
    n = 0;
    away = 0;
    found_n = 0;
    add(EVENT_PROCESS_START, GOOD_ICMA, 0);
    add(EVENT_PROCESS_START, GOOD_PGA, 0);
    add(EVENT_LINK_UP, GOOD_ICMA, 1)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_PGA, 10);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    free(found);
    found = NULL;
    return 0;
}

static void look(void)
{
    outside_find(&good_topology, events, n, away, &found, &found_n);
}

static void is(size_t nth, enum event_kind kind, const char *what, int64_t at_us)
{
    assert_true(nth < found_n);
    assert_int_equal(found[nth].kind, kind);
    assert_int_equal(found[nth].peer.v, GOOD_PGA.v);
    assert_int_equal(found[nth].value, FAULT_TOLD_OUTSIDE);
    assert_string_equal(found[nth].text, what);
    assert_int_equal(found[nth].at.us, at_us);
}

static void test_outside__who_dies_and_comes_back_was_killed_when_he_was_lost(void **state)
{
    (void)state;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 2;
    add(EVENT_LINK_UP, GOOD_ICMA, 31)->peer = GOOD_PGA;
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "crash", 20 * S - 1);
}

static void test_outside__who_never_comes_back_was_killed_too(void **state)
{
    (void)state;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_ICMA, 40);
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "crash", 20 * S - 1);
}

static void test_outside__a_machine_that_was_off_is_no_crash(void **state)
{
    (void)state;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    struct event *again = add(EVENT_PROCESS_START, GOOD_PGA, 30);
    again->incarnation.v = 2;
    strcpy(again->text, OUTSIDE_BOOT);
    add(EVENT_LINK_UP, GOOD_ICMA, 31)->peer = GOOD_PGA;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 40)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_ICMA, 50);
    away = UINT64_C(1) << GOOD_PGA.v;
    look();
    assert_int_equal(found_n, 2);
    is(0, EVENT_FAULT, "power", 20 * S - 1);
    is(1, EVENT_FAULT, "power", 40 * S - 1);
}

static void lost(struct proc_id by, enum reason reason, int64_t at_s, int64_t silent_s)
{
    struct event *e = add(EVENT_LINK_DOWN, by, at_s);
    e->peer = GOOD_PGA;
    e->reason = reason;
    e->value = silent_s * S;
}

static void back(const char *how, int64_t at_s)
{
    struct event *e = add(EVENT_PROCESS_START, GOOD_PGA, at_s);
    e->incarnation.v = 2;
    strcpy(e->text, how);
}

/* It hangs up for nobody: the others notice one after the other, much later. */
static void test_outside__a_machine_was_off_since_it_was_heard_last(void **state)
{
    (void)state;
    lost(GOOD_ICMA, REASON_TIMEOUT, 30, 18);
    lost(GOOD_SUB1, REASON_TIMEOUT, 40, 27);
    lost(GOOD_PGB, REASON_TIMEOUT, 41, 30);
    back(OUTSIDE_BOOT, 60);
    lost(GOOD_ICMA, REASON_STALE_LINK, 70, 2); /* of the new life */
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "power", 13 * S);
}

static void test_outside__who_is_back_before_he_is_missed_is_lost_then(void **state)
{
    (void)state;
    static const char *const ends[][2] = {{OUTSIDE_BOOT, "power"}, {"", "crash"}};
    for (size_t i = 0; i < 2; i++) {
        free(found);
        n = 4;
        back(ends[i][0], 20);
        lost(GOOD_ICMA, REASON_STALE_LINK, 21, 7);
        lost(GOOD_SUB1, REASON_STALE_LINK, 22, 9);
        lost(GOOD_ICMA, REASON_STALE_LINK, 50, 4);
        look();
        assert_int_equal(found_n, 1);
        is(0, EVENT_FAULT, ends[i][1], 14 * S);
        assert_int_equal(found[0].wall_us, GOOD_WALL + 4 * S); /* his last word was in second 10 */
    }
}

static void test_outside__what_the_command_did_is_known(void **state)
{
    (void)state;
    ordered(EVENT_FAULT, GOOD_PGA, "stop", 12); /* it took its time */
    add(EVENT_PROCESS_STOP, GOOD_PGA, 19);
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 2;
    ordered(EVENT_FAULT, GOOD_PGA, "hang", 40);
    ordered(EVENT_HEAL, GOOD_PGA, "hang", 45);
    add(EVENT_LOOP_LATE, GOOD_PGA, 45)->value = 5 * S;
    look();
    assert_int_equal(found_n, 0);
}

static void test_outside__an_ordered_fault_excuses_no_later_one(void **state)
{
    (void)state;
    ordered(EVENT_FAULT, GOOD_PGA, "crash", 12);
    add(EVENT_PROCESS_START, GOOD_PGA, 15)->incarnation.v = 2;
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 3;
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "crash", 15 * S);
}

static void test_outside__who_stood_still_was_stopped(void **state)
{
    (void)state;
    add(EVENT_LOOP_LATE, GOOD_PGA, 20)->value = 4 * S;
    add(EVENT_LOOP_LATE, GOOD_PGA, 30)->value = S / 10; /* a busy machine */
    look();
    assert_int_equal(found_n, 2);
    is(0, EVENT_FAULT, "hang", 16 * S);
    is(1, EVENT_HEAL, "hang", 20 * S);
}

static void test_outside__who_is_only_quiet_or_cut_off_lives(void **state)
{
    (void)state;
    add(EVENT_LINK_UP, GOOD_SUB1, 11)->peer = GOOD_PGA;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_SUB1, 40); /* and still has its session */
    look();
    assert_int_equal(found_n, 0);
    free(found);
    ordered(EVENT_FAULT, GOOD_PGA, "partition 1", 41);
    add(EVENT_LINK_DOWN, GOOD_SUB1, 42)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_SUB1, 50);
    look();
    assert_int_equal(found_n, 0);
}

/* A recorder does so when it has nothing more to look up. */
static void test_outside__a_power_cut_is_dated_at_the_last_sign_of_life(void **state)
{
    (void)state;
    const struct event *cut = &events[n];
    ordered(EVENT_FAULT, GOOD_PGA, "power", 11);
    assert_false(outside_date_power_cuts(events, n));

    add(EVENT_MONITORS, GOOD_PGA, 12);
    assert_true(outside_date_power_cuts(events, n));
    assert_int_equal(cut->at.us, 12 * S);

    struct event *lost = add(EVENT_LINK_DOWN, GOOD_ICMA, 16);
    lost->peer = GOOD_PGA;
    lost->value = 3 * S;
    add(EVENT_PROCESS_START, GOOD_PGA, 30);
    add(EVENT_MONITORS, GOOD_PGA, 31);
    assert_true(outside_date_power_cuts(events, n));
    assert_int_equal(cut->at.us, 13 * S);
}

static void test_outside__who_hangs_up_lives(void **state)
{
    (void)state;
    struct event *e = add(EVENT_LINK_DOWN, GOOD_ICMA, 20);
    e->peer = GOOD_PGA;
    e->reason = REASON_STALE_LINK;
    add(EVENT_MONITORS, GOOD_ICMA, 40);
    look();
    assert_int_equal(found_n, 0);
}

static void test_outside__a_cluster_that_is_taken_down_is_not_broken(void **state)
{
    (void)state;
    add(EVENT_PROCESS_STOP, GOOD_PGA, 20);
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_PROCESS_STOP, GOOD_ICMA, 21);
    look();
    assert_int_equal(found_n, 0);
}

#define OUTSIDE_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static const struct CMUnitTest tests[] = {
    OUTSIDE_TEST(test_outside__who_dies_and_comes_back_was_killed_when_he_was_lost),
    OUTSIDE_TEST(test_outside__who_never_comes_back_was_killed_too),
    OUTSIDE_TEST(test_outside__a_machine_that_was_off_is_no_crash),
    OUTSIDE_TEST(test_outside__a_machine_was_off_since_it_was_heard_last),
    OUTSIDE_TEST(test_outside__who_is_back_before_he_is_missed_is_lost_then),
    OUTSIDE_TEST(test_outside__what_the_command_did_is_known),
    OUTSIDE_TEST(test_outside__an_ordered_fault_excuses_no_later_one),
    OUTSIDE_TEST(test_outside__who_stood_still_was_stopped),
    OUTSIDE_TEST(test_outside__who_is_only_quiet_or_cut_off_lives),
    OUTSIDE_TEST(test_outside__a_power_cut_is_dated_at_the_last_sign_of_life),
    OUTSIDE_TEST(test_outside__who_hangs_up_lives),
    OUTSIDE_TEST(test_outside__a_cluster_that_is_taken_down_is_not_broken),
};

UNIT_MAIN(tests);
