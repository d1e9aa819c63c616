#include "node/base/rand.h"
#include "node/base/utf8.h"
#include "tests/unit/unit.h"

#include <string.h>

#define ROUNDS 2000
#define LONG   24

static bool is_text(const char *text)
{
    for (size_t len = 0; *text != '\0'; text += len) {
        len = utf8_length(text);
        if (len == 0) {
            return false;
        }
    }
    return true;
}

TEST(test_utf8__valid_text_is_unchanged)
{
    static const char whole[] = "Gr\xc3\xb6\xc3\x9f"
                                "e \xe2\x82\xac \xf0\x9f\x98\x80 /a b";
    char fit[sizeof whole * UTF8_FIT_FACTOR];
    assert_string_equal(utf8_escape(whole, fit, sizeof fit), whole);
}

TEST(test_utf8__an_invalid_byte_becomes_a_private_use_character)
{
    char fit[LONG];
    assert_string_equal(utf8_escape("caf\xe9/", fit, sizeof fit), "caf\xee\xbf\xa9/");
    assert_string_equal(utf8_escape("cut \xc3", fit, sizeof fit), "cut \xee\xbf\x83");
}

/* Random bytes, biased towards those that form valid characters or stand-ins. */
TEST(test_utf8__any_bytes_round_trip_through_valid_text)
{
    static const unsigned char likely[] = {0xee, 0xbe, 0xbf, 0x80, 0xa9,
                                           0xc3, 0xb6, 0xe2, 0xf0, 'a'};
    struct rand_state r = {.v = 18};

    for (int round = 0; round < ROUNDS; round++) {
        char bytes[LONG + 1] = "";
        size_t n = rand_below(&r, LONG + 1);
        for (size_t i = 0; i < n; i++) {
            bytes[i] = (char)(rand_below(&r, 2) == 0 ? likely[rand_below(&r, sizeof likely)]
                                                     : 1 + rand_below(&r, 255));
        }

        char fit[LONG * UTF8_FIT_FACTOR + 1], back[sizeof fit];
        utf8_escape(bytes, fit, sizeof fit);
        assert_true(is_text(fit));
        assert_string_equal(utf8_unescape(fit, back, sizeof back), bytes);
    }
}

TEST(test_utf8__truncation_never_splits_a_character)
{
    for (size_t size = 1; size < 12; size++) {
        char fit[12];
        utf8_escape("\xc3\xb6\xe9\xe2\x82\xac\xc3\xb6", fit, size);
        assert_true(strlen(fit) < size);
        assert_true(is_text(fit));
    }
}
