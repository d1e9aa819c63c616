/* abbreviations: the shortened options that a release accepted, and that a newer option has made
 * ambiguous. They keep their meaning: `events --k` is still --kind, although there is now --key.
 * Any other beginning of an option is accepted only if it fits no second one. */
#ifndef CLUSTER_TERMINAL_ABBREVIATIONS_H
#define CLUSTER_TERMINAL_ABBREVIATIONS_H

#include <stddef.h>

#define ABBREVIATIONS_MAX 32

struct abbreviation {
    const char *command;
    const char *letters;
    const char *option;
};

const struct abbreviation *abbreviations_kept(size_t *ret_n);

#endif
