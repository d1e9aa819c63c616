/* export_text: imports an export that is written as one text, in which a line "=== phone.csv"
 * begins each member. For the unit tests and the fuzz target of the import. */
#ifndef TESTS_UNIT_SUPPORT_EXPORT_TEXT_H
#define TESTS_UNIT_SUPPORT_EXPORT_TEXT_H

#include "cluster/site/import_answers.h"

struct export_text {
    /* The options; a NULL answer is assumed. */
    const char *answers[IMPORT_QUESTIONS];
    bool anonymous;

    /* The result: either both texts, or the reason for the refusal. */
    char *topology, *devices;
    char why[IMPORT_TEXT_LEN];
};

/* Returns false if the export or an answer is refused. Asserts that the topology loads. */
bool export_text_import(struct export_text *x, const char *text, size_t length);
void export_text_deinit(struct export_text *x);

#endif
