/* The linker puts this around a unit test. */
#include "tests/meta/mutants/switch.h"

int __real_main(int argc, char **argv);
int __wrap_main(int argc, char **argv);

int __wrap_main(int argc, char **argv)
{
    switch_begin();
    const int failed = __real_main(argc, argv);
    switch_end(failed ? "fail" : "pass");
    return failed;
}
