/* json_patch: the difference between two JSON values, as web/src/replay.ts applies it.
 *
 *   [value]          replaces the old value
 *   {key: patch, …}  changes members of an object, or elements of an array that keeps its length
 *   0                in place of such a patch: the member is removed */
#ifndef CLUSTER_WEB_LIVE_JSON_PATCH_H
#define CLUSTER_WEB_LIVE_JSON_PATCH_H

#include <jansson.h>

/* A new patch that shares parts of `to`; NULL if the two are equal. `from` may be NULL. */
json_t *json_patch_between(json_t *from, json_t *to);

#endif
