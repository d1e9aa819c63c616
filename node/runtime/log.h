/* log: one line per event, `key=value`, for people; the spine is for programs.
 *
 * error: someone must act. warn: the process continues, and the line says how. info: a state
 * changed. debug: the rest. Lines go to stderr, which is the log file of a process that `rehome up`
 * started; if stderr is the journal, they become journal entries (node/runtime/journal.h). */
#ifndef NODE_RUNTIME_LOG_H
#define NODE_RUNTIME_LOG_H

#include <limits.h>

#define LOG_NEXT "  next:  " /* begins the line of log_next */

enum log_level { LOG_ERROR, LOG_WARN, LOG_INFO, LOG_DEBUG };

/* The name that every line bears, and the level up to which lines are written. */
void log_setup(const char *process, enum log_level level);

/* `format` makes the part after the level: `event=… key=value …`. */
void log_line(enum log_level level, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* After an error: the command that mends it, to be typed before the process is started again. The
 * command that started the process offers it as its own advice (cluster/control/place/proc.c). */
void log_next(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* A path escaped for use between single quotes in such a command. */
struct log_quoted {
    char text[4 * PATH_MAX];
};
struct log_quoted log_quote(const char *path);

#endif
