#include "cluster/terminal/options.h"

#include "cluster/terminal/advice.h"
#include "cluster/terminal/option_hint.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/processors.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/wrap.h"
#include "node/base/err.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/base/number.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEY_ROWS     1000 /* getopt's value for the first long option; above all short options */
#define SHARED_MAX   7
#define JOBS_MAX     256u
#define WORDS_LEN    128
#define TEXT_AT      26 /* column where the help of an option begins */
#define LETTERS_SIZE (2 * (OPTIONS_ROWS_MAX + SHARED_MAX) + 2)

/* The rows of the command, then those that it shares with the others. */
struct option_set {
    const char *command;
    struct option_row rows[OPTIONS_ROWS_MAX + SHARED_MAX];
    uint32_t n;
    bool help;
};

static const char *parsed_command = "COMMAND"; /* later errors suggest its --help */

static void gather(const struct options_spec *spec, struct options *o, struct option_set *ret)
{
    const struct option_row run[] = {
        {"run", 0, "R", "a recorded run instead: its name, its folder, latest, or a run file", NULL,
         &o->run},
        {"at", 0, "T", "at this moment of it: 12.5s, fault+0.3s, end, or a time (default: end)",
         NULL, &o->at}};
    const struct option_row from = {"from",
                                    0,
                                    "DIR...",
                                    "take the seeds that this folder of --report holds, or the "
                                    "folders in it; play only the others",
                                    NULL,
                                    o->from};
    const struct {
        uint32_t lack;
        struct option_row row;
    } shared[] = {
        {OPTIONS_CLUSTER,
         {"cluster", 0, "NAME", "which cluster (default: that of the last `up`)", NULL,
          &o->cluster}},
        {OPTIONS_JSON, {"json", 0, NULL, "one JSON object on stdout", &o->json, NULL}},
        {OPTIONS_NO_WAIT,
         {"no-wait", 0, NULL, "return at once, not when it is done", &o->no_wait, NULL}},
        {0, {"quiet", 'q', NULL, "no progress on stderr", &o->quiet, NULL}},
        {0, {"help", 'h', NULL, "this text", &ret->help, NULL}},
    };

    for (const struct option_row *r = spec->rows; r->name != NULL; r++) {
        if (r->help != NULL) {
            ret->rows[ret->n++] = *r;
        } else if (strcmp(r->name, from.name) == 0) {
            ret->rows[ret->n++] = from;
        } else {
            /* The placeholder OPTIONS_RUN. Only placeholders lack a help text. */
            ret->rows[ret->n++] = run[0];
            ret->rows[ret->n++] = run[1];
        }
    }

    for (size_t i = 0; i < sizeof shared / sizeof shared[0]; i++) {
        if ((spec->lacks & shared[i].lack) == 0) {
            ret->rows[ret->n++] = shared[i].row;
        }
    }
}

static void print_option(const struct option_row *r)
{
    int n = 0;
    if (r->letter != 0) {
        n += printf("  -%c, --%s", r->letter, r->name);
    } else {
        n += printf("      --%s", r->name);
    }
    if (r->argument != NULL) {
        n += printf(" %s", r->argument);
    }

    if (n > TEXT_AT - 2) {
        putchar('\n');
        n = 0;
    }
    printf("%*s", TEXT_AT - n, "");
    wrap_put(stdout, r->help, TEXT_AT, TEXT_AT);
}

static void help(const struct options_spec *spec, const struct option_set *all)
{
    int at = printf("usage: rehome %s [OPTION]...", all->command);
    if (spec->args_doc != NULL) {
        if (at + 1 + (int)strlen(spec->args_doc) > WRAP_COLUMNS) {
            printf("\n             ");
        }
        printf(" %s", spec->args_doc);
    }
    printf("\n\n");

    wrap_put(stdout, spec->doc, 0, 0);
    putchar('\n');

    for (uint32_t i = 0; i < all->n; i++) {
        print_option(&all->rows[i]);
    }

    printf("\nfor example:\n  ");
    char typed[ADVICE_MAX];
    wrap_put_within(stdout, advice_typed(spec->examples, typed), WRAP_ENDLESS, 2, 2);
}

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

[[noreturn]] static void usage_error(const struct option_set *all, const char *what,
                                     const char *word, const struct option_hint *hint_or_null)
{
    char next[2 * SYNONYM_TEXT_LEN] = "", meant[2 * SYNONYM_TEXT_LEN] = "";
    if (hint_or_null != NULL && hint_or_null->option[0] != '\0') {
        text_add(meant, sizeof meant, "; did you mean %s", hint_or_null->option);
    }
    if (hint_or_null != NULL && hint_or_null->command[0] != '\0') {
        text_add(next, sizeof next, "%s      ", hint_or_null->command);
    }
    text_add(next, sizeof next, "rehome %s --help", all->command);

    const char *before_word = word != NULL ? " '" : "";
    const char *after_word = word != NULL ? "'" : "";
    exit(outcome_error(OUTCOME_USAGE, next, "%s %s%s%s%s%s", all->command, what, before_word,
                       or_empty(word), after_word, meant));
}

/* Exit for an unknown option, or for a value given to a flag. `got` is getopt's optopt: a row's
 * key, an unknown letter, or 0 for an unknown long option. */
[[noreturn]] static void refuse_option(const struct option_set *all, int got, const char *word)
{
    char text[2 * NEAREST_LEN];
    const char letter[] = {'-', (char)got, '\0'};
    if (got >= KEY_ROWS) {
        snprintf(text, sizeof text, "--%s", all->rows[got - KEY_ROWS].name);
        usage_error(all, "takes no value with", text, NULL);
    }

    const char *typed = got != 0 ? letter : word;
    snprintf(text, sizeof text, "%.*s", (int)strcspn(typed, "="), typed);
    const struct option_hint hint =
        option_hint_for(all->command, all->rows, all->n, text + strspn(text, "-"));
    usage_error(all, "has no option", text, &hint);
}

static const struct option_row *row_of(const struct option_set *all, int key)
{
    for (uint32_t i = 0; i < all->n; i++) {
        if (key == KEY_ROWS + (int)i || key == all->rows[i].letter) {
            return &all->rows[i];
        }
    }
    UNREACHABLE("getopt knows the options that it was given");
}

bool options_is_list(const struct option_row *row)
{
    return row->argument != NULL && strstr(row->argument, "...") != NULL &&
           strchr(row->argument, ',') == NULL;
}

static void keep_in_list(const struct option_row *r, const char *text, uint32_t most)
{
    for (uint32_t i = 0; i < most; i++) {
        if (r->text[i] == NULL) {
            r->text[i] = text;
            return;
        }
    }
    exit(outcome_error(OUTCOME_USAGE, NULL, "--%s can be given %u times at most", r->name, most));
}

/* Store an option's value. A repeated list option (",...") accumulates; otherwise the last value
 * wins. */
static void keep_text(const struct option_row *r, const char *text)
{
    bool extends_list = *r->text != NULL && strstr(r->argument, ",...") != NULL;
    if (!extends_list) {
        *r->text = text;
        return;
    }

    char *joined = NULL;
    memory_need(asprintf(&joined, "%s,%s", *r->text, text) >= 0);
    *r->text = joined;
}

/* Build the long and the short options for getopt_long. */
static void build_getopt_tables(const struct option_set *all, struct option *ret_long,
                                char *ret_letters)
{
    *ret_letters++ = ':';
    for (uint32_t i = 0; i < all->n; i++) {
        const struct option_row *r = &all->rows[i];
        int takes = r->argument != NULL ? required_argument : no_argument;
        ret_long[i] = (struct option){r->name, takes, NULL, KEY_ROWS + (int)i};
        if (r->letter != 0) {
            *ret_letters++ = r->letter;
            if (r->argument != NULL) {
                *ret_letters++ = ':';
            }
        }
    }

    ret_long[all->n] = (struct option){0};
    *ret_letters = '\0';
}

void options_parse(const struct options_spec *spec, int argc, char **argv, struct options *ret)
{
    struct option_set all = {.command = argv[0]};
    struct option longs[OPTIONS_ROWS_MAX + SHARED_MAX + 1];
    char letters[LETTERS_SIZE];

    *ret = (struct options){0};
    parsed_command = argv[0];

    gather(spec, ret, &all);
    build_getopt_tables(&all, longs, letters);
    opterr = 0;
    for (int key; (key = getopt_long(argc, argv, letters, longs, NULL)) != -1;) {
        if (key == '?') {
            refuse_option(&all, optopt, argv[optind - 1]);
        }
        const struct option_row *r = row_of(&all, key == ':' ? optopt : key);
        if (key == ':') {
            char text[NEAREST_LEN];
            snprintf(text, sizeof text, "--%s %s", r->name, r->argument);
            usage_error(&all, "needs a value:", text, NULL);
        }

        if (r->flag != NULL) {
            *r->flag = true;
        }
        if (r->text != NULL && options_is_list(r)) {
            keep_in_list(r, optarg, r->text == ret->from ? OPTIONS_FROM_MAX : OPTIONS_LIST_MAX);
        } else if (r->text != NULL) {
            keep_text(r, optarg);
        }
    }

    if (all.help) {
        help(spec, &all);
        exit(OUTCOME_DONE);
    }

    for (; optind < argc; optind++) {
        if (ret->args_n == OPTIONS_ARGS_MAX) {
            char limit[64];
            snprintf(limit, sizeof limit, "takes at most %d arguments, so not", OPTIONS_ARGS_MAX);
            usage_error(&all, limit, argv[optind], NULL);
        }
        if (ret->args_n == spec->args_max) {
            usage_error(&all, "takes no", argv[optind], NULL);
        }
        ret->args[ret->args_n++] = argv[optind];
    }

    if (ret->args_n < spec->args_min) {
        char what[128];
        snprintf(what, sizeof what, "needs %s", spec->args_doc);
        usage_error(&all, what, NULL, NULL);
    }

    if (spec->check != NULL) {
        spec->check(ret);
    }
}

/* Suggest the nearest choice only for a likely typo; otherwise it would mislead, so list them
 * all. */
static int refuse_choice(const char *kind, const struct nearest *near, const char *words)
{
    if (nearest_likely(near) != NULL) {
        return outcome_no_such(kind, near);
    }

    char list[2 * WORDS_LEN] = "";
    for (const char *at = words; *at != '\0'; at++) {
        if (*at == '|') {
            text_add(list, sizeof list, ", ");
        } else {
            text_add(list, sizeof list, "%c", *at);
        }
    }

    char next[64];
    snprintf(next, sizeof next, "rehome %s --help", parsed_command);
    return outcome_error(OUTCOME_USAGE, next, "there is no %s '%s'; choose from %s", kind,
                         near->word, list);
}

uint32_t options_choice(const char *kind, const char *text_or_null, const char *words)
{
    char all[WORDS_LEN];
    char *rest = all;
    ASSERT(strlen(words) < sizeof all);
    snprintf(all, sizeof all, "%s", words);

    struct nearest near = nearest_to(or_empty(text_or_null));
    for (uint32_t i = 0; rest != NULL; i++) {
        nearest_offer(&near, strsep(&rest, "|"));
        if (near.distance == 0 || text_or_null == NULL) {
            return i;
        }
    }
    exit(refuse_choice(kind, &near, words));
}

uint32_t options_number(const char *what, const char *text, uint32_t min, uint32_t max)
{
    uint64_t v = 0;
    if (!number_read(text, max, &v) || v < min) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "%s '%s' is not a number from %u to %u", what, text,
                           min, max));
    }
    return (uint32_t)v;
}

uint32_t options_rate(const char *what, const char *text)
{
    uint32_t mps = 0;
    if (!number_read_rate(text, &mps)) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "%s '%s' is not a rate; write for example 8 or 0.5",
                           what, text));
    }
    return mps;
}

uint32_t options_duration_ms(const char *what, const char *text)
{
    struct duration d = {0};
    if (!number_read_duration(text, &d) || d.us > 86400000000) {
        exit(outcome_error(OUTCOME_USAGE, NULL,
                           "%s '%s' is not a duration up to 24h; write for example 20s or "
                           "500ms; " NUMBER_TIME_UNITS,
                           what, text));
    }

    if (duration_to_ms(d) <= 0) {
        exit(outcome_error(
            OUTCOME_USAGE, NULL,
            "%s '%s' is not a valid time; write for example 20s or 500ms, or leave it out", what,
            text));
    }
    return (uint32_t)duration_to_ms(d);
}

uint32_t options_jobs(const char *text)
{
    if (text != NULL) {
        return options_number("--jobs", text, 1, JOBS_MAX);
    }
    return min(processors_allowed(), JOBS_MAX);
}
