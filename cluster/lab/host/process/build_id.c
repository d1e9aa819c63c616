#include "cluster/lab/host/process/build_id.h"

#include "cluster/lab/host/process/proc.h"
#include "node/base/checksum.h"

#include <inttypes.h>
#include <stdio.h>

static uint64_t add_file(uint64_t sum, const char *path)
{
    char bytes[65536];
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return sum;
    }

    size_t n = sizeof bytes;
    while (n == sizeof bytes) {
        n = fread(bytes, 1, sizeof bytes, in);
        sum = checksum_bytes(sum, bytes, n);
    }
    fclose(in);
    return sum;
}

uint64_t build_id_sum(void)
{
    static const enum proc_kind kinds[] = {PROC_NODE,  PROC_PG,       PROC_ICM,
                                           PROC_FLEET, PROC_RECORDER, PROC_DESKTOP};
    uint64_t sum = add_file(CHECKSUM_BEGIN, "/proc/self/exe");

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        char path[WORKDIR_PATH_MAX];
        if (proc_find(proc_program(kinds[i]), path, sizeof path)) {
            sum = add_file(sum, path);
        }
    }
    return sum;
}

const char *build_id_text(void)
{
    static char text[sizeof "0123456789abcdef"];
    if (text[0] == '\0') {
        snprintf(text, sizeof text, "%016" PRIx64, build_id_sum());
    }
    return text;
}
