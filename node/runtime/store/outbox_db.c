/* outbox_db: the backend of a PG side's store. It keeps encoded records under their outbox numbers
 * until the central controller has acknowledged them. */
#include "node/runtime/store/store.h"

#include "node/base/memory.h"
#include "proto/record.h"

#include <stdlib.h>

struct outbox_db {
    sqlite3_stmt *put, *trim, *all;
    struct msg message;
};

static void outbox_close(void *self)
{
    struct outbox_db *o = self;
    sqlite3_finalize(o->put);
    sqlite3_finalize(o->trim);
    sqlite3_finalize(o->all);
    free(o);
}

static void *outbox_open(sqlite3 *db, const struct topology *)
{
    struct outbox_db *o = memory_new(1, sizeof *o);

    o->put = store_prepare(db, "INSERT OR REPLACE INTO Outbox VALUES (?, ?, ?)");
    o->trim = store_prepare(db, "DELETE FROM Outbox WHERE Number <= ?");
    o->all = store_prepare(db, "SELECT Item, Checksum FROM Outbox ORDER BY Number");

    if (o->put == NULL || o->trim == NULL || o->all == NULL) {
        outbox_close(o);
        return NULL;
    }
    return o;
}

static bool outbox_record(void *self, const char *, const struct msg *msg, const uint8_t *item,
                          size_t len)
{
    struct outbox_db *o = self;
    sqlite3_bind_int64(o->put, 1, (sqlite3_int64)record_outbox(msg));
    store_bind_item(o->put, 2, item, len);
    return store_step(o->put);
}

static bool outbox_trim(void *self, uint64_t outbox)
{
    struct outbox_db *o = self;
    sqlite3_bind_int64(o->trim, 1, (sqlite3_int64)outbox);
    return store_step(o->trim);
}

static bool outbox_end(void *)
{
    return true;
}

static void outbox_settled(void *, bool, void (*)(void *context, const struct event *e), void *)
{
}

static enum err outbox_restore(void *self, void (*one)(void *context, const struct msg *msg),
                               void *context)
{
    struct outbox_db *o = self;
    return store_each(o->all, &o->message, one, context);
}

const struct store_backend outbox_db_backend = {
    .file = "outbox.db",
    .schema = "CREATE TABLE IF NOT EXISTS Outbox (Number INTEGER PRIMARY KEY, Item BLOB NOT NULL,"
              " Checksum INTEGER NOT NULL);",
    .open = outbox_open,
    .close = outbox_close,
    .record = outbox_record,
    .trim = outbox_trim,
    .end = outbox_end,
    .settled = outbox_settled,
    .restore = outbox_restore,
};
