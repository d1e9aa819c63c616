#include "cluster/study/bench/bench_machine.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/study/bench/bench_load.h"
#include "cluster/terminal/tick.h"
#include "node/base/percentile.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statfs.h>
#include <sys/utsname.h>
#include <unistd.h>
#include <uv.h>

#define WRITES 51
#define BLOCK  4096

/* The median time to overwrite one block and sync it. */
static int64_t sync_us(const char *folder)
{
    static const char block[BLOCK] = {1};
    char path[WORKDIR_PATH_MAX + NAME_LEN];
    int64_t took_us[WRITES];

    snprintf(path, sizeof path, "%s/bench-XXXXXX", folder);
    const int fd = mkstemp(path);
    bool good = fd >= 0 && unlink(path) == 0;

    for (size_t i = 0; i < WRITES && good; i++) {
        const int64_t began_us = tick_now_us();
        good = pwrite(fd, block, BLOCK, 0) == BLOCK && fdatasync(fd) == 0;
        took_us[i] = tick_now_us() - began_us;
    }
    if (!good) {
        exit(outcome_errno(OUTCOME_IO, errno, "cannot write in %s", folder));
    }
    close(fd);

    percentile_sort(took_us, WRITES);
    return percentile_of(took_us, WRITES, 50);
}

json_t *bench_machine_json(const char *folder)
{
    struct utsname system = {0};
    struct statfs disk = {0};
    uv_cpu_info_t *cpus = NULL;
    int n = 0;
    double load[3];

    (void)uname(&system);
    (void)statfs(folder, &disk);
    if (uv_cpu_info(&cpus, &n) != 0) {
        n = 0;
    }
    uv_loadavg(load);

    json_t *machine =
        json_pack("{s:i, s:o, s:I, s:o, s:i, s:b, s:I}", "cores", (int)uv_available_parallelism(),
                  "cpu", json_text_of(n > 0 ? cpus[0].model : system.machine), "memory_mib",
                  (json_int_t)(uv_get_total_memory() >> 20), "kernel", json_text_of(system.release),
                  "load_percent", (int)(load[0] * 100), "disk_in_memory",
                  disk.f_type == TMPFS_MAGIC || (uint32_t)disk.f_type == RAMFS_MAGIC, "sync_us",
                  (json_int_t)sync_us(folder));
    uv_free_cpu_info(cpus, n);
    return machine;
}
