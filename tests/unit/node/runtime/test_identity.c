#include "node/runtime/identity.h"

#include "node/base/checksum.h"
#include "tests/unit/unit.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* As release 1.5.0 writes it. */
#define STAMP_1 "1 0123456789abcdef sub1 c71fa979805707c9\n"
#define CLUSTER UINT64_C(0x0123456789abcdef)

static enum err parse_with_checksum(const char *head, struct identity *ret)
{
    char text[IDENTITY_TEXT_LEN];
    snprintf(text, sizeof text, "%s %016" PRIx64 "\n", head,
             checksum_fnv1a(CHECKSUM_BEGIN, head, strlen(head)));
    return identity_parse(text, ret);
}

TEST(test_identity__format_1_is_read_and_written)
{
    char text[IDENTITY_TEXT_LEN];
    struct identity stamp;
    assert_int_equal(identity_parse(STAMP_1, &stamp), ERR_OK);

    assert_int_equal(stamp.cluster, CLUSTER);
    assert_string_equal(stamp.name, "sub1");
    assert_string_equal(identity_format(&stamp, text), STAMP_1);
}

TEST(test_identity__no_flipped_bit_makes_a_stranger_of_a_folder)
{
    const struct identity own = identity_of(CLUSTER, "sub1");
    for (size_t bit = 0; bit < 8 * strlen(STAMP_1); bit++) {
        char text[] = STAMP_1;
        text[bit / 8] = (char)(text[bit / 8] ^ (1 << bit % 8));

        struct identity stamp;
        assert_int_equal(identity_parse(text, &stamp), ERR_OK);
        assert_false(identity_is_foreign(&stamp, &own));
    }
}

TEST(test_identity__a_later_format_is_refused_and_a_name_is_no_path)
{
    struct identity stamp;
    assert_int_equal(parse_with_checksum("2 0123456789abcdef sub1 more", &stamp), ERR_VERSION);

    assert_int_equal(parse_with_checksum("1 0123456789abcdef ../sub1", &stamp), ERR_OK);
    assert_int_equal(stamp.cluster, 0);
}

TEST(test_identity__another_name_or_another_known_cluster_is_foreign)
{
    const struct identity stamp = identity_of(CLUSTER, "sub1");
    const struct {
        struct identity own;
        bool foreign;
    } rows[] = {{identity_of(CLUSTER, "sub1"), false},
                {identity_of(CLUSTER, "sub2"), true},
                {identity_of(CLUSTER + 1, "sub1"), true},
                {identity_of(0, "sub1"), false},
                {identity_of(0, "sub2"), true}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(identity_is_foreign(&stamp, &rows[i].own), rows[i].foreign);
        assert_false(identity_is_foreign(&(struct identity){0}, &rows[i].own));
    }
}
