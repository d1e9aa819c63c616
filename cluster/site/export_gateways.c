#include "cluster/site/export_gateways.h"

#include "cluster/terminal/outcome.h"
#include "node/base/minmax.h"
#include "node/config/csv_lines.h"

#include <string.h>
#include <strings.h>

#define ENTITY     "Entity"
#define ENTITY_LEN 64

/* Where the spellings of each column begin. */
enum { NAME = 0, GROUP = 4, POOL = 8, LOCATION, ALL_NODES, COLUMNS };

static const struct csv_table_column columns[COLUMNS] = {
    {"DOMAIN NAME", false},
    {"GATEWAY NAME", false},
    {"DEVICE NAME", false},
    {"END-POINT NAME", false},
    {"CISCO UNIFIED CALLMANAGER GROUP", false},
    {"CISCO UNIFIED COMMUNICATIONS MANAGER GROUP", false},
    {"CALL MANAGER GROUP", false},
    {"CALLMANAGER GROUP", false},
    {"DEVICE POOL", false},
    {"LOCATION", false},
    {"RUN ON ALL ACTIVE UNIFIED CM NODES", false}};

struct reading {
    struct site_export *export;
    struct csv_lines *lines;
    enum err err; /* of the lines */

    const char *rest; /* of the current line */
    size_t rest_n;
    bool table_ended, file_ended;
    char entity[ENTITY_LEN], next_entity[ENTITY_LEN];
};

const char *export_gateways_of_port(const char *name)
{
    const char *at = strrchr(name, '@');
    return at != NULL ? at + 1 : name;
}

/* -- One table at a time -- */

static bool begins_table(const char *line)
{
    line += strspn(line, " \t,;\"*#=-");
    if (strncasecmp(line, ENTITY, strlen(ENTITY)) != 0) {
        return false;
    }

    line += strlen(ENTITY);
    return line[strspn(line, " ")] == ':';
}

static void next_line(struct reading *r)
{
    r->err = csv_lines_next(r->lines, &r->rest, &r->rest_n);
    r->file_ended = r->err != ERR_OK || r->rest_n == 0;
    r->table_ended = r->file_ended || begins_table(r->rest);

    if (r->table_ended && !r->file_ended) {
        snprintf(r->next_entity, sizeof r->next_entity, "%.*s", (int)r->rest_n, r->rest);
    }
    if (r->table_ended) {
        r->rest_n = 0;
    }
}

static long read_table(void *source, char *bytes, size_t room)
{
    struct reading *r = source;
    if (r->rest_n == 0 && !r->table_ended) {
        next_line(r);
    }
    if (r->table_ended) {
        return 0;
    }

    const size_t n = min(room, r->rest_n);
    memcpy(bytes, r->rest, n);
    r->rest += n;
    r->rest_n -= n;
    return (long)n;
}

/* -- Rows -- */

/* The first cell with a value, of the columns from `first` to before `end`. */
static const char *text_in(const struct reading *r, const struct csv_table_row *row, uint32_t first,
                           uint32_t end)
{
    const char *text = "";
    for (uint32_t i = first; i < end && text[0] == '\0'; i++) {
        text = site_export_cell(r->export, csv_table_cell(row, i));
    }
    return text;
}

static bool is_entity(const struct reading *r, const char *word)
{
    return strcasestr(r->entity, word) != NULL;
}

static void take_cells(const struct reading *r, const struct csv_table_row *row,
                       struct export_device *gateway)
{
    if (gateway->group.name[0] == '\0') {
        gateway->group.name = text_in(r, row, GROUP, POOL);
    }

    /* Callers come through the digital ports, so the first of those decides the pool. */
    const bool analog = is_entity(r, "ANALOG");
    const char *pool = text_in(r, row, POOL, LOCATION);
    const bool digital = !analog && pool[0] != '\0' && !is_entity(r, "GATEWAY");
    if (pool[0] != '\0' && (gateway->pool.name[0] == '\0' || (digital && !gateway->digital))) {
        gateway->pool.name = pool;
        gateway->location = csv_table_overlong(row)
                                ? ""
                                : site_export_location(text_in(r, row, LOCATION, ALL_NODES));
    }
    gateway->digital = gateway->digital || digital;
    gateway->internal = (gateway->internal || analog) && !gateway->digital;

    if (is_entity(r, "323")) {
        gateway->registers = false;
        gateway->all_nodes = site_export_is_true(csv_table_cell(row, ALL_NODES));
    }
}

static enum err take_row(void *context, const struct csv_table_row *row)
{
    const struct reading *r = context;
    const struct export_table *table = &r->export->tables[EXPORT_GATEWAYS];
    const char *name = export_gateways_of_port(text_in(r, row, NAME, GROUP));
    if (name[0] == '\0') {
        r->export->gateways_unread = true;
        return ERR_OK;
    }

    if (name_index_find(&table->index, name) == EXPORT_NONE) {
        if (table->index.n == site_export_facts(EXPORT_GATEWAYS)->rows_max) {
            return ERR_TOO_BIG;
        }
        site_export_add(r->export, EXPORT_GATEWAYS, name)->device = (struct export_device){
            .pool.name = "", .group.name = "", .location = "", .registers = true};
    }

    take_cells(r, row, &table->rows[name_index_find(&table->index, name)].device);
    return ERR_OK;
}

int export_gateways_read(struct site_export *e, const struct bundle_member *member)
{
    struct reading r = {.export = e,
                        .lines = csv_lines_new(member->read, member->source, CSV_TABLE_ROW_MAX)};
    const struct csv_table_reader reader = {.name = member->name,
                                            .columns = columns,
                                            .columns_n = COLUMNS,
                                            .read = read_table,
                                            .source = &r,
                                            .row = take_row,
                                            .context = &r};

    while (!r.file_ended) {
        memcpy(r.entity, r.next_entity, sizeof r.entity);
        r.table_ended = false;

        char why[CSV_TABLE_WHY_LEN];
        const enum err err = csv_table_read(&reader, why);
        while (!r.table_ended) {
            next_line(&r);
        }

        const bool title = r.entity[0] == '\0' && !r.file_ended;
        if (r.err != ERR_OK || (err != ERR_OK && !title)) {
            e->gateways_unread = true;
        }
    }

    csv_lines_free(r.lines);
    return r.err == ERR_IO ? bundle_refuse(member, r.err, "") : OUTCOME_DONE;
}

/* -- Linking -- */

/* An MGCP gateway has a group of its own, which overrides that of its ports' pool. */
static bool link_gateway(const struct site_export *e, struct export_device *gateway)
{
    const struct export_table *pools = &e->tables[EXPORT_POOLS];
    const struct export_table *groups = &e->tables[EXPORT_GROUPS];
    gateway->pool.row = name_index_find(&pools->index, gateway->pool.name);
    gateway->group.row = name_index_find(&groups->index, gateway->group.name);

    if (gateway->group.name[0] == '\0' && gateway->pool.row != EXPORT_NONE) {
        gateway->group = pools->rows[gateway->pool.row].pool.group;
    }
    return gateway->group.row != EXPORT_NONE &&
           groups->rows[gateway->group.row].members[0].row != EXPORT_NONE;
}

void export_gateways_link(struct site_export *e)
{
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_GATEWAYS); i++) {
        struct export_device gateway = e->tables[EXPORT_GATEWAYS].rows[i].device;
        const char *name = site_export_name(e, EXPORT_GATEWAYS, i);

        if (link_gateway(e, &gateway) &&
            name_index_find(&e->tables[EXPORT_TRUNKS].index, name) == EXPORT_NONE) {
            site_export_add(e, EXPORT_TRUNKS, name)->device = gateway;
        } else {
            e->gateways_unread = true;
        }
    }
}
