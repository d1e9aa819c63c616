#include "node/config/topology_csv.h"

#include "node/base/memory.h"
#include "node/base/number.h"
#include "node/config/csv_table.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

enum column {
    KIND,
    NAME,
    NUMBER,
    GROUP,
    PLACE,
    FLEET,
    CHANNELS,
    AGENT,
    SKILL,
    PAIR,
    PROTOCOL,
    COLUMNS
};

static const struct csv_table_column columns[COLUMNS] = {
    {"kind", true},   {"name", false},  {"number", false},   {"group", true},
    {"place", false}, {"fleet", false}, {"channels", false}, {"agent", false},
    {"skill", false}, {"pair", false},  {"protocol", false}};

struct reading {
    struct topology_rows *rows;
    const char *cells[COLUMNS]; /* of the current row */
    FILE *text;                 /* the canonical text */
};

/* -- One row. -- */

static bool check_cell(struct topology_rows *r, enum column column, const char *cell)
{
    const char *heading = columns[column].heading;
    const size_t room = column == NUMBER ? NUMBER_LEN : NAME_LEN;
    if (strlen(cell) >= room) {
        topology_rows_complain(r, heading, "shorten it", "%s has %zu bytes, at most %zu fit",
                               heading, strlen(cell), room - 1);
        return false;
    }

    if (column == NUMBER && csv_table_rounded(cell)) {
        topology_rows_complain(r, heading,
                               "go back to the earlier file, and format that column as text",
                               "a spreadsheet has rounded this number to %s", cell);
        return false;
    }
    return true;
}

static bool read_count(const struct reading *c, enum column column, uint32_t *ret)
{
    uint64_t v = 0;
    if (!number_read(c->cells[column], UINT32_MAX, &v)) {
        topology_rows_complain(c->rows, columns[column].heading, "at most nine digits",
                               "%s '%s' is not a whole number", columns[column].heading,
                               c->cells[column]);
        return false;
    }

    *ret = (uint32_t)v;
    return true;
}

static enum protocol read_protocol(const struct reading *c)
{
    const char *cell = c->cells[PROTOCOL];
    if (strcasecmp(cell, protocol_text(PROTOCOL_SIP)) == 0) {
        return PROTOCOL_SIP;
    }

    if (cell[0] != '\0' && strcasecmp(cell, protocol_text(PROTOCOL_SCCP)) != 0) {
        topology_rows_complain(c->rows, "protocol", "an empty cell means sccp",
                               "protocol '%s' is not one of sccp, sip", cell);
    }
    return PROTOCOL_SCCP;
}

static void add_phone(const struct reading *c, const struct topology_rows_device *d)
{
    struct topology_rows *r = c->rows;
    if (d->name[0] == '\0') {
        topology_rows_complain(r, "name", "write one, for example SEP0C1167A0B1C2",
                               "this phone has no name");
        return;
    }

    struct topology_phone where;
    (void)topology_rows_where(r, d, &where);
    where.protocol = read_protocol(c);
    if (!topology_rows_phone(r, d->name, d->number, where) || c->cells[AGENT][0] == '\0') {
        return;
    }

    uint32_t id = 0;
    uint32_t pair = 0;
    struct topology_agent agent;
    if (read_count(c, AGENT, &id) && read_count(c, PAIR, &pair) &&
        topology_rows_team(r, d->skill, pair, &agent)) {
        agent.phone.v = r->t->phones_n;
        (void)topology_rows_agent(r, id, agent);
    }
}

static void add_device(const struct reading *c)
{
    const char *kind = c->cells[KIND];
    struct topology_rows_device d = {.name = c->cells[NAME],
                                     .number = c->cells[NUMBER],
                                     .group = c->cells[GROUP],
                                     .fleet = c->cells[FLEET],
                                     .place = c->cells[PLACE],
                                     .skill = c->cells[SKILL],
                                     .trunk = strcasecmp(kind, "trunk") == 0};

    if (strcasecmp(kind, "phone") == 0) {
        add_phone(c, &d);
    } else if (strcasecmp(kind, "gateway") == 0 || d.trunk) {
        if (read_count(c, CHANNELS, &d.channels)) {
            (void)topology_rows_gateway(c->rows, &d);
        }
    } else if (strcasecmp(kind, "route_point") == 0) {
        if (read_count(c, PAIR, &d.pair)) {
            (void)topology_rows_route_point(c->rows, &d);
        }
    } else {
        topology_rows_complain(c->rows, "kind", NULL,
                               "kind '%s' is not one of phone, gateway, trunk, route_point", kind);
    }
}

static void write_cell(FILE *text, const char *cell)
{
    if (cell[strcspn(cell, ",\"\r\n")] == '\0') {
        fputs(cell, text);
        return;
    }

    fputc('"', text);
    for (const char *p = cell; *p != '\0'; p++) {
        if (*p == '"') {
            fputc('"', text);
        }
        fputc(*p, text);
    }
    fputc('"', text);
}

static void write_line(const struct reading *c)
{
    for (enum column i = 0; i < COLUMNS; i++) {
        write_cell(c->text, c->cells[i]);
        fputc(i + 1 < COLUMNS ? ',' : '\n', c->text);
    }
}

static enum err take_row(void *context, const struct csv_table_row *row)
{
    struct reading *c = context;
    struct topology_rows *r = c->rows;
    r->at = (struct topology_rows_at){.nth = csv_table_line(row)};

    bool fits = true;
    for (enum column i = 0; i < COLUMNS && fits; i++) {
        c->cells[i] = csv_table_cell(row, i);
        fits = check_cell(r, i, c->cells[i]);
    }

    if (fits) {
        add_device(c);
        write_line(c);
    }
    return r->full || r->f->faults >= YAML_FILE_FAULTS_MAX ? ERR_FULL : ERR_OK;
}

/* -- The table. -- */

/* Open the file beside the topology. Returns NULL after an error. */
static FILE *open_beside(struct yaml_file *f, const char *name, char ret_path[PATH_MAX])
{
    const char *slash = strrchr(f->path, '/');
    const int folder = slash != NULL && name[0] != '/' ? (int)(slash + 1 - f->path) : 0;
    snprintf(ret_path, PATH_MAX, "%.*s%s", folder, f->path, name);

    /* O_NONBLOCK: opening a pipe would wait for a writer. */
    const int fd = open(ret_path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    const char *why = fd < 0 ? strerror(errno) : "it is not a plain file";
    struct stat st;
    if (fd >= 0 && fstat(fd, &st) == 0 && S_ISREG(st.st_mode)) {
        FILE *file = fdopen(fd, "rb");
        memory_need(file != NULL);
        return file;
    }

    if (fd >= 0) {
        close(fd);
    }
    yaml_file_complain(f, yaml_file_at(f, "devices"), "keep it beside this file",
                       "cannot read %s: %s", ret_path, why);
    return NULL;
}

static void read_table(struct reading *c, const char *devices)
{
    struct yaml_file *f = c->rows->f;
    char path[PATH_MAX];
    struct csv_table_text text = {devices, devices + strlen(devices)};
    struct csv_table_reader reader = {.name = path,
                                      .columns = columns,
                                      .columns_n = COLUMNS,
                                      .read = csv_table_from_text,
                                      .source = &text,
                                      .row = take_row,
                                      .context = c};

    FILE *file = NULL;
    if (strchr(devices, '\n') != NULL) {
        snprintf(path, sizeof path, "%s (devices)", f->path);
    } else {
        file = open_beside(f, devices, path);
        reader.read = csv_table_from_file;
        reader.source = file;
    }

    char why[CSV_TABLE_WHY_LEN] = "";
    c->rows->csv_path = path;
    if (reader.source != NULL && csv_table_read(&reader, why) != ERR_OK && why[0] != '\0') {
        yaml_file_complain(f, yaml_file_at(f, "devices"), NULL, "%s", why);
    }

    c->rows->csv_path = NULL;
    if (file != NULL) {
        fclose(file);
    }
}

char *topology_csv_read(struct topology_rows *r, const char *devices)
{
    char *text = NULL;
    size_t length = 0;
    struct reading c = {.rows = r, .text = open_memstream(&text, &length)};
    memory_need(c.text != NULL);

    for (enum column i = 0; i < COLUMNS; i++) {
        c.cells[i] = columns[i].heading;
    }
    write_line(&c);
    read_table(&c, devices);

    memory_need(fclose(c.text) == 0);
    return text;
}
