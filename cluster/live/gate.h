/* gate: which requests are let in (SECURITY.md), and which commands a page may run. It does no I/O.
 */
#ifndef CLUSTER_LIVE_GATE_H
#define CLUSTER_LIVE_GATE_H

#include "cluster/live/settings.h"

#include <jansson.h>

#define GATE_WORDS_MAX 8

/* The headers of a request; NULL: it has no such header. */
struct gate_visitor {
    const char *host, *origin, *fetch_site, *token;
};

enum gate_need { GATE_NOTHING, GATE_READ, GATE_BREAK };

struct gate_answer {
    unsigned status; /* of HTTP; 0: come in */
    const char *why;
};

struct gate_answer gate_admit(const struct settings *s, const struct gate_visitor *v,
                              enum gate_need need);

struct gate_command {
    const char *pattern;
    enum gate_need need;
    bool of_cluster;
};

/* The command that an array of words is; NULL: a page may not run it. */
const struct gate_command *gate_command(const json_t *words);
/* Whether it can be the name of a folder in runs/, and of nothing else. */
bool gate_is_run(const char *name);

#endif
