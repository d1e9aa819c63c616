/* topology_text: writes a topology that was built in code as the text of a topology file. */
#ifndef CLUSTER_SITE_TOPOLOGY_TEXT_H
#define CLUSTER_SITE_TOPOLOGY_TEXT_H

#include "node/base/topology.h"

#include <stdio.h>

#define TOPOLOGY_TEXT_QUOTED_LEN (4 * NAME_LEN + 3)

/* A name quoted so that YAML reads it back unchanged, whatever it contains. */
struct topology_text_quoted {
    char text[TOPOLOGY_TEXT_QUOTED_LEN];
};
struct topology_text_quoted topology_text_quote(const char *name);
/* Write a text of any length in that way. */
void topology_text_string(FILE *f, const char *text);

/* The text loads to the same topology, except for the hash, which is that of the text. */
void topology_text_write(FILE *f, const struct topology *t);
/* As topology_text_write, into memory; the caller frees the text. */
char *topology_text_of(const struct topology *t);
/* Write one line of the file. */
void topology_text_proc(FILE *f, const struct topology *t, const struct topology_proc *p);
void topology_text_group(FILE *f, const struct topology *t, const struct topology_group *g);
void topology_text_gateway(FILE *f, const struct topology *t, const struct topology_gateway *g);
void topology_text_link(FILE *f, const struct topology *t, const struct topology_link *l);
/* Write whole fields: `guessed`; `skills`; `phones` and `gateways`; `dialled` and `agents`. */
void topology_text_guessed(FILE *f, const struct topology *t);
void topology_text_skills(FILE *f, const struct topology *t);
void topology_text_devices(FILE *f, const struct topology *t);
void topology_text_routing(FILE *f, const struct topology *t);

#endif
