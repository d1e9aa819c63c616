/* import_answers: what an import has to know and Unified CM's export does not say.
 *
 *     for each question, in order:  import_answers_take or import_answers_assume
 *
 * Each guess depends on the earlier answers. */
#ifndef CLUSTER_SITE_IMPORT_ANSWERS_H
#define CLUSTER_SITE_IMPORT_ANSWERS_H

#include "cluster/site/cdr.h"
#include "cluster/site/site_export.h"

#define IMPORT_PAIRS_MAX 8
#define IMPORT_NO_PG     "none" /* the answer for a site without a contact centre */
#define IMPORT_TEXT_LEN  2048

enum import_question {
    IMPORT_PUBLISHER,
    IMPORT_PG_USERS,
    IMPORT_CTIMANAGERS,
    IMPORT_PLACES,
    IMPORT_CALLERS,
    IMPORT_QUESTIONS
};

/* The busy hour of the call records. */
struct import_traffic {
    char sentence[CDR_SENTENCE_LEN]; /* empty: there are no records */
    uint32_t agent_calls_mps, other_calls_mps, talk_ms, ring_ms;
};

struct import_answers {
    const struct site_export *export; /* linked */
    bool assumed[IMPORT_QUESTIONS];

    uint32_t publisher; /* a row of the servers */
    uint32_t pairs_n;
    struct {
        uint32_t user;           /* a row of the application users */
        uint32_t ctimanagers[2]; /* rows of the servers, for the sides A and B */
    } pairs[IMPORT_PAIRS_MAX];

    json_t *places;  /* by the name of a server of the export, or of a side (import_where.h) */
    json_t *callers; /* true or false, by the name of a trunk or gateway */
    bool callers_recorded; /* the call records gave that answer */
    struct import_traffic traffic;

    /* Guesses of an earlier import that the user has confirmed; NULL if that is not so. */
    bool *settled_callers;  /* for each trunk or gateway: it brought callers */
    uint8_t *settled_seats; /* for each phone: the PG pair of its agent, from 1; 0: none */
};

/* No question is answered at first. */
void import_answers_init(struct import_answers *a, const struct site_export *e);
void import_answers_deinit(struct import_answers *a);

/* Returns false if the answer is invalid; `ret_why` then gives the reason, without a full stop. */
bool import_answers_take(struct import_answers *a, enum import_question q, const char *answer,
                         char ret_why[IMPORT_TEXT_LEN]);
/* Guess the answer. Returns false if several are as likely; `ret_why` then names them. */
bool import_answers_assume(struct import_answers *a, enum import_question q,
                           char ret_why[IMPORT_TEXT_LEN]);

/* The answer that was taken or assumed, as one would type it. For IMPORT_PLACES, only the guess. */
void import_answers_text(const struct import_answers *a, enum import_question q,
                         char ret[IMPORT_TEXT_LEN]);
/* The names from which to choose an answer, separated by commas; empty if there are none. */
void import_answers_choices(const struct import_answers *a, enum import_question q,
                            char ret[IMPORT_TEXT_LEN]);

/* Find a server by its full name, its CallManager, or its name without the domain. */
bool import_answers_server(const struct site_export *e, const char *name, uint32_t *ret,
                           char *ret_why);
/* Add a name to a list for a message, and count it. A long list ends in "and more". */
void import_answers_list(char list[IMPORT_TEXT_LEN], uint32_t *listed, const char *name);

#endif
