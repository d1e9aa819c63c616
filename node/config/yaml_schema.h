/* yaml_schema: converts between YAML text and the structs that a libcyaml schema describes.
 *
 * libcyaml's own reader is not used: it reads 010 as 8 and does not track positions. Here the same
 * code both validates and reads. */
#ifndef NODE_CONFIG_YAML_SCHEMA_H
#define NODE_CONFIG_YAML_SCHEMA_H

#include "node/config/yaml_file.h"

#include <cyaml/cyaml.h>

/* Read all that the schema describes; complain about everything that it does not allow: unknown and
 * missing keys, wrong types, words that are not in their list, too many entries.
 * After any complaint it returns ERR_INVALID and *ret_data is NULL; otherwise free the data with
 * yaml_schema_free. */
MUST_CHECK enum err yaml_schema_read(struct yaml_file *f, const cyaml_schema_value_t *schema,
                                     void **ret_data);
/* The same for one field at the top of the file, which must be there. */
MUST_CHECK enum err yaml_schema_read_field(struct yaml_file *f, const char *key,
                                           const cyaml_schema_value_t *schema, void **ret_data);
void yaml_schema_free(const cyaml_schema_value_t *schema, void *data);

/* The YAML text of `data`; the caller frees it with free(). */
MUST_CHECK enum err yaml_schema_write(const cyaml_schema_value_t *schema, const void *data,
                                      char **ret_text, size_t *ret_length);

#endif
