/* registry_row: the hash of each kind of registry row, and the tables of forwards and settings.
 *
 * For the other files of this folder only. The registry's hash is the XOR of the row hashes, so
 * a change rehashes only the old and the new row, and neither order nor history matters. A row that
 * was never written hashes to 0. */
#ifndef NODE_REGISTRY_REGISTRY_ROW_H
#define NODE_REGISTRY_REGISTRY_ROW_H

#include "node/registry/registry.h"

uint64_t registry_row_device(struct device_id id, const struct registry_device *d);
uint64_t registry_row_node(struct proc_id id, const struct registry_node *n);
uint64_t registry_row_batch(struct proc_id id, const struct registry_batch *b);
/* Recompute the hash from all rows. */
uint64_t registry_row_hash(const struct registry *r);

/* Apply a FORWARD or CONFIG command. On REASON_NONE, `ret_change` has its kind and device set. */
enum reason registry_row_text(struct registry *r, struct proc_id origin,
                              const struct msg_command *c, struct registry_change *ret_change);

/* The value for a key; NULL if there is no such row. */
const char *registry_row_forward(const struct registry *r, const char *number);
const char *registry_row_setting(const struct registry *r, const char *key);

#endif
