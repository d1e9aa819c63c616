#include "cluster/judge/store/runfile.h"

#include "cluster/judge/store/line.h"
#include "cluster/judge/store/promises.h"
#include "cluster/judge/store/trimmed.h"
#include "node/base/memory.h"
#include "node/database/database.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define VERSION     1
#define PATH_LEN    4096
#define CHUNK_BYTES (1u << 20)
#define PROMISES    "promises"
#define STEPS       "steps"
#define ERRORS      "errors"
#define PROGRAMS    "programs"

struct runfile {
    const struct topology *topology;
    sqlite3 *db;
    sqlite3_stmt *add_event, *add_leg, *add_line;
    uint64_t unparsed;
    const char *records; /* the clause that chooses the call records to copy */
};

#define INTEGER(column, ...)   ", " #column " INTEGER"
#define TEXT(column, ...)      ", " #column " TEXT"
#define ADD_INTEGER(name, ...) "ALTER TABLE event ADD " #name " INTEGER;"
#define ADD_TEXT(name, ...)    "ALTER TABLE event ADD " #name " TEXT;"
#define MARK(...)              ", ?"
#define EVENT_TABLE            "at_us INTEGER, wall_us INTEGER" EVENT_COLUMNS(INTEGER, TEXT)

static const char schema[] =
    "CREATE TABLE IF NOT EXISTS meta(key TEXT PRIMARY KEY, value TEXT) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS source(path TEXT PRIMARY KEY, offset INTEGER) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS event(id INTEGER PRIMARY KEY, " EVENT_TABLE ");"
    "CREATE INDEX IF NOT EXISTS event_at ON event(at_us);"
    "CREATE TABLE IF NOT EXISTS leg("
    " id INTEGER PRIMARY KEY, device TEXT, number TEXT, agent INTEGER, call TEXT, direction TEXT,"
    " from_number TEXT, to_number TEXT, begin_us INTEGER, answer_us INTEGER, end_us INTEGER,"
    " held_us INTEGER, reason TEXT, preserved INTEGER, transferred INTEGER, open INTEGER,"
    " wrapup TEXT, received INTEGER, gap_us INTEGER, moved_from TEXT);"
    "CREATE TABLE IF NOT EXISTS leg_line("
    " leg INTEGER PRIMARY KEY, incarnation INTEGER, seq INTEGER, wall_us INTEGER);";

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

/* The error of the last SQLite call; ERR_IO if the failure was not SQLite's. */
static enum err last_error(struct runfile *r)
{
    enum err err = database_err(sqlite3_errcode(r->db));
    if (err != ERR_OK) {
        return err;
    }
    return ERR_IO;
}

static enum err run_sql(sqlite3 *db, const char *sql)
{
    return database_err(sqlite3_exec(db, sql, NULL, NULL, NULL));
}

/* The version is 0 in a new file. */
static enum err version_of(struct runfile *r, int *ret_version)
{
    sqlite3_stmt *s = NULL;
    int rc = sqlite3_prepare_v2(r->db, "PRAGMA user_version", -1, &s, NULL);
    if (rc == SQLITE_OK) {
        rc = sqlite3_step(s);
    }
    if (rc == SQLITE_ROW) {
        *ret_version = sqlite3_column_int(s, 0);
    }
    sqlite3_finalize(s);
    if (rc != SQLITE_ROW) {
        return database_err(rc);
    }
    return ERR_OK;
}

static enum err check_version(struct runfile *r)
{
    int version = 0;
    TRY(version_of(r, &version));

    if (version == 0) {
        char sql[64];
        snprintf(sql, sizeof sql, "PRAGMA user_version = %d", VERSION);
        return run_sql(r->db, sql);
    }
    if (version != VERSION && version != RUNFILE_VERSION_TRIMMED) {
        return ERR_VERSION;
    }
    return ERR_OK;
}

/* With `alone`, SQLite keeps the index of the WAL in the heap, and locks readers out. */
static enum err open_with_schema(struct runfile *r, const char *path, bool alone)
{
    sqlite3_close(r->db);
    TRY(database_err(sqlite3_open(path, &r->db)));
    sqlite3_busy_timeout(r->db, 5000);
    if (alone) {
        TRY(run_sql(r->db, "PRAGMA main.locking_mode = EXCLUSIVE"));
    }

    TRY(check_version(r));
    TRY(run_sql(r->db, "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;"));
    return run_sql(r->db, schema);
}

static bool lacks_shared_memory(sqlite3 *db)
{
    const int code = sqlite3_extended_errcode(db);
    return code == SQLITE_IOERR_SHMOPEN || code == SQLITE_IOERR_SHMMAP;
}

/* A folder that a virtual machine shares with its host may have no shared memory. Only a running
 * recorder and the live page have readers beside them, and their files are not in such a folder. */
static enum err open_anywhere(struct runfile *r, const char *path)
{
    const enum err err = open_with_schema(r, path, false);
    if (err != ERR_IO || !lacks_shared_memory(r->db)) {
        return err;
    }
    TRY(open_with_schema(r, path, true));

    /* The first attempt left this file, and the exclusive lock shows that nobody uses it. */
    char index[PATH_LEN + 8];
    snprintf(index, sizeof index, "%s-shm", path);
    unlink(index);
    return ERR_OK;
}

static enum err open_for_writing(struct runfile *r, const char *path)
{
    TRY(open_anywhere(r, path));
    if (run_sql(r->db, "SELECT net FROM event LIMIT 0") != ERR_OK) { /* of an older release */
        TRY(run_sql(r->db, "BEGIN;" EVENT_FAULT_COLUMNS(ADD_INTEGER, ADD_TEXT) "COMMIT"));
    }

    if (sqlite3_prepare_v2(r->db,
                           "INSERT INTO event(" EVENT_COLUMN_NAMES
                           ") VALUES(?, ?" EVENT_COLUMNS(MARK, MARK) ")",
                           -1, &r->add_event, NULL) != SQLITE_OK ||
        sqlite3_prepare_v2(r->db,
                           "INSERT INTO leg(device, number, agent, call, direction, from_number,"
                           " to_number, begin_us, answer_us, end_us, held_us, reason, preserved,"
                           " transferred, open, wrapup, received, gap_us, moved_from)"
                           " VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)",
                           -1, &r->add_leg, NULL) != SQLITE_OK ||
        sqlite3_prepare_v2(r->db, "INSERT INTO leg_line VALUES(last_insert_rowid(),?,?,?)", -1,
                           &r->add_line, NULL) != SQLITE_OK) {
        return last_error(r);
    }
    return ERR_OK;
}

enum err runfile_open(const char *path, const struct topology *topology,
                      struct runfile **ret_runfile)
{
    struct runfile *r = memory_new(1, sizeof *r);
    r->topology = topology;

    enum err err = open_for_writing(r, path);
    if (err != ERR_OK) {
        runfile_free(&r);
        return err;
    }

    *ret_runfile = r;
    return ERR_OK;
}

/* URI parameters that keep SQLite from creating files beside the database. The first is safe if
 * there is no WAL, because then there is no writer. The second, with an EXCLUSIVE lock, reads the
 * WAL without a shared-memory index. */
#define URI_IMMUTABLE "?immutable=1"
#define URI_NO_LOCKS  "?vfs=unix-none"

/* Open the database with one of these parameters, or with SQLite's defaults for NULL. */
static enum err open_read_only(struct runfile *r, const char *path, const char *parameters)
{
    char name[3 * PATH_LEN + 32];

    /* Without the empty authority, SQLite would take a leading double slash for that of a host. */
    size_t n = (size_t)snprintf(name, sizeof name, "file:%s", path[0] == '/' ? "//" : "");
    for (; *path != '\0' && n + 4 < sizeof name - sizeof URI_NO_LOCKS; path++) {
        bool plain = *path != '%' && *path != '?' && *path != '#'; /* special in a URI */
        if (plain) {
            name[n++] = *path;
        } else {
            n += (size_t)snprintf(name + n, sizeof name - n, "%%%02x", (unsigned)*path);
        }
    }
    snprintf(name + n, sizeof name - n, "%s", or_empty(parameters));

    sqlite3_close(r->db);
    /* One thread reads, and a lock for each column would take a tenth of its time. */
    const int flags = SQLITE_OPEN_READONLY | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX;
    TRY(database_err(sqlite3_open_v2(name, &r->db, flags, NULL)));
    sqlite3_busy_timeout(r->db, 5000);
    if (parameters != NULL) {
        TRY(run_sql(r->db, "PRAGMA locking_mode = EXCLUSIVE"));
    }

    int version = 0;
    TRY(version_of(r, &version));
    if (version <= 0) {
        return ERR_CORRUPT;
    }
    if (version != VERSION && version != RUNFILE_VERSION_TRIMMED) {
        return ERR_VERSION;
    }
    return ERR_OK;
}

enum err runfile_open_read_only(const char *path, struct runfile **ret_runfile)
{
    char log[PATH_LEN + 8];
    struct stat st;
    if (strlen(path) >= PATH_LEN || stat(path, &st) != 0 || !S_ISREG(st.st_mode)) {
        return ERR_IO;
    }

    struct runfile *r = memory_new(1, sizeof *r);

    snprintf(log, sizeof log, "%s-wal", path);
    bool written = stat(log, &st) == 0 && st.st_size > 0;
    enum err err = open_read_only(r, path, written ? NULL : URI_IMMUTABLE);
    if (err == ERR_IO && written) {
        err = open_read_only(r, path, URI_NO_LOCKS); /* the folder may be read-only */
    }
    if (err != ERR_OK) {
        runfile_free(&r);
        return err;
    }

    *ret_runfile = r;
    return ERR_OK;
}

void runfile_free(struct runfile **runfile)
{
    struct runfile *r = *runfile;
    if (r == NULL) {
        return;
    }

    sqlite3_finalize(r->add_event);
    sqlite3_finalize(r->add_leg);
    sqlite3_finalize(r->add_line);
    sqlite3_close(r->db);
    free(r);
    *runfile = NULL;
}

/* -- Inserting events and legs. -- */

static void bind_text(sqlite3_stmt *s, int n, const char *text)
{
    if (text[0] == '\0') {
        sqlite3_bind_null(s, n);
    } else {
        sqlite3_bind_text(s, n, text, -1, SQLITE_TRANSIENT);
    }
}

static void bind_call(sqlite3_stmt *s, int n, struct call_id call)
{
    char text[CALL_ID_DIGITS + 1];
    bind_text(s, n, call_id_some(call) ? call_id_text(call, text) : "");
}

static void bind_device(const struct topology *t, sqlite3_stmt *s, int n, struct device_id device)
{
    struct device_info info = {0};
    bool known = topology_device(t, device, &info);
    bind_text(s, n, known ? info.name : "");
}

static bool step(sqlite3_stmt *s)
{
    bool done = sqlite3_step(s) == SQLITE_DONE;
    sqlite3_reset(s);
    return done;
}

static bool add_event(struct runfile *r, const struct event *e)
{
    sqlite3_stmt *s = r->add_event;
    char room[CALL_ID_DIGITS + 1];
    int n = 0;
    sqlite3_bind_int64(s, ++n, e->at.us);
    sqlite3_bind_int64(s, ++n, e->wall_us);
#define NUMBER(column, member, type, always) sqlite3_bind_int64(s, ++n, (int64_t)e->member);
#define WORD(column, member, noun) \
    bind_text(s, ++n, EVENT_WORD_##noun(r->topology, e->member, room));
    EVENT_COLUMNS(NUMBER, WORD)
    return step(s);
}

static bool add_leg(struct runfile *r, const struct history_leg *leg)
{
    sqlite3_stmt *s = r->add_leg;
    bind_device(r->topology, s, 1, leg->device);
    bind_text(s, 2, leg->number);
    sqlite3_bind_int64(s, 3, leg->agent.v);
    bind_call(s, 4, leg->call);
    bind_text(s, 5, leg->incoming ? "in" : "out");
    bind_text(s, 6, leg->from);
    bind_text(s, 7, leg->to);

    sqlite3_bind_int64(s, 8, leg->begin_us);
    sqlite3_bind_int64(s, 9, leg->answer_us);
    sqlite3_bind_int64(s, 10, leg->end_us);
    sqlite3_bind_int64(s, 11, leg->held_us);
    bind_text(s, 12, reason_text(leg->reason));
    sqlite3_bind_int(s, 13, leg->preserved);
    sqlite3_bind_int(s, 14, leg->transferred);
    sqlite3_bind_int(s, 15, leg->open);
    bind_text(s, 16, leg->wrapup);
    sqlite3_bind_int64(s, 17, (int64_t)leg->received);
    sqlite3_bind_int64(s, 18, leg->gap_us);
    bind_call(s, 19, leg->moved_from);

    if (!step(s)) {
        return false;
    }

    if (leg->wall_us == 0) {
        return true; /* a simulated leg has no line in a call log */
    }
    sqlite3_bind_int64(r->add_line, 1, (int64_t)leg->life.v);
    sqlite3_bind_int64(r->add_line, 2, (int64_t)leg->seq);
    sqlite3_bind_int64(r->add_line, 3, leg->wall_us);
    return step(r->add_line);
}

enum err runfile_event(struct runfile *r, const struct event *event)
{
    if (!add_event(r, event)) {
        return last_error(r);
    }
    return ERR_OK;
}

enum err runfile_leg(struct runfile *r, const struct history_leg *leg)
{
    if (!add_leg(r, leg)) {
        return last_error(r);
    }
    return ERR_OK;
}

static bool add_line(struct runfile *r, bool is_event, const char *text, size_t n)
{
    struct event event;
    struct history_leg leg;
    if (n == 0) {
        return true; /* a writer adds a newline after a write that may have been torn */
    }

    if (is_event && line_event(r->topology, text, n, &event) == ERR_OK) {
        return add_event(r, &event);
    }
    if (!is_event && line_leg(r->topology, text, n, &leg) == ERR_OK) {
        return add_leg(r, &leg);
    }

    r->unparsed++; /* a line torn by a crash; it shows as a gap in the sequence numbers */
    return true;
}

/* -- Following a file. -- */

static int64_t offset_of(struct runfile *r, const char *path)
{
    sqlite3_stmt *s = NULL;
    int64_t offset = 0;
    if (sqlite3_prepare_v2(r->db, "SELECT offset FROM source WHERE path = ?", -1, &s, NULL) ==
        SQLITE_OK) {
        sqlite3_bind_text(s, 1, path, -1, SQLITE_STATIC);
        if (sqlite3_step(s) == SQLITE_ROW) {
            offset = sqlite3_column_int64(s, 0);
        }
    }
    sqlite3_finalize(s);
    return offset;
}

static bool set_offset(struct runfile *r, const char *path, int64_t offset)
{
    sqlite3_stmt *s = NULL;
    bool done = false;
    if (sqlite3_prepare_v2(r->db, "INSERT OR REPLACE INTO source VALUES(?, ?)", -1, &s, NULL) ==
        SQLITE_OK) {
        sqlite3_bind_text(s, 1, path, -1, SQLITE_STATIC);
        sqlite3_bind_int64(s, 2, offset);
        done = sqlite3_step(s) == SQLITE_DONE;
    }
    sqlite3_finalize(s);
    return done;
}

/* Insert the complete lines of a chunk. Returns the number of bytes consumed. */
static size_t take_lines(struct runfile *r, bool is_event, const char *text, size_t n,
                         uint64_t *lines, bool *good)
{
    size_t begin = 0;
    while (*good && begin < n) {
        const char *end = memchr(text + begin, '\n', n - begin);
        if (end == NULL) {
            break;
        }

        size_t length = (size_t)(end - (text + begin));
        *good = add_line(r, is_event, text + begin, length);
        *lines += length > 0;
        begin += length + 1;
    }
    return begin;
}

static enum err read_new_lines(struct runfile *r, int fd, const char *path, bool is_event,
                               uint64_t *lines)
{
    char *chunk = memory_bytes(CHUNK_BYTES);
    int64_t offset = offset_of(r, path);
    struct stat st;
    bool good = fstat(fd, &st) == 0;
    if (good && st.st_size < offset) {
        offset = 0; /* the file was replaced by a shorter one */
    }

    offset = trimmed_skip(fd, offset);
    while (good) {
        ssize_t n = pread(fd, chunk, CHUNK_BYTES, offset);
        if (n <= 0) {
            good = n == 0;
            break;
        }

        size_t used = take_lines(r, is_event, chunk, (size_t)n, lines, &good);
        if (used == 0 && n == CHUNK_BYTES) {
            /* No valid line is this long. Skip all but one byte, so that the rest of the line is
             * never empty and is counted like a torn line. */
            used = CHUNK_BYTES - 1;
        }

        offset += (int64_t)used;
        if (used == 0) {
            break; /* the last line is not complete yet */
        }
    }

    good = good && set_offset(r, path, offset);
    enum err err = good ? ERR_OK : last_error(r);
    free(chunk);
    return err;
}

/* The lines and the new offset are committed together, so no line is ever inserted twice. */
static enum err read_in_transaction(struct runfile *r, int fd, const char *path, bool is_event,
                                    uint64_t *lines)
{
    TRY(run_sql(r->db, "BEGIN IMMEDIATE"));

    enum err err = read_new_lines(r, fd, path, is_event, lines);
    enum err end = run_sql(r->db, err == ERR_OK ? "COMMIT" : "ROLLBACK");
    if (err != ERR_OK) {
        return err;
    }
    return end;
}

/* The path of a file of one process. false: it is too long. */
static bool path_of(const char *procs, const char *name, const char *file, char ret[PATH_LEN])
{
    return snprintf(ret, PATH_LEN, "%s/%s/%s", procs, name, file) < PATH_LEN;
}

static enum err follow_file(struct runfile *r, const char *procs, const char *name, bool is_event,
                            uint64_t *lines)
{
    char path[PATH_LEN];
    if (!path_of(procs, name, is_event ? "events.jsonl" : "calls.log", path)) {
        return ERR_IO;
    }

    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        if (errno == ENOENT) {
            return ERR_OK;
        }
        return ERR_IO;
    }

    enum err err = ERR_OK;
    if (lseek(fd, 0, SEEK_END) != offset_of(r, path)) {
        err = read_in_transaction(r, fd, path, is_event, lines);
    }
    close(fd);
    return err;
}

/* Any other folder is the user's, such as sub1.bak, and would give each event twice. */
static enum err follow_all(struct runfile *r, const char *procs, uint64_t *lines)
{
    for (uint32_t i = 0; i < r->topology->procs_n; i++) {
        const struct topology_proc *p = &r->topology->procs[i];
        TRY(follow_file(r, procs, p->name, true, lines));
        if (p->kind == PROC_FLEET) {
            TRY(follow_file(r, procs, p->name, false, lines));
        }
    }
    return follow_file(r, procs, "operator", true, lines);
}

enum err runfile_follow(struct runfile *r, const char *procs, uint64_t *ret_lines)
{
    uint64_t lines = 0;
    /* Offsets are stored by path. Resolve it, or a file reached by two paths would be read
     * twice. */
    char *whole = realpath(procs, NULL);
    enum err err = errno == ENOENT ? ERR_OK : ERR_IO;
    if (whole != NULL) {
        err = follow_all(r, whole, &lines);
    }
    free(whole);

    if (ret_lines != NULL) {
        *ret_lines = lines;
    }
    return err;
}

/* -- Call records. -- */

static enum err copy_records(struct runfile *r, const char *procs, const char *logger,
                             uint64_t *lines)
{
    char path[PATH_LEN], late[PATH_LEN];
    if (!path_of(procs, logger, "icm.db", path) ||
        !path_of(procs, logger, "icm.db" RUNFILE_LATE, late)) {
        return ERR_IO;
    }
    if (access(path, F_OK) != 0) {
        return errno == ENOENT ? ERR_OK : ERR_IO;
    }
    if (access(late, F_OK) == 0) {
        return ERR_OK;
    }

    sqlite3_stmt *s = NULL;
    if (sqlite3_prepare_v2(r->db, "ATTACH ? AS icm", -1, &s, NULL) != SQLITE_OK) {
        return last_error(r);
    }
    sqlite3_bind_text(s, 1, path, -1, SQLITE_STATIC);
    enum err err = database_err(sqlite3_step(s));
    sqlite3_finalize(s);
    if (err != ERR_OK) {
        return err;
    }

    /* The rows of both controller sides go into one table. An added column, Logger, holds the name
     * of the side. */
    char sql[256 + TRIMMED_SQL_LEN];
    sqlite3_snprintf(sizeof sql, sql,
                     "%s SELECT *, %Q AS Logger FROM icm.Termination_Call_Detail%s",
                     *lines == 0 ? "CREATE TABLE tcd AS" : "INSERT INTO tcd", logger, r->records);
    err = run_sql(r->db, sql);
    enum err detached = run_sql(r->db, "DETACH icm");
    *lines += err == ERR_OK;
    if (err != ERR_OK) {
        return err;
    }
    return detached;
}

enum err runfile_records(struct runfile *r, const char *dir)
{
    return runfile_records_where(r, dir, "");
}

enum err runfile_records_where(struct runfile *r, const char *dir, const char *clause)
{
    uint64_t databases = 0;
    char n[32];
    r->records = clause;
    TRY(run_sql(r->db, "DROP TABLE IF EXISTS tcd"));

    char procs[PATH_LEN];
    snprintf(procs, sizeof procs, "%s/proc", dir);
    for (uint32_t i = 0; i < r->topology->procs_n; i++) {
        if (r->topology->procs[i].kind == PROC_ICM) {
            TRY(copy_records(r, procs, r->topology->procs[i].name, &databases));
        }
    }

    snprintf(n, sizeof n, "%llu", (unsigned long long)databases);
    return runfile_meta_set(r, RUNFILE_META_LOGGERS, n);
}

enum err runfile_meta_set(struct runfile *r, const char *key, const char *value)
{
    sqlite3_stmt *s = NULL;
    bool done = false;
    if (sqlite3_prepare_v2(r->db, "INSERT OR REPLACE INTO meta VALUES(?, ?)", -1, &s, NULL) ==
        SQLITE_OK) {
        sqlite3_bind_text(s, 1, key, -1, SQLITE_STATIC);
        sqlite3_bind_text(s, 2, value, -1, SQLITE_STATIC);
        done = sqlite3_step(s) == SQLITE_DONE;
    }
    enum err err = done ? ERR_OK : last_error(r);
    sqlite3_finalize(s);
    return err;
}

enum err runfile_copy(struct runfile *r, const char *path)
{
    char *sql = sqlite3_mprintf("VACUUM INTO %Q", path);
    const enum err err = sql != NULL ? run_sql(r->db, sql) : ERR_MEMORY;
    sqlite3_free(sql);
    return err;
}

static enum err keep_promises(struct runfile *r, const struct promise *promises, size_t n)
{
    char *text = promises_write(promises, n);
    enum err err = runfile_meta_set(r, PROMISES, text);
    free(text);
    return err;
}

static enum err keep_json(struct runfile *r, const char *key, const json_t *value_or_null)
{
    char *text = NULL;
    if (value_or_null != NULL) {
        text = json_dumps(value_or_null, JSON_COMPACT);
    }

    enum err err = runfile_meta_set(r, key, or_empty(text));
    free(text);
    return err;
}

enum err runfile_rehearsal_keep(struct runfile *r, const struct runfile_scenario *what)
{
    char seed[32], from[32], delivered[32];
    snprintf(seed, sizeof seed, "%llu", (unsigned long long)what->seed);
    snprintf(from, sizeof from, "%lld", (long long)what->from_us);
    snprintf(delivered, sizeof delivered, "%lld", (long long)what->delivered_us);

    TRY(runfile_meta_set(r, RUNFILE_META_REHEARSED, from));
    TRY(runfile_meta_set(r, RUNFILE_META_DELIVERED, delivered));
    TRY(runfile_meta_set(r, "scenario", or_empty(what->scenario)));
    TRY(runfile_meta_set(r, "title", or_empty(what->title)));
    TRY(runfile_meta_set(r, RUNFILE_META_SITE, or_empty(what->site)));
    TRY(runfile_meta_set(r, RUNFILE_META_BUILD, or_empty(what->build)));
    TRY(keep_promises(r, what->promises, what->promises_n));
    TRY(keep_json(r, STEPS, what->steps));
    TRY(keep_json(r, ERRORS, what->errors));
    return runfile_meta_set(r, "seed", seed);
}

char *runfile_meta_copy(struct runfile *r, const char *key)
{
    sqlite3_stmt *s = NULL;
    char *value = NULL;
    if (sqlite3_prepare_v2(r->db, "SELECT value FROM meta WHERE key = ?", -1, &s, NULL) ==
        SQLITE_OK) {
        sqlite3_bind_text(s, 1, key, -1, SQLITE_STATIC);
        if (sqlite3_step(s) == SQLITE_ROW && sqlite3_column_text(s, 0) != NULL) {
            value = memory_string((const char *)sqlite3_column_text(s, 0));
        }
    }
    sqlite3_finalize(s);
    return value;
}

const char *runfile_meta(struct runfile *r, const char *key, char ret_value[RUNFILE_META_LEN])
{
    char *value = runfile_meta_copy(r, key);
    snprintf(ret_value, RUNFILE_META_LEN, "%s", or_empty(value));
    free(value);
    return ret_value;
}

int64_t runfile_meta_number(struct runfile *r, const char *key, int64_t none)
{
    char text[RUNFILE_META_LEN];
    return runfile_meta(r, key, text)[0] != '\0' ? strtoll(text, NULL, 10) : none;
}

bool runfile_promises(struct runfile *r, struct promise ret_promises[PROMISES_MAX], size_t *ret_n)
{
    char *text = runfile_meta_copy(r, PROMISES);
    bool kept = text != NULL && promises_read(text, ret_promises, ret_n);
    free(text);
    return kept;
}

static json_t *meta_json(struct runfile *r, const char *key)
{
    char *text = runfile_meta_copy(r, key);
    json_t *value = NULL;
    if (text != NULL && text[0] != '\0') {
        value = json_loads(text, 0, NULL);
    }
    free(text);
    return value;
}

json_t *runfile_steps(struct runfile *r)
{
    return meta_json(r, STEPS);
}

json_t *runfile_errors(struct runfile *r)
{
    return meta_json(r, ERRORS);
}

json_t *runfile_programs(struct runfile *r)
{
    return meta_json(r, PROGRAMS);
}

enum err runfile_programs_keep(struct runfile *r, const json_t *programs)
{
    return keep_json(r, PROGRAMS, programs);
}

uint64_t runfile_unparsed_lines(const struct runfile *r)
{
    return r->unparsed;
}

sqlite3 *runfile_db(struct runfile *r)
{
    return r->db;
}
