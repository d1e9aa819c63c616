/* Fuzzes the import of Unified CM's export (tests/unit/support/export_text.h has the form of the
 * input). An export is refused with a reason, or gives a topology that loads. */
#include "cluster/site/assumption_notes.h"
#include "node/base/memory.h"
#include "tests/fuzz/tape.h"
#include "tests/unit/support/export_text.h"

/* Any text may be a topology file with comments. */
static void parse_comments(const uint8_t *data, size_t size)
{
    char *text = memory_new(size + 1, 1);
    memcpy(text, data, size);
    json_decref(assumption_notes_parse(text));
    free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct export_text x = {.anonymous = size % 4 == 0};
    if (!export_text_import(&x, (const char *)data, size)) {
        ASSERT(x.why[0] != '\0');
    }
    export_text_deinit(&x);

    parse_comments(data, size);
    return 0;
}
