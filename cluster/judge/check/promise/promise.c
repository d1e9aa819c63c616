#include "cluster/judge/check/promise/promise.h"

#include "node/base/number.h"

#include <string.h>

#define JUDGE(word, function, bounds, meaning) {#word, function, PROMISE_##bounds, meaning},
static const struct promise_judge judges[] = {PROMISE_JUDGE_MAP(JUDGE)};
#undef JUDGE
#define CONDITION(word, function, meaning) {#word, function, meaning},
static const struct promise_condition conditions[] = {PROMISE_CONDITION_MAP(CONDITION)};
#undef CONDITION

const struct promise_judge *promise_judges(size_t *ret_n)
{
    *ret_n = sizeof judges / sizeof judges[0];
    return judges;
}

const struct promise_condition *promise_conditions(size_t *ret_n)
{
    *ret_n = sizeof conditions / sizeof conditions[0];
    return conditions;
}

const struct promise_judge *promise_judge(const char *word)
{
    for (size_t i = 0; i < sizeof judges / sizeof judges[0]; i++) {
        if (strcmp(judges[i].word, word) == 0) {
            return &judges[i];
        }
    }
    return NULL;
}

const struct promise_condition *promise_condition(const char *word)
{
    for (size_t i = 0; i < sizeof conditions / sizeof conditions[0]; i++) {
        if (strcmp(conditions[i].word, word) == 0) {
            return &conditions[i];
        }
    }
    return NULL;
}

/* Parse a percentage such as "99.5%", which must be above 0 and at most 100. */
static bool read_share(const char *text, uint32_t *ret)
{
    char number[PROMISE_BOUND_LEN];
    size_t length = strcspn(text, "%");
    memcpy(number, text, length);
    number[length] = '\0';

    return strcmp(text + length, "%") == 0 && number_read_rate(number, ret) && *ret > 0 &&
           *ret <= PROMISE_ALL;
}

bool promise_bounds(const struct promise *promise, struct check_result *ret_result)
{
    struct duration time = {0};
    uint32_t share = 0;

    /* A time needs its unit: a bare number is refused. */
    bool time_valid = promise->at_most[0] == '\0' ||
                      (!number_is_whole(promise->at_most) &&
                       number_read_duration(promise->at_most, &time) && time.us > 0);
    bool share_valid = promise->at_least[0] == '\0' || read_share(promise->at_least, &share);

    ret_result->at_most_us = time_valid ? time.us : 0;
    ret_result->at_least = share_valid ? share : 0;
    return time_valid && share_valid;
}
