#include "cluster/judge/check/invariant/redundancy.h"

#include "node/base/proc_set.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define S      (1000 * GOOD_MS)
#define NODES  (proc_set_of(GOOD_PUB) | proc_set_of(GOOD_SUB1) | proc_set_of(GOOD_SUB2))
#define OTHERS (NODES & ~proc_set_of(GOOD_SUB2))

static struct check_result result;

static struct event *logs(enum event_kind kind, struct proc_id proc, const char *text, int64_t at)
{
    struct event *e = good_run_event(kind, proc, at);
    snprintf(e->text, sizeof e->text, "%s", text);
    return e;
}

static void service_starts(const char *service, int64_t at)
{
    logs(EVENT_SERVICE_START, GOOD_SUB2, service, at)->value2 = EVENT_SERVICE_REVISION;
}

static void path_changes(enum event_kind kind, int64_t at)
{
    logs(kind, GOOD_PGB, "controller", at)->peer = GOOD_ICMA;
}

/* sub2 and pgb are whole, and are the backups. */
static void begin(void)
{
    good_run_begin(NULL);
    service_starts("callmanager", S);
    service_starts("ctimanager", S);
    good_run_event(EVENT_PROVIDER_UP, GOOD_PGB, S)->peer = GOOD_SUB2;
    path_changes(EVENT_LINK_UP, S);

    for (int64_t at = S; at <= GOOD_END; at += S) {
        good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, at);
    }
}

/* The process is dead from 10 s to 20 s. */
static void restarts(struct proc_id proc)
{
    good_run_fault(EVENT_FAULT, proc, "crash", 10 * S);
    good_run_fault(EVENT_HEAL, proc, "crash", 20 * S);
    good_run_event(EVENT_PROCESS_START, proc, 20 * S);
}

/* sub2 restarts, and has all but its CallManager a second later. */
static void sub2_returns_without_callmanager(void)
{
    restarts(GOOD_SUB2);
    service_starts("ctimanager", 21 * S);
    good_run_event(EVENT_LEASE_GOT, GOOD_SUB2, 21 * S);
}

/* sub1 applies a write each second. sub2 does so `behind_s` later, but only up to `until`. */
static void sub2_trails(int64_t behind_s, int64_t until)
{
    for (int64_t at = 10 * S; at <= GOOD_END; at += S) {
        good_run_event(EVENT_CONFIG_WRITTEN, GOOD_SUB1, at)->value = at / S;
        if (at <= until) {
            good_run_event(EVENT_CONFIG_WRITTEN, GOOD_SUB2, at)->value = at / S - behind_s;
        }
    }
}

static void members_become(uint64_t voters, uint64_t standbys, int64_t at)
{
    struct event *e = good_run_event(EVENT_RAFT_MEMBERS, GOOD_SUB1, at);
    e->value = (int64_t)voters;
    e->value2 = (int64_t)standbys;
    e->epoch = (uint32_t)(at / S);
}

/* `words` is NULL if every server must count as whole in time. */
static void expect(const char *words)
{
    result = (struct check_result){0};
    good_run_finish();
    const bool late = redundancy_report(&good, &result);
    history_free(&good);

    if (late != (words != NULL) || (words != NULL && strstr(result.observed, words) == NULL)) {
        fail_msg("wanted '%s', but got '%s'", words != NULL ? words : "", result.observed);
    }
}

/* Nobody was late, but this reason excused something. */
static void expect_excuse(const char *words)
{
    expect(NULL);
    assert_non_null(cases_main_reason(&result.cases));
    assert_non_null(strstr(cases_main_reason(&result.cases)->why, words));
}

TEST(test_redundancy__each_lack_is_one_case)
{
    begin();
    sub2_returns_without_callmanager();
    service_starts("callmanager", 22 * S);

    expect(NULL);
    assert_int_equal(result.cases.judged, 3); /* its two services, and its lease */
    assert_int_equal(cases_excused(&result.cases), 0);
}

TEST(test_redundancy__a_restarted_backup_must_serve_within_the_bound)
{
    for (int64_t at = 29 * S; at <= 31 * S; at += 2 * S) {
        begin();
        sub2_returns_without_callmanager();
        service_starts("callmanager", at);
        expect(at < 30 * S ? NULL : "sub2 had no CallManager");
    }
    assert_int_equal(result.example.at_us, 30 * S);
}

/* pgb never has its provider again, while its node, sub2, applies writes up to a given time. */
TEST(test_redundancy__a_provider_may_wait_only_for_a_node_that_is_applying_a_backlog)
{
    static const struct {
        int64_t behind_s, until_us;
        bool late;
    } nodes[] = {{5, GOOD_END, false}, {0, GOOD_END, true}, {5, 25 * S, true}};

    for (size_t i = 0; i < sizeof nodes / sizeof nodes[0]; i++) {
        begin();
        restarts(GOOD_PGB);
        path_changes(EVENT_LINK_UP, 21 * S);
        sub2_trails(nodes[i].behind_s, nodes[i].until_us);
        if (nodes[i].late) {
            expect("pgb had no provider");
        } else {
            expect_excuse("catching up");
        }
    }
}

TEST(test_redundancy__a_node_owes_its_services_once_it_has_caught_up)
{
    static const struct {
        int64_t behind_s, until_us;
        bool late;
    } nodes[] = {{5, GOOD_END, false}, {0, GOOD_END, true}, {5, 40 * S, true}};

    for (size_t i = 0; i < sizeof nodes / sizeof nodes[0]; i++) {
        begin();
        sub2_returns_without_callmanager();
        sub2_trails(nodes[i].behind_s, nodes[i].until_us);
        if (nodes[i].late) {
            expect("sub2 had no CallManager");
        } else {
            expect_excuse("catching up");
        }
    }
}

TEST(test_redundancy__a_fault_anywhere_restarts_the_bound_but_hides_no_earlier_lack)
{
    static const struct {
        int64_t from_s, until_s;
        bool late;
    } faults[] = {{25, 55, false}, {25, 45, true}, {35, 65, true}};

    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        begin();
        sub2_returns_without_callmanager();
        service_starts("callmanager", 60 * S);
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "hang", faults[i].from_s * S);
        good_run_fault(EVENT_HEAL, GOOD_ICMA, "hang", faults[i].until_s * S);
        expect(faults[i].late ? "sub2 had no CallManager" : NULL);
    }
}

TEST(test_redundancy__a_service_is_owed_only_after_the_order_to_start_it)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash ctimanager", 10 * S);
    logs(EVENT_SERVICE_CRASH, GOOD_SUB2, "ctimanager", 10 * S + 1);
    expect(NULL);

    good_run_fault(EVENT_HEAL, GOOD_SUB2, "crash ctimanager", 20 * S);
    expect("sub2 had no CTI Manager");
}

TEST(test_redundancy__a_node_that_lost_its_log_must_cease_to_abstain)
{
    begin();
    sub2_returns_without_callmanager();
    service_starts("callmanager", 21 * S);
    good_run_event(EVENT_ABSTAINS, GOOD_SUB2, 20 * S + 1)->value = true;
    expect("sub2 had lost its log");

    good_run_event(EVENT_ABSTAINS, GOOD_SUB2, 29 * S);
    expect(NULL);
}

TEST(test_redundancy__a_restarted_pg_side_needs_its_provider_and_a_controller)
{
    begin();
    restarts(GOOD_PGB);
    expect("pgb had no path to the central controller");

    path_changes(EVENT_LINK_UP, 21 * S);
    expect("pgb had no provider");

    good_run_event(EVENT_PROVIDER_UP, GOOD_PGB, 21 * S)->peer = GOOD_SUB2;
    expect(NULL);
}

TEST(test_redundancy__a_pair_needs_an_active_side_with_all_monitors)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_PGA, "hang", 10 * S);
    good_run_fault(EVENT_HEAL, GOOD_PGA, "hang", 20 * S);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, 20 * S);
    expect("had no active side");

    good_run_event(EVENT_PG_ACTIVE, GOOD_PGB, 21 * S);
    good_run_event(EVENT_MONITORS, GOOD_PGB, 21 * S)->value2 = 11;
    expect("pgb lacked some of its monitors");
}

TEST(test_redundancy__controller_sides_must_pair_again)
{
    begin();
    good_run_event(EVENT_MDS_STATE, GOOD_ICMA, S)->value = MDS_STATE_PAIRED_ENABLED;
    good_run_fault(EVENT_FAULT, GOOD_ICMA, "partition private", 10 * S);
    good_run_event(EVENT_MDS_STATE, GOOD_ICMA, 11 * S)->value = MDS_STATE_ISOLATED_ENABLED;
    expect(NULL);

    good_run_fault(EVENT_HEAL, GOOD_ICMA, "partition private", 20 * S);
    expect("icma was not paired");
}

TEST(test_redundancy__a_spare_owes_no_service_and_its_pg_side_no_provider)
{
    begin();
    sub2_returns_without_callmanager();
    good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGB, 10 * S);
    members_become(OTHERS, 0, 15 * S);
    expect(NULL);

    members_become(OTHERS, proc_set_of(GOOD_SUB2), 40 * S);
    expect("sub2 had no CallManager");
    assert_int_equal(result.example.at_us, 50 * S);
}

/* On real processes the heal is logged only once the node votes. */
TEST(test_redundancy__a_replaced_member_must_vote_again_unless_another_took_its_seat)
{
    enum { AWAY, STANDBY, VOTER, SEAT_TAKEN, BY_HAND, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        good_run_fault(EVENT_FAULT, c == BY_HAND ? GOOD_PUB : GOOD_SUB2,
                       c == BY_HAND ? "hang" : "replace", 10 * S);
        if (c == BY_HAND) {
            good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", 11 * S);
        }

        members_become(OTHERS, 0, 11 * S);
        if (c != AWAY) {
            members_become(c == SEAT_TAKEN ? OTHERS | proc_set_of(GOOD_RECORDER) : OTHERS,
                           proc_set_of(GOOD_SUB2), 20 * S);
        }
        if (c == VOTER) {
            members_become(NODES, 0, 29 * S);
        }
        expect(c == STANDBY ? "sub2 was added again, and was no voter" : NULL);
    }
}

/* sub1 leads without a majority, so only its log has the entry that takes the vote of sub2. */
TEST(test_redundancy__a_change_of_members_that_no_log_has_kept_is_void)
{
    enum { OVERWRITTEN, NEVER_SYNCED, KEPT, KEPT_BY_ANOTHER, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "remove", 10 * S);
        members_become(OTHERS, proc_set_of(GOOD_SUB2), 11 * S);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "remove", 15 * S);

        if (c == KEPT_BY_ANOTHER) {
            members_become(OTHERS, proc_set_of(GOOD_SUB2), 11 * S);
            good_events[good.events_n - 1].proc = GOOD_PUB;
        }
        if (c == OVERWRITTEN || c == KEPT_BY_ANOTHER) {
            members_become(NODES, 0, 16 * S);
            good_events[good.events_n - 1].epoch = 1;
        }
        if (c == NEVER_SYNCED) {
            restarts(GOOD_SUB1);
            good_run_event(EVENT_LEASE_GOT, GOOD_SUB1, 21 * S);
        }
        expect(c >= KEPT ? "sub2 was added again, and was no voter" : NULL);
    }
}

/* A user's firewall leaves no event of a fault, but the link that it cuts is lost. */
TEST(test_redundancy__far_from_a_fault_only_a_lost_link_explains_a_lack)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", 10 * S);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", 11 * S);
    good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGB, 40 * S);
    expect("pgb had no provider");

    logs(EVENT_LINK_DOWN, GOOD_PGB, "jtapi", 40 * S)->peer = GOOD_SUB2;
    expect_excuse("lost a link");
}

TEST(test_redundancy__nothing_is_owed_without_a_leader_or_by_an_old_release_or_with_gaps)
{
    enum { NO_LEADER, OLD, GAPS, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        sub2_returns_without_callmanager();
        PROC_SET_EACH (node, c == NO_LEADER ? NODES : 0) {
            good_run_event(EVENT_LEASE_LOST, node, 22 * S);
        }
        if (c == OLD) {
            logs(EVENT_SERVICE_START, GOOD_SUB1, "callmanager", S)->value2 = 1;
        }
        good.gaps = c == GAPS;
        expect_excuse(c == NO_LEADER ? "no leader" : "lacks the events");
    }
}
