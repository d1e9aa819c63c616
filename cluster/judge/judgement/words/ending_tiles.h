/* ending_tiles: what the faults of a run cost phones, agents, callers and call records, as the
 * tiles that the report and the live page show. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_TILES_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_TILES_H

#include "cluster/judge/judgement/judged.h"

/* A new array with a tile for each of the four that the site has. All figures are texts.
 *
 *     "title"   "Agents"
 *     "value"   the main figure: "861 ms"
 *     "what"    its meaning: "longest outage"
 *     "alarm"   true if the harm had not ended when the run did
 *     "rows"    further figures, each with a "label" and a "text"
 *     "note"    the fault behind the main figure, if there were several; else ""
 *     "anchor"  the part of the report that has the details; may be "" */
json_t *ending_tiles_json(const struct judged *j);

#endif
