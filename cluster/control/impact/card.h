/* card: one loss on the page: its account, where it strikes, and its timeline. */
#ifndef CLUSTER_CONTROL_IMPACT_CARD_H
#define CLUSTER_CONTROL_IMPACT_CARD_H

#include "cluster/control/impact/study.h"

#include <stdio.h>

void card_write(FILE *f, const struct study *s, const struct study_row *row);
/* The name of a loss, as a link to its card. */
void card_link(FILE *f, const struct study *s, const struct study_row *row);
/* An effect as a sign, a word and a colour. */
void card_effect(FILE *f, enum study_effect effect);

#endif
