#include "cluster/command/condition.h"
#include "cluster/terminal/outcome.h"

#include "tests/unit/unit.h"

static void expect(int code, const char *const *texts)
{
    json_t *status =
        json_pack("{s:b, s:{s:i}, s:[], s:[{s:s, s:s, s:n}]}", "healthy", 1, "devices",
                  "registered", 1004, "faults", "nodes", "name", "sub1", "state", "up", "pid");
    json_object_set_new(status, "imported",
                        json_loads("{\"by_node\": {\"cucm\": 1, \"cucm.example.com\": 2},"
                                   " \"nodes\": [{\"name\": \"cucm\", \"phones\": 1},"
                                   " {\"name\": \"cucm.example.com\", \"phones\": 2},"
                                   " {\"name\": \"cucm.example\", \"phones\": 3},"
                                   " {\"name\": \"1.2.3.4\", \"phones\": 4}]}",
                                   0, NULL));

    for (; *texts != NULL; texts++) {
        struct condition c;
        json_t *found = NULL;
        int got = condition_read(*texts, &c);
        if (got == OUTCOME_DONE) {
            got = condition_test(&c, status, &found);
        }

        if (got != code) {
            fail_msg("%s: %d", *texts, got);
        }

        json_decref(found);
        json_decref(c.value);
    }

    json_decref(status);
}
#define EXPECT(code, ...) expect(code, (const char *const[]){__VA_ARGS__, NULL})

TEST(test_condition__true_conditions_return_done)
{
    EXPECT(OUTCOME_DONE, "healthy", "healthy ", "devices.registered == 1004",
           ".devices.registered>=1004 ", "devices.registered != 3", "devices.registered < 1004.5",
           "faults.length == 0", "nodes.sub1.state == up", "nodes[0].state != \"down\"",
           "nodes.0.pid == null", "nodes.0.pid != 7");
}

TEST(test_condition__false_conditions_return_no)
{
    EXPECT(OUTCOME_NO, "healthy == false", "nodes.sub1.state != 'up'", "devices.registered > 1004",
           "devices.registered != 1004", "faults.0.how == crash", "nodes.sub1.pid > 0",
           "nodes.sub1.pid <= 0");
}

TEST(test_condition__bad_syntax_unknown_keys_and_wrong_types_are_usage_errors)
{
    EXPECT(OUTCOME_USAGE, "", "healthy ==", "healthy = true", "healthy now", "nodes.9.state != up",
           "nodes.0.state != down && healthy", "devices.registerd == 1", "devices.registered",
           "devices.registered == many", "nodes.sub9.state == up", "nodes.sub1.state > up",
           "healthy.really");
}

TEST(test_condition__a_step_is_the_longest_name_that_exists)
{
    EXPECT(OUTCOME_DONE, "imported.nodes.cucm.example.com.phones == 2",
           "imported.nodes[cucm.example.com].phones == 2", "imported.nodes.cucm.phones == 1",
           "imported.nodes.cucm.example.phones == 3", "imported.nodes.1.2.3.4.phones == 4",
           "imported.nodes.1.phones == 2", "imported.by_node.cucm.example.com == 2",
           "imported.by_node.cucm == 1");
    EXPECT(OUTCOME_USAGE, "imported.by_node.cucm.example == 2",
           "imported.by_node.cucm.example.common == 2", "imported.nodes.1.2.3.45.phones == 4");
}
