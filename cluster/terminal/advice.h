/* advice: the commands that messages suggest to the user. Each can be pasted into a shell: it names
 * the program as the user invoked it, and its arguments are quoted where necessary.
 *
 * Internally, and in output for programs, a command begins with `rehome`. */
#ifndef CLUSTER_TERMINAL_ADVICE_H
#define CLUSTER_TERMINAL_ADVICE_H

#include <stddef.h>

#define ADVICE_MAX 16384 /* bytes of a text with commands; enough for several quoted paths */

/* Record how the user invoked the program: `called` (argv[0]), or REHOME_CALLED if it is set. */
void advice_begin(const char *called);
/* Record which cluster the advice is about: its name, if a command without --cluster might mean
 * another, now or later, and the command that starts it as it was kept (may be empty). */
void advice_about(const char *cluster_or_null, const char *again);
/* Copy the text, and aim its commands at that cluster. Each gets --cluster if it needs that, and a
 * bare `rehome up`, which would edit a kept topology, becomes `again`. */
const char *advice_aimed(const char *text, char ret[ADVICE_MAX]);
/* The same for another cluster, which is always named. The text has no `up`. */
const char *advice_aimed_at(const char *cluster, const char *text, char ret[ADVICE_MAX]);
/* As advice_aimed, and replace `rehome` in each command with the name that was invoked. */
const char *advice_typed(const char *text, char ret[ADVICE_MAX]);
/* Add a blank and a word to a command, in quotes if it needs them. false: there is no room for the
 * whole word, and nothing was added. */
bool advice_add(char *command, size_t size, const char *word);

#endif
