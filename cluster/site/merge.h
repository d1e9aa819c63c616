/* merge: carries what has changed between two imports into the files that the user has edited.
 *
 * A value that only one of the two has changed gets that change. Where both have, the user's stays.
 * The trees are those of yaml_edit.h and device_rows.h. */
#ifndef CLUSTER_SITE_MERGE_H
#define CLUSTER_SITE_MERGE_H

#include "node/base/guess.h"

#include <jansson.h>

/* One value in three versions. NULL: that version lacks it. */
struct merge_trio {
    json_t *base;  /* of the earlier import */
    json_t *mine;  /* of the user's file */
    json_t *fresh; /* of this import */
};

/* Each returns a new tree, and appends to the array `changes` objects with
 *     what         a top-level field, or "devices"
 *     name, field  an entry of that list, and a field; either may be missing
 *     how          "added", "removed", "changed" or "kept"
 *     was, is      for the last two: the user's value and the import's, on one line */
json_t *merge_topology(struct merge_trio topology, json_t *changes);
json_t *merge_devices(struct merge_trio rows, struct merge_trio topology, json_t *changes);

/* The same for the comments that an import writes. The caller frees the text. */
char *merge_comments(const char *base, const char *mine, const char *fresh);

/* Whether the topology, or one of its entries, marks this value as a guess. */
bool merge_is_guessed(const json_t *object, enum guess guess);

#endif
