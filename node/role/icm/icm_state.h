/* icm_state: the routers' replicated state as messages, for the transfer to a returning side, and
 * its checksum, for comparing two sides. */
#ifndef NODE_ROLE_ICM_ICM_STATE_H
#define NODE_ROLE_ICM_ICM_STATE_H

#include "node/role/icm/icm.h"

typedef void icm_state_give(void *context, const struct msg *msg);

/* Export the state as MDS_PAIR, MDS_AGENT and MDS_CALL, then put its counters and checksum in
 * `end`; the rest of `end` is left alone. */
void icm_state_export(const struct icm *icm, void *context, icm_state_give *give,
                      struct msg_mds_end *end);
/* Forget all PGs, agents and calls. Epochs and keys stay until the import replaces them, because
 * the transfer may break off. */
void icm_state_clear(struct icm *icm);
/* Errors  ERR_INVALID (inconsistent message), ERR_FULL: clear the state and request it again */
MUST_CHECK enum err icm_state_import(struct icm *icm, const struct msg *msg);
/* Errors  ERR_CORRUPT  the state received differs from the state sent */
MUST_CHECK enum err icm_state_import_end(struct icm *icm, const struct msg_mds_end *end);
/* The durable state, as icm_restore takes it: grants and the range of keys. It includes the writes
 * that are under way, because a side that gets the state acknowledges their tickets too. */
void icm_state_durable(const struct icm *icm, void *context, icm_state_give *give);

#endif
