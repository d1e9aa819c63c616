#include "node/runtime/store/store.h"

#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/database/database.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/store/store_file.h"
#include "proto/codec.h"
#include "proto/record.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

#define GROW_BYTES   (256u << 10)
#define POLL_MS      5 /* for the end of a commit in the thread */
#define FAST_COMMITS 8 /* one proves little: a commit that changes no page needs no sync */

enum op { OP_PUT, OP_TRIM };

/* The queue is a sequence of these headers, each followed by the `len` bytes of its item. */
struct entry {
    enum op op;
    uint32_t len;
    uint64_t number; /* OP_PUT: the ticket; OP_TRIM: the last outbox number to delete */
    char sender[NAME_LEN];
};

/* The latest transaction. Until the thread is joined, it owns the database and its mark, `done` and
 * `slow`. */
struct commit {
    size_t bytes; /* at the front of the queue */
    uint64_t ticket;
    bool counted; /* it changes a row; one that does not needs no sync */
    bool done;
    uint32_t slow; /* the fast commits that must follow before the disk counts as fast */
    bool in_thread;
    uv_thread_t thread;
    atomic_bool ended;
};

struct store {
    const struct store_backend *backend;
    void *self;
    struct store_file file;
    sqlite3 *db; /* the same as file.db */
    sqlite3_stmt *put_state, *get_state;
    uint8_t *queue;
    size_t used, cap;
    uint64_t ticket, durable;
    bool broken;
    bool thread_allowed;
    struct commit commit;
    struct instant retry_at;
    struct msg message;
};

sqlite3_stmt *store_prepare(sqlite3 *db, const char *sql)
{
    sqlite3_stmt *statement = NULL;
    int rc = sqlite3_prepare_v3(db, sql, -1, SQLITE_PREPARE_PERSISTENT, &statement, NULL);
    if (rc != SQLITE_OK) {
        log_line(LOG_ERROR, "event=sql_failed reason=\"%s\"", sqlite3_errmsg(db));
        return NULL;
    }
    return statement;
}

bool store_step(sqlite3_stmt *statement)
{
    int rc = sqlite3_step(statement);
    sqlite3_reset(statement);
    return rc == SQLITE_DONE;
}

static bool run(struct store *s, const char *sql)
{
    return sqlite3_exec(s->db, sql, NULL, NULL, NULL) == SQLITE_OK;
}

/* Whether this is the logger of a duplexed controller: then the other side has the same records,
 * and can refill a lost database. */
static bool has_twin(const struct topology *topology, const struct store_backend *backend)
{
    unsigned controllers = 0;
    for (uint32_t i = 0; i < topology->procs_n; i++) {
        controllers += topology->procs[i].kind == PROC_ICM;
    }
    return backend->row_after != NULL && controllers > 1;
}

enum err store_new(const char *dir, const struct topology *topology,
                   const struct store_backend *backend, struct store **ret_store)
{
    struct store *s = memory_new(1, sizeof *s);
    s->backend = backend;
    s->retry_at = INSTANT_NEVER;

    enum err err = store_file_open(&s->file, dir, backend, has_twin(topology, backend));
    if (err != ERR_OK) {
        store_free(&s);
        return err;
    }

    s->db = s->file.db;
    s->put_state = store_prepare(s->db, "INSERT OR REPLACE INTO State VALUES (?, ?, ?, ?)");
    s->get_state = store_prepare(s->db, "SELECT Item, Checksum FROM State ORDER BY Kind, Pair");
    s->self = backend->open(s->db, topology);
    if (s->put_state == NULL || s->get_state == NULL || s->self == NULL) {
        store_free(&s);
        return ERR_IO;
    }

    *ret_store = s;
    return ERR_OK;
}

void store_free(struct store **store)
{
    struct store *s = *store;
    if (s == NULL) {
        return;
    }

    if (s->commit.in_thread) {
        uv_thread_join(&s->commit.thread);
    }
    if (s->self != NULL) {
        s->backend->close(s->self);
    }
    sqlite3_finalize(s->put_state);
    sqlite3_finalize(s->get_state);
    store_file_close(&s->file);
    free(s->queue);
    free(s);
    *store = NULL;
}

void store_bind_item(sqlite3_stmt *statement, int first, const uint8_t *item, size_t len)
{
    sqlite3_bind_blob(statement, first, item, (int)len, SQLITE_STATIC);
    sqlite3_bind_int64(statement, first + 1, (int64_t)checksum_bytes(CHECKSUM_BEGIN, item, len));
}

enum err store_each(sqlite3_stmt *select, struct msg *message,
                    void (*one)(void *context, const struct msg *msg), void *context)
{
    enum err err = ERR_OK;
    int rc = SQLITE_ROW;
    while (err == ERR_OK && (rc = sqlite3_step(select)) == SQLITE_ROW) {
        const void *item = sqlite3_column_blob(select, 0);
        size_t len = (size_t)sqlite3_column_bytes(select, 0);
        bool whole =
            sqlite3_column_int64(select, 1) == (int64_t)checksum_bytes(CHECKSUM_BEGIN, item, len);
        if (!whole || codec_unpack_message(item, len, message) != ERR_OK) {
            err = ERR_CORRUPT;
        } else {
            one(context, message);
        }
    }
    sqlite3_reset(select);

    if (err != ERR_OK) {
        return err;
    }
    return database_err(rc);
}

enum err store_restore(struct store *s, void (*one)(void *context, const struct msg *msg),
                       void *context)
{
    enum err err = store_each(s->get_state, &s->message, one, context);
    if (err == ERR_OK) {
        err = s->backend->restore(s->self, one, context);
    }
    if (err == ERR_OK) {
        return ERR_OK;
    }

    const char *why =
        err == ERR_CORRUPT ? "a row has changed since it was written" : sqlite3_errmsg(s->db);
    return store_file_refuse(&s->file, err, why);
}

/* Make room for `more` bytes. If a broken disk lets the queue reach its limit, the process aborts:
 * it must not drop items that it has given tickets for. */
static uint8_t *reserve(struct store *s, size_t more)
{
    if (s->cap - s->used < more) {
        ASSERT(s->used + more < STORE_QUEUE_MAX);
        s->cap += max(more, (size_t)GROW_BYTES);
        s->queue = memory_more(s->queue, s->cap, 1);
    }
    return s->queue + s->used;
}

static void push(struct store *s, const struct entry *entry)
{
    memcpy(s->queue + s->used, entry, sizeof *entry);
    s->used += sizeof *entry + entry->len;
}

uint64_t store_put(struct store *s, const char *sender, const struct msg *msg)
{
    struct entry entry = {.op = OP_PUT, .number = ++s->ticket};
    size_t len = 0;
    snprintf(entry.sender, sizeof entry.sender, "%s", sender);

    uint8_t *at = reserve(s, sizeof entry + CODEC_ITEM_MAX);
    enum err err = codec_pack_message(msg, at + sizeof entry, CODEC_ITEM_MAX, &len);
    ASSERT(err == ERR_OK);
    entry.len = (uint32_t)len;

    push(s, &entry);
    return entry.number;
}

void store_trim(struct store *s, uint64_t outbox)
{
    struct entry entry = {.op = OP_TRIM, .number = outbox};
    reserve(s, sizeof entry);
    push(s, &entry);
}

static uint32_t pair_of(const struct msg *msg)
{
    if (msg->kind == MSG_PG_GRANT) {
        return msg->pg_grant.pair;
    }
    if (msg->kind == MSG_PG_HELLO) {
        return msg->pg_hello.pair;
    }
    return 0;
}

static bool keep_last(struct store *s, const uint8_t *item, size_t len)
{
    sqlite3_bind_int64(s->put_state, 1, (sqlite3_int64)s->message.kind);
    sqlite3_bind_int64(s->put_state, 2, pair_of(&s->message));
    store_bind_item(s->put_state, 3, item, len);
    return store_step(s->put_state);
}

static bool apply(struct store *s, const struct entry *entry, const uint8_t *item)
{
    if (entry->op == OP_TRIM) {
        return s->backend->trim(s->self, entry->number);
    }

    enum err err = codec_unpack_message(item, entry->len, &s->message);
    ASSERT(err == ERR_OK); /* packed by store_put */
    if (record_is(s->message.kind)) {
        return s->backend->record(s->self, entry->sender, &s->message, item, entry->len);
    }
    return keep_last(s, item, entry->len);
}

static bool apply_all(struct store *s)
{
    for (size_t at = 0; at < s->used;) {
        struct entry entry;
        memcpy(&entry, s->queue + at, sizeof entry);
        if (!apply(s, &entry, s->queue + at + sizeof entry)) {
            return false;
        }
        at += sizeof entry + entry.len;
    }
    return s->backend->end(s->self);
}

void store_allow_thread(struct store *s)
{
    s->thread_allowed = true;
}

static void write_commit(void *context)
{
    struct store *s = context;
    const struct instant began = loop_now();
    s->commit.done = run(s, "COMMIT");
    if (instant_since(loop_now(), began).us >= duration_ms(STORE_SLOW_MS).us) {
        s->commit.slow = FAST_COMMITS;
    } else if (s->commit.slow > 0) {
        s->commit.slow--;
    }

    if (s->commit.done && s->commit.counted) {
        store_mark_committed(&s->file.mark);
    }
    atomic_store(&s->commit.ended, true);
}

static void begin_commit(struct store *s)
{
    struct commit *c = &s->commit;
    c->bytes = s->used;
    c->ticket = s->ticket;
    c->done = false;

    const int64_t changes = sqlite3_total_changes64(s->db);
    if (!run(s, "BEGIN IMMEDIATE") || !apply_all(s)) {
        return;
    }
    c->counted = sqlite3_total_changes64(s->db) != changes;
    if (c->counted && !store_mark_count(&s->file.mark)) {
        return;
    }

    atomic_store(&c->ended, false);
    c->in_thread =
        s->thread_allowed && c->slow > 0 && uv_thread_create(&c->thread, write_commit, s) == 0;
    if (!c->in_thread) {
        write_commit(s);
    }
}

static void end_commit(struct store *s, struct instant now,
                       void (*trace)(void *context, const struct event *e), void *context)
{
    if (s->commit.in_thread) {
        uv_thread_join(&s->commit.thread);
        s->commit.in_thread = false;
    }

    const bool done = s->commit.done;
    if (!done) {
        if (!s->broken) {
            log_line(LOG_ERROR, "event=store_failed reason=\"%s\" carry_on=\"again in %d ms\"",
                     sqlite3_errmsg(s->db), STORE_RETRY_MS);
        }
        if (sqlite3_get_autocommit(s->db) == 0) {
            bool rolled_back = run(s, "ROLLBACK");
            ASSERT(rolled_back);
        }
    }

    s->broken = !done;
    s->retry_at = done ? INSTANT_NEVER : instant_add(now, duration_ms(STORE_RETRY_MS));
    s->backend->settled(s->self, done, trace, context);
    if (PLANTED(ERROR_IGNORED)) {
        s->broken = false;
        s->retry_at = INSTANT_NEVER;
    }
    if (!s->broken) {
        s->used -= s->commit.bytes;
        memmove(s->queue, s->queue + s->commit.bytes, s->used);
        s->durable = s->commit.ticket;
    }
}

uint64_t store_commit(struct store *s, struct instant now,
                      void (*trace)(void *context, const struct event *e), void *context)
{
    bool waits = s->broken && !instant_reached(now, s->retry_at);
    if (s->used == 0 || waits) {
        return s->durable;
    }

    if (!s->commit.in_thread) {
        begin_commit(s);
    }
    if (s->commit.in_thread && !atomic_load(&s->commit.ended)) {
        s->retry_at = instant_add(now, duration_ms(POLL_MS));
    } else {
        end_commit(s, now, trace, context);
    }
    return s->durable;
}

uint64_t store_commit_last(struct store *s, struct instant now,
                           void (*trace)(void *context, const struct event *e), void *context)
{
    if (s->commit.in_thread) {
        end_commit(s, now, trace, context);
    }
    if (s->used > 0) {
        begin_commit(s);
        end_commit(s, now, trace, context);
    }
    return s->durable;
}

void store_rows(const struct store *s, struct world_rows *ret_rows)
{
    *ret_rows = (struct world_rows){0};
    if (s->backend->rows != NULL) {
        s->backend->rows(s->self, ret_rows);
    }
}

bool store_row_after(struct store *s, int64_t after, const int64_t held[2], struct msg *ret_msg)
{
    return s->backend->row_after != NULL && s->backend->row_after(s->self, after, held, ret_msg);
}

struct instant store_deadline(const struct store *s)
{
    const struct instant at_once = {0};
    return s->used > 0 && !s->broken && !s->commit.in_thread ? at_once : s->retry_at;
}
