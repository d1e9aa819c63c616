#include "node/base/lookup.h"

#include "tests/unit/unit.h"

static uint32_t sum_of_rows(const struct lookup *l, uint32_t hash)
{
    uint32_t sum = 0;
    LOOKUP_EACH (row, l, hash) {
        sum += row;
    }
    return sum;
}

TEST(test_lookup__an_empty_index_finds_nothing)
{
    const struct lookup l = {0};
    assert_int_equal(sum_of_rows(&l, 7), 0);
}

TEST(test_lookup__every_row_is_found_after_the_index_has_grown)
{
    struct lookup l = {0};
    for (uint32_t row = 1; row <= 5000; row++) {
        lookup_add(&l, lookup_hash_number(row), row);
    }

    for (uint32_t row = 1; row <= 5000; row++) {
        assert_int_equal(sum_of_rows(&l, lookup_hash_number(row)), row);
    }
    assert_int_equal(sum_of_rows(&l, lookup_hash_number(5001)), 0);
    lookup_deinit(&l);
}

TEST(test_lookup__all_rows_with_one_hash_are_returned)
{
    struct lookup l = {0};
    lookup_add(&l, 15, 1);
    lookup_add(&l, 31, 10); /* wants the same slot, the last */
    lookup_add(&l, 15, 100);

    assert_int_equal(sum_of_rows(&l, 15), 101);
    assert_int_equal(sum_of_rows(&l, 31), 10);
    lookup_deinit(&l);
}

TEST(test_lookup__the_hash_of_a_text_ignores_case)
{
    assert_int_equal(lookup_hash("SEP00aB"), lookup_hash("sep00Ab"));
    assert_int_not_equal(lookup_hash("1001"), lookup_hash("01001"));
}
