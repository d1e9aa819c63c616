/* synonym: the words of other tools, and of rehome's other parts, for one act. `rehome explain`
 * knows them, and they give the hint for a wrong command, option, fault or step. None is accepted
 * as an alias. */
#ifndef CLUSTER_TERMINAL_SYNONYM_H
#define CLUSTER_TERMINAL_SYNONYM_H

#include <stddef.h>

#define SYNONYM_WORDS_MAX 8
#define SYNONYM_TEXT_LEN  160

/* A member is NULL if rehome has no such form of the act. */
struct synonym {
    const char *words[SYNONYM_WORDS_MAX + 1]; /* ends with NULL */
    const char *command;                      /* '@' stands for the argument */
    const char *argument;                     /* shown if the user typed none */
    const char *fault, *step;
};

/* NULL after the last. A word may be in several, the likeliest first. */
const struct synonym *synonym_nth(size_t nth);
/* The next one that has the word, after `after_or_null`; NULL if there is none. A '-' in the word
 * counts as '_'. */
const struct synonym *synonym_of(const char *word, const struct synonym *after_or_null);
/* The fault, or the step, that a word stands for; NULL if there is none. */
const char *synonym_fault(const char *word);
const char *synonym_step(const char *word);
/* Append "rehome COMMAND" to `text`, with the argument that the user typed. */
void synonym_add_command(const struct synonym *s, const char *typed_or_null, char *text,
                         size_t size);
/* All forms of the act, as a sentence. */
void synonym_describe(const struct synonym *s, char ret[SYNONYM_TEXT_LEN]);

/* The words that other tools have for an option. */
struct synonym_option {
    const char *words[SYNONYM_WORDS_MAX + 1]; /* without their dashes; ends with NULL */
    const char *option;                       /* ours, likewise */
    const char *text;                         /* for `rehome explain` */
};

/* As synonym_nth and synonym_of. */
const struct synonym_option *synonym_option_nth(size_t nth);
const struct synonym_option *synonym_option_of(const char *word,
                                               const struct synonym_option *after_or_null);

#endif
