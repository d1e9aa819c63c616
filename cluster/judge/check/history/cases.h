/* cases: how much a check saw. A case is one thing that could have violated it, such as an
 * acknowledgement or a call leg. The check either judges a case, or excuses it for a reason. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_CASES_H
#define CLUSTER_JUDGE_CHECK_HISTORY_CASES_H

#include "cluster/judge/check/history/excuse.h"

#include <stdint.h>

#define CASES_REASONS_MAX 12
#define CASES_WHY_LEN     96
#define CASES_TEXT_LEN    (64 + CASES_REASONS_MAX * (CASES_WHY_LEN + 32))

struct cases_excused {
    char why[CASES_WHY_LEN];
    uint64_t n;
};

struct cases {
    uint64_t judged;
    uint32_t reasons_n;
    struct cases_excused excused[CASES_REASONS_MAX]; /* in the order of their first case */
};

/* Count `n` cases that were not judged; 0 does nothing. `why` is a clause that is true of each of
 * them. Reasons beyond the limit are counted together, as "other reasons". */
void cases_excuse(struct cases *cases, uint64_t n, const char *why);
/* Count one case under a common reason, and return true; EXCUSE_NONE only returns false. */
bool cases_skip(struct cases *cases, enum excuse why);
const char *cases_reason(enum excuse why);
/* Add the cases of another part of the same run. */
void cases_add(struct cases *sum, const struct cases *part);

/* The number of excused cases, for all reasons. */
uint64_t cases_excused(const struct cases *cases);
/* The reason with the most cases; NULL if none was excused. */
const struct cases_excused *cases_main_reason(const struct cases *cases);
/* Whether more than 19 of 20 cases were excused. The rest is then too little for a pass. */
bool cases_mostly_excused(const struct cases *cases);

/* "130 cases judged, 3 excused: the gateway had no power (2); the run ended before the bound (1)";
 * "" if there was no case. */
const char *cases_text(const struct cases *cases, char ret[CASES_TEXT_LEN]);

#endif
