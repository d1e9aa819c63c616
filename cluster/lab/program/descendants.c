#include "cluster/lab/program/descendants.h"

#include "node/base/memory.h"

#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#define STAT_LEN  256
#define DEPTH_MAX 256 /* deeper ones move up as their ancestors die */

void descendants_adopt(void)
{
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0);
}

/* `stat` is the text of /proc/PID/stat from the name on. */
static bool is_daemon(const char *stat)
{
    static const char *const names[] = {
        "(rehome-node) ",  "(rehome-pg) ",      "(rehome-icm) ",
        "(rehome-fleet) ", "(rehome-desktop) ", "(rehome-recorder) ",
        "(rehome-link) ",  "(rehome-disk) ",    "(rehome-userns) "};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strncmp(stat, names[i], strlen(names[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* 0 if the process is gone, or is a daemon of a cluster. */
static pid_t parent_of(pid_t pid)
{
    char path[64], text[STAT_LEN];
    snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    FILE *f = fopen(path, "re");
    if (f == NULL) {
        return 0;
    }

    text[fread(text, 1, sizeof text - 1, f)] = '\0';
    fclose(f);

    /* "PID (NAME) S PARENT …", where NAME can hold any character. */
    const char *name_end = strrchr(text, ')');
    if (name_end == NULL || strlen(name_end) <= strlen(") S ") ||
        is_daemon(text + strcspn(text, "("))) {
        return 0;
    }
    return (pid_t)strtol(name_end + strlen(") S "), NULL, 10);
}

static bool is_descendant(pid_t pid)
{
    for (int depth = 0; depth < DEPTH_MAX && pid > 1; depth++) {
        pid = parent_of(pid);
        if (pid == getpid()) {
            return true;
        }
    }
    return false;
}

size_t descendants_signal(int number)
{
    DIR *list = opendir("/proc");
    if (list == NULL) {
        return 0;
    }

    /* Find all of them first: a signal changes who is whose parent. */
    pid_t *found = NULL;
    size_t n = 0;
    for (const struct dirent *entry; (entry = readdir(list)) != NULL;) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);
        if (is_descendant(pid)) {
            found = memory_more(found, n + 1, sizeof *found);
            found[n++] = pid;
        }
    }
    closedir(list);

    for (size_t i = 0; i < n; i++) {
        (void)kill(found[i], number);
    }
    free(found);
    return n;
}
