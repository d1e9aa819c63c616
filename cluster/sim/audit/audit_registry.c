/* The audit of the registry's rules (node/registry/registry.h). Sound nodes seldom send a command
 * that must be refused, and a run installs few snapshots. So a copy of a living registry gets drawn
 * commands around its present values, and goes through sound and damaged snapshots. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/registry/registry_row.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COMMANDS 600 /* in one trial */
#define KEYS     5   /* of each table that they touch, so that they meet again */

struct trial {
    struct audit_node *n;
    struct registry *r;
    struct rand_state rand;
    struct msg_propose *batch;
    struct msg_proposed *answer;
    uint32_t told[REGISTRY_CHANGE_ALL + 1]; /* changes by kind */
};

/* -- Snapshots. -- */

static uint8_t *encode(struct audit_node *n, const struct registry *r, size_t *ret_len)
{
    const size_t room = registry_snapshot_room(r);
    uint8_t *bytes = memory_bytes(room);
    memset(bytes, UINT8_MAX, room);
    const enum err err = registry_snapshot_encode(r, &n->audit->scratch, bytes, room, ret_len);
    ASSERT(err == ERR_OK);
    return bytes;
}

void audit_registry_copy(struct audit_node *n, const struct registry *from, struct registry *to)
{
    const uint64_t hash = from->hash;
    const uint64_t applied = from->applied;
    audit_rule_always(n->c, hash == registry_row_hash(from),
                      "the registry's hash is not that of its rows");

    size_t len = 0;
    uint8_t *bytes = encode(n, from, &len);
    const enum err err = registry_snapshot_decode(to, &n->audit->scratch, bytes, len);
    audit_rule_always(n->c,
                      err == ERR_OK && registry_row_hash(to) == hash && to->applied == applied,
                      "a snapshot does not restore the registry");
    free(bytes);
}

static void try_damage(struct trial *t)
{
    const size_t word = sizeof(uint64_t);
    size_t len = 0;
    uint8_t *bytes = encode(t->n, t->r, &len);
    bool refused = registry_snapshot_check(bytes, len - word) != ERR_OK &&
                   registry_snapshot_check(bytes, len + word) != ERR_OK;

    /* The magic, the length, the checksum, and the content. */
    for (size_t at = 0; at < 4 * word; at += word) {
        bytes[at] ^= 1;
        refused =
            refused && registry_snapshot_decode(t->r, &t->n->audit->scratch, bytes, len) != ERR_OK;
        bytes[at] ^= 1;
    }

    audit_rule_always(t->n->c, refused, "a damaged snapshot is accepted");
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
    const struct node_config *config = &t->n->node->config;
    return config->peers[below(t, config->peers_n)].id;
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
    const struct registry_batch *last = &t->r->batches[origin.v - 1];
    t->batch->origin = origin;
    t->batch->incarnation = last->incarnation;
    t->batch->seq = last->seq + 1;
    t->batch->commands_n = 1;
    t->batch->commands[0] = (struct msg_command){.kind = kind, .node = origin};
    return &t->batch->commands[0];
}

static bool is_accepted(struct trial *t)
{
    memset(t->told, 0, sizeof t->told);
    t->answer->results_n = 0;
    t->answer->results[0] = (struct msg_command_result){.reason = REASON_COUNT};

    registry_apply(t->r, t->r->applied + 1, t->batch, t->answer);
    audit_rule_always(
        t->n->c, t->answer->seq == t->batch->seq && t->answer->results_n == t->batch->commands_n,
        "the answer is not that of the batch");
    return t->answer->results[0].reason == REASON_NONE;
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

    const bool repeated = ours && (point || c->counter == d->counter);
    const bool kept = c->kind == COMMAND_RESTORE && vacant && c->counter == d->counter;
    const bool wins = point ? vacant : c->counter != 0 && (c->counter > d->counter || kept);
    d->state = DEVICE_STATE_REGISTERED;
    d->owner = c->node;
    d->epoch += !repeated;
    return point == (c->kind == COMMAND_ROUTE_POINT_OPEN) &&
           node->service_up[SERVICE_CALLMANAGER] &&
           incarnation_eq(node->service[SERVICE_CALLMANAGER], c->incarnation) && (repeated || wins);
}

static void try_device(struct trial *t)
{
    static const enum command kinds[] = {COMMAND_REGISTER, COMMAND_RESTORE, COMMAND_RELEASE,
                                         COMMAND_IN_CALL, COMMAND_ROUTE_POINT_OPEN};
    const struct device_id device = {below(t, 2) == 0 ? 1 : t->r->devices_n};
    const struct registry_device *row = &t->r->devices[device.v - 1];
    const struct registry_device before = *row;
    const struct proc_id origin =
        proc_id_some(row->owner) && below(t, 2) == 0 ? row->owner : some_node(t);

    struct msg_command *c = begin_batch(t, origin, kinds[below(t, sizeof kinds / sizeof kinds[0])]);
    c->device = device;
    c->incarnation.v = around(t, t->r->nodes[origin.v - 1].service[SERVICE_CALLMANAGER].v);
    c->counter = around(t, row->counter);
    c->epoch = (uint32_t)around(t, row->epoch);

    struct registry_device after = before;
    const bool valid = foresee(t->r, c, &after);
    if (!valid) {
        after = before;
    }

    const bool changes = after.epoch != before.epoch || after.state != before.state;
    audit_rule_always(audit_case_of(t->n->audit, t->n->c.proc, c->kind),
                      is_accepted(t) == valid && proc_id_eq(row->owner, after.owner) &&
                          row->state == after.state && row->epoch == after.epoch &&
                          t->answer->results[0].epoch == row->epoch &&
                          (t->told[REGISTRY_CHANGE_DEVICE] > 0) == changes,
                      "the registry mistreats a command about a device");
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
    const struct registry_node *row = &t->r->nodes[id.v - 1];
    const struct registry_node before = *row;
    const uint32_t keeps =
        is_same_service(row, after, SERVICE_CALLMANAGER) ? owned_by(t->r, id) : 0;
    const bool changes =
        before.up != after->up || !incarnation_eq(before.incarnation, after->incarnation);

    bool right = is_accepted(t) == valid && row->up == after->up && owned_by(t->r, id) == keeps;
    uint32_t services = 0;
    for (enum service s = SERVICE_NONE; s < SERVICE_COUNT; s++) {
        right = right && is_same_service(row, after, s);
        services += !is_same_service(&before, after, s);
    }

    audit_rule_always(audit_case_of(t->n->audit, t->n->c.proc, t->batch->commands[0].kind),
                      right && t->told[REGISTRY_CHANGE_SERVICE] == services &&
                          (t->told[REGISTRY_CHANGE_NODE] > 0) == changes,
                      "the registry mistreats a command about a node");
}

static void try_service(struct trial *t)
{
    const struct proc_id id = some_node(t);
    const bool up = below(t, 4) != 0;
    struct registry_node after = t->r->nodes[id.v - 1];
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
    struct registry_node after = t->r->nodes[id.v - 1];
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
    struct registry_node after = t->r->nodes[id.v - 1];
    after.up = true;
    after.incarnation.v++;
    memset(after.service_up, 0, sizeof after.service_up);

    begin_batch(t, id, COMMAND_NONE);
    memset(t->batch->commands, 0, sizeof t->batch->commands);
    t->batch->commands_n = MAX_command;
    t->batch->incarnation = after.incarnation;
    expect_node(t, id, &after, false);
}

/* The last batch gets its old answer, and an earlier one is stale. Neither has an effect. */
static void try_again(struct trial *t)
{
    const uint64_t hash = t->r->hash;
    const struct msg_command_result first = t->answer->results[0];
    const uint64_t index = t->answer->index;

    (void)is_accepted(t);
    bool right = t->answer->index == index && t->answer->results[0].reason == first.reason &&
                 t->answer->results[0].epoch == first.epoch;

    const uint32_t dice = below(t, 3);
    t->batch->seq -= dice == 0;
    t->batch->incarnation.v -= dice == 1;
    t->batch->commands_n += dice == 2;
    right = right && !is_accepted(t);
    audit_rule_always(t->n->c, right && t->r->hash == hash,
                      "a repeated or old batch is applied again");
}

/* -- Forwards and settings. -- */

static bool reads_as(const char *found, const char *value)
{
    return value[0] == '\0' ? found == NULL : found != NULL && strcmp(found, value) == 0;
}

static void try_forward(struct trial *t, struct device_id device)
{
    struct msg_command *c = begin_batch(t, some_node(t), COMMAND_FORWARD);
    snprintf(c->number, sizeof c->number, "%s", topology_device_number(t->r->topology, device));
    const bool valid = draw_text(t, NUMBER_LEN, c->text) < NUMBER_LEN;

    audit_rule_always(t->n->c,
                      is_accepted(t) == valid && (t->told[REGISTRY_CHANGE_FORWARD] > 0) == valid &&
                          (!valid || reads_as(registry_forward(t->r, c->number), c->text)),
                      "the registry mistreats a forward");
}

static void try_setting(struct trial *t)
{
    const struct proc_id publisher = topology_publisher(t->r->topology);
    struct msg_command *c =
        begin_batch(t, below(t, 4) == 0 ? some_node(t) : publisher, COMMAND_CONFIG);
    char key[CONFIG_KEY_LEN + 1] = "";
    char value[NUMBER_LEN + 1] = "";
    const size_t len = draw_text(t, CONFIG_KEY_LEN, key);
    draw_text(t, NUMBER_LEN, value);
    snprintf(c->text, sizeof c->text, "%s=%s", key, value);

    const bool valid = proc_id_eq(c->node, publisher) && len > 0 && len < CONFIG_KEY_LEN;
    audit_rule_always(t->n->c,
                      is_accepted(t) == valid && (t->told[REGISTRY_CHANGE_CONFIG] > 0) == valid &&
                          (!valid || reads_as(registry_config(t->r, key), value)),
                      "the registry mistreats a setting");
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
        try_forward(
            t, (struct device_id){1 + below(t, min(t->r->topology->phones_n, (uint32_t)KEYS))});
    } else if (dice < 12) {
        try_setting(t);
    } else {
        try_device(t);
    }

    if (below(t, 8) == 0) {
        try_again(t);
    }
}

void audit_registry_try(struct audit_node *n)
{
    struct audit *a = n->audit;
    struct trial t = {.n = n,
                      .r = a->copy,
                      .rand = {n->node->registry.hash},
                      .batch = &a->page.propose,
                      .answer = &a->scratch.proposed};
    registry_init(t.r, a->topology, (struct registry_watch){&t, on_change});
    audit_registry_copy(n, &n->node->registry, t.r);

    for (uint32_t i = 0; i < n->node->config.peers_n; i++) {
        const struct proc_id id = n->node->config.peers[i].id;
        if (proc_id_eq(id, n->c.proc) || t.r->batches[id.v - 1].seq == 0) {
            try_restart(&t, id);
        }
    }
    for (uint32_t i = 0; i < COMMANDS; i++) {
        try_one(&t);
    }

    /* In a large site, these are more than one message of a snapshot holds. */
    const uint32_t room = REGISTRY_FORWARDS_MAX - t.r->forwards_n;
    for (struct device_id id = {1}; id.v <= min(a->topology->phones_n, room / 2); id.v++) {
        try_forward(&t, id);
    }

    audit_registry_copy(n, t.r, t.r);
    audit_rule_always(n->c, t.told[REGISTRY_CHANGE_ALL] == 1,
                      "a restored registry does not say so");
    try_damage(&t);
    t.r->watch = (struct registry_watch){0};
}
