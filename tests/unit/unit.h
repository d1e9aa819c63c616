/* unit: cmocka with its own includes, and the macros that declare a test. unit.c has the main
 * function, which runs all tests of a module or the one that its argument names. */
#ifndef TESTS_UNIT_UNIT_H
#define TESTS_UNIT_UNIT_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#ifdef __clang_analyzer__
/* What the analyzer cannot see in cmocka's library: a test does not go on after a failed assertion.
 */
#undef assert_true
#undef assert_non_null
#undef assert_int_equal
#define assert_true(c)         ((c) ? (void)0 : __builtin_unreachable())
#define assert_non_null(c)     assert_true((c) != NULL)
#define assert_int_equal(a, b) assert_true((long long)(a) == (long long)(b))
#endif

#define UNIT_TESTS_MAX 256 /* in one file */

void unit_add(struct CMUnitTest test);

/* Declare and register a test; its body follows. CMake reads the name from the source. */
#define TEST(name) TEST_WITH(name, NULL, NULL)

/* The same between two fixtures of cmocka. Either may be NULL. The body may use their `state`. */
#define TEST_WITH(name, set_up, tear_down)                                                     \
    static void name(void **state);                                                            \
    __attribute__((constructor)) static void name##__add(void)                                 \
    {                                                                                          \
        unit_add((struct CMUnitTest)cmocka_unit_test_setup_teardown(name, set_up, tear_down)); \
    }                                                                                          \
    static void name(void **state __attribute__((unused)))

/* cmocka 2 deprecates assert_in_range for a name that 1.1 lacks. It also defines a macro stop(),
 * which would replace our functions of that name. */
#ifdef assert_uint_in_range
#undef assert_in_range
#define assert_in_range assert_uint_in_range
#undef stop
#endif

#endif
