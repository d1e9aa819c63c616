#include "node/base/call_data.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

TEST(test_call_data__a_new_value_replaces_the_old_one_in_its_place)
{
    struct call_data d = {""};

    assert_true(call_data_set(&d, &(struct call_variable){"a", "long value"}));
    assert_true(call_data_set(&d, &(struct call_variable){"ab", ""}));
    assert_true(call_data_set(&d, &(struct call_variable){"a", "1"}));

    assert_string_equal(d.text, "0101a10200ab");
    assert_true(call_data_is_valid(&d));
}

TEST(test_call_data__a_variable_without_room_changes_nothing)
{
    struct call_data d = {""}, before;
    struct call_variable v = {"", ""};
    memset(v.value, 'x', sizeof v.value - 1);

    unsigned n = 0;
    do {
        before = d;
        snprintf(v.name, sizeof v.name, "%02u", n++);
    } while (call_data_set(&d, &v));

    assert_int_equal(n - 1, (CALL_DATA_LEN - 1) / (4 + 2 + sizeof v.value - 1));
    assert_string_equal(d.text, before.text);
}

TEST(test_call_data__a_malformed_text_is_not_valid)
{
    static const struct call_data bad[] = {{"010"}, {"0102ab"}, {"0g00"}, {"0101ab0"}, {"ff00"}};

    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(call_data_is_valid(&bad[i]));
    }
}
