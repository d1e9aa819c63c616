#include "cluster/sim/sim_topology.h"
#include "cluster/sim/sim_world.h"
#include "node/base/plant.h"

#include "tests/unit/unit.h"

#include <stdlib.h>

#define S      INT64_C(1000000)
#define PHONES 40
#define SUB1   ((struct proc_id){2})

static struct topology topology;

static void make_site(void)
{
    struct sim_topology_size size;
    sim_topology_default(PHONES, "lab", &size);
    size.sip_phones = PHONES / 2;
    size.phone_calls_mps = 3000;
    assert_int_equal(sim_topology_make(&size, &topology), ERR_OK);
}

static struct sim_world *start_site(uint64_t seed, bool vices)
{
    struct sim_world *w = sim_world_new(&(struct sim_world_config){.topology = &topology,
                                                                   .seed = seed,
                                                                   .keep = true,
                                                                   .sip_vices = vices,
                                                                   .delay_min = {60},
                                                                   .delay_max = {300}});
    sim_world_start(w);
    return w;
}

static struct sim_world *started(uint64_t seed, bool vices)
{
    make_site();
    return start_site(seed, vices);
}

TEST(test_sim_phones__they_call_answer_hold_and_transfer_and_fleets_hear_them)
{
    struct sim_world *w = started(1, false);
    sim_world_run(w, 60 * S);

    const struct sim_ua_counts n = sim_phones_counted(sim_world_phones(w));
    assert_true(n.registered > 5 * PHONES / 2);
    assert_true(n.dialled > 20 && n.rang > 10 && n.talked > 20 && n.held > 0 && n.referred > 0);

    const struct sim_history *r = sim_world_recording(w);
    size_t heard = 0;
    for (const struct history_leg *leg = r->legs; leg < r->legs + r->legs_n; leg++) {
        const struct device_id caller = topology_number(&topology, leg->from);
        heard += topology_sip_user(&topology, caller)[0] != '\0' && leg->received > 10;
    }
    assert_true(heard > 3);
    sim_world_free(&w);
}

TEST(test_sim_phones__they_stop_dialling_with_the_fleets)
{
    struct sim_world *w = started(2, false);
    sim_world_run(w, 10 * S);

    sim_world_traffic(w, 0, 0);
    const uint64_t before = sim_phones_counted(sim_world_phones(w)).dialled;
    sim_world_run(w, 30 * S);

    assert_true(before > 0);
    assert_int_equal(sim_phones_counted(sim_world_phones(w)).dialled, before);
    sim_world_free(&w);
}

/* Timer F and a refresh bound the slowest make. */
TEST(test_sim_phones__all_move_to_the_backup_after_a_loss_of_power)
{
    struct sim_world *w = started(3, false);
    sim_world_traffic(w, 0, 0);
    sim_world_run(w, 10 * S);

    assert_true(sim_world_inject(w, &(struct sim_fault){.kind = FAULT_POWER, .target = SUB1}));
    sim_world_run(w, 50 * S);

    struct history h;
    struct history_row *rows = NULL;
    sim_world_history(w, &h, &rows);
    history_prepare(&h);
    for (struct device_id id = {2}; id.v <= PHONES; id.v += 2) {
        assert_true(topology_sip_user(&topology, id)[0] != '\0');
        assert_int_equal(history_owner(&h, id, 9 * S).v, SUB1.v);
        assert_int_equal(history_owner(&h, id, h.end_us).v, SUB1.v + 1);
    }

    history_free(&h);
    free(rows);
    sim_world_free(&w);
}

/* Phones begin endless calls at their backup. Then their home returns, and some of them restart. */
static struct check_result judge_restarts_at_the_backup(uint64_t seed)
{
    const struct sim_fault crash = {.kind = FAULT_CRASH, .target = SUB1};
    make_site();
    topology.traffic.talk_mean.us = 3600 * S;

    struct sim_world *w = start_site(seed, true);
    sim_world_run(w, 2 * S);
    assert_true(sim_world_inject(w, &crash));
    sim_world_run(w, 20 * S);
    sim_world_heal(w, &crash);
    sim_world_run(w, 50 * S);
    sim_world_traffic(w, 0, 0);
    sim_world_run(w, 200 * S);

    struct history h;
    struct history_row *rows = NULL;
    struct check_result result;
    sim_world_history(w, &h, &rows);
    history_prepare(&h);
    assert_true(sim_phones_judge(sim_world_phones(w), &h, &result));

    history_free(&h);
    free(rows);
    sim_world_free(&w);
    return result;
}

/* SIP-SIM gives such a backup more time. It must still catch one that never lets go. */
TEST(test_sim_phones__a_backup_must_end_the_call_of_a_phone_that_restarted)
{
    uint64_t seed = 1;
#ifdef REHOME_PLANTS
    plant_set(PLANT_SIP_KEEP_CALL);
    while (judge_restarts_at_the_backup(seed).verdict != VERDICT_FAIL) {
        seed++;
        assert_true(seed <= 30);
    }
    plant_set(PLANT_NONE);
#endif
    assert_int_equal(judge_restarts_at_the_backup(seed).verdict, VERDICT_PASS);
}

static uint64_t digest_of(uint64_t seed)
{
    struct sim_world *w = started(seed, true);
    sim_world_run(w, 15 * S);

    const uint64_t digest = sim_world_recording(w)->digest;
    sim_world_free(&w);
    return digest;
}

TEST(test_sim_phones__the_same_seed_gives_the_same_digest)
{
    assert_int_equal(digest_of(4), digest_of(4));
    assert_int_not_equal(digest_of(4), digest_of(5));
}
