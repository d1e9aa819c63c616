#include "node/runtime/store/rescue.h"

#include "node/base/checksum.h"

#include <stdio.h>
#include <string.h>

#define SQL_LEN     1024
#define TABLE_NAMES "SELECT name FROM sqlite_schema WHERE type = 'table'"

/* Whether the row's Item matches the Checksum in the next column. A row without an Item passes. */
static bool checksum_matches(sqlite3_stmt *row, int columns)
{
    for (int i = 0; i + 1 < columns; i++) {
        if (strcmp(sqlite3_column_name(row, i), "Item") == 0) {
            const void *item = sqlite3_column_blob(row, i);
            size_t len = (size_t)sqlite3_column_bytes(row, i);
            return sqlite3_column_int64(row, i + 1) ==
                   (int64_t)checksum_bytes(CHECKSUM_BEGIN, item, len);
        }
    }
    return true;
}

static bool put_row(sqlite3_stmt *put, sqlite3_stmt *row, int columns)
{
    for (int i = 0; i < columns; i++) {
        sqlite3_bind_value(put, i + 1, sqlite3_column_value(row, i));
    }
    bool done = sqlite3_step(put) == SQLITE_DONE;
    sqlite3_reset(put);
    return done;
}

enum end { REACHED, DAMAGED, UNWRITABLE };

static enum end copy(sqlite3 *damaged, const char *select, sqlite3_stmt *put, uint64_t *rows)
{
    sqlite3_stmt *s = NULL;
    int columns = sqlite3_bind_parameter_count(put);
    if (sqlite3_prepare_v2(damaged, select, -1, &s, NULL) != SQLITE_OK ||
        sqlite3_column_count(s) != columns) {
        sqlite3_finalize(s);
        return DAMAGED;
    }

    int code = SQLITE_ROW;
    bool written = true;
    while (written && (code = sqlite3_step(s)) == SQLITE_ROW) {
        if (checksum_matches(s, columns)) {
            written = put_row(put, s, columns);
            *rows += written;
        }
    }
    sqlite3_finalize(s);

    if (!written) {
        return UNWRITABLE;
    }
    return code == SQLITE_DONE ? REACHED : DAMAGED;
}

/* Prepare "INSERT OR REPLACE INTO table VALUES (?,?,…)" for all columns of the table. */
static sqlite3_stmt *prepare_insert(sqlite3 *fresh, const char *table)
{
    char sql[SQL_LEN];
    sqlite3_stmt *s = NULL;
    snprintf(sql, sizeof sql, "SELECT * FROM \"%s\"", table);
    int columns = 0;
    if (sqlite3_prepare_v2(fresh, sql, -1, &s, NULL) == SQLITE_OK) {
        columns = sqlite3_column_count(s);
    }
    sqlite3_finalize(s);
    s = NULL;

    int n = snprintf(sql, sizeof sql, "INSERT OR REPLACE INTO \"%s\" VALUES (?", table);
    for (int i = 1; i < columns && n < SQL_LEN - 4; i++) {
        n += snprintf(sql + n, sizeof sql - (size_t)n, ",?");
    }
    snprintf(sql + n, sizeof sql - (size_t)n, ")");

    if (sqlite3_prepare_v2(fresh, sql, -1, &s, NULL) != SQLITE_OK) {
        return NULL;
    }
    return s;
}

static bool copy_table(sqlite3 *damaged, sqlite3 *fresh, const char *table, uint64_t *rows)
{
    char sql[SQL_LEN];
    sqlite3_stmt *put = prepare_insert(fresh, table);
    if (put == NULL) {
        return false;
    }

    snprintf(sql, sizeof sql, "SELECT * FROM \"%s\"", table);
    enum end end = copy(damaged, sql, put, rows);
    if (end == DAMAGED) {
        /* Read backwards, to reach the rows after the damage. */
        snprintf(sql, sizeof sql, "SELECT * FROM \"%s\" ORDER BY rowid DESC", table);
        end = copy(damaged, sql, put, rows);
    }

    sqlite3_finalize(put);
    return end != UNWRITABLE;
}

bool rescue_rows(sqlite3 *damaged, sqlite3 *fresh, uint64_t *ret_rows)
{
    sqlite3_stmt *tables = NULL;
    *ret_rows = 0;
    bool good = sqlite3_prepare_v2(fresh, TABLE_NAMES, -1, &tables, NULL) == SQLITE_OK;
    while (good && sqlite3_step(tables) == SQLITE_ROW) {
        good = copy_table(damaged, fresh, (const char *)sqlite3_column_text(tables, 0), ret_rows);
    }
    sqlite3_finalize(tables);
    return good;
}
