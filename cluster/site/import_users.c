#include "cluster/site/import_users.h"

#include "node/base/memory.h"

/* What an application user controls. */
struct reach {
    bool phones, points, ports;
};

/* One entry for each application user; the caller frees them. */
static struct reach *reach_of_users(const struct site_export *e)
{
    struct reach *reach = memory_new(site_export_count(e, EXPORT_USERS) + 1, sizeof *reach);
    for (uint32_t i = 0; i < e->controls_n; i++) {
        const struct export_control *control = &e->controls[i];
        struct reach *r = &reach[control->user.row];
        r->phones = r->phones || control->kind == EXPORT_PHONES || control->kind == EXPORT_PROFILES;
        r->points = r->points || control->kind == EXPORT_POINTS;
        r->ports = r->ports || control->port;
    }
    return reach;
}

static bool is_named(const struct site_export *e, uint32_t user, const char *part)
{
    return strcasestr(site_export_name(e, EXPORT_USERS, user), part) != NULL;
}

/* Express controls the agents' phones as its RmCm user. */
static bool is_named_express(const struct site_export *e, uint32_t user)
{
    return is_named(e, user, "ccx") || is_named(e, user, "rmcm") || is_named(e, user, "rmjtapi");
}

static enum import_likeness likeness_of(const struct site_export *e, const struct reach *reach,
                                        uint32_t user)
{
    const bool named = is_named(e, user, "pg");
    if (!reach[user].phones) {
        return named && reach[user].points ? IMPORT_NAMED_WITHOUT_PHONES : IMPORT_NO_PHONES;
    }
    if (named) {
        return IMPORT_NAMED_PG;
    }
    return reach[user].points && !is_named_express(e, user) ? IMPORT_WITH_POINTS
                                                            : IMPORT_ONLY_PHONES;
}

uint32_t import_users_list(const struct site_export *e, enum import_likeness least,
                           char list[IMPORT_TEXT_LEN], uint32_t *ret_last)
{
    struct reach *reach = reach_of_users(e);
    uint32_t listed = 0;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_USERS); i++) {
        if (likeness_of(e, reach, i) >= least) {
            import_answers_list(list, &listed, site_export_name(e, EXPORT_USERS, i));
            *ret_last = i;
        }
    }

    free(reach);
    return listed;
}

bool import_users_show_express(const struct site_export *e)
{
    struct reach *reach = reach_of_users(e);
    bool express = false;
    bool enterprise = false;

    /* Each engine of Express queues callers on CTI ports, as a user whose name ends in _1 or _2. */
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_USERS); i++) {
        const bool engine = reach[i].ports && reach[i].points && is_named(e, i, "_1");
        express = express || engine || is_named_express(e, i);
        enterprise = enterprise || (!engine && likeness_of(e, reach, i) > IMPORT_ONLY_PHONES);
    }

    free(reach);
    return express && !enterprise;
}
