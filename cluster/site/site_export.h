/* site_export: what rehome keeps of the export of Unified CM's Bulk Administration.
 *
 *     export_tables_read (each member, in any order) --> export_link_all --> import_answers
 *
 * The tables name each other's rows: device -> pool -> group -> CallManager -> server. A reference
 * has only its name until all tables are read. A missing value is an empty text. Once
 * linked, the table of the trunks also has the gateways. */
#ifndef CLUSTER_SITE_SITE_EXPORT_H
#define CLUSTER_SITE_SITE_EXPORT_H

#include "cluster/site/name_index.h"
#include "node/base/topology.h"

#include <stdio.h>

/* X(NAME, its file, what one row is, whether an import needs it, the most rows) */
#define EXPORT_TABLE_MAP(X)                                                    \
    X(SERVERS, "server.csv", "server", false, 100)                             \
    X(MANAGERS, "callmanager.csv", "CallManager", true, NODES_MAX)             \
    X(GROUPS, "callmanagergroup.csv", "CallManager group", true, GROUPS_MAX)   \
    X(POOLS, "devicepool.csv", "device pool", true, 10000)                     \
    X(PHONES, "phone.csv", "phone", true, PHONES_MAX)                          \
    X(POINTS, "ctiroutepoint.csv", "route point", false, 5 * DIALLED_MAX)      \
    X(TRUNKS, "trunk.csv", "trunk", false, GATEWAYS_MAX)                       \
    X(USERS, "appuser.csv", "application user", false, 5000)                   \
    X(SRSTS, "srst.csv", "SRST reference", false, 5000)                        \
    X(SERVICE, "serviceparameter.csv", "service parameter", false, 0)          \
    X(ENTERPRISE, "enterpriseparameter.csv", "enterprise parameter", false, 0) \
    X(GATEWAYS, "gateway.csv", "gateway", false, 5 * GATEWAYS_MAX)             \
    X(PROFILES, "deviceprofile.csv", "device profile", false, 4 * PHONES_MAX)  \
    X(SIP_PROFILES, "sipprofile.csv", "SIP profile", false, 5000)              \
    X(PILOTS, "voicemailpilot.csv", "voice-mail pilot", false, 0)              \
    X(RECORDERS, "recprofile.csv", "recording profile", false, 0)              \
    X(BRIDGES, "conferencebridge.csv", "conference bridge", false, 0)          \
    X(PATTERNS, "routepattern.csv", "route pattern", false, 0)

#define EXPORT_ENUM(name, ...) EXPORT_##name,
enum export_kind { EXPORT_TABLE_MAP(EXPORT_ENUM) EXPORT_KINDS };
#undef EXPORT_ENUM

/* The SRST reference that means the router of whichever network the phone is in. */
#define EXPORT_SRST_DEFAULT "Use Default Gateway"

#define EXPORT_NONE           NAME_INDEX_NONE
#define EXPORT_COMPLAINTS_MAX 10  /* further ones are only counted */
#define EXPORT_TEXT_LEN       256 /* no name in Unified CM is longer */

struct export_facts {
    const char *file, *noun;
    bool required;
    uint32_t rows_max;
};

struct export_reference {
    const char *name;
    uint32_t row; /* EXPORT_NONE until it is linked, and if it names nothing */
};

struct export_pool {
    struct export_reference group;
    const char *srst; /* empty: disabled */
    const char *physical_location, *location;
    uint32_t monitor_s; /* the connection monitor duration; EXPORT_NONE: that of the cluster */
};

/* A phone, a device profile, a route point, a trunk or a gateway. */
struct export_device {
    struct export_reference pool;
    struct export_reference group; /* only a gateway has one; it may lack a pool instead */
    const char *location;
    uint32_t first_number, numbers_n; /* in site_export.numbers; only one is kept of a phone */

    const char *sip_profile; /* of a phone, like the next two */
    bool sip, mobility;

    bool all_nodes;          /* "Run On All Active Unified CM Nodes" */
    bool internal;           /* it seems to lead to a service of the site, or to analogue phones */
    bool registers, digital; /* of a gateway: it is not H.323; it has a port that is not analogue */
};

/* EXPORT_NONE: not in the export. */
struct export_sip_profile {
    uint32_t expires_s, t1_ms;
};

struct export_row {
    uint64_t line;
    bool overlong; /* its cells may have moved to other columns, so messages do not quote them */
    union {
        bool says_publisher;                                /* a server, by its description */
        struct export_reference server;                     /* a CallManager */
        struct export_reference members[GROUP_MEMBERS_MAX]; /* a group */
        struct export_pool pool;
        struct export_device device;
        struct export_sip_profile sip_profile;
        const char *address; /* an SRST reference */
    };
};

struct export_table {
    bool present;
    struct name_index index; /* the names and the number of the rows */
    struct export_row *rows;
    size_t cap;
};

/* An application user controls a device. The table of either may say so. */
struct export_control {
    struct export_reference user, device;
    enum export_kind kind; /* the table of the device; EXPORT_KINDS: none has it */
    bool port;             /* it is one of `ports` */
};

struct site_export {
    struct export_table tables[EXPORT_KINDS];
    struct export_control *controls;
    const char **numbers;
    uint32_t controls_n, numbers_n;
    size_t controls_cap, numbers_cap;

    const char *cluster_id;
    uint32_t keepalive_s, standby_s, sip_keepalive_s,
        monitor_s;           /* EXPORT_NONE: not in the export */
    uint32_t templates;      /* rows of phone.csv that are no phones */
    struct name_index ports; /* others: CTI ports and remote devices */
    bool gateways_unread;    /* a part of gateway.csv is left out */

    /* For export_purpose. */
    struct name_index service_numbers, bridge_trunks;
    json_t *patterns; /* an array of route patterns by the name of their target */

    FILE *complaints;
    uint32_t complaints_n;
    json_t *texts; /* its keys are the texts that the rows point to */
};

/* Complaints about the export are printed to `complaints`. */
struct site_export *site_export_new(FILE *complaints);
void site_export_free(struct site_export *e);

const struct export_facts *site_export_facts(enum export_kind kind);

/* A cell that is safe to print; empty for Unified CM's NULL. */
const char *site_export_clean(const char *cell, char ret[EXPORT_TEXT_LEN]);
/* The same as a text that lives as long as the export. Equal texts share it. */
const char *site_export_cell(struct site_export *e, const char *cell);
bool site_export_is_true(const char *cell);
/* Empty for a built-in location, which is no place. */
const char *site_export_location(const char *name);
/* A directory number without the escape before its +. */
const char *site_export_number(const char *number);

/* Append a zeroed row with a name that the table lacks. */
struct export_row *site_export_add(struct site_export *e, enum export_kind kind, const char *name);
/* The row with this name, or the only one that has it before a domain; else EXPORT_NONE. */
uint32_t site_export_find_host(const struct site_export *e, enum export_kind kind,
                               const char *name);

/* Print "FILE:LINE: message", and count it. Line 0 stands for the whole table. */
void site_export_complain(struct site_export *e, enum export_kind kind, uint64_t line,
                          const char *format, ...) __attribute__((format(printf, 4, 5)));

static inline uint32_t site_export_count(const struct site_export *e, enum export_kind kind)
{
    return e->tables[kind].index.n;
}

static inline const char *site_export_name(const struct site_export *e, enum export_kind kind,
                                           uint32_t row)
{
    return e->tables[kind].index.names[row];
}

/* The pool of a device, in an export that is linked. */
static inline const struct export_pool *site_export_pool(const struct site_export *e,
                                                         enum export_kind kind, uint32_t row)
{
    return &e->tables[EXPORT_POOLS].rows[e->tables[kind].rows[row].device.pool.row].pool;
}

/* The row of its group, and the name of its place, which may be empty. */
uint32_t site_export_group(const struct site_export *e, enum export_kind kind, uint32_t row);
const char *site_export_place(const struct site_export *e, enum export_kind kind, uint32_t row);

#endif
