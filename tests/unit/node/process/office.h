/* office: a contact centre in memory, made of the real roles: two nodes (each a CallManager and a
 * CTI Manager, over one registry), a PG side at the second node, a controller and a fleet. The test
 * acts as the operator. Messages are delivered in order and at once, and time passes only when the
 * test advances it. */
#ifndef TESTS_UNIT_NODE_PROCESS_OFFICE_H
#define TESTS_UNIT_NODE_PROCESS_OFFICE_H

#include "node/process/fleet.h"
#include "node/process/icm.h"
#include "node/process/pg.h"
#include "node/role/callmanager/callmanager.h"
#include "node/role/ctimanager/ctimanager.h"

#define OFFICE_SUB1   ((struct proc_id){1}) /* serves the phones */
#define OFFICE_SUB2   ((struct proc_id){2}) /* the PG's CTI Manager; the phones' backup */
#define OFFICE_PG     ((struct proc_id){3})
#define OFFICE_ICM    ((struct proc_id){4})
#define OFFICE_FLEET  ((struct proc_id){5})
#define OFFICE_GUEST  ((struct proc_id){PROCS_MAX + 1})
#define OFFICE_PROCS  5
#define OFFICE_AGENTS 3 /* 5001 .. 5003 on phones 1001 .. 1003; the other phones have no agent */
#define OFFICE_PHONES 8

struct office;

/* Start an office with all phones registered and all agents ready. It has no automatic traffic, and
 * no simulated user touches a call: the test drives everything. */
struct office *office_new(void);
void office_free(struct office *o);
/* Advance the time by `ms`, running every deadline and delivering every message. */
void office_run(struct office *o, int64_t ms);
/* Send an operator's command to the fleet and wait at most `ms` for its answer. The reason is
 * REASON_COUNT if none came. */
struct msg_op_done office_order(struct office *o, const struct msg_op_command *command, int64_t ms);
struct msg_op_done office_key(struct office *o, uint32_t phone, enum key key, const char *to);
struct msg_op_done office_ask(struct office *o, uint32_t agent, enum agent_request request);

/* Crash a node's CallManager, and start it again. */
void office_crash(struct office *o, struct proc_id node);
void office_restart(struct office *o, struct proc_id node);
/* Bring the link between two processes up or down. */
void office_link(struct office *o, enum link link, struct proc_id a, struct proc_id b, bool up);
/* Drop every message on links of this kind, until one of them next goes down or up. */
void office_lose(struct office *o, enum link link);

/* How the simulated users behave. A test may change it. */
struct topology_traffic *office_traffic(struct office *o);
struct fleet *office_fleet(struct office *o);
struct pg *office_pg(struct office *o);
struct callmanager *office_callmanager(struct office *o, struct proc_id node);
struct phone *office_phone(struct office *o, uint32_t number);
struct agent *office_agent(struct office *o, uint32_t id);
/* The agent's state according to the PG. */
enum agent_state office_state(struct office *o, uint32_t id);
/* TCD rows that the PG made durable. */
uint32_t office_rows(const struct office *o);
const struct msg_record_tcd *office_row(const struct office *o, uint32_t nth);

#endif
