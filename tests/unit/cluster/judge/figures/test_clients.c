#include "cluster/judge/figures/clients.h"
#include "node/base/proc_set.h"
#include "tests/unit/unit.h"

#include <string.h>

enum { A = 1, B, ALL_EVENTS = 0x10, AGENT_EVENT = 30, BEGIN_CALL = 23, OFFLINE = 15, HUNG_UP = 37 };

static struct topology site;
static struct site_state sides;
static struct clients all;

static void take(enum event_kind kind, uint16_t side, int64_t at_us, int64_t value, uint32_t epoch)
{
    struct event e = {.kind = kind, .proc = {side}, .at = {at_us}, .value = value, .epoch = epoch};
    e.value2 = INT64_C(1) << 32 | ALL_EVENTS;
    strcpy(e.text, "board");
    clients_take(&all, &sides, &e);
}

static void set_side(uint16_t side, enum site_status status, int64_t at_us)
{
    sides.procs[side].status = status;
    sides.procs[side].life.runs = status != SITE_DOWN;
    sides.procs[side].life.active = status == SITE_ACTIVE || status == SITE_HUNG;
    take(EVENT_FAULT, side, at_us, 0, 0);
}

static int open_at_a(void **)
{
    site = (struct topology){.procs_n = 2, .cti.on = true};
    site.procs[0] = (struct topology_proc){.kind = PROC_PG, .side = SIDE_A, .pair = 5000};
    site.procs[1] = (struct topology_proc){.kind = PROC_PG, .side = SIDE_B, .pair = 5000};
    sides = (struct site_state){.topology = &site};

    clients_deinit(&all);
    set_side(A, SITE_ACTIVE, 1);
    take(EVENT_CLIENT_OPENED, A, 10, 1, 24);
    return 0;
}

TEST_WITH(test_clients__an_absence_counts_from_the_failure_of_the_side, open_at_a, NULL)
{
    take(EVENT_CLIENTS_TOLD, A, 50, BEGIN_CALL, 0);
    set_side(A, SITE_HUNG, 100);
    take(EVENT_CLIENT_REFUSED, B, 130, 2, 0);
    set_side(B, SITE_ACTIVE, 150);
    take(EVENT_CLIENTS_TOLD, B, 160, BEGIN_CALL, 0);
    take(EVENT_CLIENTS_TOLD, B, 161, BEGIN_CALL, 0);
    take(EVENT_CLIENTS_TOLD, B, 162, AGENT_EVENT, 0);
    take(EVENT_CLIENT_OPENED, B, 400, 3, 24);
    take(EVENT_CLIENTS_TOLD, B, 410, AGENT_EVENT, 0);
    take(EVENT_CLIENT_SNAPSHOT, B, 420, 3, 0);
    take(EVENT_CLIENT_CLOSED, A, 900, 1, OFFLINE);

    assert_int_equal(all.n, 1);
    assert_int_equal(all.absences_n, 1);
    const struct clients_absence *a = &all.absences[0];
    assert_true(a->from.v == A && a->to.v == B && a->noticed == 30 && a->back == 300);
    assert_true(a->refused == 1 && a->snapshots == 1);
    assert_true(a->missed_calls == 2 && a->missed_agents == 1);
    assert_int_equal(clients_longest(&all), 300);
    assert_int_equal(all.stranded, 0);
}

TEST_WITH(test_clients__an_absence_before_a_scenario_is_forgotten, open_at_a, NULL)
{
    set_side(A, SITE_DOWN, 100);
    set_side(B, SITE_ACTIVE, 150);
    take(EVENT_CLIENT_OPENED, B, 400, 2, 24);
    set_side(B, SITE_DOWN, 500);

    clients_forget(&all, 1000);
    assert_true(clients_longest(&all) == TIMINGS_NONE);

    set_side(A, SITE_ACTIVE, 1010);
    assert_int_equal(clients_longest(&all), 10);
}

TEST_WITH(test_clients__a_restarted_side_does_not_bring_a_client_back, open_at_a, NULL)
{
    set_side(A, SITE_DOWN, 100);
    take(EVENT_PROCESS_START, A, 200, 0, 0);
    set_side(A, SITE_ACTIVE, 300);

    assert_int_equal(all.stranded, 1);
    assert_true(clients_longest(&all) == TIMINGS_NONE);
}

TEST_WITH(test_clients__one_that_hangs_up_is_not_absent_but_one_that_is_dropped_is, open_at_a, NULL)
{
    take(EVENT_CLIENT_CLOSED, A, 100, 1, 0);
    take(EVENT_CLIENT_OPENED, A, 110, 3, 24);
    take(EVENT_CLIENT_CLOSED, A, 120, 3, HUNG_UP);
    assert_int_equal(all.absences_n, 0);

    take(EVENT_CLIENT_OPENED, A, 200, 2, 24);
    take(EVENT_CLIENT_CLOSED, A, 300, 2, OFFLINE);
    assert_int_equal(all.stranded, 1);
}

TEST_WITH(test_clients__a_session_at_the_standby_serves_once_that_is_active, open_at_a, NULL)
{
    set_side(B, SITE_STANDBY, 20);
    take(EVENT_CLIENT_OPENED, B, 30, 2, 24);
    set_side(A, SITE_DOWN, 100);
    set_side(B, SITE_ACTIVE, 170);

    assert_int_equal(clients_longest(&all), 70);
}

TEST_WITH(test_clients__a_cut_of_its_fleet_is_an_absence_even_if_the_session_lasts, open_at_a, NULL)
{
    site.procs[site.procs_n++] = (struct topology_proc){.kind = PROC_FLEET, .host = 42};
    take(EVENT_CLIENT_OPENED, A, 20, endpoint_pack((struct endpoint){0x0a4d002a, 1}), 24);

    sides.faults[sides.faults_n++] = (struct site_fault){
        .kind = FAULT_PARTITION,
        .parts = {proc_set_of((struct proc_id){3}), proc_set_of((struct proc_id){A})}};
    take(EVENT_FAULT, 3, 100, 0, 0);
    sides.faults_n--;
    take(EVENT_HEAL, 3, 400, 0, 0);

    assert_int_equal(clients_longest(&all), 300);
}
