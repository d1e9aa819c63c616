/* Each check must fail when its bug is planted, and not fail without the bug. A change to the
 * generator changes what every seed draws, so each test searches for a failing seed from 1 on. */
#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/random/chaos_hard.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/sim/sim_topology.h"
#include "node/base/minmax.h"
#include "node/base/plant.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define ISLAND_US          4000000 /* long enough for phones to leave a silent node */
#define SEEDS_MAX          1000    /* every planted bug must be caught within this many seeds */
#define SEED_PHONES_MAX    40      /* larger sites are slower and find no more bugs */
#define DIRECTED_SEEDS_MAX 10      /* of a scenario that is made for the bug */

#define OUT_US INT64_C(7000000) /* an outage that is longer than the bound of HOME-1 */

#define BIT(kind) CHAOS_DRAW_KIND(FAULT_##kind)

/* Valid until the next run. */
static const struct check_result *result_of(const struct scenario *s, uint64_t seed,
                                            enum plant plant, const char *judge,
                                            enum audit_scope audit)
{
    static struct sim_outcome outcome;
    const struct scenario_sim_options options = {
        .scenario = s, .trigger = &s->triggers[0], .seed = seed, .audit = audit, .quiet = true};

    plant_set(plant);
    assert_int_equal(scenario_sim_run(&options, &outcome, NULL), OUTCOME_DONE);
    plant_set(PLANT_NONE);

    size_t i = 0;
    while (i < outcome.results_n && strcmp(outcome.results[i].id, judge) != 0) {
        i++;
    }
    if (i == outcome.results_n) {
        fail_msg("there is no judge %s", judge);
    }
    return &outcome.results[i];
}

static enum verdict verdict_of(const struct scenario *s, uint64_t seed, enum plant plant,
                               const char *judge)
{
    return result_of(s, seed, plant, judge, AUDIT_NONE)->verdict;
}

/* Shrink a drawn scenario's site so that it plays quickly, and extend its faults to `least_us`
 * where there is time. Returns false if the site has too many processes. */
static bool adapt(struct scenario *s, int64_t least_us)
{
    struct scenario_site *site = &s->site;
    if (site->nodes > SIM_TOPOLOGY_NODES_MIN || site->pg_pairs > 1 || site->fleets > 1) {
        return false;
    }
    site->phones = min(site->phones, (uint32_t)SEED_PHONES_MAX);
    site->agents = min(site->agents, site->phones / 2);

    for (uint32_t i = 0; i < s->faults_count; i++) {
        struct scenario_entry *e = &s->faults[i];
        const int64_t left_us = s->when[0].within.us - e->at.us;
        const int64_t lasts_us = max(e->lasts.us, least_us);
        e->lasts = scenario_time_exact(min(lasts_us, left_us));
    }
    return true;
}

/* kinds     the faults that give the bug an opportunity
 * least_us  how long each of them lasts at least */
static void expect_caught_by_long(enum plant plant, uint32_t kinds, int64_t least_us)
{
    const char *judge = plant_judge(plant);
    for (uint64_t seed = 1; seed <= SEEDS_MAX; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", kinds);
        const bool caught = adapt(s, least_us) && verdict_of(s, seed, plant, judge) == VERDICT_FAIL;
        const bool real = caught && verdict_of(s, seed, PLANT_NONE, judge) == VERDICT_FAIL;
        scenario_file_free(&s);

        if (real) {
            fail_msg("%s fails at seed %llu without a plant, which is a real bug", judge,
                     (unsigned long long)seed);
        }
        if (caught) {
            print_message("%s: %s at seed %llu\n", plant_text(plant), judge,
                          (unsigned long long)seed);
            return;
        }
    }

    fail_msg("%s (%s) was not caught by %s within %d seeds", plant_text(plant),
             plant_meaning(plant), judge, SEEDS_MAX);
}

static void expect_caught(enum plant plant, uint32_t kinds)
{
    expect_caught_by_long(plant, kinds, 0);
}

TEST(test_plants__reg_1_catches_ack_early)
{
    expect_caught(PLANT_ACK_EARLY, 0);
}

TEST(test_plants__reg_1_catches_sip_ack_early)
{
    struct scenario *s = chaos_draw_with_site(1, "lab", 0);
    s->site.phones = s->site.sip_phones = SIM_TOPOLOGY_PHONES_MIN;
    s->site.agents = s->site.pg_pairs;

    assert_int_equal(verdict_of(s, 1, PLANT_SIP_ACK_EARLY, "REG-1"), VERDICT_FAIL);
    assert_int_equal(verdict_of(s, 1, PLANT_NONE, "REG-1"), VERDICT_PASS);
    scenario_file_free(&s);
}

static void expect_caught_by_clients(enum plant plant)
{
    bool caught = false;
    for (uint64_t seed = 1; seed <= SEEDS_MAX && !caught; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", BIT(CRASH));
        chaos_draw_cti(seed, s);

        caught = adapt(s, 0) && verdict_of(s, seed, plant, "CLI-1") == VERDICT_FAIL;
        assert_true(!caught || verdict_of(s, seed, PLANT_NONE, "CLI-1") == VERDICT_PASS);
        scenario_file_free(&s);
    }
    assert_true(caught);
}

TEST(test_plants__cli_1_catches_untold_state)
{
    expect_caught_by_clients(PLANT_UNTOLD_STATE);
}

TEST(test_plants__cli_1_catches_untold_call)
{
    expect_caught_by_clients(PLANT_UNTOLD_CALL);
}

TEST(test_plants__the_simulation_catches_sip_no_fallback)
{
    bool caught = false;
    for (uint64_t seed = 1; seed <= SEEDS_MAX && !caught; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", BIT(CRASH));
        const bool small = adapt(s, OUT_US);
        chaos_draw_sip(seed, s);

        caught = small && verdict_of(s, seed, PLANT_SIP_NO_FALLBACK, "SIP-SIM") == VERDICT_FAIL;
        assert_true(!caught || verdict_of(s, seed, PLANT_NONE, "SIP-SIM") == VERDICT_PASS);
        scenario_file_free(&s);
    }
    assert_true(caught);
}

TEST(test_plants__reg_2_catches_old_epoch)
{
    expect_caught(PLANT_OLD_EPOCH, BIT(HANG));
}

TEST(test_plants__reg_2_catches_no_lease)
{
    expect_caught(PLANT_NO_LEASE, BIT(UNPLUG) | BIT(PARTITION));
}

TEST(test_plants__reg_3_catches_stale_read)
{
    expect_caught(PLANT_STALE_READ, BIT(HANG) | BIT(PARTITION));
}

TEST(test_plants__reg_4_catches_skip_command)
{
    expect_caught(PLANT_SKIP_COMMAND, 0);
}

TEST(test_plants__home_1_catches_stay_put)
{
    expect_caught_by_long(PLANT_STAY_PUT, BIT(CRASH), OUT_US);
}

TEST(test_plants__home_1_catches_no_fallback)
{
    expect_caught(PLANT_NO_FALLBACK, BIT(CRASH));
}

TEST(test_plants__home_2_catches_no_watch)
{
    expect_caught(PLANT_NO_WATCH, BIT(CRASH));
}

TEST(test_plants__home_2_catches_deaf)
{
    expect_caught(PLANT_DEAF, 0);
}

TEST(test_plants__call_1_catches_mute)
{
    expect_caught(PLANT_MUTE, BIT(CRASH));
}

TEST(test_plants__call_2_catches_features)
{
    expect_caught(PLANT_FEATURES, BIT(CRASH));
}

TEST(test_plants__cti_1_catches_twice)
{
    expect_caught(PLANT_TWICE, 0);
}

TEST(test_plants__cti_1_catches_pass_over)
{
    expect_caught(PLANT_PASS_OVER, 0);
}

TEST(test_plants__cti_2_catches_cross_connect)
{
    expect_caught(PLANT_CROSS_CONNECT, 0);
}

TEST(test_plants__pg_1_catches_two_active)
{
    expect_caught(PLANT_TWO_ACTIVE, BIT(PRIVATE));
}

TEST(test_plants__pg_2_catches_fail_back)
{
    expect_caught(PLANT_FAIL_BACK, BIT(CRASH));
}

TEST(test_plants__mds_1_catches_minority)
{
    expect_caught(PLANT_MINORITY, BIT(CRASH) | BIT(UNPLUG));
}

TEST(test_plants__tcd_1_catches_row_twice)
{
    expect_caught(PLANT_ROW_TWICE, 0);
}

TEST(test_plants__tcd_1_catches_row_lost)
{
    expect_caught(PLANT_ROW_LOST, 0);
}

TEST(test_plants__tcd_2_catches_amend)
{
    expect_caught(PLANT_AMEND, 0);
}

TEST(test_plants__agt_1_catches_route_to_nobody)
{
    expect_caught(PLANT_ROUTE_TO_NOBODY, BIT(CRASH));
}

TEST(test_plants__agt_1_catches_log_out)
{
    expect_caught(PLANT_LOG_OUT, BIT(CRASH));
}

static void expect_caught_at_sip_agents(enum plant plant)
{
    bool caught = false;
    for (uint64_t seed = 1; seed <= SEEDS_MAX && !caught; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", BIT(CRASH));
        const bool small = adapt(s, 0);
        s->site.sip_phones = s->site.phones;

        caught = small && verdict_of(s, seed, plant, "AGT-2") == VERDICT_FAIL;
        assert_true(!caught || verdict_of(s, seed, PLANT_NONE, "AGT-2") == VERDICT_PASS);
        scenario_file_free(&s);
    }
    assert_true(caught);
}

TEST(test_plants__agt_2_catches_drop_caller)
{
    expect_caught_at_sip_agents(PLANT_DROP_CALLER);
}

TEST(test_plants__agt_2_catches_stay_ready)
{
    expect_caught_at_sip_agents(PLANT_STAY_READY);
}

TEST(test_plants__agt_2_catches_ring_preserved)
{
    expect_caught_at_sip_agents(PLANT_RING_PRESERVED);
}

TEST(test_plants__raft_1_catches_usurp)
{
    expect_caught(PLANT_USURP, BIT(HANG));
}

TEST(test_plants__raft_2_catches_forget_term)
{
    expect_caught(PLANT_FORGET_TERM, BIT(CRASH));
}

TEST(test_plants__raft_3_catches_serve_early)
{
    expect_caught(PLANT_SERVE_EARLY, BIT(CRASH));
}

TEST(test_plants__live_1_catches_leave_points)
{
    expect_caught(PLANT_LEAVE_POINTS, BIT(CRASH));
}

TEST(test_plants__live_2_catches_stay_leaseless)
{
    struct scenario *s = NULL;
    assert_int_equal(scenario_file_load("deploy/scenarios/link-cut.yaml", stderr, &s), ERR_OK);
    snprintf(s->topology, sizeof s->topology, "deploy/topologies/small.yaml");

    assert_int_equal(verdict_of(s, 1, PLANT_STAY_LEASELESS, "LIVE-2"), VERDICT_FAIL);
    assert_int_equal(verdict_of(s, 1, PLANT_NONE, "LIVE-2"), VERDICT_PASS);
    scenario_file_free(&s);
}

TEST(test_plants__cli_1_catches_untold_begin)
{
    expect_caught_by_clients(PLANT_UNTOLD_BEGIN);
}

TEST(test_plants__cli_1_catches_lose_variables)
{
    expect_caught_by_clients(PLANT_LOSE_VARIABLES);
}

static void expect_caught_in_islands(enum plant plant)
{
    const char *judge = plant_judge(plant);
    bool caught = false;
    for (uint64_t seed = 1; seed <= SEEDS_MAX && !caught; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", BIT(HANG) | BIT(PARTITION));
        s->site.islands = true;

        caught = adapt(s, ISLAND_US) && verdict_of(s, seed, plant, judge) == VERDICT_FAIL;
        assert_true(!caught || verdict_of(s, seed, PLANT_NONE, judge) == VERDICT_PASS);
        scenario_file_free(&s);
    }
    assert_true(caught);
}

TEST(test_plants__isl_1_catches_two_owners)
{
    expect_caught_in_islands(PLANT_TWO_OWNERS);
}

TEST(test_plants__isl_2_catches_no_restore)
{
    expect_caught_in_islands(PLANT_NO_RESTORE);
}

TEST(test_plants__isl_3_catches_newer_wins)
{
    expect_caught_in_islands(PLANT_NEWER_WINS);
}

/* Real processes have no audit, so a check of the events must catch these too. */
TEST(test_plants__the_events_alone_show_bugs_of_replication)
{
    static const struct {
        enum plant plant;
        const char *judge;
    } bugs[] = {{PLANT_LEADER_READ, "REG-3"},
                {PLANT_RETRY_TWICE, "REG-3"},
                {PLANT_DELETE_LOCAL, "REG-5"},
                {PLANT_RESTORE_SILENT, "REG-5"}};
    struct scenario *s = NULL;
    assert_int_equal(
        scenario_file_load("tests/unit/cluster/chaos/random/replication_faults.yaml", stderr, &s),
        ERR_OK);

    for (size_t i = 0; i < sizeof bugs / sizeof bugs[0]; i++) {
        uint64_t seed = 1;
        while (verdict_of(s, seed, bugs[i].plant, bugs[i].judge) != VERDICT_FAIL) {
            assert_true(seed++ < 10);
        }
        assert_int_equal(verdict_of(s, seed, PLANT_NONE, bugs[i].judge), VERDICT_PASS);
    }
    scenario_file_free(&s);
}

/* The audit must fail a seed by this rule, and pass it without the bug. Frees the scenario. */
static void expect_broken_rule_in(struct scenario *s, enum plant plant, enum audit_scope audit,
                                  const char *rule)
{
    const char *judge = plant_judge(plant);
    bool caught = false;
    for (uint64_t seed = 1; seed <= DIRECTED_SEEDS_MAX && !caught; seed++) {
        assert_int_equal(result_of(s, seed, PLANT_NONE, judge, audit)->verdict, VERDICT_PASS);

        const struct check_result *r = result_of(s, seed, plant, judge, audit);
        print_message("%s\n", r->observed);
        caught = r->verdict == VERDICT_FAIL && strstr(r->observed, rule) != NULL;
    }

    scenario_file_free(&s);
    assert_true(caught);
}

/* -- ReadIndex. -- */

static void expect_caught_in_rounds(enum plant plant, const char *rule)
{
    struct scenario *s = NULL;
    assert_int_equal(
        scenario_file_load("tests/unit/cluster/chaos/random/index_faults.yaml", stderr, &s),
        ERR_OK);
    expect_broken_rule_in(s, plant, AUDIT_SAFETY, rule);
}

TEST(test_plants__seeds_of_every_pattern_read_in_both_ways)
{
    uint32_t by_index[CHAOS_HARD_SEED_EVERY] = {0};
    for (uint64_t seed = 0; seed < UINT64_C(40) * CHAOS_HARD_SEED_EVERY; seed++) {
        struct scenario *s = chaos_draw_with_site(seed, "lab", 0);
        by_index[seed % CHAOS_HARD_SEED_EVERY] += s->site.reads == TOPOLOGY_READS_INDEX;
        scenario_file_free(&s);
    }

    for (size_t i = 0; i < CHAOS_HARD_SEED_EVERY; i++) {
        assert_in_range(by_index[i], 10, 30);
    }
}

TEST(test_plants__the_audit_catches_index_early)
{
    expect_caught_in_rounds(PLANT_INDEX_EARLY, "before it has committed an entry of its term");
}

TEST(test_plants__the_audit_catches_index_old_round)
{
    expect_caught_in_rounds(PLANT_INDEX_OLD_ROUND, "without a majority for a later round");
}

TEST(test_plants__the_audit_catches_index_abstainer)
{
    expect_caught_in_rounds(PLANT_INDEX_ABSTAINER, "a node that abstains confirms a round");
}

/* -- Published bugs. tests/system/chaos/plants has those that only real processes can have. -- */

static void expect_broken_rule(enum plant plant, const char *scenario, enum audit_scope audit,
                               const char *rule)
{
    char path[SCENARIO_PATH_LEN];
    struct scenario *s = NULL;
    snprintf(path, sizeof path, "tests/system/chaos/published/%s.yaml", scenario);
    assert_int_equal(scenario_file_load(path, stderr, &s), ERR_OK);
    snprintf(path, sizeof path, "deploy/topologies/%.20s.yaml", s->topology);
    memcpy(s->topology, path, sizeof path);
    expect_broken_rule_in(s, plant, audit, rule);
}

static void expect_caught_with_entries(enum plant plant)
{
    struct scenario *s = NULL;
    assert_int_equal(scenario_file_load("tests/system/chaos/published/elections.yaml", stderr, &s),
                     ERR_OK);
    snprintf(s->topology, sizeof s->topology, "deploy/topologies/lesson-three.yaml");
    expect_broken_rule_in(s, plant, AUDIT_SAFETY, "an entry from before it");
}

TEST(test_plants__the_audit_catches_early_read)
{
    expect_broken_rule(PLANT_EARLY_READ, "elections", AUDIT_SAFETY, "an entry of its term");
    expect_caught_with_entries(PLANT_EARLY_READ);
}

TEST(test_plants__the_audit_catches_leader_read)
{
    expect_broken_rule(PLANT_LEADER_READ, "elections", AUDIT_SAFETY, "without a majority");
    expect_caught_with_entries(PLANT_LEADER_READ);
}

TEST(test_plants__the_audit_catches_vote_lost)
{
    expect_broken_rule(PLANT_VOTE_LOST, "elections", AUDIT_SAFETY, "before it is on the disk");
}

TEST(test_plants__the_audit_catches_snapshot_omits)
{
    expect_broken_rule(PLANT_SNAPSHOT_OMITS, "snapshot", AUDIT_SAFETY, "does not restore");
}

TEST(test_plants__the_audit_catches_restore_silent)
{
    expect_broken_rule(PLANT_RESTORE_SILENT, "snapshot", AUDIT_SAFETY, "not told of a change");
}

TEST(test_plants__the_audit_catches_retry_twice)
{
    expect_broken_rule(PLANT_RETRY_TWICE, "retries", AUDIT_SAFETY, "applied twice");
}

TEST(test_plants__the_audit_catches_wall_lease)
{
    expect_broken_rule(PLANT_WALL_LEASE, "clocks", AUDIT_SAFETY, "longer than a grant");
}

TEST(test_plants__the_audit_catches_stale_revoke)
{
    expect_broken_rule(PLANT_STALE_REVOKE, "pauses", AUDIT_SAFETY, "declared dead too early");
}

TEST(test_plants__the_audit_catches_delete_local)
{
    expect_broken_rule(PLANT_DELETE_LOCAL, "fleet-cut", AUDIT_ALL, "does not follow the registry");
}
