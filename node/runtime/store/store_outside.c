#include "node/runtime/store/store_outside.h"

#include <sqlite3.h>
#include <string.h>

static sqlite3_vfs *plain;

static int open_file(sqlite3_vfs *, const char *path, sqlite3_file *file, int flags, int *ret_flags)
{
    if ((flags & SQLITE_OPEN_WAL) != 0 &&
        strncmp(path, STORE_OUTSIDE "/", strlen(STORE_OUTSIDE "/")) == 0) {
        path += strlen(STORE_OUTSIDE);
    }
    return plain->xOpen(plain, path, file, flags, ret_flags);
}

const char *store_outside_vfs(void)
{
    static sqlite3_vfs own;
    if (plain == NULL) {
        plain = sqlite3_vfs_find(NULL);
        own = *plain;
        own.zName = "rehome";
        own.xOpen = open_file;
        (void)sqlite3_vfs_register(&own, 0); /* sqlite3_open_v2 fails if this did */
    }
    return own.zName;
}
