/* question: asks the user on the terminal. */
#ifndef CLUSTER_TERMINAL_QUESTION_H
#define CLUSTER_TERMINAL_QUESTION_H

struct question {
    const char *text;
    const char *usual; /* what an empty answer stands for; NULL: nothing */
    /* Take the line as it was typed. Returns NULL, or why the answer is not valid. */
    const char *(*take)(void *context, const char *answer);
    void *context;
    bool optional; /* the end of the input counts as an empty answer */
};

/* Whether somebody can see a question and answer it. */
bool question_possible(void);
/* Ask until an answer is valid. If the input ends first, prints that no file was written, and
 * returns OUTCOME_INTERRUPTED. */
int question_ask(const struct question *q);
/* Ask for a yes. An empty answer, or the end of the input, is a no. */
bool question_confirm(const char *text);

#endif
