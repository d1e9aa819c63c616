#include "node/replica/replica_fsm.h"

#include "node/base/plant.h"
#include "node/registry/registry_snapshot.h"
#include "node/replica/replica_entry.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_seam.h"

#include <stdio.h>
#include <string.h>

#define SNAPSHOT_BYTES   2097152 /* snapshot after this much log: it is kept in RAM and replayed */
#define SNAPSHOT_REST_MS 10000

static void trace(const struct replica *r, const struct event *event)
{
    world_trace(r->config.world, event);
}

static void trace_hash(struct replica *r, uint64_t index)
{
    if (index / REPLICA_FSM_HASH_EVERY == r->hashed / REPLICA_FSM_HASH_EVERY) {
        return;
    }

    r->hashed = index;
    struct event event = {.kind = EVENT_STATE_HASH, .value = (int64_t)index};
    event.value2 = (int64_t)registry_hash(r->config.registry);
    trace(r, &event);
}

static enum err apply_entry(struct replica *r, uint64_t index, const uint8_t *bytes, size_t len)
{
    struct codec_batch batch;
    TRY(replica_entry_open(bytes, len, &batch));

    enum err err = ERR_OK;
    while ((err = replica_entry_next(&batch, &r->decoded)) == ERR_OK) {
        /* This planted bug spares the leader and the origin: there it could keep the cluster from
         * starting. */
        if (PLANTED(SKIP_COMMAND) && r->decoded.propose.commands_n > 1 &&
            raft_state(&r->raft) != RAFT_LEADER &&
            !proc_id_eq(r->decoded.propose.origin, r->config.self)) {
            r->decoded.propose.commands_n--;
        }

        registry_apply(r->config.registry, index, &r->decoded.propose, &r->answer.proposed);
        replica_progress_awaits(r, r->decoded.propose.origin, index);
        r->config.hooks.applied(r->config.hooks.context, index, &r->decoded.propose,
                                &r->answer.proposed);
    }
    return err == ERR_UNKNOWN ? ERR_OK : ERR_CORRUPT;
}

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *buf, void **result)
{
    struct replica *r = fsm->data;
    uint64_t index = raft_last_applied(&r->raft) + 1;
    *result = NULL;
    enum err err = apply_entry(r, index, buf->base, buf->len);
    if (err != ERR_OK) {
        r->failure = err;
        return RAFT_CORRUPT;
    }

    trace_hash(r, index);

    r->log_bytes += buf->len;
    if (r->log_bytes > SNAPSHOT_BYTES) {
        raft_set_snapshot_threshold(&r->raft, 1);
    }
    return 0;
}

/* Whether libraft 0.22.1 asks for a snapshot before it is ready. It asks again after each step. */
static bool is_too_early(const struct replica *r)
{
    const struct raft *raft = &r->raft;

    /* It would ignore the end of a write whose entries it has compacted (legacyPersistEntriesCb),
     * and so never confirm them. */
    if (raft->last_applied > raft->last_stored + raft->legacy.snapshot_trailing) {
        return true;
    }

    /* It gives the snapshot the members that it takes for committed. After a restart, those may be
     * of an entry that is not applied yet. */
    if (raft->configuration_committed_index > raft->last_applied) {
        return true;
    }

    /* It marks an applied change as committed in a later step (legacyApply). And if the message
     * that it is handling has brought the next change, replica_members_receive marks the one before
     * only afterwards. A node with earlier members may elect a leader that lacks committed
     * entries. */
    const raft_index open = raft->configuration_uncommitted_index;
    return open != 0 && (open <= raft->last_applied || r->receiving != NULL);
}

/* A snapshot closes a segment, allocates the next, and syncs and removes files, which delays
 * commits on the same disk by milliseconds. At 10,000 commands a second, 1,024 entries take only a
 * fraction of a second, and those delays would make the 99th percentile. A threshold of 1 means
 * that the snapshot is ordered, or that the log has SNAPSHOT_BYTES. */
bool replica_fsm_rests(const struct replica *r)
{
    return r->config.topology->raft.snapshot_every == 0 && r->raft.legacy.snapshot_threshold > 1 &&
           r->config.io->time(r->config.io) < r->rests_until;
}

static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer *bufs[], unsigned *n_bufs)
{
    struct replica *r = fsm->data;
    if (is_too_early(r) || replica_fsm_rests(r)) {
        return RAFT_BUSY;
    }

    size_t room = registry_snapshot_room(r->config.registry);
    struct raft_buffer *buf = raft_malloc(sizeof *buf);
    uint8_t *bytes = raft_malloc(room);
    const struct registry *registry_now = r->config.registry;
    const bool large = registry_devices(registry_now) > REGISTRY_SNAPSHOT_SLICE;
    struct registry *copy = large ? raft_malloc(sizeof *copy) : NULL;
    if (buf == NULL || bytes == NULL || (large && copy == NULL)) {
        raft_free(buf);
        raft_free(bytes);
        raft_free(copy);
        return RAFT_NOMEM;
    }

    *buf = (struct raft_buffer){.base = bytes};
    /* A large registry is copied now and encoded later, in slices (replica_fsm_slice). */
    if (large) {
        memcpy(copy, registry_now,
               offsetof(struct registry, devices) +
                   registry_devices(registry_now) * sizeof registry_now->devices[0]);
        r->taking = (struct replica_taking){.copy = copy, .part = {.buf = bytes, .cap = room}};
    } else {
        enum err err = registry_snapshot_encode(registry_now, &r->answer, bytes, room, &buf->len);
        ASSERT(err == ERR_OK);
    }

    *bufs = buf;
    *n_bufs = 1;
    r->log_bytes = 0;
    r->rests_until = r->config.io->time(r->config.io) + SNAPSHOT_REST_MS;
    raft_set_snapshot_threshold(&r->raft, r->snapshot_every);

    struct event event = {.kind = EVENT_RAFT_SNAPSHOT, .text = "taken"};
    event.value = (int64_t)raft_last_applied(&r->raft);
    event.reason = r->snapshot_ordered ? REASON_ORDERED : REASON_FULL;
    r->snapshot_ordered = false;
    trace(r, &event);
    return 0;
}

void replica_fsm_slice(struct replica *r)
{
    struct replica_taking *t = &r->taking;
    if (!registry_snapshot_slice(t->copy, &r->answer, &t->part)) {
        return;
    }

    raft_free(t->copy);
    t->copy = NULL;
    t->snapshot->bufs[0].len = t->part.len;
    const int code = r->io_snapshot_put(r->config.io, t->trailing, t->req, t->snapshot, t->cb);
    if (code != 0) {
        t->cb(t->req, code);
    }
}

/* The checks must know `fallback`, and its write may be older than the run. Its absence is news
 * only if it replaces a value: this node's, or one from before a restore. */
static void trace_fallback(const struct replica *r, bool was_set)
{
    const char *value = registry_config(r->config.registry, "fallback");
    if (value == NULL && !was_set && r->config.era.index == 0) {
        return;
    }

    struct event event = {.kind = EVENT_CONFIG_LOADED,
                          .value = (int64_t)registry_applied(r->config.registry)};
    snprintf(event.text, sizeof event.text, "fallback=%s", value != NULL ? value : "");
    trace(r, &event);
}

static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *buf)
{
    struct replica *r = fsm->data;
    const bool had_fallback = registry_config(r->config.registry, "fallback") != NULL;
    enum err err = registry_snapshot_decode(r->config.registry, &r->decoded, buf->base, buf->len);
    if (err != ERR_OK) {
        /* The process logs this text. libraft would leave that of an earlier, harmless error. */
        snprintf(r->config.io->errmsg, sizeof r->config.io->errmsg,
                 "the snapshot does not hold a valid registry");
        r->failure = ERR_CORRUPT;

        /* libraft frees a refused snapshot only at its start. */
        if (r->running) {
            raft_free(buf->base);
            buf->base = NULL;
        }
        return RAFT_CORRUPT;
    }

    raft_free(buf->base);
    r->hashed = registry_applied(r->config.registry);

    struct event event = {.kind = EVENT_RAFT_SNAPSHOT};
    if (r->running) {
        snprintf(event.text, sizeof event.text, "installed");
        event.value = (int64_t)replica_snapshot(r);
    } else {
        replica_seam_own_loaded(r);
        snprintf(event.text, sizeof event.text, "loaded");
        event.value = (int64_t)r->hashed;
    }
    trace(r, &event);
    trace_fallback(r, had_fallback);
    return 0;
}

struct raft_fsm replica_fsm_make(struct replica *r)
{
    return (struct raft_fsm){.version = 1,
                             .data = r,
                             .apply = fsm_apply,
                             .snapshot = fsm_snapshot,
                             .restore = fsm_restore};
}
