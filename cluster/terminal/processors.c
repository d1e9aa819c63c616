#include "cluster/terminal/processors.h"

#include "node/base/minmax.h"

#include <limits.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The number in the first or second word of a group's file. A missing limit is "max" or -1. */
static int64_t read_number(const char *group, const char *name, bool is_second)
{
    char path[PATH_MAX + NAME_MAX], line[64];
    snprintf(path, sizeof path, "%s/%s", group, name);
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return 0;
    }

    const char *word = fgets(line, sizeof line, in);
    fclose(in);
    if (word != NULL && is_second) {
        word = strchr(word, ' ');
    }
    return word != NULL ? strtoll(word, NULL, 10) : 0;
}

static uint32_t quota_of(const char *group, bool is_unified)
{
    const int64_t quota_us = read_number(group, is_unified ? "cpu.max" : "cpu.cfs_quota_us", false);
    const int64_t period_us =
        read_number(group, is_unified ? "cpu.max" : "cpu.cfs_period_us", is_unified);
    if (quota_us <= 0 || period_us <= 0) {
        return UINT32_MAX;
    }
    return (uint32_t)min((quota_us - 1) / period_us + 1, (int64_t)UINT32_MAX);
}

/* A container may see its own group at the mount, and the host's path in the list. Going up to the
 * mount finds that limit too. */
static uint32_t least_quota(const char *mount, char *path, bool is_unified)
{
    uint32_t least = UINT32_MAX;
    for (char *end = path + strlen(path); end != NULL; end = strrchr(path, '/')) {
        char group[PATH_MAX];
        *end = '\0';
        snprintf(group, sizeof group, "%s%s%s", mount, is_unified ? "" : "/cpu", path);
        least = min(least, quota_of(group, is_unified));
    }
    return least;
}

static bool controls_cpu(char *controllers)
{
    while (controllers != NULL) {
        if (strcmp(strsep(&controllers, ","), "cpu") == 0) {
            return true;
        }
    }
    return false;
}

uint32_t processors_quota(const char *list, const char *mount)
{
    uint32_t least = UINT32_MAX;
    FILE *in = fopen(list, "re");
    if (in == NULL) {
        return least;
    }

    /* A line is "0::/job/7" in version 2, and "4:cpu,cpuacct:/job/7" in version 1. */
    for (char line[PATH_MAX]; fgets(line, sizeof line, in) != NULL;) {
        char *path = line;
        line[strcspn(line, "\n")] = '\0';
        (void)strsep(&path, ":");
        char *controllers = strsep(&path, ":");
        if (path == NULL) {
            continue;
        }

        const bool is_unified = controllers[0] == '\0';
        if (is_unified || controls_cpu(controllers)) {
            least = min(least, least_quota(mount, path, is_unified));
        }
    }

    fclose(in);
    return least;
}

uint32_t processors_allowed(void)
{
    cpu_set_t set;
    long allowed = sysconf(_SC_NPROCESSORS_ONLN);
    if (sched_getaffinity(0, sizeof set, &set) == 0) {
        allowed = CPU_COUNT(&set);
    }
    return min((uint32_t)max(allowed, 1L), processors_quota("/proc/self/cgroup", "/sys/fs/cgroup"));
}
