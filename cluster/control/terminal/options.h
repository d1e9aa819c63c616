/* options: the options and arguments of one subcommand as a table.
 *
 * A row with `flag` sets it; a row with `text` keeps the argument (borrowed from argv). Every
 * command also takes the shared options, except those listed in `lacks`. */
#ifndef CLUSTER_CONTROL_TERMINAL_OPTIONS_H
#define CLUSTER_CONTROL_TERMINAL_OPTIONS_H

#include <stdbool.h>
#include <stdint.h>

#define OPTIONS_ROWS_MAX 20
#define OPTIONS_ARGS_MAX 16

struct option_row {
    const char *name;
    char letter; /* 0: none */
    const char *argument;
    const char *help;
    bool *flag;
    const char **text;
};

/* Among the rows of a command that can look at a recorded run: --run and --at. */
/* clang-format off */
#define OPTIONS_RUN {.name = "run"}
/* clang-format on */

/* The parsed command line: the shared options and the arguments. */
struct options {
    const char *cluster, *run, *at;
    bool json, no_wait, quiet;
    uint32_t args_n;
    const char *args[OPTIONS_ARGS_MAX + 1]; /* NULL after the last */
};

struct cluster;

/* The shared options that a command can omit as meaningless for it. */
#define OPTIONS_CLUSTER 1u
#define OPTIONS_JSON    2u
#define OPTIONS_NO_WAIT 4u

struct options_spec {
    const char *args_doc; /* as in "NUMBER TO|off" */
    const char *doc;
    const char *examples; /* whole commands, one a line */
    uint32_t lacks;
    struct option_row rows[OPTIONS_ROWS_MAX + 1]; /* without a name after the last */
    uint32_t args_min, args_max;
    /* Whether the words make sense together, before anything is looked at; ends the program with 64
     * if not. NULL: no check. */
    void (*check)(const struct options *o);
    /* Check the words against the chosen cluster before its processes are asked. Returns
     * OUTCOME_DONE or prints the error. NULL: no check. */
    int (*fits)(const struct options *o, const struct cluster *c);
};

/* Exits with 64 and a message for a wrong command line, and with 0 after --help. A row without
 * `argument` is a flag. The command is argv[0]. */
void options_parse(const struct options_spec *spec, int argc, char **argv, struct options *ret);

/* The index of the text among the words, as in "visible|private"; NULL selects the first. If no
 * word matches, complains that there is no such `kind` and exits with 64. */
uint32_t options_choice(const char *kind, const char *text_or_null, const char *words);
/* Text as a number; complains and exits with 64 if it is not one. `what` names the option. */
uint32_t options_number(const char *what, const char *text, uint32_t min, uint32_t max);
/* Parse the value of --jobs; NULL: the number of cores. */
uint32_t options_jobs(const char *text_or_null);
/* "8", "0.5"; in thousandths. */
uint32_t options_rate(const char *what, const char *text);
/* "20s", "500ms"; in milliseconds, at least 1. */
uint32_t options_duration_ms(const char *what, const char *text);

#endif
