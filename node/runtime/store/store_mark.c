#include "node/runtime/store/store_mark.h"

#include "node/base/plant.h"
#include "node/base/wiped.h"
#include "node/database/database.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/store/store.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#define FORMAT   1
#define LINE_LEN 64
#define SQL_LEN  256

#define SYNC_EVERY_MS 500

/* All zero: there is no mark, as before the first start. */
struct place {
    uint64_t mark, commits, next;
};

static enum err report(const char *dir, enum err err)
{
    log_line(LOG_ERROR, "event=state_unusable path=%s/" WIPED_REACHED_FILE " reason=\"%s\"", dir,
             err == ERR_VERSION ? "it has a format that this release does not know"
                                : strerror(errno));
    return err;
}

static enum err report_database(sqlite3 *db, int code)
{
    log_line(LOG_ERROR, "event=store_unusable reason=\"%s\"", sqlite3_errmsg(db));
    return database_err(code);
}

/* -- The file. -- */

/* ERR_CORRUPT: it is damaged. */
static enum err read_file(const char *dir, struct place *ret)
{
    char path[WHOLE_FILE_PATH_LEN];
    char *text = NULL;
    size_t length = 0;
    snprintf(path, sizeof path, "%s/" WIPED_REACHED_FILE, dir);

    *ret = (struct place){0};
    const enum err err = whole_file_read(path, &text, &length);
    if (err != ERR_OK) {
        return err == ERR_UNKNOWN ? ERR_OK : err;
    }

    char *at = text;
    const uint64_t format = strtoull(at, &at, 10);
    ret->mark = strtoull(at, &at, 16);
    ret->commits = strtoull(at, &at, 16);
    ret->next = strtoull(at, &at, 16);
    const bool whole = format == FORMAT && *at == '\n';
    free(text);

    if (format > FORMAT) {
        return ERR_VERSION;
    }
    return whole ? ERR_OK : ERR_CORRUPT;
}

/* The line has one length, so it covers the last one. */
static bool write_file(int fd, struct place p)
{
    char line[LINE_LEN];
    const int n = snprintf(line, sizeof line, "%d %016" PRIx64 " %016" PRIx64 " %016" PRIx64 "\n",
                           FORMAT, p.mark, p.commits, p.next);
    return pwrite(fd, line, (size_t)n, 0) == n;
}

static bool sync_folder(const char *dir)
{
    const int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool synced = fd >= 0 && fsync(fd) == 0;
    if (fd >= 0) {
        close(fd);
    }
    return synced;
}

/* -- The database. -- */

/* A database of a release before 2.1 has no table. */
static enum err read_table(sqlite3 *db, struct place *ret)
{
    sqlite3_stmt *s = NULL;
    *ret = (struct place){0};
    int code = sqlite3_prepare_v2(db, "SELECT Mark, Commits FROM Mark", -1, &s, NULL);
    if (code == SQLITE_ERROR) {
        return ERR_OK;
    }

    if (code == SQLITE_OK) {
        code = sqlite3_step(s);
    }
    if (code == SQLITE_ROW) {
        ret->mark = (uint64_t)sqlite3_column_int64(s, 0);
        ret->commits = (uint64_t)sqlite3_column_int64(s, 1);
    }
    const enum err err = database_err(code) == ERR_OK ? ERR_OK : report_database(db, code);
    sqlite3_finalize(s);
    return err;
}

static enum err write_table(sqlite3 *db, uint64_t mark)
{
    char sql[SQL_LEN];
    snprintf(sql, sizeof sql,
             "BEGIN IMMEDIATE; CREATE TABLE IF NOT EXISTS Mark (Mark INTEGER, Commits INTEGER);"
             "DELETE FROM Mark; INSERT INTO Mark VALUES (%" PRId64 ", 0); COMMIT",
             (int64_t)mark);
    const int code = sqlite3_exec(db, sql, NULL, NULL, NULL);
    return code == SQLITE_OK ? ERR_OK : report_database(db, code);
}

/* -- The check. -- */

static bool is_current(struct place inside, struct place outside)
{
    if (outside.next != 0 && inside.mark == outside.next) {
        return true;
    }
    return inside.mark == outside.mark && inside.commits >= outside.commits;
}

/* The command has found the whole folder old, or the user has chosen to go on with the copy. */
static enum err accept_known_loss(const char *dir)
{
    if (state_marker_exists(dir, WIPED_FILE)) {
        return ERR_OK;
    }
    if (!state_marker_exists(dir, WIPED_ABSTAINS_FILE)) {
        return ERR_CORRUPT;
    }

    TRY(state_marker_set(dir, WIPED_OLD_FILE));
    return state_marker_set(dir, WIPED_FILE);
}

enum err store_mark_check(sqlite3 *db, const char *dir, const char *file)
{
    struct place inside, outside;
    TRY(read_table(db, &inside));

    enum err err = read_file(dir, &outside);
    if (err == ERR_CORRUPT || (err == ERR_OK && is_current(inside, outside))) {
        return ERR_OK; /* a damaged file says nothing, and is written anew */
    }
    if (err != ERR_OK) {
        return report(dir, err);
    }

    err = accept_known_loss(dir);
    if (err == ERR_CORRUPT) {
        log_line(LOG_ERROR,
                 "event=store_old_copy path=%s/%s reason=\"it is not the database that the process "
                 "last left, so records are missing, and their keys would be used again\" "
                 "remedy=\"put its own back, with any %s-wal; or give those records up, as below\"",
                 dir, file, file);
        log_next("touch '%s/" WIPED_ABSTAINS_FILE "'", log_quote(dir).text);
    }
    return err;
}

/* -- Marking. -- */

/* The process may be killed at any point, so both marks are valid while the database changes. */
enum err store_mark_init(struct store_mark *m, sqlite3 *db, const char *dir)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" WIPED_REACHED_FILE, dir);
    *m = (struct store_mark){.fd = -1};

    struct place before;
    TRY(read_table(db, &before));
    if (getrandom(&m->mark, sizeof m->mark, 0) != sizeof m->mark) {
        return report(dir, ERR_IO);
    }
    m->mark |= 1;
    before.next = m->mark;

    m->fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (m->fd < 0 || !write_file(m->fd, before) || fdatasync(m->fd) != 0 || !sync_folder(dir)) {
        return report(dir, ERR_IO);
    }
    TRY(write_table(db, m->mark));
    if (!write_file(m->fd, (struct place){.mark = m->mark}) || fdatasync(m->fd) != 0) {
        return report(dir, ERR_IO);
    }

    m->count = store_prepare(db, "UPDATE Mark SET Commits = Commits + 1");
    return m->count != NULL ? ERR_OK : ERR_IO;
}

void store_mark_deinit(struct store_mark *m)
{
    sqlite3_finalize(m->count);
    if (m->fd >= 0) {
        close(m->fd);
    }
    *m = (struct store_mark){.fd = -1};
}

bool store_mark_count(struct store_mark *m)
{
    return store_step(m->count);
}

void store_mark_committed(struct store_mark *m)
{
    m->commits++;

    /* With the planted bug, a check must find the lost commits, and not the next start. */
    if (PLANTED(DB_NOSYNC)) {
        return;
    }

    /* A failure leaves an earlier count, which is safe. */
    const struct instant now = loop_now();
    if (write_file(m->fd, (struct place){.mark = m->mark, .commits = m->commits}) &&
        instant_reached(now, m->sync_at)) {
        m->sync_at = instant_add(now, duration_ms(SYNC_EVERY_MS));
        (void)fdatasync(m->fd);
    }
}
