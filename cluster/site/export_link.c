#include "cluster/site/export_link.h"

#include "cluster/site/export_gateways.h"
#include "cluster/site/export_purpose.h"
#include "node/base/memory.h"

static void check_tables(struct site_export *e)
{
    for (enum export_kind kind = 0; kind < EXPORT_KINDS; kind++) {
        const struct export_facts *facts = site_export_facts(kind);
        if (facts->required && !e->tables[kind].present) {
            site_export_complain(e, kind, 0, "the export lacks this table; export the %ss, too",
                                 facts->noun);
        } else if (facts->required && site_export_count(e, kind) == 0) {
            site_export_complain(e, kind, 0, "the table has no %s", facts->noun);
        }
    }
}

/* Stand in for a row that the export lacks. */
static void imply(struct site_export *e, enum export_kind kind, const char *name)
{
    if (name[0] != '\0' && name_index_find(&e->tables[kind].index, name) == EXPORT_NONE) {
        (void)site_export_add(e, kind, name);
    }
}

/* Link a reference in `row` of the table `from` to a row of the table `to`, or complain. */
static void link_to(struct site_export *e, enum export_kind from, const struct export_row *row,
                    enum export_kind to, struct export_reference *reference)
{
    const char *subject = site_export_facts(from)->noun;
    const struct export_facts *target = site_export_facts(to);
    reference->row = name_index_find(&e->tables[to].index, reference->name);
    if (reference->row != EXPORT_NONE) {
        return;
    }

    if (reference->name[0] == '\0') {
        site_export_complain(e, from, row->line, "the %s has no %s", subject, target->noun);
    } else if (row->overlong) {
        site_export_complain(e, from, row->line,
                             "the row has more cells than the heading, and its %s is not in %s; "
                             "put a cell that contains the separator in quotes",
                             target->noun, target->file);
    } else {
        site_export_complain(e, from, row->line, "there is no %s '%s' in %s", target->noun,
                             reference->name, target->file);
    }
}

static void link_managers(struct site_export *e)
{
    struct export_row *rows = e->tables[EXPORT_MANAGERS].rows;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_MANAGERS); i++) {
        if (!e->tables[EXPORT_SERVERS].present) {
            imply(e, EXPORT_SERVERS, rows[i].server.name);
        }
        link_to(e, EXPORT_MANAGERS, &rows[i], EXPORT_SERVERS, &rows[i].server);

        for (uint32_t k = 0; k < i && rows[i].server.row != EXPORT_NONE; k++) {
            if (rows[k].server.row == rows[i].server.row) {
                site_export_complain(e, EXPORT_MANAGERS, rows[i].line,
                                     "the server '%s' has a CallManager in line %llu already",
                                     rows[i].server.name, (unsigned long long)rows[k].line);
            }
        }
    }
}

static void link_group(struct site_export *e, struct export_row *group)
{
    struct export_reference *members = group->members;
    for (uint32_t i = 0; i < GROUP_MEMBERS_MAX && members[i].name[0] != '\0'; i++) {
        link_to(e, EXPORT_GROUPS, group, EXPORT_MANAGERS, &members[i]);

        for (uint32_t k = 0; k < i && members[i].row != EXPORT_NONE; k++) {
            if (members[k].row == members[i].row) {
                site_export_complain(e, EXPORT_GROUPS, group->line,
                                     "the CallManager '%s' is in the group twice", members[i].name);
            }
        }
    }
}

/* A pool needs a group with members only if it has devices. */
static void link_pool(struct site_export *e, struct export_row *row, bool has_devices)
{
    struct export_reference *group = &row->pool.group;
    if (has_devices || group->name[0] != '\0') {
        link_to(e, EXPORT_POOLS, row, EXPORT_GROUPS, group);
    }

    if (has_devices && group->row != EXPORT_NONE &&
        e->tables[EXPORT_GROUPS].rows[group->row].members[0].name[0] == '\0') {
        site_export_complain(e, EXPORT_POOLS, row->line,
                             "the pool has devices, but its group '%s' has no CallManager",
                             group->name);
    }
}

static void link_devices(struct site_export *e)
{
    static const enum export_kind kinds[] = {EXPORT_PHONES, EXPORT_POINTS, EXPORT_TRUNKS};
    bool *used = memory_new(site_export_count(e, EXPORT_POOLS), sizeof *used);

    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        for (uint32_t i = 0; i < site_export_count(e, kinds[k]); i++) {
            struct export_row *row = &e->tables[kinds[k]].rows[i];
            link_to(e, kinds[k], row, EXPORT_POOLS, &row->device.pool);
            if (row->device.pool.row != EXPORT_NONE) {
                used[row->device.pool.row] = true;
            }
        }
    }

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_POOLS); i++) {
        link_pool(e, &e->tables[EXPORT_POOLS].rows[i], used[i]);
    }
    free(used);
}

static void link_control(struct site_export *e, struct export_control *control)
{
    imply(e, EXPORT_USERS, control->user.name);
    control->user.row = name_index_find(&e->tables[EXPORT_USERS].index, control->user.name);

    static const enum export_kind kinds[] = {EXPORT_PHONES, EXPORT_POINTS, EXPORT_PROFILES};
    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        control->device.row = name_index_find(&e->tables[kinds[k]].index, control->device.name);
        if (control->device.row != EXPORT_NONE) {
            control->kind = kinds[k];
            return;
        }
    }

    control->kind = EXPORT_KINDS;
    control->port = name_index_find(&e->ports, control->device.name) != EXPORT_NONE;
}

enum err export_link_all(struct site_export *e)
{
    /* A missing table or row would make every reference to it look wrong. */
    check_tables(e);
    if (e->complaints_n > 0) {
        return ERR_INVALID;
    }

    link_managers(e);
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_GROUPS); i++) {
        link_group(e, &e->tables[EXPORT_GROUPS].rows[i]);
    }
    link_devices(e);
    export_purpose_link(e);
    export_gateways_link(e);
    for (uint32_t i = 0; i < e->controls_n; i++) {
        link_control(e, &e->controls[i]);
    }

    return e->complaints_n > 0 ? ERR_INVALID : ERR_OK;
}
