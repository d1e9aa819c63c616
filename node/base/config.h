/* config: what configuration can be written while the cluster runs.
 *
 *     fallback=graceful|auto|manual  how devices go home (docs/reference/policies.md)
 *     recovery.NUMBER=TO             where calls to NUMBER go while no node serves it
 *     note.NAME=TEXT                 never read: a write that changes nothing
 *
 * An empty value resets the key, as if it had never been written. */
#ifndef NODE_BASE_CONFIG_H
#define NODE_BASE_CONFIG_H

#include "node/base/event.h"
#include "node/base/topology.h"

#define CONFIG_KEY_LEN 32 /* with its NUL */

/* Returns the reason for refusing "key=value", worded for the user, or NULL if it is valid. */
const char *config_problem(const struct topology *t, const char *text);
/* The value of `fallback` that a node has written or loaded, within the event's text. NULL for any
 * other event. */
const char *config_fallback(const struct event *e);
/* The policy under this value of the setting `fallback`; without one, that of the topology. */
enum fallback config_policy(const struct topology *t, const char *value_or_null);

#endif
