/* yaml_file: a YAML file that keeps the line and column of each value, for complaints.
 *
 * libyaml reads it and tracks the positions; yaml_schema converts it to structs. A complaint looks
 * like this:
 *
 *     my.yaml:12:11: role 'subscribr' is not one of publisher, subscriber
 *        12 |     role: subscribr
 *           |           ^ did you mean 'subscriber'? */
#ifndef NODE_CONFIG_YAML_FILE_H
#define NODE_CONFIG_YAML_FILE_H

#include "node/base/err.h"
#include "node/base/nearest.h"

#include <stdint.h>
#include <stdio.h>
#include <yaml.h>

#define YAML_FILE_MIB_MAX   16
#define YAML_FILE_BYTES_MAX ((size_t)YAML_FILE_MIB_MAX * 1024 * 1024)
#define YAML_FILE_DEPTH_MAX 16 /* of nested lists and mappings */
#define YAML_FILE_VALUES_MAX \
    1000000 /* a site at every limit, with a line for each device, has 850,000 */
#define YAML_FILE_FAULTS_MAX 20 /* complaints that are printed; the rest are only counted */

struct yaml_file {
    const char *path; /* as it was given; borrowed */
    char *text;
    size_t length;
    yaml_document_t document;
    bool loaded;
    FILE *complaints; /* where errors are printed; may be NULL */
    uint32_t faults;
};

/* Read and parse. Call yaml_file_close in every case.
 * Errors  ERR_IO       the file cannot be read; complains, and errno says why
 *         ERR_INVALID  the file is not YAML; complains with the position */
MUST_CHECK enum err yaml_file_open(struct yaml_file *f, const char *path, FILE *complaints);
/* Like yaml_file_open, for a text that is already read. Complaints name `path`. */
MUST_CHECK enum err yaml_file_open_text(struct yaml_file *f, const char *path, const char *text,
                                        FILE *complaints);
void yaml_file_close(struct yaml_file *f);

/* The text of a scalar node; empty for a list or a mapping. */
const char *yaml_file_scalar(const yaml_node_t *node);

/* The node at a path like "nodes[2].role"; if it is missing, the deepest existing node on that
 * path. */
yaml_node_t *yaml_file_at(struct yaml_file *f, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Report one error at `node`. `hint` is printed after the caret, and may be NULL. */
void yaml_file_complain(struct yaml_file *f, const yaml_node_t *node, const char *hint,
                        const char *format, ...) __attribute__((format(printf, 4, 5)));
/* The hint for an unknown name, after all known ones were offered to `near`. Returns `ret`. */
const char *yaml_file_hint(const struct nearest *near, char *ret, size_t size);
/* Report one error in a line of another file, which this one names. `hint` may be NULL. */
void yaml_file_complain_in(struct yaml_file *f, const char *path, uint64_t line, const char *hint,
                           const char *text);

#endif
