/* topology: the contents of a cluster's topology file, as one plain value that every process holds.
 *
 * Filled by node/config/topology_file (libyaml, libcyaml); constant afterwards. Device numbers run
 * from 1: first the phones, range after range, then the gateways, then the route points (one for
 * each dialled number). */
#ifndef NODE_BASE_TOPOLOGY_H
#define NODE_BASE_TOPOLOGY_H

#include "node/base/err.h"
#include "node/base/id.h"
#include "node/base/time.h"
#include "node/base/vocabulary.h"

#include <stddef.h>

#define PROCS_MAX         48
#define NODES_MAX         9
#define PEERS_MAX         (NODES_MAX + 1) /* of Raft: the nodes, and a witness */
#define GROUPS_MAX        16
#define GROUP_MEMBERS_MAX 3
#define RANGES_MAX        16
#define GATEWAYS_MAX      64
#define DIALLED_MAX       256
#define SKILLS_MAX        32
#define AGENTS_MAX        5000
/* 40,000 phones, and all other devices. A table by device has this size in address space only: its
 * owner touches no row beyond the devices of the topology. */
#define DEVICES_MAX (40000 + GATEWAYS_MAX + DIALLED_MAX)

enum proc_kind { PROC_NONE, PROC_NODE, PROC_PG, PROC_ICM, PROC_FLEET, PROC_RECORDER };
enum side { SIDE_NONE, SIDE_A, SIDE_B };

struct topology_proc {
    char name[NAME_LEN];
    enum proc_kind kind;
    uint32_t host;                  /* its address is 127.x.y.host on one machine */
    char place[NAME_LEN];           /* its location; empty if the file gives none */
    uint32_t capacity;              /* nodes: how many phones it can serve; 0: not given */
    bool witness;                   /* nodes: the only voter; never set by a file (ADR 0021) */
    bool publisher;                 /* nodes */
    bool spare;                     /* nodes: not a member at the first start */
    bool callmanager;               /* nodes: runs the service */
    bool ctimanager;                /* nodes: runs the service */
    enum side side;                 /* PG and central controller sides */
    uint32_t pair;                  /* PGs: the PeripheralID of the pair, from 5000 */
    struct proc_id ctimanager_node; /* PGs: the one CTI Manager that this side is wired to */
};

struct topology_group {
    char name[NAME_LEN];
    uint32_t members_n;
    struct proc_id members[GROUP_MEMBERS_MAX]; /* in the order of preference */
};

struct topology_phones {
    uint64_t first; /* first directory number */
    uint32_t count;
    uint32_t group; /* index into groups */
    struct proc_id fleet;
};

struct topology_gateway {
    char name[NAME_LEN];
    uint32_t group;
    uint32_t channels;
    struct proc_id fleet;
};

struct topology_skill {
    char name[NAME_LEN];
    uint32_t number; /* SkillGroupSkillTargetID */
};

struct topology_dialled {
    char number[NUMBER_LEN];
    uint32_t group; /* which CallManagers may hold its route point */
    uint32_t skill; /* index into skills */
    uint32_t pair;  /* the PG pair that routes it */
};

struct topology_agents {
    uint32_t first; /* first agent id */
    uint32_t count;
    uint64_t phone; /* directory number of the first agent's phone; the others follow */
    uint32_t skill; /* index into skills; with `spread`, the first of a rotation */
    bool spread;
    uint32_t pair;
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
};

/* Behaviour on which the published sources disagree (docs/policies.md). */
struct topology_policies {
    enum fallback fallback; /* configuration may override it: registry_config() */
    enum control control;
    enum login login;
    enum cut_row cut_row;
    bool pg_counts_once; /* a PG pair counts once in the device majority */
};

/* The shared networks of a cluster in which every process has its own machine: the first three
 * numbers of the addresses, or empty if the file names none. The last number is `host`. */
struct topology_networks {
    char visible_block[NAME_LEN];
    char private_block[NAME_LEN];
};

/* How the log of Raft is compacted, in entries; 0: the default. */
#define TOPOLOGY_SNAPSHOT_EVERY 1024
#define TOPOLOGY_SNAPSHOT_KEEPS 64
struct topology_raft {
    uint32_t snapshot_every;
    uint32_t snapshot_keeps; /* entries kept before a snapshot, for a lagging follower */
};

/* A node tries for this many times node_down_after to get a command or read through a majority. */
#define TOPOLOGY_GIVE_UP_FACTOR 4

/* One row of the table of time profiles (docs/protocol.md). */
struct topology_timers {
    char profile[NAME_LEN];
    struct duration phone_keepalive, standby_keepalive;
    uint32_t phone_misses;
    struct duration jtapi_heartbeat, desktop_heartbeat;
    uint32_t cti_misses;
    struct duration private_heartbeat;
    uint32_t private_misses;
    struct duration mesh_heartbeat; /* SDL, member and controller links */
    uint32_t mesh_misses;
    struct duration fallback_watch;
    uint32_t fallback_queue;      /* phones that may be falling back at once */
    uint32_t registrations_per_s; /* accepted by one CallManager */
    uint32_t point_monitors_per_s, phone_monitors_per_s; /* confirmed to one PIM */
    struct duration raft_election, raft_heartbeat;
    struct duration lease_renew, lease_grant, node_down_after;
    struct duration media_interval, media_lost_after;
    struct duration ring_timeout, route_timeout, reserve_timeout;
    struct duration home_bound, live_bound; /* HOME-1, LIVE-1; see topology_fit_bounds */
};

struct topology {
    char name[NAME_LEN];
    uint64_t hash; /* of the whole file; a peer with another hash is refused */
    uint32_t procs_n, groups_n, phones_n, gateways_n, skills_n, dialled_n, agents_n;
    struct topology_proc procs[PROCS_MAX]; /* proc_id v is procs[v - 1] */
    struct topology_group groups[GROUPS_MAX];
    struct topology_phones phones[RANGES_MAX];
    struct topology_gateway gateways[GATEWAYS_MAX];
    struct topology_skill skills[SKILLS_MAX];
    struct topology_dialled dialled[DIALLED_MAX];
    struct topology_agents agents[RANGES_MAX];
    struct topology_traffic traffic;
    struct topology_policies policies;
    struct topology_networks networks;
    struct topology_raft raft;
    struct topology_timers timers;
};

struct device_info {
    enum device_kind kind;
    char name[NAME_LEN]; /* SEP000000000001, the gateway's name, RP80001 */
    char number[NUMBER_LEN];
    uint32_t group;
    struct proc_id fleet; /* none for route points */
    uint32_t index;       /* gateways: into gateways; route points: into dialled */
};

struct agent_info {
    struct agent_id id;
    char number[NUMBER_LEN]; /* of the phone */
    struct device_id device;
    uint32_t skill; /* index into skills */
    uint32_t pair;
};

/* The timers of a profile: "lab", "srnd" or "slow". ERR_UNKNOWN leaves *ret_timers unchanged. */
MUST_CHECK enum err topology_profile(const char *name, struct topology_timers *ret_timers);

/* Extend home_bound and live_bound, whose defaults suit a small site. Adds the time that this site
 * needs at the profile's rates if one node registers all devices, and one side of the largest PG
 * pair starts all its monitors. Call once all devices are known. */
void topology_fit_bounds(struct topology *t);

/* How long a device waits for the answer to a registration; it allows for a leader election. */
struct duration topology_register_wait(const struct topology_timers *timers);

uint32_t topology_devices(const struct topology *t);
/* Describe a device. Returns false if there is no such device. */
bool topology_device(const struct topology *t, struct device_id id, struct device_info *ret_info);
/* Like topology_device, but omits the name and number, for bulk look-ups. */
bool topology_device_place(const struct topology *t, struct device_id id,
                           struct device_info *ret_info);
/* The device with this directory number; id 0 if there is none. Gateways have no number. */
struct device_id topology_number(const struct topology *t, const char *number);
struct device_id topology_device_named(const struct topology *t, const char *name);
struct device_id topology_route_point(const struct topology *t, uint32_t dialled);
struct device_id topology_gateway(const struct topology *t, uint32_t gateway);
/* Count and look up agents, which are in the order of their ranges. */
uint32_t topology_agents_total(const struct topology *t);
bool topology_agent(const struct topology *t, uint32_t nth, struct agent_info *ret_info);
bool topology_agent_by_id(const struct topology *t, struct agent_id id,
                          struct agent_info *ret_info);
bool topology_agent_by_device(const struct topology *t, struct device_id device,
                              struct agent_info *ret_info);
struct proc_id topology_proc_named(const struct topology *t, const char *name);
const struct topology_proc *topology_proc_of(const struct topology *t, struct proc_id id);
/* The name, or "guest" for a process that is not in the topology. */
const char *topology_name(const struct topology *t, struct proc_id id);
struct proc_id topology_publisher(const struct topology *t);
/* The place of a node in a group: 0 is first; GROUP_MEMBERS_MAX if it is not a member. */
uint32_t topology_rank(const struct topology *t, uint32_t group, struct proc_id node);

#endif
