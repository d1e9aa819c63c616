/* topology_raw: a topology file as it is written, before names become numbers.
 *
 * yaml_schema reads and writes it; topology_check reports its semantic errors; topology_scale
 * applies the options of `rehome up`; topology_lists and topology_csv turn its devices into rows;
 * topology_file makes the value that processes hold. */
#ifndef NODE_CONFIG_TOPOLOGY_RAW_H
#define NODE_CONFIG_TOPOLOGY_RAW_H

#include "node/base/guess.h"
#include "node/base/timer_keys.h"
#include "node/base/topology.h"
#include "node/config/yaml_schema.h"

#include <stdint.h>

#define RAW_WORD_LEN 32

enum raw_role { RAW_PUBLISHER, RAW_SUBSCRIBER };
enum raw_service { RAW_CALLMANAGER, RAW_CTIMANAGER, RAW_TFTP, RAW_SERVICES };
enum raw_profile { RAW_LAB, RAW_SRND, RAW_SLOW };

struct raw_node {
    char name[NAME_LEN];
    enum raw_role role;
    uint32_t host;
    enum raw_service *services;
    uint32_t services_count;
    bool *member; /* NULL means true */
    char *place;  /* NULL if not given; likewise in the other structs */
    uint32_t *capacity;
    enum guess *guessed;
    uint32_t guessed_count;
};

/* A PG side, a central controller side, or a desktop server, which has no side. */
struct raw_side {
    char name[NAME_LEN];
    enum side side;
    uint32_t host;
    uint32_t pair;
    char ctimanager[NAME_LEN];
    char *place;
    enum guess *guessed;
    uint32_t guessed_count;
};

struct raw_proc {
    char name[NAME_LEN];
    uint32_t host;
    char *place; /* not for a recorder */
};

struct raw_group {
    char name[NAME_LEN];
    char (*members)[NAME_LEN];
    uint32_t members_count;
};

struct raw_sip_phone {
    char *user;
    char *secret; /* taken out before the effective file is written */
};

struct raw_sip_trunk {
    char address[RAW_WORD_LEN];
};

struct raw_phones {
    char *number; /* of a single phone; becomes `first`, with a count of 1 */
    char first[NUMBER_LEN];
    uint32_t count;
    char group[NAME_LEN];
    char fleet[NAME_LEN];
    char *name; /* of the first phone */
    char *place;
    struct raw_sip_phone *sip;
    enum protocol *protocol;
};

struct raw_gateway {
    char name[NAME_LEN];
    uint32_t channels;
    char group[NAME_LEN];
    char fleet[NAME_LEN];
    char *place;
    struct raw_sip_trunk *sip;
    bool *trunk; /* NULL means false */
    char (*cvp)[NAME_LEN];
    unsigned cvp_count;
};

/* One branch, or with `count` several equal ones. */
struct raw_branch {
    char name[NAME_LEN];
    uint32_t *count;
    char *first;
    uint32_t *phones;
    uint32_t *channels;
    char *group, *fleet;
    char (*links)[NAME_LEN];
    uint32_t links_count;
    bool srst;
    char *srst_delay, *connection_monitor;
};

struct raw_link {
    char name[NAME_LEN];
    char (*between)[NAME_LEN];
    uint32_t between_count;
    enum wan_carries carries;
};

struct raw_skill {
    char name[NAME_LEN];
    uint32_t number;
};

struct raw_dialled {
    char number[NUMBER_LEN];
    char group[NAME_LEN];
    char skill[NAME_LEN];
    uint32_t pair;
    char *name; /* of its route point */
};

struct raw_agents {
    uint32_t first;
    uint32_t count;
    char phone[NUMBER_LEN];
    char skill[NAME_LEN];
    bool spread;
    uint32_t pair;
};

struct raw_traffic {
    uint64_t seed;
    char agent_calls_per_second[RAW_WORD_LEN];
    char phone_calls_per_second[RAW_WORD_LEN];
    char talk[RAW_WORD_LEN];
    char wrapup[RAW_WORD_LEN];
    char ring[RAW_WORD_LEN];
    char patience[RAW_WORD_LEN];
    uint32_t hold_percent;
    uint32_t transfer_percent;
    uint32_t conference_percent;
    uint32_t *fickle_percent; /* NULL keeps it out of the hash of an older file */
};

struct raw_policies {
    enum fallback fallback;
    enum control control;
    enum login login;
    enum cut_row cut_row;
    enum partition *partition; /* NULL means `refuse` */
    bool *pg_counts_once;      /* NULL means false */
};

struct raw_networks {
    char visible_net[RAW_WORD_LEN];
    char private_net[RAW_WORD_LEN];
};

/* How many monitors a CTI Manager confirms to a PG side each second; 0: the profile's value. */
struct raw_monitors {
    uint32_t route_points_per_s;
    uint32_t phones_per_s;
};

struct raw_raft {
    char *election_timeout, *election_spread, *heartbeat; /* NULL: the default */
    bool *pre_vote, *fast_failover;                       /* NULL means true */
    uint32_t *voters;
    uint32_t snapshot_every, snapshot_keeps;
    /* NULL is not written, so a node of an earlier release can read the effective file. */
    uint32_t *commands_per_entry, *entries_in_flight;
    enum topology_reads *reads;
};

struct raw_timers {
    char *texts[TIMER_KEYS]; /* NULL: the value of the profile */
};

struct raw_cti_server {
    char *password; /* taken out before the effective file is written */
    struct topology_drive *drives;
    uint32_t drives_count;
    struct topology_own_clients *own_clients;
};

struct raw_topology {
    char name[NAME_LEN];
    enum raw_profile profile;
    struct raw_node *nodes;
    uint32_t nodes_count;
    struct raw_side *peripheral_gateways;
    uint32_t peripheral_gateways_count;
    struct raw_side *controllers;
    uint32_t controllers_count;
    struct raw_side *desktop_servers;
    uint32_t desktop_servers_count;
    struct raw_proc *admin_servers;
    uint32_t admin_servers_count;
    struct raw_proc *fleets;
    uint32_t fleets_count;
    struct raw_proc *recorders;
    uint32_t recorders_count;
    struct raw_group *groups;
    uint32_t groups_count;
    struct raw_phones *phones;
    uint32_t phones_count;
    struct raw_gateway *gateways;
    uint32_t gateways_count;
    struct raw_skill *skills;
    uint32_t skills_count;
    struct raw_dialled *dialled;
    uint32_t dialled_count;
    struct raw_agents *agents;
    uint32_t agents_count;
    struct raw_branch *branches;
    uint32_t branches_count;
    struct raw_link *links;
    uint32_t links_count;
    struct raw_traffic traffic;
    struct raw_policies policies;
    struct raw_networks networks;
    /* NULL if not given. The canonical text then omits them, so they do not affect the topology's
     * hash, which processes compare when they connect. */
    struct raw_monitors *monitors;
    struct raw_raft *raft;
    struct raw_timers *srnd_timers;
    struct raw_cti_server *cti_server;
    char *devices; /* the name of a CSV file, or its text (topology_csv.h) */
    enum guess *guessed;
    uint32_t guessed_count;
};

/* The schema of a topology file. */
extern const cyaml_schema_value_t topology_raw_schema;
/* The words of `raft.reads`. */
extern const cyaml_strval_t topology_raw_reads[2];
/* The fields of its key `raft`. */
extern const cyaml_schema_field_t topology_raw_raft_fields[];

/* Extract "192.168.56" from "192.168.56.0/24". Returns false for any other form of network. */
bool topology_raw_network(const char *text, char ret_block[BLOCK_LEN]);

#endif
