/* option_hint: what a user may have meant by an option that a command does not have. */
#ifndef CLUSTER_TERMINAL_OPTION_HINT_H
#define CLUSTER_TERMINAL_OPTION_HINT_H

#include "cluster/terminal/options.h"
#include "cluster/terminal/synonym.h"

/* Each is empty if there is no such hint. */
struct option_hint {
    char option[SYNONYM_TEXT_LEN];  /* of this command, as "--backend netns" */
    char command[SYNONYM_TEXT_LEN]; /* another command, which does what the word says */
};

/* `word` is without its dashes. `rows` are all `n` options of the command. */
struct option_hint option_hint_for(const char *command, const struct option_row *rows, uint32_t n,
                                   const char *word);

#endif
