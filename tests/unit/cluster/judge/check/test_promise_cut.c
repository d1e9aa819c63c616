#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define FIRST_END  (GOOD_FAULT + 5000 * GOOD_MS)
#define SECOND     (GOOD_FAULT + 10000 * GOOD_MS)
#define SECOND_END (GOOD_FAULT + 20000 * GOOD_MS)

static void cut(enum event_kind kind, const char *what, int64_t at)
{
    good_run_fault(kind, GOOD_PGA, what, at);
    good_run_fault(kind, GOOD_PGB, what, at);
}

static void misses(struct proc_id side, struct proc_id peer, int64_t at)
{
    struct event *e = good_run_event(EVENT_LINK_DOWN, side, at);
    e->peer = peer;
    snprintf(e->text, sizeof e->text, "private");
}

static void cut_private(int64_t from, int64_t until)
{
    cut(EVENT_FAULT, "partition private", from);
    misses(GOOD_PGA, GOOD_PGB, from + 450 * GOOD_MS);
    misses(GOOD_PGB, GOOD_PGA, from + 520 * GOOD_MS);
    good_run_routed(5001, GOOD_PGA, 0x101, from + 3000 * GOOD_MS);
    cut(EVENT_HEAL, "partition private", until);
}

/* Two cuts of the private network: side A stays active in the first, side B takes over in the
 * second. */
static void make(void)
{
    good_run_begin("private-cut");
    cut_private(GOOD_FAULT, FIRST_END);
    cut_private(SECOND, SECOND_END);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, SECOND + 1000 * GOOD_MS);
    good_run_activates(GOOD_PGB, GOOD_SUB2, 2, SECOND + 2000 * GOOD_MS);
    good_run_event(EVENT_PG_SYNCED, GOOD_PGA, SECOND_END + 300 * GOOD_MS)->peer = GOOD_PGB;
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

static void all_pass(const char *const *ids, size_t n)
{
    good_run_finish();
    for (size_t i = 0; i < n; i++) {
        const struct check_result *r = good_run_judged(ids[i]);
        if (r->verdict != VERDICT_PASS) {
            fail_msg("%s: %s: %s", ids[i], check_verdict_text(r->verdict), r->observed);
        }
    }
    history_free(&good);
}

TEST(test_promise_cut__a_good_run_passes)
{
    static const char *const ids[] = {"S9-NOTICED", "S9-KEEPS",   "S9-HEAVIER", "S9-ONE-ACTIVE",
                                      "S9-ROUTED",  "S9-STANDBY", "S9-PG-STAYS"};
    make();
    all_pass(ids, sizeof ids / sizeof ids[0]);
}

TEST(test_promise_cut__a_side_that_does_not_detect_the_cut_is_caught)
{
    make();
    good_run_find(EVENT_LINK_DOWN, GOOD_PGB, SECOND)->kind = EVENT_LINK_UP;
    good_run_caught("S9-NOTICED");
}

TEST(test_promise_cut__a_switch_between_sides_of_equal_weight_is_caught)
{
    make();
    good_run_event(EVENT_PG_ACTIVE, GOOD_PGB, GOOD_FAULT + 2000 * GOOD_MS)->value = 2;
    good_run_caught("S9-KEEPS");
}

TEST(test_promise_cut__a_heavier_side_that_does_not_take_over_is_caught)
{
    make();
    good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, SECOND)->at.us = SECOND_END + 100 * GOOD_MS;
    good_run_caught("S9-HEAVIER");
}

TEST(test_promise_cut__a_grant_under_an_older_epoch_is_caught)
{
    make();
    struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, SECOND + 4000 * GOOD_MS);
    e->peer = GOOD_PGA;
    e->value = 1;

    good_run_caught("S9-ONE-ACTIVE");
}

TEST(test_promise_cut__two_sides_of_one_epoch_are_caught)
{
    make();
    good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, SECOND + 4000 * GOOD_MS)->value = 2;
    good_run_caught("S9-ONE-ACTIVE");
}

TEST(test_promise_cut__a_cut_without_calls_is_caught)
{
    make();
    good_run_find(EVENT_ROUTED, GOOD_ICMA, SECOND)->value2 = ROUTE_NONE;
    good_run_caught("S9-ROUTED");
}

TEST(test_promise_cut__a_standby_that_never_syncs_is_caught)
{
    make();
    good_run_find(EVENT_PG_SYNCED, GOOD_PGA, SECOND_END)->kind = EVENT_LINK_UP;
    good_run_caught("S9-STANDBY");
}

TEST(test_promise_cut__a_pg_that_fails_back_is_caught)
{
    make();
    good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, SECOND_END + 5000 * GOOD_MS)->value = 3;
    good_run_caught("S9-PG-STAYS");
}

/* Side A loses the visible network only. */
static void make_visible(void)
{
    good_run_begin("visible-cut");
    cut(EVENT_FAULT, "partition", GOOD_FAULT);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, GOOD_FAULT + 700 * GOOD_MS);
    good_run_activates(GOOD_PGB, GOOD_SUB2, 2, GOOD_FAULT + 2000 * GOOD_MS);
    cut(EVENT_HEAL, "partition", SECOND);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_promise_cut__a_takeover_after_a_visible_network_cut_passes)
{
    static const char *const ids[] = {"S10-LETS-GO", "S10-TAKEN", "S10-ONE-ACTIVE"};
    make_visible();
    all_pass(ids, sizeof ids / sizeof ids[0]);
}

TEST(test_promise_cut__a_cut_off_side_that_stays_active_is_caught)
{
    make_visible();
    good_run_find(EVENT_PG_STANDBY, GOOD_PGA, GOOD_FAULT)->kind = EVENT_LINK_UP;
    good_run_caught("S10-LETS-GO");
}

TEST(test_promise_cut__a_side_active_without_all_monitors_is_caught)
{
    make_visible();
    good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, GOOD_FAULT)->value2 = 10;
    good_run_caught("S10-TAKEN");
}

TEST(test_promise_cut__more_than_32_cuts_are_inconclusive)
{
    good_run_begin("private-cut");
    for (int64_t i = 0; i < 33; i++) {
        cut(EVENT_FAULT, "partition private", GOOD_FAULT + i * 1000 * GOOD_MS);
        cut(EVENT_HEAL, "partition private", GOOD_FAULT + (i * 1000 + 500) * GOOD_MS);
    }

    good_run_finish();
    const struct check_result *r = good_run_judged("S9-NOTICED");
    assert_int_equal(r->verdict, VERDICT_INCONCLUSIVE);
    assert_non_null(strstr(r->observed, "more than 32 cuts"));
    history_free(&good);
}

TEST(test_promise_cut__a_side_may_let_go_before_its_second_network_is_cut)
{
    static const char *const ids[] = {"S11-LETS-GO"};
    make_visible();
    good_scenario = "both-cut";
    cut_private(GOOD_FAULT + 1000 * GOOD_MS, SECOND);
    all_pass(ids, 1);

    make_visible();
    good_scenario = "both-cut";
    cut_private(GOOD_FAULT + 1000 * GOOD_MS, SECOND);
    good_run_find(EVENT_PG_STANDBY, GOOD_PGA, GOOD_FAULT)->at.us = SECOND + GOOD_MS;
    good_run_caught("S11-LETS-GO");
}

TEST(test_promise_cut__virtual_time_has_no_slack_for_noticing_a_cut)
{
    static const char *const ids[] = {"S9-NOTICED"};
    make();
    good_run_find(EVENT_LINK_DOWN, GOOD_PGB, SECOND)->at.us = SECOND + 1000 * GOOD_MS;
    all_pass(ids, 1);

    good.exact = true;
    good_run_caught("S9-NOTICED");
}

#define PGC ((struct proc_id){9})
#define PGD ((struct proc_id){10})

/* Cut the active side of a second pair off from all other processes, `times` times. The first pair
 * is in the other part of each cut, and has no reason to switch. */
static void make_second_pair(const char *scenario, uint32_t times)
{
    good_run_begin(scenario);
    good_topology.procs_n = PGD.v;
    for (uint16_t i = 0; i < 2; i++) {
        struct topology_proc *p = &good_topology.procs[PGC.v - 1 + i];
        *p = good_topology.procs[GOOD_PGA.v - 1 + i];
        p->pair = 5001;
        p->name[2] = (char)('c' + i);
    }
    good_run_activates(PGC, GOOD_SUB1, 1, GOOD_FAULT - 5000 * GOOD_MS);

    for (uint32_t i = 0; i < times; i++) {
        const int64_t at = GOOD_FAULT + i * 10000 * GOOD_MS;
        for (struct proc_id proc = {1}; proc.v <= PGD.v; proc.v++) {
            good_run_cut(proc, proc_id_eq(proc, PGC), i + 1, at, at + 5000 * GOOD_MS);
        }
    }

    good_run_event(EVENT_PG_STANDBY, PGC, GOOD_FAULT + 700 * GOOD_MS);
    good_run_activates(PGD, GOOD_SUB2, 2, GOOD_FAULT + 2000 * GOOD_MS);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_promise_cut__a_cut_of_the_second_pair_is_judged_at_that_pair)
{
    static const char *const ids[] = {"S10-LETS-GO", "S10-TAKEN"};
    make_second_pair("visible-cut", 1);
    all_pass(ids, 2);

    make_second_pair("visible-cut", 1);
    good_run_find(EVENT_PG_STANDBY, PGC, GOOD_FAULT)->proc = GOOD_PGA;
    good_run_caught("S10-LETS-GO");
}

TEST(test_promise_cut__routes_of_the_first_pair_are_no_evidence_for_the_second)
{
    const struct {
        const char *scenario, *id;
        uint32_t cuts;
    } runs[] = {{"visible-cut", "S10-ROUTED", 1}, {"link-flaps", "S16-ROUTED", 2}};

    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        make_second_pair(runs[i].scenario, runs[i].cuts);
        good_run_routed(5001, GOOD_PGA, 0x101, GOOD_FAULT + 3000 * GOOD_MS);
        good_run_routed(5002, GOOD_PGA, 0x102, GOOD_FAULT + 20000 * GOOD_MS);
        good_run_caught(runs[i].id);
    }
}

TEST(test_promise_cut__repeated_cuts_of_the_second_pair_are_judged_at_that_pair)
{
    static const char *const ids[] = {"S16-TAKEN"};
    make_second_pair("link-flaps", 2);
    all_pass(ids, 1);

    make_second_pair("link-flaps", 2);
    good_run_find(EVENT_PG_ACTIVE, PGD, GOOD_FAULT)->proc = GOOD_PGB;
    good_run_caught("S16-TAKEN");
}
