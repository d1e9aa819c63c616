/* advice: the commands that people are told to type. Each can be typed as it stands: it names the
 * program as the user invoked it, and a shell reads every word as it was meant.
 *
 * Internally, and in output for programs, a command begins with `rehome`. */
#ifndef CLUSTER_CONTROL_TERMINAL_ADVICE_H
#define CLUSTER_CONTROL_TERMINAL_ADVICE_H

#include <stdbool.h>
#include <stddef.h>

#define ADVICE_MAX 16384 /* of a text with commands: several paths of whatever bytes, quoted */

/* How the program was called: argv[0], or what the wrapper says in its environment. */
void advice_begin(const char *called);
/* A text in which every command `rehome …` begins as the user called it. */
const char *advice_typed(const char *text, char ret[ADVICE_MAX]);
/* Add a blank and a word to a command, in quotes if it needs them. false: there is no room for the
 * whole word, and nothing was added. */
bool advice_add(char *command, size_t size, const char *word);

#endif
