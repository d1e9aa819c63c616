/* From a node's log of SIP messages to what `rehome pcap` reads. */
#include "cluster/judge/store/sip_capture.h"

#include "node/base/directory.h"
#include "node/runtime/sip_log.h"
#include "tests/unit/support/folder.h"
#include "tests/unit/support/small.h"

#include <string.h>
#include <sys/stat.h>

static struct topology topology;
static struct folder cluster;
static char node_dir[64];
static struct sip_log *node_log;
static struct sip_capture capture;
static int64_t now_us;

static void start_node(uint64_t incarnation)
{
    sip_log_free(&node_log);
    node_log = sip_log_new(node_dir, "sub1", (struct incarnation){incarnation});
}

static int set_up(void **)
{
    small_topology(&topology);
    directory_make_sip(&topology, (struct device_id){1}, "desk");
    cluster = folder_make();
    snprintf(node_dir, sizeof node_dir, "%s/proc/sub1", cluster.path);
    assert_int_equal(mkdir(folder_file(&cluster, "proc"), 0700), 0);
    assert_int_equal(mkdir(node_dir, 0700), 0);
    start_node(1);
    return 0;
}

static int tear_down(void **)
{
    sip_capture_deinit(&capture);
    sip_log_free(&node_log);
    unlink(folder_file(&cluster, "proc/sub1/" SIP_LOG_FILE));
    unlink(folder_file(&cluster, "proc/sub1/" SIP_LOG_OLDER_FILE));
    rmdir(node_dir);
    rmdir(folder_file(&cluster, "proc"));
    folder_remove(&cluster);
    return 0;
}

static void keep_bytes(const char *bytes, size_t length)
{
    const struct sip_log_message m = {.at = {now_us},
                                      .wall_us = now_us,
                                      .from = {0x7f000001, 5062},
                                      .to = {0x7f000002, 5060},
                                      .bytes = bytes,
                                      .length = length};
    sip_log_write(node_log, &m);
}

static void keep(const char *text)
{
    keep_bytes(text, strlen(text));
}

static void read_all(void)
{
    assert_int_equal(sip_capture_of_cluster(&topology, cluster.path, &capture), ERR_OK);
}

static void check_message(size_t nth, const char *text)
{
    assert_true(nth < capture.n);
    assert_int_equal(capture.at[nth].length, strlen(text));
    assert_memory_equal(capture.at[nth].bytes, text, strlen(text));
}

TEST_WITH(test_sip_capture__every_byte_comes_back, set_up, tear_down)
{
    char bytes[256];
    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] = (char)i;
    }
    keep_bytes(bytes, sizeof bytes);

    read_all();
    assert_int_equal(capture.n, 1);
    assert_int_equal(capture.at[0].length, sizeof bytes);
    assert_memory_equal(capture.at[0].bytes, bytes, sizeof bytes);
    assert_int_equal(capture.at[0].from.port, 5062);
}

TEST_WITH(test_sip_capture__credentials_are_blanked_in_every_form, set_up, tear_down)
{
    keep("Authorization: Digest username=\"desk\",response=\"0af\", uri=\"sip:a;lr\"\r\nTo: b\r\n");
    keep("proxy-authorization :Digest nc=1,\r\n\tRESPONSE = 0af\r\nTo: b\r\n c\r\n");
    keep("Authorization: Basic czNjcmV0\n");
    keep("BYE sip:a:s3cret@b:5060 SIP/2.0\r\nTo: <sip:b:5060>;x=a@b\r\nf: SIPS:a:pw@b");
    keep("a\r\n Authorization: Basic a\r\nb\rAuthorization: c\r\nresponse=\"0af\", nc=1");

    read_all();
    check_message(
        0,
        "Authorization: Digest username=\"desk\",response=\"xxx\", uri=\"sip:a;lr\"\r\nTo: b\r\n");
    check_message(1, "proxy-authorization :Digest nc=1,\r\n\txxxxxxxx x xxx\r\nTo: b\r\n c\r\n");
    check_message(2, "Authorization: xxxxx xxxxxxxx\n");
    check_message(3, "BYE sip:a:xxxxxx@b:5060 SIP/2.0\r\nTo: <sip:b:5060>;x=a@b\r\nf: SIPS:a:xx@b");
    check_message(4,
                  "a\r\n Authorization: xxxxx x\r\nb\rAuthorization: x\r\nresponse=\"xxx\", nc=1");
}

TEST_WITH(test_sip_capture__a_storm_is_counted_instead_of_kept, set_up, tear_down)
{
    for (int i = 0; i < SIP_LOG_PER_SECOND + 7; i++) {
        keep("REGISTER");
    }
    now_us += 1000000;
    keep("INVITE");

    read_all();
    assert_int_equal(capture.n, SIP_LOG_PER_SECOND + 1);
    assert_int_equal(capture.skipped, 7);
    check_message(SIP_LOG_PER_SECOND, "INVITE");
}

TEST_WITH(test_sip_capture__only_the_newest_two_files_are_kept, set_up, tear_down)
{
    static char text[SIP_LOG_TEXT_MAX + 1];
    const size_t per_file = SIP_LOG_FILE_MAX / SIP_LOG_TEXT_MAX;
    memset(text, 'a', sizeof text);
    for (size_t i = 0; i < 3 * per_file; i++) {
        now_us += 1000000;
        keep_bytes(text, sizeof text);
    }
    keep("BYE");

    read_all();
    assert_in_range(capture.n, per_file - 8, 2 * per_file);
    assert_int_equal(capture.at[0].length, SIP_LOG_TEXT_MAX);
    check_message(capture.n - 1, "BYE");
}

TEST_WITH(test_sip_capture__a_torn_line_costs_only_its_message, set_up, tear_down)
{
    keep("INVITE");
    assert_int_equal(truncate(folder_file(&cluster, "proc/sub1/" SIP_LOG_FILE), 20), 0);
    start_node(2);
    keep("BYE");

    read_all();
    assert_int_equal(capture.n, 1);
    assert_int_equal(capture.skipped, 1);
    check_message(0, "BYE");
}

TEST_WITH(test_sip_capture__a_run_has_no_messages_of_earlier_runs, set_up, tear_down)
{
    struct event start = {.kind = EVENT_PROCESS_START,
                          .proc = topology_proc_named(&topology, "sub1"),
                          .incarnation = {2}};
    const struct history history = {.topology = &topology, .events = &start, .events_n = 1};
    struct runfile *run = NULL;
    keep("INVITE");
    start_node(2);
    keep("BYE");

    assert_int_equal(runfile_open(folder_file(&cluster, RUNFILE_NAME), &topology, &run), ERR_OK);
    assert_int_equal(sip_capture_of_run(run, &history, &capture), ERR_OK);
    assert_int_equal(capture.n, 0);

    assert_int_equal(sip_capture_collect(run, &topology, cluster.path), ERR_OK);
    assert_int_equal(sip_capture_of_run(run, &history, &capture), ERR_OK);
    assert_int_equal(capture.n, 1);
    check_message(0, "BYE");
    runfile_free(&run);
}
