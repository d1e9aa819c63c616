/* shell: a persistent shell, local or remote ("ssh sub1 sh"). Scripts run in it one after the
 * other, each at the cost of one round trip.
 *
 *     shell_open → shell_send → shell_wait → shell_send → … → shell_close
 *
 * To run scripts in several shells in parallel, send to all of them first, then wait for each. */
#ifndef CLUSTER_LAB_SHELL_SHELL_H
#define CLUSTER_LAB_SHELL_SHELL_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

struct shell;

/* The stdout and stderr of one script, without earlier output. `text` ends with a NUL that `n` does
 * not count. */
struct shell_output {
    char *text; /* freed by shell_output_free; NULL: no output */
    size_t n;
    int code; /* the exit status of the script's last command */
};

void shell_output_free(struct shell_output *output);
/* The first line of the output, without the newline, truncated to `size`. */
const char *shell_first_line(const struct shell_output *output, char *ret, size_t size);

/* Start argv[0], looked for in the PATH: a shell that reads its stdin. NULL: no process can be
 * started. A failed connection shows only in shell_wait. */
struct shell *shell_open(const char *const argv[]);
/* Kill the shell with SIGKILL and free it. *shell may be NULL. */
void shell_close(struct shell **shell);

/* Send a script of complete commands; their stdin is empty.
 * Errors  ERR_IO  the shell has ended; shell_wait has its last output */
MUST_CHECK enum err shell_send(struct shell *shell, const char *script);
/* Wait for the end of the last script.
 *
 * Errors  ERR_INVALID  its last command failed: `ret_output->code`; the shell is still usable
 *         ERR_TIMEOUT  it did not end in time; the shell is of no use any more
 *         ERR_IO       the shell has ended; `ret_output` has its last output */
MUST_CHECK enum err shell_wait(struct shell *shell, uint32_t timeout_ms,
                               struct shell_output *ret_output);
/* Wait until shell_wait would return at once, and say whether it would. The shell stays usable. */
bool shell_is_done(struct shell *shell, uint32_t timeout_ms);
/* Whether the shell has ended without ever writing to its stdout, as an ssh does that did not log
 * in. `ret_stderr` then has what it said. */
bool shell_ended_mute(const struct shell *shell, char *ret_stderr, size_t size);

/* For a program that is not a shell, and answers lines with lines. ERR_IO: it has ended. */
MUST_CHECK enum err shell_write(struct shell *shell, const char *text);
/* Read a line, without its newline.
 * Errors  ERR_IO, ERR_TIMEOUT, ERR_TRUNCATED: it is too long */
MUST_CHECK enum err shell_line(struct shell *shell, uint32_t timeout_ms, char *ret, size_t size);

#endif
