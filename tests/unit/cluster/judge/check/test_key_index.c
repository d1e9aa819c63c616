#include "cluster/judge/check/history/key_index.h"

#include "node/base/rand.h"
#include "tests/unit/unit.h"

#define N 500

static uint64_t key_of(const void *list, size_t i)
{
    return ((const uint64_t *)list)[i];
}

/* Compares the index with a linear scan of random lists. */
TEST(test_key_index__a_row_lists_every_item_of_a_key_in_order)
{
    struct rand_state rand = {.v = 18};
    uint64_t list[N];
    for (unsigned round = 0; round < 20; round++) {
        struct key_index index;
        uint64_t keys = 1 + rand_below(&rand, N);
        for (size_t i = 0; i < N; i++) {
            list[i] = rand_below(&rand, keys);
        }

        key_index_make(list, N, key_of, &index);
        for (uint64_t key = 1; key <= keys; key++) {
            struct key_index_row row = key_index_of(&index, key);
            uint32_t k = 0;
            for (size_t i = 0; i < N; i++) {
                assert_int_equal(key_index_before(row, i), k);
                while (k < row.n && row.at[k] == i) {
                    k++;
                }
                assert_true(list[i] != key || (k > 0 && row.at[k - 1] == i));
            }
            assert_int_equal(k, row.n);
        }

        assert_int_equal(key_index_of(&index, 0).n, 0);
        key_index_free(&index);
    }
}

TEST(test_key_index__an_empty_list_has_no_rows)
{
    struct key_index index;
    key_index_make(NULL, 0, key_of, &index);
    assert_int_equal(key_index_of(&index, 7).n, 0);
    key_index_free(&index);
}
