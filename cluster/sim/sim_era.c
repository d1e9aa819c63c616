#include "cluster/sim/sim_era.h"

#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "node/registry/registry_snapshot.h"
#include "node/replica/replica_replay.h"

#include <stdio.h>
#include <stdlib.h>

static void take_snapshot(struct sim_era *e, struct replica_replay *old)
{
    struct registry *first = memory_new(1, sizeof *first);
    registry_init(first, old->registry.topology, (struct registry_watch){.changed = NULL});
    registry_era_begin(first, e->era);

    for (uint32_t i = 0; i < old->registry.forwards_n; i++) {
        (void)registry_era_forward(first, &old->registry.forwards[i]);
    }
    for (uint32_t i = 0; i < old->registry.settings_n; i++) {
        (void)registry_era_setting(first, &old->registry.settings[i]);
    }

    const size_t room = registry_snapshot_room(first);
    e->snapshot = memory_more(e->snapshot, room, 1);
    const enum err err =
        registry_snapshot_encode(first, &old->answer, e->snapshot, room, &e->snapshot_len);
    ASSERT(err == ERR_OK);
    free(first);
}

bool sim_era_begin(struct sim_era *e, const struct topology *t, struct proc_id survivor,
                   struct sim_disk *disk)
{
    struct replica_replay_log log = {.snapshot = NULL};
    uint64_t term = 0, vote = 0, first = 0;
    if (sim_disk_load(disk, &term, &vote, &log.snapshot, &first, &log.entries, &log.entries_n) !=
        0) {
        return false;
    }
    log.first = first;

    struct replica_replay *old = memory_new(1, sizeof *old);
    registry_init(&old->registry, t, (struct registry_watch){.changed = NULL});
    const bool read = replica_replay_run(old, &log) == ERR_OK;
    if (read) {
        const struct registry_era reached = {
            .index = old->index, .term = term, .epoch = registry_era_epoch(&old->registry)};
        e->era = registry_era_after(registry_era_max(e->era, reached));
        e->members = members_recovered(old->members, survivor);
        e->entered = 0;
        take_snapshot(e, old);
    }

    free(old);
    replica_replay_release(&log);
    return read;
}

void sim_era_enter(struct sim_era *e, struct proc_id node, struct sim_disk *disk)
{
    const bool due =
        !proc_set_has(e->entered, node) && sim_disk_stats(disk).snapshot < e->era.index;
    e->entered |= proc_set_of(node);
    if (!due) {
        return;
    }

    struct raft_buffer content = {.base = e->snapshot, .len = e->snapshot_len};
    struct raft_snapshot snapshot = {.index = e->era.index,
                                     .term = e->era.term,
                                     .configuration_index = e->era.index,
                                     .bufs = &content,
                                     .n_bufs = 1};
    raft_configuration_init(&snapshot.configuration);
    PROC_SET_EACH (id, e->members.voters | e->members.standbys) {
        char address[NAME_LEN];
        snprintf(address, sizeof address, "%u", (unsigned)id.v);
        const int role = proc_set_has(e->members.voters, id) ? RAFT_VOTER : RAFT_STANDBY;
        memory_need(raft_configuration_add(&snapshot.configuration, id.v, address, role) == 0);
    }

    sim_disk_install(disk, &snapshot);
    raft_configuration_close(&snapshot.configuration);
}

void sim_era_deinit(struct sim_era *e)
{
    free(e->snapshot);
    *e = (struct sim_era){.snapshot = NULL};
}
