/* subprocess: runs a program of the system (ip, nft), feeds it a text, and keeps its output. */
#ifndef CLUSTER_LAB_SHELL_SUBPROCESS_H
#define CLUSTER_LAB_SHELL_SUBPROCESS_H

#include "node/base/err.h"

#include <stddef.h>

#define SUBPROCESS_OUTPUT_LEN 4096

/* What a program wrote to stdout and stderr, truncated if it is too long. */
struct subprocess_output {
    size_t n;
    char text[SUBPROCESS_OUTPUT_LEN];
};

/* Run argv[0], looked for in the PATH and in the system directories, with `text` as its stdin.
 *
 * netns    the path of a network namespace to run it in; NULL: this one
 * Errors   ERR_UNKNOWN     there is no such program; `ret_output` names it
 *          ERR_PERMISSION  the namespace cannot be entered
 *          ERR_IO          it failed; `ret_output` has its output */
MUST_CHECK enum err subprocess_run(const char *const argv[], const char *netns, const char *text,
                                   struct subprocess_output *ret_output);
/* The same, but the child first calls `prepare`; ERR_PERMISSION if that returns false. */
MUST_CHECK enum err subprocess_run_after(bool (*prepare)(void), const char *const argv[],
                                         const char *netns, const char *text,
                                         struct subprocess_output *ret_output);
/* Move this thread, and everything that it starts from now on, into a network namespace.
 * Errors  ERR_UNKNOWN     there is no such namespace
 *         ERR_PERMISSION  it takes privileges
 *         ERR_IO          anything else */
MUST_CHECK enum err subprocess_enter(const char *netns);

#endif
