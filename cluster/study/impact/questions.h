/* questions: one for each kind of guess in the site's file, with what depends on the answer. */
#ifndef CLUSTER_STUDY_IMPACT_QUESTIONS_H
#define CLUSTER_STUDY_IMPACT_QUESTIONS_H

#include "cluster/study/impact/study.h"

#define QUESTIONS_TEXT_LEN (16 * NAME_LEN)

struct question {
    enum guess guess;
    /* Of the losses that depend on it, the worst; NULL: none leaves anything down. */
    const struct study_row *row;
    char ask[QUESTIONS_TEXT_LEN];       /* "Where does sub1 stand?" */
    char meanwhile[QUESTIONS_TEXT_LEN]; /* "If it is not in Leeds, the loss of ..." */
    const char *answer;                 /* what to change in the file */
};

struct questions {
    struct question at[GUESSES]; /* the weightiest first */
    uint32_t n;
};

void questions_find(const struct study *s, struct questions *ret);

#endif
