#include "cluster/site/import_again.h"

#include "cluster/site/device_rows.h"
#include "cluster/site/import_names.h"
#include "cluster/site/import_record.h"
#include "cluster/site/site_model.h"
#include "cluster/site/yaml_edit.h"
#include "cluster/terminal/outcome.h"
#include "node/base/memory.h"
#include "node/base/number.h"

#include <stdlib.h>
#include <string.h>

#define SHOWN_MAX 12 /* changes of one list */
#define MEND      "correct it, or " IMPORT_FILES_ANOTHER

/* -- Reading -- */

/* `text` is a table that an import wrote. */
static json_t *rows_of(const char *text, json_t *headings)
{
    char why[CSV_TABLE_WHY_LEN];
    return device_rows_read("", text, strlen(text), headings, why);
}

static bool read_record(struct import_again *again, const char *text)
{
    again->record = import_record_parse(text);
    if (again->record == NULL) {
        return false;
    }

    json_t *headings = json_object();
    again->topology.base = yaml_edit_parse(import_record_get(again->record, "topology"));
    again->rows.base = rows_of(import_record_get(again->record, "devices"), headings);
    json_decref(headings);
    return json_is_object(again->topology.base) && again->rows.base != NULL;
}

/* A row of the import replaces the user's, unless only the user's has an agent. */
static void remember(json_t *earlier, const json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        const char *name = device_rows_cell(row, "name");
        if (json_object_get(row, "agent") != NULL ||
            json_object_get(json_object_get(earlier, name), "agent") == NULL) {
            json_object_set(earlier, name, row);
        }
    }
}

int import_again_open(struct import_again *again, const struct import_files *files)
{
    const struct import_file *devices = &files->at[IMPORT_FILE_DEVICES];
    const char *path = files->at[IMPORT_FILE_TOPOLOGY].path;
    if (!read_record(again, files->at[IMPORT_FILE_RECORD].old)) {
        return outcome_error(OUTCOME_DATA, IMPORT_FILES_ANOTHER,
                             "%s is damaged or of a later release, so your edits cannot be told "
                             "from the earlier import",
                             files->at[IMPORT_FILE_RECORD].path);
    }

    if (yaml_file_open(&again->file, path, stderr) != ERR_OK) {
        return outcome_error(OUTCOME_CONFIG, MEND, "%s cannot be read, so no file was changed",
                             path);
    }
    again->topology.mine = yaml_edit_tree(&again->file);
    if (strcmp(device_rows_cell(again->topology.mine, "devices"),
               devices->path + files->folder_length) != 0) {
        return outcome_error(OUTCOME_EXISTS, IMPORT_FILES_ANOTHER,
                             "%s is there already, and its devices are not those of %s", path,
                             devices->path);
    }

    char why[CSV_TABLE_WHY_LEN];
    again->headings = json_object();
    again->rows.mine =
        device_rows_read(devices->path, devices->old, devices->old_length, again->headings, why);
    if (again->rows.mine == NULL) {
        return outcome_error(OUTCOME_CONFIG, MEND, "%s", why);
    }

    again->earlier = json_object();
    remember(again->earlier, again->rows.mine);
    remember(again->earlier, again->rows.base);
    return OUTCOME_DONE;
}

static const json_t *publisher_of(const json_t *topology)
{
    const json_t *nodes = json_object_get(topology, "nodes");
    for (size_t i = 0; i < json_array_size(nodes); i++) {
        const json_t *node = json_array_get(nodes, i);
        if (strcmp(device_rows_cell(node, "role"), "publisher") == 0) {
            return node;
        }
    }
    return NULL;
}

const char *import_again_settled_publisher(const struct import_again *again)
{
    const json_t *base = publisher_of(again->topology.base);
    if (base == NULL || merge_is_guessed(publisher_of(again->topology.mine), GUESS_ROLE)) {
        return NULL;
    }
    return device_rows_cell(base, "name");
}

static bool is_settled(const struct import_again *again, enum guess guess)
{
    return merge_is_guessed(again->topology.base, guess) &&
           !merge_is_guessed(again->topology.mine, guess);
}

/* The rows of the earlier import by their names, and the names that the export's devices get. */
struct finder {
    json_t *rows;
    struct import_names names;
};

/* NULL if the earlier import lacked the device. Call it in the order in which a plan names them. */
static const json_t *earlier_row(struct finder *f, const struct site_export *e,
                                 enum export_kind kind, uint32_t row)
{
    char stand_in[NAME_LEN];
    snprintf(stand_in, sizeof stand_in, "%s%u", kind == EXPORT_PHONES ? "phone" : "gateway",
             row + 1);
    return json_object_get(f->rows,
                           import_names_of(&f->names, site_export_name(e, kind, row), stand_in));
}

static uint8_t *earlier_seats(struct finder *f, const struct site_export *e)
{
    uint8_t *seats = memory_new(site_export_count(e, EXPORT_PHONES) + 1, sizeof *seats);
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        const char *cell = device_rows_cell(earlier_row(f, e, EXPORT_PHONES, i), "pair");
        uint64_t pair = 0;
        if (number_read(cell, SITE_MODEL_FIRST_PAIR + IMPORT_PAIRS_MAX - 1, &pair) &&
            pair >= SITE_MODEL_FIRST_PAIR) {
            seats[i] = (uint8_t)(pair - SITE_MODEL_FIRST_PAIR + 1);
        }
    }
    return seats;
}

static bool *earlier_callers(struct finder *f, const struct site_export *e)
{
    bool *callers = memory_new(site_export_count(e, EXPORT_TRUNKS) + 1, sizeof *callers);
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_TRUNKS); i++) {
        const json_t *row = earlier_row(f, e, EXPORT_TRUNKS, i);
        callers[i] = json_object_get(row, "channels") != NULL;
    }
    return callers;
}

void import_again_settle_devices(const struct import_again *again, struct import_answers *answers)
{
    struct finder f = {.rows = json_object(), .names.rule = IMPORT_RULE_DEVICE};
    remember(f.rows, again->rows.base);

    if (is_settled(again, GUESS_AGENTS)) {
        answers->settled_seats = earlier_seats(&f, answers->export);
    }
    if (is_settled(again, GUESS_GATEWAYS)) {
        answers->settled_callers = earlier_callers(&f, answers->export);
    }

    name_index_deinit(&f.names.taken);
    json_decref(f.rows);
}

/* -- Merging -- */

static int renew_topology(struct import_again *again, char **text)
{
    json_t *tree = merge_topology(again->topology, again->changes);
    char *edited = yaml_edit_apply(&again->file, tree);
    json_decref(tree);
    if (edited == NULL) {
        return outcome_error(
            OUTCOME_CONFIG, IMPORT_FILES_ANOTHER,
            "the import cannot edit YAML with the layout of %s, so no file was changed",
            again->file.path);
    }

    char *merged = merge_comments(import_record_get(again->record, "topology"), edited, *text);
    free(edited);
    free(*text);
    if (strcmp(merged, again->file.text) == 0) {
        free(merged);
        merged = NULL;
    }
    *text = merged;
    return OUTCOME_DONE;
}

static void renew_devices(struct import_again *again, char **text)
{
    json_t *rows = merge_devices(again->rows, again->topology, again->changes);
    free(*text);
    *text = json_equal(rows, again->rows.mine) ? NULL : device_rows_text(rows, again->headings);
    json_decref(rows);
}

int import_again_merge(struct import_again *again, char *texts[IMPORT_FILES])
{
    again->changes = json_array();
    again->topology.fresh = yaml_edit_parse(texts[IMPORT_FILE_TOPOLOGY]);
    again->rows.fresh = rows_of(texts[IMPORT_FILE_DEVICES], again->headings);
    if (again->topology.fresh == NULL || again->rows.fresh == NULL) {
        return outcome_error(OUTCOME_BUG, NULL,
                             "the import cannot read its own result, so no file was changed");
    }

    TRY(renew_topology(again, &texts[IMPORT_FILE_TOPOLOGY]));
    renew_devices(again, &texts[IMPORT_FILE_DEVICES]);
    return OUTCOME_DONE;
}

/* -- The changes -- */

static const char *value_in(const json_t *change, const char *field)
{
    const char *value = device_rows_cell(change, field);
    return value[0] != '\0' ? value : "nothing";
}

static void print_change(const json_t *change)
{
    static const char *const parts[] = {"name", "field"};
    printf("- %s", device_rows_cell(change, "what"));
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (json_object_get(change, parts[i]) != NULL) {
            printf(", %s", device_rows_cell(change, parts[i]));
        }
    }

    const char *how = device_rows_cell(change, "how");
    if (strcmp(how, "kept") == 0) {
        printf(": your edit stays (%s); the import has %s\n", value_in(change, "was"),
               value_in(change, "is"));
    } else if (strcmp(how, "changed") == 0) {
        printf(": %s -> %s\n", value_in(change, "was"), value_in(change, "is"));
    } else {
        printf(": %s\n", how);
    }
}

void import_again_print(const struct import_again *again)
{
    if (json_array_size(again->changes) == 0) {
        puts("\nNo value has changed since the last import.");
        return;
    }

    const char *list = "";
    size_t of_list = 0;
    size_t hidden = 0;
    puts("\nSince the last import:");
    for (size_t i = 0; i < json_array_size(again->changes); i++) {
        const json_t *change = json_array_get(again->changes, i);
        if (strcmp(list, device_rows_cell(change, "what")) != 0) {
            list = device_rows_cell(change, "what");
            of_list = 0;
        }

        /* A clash is reported only this once. */
        if (++of_list <= SHOWN_MAX || strcmp(device_rows_cell(change, "how"), "kept") == 0) {
            print_change(change);
        } else {
            hidden++;
        }
    }

    if (hidden > 0) {
        printf("- and %zu more\n", hidden);
    }
}

void import_again_close(struct import_again *again)
{
    json_t *const all[] = {again->record,         again->earlier,       again->changes,
                           again->headings,       again->topology.base, again->topology.mine,
                           again->topology.fresh, again->rows.base,     again->rows.mine,
                           again->rows.fresh};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        json_decref(all[i]);
    }
    yaml_file_close(&again->file);
}
