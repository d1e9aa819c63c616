#include "node/base/nearest.h"

#include "tests/unit/unit.h"

TEST(test_nearest__the_distance_counts_inserted_deleted_and_changed_characters)
{
    assert_int_equal(nearest_distance("sub1", "sub1"), 0);
    assert_int_equal(nearest_distance("subscribr", "subscriber"), 1);
    assert_int_equal(nearest_distance("", "abc"), 3);
    assert_int_equal(nearest_distance("abc", ""), 3);
    assert_int_equal(nearest_distance("kitten", "sitting"), 3);
}

TEST(test_nearest__a_swap_of_adjacent_characters_is_one_edit)
{
    assert_int_equal(nearest_distance("sbu1", "sub1"), 1);
}

TEST(test_nearest__only_a_typo_or_a_long_enough_prefix_is_suggested)
{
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

TEST(test_nearest__a_name_that_differs_only_in_case_is_the_nearest)
{
    struct nearest n = nearest_to("cucm-sub1");
    nearest_offer(&n, "ccm-pub1");
    nearest_offer(&n, "CUCM-SUB1");

    assert_string_equal(nearest_likely(&n), "CUCM-SUB1");
    assert_int_not_equal(n.distance, 0);
}
