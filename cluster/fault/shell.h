/* shell: a persistent shell, local or remote ("ssh sub1 sh"). Scripts run in it one after the
 * other, each at the cost of one round trip.
 *
 *     shell_open → shell_send → shell_hear → shell_send → … → shell_close
 *
 * Many can be at work at once: send to all, then hear all. */
#ifndef CLUSTER_FAULT_SHELL_H
#define CLUSTER_FAULT_SHELL_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

struct shell;

/* The stdout and stderr of one script, without earlier output; `text` ends with an uncounted
 * NUL. */
struct shell_said {
    char *text; /* freed by shell_said_free; NULL: nothing */
    size_t n;
    int code; /* of its last command */
};

void shell_said_free(struct shell_said *said);
/* Its first line, without the newline; cut off where the caller's room ends. */
const char *shell_first_line(const struct shell_said *said, char *ret, size_t size);

/* Start argv[0], looked for in the PATH: a shell that reads its stdin. NULL: no process can be
 * started. A failed connection shows only in shell_hear. */
struct shell *shell_open(const char *const argv[]);
/* The program gets a SIGKILL; NULL is fine. */
void shell_close(struct shell **shell);

/* Send a script of complete commands; their stdin is empty.
 * Errors  ERR_IO  the shell has ended; shell_hear has its last output */
MUST_CHECK enum err shell_send(struct shell *shell, const char *script);
/* Wait for the end of the last script.
 *
 * Errors  ERR_INVALID  its last command failed: `ret_said->code`; the shell is still usable
 *         ERR_TIMEOUT  it did not end in time; the shell is of no use any more
 *         ERR_IO       the shell has ended; `ret_said` has its last output */
MUST_CHECK enum err shell_hear(struct shell *shell, uint32_t timeout_ms,
                               struct shell_said *ret_said);

/* For a program that is not a shell, and answers lines with lines. ERR_IO: it has ended. */
MUST_CHECK enum err shell_write(struct shell *shell, const char *text);
/* Read a line, without its newline.
 * Errors  ERR_IO, ERR_TIMEOUT, ERR_TRUNCATED: it is too long */
MUST_CHECK enum err shell_line(struct shell *shell, uint32_t timeout_ms, char *ret, size_t size);

#endif
