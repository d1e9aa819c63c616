#include "cluster/web/live/json_patch.h"

#include <stdio.h>

static void add(json_t **patch, const char *key, json_t *change)
{
    if (change == NULL) {
        return;
    }
    if (*patch == NULL) {
        *patch = json_object();
    }
    json_object_set_new(*patch, key, change);
}

static json_t *between_objects(json_t *from, json_t *to)
{
    json_t *patch = NULL;
    const char *key = NULL;
    json_t *value = NULL;

    json_object_foreach(to, key, value)
    {
        add(&patch, key, json_patch_between(json_object_get(from, key), value));
    }
    json_object_foreach(from, key, value)
    {
        if (json_object_get(to, key) == NULL) {
            add(&patch, key, json_integer(0));
        }
    }
    return patch;
}

static json_t *between_arrays(const json_t *from, const json_t *to)
{
    json_t *patch = NULL;
    for (size_t i = 0; i < json_array_size(to); i++) {
        json_t *change = json_patch_between(json_array_get(from, i), json_array_get(to, i));
        if (change != NULL) {
            char key[24];
            snprintf(key, sizeof key, "%zu", i);
            add(&patch, key, change);
        }
    }
    return patch;
}

json_t *json_patch_between(json_t *from, json_t *to)
{
    if (json_is_object(from) && json_is_object(to)) {
        return between_objects(from, to);
    }
    if (json_is_array(from) && json_is_array(to) && json_array_size(from) == json_array_size(to)) {
        return between_arrays(from, to);
    }
    return json_equal(from, to) ? NULL : json_pack("[O]", to);
}
