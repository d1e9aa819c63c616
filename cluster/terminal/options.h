/* options: the options and arguments of one subcommand as a table.
 *
 * A row with `flag` sets it; a row with `text` keeps the argument (borrowed from argv). Every
 * command also takes the shared options, except those listed in `lacks`.
 *
 * An `argument` like "COMMAND..." can be given several times. Its `text` points to an array of
 * OPTIONS_LIST_MAX + 1 texts, all NULL at first. */
#ifndef CLUSTER_TERMINAL_OPTIONS_H
#define CLUSTER_TERMINAL_OPTIONS_H

#include <stdint.h>

#define OPTIONS_ROWS_MAX 24
#define OPTIONS_ARGS_MAX 16
#define OPTIONS_LIST_MAX 8
#define OPTIONS_FROM_MAX 256

struct option_row {
    const char *name;
    char letter; /* 0: none */
    const char *argument;
    const char *help;
    bool *flag;
    const char **text;
};

#define OPTIONS_JOBS_DEFAULT "(default: one for each processor that it may use)"

/* A placeholder row that adds --run and --at, for a command that can inspect a recorded run. */
#define OPTIONS_RUN {.name = "run"}
/* The same for --from, for a command that plays a range of seeds. */
#define OPTIONS_FROM {.name = "from"}

/* The parsed command line: the shared options and the arguments. */
struct options {
    const char *cluster, *run, *at;
    bool json, no_wait, quiet;
    uint32_t args_n;
    const char *args[OPTIONS_ARGS_MAX + 1]; /* NULL after the last */
    const char *from[OPTIONS_FROM_MAX + 1]; /* likewise */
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
    struct option_row rows[OPTIONS_ROWS_MAX + 1]; /* ends with a row without a name */
    uint32_t args_min, args_max;
    /* Check that the options and arguments are consistent, before any cluster or file is opened.
     * Exits with 64 if they are not. NULL: no check. */
    void (*check)(const struct options *o);
    /* Check the arguments against the chosen cluster before its processes are queried. Returns
     * OUTCOME_DONE or prints the error. NULL: no check. */
    int (*fits)(const struct options *o, const struct cluster *c);
    /* Whether the checked arguments ask for something that also works on a cluster that is down, so
     * that only its files are opened. NULL: they never do. */
    bool (*files_suffice)(void);
};

/* Exits with 64 and a message for a wrong command line, and with 0 after --help. A row without
 * `argument` is a flag. The command is argv[0]. */
void options_parse(const struct options_spec *spec, int argc, char **argv, struct options *ret);

/* Whether the row keeps several texts. */
bool options_is_list(const struct option_row *row);

/* The index of the text among the words, as in "visible|private"; NULL selects the first. If no
 * word matches, complains that there is no such `kind` and exits with 64. */
uint32_t options_choice(const char *kind, const char *text_or_null, const char *words);
/* Text as a number; complains and exits with 64 if it is not one. `what` names the option. */
uint32_t options_number(const char *what, const char *text, uint32_t min, uint32_t max);
/* Parse the value of --jobs; NULL: the number of processors that we may use. */
uint32_t options_jobs(const char *text_or_null);
/* Parse a rate such as "8" or "0.5" into thousandths; exits with 64 if it is invalid. */
uint32_t options_rate(const char *what, const char *text);
/* Parse "20s" or "500ms" into milliseconds, at least 1; exits with 64 if it is invalid. */
uint32_t options_duration_ms(const char *what, const char *text);

#endif
