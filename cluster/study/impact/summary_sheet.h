/* summary_sheet: fits the summary of a study on one A4 sheet, and says what it leaves to the
 * appendix.
 *
 * The page has no script, so heights are estimated here, for a wide font. The sizes are those of
 * impact_media.css; tests/system/browser/impact.test.cjs prints the page to check them. */
#ifndef CLUSTER_STUDY_IMPACT_SUMMARY_SHEET_H
#define CLUSTER_STUDY_IMPACT_SUMMARY_SHEET_H

#include "cluster/study/impact/impact.h"

struct summary_sheet {
    FILE *f;
    const struct topology *site;
    int room; /* the height that is still free, in CSS pixels */
};

/* `answer` is the HTML of the paragraph below the site's name, which the caller writes. The sheet
 * reserves room for the header, the picture and the footer. */
struct summary_sheet summary_sheet_begin(FILE *f, const struct study *s, const char *answer);
void summary_sheet_write_findings(struct summary_sheet *sheet, const struct impact_site *site);
/* A section with every question, if any. What depends on them is said as far as it fits. */
void summary_sheet_write_questions(struct summary_sheet *sheet, const struct questions *all);
/* The rows of the table of losses. It takes the remaining room, so it comes last. */
void summary_sheet_write_losses(struct summary_sheet *sheet, const struct study *s);

#endif
