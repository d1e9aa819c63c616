/* access: which requests are admitted (SECURITY.md), and which commands a page may run. No I/O. */
#ifndef CLUSTER_WEB_LIVE_ACCESS_H
#define CLUSTER_WEB_LIVE_ACCESS_H

#include "cluster/web/live/settings.h"

#include <jansson.h>

#define ACCESS_FORMS_LEN 320
#define ACCESS_WORDS_MAX 8

/* The headers of a request; NULL: it has no such header. */
struct access_headers {
    const char *host, *origin, *fetch_site, *token;
};

enum access_need {
    ACCESS_NOTHING,
    ACCESS_METRICS, /* the token, except on the loopback */
    ACCESS_READ,    /* the token */
    ACCESS_BREAK,   /* the token, and a page that is not read-only */
};

struct access_answer {
    unsigned status; /* the HTTP status of the refusal; 0: admitted */
    const char *why;
};

struct access_answer access_admit(const struct settings *s, const struct access_headers *v,
                                  enum access_need need);

struct access_command {
    const char *pattern;
    enum access_need need;
    bool of_cluster; /* the command needs the running cluster */
};

/* The command that an array of words names; NULL: a page may not run it. */
const struct access_command *access_command(const json_t *words);
/* The allowed commands that begin with the same word, as text; "" if there is none. */
void access_forms(const json_t *words, char ret[ACCESS_FORMS_LEN]);
/* Whether the name can only refer to a folder in runs/. */
bool access_is_run(const char *name);

#endif
