#include "node/runtime/os/state.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static ino_t watched;
static bool synced_before_last; /* the watched folder, with only the last file left in it */

int real_fsync(int fd) __asm__("__real_fsync");
int watched_fsync(int fd) __asm__("__wrap_fsync");

int watched_fsync(int fd)
{
    struct stat st;
    if (fstat(fd, &st) == 0 && st.st_ino == watched && access("log", F_OK) != 0 &&
        access("stamp", F_OK) == 0) {
        synced_before_last = true;
    }
    return real_fsync(fd);
}

static void create(const char *name)
{
    FILE *out = fopen(name, "we");
    assert_non_null(out);
    fclose(out);
}

TEST(test_state__a_sweep_syncs_the_folder_before_its_last_file_leaves)
{
    char dir[] = "/tmp/rehome-state.XXXXXX";
    struct stat st;
    assert_non_null(mkdtemp(dir));
    assert_int_equal(chdir(dir), 0);
    assert_int_equal(stat(dir, &st), 0);
    watched = st.st_ino;
    create("log");
    create("stamp");

    assert_int_equal(state_sweep(dir, ".aside", (const char *const[]){NULL}, "stamp"), ERR_OK);

    assert_int_equal(remove(".aside/log"), 0);
    assert_int_equal(remove(".aside/stamp"), 0);
    assert_int_equal(remove(".aside"), 0);
    assert_int_equal(remove(dir), 0);
    assert_true(synced_before_last);
}
