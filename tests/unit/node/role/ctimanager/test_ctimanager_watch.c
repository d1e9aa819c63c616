/* watch and cti_view: the events that providers get for devices of another node, also after events
 * were lost between the nodes. */
#include "node/base/minmax.h"
#include "node/base/rand.h"
#include "tests/unit/node/role/ctimanager/ctimanager_fixture.h"

#define CALL(n) ((struct call_id){(UINT64_C(2) << 56) + (n)})

/* Build a device event with the epoch and the phone numbers that the device's node would fill
 * in. */
static struct msg_device_event event_of(const struct cluster *c, uint32_t device,
                                        enum device_event kind, struct call_id call)
{
    struct msg_device_event e = {
        .device = {device},
        .epoch = registry_device(&c->registry, (struct device_id){device})->epoch,
        .kind = kind,
        .call = call};
    snprintf(e.from, NUMBER_LEN, "5550100");
    snprintf(e.to, NUMBER_LEN, "%u", 1000 + device);
    return e;
}

static void send_event(struct cluster *c, uint32_t device, enum device_event kind,
                       struct call_id call)
{
    struct msg_device_event e = event_of(c, device, kind, call);
    from_callmanager(c, &e);
}

static void send_row(struct cluster *c, uint32_t device, enum leg state, struct call_id call)
{
    struct msg_device_event e = event_of(c, device, DEVICE_EVENT_SNAPSHOT, call);
    e.state = state;
    from_callmanager(c, &e);
}

static void send_end(struct cluster *c, uint32_t device)
{
    send_event(c, device, DEVICE_EVENT_SNAPSHOT_END, (struct call_id){0});
}

/* Report a new mesh session with the node, which makes the CTI Manager request snapshots. */
static void reconnect(struct cluster *c, struct proc_id node)
{
    static struct msg msg;
    msg.kind = MSG_SDL_SESSION;
    msg.sdl_session = (struct msg_sdl_session){.node = node, .up = true};
    ctimanager_message(&c->m, c->now, LINK_LOCAL, SUB1, &msg);
}

/* The n-th event that the provider was sent; fails if there is none. */
static const struct msg_device_event *nth_event(const struct cluster *c, uint32_t n)
{
    for (uint32_t i = 0; i < c->sent_n; i++) {
        if (c->sent[i].kind == MSG_CTI_EVENT && n-- == 0) {
            return &c->sent[i].event.event;
        }
    }
    fail_msg("not so many events");
    return NULL;
}

static void check_nth(const struct cluster *c, uint32_t n, enum device_event kind,
                      struct call_id call)
{
    assert_string_equal(device_event_text((enum device_event)nth_event(c, n)->kind),
                        device_event_text(kind));
    assert_true(call_id_eq(nth_event(c, n)->call, call));
}

TEST(test_ctimanager_watch__a_leg_missing_from_a_snapshot_is_disconnected)
{
    struct cluster *c = start();
    ready(c);
    send_event(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    send_event(c, 7, DEVICE_EVENT_CONNECTED, CALL(1));

    c->sent_n = 0;
    reconnect(c, SUB1);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), PHONES + DIALLED);
    answer_snapshots(c, 0);

    assert_int_equal(count(c, MSG_CTI_EVENT), 1);
    check_nth(c, 0, DEVICE_EVENT_DISCONNECTED, CALL(1));
    assert_int_equal(nth_event(c, 0)->device.v, 7);
    assert_int_equal(nth_event(c, 0)->reason, REASON_NO_CALL);

    /* A second snapshot does not repeat the event. */
    reconnect(c, SUB1);
    answer_snapshots(c, 0);
    assert_int_equal(count(c, MSG_CTI_EVENT), 1);
    stop(c);
}

TEST(test_ctimanager_watch__a_new_leg_in_a_snapshot_gets_its_opening_events)
{
    static const struct {
        enum leg state;
        uint32_t n;
        enum device_event kinds[3];
        bool dialled;
    } cases[] = {
        {LEG_RINGING, 1, {DEVICE_EVENT_RINGING}, false},
        {LEG_CONNECTED, 1, {DEVICE_EVENT_CONNECTED}, false},
        {LEG_HELD, 1, {DEVICE_EVENT_CONNECTED}, false},
        {LEG_HOLDING, 2, {DEVICE_EVENT_CONNECTED, DEVICE_EVENT_HELD}, false},
        {LEG_DIALING, 1, {DEVICE_EVENT_ORIGINATED}, true},
        {LEG_RINGBACK, 1, {DEVICE_EVENT_ORIGINATED}, true},
        {LEG_QUEUED, 1, {DEVICE_EVENT_ORIGINATED}, true},
        {LEG_CONNECTED, 2, {DEVICE_EVENT_ORIGINATED, DEVICE_EVENT_CONNECTED}, true},
        {LEG_HOLDING,
         3,
         {DEVICE_EVENT_ORIGINATED, DEVICE_EVENT_CONNECTED, DEVICE_EVENT_HELD},
         true},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct cluster *c = start();
        ready(c);
        reconnect(c, SUB1);
        c->sent_n = 0;

        struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_SNAPSHOT, CALL(9));
        e.state = cases[i].state;
        e.other.v = 12;
        if (cases[i].dialled) {
            snprintf(e.from, NUMBER_LEN, "1007");
            snprintf(e.to, NUMBER_LEN, "1012");
        }

        from_callmanager(c, &e);
        assert_int_equal(c->sent_n, 0);

        send_end(c, 7);
        assert_int_equal(c->sent_n, cases[i].n);
        for (uint32_t k = 0; k < cases[i].n; k++) {
            check_nth(c, k, cases[i].kinds[k], CALL(9));
            assert_int_equal(nth_event(c, k)->other.v, 12);
            assert_string_equal(nth_event(c, k)->from, e.from);
        }
        stop(c);
    }
}

TEST(test_ctimanager_watch__a_call_at_a_route_point_is_offered)
{
    struct cluster *c = start();
    ready(c);
    reconnect(c, SUB1);
    c->sent_n = 0;

    send_row(c, PHONES + 1, LEG_QUEUED, CALL(9));
    send_end(c, PHONES + 1);
    assert_int_equal(c->sent_n, 1);
    check_nth(c, 0, DEVICE_EVENT_OFFERED, CALL(9));
    stop(c);
}

TEST(test_ctimanager_watch__a_queue_keeps_the_order_of_its_snapshot)
{
    struct cluster *c = start();
    monitor_all(c, open_provider(c, 0, 0));
    run(c, 1000);

    /* The first snapshot is passed on; of the second, only the calls that are new. */
    const uint64_t calls[] = {5, 9, 2, 7, 8, 1};
    const enum device_event kinds[] = {DEVICE_EVENT_SNAPSHOT, DEVICE_EVENT_OFFERED};
    for (uint32_t round = 0; round < 2; round++) {
        c->sent_n = 0;
        for (uint32_t i = 0; i < 3 * (round + 1); i++) {
            send_row(c, PHONES + 1, LEG_QUEUED, CALL(calls[i]));
        }
        send_end(c, PHONES + 1);

        for (uint32_t i = 0; i < 3; i++) {
            check_nth(c, i, kinds[round], CALL(calls[3 * round + i]));
        }
        reconnect(c, SUB1);
    }
    stop(c);
}

TEST(test_ctimanager_watch__a_snapshot_yields_events_only_for_changed_legs)
{
    struct cluster *c = start();
    ready(c);
    for (uint64_t i = 1; i <= 4; i++) {
        send_event(c, (uint32_t)i, DEVICE_EVENT_RINGING, CALL(i));
    }
    send_event(c, 3, DEVICE_EVENT_CONNECTED, CALL(3));
    send_event(c, 4, DEVICE_EVENT_CONNECTED, CALL(4));
    send_event(c, 4, DEVICE_EVENT_HELD, CALL(4));

    reconnect(c, SUB1);
    c->sent_n = 0;

    send_row(c, 1, LEG_RINGING, CALL(1));
    send_end(c, 1);
    assert_int_equal(c->sent_n, 0);

    send_row(c, 2, LEG_HOLDING, CALL(2));
    send_end(c, 2);
    check_nth(c, 0, DEVICE_EVENT_CONNECTED, CALL(2));
    check_nth(c, 1, DEVICE_EVENT_HELD, CALL(2));

    send_row(c, 3, LEG_HELD, CALL(3));
    send_end(c, 3);
    assert_int_equal(c->sent_n, 2);

    send_row(c, 4, LEG_CONNECTED, CALL(4));
    send_end(c, 4);
    check_nth(c, 2, DEVICE_EVENT_RETRIEVED, CALL(4));
    assert_int_equal(c->sent_n, 3);
    stop(c);
}

TEST(test_ctimanager_watch__the_old_call_ends_before_the_new_one_begins)
{
    struct cluster *c = start();
    ready(c);
    send_event(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    reconnect(c, SUB1);
    c->sent_n = 0;

    send_row(c, 7, LEG_RINGING, CALL(2));
    send_end(c, 7);
    check_nth(c, 0, DEVICE_EVENT_DISCONNECTED, CALL(1));
    check_nth(c, 1, DEVICE_EVENT_RINGING, CALL(2));
    stop(c);
}

TEST(test_ctimanager_watch__a_transferred_leg_is_tracked_under_its_new_call)
{
    struct cluster *c = start();
    ready(c);
    send_event(c, 7, DEVICE_EVENT_RINGING, CALL(2));
    send_event(c, 7, DEVICE_EVENT_CONNECTED, CALL(2));

    struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_CONNECTED, CALL(1));
    e.old_call = CALL(2);
    from_callmanager(c, &e);

    reconnect(c, SUB1);
    c->sent_n = 0;
    send_row(c, 7, LEG_CONNECTED, CALL(1));
    send_end(c, 7);
    assert_int_equal(c->sent_n, 0);
    stop(c);
}

TEST(test_ctimanager_watch__events_before_a_snapshot_are_not_reported_twice)
{
    struct cluster *c = start();
    ready(c);
    reconnect(c, SUB1);
    c->sent_n = 0;

    /* An event of an unknown leg is dropped; the snapshot then reports the leg. */
    send_event(c, 7, DEVICE_EVENT_HELD, CALL(1));
    assert_int_equal(c->sent_n, 0);
    send_row(c, 7, LEG_HOLDING, CALL(1));
    send_end(c, 7);
    assert_int_equal(c->sent_n, 2);

    /* A leg of which only the DISCONNECTED arrives is never reported. */
    reconnect(c, SUB1);
    c->sent_n = 0;
    send_event(c, 8, DEVICE_EVENT_DISCONNECTED, CALL(5));
    send_end(c, 8);
    assert_int_equal(c->sent_n, 0);

    /* A leg that begins now is reported at once, and not again by the snapshot. */
    reconnect(c, SUB1);
    c->sent_n = 0;
    send_event(c, 9, DEVICE_EVENT_RINGING, CALL(6));
    assert_int_equal(c->sent_n, 1);
    send_row(c, 9, LEG_RINGING, CALL(6));
    send_end(c, 9);
    assert_int_equal(c->sent_n, 1);
    stop(c);
}

TEST(test_ctimanager_watch__an_interrupted_snapshot_is_discarded)
{
    struct cluster *c = start();
    ready(c);
    send_event(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    send_event(c, 7, DEVICE_EVENT_CONNECTED, CALL(1));
    reconnect(c, SUB1);
    c->sent_n = 0;

    send_row(c, 7, LEG_CONNECTED, CALL(1));
    send_row(c, 7, LEG_RINGING, CALL(2));

    reconnect(c, SUB1); /* the first snapshot never ends */
    c->sent_n = 0;
    send_row(c, 7, LEG_CONNECTED, CALL(3));
    send_end(c, 7);

    assert_int_equal(c->sent_n, 2);
    check_nth(c, 0, DEVICE_EVENT_DISCONNECTED, CALL(1));
    check_nth(c, 1, DEVICE_EVENT_CONNECTED, CALL(3));
    stop(c);
}

TEST(test_ctimanager_watch__a_new_session_resyncs_only_the_devices_of_its_node)
{
    struct cluster *c = start();
    ready(c);
    register_phone(c, 7, SUB2, 2);
    register_phone(c, 8, SUB2, 2);

    c->sent_n = 0;
    reconnect(c, SUB2);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 2);
    assert_int_equal(c->sent[0].snapshot.device.v, 7);
    assert_int_equal(c->sent[1].snapshot.device.v, 8);
    stop(c);
}

TEST(test_ctimanager_watch__an_event_does_not_overtake_the_registration)
{
    struct cluster *c = start();
    ready(c);

    struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    e.epoch++;
    from_callmanager(c, &e);
    e.kind = DEVICE_EVENT_CONNECTED;
    from_callmanager(c, &e);
    assert_int_equal(c->sent_n, 0);

    register_phone(c, 8, SUB2, 2); /* another phone's registration releases nothing */
    c->sent_n = 0;

    register_phone(c, 7, SUB2, 2);
    assert_int_equal(count(c, MSG_CTI_EVENT), 4);
    assert_int_equal(nth_event(c, 0)->kind, DEVICE_EVENT_OUT_OF_SERVICE);
    assert_int_equal(nth_event(c, 1)->kind, DEVICE_EVENT_IN_SERVICE);
    check_nth(c, 2, DEVICE_EVENT_RINGING, CALL(1));
    check_nth(c, 3, DEVICE_EVENT_CONNECTED, CALL(1));
    stop(c);
}

/* The replica applies two registrations at once, and notifies the other phone's first. */
TEST(test_ctimanager_watch__an_early_event_waits_for_its_own_registry_change)
{
    struct cluster *c = start();
    ready(c);
    struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    e.epoch++;
    from_callmanager(c, &e);

    c->m.running = false;
    register_phone(c, 8, SUB2, 2);
    register_phone(c, 7, SUB2, 2);
    c->m.running = true;
    ctimanager_registry_changed(&c->m, c->now, (struct device_id){8});
    c->sent_n = 0;

    ctimanager_registry_changed(&c->m, c->now, (struct device_id){7});
    assert_int_equal(count(c, MSG_CTI_EVENT), 3);
    assert_int_equal(nth_event(c, 0)->kind, DEVICE_EVENT_OUT_OF_SERVICE);
    assert_int_equal(nth_event(c, 1)->kind, DEVICE_EVENT_IN_SERVICE);
    check_nth(c, 2, DEVICE_EVENT_RINGING, CALL(1));
    stop(c);
}

/* The replica has applied the registration, but has not yet notified the CTI Manager. */
TEST(test_ctimanager_watch__an_event_waits_until_in_service_was_sent)
{
    struct cluster *c = start();
    ready(c);
    c->m.running = false;
    register_phone(c, 7, SUB2, 2);
    c->m.running = true;

    struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    assert_int_equal(e.epoch, registry_device(&c->registry, (struct device_id){7})->epoch);
    from_callmanager(c, &e);
    assert_int_equal(c->sent_n, 0);

    ctimanager_registry_changed(&c->m, c->now, (struct device_id){7});
    assert_int_equal(count(c, MSG_CTI_EVENT), 3);
    assert_int_equal(nth_event(c, 0)->kind, DEVICE_EVENT_OUT_OF_SERVICE);
    assert_int_equal(nth_event(c, 1)->kind, DEVICE_EVENT_IN_SERVICE);
    check_nth(c, 2, DEVICE_EVENT_RINGING, CALL(1));
    stop(c);
}

TEST(test_ctimanager_watch__early_events_of_a_skipped_epoch_are_dropped)
{
    struct cluster *c = start();
    ready(c);
    struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    e.epoch++;
    from_callmanager(c, &e);

    /* This replica sees two changes at once. */
    struct msg_command twice = {
        .kind = COMMAND_REGISTER, .device = {7}, .node = SUB2, .incarnation = {1}, .counter = 2};
    c->m.running = false;
    commit(c, SUB2, &twice);
    twice.node = SUB1;
    twice.counter = 3;
    c->m.running = true;
    commit(c, SUB1, &twice);

    assert_int_equal(count(c, MSG_CTI_EVENT), 2);
    assert_int_equal(nth_event(c, 1)->kind, DEVICE_EVENT_IN_SERVICE);
    stop(c);
}

TEST(test_ctimanager_watch__too_many_early_events_cause_a_snapshot_request)
{
    struct cluster *c = start();
    ready(c);

    for (uint32_t i = 0; i <= CTIMANAGER_AHEAD_MAX; i++) {
        struct msg_device_event e =
            event_of(c, i < CTIMANAGER_AHEAD_MAX ? 7 : 8, DEVICE_EVENT_RINGING, CALL(i));
        e.epoch++;
        from_callmanager(c, &e);
    }

    register_phone(c, 8, SUB2, 2);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 1);
    assert_int_equal(last_of(c, MSG_SDL_SNAPSHOT)->snapshot.device.v, 8);

    c->sent_n = 0;
    send_row(c, 8, LEG_RINGING, CALL(CTIMANAGER_AHEAD_MAX));
    send_end(c, 8);
    assert_int_equal(c->sent_n, 1);
    check_nth(c, 0, DEVICE_EVENT_RINGING, CALL(CTIMANAGER_AHEAD_MAX));
    stop(c);
}

TEST(test_ctimanager_watch__a_missing_first_snapshot_is_requested_again)
{
    struct cluster *c = start();
    uint64_t provider = open_provider(c, 0, 0);
    monitor_all(c, provider);
    run(c, 1000);
    c->sent_n = 0;

    /* The phone's owner never sent the snapshot, and the phone moves to another node. */
    register_phone(c, 7, SUB2, 2);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 1);

    c->sent_n = 0;
    send_row(c, 7, LEG_CONNECTED, CALL(1));
    send_end(c, 7);
    assert_int_equal(c->sent_n, 2);
    check_nth(c, 0, DEVICE_EVENT_SNAPSHOT, CALL(1));
    assert_int_equal(nth_event(c, 1)->kind, DEVICE_EVENT_SNAPSHOT_END);

    c->sent_n = 0;
    register_phone(c, 7, SUB1, 3);
    send_end(c, 7);
    assert_int_equal(count(c, MSG_CTI_EVENT), 2); /* only the first snapshot is passed on */
    stop(c);
}

TEST(test_ctimanager_watch__a_new_provider_starts_from_a_fresh_snapshot)
{
    struct cluster *c = start();
    ready(c);
    send_event(c, 7, DEVICE_EVENT_RINGING, CALL(1));

    /* The side opens another provider, which must not inherit the first one's view. */
    uint64_t second = open_provider(c, 0, 0);
    send_event(c, 7, DEVICE_EVENT_DISCONNECTED, CALL(1));
    send_event(c, 7, DEVICE_EVENT_RINGING, CALL(2));
    monitor_all(c, second);
    run(c, 1000);

    c->sent_n = 0;
    send_row(c, 7, LEG_RINGING, CALL(2));
    send_end(c, 7);
    assert_int_equal(c->sent_n, 2);
    check_nth(c, 0, DEVICE_EVENT_SNAPSHOT, CALL(2));

    reconnect(c, SUB1);
    c->sent_n = 0;
    send_end(c, 7);
    assert_int_equal(c->sent_n, 1);
    check_nth(c, 0, DEVICE_EVENT_DISCONNECTED, CALL(2));
    stop(c);
}

/* The call ends while no provider monitors the phone, so its held RINGING is out of date. */
TEST(test_ctimanager_watch__a_new_provider_gets_no_early_events_of_the_last)
{
    struct cluster *c = start();
    ready(c);

    struct msg_device_event e = event_of(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    e.epoch++;
    from_callmanager(c, &e);

    uint64_t second = open_provider(c, 0, 0);
    e.kind = DEVICE_EVENT_DISCONNECTED;
    from_callmanager(c, &e);
    monitor_all(c, second);
    run(c, 1000);
    send_end(c, 7);

    c->sent_n = 0;
    register_phone(c, 7, SUB2, 2);
    assert_int_equal(count(c, MSG_CTI_EVENT), 2);
    assert_int_equal(nth_event(c, 0)->kind, DEVICE_EVENT_OUT_OF_SERVICE);
    assert_int_equal(nth_event(c, 1)->kind, DEVICE_EVENT_IN_SERVICE);
    stop(c);
}

/* ---- Random losses ---- */

#define DEVICES 12
#define CALLS   2000

/* The state of each device's legs: either the real one, or the one that the provider's events
 * imply. */
struct view {
    uint32_t begun;
    enum leg legs[DEVICES + 1][CALLS];
};

static void apply_event(struct view *v, const struct msg_device_event *e)
{
    enum leg *leg = &v->legs[e->device.v][e->call.v & 0xffff];
    switch ((enum device_event)e->kind) {
    case DEVICE_EVENT_RINGING:
        assert_int_equal(*leg, LEG_IDLE);
        *leg = LEG_RINGING;
        return;
    case DEVICE_EVENT_CONNECTED:
        assert_true(*leg == LEG_IDLE || *leg == LEG_RINGING);
        *leg = LEG_CONNECTED;
        return;
    case DEVICE_EVENT_HELD:
        assert_int_equal(*leg, LEG_CONNECTED);
        *leg = LEG_HOLDING;
        return;
    case DEVICE_EVENT_RETRIEVED:
        assert_int_equal(*leg, LEG_HOLDING);
        *leg = LEG_CONNECTED;
        return;
    case DEVICE_EVENT_DISCONNECTED:
        assert_true(*leg != LEG_IDLE && *leg != LEG_ENDED);
        *leg = LEG_ENDED;
        return;
    case DEVICE_EVENT_SNAPSHOT:
    case DEVICE_EVENT_SNAPSHOT_END:
    case DEVICE_EVENT_ORIGINATED:
    case DEVICE_EVENT_OFFERED:
    case DEVICE_EVENT_TRANSFERRED:
    case DEVICE_EVENT_CONFERENCED:
    case DEVICE_EVENT_FAILED:
    case DEVICE_EVENT_IN_SERVICE:
    case DEVICE_EVENT_OUT_OF_SERVICE:
    case DEVICE_EVENT_NONE:
    case DEVICE_EVENT_COUNT:
        fail_msg("%s was not to be told", device_event_text((enum device_event)e->kind));
    }
}

/* Make a random valid change to a leg. Its event is delivered unless the nodes are `cut` apart. */
static void random_event(struct cluster *c, struct view *truth, struct rand_state *r, bool cut)
{
    uint32_t device = 1 + (uint32_t)rand_below(r, DEVICES);
    uint32_t recent = min(truth->begun, 40u);
    uint32_t call = recent > 0 ? truth->begun - 1 - (uint32_t)rand_below(r, recent) : 0;
    if (recent == 0 || truth->legs[device][call] == LEG_ENDED || rand_below(r, 4) == 0) {
        assert_true(truth->begun < CALLS);
        call = truth->begun++;
    }

    enum leg *leg = &truth->legs[device][call];
    enum device_event kind = DEVICE_EVENT_NONE;
    bool other = rand_below(r, 2) == 0;
    if (*leg == LEG_IDLE) {
        kind = DEVICE_EVENT_RINGING;
        *leg = LEG_RINGING;
    } else if (rand_below(r, 3) == 0) {
        kind = DEVICE_EVENT_DISCONNECTED;
        *leg = LEG_ENDED;
    } else if (*leg == LEG_RINGING) {
        kind = DEVICE_EVENT_CONNECTED;
        *leg = LEG_CONNECTED;
    } else if (*leg == LEG_CONNECTED && other) {
        kind = DEVICE_EVENT_HELD;
        *leg = LEG_HOLDING;
    } else if (*leg == LEG_HOLDING) {
        kind = DEVICE_EVENT_RETRIEVED;
        *leg = LEG_CONNECTED;
    }

    if (kind != DEVICE_EVENT_NONE && !cut) {
        send_event(c, device, kind, CALL(call));
    }
}

/* Send the snapshots of all devices, with live events in between. Unless `whole` is set, stop at a
 * random point. */
static void send_snapshots(struct cluster *c, struct view *truth, struct rand_state *r, bool whole)
{
    for (uint32_t d = 1; d <= DEVICES; d++) {
        for (uint32_t call = 0; call < CALLS; call++) {
            if (truth->legs[d][call] != LEG_IDLE && truth->legs[d][call] != LEG_ENDED) {
                send_row(c, d, truth->legs[d][call], CALL(call));
                if (!whole && rand_below(r, 20) == 0) {
                    return;
                }
            }
        }
        send_end(c, d);
        random_event(c, truth, r, false);
    }
}

static void check_same(const struct view *truth, const struct view *view)
{
    for (uint32_t d = 1; d <= DEVICES; d++) {
        for (uint32_t call = 0; call < truth->begun; call++) {
            enum leg is = truth->legs[d][call], seen = view->legs[d][call];
            assert_true(is == seen || (is == LEG_ENDED && seen == LEG_IDLE));
        }
    }
}

TEST(test_ctimanager_watch__after_random_losses_the_events_match_the_real_legs)
{
    for (uint64_t seed = 1; seed <= 40; seed++) {
        static struct view truth, view;
        memset(&truth, 0, sizeof truth);
        memset(&view, 0, sizeof view);
        struct rand_state r = {seed};
        struct cluster *c = start();
        uint64_t provider = ready(c);
        uint64_t seq = 0;

        for (int round = 0; round < 20; round++) {
            c->sent_n = 0;
            for (uint64_t n = rand_below(&r, 60); n > 0; n--) {
                random_event(c, &truth, &r, false);
            }
            for (uint64_t n = rand_below(&r, 60); n > 0; n--) {
                random_event(c, &truth, &r, true);
            }

            reconnect(c, SUB1);
            if (rand_below(&r, 2) == 0) {
                random_event(c, &truth, &r, false);
                send_snapshots(c, &truth, &r, false);
                for (uint64_t n = rand_below(&r, 30); n > 0; n--) {
                    random_event(c, &truth, &r, true);
                }
                reconnect(c, SUB1);
            }

            random_event(c, &truth, &r, false);
            send_snapshots(c, &truth, &r, true);

            for (uint32_t i = 0; i < c->sent_n; i++) {
                if (c->sent[i].kind == MSG_CTI_EVENT) {
                    assert_true(c->sent[i].event.seq == seq + 1 || seq == 0);
                    seq = c->sent[i].event.seq;
                    apply_event(&view, &c->sent[i].event.event);
                }
            }
            check_same(&truth, &view);

            static struct msg ack;
            ack.kind = MSG_CTI_EVENT_ACK;
            ack.cti_event_ack = (struct msg_cti_event_ack){.provider = provider, .seq = seq};
            from_pg(c, &ack);
        }
        stop(c);
    }
}

/* An owner whose replica lags does not know yet that it has the device. */
TEST(test_ctimanager_watch__an_unanswered_snapshot_is_requested_again)
{
    struct cluster *c = start();
    ready(c);
    register_phone(c, 7, SUB2, 2);
    c->sent_n = 0;
    reconnect(c, SUB2);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 1);

    send_row(c, 7, LEG_RINGING, CALL(1));
    c->sent_n = 0;
    run(c, 1000);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 1);

    /* The first answer was only slow, and its row still counts. */
    send_end(c, 7);
    check_nth(c, 0, DEVICE_EVENT_RINGING, CALL(1));
    run(c, 5000);
    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 1);
    stop(c);
}

/* The epoch may come much later, with another registration. */
TEST(test_ctimanager_watch__in_an_island_no_event_waits_for_its_epoch)
{
    struct cluster *c = start();
    ready(c);
    c->topology.policies.partition = PARTITION_ISLANDS;

    struct msg_device_event stale = event_of(c, 7, DEVICE_EVENT_RINGING, CALL(1));
    stale.epoch++;
    from_callmanager(c, &stale);
    register_phone(c, 7, SUB2, 2);

    assert_int_equal(last_of(c, MSG_CTI_EVENT)->event.event.kind, DEVICE_EVENT_IN_SERVICE);
    stop(c);
}

TEST(test_ctimanager_watch__the_subscription_follows_the_monitors)
{
    struct cluster *c = start();
    const uint64_t provider = open_provider(c, 0, 0);
    assert_int_equal(c->subscribed, 0);

    monitor_all(c, provider);
    monitor_all(c, provider);
    assert_int_equal(c->subscribed, PHONES + DIALLED);

    ctimanager_local_callmanager(&c->m, c->now, false);
    ctimanager_local_callmanager(&c->m, c->now, true);
    assert_int_equal(c->subscribed, 0);

    /* A provider without a link keeps its monitors for a while. */
    monitor_all(c, provider);
    ctimanager_link_down(&c->m, c->now, LINK_JTAPI, PGA, REASON_TIMEOUT);
    assert_int_equal(c->subscribed, PHONES + DIALLED);
    run(c, 4000);
    assert_int_equal(c->subscribed, 0);
    stop(c);
}

TEST(test_ctimanager_watch__a_new_owner_is_asked_for_a_snapshot)
{
    struct cluster *c = start();
    (void)ready(c);
    c->sent_n = 0;

    register_phone(c, 1, SUB2, 2);

    assert_int_equal(count(c, MSG_SDL_SNAPSHOT), 1);
    assert_int_equal(last_of(c, MSG_SDL_SNAPSHOT)->snapshot.device.v, 1);
    stop(c);
}
