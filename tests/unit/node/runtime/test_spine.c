#include "node/runtime/spine.h"

#include "cluster/judge/store/line.h"
#include "node/runtime/os/log.h"
#include "node/runtime/zmq/zap.h"
#include "node/runtime/zmq/zcontext.h"
#include "proto/msg.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <signal.h>
#include <sys/resource.h>
#include <zmq.h>

static struct topology topology;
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

static struct event full(void)
{
    struct event e = {.kind = EVENT_OWNER_CHANGED,
                      .at = {123456789},
                      .wall_us = INT64_C(1795464900123456), /* 2026-11-23T20:15:00.123456Z */
                      .hlc = {INT64_C(1795464900123) << 16 | 7},
                      .proc = {2},
                      .seq = 41,
                      .incarnation = {3},
                      .peer = {3},
                      .device = {5},
                      .call = {UINT64_C(0x0200010000000007)},
                      .epoch = 9,
                      .reason = REASON_NODE_LOST,
                      .value = INT64_MIN,
                      .value2 = INT64_MAX};
    snprintf(e.text, sizeof e.text, "say \"\\\" \t Z\xc3\xbcrich");
    return e;
}

TEST_WITH(test_spine__a_line_has_the_documented_json_format, set_up, tear_down)
{
    char line[SPINE_LINE_MAX];
    struct event e = full();
    size_t len = spine_format(&topology, &e, line);
    line[len] = '\0';

    struct device_info device;
    char want[SPINE_LINE_MAX];
    assert_true(topology_device(&topology, e.device, &device));
    snprintf(want, sizeof want,
             "{\"at\":\"2026-11-23T20:15:00.123456Z\",\"at_us\":123456789,\"hlc\":%llu,"
             "\"process\":\"sub1\",\"incarnation\":3,\"seq\":41,\"kind\":\"owner_changed\","
             "\"peer\":\"sub2\",\"device\":\"%s\",\"call\":\"0200010000000007\",\"epoch\":9,"
             "\"reason\":\"node_lost\",\"value\":-9223372036854775808,"
             "\"value2\":9223372036854775807,"
             "\"text\":\"say \\\"\\\\\\\" \\u0009 Z\xc3\xbcrich\"}\n",
             (unsigned long long)e.hlc.v, device.name);
    assert_string_equal(line, want);
}

TEST_WITH(test_spine__zero_fields_are_left_out, set_up, tear_down)
{
    char line[SPINE_LINE_MAX];
    struct event e = {.kind = EVENT_LEASE_GOT, .proc = {1}, .seq = 1, .incarnation = {1}};
    size_t len = spine_format(&topology, &e, line);
    line[len] = '\0';
    assert_string_equal(line, "{\"at\":\"1970-01-01T00:00:00.000000Z\",\"at_us\":0,\"hlc\":0,"
                              "\"process\":\"pub\",\"incarnation\":1,\"seq\":1,"
                              "\"kind\":\"lease_got\"}\n");
}

TEST(test_spine__numbers_of_every_length_are_written_as_printf_does)
{
    uint64_t power = 1;
    for (int64_t most = INT64_MAX; most > 0; most /= 10, power *= 10) {
        const int64_t p = (int64_t)power;
        const int64_t values[] = {p, p + 1, -p, 2 * p - 1, most, -most};
        for (size_t i = 0; i < sizeof values / sizeof values[0]; i++) {
            char line[SPINE_LINE_MAX], want[64];
            const struct event e = {.kind = EVENT_LEASE_GOT, .value = values[i]};
            line[spine_format(&topology, &e, line)] = '\0';

            snprintf(want, sizeof want, ",\"value\":%lld}\n", (long long)values[i]);
            assert_non_null(strstr(line, want));
        }
    }
}

TEST_WITH(test_spine__a_line_is_read_back, set_up, tear_down)
{
    char line[SPINE_LINE_MAX];
    struct event e = full();
    struct event back;
    size_t len = spine_format(&topology, &e, line);
    memset(&back, 0, sizeof back);
    assert_int_equal(line_event(&topology, line, len, &back), ERR_OK);

    assert_true(back.kind == e.kind && back.at.us == e.at.us && back.wall_us == e.wall_us);
    assert_true(back.hlc.v == e.hlc.v && back.proc.v == e.proc.v && back.seq == e.seq);
    assert_true(back.incarnation.v == e.incarnation.v && back.peer.v == e.peer.v);
    assert_true(back.device.v == e.device.v && back.call.v == e.call.v && back.epoch == e.epoch);
    assert_true(back.reason == e.reason && back.value == e.value && back.value2 == e.value2);
    assert_string_equal(back.text, e.text);
}

/* snprintf may truncate a text in the middle of a character; the event must stay readable. */
TEST_WITH(test_spine__invalid_utf8_becomes_question_marks, set_up, tear_down)
{
    static const char *const bad[][2] = {
        {"name=Z\xc3", "name=Z?"},
        {"\xe2\x82", "??"},
        {"\xf0\x9f\x98", "???"},
        {"\x80 \xff", "? ?"},
        {"\xc0\xaf", "??"},           /* overlong */
        {"\xed\xa0\x80", "???"},      /* half of a surrogate pair */
        {"\xf4\x90\x80\x80", "????"}, /* above U+10FFFF */
        {"\xe2\x82\xac \xf0\x9f\x98\x80", "\xe2\x82\xac \xf0\x9f\x98\x80"},
    };

    for (unsigned i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        char line[SPINE_LINE_MAX];
        struct event back;
        struct event e = full();
        snprintf(e.text, sizeof e.text, "%s", bad[i][0]);
        size_t len = spine_format(&topology, &e, line);
        assert_int_equal(line_event(&topology, line, len, &back), ERR_OK);
        assert_string_equal(back.text, bad[i][1]);
    }
}

static unsigned lines(char *ret_last, size_t cap)
{
    char path[128];
    unsigned n = 0;
    snprintf(path, sizeof path, "%s/%s", dir, SPINE_FILE);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    while (fgets(ret_last, (int)cap, file) != NULL) {
        n++;
    }
    fclose(file);
    return n;
}

TEST_WITH(test_spine__an_event_after_a_torn_line_starts_on_a_new_line, set_up, tear_down)
{
    char path[128];
    char last[SPINE_LINE_MAX];
    struct spine *spine = NULL;
    struct event e = full();

    snprintf(path, sizeof path, "%s/%s", dir, SPINE_FILE);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs("{\"at\":\"2026-11", file);
    fclose(file);

    assert_int_equal(spine_new(dir, &topology, NULL, NULL, &spine), ERR_OK);
    spine_write(spine, &e);
    spine_flush(spine);

    assert_int_equal(lines(last, sizeof last), 2);
    assert_int_equal(line_event(&topology, last, strlen(last), &(struct event){0}), ERR_OK);
    spine_free(&spine);
}

TEST_WITH(test_spine__the_first_event_after_a_full_disk_starts_on_a_new_line, set_up, tear_down)
{
    char last[SPINE_LINE_MAX];
    struct spine *spine = NULL;
    struct event e = full();
    struct rlimit usual;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_int_equal(spine_new(dir, &topology, NULL, NULL, &spine), ERR_OK);

    /* The first flush writes ten bytes, and the second none. */
    signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){10, usual.rlim_max}), 0);
    for (unsigned i = 0; i < 2; i++) {
        spine_write(spine, &e);
        spine_flush(spine);
    }
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &usual), 0);

    spine_write(spine, &e);
    spine_free(&spine);

    assert_int_equal(lines(last, sizeof last), 2);
    assert_int_equal(line_event(&topology, last, strlen(last), &(struct event){0}), ERR_OK);
}

TEST_WITH(test_spine__more_than_the_buffer_holds_is_written, set_up, tear_down)
{
    char last[SPINE_LINE_MAX];
    struct spine *spine = NULL;
    struct event e = full();
    assert_int_equal(spine_new(dir, &topology, NULL, NULL, &spine), ERR_OK);

    struct instant begin = loop_now();
    for (unsigned i = 0; i < 10000; i++) {
        e.seq = i;
        spine_write(spine, &e);
    }
    struct duration took = instant_since(loop_now(), begin);
    spine_free(&spine);

    print_message("%.2f us an event\n", (double)took.us / 10000);
    assert_int_equal(lines(last, sizeof last), 10000);
}

TEST_WITH(test_spine__a_subscriber_of_the_tap_receives_the_event_lines, set_up, tear_down)
{
    struct loop loop;
    struct curve_keys keys, mine;
    struct zap *zap = NULL;
    struct spine *spine = NULL;
    char block[32], address[48], endpoint[80], line[SPINE_LINE_MAX];
    int n = -1;

    small_block(block, sizeof block);
    snprintf(address, sizeof address, "%s.12", block);
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "sub1", &topology, &keys), ERR_OK);
    assert_int_equal(curve_keys_load(dir, "recorder", &topology, &mine), ERR_OK);

    assert_int_equal(loop_init(&loop), ERR_OK);
    zcontext_acquire();
    struct link_shared shared = {.loop = &loop, .curve_keys = &keys};
    assert_int_equal(zap_new(&loop, &keys, &zap), ERR_OK);
    assert_int_equal(spine_new(dir, &topology, &shared, address, &spine), ERR_OK);

    void *sub = zcontext_socket(ZMQ_SUB);
    zmq_setsockopt(sub, ZMQ_CURVE_SERVERKEY, keys.own_public, CURVE_KEYS_TEXT_LEN - 1);
    zmq_setsockopt(sub, ZMQ_CURVE_PUBLICKEY, mine.own_public, CURVE_KEYS_TEXT_LEN - 1);
    zmq_setsockopt(sub, ZMQ_CURVE_SECRETKEY, mine.own_secret, CURVE_KEYS_TEXT_LEN - 1);
    zmq_setsockopt(sub, ZMQ_SUBSCRIBE, "", 0);
    snprintf(endpoint, sizeof endpoint, "tcp://%s:%d", address, TAP_PORT);
    assert_int_equal(zmq_connect(sub, endpoint), 0);

    struct event e = full();
    for (unsigned i = 0; i < 2000 && n < 0; i++) {
        uv_run(&loop.uv, UV_RUN_NOWAIT);
        spine_write(spine, &e);
        usleep(1000);
        n = zmq_recv(sub, line, sizeof line - 1, ZMQ_DONTWAIT);
    }

    assert_true(n > 0);
    line[n] = '\0';
    assert_int_equal(line_event(&topology, line, strlen(line), &(struct event){0}), ERR_OK);

    zcontext_close(&sub);
    spine_free(&spine);
    zap_free(&zap);
    loop_deinit(&loop);
    zcontext_release();
}

TEST_WITH(test_spine__a_claim_of_a_node_is_in_the_file_before_the_turn_ends, set_up, tear_down)
{
    char last[SPINE_LINE_MAX];
    struct spine *spine = NULL;
    assert_int_equal(spine_new(dir, &topology, NULL, NULL, &spine), ERR_OK);

    const struct event of_fleet = {.kind = EVENT_REGISTER_SENT, .proc = {7}, .peer = {2}};
    spine_write(spine, &of_fleet);
    assert_int_equal(lines(last, sizeof last), 0);

    spine_write(spine, &(struct event){.kind = EVENT_REGISTER_SENT, .proc = {2}, .peer = {2}});
    assert_int_equal(lines(last, sizeof last), 2);

    spine_write(spine, &(struct event){.kind = EVENT_RESTORE_SENT, .proc = {2}});
    assert_int_equal(lines(last, sizeof last), 3);
    spine_free(&spine);
}
