#include "cluster/judge/check/history/key_index.h"

#include "node/base/rand.h"
#include "tests/unit/unit.h"

#define N 500

static uint64_t key_of(const void *item)
{
    return *(const uint64_t *)item;
}

/* Compares both directions with a scan of list[first..end - 1]. */
static void assert_row_has(struct key_index_row row, const uint64_t *list, uint64_t key,
                           size_t first, size_t end)
{
    struct key_index_row forwards = row;
    for (size_t i = first; i < end; i++) {
        if (list[i] == key) {
            assert_ptr_equal(key_index_take_first(&forwards), &list[i]);
        }
    }
    assert_null(key_index_take_first(&forwards));

    for (size_t i = end; i > first; i--) {
        if (list[i - 1] == key) {
            assert_ptr_equal(key_index_take_last(&row), &list[i - 1]);
        }
    }
    assert_null(key_index_take_last(&row));
}

/* The lists have up to 500 keys in 128 rows, so keys share rows. */
TEST(test_key_index__a_row_gives_the_items_of_its_key_in_order_and_no_others)
{
    struct rand_state rand = {.v = 18};
    uint64_t list[N];
    for (unsigned round = 0; round < 20; round++) {
        struct key_index index;
        uint64_t keys = 1 + rand_below(&rand, N);
        for (size_t i = 0; i < N; i++) {
            list[i] = rand_below(&rand, keys);
        }

        key_index_make(list, N, sizeof list[0], key_of, &index);
        for (uint64_t key = 1; key <= keys; key++) {
            const struct key_index_row row = key_index_of(&index, key);
            const size_t first = rand_below(&rand, N);
            const size_t end = rand_below(&rand, N + 1);

            assert_row_has(row, list, key, 0, N);
            assert_row_has(key_index_between(row, first, end), list, key, first, end);
        }

        assert_null(key_index_first(key_index_of(&index, 0)));
        key_index_free(&index);
    }
}

TEST(test_key_index__a_break_ends_the_loop)
{
    const uint64_t list[] = {7, 8, 7, 7};
    struct key_index index;
    key_index_make(list, 4, sizeof list[0], key_of, &index);
    unsigned visits = 0;

    KEY_INDEX_EACH(uint64_t, item, key_index_of(&index, 7), key_index_take_first)
    {
        visits++;
        if (item == &list[2]) {
            break;
        }
    }

    assert_int_equal(visits, 2);
    key_index_free(&index);
}

TEST(test_key_index__an_empty_list_has_no_rows)
{
    struct key_index index;
    key_index_make(NULL, 0, sizeof(uint64_t), key_of, &index);
    assert_null(key_index_first(key_index_of(&index, 7)));
    key_index_free(&index);
}
