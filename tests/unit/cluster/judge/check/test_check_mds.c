#include "tests/unit/cluster/judge/check/good_icm.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define ALONE (GOOD_FAULT + 500 * GOOD_MS)
#define LOST  (GOOD_FAULT + 2000 * GOOD_MS)

static void path(enum event_kind kind, struct proc_id side, struct proc_id pg, int64_t at)
{
    struct event *e = good_run_event(kind, side, at);
    e->peer = pg;
    snprintf(e->text, sizeof e->text, "controller");
}

/* The controller side serves alone with paths from both PG sides, and then loses the one from
 * pga. */
static void loses_pga(struct proc_id side)
{
    good_icm_begin("controller-fails");
    path(EVENT_LINK_UP, side, GOOD_PGA, 200 * GOOD_MS);
    path(EVENT_LINK_UP, side, GOOD_PGB, 200 * GOOD_MS);
    good_icm_becomes(side, MDS_STATE_ISOLATED_ENABLED, ALONE);
    path(EVENT_LINK_DOWN, side, GOOD_PGA, LOST);
}

static void routes_later(struct proc_id side)
{
    good_run_event(EVENT_ROUTED, side, LOST + 3000 * GOOD_MS);
}

static void expect(enum verdict verdict)
{
    good_run_finish();
    assert_int_equal(good_run_judged("MDS-1")->verdict, verdict);
    history_free(&good);
}

TEST(test_check_mds__a_side_that_stops_when_it_loses_the_majority_passes)
{
    loses_pga(GOOD_ICMB);
    good_icm_becomes(GOOD_ICMB, MDS_STATE_ISOLATED_DISABLED, LOST + GOOD_MS);
    path(EVENT_LINK_UP, GOOD_ICMB, GOOD_PGA, GOOD_RETURN);
    expect(VERDICT_PASS);
}

TEST(test_check_mds__a_side_that_goes_on_without_the_majority_is_caught)
{
    loses_pga(GOOD_ICMB);
    routes_later(GOOD_ICMB);
    good_run_caught("MDS-1");

    loses_pga(GOOD_ICMB);
    path(EVENT_LINK_UP, GOOD_ICMB, GOOD_PGA, LOST + 10 * GOOD_MS);
    good_run_caught("MDS-1");
}

TEST(test_check_mds__half_of_the_pg_sides_is_a_majority_for_side_a)
{
    loses_pga(GOOD_ICMA);
    routes_later(GOOD_ICMA);
    expect(VERDICT_PASS);

    loses_pga(GOOD_ICMA);
    path(EVENT_LINK_DOWN, GOOD_ICMA, GOOD_PGB, LOST + GOOD_MS);
    routes_later(GOOD_ICMA);
    good_run_caught("MDS-1");
}

TEST(test_check_mds__with_pg_counts_once_one_path_counts_for_the_pair)
{
    loses_pga(GOOD_ICMB);
    good_topology.policies.pg_counts_once = true;
    routes_later(GOOD_ICMB);
    expect(VERDICT_PASS);
}

TEST(test_check_mds__a_side_that_is_paused_before_it_can_stop_passes)
{
    loses_pga(GOOD_ICMB);
    good_run_fault(EVENT_FAULT, GOOD_ICMB, "hang", LOST + 1);
    good_run_fault(EVENT_HEAL, GOOD_ICMB, "hang", GOOD_RETURN);
    good_icm_becomes(GOOD_ICMB, MDS_STATE_ISOLATED_DISABLED, GOOD_RETURN + GOOD_MS);
    expect(VERDICT_PASS);
}

TEST(test_check_mds__a_violation_in_an_incomplete_recording_is_inconclusive)
{
    loses_pga(GOOD_ICMB);
    routes_later(GOOD_ICMB);
    good.gaps = 1;
    expect(VERDICT_INCONCLUSIVE);
}

TEST(test_check_mds__an_empty_run_is_inconclusive)
{
    good_icm_begin("controller-fails");
    good.events_n = 0;
    expect(VERDICT_INCONCLUSIVE);
}

TEST(test_check_mds__mds_1_does_not_apply_to_a_simplex_controller)
{
    good_run_make();
    expect(VERDICT_DOES_NOT_APPLY);
}
