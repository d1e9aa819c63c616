/* A fleet's media socket against peers that are not this program: SIP phones. */
#include "node/runtime/media.h"

#include "node/base/directory.h"
#include "node/runtime/os/ipv4.h"
#include "node/runtime/os/log.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <poll.h>

#define WAIT_MS     20000
#define REPORTS_MAX 16
#define PHONE_PORT  4000
#define FLEET       7

static const struct device_id desk = {5};
static struct topology topology;
static struct loop loop;
static struct media *media;
static uint32_t block;
static struct media_report reports[REPORTS_MAX];
static unsigned reports_n;

static int set_up(void **)
{
    char name[32], text[48];
    struct endpoint first;
    log_setup("test", LOG_ERROR);

    small_topology(&topology);
    directory_make_sip(&topology, desk, "desk");
    small_block(name, sizeof name);
    snprintf(text, sizeof text, "%s.0", name);
    assert_true(endpoint_read(text, 1, &first));
    block = first.ip;
    reports_n = 0;

    snprintf(text, sizeof text, "%s.", name);
    assert_int_equal(loop_init(&loop), ERR_OK);
    assert_int_equal(media_new(&loop, &topology, text, 0, (struct proc_id){FLEET}, &media), ERR_OK);
    return 0;
}

static int tear_down(void **)
{
    media_free(&media);
    loop_deinit(&loop);
    return 0;
}

static void on_report(void *, const struct media_report *report)
{
    assert_true(reports_n < REPORTS_MAX);
    reports[reports_n++] = *report;
}

/* Take the next turn exactly when it is due, however long the machine takes. */
static void next_turn(void)
{
    media_turn(media, media_deadline(media), on_report, NULL);
}

static struct endpoint host(uint32_t number, uint16_t port)
{
    return (struct endpoint){block | number, port};
}

static int open_peer(struct endpoint at)
{
    const int fd = ipv4_datagrams(at);
    assert_true(fd >= 0);
    return fd;
}

static void order(uint32_t device, struct device_id peer, struct endpoint at)
{
    const struct media_order o = {.device = {device}, .call = {device}, .peer = peer, .at = at};
    media_order(media, loop_now(), &o);
}

static size_t take_packet(int fd, uint8_t ret[RTP_PACKET_MAX + 1])
{
    struct endpoint from;
    assert_int_equal(poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, WAIT_MS), 1);
    const ssize_t n = ipv4_receive(fd, ret, RTP_PACKET_MAX + 1, &from);
    assert_true(n > 0);
    assert_int_equal(from.port, MEDIA_PORT);
    return (size_t)n;
}

static uint64_t packets_read(void)
{
    return media_counted(media).received + media_counted(media).unmatched;
}

static void deliver(int fd, const void *bytes, size_t length)
{
    const uint64_t before = packets_read();
    const struct instant until = instant_add(loop_now(), duration_ms(WAIT_MS));
    ipv4_send(fd, host(topology.procs[FLEET - 1].host, MEDIA_PORT), bytes, length);

    while (packets_read() == before) {
        assert_false(instant_reached(loop_now(), until));
        uv_run(&loop.uv, UV_RUN_NOWAIT);
    }
}

static void speak(int fd, uint8_t ssrc)
{
    const uint8_t packet[RTP_PACKET_MAX] = {0x80, [11] = ssrc};
    deliver(fd, packet, sizeof packet);
}

/* End the device's flow, and return how many packets it has received. */
static uint64_t heard_by(uint32_t device)
{
    order(device, (struct device_id){0}, (struct endpoint){0});
    media_turn(media, loop_now(), on_report, NULL);

    for (unsigned i = 0; i < reports_n; i++) {
        if (reports[i].device.v == device && !reports[i].silent && !reports[i].resumed) {
            return reports[i].received;
        }
    }
    fail_msg("no report about device %u", device);
    return 0;
}

static uint32_t number_at(const uint8_t *at, int bytes)
{
    uint32_t v = 0;
    for (int i = 0; i < bytes; i++) {
        v = v << 8 | at[i];
    }
    return v;
}

TEST_WITH(test_media_rtp__a_sip_peer_gets_a_tone_in_packets_of_20_ms, set_up, tear_down)
{
    uint8_t first[RTP_PACKET_MAX + 1], second[RTP_PACKET_MAX + 1];
    const int phone = open_peer(host(200, PHONE_PORT));
    order(1, desk, host(200, PHONE_PORT));
    next_turn();
    next_turn();

    assert_int_equal(take_packet(phone, first), 12 + 160);
    assert_int_equal(take_packet(phone, second), 12 + 160);
    assert_int_equal(number_at(first, 2), 0x8080); /* version 2, the marker, PCMU */
    assert_int_equal(number_at(second, 2), 0x8000);
    assert_int_equal(number_at(second + 2, 2), number_at(first + 2, 2) + 1);
    assert_int_equal(number_at(second + 4, 4) - number_at(first + 4, 4), 160);
    assert_int_equal(number_at(second + 8, 4), number_at(first + 8, 4));

    unsigned rises = 0; /* the top bit of a sample is its sign */
    for (int i = 0; i < 160; i++) {
        rises += first[12 + i] < 0x80 && first[12 + (i + 1) % 160] >= 0x80;
    }
    assert_int_equal(rises * 50, RTP_TONE_HZ);
    close(phone);
}

TEST_WITH(test_media_rtp__a_flow_waits_for_an_address_and_follows_it, set_up, tear_down)
{
    uint8_t packet[RTP_PACKET_MAX + 1];
    const int phone = open_peer(host(200, PHONE_PORT));
    order(1, desk, (struct endpoint){0});
    next_turn();
    assert_int_equal(media_counted(media).sent, 0);

    order(1, desk, host(200, PHONE_PORT));
    next_turn();
    take_packet(phone, packet);
    speak(phone, 1);
    assert_int_equal(media_counted(media).flows, 1);
    assert_int_equal(heard_by(1), 1);
    close(phone);
}

TEST_WITH(test_media_rtp__a_peer_is_known_by_its_port_and_then_its_stream, set_up, tear_down)
{
    const int phone = open_peer(host(201, PHONE_PORT));
    const int same_port = open_peer(host(202, PHONE_PORT));
    const int other_port = open_peer(host(200, PHONE_PORT + 2));
    order(1, desk, host(200, PHONE_PORT));

    speak(other_port, 1);
    speak(phone, 2);
    speak(same_port, 3);
    speak(phone, 4); /* a phone may begin a new stream */
    assert_int_equal(media_counted(media).unmatched, 2);
    assert_int_equal(heard_by(1), 2);

    close(phone);
    close(same_port);
    close(other_port);
}

TEST_WITH(test_media_rtp__calls_on_one_port_are_told_apart_by_ssrc, set_up, tear_down)
{
    const int trunk = open_peer(host(200, PHONE_PORT));
    order(1, desk, host(200, PHONE_PORT));
    speak(trunk, 1);
    order(2, desk, host(200, PHONE_PORT));

    speak(trunk, 2);
    speak(trunk, 1);
    speak(trunk, 1);
    assert_int_equal(heard_by(1), 3);
    assert_int_equal(heard_by(2), 1);
    close(trunk);
}

TEST_WITH(test_media_rtp__only_rtp_counts_as_speech, set_up, tear_down)
{
    static const uint8_t rtcp[28] = {0x80, 200}, stun[20] = {0, 1}, short_one[11] = {0x80};
    const int phone = open_peer(host(200, PHONE_PORT));
    order(1, desk, host(200, PHONE_PORT));

    deliver(phone, rtcp, sizeof rtcp);
    deliver(phone, stun, sizeof stun);
    deliver(phone, short_one, sizeof short_one);
    assert_int_equal(heard_by(1), 0);
    close(phone);
}

TEST_WITH(test_media_rtp__silence_of_a_sip_peer_is_repeated_until_it_resumes, set_up, tear_down)
{
    const int phone = open_peer(host(200, PHONE_PORT));
    order(1, desk, host(200, PHONE_PORT));
    for (int turns = 0; reports_n < 2 && turns < 2000; turns++) {
        next_turn();
    }
    assert_int_equal(reports_n, 2);
    assert_true(reports[0].silent && reports[1].silent);

    speak(phone, 1);
    next_turn();
    assert_int_equal(reports_n, 3);
    assert_true(reports[2].resumed && !reports[2].silent);
    close(phone);
}

TEST_WITH(test_media_rtp__another_fleet_gets_a_short_packet_with_an_extension, set_up, tear_down)
{
    uint8_t packet[RTP_PACKET_MAX + 1];
    topology.phones[1].fleet.v = 1; /* any other process: the test listens at its address */
    const int fleet = open_peer(host(topology.procs[0].host, MEDIA_PORT));
    order(1, (struct device_id){2}, (struct endpoint){0});

    next_turn();
    assert_int_equal(take_packet(fleet, packet), 40);
    assert_int_equal(number_at(packet, 2), 0x9080); /* RTP with an extension */
    close(fleet);
}
