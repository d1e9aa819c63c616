#include "cluster/fault/dose.h"

#include "tests/unit/unit.h"

static void test_dose__each_parameter_is_parsed_in_its_unit(void **state)
{
    (void)state;
    static const struct {
        enum dose_part part;
        const char *text;
        int64_t value;
    } rows[] = {{DOSE_LATENCY, "80ms", 80000},
                {DOSE_JITTER, "0.5ms", 500},
                {DOSE_LOSS, "0.5%", 500},
                {DOSE_LOSS, "100%", DOSE_ALL},
                {DOSE_RATE, "1.5Mbit", 1500000},
                {DOSE_SKEW, "+3s", 3000000},
                {DOSE_SKEW, "-1h", INT64_C(-3600000000)},
                {DOSE_CPU, "05%", 5000},
                {DOSE_MEMORY, "256k", 262144}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct dose d = {0};
        assert_true(dose_set(&d, rows[i].part, rows[i].text));
        assert_true(dose_value(&d, rows[i].part) == rows[i].value);
    }
}

static void test_dose__an_invalid_value_is_refused_and_sets_nothing(void **state)
{
    (void)state;
    static const struct {
        enum dose_part part;
        const char *text;
    } rows[] = {{DOSE_LATENCY, "80"},  {DOSE_LATENCY, "-5ms"},
                {DOSE_LATENCY, ""},    {DOSE_LATENCY, "0000000000000080ms"},
                {DOSE_LOSS, "1"},      {DOSE_LOSS, "101%"},
                {DOSE_RATE, "1mbps"},  {DOSE_RATE, "1000000gbit"},
                {DOSE_SKEW, "9999h"},  {DOSE_CPU, "0%"},
                {DOSE_MEMORY, "1k;ls"}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct dose d = {0};
        char text[DOSE_TEXT_LEN];
        assert_false(dose_set(&d, rows[i].part, rows[i].text));
        assert_string_equal(dose_text(&d, text), "");
    }
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(test_dose__each_parameter_is_parsed_in_its_unit),
    cmocka_unit_test(test_dose__an_invalid_value_is_refused_and_sets_nothing),
};

UNIT_MAIN(tests);
