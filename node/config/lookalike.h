/* lookalike: characters that are invisible or resemble another character: word processors, web
 * pages and keyboards put them into files, and YAML takes them for letters. */
#ifndef NODE_CONFIG_LOOKALIKE_H
#define NODE_CONFIG_LOOKALIKE_H

#include <stddef.h>

struct lookalike {
    size_t column; /* from 0, in characters */
    const char *what;
    const char *write; /* what to write instead */
};

/* Find the first lookalike that affects the meaning of a YAML line; false if there is none. A
 * quotation mark inside a text, for example, does not count. */
bool lookalike_find(const char *line, size_t length, struct lookalike *ret);

#endif
