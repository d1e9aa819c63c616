/* outcome: the exit codes of the command, in one list, and how it reports errors. Commands in
 * `next`, `undo` and the like begin with `rehome`; they are printed in a form that can be typed.
 *
 * An error says what failed, why, and what to type next. Errors, progress and advice go to stderr;
 * only data goes to stdout. */
#ifndef CLUSTER_TERMINAL_OUTCOME_H
#define CLUSTER_TERMINAL_OUTCOME_H

#include "node/base/err.h"
#include "node/base/vocabulary.h"

#include <stddef.h>

#define OUTCOME_MAP(X)                                                                           \
    X(DONE, 0, "done; or the verdict is pass")                                                   \
    X(NO, 1, "the answer is no: unhealthy, or the verdict is fail")                              \
    X(INCONCLUSIVE, 3, "the run could not be judged: a recorder gap, a fault that was not made") \
    X(USAGE, 64, "the command line makes no sense; a similar name may be offered")               \
    X(DATA, 65, "a file that was read holds bad data")                                           \
    X(UNREACHABLE, 69, "a process cannot be reached, or there is no quorum")                     \
    X(BUG, 70, "a bug in rehome")                                                                \
    X(EXISTS, 73,                                                                                \
      "it is already there or cannot be created: cluster up, folder not writable, "              \
      "port in use")                                                                             \
    X(IO, 74, "reading or writing failed")                                                       \
    X(TIMEOUT, 75, "it did not happen in time; try again")                                       \
    X(PRIVILEGES, 77, "it needs more privileges")                                                \
    X(CONFIG, 78, "a file is wrong, or the cluster is not set up for what was asked")            \
    X(INTERRUPTED, 130, "interrupted")

#define OUTCOME_ENUM(name, code, text) OUTCOME_##name = (code),
enum outcome { OUTCOME_MAP(OUTCOME_ENUM) };
#undef OUTCOME_ENUM

#define OUTCOME_MAKE_ROOM "make room on that disk, and repeat the command"

/* Print "rehome: MESSAGE", then "  next:  NEXT" unless that is NULL. Returns `code`. */
int outcome_error(enum outcome code, const char *next, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same for a system call that failed with the errno `error`, whose text is appended. A full
 * disk gets advice. */
int outcome_errno(enum outcome code, int error, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Return if the code is OUTCOME_DONE; otherwise exit with it, the error having been printed
 * already. For commands that have nothing to clean up. */
void outcome_need(int code);
/* Write later errors to `ret`, without advice, for callers that build their own message. NULL ends
 * that: errors then go where they went before, which may be the capture of a caller. */
void outcome_capture(char *ret, size_t size);
/* From now on, print the advice of an error only before the next error, or at the exit. It thus
 * stays the last line of a command that goes on to say what it has changed. */
void outcome_hold_advice(void);
/* One line of progress. */
void outcome_progress(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Print a line of suggested commands: "next:  rehome status      rehome down". */
void outcome_advice(const char *label, const char *commands);
/* What was done, on stderr, and the command that undoes it (NULL or empty: none), on the same line
 * if it is short enough. */
void outcome_done(const char *undo, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* The exit code for a request that a process answered with this reason. */
enum outcome outcome_of(enum reason reason);
/* The exit code of a command that could not read or write a file, or its database: OUTCOME_DATA
 * only if the file itself is wrong. */
enum outcome outcome_of_file(enum err err);
/* What an exit code means; NULL for one that is not in the list. */
const char *outcome_meaning(int code);

struct nearest;
/* Report an unknown name and suggest the nearest one offered to `near`. Returns OUTCOME_USAGE. */
int outcome_no_such(const char *kind, const struct nearest *near);
/* As outcome_no_such, for many names: suggests a name only if it is a likely match, and otherwise
 * `next`. */
int outcome_no_near(const char *kind, const struct nearest *near, const char *next);

#endif
