#include "tests/unit/support/raft_cluster.h"
#include "tests/unit/unit.h"

#include <dirent.h>
#include <stdlib.h>
#include <unistd.h>

#define PHONES 100

static struct cluster *serving(uint32_t n)
{
    struct cluster *c = cluster_new(n, PHONES);
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    return c;
}

static uint32_t wanted, at_node;

static bool answered(struct cluster *c)
{
    return c->nodes[at_node].results_n >= wanted;
}

/* Register a device at a node, and wait for the answer. */
static struct msg_command_result register_and_wait(struct cluster *c, uint32_t node,
                                                   uint32_t device, uint64_t counter)
{
    at_node = node;
    wanted = c->nodes[node].results_n + 1;
    cluster_register(c, node, device, counter, 0);
    assert_true(cluster_until(c, answered, 5000));
    return c->nodes[node].results[0];
}

/* Register a device, and retry if the result is unknown: on a busy machine the leader may change
 * meanwhile. */
static void register_with_retry(struct cluster *c, uint32_t node, uint32_t device, uint64_t counter)
{
    enum reason reason = (enum reason)register_and_wait(c, node, device, counter).reason;
    for (uint32_t tries = 1; reason == REASON_ROLLED_BACK && tries < 20; tries++) {
        reason = (enum reason)register_and_wait(c, node, device, counter).reason;
        if (reason == REASON_OLD_COUNTER) {
            reason = REASON_NONE; /* an earlier attempt was committed after all */
        }
    }
    assert_int_equal(reason, REASON_NONE);
}

TEST(test_replica__three_nodes_elect_and_agree)
{
    struct cluster *c = serving(3);

    for (uint32_t i = 0; i < 3; i++) {
        struct msg_command_result r = register_and_wait(c, i, 10 + i, 1);
        assert_int_equal(r.reason, REASON_NONE);
        assert_int_equal(r.epoch, 1);
    }
    assert_true(cluster_until(c, cluster_agrees, 1000));

    uint32_t serves = 0;
    for (uint32_t i = 0; i < 3; i++) {
        serves += replica_serving(member_replica(c->nodes[i].member));
        assert_int_equal(registry_owner(c->nodes[0].registry, (struct device_id){10 + i}).v, i + 1);
        assert_true(c->nodes[i].events[EVENT_STATE_HASH] > 0 ||
                    registry_applied(c->nodes[i].registry) < 8);
    }
    assert_int_equal(serves, 1);

    cluster_free(c);
}

TEST(test_replica__a_killed_leader_is_replaced_at_once)
{
    struct cluster *c = serving(3);
    for (uint32_t round = 0; round < 3; round++) {
        uint32_t old = cluster_leader(c);
        register_with_retry(c, old, 5, 10 * round + 1);

        cluster_kill(c, old);
        struct instant killed = cluster_now();
        assert_int_equal(register_and_wait(c, (old + 1) % 3, 5, 10 * round + 2).reason,
                         REASON_NONE);

        int64_t ms = duration_to_ms(instant_since(cluster_now(), killed));
        print_message("leader killed until a registration was answered: %d ms\n", (int)ms);
        assert_true(ms < 3000); /* generous: all nodes share one loop, and the kill blocks it */

        cluster_start(c, old);
        assert_true(cluster_until(c, cluster_services_up, 5000));
    }

    assert_true(cluster_until(c, cluster_agrees, 2000));
    cluster_free(c);
}

TEST(test_replica__the_registry_survives_a_restart_of_all_nodes)
{
    struct cluster *c = serving(3);

    for (uint32_t d = 1; d <= 50; d++) {
        register_with_retry(c, d % 3, d, 7);
    }
    assert_true(cluster_until(c, cluster_agrees, 1000));

    for (uint32_t i = 0; i < 3; i++) {
        cluster_kill(c, i);
    }
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    assert_true(cluster_until(c, cluster_agrees, 2000));

    const struct registry *r = c->nodes[cluster_leader(c)].registry;
    for (uint32_t d = 1; d <= 50; d++) {
        const struct registry_device *row = registry_device(r, (struct device_id){d});
        assert_int_equal(row->counter, 7);
        /* The CallManagers are new incarnations, so their earlier devices were released. */
        assert_int_equal(row->epoch, 2);
        assert_int_equal(row->state, DEVICE_STATE_UNREGISTERED);
    }
    cluster_free(c);
}

static uint32_t snapshots_of(const struct cluster_node *node)
{
    uint32_t n = 0;
    DIR *dir = opendir(node->folder);
    assert_non_null(dir);
    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        n += strncmp(e->d_name, "snapshot-", 9) == 0;
    }
    closedir(dir);
    return n;
}

TEST(test_replica__a_lagging_node_catches_up_from_a_snapshot)
{
    struct cluster *c = serving(3);
    uint32_t leader = cluster_leader(c);
    uint32_t late = (leader + 1) % 3;
    cluster_kill(c, late);

    for (uint32_t i = 0; i < 1300; i++) {
        register_with_retry(c, leader, 1 + i % PHONES, 1 + i);
    }
    assert_true(snapshots_of(&c->nodes[leader]) > 0);

    cluster_start(c, late);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    assert_true(cluster_until(c, cluster_agrees, 5000));
    assert_true(c->nodes[late].events[EVENT_RAFT_SNAPSHOT] > 0);

    /* After a restart, the node loads that snapshot from its own disk. */
    cluster_kill(c, late);
    cluster_start(c, late);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    assert_true(cluster_until(c, cluster_agrees, 5000));
    cluster_free(c);
}

TEST(test_replica__a_snapshot_that_cannot_be_decoded_is_named_as_the_cause)
{
    struct cluster *c = serving(3);
    struct replica *r = &c->nodes[0].member->replica;
    struct raft_buffer buf = {.base = raft_malloc(16), .len = 16};
    assert_non_null(buf.base);
    memset(buf.base, 0xff, buf.len);

    assert_int_equal(r->fsm.restore(&r->fsm, &buf), RAFT_CORRUPT);

    assert_non_null(strstr(r->config.io->errmsg, "snapshot does not hold"));
    r->failure = ERR_OK;
    cluster_free(c);
}

enum damage_kind { DAMAGE_META, DAMAGE_DATA_GONE, DAMAGE_DATA_EMPTY, DAMAGE_COUNT };

static void damage(const char *path, enum damage_kind how)
{
    if (how == DAMAGE_DATA_GONE) {
        assert_int_equal(unlink(path), 0);
        return;
    }

    assert_int_equal(truncate(path, 0), 0);
    if (how == DAMAGE_META) {
        FILE *f = fopen(path, "w");
        assert_non_null(f);
        fprintf(f, "%080d", 7);
        fclose(f);
    }
}

/* Damage all snapshots of a node. */
static void damage_snapshots(const struct cluster_node *node, enum damage_kind how)
{
    uint32_t n = 0;
    DIR *dir = opendir(node->folder);
    assert_non_null(dir);

    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        char path[sizeof node->folder + sizeof e->d_name + 2];
        bool meta = strstr(e->d_name, ".meta") != NULL;
        snprintf(path, sizeof path, "%s/%s", node->folder, e->d_name);
        if (strncmp(e->d_name, "snapshot-", 9) == 0 && meta == (how == DAMAGE_META)) {
            damage(path, how);
            n++;
        }
    }

    closedir(dir);
    assert_true(n > 0);
}

/* Orders a snapshot of everything. Once all have one, none is being written and none is due. */
static bool all_compacted(struct cluster *c)
{
    bool all = true;
    for (uint32_t i = 0; i < c->n; i++) {
        if (!c->nodes[i].running) {
            continue;
        }

        struct replica *r = &c->nodes[i].member->replica;
        const bool compacted = replica_snapshot(r) == replica_applied(r);
        raft_set_snapshot_threshold(&r->raft, compacted ? r->snapshot_every : 1);
        all = all && compacted;
    }
    return all && cluster_agrees(c);
}

TEST(test_replica__an_unreadable_snapshot_only_delays_catching_up)
{
    struct cluster *c = cluster_new(3, PHONES);
    c->topology.raft = (struct topology_raft){.snapshot_every = 100, .snapshot_keeps = 8};
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    uint32_t leader = cluster_leader(c);
    uint32_t tag = 0;

    for (enum damage_kind how = 0; how < DAMAGE_COUNT; how++) {
        uint32_t late = (leader + 1) % 3;
        cluster_kill(c, late);
        for (uint32_t i = 0; i < 128; i++) {
            tag++;
            register_with_retry(c, leader, 1 + tag % PHONES, tag);
        }

        /* A snapshot that was finished after the damage would be sound. */
        assert_true(cluster_until(c, all_compacted, 5000));

        /* Damage both running nodes: on a starved machine the leader may change. */
        for (uint32_t i = 0; i < 3; i++) {
            if (i != late) {
                damage_snapshots(&c->nodes[i], how);
            }
        }

        uint32_t had = c->nodes[late].events[EVENT_RAFT_SNAPSHOT];
        cluster_start(c, late);
        assert_false(cluster_until(c, cluster_agrees, 500));
        assert_true(cluster_until(c, cluster_has_leader, 5000));
        leader = cluster_leader(c);
        assert_int_not_equal(leader, late);

        for (uint32_t i = 0; i < 128; i++) { /* enough for a new snapshot */
            tag++;
            register_with_retry(c, leader, 1 + tag % PHONES, tag);
        }
        assert_true(cluster_until(c, cluster_agrees, 5000));
        assert_true(c->nodes[late].events[EVENT_RAFT_SNAPSHOT] > had);
    }
    cluster_free(c);
}

TEST(test_replica__a_single_node_serves_and_survives_a_restart)
{
    struct cluster *c = serving(1);
    assert_int_equal(register_and_wait(c, 0, 5, 1).reason, REASON_NONE);

    cluster_kill(c, 0);
    cluster_start(c, 0);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    assert_int_equal(register_and_wait(c, 0, 5, 2).epoch, 3);
    cluster_free(c);
}

static bool all_caught_up(struct cluster *c)
{
    uint64_t applied = replica_applied(member_replica(c->nodes[0].member));
    for (uint32_t i = 1; i < c->n; i++) {
        if (replica_applied(member_replica(c->nodes[i].member)) != applied) {
            return false;
        }
    }
    return applied > 0 && cluster_agrees(c);
}

/* As after a damaged log was moved away, or the disk was replaced. The leader still believes that
 * the node has the old entries. */
TEST(test_replica__a_node_without_its_log_gets_it_from_the_leader)
{
    struct cluster *c = serving(3);

    for (uint32_t i = 0; i < 10; i++) {
        register_with_retry(c, 0, 10 + i, 1);
    }
    assert_true(cluster_until(c, all_caught_up, 5000));

    uint32_t victim = (cluster_leader(c) + 1) % 3;
    cluster_kill(c, victim);
    DIR *dir = opendir(c->nodes[victim].folder);
    assert_non_null(dir);
    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        unlinkat(dirfd(dir), e->d_name, 0);
    }
    closedir(dir);

    cluster_start(c, victim);
    assert_true(cluster_until(c, all_caught_up, 5000));
    register_with_retry(c, victim, 5, 1);
    cluster_free(c);
}
