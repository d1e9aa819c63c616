/* topology_file: a topology file becomes the value that every process of a cluster holds.
 *
 *     my.yaml --load--> struct topology          (daemons read what `rehome up` wrote)
 *     my.yaml + options --prepare--> struct topology + the text of the effective file
 *
 * The hash is that of the effective file's text, which has one canonical form, so the same content
 * has the same hash however the original file was laid out.
 *
 * In every function here, `*ret` must be zeroed or hold a topology, which a success releases and
 * replaces. The caller releases the new one with topology_deinit. */
#ifndef NODE_CONFIG_TOPOLOGY_FILE_H
#define NODE_CONFIG_TOPOLOGY_FILE_H

#include "node/base/err.h"
#include "node/base/topology.h"

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#define TOPOLOGY_FILE_WITNESS "witness" /* the name of the node that a change can add */

/* What the options of `rehome up` change; a zero or NULL field keeps the file's value. */
struct topology_change {
    const char *name;
    bool name_is_folder; /* the name must be a valid folder name; checked if `name` is NULL */
    const char *profile; /* lab, srnd, slow */
    uint32_t phones;     /* the total; the ranges keep their proportions */
    bool phones_set;
    uint32_t agents;
    bool agents_set;
    /* Agent and phone calls together, in thousandths; the two keep their proportions. */
    uint32_t calls_per_second_m;
    bool calls_set;
    uint64_t seed; /* of the traffic */
    bool seed_set;
    uint32_t snapshot_every; /* also resets snapshot_keeps to its default */
    uint32_t entries_in_flight;
    const uint32_t *fickle_percent;
    const enum partition *partition;
    bool witness; /* a site of two servers under `islands` gets a third voter, without devices */
    const struct topology *kept; /* of a kept cluster, whose phones keep their names; or NULL */
};

/* Load a file. Errors are printed to `complaints` (file:line:col: what, the line, a caret and a
 * hint), unless that is NULL.
 * Errors   ERR_IO       it cannot be read
 *          ERR_INVALID  at least one complaint about its content; *ret is unchanged */
MUST_CHECK enum err topology_file_load(const char *path, FILE *complaints, struct topology *ret);

/* Like topology_file_load, for the text of a file that no longer exists. Complaints name `path`. */
MUST_CHECK enum err topology_file_parse(const char *path, const char *text, FILE *complaints,
                                        struct topology *ret);

/* Load a file and apply `change`. `*ret_text` is the text of the effective file; the caller frees
 * it. `ret_text` may be NULL. Errors as above. */
MUST_CHECK enum err topology_file_prepare(const char *path, const struct topology_change *change,
                                          FILE *complaints, struct topology *ret, char **ret_text,
                                          size_t *ret_length);
/* The same for a text, as in topology_file_parse. */
MUST_CHECK enum err topology_file_prepare_text(const char *path, const char *text,
                                               const struct topology_change *change,
                                               FILE *complaints, struct topology *ret);

#endif
