#include "node/base/nearest.h"

#include "tests/unit/unit.h"

static void test_nearest__the_distance_counts_inserted_deleted_and_changed_characters(void **state)
{
    (void)state;
    assert_int_equal(nearest_distance("sub1", "sub1"), 0);
    assert_int_equal(nearest_distance("subscribr", "subscriber"), 1);
    assert_int_equal(nearest_distance("", "abc"), 3);
    assert_int_equal(nearest_distance("abc", ""), 3);
    assert_int_equal(nearest_distance("kitten", "sitting"), 3);
}

static void test_nearest__a_swap_of_adjacent_characters_is_one_edit(void **state)
{
    (void)state;
    assert_int_equal(nearest_distance("sbu1", "sub1"), 1);
}

static void test_nearest__only_a_typo_or_a_long_enough_prefix_is_suggested(void **state)
{
    (void)state;
    struct nearest n = nearest_to("subscribr");
    assert_null(nearest_likely(&n));
    nearest_offer(&n, "publisher");
    assert_null(nearest_likely(&n));
    nearest_offer(&n, "subscriber");
    assert_string_equal(nearest_likely(&n), "subscriber");

    n = nearest_to("sub");
    nearest_offer(&n, "subscriber");
    assert_string_equal(nearest_likely(&n), "subscriber");

    n = nearest_to("su");
    nearest_offer(&n, "subscriber");
    assert_null(nearest_likely(&n));
    assert_string_equal(n.best, "subscriber");
}

static void test_nearest__a_name_that_differs_only_in_case_is_the_nearest(void **state)
{
    (void)state;
    struct nearest n = nearest_to("cucm-sub1");
    nearest_offer(&n, "ccm-pub1");
    nearest_offer(&n, "CUCM-SUB1");

    assert_string_equal(nearest_likely(&n), "CUCM-SUB1");
    assert_int_not_equal(n.distance, 0);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(test_nearest__a_name_that_differs_only_in_case_is_the_nearest),
    cmocka_unit_test(test_nearest__the_distance_counts_inserted_deleted_and_changed_characters),
    cmocka_unit_test(test_nearest__a_swap_of_adjacent_characters_is_one_edit),
    cmocka_unit_test(test_nearest__only_a_typo_or_a_long_enough_prefix_is_suggested),
};

UNIT_MAIN(tests);
