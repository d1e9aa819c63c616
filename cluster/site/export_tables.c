#include "cluster/site/export_tables.h"

#include "cluster/site/export_gateways.h"
#include "cluster/site/export_purpose.h"
#include "cluster/terminal/outcome.h"
#include "node/base/memory.h"
#include "node/base/number.h"
#include "node/config/csv_table.h"

#include <strings.h>

#define COLUMNS_MAX  11
#define ROWS_MAX     1000000 /* of any table, with those that are not kept */
#define CONTROLS_MAX 1000000
#define NUMBERS_MAX  (10 * PHONES_MAX + 10 * DIALLED_MAX)

/* The ranges that Unified CM accepts. */
#define KEEPALIVE_MIN_S 10
#define KEEPALIVE_MAX_S 1000
#define MONITOR_MAX_S   2592000
#define SIP_TIMER_MAX   INT32_MAX

/* The row that is being read. */
struct reading {
    struct site_export *export;
    enum export_kind kind;
    const struct csv_table_row *cells;
    uint32_t rows_n;
};

#define COMPLAIN(r, ...) \
    site_export_complain((r)->export, (r)->kind, csv_table_line((r)->cells), __VA_ARGS__)

/* Every table has its name first. The columns of the tables of devices are alike. */
enum { NAME };
enum { SERVER_DESCRIPTION = 1 };
enum { MANAGER_SERVER = 1 };
enum { GROUP_MEMBERS = 1 };
enum { POOL_GROUP = 1, POOL_SRST, POOL_PHYSICAL_LOCATION, POOL_LOCATION, POOL_MONITOR };
enum { DEVICE_POOL = 1, DEVICE_LOCATION, DEVICE_XML, DEVICE_NUMBERS, DEVICE_USERS };
enum { PHONE_TYPE = DEVICE_USERS + 1, PHONE_PROTOCOL, PHONE_MOBILITY, PHONE_SIP_PROFILE };
enum { TRUNK_ALL_NODES = DEVICE_XML + 1, TRUNK_DESCRIPTION };
enum { SIP_EXPIRES = 1, SIP_T1 };
enum { PATTERN_TARGET = 1 };
enum { USER_DEVICES = 1 };
enum { SRST_ADDRESS = 1 };
enum { PARAMETER_VALUE = 1 };

/* -- Cells -- */

static const char *keep(const struct reading *r, const char *cell)
{
    return site_export_cell(r->export, cell);
}

static const char *text_in(const struct reading *r, uint32_t column)
{
    return keep(r, csv_table_cell(r->cells, column));
}

static struct export_reference reference_to(const char *name)
{
    return (struct export_reference){.name = name, .row = EXPORT_NONE};
}

static const char *location_in(const struct reading *r, uint32_t column)
{
    return site_export_location(text_in(r, column));
}

/* EXPORT_NONE if the cell leaves the value to the cluster, or after a complaint. */
static uint32_t timer_in(const struct reading *r, uint32_t column, const char *what, uint32_t least,
                         uint32_t most)
{
    const char *text = text_in(r, column);
    if (text[0] == '\0' || strcmp(text, "-1") == 0) {
        return EXPORT_NONE;
    }

    uint64_t value = 0;
    if (!number_read(text, most, &value) || value < least) {
        COMPLAIN(r, "%s is not a whole number from %u to %u", what, least, most);
        return EXPORT_NONE;
    }
    return (uint32_t)value;
}

/* -- Rows -- */

/* Ends the reading at once: the rest of the export may be hundreds of megabytes. */
static enum err refuse_more(const struct reading *r, uint32_t most, const char *noun)
{
    (void)outcome_error(
        OUTCOME_DATA, NULL, "%s:%llu: rehome takes at most %u %ss, and the export has more",
        site_export_facts(r->kind)->file, (unsigned long long)csv_table_line(r->cells), most, noun);
    return ERR_TOO_BIG;
}

static enum err add_control(const struct reading *r, const char *user, const char *device)
{
    struct site_export *e = r->export;
    if (user[0] == '\0' || device[0] == '\0') {
        return ERR_OK;
    }
    if (e->controls_n == CONTROLS_MAX) {
        return refuse_more(r, CONTROLS_MAX, "device association");
    }

    e->controls = memory_grow(e->controls, e->controls_n, &e->controls_cap, sizeof *e->controls);
    e->controls[e->controls_n++] =
        (struct export_control){.user = reference_to(user), .device = reference_to(device)};
    return ERR_OK;
}

static enum err add_number(const struct reading *r, const char *number)
{
    struct site_export *e = r->export;
    if (csv_table_rounded(number)) {
        COMPLAIN(r, "a spreadsheet has rounded the directory number; import the file as Unified CM "
                    "wrote it");
    }
    if (e->numbers_n == NUMBERS_MAX) {
        return refuse_more(r, NUMBERS_MAX, "directory number");
    }

    e->numbers = memory_grow(e->numbers, e->numbers_n, &e->numbers_cap, sizeof *e->numbers);
    e->numbers[e->numbers_n++] = site_export_number(number);
    return ERR_OK;
}

static enum err take_server(const struct reading *r, struct export_row *row)
{
    row->says_publisher =
        strcasestr(csv_table_cell(r->cells, SERVER_DESCRIPTION), "publisher") != NULL;
    return ERR_OK;
}

static enum err take_manager(const struct reading *r, struct export_row *row)
{
    row->server = reference_to(text_in(r, MANAGER_SERVER));
    return ERR_OK;
}

static enum err take_group(const struct reading *r, struct export_row *row)
{
    for (uint32_t i = 0; i < GROUP_MEMBERS_MAX; i++) {
        row->members[i] = reference_to("");
    }

    uint32_t n = 0;
    for (uint32_t i = 0; i < csv_table_count(r->cells, GROUP_MEMBERS); i++) {
        const char *name = keep(r, csv_table_nth(r->cells, GROUP_MEMBERS, i));
        if (name[0] == '\0') {
            continue;
        }
        if (n == GROUP_MEMBERS_MAX) {
            COMPLAIN(r, "a group has at most %d CallManagers", GROUP_MEMBERS_MAX);
            break;
        }
        row->members[n++].name = name;
    }
    return ERR_OK;
}

static enum err take_pool(const struct reading *r, struct export_row *row)
{
    const char *srst = text_in(r, POOL_SRST);
    row->pool = (struct export_pool){
        .group = reference_to(text_in(r, POOL_GROUP)),
        .srst = strcasecmp(srst, "Disable") == 0 ? "" : srst,
        .physical_location = text_in(r, POOL_PHYSICAL_LOCATION),
        .location = location_in(r, POOL_LOCATION),
        .monitor_s =
            timer_in(r, POOL_MONITOR, "the connection monitor duration", 0, MONITOR_MAX_S)};
    return ERR_OK;
}

/* Unified CM may leave the commas of the column XML unquoted. The later cells then stand in the
 * wrong columns, where a PIN could pass for a number, or a person for a location. Only the name and
 * the pool are taken from such a row. */
static bool is_shifted(const struct reading *r)
{
    if (!csv_table_overlong(r->cells)) {
        return false;
    }

    char xml[EXPORT_TEXT_LEN];
    return site_export_clean(csv_table_cell(r->cells, DEVICE_XML), xml)[0] != '\0';
}

static enum err take_device(const struct reading *r, struct export_row *row)
{
    row->device =
        (struct export_device){.pool = reference_to(text_in(r, DEVICE_POOL)),
                               .group = reference_to(""),
                               .location = is_shifted(r) ? "" : location_in(r, DEVICE_LOCATION),
                               .first_number = r->export->numbers_n};
    return ERR_OK;
}

static enum err add_users(const struct reading *r)
{
    for (uint32_t i = 0; i < csv_table_count(r->cells, DEVICE_USERS) && !is_shifted(r); i++) {
        TRY(add_control(r, keep(r, csv_table_nth(r->cells, DEVICE_USERS, i)), text_in(r, NAME)));
    }
    return ERR_OK;
}

/* Take a device with at most `lines_max` of its numbers, and its application users. */
static enum err take_with_lines(const struct reading *r, struct export_row *row, uint32_t lines_max)
{
    TRY(take_device(r, row));
    if (is_shifted(r)) {
        return ERR_OK;
    }

    const uint32_t lines = csv_table_count(r->cells, DEVICE_NUMBERS);
    for (uint32_t i = 0; i < lines && row->device.numbers_n < lines_max; i++) {
        const char *number = keep(r, csv_table_nth(r->cells, DEVICE_NUMBERS, i));
        if (number[0] != '\0') {
            TRY(add_number(r, number));
            row->device.numbers_n++;
        }
    }

    return add_users(r);
}

static enum err take_all_lines(const struct reading *r, struct export_row *row)
{
    return take_with_lines(r, row, UINT32_MAX);
}

static enum err take_phone(const struct reading *r, struct export_row *row)
{
    TRY(take_with_lines(r, row, 1));
    if (is_shifted(r)) {
        row->device.sip_profile = "";
        return ERR_OK;
    }

    row->device.sip = strcasecmp(csv_table_cell(r->cells, PHONE_PROTOCOL), "SIP") == 0;
    row->device.mobility = site_export_is_true(csv_table_cell(r->cells, PHONE_MOBILITY));
    row->device.sip_profile = text_in(r, PHONE_SIP_PROFILE);
    return ERR_OK;
}

static enum err take_trunk(const struct reading *r, struct export_row *row)
{
    TRY(take_device(r, row));
    row->device.all_nodes =
        !is_shifted(r) && site_export_is_true(csv_table_cell(r->cells, TRUNK_ALL_NODES));
    row->device.internal = export_purpose_sounds_internal(
        text_in(r, NAME), csv_table_cell(r->cells, TRUNK_DESCRIPTION));
    return ERR_OK;
}

static enum err take_sip_profile(const struct reading *r, struct export_row *row)
{
    row->sip_profile = (struct export_sip_profile){EXPORT_NONE, EXPORT_NONE};
    if (!row->overlong) {
        row->sip_profile.expires_s =
            timer_in(r, SIP_EXPIRES, "Timer Register Expires", 0, SIP_TIMER_MAX);
        row->sip_profile.t1_ms = timer_in(r, SIP_T1, "Timer T1", 0, SIP_TIMER_MAX);
    }
    return ERR_OK;
}

static enum err take_user(const struct reading *r, struct export_row *)
{
    const char *user = text_in(r, NAME);
    for (uint32_t i = 0; i < csv_table_count(r->cells, USER_DEVICES); i++) {
        TRY(add_control(r, user, keep(r, csv_table_nth(r->cells, USER_DEVICES, i))));
    }
    return ERR_OK;
}

static enum err take_srst(const struct reading *r, struct export_row *row)
{
    row->address = row->overlong ? "" : text_in(r, SRST_ADDRESS);
    return ERR_OK;
}

static bool is_parameter(const struct reading *r, const char *name)
{
    return strcasecmp(csv_table_cell(r->cells, NAME), name) == 0;
}

/* The value is looked at only after the name, because some parameters are passwords. */
static void take_timer(const struct reading *r, const char *name, uint32_t least_s, uint32_t most_s,
                       uint32_t *timer_s)
{
    /* A timer holds for the whole cluster, but may have a row for each server. */
    if (is_parameter(r, name) && *timer_s == EXPORT_NONE) {
        *timer_s = timer_in(r, PARAMETER_VALUE, name, least_s, most_s);
    }
}

static void note_parameter(const struct reading *r)
{
    struct site_export *e = r->export;
    take_timer(r, "StationKeepaliveInterval", KEEPALIVE_MIN_S, KEEPALIVE_MAX_S, &e->keepalive_s);
    take_timer(r, "Station2ndKeepaliveInterval", 0, MONITOR_MAX_S, &e->standby_s);
    take_timer(r, "SIPStationKeepaliveInterval", 0, SIP_TIMER_MAX, &e->sip_keepalive_s);
    take_timer(r, "ConnectionMonitorDuration", 0, MONITOR_MAX_S, &e->monitor_s);
    if (is_parameter(r, "ClusterID")) {
        e->cluster_id = text_in(r, PARAMETER_VALUE);
    }
}

static void note_service(const struct reading *r)
{
    (void)name_index_add(&r->export->service_numbers, site_export_number(text_in(r, NAME)));
}

static void note_bridge(const struct reading *r)
{
    (void)name_index_add(&r->export->bridge_trunks, text_in(r, NAME));
}

static void note_pattern(const struct reading *r)
{
    const char *target = text_in(r, PATTERN_TARGET);
    if (json_object_get(r->export->patterns, target) == NULL) {
        json_object_set_new(r->export->patterns, target, json_array());
    }
    json_array_append_new(json_object_get(r->export->patterns, target),
                          json_string(site_export_number(text_in(r, NAME))));
}

/* -- Tables -- */

static const struct {
    /* Fill the new row. NULL: the table keeps no rows, and `note` looks at each. */
    enum err (*take)(const struct reading *r, struct export_row *row);
    struct csv_table_column columns[COLUMNS_MAX]; /* ends with a NULL heading */
    void (*note)(const struct reading *r);
} layouts[EXPORT_KINDS] = {
    [EXPORT_SERVERS] = {take_server,
                        .columns = {{"HOST NAME/IP ADDRESS", true}, {"DESCRIPTION", false}}},
    [EXPORT_MANAGERS] = {take_manager,
                         .columns = {{"CISCO UNIFIED CALLMANAGER NAME", true}, {"SERVER", true}}},
    [EXPORT_GROUPS] = {take_group,
                       .columns = {{"CALL MANAGER GROUP NAME", true}, {"CALL MANAGER #", true}}},
    [EXPORT_POOLS] = {take_pool, .columns = {{"DEVICE POOL NAME", true},
                                             {"CISCO UNIFIED CALLMANAGER GROUP", true},
                                             {"SRST REFERENCE", false},
                                             {"PHYSICAL LOCATION", false},
                                             {"LOCATION", false},
                                             {"CONNECTION MONITOR DURATION", false}}},
    [EXPORT_PHONES] = {take_phone, .columns = {{"Device Name", true},
                                               {"Device Pool", true},
                                               {"Location", false},
                                               {"XML", false},
                                               {"Directory Number #", false},
                                               {"Application User #", false},
                                               {"Device Type", false},
                                               {"Device Protocol", false},
                                               {"Extension Mobility", false},
                                               {"SIP Profile", false}}},
    [EXPORT_POINTS] = {take_all_lines, .columns = {{"DEVICE NAME", true},
                                                   {"DEVICE POOL", true},
                                                   {"LOCATION", false},
                                                   {"XML", false},
                                                   {"DIRECTORY NUMBER #", false},
                                                   {"APPLICATION USER #", false}}},
    [EXPORT_TRUNKS] = {take_trunk, .columns = {{"DEVICE NAME", true},
                                               {"DEVICE POOL", true},
                                               {"LOCATION", false},
                                               {"XML", false},
                                               {"RUN ON ALL ACTIVE UNIFIED CM NODES", false},
                                               {"DESCRIPTION", false}}},
    [EXPORT_USERS] = {take_user,
                      .columns = {{"APPLICATION USER NAME", true}, {"DEVICE NAME #", false}}},
    [EXPORT_SRSTS] = {take_srst, .columns = {{"NAME", true}, {"IP ADDRESS1", false}}},
    [EXPORT_PROFILES] = {take_all_lines, .columns = {{"Device Profile Name", true},
                                                     {"Device Pool", false},
                                                     {"Location", false},
                                                     {"XML", false},
                                                     {"Directory Number #", false},
                                                     {"Application User #", false}}},
    [EXPORT_SIP_PROFILES] = {take_sip_profile,
                             .columns = {{"NAME", true},
                                         {"TIMER REGISTER EXPIRES (SECONDS)", false},
                                         {"TIMER T1 (MSEC)", false}}},
    [EXPORT_SERVICE] = {.note = note_parameter,
                        .columns = {{"PARAM NAME", true}, {"PARAM VALUE", true}}},
    [EXPORT_ENTERPRISE] = {.note = note_parameter,
                           .columns = {{"PARAM NAME", true}, {"PARAM VALUE", true}}},
    [EXPORT_PILOTS] = {.note = note_service, .columns = {{"DIRECTORY NUMBER", true}}},
    [EXPORT_RECORDERS] = {.note = note_service, .columns = {{"RECORDER DESTINATION", true}}},
    [EXPORT_BRIDGES] = {.note = note_bridge, .columns = {{"SIPTRUNK NAME", true}}},
    [EXPORT_PATTERNS] = {.note = note_pattern,
                         .columns = {{"ROUTE PATTERN", true}, {"GATEWAY/ROUTE LIST", true}}}};

static enum err add_row(const struct reading *r)
{
    const struct export_facts *facts = site_export_facts(r->kind);
    const struct export_table *table = &r->export->tables[r->kind];
    char name[EXPORT_TEXT_LEN];
    site_export_clean(csv_table_cell(r->cells, NAME), name);

    const uint32_t same = name_index_find(&table->index, name);
    if (name[0] == '\0') {
        COMPLAIN(r, "the %s has no name", facts->noun);
        return ERR_OK;
    }
    if (same != EXPORT_NONE) {
        COMPLAIN(r, "the %s has the same name as the one in line %llu", facts->noun,
                 (unsigned long long)table->rows[same].line);
        return ERR_OK;
    }
    if (table->index.n == facts->rows_max) {
        return refuse_more(r, facts->rows_max, facts->noun);
    }

    struct export_row *row = site_export_add(r->export, r->kind, name);
    row->line = csv_table_line(r->cells);
    row->overlong = csv_table_overlong(r->cells);
    return layouts[r->kind].take(r, row);
}

static bool has_type(const struct reading *r, const char *part)
{
    return r->kind == EXPORT_PHONES &&
           strcasestr(csv_table_cell(r->cells, PHONE_TYPE), part) != NULL;
}

static enum err take_row(void *context, const struct csv_table_row *cells)
{
    struct reading *r = context;
    r->cells = cells;
    if (++r->rows_n > ROWS_MAX) {
        return refuse_more(r, ROWS_MAX, "row");
    }

    if (layouts[r->kind].take == NULL) {
        layouts[r->kind].note(r);
        return ERR_OK;
    }
    if (has_type(r, "Template")) {
        r->export->templates++;
        return ERR_OK;
    }

    /* No person answers a CTI port, and a remote device is a number outside the cluster. */
    if (has_type(r, "CTI Port") || has_type(r, "Remote De")) {
        (void)name_index_add(&r->export->ports, text_in(r, NAME));
        return add_users(r);
    }
    return add_row(r);
}

static enum export_kind kind_of(const char *name)
{
    enum export_kind kind = 0;
    while (kind < EXPORT_KINDS && strcasecmp(name, site_export_facts(kind)->file) != 0) {
        kind++;
    }
    return kind;
}

bool export_tables_wanted(const char *name)
{
    return kind_of(name) != EXPORT_KINDS;
}

static int read_table(struct site_export *e, enum export_kind kind,
                      const struct bundle_member *member)
{
    struct reading reading = {.export = e, .kind = kind};
    struct csv_table_reader reader = {.name = site_export_facts(kind)->file,
                                      .columns = layouts[kind].columns,
                                      .read = member->read,
                                      .source = member->source,
                                      .row = take_row,
                                      .context = &reading};
    while (reader.columns[reader.columns_n].heading != NULL) {
        reader.columns_n++;
    }

    char why[CSV_TABLE_WHY_LEN] = "";
    const enum err err = csv_table_read(&reader, why);
    if (err == ERR_TOO_BIG) {
        return OUTCOME_DATA;
    }

    /* The tables after gateway.csv only improve guesses, and their headings may vary. */
    if (err == ERR_INVALID && kind > EXPORT_GATEWAYS) {
        outcome_progress("note: %s; the import goes on without the rest of that table", why);
        return OUTCOME_DONE;
    }
    return err == ERR_OK ? OUTCOME_DONE : bundle_refuse(member, err, why);
}

int export_tables_read(struct site_export *e, const struct bundle_member *member)
{
    const enum export_kind kind = kind_of(member->name);
    ASSERT(kind < EXPORT_KINDS);
    if (e->tables[kind].present) {
        return outcome_error(OUTCOME_DATA, "import one export at a time", "%s is a second %s",
                             member->path, site_export_facts(kind)->file);
    }

    e->tables[kind].present = true;
    if (kind == EXPORT_GATEWAYS) {
        return export_gateways_read(e, member);
    }
    return read_table(e, kind, member);
}
