/* impact: the result of `rehome impact`, and the three ways to show it: impact_text.c,
 * impact_json.c and impact_page.c. */
#ifndef CLUSTER_STUDY_IMPACT_IMPACT_H
#define CLUSTER_STUDY_IMPACT_IMPACT_H

#include "cluster/study/impact/confirm.h"
#include "cluster/study/impact/design_findings.h"
#include "cluster/study/impact/questions.h"

#include <jansson.h>

#define IMPACT_WARNING "Warning: even without a loss, " /* begins each of `warnings` */

struct impact_site {
    struct study *study; /* NULL: there is no such site */
    struct design_findings findings;
    struct questions questions;
    json_t *warnings;         /* those of `topology check`, about too much traffic */
    json_t *assumed;          /* the sentences of the file's `# assumed:` comments */
    char label[NAME_LEN + 8]; /* its name, made unique if both sites have the same name */
};

struct impact {
    struct impact_site site, against;
    const struct study_row *only; /* NULL: all losses, with findings */
    struct confirm confirm;
    char date[NAME_LEN];
    char again[ADVICE_MAX]; /* the command that reproduces the result, as shown on the page */
    char page[WORKDIR_PATH_MAX], mended[WORKDIR_PATH_MAX]; /* paths; empty: not written */
};

/* Prints the table of the losses computed so far, in at most `lines_max` lines. Losses without an
 * effect are left out, except those of servers. Returns the number of lines printed. */
uint32_t impact_text_table(const struct study *s, uint32_t lines_max);
void impact_text_print(const struct impact *i);
json_t *impact_json_of(const struct impact *i);
void impact_page_write(FILE *f, const struct impact *i);

#endif
