#include "node/runtime/raft/raft_read.h"

#include "node/base/memory.h"
#include "node/replica/replica_replay.h"
#include "node/runtime/raft/raft_check.h"

#include <raft/uv.h>
#include <stdio.h>

static_assert(RAFT_READ_TEXT_LEN == RAFT_CHECK_TEXT_LEN, "one text");

/* -- Loading. libraft wants a transport even if it never starts. -- */

static int transport_init(struct raft_uv_transport *, raft_id, const char *)
{
    return 0;
}

static void transport_close(struct raft_uv_transport *t, raft_uv_transport_close_cb cb)
{
    cb(t);
}

static int load_from(struct raft_io *io, uv_loop_t *loop, struct replica_replay_log *ret)
{
    TRY(io->init(io, 1, "reader"));

    const int code = io->load(io, &ret->term, &ret->voted_for, &ret->snapshot, &ret->first,
                              &ret->entries, &ret->entries_n);
    io->close(io, NULL);
    (void)uv_run(loop, UV_RUN_DEFAULT);
    return code;
}

static enum err load(const char *folder, char ret_text[RAFT_READ_TEXT_LEN],
                     struct replica_replay_log *ret)
{
    uv_loop_t loop;
    if (uv_loop_init(&loop) != 0) {
        snprintf(ret_text, RAFT_READ_TEXT_LEN, "%s: no event loop can be made to read it", folder);
        return ERR_IO;
    }

    struct raft_uv_transport transport = {
        .version = 1, .init = transport_init, .close = transport_close};
    struct raft_io io = {.version = 2};
    int code = raft_uv_init(&io, &loop, folder, &transport);
    if (code == 0) {
        raft_uv_set_auto_recovery(&io, false);
        code = load_from(&io, &loop, ret);
        raft_uv_close(&io);
    }
    (void)uv_loop_close(&loop);

    if (code != 0) {
        snprintf(ret_text, RAFT_READ_TEXT_LEN, "%s: %s", folder, io.errmsg);
        return code == RAFT_CORRUPT ? ERR_CORRUPT : ERR_IO;
    }
    return ERR_OK;
}

enum err raft_read_folder(const char *folder, const struct topology *topology,
                          char ret_text[RAFT_READ_TEXT_LEN], struct raft_read *ret)
{
    struct replica_replay_log log = {.snapshot = NULL};
    TRY(raft_check_folder(folder, ret_text));
    TRY(load(folder, ret_text, &log));

    struct replica_replay *r = memory_new(1, sizeof *r);
    registry_init(&r->registry, topology, (struct registry_watch){.changed = NULL});
    const enum err err = replica_replay_run(r, &log);
    if (err == ERR_OK) {
        *ret =
            (struct raft_read){.image = {.term = r->term, .index = r->index, .members = r->members},
                               .current_term = log.term};
        raft_image_take(&ret->image, &r->registry);
    } else if (err == ERR_INVALID) {
        snprintf(ret_text, RAFT_READ_TEXT_LEN, "%s: its snapshot does not fit the topology",
                 folder);
    } else {
        snprintf(ret_text, RAFT_READ_TEXT_LEN, "%s: entry %llu cannot be decoded", folder,
                 (unsigned long long)r->index);
    }

    free(r);
    replica_replay_release(&log);
    return err;
}
