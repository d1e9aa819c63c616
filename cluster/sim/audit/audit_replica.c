/* The audit of a node's registry, its part in Raft, and its island. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/memory.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/registry/registry_row.h"
#include "node/replica/member_read.h"
#include "node/replica/replica_fsm.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_seam.h"

#include <stdlib.h>
#include <string.h>

#define LIST_EVERY 100 /* looks between two that list a whole log */

static void look_at_rows(struct audit_case c, const struct registry *r)
{
    for (uint32_t i = 0; i < r->forwards_n; i++) {
        audit_rule_safety(c, registry_forward(r, r->forwards[i].number) == r->forwards[i].to,
                          "a forward cannot be found: "
                          "%s has one for %s in row %u, and its lookup misses that row",
                          audit_rule_name(c), r->forwards[i].number, i);
    }
    for (uint32_t i = 0; i < r->settings_n; i++) {
        audit_rule_safety(c, registry_config(r, r->settings[i].key) == r->settings[i].value,
                          "a setting cannot be found: "
                          "%s has the setting %s in row %u, and its lookup misses that row",
                          audit_rule_name(c), r->settings[i].key, i);
    }
}

/* A run installs few snapshots, so the audit restores one into a copy. */
static void look_at_snapshot(struct audit *a, struct audit_case c, const struct registry *r)
{
    audit_rule_safety(c, r->hash == registry_row_hash(r),
                      "the registry's hash is not that of its rows: "
                      "%s has the hash %" PRIx64 " after entry %" PRIu64 ", and its rows give "
                      "%" PRIx64,
                      audit_rule_name(c), r->hash, r->applied, registry_row_hash(r));

    const size_t room = registry_snapshot_room(r);
    uint8_t *bytes = memory_bytes(room);
    memset(bytes, UINT8_MAX, room);
    size_t len = 0;
    enum err err = registry_snapshot_encode(r, &a->scratch, bytes, room, &len);
    ASSERT(err == ERR_OK);

    registry_init(a->copy, a->topology, (struct registry_watch){0});
    err = registry_snapshot_decode(a->copy, &a->scratch, bytes, len);
    audit_rule_safety(
        c, err == ERR_OK && registry_row_hash(a->copy) == r->hash && a->copy->applied == r->applied,
        "a snapshot does not restore the registry: "
        "%s takes one of entry %" PRIu64 " with %u %s, and reading it back gives "
        "'%s', entry %" PRIu64 " and %u",
        audit_rule_name(c), r->applied, r->forwards_n,
        plural_of(r->forwards_n, "forward", "forwards"), err_text(err), a->copy->applied,
        a->copy->forwards_n);
    free(bytes);
}

static void look_at_devices(struct audit *a, const struct node *n)
{
    const struct registry *view = node_view(n);
    for (uint32_t i = 0; i < n->registry.devices_n; i++) {
        const struct audit_case c = audit_case_of(a, n->config.self, i + 1);
        const struct registry_device *d = &n->registry.devices[i];
        if (proc_id_some(d->owner)) {
            const struct registry_node *owner = &n->registry.nodes[d->owner.v - 1];
            audit_rule_safety(
                c,
                owner->up && owner->service_up[SERVICE_CALLMANAGER] &&
                    incarnation_eq(owner->service[SERVICE_CALLMANAGER], d->incarnation),
                "a device belongs to a CallManager that the registry has as ended: "
                "%s has %s as the owner of device %u, after entry %" PRIu64,
                audit_rule_name(c), topology_name(a->topology, d->owner), i + 1,
                n->registry.applied);
        }

        if (view != &n->registry && n->callmanager.running) {
            audit_rule_eventually(c, AUDIT_CLEAR, proc_id_eq(view->devices[i].owner, d->owner),
                                  "the island and the registry differ about an owner: "
                                  "%s has %s as that of device %u in its island, and %s in its "
                                  "registry",
                                  audit_rule_name(c),
                                  topology_name(a->topology, view->devices[i].owner), i + 1,
                                  topology_name(a->topology, d->owner));
            audit_rule_eventually(c, AUDIT_CLEAR, n->island.devices[i + 1].in_flight == 0,
                                  "the island waits for Raft for ever: "
                                  "%s still has a command for device %u in flight",
                                  audit_rule_name(c), i + 1);
            audit_rule_eventually(c, AUDIT_CLEAR,
                                  !island_is_provisional(&n->island, (struct device_id){i + 1}),
                                  "a registration stays provisional: "
                                  "%s has not got that of device %u into the registry",
                                  audit_rule_name(c), i + 1);
        }
    }
}

/* The leader's registry says who lives. */
static void look_at_lives(struct audit *a, const struct node *leader)
{
    const struct replica *r = &leader->member.replica;
    for (uint32_t i = 0; i < leader->config.peers_n; i++) {
        const struct proc_id id = leader->config.peers[i].id;
        const struct audit_case c = audit_case_of(a, id, 0);
        const struct node *n = a->procs[id.v].parts.node;
        const struct registry_node *row = &leader->registry.nodes[id.v - 1];

        audit_rule_soon(c, AUDIT_CLEAR, n != NULL || !row->up,
                        "the registry has a dead node as up: "
                        "%s is down, and the leader %s has not recorded that",
                        audit_rule_name(c), topology_name(a->topology, leader->config.self));
        if (n == NULL) {
            continue;
        }

        for (enum service s = SERVICE_NONE + 1; s < SERVICE_COUNT; s++) {
            audit_rule_eventually(c, AUDIT_CLEAR, row->service_up[s] == n->services[s].up,
                                  "the registry is wrong about a service: "
                                  "%s has its %s %s, and the leader %s has recorded the opposite",
                                  audit_rule_name(c), service_text(s),
                                  n->services[s].up ? "up" : "down",
                                  topology_name(a->topology, leader->config.self));
        }

        const bool spare = members_of(replica_members(r), id) == MEMBERSHIP_SPARE;
        audit_rule_eventually(c, AUDIT_CLEAR, n->spare == spare,
                              "a node is wrong about being a member: "
                              "%s takes itself for %s, and the leader %s has it as a %s",
                              audit_rule_name(c), n->spare ? "a spare" : "a member",
                              topology_name(a->topology, leader->config.self),
                              membership_text(members_of(replica_members(r), id)));
        audit_rule_eventually(c, AUDIT_CLEAR, spare || proc_set_has(replica_progress_heard(r), id),
                              "the leader does not hear a member: "
                              "%s runs, and the leader %s has no answer from it",
                              audit_rule_name(c), topology_name(a->topology, leader->config.self));
    }
}

static void look_at_member(struct audit *a, const struct node *n)
{
    const struct member *m = &n->member;
    const struct instant now = a->procs[n->config.self.v].now;
    struct audit_case c = a->procs[n->config.self.v].node.c;

    audit_rule_safety(c, m->lease_until.us <= now.us + a->topology->timers.lease_grant.us,
                      "a lease is longer than a grant: "
                      "%s holds one of %" PRId64 " ms against %" PRId64 " ms",
                      audit_rule_name(c), (m->lease_until.us - now.us) / 1000,
                      a->topology->timers.lease_grant.us / 1000);
    if (n->spare || !proc_id_some(a->leader)) {
        return;
    }
    audit_rule_eventually(c, AUDIT_CLEAR, m->leased,
                          "a member gets no lease: "
                          "%s has none, although %s leads",
                          audit_rule_name(c), topology_name(a->topology, a->leader));
    audit_rule_eventually(c, AUDIT_CLEAR, !m->replica.rejoin.abstains,
                          "a node that lost its disk does not vote again: "
                          "%s has entry %" PRIu64 ", and needs entry %" PRIu64 " (0 if no leader "
                          "has told it yet)",
                          audit_rule_name(c), replica_last(&m->replica),
                          m->replica.rejoin.committed);

    const uint64_t last = replica_last(&a->procs[a->leader.v].parts.node->member.replica);
    c.subject = replica_applied(&m->replica);
    audit_rule_eventually(c, AUDIT_CLEAR, c.subject >= last,
                          "a replica stays behind: "
                          "%s has applied entry %" PRIu64 ", and the leader %s has entry %" PRIu64,
                          audit_rule_name(c), c.subject, topology_name(a->topology, a->leader),
                          last);

    /* Retries would hide a lost request or answer, so the first try must succeed. */
    const int64_t since_us = now.us - a->topology->timers.raft_election.us / 2;
    audit_rule_when(c, AUDIT_HEALED,
                    m->head == m->tail || m->queue[m->head % MEMBER_QUEUE_MAX].since.us > since_us,
                    "a command waits although all is well: "
                    "%s has kept one for %" PRId64 " ms",
                    audit_rule_name(c),
                    (now.us - m->queue[m->head % MEMBER_QUEUE_MAX].since.us) / 1000);
    audit_rule_when(c, AUDIT_HEALED, m->reads_n == 0 || member_read_at(m, 0)->since.us > since_us,
                    "a read waits although all is well: "
                    "%s has kept one for %" PRId64 " ms",
                    audit_rule_name(c), (now.us - member_read_at(m, 0)->since.us) / 1000);

    c.subject = replica_snapshot(&m->replica);
    audit_rule_eventually(c, AUDIT_CLEAR,
                          replica_fsm_rests(&m->replica) ||
                              replica_applied(&m->replica) <=
                                  c.subject + 2 * (uint64_t)m->replica.snapshot_every,
                          "the log is not compacted: "
                          "%s has a snapshot of entry %" PRIu64 ", and has applied entry %" PRIu64,
                          audit_rule_name(c), c.subject, replica_applied(&m->replica));
}

static void compare_replicas(struct audit *a, const struct node *n, const struct node *other)
{
    const struct audit_case c = a->procs[n->config.self.v].node.c;
    const struct replica *own = &n->member.replica;
    const struct replica *theirs = &other->member.replica;
    const char *name = topology_name(a->topology, other->config.self);
    char names[4][MEMBERS_NAMES_LEN];

    if (replica_last(own) == replica_last(theirs) &&
        replica_seam_last_term(own) == replica_seam_last_term(theirs)) {
        audit_rule_always(c, members_eq(replica_members(own), replica_members(theirs)),
                          "equal logs give different members: "
                          "after entry %" PRIu64 ", %s has the voters %s and the standbys %s, and "
                          "%s has %s and %s",
                          replica_last(own), audit_rule_name(c),
                          members_names(a->topology, replica_members(own).voters, names[0]),
                          members_names(a->topology, replica_members(own).standbys, names[1]), name,
                          members_names(a->topology, replica_members(theirs).voters, names[2]),
                          members_names(a->topology, replica_members(theirs).standbys, names[3]));
    }
    if (replica_applied(own) == replica_applied(theirs)) {
        audit_rule_always(c, n->registry.hash == other->registry.hash,
                          "equal entries give different registries: "
                          "after entry %" PRIu64 ", %s has %u %s and the hash %" PRIx64 ", and %s "
                          "has %u and %" PRIx64,
                          replica_applied(own), audit_rule_name(c), n->registry.forwards_n,
                          plural_of(n->registry.forwards_n, "forward", "forwards"),
                          n->registry.hash, name, other->registry.forwards_n, other->registry.hash);
    }
}

/* A snapshot that is being installed has replaced the log, but not yet the rest. */
static bool is_comparable(const struct node *n)
{
    return n != NULL && n->member.replica.running && !n->member.replica.raft.snapshot.installing;
}

void audit_replica_compare(struct audit *a)
{
    for (uint32_t v = 1; v <= a->topology->procs_n; v++) {
        for (uint32_t w = 1; w < v && is_comparable(a->procs[v].parts.node); w++) {
            if (is_comparable(a->procs[w].parts.node)) {
                compare_replicas(a, a->procs[v].parts.node, a->procs[w].parts.node);
            }
        }
    }
}

void audit_replica_look(struct audit *a, struct node *n)
{
    struct audit_node *own = &a->procs[n->config.self.v].node;
    const struct audit_case c = own->c;

    look_at_devices(a, n);
    look_at_member(a, n);
    audit_raft_look(own);
    audit_entries_look(own);
    audit_member_look(own);
    if (topology_has_islands(a->topology)) {
        audit_island_look(own);
    }
    if (proc_id_eq(c.proc, a->leader)) {
        look_at_lives(a, n);
    }

    if ((a->rules.looks + c.proc.v) % AUDIT_THOROUGH_EVERY == 0) {
        look_at_rows(c, &n->registry);
        look_at_snapshot(a, c, &n->registry);
    }

    /* The nodes take turns. */
    const uint64_t round = a->rules.looks / LIST_EVERY;
    if (a->rules.looks % LIST_EVERY == LIST_EVERY / 2 &&
        proc_id_eq(c.proc, n->config.peers[round % n->config.peers_n].id)) {
        audit_entries_list(own);
    }
}
