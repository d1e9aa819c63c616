/* trimmed_findings: judges the piece of a run that is about to be trimmed, and keeps what the
 * verdict of the run must not forget. */
#ifndef CLUSTER_JUDGE_PIECES_TRIMMED_FINDINGS_H
#define CLUSTER_JUDGE_PIECES_TRIMMED_FINDINGS_H

#include "cluster/judge/store/trimmed.h"

/* How far the judges look back for a cause, and ahead for an effect. So they resume this long after
 * a cut, and need this much more after the end of a piece. */
int64_t trimmed_findings_margin_us(const struct topology *t);

/* Judge the run file, which load_part_until has limited, and add to the findings of `next`
 * (cluster/judge/check/piece_results.h). `*ret_sure` is false if the call records could not be
 * judged yet; a later try may succeed. Errors as load_run. */
MUST_CHECK enum err trimmed_findings_add(struct runfile *r, const struct topology *topology,
                                         struct trimmed *next, bool *ret_sure);

#endif
