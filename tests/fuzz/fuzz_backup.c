/* Fuzzes the reader of backups. What it accepts must be the same after it has been written and read
 * again, and a refusal must give a reason. */
#include "cluster/lab/state/backup.h"
#include "tests/fuzz/tape.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct backup first, again;
    char why[BACKUP_WHY_LEN] = "";
    if (!backup_parse((const char *)data, size, why, &first)) {
        ASSERT(why[0] != '\0');
        return 0;
    }

    char *text = backup_format(&first);
    const bool readable = backup_parse(text, strlen(text), why, &again);
    free(text);

    ASSERT(readable);
    ASSERT(backup_differences(&first, &again) == 0);
    return 0;
}
