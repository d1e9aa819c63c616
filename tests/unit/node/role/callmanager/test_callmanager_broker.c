/* broker: the events, snapshots and session reports that a CTI Manager gets over the mesh. */
#include "tests/unit/support/callmanager_fixture.h"

static void ask_snapshot(struct cluster *c, uint16_t node, uint32_t device)
{
    static struct msg m;
    m.kind = MSG_SDL_SNAPSHOT;
    m.sdl_snapshot = (struct msg_sdl_snapshot){.origin = {node}, .device = {device}};
    callmanager_message(&c->nodes[node].cm, c->now, LINK_LOCAL, (struct proc_id){node}, &m);
    settle(c);
}

/* Phones 1 and 2 at node 1, 11 and 12 at node 2. */
static struct cluster *two_nodes(void)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 1, 2);
    put(c, 2, 11);
    put(c, 2, 12);
    return c;
}

TEST(test_callmanager_broker__a_new_session_is_reported_only_to_a_subscriber)
{
    struct cluster *c = two_nodes();

    watch(c, 1);
    assert_int_equal(count(c, MSG_SDL_SESSION), 2); /* the two existing sessions */

    sdl(c, 1, 2, false);
    assert_false(last(c, MSG_SDL_SESSION)->sdl_session.up);

    sdl(c, 1, 2, true);
    settle(c);
    assert_int_equal(count(c, MSG_SDL_SESSION), 4);
    assert_int_equal(last(c, MSG_SDL_SESSION)->sdl_session.node.v, 2);
    assert_true(last(c, MSG_SDL_SESSION)->sdl_session.up);
    for (uint32_t i = 0; i < c->log_n; i++) {
        assert_true(c->log[i].msg.kind != MSG_SDL_SESSION || c->log[i].from == 1);
    }

    /* Events from node 2 arrive again. */
    talk(c, 11, 12);
    assert_non_null(heard(c, 12, DEVICE_EVENT_CONNECTED));
    cluster_free(c);
}

TEST(test_callmanager_broker__the_subscription_precedes_a_snapshot_request)
{
    struct cluster *c = two_nodes();
    watch(c, 1);
    sdl(c, 1, 2, false);
    sdl(c, 1, 2, true);

    /* The CTI Manager requests a snapshot before any mesh message is delivered. */
    static struct msg m;
    m.kind = MSG_SDL_SNAPSHOT;
    m.sdl_snapshot = (struct msg_sdl_snapshot){.device = {11}};
    callmanager_message(&c->nodes[1].cm, c->now, LINK_LOCAL, (struct proc_id){1}, &m);

    uint32_t subscribe = UINT32_MAX, request = UINT32_MAX;
    for (uint32_t i = 0; i < c->letters_n; i++) {
        if (c->letters[i].to == 2 && c->letters[i].msg.kind == MSG_SDL_SUBSCRIBE) {
            subscribe = i;
        } else if (c->letters[i].to == 2 && c->letters[i].msg.kind == MSG_SDL_SNAPSHOT) {
            request = i;
        }
    }
    assert_true(subscribe < request);
    assert_true(request != UINT32_MAX);

    settle(c);
    assert_non_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT_END));
    cluster_free(c);
}

TEST(test_callmanager_broker__an_unreachable_owner_sends_no_snapshot)
{
    struct cluster *c = two_nodes();
    watch(c, 1);
    talk(c, 11, 12);
    sdl(c, 1, 2, false);
    settle(c);

    ask_snapshot(c, 1, 11);
    assert_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT));
    assert_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT_END));

    /* A phone without an owner gets no snapshot either. */
    ask_snapshot(c, 1, 30);
    assert_null(heard(c, 30, DEVICE_EVENT_SNAPSHOT_END));

    sdl(c, 1, 2, true);
    settle(c);
    ask_snapshot(c, 1, 11);
    assert_int_equal(heard(c, 11, DEVICE_EVENT_SNAPSHOT)->state, LEG_CONNECTED);
    assert_non_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT_END));
    cluster_free(c);
}

TEST(test_callmanager_broker__a_former_owner_sends_no_snapshot)
{
    struct cluster *c = two_nodes();
    watch(c, 1);

    /* The request reaches node 2 after the phone has moved to node 3. */
    put(c, 3, 11);
    static struct msg m;
    m.kind = MSG_SDL_SNAPSHOT;
    m.sdl_snapshot = (struct msg_sdl_snapshot){.origin = {1}, .device = {11}};
    callmanager_message(&c->nodes[2].cm, c->now, LINK_SDL, (struct proc_id){1}, &m);
    settle(c);

    assert_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT_END));
    cluster_free(c);
}

/* Node 2's CallManager restarts before the registry records its loss. */
TEST(test_callmanager_broker__a_restarted_owner_sends_no_snapshot)
{
    struct cluster *c = two_nodes();
    watch(c, 1);
    talk(c, 11, 12);
    c->log_n = 0;

    struct callmanager *next = &c->nodes[2].cm;
    callmanager_reset(next);
    callmanager_start(next, c->now, (struct incarnation){5000});
    callmanager_link_up(next, c->now, LINK_SDL, (struct proc_id){1});

    static struct msg m;
    m.kind = MSG_SDL_SNAPSHOT;
    m.sdl_snapshot = (struct msg_sdl_snapshot){.origin = {1}, .device = {11}};
    callmanager_message(next, c->now, LINK_SDL, (struct proc_id){1}, &m);
    settle(c);

    assert_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT_END));
    cluster_free(c);
}

TEST(test_callmanager_broker__a_snapshot_goes_to_the_sender_of_the_request)
{
    struct cluster *c = two_nodes();
    watch(c, 3);

    static struct msg m;
    m.kind = MSG_SDL_SNAPSHOT;
    m.sdl_snapshot = (struct msg_sdl_snapshot){.origin = {3}, .device = {11}};
    callmanager_message(&c->nodes[2].cm, c->now, LINK_SDL, (struct proc_id){1}, &m);

    assert_int_equal(c->letters_n, 1);
    assert_int_equal(c->letters[0].to, 1);
    cluster_free(c);
}

static void subscribe(struct cluster *c, uint16_t node, const struct msg_sdl_subscribe *s)
{
    static struct msg m;
    m.kind = MSG_SDL_SUBSCRIBE;
    m.sdl_subscribe = *s;
    callmanager_message(&c->nodes[node].cm, c->now, LINK_LOCAL, (struct proc_id){node}, &m);
    settle(c);
}

/* Add one device and drop another; 0: none. With neither, the subscription begins anew. */
static void change(struct cluster *c, uint16_t node, uint32_t add, uint32_t drop)
{
    struct msg_sdl_subscribe s = {.on = true, .selective = true};
    if (add != 0) {
        s.add[s.add_n++].device.v = add;
    }
    if (drop != 0) {
        s.drop[s.drop_n++].device.v = drop;
    }
    subscribe(c, node, &s);
}

static void watch_only(struct cluster *c, uint16_t node, uint32_t device)
{
    change(c, node, 0, 0);
    change(c, node, device, 0);
}

/* A bit for each node whose CTI Manager got an event of the device. */
static uint32_t hearers(const struct cluster *c, uint32_t device)
{
    uint32_t nodes = 0;
    for (uint32_t i = 0; i < c->log_n; i++) {
        const struct msg *m = &c->log[i].msg;
        if (m->kind == MSG_SDL_EVENT && m->sdl_event.event.device.v == device) {
            nodes |= 1u << c->log[i].from;
        }
    }
    return nodes;
}

TEST(test_callmanager_broker__events_go_only_to_the_subscribers_of_the_device)
{
    struct cluster *c = two_nodes();
    watch_only(c, 1, 11);
    watch_only(c, 2, 11);
    watch_only(c, 3, 11);
    change(c, 3, 1, 11);

    talk(c, 11, 12);
    talk(c, 1, 2);

    assert_int_equal(hearers(c, 11), 1u << 1 | 1u << 2);
    assert_int_equal(hearers(c, 1), 1u << 3);
    assert_int_equal(hearers(c, 2) | hearers(c, 12), 0);
    cluster_free(c);
}

TEST(test_callmanager_broker__a_subscription_follows_a_phone_to_its_next_node)
{
    struct cluster *c = two_nodes();
    watch_only(c, 1, 11);

    put(c, 3, 11);
    talk(c, 11, 12);

    assert_non_null(heard(c, 11, DEVICE_EVENT_ORIGINATED));
    assert_int_equal(hearers(c, 11), 1u << 1);
    cluster_free(c);
}

TEST(test_callmanager_broker__a_new_session_gets_the_present_subscription)
{
    struct cluster *c = two_nodes();
    watch_only(c, 1, 11);

    sdl(c, 1, 2, false);
    change(c, 1, 12, 11);
    sdl(c, 1, 2, true);
    settle(c);
    talk(c, 11, 12);

    assert_int_equal(hearers(c, 11), 0);
    assert_int_equal(hearers(c, 12), 1u << 1);
    cluster_free(c);
}

TEST(test_callmanager_broker__a_late_change_does_not_revive_a_subscription)
{
    struct cluster *c = two_nodes();
    watch_only(c, 1, 1);

    subscribe(c, 1, &(struct msg_sdl_subscribe){.on = false});
    change(c, 1, 2, 0);
    talk(c, 1, 2);

    assert_int_equal(count(c, MSG_SDL_EVENT), 0);
    cluster_free(c);
}

TEST(test_callmanager_broker__a_subscription_to_an_unknown_device_is_rejected)
{
    struct cluster *c = two_nodes();

    watch_only(c, 1, UINT32_MAX);

    assert_int_equal(c->nodes[2].cm.rejected, 1);
    cluster_free(c);
}

/* Ask node 1 for a snapshot, and check that it lists exactly these calls, in this order. */
static void check_listed(struct cluster *c, uint32_t device, const struct call_id *calls,
                         uint32_t calls_n)
{
    c->log_n = 0;
    ask_snapshot(c, 1, device);

    uint32_t n = 0;
    for (uint32_t i = 0; i < c->log_n; i++) {
        const struct msg *m = &c->log[i].msg;
        if (m->kind == MSG_SDL_EVENT && m->sdl_event.event.kind == DEVICE_EVENT_SNAPSHOT) {
            assert_true(n < calls_n);
            assert_int_equal(m->sdl_event.event.call.v, calls[n++].v);
        }
    }
    assert_int_equal(n, calls_n);
}

TEST(test_callmanager_broker__a_snapshot_lists_a_queue_oldest_first)
{
    struct cluster *c = two_nodes();
    watch(c, 1);
    hold_route_point(c, 1);

    const uint32_t callers[] = {11, 1, 12, 2};
    struct call_id calls[4];
    for (uint32_t i = 0; i < 4; i++) {
        dial(c, callers[i], 1, "8000", "");
        calls[i] = call_of(c, callers[i]);
    }

    check_listed(c, ROUTE_POINT, calls, 4);
    cluster_free(c);
}

TEST(test_callmanager_broker__a_snapshot_lists_held_calls_first)
{
    struct cluster *c = two_nodes();
    watch(c, 1);
    const struct call_id first = talk(c, 11, 1);
    assert_int_equal(press(c, 1, first, KEY_TRANSFER, "1012"), REASON_NONE);
    const struct call_id second = call_of(c, 12);
    assert_int_equal(press(c, 12, second, KEY_ANSWER, ""), REASON_NONE);

    check_listed(c, 1, (struct call_id[]){first, second}, 2);

    /* Only a SIP phone can change back to its first call, so the states are set here. */
    struct callmanager *cm = &c->nodes[1].cm;
    party_find(cm, first, (struct device_id){1})->state = LEG_CONNECTED;
    party_find(cm, second, (struct device_id){1})->state = LEG_HOLDING;
    check_listed(c, 1, (struct call_id[]){second, first}, 2);
    cluster_free(c);
}
