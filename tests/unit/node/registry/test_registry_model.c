/* Compares the registry with a model of its rules, on random commands around its present values.
 * Simulated nodes seldom send a command that must be refused, so tests/meta/mutants runs this
 * too. */
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"
#include "node/registry/registry_row.h"
#include "node/registry/registry_snapshot.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PHONES   600 /* their forwards need more than one message of a snapshot */
#define SEEDS    12
#define ROUNDS   3   /* of one seed; each begins with the restart of a node */
#define COMMANDS 600 /* in one round */
#define KEYS     5   /* of each table that they touch, so that they meet again */

struct trial {
    struct topology topology;
    struct registry registry;
    struct rand_state rand;
    struct msg_propose batch;
    struct msg_proposed answer;
    struct msg scratch;
    uint32_t told[REGISTRY_CHANGE_ALL + 1]; /* changes by kind */
};

/* -- Snapshots. -- */

static uint8_t *encode(struct trial *t, size_t *ret_len)
{
    const size_t room = registry_snapshot_room(&t->registry);
    uint8_t *bytes = memory_bytes(room);
    memset(bytes, UINT8_MAX, room);
    assert_int_equal(registry_snapshot_encode(&t->registry, &t->scratch, bytes, room, ret_len),
                     ERR_OK);
    return bytes;
}

static void try_snapshot(struct trial *t)
{
    const uint64_t hash = t->registry.hash;
    const uint64_t applied = t->registry.applied;
    assert_int_equal(registry_row_hash(&t->registry), hash);

    size_t len = 0;
    uint8_t *bytes = encode(t, &len);
    assert_int_equal(registry_snapshot_decode(&t->registry, &t->scratch, bytes, len), ERR_OK);
    free(bytes);

    assert_int_equal(registry_row_hash(&t->registry), hash);
    assert_int_equal(t->registry.applied, applied);
    assert_int_equal(t->told[REGISTRY_CHANGE_ALL], 1);
}

static void try_damage(struct trial *t)
{
    const size_t word = sizeof(uint64_t);
    size_t len = 0;
    uint8_t *bytes = encode(t, &len);
    assert_int_not_equal(registry_snapshot_check(bytes, len - word), ERR_OK);
    assert_int_not_equal(registry_snapshot_check(bytes, len + word), ERR_OK);

    /* The magic, the length, the checksum, and the content. */
    for (size_t at = 0; at < 4 * word; at += word) {
        bytes[at] ^= 1;
        assert_int_not_equal(registry_snapshot_decode(&t->registry, &t->scratch, bytes, len),
                             ERR_OK);
        bytes[at] ^= 1;
    }
    free(bytes);
}

/* -- Drawing. -- */

static uint32_t below(struct trial *t, uint32_t n)
{
    return (uint32_t)rand_below(&t->rand, n);
}

/* The value, or one of its neighbours. */
static uint64_t around(struct trial *t, uint64_t value)
{
    const uint32_t dice = below(t, 4);
    if (dice == 0) {
        return value + 1;
    }
    return dice == 1 && value > 0 ? value - 1 : value;
}

static struct proc_id some_node(struct trial *t)
{
    return (struct proc_id){(uint16_t)(1 + below(t, FIXTURE_NODES))};
}

/* Digits: none, a few, as many as fit into `room`, or one more. */
static size_t draw_text(struct trial *t, size_t room, char *ret)
{
    const size_t lengths[] = {0, 1, 2, room - 1, room};
    const size_t len = lengths[below(t, sizeof lengths / sizeof lengths[0])];
    memset(ret, (int)('1' + below(t, KEYS)), len);
    return len;
}

static void on_change(void *context, const struct registry_change *change)
{
    struct trial *t = context;
    t->told[change->kind]++;
}

/* Begin the next batch of a node, with one empty command. */
static struct msg_command *begin_batch(struct trial *t, struct proc_id origin, enum command kind)
{
    const struct registry_batch *last = &t->registry.batches[origin.v - 1];
    t->batch.origin = origin;
    t->batch.incarnation = last->incarnation;
    t->batch.seq = last->seq + 1;
    t->batch.commands_n = 1;
    t->batch.commands[0] = (struct msg_command){.kind = kind, .node = origin};
    return &t->batch.commands[0];
}

static bool is_accepted(struct trial *t)
{
    memset(t->told, 0, sizeof t->told);
    t->answer.results_n = 0;
    t->answer.results[0] = (struct msg_command_result){.reason = REASON_COUNT};

    registry_apply(&t->registry, t->registry.applied + 1, &t->batch, &t->answer);
    assert_int_equal(t->answer.seq, t->batch.seq);
    assert_int_equal(t->answer.results_n, t->batch.commands_n);
    return t->answer.results[0].reason == REASON_NONE;
}

/* -- Devices. -- */

/* Whether the command is valid. If so, `d` becomes the row that it leaves. */
static bool foresee(const struct registry *r, const struct msg_command *c,
                    struct registry_device *d)
{
    const struct registry_node *node = &r->nodes[c->node.v - 1];
    const bool point = d->kind == DEVICE_KIND_ROUTE_POINT;
    const bool ours = proc_id_eq(d->owner, c->node);
    const bool vacant = !proc_id_some(d->owner);

    if (c->kind == COMMAND_IN_CALL) {
        d->state = DEVICE_STATE_IN_CALL;
        return vacant && !point && d->epoch != 0 && d->epoch - c->epoch <= 1;
    }
    if (c->kind == COMMAND_RELEASE) {
        d->state = DEVICE_STATE_UNREGISTERED;
        d->owner.v = 0;
        return ours && c->epoch == d->epoch++;
    }

    /* Only the running CallManager may take a device, and with the command for its kind. */
    if (!node->service_up[SERVICE_CALLMANAGER] ||
        !incarnation_eq(node->service[SERVICE_CALLMANAGER], c->incarnation)) {
        return false;
    }
    if (point != (c->kind == COMMAND_ROUTE_POINT_OPEN)) {
        return false;
    }

    const bool repeated = ours && (point || c->counter == d->counter);
    const bool kept = c->kind == COMMAND_RESTORE && vacant && c->counter == d->counter;
    const bool wins = point ? vacant : c->counter != 0 && (c->counter > d->counter || kept);
    d->state = DEVICE_STATE_REGISTERED;
    d->owner = c->node;
    d->epoch += !repeated;
    return repeated || wins;
}

static void try_device(struct trial *t)
{
    static const enum command kinds[] = {COMMAND_REGISTER, COMMAND_RESTORE, COMMAND_RELEASE,
                                         COMMAND_IN_CALL, COMMAND_ROUTE_POINT_OPEN};
    const struct device_id device = {below(t, 2) == 0 ? 1 : t->registry.devices_n};
    const struct registry_device *row = &t->registry.devices[device.v - 1];
    const struct registry_device before = *row;
    const struct proc_id origin =
        proc_id_some(row->owner) && below(t, 2) == 0 ? row->owner : some_node(t);

    struct msg_command *c = begin_batch(t, origin, kinds[below(t, sizeof kinds / sizeof kinds[0])]);
    c->device = device;
    c->incarnation.v = around(t, t->registry.nodes[origin.v - 1].service[SERVICE_CALLMANAGER].v);
    c->counter = around(t, row->counter);
    c->epoch = (uint32_t)around(t, row->epoch);

    struct registry_device after = before;
    const bool valid = foresee(&t->registry, c, &after);
    if (!valid) {
        after = before;
    }

    const bool changes = after.epoch != before.epoch || after.state != before.state;
    assert_int_equal(is_accepted(t), valid);
    assert_int_equal(row->owner.v, after.owner.v);
    assert_int_equal(row->state, after.state);
    assert_int_equal(row->epoch, after.epoch);
    assert_int_equal(t->answer.results[0].epoch, row->epoch);
    assert_int_equal(t->told[REGISTRY_CHANGE_DEVICE] > 0, changes);
}

/* -- Nodes. -- */

static uint32_t owned_by(const struct registry *r, struct proc_id node)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->devices_n; i++) {
        n += proc_id_eq(r->devices[i].owner, node);
    }
    return n;
}

static bool is_same_service(const struct registry_node *x, const struct registry_node *y,
                            enum service s)
{
    return x->service_up[s] == y->service_up[s] && incarnation_eq(x->service[s], y->service[s]);
}

/* Apply the batch, which must leave the node's row as `after`. */
static void expect_node(struct trial *t, struct proc_id id, const struct registry_node *after,
                        bool valid)
{
    const struct registry_node *row = &t->registry.nodes[id.v - 1];
    const struct registry_node before = *row;
    const uint32_t keeps =
        is_same_service(row, after, SERVICE_CALLMANAGER) ? owned_by(&t->registry, id) : 0;
    const bool changes =
        before.up != after->up || !incarnation_eq(before.incarnation, after->incarnation);

    assert_int_equal(is_accepted(t), valid);
    assert_int_equal(row->up, after->up);
    assert_int_equal(owned_by(&t->registry, id), keeps);

    uint32_t services = 0;
    for (enum service s = SERVICE_NONE; s < SERVICE_COUNT; s++) {
        assert_true(is_same_service(row, after, s));
        services += !is_same_service(&before, after, s);
    }

    assert_int_equal(t->told[REGISTRY_CHANGE_SERVICE], services);
    assert_int_equal(t->told[REGISTRY_CHANGE_NODE] > 0, changes);
}

static void try_service(struct trial *t)
{
    const struct proc_id id = some_node(t);
    const bool up = below(t, 4) != 0;
    struct registry_node after = t->registry.nodes[id.v - 1];
    struct msg_command *c = begin_batch(t, id, up ? COMMAND_SERVICE_UP : COMMAND_SERVICE_DOWN);
    c->service = (uint32_t)around(t, 1 + below(t, SERVICE_COUNT - 1));

    const bool known = c->service != SERVICE_NONE && c->service != SERVICE_COUNT;
    const uint64_t current = known ? after.service[c->service].v : 0;
    c->incarnation.v = max(around(t, current), UINT64_C(1));
    if (known && c->incarnation.v >= current) {
        after.up = true;
        after.service_up[c->service] = up;
        after.service[c->service] = c->incarnation;
    }
    expect_node(t, id, &after, known && (c->incarnation.v >= current || !up));
}

static void try_death(struct trial *t)
{
    const struct proc_id id = some_node(t);
    struct registry_node after = t->registry.nodes[id.v - 1];
    struct msg_command *c = begin_batch(t, some_node(t), COMMAND_NODE_DOWN);
    c->node = id;
    c->incarnation.v = around(t, after.incarnation.v);

    const bool valid = incarnation_eq(c->incarnation, after.incarnation);
    if (valid) {
        after.up = false;
        memset(after.service_up, 0, sizeof after.service_up);
    }
    expect_node(t, id, &after, valid);
}

/* With the longest batch there is, of commands that do nothing. */
static void try_restart(struct trial *t, struct proc_id id)
{
    struct registry_node after = t->registry.nodes[id.v - 1];
    after.up = true;
    after.incarnation.v++;
    memset(after.service_up, 0, sizeof after.service_up);

    begin_batch(t, id, COMMAND_NONE);
    memset(t->batch.commands, 0, sizeof t->batch.commands);
    t->batch.commands_n = MAX_command;
    t->batch.incarnation = after.incarnation;
    expect_node(t, id, &after, false);
}

/* The last batch gets its old answer, and an earlier one is stale. Neither has an effect. */
static void try_again(struct trial *t)
{
    const uint64_t hash = t->registry.hash;
    const struct msg_command_result first = t->answer.results[0];
    const uint64_t index = t->answer.index;

    (void)is_accepted(t);
    assert_int_equal(t->answer.index, index);
    assert_int_equal(t->answer.results[0].reason, first.reason);
    assert_int_equal(t->answer.results[0].epoch, first.epoch);

    const uint32_t dice = below(t, 3);
    t->batch.seq -= dice == 0;
    t->batch.incarnation.v -= dice == 1;
    t->batch.commands_n += dice == 2;
    assert_false(is_accepted(t));
    assert_int_equal(t->registry.hash, hash);
}

/* -- Forwards and settings. -- */

static bool reads_as(const char *found, const char *value)
{
    return value[0] == '\0' ? found == NULL : found != NULL && strcmp(found, value) == 0;
}

static void try_forward(struct trial *t, struct device_id device)
{
    struct msg_command *c = begin_batch(t, some_node(t), COMMAND_FORWARD);
    snprintf(c->number, sizeof c->number, "%s", topology_device_number(&t->topology, device));
    const bool valid = draw_text(t, NUMBER_LEN, c->text) < NUMBER_LEN;

    assert_int_equal(is_accepted(t), valid);
    assert_int_equal(t->told[REGISTRY_CHANGE_FORWARD] > 0, valid);
    assert_true(!valid || reads_as(registry_forward(&t->registry, c->number), c->text));
}

static void try_setting(struct trial *t)
{
    const struct proc_id publisher = topology_publisher(&t->topology);
    struct msg_command *c =
        begin_batch(t, below(t, 4) == 0 ? some_node(t) : publisher, COMMAND_CONFIG);
    char key[CONFIG_KEY_LEN + 1] = "";
    char value[NUMBER_LEN + 1] = "";
    const size_t len = draw_text(t, CONFIG_KEY_LEN, key);
    draw_text(t, NUMBER_LEN, value);
    snprintf(c->text, sizeof c->text, "%s=%s", key, value);

    const bool valid = proc_id_eq(c->node, publisher) && len > 0 && len < CONFIG_KEY_LEN;
    assert_int_equal(is_accepted(t), valid);
    assert_int_equal(t->told[REGISTRY_CHANGE_CONFIG] > 0, valid);
    assert_true(!valid || reads_as(registry_config(&t->registry, key), value));
}

/* -- A trial. -- */

static void try_one(struct trial *t)
{
    const uint32_t dice = below(t, 32);
    if (dice == 0) {
        try_death(t);
    } else if (dice < 6) {
        try_service(t);
    } else if (dice < 9) {
        try_forward(t, (struct device_id){1 + below(t, KEYS)});
    } else if (dice < 12) {
        try_setting(t);
    } else {
        try_device(t);
    }

    if (below(t, 8) == 0) {
        try_again(t);
    }
}

static void try_round(struct trial *t)
{
    try_restart(t, some_node(t));
    for (uint32_t i = 0; i < COMMANDS; i++) {
        try_one(t);
    }

    const uint32_t room = REGISTRY_FORWARDS_MAX - t->registry.forwards_n;
    for (struct device_id id = {1}; id.v <= min(t->topology.phones_n, room / 2); id.v++) {
        try_forward(t, id);
    }

    try_snapshot(t);
    try_damage(t);
}

TEST(test_registry_model__random_commands_and_snapshots_follow_the_rules)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct trial *t = memory_new(1, sizeof *t);
        t->rand = (struct rand_state){seed};
        fixture_topology(&t->topology, PHONES);
        registry_init(&t->registry, &t->topology, (struct registry_watch){t, on_change});
        for (struct proc_id id = {1}; id.v <= FIXTURE_NODES; id.v++) {
            try_restart(t, id);
        }

        for (uint32_t round = 0; round < ROUNDS; round++) {
            try_round(t);
        }

        topology_deinit(&t->topology);
        free(t);
    }
}
