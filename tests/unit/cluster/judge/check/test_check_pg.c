#include "cluster/judge/check/check.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

/* conforms: 40 */
TEST(test_check_pg__pg_1_catches_two_sides_under_one_epoch)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 60000 * GOOD_MS);
    e->peer = GOOD_PGA;
    e->value = 2;

    good_run_caught("PG-1");
}

TEST(test_check_pg__pg_2_catches_a_fail_back)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
    e->value = 3;
    e->value2 = 11;

    good_run_caught("PG-2");
}

TEST(test_check_pg__pg_2_allows_a_planned_switch_only_while_it_is_ordered)
{
    for (unsigned orders = 0; orders < 3; orders++) {
        good_run_make();
        for (unsigned i = 0; i < orders; i++) { /* the second one calls the switch off */
            good_run_event(EVENT_PG_HANDING_OVER, GOOD_PGB, (58000 + i) * GOOD_MS)->value = i == 0;
        }

        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, 59000 * GOOD_MS)->reason = REASON_PLANNED;
        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 3;
        e->value2 = 11;

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict,
                         orders == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* A controller side that was cut off returns with a grant that never reached its PG side. It
 * ends the older epoch, 2, of the active side. */
TEST(test_check_pg__pg_2_allows_a_switch_that_an_earlier_and_newer_grant_forces)
{
    const struct {
        int64_t earlier_epoch;
        enum event_kind answer;
        int64_t epoch;
        enum verdict verdict;
    } cases[] = {{4, EVENT_PG_REFUSED, 2, VERDICT_PASS},
                 {4, EVENT_PG_GRANTED, 6, VERDICT_PASS},
                 {4, EVENT_PG_GRANTED, 2, VERDICT_FAIL},
                 {1, EVENT_PG_REFUSED, 2, VERDICT_FAIL},
                 {1, EVENT_PG_GRANTED, 6, VERDICT_FAIL}};

    for (size_t c = 0; c < 2 * sizeof cases / sizeof cases[0]; c++) {
        const size_t i = c / 2;
        good_run_make();
        struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 19000 * GOOD_MS);
        e->peer = c % 2 == 0 ? GOOD_PGA : GOOD_PGB;
        e->value = cases[i].earlier_epoch;

        e = good_run_event(cases[i].answer, GOOD_ICMA, 59000 * GOOD_MS);
        e->peer = GOOD_PGB;
        e->value = cases[i].epoch;
        good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS)->value = 8;

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict, cases[i].verdict);
        history_free(&good);
    }
}

/* A side may stand down or be replaced for lack of a controller only while its link is still
 * down. */
TEST(test_check_pg__pg_2_allows_a_switch_while_the_controller_link_is_down)
{
    for (unsigned c = 0; c < 4; c++) {
        unsigned back = c & 1;
        good_run_make();
        for (unsigned up = 0; up <= back; up++) {
            struct event *link = good_run_event(up == 1 ? EVENT_LINK_UP : EVENT_LINK_DOWN, GOOD_PGB,
                                                (58000 + 500 * up) * GOOD_MS);
            link->peer = GOOD_ICMA;
            snprintf(link->text, sizeof link->text, "controller");
        }

        if ((c & 2) != 0) {
            struct event *granted = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 59000 * GOOD_MS);
            granted->peer = GOOD_PGA;
            granted->value = 3;
        } else {
            struct event *standby = good_run_event(EVENT_PG_STANDBY, GOOD_PGB, 59000 * GOOD_MS);
            standby->reason = REASON_NO_CONTROLLER;
        }

        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 3;
        e->value2 = 11;
        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict, back == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

TEST(test_check_pg__pg_2_takes_a_link_to_a_disabled_controller_side_for_none)
{
    for (int serves = 0; serves < 2; serves++) {
        good_run_make();
        good_run_event(EVENT_MDS_STATE, GOOD_ICMA, 58000 * GOOD_MS)->value =
            serves ? MDS_STATE_ISOLATED_ENABLED : MDS_STATE_ISOLATED_DISABLED;
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, 59000 * GOOD_MS)->reason = REASON_NO_CONTROLLER;

        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 3;
        e->value2 = 11;
        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict, serves ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

/* The log shows no lost link. pgb needs the controller, and does not need pub. */
TEST(test_check_pg__pg_2_allows_a_switch_after_a_cut_from_a_controller_side)
{
    for (unsigned needed = 0; needed < 2; needed++) {
        good_run_make();
        good_run_cut(GOOD_PGB, true, 9, 58000 * GOOD_MS, 61000 * GOOD_MS);
        good_run_cut(needed == 1 ? GOOD_ICMA : GOOD_PUB, false, 9, 58000 * GOOD_MS,
                     61000 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, 60000 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict,
                         needed == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* pgb has lost its link to one controller side, or to both, when pga is granted. */
TEST(test_check_pg__pg_2_requires_the_loss_of_both_controller_links)
{
    for (unsigned both = 0; both < 2; both++) {
        good_run_make();
        struct topology_proc *icmb = &good_topology.procs[good_topology.procs_n++];
        *icmb = good_topology.procs[GOOD_ICMA.v - 1];
        snprintf(icmb->name, sizeof icmb->name, "icmb");

        for (unsigned which = 0; which <= both; which++) {
            struct event *link = good_run_event(EVENT_LINK_DOWN, GOOD_PGB, 58000 * GOOD_MS);
            link->peer.v = which == 0 ? (uint16_t)good_topology.procs_n : GOOD_ICMA.v;
            snprintf(link->text, sizeof link->text, "controller");
        }

        struct event *granted = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 59000 * GOOD_MS);
        granted->peer = GOOD_PGA;
        granted->value = 3;
        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 3;
        e->value2 = 11;

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict, both == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* pgb's path to the controller is down from 58.0 s to 58.5 s, and the grant to pga is on disk at
 * 59.0 s. The grant is justified only if it was decided while the path was down at either end. */
TEST(test_check_pg__pg_2_judges_a_grant_by_the_time_of_its_decision)
{
    static const struct {
        int64_t took_ms;
        bool controller_sees_it_late;
        enum verdict verdict;
    } cases[] = {
        {600, false, VERDICT_PASS}, {400, false, VERDICT_FAIL},  {400, true, VERDICT_PASS},
        {200, true, VERDICT_FAIL},  {1200, false, VERDICT_FAIL},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        for (unsigned end = 0; end < 2; end++) {
            for (unsigned up = 0; up < 2; up++) {
                bool late = end == 1 && up == 1 && cases[i].controller_sees_it_late;
                struct event *link = good_run_event(up == 1 ? EVENT_LINK_UP : EVENT_LINK_DOWN,
                                                    end == 0 ? GOOD_PGB : GOOD_ICMA,
                                                    (58000 + 500 * up + 200 * late) * GOOD_MS);
                link->peer = end == 0 ? GOOD_ICMA : GOOD_PGB;
                snprintf(link->text, sizeof link->text, "controller");
            }
        }

        struct event *granted = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 59000 * GOOD_MS);
        granted->peer = GOOD_PGA;
        granted->value = 3;
        granted->value2 = cases[i].took_ms * GOOD_MS;
        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 3;
        e->value2 = 11;

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict, cases[i].verdict);
        history_free(&good);
    }
}

/* The controller stored a grant and died before sending it, so after its restart it grants the
 * active side a new epoch. A controller that stayed up, or was only cut off, has no such reason. */
TEST(test_check_pg__pg_2_allows_a_switch_after_a_controller_restart)
{
    enum { STAYED, CUT_OFF, DIED };
    for (unsigned what = STAYED; what <= DIED; what++) {
        good_run_make();
        if (what == DIED) {
            good_run_fault(EVENT_FAULT, GOOD_ICMA, "power", 55000 * GOOD_MS);
            good_run_event(EVENT_PROCESS_START, GOOD_ICMA, 57000 * GOOD_MS);
        } else if (what == CUT_OFF) {
            good_run_fault(EVENT_FAULT, GOOD_ICMA, "unplug", 55000 * GOOD_MS);
        }

        for (unsigned to = 0; to < 2; to++) {
            struct event *granted =
                good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, (59000 + to) * GOOD_MS);
            granted->peer = to == 0 ? GOOD_PGB : GOOD_PGA;
            granted->value = 4 + to;
        }

        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 5;
        e->value2 = 11;
        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict,
                         what == DIED ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* A grant by weight is justified only if both PG sides had lost the private link, and the grant
 * gives that reason. */
TEST(test_check_pg__pg_2_allows_a_switch_by_weight_without_a_private_link)
{
    enum { WEIGHED, ONE_END, TOGETHER, SILENT };
    for (unsigned what = WEIGHED; what <= SILENT; what++) {
        good_run_make();
        static const unsigned ends_down[] = {
            [WEIGHED] = 2, [ONE_END] = 1, [TOGETHER] = 0, [SILENT] = 2};
        unsigned ends = ends_down[what];
        for (unsigned end = 0; end < ends; end++) {
            struct event *link =
                good_run_event(EVENT_LINK_DOWN, end == 0 ? GOOD_PGA : GOOD_PGB, 57000 * GOOD_MS);
            link->peer = end == 0 ? GOOD_PGB : GOOD_PGA;
            snprintf(link->text, sizeof link->text, "private");
        }

        struct event *granted = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 59000 * GOOD_MS);
        granted->peer = GOOD_PGA;
        granted->value = 3;
        granted->reason = what == SILENT ? REASON_NONE : REASON_OUTWEIGHED;
        struct event *e = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS);
        e->value = 3;
        e->value2 = 11;

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict,
                         what == WEIGHED ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

static void note_link(enum event_kind kind, struct proc_id proc, struct proc_id peer,
                      const char *link, int64_t at_ms)
{
    struct event *e = good_run_event(kind, proc, at_ms * GOOD_MS);
    e->peer = peer;
    snprintf(e->text, sizeof e->text, "%s", link);
}

/* The active side, pgb, has restarted, and so has lost the private link without logging that. */
TEST(test_check_pg__pg_2_takes_a_restarted_side_for_unlinked_until_it_logs_the_link)
{
    for (unsigned relinked = 0; relinked < 2; relinked++) {
        good_run_make();
        note_link(EVENT_LINK_UP, GOOD_PGB, GOOD_PGA, "private", 40000);
        note_link(EVENT_LINK_DOWN, GOOD_PGA, GOOD_PGB, "private", 41000);
        good_run_event(EVENT_PROCESS_START, GOOD_PGB, 42000 * GOOD_MS);
        note_link(EVENT_LINK_UP, GOOD_PGB, GOOD_ICMA, "controller", 42001);
        good_run_activates(GOOD_PGB, GOOD_SUB2, 3, 43000 * GOOD_MS);
        if (relinked == 1) {
            note_link(EVENT_LINK_UP, GOOD_PGB, GOOD_PGA, "private", 44000);
        }

        struct event *granted = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 59000 * GOOD_MS);
        granted->peer = GOOD_PGA;
        granted->value = 4;
        granted->reason = REASON_OUTWEIGHED;
        good_run_activates(GOOD_PGA, GOOD_SUB1, 4, 60000 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict,
                         relinked == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

/* pga is granted, cut off and replaced. It becomes active before it learns of that, and then stands
 * down. PG-2 accepts this, also if pgb was granted twice meanwhile; but not if pga was never cut
 * off, was cut off long ago, or stays active. */
TEST(test_check_pg__pg_2_allows_a_cut_off_side_a_brief_stale_activation)
{
    enum { CUT_OFF, GRANTED_TWICE, NOT_CUT, LONG_AGO, GOES_ON, CASES };
    for (unsigned what = 0; what < CASES; what++) {
        good_run_make();
        int64_t healed = (what == LONG_AGO ? 40000 : 59000) * GOOD_MS;
        if (what != NOT_CUT) {
            good_run_fault(EVENT_FAULT, GOOD_PGA, "unplug", 38000 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_PGA, "unplug", healed);
        }
        if (what == GRANTED_TWICE) {
            good_run_activates(GOOD_PGB, GOOD_SUB2, 4, 50000 * GOOD_MS);
        }

        struct event *late = good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 55000 * GOOD_MS);
        late->at.us = healed + 1000 * GOOD_MS + (what == LONG_AGO ? 15000 * GOOD_MS : 0);
        late->value = what == GRANTED_TWICE ? 3 : 1; /* pgb is active under epoch 4 or 2 */
        late->value2 = 11;
        if (what != GOES_ON) {
            good_run_event(EVENT_PG_STANDBY, GOOD_PGA, late->at.us + 100 * GOOD_MS);
        }

        good_run_finish();
        bool knows = what == CUT_OFF || what == GRANTED_TWICE;
        const struct check_result *r = good_run_judged("PG-2");
        if (r->verdict != (knows ? VERDICT_PASS : VERDICT_FAIL)) {
            fail_msg("case %u: %s", what, r->observed);
        }
        history_free(&good);
    }
}

/* The active PG side hangs together with the controller side that granted it. The other controller
 * side never saw that epoch, and grants the other PG side an older one. */
TEST(test_check_pg__pg_2_allows_an_older_epoch_if_the_active_side_hangs)
{
    for (unsigned hangs = 0; hangs < 2; hangs++) {
        good_run_make();
        good_run_activates(GOOD_PGB, GOOD_SUB2, 4, 50000 * GOOD_MS);
        if (hangs == 1) {
            good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", 55000 * GOOD_MS);
        }
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, 60000 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict,
                         hangs == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check_pg__pg_2_allows_an_outweighed_side_only_if_its_own_node_had_no_lease)
{
    for (int own = 0; own < 2; own++) {
        good_run_make();
        const struct proc_id manager =
            topology_proc_of(good.topology, own ? GOOD_PGB : GOOD_PGA)->ctimanager_node;
        good_run_event(EVENT_LEASE_LOST, manager, 56000 * GOOD_MS);
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, 59000 * GOOD_MS)->reason = REASON_OUTWEIGHED;
        good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, 60000 * GOOD_MS)->value = 3;

        good_run_finish();
        assert_int_equal(good_run_judged("PG-2")->verdict, own ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}
