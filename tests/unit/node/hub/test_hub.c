#include "node/hub/hub.h"

#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

static struct topology topology;
static struct hlc hlc;
static struct instant now;
static struct codec_frame answer;
static unsigned ups, rejections;

static struct instant read_clock(void *)
{
    return now;
}

static int64_t read_wall(void *context)
{
    return read_clock(context).us / 1000;
}

static enum err on_listen(void *, enum link link, bool on)
{
    assert_true(link == LINK_OPERATOR && on);
    return ERR_OK;
}

static enum err on_send(void *, enum link link, struct proc_id peer, bool dialled,
                        const char *routing, const struct codec_frame *frame)
{
    assert_true(link == LINK_OPERATOR && peer.v > PROCS_MAX && !dialled);
    assert_string_equal(routing, "first");
    answer = *frame;
    return ERR_OK;
}

static void on_up(void *, enum link link, struct proc_id peer)
{
    ups += link == LINK_OPERATOR && peer.v > PROCS_MAX;
}

static void on_rejected(void *, enum link, struct proc_id, enum err)
{
    rejections++;
}

static void receive_frame(struct hub *hub, struct codec_frame frame)
{
    frame.incarnation.v = 1;
    frame.session = 7;
    frame.peer_session = answer.session;
    frame.topology = topology.hash;

    hub_accepted_frame(hub, LINK_OPERATOR, hub_guest(hub, "first"), "first", &frame);
    hub_turn(hub, now);
}

/* A hub with the profile `slow` that answered an operator's HELLO `ms` ago. */
static struct hub *greeted(int64_t ms)
{
    small_topology(&topology);
    assert_int_equal(topology_profile("slow", &topology.timers), ERR_OK);

    struct hub *hub = hub_new(&(struct hub_config){
        .topology = &topology,
        .self = {4},
        .incarnation = {1},
        .hlc = &hlc,
        .ground = {.now = read_clock, .wall_ms = read_wall, .listen = on_listen, .send = on_send},
        .events = {.up = on_up, .rejected = on_rejected}});
    assert_int_equal(hub_listen(hub, LINK_OPERATOR, true), ERR_OK);

    answer = (struct codec_frame){0};
    receive_frame(hub, (struct codec_frame){.kind = CODEC_FRAME_HELLO});

    now = instant_add(now, duration_ms(ms));
    hub_turn(hub, now);
    return hub;
}

TEST(test_hub__an_operator_on_a_slow_machine_gets_a_session)
{
    struct hub *hub = greeted(3000);
    receive_frame(hub, (struct codec_frame){.kind = CODEC_FRAME_HEARTBEAT});
    assert_int_equal(ups, 1);
    hub_free(&hub);
}

TEST(test_hub__an_operator_that_never_confirms_the_session_loses_its_slot)
{
    struct hub *hub = greeted(21000);
    assert_int_equal(hub_guest(hub, "second").v, PROCS_MAX + 1);
    hub_free(&hub);
}

TEST(test_hub__each_bad_item_of_a_full_batch_is_rejected_once)
{
    static const uint8_t bad_item[] = {0x0a, 1, 0xff}; /* tag, length, and a truncated varint */
    uint8_t batch[CODEC_ITEMS_MAX * sizeof bad_item];
    for (size_t i = 0; i < sizeof batch; i++) {
        batch[i] = bad_item[i % sizeof bad_item];
    }
    struct hub *hub = greeted(0);

    receive_frame(
        hub, (struct codec_frame){
                 .kind = CODEC_FRAME_DATA, .seq = 1, .batch = batch, .batch_len = sizeof batch});
    assert_int_equal(rejections, CODEC_ITEMS_MAX);

    /* A batch that ends within its first item is rejected once, too. */
    receive_frame(hub, (struct codec_frame){
                           .kind = CODEC_FRAME_DATA, .seq = 2, .batch = batch, .batch_len = 2});
    assert_int_equal(rejections, CODEC_ITEMS_MAX + 1);
    hub_free(&hub);
}
