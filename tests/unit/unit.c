#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* cmocka skips the unused entries, which have no name. */
static struct CMUnitTest tests[UNIT_TESTS_MAX];
static unsigned tests_n;

void unit_add(struct CMUnitTest test)
{
    if (tests_n == UNIT_TESTS_MAX) {
        fprintf(stderr, "%s: a file has at most %d tests; divide it\n", test.name, UNIT_TESTS_MAX);
        abort();
    }
    tests[tests_n++] = test;
}

static int run_one(const char *name)
{
    for (unsigned i = 0; i < tests_n; i++) {
        if (strcmp(tests[i].name, name) == 0) {
            const struct CMUnitTest one[] = {tests[i]};
            return cmocka_run_group_tests(one, NULL, NULL);
        }
    }

    fprintf(stderr, "there is no test %s; without an argument, all tests run\n", name);
    return EXIT_FAILURE;
}

/* ctest names one test, which gives every test a process and a timeout of its own. */
int main(int argc, char **argv)
{
    if (argc > 1) {
        return run_one(argv[1]);
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
