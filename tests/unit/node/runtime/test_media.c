#include "node/runtime/media.h"

#include "node/base/directory.h"
#include "node/runtime/os/log.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>

#define CALLS_LOAD 200 /* two flows each */

static struct topology topology;
static struct loop loop;
static struct media *media;
static char block[48];
static struct media_report reports[2 * CALLS_LOAD];
static unsigned reports_n;

static void on_report(void *, const struct media_report *report)
{
    reports[reports_n++] = *report;
}

static struct instant turn(void *, struct instant now, struct duration)
{
    media_turn(media, now, on_report, NULL);
    return media_deadline(media);
}

static int set_up(void **)
{
    char name[32];
    log_setup("test", LOG_ERROR);

    small_topology(&topology);
    directory_add_phones(&topology, "1011", 2 * CALLS_LOAD - topology.phones_n, topology.phones[0]);
    topology.timers.media_lost_after = duration_ms(300);
    small_block(name, sizeof name);
    snprintf(block, sizeof block, "%s.", name);
    reports_n = 0;

    assert_int_equal(loop_init(&loop), ERR_OK);
    assert_int_equal(media_new(&loop, &topology, block, 0, (struct proc_id){7}, &media), ERR_OK);
    loop.turn = turn;
    return 0;
}

static int tear_down(void **)
{
    media_free(&media);
    loop_deinit(&loop);
    return 0;
}

static void on_end(uv_timer_t *timer)
{
    uv_stop(timer->loop);
}

static void pass(uint64_t ms)
{
    uv_timer_t timer;
    uv_timer_init(&loop.uv, &timer);
    uv_timer_start(&timer, on_end, ms, 0);
    uv_run(&loop.uv, UV_RUN_DEFAULT);
    uv_close((uv_handle_t *)&timer, NULL);
    uv_run(&loop.uv, UV_RUN_NOWAIT);
}

static void order(uint32_t device, uint64_t call, uint32_t peer)
{
    struct media_order o = {.device = {device}, .call = {call}, .peer = {peer}};
    media_order(media, loop_now(), &o);
}

TEST_WITH(test_media__two_parties_receive_each_others_datagrams, set_up, tear_down)
{
    order(1, 7, 2);
    order(2, 7, 1);
    pass(1000);
    assert_int_equal(reports_n, 0);

    order(1, 7, 0);
    order(2, 7, 0);
    pass(20);

    assert_int_equal(reports_n, 2);
    for (unsigned i = 0; i < 2; i++) {
        assert_false(reports[i].silent);
        assert_true(reports[i].received >= 17 && reports[i].received <= 22);
        assert_true(reports[i].gap.us < 100000);
    }
    assert_int_equal(media_counted(media).flows, 0);
}

TEST_WITH(test_media__silence_is_reported_once_and_a_gap_is_measured, set_up, tear_down)
{
    order(1, 7, 2);
    order(2, 7, 1);
    pass(200);

    order(2, 7, 0); /* device 2 stops sending; device 1 is not notified */
    pass(700);
    assert_int_equal(reports_n, 2);
    assert_int_equal(reports[0].device.v, 2);
    assert_int_equal(reports[1].device.v, 1);
    assert_true(reports[1].silent);
    assert_true(reports[1].gap.us >= 300000 && reports[1].gap.us < 400000);

    order(2, 7, 1); /* device 2 resumes */
    pass(200);
    order(1, 7, 0);
    pass(20);

    assert_int_equal(reports_n, 3);
    assert_false(reports[2].silent);
    assert_true(reports[2].gap.us >= 650000 && reports[2].gap.us < 900000);
}

/* Both parties run in this process, so while it is stalled neither sends. */
TEST_WITH(test_media__a_stall_of_this_process_is_not_reported_as_silence, set_up, tear_down)
{
    order(1, 7, 2);
    order(2, 7, 1);
    order(3, 8, 4); /* device 4 never sends */
    pass(200);

    usleep(500000);
    pass(50);
    assert_int_equal(reports_n, 0);

    pass(300);
    assert_int_equal(reports_n, 1);
    assert_int_equal(reports[0].device.v, 3);

    order(1, 7, 0);
    pass(20);
    assert_int_equal(reports_n, 2);
    assert_false(reports[1].silent);
    assert_true(reports[1].gap.us >= 450000); /* the stall still counts as a gap */
}

/* Datagrams that arrive evenly while the loop does not read are read in one batch afterwards. */
TEST_WITH(test_media__gaps_are_measured_between_arrivals_not_reads, set_up, tear_down)
{
    order(1, 7, 2);
    order(2, 7, 1);
    pass(200);

    for (unsigned i = 0; i < 4; i++) { /* send without reading */
        usleep(50000);
        media_turn(media, loop_now(), on_report, NULL);
    }
    pass(50);

    order(1, 7, 0);
    order(2, 7, 0);
    pass(20);

    assert_int_equal(reports_n, 2);
    for (unsigned i = 0; i < 2; i++) {
        assert_true(reports[i].received >= 8);
        assert_true(reports[i].gap.us >= 40000 && reports[i].gap.us < 150000);
    }
}

/* Shrink the media socket's receive buffer, as a kernel with a low rmem_max does. */
static void shrink_buffer(int bytes)
{
    bool found = false;
    for (int fd = 3; fd < 64 && !found; fd++) {
        struct sockaddr_in a = {0};
        socklen_t len = sizeof a;
        found = getsockname(fd, (struct sockaddr *)&a, &len) == 0 && a.sin_family == AF_INET &&
                a.sin_port == htons(MEDIA_PORT);
        if (found) {
            assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &bytes, sizeof bytes), 0);
        }
    }
    assert_true(found);
}

static void begin_calls(uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        order(2 * i + 1, 1000 + i, 2 * i + 2);
        order(2 * i + 2, 1000 + i, 2 * i + 1);
    }
}

TEST_WITH(test_media__a_burst_larger_than_the_buffer_is_no_loss, set_up, tear_down)
{
    begin_calls(CALLS_LOAD);
    shrink_buffer(65536);

    pass(100);
    usleep(150000); /* after this stall, all flows are due at once */
    pass(300);

    struct media_counts counts = media_counted(media);
    assert_int_equal(counts.dropped, 0);
    assert_true(counts.received >= 4 * 2 * CALLS_LOAD);
}

TEST_WITH(test_media__datagrams_dropped_by_the_kernel_are_counted, set_up, tear_down)
{
    begin_calls(20);
    shrink_buffer(1); /* the kernel's minimum holds two or three datagrams */
    pass(200);

    struct media_counts counts = media_counted(media);
    assert_true(counts.dropped > 0);
    assert_true(counts.received + counts.dropped <= counts.sent);
}

TEST_WITH(test_media__flows_keep_their_spacing_after_a_stall, set_up, tear_down)
{
    struct instant begin = loop_now();
    struct media_order o = {.device = {1}, .call = {7}, .peer = {2}};
    media_order(media, begin, &o);
    o = (struct media_order){.device = {2}, .call = {7}, .peer = {1}};
    media_order(media, instant_add(begin, duration_ms(20)), &o);

    struct instant late = instant_add(begin, duration_ms(135));
    media_turn(media, late, on_report, NULL);
    assert_int_equal(media_counted(media).sent, 2);

    media_turn(media, media_deadline(media), on_report, NULL);
    assert_int_equal(media_counted(media).sent, 3);
    assert_int_equal(instant_since(media_deadline(media), begin).us, 170000);
}

TEST_WITH(test_media__a_three_party_conference_has_six_flows, set_up, tear_down)
{
    for (uint32_t a = 1; a <= 3; a++) {
        for (uint32_t b = 1; b <= 3; b++) {
            if (a != b) {
                order(a, 9, b);
            }
        }
    }
    pass(300);
    assert_int_equal(media_counted(media).flows, 6);

    order(1, 9, 0);
    pass(20);
    assert_int_equal(reports_n, 2);
    assert_true(reports[0].received >= 4 && reports[1].received >= 4);
    assert_int_equal(media_counted(media).flows, 4);
}

TEST_WITH(test_media__a_flow_to_a_device_without_a_fleet_is_not_started, set_up, tear_down)
{
    order(1, 9, 99999);
    assert_int_equal(media_counted(media).flows, 0);
    assert_true(media_counted(media).nowhere == 1);
}

TEST_WITH(test_media__hundreds_of_flows_are_sent_on_time_and_received, set_up, tear_down)
{
    struct rusage before, after;
    begin_calls(CALLS_LOAD);

    getrusage(RUSAGE_SELF, &before);
    pass(2000);
    getrusage(RUSAGE_SELF, &after);

    double cpu = (double)(after.ru_utime.tv_sec - before.ru_utime.tv_sec) +
                 (double)(after.ru_stime.tv_sec - before.ru_stime.tv_sec) +
                 (double)(after.ru_utime.tv_usec - before.ru_utime.tv_usec) / 1e6 +
                 (double)(after.ru_stime.tv_usec - before.ru_stime.tv_usec) / 1e6;
    struct media_counts counts = media_counted(media);
    print_message("%u flows: %u sent, %u received in 2 s, %.1f %% of a core\n", counts.flows,
                  (unsigned)counts.sent, (unsigned)counts.received, cpu / 2 * 100);

    assert_true(counts.sent >= 2 * CALLS_LOAD * 36);
    assert_true(counts.received >= counts.sent * 99 / 100);
}
