/* audit_controller: what the audit remembers of a controller side, and the rules on it. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_CONTROLLER_H
#define CLUSTER_SIM_AUDIT_AUDIT_CONTROLLER_H

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/audit/audit_rule.h"
#include "node/role/icm/mds.h"

/* The highest epochs and keys among some messages. */
struct audit_issued {
    uint32_t epochs[GRANTS_PAIRS_MAX]; /* as the pairs of struct grants */
    uint32_t day, key;
};

struct audit_mds {
    uint64_t open; /* the set of PG sides that were told that their path is open */
    bool private_up, reported, tested;
    struct msg_mds_status told,
        other;                /* the last that it sent; that came over the visible network */
    uint32_t tellings;        /* of `told` since a link came up */
    bool greets, greeted;     /* the private link came up in this turn; `sent` was complete */
    struct audit_issued sent; /* since then */
    struct msg_mds_ack acked;
    enum mds_state state;              /* as logged */
    struct instant input, waits_until; /* of the last input; for its partner */
    bool slept;                        /* while it was enabled, and has not given up yet */
    bool empty;                        /* it has lost its disk, and not heard its partner since */
    bool outdated;                     /* it follows, and has ignored a newer state */
    uint64_t stored;                   /* the ticket of the last STORED */
    bool stepped;                      /* its wall clock, and no tick has told of that yet */
};

struct audit_logger {
    struct audit_issued issued; /* as given to the store */
    struct msg_recovery_held held;
    int64_t reserved, last[2]; /* recovery keys; `last` by parity */
    uint32_t page;             /* rows sent since the last RECOVERY_END */
    bool body_next;            /* the next record that it sends is an input, not a row */
    bool started, asked;
};

/* A pair at the end of the last turn. */
struct audit_grant {
    struct proc_id holder;
    uint32_t epoch;
    bool absent, pending;
};

struct audit_router {
    /* From before the message of a PG side that is being handled. */
    bool direct; /* the router gets it at once */
    struct grants_pair pair;
    struct call_id reserved; /* for its agent */
    uint32_t key;            /* of its call */
    uint64_t calls;          /* waiting or routed, but for one that it cancels */
    uint64_t seq;            /* of the last event */
    uint32_t answers;        /* since then; of a record, the writes */

    struct call_id announced;
    struct instant labelled;      /* when the last label was sent */
    uint32_t highest_key;         /* among the labels of that instant */
    uint32_t unlogged;            /* answers */
    uint32_t told[PROCS_MAX + 1]; /* the last epoch that a PG side was sent */
    struct audit_grant grants[GRANTS_PAIRS_MAX];
    struct instant patient_until;
    uint64_t met; /* the set of PG sides since there was none */
};

struct audit_controller {
    struct audit *audit;
    struct audit_case c;
    const struct mds *m;
    struct sim_db *db;
    const struct event *last; /* by kind */
    uint64_t seq;             /* of the last event */
    uint64_t linked;          /* the set of processes with a link on LINK_CONTROLLER */

    struct audit_mds mds;
    struct audit_logger logger;
    struct audit_router router;
};

/* The inputs, for any process. */
void audit_controller_traced(struct audit *a, const struct event *e);
void audit_controller_sent(struct audit *a, struct proc_id from, struct proc_id to,
                           const struct msg *msg);
void audit_controller_stored(struct audit *a, struct proc_id by, const struct msg *msg);
void audit_controller_received(struct audit *a, const struct audit_input *in);
void audit_controller_handled(struct audit *a, const struct audit_input *in);
void audit_controller_turn(struct audit *a, struct proc_id proc, struct instant now);

struct instant audit_controller_now(const struct audit_controller *k);
struct duration audit_controller_mesh_timeout(const struct audit_controller *k);

/* The rules by topic. Those of audit_mds are for a duplexed controller. */
void audit_mds_traced(struct audit_controller *k, const struct event *e);
void audit_mds_sent(struct audit_controller *k, struct proc_id to, const struct msg *msg);
void audit_mds_received(struct audit_controller *k, const struct audit_input *in);
void audit_mds_handled(struct audit_controller *k, const struct audit_input *in);
void audit_mds_turn(struct audit_controller *k, struct instant now);

void audit_logger_start(struct audit_controller *k);
void audit_logger_stored(struct audit_controller *k, const struct msg *msg);
void audit_logger_sent(struct audit_controller *k, const struct msg *msg);
void audit_logger_handled(struct audit_controller *k, const struct msg *msg);
void audit_logger_turn(struct audit_controller *k);
/* Count a grant or a range of keys in. */
void audit_logger_note(const struct audit_controller *k, const struct msg *msg,
                       struct audit_issued *to);
/* Whether that is all that the side has issued, and with `of_both`, all that it knows of. */
bool audit_logger_covers(const struct audit_controller *k, const struct audit_issued *issued,
                         bool of_both);

void audit_router_traced(struct audit_controller *k, const struct event *e);
void audit_router_sent(struct audit_controller *k, struct proc_id to, const struct msg *msg);
void audit_router_received(struct audit_controller *k, const struct audit_input *in);
void audit_router_handled(struct audit_controller *k, const struct audit_input *in);
void audit_router_turn(struct audit_controller *k, struct instant now);

/* Whether two routers have the same replicated state. */
bool audit_transfer_is_same(const struct icm *x, const struct icm *y);
void audit_transfer_try(struct audit *a, const struct mds *m);

#endif
