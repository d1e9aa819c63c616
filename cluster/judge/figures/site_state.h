/* site_state: the one reducer of events: which processes run, which faults are active, which node
 * serves which device, and what is in service. Every view and figure is computed from it; only the
 * judges have a reader of their own.
 *
 * The events of one process come in order; those of different processes may be a little late. An
 * event about one device takes constant time, one that changes a process a pass over all
 * devices. */
#ifndef CLUSTER_JUDGE_FIGURES_SITE_STATE_H
#define CLUSTER_JUDGE_FIGURES_SITE_STATE_H

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/members.h"

#define SITE_FAULTS_MAX 64 /* active at a time; `faults_more` counts further ones */
#define SITE_TERMS_MAX  16 /* the newest */
#define SITE_NEVER      INT64_MAX

/* A process in one word. Its peers hear it from SITE_IMPAIRED on; it is sound from SITE_UP on. */
#define SITE_STATUS_MAP(X)      \
    X(ABSENT, absent)           \
    X(DOWN, down)               \
    X(HUNG, hung)               \
    X(UNREACHABLE, unreachable) \
    X(IMPAIRED, impaired)       \
    X(SPARE, spare)             \
    X(UP, up)                   \
    X(STANDBY, standby)         \
    X(FOLLOWER, follower) X(CANDIDATE, candidate) X(LEADER, leader) X(ACTIVE, active)

#define SITE_ENUM(name, word) SITE_##name,
enum site_status { SITE_STATUS_MAP(SITE_ENUM) };
#undef SITE_ENUM

/* What can be in service; docs/reference/terms.md has the definitions, site_service.c computes
 * them. */
enum site_kind { SITE_PHONES, SITE_GATEWAYS, SITE_AGENTS, SITE_NUMBERS, SITE_KINDS };

/* What a process loses when it ends. */
struct site_life {
    int64_t pid;
    bool runs;
    bool abandoned;               /* every link to it has gone down */
    uint8_t links[PROCS_MAX + 1]; /* that it has to each peer */
    uint64_t stalled;             /* the peers that do not acknowledge its messages */
    bool callmanager, ctimanager, lease, abstains;
    bool provider, active; /* of a PG side */
    struct proc_id side;   /* of a desktop server: the PG side that it serves; none: no service */
    uint32_t monitors;
    enum mds_state mds;
    char fallback[16]; /* of a node: that setting, as it has applied it; "": none */
};

/* The last that is known of a node's Raft, also while the node is down. */
struct site_raft {
    enum raft_role state;
    int64_t term, applied, snapshot, hash, hash_index;
    int64_t stored, committed; /* -1: the run has no raft_log events */
    int64_t confirmed;         /* the last index that a leader knew to be on its disk */
    struct members members;    /* by its own log; without voters: those of the topology */
    enum progress progress;
};

/* A histogram of commit latencies. The bounds of its buckets double. */
#define SITE_COMMIT_BUCKETS  16
#define SITE_COMMIT_FIRST_US 250
struct site_commits {
    uint64_t n, sum_us;
    uint64_t within[SITE_COMMIT_BUCKETS]; /* took at most SITE_COMMIT_FIRST_US << index */
};

struct site_proc {
    enum site_status status;
    int64_t since_us;       /* of that status */
    char why[2 * NAME_LEN]; /* it leads or is active */
    struct site_life life;
    struct site_raft raft;
    struct incarnation incarnation;
    uint64_t seq;
    int64_t started_us, killed_us;
    int64_t lease_lost_us;
    int64_t call_us;           /* of the last call that went through it */
    uint64_t reaches;          /* the running processes that it can exchange messages with */
    uint64_t servers;          /* of a fleet: the nodes that would take a call from it */
    bool was_active;           /* of a PG side: it was the last active side of its pair */
    uint32_t pg_epoch;         /* of a PG side: the last that its pair was granted */
    uint32_t phones, gateways; /* that believe to be registered with this node */
    uint32_t phones_served, gateways_served; /* those of them that are in service */
    uint64_t tcd_rows, routed;               /* of a controller side */
};

struct site_fault {
    uint64_t number; /* from 1, in the order of the events */
    uint32_t id;     /* as in its events */
    enum fault_kind kind;
    bool outside; /* nobody ordered it */
    bool one_way;
    enum fault_net net;
    struct fault_amounts amounts;
    char entry[NAME_LEN];
    char detail[EVENT_TEXT_LEN];
    int64_t from_us, until_us; /* SITE_NEVER: it lasts */
    uint64_t parts[2];         /* its target alone is the first */
    uint64_t spared;           /* those of them at which it is harmless (fault_event.h) */
};

struct site_term {
    int64_t term, at_us;
    struct proc_id leader;
};

struct site_agent {
    uint16_t pg;            /* the first side of its PG pair; 0: the phone has no agent */
    uint16_t skill;         /* index into the topology's skills */
    struct proc_id fleet;   /* that runs its desktop */
    struct proc_id desktop; /* the PG side or desktop server at which its desktop is open */
    bool routable;          /* the router can send it calls */
    bool works;             /* it is in service: it also has its desktop */
    bool off_duty;          /* it logged out by its own choice */
    enum agent_state state;
    uint32_t reason_code;
    int64_t since_us;            /* of that state; 0: no event yet */
    struct call_id routed, rang; /* the last call of each */
};

/* A phone, a gateway, or the route point of a dialled number. */
struct site_device {
    int64_t registered_us;
    enum site_kind kind;
    struct proc_id node; /* its server, as far as the device knows */
    struct proc_id fleet, first_choice;
    uint8_t group;
    bool sip;       /* a real phone or trunk: known only by what the nodes log */
    bool trunk;     /* it has no `node`, and calls through any member of its group */
    bool closed;    /* a gateway that is lost, or whose CVP servers are */
    bool works;     /* it is in service */
    bool disowned;  /* `node` has forgotten it, or has learnt that it is elsewhere */
    bool talks;     /* one of its legs was answered */
    bool preserved; /* it has lost its server, and waits for the end of its call */
    bool leaves;    /* it is on its way home */
    bool srst;      /* its branch router serves it: it can call, but is not in service */
    bool listed;    /* in `changed` */
    uint16_t legs;
    uint64_t holders; /* of a route point: the nodes that hold it, one in each island */
    uint32_t epoch;
    struct site_agent agent;
};

/* The agents of one skill group at one PG pair. */
struct site_team {
    uint16_t staff;
    uint16_t routable; /* those of them that can get calls */
};

struct site_state {
    const struct topology *topology;
    struct site_device *devices; /* by device.v */
    uint32_t devices_n;
    /* The devices whose service, or whose agent's service, the last event may have changed. */
    struct device_id *changed;
    uint32_t changed_n;

    struct site_proc procs[PROCS_MAX + 2]; /* by proc.v; the last is the guest's */
    struct members members;
    uint32_t members_index;
    struct site_term terms[SITE_TERMS_MAX];
    uint32_t terms_n;
    struct site_commits commits;
    bool logs_followers;    /* the run has raft_follower events */
    struct proc_id granted; /* the PG side that the controller accepted last, until it gives up */
    uint64_t pairs;         /* the first side of each PG pair that has agents */
    uint64_t control;       /* PG sides that are active, and can use their CTI Manager */
    int64_t *registered_us; /* see site_state_registered */

    struct site_fault faults[SITE_FAULTS_MAX];
    uint32_t faults_n, faults_more;
    struct site_fault last_fault; /* that the last event began, extended or ended; number 0: none */
    uint64_t healed[2];           /* for events without ids: the processes with a heal, by part */

    uint32_t count[SITE_KINDS], out[SITE_KINDS]; /* all, and those out of service */
    /* A SIP device that is out of service may just be switched off. It counts here instead of in
     * `out`, and never in `away`. */
    uint32_t absent[SITE_KINDS];
    struct site_team *teams; /* see site_state_team */
    uint32_t
        routable[PROCS_MAX + 1]; /* agents that can get calls, by the first side of their pair */
    bool logs_desktops;          /* the first two releases did not */
    uint32_t away, preserved;    /* phones and gateways: not at their first choice; `preserved` */
    uint32_t srst;               /* phones; `out` includes them */
    bool devices_stale; /* a process has ended, and its devices are not yet marked as out */
    bool numbers_stale; /* something changed that the dialled numbers depend on */

    int64_t moved_us;   /* when a device, an agent or a PG side last changed its role or place */
    int64_t reached_us; /* when a routed call last rang at an agent's phone */
    int64_t wall_offset_us;
    struct {
        uint64_t events, missing, faults, elections, switches, registrations, calls, reserved,
            reached, records, srst_calls, logins;
    } total;
};

/* The topology is borrowed. */
void site_state_init(struct site_state *s, const struct topology *t);
void site_state_deinit(struct site_state *s);
/* Both must be initialised with the same topology. */
void site_state_copy(struct site_state *to, const struct site_state *from);
/* The bytes that one state takes. */
size_t site_state_size(const struct topology *t);
void site_state_take(struct site_state *s, const struct event *e);

/* The team of a skill group at the pair whose first side is `pg`. */
struct site_team *site_state_team(const struct site_state *s, struct proc_id pg, uint32_t skill);
/* When a device of this group last registered with this node; 0: never. */
int64_t *site_state_registered(const struct site_state *s, struct proc_id node, uint32_t group);

#endif
