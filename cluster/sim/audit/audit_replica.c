/* The audit of a node's registry, its part in Raft, and its island. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/registry/registry_row.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_seam.h"

#include <stdlib.h>
#include <string.h>

static void look_at_rows(struct audit_case c, const struct registry *r)
{
    audit_rule_always(c, r->hash == registry_row_hash(r),
                      "the registry's hash is not that of its rows");
    for (uint32_t i = 0; i < r->forwards_n; i++) {
        audit_rule_always(c, registry_forward(r, r->forwards[i].number) == r->forwards[i].to,
                          "a forward cannot be found");
    }
    for (uint32_t i = 0; i < r->settings_n; i++) {
        audit_rule_always(c, registry_config(r, r->settings[i].key) == r->settings[i].value,
                          "a setting cannot be found");
    }
}

/* A run installs few snapshots, and seldom one with every kind of row. */
static void try_snapshot(struct audit *a, struct audit_case c, const struct registry *r)
{
    const size_t room = registry_snapshot_room(r);
    uint8_t *bytes = memory_bytes(room);
    size_t len = 0;

    registry_init(a->copy, a->topology, (struct registry_watch){0});
    const bool read = registry_snapshot_encode(r, &a->scratch, bytes, room, &len) == ERR_OK &&
                      registry_snapshot_decode(a->copy, &a->scratch, bytes, len) == ERR_OK;
    audit_rule_always(c, read && a->copy->hash == r->hash && a->copy->applied == r->applied,
                      "a snapshot does not restore the registry");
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
            audit_rule_always(
                c,
                owner->up && owner->service_up[SERVICE_CALLMANAGER] &&
                    incarnation_eq(owner->service[SERVICE_CALLMANAGER], d->incarnation),
                "a device belongs to a CallManager that the registry has as ended");
        }

        if (view != &n->registry && n->callmanager.running) {
            audit_rule_eventually(c, AUDIT_CLEAR, proc_id_eq(view->devices[i].owner, d->owner),
                                  "the island and the registry differ about an owner");
            audit_rule_eventually(c, AUDIT_CLEAR, n->island.devices[i + 1].in_flight == 0,
                                  "the island waits for Raft for ever");
            audit_rule_eventually(c, AUDIT_CLEAR,
                                  !island_is_provisional(&n->island, (struct device_id){i + 1}),
                                  "a registration stays provisional");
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
                        "the registry has a dead node as up");
        if (n == NULL) {
            continue;
        }

        for (enum service s = SERVICE_NONE + 1; s < SERVICE_COUNT; s++) {
            audit_rule_eventually(c, AUDIT_CLEAR, row->service_up[s] == n->services[s].up,
                                  "the registry is wrong about a service");
        }

        const bool spare = members_of(replica_members(r), id) == MEMBERSHIP_SPARE;
        audit_rule_eventually(c, AUDIT_CLEAR, n->spare == spare,
                              "a node is wrong about being a member");
        audit_rule_eventually(c, AUDIT_CLEAR, spare || proc_set_has(replica_progress_heard(r), id),
                              "the leader does not hear a member");
    }
}

static void look_at_member(struct audit *a, const struct node *n)
{
    const struct member *m = &n->member;
    const struct instant now = a->procs[n->config.self.v].now;
    struct audit_case c = audit_case_of(a, n->config.self, 0);

    audit_rule_always(c, m->lease_until.us <= now.us + a->topology->timers.lease_grant.us,
                      "a lease is longer than a grant");
    if (n->spare || !proc_id_some(a->leader)) {
        return;
    }
    audit_rule_eventually(c, AUDIT_CLEAR, m->leased, "a member gets no lease");

    c.subject = replica_applied(&m->replica);
    audit_rule_eventually(c, AUDIT_CLEAR,
                          c.subject >=
                              replica_last(&a->procs[a->leader.v].parts.node->member.replica),
                          "a replica stays behind");

    /* Retries would hide a lost request or answer, so the first try must succeed. */
    const int64_t since_us = now.us - a->topology->timers.raft_election.us / 2;
    audit_rule_when(c, AUDIT_HEALED,
                    m->head == m->tail || m->queue[m->head % MEMBER_QUEUE_MAX].since.us > since_us,
                    "a command waits although all is well");
    audit_rule_when(c, AUDIT_HEALED, m->reads_n == 0 || m->reads[0].since.us > since_us,
                    "a read waits although all is well");

    c.subject = replica_snapshot(&m->replica);
    audit_rule_eventually(c, AUDIT_CLEAR,
                          replica_applied(&m->replica) <=
                              c.subject + 2 * (uint64_t)m->replica.snapshot_every,
                          "the log is not compacted");
}

/* The copy of the log that people read, against libraft's own index. */
static void look_at_log(struct audit *a, struct audit_case c, const struct replica *r)
{
    const uint64_t last = replica_last(r);
    if (r->raft.snapshot.installing || last <= r->raft.trail.offset) {
        return;
    }

    struct msg_op_log *page = &a->page.op_log;
    replica_read_log(r, last - 1, 0, &a->scratch, page);
    const struct msg_op_log_row *row = &page->rows[0];
    audit_rule_always(c,
                      page->last_index == last && page->rows_n > 0 && row->index == last &&
                          row->kept && row->term == replica_seam_term_at(r, last) &&
                          row->term == replica_seam_last_term(r) &&
                          (row->entry == LOG_ENTRY_COMMANDS) == (row->command != COMMAND_NONE),
                      "the listed log does not end with the last entry");
    audit_rule_always(
        c, page->rows_n == MAX_op_log_row || (page->last && page->rows_n == max(row->of, 1u)),
        "the listed log lacks commands");
}

void audit_replica_look(struct audit *a, struct node *n)
{
    const struct audit_case c = audit_case_of(a, n->config.self, 0);
    look_at_devices(a, n);
    look_at_member(a, n);
    look_at_log(a, c, &n->member.replica);
    if (proc_id_eq(c.proc, a->leader)) {
        look_at_lives(a, n);
    }

    if ((a->rules.looks + c.proc.v) % AUDIT_THOROUGH_EVERY == 0) {
        look_at_rows(c, &n->registry);
        try_snapshot(a, c, &n->registry);
    }
}
