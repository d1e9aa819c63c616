/* design_findings: the flaws in the design of a site, worst first.
 *
 * A flaw is reported only if it is in the site's file and a simulated loss shows its harm. All
 * remedies go into one mended site, because one flaw can hide another, and every single loss is
 * simulated again on that site. A loss that leaves something down and fits no known flaw is a
 * finding, too. A flaw that depends on a guess is none: questions.h asks about it.
 *
 * The loss of the only data centre is no finding if all phones stand there too, because no change
 * to the servers would help. A lost place's gateways make no finding while another place has one,
 * because the carrier sends callers there. */
#ifndef CLUSTER_STUDY_IMPACT_DESIGN_FINDINGS_H
#define CLUSTER_STUDY_IMPACT_DESIGN_FINDINGS_H

#include "cluster/study/impact/redesign.h"
#include "cluster/study/impact/study.h"

#define DESIGN_FINDINGS_TEXT_LEN  (12 * NAME_LEN)
#define DESIGN_FINDINGS_NO_CHANGE "We found no change that mends this."

/* The change that should mend a flaw, as the arguments of a function of redesign.h. */
struct remedy {
    enum {
        REMEDY_NONE,
        REMEDY_BACKUP,
        REMEDY_PARTNER,
        REMEDY_MOVE,
        REMEDY_WIRING,
        REMEDY_GATEWAY,
        REMEDY_SECOND_GATEWAY,
        REMEDY_SECOND_CVP,
        REMEDY_SECOND_LINK,
        REMEDY_CHANNELS,
        REMEDY_LOGIN
    } kind;
    uint64_t servers;
    uint32_t index; /* of a group or a link */
    bool apart;
};

struct finding {
    const char *kind;            /* "one_ctimanager" */
    const struct study_row *row; /* the loss that shows it */
    char reason[DESIGN_FINDINGS_TEXT_LEN], harm[DESIGN_FINDINGS_TEXT_LEN];
    uint32_t phones; /* of its group, if it is about one */
    bool guessed;    /* design_findings_find returns none of these */
    struct remedy remedy;
    struct redesign change;               /* its text is empty if no change helped */
    char after[DESIGN_FINDINGS_TEXT_LEN]; /* what the same loss does to the mended site */
};

struct design_findings {
    struct finding *at;
    uint32_t n;
    struct topology mended;
    struct study *trial; /* the study of `mended`; NULL: nothing was changed */
};

/* Reports errors as rounds_trial does. `ret` holds pointers to itself, so it must not be moved. */
MUST_CHECK int design_findings_find(const struct study *s, const struct study_work *work,
                                    struct design_findings *ret);
/* How many findings have a change. */
uint32_t design_findings_changes(const struct design_findings *all);

#endif
