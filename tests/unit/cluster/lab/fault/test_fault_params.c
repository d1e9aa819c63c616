#include "cluster/lab/fault/fault_params.h"

#include "tests/unit/unit.h"

TEST(test_fault_params__each_parameter_is_parsed_in_its_unit)
{
    static const struct {
        enum fault_params_part part;
        const char *text;
        int64_t value;
    } rows[] = {{FAULT_PARAMS_LATENCY, "80ms", 80000},
                {FAULT_PARAMS_JITTER, "0.5ms", 500},
                {FAULT_PARAMS_LOSS, "0.5%", 500},
                {FAULT_PARAMS_LOSS, "100%", FAULT_PARAMS_ALL},
                {FAULT_PARAMS_RATE, "1.5Mbit", 1500000},
                {FAULT_PARAMS_SKEW, "+3s", 3000000},
                {FAULT_PARAMS_SKEW, "-1h", INT64_C(-3600000000)},
                {FAULT_PARAMS_CPU, "05%", 5000},
                {FAULT_PARAMS_MEMORY, "256k", 262144}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fault_params d = {0};
        assert_true(fault_params_set(&d, rows[i].part, rows[i].text));
        assert_true(fault_params_value(&d, rows[i].part) == rows[i].value);
    }
}

TEST(test_fault_params__an_invalid_value_is_refused_and_sets_nothing)
{
    static const struct {
        enum fault_params_part part;
        const char *text;
    } rows[] = {{FAULT_PARAMS_LATENCY, "80"},  {FAULT_PARAMS_LATENCY, "-5ms"},
                {FAULT_PARAMS_LATENCY, ""},    {FAULT_PARAMS_LATENCY, "0000000000000080ms"},
                {FAULT_PARAMS_LOSS, "1"},      {FAULT_PARAMS_LOSS, "101%"},
                {FAULT_PARAMS_RATE, "1mbps"},  {FAULT_PARAMS_RATE, "1000000gbit"},
                {FAULT_PARAMS_SKEW, "9999h"},  {FAULT_PARAMS_CPU, "0%"},
                {FAULT_PARAMS_MEMORY, "1k;ls"}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fault_params d = {0};
        char text[FAULT_PARAMS_TEXT_LEN];
        assert_false(fault_params_set(&d, rows[i].part, rows[i].text));
        assert_string_equal(fault_params_text(&d, text), "");
    }
}
