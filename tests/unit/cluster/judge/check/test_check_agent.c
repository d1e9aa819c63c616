#include "cluster/judge/check/check.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

TEST(test_check_agent__agt_1_catches_a_call_for_an_agent_without_a_phone)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, GOOD_FAULT + 5000 * GOOD_MS);
    e->value = 5001;
    e->value2 = ROUTE_LABEL;
    e->device.v = 1;

    good_run_caught("AGT-1");
}

/* The phone and its node lose their link at 50 s, and the registry goes on listing the phone. */
static void route_after_a_cut(int64_t at_ms)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, 49000 * GOOD_MS);
    e->device.v = 1;
    e->peer = GOOD_SUB2;
    e->epoch = 90;

    good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 50000 * GOOD_MS)->device.v = 1;
    e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, 49001 * GOOD_MS);
    e->device.v = 1;
    e->peer = GOOD_SUB2;
    e->epoch = 90;

    e = good_run_event(EVENT_LINK_DOWN, GOOD_SUB2, 50000 * GOOD_MS);
    e->peer = GOOD_FLEET;
    strcpy(e->text, "station");

    e = good_run_event(EVENT_ROUTED, GOOD_ICMA, at_ms * GOOD_MS);
    e->value = 5001;
    e->value2 = ROUTE_LABEL;
    e->device.v = 1;
}

TEST(test_check_agent__agt_1_allows_a_hung_controller_only_what_it_could_not_hear)
{
    const struct {
        int64_t from_ms, until_ms;
        enum verdict verdict;
    } hangs[] = {
        {49500, 56500, VERDICT_PASS}, {49500, 54000, VERDICT_FAIL}, {56200, 56500, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof hangs / sizeof hangs[0]; i++) {
        route_after_a_cut(56500);
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "hang", hangs[i].from_ms * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_ICMA, "hang", hangs[i].until_ms * GOOD_MS);
        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, hangs[i].verdict);
        history_free(&good);
    }
}

static void jtapi_link(enum event_kind kind, bool at_side, int64_t at_ms)
{
    struct event *e = good_run_event(kind, at_side ? GOOD_PGB : GOOD_SUB2, at_ms * GOOD_MS);
    e->peer = at_side ? GOOD_SUB2 : GOOD_PGB;
    strcpy(e->text, "jtapi");
}

/* Only an end that has sent something notices a stall. The side that asks for the route need not be
 * the one that watches the phone. */
TEST(test_check_agent__agt_1_excuses_a_side_only_while_it_waits_for_its_cti_manager)
{
    const struct {
        int64_t stalled_ms, over_ms;
        enum event_kind over;
        enum verdict verdict;
    } links[] = {{54000, 57000, EVENT_LINK_RESUMED, VERDICT_PASS},
                 {54000, 56499, EVENT_LINK_RESUMED, VERDICT_PASS}, /* it reads its backlog */
                 {54000, 56200, EVENT_LINK_RESUMED, VERDICT_FAIL},
                 {54000, 54500, EVENT_LINK_RESUMED, VERDICT_FAIL},
                 {54000, 54500, EVENT_LINK_UP, VERDICT_FAIL},
                 {56200, 57000, EVENT_LINK_RESUMED, VERDICT_FAIL},
                 {50000, 57000, EVENT_LINK_RESUMED, VERDICT_FAIL}};

    for (size_t c = 0; c < 2 * sizeof links / sizeof links[0]; c++) {
        const size_t i = c / 2;
        const bool at_side = c % 2 == 0;
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 54000 * GOOD_MS)->device.v = 3;
        struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, 56500 * GOOD_MS);
        e->peer = at_side ? GOOD_PGB : GOOD_PGA;
        e->device.v = 3;
        e->value2 = ROUTE_LABEL;

        jtapi_link(EVENT_LINK_STALLED, at_side, links[i].stalled_ms);
        jtapi_link(links[i].over, at_side, links[i].over_ms);
        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, links[i].verdict);
        history_free(&good);
    }
}

static void route_to_phone_3(int64_t at_ms)
{
    struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, at_ms * GOOD_MS);
    e->device.v = 3;
    e->value2 = ROUTE_LABEL;
}

TEST(test_check_agent__agt_1_excuses_a_router_only_while_it_reads_the_backlog_of_its_path)
{
    const struct {
        int64_t stalled_ms, resumed_ms;
        enum verdict verdict;
    } paths[] = {{55400, 56399, VERDICT_PASS},
                 {55400, 56100, VERDICT_FAIL},
                 {55600, 56399, VERDICT_FAIL},  /* the news was due before */
                 {54000, 56399, VERDICT_FAIL}}; /* the link had to time out */

    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 54000 * GOOD_MS)->device.v = 3;
        route_to_phone_3(56400);

        for (int resumes = 0; resumes <= 1; resumes++) {
            struct event *e =
                good_run_event(resumes ? EVENT_LINK_RESUMED : EVENT_LINK_STALLED, GOOD_PGB,
                               (resumes ? paths[i].resumed_ms : paths[i].stalled_ms) * GOOD_MS);
            e->peer = GOOD_ICMA;
            strcpy(e->text, "controller");
        }

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, paths[i].verdict);
        history_free(&good);
    }
}

/* Neither end of the link sends anything, so neither logs a stall. */
TEST(test_check_agent__agt_1_excuses_a_side_while_a_fault_keeps_its_cti_manager_silent)
{
    const struct {
        const char *fault;
        int64_t from_ms, until_ms;
        int64_t down_ms, up_ms; /* at the node's end of the link; 0: never */
        enum verdict verdict;
    } faults[] = {
        {"unplug", 54000, 58000, 0, 0, VERDICT_PASS},
        {"power", 54000, 58000, 0, 0, VERDICT_PASS},
        {"unplug", 54000, 55000, 54500, 0, VERDICT_PASS},     /* the link stays half open */
        {"unplug", 54000, 55000, 54500, 55100, VERDICT_FAIL}, /* the side is back */
        {"unplug", 54000, 58000, 54500, 55100, VERDICT_FAIL}, /* back before the heal is logged */
        {"unplug", 54000, 55000, 0, 0, VERDICT_FAIL},         /* the link outlived the fault */
        {"unplug", 56200, 58000, 0, 0, VERDICT_FAIL},         /* the report was due before */
        {"unplug", 50000, 58000, 0, 0, VERDICT_FAIL},         /* the side had to give up */
        {"crash", 54000, 58000, 0, 0, VERDICT_FAIL},          /* the side is told at once */
        {"disk_stall", 54000, 58000, 0, 0, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 54000 * GOOD_MS)->device.v = 3;
        route_to_phone_3(56500);

        good_run_fault(EVENT_FAULT, GOOD_SUB2, faults[i].fault, faults[i].from_ms * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, faults[i].fault, faults[i].until_ms * GOOD_MS);
        if (faults[i].down_ms != 0) {
            jtapi_link(EVENT_LINK_DOWN, false, faults[i].down_ms);
        }
        if (faults[i].up_ms != 0) {
            jtapi_link(EVENT_LINK_UP, false, faults[i].up_ms);
        }

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, faults[i].verdict);
        history_free(&good);
    }
}

/* The link falls silent at 50 s, so without a hang pgb has to give it up by 53 s. */
TEST(test_check_agent__agt_1_counts_all_but_a_sides_own_hang_towards_its_timeout)
{
    const struct {
        struct proc_id proc;
        const char *fault;
        int64_t from_ms, until_ms;
        enum verdict verdict;
    } hangs[] = {
        {GOOD_PGB, "hang", 51000, 55000, VERDICT_PASS},
        {GOOD_PGB, "hang", 45000, 54000, VERDICT_PASS},
        {GOOD_PGB, "hang", 51000, 53000, VERDICT_FAIL}, /* it was awake for longer than that */
        {GOOD_PGB, "hang", 40000, 49000, VERDICT_FAIL},
        {GOOD_PGA, "hang", 51000, 55000, VERDICT_FAIL},
        {GOOD_PGB, "disk_stall", 51000, 55000, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof hangs / sizeof hangs[0]; i++) {
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 52000 * GOOD_MS)->device.v = 3;
        route_to_phone_3(56500);
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "unplug", 50000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "unplug", 58000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, hangs[i].proc, hangs[i].fault, hangs[i].from_ms * GOOD_MS);
        good_run_fault(EVENT_HEAL, hangs[i].proc, hangs[i].fault, hangs[i].until_ms * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, hangs[i].verdict);
        history_free(&good);
    }
}

static void cut_one_way(struct proc_id from, struct proc_id to, uint32_t id, int64_t at_ms)
{
    const size_t first = good.events_n;
    good_run_fault(EVENT_FAULT, from, "partition one-way", at_ms * GOOD_MS);
    good_run_fault(EVENT_FAULT, to, "partition one-way", at_ms * GOOD_MS);

    good_events[first].value = FAULT_PART_TARGET;
    good_events[first + 1].value = FAULT_PART_OTHER;
    good_events[first].epoch = good_events[first + 1].epoch = id;
}

/* Both ends stall when one direction is cut at 50 s. The other direction is cut later. */
TEST(test_check_agent__agt_1_counts_a_sides_timeout_from_the_cut_that_made_it_deaf)
{
    const struct {
        struct proc_id from, to;
        int64_t reverse_ms;
        enum verdict verdict;
    } cuts[] = {
        {GOOD_PGB, GOOD_SUB2, 54000, VERDICT_PASS},
        {GOOD_SUB2, GOOD_PGB, 54000, VERDICT_FAIL}, /* deaf since the first cut */
        {GOOD_PGB, GOOD_SUB2, 51000, VERDICT_FAIL}, /* the side had to give up */
        {GOOD_PGB, GOOD_SUB2, 56200, VERDICT_FAIL}, /* the report was due before */
        {GOOD_PGB, GOOD_SUB2, 58000, VERDICT_FAIL}, /* the side still hears */
    };

    for (size_t i = 0; i < sizeof cuts / sizeof cuts[0]; i++) {
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 54000 * GOOD_MS)->device.v = 3;
        route_to_phone_3(56500);

        cut_one_way(cuts[i].from, cuts[i].to, 7, 50000);
        jtapi_link(EVENT_LINK_STALLED, true, 50200);
        jtapi_link(EVENT_LINK_STALLED, false, 50200);
        cut_one_way(cuts[i].to, cuts[i].from, 8, cuts[i].reverse_ms);

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, cuts[i].verdict);
        history_free(&good);
    }
}

/* A CTI Manager can report a loss only once the registry has recorded it. */
TEST(test_check_agent__agt_1_excuses_a_silence_that_began_before_the_loss_was_recorded)
{
    const struct {
        int64_t recorded_ms;
        enum verdict verdict;
    } losses[] = {{54000, VERDICT_PASS}, {51000, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof losses / sizeof losses[0]; i++) {
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 50000 * GOOD_MS)->device.v = 3;
        struct event *e =
            good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, losses[i].recorded_ms * GOOD_MS);
        e->device.v = 3;
        e->epoch = 90;

        jtapi_link(EVENT_LINK_STALLED, true, 54000);
        route_to_phone_3(56500);
        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, losses[i].verdict);
        history_free(&good);
    }
}

TEST(test_check_agent__agt_1_does_not_excuse_a_side_that_has_given_up_its_cti_manager)
{
    good_run_make();
    good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 54000 * GOOD_MS)->device.v = 3;
    jtapi_link(EVENT_LINK_STALLED, true, 54000);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGB, 55000 * GOOD_MS);

    route_to_phone_3(56500);
    good_run_finish();
    assert_int_equal(good_run_judged("AGT-1")->verdict, VERDICT_FAIL);
    history_free(&good);
}

TEST(test_check_agent__agt_1_allows_a_call_for_a_lost_phone_only_during_its_grace)
{
    route_after_a_cut(54000);
    good_run_finish();
    assert_int_equal(good_run_judged("AGT-1")->verdict, VERDICT_PASS);
    history_free(&good);

    route_after_a_cut(56500);
    good_run_caught("AGT-1");
}

TEST(test_check_agent__agt_1_lengthens_a_phones_grace_only_by_the_hang_of_its_node)
{
    for (int64_t hang_ms = 100; hang_ms <= 3100; hang_ms += 3000) {
        route_after_a_cut(58000);
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", 50500 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", (50500 + hang_ms) * GOOD_MS);
        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict == VERDICT_FAIL, hang_ms == 100);
        history_free(&good);
    }
}

TEST(test_check_agent__agt_1_catches_a_logout_without_cause)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
    e->value = 5003;
    e->value2 = 50003;

    good_run_caught("AGT-1");
}

/* A run stops its fleets first. If its events are collected only seconds later, they may have the
 * logout, but not yet the registry's drop of the phone. */
TEST(test_check_agent__agt_1_allows_a_logout_only_after_the_fleet_of_the_phone_has_stopped)
{
    const struct {
        int64_t stop_ms;
        enum verdict verdict;
    } stops[] = {{60000, VERDICT_PASS}, {65001, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof stops / sizeof stops[0]; i++) {
        good_run_make();
        good_run_event(EVENT_PROCESS_STOP, GOOD_FLEET, stops[i].stop_ms * GOOD_MS);
        struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
        e->value = 5003;
        e->value2 = LOGOUT_PHONE_LOST;

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, stops[i].verdict);
        history_free(&good);
    }
}

/* A node that is cut off keeps its claim to a phone that has registered elsewhere. */
TEST(test_check_agent__agt_1_does_not_take_the_end_of_a_replaced_claim_for_a_cause)
{
    const struct {
        struct proc_id ends_at;
        enum verdict verdict;
    } claims[] = {{GOOD_SUB2, VERDICT_PASS}, {GOOD_SUB1, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof claims / sizeof claims[0]; i++) {
        good_run_begin("subscriber-fails");
        good_topology.policies.partition = PARTITION_ISLANDS;
        good_run_registers(3, GOOD_SUB1, 1, 30000 * GOOD_MS, 1);
        good_run_event(EVENT_CLAIMED, GOOD_SUB1, 30000 * GOOD_MS)->device.v = 3;
        good_run_registers(3, GOOD_SUB2, 3, 46000 * GOOD_MS, 2);
        good_run_event(EVENT_CLAIMED, GOOD_SUB2, 46000 * GOOD_MS)->device.v = 3;
        good_run_event(EVENT_CLAIM_ENDED, claims[i].ends_at, 52000 * GOOD_MS)->device.v = 3;

        struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, 47000 * GOOD_MS);
        e->device.v = 3;
        e->value2 = ROUTE_LABEL;
        e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
        e->epoch = 3;
        e->value = 5003;
        e->value2 = LOGOUT_PHONE_LOST;

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, claims[i].verdict);
        history_free(&good);
    }
}

/* No logout is possible while no PG side is active, so its cause may lie before that period. */
TEST(test_check_agent__agt_1_allows_a_logout_delayed_while_no_pg_side_was_active)
{
    good_run_make();
    good_run_event(EVENT_PG_STANDBY, GOOD_PGB, 36000 * GOOD_MS);
    struct event *tried = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, 37000 * GOOD_MS);
    tried->peer = GOOD_PGA;
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, 60000 * GOOD_MS);
    struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
    e->value = 5003;
    e->value2 = 50003;
    good_run_activates(GOOD_PGB, GOOD_SUB2, 3, 65500 * GOOD_MS);

    good_run_finish();
    const struct check_result *r = good_run_judged("AGT-1");
    if (r->verdict != VERDICT_PASS) {
        fail_msg("%s", r->observed);
    }
    history_free(&good);
}

/* The registry changed the owner of 5003's phone long before the logout. That is a cause only if
 * its epoch is newer than the login's. */
TEST(test_check_agent__agt_1_accepts_an_owner_change_as_the_cause_of_a_logout)
{
    for (uint32_t taken = 0; taken < 2; taken++) { /* 0: the change precedes the login */
        good_run_make();
        struct event *out = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
        out->value = 5003;
        out->value2 = 50003;
        out->epoch = 7;
        struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, 40000 * GOOD_MS);
        e->device.v = 3;
        e->epoch = 7 + taken;
        if (taken == 0) {
            good_run_caught("AGT-1");
        } else {
            good_run_finish();
            assert_int_equal(good_run_judged("AGT-1")->verdict, VERDICT_PASS);
            history_free(&good);
        }
    }
}

/* 5003's phone is lost, but a request that it had long given up arrives. The registry then lists
 * the phone as registered, and the router cannot know better. */
TEST(test_check_agent__agt_1_allows_a_call_to_a_lost_phone_listed_as_registered)
{
    for (uint32_t late = 0; late < 2; late++) {
        good_run_make();
        struct event *lost = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 60000 * GOOD_MS);
        lost->device.v = 3;
        lost->peer = GOOD_SUB1;
        struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, 60500 * GOOD_MS);
        e->device.v = 3;
        e->peer = late == 1 ? GOOD_SUB1 : (struct proc_id){0};
        e->epoch = 9;
        good_run_routed(5003, GOOD_PGB, 0x555, 64000 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict,
                         late == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* The node of pgb's CTI Manager had not applied the registration under which 5003 logged in. */
TEST(test_check_agent__agt_1_allows_a_logout_caused_by_a_lagging_replica)
{
    static const int64_t ms[] = {40000, 40000, 64999}; /* applied: not at all, long ago, just now */
    for (uint32_t heard = 0; heard < 3; heard++) {
        good_run_make();
        struct event *out = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
        out->value = 5003;
        out->value2 = 50003;
        out->epoch = 7;
        struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, ms[heard] * GOOD_MS);
        e->device.v = 3;
        e->epoch = heard == 0 ? 6 : 7;

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict,
                         heard == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

TEST(test_check_agent__a_replica_that_caught_up_by_a_snapshot_excuses_no_logout)
{
    const struct {
        int64_t index, at_ms;
        enum verdict verdict;
    } snapshots[] = {
        {900, 45000, VERDICT_FAIL}, {899, 45000, VERDICT_PASS}, {900, 64999, VERDICT_PASS}};

    for (size_t i = 0; i < sizeof snapshots / sizeof snapshots[0]; i++) {
        good_run_make();
        struct event *out = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
        out->value = 5003;
        out->value2 = 50003;
        out->epoch = 7;
        for (uint32_t lags = 0; lags < 2; lags++) {
            struct event *e =
                good_run_event(EVENT_OWNER_CHANGED, lags ? GOOD_SUB2 : GOOD_PUB, 40000 * GOOD_MS);
            e->device.v = 3;
            e->epoch = 7 - lags;
            e->value = 900 - lags;
        }
        good_run_event(EVENT_RAFT_SNAPSHOT, GOOD_SUB2, snapshots[i].at_ms * GOOD_MS)->value =
            snapshots[i].index;

        good_run_finish();
        assert_int_equal(good_run_judged("AGT-1")->verdict, snapshots[i].verdict);
        history_free(&good);
    }
}

TEST(test_check_agent__agt_1_accepts_a_move_since_the_login_as_a_logout_cause)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
    e->value = 5003;
    e->value2 = 50003;
    e->epoch = 1;

    good_run_finish();
    assert_int_equal(good_run_judged("AGT-1")->verdict, VERDICT_PASS);
    history_free(&good);

    good_run_make();
    e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, 65000 * GOOD_MS);
    e->value = 5003;
    e->value2 = 50003;
    e->epoch = 3;

    good_run_caught("AGT-1");
}
