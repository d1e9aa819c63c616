/* import_plan: the site that an export and the answers describe, with the names that its files
 * will have. import_text writes it, and takes no name from the export itself, so an
 * anonymous plan gives anonymous files. */
#ifndef CLUSTER_SITE_IMPORT_PLAN_H
#define CLUSTER_SITE_IMPORT_PLAN_H

#include "cluster/site/import_answers.h"
#include "cluster/site/import_names.h"
#include "node/base/timer_keys.h"

#define IMPORT_FLEET_PHONES 10000
#define IMPORT_FLEETS_MAX   (PHONES_MAX / IMPORT_FLEET_PHONES)

struct import_pair {
    const char *user; /* NULL if the plan is anonymous */
    const char *sides[2], *ctimanagers[2];
    const char *skill;
    uint32_t unknown_devices;  /* of its user; no table of the export has them */
    bool unknown_are_profiles; /* those devices count as device profiles */
    bool overlong_user;        /* its user's row has more cells than the heading */
    bool made_up_point;        /* its user controls no route point */
};

struct import_device {
    const char *name, *number, *group;
    const char *place; /* empty: none */
    uint32_t pair;     /* from 1; 0: none. A phone with a pair is an agent's. */
    bool sip;          /* a phone that speaks SIP */
    bool trunk;        /* a gateway that does not register */
    uint32_t agent;    /* the id of the agent at a phone */
    const char *fleet; /* empty for a route point */
};

struct import_devices {
    struct import_device *at;
    uint32_t n;
    size_t cap;
};

struct import_srst {
    const char *name, *address; /* the address may be empty */
    uint32_t phones;
};

/* A place with an SRST router. */
struct import_router {
    const char *place;  /* NULL: this place has none */
    uint32_t monitor_s; /* EXPORT_NONE: that of the site */
};

/* How the plan differs from the export, for the assumptions. */
struct import_tally {
    uint32_t other_servers; /* without a CallManager */
    uint32_t other_points;  /* that no PG controls */
    uint32_t overlong_rows, sip_phones;
    uint32_t phone_numbers, point_numbers; /* that were missing, invalid or shared */
    uint32_t other_monitors;               /* phones with another connection monitor duration */
    uint32_t renamed;
    uint32_t srst_placeless;   /* phones with an SRST reference, but no place */
    uint32_t srst_given;       /* phones without one, in a place where others have one */
    uint32_t seats;            /* agents whose phone is guessed */
    uint32_t narrowed_trunks;  /* that run on more nodes than a group can have */
    uint32_t other_sip_timers; /* SIP phones whose profile has other timers than the site */
    uint32_t placeless;        /* phones and gateways */
    bool made_up_gateway, monitor_cut, timer_cut, express;
};

struct import_plan {
    const struct import_answers *answers;
    bool anonymous;
    json_t *earlier; /* see import_plan_init */

    struct topology site; /* without the devices; its first groups are the rows of the export */
    const char *real_places_of[PROCS_MAX]; /* the answer for each process, or NULL */
    struct import_pair pairs[IMPORT_PAIRS_MAX];
    const char *fleets[IMPORT_FLEETS_MAX];
    uint32_t nodes_n, pairs_n, fleets_n;

    struct import_devices phones, gateways, points; /* the phones are in the order of their rows */
    uint32_t agents_n;
    uint32_t channels;             /* of each gateway */
    struct import_srst *srsts;     /* one for each of real_srsts */
    struct import_router *routers; /* one for each of real_places */

    uint32_t monitor_s;             /* EXPORT_NONE: unknown */
    uint32_t timers_ms[TIMER_KEYS]; /* as in struct site_file */
    struct import_tally tally;

    struct import_names process_names, device_names, group_names, place_names;
    struct import_names skill_names, srst_names;
    struct name_index real_places, real_srsts; /* in the order of place_names and srst_names */
    struct import_numbers numbers;
};

/* Make the plan, which borrows the answers and their export. `name_or_null` names the site. Returns
 * an exit code, and has printed the error: OUTCOME_DATA if the site exceeds a limit. Call deinit
 * in either case.
 *
 * `earlier_or_null` has the rows of an earlier import (device_rows.h) by their names. These devices
 * keep what that import made up for them. */
int import_plan_init(struct import_plan *p, const struct import_answers *answers,
                     const char *name_or_null, bool anonymous, json_t *earlier_or_null);
void import_plan_deinit(struct import_plan *p);

#endif
