/* stored_changes: the differences between a kept cluster's topology and the new one, by name.
 *
 * They are a JSON array of {"what": "phones", "how": "added", "names": [...]}. A setting has no
 * names. */
#ifndef CLUSTER_LAB_STATE_STORED_CHANGES_H
#define CLUSTER_LAB_STATE_STORED_CHANGES_H

#include "cluster/lab/state/stored_edit.h"

/* `kept_text` is that of the kept topology.yaml. The caller owns the result. */
json_t *stored_changes_find(const struct stored_edit *edit, const char *kept_text);
/* Add the secrets that the new file replaces. No hash or text of a topology covers them. */
void stored_changes_secrets(const struct stored_edit *edit, json_t *changes);
/* Add a difference, unless the array `names` is empty. Takes `names`. */
void stored_changes_add(json_t *changes, const char *what, const char *how, json_t *names);
/* The names of one difference; NULL if there is no such difference. */
const json_t *stored_changes_names(const json_t *changes, const char *what, const char *how);
/* A line of progress for each difference. */
void stored_changes_print(const char *cluster, const json_t *changes);

#endif
