#include "node/base/endpoint.h"

#include "tests/unit/unit.h"

TEST(test_endpoint__a_text_without_a_port_gets_the_usual_one)
{
    struct endpoint e;
    char text[ENDPOINT_TEXT_LEN];

    assert_true(endpoint_read("10.1.2.3", 5060, &e));
    assert_int_equal(e.ip, 0x0a010203);
    assert_string_equal(endpoint_text(e, text), "10.1.2.3:5060");

    assert_true(endpoint_read("255.255.255.255:65535", 5060, &e));
    assert_string_equal(endpoint_text(e, text), "255.255.255.255:65535");

    assert_true(endpoint_read("127.0.0.1", 0, &e));
    assert_string_equal(endpoint_text(e, text), "127.0.0.1");
}

TEST(test_endpoint__other_texts_are_refused)
{
    static const char *const bad[] = {"",          "1.2.3",    "1.2.3.",    "1.2.3.4.5",
                                      "1.2.3.256", "1.2.3.4:", "1.2.3.4:0", "1.2.3.4:65536",
                                      "1.2.3.4 ",  "a.b.c.d",  "::1",       "1.2.3.99999999999"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct endpoint e;
        assert_false(endpoint_read(bad[i], 5060, &e));
    }
}
