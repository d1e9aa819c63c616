/* store: the durable state of a process: a queue in memory, and one SQLite transaction for all of
 * it at the end of a turn (WAL, synchronous=FULL).
 *
 * Records (record_tcd, record_logout, record_state) are handled by a backend: the PG's outbox or
 * the logger. For any other kind, the last message is kept (one per pair, if it names a pair) and
 * restored at the next start. When the disk fails, nothing is forgotten: the whole queue is tried
 * again.
 *
 * A process that waits for its disk in every turn looks hung to its peers, and never serves. So
 * after a slow commit, a thread makes the next ones until they are fast again. A disk that stalls
 * suddenly still stops the process, and its partner takes over. */
#ifndef NODE_RUNTIME_STORE_STORE_H
#define NODE_RUNTIME_STORE_STORE_H

#include "node/base/event.h"
#include "node/base/topology.h"
#include "proto/msg.h"
#include "proto/world.h"

#include <sqlite3.h>
#include <stddef.h>

#define STORE_RETRY_MS  1000
#define STORE_SLOW_MS   200         /* half of the shortest sleep limit of a profile */
#define STORE_QUEUE_MAX (64u << 20) /* bytes that may wait for a broken disk */

struct store;

struct store_backend {
    const char *file;   /* in the state folder */
    const char *schema; /* SQL, run at every start */
    /* SQL, run on the rows rescued from a damaged file; may be NULL. */
    const char *rescued;
    /* Prepare the backend's statements; returns NULL on failure. */
    void *(*open)(sqlite3 *db, const struct topology *topology);
    void (*close)(void *self);
    /* Called inside the transaction. If one returns false, everything is rolled back. */
    bool (*record)(void *self, const char *sender, const struct msg *msg, const uint8_t *item,
                   size_t len);
    bool (*trim)(void *self, uint64_t outbox);
    bool (*end)(void *self); /* before the commit */
    /* After the commit or a rollback. */
    void (*settled)(void *self, bool committed, void (*trace)(void *context, const struct event *e),
                    void *context);
    enum err (*restore)(void *self, void (*one)(void *context, const struct msg *msg),
                        void *context);
    /* Count the committed rows. NULL for a backend without such tables. */
    void (*rows)(const void *self, struct world_rows *ret_rows);
    /* Implements row_after of struct world. NULL for a backend without such tables. */
    bool (*row_after)(void *self, int64_t after, const int64_t held[2], struct msg *ret_msg);
};

/* The PG's outbox: records under their outbox numbers, as bytes, until they are trimmed. */
extern const struct store_backend outbox_db_backend;
/* The logger of the central controller (node/runtime/store/logger.h). */
extern const struct store_backend logger_backend;

/* Errors  ERR_CORRUPT  the file is damaged, or an old copy (store_mark.h); it stays as it is
 *         ERR_VERSION  it is another program's, or of another version of this one
 *         ERR_TIMEOUT  another program has locked it for longer than the timeout
 *         ERR_FULL, ERR_MEMORY, ERR_IO  it cannot be opened or written
 * The log says which file, why, and what to do. */
MUST_CHECK enum err store_new(const char *dir, const struct topology *topology,
                              const struct store_backend *backend, struct store **ret_store);
void store_free(struct store **store);

/* Restore everything stored before this start, in order.
 *
 * Errors  ERR_CORRUPT  an item fails its checksum; the items before it were delivered
 *         ERR_IO       the file cannot be read */
MUST_CHECK enum err store_restore(struct store *store,
                                  void (*one)(void *context, const struct msg *msg), void *context);

/* Queue a message; returns its ticket. `sender` is the name of the process that it came from. */
uint64_t store_put(struct store *store, const char *sender, const struct msg *msg);
void store_trim(struct store *store, uint64_t outbox);

/* From now on, store_commit may leave a slow commit to a thread, and end it in a later call. */
void store_allow_thread(struct store *store);
/* Commit the queue. Returns the last durable ticket, or 0 if there is none yet. `trace` gets the
 * events of the stored items. */
uint64_t store_commit(struct store *store, struct instant now,
                      void (*trace)(void *context, const struct event *e), void *context);
/* Like store_commit, for shutdown: tries at once, even after a failure, and waits for the disk. */
uint64_t store_commit_last(struct store *store, struct instant now,
                           void (*trace)(void *context, const struct event *e), void *context);
/* When store_commit must be called next: at once if items are queued, later for a retry. */
struct instant store_deadline(const struct store *store);

/* Count the committed rows; all zero for the PG's outbox. */
void store_rows(const struct store *store, struct world_rows *ret_rows);

/* Implements row_after of struct world; also false if the stored data cannot be read. */
bool store_row_after(struct store *store, int64_t after, const int64_t held[2],
                     struct msg *ret_msg);

/* For backends: prepare a statement. On failure, logs the reason and returns NULL. */
sqlite3_stmt *store_prepare(sqlite3 *db, const char *sql);
/* Bind an item to the parameter `first`, and its checksum to the next. */
void store_bind_item(sqlite3_stmt *statement, int first, const uint8_t *item, size_t len);
/* Run a SELECT of item and checksum; verify each row, decode it into `message` and pass it to
 * `one`. */
MUST_CHECK enum err store_each(sqlite3_stmt *select, struct msg *message,
                               void (*one)(void *context, const struct msg *msg), void *context);
/* Run a statement that returns no rows, and reset it. */
bool store_step(sqlite3_stmt *statement);

#endif
