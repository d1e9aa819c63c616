/* topology: the contents of a cluster's topology file, which every process holds.
 *
 * Filled by node/config/topology_file (libyaml, libcyaml); constant afterwards. The tables of
 * devices, agents and places have the size of the site (directory.h). Plain assignment shares them
 * with the original, and directory_copy copies them.
 *
 * Device ids run from 1: first the phones, then the gateways, then the route points (one for each
 * dialled number). An id holds for one topology; from one to the next, a device keeps its name. */
#ifndef NODE_BASE_TOPOLOGY_H
#define NODE_BASE_TOPOLOGY_H

#include "node/base/endpoint.h"
#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/lookup.h"
#include "node/base/time.h"
#include "node/base/vocabulary.h"

#include <stddef.h>

/* A set of processes is one uint64_t (proc_set.h). */
#define PROCS_MAX         61
#define NODES_MAX         21
#define PG_SIDES_MAX      16
#define DESKTOPS_MAX      16 /* desktop servers; two for each PG pair */
#define ADMINS_MAX        2
#define FLEETS_MAX        40
#define GROUPS_MAX        256
#define GROUP_MEMBERS_MAX 3
#define PLACES_MAX        1000
#define WAN_LINKS_MAX     4000
#define PHONES_MAX        50000
#define GATEWAYS_MAX      2100
#define CHANNELS_MAX      10000 /* of one gateway */
#define GATEWAY_CVP_MAX   4     /* CVP servers behind one gateway */
#define DIALLED_MAX       4000
#define SKILLS_MAX        16000
#define AGENTS_MAX        8000
/* Roles allocate nothing, so their tables have these sizes, but in address space only: the owner of
 * such a table touches no row beyond those of the topology. */
#define DEVICES_MAX (PHONES_MAX + GATEWAYS_MAX + DIALLED_MAX)

#define SIP_PORT       5060
#define SIP_SECRET_LEN 64 /* with its NUL */

#define CTI_PORT_A          42027 /* GED-188, at side A of a PG */
#define CTI_PORT_B          43027
#define CTI_DESKTOP_PORT    42028 /* of LINK_DESKTOP, which gives way to GED-188 */
#define CTI_PASSWORD_LEN    64    /* with its NUL */
#define CTI_DRIVES_MAX      64
#define CTI_OWN_CLIENTS_MAX 16 /* own all-events clients of one PG pair */

enum proc_kind {
    PROC_NONE,
    PROC_NODE,
    PROC_PG,
    PROC_ICM,
    PROC_FLEET,
    PROC_RECORDER,
    PROC_DESKTOP, /* a desktop server (Finesse) */
    PROC_ADMIN    /* an administration server (AW) */
};
enum side { SIDE_NONE, SIDE_A, SIDE_B };

struct topology_proc {
    char name[NAME_LEN];
    enum proc_kind kind;
    uint32_t host;                  /* its address is 127.x.y.host on one machine */
    char place[NAME_LEN];           /* its location; empty if the file gives none */
    uint32_t capacity;              /* nodes: how many phones it can serve; 0: not given */
    bool publisher;                 /* nodes */
    bool spare;                     /* nodes: not a member at the first start */
    bool callmanager;               /* nodes: runs the service */
    bool ctimanager;                /* nodes: runs the service */
    enum side side;                 /* PG and central controller sides */
    uint32_t pair;                  /* PGs, desktop servers: the PeripheralID, from 5000 */
    struct proc_id ctimanager_node; /* PGs: the one CTI Manager that this side is wired to */
    uint32_t guessed;               /* a set of GUESS_SERVER_MAP (guess.h) */
};

struct topology_group {
    char name[NAME_LEN];
    uint32_t members_n;
    struct proc_id members[GROUP_MEMBERS_MAX]; /* in the order of preference */
};

struct topology_phone {
    uint32_t name, number;  /* offsets into the text of the index */
    uint16_t group;         /* index into groups */
    uint16_t place;         /* 1 + index into places; 0: the place of its fleet */
    uint16_t agent;         /* 1 + index into agents; 0: none */
    struct proc_id fleet;   /* none for a SIP phone */
    uint32_t sip_user;      /* an offset, like the name; 0: not a SIP phone */
    enum protocol protocol; /* whose timers a simulated phone follows */
};

struct topology_gateway {
    char name[NAME_LEN];
    uint32_t group;
    uint32_t channels;
    uint16_t place;       /* as for a phone */
    struct proc_id fleet; /* none for a SIP trunk */
    struct endpoint sip;  /* the peer of a SIP trunk; else none */
    bool trunk;           /* it lives in a fleet, and does not register (ADR 0034) */
    uint32_t cvp_n;       /* only a trunk has any */
    char cvp[GATEWAY_CVP_MAX][NAME_LEN];
};

struct topology_skill {
    char name[NAME_LEN];
    uint32_t number; /* SkillGroupSkillTargetID */
};

struct topology_dialled {
    char name[NAME_LEN]; /* of its route point */
    char number[NUMBER_LEN];
    uint32_t group; /* which CallManagers may hold its route point */
    uint32_t skill; /* index into skills */
    uint32_t pair;  /* the PG pair that routes it */
};

struct topology_agent {
    struct agent_id id;
    struct device_id phone;
    uint32_t skill; /* index into skills */
    uint32_t pair;
};

struct topology_place {
    char name[NAME_LEN];
    bool srst; /* its router serves the phones that reach no node (docs/reference/places.md) */
    /* The router's timers as the file gives them, or 0; see topology_srst_times. */
    struct duration srst_delay, connection_monitor;
};

struct topology_srst_times {
    struct duration delay;   /* from a phone's last attempt at a node until the router serves it */
    struct duration monitor; /* how long a node must be reachable before the phone returns */
};

enum wan_carries { WAN_BOTH, WAN_VISIBLE, WAN_PRIVATE };

/* A WAN link. At least one of its ends has servers. */
struct topology_link {
    char name[NAME_LEN];
    uint16_t ends[2]; /* 1 + index into places */
    enum wan_carries carries;
};

/* Kept by directory.c. */
struct topology_index {
    char *text; /* the names and numbers of all phones */
    uint32_t text_n, text_room;
    struct lookup names, numbers, agents, places, sip_users;
};

/* Parameters of the random call traffic. Rates are in thousandths of a call a second. */
struct topology_traffic {
    uint64_t seed;
    uint32_t agent_calls_mps;
    uint32_t phone_calls_mps;
    struct duration talk_mean; /* both kinds of call; each lasts 0.5 to 1.5 times this */
    struct duration wrapup_mean;
    struct duration ring_mean;   /* how long a person lets it ring before answering */
    struct duration patience;    /* a caller gives up after this long in a queue or ringing */
    uint32_t hold_percent;       /* of agent calls */
    uint32_t transfer_percent;   /* of agent calls; half of them blind */
    uint32_t conference_percent; /* of agent calls */
    uint32_t fickle_percent;     /* of callers, and of calls that ring at agents (fickle.h) */
};

/* Behaviour on which the published sources disagree (docs/reference/policies.md). */
struct topology_policies {
    enum fallback fallback; /* configuration may override it: registry_config() */
    enum control control;
    enum login login;
    enum cut_row cut_row;
    enum partition partition;
    bool pg_counts_once; /* a PG pair counts once in the device majority */
};

/* The shared networks of a cluster in which every process has its own machine: the first three
 * numbers of the addresses, or empty if the file names none. The last number is `host`. */
struct topology_networks {
    char visible_block[BLOCK_LEN];
    char private_block[BLOCK_LEN];
};

/* Raft's settings apart from its timers; 0: the default. */
#define TOPOLOGY_SNAPSHOT_EVERY    1024
#define TOPOLOGY_SNAPSHOT_KEEPS    64
#define TOPOLOGY_ENTRIES_IN_FLIGHT 32
/* How the leader confirms a linearizable read (node/replica/member_confirm.h). */
enum topology_reads { TOPOLOGY_READS_ENTRY, TOPOLOGY_READS_INDEX };

struct topology_raft {
    uint32_t voters; /* see members_limit */
    bool no_pre_vote, no_fast_failover;
    enum topology_reads reads;
    uint32_t snapshot_every;     /* entries */
    uint32_t snapshot_keeps;     /* entries kept before a snapshot, for a lagging follower */
    uint32_t commands_per_entry; /* 0: no limit */
    uint32_t entries_in_flight;  /* 0: TOPOLOGY_ENTRIES_IN_FLIGHT */
};

static inline uint32_t topology_entries_in_flight(const struct topology_raft *raft)
{
    return raft->entries_in_flight != 0 ? raft->entries_in_flight : TOPOLOGY_ENTRIES_IN_FLIGHT;
}

/* A range of agent ids. */
struct topology_drive {
    uint32_t first, count;
};

/* rehome's own CTI clients, which the first fleet runs. */
struct topology_own_clients {
    uint32_t all_events; /* for each PG pair */
    bool desktops;       /* one for each agent that clients may control */
    bool misbehaving;    /* three more for each pair: a slow, a mute and a garbling one */
};

/* The CTI Server of the PG sides (docs/reference/protocol/ged188.md). */
struct topology_cti {
    bool on;
    /* Empty: none. No text that is made from a topology has it, so a real process reads it from
     * the keys (node/runtime/cti_password.h). */
    char password[CTI_PASSWORD_LEN];
    uint32_t drives_n;
    struct topology_drive drives[CTI_DRIVES_MAX]; /* the agents that clients may control */
    struct topology_own_clients own_clients;
};

/* A node tries for this many times node_down_after to get a command or read through a majority. */
#define TOPOLOGY_GIVE_UP_FACTOR 4

/* How often a PG side doubles its hold-down; the result stays below the bound of LIVE-1. */
#define TOPOLOGY_HOLD_DOUBLINGS 3

/* One row of the table of time profiles (docs/reference/timers.md). */
struct topology_timers {
    char profile[NAME_LEN];
    struct duration phone_keepalive, standby_keepalive;
    uint32_t phone_misses;
    /* How long a device retransmits to a host that acknowledges nothing. 0: devices only count
     * missed keepalives, whatever their protocol (node/station/silence.h). */
    struct duration tcp_retries;
    struct duration sip_keepalive, sip_timeout;
    struct duration jtapi_heartbeat, desktop_heartbeat;
    uint32_t cti_misses;
    struct duration private_heartbeat;
    uint32_t private_misses;
    struct duration mesh_heartbeat; /* SDL, member and controller links */
    uint32_t mesh_misses;
    struct duration pg_hold_down;
    struct duration desktop_recovery; /* a desktop server loads the state of a new PG side */
    uint32_t sign_ins_per_s;          /* accepted by one desktop server */
    struct duration login_retry;      /* this and the next: of the policy `login: retry` */
    uint32_t login_tries;
    struct duration fallback_watch;
    uint32_t fallback_queue;      /* phones that may be falling back at once */
    uint32_t registrations_per_s; /* accepted by one CallManager */
    uint32_t point_monitors_per_s, phone_monitors_per_s;        /* confirmed to one PIM */
    struct duration raft_election, raft_spread, raft_heartbeat; /* see raft_timers.h */
    struct duration lease_renew, lease_grant, node_down_after;
    struct duration media_interval, media_lost_after;
    struct duration ring_timeout, route_timeout, reserve_timeout;
    struct duration home_bound, live_bound; /* HOME-1, LIVE-1; see topology_fit_bounds */
};

struct topology {
    char name[NAME_LEN];
    uint64_t hash; /* of the whole file; a peer with another hash is refused */
    uint32_t procs_n, groups_n, phones_n, gateways_n, skills_n, dialled_n, agents_n, places_n;
    uint32_t links_n;
    uint32_t trunks_n;    /* gateways with `trunk` */
    uint32_t sip_n;       /* SIP phones and trunks; with none, no node listens for SIP */
    uint32_t sip_timed_n; /* simulated phones with PROTOCOL_SIP */
    struct topology_proc procs[PROCS_MAX]; /* proc_id v is procs[v - 1] */
    struct topology_group groups[GROUPS_MAX];
    struct topology_phone *phones; /* device_id v is phones[v - 1] */
    struct topology_gateway *gateways;
    struct topology_skill *skills;
    struct topology_dialled *dialled;
    struct topology_agent *agents;
    struct topology_place *places; /* of processes and of devices */
    struct topology_link *links;
    struct topology_index index;
    struct topology_traffic traffic;
    struct topology_policies policies;
    struct topology_networks networks;
    struct topology_raft raft;
    struct topology_timers timers;
    bool has_srnd_timers; /* the file sets some, whatever its profile */
    struct topology_cti cti;
    uint32_t guessed; /* a set of GUESS_SITE_MAP (guess.h) */
};

struct device_info {
    enum device_kind kind;
    char name[NAME_LEN]; /* SEP000000000001, the gateway's name, RP80001 */
    char number[NUMBER_LEN];
    uint32_t group;
    struct proc_id fleet; /* none for route points and SIP devices */
    bool sip;             /* a real SIP phone or trunk, for which the edge of a node speaks */
    bool trunk;           /* a gateway of a fleet that does not register */
    uint16_t place;       /* 1 + index into places; 0: the place of its fleet */
    uint32_t index;       /* gateways: into gateways; route points: into dialled */
};

struct agent_info {
    struct agent_id id;
    char number[NUMBER_LEN]; /* of the phone */
    struct device_id device;
    uint32_t skill; /* index into skills */
    uint32_t pair;
    uint32_t nth; /* index into agents */
};

/* Release the tables of a topology that was loaded, built or copied. A zeroed one has none. */
void topology_deinit(struct topology *t);

/* The timers of a profile: "lab", "srnd" or "slow". ERR_UNKNOWN leaves *ret_timers unchanged. */
MUST_CHECK enum err topology_profile(const char *name, struct topology_timers *ret_timers);

/* Extend home_bound and live_bound, whose defaults suit a small site. Adds the time that this site
 * needs at the profile's rates if one node registers all devices, and one side of the largest PG
 * pair starts all its monitors. Call once all devices are known. */
void topology_fit_bounds(struct topology *t);

/* How many gateways a CallManager lets drain at once, to go home: one for every 64 in the site. */
uint32_t topology_gateway_moves(const struct topology *t);

/* How long a device waits for the answer to a registration; it allows for a leader election. */
struct duration topology_register_wait(const struct topology_timers *timers);

/* Whether the device is a simulated phone that follows SIP's timers in this profile. */
bool topology_keeps_sip_time(const struct topology *t, struct device_id device);
/* How long a CallManager keeps the registration of a device that sends nothing. */
struct duration topology_expiry(const struct topology *t, struct device_id device);
/* The longest time until a simulated device of the site gives up a silent CallManager. */
struct duration topology_silence(const struct topology *t);

/* Whether nodes go on without a quorum (docs/reference/policies.md). */
static inline bool topology_has_islands(const struct topology *t)
{
    return t->policies.partition == PARTITION_ISLANDS;
}

uint32_t topology_devices(const struct topology *t);
/* Describe a device. Returns false if there is no such device. */
bool topology_device(const struct topology *t, struct device_id id, struct device_info *ret_info);
/* Like topology_device, but omits the name and number, for bulk look-ups. */
bool topology_device_place(const struct topology *t, struct device_id id,
                           struct device_info *ret_info);
/* The name and the number of a device; empty if it has none, or if there is no such device. */
const char *topology_device_name(const struct topology *t, struct device_id id);
const char *topology_device_number(const struct topology *t, struct device_id id);
/* The name with which a SIP phone logs in; empty for any other device. */
const char *topology_sip_user(const struct topology *t, struct device_id id);
/* The SIP phone with this login; id 0 if there is none. */
struct device_id topology_sip_phone(const struct topology *t, const char *user);
/* The name of the place where a phone or a gateway stands; empty if the file gives none. */
const char *topology_place(const struct topology *t, const struct device_info *device);
/* The place whose SRST router serves this phone, as 1 + index into places; 0: there is none. */
uint16_t topology_srst_place(const struct topology *t, struct device_id phone);
/* The timers of a place's router. Those of the file apply only to the profile srnd. */
struct topology_srst_times topology_srst_times(const struct topology *t, uint16_t place);
/* The longest of each timer over all routers; 0 if the site has no router. */
struct topology_srst_times topology_srst_longest(const struct topology *t);
/* The times of a router that sets none of its own. */
struct topology_srst_times topology_srst_defaults(const struct topology_timers *timers);
/* The device with this directory number; id 0 if there is none. Gateways have no number. */
struct device_id topology_number(const struct topology *t, const char *number);
/* The case of the name does not matter, and SEP1 is short for SEP000000000001. */
struct device_id topology_device_named(const struct topology *t, const char *name);
struct device_id topology_route_point(const struct topology *t, uint32_t dialled);
struct device_id topology_gateway(const struct topology *t, uint32_t gateway);
/* Count and look up agents, which are in the order of the file. */
uint32_t topology_agents_total(const struct topology *t);
bool topology_agent(const struct topology *t, uint32_t nth, struct agent_info *ret_info);
bool topology_agent_by_id(const struct topology *t, struct agent_id id,
                          struct agent_info *ret_info);
bool topology_agent_by_device(const struct topology *t, struct device_id device,
                              struct agent_info *ret_info);
/* The fleet that runs the desktop of the agent at this phone: that of the phone, or the first fleet
 * if it is a SIP phone. None if there is no such fleet, or if CTI clients drive the agent. */
struct proc_id topology_desktop(const struct topology *t, struct device_id phone);
/* Whether CTI clients may control the agent. No fleet then runs its desktop. */
bool topology_driven(const struct topology *t, struct agent_id agent);
/* Whether the site asks for any of rehome's own CTI clients. */
bool topology_has_own_clients(const struct topology *t);
/* The port on which a process speaks GED-188; 0 if it does not. */
uint16_t topology_cti_port(const struct topology *t, struct proc_id proc);
struct proc_id topology_proc_named(const struct topology *t, const char *name);
const struct topology_proc *topology_proc_of(const struct topology *t, struct proc_id id);
/* The name, or "guest" for a process that is not in the topology. */
const char *topology_name(const struct topology *t, struct proc_id id);
struct proc_id topology_publisher(const struct topology *t);
/* The place of a node in a group: 0 is first; GROUP_MEMBERS_MAX if it is not a member. */
uint32_t topology_rank(const struct topology *t, uint32_t group, struct proc_id node);

#endif
