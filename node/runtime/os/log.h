/* log: one line per event, `key=value`, for people; programs read the events of spine.h.
 *
 * error: someone must act. warn: the process continues, and the line says how. info: a state
 * changed. debug: the rest. Lines go to stderr, which is the log file of a process that `rehome up`
 * started; if stderr is the journal, they become journal entries (node/runtime/os/journal.h). */
#ifndef NODE_RUNTIME_OS_LOG_H
#define NODE_RUNTIME_OS_LOG_H

#include <limits.h>

#define LOG_NEXT "  next:  " /* begins the line of log_next */

enum log_level { LOG_ERROR, LOG_WARN, LOG_INFO, LOG_DEBUG };

/* Set the process name that every line carries, and the most verbose level that is written. */
void log_setup(const char *process, enum log_level level);

/* `format` makes the part after the level: `event=… key=value …`. */
void log_line(enum log_level level, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* After an error, log the shell command that the user should run before restarting the process. The
 * rehome command that started the process prints it as advice (cluster/lab/host/process/proc.c). */
void log_next(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* A path escaped for use between single quotes in such a command. */
struct log_quoted {
    char text[4 * PATH_MAX];
};
struct log_quoted log_quote(const char *path);

#endif
