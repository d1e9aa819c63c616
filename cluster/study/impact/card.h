/* card: one loss on the page: its description, a wiring diagram and a timeline. */
#ifndef CLUSTER_STUDY_IMPACT_CARD_H
#define CLUSTER_STUDY_IMPACT_CARD_H

#include "cluster/study/impact/study.h"

#include <stdio.h>

/* The cards of all listed losses, worst first. Losses with the same description share a card. */
void card_write_all(FILE *f, const struct study *s);
/* The name of a loss, as a link to its card. */
void card_link(FILE *f, const struct study *s, const struct study_row *row);
/* An effect as a sign, a word and a colour. */
void card_effect(FILE *f, enum study_effect effect);
/* The effect of a loss. One that depends on a guess has a question mark, and no colour. */
void card_result(FILE *f, const struct study_row *row);

/* A table of losses has only the columns that the site can fill. */
int card_columns(const struct topology *t);
void card_begin_table(FILE *f, const struct topology *t);
/* The cells with the figures of a loss. */
void card_cells(FILE *f, const struct topology *t, const struct study_row *row);

#endif
