/* audit_side: what the audit remembers of a PG side, and the rules about its single steps. A step
 * is the handling of a message, or the rest of a turn. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_SIDE_H
#define CLUSTER_SIM_AUDIT_AUDIT_SIDE_H

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/audit/audit_rule.h"
#include "node/role/pg/pg.h"

/* The side as its last step left it. */
struct audit_side_was {
    struct duplex duplex;
    struct feed feed;
    struct instant now;
    enum pg_sync sync;
    uint64_t seq;
    uint32_t held_n, legs_n, late_n, opens;
    struct instant oldest_late;
};

/* What the current step has done. Of each kind of message, the last one is kept. */
struct audit_side_did {
    uint32_t sent[MSG_COUNT], traced[EVENT_COUNT];
    uint32_t rows;
    struct msg_record_tcd row;
    struct msg_cti_request request;
    enum reason result;
};

/* What the current message is about, as it was before. All zero: there was no such thing. */
struct audit_side_subject {
    struct opc_agent agent;
    struct opc_device device;
    struct opc_call call;
    struct opc_leg leg, wrapping;
    struct pim_request request;
};

struct audit_side {
    struct audit_side_was was;
    struct audit_side_did did;
    struct audit_side_subject subject;

    uint64_t links[LINK_COUNT]; /* the peers whose link is up */
    uint32_t desktops;          /* that were open after the last look, less those closed since */
    bool claims;                /* for all it has heard and said, it may hold the grant */
    bool recovers;              /* it lost its provider, and has no new one yet */
    /* In true time; 0: never, or not now. */
    int64_t recovered_us, refused_us, idle_us, no_controller_us, outdone_us;
};

/* audit_side.c. These ignore other kinds of process. */
void audit_side_traced(struct audit *a, const struct event *e);
void audit_side_sent(struct audit *a, struct proc_id from, const struct msg *msg);
void audit_side_stored(struct audit *a, struct proc_id by, const struct msg *msg);
void audit_side_received(struct audit *a, const struct audit_input *in);
/* A step has ended. `in` is its message, or NULL. */
void audit_side_step(struct audit *a, struct proc_id proc, const struct audit_input *in);

/* audit_duplex.c: which side acts. */
void audit_duplex_step(struct audit *a, const struct pg *pg, const struct audit_input *in);

/* audit_opc_input.c: what a message does to agents and calls. */
void audit_opc_input_before(struct audit_side *s, const struct pg *pg, const struct msg *msg);
void audit_opc_input_after(struct audit *a, const struct pg *pg, const struct audit_input *in);

/* audit_opc.c: the tables of agents and calls. The searches return a slot of zeros for none. */
void audit_opc_look(struct audit *a, const struct pg *pg);
void audit_opc_try_takeover(struct audit *a, const struct pg *pg);
void audit_opc_compare(struct audit_case c, const struct opc *o, const struct opc *copy);
const struct opc_call *audit_opc_call(const struct opc *o, struct call_id id);
const struct opc_leg *audit_opc_leg(const struct opc *o, struct call_id id, struct device_id at);
/* The state of an agent whose only leg is in this state. */
enum agent_state audit_opc_agent_state(enum leg state);

#endif
