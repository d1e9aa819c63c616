#include "node/database/database.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <fcntl.h>

#define PAGE 4096

static char dir[64], path[128];

static int setup(void **)
{
    small_folder(dir, sizeof dir);
    snprintf(path, sizeof path, "%s/some.db", dir);
    return 0;
}

static int teardown(void **)
{
    small_remove(dir);
    return 0;
}

static sqlite3 *open_db(const char *vfs)
{
    sqlite3 *db = NULL;
    assert_int_equal(sqlite3_open_v2(path, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, vfs),
                     SQLITE_OK);
    return db;
}

/* Create a table that spans many pages. */
static void fill(void)
{
    sqlite3 *db = open_db(NULL);
    assert_int_equal(sqlite3_exec(db,
                                  "CREATE TABLE t (a); WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL "
                                  "SELECT i + 1 FROM n WHERE i < 1000) INSERT INTO t SELECT "
                                  "randomblob(100) FROM n",
                                  NULL, NULL, NULL),
                     SQLITE_OK);
    sqlite3_close(db);
}

TEST_WITH(test_database__only_corrupt_and_notadb_count_as_damage, setup, teardown)
{
    assert_int_equal(database_err(SQLITE_OK), ERR_OK);
    assert_int_equal(database_err(SQLITE_ROW), ERR_OK);
    assert_int_equal(database_err(SQLITE_DONE), ERR_OK);
    assert_int_equal(database_err(SQLITE_BUSY), ERR_TIMEOUT);
    assert_int_equal(database_err(SQLITE_BUSY_SNAPSHOT), ERR_TIMEOUT);
    assert_int_equal(database_err(SQLITE_FULL), ERR_FULL);
    assert_int_equal(database_err(SQLITE_IOERR_NOMEM), ERR_MEMORY);

    for (int code = 1; code < 256; code++) {
        bool damage = code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
        assert_int_equal(database_err(code) == ERR_CORRUPT, damage);
    }
}

TEST_WITH(test_database__pages_that_contradict_each_other_are_damage, setup, teardown)
{
    const uint8_t junk[16] = {0xff, 0xff, 0xff, 0xff, 0xff, 0xff};
    char why[128];
    fill();

    sqlite3 *db = open_db(NULL);
    assert_int_equal(database_check(db, why, sizeof why), ERR_OK);
    assert_string_equal(why, "");
    sqlite3_close(db);

    int fd = open(path, O_WRONLY);
    assert_int_equal(pwrite(fd, junk, sizeof junk, 3 * PAGE), sizeof junk);
    close(fd);

    db = open_db(NULL);
    assert_int_equal(database_check(db, why, sizeof why), ERR_CORRUPT);
    assert_string_equal(why, "its pages contradict each other");
    sqlite3_close(db);
}

TEST_WITH(test_database__a_lock_does_not_count_as_damage, setup, teardown)
{
    char why[128];
    fill();
    sqlite3 *theirs = open_db(NULL);
    sqlite3 *ours = open_db(NULL);
    assert_int_equal(sqlite3_exec(theirs, "BEGIN EXCLUSIVE", NULL, NULL, NULL), SQLITE_OK);

    assert_int_equal(database_check(ours, why, sizeof why), ERR_TIMEOUT);
    assert_string_equal(why, "database is locked");

    sqlite3_close(ours);
    sqlite3_close(theirs);
}

/* -- An SQLite VFS that fails to read one page. -- */

static sqlite3_vfs failing;
static sqlite3_io_methods failing_methods;
static const sqlite3_io_methods *real_methods;

static int failing_read(sqlite3_file *file, void *to, int amount, sqlite3_int64 from)
{
    return from == 5 * PAGE ? SQLITE_IOERR_READ : real_methods->xRead(file, to, amount, from);
}

static int failing_open(sqlite3_vfs *, const char *name, sqlite3_file *file, int flags, int *out)
{
    sqlite3_vfs *real = sqlite3_vfs_find(NULL);
    int code = real->xOpen(real, name, file, flags, out);

    if (code == SQLITE_OK && (flags & SQLITE_OPEN_MAIN_DB) != 0) {
        real_methods = file->pMethods;
        failing_methods = *real_methods;
        failing_methods.xRead = failing_read;
        failing_methods.xFetch = NULL;
        failing_methods.iVersion = 2;
        file->pMethods = &failing_methods;
    }
    return code;
}

TEST_WITH(test_database__a_read_error_does_not_count_as_damage, setup, teardown)
{
    char why[128];
    fill();

    failing = *sqlite3_vfs_find(NULL);
    failing.zName = "failing";
    failing.xOpen = failing_open;
    assert_int_equal(sqlite3_vfs_register(&failing, 0), SQLITE_OK);

    sqlite3 *db = open_db("failing");
    assert_int_equal(database_check(db, why, sizeof why), ERR_IO);
    assert_string_equal(why, "a page cannot be read");

    sqlite3_close(db);
    sqlite3_vfs_unregister(&failing);
}
