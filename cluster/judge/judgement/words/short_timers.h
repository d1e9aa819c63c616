/* short_timers: advice for a run whose Raft timers are too short for its network. A leader steps
 * down unless a majority answers it within one election timeout, so such a run has no lasting
 * leader, and no bug is to blame.
 *
 * It reads these keys of a run's `steps`: the texts "link_latency", "link_jitter" and, of a
 * simulation, "raft_latency"; and "has_site", which is true if the scenario has a `site`. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_SHORT_TIMERS_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_SHORT_TIMERS_H

#include "cluster/judge/judgement/judged.h"

#define SHORT_TIMERS_LEN        400
#define SHORT_TIMERS_REMEDY_LEN 160

/* What to raise, how far and where, for a delay of up to `delay_us` in each direction:
 * "`raft.election_timeout` to 500ms in the topology". `has_site`: a scenario has a `site` in place
 * of a topology. */
const char *short_timers_remedy(const struct topology *t, int64_t delay_us, bool has_site,
                                char ret[SHORT_TIMERS_REMEDY_LEN]);
/* Sentences with the reason and that remedy; "" if a round trip fits into the election timeout. */
const char *short_timers_for_delay(const struct topology *t, int64_t delay_us, bool has_site,
                                   char ret[SHORT_TIMERS_LEN]);
/* The advice for something that did not happen within from..until; "" unless the run has recorded
 * both such timers and the elections that they spoiled. */
const char *short_timers_advice(const struct judged *j, int64_t from_us, int64_t until_us,
                                char ret[SHORT_TIMERS_LEN]);

#endif
