/* yaml_print: structs as a YAML file for people to edit: one line for each entry of a list, and
 * empty optional fields left out. libcyaml's writer can do neither. */
#ifndef NODE_CONFIG_YAML_PRINT_H
#define NODE_CONFIG_YAML_PRINT_H

#include <cyaml/cyaml.h>
#include <stdio.h>

/* Whether an optional number of this struct is printed although it is 0. */
typedef bool yaml_print_keeps_zero(const char *key, const void *mapping);

/* The schema may contain only inline strings, enums, 32-bit numbers, booleans, and lists held by
 * pointer. */
void yaml_print_mapping(FILE *out, const cyaml_schema_value_t *schema, const void *data,
                        yaml_print_keeps_zero *keeps);

#endif
