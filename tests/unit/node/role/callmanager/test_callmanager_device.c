#include "node/role/callmanager/takeover.h"
#include "tests/unit/support/callmanager_fixture.h"

static void keepalive(struct cluster *c, uint16_t node, uint32_t device, uint32_t epoch)
{
    static struct msg m;
    m.kind = MSG_STATION_KEEPALIVE;
    m.station_keepalive = (struct msg_station_keepalive){.device = {device}, .epoch = epoch};
    station(c, node, &m);
}

static enum reason refused(const struct cluster *c)
{
    return (enum reason)last(c, MSG_STATION_REFUSED)->station_refused.reason;
}

static uint16_t owner(const struct cluster *c, uint32_t device)
{
    return registry_owner(&c->nodes[1].registry, (struct device_id){device}).v;
}

static enum reason fallback(struct cluster *c, uint32_t device, uint16_t target)
{
    static struct msg m;
    m.kind = MSG_STATION_FALLBACK;
    m.station_fallback = (struct msg_station_fallback){
        .device = {device}, .epoch = c->epochs[device], .target = {target}};
    station(c, c->owners[device], &m);
    return (enum reason)last(c, MSG_STATION_FALLBACK_ANSWER)->station_fallback_answer.reason;
}

TEST(test_callmanager_device__registration_is_answered_only_after_its_commit)
{
    struct cluster *c = cluster_new();

    ask(c, 1, 1);
    assert_int_equal(count(c, MSG_STATION_REGISTERED), 0);
    assert_int_equal(c->proposals_n, 1);

    settle(c);
    assert_int_equal(count(c, MSG_STATION_REGISTERED), 1);
    assert_int_equal(c->traced[EVENT_REGISTER_ACKED], 1);
    assert_int_equal(owner(c, 1), 1);
    assert_int_equal(callmanager_devices(&c->nodes[1].cm, DEVICE_KIND_PHONE), 1);
    cluster_free(c);
}

TEST(test_callmanager_device__without_a_lease_only_keepalives_are_accepted)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    c->nodes[1].lease = false;

    ask(c, 1, 2);
    assert_int_equal(refused(c), REASON_NO_QUORUM);
    assert_int_equal(c->proposals_n, 0);

    keepalive(c, 1, 1, c->epochs[1]);
    assert_int_equal(count(c, MSG_STATION_KEEPALIVE_ACK), 1);

    dial(c, 1, 7, "1002", "");
    check_leg(c, 1, LEG_ENDED, REASON_NO_QUORUM, 0);
    cluster_free(c);
}

TEST(test_callmanager_device__a_failed_proposal_is_refused_with_its_reason)
{
    struct cluster *c = cluster_new();

    ask(c, 1, 1);
    assert_int_equal(c->proposals_n, 1);
    struct proposal p = c->proposals[--c->proposals_n];
    const struct msg_command_result lost = {.reason = REASON_ROLLED_BACK};
    callmanager_result(&c->nodes[1].cm, c->now, p.tag, &lost);
    assert_int_equal(refused(c), REASON_ROLLED_BACK);

    ask(c, 1, 2);
    assert_int_equal(c->proposals_n, 1);
    p = c->proposals[--c->proposals_n];
    const struct msg_command_result nothing = {.reason = REASON_NO_QUORUM};
    callmanager_result(&c->nodes[1].cm, c->now, p.tag, &nothing);
    assert_int_equal(refused(c), REASON_NO_QUORUM);
    cluster_free(c);
}

TEST(test_callmanager_device__no_device_is_served_before_service_up_commits)
{
    struct cluster *c = cluster_new();
    crash(c, 1);
    struct fixture_node *s = &c->nodes[1];
    s->alive = true;
    s->incarnations++;
    callmanager_start(&s->cm, c->now, (struct incarnation){1000 + s->incarnations});

    ask(c, 1, 1);
    assert_int_equal(refused(c), REASON_NO_QUORUM);

    service(c, 1, true);
    assert_true(callmanager_serving(&s->cm));
    put(c, 1, 1);
    cluster_free(c);
}

TEST(test_callmanager_device__a_keepalive_under_an_old_epoch_gets_a_reset)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    uint32_t old = c->epochs[1];
    put(c, 1, 1);
    assert_true(c->epochs[1] > old);

    keepalive(c, 1, 1, old);
    const struct msg_station_reset *r = &last(c, MSG_STATION_RESET)->station_reset;
    assert_int_equal(r->reason, REASON_OLD_EPOCH);
    assert_int_equal(r->epoch, old);
    assert_int_equal(count(c, MSG_STATION_KEEPALIVE_ACK), 0);
    cluster_free(c);
}

TEST(test_callmanager_device__a_new_epoch_fences_before_the_change_is_notified)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 1, 2);
    dial(c, 2, 6, "1003", "");
    assert_int_equal(c->traced[EVENT_KEY_TAKEN], 1);

    /* Move phone 1 to node 2 in all registries, without notifying the two CallManagers. In a real
     * node that notification comes only at the end of the turn. */
    const struct registry_node *n = registry_node(&c->nodes[1].registry, (struct proc_id){2});
    struct msg_command command = {.kind = COMMAND_REGISTER,
                                  .device = {1},
                                  .node = {2},
                                  .incarnation = n->service[SERVICE_CALLMANAGER],
                                  .counter = 1000};
    c->nodes[1].alive = c->nodes[2].alive = false;
    assert_int_equal(commit(c, 2, &command).reason, REASON_NONE);
    c->nodes[1].alive = c->nodes[2].alive = true;

    dial(c, 1, 7, "1003", "");
    assert_int_equal(last(c, MSG_STATION_RESET)->station_reset.reason, REASON_OLD_EPOCH);
    assert_int_equal(c->traced[EVENT_KEY_TAKEN], 1);
    cluster_free(c);
}

/* conforms: 4 */
TEST(test_callmanager_device__any_node_acknowledges_a_standby_keepalive)
{
    struct cluster *c = cluster_new();

    keepalive(c, 2, 1, 0);
    assert_int_equal(last(c, MSG_STATION_KEEPALIVE_ACK)->station_keepalive_ack.epoch, 0);
    assert_int_equal(count(c, MSG_STATION_RESET), 0);
    cluster_free(c);
}

TEST(test_callmanager_device__a_duplicate_registration_is_acknowledged_again)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);

    c->counter--;
    ask(c, 1, 1);
    assert_int_equal(c->proposals_n, 0);
    assert_int_equal(count(c, MSG_STATION_REGISTERED), 2);
    cluster_free(c);
}

TEST(test_callmanager_device__an_older_counter_is_refused)
{
    struct cluster *c = cluster_new();
    c->counter = 10;
    put(c, 1, 1);

    c->counter = 5;
    ask(c, 1, 1);
    settle(c);
    assert_int_equal(refused(c), REASON_OLD_COUNTER);

    ask(c, 2, 1); /* node 2 has no session, so the registry refuses the counter */
    settle(c);
    assert_int_equal(refused(c), REASON_OLD_COUNTER);
    assert_int_equal(owner(c, 1), 1);
    cluster_free(c);
}

TEST(test_callmanager_device__a_device_outside_the_senders_fleet_is_refused)
{
    struct cluster *c = cluster_new();
    static struct msg m;
    m.kind = MSG_STATION_REGISTER;
    m.station_register = (struct msg_station_register){.device = {1}, .counter = 1};
    callmanager_message(&c->nodes[1].cm, c->now, LINK_STATION, (struct proc_id){9}, &m);
    assert_int_equal(refused(c), REASON_UNKNOWN_DEVICE);

    m.station_register.device.v = DEVICES_MAX + 7;
    station(c, 1, &m);
    assert_int_equal(refused(c), REASON_UNKNOWN_DEVICE);

    m.station_register.device.v = ROUTE_POINT;
    station(c, 1, &m);
    assert_int_equal(refused(c), REASON_UNKNOWN_DEVICE);
    cluster_free(c);
}

/* conforms: 11 */
TEST(test_callmanager_device__registrations_above_the_rate_are_throttled)
{
    struct cluster *c = cluster_new();
    c->topology.timers.registrations_per_s = 10;
    for (uint32_t d = 1; d <= 10; d++) {
        put(c, 1, d);
    }

    ask(c, 1, 11);
    assert_int_equal(refused(c), REASON_THROTTLED);
    uint32_t first = last(c, MSG_STATION_REFUSED)->station_refused.retry_ms;
    ask(c, 1, 12);
    uint32_t second = last(c, MSG_STATION_REFUSED)->station_refused.retry_ms;
    assert_true(first > 0);
    assert_int_equal(second - first, 100);

    c->now = instant_add(c->now, duration_ms(100));
    put(c, 1, 11);
    cluster_free(c);
}

/* All phones register at once, as after the loss of a node, and retry after each `retry_ms`. */
TEST(test_callmanager_device__throttled_phones_register_in_order_of_arrival)
{
    struct cluster *c = cluster_new();
    int64_t due[PHONES + 1];
    c->topology.timers.registrations_per_s = 1;
    put(c, 1, 1);
    for (uint32_t d = 2; d <= PHONES; d++) {
        due[d] = 0;
    }

    uint32_t registered = 1;
    for (int64_t ms = 0; registered < PHONES; ms += 100) {
        assert_true(ms <= PHONES * 1000);
        for (uint32_t d = 2; d <= PHONES; d++) {
            if (due[d] > ms) {
                continue;
            }

            uint32_t acked = c->traced[EVENT_REGISTER_ACKED];
            ask(c, 1, d);
            settle(c);
            if (c->traced[EVENT_REGISTER_ACKED] > acked) {
                assert_int_equal(d, registered + 1); /* no phone overtakes an earlier one */
                due[d] = INT64_MAX;
                registered++;
            } else {
                assert_int_equal(refused(c), REASON_THROTTLED);
                assert_true(last(c, MSG_STATION_REFUSED)->station_refused.retry_ms <=
                            DEVICE_ASK_MS_MAX);
                due[d] = ms + last(c, MSG_STATION_REFUSED)->station_refused.retry_ms;
            }
        }

        assert_true(registered <= 2 + ms / 1000);
        c->now = instant_add(c->now, duration_ms(100));
    }
    cluster_free(c);
}

TEST(test_callmanager_device__registrations_over_the_proposal_limit_are_queued)
{
    struct cluster *c = cluster_new();
    c->nodes[1].cm.proposed_n = DEVICE_PROPOSED_MAX - 2; /* leave room for only two */

    for (uint32_t device = 1; device <= 5; device++) {
        ask(c, 1, device);
    }
    assert_int_equal(c->proposals_n, 2);

    settle(c);
    assert_int_equal(count(c, MSG_STATION_REFUSED), 0);
    assert_int_equal(count(c, MSG_STATION_REGISTERED), 5);
    cluster_free(c);
}

TEST(test_callmanager_device__the_old_owner_drops_its_session)
{
    struct cluster *c = cluster_new();
    put(c, 2, 1);
    uint32_t old = c->epochs[1];

    put(c, 1, 1);
    assert_int_equal(callmanager_devices(&c->nodes[2].cm, DEVICE_KIND_PHONE), 0);

    keepalive(c, 2, 1, old);
    assert_int_equal(last(c, MSG_STATION_RESET)->station_reset.epoch, old);
    assert_int_equal(owner(c, 1), 1);
    cluster_free(c);
}

TEST(test_callmanager_device__a_device_registered_without_a_session_is_released)
{
    struct cluster *c = cluster_new();

    ask(c, 1, 1);
    callmanager_link_down(&c->nodes[1].cm, c->now, LINK_STATION, (struct proc_id){FLEET});
    settle(c); /* the registration commits after the link was lost */

    assert_int_equal(count(c, MSG_STATION_REGISTERED), 0);
    assert_int_equal(owner(c, 1), 0);
    cluster_free(c);
}

TEST(test_callmanager_device__missed_keepalives_release_a_device)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 1, 2);

    for (int i = 0; i < 12; i++) {
        tick(c, 501);
        keepalive(c, 1, 2, c->epochs[2]);
    }

    assert_int_equal(owner(c, 1), 0);
    assert_int_equal(owner(c, 2), 1);
    cluster_free(c);
}

TEST(test_callmanager_device__a_stalled_loop_counts_no_missed_keepalives)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);

    tick(c, 60000);
    assert_int_equal(owner(c, 1), 1);
    assert_int_equal(callmanager_devices(&c->nodes[1].cm, DEVICE_KIND_PHONE), 1);
    cluster_free(c);
}

TEST(test_callmanager_device__unregister_clears_the_owner_in_the_registry)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);

    static struct msg m;
    m.kind = MSG_STATION_UNREGISTER;
    m.station_unregister =
        (struct msg_station_unregister){.device = {1}, .counter = 1, .epoch = c->epochs[1]};
    station(c, 1, &m);
    settle(c);

    assert_int_equal(owner(c, 1), 0);
    cluster_free(c);
}

/* conforms: 12 */
TEST(test_callmanager_device__fallback_queue_limits_concurrent_fall_backs)
{
    struct cluster *c = cluster_new();
    c->topology.timers.fallback_queue = 2;
    for (uint32_t d = 1; d <= 3; d++) {
        put(c, 2, d);
    }

    assert_int_equal(fallback(c, 1, 1), REASON_NONE);
    assert_int_equal(fallback(c, 2, 1), REASON_NONE);
    assert_int_equal(fallback(c, 3, 1), REASON_THROTTLED);
    assert_int_equal(fallback(c, 1, 1), REASON_NONE); /* a repeated request keeps its slot */

    put(c, 1, 1); /* phone 1 arrives, which frees its slot */
    assert_int_equal(fallback(c, 3, 1), REASON_NONE);
    assert_int_equal(fallback(c, 3, 3), REASON_BAD_REQUEST); /* node 3 is later in the group */
    cluster_free(c);
}

TEST(test_callmanager_device__a_site_with_many_gateways_lets_several_move_at_once)
{
    for (uint32_t gateways = 64; gateways <= 65; gateways++) {
        struct cluster *c = cluster_with_gateways(gateways);
        for (uint32_t d = PHONES + 1; d <= PHONES + 3; d++) {
            put(c, 2, d);
        }

        assert_int_equal(fallback(c, PHONES + 1, 1), REASON_NONE);
        assert_int_equal(fallback(c, PHONES + 2, 1),
                         gateways == 64 ? REASON_THROTTLED : REASON_NONE);
        assert_int_equal(fallback(c, PHONES + 3, 1), REASON_THROTTLED);
        cluster_free(c);
    }
}

/* The topology sets the fall-back policy, and a setting in the registry overrides it. */
/* conforms: 13 */
TEST(test_callmanager_device__fall_back_follows_the_configured_policy)
{
    struct cluster *c = cluster_new();
    c->topology.timers.fallback_queue = 1;
    c->topology.policies.fallback = FALLBACK_MANUAL;
    for (uint32_t d = 1; d <= 3; d++) {
        put(c, 2, d);
    }

    assert_int_equal(fallback(c, 1, 1), REASON_BY_HAND);

    struct msg_command allow = {.kind = COMMAND_CONFIG, .text = "fallback=graceful"};
    commit(c, 1, &allow);
    assert_int_equal(fallback(c, 1, 1), REASON_NONE);
    assert_int_equal(fallback(c, 2, 1), REASON_THROTTLED);

    struct msg_command at_once = {.kind = COMMAND_CONFIG, .text = "fallback=auto"};
    commit(c, 1, &at_once);
    assert_int_equal(fallback(c, 2, 1), REASON_NONE);
    assert_int_equal(fallback(c, 3, 1), REASON_NONE);
    cluster_free(c);
}

TEST(test_callmanager_device__an_expired_fall_back_frees_its_slot)
{
    struct cluster *c = cluster_new();
    c->topology.timers.fallback_queue = 1;
    put(c, 2, 1);
    put(c, 2, 2);

    assert_int_equal(fallback(c, 1, 1), REASON_NONE);
    assert_int_equal(fallback(c, 2, 1), REASON_THROTTLED);

    c->now = instant_add(c->now, device_move_timeout(&c->topology));
    assert_int_equal(fallback(c, 2, 1), REASON_NONE);
    cluster_free(c);
}

/* In every timer profile, the old owner does not ring a phone while its registration at the
 * fall-back target may be pending. Once the fall-back has expired, the phone rings. */
TEST(test_callmanager_device__a_moving_phone_rings_only_after_its_move_expires)
{
    const char *const profiles[] = {"lab", "srnd", "slow"};
    for (size_t i = 0; i < sizeof profiles / sizeof profiles[0]; i++) {
        struct cluster *c = cluster_new();
        assert_int_equal(topology_profile(profiles[i], &c->topology.timers), ERR_OK);
        put(c, 2, 1);
        put(c, 2, 2);
        assert_int_equal(fallback(c, 1, 1), REASON_NONE);

        c->now = instant_add(c->now, topology_register_wait(&c->topology.timers));
        callmanager_tick(&c->nodes[2].cm, c->now);
        dial(c, 2, 1, "1001", "");
        check_leg(c, 2, LEG_RINGBACK, REASON_NONE, 0);
        check_leg(c, 1, LEG_IDLE, REASON_NONE, 0);

        c->now = instant_add(c->now, duration_ms(DEVICE_MOVE_SLACK_MS));
        callmanager_tick(&c->nodes[2].cm, c->now);
        check_leg(c, 1, LEG_RINGING, REASON_NONE, 0);
        cluster_free(c);
    }
}

TEST(test_callmanager_device__a_draining_gateway_takes_no_new_call)
{
    struct cluster *c = cluster_new();
    put(c, 2, GATEWAY);
    put(c, 2, 1);
    put(c, 2, 2);
    dial(c, GATEWAY, 1, "1001", "5551234");

    assert_int_equal(fallback(c, GATEWAY, 1), REASON_NONE);
    dial(c, GATEWAY, 2, "1002", "5551235");
    check_leg(c, GATEWAY, LEG_ENDED, REASON_BUSY, 0);

    assert_int_equal(fallback(c, 1, 1), REASON_BUSY); /* a phone falls back only when idle */
    cluster_free(c);
}

TEST(test_callmanager_device__a_preserved_report_waits_until_the_owner_is_down)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);

    static struct msg m;
    m.kind = MSG_STATION_PRESERVED;
    m.station_preserved =
        (struct msg_station_preserved){.device = {1}, .epoch = c->epochs[1], .call = {77}};
    station(c, 2, &m);
    settle(c);
    assert_int_equal(owner(c, 1), 1);

    crash(c, 1);
    const struct registry_device *d = registry_device(&c->nodes[2].registry, (struct device_id){1});
    assert_int_equal(d->state, DEVICE_STATE_IN_CALL);
    cluster_free(c);
}

TEST(test_callmanager_device__a_crash_drops_all_sessions_and_calls)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 1, 2);
    talk(c, 1, 2);

    crash(c, 1);
    assert_int_equal(callmanager_devices(&c->nodes[1].cm, DEVICE_KIND_PHONE), 0);
    assert_int_equal(callmanager_calls(&c->nodes[1].cm), 0);
    assert_int_equal(c->nodes[1].cm.parties_n, 0);

    start(c, 1);
    keepalive(c, 1, 1, c->epochs[1]);
    assert_int_equal(last(c, MSG_STATION_RESET)->station_reset.reason, REASON_NOT_OWNER);
    cluster_free(c);
}

TEST(test_callmanager_device__the_callmanager_struct_stays_below_ten_megabytes)
{
    assert_true(sizeof(struct callmanager) < 10000000);
}

TEST(test_callmanager_device__a_node_that_was_declared_down_is_watched_before_a_fall_back)
{
    struct cluster *c = cluster_new();
    put(c, 2, 1);
    service(c, 1, false);
    service(c, 1, true);

    c->now.us += c->topology.timers.fallback_watch.us - 1;
    assert_int_equal(fallback(c, 1, 1), REASON_THROTTLED);
    c->now.us++;
    assert_int_equal(fallback(c, 1, 1), REASON_NONE);
    cluster_free(c);
}

TEST(test_callmanager_device__only_a_steady_node_with_a_lease_offers_a_takeover)
{
    static struct msg m = {.kind = MSG_STATION_STRANDED, .station_stranded.node = {1}};
    for (int i = 0; i < 4; i++) {
        struct cluster *c = cluster_new();
        const bool steady = (i & 1) != 0;
        c->nodes[2].lease = (i & 2) != 0;
        takeover_standing(&c->nodes[2].cm, c->now, false, steady);

        station(c, 2, &m);
        assert_int_equal(count(c, MSG_STATION_TAKEOVER), steady && c->nodes[2].lease);
        cluster_free(c);
    }
}

TEST(test_callmanager_device__nobody_falls_back_to_a_node_that_the_owner_cannot_reach)
{
    struct cluster *c = cluster_new();
    put(c, 2, 1);

    sdl(c, 1, 2, false);
    assert_int_equal(fallback(c, 1, 1), REASON_THROTTLED);
    sdl(c, 1, 2, true);
    assert_int_equal(fallback(c, 1, 1), REASON_NONE);
    cluster_free(c);
}
