#include "node/runtime/zmq/curve_keys.h"

#include "node/runtime/os/log.h"
#include "node/runtime/os/whole_file.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <czmq.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>

static struct topology topology;
static struct curve_keys keys;
static char dir[64];

static int set_up(void **)
{
    log_setup("test", LOG_ERROR);
    small_topology(&topology);
    small_folder(dir, sizeof dir);
    return 0;
}

static int tear_down(void **)
{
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

TEST_WITH(test_curve_keys__existing_keys_are_kept, set_up, tear_down)
{
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
    struct curve_keys first = keys;

    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
    assert_memory_equal(&first, &keys, sizeof keys);
}

/* A file size limit of a few bytes stands in for a full disk. */
TEST_WITH(test_curve_keys__a_full_disk_leaves_no_invalid_key_file, set_up, tear_down)
{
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

TEST_WITH(test_curve_keys__empty_key_files_are_replaced, set_up, tear_down)
{
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(truncate(file("sub1.cert"), 0), 0);
    assert_int_equal(truncate(file("sub1.cert_secret"), 0), 0);

    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_CORRUPT);
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_all_load(dir);
}

TEST_WITH(test_curve_keys__a_lost_public_key_is_derived_from_the_secret_key, set_up, tear_down)
{
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    char before[CURVE_KEYS_TEXT_LEN];
    memcpy(before, keys.own_public, sizeof before);

    assert_int_equal(unlink(file("sub1.cert")), 0);
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    assert_string_equal(keys.own_public, before);
}

TEST_WITH(test_curve_keys__a_truncated_secret_key_is_refused_and_not_overwritten, set_up, tear_down)
{
    struct stat st;
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(stat(file("sub1.cert_secret"), &st), 0);
    assert_int_equal(truncate(file("sub1.cert_secret"), st.st_size - 10), 0);

    assert_int_equal(curve_keys_make(dir, &topology), ERR_CORRUPT);
    assert_int_equal(stat(file("sub1.cert_secret"), &st), 0);
    assert_true(st.st_size > 0);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_CORRUPT);
}

TEST_WITH(test_curve_keys__a_long_folder_path_works, set_up, tear_down)
{
    char deep[512];
    int n = snprintf(deep, sizeof deep, "%s", dir);
    for (unsigned i = 0; i < 3; i++) {
        n += snprintf(deep + n, sizeof deep - (size_t)n, "/%0100u", i);
        assert_int_equal(mkdir(deep, 0700), 0);
    }

    assert_int_equal(curve_keys_make(deep, &topology), ERR_OK);
    assert_all_load(deep);
}

TEST_WITH(test_curve_keys__czmq_loads_our_certificates, set_up, tear_down)
{
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);

    zcert_t *cert = zcert_load(file("sub1.cert"));
    assert_non_null(cert);
    assert_string_equal(zcert_public_txt(cert), keys.own_public);
    assert_string_equal(zcert_secret_txt(cert), keys.own_secret);
    assert_string_equal(zcert_meta(cert, "name"), "sub1");
    zcert_destroy(&cert);
}

TEST_WITH(test_curve_keys__a_certificate_that_czmq_saved_is_kept, set_up, tear_down)
{
    zcert_t *cert = zcert_new();
    assert_int_equal(zcert_save(cert, file("sub1.cert")), 0);

    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    assert_string_equal(keys.own_secret, zcert_secret_txt(cert));
    zcert_destroy(&cert);
}

static void write_secret(const char *text)
{
    assert_int_equal(whole_file_write(file("sub1.cert_secret"), text, strlen(text), 0600), ERR_OK);
}

TEST_WITH(test_curve_keys__a_certificate_that_was_saved_on_windows_is_kept, set_up, tear_down)
{
    char text[512];
    struct certificate pair;
    assert_int_equal(certificate_make(&pair), ERR_OK);
    snprintf(text, sizeof text,
             "\xEF\xBB\xBF#   ZeroMQ CURVE\r\n\r\ncurve\r\n"
             "    public-key = \"%s\"\r\n    secret-key = \"%s\"",
             pair.public_key, pair.secret_key);
    write_secret(text);

    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    assert_string_equal(keys.own_secret, pair.secret_key);
}

TEST_WITH(test_curve_keys__a_damaged_certificate_is_not_quoted_on_stdout, set_up, tear_down)
{
    struct stat st;
    write_secret("curve\n    secret-key \"no equals sign\"\n");

    fflush(stdout);
    const int kept = dup(STDOUT_FILENO);
    const int caught = open(file("stdout"), O_WRONLY | O_CREAT, 0600);
    assert_int_equal(dup2(caught, STDOUT_FILENO), STDOUT_FILENO);
    const enum err err = curve_keys_make(dir, &topology);
    fputs("{}", stdout);
    fflush(stdout);
    assert_int_equal(dup2(kept, STDOUT_FILENO), STDOUT_FILENO);

    assert_int_equal(err, ERR_CORRUPT);
    assert_int_equal(fstat(caught, &st), 0);
    assert_int_equal(st.st_size, strlen("{}"));
    close(caught);
    close(kept);
}
