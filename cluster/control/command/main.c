#include "cluster/control/command/command.h"
#include "cluster/control/terminal/advice.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/outcome.h"
#include "cluster/control/terminal/output.h"
#include "node/base/nearest.h"
#include "node/runtime/std_fds.h"

#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct entry {
    const char *word;
    const struct options_spec *spec;
    int (*run)(const struct options *o, struct view *s);
    enum look_need needs;
    const char *text;
};

#define COMMAND_ROW(word, needs, text) \
    {#word, &command_##word##_spec, command_##word, LOOK_##needs, text},
static const struct entry commands[] = {COMMAND_LIST(COMMAND_ROW)};
#define COMMANDS_N (sizeof commands / sizeof commands[0])

static void usage(FILE *out)
{
    fputs("usage: rehome COMMAND ...\n\n"
          "A contact-centre cluster that you can break on purpose.\n\n",
          out);
    for (size_t i = 0; i < COMMANDS_N; i++) {
        fprintf(out, "  %-14s %s\n", commands[i].word, commands[i].text);
    }
    char typed[ADVICE_MAX];
    fprintf(out, "\n`rehome COMMAND --help` says what a command takes.\nnext:  %s\n",
            advice_typed("rehome up      rehome scenario list", typed));
}

static struct view view;

static void close_view(void)
{
    look_close(&view);
}

int main(int argc, char **argv)
{
    std_fds_hold();
    (void)setlocale(LC_CTYPE, "C.UTF-8"); /* what is printed is UTF-8, wherever it is read */
    (void)signal(SIGPIPE, SIG_DFL);
    output_begin();
    advice_begin(argv[0]);
    if (argc < 2) {
        usage(stderr);
        return OUTCOME_USAGE;
    }
    const char *word = argv[1];
    if (strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0) {
        usage(stdout);
        return OUTCOME_DONE;
    }
    if (strcmp(word, "--version") == 0 || strcmp(word, "-V") == 0 || strcmp(word, "version") == 0) {
        puts("rehome " REHOME_VERSION);
        return OUTCOME_DONE;
    }
    struct nearest near = nearest_to(word);
    for (size_t i = 0; i < COMMANDS_N; i++) {
        if (strcmp(commands[i].word, word) == 0) {
            struct options o;
            options_parse(commands[i].spec, argc - 1, argv + 1, &o);
            memory_need(atexit(close_view) == 0);
            outcome_need(look_open(commands[i].spec, &o, commands[i].needs, &view));
            return commands[i].run(&o, &view);
        }
        nearest_offer(&near, commands[i].word);
    }
    return outcome_error(OUTCOME_USAGE, "rehome --help",
                         "there is no command '%s'; the nearest is '%s'", word, near.best);
}
