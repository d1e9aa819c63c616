/* registry_read: what the commands share that read the registry at one node, and the reads of
 * forwards and settings. */
#ifndef CLUSTER_COMMAND_REGISTRY_READ_H
#define CLUSTER_COMMAND_REGISTRY_READ_H

#include "cluster/lab/query/cluster_view.h"

#define REGISTRY_READ_KINDS "local|linearizable"

/* The values of --node and --read; NULL: the default. */
struct registry_read_options {
    const char *node, *kind;
};

/* Print why a read at a running cluster failed, and return the exit code. `local` is the same
 * command with a local read. */
int registry_read_error(const struct view *s, struct proc_id node, enum err err, enum reason reason,
                        const char *local);
/* Refuse a local read at a node that has applied nothing since its start. Its answer would lack
 * what it has on its disk, and look like a loss. */
MUST_CHECK int registry_read_check_local(const struct view *s, struct proc_id node);
/* Read and print the forwards or settings, or the one with that key. */
MUST_CHECK int registry_read_texts(const struct view *s, struct registry_read_options options,
                                   enum op_list table, const char *key_or_null, bool json);

#endif
