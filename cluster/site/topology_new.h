/* topology_new: turns answers about a site into a working, commented topology file.
 *
 *     for each question:  site_usual, site_answer --> site_write
 *
 * Questions are answered in their order: each default depends on the earlier answers. */
#ifndef CLUSTER_SITE_TOPOLOGY_NEW_H
#define CLUSTER_SITE_TOPOLOGY_NEW_H

#include "node/base/id.h"
#include "node/base/topology.h"

#include <stdint.h>
#include <stdio.h>

/* X(NAME, the option that answers it, what it takes, the question) */
#define SITE_QUESTION_MAP(X)                                                              \
    X(NAME, "name", "NAME", "the name of the site")                                       \
    X(SERVERS, "servers", "NAME,NAME,...", "its Unified CM servers, the publisher first") \
    X(PHONES, "phones", "N", "how many phones it has")                                    \
    X(AGENTS, "agents", "N", "how many of the phones are agents'")                        \
    X(CTIMANAGERS, "ctimanagers", "NAME,NAME",                                            \
      "the servers whose CTI Managers PG side A and PG side B use")

#define SITE_QUESTION_ENUM(name, ...) SITE_##name,
enum site_question { SITE_QUESTION_MAP(SITE_QUESTION_ENUM) SITE_QUESTIONS };
#undef SITE_QUESTION_ENUM

#define SITE_ANSWER_LEN (NODES_MAX * (NAME_LEN + 1) + 1)
#define SITE_WHY_LEN    320

struct site_answers {
    char name[NAME_LEN];
    char servers[NODES_MAX][NAME_LEN]; /* the publisher first */
    uint32_t servers_n;
    uint32_t phones;
    uint32_t agents;
    uint32_t ctimanagers[2]; /* for PG sides A and B: an index into `servers` */
};

/* The default answer. */
void site_usual(const struct site_answers *s, enum site_question q, char ret[SITE_ANSWER_LEN]);

/* Returns false if the answer is invalid; `why` then gives the reason, without a full stop. */
bool site_answer(struct site_answers *s, enum site_question q, const char *answer,
                 char why[SITE_WHY_LEN]);

void site_write(const struct site_answers *s, FILE *f);

#endif
