/* record_check: whether a record is plausible for a PG pair. Records are accepted under any epoch,
 * so this is the only check before the database. */
#ifndef NODE_ROLE_ICM_RECORD_CHECK_H
#define NODE_ROLE_ICM_RECORD_CHECK_H

#include "node/base/topology.h"
#include "proto/msg.h"

/* Returns the record's defect, or NULL if it is plausible. `msg` is a RECORD_TCD, RECORD_LOGOUT or
 * RECORD_STATE that a side of `pair` sent. */
const char *record_check_wrong(const struct topology *topology, uint32_t pair,
                               const struct msg *msg);

#endif
