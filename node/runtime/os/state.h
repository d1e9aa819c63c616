/* state: the small files of a process's state folder that must survive a crash. */
#ifndef NODE_RUNTIME_OS_STATE_H
#define NODE_RUNTIME_OS_STATE_H

#include "node/base/err.h"
#include "node/base/id.h"

#include <stddef.h>

#define STATE_COUNT_FILE "incarnation"
#define STATE_COUNT_MAX  (1u << 30) /* no process starts that often: a higher number is damage */

#define STATE_LOST_FOUND "lost+found" /* of a folder that is a file system of its own */

/* Increment the number in DIR/incarnation, which counts the starts of the process. The new number
 * is on disk before it is returned.
 *
 * Errors are logged with the name of the file.
 *
 * Errors   ERR_IO       not readable or writable
 *          ERR_CORRUPT  the file holds no number */
MUST_CHECK enum err state_count_start(const char *dir, struct incarnation *ret_incarnation);
/* Set the counter to `incarnation`, which peers remember, so that the next start gets a higher one.
 * Errors as above. */
MUST_CHECK enum err state_count_set(const char *dir, struct incarnation incarnation);
/* Create the empty marker file DIR/`what`, durably; state_marker_exists checks for it. Errors are
 * logged.
 *
 * Errors   ERR_IO  not writable */
MUST_CHECK enum err state_marker_set(const char *dir, const char *what);
bool state_marker_exists(const char *dir, const char *what);
/* The same, and its first line, which is empty if it has none or cannot be read. */
bool state_marker_read(const char *dir, const char *what, char *ret_line, size_t size);
/* Remove a marker, durably. After a failure, which is logged, the next start finds it again. */
void state_marker_clear(const char *dir, const char *what);

/* Whether the folder that was opened as `fd` was deleted, or another one has taken its place at
 * `dir`. A folder that was only moved is not gone, and an error of the disk proves nothing. */
bool state_is_gone(int fd, const char *dir);

/* Make the folder DIR/`into`, and durably move all that DIR holds there, the file `last` after the
 * others. Hidden files stay, and so do those in `stay`, which ends with NULL.
 *
 * Errors   ERR_IO  see errno; nothing is logged */
MUST_CHECK enum err state_sweep(const char *dir, const char *into, const char *const stay[],
                                const char *last);

#endif
