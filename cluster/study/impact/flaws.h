/* flaws: the known kinds of flaw, and the remedy of each. design_findings.c tries the remedies. */
#ifndef CLUSTER_STUDY_IMPACT_FLAWS_H
#define CLUSTER_STUDY_IMPACT_FLAWS_H

#include "cluster/study/impact/design_findings.h"

struct search {
    const struct study *study;
    struct design_findings *all;
    /* By proc.v: the changes to groups that keep the node within its capacity. */
    struct redesign *reliefs;
};

/* Adds a finding with this reason. It is guessed if its loss depends on a guess. The pointer holds
 * until the next one is added. */
__attribute__((format(printf, 4, 5))) struct finding *flaws_add(const struct search *s,
                                                                const char *kind,
                                                                const struct study_row *row,
                                                                const char *format, ...);
/* Adds the flaws of known kinds. It mends each at once, so that one flaw is not found twice. */
void flaws_find(const struct search *s);
/* Adds a loss that leaves something down, and fits no known kind. */
void flaws_add_unexplained(const struct search *s, const struct study_row *row);
/* Applies the finding's remedy to the mended site, and describes it in `change`. */
void flaws_mend(struct finding *f);

#endif
