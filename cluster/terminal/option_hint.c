#include "cluster/terminal/option_hint.h"

#include "cluster/terminal/text.h"
#include "node/base/fault.h"
#include "node/base/nearest.h"

struct guess {
    const struct option_row *rows;
    uint32_t n;
    const char *word;
    struct option_hint hint;
};

static bool suggest(struct guess *g, const char *name, const char *value_or_null)
{
    for (const struct option_row *r = g->rows; r < g->rows + g->n; r++) {
        if (strcmp(r->name, name) == 0) {
            text_add(g->hint.option, sizeof g->hint.option, "--%s", name);
            if (value_or_null != NULL) {
                text_add(g->hint.option, sizeof g->hint.option, " %s", value_or_null);
            }
            return true;
        }
    }
    return false;
}

/* `--time-limit` for `--duration`. */
static bool as_synonym(struct guess *g)
{
    for (const struct synonym_option *s = NULL; (s = synonym_option_of(g->word, s)) != NULL;) {
        if (suggest(g, s->option, NULL)) {
            return true;
        }
    }
    return false;
}

static bool has_choice(const char *choices, const char *value)
{
    if (choices == NULL || strchr(choices, '|') == NULL) {
        return false;
    }

    for (const char *at = choices;; at += strcspn(at, "|") + 1) {
        const size_t length = strcspn(at, "|");
        if (length == strlen(value) && strncmp(at, value, length) == 0) {
            return true;
        }
        if (at[length] == '\0') {
            return false;
        }
    }
}

/* `--netns` for `--backend netns`, and `--pause` for `--how hang` or `--faults hang`. */
static bool as_value(struct guess *g)
{
    const char *value = synonym_fault(g->word) != NULL ? synonym_fault(g->word) : g->word;
    for (const struct option_row *r = g->rows; r < g->rows + g->n; r++) {
        if (has_choice(r->argument, value)) {
            return suggest(g, r->name, value);
        }
    }
    return fault_named(value) != FAULT_NONE && suggest(g, "faults", value);
}

/* A known word is rarely a typo: `--merge` does not mean `--here`. But `--seed` is one. */
static bool as_typo(struct guess *g)
{
    struct nearest near = nearest_to(g->word);
    for (const struct option_row *r = g->rows; r < g->rows + g->n; r++) {
        nearest_offer(&near, r->name);
    }

    const bool is_known =
        synonym_option_of(g->word, NULL) != NULL || synonym_of(g->word, NULL) != NULL;
    const char *likely = nearest_likely(&near);
    if (likely == NULL || strlen(g->word) == 1 ||
        (is_known && (near.distance > 1 || likely[0] != g->word[0]))) {
        return false;
    }
    return suggest(g, likely, NULL);
}

/* `up --nemesis` for `rehome chaos`. */
static void as_command(struct guess *g, const char *command)
{
    for (const struct synonym *s = NULL; (s = synonym_of(g->word, s)) != NULL;) {
        if (s->command != NULL && strcmp(s->command, command) != 0) {
            synonym_add_command(s, NULL, g->hint.command, sizeof g->hint.command);
            return;
        }
    }
}

struct option_hint option_hint_for(const char *command, const struct option_row *rows, uint32_t n,
                                   const char *word)
{
    struct guess g = {.rows = rows, .n = n, .word = word};
    if (!as_synonym(&g) && !as_value(&g) && !as_typo(&g)) {
        as_command(&g, command);
    }
    return g.hint;
}
