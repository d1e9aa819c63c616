/* json_text: converts external text to JSON: paths, arguments, names, truncated text. jansson
 * returns NULL for invalid UTF-8; this module never does. */
#ifndef CLUSTER_JUDGE_TEXT_JSON_TEXT_H
#define CLUSTER_JUDGE_TEXT_JSON_TEXT_H

#include <jansson.h>

/* A string that stands for any bytes (node/base/utf8.h); null for NULL. */
json_t *json_text_of(const char *bytes);
/* The bytes that such a string stands for; "" if it is not a string. */
const char *json_text_bytes(const json_t *string, char *ret, size_t size);

/* The string under a key, borrowed; "" if there is none. */
const char *json_text_at(const json_t *object, const char *key);
/* As printf, at the end of a JSON string. */
__attribute__((format(printf, 2, 3))) void json_text_add(json_t *string, const char *format, ...);

/* Write a JSON file. After a failure (see errno), an earlier file is as it was. */
bool json_text_save(const json_t *value, const char *path);

#endif
