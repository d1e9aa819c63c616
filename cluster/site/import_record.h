/* import_record: what an import leaves for the next one into the same file: the answers, the busy
 * hour, and its two texts before any edit. It is a JSON object. */
#ifndef CLUSTER_SITE_IMPORT_RECORD_H
#define CLUSTER_SITE_IMPORT_RECORD_H

#include "cluster/site/import_answers.h"

/* The caller frees the text. `name_or_null` is what the user has called the site. */
char *import_record_text(const struct import_answers *a, const char *name_or_null,
                         const char *topology, const char *devices);
/* NULL if the text is damaged, or of a later format. */
json_t *import_record_parse(const char *text);

/* The field "topology", "devices" or "name"; NULL if there is none, or no record. */
const char *import_record_get(const json_t *record, const char *field);
/* The answer to a question before IMPORT_PLACES, as one would type it; NULL likewise. */
const char *import_record_answer(const json_t *record, enum import_question q);
/* Take over the later answers, as far as they fit the export, and the busy hour. */
void import_record_recall(const json_t *record, struct import_answers *a);

/* Whether the export has a server that the earlier one had. */
bool import_record_fits(const json_t *record, const struct site_export *e);

#endif
