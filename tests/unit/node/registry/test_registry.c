#include "node/base/memory.h"
#include "node/base/rand.h"
#include "node/registry/registry.h"
#include "node/registry/registry_carry.h"
#include "node/registry/registry_row.h"
#include "node/registry/registry_snapshot.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define PHONES      600
#define GATEWAY     (PHONES + 1)
#define ROUTE_POINT (PHONES + 2)
#define CM(node)    (100u * (node) + 1u) /* the first incarnation of a node's CallManager */

struct fixture {
    struct topology topology;
    struct registry registry;
    uint64_t index, seq[FIXTURE_NODES + 2], incarnation[FIXTURE_NODES + 2];
    struct registry_change last;
    uint32_t changes;
    struct msg_propose propose;
    struct msg_proposed proposed;
    struct msg scratch;
};

static void on_change(void *context, const struct registry_change *change)
{
    struct fixture *w = context;
    w->last = *change;
    w->changes++;
}

static struct msg_command_result apply(struct fixture *w, uint16_t origin,
                                       struct msg_command command)
{
    memset(&w->propose, 0, sizeof w->propose);
    w->propose.origin.v = origin;
    w->propose.incarnation.v = w->incarnation[origin];
    w->propose.seq = ++w->seq[origin];
    w->propose.commands_n = 1;
    w->propose.commands[0] = command;

    registry_apply(&w->registry, ++w->index, &w->propose, &w->proposed);
    assert_int_equal(w->proposed.results_n, 1);
    assert_true(w->registry.hash == registry_row_hash(&w->registry));
    return w->proposed.results[0];
}

static struct msg_command service(enum command kind, uint16_t node, enum service service,
                                  uint64_t incarnation)
{
    return (struct msg_command){
        .kind = kind, .node = {node}, .service = service, .incarnation = {incarnation}};
}

static struct msg_command reg(uint32_t device, uint16_t node, uint64_t incarnation,
                              uint64_t counter)
{
    return (struct msg_command){.kind = COMMAND_REGISTER,
                                .device = {device},
                                .node = {node},
                                .incarnation = {incarnation},
                                .counter = counter};
}

static struct msg_command device_command(enum command kind, uint32_t device, uint32_t epoch)
{
    return (struct msg_command){.kind = kind, .device = {device}, .epoch = epoch};
}

static struct msg_command text(enum command kind, const char *number, const char *value)
{
    struct msg_command c = {.kind = kind};
    snprintf(c.number, sizeof c.number, "%s", number);
    snprintf(c.text, sizeof c.text, "%s", value);
    return c;
}

static struct fixture *fresh(void)
{
    struct fixture *w = memory_new(1, sizeof *w);
    fixture_topology(&w->topology, PHONES);
    registry_init(&w->registry, &w->topology, (struct registry_watch){w, on_change});

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        w->incarnation[n] = 1;
        apply(w, n, service(COMMAND_SERVICE_UP, n, SERVICE_CALLMANAGER, CM(n)));
        apply(w, n, service(COMMAND_SERVICE_UP, n, SERVICE_CTIMANAGER, CM(n)));
    }
    return w;
}

static void fixture_free(struct fixture *w)
{
    topology_deinit(&w->topology);
    free(w);
}

static int setup(void **state)
{
    *state = fresh();
    return 0;
}

static int teardown(void **state)
{
    fixture_free(*state);
    return 0;
}

static void expect(struct msg_command_result result, enum reason reason, uint32_t epoch)
{
    assert_string_equal(reason_text((enum reason)result.reason), reason_text(reason));
    assert_int_equal(result.epoch, epoch);
}

static const struct registry_device *device(struct fixture *w, uint32_t id)
{
    return registry_device(&w->registry, (struct device_id){id});
}

TEST_WITH(test_registry__a_change_of_owner_raises_the_epoch, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 1, reg(5, 1, CM(1), 10)), REASON_NONE, 1);
    assert_int_equal(device(w, 5)->owner.v, 1);
    assert_int_equal(device(w, 5)->since, w->index);

    expect(apply(w, 2, reg(5, 2, CM(2), 11)), REASON_NONE, 2);
    assert_int_equal(device(w, 5)->owner.v, 2);
    assert_int_equal(w->last.kind, REGISTRY_CHANGE_DEVICE);
    assert_int_equal(w->last.was.v, 1);

    assert_true(registry_owns(&w->registry, (struct device_id){5}, (struct proc_id){2},
                              (struct incarnation){CM(2)}, 2));
    assert_false(registry_owns(&w->registry, (struct device_id){5}, (struct proc_id){1},
                               (struct incarnation){CM(1)}, 1));
}

TEST_WITH(test_registry__a_repeated_registration_keeps_its_epoch, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 1, reg(5, 1, CM(1), 10)), REASON_NONE, 1);

    uint32_t changes = w->changes;
    expect(apply(w, 1, reg(5, 1, CM(1), 10)), REASON_NONE, 1);
    assert_int_equal(w->changes, changes);

    expect(apply(w, 1, reg(5, 1, CM(1), 11)), REASON_NONE, 2);
}

TEST_WITH(test_registry__a_registration_with_an_old_counter_is_refused, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 2, reg(5, 2, CM(2), 11)), REASON_NONE, 1);
    expect(apply(w, 1, reg(5, 1, CM(1), 10)), REASON_OLD_COUNTER, 1);
    expect(apply(w, 1, reg(5, 1, CM(1), 11)), REASON_OLD_COUNTER, 1);

    expect(apply(w, 2, device_command(COMMAND_RELEASE, 5, 1)), REASON_NONE, 2);
    expect(apply(w, 2, reg(5, 2, CM(2), 11)), REASON_OLD_COUNTER, 2);
}

static struct msg_command restore(uint32_t device, uint16_t node, uint64_t counter)
{
    struct msg_command command = reg(device, node, CM(node), counter);
    command.kind = COMMAND_RESTORE;
    return command;
}

TEST_WITH(test_registry__a_restore_takes_the_same_counter_only_without_an_owner, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 2, reg(5, 2, CM(2), 11)), REASON_NONE, 1);
    expect(apply(w, 1, restore(5, 1, 11)), REASON_OLD_COUNTER, 1);

    expect(apply(w, 2, device_command(COMMAND_RELEASE, 5, 1)), REASON_NONE, 2);
    expect(apply(w, 2, restore(5, 2, 10)), REASON_OLD_COUNTER, 2);
    expect(apply(w, 2, restore(5, 2, 11)), REASON_NONE, 3);
    assert_int_equal(device(w, 5)->owner.v, 2);

    expect(apply(w, 1, restore(5, 1, 12)), REASON_NONE, 4);
    assert_int_equal(device(w, 5)->owner.v, 1);
}

TEST_WITH(test_registry__only_the_current_running_callmanager_can_register_a_device, setup,
          teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 1, reg(5, 1, CM(1) - 1, 10)), REASON_NOT_OWNER, 0);
    expect(apply(w, 1, reg(5, 1, CM(1) + 1, 10)), REASON_NOT_OWNER, 0);

    apply(w, 1, service(COMMAND_SERVICE_DOWN, 1, SERVICE_CALLMANAGER, CM(1)));
    expect(apply(w, 1, reg(5, 1, CM(1), 10)), REASON_SERVICE_LOST, 0);

    expect(apply(w, 1, reg(5, 2, CM(2), 10)), REASON_BAD_REQUEST, 0);
    expect(apply(w, 1, reg(ROUTE_POINT, 1, CM(1), 10)), REASON_BAD_REQUEST, 0);
    expect(apply(w, 2, reg(ROUTE_POINT + 1, 2, CM(2), 10)), REASON_UNKNOWN_DEVICE, 0);
}

TEST_WITH(test_registry__a_restarted_callmanager_owns_nothing_from_before, setup, teardown)
{
    struct fixture *w = *state;
    apply(w, 1, reg(5, 1, CM(1), 10));
    apply(w, 1, reg(GATEWAY, 1, CM(1), 1));
    apply(w, 2, reg(6, 2, CM(2), 10));

    apply(w, 1, service(COMMAND_SERVICE_UP, 1, SERVICE_CALLMANAGER, CM(1) + 1));
    assert_int_equal(device(w, 5)->owner.v, 0);
    assert_int_equal(device(w, 5)->epoch, 2);
    assert_int_equal(device(w, 5)->state, DEVICE_STATE_UNREGISTERED);
    assert_int_equal(device(w, GATEWAY)->epoch, 2);
    assert_int_equal(device(w, 6)->owner.v, 2);

    expect(apply(w, 1, reg(5, 1, CM(1), 11)), REASON_NOT_OWNER, 2);
    expect(apply(w, 1, reg(5, 1, CM(1) + 1, 11)), REASON_NONE, 3);
}

TEST_WITH(test_registry__a_node_restart_marks_its_old_services_down, setup, teardown)
{
    struct fixture *w = *state;
    apply(w, 1, reg(5, 1, CM(1), 10));

    w->incarnation[1] = 2;
    w->seq[1] = 0;
    apply(w, 1, text(COMMAND_FORWARD, "1001", "1002"));

    assert_false(registry_service_up(&w->registry, (struct proc_id){1}, SERVICE_CALLMANAGER));
    assert_int_equal(device(w, 5)->owner.v, 0);
    assert_int_equal(registry_node(&w->registry, (struct proc_id){1})->incarnation.v, 2);
    assert_int_equal(registry_first_living(&w->registry, 0).v, 2);
}

TEST_WITH(test_registry__node_down_applies_only_to_the_named_incarnation, setup, teardown)
{
    struct fixture *w = *state;
    apply(w, 1, reg(5, 1, CM(1), 10));

    struct msg_command down = {.kind = COMMAND_NODE_DOWN, .node = {1}, .incarnation = {7}};
    expect(apply(w, 2, down), REASON_STALE_LINK, 0);
    assert_int_equal(device(w, 5)->owner.v, 1);

    down.incarnation.v = 1;
    expect(apply(w, 2, down), REASON_NONE, 0);
    assert_int_equal(device(w, 5)->owner.v, 0);
    assert_false(registry_node(&w->registry, (struct proc_id){1})->up);

    /* The node was only partitioned: its CallManager returns with the same incarnation. */
    expect(apply(w, 1, service(COMMAND_SERVICE_UP, 1, SERVICE_CALLMANAGER, CM(1))), REASON_NONE, 0);
    expect(apply(w, 1, reg(5, 1, CM(1), 11)), REASON_NONE, 3);
}

TEST_WITH(test_registry__the_in_call_state_is_accepted_only_after_the_owner_is_lost, setup,
          teardown)
{
    struct fixture *w = *state;
    apply(w, 1, reg(5, 1, CM(1), 10));
    expect(apply(w, 2, device_command(COMMAND_IN_CALL, 5, 1)), REASON_BAD_STATE, 1);

    apply(w, 1, service(COMMAND_SERVICE_DOWN, 1, SERVICE_CALLMANAGER, CM(1)));
    expect(apply(w, 2, device_command(COMMAND_IN_CALL, 5, 0)), REASON_OLD_EPOCH, 2);
    expect(apply(w, 2, device_command(COMMAND_IN_CALL, 5, 1)), REASON_NONE, 2);
    assert_int_equal(device(w, 5)->state, DEVICE_STATE_IN_CALL);

    expect(apply(w, 2, reg(5, 2, CM(2), 11)), REASON_NONE, 3);
    assert_int_equal(device(w, 5)->state, DEVICE_STATE_REGISTERED);
}

TEST_WITH(test_registry__only_the_owner_can_release_a_device, setup, teardown)
{
    struct fixture *w = *state;
    apply(w, 1, reg(5, 1, CM(1), 10));

    expect(apply(w, 2, device_command(COMMAND_RELEASE, 5, 1)), REASON_NOT_OWNER, 1);
    expect(apply(w, 1, device_command(COMMAND_UNREGISTER, 5, 0)), REASON_OLD_EPOCH, 1);
    expect(apply(w, 1, device_command(COMMAND_UNREGISTER, 5, 1)), REASON_NONE, 2);
    assert_int_equal(registry_owner(&w->registry, (struct device_id){5}).v, 0);
}

/* conforms: 15 */
TEST_WITH(test_registry__a_route_point_moves_only_when_its_owner_is_gone, setup, teardown)
{
    struct fixture *w = *state;
    struct msg_command open = {.kind = COMMAND_ROUTE_POINT_OPEN,
                               .device = {ROUTE_POINT},
                               .node = {1},
                               .incarnation = {CM(1)}};

    expect(apply(w, 2, open), REASON_NONE, 1);
    expect(apply(w, 3, open), REASON_NONE, 1);

    open.node.v = 2;
    open.incarnation.v = CM(2);
    expect(apply(w, 2, open), REASON_NOT_OWNER, 1);

    apply(w, 1, service(COMMAND_SERVICE_DOWN, 1, SERVICE_CALLMANAGER, CM(1)));
    expect(apply(w, 2, open), REASON_NONE, 3);
    assert_int_equal(device(w, ROUTE_POINT)->owner.v, 2);
}

TEST_WITH(test_registry__only_the_publisher_can_write_the_configuration, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 2, text(COMMAND_CONFIG, "", "moh=on")), REASON_NOT_PUBLISHER, 0);
    assert_null(registry_config(&w->registry, "moh"));

    expect(apply(w, 1, text(COMMAND_CONFIG, "", "moh=on")), REASON_NONE, 0);
    assert_string_equal(registry_config(&w->registry, "moh"), "on");

    expect(apply(w, 1, text(COMMAND_CONFIG, "", "moh")), REASON_BAD_REQUEST, 0);
    expect(apply(w, 1, text(COMMAND_CONFIG, "", "moh=")), REASON_NONE, 0);
    assert_null(registry_config(&w->registry, "moh"));
}

/* conforms: 18 */
TEST_WITH(test_registry__any_node_can_write_a_call_forward, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 3, text(COMMAND_FORWARD, "1003", "1004")), REASON_NONE, 0);
    expect(apply(w, 2, text(COMMAND_FORWARD, "1001", "1002")), REASON_NONE, 0);
    expect(apply(w, 2, text(COMMAND_FORWARD, "9999", "1002")), REASON_UNKNOWN_NUMBER, 0);
    assert_string_equal(registry_forward(&w->registry, "1003"), "1004");
    assert_string_equal(registry_forward(&w->registry, "1001"), "1002");

    expect(apply(w, 1, text(COMMAND_FORWARD, "1003", "")), REASON_NONE, 0);
    assert_null(registry_forward(&w->registry, "1003"));
    assert_string_equal(registry_forward(&w->registry, "1001"), "1002");
}

TEST_WITH(test_registry__a_batch_is_applied_once, setup, teardown)
{
    struct fixture *w = *state;
    expect(apply(w, 1, reg(5, 1, CM(1), 10)), REASON_NONE, 1);
    struct msg_propose again = w->propose;
    uint64_t first = w->index;

    expect(apply(w, 2, reg(5, 2, CM(2), 11)), REASON_NONE, 2);
    assert_true(registry_answered(&w->registry, &again, &w->proposed));
    assert_int_equal(w->proposed.index, first);

    registry_apply(&w->registry, ++w->index, &again, &w->proposed);
    expect(w->proposed.results[0], REASON_NONE, 1);
    assert_int_equal(device(w, 5)->owner.v, 2);

    again.seq--;
    registry_apply(&w->registry, ++w->index, &again, &w->proposed);
    expect(w->proposed.results[0], REASON_STALE_LINK, 0);
}

TEST_WITH(test_registry__equal_states_have_equal_hashes_whatever_their_history, setup, teardown)
{
    struct fixture *a = *state;
    struct fixture *b = fresh();
    assert_true(registry_hash(&a->registry) == registry_hash(&b->registry));

    apply(a, 1, text(COMMAND_FORWARD, "1001", "1002"));
    apply(b, 1, text(COMMAND_FORWARD, "1001", "1003"));
    assert_true(registry_hash(&a->registry) != registry_hash(&b->registry));

    apply(a, 1, text(COMMAND_FORWARD, "1001", "1004"));
    apply(b, 1, text(COMMAND_FORWARD, "1001", "1004"));
    assert_true(registry_hash(&a->registry) == registry_hash(&b->registry));

    fixture_free(b);
}

/* Apply random commands, many of them invalid. None may trip an assertion or corrupt the hash. */
static void churn(struct fixture *w, uint64_t seed, uint32_t rounds)
{
    struct rand_state rand = {seed};
    for (uint32_t i = 0; i < rounds; i++) {
        uint16_t origin = (uint16_t)rand_between(&rand, 0, FIXTURE_NODES + 1);
        struct msg_command c = {.kind = (uint32_t)rand_below(&rand, COMMAND_COUNT),
                                .device = {(uint32_t)rand_below(&rand, PHONES + 4)},
                                .node = {(uint16_t)rand_below(&rand, FIXTURE_NODES + 2)},
                                .service = (uint32_t)rand_below(&rand, SERVICE_COUNT),
                                .counter = rand_below(&rand, 50),
                                .epoch = (uint32_t)rand_below(&rand, 8)};

        c.incarnation.v = rand_below(&rand, 2) ? CM(c.node.v) : rand_below(&rand, 9);
        snprintf(c.number, sizeof c.number, "%u", (unsigned)rand_between(&rand, 1001, 1010));
        snprintf(c.text, sizeof c.text, "%c=%u", (char)('a' + rand_below(&rand, 4)),
                 (unsigned)rand_below(&rand, 4));
        apply(w, origin, c);
    }
}

TEST_WITH(test_registry__a_snapshot_gives_the_same_state, setup, teardown)
{
    struct fixture *w = *state;
    churn(w, 1, 5000);
    apply(w, 1, service(COMMAND_SERVICE_UP, 1, SERVICE_CALLMANAGER, 9999));
    for (uint32_t d = 1; d <= PHONES; d++) {
        apply(w, 1, reg(d, 1, 9999, 1000 + d));
    }

    uint64_t hash = registry_hash(&w->registry);
    size_t room = registry_snapshot_room(&w->registry);
    size_t len = 0;
    uint8_t *bytes = memory_bytes(room);
    assert_int_equal(registry_snapshot_encode(&w->registry, &w->scratch, bytes, room, &len),
                     ERR_OK);
    assert_int_equal(len % 8, 0);

    struct fixture *b = fresh();
    assert_int_equal(registry_snapshot_decode(&b->registry, &b->scratch, bytes, len), ERR_OK);
    assert_int_equal(b->last.kind, REGISTRY_CHANGE_ALL);
    assert_true(registry_hash(&b->registry) == hash);
    assert_int_equal(registry_applied(&b->registry), w->index);

    memcpy(b->seq, w->seq, sizeof b->seq);
    b->index = w->index;
    /* The restored registry remembers the last batch, and behaves like the original from here
     * on. */
    assert_true(registry_answered(&b->registry, &w->propose, &b->proposed));
    churn(w, 2, 500);
    churn(b, 2, 500);
    assert_true(registry_hash(&b->registry) == registry_hash(&w->registry));

    fixture_free(b);
    free(bytes);
}

TEST_WITH(test_registry__a_damaged_snapshot_is_refused, setup, teardown)
{
    struct fixture *w = *state;
    apply(w, 1, reg(5, 1, CM(1), 10));

    size_t room = registry_snapshot_room(&w->registry);
    size_t len = 0;
    uint8_t *bytes = memory_bytes(room);
    assert_int_equal(registry_snapshot_encode(&w->registry, &w->scratch, bytes, room, &len),
                     ERR_OK);
    assert_int_equal(registry_snapshot_check(bytes, len), ERR_OK);

    size_t unpadded_len = 24 + (bytes[8] | (size_t)bytes[9] << 8);
    for (size_t i = 0; i < unpadded_len; i++) {
        bytes[i] ^= 0x10;
        assert_int_not_equal(registry_snapshot_check(bytes, len), ERR_OK);
        bytes[i] ^= 0x10;
    }

    for (size_t cut = 0; cut < unpadded_len; cut++) {
        assert_int_not_equal(registry_snapshot_check(bytes, cut), ERR_OK);
    }

    fixture_topology(&w->topology, 1); /* too few devices for the rows */
    assert_int_equal(registry_snapshot_decode(&w->registry, &w->scratch, bytes, len), ERR_INVALID);
    assert_int_equal(registry_applied(&w->registry), 0);

    free(bytes);
}

TEST_WITH(test_registry__it_is_carried_to_another_topology_by_name, setup, teardown)
{
    struct fixture *w = *state;
    apply(w, 2, reg(GATEWAY, 2, CM(2), 900));
    apply(w, 3, reg(GATEWAY, 3, CM(3), 901));
    apply(w, 2, reg(PHONES, 2, CM(2), 900));
    apply(w, 2, text(COMMAND_FORWARD, "1001", "1002"));
    apply(w, 2, text(COMMAND_FORWARD, "1600", "1002"));
    apply(w, 1, text(COMMAND_CONFIG, "", "note.a=b"));

    /* Fewer phones move the gateway; sub1 is gone, and sub2 has its position. */
    struct fixture *to = memory_new(1, sizeof *to);
    fixture_topology(&to->topology, 10);
    snprintf(to->topology.procs[1].name, NAME_LEN, "sub2");
    snprintf(to->topology.procs[2].name, NAME_LEN, "sub3");
    registry_init(&to->registry, &to->topology, (struct registry_watch){.changed = NULL});
    registry_carry_over(&w->registry, w->index + 1, &to->registry);

    assert_int_equal(device(to, 11)->epoch, 3);
    assert_int_equal(device(to, 11)->counter, 0);
    assert_false(proc_id_some(device(to, 11)->owner));
    assert_int_equal(device(to, 10)->epoch, 0);

    const struct registry_node *sub2 = registry_node(&to->registry, (struct proc_id){2});
    assert_int_equal(sub2->service[SERVICE_CALLMANAGER].v, CM(3));
    assert_false(sub2->up);
    assert_int_equal(registry_node(&to->registry, (struct proc_id){3})->incarnation.v, 0);

    assert_string_equal(registry_forward(&to->registry, "1001"), "1002");
    assert_null(registry_forward(&to->registry, "1600"));
    assert_string_equal(registry_config(&to->registry, "note.a"), "b");
    assert_true(registry_hash(&to->registry) == registry_row_hash(&to->registry));
    topology_deinit(&to->topology);
    free(to);
}
