#include "node/runtime/store/store_file.h"

#include "node/base/plant.h"
#include "node/database/database.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/store/rescue.h"
#include "node/runtime/store/store_outside.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define START_BUSY_MS 2500 /* wait for a lock at the start: a backup or a reader may hold it */
#define BUSY_MS       100  /* wait for a lock while serving; a failed commit is retried */
#define APPLICATION   0x7265686f /* "reho" */
#define RESCUED       ".rescued"
#define STATE_TABLE                                                            \
    "CREATE TABLE IF NOT EXISTS State (Kind INTEGER, Pair INTEGER, Item BLOB," \
    " Checksum INTEGER, PRIMARY KEY (Kind, Pair)) WITHOUT ROWID;"

static int run(sqlite3 *db, const char *sql)
{
    return sqlite3_exec(db, sql, NULL, NULL, NULL);
}

/* Create all tables and set the application id and version, in one transaction. */
static int create_schema(sqlite3 *db, const struct store_backend *backend)
{
    char pragmas[96];
    snprintf(pragmas, sizeof pragmas, "PRAGMA application_id = %d; PRAGMA user_version = %d",
             APPLICATION, STORE_FILE_VERSION);
    const char *const steps[] = {"BEGIN IMMEDIATE", STATE_TABLE, backend->schema, pragmas,
                                 "COMMIT"};

    int code = SQLITE_OK;
    for (unsigned i = 0; code == SQLITE_OK && i < sizeof steps / sizeof *steps; i++) {
        code = run(db, steps[i]);
    }
    return code;
}

/* -- A damaged file. -- */

static bool rescue_into(struct store_file *f, const char *path, uint64_t *ret_rows)
{
    sqlite3 *fresh = NULL;
    unlink(path); /* an earlier start may have left one */
    bool good = sqlite3_open(path, &fresh) == SQLITE_OK &&
                create_schema(fresh, f->backend) == SQLITE_OK && run(fresh, "BEGIN") == SQLITE_OK &&
                rescue_rows(f->db, fresh, ret_rows) &&
                (f->backend->rescued == NULL || run(fresh, f->backend->rescued) == SQLITE_OK) &&
                run(fresh, "COMMIT") == SQLITE_OK;
    sqlite3_close(fresh);

    if (!good) {
        unlink(path);
    }
    return good;
}

static void advise_recovery(struct store_file *f)
{
    char rescued[STORE_FILE_PATH_LEN + sizeof RESCUED];
    uint64_t rows = 0;
    snprintf(rescued, sizeof rescued, "%s" RESCUED, f->path);

    /* Do not checkpoint on close: the damaged file must stay unchanged. */
    sqlite3_db_config(f->db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    if (f->twin) {
        log_line(LOG_INFO,
                 "event=store_elsewhere path=%s copy=\"the other side's database, which fills a "
                 "new one\"",
                 f->path);
    } else if (rescue_into(f, rescued, &rows)) {
        log_line(LOG_WARN,
                 "event=store_rescued path=%s rows=%" PRIu64 " use=\"taken at the next "
                 "start if the damaged one is not there\"",
                 rescued, rows);
    } else {
        log_line(LOG_ERROR, "event=rescue_failed path=%s reason=\"cannot be written\"", rescued);
        log_next("df '%s'", log_quote(f->path).text);
        return;
    }

    log_next("mv '%s' '%s.damaged'", log_quote(f->path).text, log_quote(f->path).text);
}

/* The write-ahead log of a database that was moved away may hold its newest rows, and SQLite would
 * delete it. */
static enum err keep_orphaned_log(struct store_file *f)
{
    char log[STORE_FILE_PATH_LEN + sizeof "-wal"], aside[sizeof log + 32];
    snprintf(log, sizeof log, "%s-wal", f->path);
    snprintf(aside, sizeof aside, "%s.left-%" PRId64, log, loop_wall_us());

    struct stat st;
    if (access(f->path, F_OK) == 0 || errno != ENOENT || stat(log, &st) != 0 || st.st_size == 0) {
        return ERR_OK;
    }
    if (whole_file_rename(log, aside) != ERR_OK) {
        return store_file_refuse(f, ERR_IO, strerror(errno));
    }

    log_line(LOG_WARN, "event=store_log_left path=%s action=\"moves it to %s\"", log, aside);
    return ERR_OK;
}

/* If the user has moved the damaged file away, put the rescued copy in its place. */
static bool adopt_rescued(const struct store_file *f)
{
    char path[STORE_FILE_PATH_LEN + sizeof RESCUED];
    snprintf(path, sizeof path, "%s" RESCUED, f->path);
    if (access(f->path, F_OK) == 0 || errno != ENOENT || access(path, F_OK) != 0) {
        return false;
    }

    if (rename(path, f->path) != 0) {
        return false;
    }
    log_line(LOG_WARN, "event=store_replaced path=%s by=\"its rescued rows\"", f->path);
    return true;
}

enum err store_file_refuse(struct store_file *f, enum err err, const char *why)
{
    const char *event = "store_unusable";
    if (err == ERR_CORRUPT) {
        event = "store_damaged";
    } else if (err == ERR_VERSION) {
        event = "store_foreign";
    }
    log_line(LOG_ERROR, "event=%s path=%s reason=\"%s\"", event, f->path, why);

    if (err == ERR_CORRUPT) {
        advise_recovery(f);
    } else if (err == ERR_TIMEOUT) {
        log_next("fuser -v '%s'", log_quote(f->path).text);
    } else if (err == ERR_VERSION) {
        log_next("mv '%s' '%s.foreign'", log_quote(f->path).text, log_quote(f->path).text);
    } else {
        log_next("df '%s'; ls -l '%s'", log_quote(f->path).text, log_quote(f->path).text);
    }
    return err;
}

/* -- Opening. -- */

/* Run a PRAGMA or a SELECT that returns one number. */
static enum err query_number(sqlite3 *db, const char *sql, int64_t *ret_answer)
{
    sqlite3_stmt *statement = NULL;
    int code = sqlite3_prepare_v2(db, sql, -1, &statement, NULL);
    if (code == SQLITE_OK) {
        code = sqlite3_step(statement);
        *ret_answer = sqlite3_column_int64(statement, 0);
    }
    sqlite3_finalize(statement);
    return database_err(code);
}

/* Check the file before writing to it: a damaged, foreign or old file must stay unchanged. */
static enum err check(struct store_file *f, const char *dir, bool rescued)
{
    char why[256];
    int64_t tables = 0;
    int64_t application = 0;
    int64_t version = 0;
    enum err err = query_number(f->db, "SELECT count(*) FROM sqlite_schema", &tables);
    if (err == ERR_OK && tables == 0) {
        return ERR_OK;
    }

    snprintf(why, sizeof why, "%s", sqlite3_errmsg(f->db));
    if (err == ERR_OK) {
        err = database_check(f->db, why, sizeof why);
    }
    if (err == ERR_OK) {
        err = query_number(f->db, "PRAGMA application_id", &application);
    }
    if (err == ERR_OK) {
        err = query_number(f->db, "PRAGMA user_version", &version);
    }
    if (err == ERR_OK && (application != APPLICATION || version != STORE_FILE_VERSION)) {
        snprintf(why, sizeof why, "another program or version");
        err = ERR_VERSION;
    }

    if (err != ERR_OK) {
        return store_file_refuse(f, err, why);
    }

    err = rescued ? ERR_OK : store_mark_check(f->db, dir, f->backend->file);
    sqlite3_db_config(f->db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, err != ERR_OK, NULL);
    return err;
}

enum err store_file_open(struct store_file *f, const char *dir, const struct store_backend *backend,
                         bool twin)
{
    *f = (struct store_file){.backend = backend, .twin = twin, .mark.fd = -1};
    int n = snprintf(f->path, sizeof f->path, "%s/%s", dir, backend->file);
    if (n < 0 || (size_t)n >= sizeof f->path) {
        return ERR_TOO_BIG;
    }

    TRY(keep_orphaned_log(f));
    const bool rescued = adopt_rescued(f);
    int code = sqlite3_open_v2(f->path, &f->db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE,
                               store_outside_vfs());
    if (code != SQLITE_OK) {
        return store_file_refuse(f, database_err(code), sqlite3_errmsg(f->db));
    }

    sqlite3_busy_timeout(f->db, START_BUSY_MS);
    TRY(check(f, dir, rescued));

    code = run(f->db, "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL");
    if (code == SQLITE_OK) {
        code = create_schema(f->db, backend);
    }
    if (code != SQLITE_OK) {
        return store_file_refuse(f, database_err(code), sqlite3_errmsg(f->db));
    }

    TRY(store_mark_init(&f->mark, f->db, dir));

    if (PLANTED(DB_NOSYNC)) {
        (void)run(f->db, "PRAGMA synchronous=NORMAL");
    }

    sqlite3_busy_timeout(f->db, BUSY_MS);
    return ERR_OK;
}

void store_file_close(struct store_file *f)
{
    store_mark_deinit(&f->mark);
    sqlite3_close(f->db);
    f->db = NULL;
}
