#include "cluster/terminal/columns.h"

#include "node/base/err.h"

#include <stdio.h>
#include <string.h>

#define HEAD_LEN 32

#define ROW(name, head, text) [COLUMN_##name] = {head, text},
static const struct row {
    const char *marked, *meaning;
} rows[] = {COLUMN_MAP(ROW)};
#undef ROW

static const struct row *row_of(enum column column)
{
    ASSERT(column > COLUMN_END && column < COLUMN_COUNT);
    return &rows[column];
}

bool columns_right(enum column column)
{
    return strchr(row_of(column)->marked, '>') != NULL;
}

bool columns_breaks(enum column column)
{
    return strchr(row_of(column)->marked, '~') != NULL;
}

const char *columns_head(enum column column)
{
    static char heads[COLUMN_COUNT][HEAD_LEN];
    const char *marked = row_of(column)->marked;
    snprintf(heads[column], HEAD_LEN, "%.*s", (int)strcspn(marked, ">~"), marked);
    return heads[column];
}

const char *columns_meaning(enum column column)
{
    return row_of(column)->meaning;
}
