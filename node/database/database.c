#include "node/database/database.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum err database_err(int code)
{
    switch (code & 0xff) { /* the low byte is the primary result code */
    case SQLITE_OK:
    case SQLITE_ROW:
    case SQLITE_DONE:
        return ERR_OK;
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
        return ERR_CORRUPT;
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
        return ERR_TIMEOUT;
    case SQLITE_FULL:
        return ERR_FULL;
    case SQLITE_NOMEM:
        return ERR_MEMORY;
    default:
        return code == SQLITE_IOERR_NOMEM ? ERR_MEMORY : ERR_IO;
    }
}

/* Classify a complaint of quick_check. If it could not read a page, its text has the reason, which
 * may be an I/O error rather than damage. */
static enum err page_err(const char *answer)
{
    static const char words[] = "unable to get the page. error code=";
    const char *at = strstr(answer, words);
    if (at == NULL) {
        return ERR_CORRUPT;
    }

    enum err err = database_err((int)strtol(at + strlen(words), NULL, 10));
    return err != ERR_OK ? err : ERR_CORRUPT;
}

static const char *describe(sqlite3 *db, enum err err, const char *answer)
{
    if (err == ERR_OK) {
        return "";
    }
    if (answer == NULL) {
        return sqlite3_errmsg(db);
    }
    return err == ERR_CORRUPT ? "its pages contradict each other" : "a page cannot be read";
}

/* Uses the PRAGMA statement, not its table-valued function, because SQLite 3.46 takes the
 * function's argument for a table name. */
enum err database_check(sqlite3 *db, char *ret_why, size_t size)
{
    sqlite3_stmt *s = NULL;
    int code = sqlite3_prepare_v2(db, "PRAGMA quick_check(1)", -1, &s, NULL);
    if (code == SQLITE_OK) {
        code = sqlite3_step(s);
    }

    enum err err = database_err(code);
    const char *answer = code == SQLITE_ROW ? (const char *)sqlite3_column_text(s, 0) : NULL;
    if (code == SQLITE_ROW && answer == NULL) {
        err = ERR_MEMORY;
    } else if (code == SQLITE_ROW && strcmp(answer, "ok") != 0) {
        err = page_err(answer);
    }

    snprintf(ret_why, size, "%s", describe(db, err, answer));
    sqlite3_finalize(s);
    return err;
}
