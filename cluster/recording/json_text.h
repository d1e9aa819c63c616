/* json_text: converts external text to JSON: paths, arguments, names, truncated text. jansson
 * returns NULL for invalid UTF-8; this module never does. */
#ifndef CLUSTER_RECORDING_JSON_TEXT_H
#define CLUSTER_RECORDING_JSON_TEXT_H

#include <jansson.h>

/* A string that stands for any bytes (node/base/utf8.h); null for NULL. */
json_t *json_text_of(const char *bytes);
/* The bytes that such a string stands for; "" if it is not a string. */
const char *json_text_bytes(const json_t *string, char *ret, size_t size);

#endif
