/* Two nodes with their islands. The test plays the network and a Raft that commits on request. */
#include "node/base/memory.h"
#include "node/role/island/island.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define PHONES      10
#define PHONE       ((struct device_id){1})
#define ROUTE_POINT ((struct device_id){PHONES + 2})
#define HELD_MAX    16
#define ALONE_MS    1500 /* ten election timeouts */

struct proposal {
    struct msg_command command;
    uint64_t tag;
};

struct half {
    struct pair *pair;
    struct half *other;
    struct proc_id id;
    struct world world;
    struct island island;
    bool lease;
    uint64_t seq;
    uint32_t inbox_n, proposals_n, results, duplicates;
    struct msg inbox[HELD_MAX];
    struct proposal proposals[HELD_MAX];
    struct msg_command_result result; /* the last */
    enum reason lost_for;             /* why a device last left the view */
};

struct pair {
    struct topology topology;
    struct registry registry; /* the replica of both */
    struct half a, b;
    struct instant now;
    uint64_t index;
    struct msg_propose batch;
    struct msg_proposed answer;
};

static void on_send(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    struct half *s = context;
    assert_int_equal(link, LINK_SDL);
    assert_int_equal(peer.v, s->other->id.v);
    assert_true(s->other->inbox_n < HELD_MAX);
    s->other->inbox[s->other->inbox_n++] = *msg;
}

static void on_trace(void *context, const struct event *e)
{
    struct half *s = context;
    s->duplicates += e->kind == EVENT_DUPLICATE;
}

static enum err on_propose(void *context, const struct msg_command *command, uint64_t tag)
{
    struct half *s = context;
    assert_true(s->proposals_n < HELD_MAX);
    s->proposals[s->proposals_n++] = (struct proposal){*command, tag};
    return ERR_OK;
}

static bool on_lease(void *context, struct instant)
{
    const struct half *s = context;
    return s->lease;
}

static void on_result(void *context, uint64_t, const struct msg_command_result *result)
{
    struct half *s = context;
    s->results++;
    s->result = *result;
}

static void on_changed(void *context, const struct registry_change *change)
{
    struct half *s = context;
    if (change->kind == REGISTRY_CHANGE_DEVICE && !proc_id_some(change->node)) {
        s->lost_for = change->reason;
    }
}

static void on_replica(void *context, const struct registry_change *change)
{
    struct pair *p = context;
    island_replica_changed(&p->a.island, p->now, change);
    island_replica_changed(&p->b.island, p->now, change);
}

static struct msg_command_result apply(struct half *s, struct msg_command command)
{
    struct pair *p = s->pair;
    p->batch.origin = s->id;
    p->batch.incarnation.v = 1;
    p->batch.seq = ++s->seq;
    p->batch.commands_n = 1;
    p->batch.commands[0] = command;

    registry_apply(&p->registry, ++p->index, &p->batch, &p->answer);
    return p->answer.results[0];
}

static void service_up(struct half *s)
{
    apply(s, (struct msg_command){.kind = COMMAND_SERVICE_UP,
                                  .node = s->id,
                                  .service = SERVICE_CALLMANAGER,
                                  .incarnation = {1}});
}

/* Deliver the side's messages and commit its proposals. Returns whether there were any. */
static bool step(struct half *s)
{
    const struct instant now = s->pair->now;
    island_poll(&s->island, now);
    const bool busy = s->inbox_n > 0 || (s->lease && s->proposals_n > 0);

    for (uint32_t i = 0; i < s->inbox_n; i++) {
        island_message(&s->island, now, s->other->id, &s->inbox[i]);
    }
    s->inbox_n = 0;

    for (uint32_t i = 0; i < s->proposals_n && s->lease; i++) {
        const struct msg_command_result result = apply(s, s->proposals[i].command);
        island_result(&s->island, now, s->proposals[i].tag, &result);
    }
    if (s->lease) {
        s->proposals_n = 0;
    }

    island_poll(&s->island, now);
    return busy;
}

static void settle(struct pair *p)
{
    for (bool busy = true; busy;) {
        busy = step(&p->a);
        busy = step(&p->b) || busy || p->a.inbox_n > 0 || (p->a.lease && p->a.proposals_n > 0);
    }
}

static void side_init(struct pair *p, struct half *s, struct half *other, uint32_t rank)
{
    s->pair = p;
    s->other = other;
    s->id = p->topology.groups[0].members[rank];
    s->world = (struct world){.context = s, .send = on_send, .trace = on_trace};

    const struct island_hooks hooks = {s, on_propose, on_lease, on_result, on_changed};
    island_init(&s->island, &p->topology, s->id, &s->world, &p->registry, &hooks);
    island_start(&s->island, p->now, (struct incarnation){1});
}

/* Both CallManagers have started, without a quorum and without a session. */
static struct pair *started(void)
{
    struct pair *p = memory_new(1, sizeof *p);
    fixture_topology(&p->topology, PHONES);
    registry_init(&p->registry, &p->topology, (struct registry_watch){p, on_replica});
    side_init(p, &p->a, &p->b, 0);
    side_init(p, &p->b, &p->a, 1);
    return p;
}

static void heal(struct pair *p)
{
    p->a.lease = p->b.lease = true;
    service_up(&p->a);
    service_up(&p->b);

    island_link_up(&p->a.island, p->now, p->b.id);
    island_link_up(&p->b.island, p->now, p->a.id);
    settle(p);
}

static struct pair *healthy(void)
{
    struct pair *p = started();
    heal(p);
    return p;
}

/* Side b loses its quorum and its session with a. */
static void cut(struct pair *p)
{
    p->b.lease = false;
    island_link_down(&p->a.island, p->now, p->b.id, false);
    island_link_down(&p->b.island, p->now, p->a.id, false);
    settle(p);
}

static void declare_dead(struct pair *p)
{
    apply(&p->a,
          (struct msg_command){.kind = COMMAND_NODE_DOWN, .node = p->b.id, .incarnation = {1}});
    settle(p);
}

static void finish(struct pair *p)
{
    topology_deinit(&p->topology);
    free(p);
}

static void submit(struct half *s, enum command kind, struct device_id device, uint64_t counter)
{
    const struct msg_command c = {.kind = kind,
                                  .device = device,
                                  .node = s->id,
                                  .incarnation = {1},
                                  .counter = counter,
                                  .epoch = registry_device(&s->island.view, device)->epoch};
    assert_int_equal(island_propose(&s->island, &c, 0), ERR_OK);
    island_poll(&s->island, s->pair->now);
}

static void register_at(struct half *s, uint64_t counter)
{
    submit(s, COMMAND_REGISTER, PHONE, counter);
    settle(s->pair);
}

static uint16_t seen_by(const struct half *s, struct device_id device)
{
    return registry_owner(&s->island.view, device).v;
}

static uint16_t recorded(const struct pair *p, struct device_id device)
{
    return registry_owner(&p->registry, device).v;
}

TEST(test_island__with_a_quorum_a_registration_waits_for_its_commit)
{
    struct pair *p = healthy();
    submit(&p->b, COMMAND_REGISTER, PHONE, 1);
    assert_int_equal(p->b.results, 0);
    assert_int_equal(seen_by(&p->b, PHONE), 0);

    settle(p);

    assert_int_equal(p->b.results, 1);
    assert_int_equal(p->b.result.epoch, registry_device(&p->registry, PHONE)->epoch);
    assert_int_equal(seen_by(&p->a, PHONE), p->b.id.v);
    assert_false(island_is_provisional(&p->a.island, PHONE));
    finish(p);
}

TEST(test_island__without_a_quorum_a_registration_is_provisional)
{
    struct pair *p = healthy();
    register_at(&p->b, 1);
    register_at(&p->a, 2);
    cut(p);

    register_at(&p->b, 3);

    assert_int_equal(p->b.result.reason, REASON_NONE);
    assert_int_equal(p->b.result.epoch, 2);
    assert_int_equal(p->b.proposals_n, 0);
    assert_true(island_is_provisional(&p->b.island, PHONE));
    finish(p);
}

TEST(test_island__a_waiting_registration_becomes_provisional_with_the_lease)
{
    struct pair *p = healthy();
    submit(&p->b, COMMAND_REGISTER, PHONE, 1);

    cut(p);
    assert_int_equal(p->b.results, 1);
    assert_int_equal(seen_by(&p->b, PHONE), p->b.id.v);

    heal(p);
    assert_int_equal(p->b.results, 1);
    assert_int_equal(recorded(p, PHONE), p->b.id.v);
    finish(p);
}

TEST(test_island__a_registration_that_raft_cannot_store_becomes_provisional)
{
    struct pair *p = healthy();
    const int64_t gives_up_us = p->now.us + topology_register_wait(&p->topology.timers).us;
    submit(&p->b, COMMAND_REGISTER, PHONE, 1);
    island_poll(&p->b.island, p->now);
    assert_int_equal(p->b.results, 0);

    p->now = island_deadline(&p->b.island);
    assert_true(p->now.us < gives_up_us);
    island_poll(&p->b.island, p->now);
    assert_int_equal(p->b.results, 1);
    assert_true(island_is_provisional(&p->b.island, PHONE));

    settle(p);
    assert_int_equal(p->b.results, 1);
    assert_false(island_is_provisional(&p->b.island, PHONE));
    finish(p);
}

TEST(test_island__a_new_node_waits_for_a_quorum_before_it_serves_alone)
{
    struct pair *p = started();
    register_at(&p->a, 1);
    assert_int_equal(p->a.result.reason, REASON_SERVICE_LOST);
    assert_int_equal(island_deadline(&p->a.island).us, ALONE_MS * 1000);

    p->now = island_deadline(&p->a.island);
    register_at(&p->a, 2);

    assert_int_equal(p->a.result.reason, REASON_NONE);
    assert_int_equal(p->a.result.epoch, 1);
    finish(p);
}

TEST(test_island__a_phone_that_moves_within_an_island_is_no_duplicate)
{
    struct pair *p = healthy();
    register_at(&p->a, 1);
    p->a.lease = p->b.lease = false;

    register_at(&p->b, 2);

    assert_int_equal(seen_by(&p->a, PHONE), p->b.id.v);
    assert_int_equal(seen_by(&p->b, PHONE), p->b.id.v);
    assert_int_equal(p->a.lost_for, REASON_NOT_OWNER);
    assert_int_equal(p->a.duplicates + p->b.duplicates, 0);
    finish(p);
}

TEST(test_island__an_old_counter_is_refused)
{
    struct pair *p = healthy();
    p->a.lease = p->b.lease = false;
    register_at(&p->a, 5);

    register_at(&p->b, 4);

    assert_int_equal(p->b.result.reason, REASON_OLD_COUNTER);
    assert_int_equal(seen_by(&p->b, PHONE), p->a.id.v);
    finish(p);
}

TEST(test_island__the_devices_across_a_cut_are_unregistered)
{
    struct pair *p = healthy();
    register_at(&p->b, 1);

    cut(p);
    declare_dead(p);

    assert_int_equal(seen_by(&p->a, PHONE), 0);
    assert_int_equal(seen_by(&p->b, PHONE), p->b.id.v);
    assert_false(registry_service_up(&p->b.island.view, p->a.id, SERVICE_CALLMANAGER));
    finish(p);
}

TEST(test_island__invalid_claims_are_ignored)
{
    struct pair *p = healthy();
    struct msg *m = &p->a.inbox[p->a.inbox_n++];
    m->kind = MSG_SDL_CLAIMS;
    m->sdl_claims = (struct msg_sdl_claims){
        .incarnation = {1},
        .claims_n = 2,
        .claims = {{.device = {0}, .epoch = 1}, {.device = {UINT32_MAX}, .epoch = 1}}};
    settle(p);

    island_message(&p->a.island, p->now, (struct proc_id){PROCS_MAX + 1}, m);

    assert_int_equal(p->a.island.rejected, 3);
    finish(p);
}

TEST(test_island__a_device_on_two_nodes_is_reset_at_both)
{
    struct pair *p = healthy();
    register_at(&p->a, 1);
    cut(p);
    register_at(&p->b, 2);

    heal(p);

    assert_int_equal(p->a.duplicates, 1);
    assert_int_equal(p->b.duplicates, 1);
    assert_int_equal(p->a.lost_for, REASON_DUPLICATE);
    assert_int_equal(p->b.lost_for, REASON_DUPLICATE);
    assert_int_equal(seen_by(&p->a, PHONE) + seen_by(&p->b, PHONE) + recorded(p, PHONE), 0);
    finish(p);
}

TEST(test_island__the_earlier_member_keeps_a_route_point)
{
    struct pair *p = healthy();
    submit(&p->b, COMMAND_ROUTE_POINT_OPEN, ROUTE_POINT, 0);
    settle(p);
    cut(p);
    submit(&p->a, COMMAND_ROUTE_POINT_OPEN, ROUTE_POINT, 0);
    assert_int_equal(seen_by(&p->b, ROUTE_POINT), p->b.id.v);

    heal(p);

    assert_int_equal(seen_by(&p->a, ROUTE_POINT), p->a.id.v);
    assert_int_equal(seen_by(&p->b, ROUTE_POINT), p->a.id.v);
    assert_int_equal(recorded(p, ROUTE_POINT), p->a.id.v);
    assert_int_equal(p->a.duplicates + p->b.duplicates, 0);
    finish(p);
}

TEST(test_island__a_provisional_claim_is_restored_at_the_heal)
{
    struct pair *p = healthy();
    cut(p);
    register_at(&p->b, 1);

    heal(p);

    assert_int_equal(recorded(p, PHONE), p->b.id.v);
    assert_int_equal(seen_by(&p->a, PHONE), p->b.id.v);
    assert_false(island_is_provisional(&p->b.island, PHONE));
    finish(p);
}

TEST(test_island__a_device_that_the_majority_took_is_restored)
{
    struct pair *p = healthy();
    register_at(&p->b, 1);
    cut(p);
    declare_dead(p);
    assert_int_equal(recorded(p, PHONE), 0);

    heal(p);

    assert_int_equal(recorded(p, PHONE), p->b.id.v);
    assert_int_equal(registry_device(&p->registry, PHONE)->epoch, 3);
    assert_int_equal(registry_device(&p->b.island.view, PHONE)->epoch, 1);
    finish(p);
}

TEST(test_island__a_device_that_left_during_the_cut_is_released)
{
    struct pair *p = healthy();
    register_at(&p->b, 1);
    cut(p);
    submit(&p->b, COMMAND_RELEASE, PHONE, 0);
    assert_int_equal(recorded(p, PHONE), p->b.id.v);

    heal(p);

    assert_int_equal(recorded(p, PHONE), 0);
    finish(p);
}

TEST(test_island__a_claim_that_can_never_be_recorded_is_given_up)
{
    struct pair *p = healthy();
    register_at(&p->b, 1);
    cut(p);
    register_at(&p->a, 2);
    submit(&p->a, COMMAND_RELEASE, PHONE, 0);
    settle(p);

    heal(p);

    assert_int_equal(p->b.lost_for, REASON_OLD_COUNTER);
    assert_int_equal(seen_by(&p->a, PHONE) + seen_by(&p->b, PHONE), 0);
    finish(p);
}

/* A SIP phone may register in another island for a while, and keep its first registration. */
TEST(test_island__a_recorded_claim_is_not_provisional_after_a_later_one_has_ended)
{
    struct pair *p = healthy();
    register_at(&p->a, 1);
    cut(p);
    register_at(&p->b, 2);
    claim_drop(&p->b.island, PHONE, REASON_UNREGISTERED);

    heal(p);

    assert_int_equal(seen_by(&p->b, PHONE), p->a.id.v);
    assert_false(island_is_provisional(&p->b.island, PHONE));
    finish(p);
}
