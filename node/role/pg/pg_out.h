/* pg_out: turns the OPC's outputs into messages, traces and records. */
#ifndef NODE_ROLE_PG_PG_OUT_H
#define NODE_ROLE_PG_PG_OUT_H

#include "node/role/pg/pg.h"

/* The sink of the OPC; `context` is the struct pg. */
void pg_out_sink(void *context, const struct opc_output *output);
/* Count and trace an invalid message. */
void pg_out_reject(struct pg *pg, struct proc_id peer, enum reason reason, const char *why);
/* The session with the peer has ended: write the rows that it may not have stored. */
void pg_out_standby_rows(struct pg *pg);
/* Resend the last cancels, all agents and all waiting callers to the controller. */
void pg_out_resend_all(struct pg *pg);
/* Repeat the ROUTE without a number for every queued caller. A broken JTAPI link may have lost it,
 * and the CallManager would then end the call after `route_timeout`. */
void pg_out_requeue(struct pg *pg);

#endif
