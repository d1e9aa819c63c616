#include "cluster/judge/check/history/intervals.h"

#include "node/base/rand.h"
#include "tests/unit/unit.h"

#define N 70

/* Against a look at all of them. */
TEST(test_intervals__the_next_that_lasts_is_found)
{
    struct rand_state rand = {.v = 18};
    int64_t until[N] = {0};
    for (uint32_t n = 0; n <= N; n++) {
        struct intervals lasting;
        intervals_make(n, &lasting);
        for (uint32_t i = 0; i < n; i++) {
            until[i] = rand_below(&rand, 9) == 0 ? INT64_MAX : (int64_t)rand_below(&rand, 50);
            intervals_set(&lasting, i, until[i]);
        }
        for (int64_t at = 0; at <= 50; at += 5) {
            for (uint32_t from = 0; from <= n; from++) {
                uint32_t next = from;
                while (next < n && until[next] < at) {
                    next++;
                }
                assert_int_equal(intervals_next(&lasting, from, at), next < n ? next : UINT32_MAX);
            }
        }
        intervals_free(&lasting);
    }
}
