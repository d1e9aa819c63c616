/* run_playing: marks the folder of a run while its command plays it, so that the live page can tell
 * it from a run that has ended without a verdict.
 *
 * The mark is a file that the command keeps locked. It therefore ends with the command, also if
 * that is killed. */
#ifndef CLUSTER_JUDGE_STORE_RUN_PLAYING_H
#define CLUSTER_JUDGE_STORE_RUN_PLAYING_H

#include <jansson.h>

/* Mark a folder, and take the reference to `about`. Returns the mark, or -1: the run needs none. */
int run_playing_begin(const char *folder, json_t *about);
/* -1 is fine. */
void run_playing_end(const char *folder, int mark);
/* What run_playing_begin was given, as a new reference; NULL: nobody plays this run. */
json_t *run_playing_read(const char *folder);

#endif
