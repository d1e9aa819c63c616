/* icm: the central controller: it routes calls, decides which PG side is active, and stores the
 * records.
 *
 * Route requests and agent states are accepted only under the active side's epoch; records are
 * accepted under any epoch (docs/development/protocol/controller.md). */
#ifndef NODE_ROLE_ICM_ICM_H
#define NODE_ROLE_ICM_ICM_H

#include "node/role/icm/acks.h"
#include "node/role/icm/grants.h"
#include "node/role/icm/router.h"

struct icm {
    const struct topology *topology;
    const struct world *world;
    struct grants grants;
    struct acks acks;
    uint64_t rejected;
    struct router router; /* last, because it clears only what it uses */
};

void icm_init(struct icm *icm, const struct topology *topology, const struct world *world);
/* Restore one stored grant or key range. Other messages are ignored. */
void icm_restore(struct icm *icm, const struct msg *msg);
/* Note a grant or key range that the other side stored while both sides were isolated, so that its
 * epochs and keys are not issued again. */
void icm_note_issued(struct icm *icm, const struct msg *msg);
/* `wall_us` is the wall clock at `now`; RouterCallKeyDay follows from it. */
void icm_start(struct icm *icm, struct instant now, int64_t wall_us);
/* Like icm_start, for a side of a pair that starts to serve without its partner's state: it knows
 * nothing of the PGs, and the partner may have issued keys meanwhile. */
void icm_begin(struct icm *icm, struct instant now, int64_t wall_us, enum side side);
/* A message on CONTROLLER. Invalid messages are counted and traced. */
void icm_message(struct icm *icm, struct instant now, struct proc_id peer, const struct msg *msg);
/* Count and trace an invalid message. */
void icm_reject(struct icm *icm, struct proc_id peer, enum reason reason, const char *why);
void icm_link_up(struct icm *icm, struct instant now, struct proc_id peer);
void icm_link_down(struct icm *icm, struct instant now, struct proc_id peer);
void icm_stored(struct icm *icm, struct instant now, uint64_t ticket);
struct instant icm_deadline(const struct icm *icm);
void icm_tick(struct icm *icm, struct instant now);
/* Fill in the status, except for the record store's row counts. */
void icm_status(const struct icm *icm, struct msg_op_icm_status *ret_status);

#endif
