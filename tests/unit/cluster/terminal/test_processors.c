#include "cluster/terminal/processors.h"

#include "tests/unit/support/folder.h"

#include <sys/stat.h>

static void put(const struct folder *f, const char *name, const char *text)
{
    FILE *out = fopen(folder_file(f, name), "we");
    assert_non_null(out);
    fputs(text, out);
    assert_int_equal(fclose(out), 0);
}

static uint32_t quota(const struct folder *f, const char *groups)
{
    put(f, "list", groups);
    return processors_quota(folder_file(f, "list"), f->path);
}

TEST(test_processors__the_least_quota_of_a_group_and_its_ancestors_is_rounded_up)
{
    const struct folder f = folder_make();
    assert_int_equal(mkdir(folder_file(&f, "job"), 0700), 0);
    put(&f, "job/cpu.max", "max 100000\n");
    assert_int_equal(quota(&f, "0::/job/step\n"), UINT32_MAX);

    put(&f, "cpu.max", "800000 100000\n");
    assert_int_equal(quota(&f, "0::/job/step\n"), 8);
    put(&f, "job/cpu.max", "250000 100000\n");
    assert_int_equal(quota(&f, "0::/job/step\n"), 3);
    assert_int_equal(quota(&f, "0::/\n"), 8);

    assert_int_equal(unlink(folder_file(&f, "job/cpu.max")), 0);
    assert_int_equal(rmdir(folder_file(&f, "job")), 0);
    folder_remove(&f);
}

TEST(test_processors__a_container_with_groups_of_version_1_has_its_quota_at_the_mount)
{
    const struct folder f = folder_make();
    assert_int_equal(symlink(".", folder_file(&f, "cpu")), 0);
    put(&f, "cpu.cfs_period_us", "100000\n");
    put(&f, "cpu.cfs_quota_us", "-1\n");
    assert_int_equal(quota(&f, "4:cpu,cpuacct:/docker/1f\n"), UINT32_MAX);

    put(&f, "cpu.cfs_quota_us", "50000\n");
    assert_int_equal(quota(&f, "5:memory:/docker/1f\n4:cpu,cpuacct:/docker/1f\n"), 1);
    assert_int_equal(quota(&f, "3:cpuset:/docker/1f\n"), UINT32_MAX);
    folder_remove(&f);
}
