#include "node/base/checksum.h"

#include "tests/unit/unit.h"

TEST(test_checksum__a_changed_byte_changes_the_sum)
{
    char text[] = "0203e9000000003d";
    uint64_t before = checksum_bytes(CHECKSUM_BEGIN, text, sizeof text - 1);

    for (size_t i = 0; i < (sizeof text - 1) * 8; i++) {
        text[i / 8] = (char)(text[i / 8] ^ (1 << i % 8));
        assert_true(checksum_bytes(CHECKSUM_BEGIN, text, sizeof text - 1) != before);
        text[i / 8] = (char)(text[i / 8] ^ (1 << i % 8));
    }
}

TEST(test_checksum__values_are_separated)
{
    uint64_t a = checksum_bytes(checksum_bytes(CHECKSUM_BEGIN, "ab", 2), "c", 1);
    uint64_t b = checksum_bytes(checksum_bytes(CHECKSUM_BEGIN, "a", 1), "bc", 2);

    assert_true(a != b);
    assert_true(checksum_bytes(CHECKSUM_BEGIN, NULL, 0) != CHECKSUM_BEGIN);
}

TEST(test_checksum__a_number_is_summed_as_its_decimal_digits)
{
    assert_true(checksum_number(CHECKSUM_BEGIN, -42) == checksum_bytes(CHECKSUM_BEGIN, "-42", 3));
    assert_true(checksum_number(CHECKSUM_BEGIN, 0) == checksum_bytes(CHECKSUM_BEGIN, "0", 1));
    assert_true(checksum_number(CHECKSUM_BEGIN, INT64_MIN) ==
                checksum_bytes(CHECKSUM_BEGIN, "-9223372036854775808", 20));
}

/* The test vectors of the FNV reference implementation. */
TEST(test_checksum__plain_fnv1a_matches_the_test_vectors)
{
    assert_true(checksum_fnv1a(CHECKSUM_BEGIN, NULL, 0) == UINT64_C(0xcbf29ce484222325));
    assert_true(checksum_fnv1a(CHECKSUM_BEGIN, "a", 1) == UINT64_C(0xaf63dc4c8601ec8c));
    assert_true(checksum_fnv1a(CHECKSUM_BEGIN, "foobar", 6) == UINT64_C(0x85944171f73967e8));
}
