#include "cluster/command/command.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/output.h"
#include "cluster/terminal/text.h"
#include "node/base/nearest.h"
#include "node/runtime/os/cleanup.h"
#include "node/runtime/os/std_fds.h"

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

/* Words that users mistake for commands. The nearest name would mislead them: `slow` for `stop`. */
struct guess {
    const char *word;
    const char *command;
    const char *argument; /* shown if the user typed none; NULL: the command takes none */
    const char *options;
};

static const struct guess guesses[] = {{"stop", "kill", "TARGET", " --how stop"},
                                       {"crash", "kill", "TARGET", ""},
                                       {"hang", "kill", "TARGET", " --how hang"},
                                       {"pause", "kill", "TARGET", " --how hang"},
                                       {"destroy", "down", NULL, " --destroy"},
                                       {"lesson", "open --sim", NULL, ""},
                                       {"cut", "partition", "A / B", ""},
                                       {"undo", "heal", NULL, ""},
                                       {"run", "scenario run", "NAME", ""},
                                       {"show", "scenario show", "NAME", ""},
                                       {"list", "scenario list", NULL, ""},
                                       {"demo", "scenario run subscriber-fails", NULL, ""},
                                       {"new", "topology new", "site.yaml", ""},
                                       {"init", "topology new", "site.yaml", ""},
                                       {"ps", "status", NULL, ""}};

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
    fprintf(out, "\n`rehome COMMAND --help` says what a command takes.\nnext:  %s\n",
            advice_typed("rehome up      rehome scenario list", typed));
}

static struct view view;

static void close_view(void)
{
    cluster_view_close(&view);
}

static int offer_guess(const struct guess *g, const char *typed_or_null)
{
    const bool has_argument = typed_or_null != NULL && typed_or_null[0] != '-';
    char next[ADVICE_MAX];
    snprintf(next, sizeof next, "rehome %s", g->command);
    if (g->argument != NULL) {
        (void)advice_add(next, sizeof next, has_argument ? typed_or_null : g->argument);
    }
    text_add(next, sizeof next, "%s", g->options);

    /* Without a target, `stop` may as well mean the whole cluster. */
    if (!has_argument && strcmp(g->word, "stop") == 0) {
        text_add(next, sizeof next, "      rehome down");
    }
    return outcome_error(OUTCOME_USAGE, next, "there is no command '%s'", g->word);
}

static int refuse_command(const char *word, const char *argument_or_null)
{
    for (size_t i = 0; i < sizeof guesses / sizeof guesses[0]; i++) {
        if (strcmp(guesses[i].word, word) == 0) {
            return offer_guess(&guesses[i], argument_or_null);
        }
    }

    struct nearest near = nearest_to(word);
    for (size_t i = 0; i < COMMANDS_N; i++) {
        nearest_offer(&near, commands[i].word);
    }
    if (nearest_likely(&near) == NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome --help", "there is no command '%s'", word);
    }
    return outcome_error(OUTCOME_USAGE, "rehome --help",
                         "there is no command '%s'; the nearest is '%s'", word, near.best);
}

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

    struct options o;
    options_parse(command->spec, argc - 1, argv + 1, &o);
    cleanup_add(close_view);
    outcome_need(cluster_view_open(command->spec, &o, command->needs, &view));
    return command->run(&o, &view);
}
