#include "cluster/terminal/question.h"

#include "cluster/terminal/outcome.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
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

static const char *take_yes_or_no(void *context, const char *answer)
{
    bool *yes = context;
    *yes = strcasecmp(answer, "yes") == 0 || strcasecmp(answer, "y") == 0;
    if (*yes || answer[0] == '\0' || strcasecmp(answer, "no") == 0 ||
        strcasecmp(answer, "n") == 0) {
        return NULL;
    }
    return "answer yes or no";
}

bool question_confirm(const char *text)
{
    bool yes = false;
    const struct question q = {
        .text = text, .usual = "no", .take = take_yes_or_no, .context = &yes, .optional = true};
    return question_ask(&q) == OUTCOME_DONE && yes;
}
