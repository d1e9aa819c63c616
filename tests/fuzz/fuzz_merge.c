/* Fuzzes a second import with any text as the user's topology, and as the user's table of devices.
 * Merging the same import once more must change nothing. */
#include "cluster/site/device_rows.h"
#include "cluster/site/merge.h"
#include "cluster/site/yaml_edit.h"
#include "node/base/memory.h"
#include "tests/fuzz/tape.h"

#define BASE  "guessed: [places]\n# old\ng: [{name: a, m: [x]}, {name: b}]\nt: {u: 1, v: 1}\n"
#define FRESH "guessed: [links]\n# new\ng: [{name: a, m: [y], p: 1}, {name: c}]\nt: {v: 2}\nz: 1\n"

static void merge_file(struct yaml_file *file)
{
    const struct merge_trio t = {yaml_edit_parse(BASE), yaml_edit_tree(file),
                                 yaml_edit_parse(FRESH)};
    json_t *changes = json_array();
    json_t *once = merge_topology(t, changes);
    json_t *twice = merge_topology((struct merge_trio){t.base, once, t.fresh}, changes);
    ASSERT(json_equal(once, twice));

    char *text = yaml_edit_apply(file, once);
    if (text != NULL) {
        free(merge_comments(BASE, text, FRESH));
    }
    free(text);

    json_t *const all[] = {t.base, t.mine, t.fresh, changes, once, twice};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        json_decref(all[i]);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = memory_new(size + 1, 1);
    memcpy(text, data, size);

    struct yaml_file file;
    if (yaml_file_open_text(&file, "mine", text, NULL) == ERR_OK) {
        merge_file(&file);
    }
    yaml_file_close(&file);

    char why[CSV_TABLE_WHY_LEN];
    json_t *headings = json_object();
    json_t *rows = device_rows_read("mine", text, size, headings, why);
    free(device_rows_text(rows, headings));

    json_decref(rows);
    json_decref(headings);
    free(text);
    return 0;
}
