#include "cluster/site/name_index.h"

#include "node/base/memory.h"

void name_index_deinit(struct name_index *index)
{
    for (uint32_t i = 0; i < index->n; i++) {
        free(index->names[i]);
    }
    free(index->names);
    json_decref(index->positions);
    *index = (struct name_index){0};
}

/* Not tolower(), whose result depends on the locale. The caller frees the key. */
static char *key_of(const char *name)
{
    char *key = memory_string(name);
    for (char *p = key; *p != '\0'; p++) {
        if (*p >= 'A' && *p <= 'Z') {
            *p = (char)(*p - 'A' + 'a');
        }
    }
    return key;
}

uint32_t name_index_find(const struct name_index *index, const char *name)
{
    char *key = key_of(name);
    const json_t *position = json_object_get(index->positions, key);
    free(key);

    return position != NULL ? (uint32_t)json_integer_value(position) : NAME_INDEX_NONE;
}

uint32_t name_index_add(struct name_index *index, const char *name)
{
    const uint32_t known = name_index_find(index, name);
    if (known != NAME_INDEX_NONE) {
        return known;
    }

    if (index->positions == NULL) {
        index->positions = json_object();
    }
    char *key = key_of(name);
    memory_need(json_object_set_new_nocheck(index->positions, key, json_integer(index->n)) == 0);
    free(key);

    index->names = memory_grow(index->names, index->n, &index->cap, sizeof *index->names);
    index->names[index->n] = memory_string(name);
    return index->n++;
}
