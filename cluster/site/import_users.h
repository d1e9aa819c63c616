/* import_users: tells from its name and its devices what an application user is for. */
#ifndef CLUSTER_SITE_IMPORT_USERS_H
#define CLUSTER_SITE_IMPORT_USERS_H

#include "cluster/site/import_answers.h"

/* How much a user looks like that of a PG. A recorder controls only phones, and an IVR none. A
 * device profile counts as a phone. */
enum import_likeness {
    IMPORT_NO_PHONES,
    IMPORT_ONLY_PHONES,
    IMPORT_NAMED_WITHOUT_PHONES, /* it has "pg" in its name, and route points */
    IMPORT_WITH_POINTS,
    IMPORT_NAMED_PG
};

/* Append the users who are at least that much like a PG's to `list`. Returns their number;
 * `*ret_last` is the last one. */
uint32_t import_users_list(const struct site_export *e, enum import_likeness least,
                           char list[IMPORT_TEXT_LEN], uint32_t *ret_last);

/* Whether the users are those of Contact Center Express, which has no PG. */
bool import_users_show_express(const struct site_export *e);

#endif
