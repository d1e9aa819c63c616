#include "node/base/memory.h"
#include "node/base/roster.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/raft/raft_check.h"
#include "node/runtime/raft/raft_install.h"
#include "node/runtime/raft/raft_read.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/support/folder.h"

#include <sys/stat.h>

#define PATH_LEN 128

struct fixture {
    struct topology topology;
    struct registry registry;
    struct raft_image image;
    struct folder folder;
    char raft[PATH_LEN];
};

static int setup(void **state)
{
    struct fixture *w = memory_new(1, sizeof *w);
    fixture_topology(&w->topology, 5);
    registry_init(&w->registry, &w->topology, (struct registry_watch){.changed = NULL});

    struct msg_propose *propose = memory_new(1, sizeof *propose);
    struct msg_proposed *proposed = memory_new(1, sizeof *proposed);
    *propose = (struct msg_propose){.origin = {2}, .incarnation = {7}, .seq = 1, .commands_n = 1};
    propose->commands[0] =
        (struct msg_command){.kind = COMMAND_FORWARD, .number = "1001", .text = "1002"};
    registry_apply(&w->registry, 40, propose, proposed);
    free(propose);
    free(proposed);

    w->image = (struct raft_image){.stamp = {roster_hash(&w->topology), 3},
                                   .term = 9,
                                   .index = 41,
                                   .members = {.voters = 0x6, .standbys = 0x8}};
    raft_image_take(&w->image, &w->registry);

    w->folder = folder_make();
    snprintf(w->raft, sizeof w->raft, "%s/raft", w->folder.path);
    *state = w;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *w = *state;

    /* What raft_install_resume removes, and then nothing is left. */
    (void)rename(w->raft, folder_file(&w->folder, "raft" RAFT_INSTALL_OLD));
    assert_int_equal(raft_install_resume(w->raft), ERR_OK);
    folder_remove(&w->folder);

    raft_image_deinit(&w->image);
    topology_deinit(&w->topology);
    free(w);
    return 0;
}

static void install(struct fixture *w, const char *name, uint64_t generation)
{
    w->image.stamp.generation = generation;
    assert_int_equal(raft_install_image(folder_file(&w->folder, "built"), &w->image, &w->topology),
                     ERR_OK);
    assert_int_equal(rename(folder_file(&w->folder, "built"), folder_file(&w->folder, name)), 0);
}

static uint64_t generation_after_resume(const struct fixture *w)
{
    struct raft_stamp stamp = {0};
    assert_int_equal(raft_install_resume(w->raft), ERR_OK);
    assert_int_equal(raft_stamp_read(w->raft, &stamp), ERR_OK);
    assert_int_not_equal(access(folder_file(&w->folder, "raft" RAFT_INSTALL_NEW), F_OK), 0);
    assert_int_not_equal(access(folder_file(&w->folder, "raft" RAFT_INSTALL_OLD), F_OK), 0);
    return stamp.generation;
}

TEST_WITH(test_raft_install__libraft_reads_back_what_was_installed, setup, teardown)
{
    struct fixture *w = *state;
    char text[RAFT_READ_TEXT_LEN];
    struct raft_read read;
    install(w, "raft", 1);
    w->image.term++;

    assert_int_equal(raft_install_image(w->raft, &w->image, &w->topology), ERR_OK);
    assert_int_equal(raft_read_folder(w->raft, &w->topology, text, &read), ERR_OK);

    assert_int_equal(read.current_term, 10);
    assert_int_equal(read.image.term, 10);
    assert_int_equal(read.image.index, 41);
    assert_int_equal(read.image.starts, 7);
    assert_true(members_eq(read.image.members, w->image.members));
    assert_int_equal(raft_image_restore(&read.image, &w->registry), ERR_OK);
    assert_string_equal(registry_forward(&w->registry, "1001"), "1002");
    raft_image_deinit(&read.image);
}

TEST_WITH(test_raft_install__an_exchange_that_has_not_begun_is_discarded, setup, teardown)
{
    struct fixture *w = *state;
    install(w, "raft", 1);
    install(w, "raft" RAFT_INSTALL_NEW, 2);
    assert_int_equal(generation_after_resume(w), 1);
}

TEST_WITH(test_raft_install__an_exchange_that_has_begun_is_finished, setup, teardown)
{
    struct fixture *w = *state;
    install(w, "raft" RAFT_INSTALL_OLD, 1);
    install(w, "raft" RAFT_INSTALL_NEW, 2);
    assert_int_equal(generation_after_resume(w), 2);
}

TEST_WITH(test_raft_install__a_half_built_first_folder_is_not_used, setup, teardown)
{
    struct fixture *w = *state;
    assert_int_equal(mkdir(folder_file(&w->folder, "raft" RAFT_INSTALL_NEW), 0700), 0);
    assert_int_equal(raft_install_resume(w->raft), ERR_OK);
    assert_int_not_equal(access(w->raft, F_OK), 0);
}

TEST_WITH(test_raft_install__a_damaged_or_newer_stamp_is_reported, setup, teardown)
{
    struct fixture *w = *state;
    char text[RAFT_CHECK_TEXT_LEN];
    install(w, "raft", 1);
    const char *stamp = folder_file(&w->folder, "raft/" RAFT_STAMP_FILE);

    assert_int_equal(whole_file_write(stamp, "1 0123", 6, 0600), ERR_OK);
    assert_int_equal(raft_check_folder(w->raft, text), ERR_CORRUPT);
    assert_non_null(strstr(text, "stamp: is damaged"));

    assert_int_equal(whole_file_write(stamp, "2 new\n", 6, 0600), ERR_OK);
    assert_int_equal(raft_check_folder(w->raft, text), ERR_VERSION);
}

TEST_WITH(test_raft_install__every_flipped_byte_and_cut_of_an_image_is_noticed, setup, teardown)
{
    struct fixture *w = *state;
    struct raft_image back;
    char *file = NULL;
    size_t length = 0;
    const char *path = folder_file(&w->folder, RAFT_IMAGE_CARRIED);
    assert_int_equal(raft_image_read(path, &back), ERR_UNKNOWN);
    assert_int_equal(raft_image_write(path, &w->image), ERR_OK);
    assert_int_equal(raft_image_read(path, &back), ERR_OK);
    assert_memory_equal(&back, &w->image, offsetof(struct raft_image, snapshot));
    raft_image_deinit(&back);

    assert_int_equal(whole_file_read(path, &file, &length), ERR_OK);
    for (size_t i = 0; i < length; i++) {
        assert_int_equal(whole_file_write(path, file, i, 0600), ERR_OK);
        assert_int_equal(raft_image_read(path, &back), ERR_CORRUPT);

        file[i] ^= 1;
        assert_int_equal(whole_file_write(path, file, length, 0600), ERR_OK);
        assert_int_not_equal(raft_image_read(path, &back), ERR_OK);
        file[i] ^= 1;
    }
    free(file);
}
