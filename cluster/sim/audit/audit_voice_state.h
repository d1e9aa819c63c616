/* audit_voice_state: what the rules of audit_voice.h remember between two inputs. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_VOICE_STATE_H
#define CLUSTER_SIM_AUDIT_AUDIT_VOICE_STATE_H

#include "cluster/sim/audit/audit_step.h"
#include "node/process/fleet.h"
#include "node/process/node.h"

#define AUDIT_VIEW_LEGS 32 /* the CTI events of a device with half as many are not followed */

/* A device at one CallManager, according to the messages. */
struct audit_session {
    uint32_t epoch;
    uint64_t awaited;  /* the counter of a registration without an answer */
    bool leaves;       /* it has unregistered, and the registry does not show that yet */
    uint64_t cut_busy; /* `changes` of the audit when it lost its link in a call; or 0 */
    struct instant heard, moves_until;
    struct call_id joined; /* the consultation that it has just completed */
};

/* What was last announced of the leg in one slot of a CallManager's table. */
struct audit_leg {
    struct msg_station_call shown;
    struct instant since;
    bool preserved;
    uint64_t session;           /* the counter of the device's registration */
    struct call_id parked;      /* a router has told it to wait without a limit */
    struct device_id published; /* its device, while a subscriber has not heard of its end */
};

struct audit_manager {
    struct audit_session *sessions; /* by device */
    struct audit_leg *legs;         /* like `parties` */
    uint32_t legs_n;                /* high-water mark */
    uint64_t serving;               /* the nodes that its registry showed as up at `looked` */
    struct instant looked;
    uint32_t requests;     /* of CTI Managers, neither answered nor relayed */
    struct call_id failed; /* the last call whose failure was reported to a route point */
};

/* A device, as one PG side was told. */
struct audit_monitor {
    bool known, in_service, needs_snapshot;
    uint32_t epoch;
    struct proc_id owner; /* none: unknown */
};

struct audit_provider {
    struct audit_monitor *monitors; /* by device */
    uint64_t seq, newest;           /* the last event that was sent, and the highest */
    uint32_t reach, requests;
    bool in_service, linked, owed_goodbye;
    bool kept; /* it lost its link in this turn, and could be resumed */
};

/* How often a random choice fell one way. */
struct audit_share {
    int64_t draws, hits;
};

/* The person or agent at a phone. */
struct audit_user {
    enum agent_plan plan;     /* as drawn for the present call */
    struct instant hangup_at; /* likewise */
    uint32_t pressed;         /* a bit for each key in that call */
    enum key last_key;
    bool awaits;   /* its result */
    bool hindered; /* in that call, by a refusal or by another party's key */
    bool owes_wrapup, at_router;
    struct call_id router_call; /* the last one that was logged */
    struct instant tries_at;    /* a key in a preserved call; 0: it will not */
};

struct audit_view {
    uint32_t n;
    struct cti_view_leg legs[AUDIT_VIEW_LEGS];
};

struct audit_voice_proc {
    struct audit_manager manager;   /* of a node */
    uint32_t *rows;                 /* of a node, by device: rows of an unfinished snapshot */
    struct audit_provider provider; /* of a PG side, at its CTI Manager */
    struct audit_user *users;       /* of a fleet, by device; likewise the next */
    struct audit_share plans, holds, transfers, conferences, early_callers, desktop_keys;
};

/* The state before the message that is being handled. Each topic fills in its own part. */
struct audit_before {
    enum service service;     /* of a node, that takes the message */
    uint64_t rejected;        /* what its count of invalid messages must be afterwards */
    bool accepted;            /* the message belongs to a session that the receiver has */
    struct instant next_turn; /* of the rate limit; -1: the device has had its turn assigned */
    uint32_t holders;         /* among the other parties */
    struct party party;
    struct call call;
    enum key key;
    bool pressing; /* the owner of the call has not answered `key` yet */
    enum reason due;
    const char *number;
    struct endpoint media;
    bool names_codecs;
    uint32_t rows; /* of a snapshot that are still due, with its end */

    struct audit_view view;
    bool follows_view, asked, resumable;
    uint32_t held;
    struct registry_device row;
    uint64_t seqs[CTIMANAGER_PROVIDERS_MAX];
    bool first_snapshot[CTIMANAGER_PROVIDERS_MAX];

    struct call_leg leg;
    uint32_t legs;
    struct instant hangup_at;
    struct agent agent;
};

struct audit_voice {
    struct audit_step step;
    struct audit_before before;
    struct msg_station_key key; /* the last one of a fleet */
    bool lost_link;             /* of a provider, in this turn */
    struct audit_voice_proc procs[PROCS_MAX + 1];

    /* What must follow the last change of a leg. */
    struct audit_case changed;
    uint32_t owed[DEVICE_EVENT_COUNT];
    bool owes_log;
    struct call_id owes_gone, gone; /* the calls of the sdl_gone that is due, and of the last one */

    /* The snapshot rows that a CTI Manager has just taken in a row. */
    struct audit_case listed_at;
    struct audit_view listed;
};

#endif
