#include "node/role/callmanager/mesh.h"

#include "tests/unit/support/callmanager_fixture.h"

/* Phones 1, 2 at node 1, phones 11, 12 at node 2, phones 21, 22 at node 3. */
static struct cluster *spread(void)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 1, 2);
    put(c, 2, 11);
    put(c, 2, 12);
    put(c, 3, 21);
    put(c, 3, 22);
    return c;
}

/* conforms: 16 */
TEST(test_callmanager_mesh__a_call_spans_two_nodes)
{
    struct cluster *c = spread();
    watch(c, 3);

    struct call_id call = talk(c, 1, 11);
    assert_int_equal(call_id_owner(call).v, 1);
    assert_int_equal(callmanager_calls(&c->nodes[1].cm), 1);
    assert_int_equal(callmanager_calls(&c->nodes[2].cm), 0);

    assert_int_equal(press(c, 11, call, KEY_HOLD, ""), REASON_NONE);
    check_leg(c, 11, LEG_HOLDING, REASON_NONE, 1);
    check_leg(c, 1, LEG_HELD, REASON_NONE, 11);

    assert_int_equal(press(c, 11, call, KEY_RETRIEVE, ""), REASON_NONE);
    assert_int_equal(press(c, 11, call, KEY_HANGUP, ""), REASON_NONE);
    check_leg(c, 1, LEG_ENDED, REASON_HUNG_UP, 0);
    check_leg(c, 11, LEG_ENDED, REASON_HUNG_UP, 0);
    for (uint16_t n = 1; n <= 2; n++) {
        assert_int_equal(c->nodes[n].cm.parties_n, 0);
    }

    /* The CTI Manager of a third node received the events of both phones. */
    assert_non_null(heard(c, 1, DEVICE_EVENT_ORIGINATED));
    assert_int_equal(heard(c, 11, DEVICE_EVENT_RINGING)->other.v, 1);
    assert_non_null(heard(c, 11, DEVICE_EVENT_HELD));
    assert_non_null(heard(c, 11, DEVICE_EVENT_DISCONNECTED));
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_busy_phone_on_another_node_ends_the_call)
{
    struct cluster *c = spread();
    talk(c, 11, 12);

    dial(c, 1, 1, "1011", "");
    check_leg(c, 1, LEG_ENDED, REASON_BUSY, 0);
    assert_int_equal(c->nodes[1].cm.parties_n, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_transfer_works_across_three_nodes)
{
    struct cluster *c = spread();
    watch(c, 1);
    struct call_id first = talk(c, 1, 11);

    assert_int_equal(press(c, 11, first, KEY_TRANSFER, "1021"), REASON_NONE);
    struct call_id second = call_of(c, 21);
    assert_int_equal(call_id_owner(second).v, 1); /* the owner of the first call owns both */
    assert_true(call_id_eq(c->legs[11].consult_of, first));

    assert_int_equal(press(c, 21, second, KEY_ANSWER, ""), REASON_NONE);
    check_leg(c, 11, LEG_CONNECTED, REASON_NONE, 21);

    assert_int_equal(press(c, 11, second, KEY_TRANSFER_COMPLETE, ""), REASON_NONE);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 21);
    check_leg(c, 21, LEG_CONNECTED, REASON_NONE, 1);
    assert_true(call_id_eq(call_of(c, 21), first));
    assert_true(call_id_eq(heard(c, 21, DEVICE_EVENT_CONNECTED)->old_call, second));
    assert_true(call_id_eq(heard(c, 11, DEVICE_EVENT_TRANSFERRED)->old_call, second));
    assert_int_equal(c->nodes[2].cm.parties_n, 0);

    assert_int_equal(press(c, 21, first, KEY_HANGUP, ""), REASON_NONE);
    assert_int_equal(c->nodes[1].cm.parties_n + c->nodes[3].cm.parties_n, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_conference_works_across_three_nodes)
{
    struct cluster *c = spread();
    watch(c, 1);
    struct call_id first = talk(c, 1, 11);

    assert_int_equal(press(c, 11, first, KEY_CONFERENCE, "1021"), REASON_NONE);
    assert_int_equal(press(c, 21, call_of(c, 21), KEY_ANSWER, ""), REASON_NONE);
    assert_int_equal(press(c, 11, call_of(c, 11), KEY_CONFERENCE_COMPLETE, ""), REASON_NONE);

    static const uint32_t in[] = {1, 11, 21};
    for (int i = 0; i < 3; i++) {
        assert_int_equal(c->legs[in[i]].state, LEG_CONNECTED);
        assert_int_equal(c->legs[in[i]].peer.v + c->legs[in[i]].peer2.v + in[i], 33);
        assert_non_null(heard(c, in[i], DEVICE_EVENT_CONFERENCED));
    }

    assert_int_equal(press(c, 21, first, KEY_HANGUP, ""), REASON_NONE);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 11);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_crash_of_the_call_owner_preserves_the_other_leg)
{
    struct cluster *c = spread();
    struct call_id call = talk(c, 1, 11);

    crash(c, 1);
    check_leg(c, 11, LEG_CONNECTED, REASON_PRESERVED, 1);
    assert_int_equal(c->traced[EVENT_CALL_PRESERVED], 1);

    assert_int_equal(press(c, 11, call, KEY_HOLD, ""), REASON_PRESERVED);
    assert_int_equal(c->traced[EVENT_KEY_REFUSED], 1);
    assert_int_equal(registry_owner(&c->nodes[2].registry, (struct device_id){11}).v, 2);

    assert_int_equal(press(c, 11, call, KEY_HANGUP, ""), REASON_NONE);
    check_leg(c, 11, LEG_ENDED, REASON_HUNG_UP, 0);
    assert_int_equal(c->nodes[2].cm.parties_n, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_crash_of_the_callees_node_preserves_the_caller)
{
    struct cluster *c = spread();
    struct call_id call = talk(c, 1, 11);

    crash(c, 2);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 11);
    assert_int_equal(press(c, 1, call, KEY_TRANSFER, "1002"), REASON_PRESERVED);

    assert_int_equal(press(c, 1, call, KEY_HANGUP, ""), REASON_NONE);
    assert_int_equal(callmanager_calls(&c->nodes[1].cm), 0);
    assert_int_equal(c->nodes[1].cm.parties_n, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_crash_drops_calls_that_are_still_ringing)
{
    struct cluster *c = spread();
    dial(c, 1, 1, "1011", "");
    dial(c, 12, 1, "1002", "");
    check_leg(c, 2, LEG_RINGING, REASON_NONE, 0);

    crash(c, 2);
    check_leg(c, 1, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    check_leg(c, 2, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    assert_int_equal(c->nodes[1].cm.parties_n, 0);
    cluster_free(c);
}

/* The call's owner is already unresponsive, so it never receives the HANGUP. */
TEST(test_callmanager_mesh__a_hang_up_before_the_crash_is_detected_ends_the_leg)
{
    struct cluster *c = spread();
    struct call_id call = talk(c, 1, 11);

    c->nodes[1].alive = false;
    assert_int_equal(press(c, 11, call, KEY_HANGUP, ""), REASON_COUNT);
    c->nodes[1].alive = true;
    crash(c, 1);

    check_leg(c, 11, LEG_ENDED, REASON_HUNG_UP, 0);
    assert_int_equal(c->nodes[2].cm.parties_n, 0);
    assert_int_equal(c->traced[EVENT_CALL_PRESERVED], 0);
    cluster_free(c);
}

/* conforms: 9 */
TEST(test_callmanager_mesh__a_crash_of_the_initiators_node_drops_a_transfer)
{
    struct cluster *c = spread();
    struct call_id first = talk(c, 1, 11);
    assert_int_equal(press(c, 11, first, KEY_TRANSFER, "1021"), REASON_NONE);
    assert_int_equal(press(c, 21, call_of(c, 21), KEY_ANSWER, ""), REASON_NONE);

    crash(c, 2); /* the node of the phone that began the transfer */
    check_leg(c, 1, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    check_leg(c, 21, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    assert_int_equal(c->nodes[1].cm.parties_n + c->nodes[3].cm.parties_n, 0);
    assert_int_equal(callmanager_calls(&c->nodes[1].cm), 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_crash_of_the_call_owner_drops_a_transfer)
{
    struct cluster *c = spread();
    struct call_id first = talk(c, 1, 11);
    assert_int_equal(press(c, 11, first, KEY_TRANSFER, "1012"), REASON_NONE);

    crash(c, 1);
    check_leg(c, 11, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    check_leg(c, 12, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    assert_int_equal(c->nodes[2].cm.parties_n, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_crash_of_the_consulted_node_keeps_the_first_call)
{
    struct cluster *c = spread();
    struct call_id first = talk(c, 1, 11);
    assert_int_equal(press(c, 11, first, KEY_TRANSFER, "1021"), REASON_NONE);

    crash(c, 3);
    check_leg(c, 11, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    assert_false(call_id_eq(call_of(c, 11), first));

    assert_int_equal(press(c, 11, first, KEY_RETRIEVE, ""), REASON_NONE);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 11);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_consultation_that_outlives_its_first_call_is_preserved)
{
    struct cluster *c = spread();
    struct call_id first = talk(c, 11, 1);
    assert_int_equal(press(c, 1, first, KEY_TRANSFER, "1021"), REASON_NONE);
    assert_int_equal(press(c, 21, call_of(c, 21), KEY_ANSWER, ""), REASON_NONE);
    assert_int_equal(press(c, 11, first, KEY_HANGUP, ""), REASON_NONE);

    crash(c, 2);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 21);
    check_leg(c, 21, LEG_CONNECTED, REASON_PRESERVED, 1);
    cluster_free(c);
}

/* The phone refuses the move, so its node must keep the leg in the old call. */
TEST(test_callmanager_mesh__a_late_transfer_does_not_move_a_preserved_leg)
{
    struct cluster *c = spread();
    struct call_id first = talk(c, 1, 2);
    assert_int_equal(press(c, 2, first, KEY_TRANSFER, "1011"), REASON_NONE);
    struct call_id second = call_of(c, 11);
    assert_int_equal(press(c, 11, second, KEY_ANSWER, ""), REASON_NONE);

    struct callmanager *server = &c->nodes[2].cm;
    mesh_node_lost(server, (struct proc_id){1}, MESH_ANY_INCARNATION);
    c->letters_n = 0; /* the owner has not heard of that yet */
    assert_int_equal(press(c, 2, first, KEY_TRANSFER_COMPLETE, ""), REASON_NONE);

    assert_non_null(party_find(server, second, (struct device_id){11}));
    assert_null(party_find(server, first, (struct device_id){11}));
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_late_refusal_ends_a_preserved_leg_only_after_a_hang_up)
{
    struct cluster *c = spread();
    struct callmanager *server = &c->nodes[2].cm;
    struct call_id call = talk(c, 1, 11);
    mesh_node_lost(server, (struct proc_id){1}, MESH_ANY_INCARNATION);

    static struct msg m;
    m.kind = MSG_SDL_KEY_RESULT;
    m.sdl_key_result = (struct msg_sdl_key_result){
        .call = call, .device = {11}, .key = KEY_HOLD, .reason = REASON_NO_CALL};
    callmanager_message(server, c->now, LINK_SDL, (struct proc_id){1}, &m);
    check_leg(c, 11, LEG_CONNECTED, REASON_PRESERVED, 1);

    m.sdl_key_result.key = KEY_HANGUP;
    callmanager_message(server, c->now, LINK_SDL, (struct proc_id){1}, &m);
    check_leg(c, 11, LEG_ENDED, REASON_HUNG_UP, 0);
    cluster_free(c);
}

/* conforms: 16 */
TEST(test_callmanager_mesh__a_lost_session_preserves_the_call_at_both_ends)
{
    struct cluster *c = spread();
    talk(c, 1, 11);

    sdl(c, 1, 2, false);
    settle(c);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 11);
    check_leg(c, 11, LEG_CONNECTED, REASON_PRESERVED, 1);
    assert_int_equal(c->traced[EVENT_CALL_PRESERVED], 2);
    cluster_free(c);
}

TEST(test_callmanager_mesh__only_a_new_incarnation_of_the_owner_preserves_calls)
{
    struct cluster *c = spread();
    struct call_id call = talk(c, 11, 1);

    struct registry_change again = {.kind = REGISTRY_CHANGE_SERVICE,
                                    .node = {2},
                                    .service = SERVICE_CALLMANAGER,
                                    .incarnation = {1001},
                                    .up = true};
    callmanager_registry_changed(&c->nodes[1].cm, c->now, &again);
    assert_int_equal(press(c, 1, call, KEY_HOLD, ""), REASON_NONE);

    again.incarnation.v = 1002;
    callmanager_registry_changed(&c->nodes[1].cm, c->now, &again);
    check_leg(c, 1, LEG_HOLDING, REASON_PRESERVED, 11);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_phone_that_changes_node_leaves_its_call_preserved)
{
    struct cluster *c = spread();
    talk(c, 1, 11);

    put(c, 3, 11);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 11);
    assert_int_equal(c->nodes[2].cm.parties_n, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_lost_fleet_link_preserves_the_far_leg)
{
    struct cluster *c = spread();
    talk(c, 1, 11);

    callmanager_link_down(&c->nodes[2].cm, c->now, LINK_STATION, (struct proc_id){FLEET});
    settle(c);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 11);

    /* A phone in a call is released at once; an idle one gets a grace period. */
    assert_int_equal(registry_owner(&c->nodes[1].registry, (struct device_id){11}).v, 0);
    assert_int_equal(registry_owner(&c->nodes[1].registry, (struct device_id){12}).v, 2);
    cluster_free(c);
}

/* conforms: 16 */
TEST(test_callmanager_mesh__a_route_point_on_another_node_routes_the_call)
{
    struct cluster *c = spread();
    watch(c, 3);
    hold_route_point(c, 2);

    dial(c, 1, 1, "8000", "");
    const struct msg_device_event *e = heard(c, ROUTE_POINT, DEVICE_EVENT_OFFERED);
    assert_non_null(e);

    assert_int_equal(cti(c, 3, ROUTE_POINT, e->call, KEY_ROUTE, "1021"), REASON_NONE);
    check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
    assert_int_equal(c->nodes[2].cm.parties_n, 0);

    c->now = instant_add(c->now, c->topology.timers.ring_timeout);
    tick(c, 0);
    assert_int_equal(heard(c, ROUTE_POINT, DEVICE_EVENT_FAILED)->reason, REASON_NO_ANSWER);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_queued_call_survives_a_route_point_node_crash)
{
    struct cluster *c = spread();
    watch(c, 1);
    hold_route_point(c, 2);
    dial(c, 1, 1, "8000", "");

    uint32_t before = c->log_n;
    crash(c, 2);
    assert_int_equal(c->legs[1].state, LEG_QUEUED);

    hold_route_point(c, 1);
    assert_true(c->log_n > before);
    assert_int_equal(cti(c, 1, ROUTE_POINT, call_of(c, 1), KEY_ROUTE, "1021"), REASON_NONE);
    check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
    cluster_free(c);
}

/* Node 2's registry shows the route point as reopened before its CallManager is notified. The
 * waiting call is accepted at once, and OFFERED carries the registry's new epoch. */
TEST(test_callmanager_mesh__a_reopened_route_point_offers_under_its_new_epoch)
{
    struct cluster *c = spread();
    struct fixture_node *s = &c->nodes[2];
    watch(c, 3);
    hold_route_point(c, 2);
    dial(c, 1, 1, "8000", "");

    callmanager_reset(&s->cm); /* node 2 restarts before its loss is committed */
    sdl(c, 1, 2, false);
    sdl(c, 3, 2, false);
    start(c, 2);
    c->log_n = 0;

    const struct msg_command open = {.kind = COMMAND_ROUTE_POINT_OPEN,
                                     .device = {ROUTE_POINT},
                                     .node = {2},
                                     .incarnation = {1000 + s->incarnations}};
    s->alive = false; /* withhold the notification */
    assert_int_equal(commit(c, 2, &open).reason, REASON_NONE);
    s->alive = true;
    settle(c);

    const struct registry_device *r =
        registry_device(&c->nodes[3].registry, (struct device_id){ROUTE_POINT});
    assert_int_equal(r->owner.v, 2);
    const struct msg_device_event *e = heard(c, ROUTE_POINT, DEVICE_EVENT_OFFERED);
    assert_non_null(e);
    assert_int_equal(e->epoch, r->epoch);

    const struct registry_change change = {.kind = REGISTRY_CHANGE_DEVICE, .device = {ROUTE_POINT}};
    callmanager_registry_changed(&s->cm, c->now, &change);
    settle(c);
    assert_int_equal(cti(c, 3, ROUTE_POINT, e->call, KEY_ROUTE, "1021"), REASON_NONE);
    check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_snapshot_lists_the_calls_of_a_remote_device)
{
    struct cluster *c = spread();
    struct call_id call = talk(c, 1, 11);
    watch(c, 3);

    static struct msg m;
    m.kind = MSG_SDL_SNAPSHOT;
    m.sdl_snapshot = (struct msg_sdl_snapshot){.device = {11}};
    callmanager_message(&c->nodes[3].cm, c->now, LINK_LOCAL, (struct proc_id){3}, &m);
    settle(c);

    const struct msg_device_event *e = heard(c, 11, DEVICE_EVENT_SNAPSHOT);
    assert_non_null(e);
    assert_true(call_id_eq(e->call, call));
    assert_int_equal(e->state, LEG_CONNECTED);
    assert_int_equal(e->other.v, 1);
    assert_non_null(heard(c, 11, DEVICE_EVENT_SNAPSHOT_END));
    cluster_free(c);
}

TEST(test_callmanager_mesh__an_unknown_leg_is_answered_with_sdl_gone)
{
    struct cluster *c = spread();

    static struct msg m;
    m.kind = MSG_SDL_LEG;
    m.sdl_leg =
        (struct msg_sdl_leg){.call = {(2ull << 56) | 5}, .device = {1}, .state = LEG_CONNECTED};
    callmanager_message(&c->nodes[1].cm, c->now, LINK_SDL, (struct proc_id){2}, &m);
    assert_int_equal(c->letters_n, 1);
    assert_int_equal(c->letters[0].msg.kind, MSG_SDL_GONE);

    uint64_t rejected = c->nodes[1].cm.rejected;
    callmanager_message(&c->nodes[1].cm, c->now, LINK_SDL, (struct proc_id){3}, &m);
    assert_int_equal(c->nodes[1].cm.rejected, rejected + 1);
    cluster_free(c);
}

static void apply_old_death(struct cluster *c, uint16_t at, uint16_t of)
{
    const struct registry_change death = {.kind = REGISTRY_CHANGE_SERVICE,
                                          .node = {of},
                                          .service = SERVICE_CALLMANAGER,
                                          .incarnation = c->nodes[of].cm.incarnation};
    callmanager_registry_changed(&c->nodes[at].cm, c->now, &death);
    settle(c);
}

/* Node 2 catches up, and applies an old death of node 1, which has long been back. */
TEST(test_callmanager_mesh__a_living_owner_is_told_of_a_leg_that_was_given_up)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 2, 11);
    talk(c, 1, 11);

    apply_old_death(c, 2, 1);
    check_leg(c, 11, LEG_CONNECTED, REASON_PRESERVED, 1);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 11);
    cluster_free(c);
}

/* Node 1 owns the calls, and applies an old death of node 2, which has long been back. */
TEST(test_callmanager_mesh__a_living_server_is_told_of_the_legs_that_were_given_up)
{
    struct cluster *c = spread();
    put(c, 1, 3);
    watch(c, 2);
    hold_route_point(c, 2);
    talk(c, 1, 11);
    dial(c, 2, 1, "1012", "");
    dial(c, 3, 1, "8000", "");

    apply_old_death(c, 1, 2);
    check_leg(c, 11, LEG_CONNECTED, REASON_PRESERVED, 1);
    check_leg(c, 12, LEG_ENDED, REASON_DROPPED_IN_SETUP, 0);
    assert_int_equal(c->nodes[2].cm.parties_n, 1);

    /* The waiting call is offered to the route point again. */
    tick(c, 50);
    assert_int_equal(cti(c, 2, ROUTE_POINT, call_of(c, 3), KEY_ROUTE, "1021"), REASON_NONE);
    check_leg(c, 21, LEG_RINGING, REASON_NONE, 0);
    cluster_free(c);
}

/* The replica of node `at` lags, and shows an owner that the device has long left. */
static void apply_old_move(struct cluster *c, uint16_t at, uint32_t device, uint16_t to)
{
    const struct registry_change move = {.kind = REGISTRY_CHANGE_DEVICE, .device = {device}};
    struct registry_device *row = &c->nodes[at].registry.devices[device - 1];
    const struct proc_id owner = row->owner;

    row->owner.v = to;
    callmanager_registry_changed(&c->nodes[at].cm, c->now, &move);
    row->owner = owner;
    settle(c);
}

TEST(test_callmanager_mesh__an_old_move_between_other_nodes_leaves_a_newer_call_alone)
{
    struct cluster *c = spread();
    const struct call_id call = talk(c, 1, 11);

    apply_old_move(c, 1, 11, 3);
    check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 11);
    assert_int_equal(press(c, 1, call, KEY_HANGUP, ""), REASON_NONE);
    check_leg(c, 11, LEG_ENDED, REASON_HUNG_UP, 0);
    cluster_free(c);
}

TEST(test_callmanager_mesh__the_server_is_told_of_a_leg_that_an_old_move_to_the_owner_drops)
{
    struct cluster *c = spread();
    talk(c, 1, 11);

    apply_old_move(c, 1, 11, 1);
    check_leg(c, 1, LEG_CONNECTED, REASON_PRESERVED, 11);
    check_leg(c, 11, LEG_CONNECTED, REASON_PRESERVED, 1);
    cluster_free(c);
}

/* Node 1 lagged when the call began, and a snapshot took it past the earlier death of node 2. */
TEST(test_callmanager_mesh__a_server_whose_restart_was_learnt_late_can_still_be_lost)
{
    struct cluster *c = spread();
    const struct call_id call = talk(c, 1, 11);

    struct registry_change change = {.kind = REGISTRY_CHANGE_SERVICE,
                                     .node = {2},
                                     .service = SERVICE_CALLMANAGER,
                                     .incarnation = {2001},
                                     .up = true};
    callmanager_registry_changed(&c->nodes[1].cm, c->now, &change);
    assert_int_equal(press(c, 1, call, KEY_HOLD, ""), REASON_NONE);

    change.up = false;
    callmanager_registry_changed(&c->nodes[1].cm, c->now, &change);
    check_leg(c, 1, LEG_HOLDING, REASON_PRESERVED, 11);
    cluster_free(c);
}

TEST(test_callmanager_mesh__a_living_server_drops_both_legs_of_a_transfer_that_was_given_up)
{
    struct cluster *c = spread();

    /* The consultation takes the rows of an earlier call, and so stands before the held leg. */
    const struct call_id earlier = talk(c, 2, 12);
    const struct call_id first = talk(c, 1, 11);
    assert_int_equal(press(c, 2, earlier, KEY_HANGUP, ""), REASON_NONE);
    assert_int_equal(press(c, 11, first, KEY_TRANSFER, "1021"), REASON_NONE);

    apply_old_death(c, 1, 2);
    for (uint16_t n = 1; n <= 3; n++) {
        assert_int_equal(c->nodes[n].cm.parties_n, 0);
    }
    cluster_free(c);
}
