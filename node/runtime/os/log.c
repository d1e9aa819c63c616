#include "node/runtime/os/log.h"

#include "node/base/id.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"
#include "node/runtime/os/journal.h"
#include "node/runtime/os/loop.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LINE_MAX_BYTES     1024
#define NEXT_MAX_BYTES     10000 /* room for two paths */
#define LOG_ERROR_PRIORITY 3     /* as in syslog(3) */

static char log_process[NAME_LEN] = "rehome";
static enum log_level log_up_to = LOG_INFO;
static bool log_to_journal;

void log_setup(const char *process, enum log_level level)
{
    snprintf(log_process, sizeof log_process, "%s", process);
    log_up_to = level;
    log_to_journal = journal_reached();
}

/* Write the time, level and process name. Not used for the journal, which records them itself. */
static size_t begin_line(enum log_level level, char *line, size_t size)
{
    static const char *const words[] = {"error", "warn", "info", "debug"};
    char stamp[STAMP_LEN];
    return (size_t)snprintf(line, size, "time=%s level=%s process=%s ",
                            stamp_text(loop_wall_us(), STAMP_US, stamp), words[level], log_process);
}

void log_line(enum log_level level, const char *format, ...)
{
    static const int priorities[] = {LOG_ERROR_PRIORITY, 4, 6, 7}; /* as in syslog(3) */
    if (level > log_up_to) {
        return;
    }

    char line[LINE_MAX_BYTES];
    size_t n = 0;
    if (!log_to_journal) {
        n = begin_line(level, line, sizeof line);
    }

    va_list args;
    va_start(args, format);
    int more = vsnprintf(line + n, sizeof line - n - 1, format, args);
    va_end(args);

    if (log_to_journal) {
        journal_line(log_process, priorities[level], line);
        return;
    }

    n = min(n + (size_t)max(more, 0), sizeof line - 2);
    line[n++] = '\n';

    /* One write, so that the lines of several processes in one file stay whole. A failure to log
     * cannot be reported anywhere. */
    ssize_t ignored = write(STDERR_FILENO, line, n);
    (void)ignored;
}

void log_next(const char *format, ...)
{
    char line[NEXT_MAX_BYTES] = LOG_NEXT;
    va_list args;
    va_start(args, format);
    vsnprintf(line + strlen(LOG_NEXT), sizeof line - strlen(LOG_NEXT), format, args);
    va_end(args);

    if (log_to_journal) {
        journal_line(log_process, LOG_ERROR_PRIORITY, line + 2); /* without the indentation */
    } else {
        fprintf(stderr, "%s\n", line);
    }
}

struct log_quoted log_quote(const char *path)
{
    struct log_quoted quoted = {""};
    char *end = quoted.text;
    ASSERT(strlen(path) < PATH_MAX);

    for (const char *c = path; *c != '\0'; c++) {
        end += snprintf(end, sizeof "'\\''", "%c%s", *c, *c == '\'' ? "\\''" : "");
    }
    return quoted;
}
