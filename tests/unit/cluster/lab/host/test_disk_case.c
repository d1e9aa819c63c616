#include "cluster/lab/host/disk/disk_case.h"

#include "tests/unit/unit.h"

/* A folder that is where its witness has last seen it. */
static struct disk_case_facts sound(enum proc_kind kind)
{
    return (struct disk_case_facts){.kind = kind,
                                    .has_run = true,
                                    .introduced = true,
                                    .reached = {3, 50},
                                    .has_log = true,
                                    .count = 3,
                                    .last = {3, 50}};
}

TEST(test_disk_case__a_folder_is_old_only_if_it_is_behind_its_witness)
{
    static const struct {
        uint64_t count;
        struct disk_witness_place last;
        enum disk_case which;
    } rows[] = {{3, {3, 50}, DISK_CASE_SOUND}, {3, {3, 60}, DISK_CASE_SOUND},
                {4, {3, 10}, DISK_CASE_SOUND}, {0, {0, 0}, DISK_CASE_SOUND},
                {3, {3, 49}, DISK_CASE_OLD},   {2, {2, 90}, DISK_CASE_OLD}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct disk_case_facts f = sound(PROC_NODE);
        f.count = rows[i].count;
        f.last = rows[i].last;
        assert_int_equal(disk_case_of(&f), rows[i].which);
    }
}

TEST(test_disk_case__a_stranger_is_lost_however_often_it_has_started)
{
    for (uint64_t count = 1; count <= 5; count++) {
        struct disk_case_facts f = sound(PROC_NODE);
        f.foreign = true;
        f.count = count;
        f.has_run = count > 1;

        const struct disk_case_effects effects = disk_case_effects(disk_case_of(&f));
        assert_true(effects.lost != NULL && effects.sets_all_aside && effects.abstains != NULL);
    }
}

TEST(test_disk_case__folders_that_were_put_back_together_lose_nothing)
{
    struct disk_case_facts f = sound(PROC_NODE);
    f.count = 1;
    f.foreign = true;
    f.restored_with_all = true;

    const struct disk_case_effects effects = disk_case_effects(disk_case_of(&f));
    assert_false(effects.lost != NULL || effects.sets_all_aside || effects.sets_log_aside);
    assert_null(effects.abstains);
    assert_true(effects.follows_witness);
}

TEST(test_disk_case__only_nodes_and_controller_sides_miss_a_log_and_only_the_latter_are_new)
{
    static const struct {
        enum proc_kind kind;
        enum disk_case without_log, added;
    } rows[] = {{PROC_NODE, DISK_CASE_NO_LOG, DISK_CASE_SOUND},
                {PROC_ICM, DISK_CASE_NO_LOG, DISK_CASE_NEW},
                {PROC_PG, DISK_CASE_SOUND, DISK_CASE_SOUND}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct disk_case_facts f = sound(rows[i].kind);
        f.has_log = false;
        assert_int_equal(disk_case_of(&f), rows[i].without_log);

        f = (struct disk_case_facts){.kind = rows[i].kind, .introduced = true, .empty = true};
        assert_int_equal(disk_case_of(&f), rows[i].added);
    }
}
