/* import_where: the answers to where the servers stand, and to which gateways bring callers. */
#ifndef CLUSTER_SITE_IMPORT_WHERE_H
#define CLUSTER_SITE_IMPORT_WHERE_H

#include "cluster/site/import_answers.h"

/* The name of a side: first those of the PG pairs, from pga, and then icma and icmb. */
void import_where_side(const struct import_answers *a, uint32_t nth, char ret[NAME_LEN]);

/* As import_answers_take. The places are added to those of earlier answers. */
bool import_where_take_places(struct import_answers *a, const char *answer, char *ret_why);
bool import_where_take_callers(struct import_answers *a, const char *answer, char *ret_why);

/* Begin an answer in which no trunk or gateway brings callers. */
void import_where_clear_callers(struct import_answers *a);
/* Whether the export has a trunk or gateway that no answer covers, such as a new one. */
bool import_where_callers_guessed(const struct import_answers *a);
/* Whether that row of the trunks brings callers, by the answer or else by a guess. */
bool import_where_brings_callers(const struct import_answers *a, uint32_t row);

/* Append the places of the export's devices to `list`. */
void import_where_list_places(const struct site_export *e, char list[IMPORT_TEXT_LEN]);
/* Append the trunks and gateways that bring callers, or the others. Returns their number. */
uint32_t import_where_list_gateways(const struct import_answers *a, bool with_callers,
                                    char list[IMPORT_TEXT_LEN]);

#endif
