/* cleanup: what a process must do when it exits, while its libraries still work.
 *
 * exit runs the newest handler first. A library that starts late would thus shut down before the
 * program has closed what it opened with that library. */
#ifndef NODE_RUNTIME_OS_CLEANUP_H
#define NODE_RUNTIME_OS_CLEANUP_H

#define CLEANUP_MAX 8

/* Call `function` once at exit, before those that were added earlier. Adding it again changes
 * nothing. There is room for CLEANUP_MAX functions. */
void cleanup_add(void (*function)(void));

/* Run the functions before every exit handler that is registered so far. */
void cleanup_run_first(void);

#endif
