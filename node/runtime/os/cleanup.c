#include "node/runtime/os/cleanup.h"

#include "node/base/err.h"
#include "node/base/memory.h"

#include <stdlib.h>

static void (*functions[CLEANUP_MAX])(void);
static unsigned functions_n;

static void run_all(void)
{
    while (functions_n > 0) {
        functions_n--;
        functions[functions_n]();
    }
}

void cleanup_add(void (*function)(void))
{
    for (unsigned i = 0; i < functions_n; i++) {
        if (functions[i] == function) {
            return;
        }
    }

    ASSERT(functions_n < CLEANUP_MAX);
    functions[functions_n++] = function;
    cleanup_run_first();
}

void cleanup_run_first(void)
{
    memory_need(atexit(run_all) == 0);
}
