/* workload_key: the forwards and settings that are reserved for the workload of a chaos run.
 *
 * No device can have such a number, and nothing reads a note, so they affect no call. */
#ifndef NODE_BASE_WORKLOAD_KEY_H
#define NODE_BASE_WORKLOAD_KEY_H

#include <string.h>

/* A key is one of these prefixes and a digit. */
#define WORKLOAD_KEY_FORWARD "rehome-trial-"
#define WORKLOAD_KEY_SETTING "note.rehome-trial-"
/* The forward that a load writes and reads. No process logs its single requests. */
#define WORKLOAD_KEY_LOAD WORKLOAD_KEY_FORWARD "5"

/* `text` is a key, or key=value. */
static inline bool workload_key_is_forward(const char *text)
{
    return strncmp(text, WORKLOAD_KEY_FORWARD, strlen(WORKLOAD_KEY_FORWARD)) == 0;
}

static inline bool workload_key_is_load(const char *text)
{
    return strncmp(text, WORKLOAD_KEY_LOAD, strlen(WORKLOAD_KEY_LOAD)) == 0;
}

static inline bool workload_key_is(const char *text)
{
    return workload_key_is_forward(text) ||
           strncmp(text, WORKLOAD_KEY_SETTING, strlen(WORKLOAD_KEY_SETTING)) == 0;
}

/* Whether the workload also deletes this key while it runs. It spares the keys that it writes most
 * and least, because a deletion of unknown outcome can hide a lost write. */
static inline bool workload_key_comes_and_goes(const char *key)
{
    return strpbrk(key, "123") != NULL;
}

#endif
