#include "node/replica/replica_replay.h"

#include "node/base/valid.h"
#include "node/registry/registry_snapshot.h"
#include "node/replica/replica_entry.h"
#include "node/replica/replica_members.h"

static enum err replay_snapshot(struct replica_replay *r, const struct raft_snapshot *snapshot)
{
    r->term = snapshot->term;
    r->index = snapshot->index;
    r->members = replica_members_in(&snapshot->configuration);
    return registry_snapshot_decode(&r->registry, &r->decoded, snapshot->bufs[0].base,
                                    snapshot->bufs[0].len);
}

static enum err replay_members(struct replica_replay *r, const struct raft_buffer *buf)
{
    struct raft_configuration configuration;
    if (raft_configuration_decode(buf, &configuration) != 0) {
        return ERR_CORRUPT;
    }

    r->members = replica_members_in(&configuration);
    raft_configuration_close(&configuration);
    return ERR_OK;
}

static enum err replay_commands(struct replica_replay *r, const struct raft_buffer *buf)
{
    struct codec_batch batch;
    TRY(replica_entry_open(buf->base, buf->len, &batch));

    enum err err = ERR_OK;
    while ((err = replica_entry_next(&batch, &r->decoded)) == ERR_OK) {
        registry_apply(&r->registry, r->index, &r->decoded.propose, &r->answer.proposed);
    }
    return err == ERR_UNKNOWN ? ERR_OK : err;
}

enum err replica_replay_run(struct replica_replay *r, const struct replica_replay_log *log)
{
    if (log->snapshot != NULL) {
        TRY(replay_snapshot(r, log->snapshot));
    }

    for (size_t i = 0; i < log->entries_n; i++) {
        const struct raft_entry *entry = &VALID_AT(log->entries, i);
        if (log->first + i <= r->index) {
            continue; /* the snapshot holds it */
        }

        r->term = entry->term;
        r->index = log->first + i;
        if (entry->type == RAFT_CHANGE) {
            TRY(replay_members(r, &entry->buf));
        } else if (entry->type == RAFT_COMMAND) {
            TRY(replay_commands(r, &entry->buf));
        }
    }
    return r->index > 0 ? ERR_OK : ERR_UNKNOWN;
}

void replica_replay_release(struct replica_replay_log *log)
{
    if (log->snapshot != NULL) {
        raft_configuration_close(&log->snapshot->configuration);
        raft_free(log->snapshot->bufs[0].base);
        raft_free(log->snapshot->bufs);
        raft_free(log->snapshot);
    }

    /* Neighbouring entries share the memory of their batch. */
    for (size_t i = 0; i < log->entries_n; i++) {
        if (i + 1 == log->entries_n ||
            VALID_AT(log->entries, i).batch != log->entries[i + 1].batch) {
            raft_free(VALID_AT(log->entries, i).batch);
        }
    }
    raft_free(log->entries);
}
