#include "tests/meta/mutants/switch.h"

#include "node/base/err.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>

#define MEMORY_MAX (UINT64_C(6) << 30) /* of addresses; an endless loop may log without end */

unsigned long long switch_counts[SWITCH_SITES][2];
long long switch_selected;

static const char *setting(const char *name)
{
    const char *value = getenv(name);
    ASSERT(value != NULL);
    return value;
}

static void limit(int resource, rlim_t most)
{
    struct rlimit now;
    int failed = getrlimit(resource, &now);
    if (failed == 0 && most < now.rlim_cur) {
        now.rlim_cur = most;
        failed = setrlimit(resource, &now);
    }
    ASSERT(failed == 0);
}

void switch_begin(void)
{
    limit(RLIMIT_CORE, 0);
#ifndef __SANITIZE_ADDRESS__
    limit(RLIMIT_AS, MEMORY_MAX);
#endif
    limit(RLIMIT_CPU, strtoul(setting("MUTANT_CPU_S"), NULL, 10));
    switch_selected = strtoll(setting("MUTANT"), NULL, 10);
}

void switch_end(const char *verdict)
{
    FILE *f = fopen(setting("MUTANT_RESULT"), "we");
    ASSERT(f != NULL);
    fprintf(f, "%s\n%f\n", verdict, (double)clock() / CLOCKS_PER_SEC);
    for (int i = 0; i < SWITCH_SITES && switch_selected == 0; i++) {
        if (switch_counts[i][0] > 0) {
            fprintf(f, "%d %llu %llu\n", i, switch_counts[i][0], switch_counts[i][1]);
        }
    }

    const int failed = fclose(f);
    ASSERT(failed == 0);
}
