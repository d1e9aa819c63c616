#include "cluster/terminal/question.h"

#include "cluster/terminal/outcome.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

bool question_possible(void)
{
    return isatty(STDIN_FILENO) != 0 && isatty(STDERR_FILENO) != 0;
}

static void prompt(const struct question *q)
{
    if (q->usual != NULL) {
        fprintf(stderr, "%s [%s]: ", q->text, q->usual);
    } else {
        fprintf(stderr, "%s: ", q->text);
    }
}

int question_ask(const struct question *q)
{
    char *line = NULL;
    size_t room = 0;
    bool answered = false;

    while (!answered) {
        prompt(q);
        if (getline(&line, &room, stdin) < 0) {
            answered = q->optional && feof(stdin) && q->take(q->context, "") == NULL;
            fputc('\n', stderr);
            break;
        }

        line[strcspn(line, "\r\n")] = '\0';
        const char *why = q->take(q->context, line);
        answered = why == NULL;
        if (!answered) {
            fprintf(stderr, "  %s\n", why);
        }
    }
    free(line);

    if (!answered) {
        return outcome_error(OUTCOME_INTERRUPTED, NULL, "no answer, so no file was written");
    }
    return OUTCOME_DONE;
}
