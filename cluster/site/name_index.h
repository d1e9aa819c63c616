/* name_index: a list of distinct names, in which a name is found without regard to case, as
 * Unified CM finds it. An index that is all zero is empty. */
#ifndef CLUSTER_SITE_NAME_INDEX_H
#define CLUSTER_SITE_NAME_INDEX_H

#include <jansson.h>
#include <stdint.h>

#define NAME_INDEX_NONE UINT32_MAX

struct name_index {
    char **names; /* in the order in which they were added; each stays in place until deinit */
    uint32_t n;
    size_t cap;
    json_t *positions; /* by the name in lower case */
};

void name_index_deinit(struct name_index *index);

/* The position of the name, or NAME_INDEX_NONE. */
uint32_t name_index_find(const struct name_index *index, const char *name);
/* The position of the name. A copy of it is appended if the index lacks it. */
uint32_t name_index_add(struct name_index *index, const char *name);

#endif
