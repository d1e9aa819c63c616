#include "node/runtime/zmq/curve_keys.h"

#include "node/runtime/os/log.h"
#include "tests/unit/small.h"
#include "tests/unit/unit.h"

#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>

static struct topology topology;
static struct curve_keys keys;
static char dir[64];

static int set_up(void **state)
{
    (void)state;
    log_setup("test", LOG_ERROR);
    small_topology(&topology);
    small_folder(dir, sizeof dir);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    small_remove(dir);
    return 0;
}

static const char *file(const char *name)
{
    static char path[128];
    snprintf(path, sizeof path, "%s/%s", dir, name);
    return path;
}

static void assert_all_load(const char *in)
{
    for (uint32_t i = 0; i < topology.procs_n; i++) {
        assert_int_equal(curve_keys_load(in, topology.procs[i].name, &topology, &keys), ERR_OK);
    }
    assert_int_equal(curve_keys_load(in, CURVE_KEYS_OPERATOR, &topology, &keys), ERR_OK);
}

static void test_curve_keys__existing_keys_are_kept(void **state)
{
    (void)state;
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
    struct curve_keys first = keys;

    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
    assert_memory_equal(&first, &keys, sizeof keys);
}

/* A file size limit of a few bytes stands in for a full disk. */
static void test_curve_keys__a_full_disk_leaves_no_invalid_key_file(void **state)
{
    (void)state;
    struct rlimit limit;
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &limit), 0);
    limit.rlim_cur = 20;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);

    enum err err = curve_keys_make(dir, &topology);
    limit.rlim_cur = limit.rlim_max;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
    assert_int_equal(err, ERR_IO);

    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
}

static void test_curve_keys__empty_key_files_are_replaced(void **state)
{
    (void)state;
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(truncate(file("sub1.cert"), 0), 0);
    assert_int_equal(truncate(file("sub1.cert_secret"), 0), 0);

    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_CORRUPT);
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
}

static void test_curve_keys__a_lost_public_key_is_derived_from_the_secret_key(void **state)
{
    (void)state;
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    char before[CURVE_KEYS_TEXT_LEN];
    memcpy(before, keys.own_public, sizeof before);

    assert_int_equal(unlink(file("sub1.cert")), 0);
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    assert_string_equal(keys.own_public, before);
}

static void test_curve_keys__a_truncated_secret_key_is_refused_and_not_overwritten(void **state)
{
    (void)state;
    struct stat st;
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(stat(file("sub1.cert_secret"), &st), 0);
    assert_int_equal(truncate(file("sub1.cert_secret"), st.st_size - 10), 0);

    assert_int_equal(curve_keys_make(dir, &topology), ERR_CORRUPT);
    assert_int_equal(stat(file("sub1.cert_secret"), &st), 0);
    assert_true(st.st_size > 0);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_CORRUPT);
}

static void test_curve_keys__a_long_folder_path_works(void **state)
{
    (void)state;
    char deep[512];
    int n = snprintf(deep, sizeof deep, "%s", dir);
    for (unsigned i = 0; i < 3; i++) {
        n += snprintf(deep + n, sizeof deep - (size_t)n, "/%0100u", i);
        assert_int_equal(mkdir(deep, 0700), 0);
    }

    assert_int_equal(curve_keys_make(deep, &topology), ERR_OK);
    assert_all_load(deep);
}

#define KEYS_TEST(name) cmocka_unit_test_setup_teardown(test_curve_keys__##name, set_up, tear_down)

static const struct CMUnitTest tests[] = {
    KEYS_TEST(existing_keys_are_kept),
    KEYS_TEST(a_full_disk_leaves_no_invalid_key_file),
    KEYS_TEST(empty_key_files_are_replaced),
    KEYS_TEST(a_lost_public_key_is_derived_from_the_secret_key),
    KEYS_TEST(a_truncated_secret_key_is_refused_and_not_overwritten),
    KEYS_TEST(a_long_folder_path_works),
};

UNIT_MAIN(tests);
