#include "cluster/site/site_export.h"

#include "cluster/site/assumption_notes.h"
#include "node/base/memory.h"

#include <inttypes.h>
#include <stdarg.h>
#include <strings.h>

struct site_export *site_export_new(FILE *complaints)
{
    struct site_export *e = memory_new(1, sizeof *e);
    e->cluster_id = "";
    e->keepalive_s = EXPORT_NONE;
    e->standby_s = EXPORT_NONE;
    e->sip_keepalive_s = EXPORT_NONE;
    e->monitor_s = EXPORT_NONE;
    e->complaints = complaints;
    e->patterns = json_object();
    e->texts = json_object();
    return e;
}

void site_export_free(struct site_export *e)
{
    for (enum export_kind kind = 0; kind < EXPORT_KINDS; kind++) {
        name_index_deinit(&e->tables[kind].index);
        free(e->tables[kind].rows);
    }

    name_index_deinit(&e->ports);
    name_index_deinit(&e->service_numbers);
    name_index_deinit(&e->bridge_trunks);
    json_decref(e->patterns);
    free(e->controls);
    free(e->numbers);
    json_decref(e->texts);
    free(e);
}

const struct export_facts *site_export_facts(enum export_kind kind)
{
#define FACTS(name, ...) {__VA_ARGS__},
    static const struct export_facts facts[] = {EXPORT_TABLE_MAP(FACTS)};
#undef FACTS
    return &facts[kind];
}

const char *site_export_clean(const char *cell, char ret[EXPORT_TEXT_LEN])
{
    snprintf(ret, EXPORT_TEXT_LEN, "%s", strcmp(cell, "NULL") == 0 ? "" : cell);
    assumption_notes_clean(ret);
    return ret;
}

const char *site_export_cell(struct site_export *e, const char *cell)
{
    char room[EXPORT_TEXT_LEN];
    const char *text = site_export_clean(cell, room);
    if (json_object_get(e->texts, text) == NULL) {
        memory_need(json_object_set_new_nocheck(e->texts, text, json_null()) == 0);
    }
    return json_object_iter_key(json_object_iter_at(e->texts, text));
}

bool site_export_is_true(const char *cell)
{
    return strcasecmp(cell, "t") == 0 || strcasecmp(cell, "true") == 0;
}

const char *site_export_location(const char *name)
{
    const bool built_in = strcasecmp(name, "Hub_None") == 0 || strcasecmp(name, "Phantom") == 0 ||
                          strcasecmp(name, "Shadow") == 0;
    return built_in ? "" : name;
}

/* Unified CM escapes the + of E.164, because + is also a wildcard. */
const char *site_export_number(const char *number)
{
    return strncmp(number, "\\+", 2) == 0 ? number + 1 : number;
}

struct export_row *site_export_add(struct site_export *e, enum export_kind kind, const char *name)
{
    struct export_table *table = &e->tables[kind];
    table->rows = memory_grow(table->rows, table->index.n, &table->cap, sizeof *table->rows);

    struct export_row *row = &table->rows[name_index_add(&table->index, name)];
    memset(row, 0, sizeof *row);
    return row;
}

uint32_t site_export_find_host(const struct site_export *e, enum export_kind kind, const char *name)
{
    uint32_t found = name_index_find(&e->tables[kind].index, name);
    if (found != EXPORT_NONE) {
        return found;
    }

    uint32_t matches = 0;
    for (uint32_t i = 0; i < site_export_count(e, kind); i++) {
        const char *full = site_export_name(e, kind, i);
        if (strcspn(full, ".") == strlen(name) && strncasecmp(full, name, strlen(name)) == 0) {
            found = i;
            matches++;
        }
    }
    return matches == 1 ? found : EXPORT_NONE;
}

uint32_t site_export_group(const struct site_export *e, enum export_kind kind, uint32_t row)
{
    const uint32_t own = e->tables[kind].rows[row].device.group.row;
    return own != EXPORT_NONE ? own : site_export_pool(e, kind, row)->group.row;
}

/* A device's own location overrides that of its pool, as in Unified CM. Without either, the devices
 * that share an SRST router form a place. */
const char *site_export_place(const struct site_export *e, enum export_kind kind, uint32_t row)
{
    const char *location = e->tables[kind].rows[row].device.location;
    if (e->tables[kind].rows[row].device.pool.row == EXPORT_NONE) {
        return location;
    }

    const struct export_pool *pool = site_export_pool(e, kind, row);
    if (pool->physical_location[0] != '\0') {
        return pool->physical_location;
    }
    if (location[0] != '\0') {
        return location;
    }

    const bool names_router = strcasecmp(pool->srst, EXPORT_SRST_DEFAULT) != 0;
    return pool->location[0] == '\0' && names_router ? pool->srst : pool->location;
}

void site_export_complain(struct site_export *e, enum export_kind kind, uint64_t line,
                          const char *format, ...)
{
    if (++e->complaints_n > EXPORT_COMPLAINTS_MAX) {
        return;
    }

    fputs(site_export_facts(kind)->file, e->complaints);
    if (line > 0) {
        fprintf(e->complaints, ":%" PRIu64, line);
    }

    va_list args;
    va_start(args, format);
    fputs(": ", e->complaints);
    vfprintf(e->complaints, format, args);
    fputc('\n', e->complaints);
    va_end(args);
}
