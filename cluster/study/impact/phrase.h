/* phrase: figures in a few words, for the cells of tables and the middle of sentences. */
#ifndef CLUSTER_STUDY_IMPACT_PHRASE_H
#define CLUSTER_STUDY_IMPACT_PHRASE_H

#include "cluster/study/impact/study.h"

#define PHRASE_LEN 400

struct phrase {
    char text[PHRASE_LEN];
};

__attribute__((format(printf, 1, 2))) struct phrase phrase_of(const char *format, ...);
/* "70 ms", "1.7 s", "106 s", "9 min"; "never" */
struct phrase phrase_time(int64_t ms);
/* "16,000" */
struct phrase phrase_number(int64_t n);
/* "1 phone", "1,000 phones" */
struct phrase phrase_count(int64_t n, const char *noun);
/* "1 of the 2 gateways", "all 3 gateways", "the only gateway" */
struct phrase phrase_share(int64_t n, int64_t all, const char *noun);
/* "300 phones and 1 gateway", without a count that is 0 */
struct phrase phrase_devices(int64_t phones, int64_t gateways);
/* One value of a figure, and the range of a figure over the seeds: "98 s to 104 s". */
struct phrase phrase_figure(enum figure figure, int64_t value);
struct phrase phrase_range(const struct study_row *row, enum figure figure);
/* Whether the ends of that range read differently. */
bool phrase_varies(const struct study_row *row, enum figure figure);

/* "The loss of ", or "If the guesses are right, the loss of " */
const char *phrase_lead(const struct study_row *row);
/* "outage"; "outage?" if that depends on a guess */
struct phrase phrase_effect(const struct study_row *row);
/* "phone", "dialled number" */
const char *phrase_noun(enum site_kind kind);
/* A count of calls or records: "12"; "some" if the traffic is made up; "-" */
struct phrase phrase_calls(const struct study_row *row, enum figure figure);
/* What follows "The loss of sub1": "stops all routing until the repair". */
struct phrase phrase_harm(const struct study_row *row);
/* For a loss that leaves something down: the part of that which is certain, and the part that
 * depends on a guess. The loss must have that part. */
struct phrase phrase_known_harm(const struct study_row *row);
struct phrase phrase_open_harm(const struct study_row *row);
/* "1,000 for 99 s", "500 stay out"; "-". In this and the next, a guessed figure ends in "?". */
struct phrase phrase_out(const struct study_row *row, enum site_kind kind);
/* "106 s", "stops", "part 16 s"; "-" */
struct phrase phrase_routing(const struct study_row *row);
/* "outage", "106 s pause, 500 phones out"; for NULL, "not in this design" */
struct phrase phrase_brief(const struct study_row *row_or_null);
/* "1,000 phones, 350 agents, 7 servers"; "..., 3 servers and 4 guessed ones" */
struct phrase phrase_size(const struct study *s);
/* The sentence that reports print when there are no findings. */
const char *phrase_no_findings(const struct study *s);
/* A sentence on the number of seeds and on how much their times differ. */
struct phrase phrase_seeds(const struct study *s);
/* The sentence about places whose loss was not simulated; empty if there are none. */
struct phrase phrase_left_out(const struct study *s);
/* "wan:shop1 stands for 80 equal branches."; empty unless the loss has twins. */
struct phrase phrase_twins(const struct study_row *row);

#endif
