#include "node/base/err.h"

#include "node/base/memory.h"

#include <stdio.h>
#include <stdlib.h>

static const char *const texts[ERR_COUNT] = {
#define X(name, text) [ERR_##name] = text,
    ERR_MAP(X)
#undef X
};

const char *err_text(enum err err)
{
    if ((unsigned)err >= ERR_COUNT) {
        return "an unknown error";
    }
    return texts[err];
}

/* Writes straight to stderr: after a failed assertion, no other output can be trusted. */
[[noreturn]] void err_bug(const char *file, int line, const char *what)
{
    fprintf(stderr, "%s:%d: %s\n", file, line, what);
    abort();
}

[[noreturn]] void err_no_memory(void)
{
    fprintf(stderr, "rehome: out of memory or address space; free some, or raise `ulimit -v`\n");
    abort();
}
