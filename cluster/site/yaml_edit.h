/* yaml_edit: changes the values of a YAML file, and keeps its comments and layout.
 *
 * A file's tree is JSON in which every scalar is a string. The entries of a list are told apart by
 * their field `name`. */
#ifndef CLUSTER_SITE_YAML_EDIT_H
#define CLUSTER_SITE_YAML_EDIT_H

#include "node/config/yaml_file.h"

#include <jansson.h>

json_t *yaml_edit_tree(struct yaml_file *file);
/* NULL if the text is not YAML. */
json_t *yaml_edit_parse(const char *text);

/* The text of the file, changed so that it has the tree `wanted`, in which new entries of a list
 * come last. The caller frees it. NULL: the file's layout is too unusual. */
char *yaml_edit_apply(struct yaml_file *file, json_t *wanted);

/* Write a value on one line. */
void yaml_edit_put(FILE *f, json_t *value);
/* Write a whole tree, with a line for each field at its top and each entry of their lists. */
void yaml_edit_put_file(FILE *f, json_t *tree);

#endif
