#include "cluster/command/command.h"
#include "cluster/command/explain.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/output.h"
#include "cluster/terminal/synonym.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/runtime/os/cleanup.h"
#include "node/runtime/os/std_fds.h"

#include <ctype.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct entry {
    const char *word;
    const struct options_spec *spec;
    int (*run)(const struct options *o, struct view *s);
    enum cluster_view_need needs;
    const char *text;
};

#define COMMAND_ROW(word, needs, text) \
    {#word, &command_##word##_spec, command_##word, CLUSTER_VIEW_##needs, text},
static const struct entry commands[] = {COMMAND_LIST(COMMAND_ROW)};
#define COMMANDS_N (sizeof commands / sizeof commands[0])

#define USAGE_ROW(word, needs, text) fprintf(out, "  %-14s %s\n", #word, text);
#define USAGE_GROUP(X, list, heading) \
    fputs("\n" heading ":\n", out);   \
    list(X)

static void usage(FILE *out)
{
    fputs("usage: rehome COMMAND ...\n\n"
          "A contact-centre cluster that you can break on purpose.\n",
          out);
    COMMAND_GROUPS(USAGE_GROUP, USAGE_ROW)

    char typed[ADVICE_MAX];
    fputs(advice_typed("\nLearn Raft:\n"
                       "  The course:    rehome open --sim\n"
                       "  As a file:     rehome report --lessons -o classroom.html\n"
                       "  An exercise:   rehome scenario run ./FILE.yaml --backend sim\n",
                       typed),
          out);
    fprintf(out, "\n`rehome COMMAND --help` says what a command takes.\nnext:  %s\n",
            advice_typed("rehome up      rehome scenario list", typed));
}

static struct view view;

static void close_view(void)
{
    cluster_view_close(&view);
}

/* -- A word that is no command. -- */

#define NEXT_GAP "      "

/* Whether the usage of a command has the word, as `rehome raft` has `promote`. */
static bool takes_word(const struct entry *command, const char *word)
{
    const char *at = command->spec->args_doc;
    while (at != NULL && *at != '\0') {
        const size_t length = strcspn(at, " |[]\n");
        if (islower((unsigned char)*at) && length == strlen(word) &&
            memcmp(at, word, length) == 0) {
            return true;
        }
        at += max(length, (size_t)1);
    }
    return false;
}

/* The first example that has the word, or else the command's help. */
static void add_example(const struct entry *command, const char *word, char next[ADVICE_MAX])
{
    const char *found = strstr(command->spec->examples, word);
    if (found == NULL) {
        text_add(next, ADVICE_MAX, "rehome %s --help", command->word);
        return;
    }

    while (found > command->spec->examples && found[-1] != '\n') {
        found--;
    }
    text_add(next, ADVICE_MAX, "%.*s", (int)strcspn(found, "\n"), found);
}

/* The commands that do what the word says; each follows a gap. */
static void add_meant(const char *word, const char *argument_or_null, char next[ADVICE_MAX])
{
    for (const struct synonym *s = NULL; (s = synonym_of(word, s)) != NULL;) {
        /* `stop sub2` does not mean the whole cluster. */
        const bool is_less = next[0] != '\0' && argument_or_null != NULL && s->argument == NULL;
        if (s->command != NULL && !is_less) {
            text_add(next, ADVICE_MAX, NEXT_GAP);
            synonym_add_command(s, argument_or_null, next, ADVICE_MAX);
        }
    }

    for (const struct entry *c = commands; c < commands + COMMANDS_N; c++) {
        char named[NEAREST_LEN];
        snprintf(named, sizeof named, "rehome %s", c->word);
        if (takes_word(c, word) && strstr(next, named) == NULL) {
            text_add(next, ADVICE_MAX, NEXT_GAP);
            add_example(c, word, next);
        }
    }
}

/* The names are short, so two wrong letters often make another word: `read` is no typo of `heal`,
 * nor `lock` of `clock`. NULL: the word is no typo, and no beginning, of a command. */
static const char *mistyped(const char *word)
{
    struct nearest near = nearest_to(word);
    for (const struct entry *c = commands; c < commands + COMMANDS_N; c++) {
        if (strlen(word) >= 3 && strncmp(c->word, word, strlen(word)) == 0) {
            return c->word;
        }
        if (tolower((unsigned char)word[0]) == c->word[0]) {
            nearest_offer(&near, c->word);
        }
    }
    return near.distance <= (strlen(word) > 5 ? 2 : 1) ? near.best : NULL;
}

static int refuse_command(const char *word, const char *argument_or_null)
{
    const bool has_argument = argument_or_null != NULL && argument_or_null[0] != '-';
    char next[ADVICE_MAX] = "";
    add_meant(word, has_argument ? argument_or_null : NULL, next);

    /* Other tools join words, as in `clock-skew`. The first one says most. */
    char first[NEAREST_LEN];
    snprintf(first, sizeof first, "%.*s", (int)strcspn(word, "-_"), word);
    if (next[0] == '\0' && mistyped(first) == NULL) {
        add_meant(first, NULL, next);
    }
    if (next[0] != '\0') {
        return outcome_error(OUTCOME_USAGE, next + strlen(NEXT_GAP), "there is no command '%s'",
                             word);
    }

    if (mistyped(first) != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome --help",
                             "there is no command '%s'; the nearest is '%s'", word,
                             mistyped(first));
    }

    struct explain_found found[EXPLAIN_FOUND_MAX];
    struct nearest near;
    if (explain_find(word, found, &near) > 0 && strcmp(found[0].kind, EXPLAIN_OPTION) != 0) {
        text_add(next, sizeof next, "rehome explain");
        (void)advice_add(next, sizeof next, word);
        text_add(next, sizeof next, NEXT_GAP);
    }
    text_add(next, sizeof next, "rehome --help");
    return outcome_error(OUTCOME_USAGE, next, "there is no command '%s'", word);
}

/* -- The command. -- */

/* NULL: there is no such command. */
static const struct entry *command_named(const char *word)
{
    for (size_t i = 0; i < COMMANDS_N; i++) {
        if (strcmp(commands[i].word, word) == 0) {
            return &commands[i];
        }
    }
    return NULL;
}

/* `help kill` is `kill --help`. Any other word gets the list of the commands. */
static int help(char *word_or_null)
{
    const struct entry *command = word_or_null != NULL ? command_named(word_or_null) : NULL;
    if (command == NULL) {
        usage(stdout);
        return OUTCOME_DONE;
    }

    char option[] = "--help";
    char *words[] = {word_or_null, option, NULL};
    struct options o;
    options_parse(command->spec, 2, words, &o);
    UNREACHABLE("options_parse exits after --help");
}

static bool asks_for_help(char *const *words)
{
    bool asks = false;
    for (; *words != NULL; words++) {
        asks = asks || strcmp(*words, "--help") == 0 || strcmp(*words, "-h") == 0;
    }
    return asks;
}

int main(int argc, char **argv)
{
    std_fds_hold();
    (void)setlocale(LC_CTYPE, "C.UTF-8"); /* output is UTF-8, whatever the user's locale */
    (void)signal(SIGPIPE, SIG_DFL);
    output_begin();
    advice_begin(argv[0]);

    if (argc < 2) {
        usage(stderr);
        return OUTCOME_USAGE;
    }

    const char *word = argv[1];
    if (strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0) {
        return help(argv[2]);
    }
    if (strcmp(word, "--version") == 0 || strcmp(word, "-V") == 0 || strcmp(word, "version") == 0) {
        puts("rehome " REHOME_VERSION);
        return OUTCOME_DONE;
    }

    const struct entry *command = command_named(word);
    if (command == NULL) {
        return refuse_command(word, argv[2]);
    }

    /* Already a wrong option ends an `up` that was meant for another cluster. */
    if (command->run == command_up && !asks_for_help(argv + 2)) {
        context_doubt();
    }

    struct options o;
    options_parse(command->spec, argc - 1, argv + 1, &o);
    cleanup_add(close_view);
    outcome_need(cluster_view_open(command->spec, &o, command->needs, &view));
    return command->run(&o, &view);
}
