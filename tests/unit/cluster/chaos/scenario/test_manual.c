/* Checks the tables in the docs that are generated from the code (manual.h). */
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/query/explain_ged188.h"
#include "node/config/topology_raw.h"
#include "node/config/topology_schema.h"
#include "tests/unit/support/manual.h"
#include "tests/unit/unit.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define RULES     "docs/reference/rules.md"
#define SCENARIOS "docs/reference/scenarios.md"

#define FIELDS_HEAD "| field | meaning |\n|---|---|\n"

struct file_key {
    const char *where, *key, *meaning;
};

#define KEY(where, key, meaning) {where, key, meaning},
static const struct file_key topology_schema[] = {TOPOLOGY_KEY_MAP(KEY)};
#define TOPOLOGY_KEYS (sizeof topology_schema / sizeof topology_schema[0])

static const char *meaning_of(const char *where, const char *key)
{
    for (size_t i = 0; i < TOPOLOGY_KEYS; i++) {
        if (strcmp(topology_schema[i].where, where) == 0 &&
            strcmp(topology_schema[i].key, key) == 0) {
            return topology_schema[i].meaning;
        }
    }
    fail_msg("%s.%s has no row in TOPOLOGY_KEY_MAP", where, key);
    return "";
}

static void put_words(FILE *f, const cyaml_schema_value_t *v)
{
    for (uint32_t i = 0; i < v->enumeration.count; i++) {
        if (i > 0) {
            fputs(i + 1 < v->enumeration.count ? ", " : " or ", f);
        }
        fprintf(f, "`%s`", v->enumeration.strings[i].str);
    }
}

/* Only choices and lists are described: the schema cannot tell a time or a rate from a name. */
static void put_takes(FILE *f, const cyaml_schema_value_t *v)
{
    if (v->type == CYAML_ENUM) {
        put_words(f, v);
        fputs(": ", f);
    } else if (v->type == CYAML_SEQUENCE && v->sequence.entry->type == CYAML_ENUM) {
        fputs("a list of ", f);
        put_takes(f, v->sequence.entry);
    } else if (v->type == CYAML_SEQUENCE) {
        fprintf(f, "a list of %s%u: ", v->sequence.min < v->sequence.max ? "up to " : "",
                v->sequence.max);
    }
}

/* A page that the text names in parentheses becomes a link. */
static void put_linked(FILE *f, const char *text)
{
    static const char folder[] = "docs/reference/";
    const char *path = strstr(text, folder);
    if (path == NULL) {
        fputs(text, f);
        return;
    }

    const char *page = path + strlen(folder);
    int length = (int)strcspn(page, ")");
    fprintf(f, "%.*s[details](%.*s)%s", (int)(path - text), text, length, page, page + length);
}

static const cyaml_schema_field_t *fields_of(const cyaml_schema_value_t *v)
{
    if (v->type == CYAML_SEQUENCE) {
        v = v->sequence.entry;
    }
    return v->type == CYAML_MAPPING ? v->mapping.fields : NULL;
}

/* Write the row of a key, and those of the keys inside it. Returns the number of rows. */
static uint32_t put_rows(FILE *f, const char *where, const cyaml_schema_field_t *k, bool nested)
{
    const char *bold = (k->value.flags & CYAML_FLAG_OPTIONAL) != 0 ? "" : "**";
    fprintf(f, "| %s`", bold);
    if (nested) {
        fprintf(f, "%s.", where);
    }
    fprintf(f, "%s`%s | ", k->key, bold);

    put_takes(f, &k->value);
    put_linked(f, meaning_of(where, k->key));
    fputs(" |\n", f);

    uint32_t n = 1;
    const cyaml_schema_field_t *inner = fields_of(&k->value);
    for (; inner != NULL && inner->key != NULL; inner++) {
        n += put_rows(f, k->key, inner, true);
    }
    return n;
}

/* Write a top-level key that has fields. Returns the number of keys, including its own. */
static uint32_t put_section(FILE *f, const cyaml_schema_field_t *k)
{
    const char *meaning = meaning_of("", k->key);
    fprintf(f, "\n### `%s`\n\n%c", k->key, toupper((unsigned char)meaning[0]));
    put_linked(f, meaning + 1);
    if (k->value.type == CYAML_SEQUENCE) {
        fprintf(f, ". You can list up to %u", k->value.sequence.max);
    }
    fputs(".\n\n" FIELDS_HEAD, f);

    uint32_t n = 1;
    for (const cyaml_schema_field_t *inner = fields_of(&k->value); inner->key != NULL; inner++) {
        n += put_rows(f, k->key, inner, false);
    }
    return n;
}

TEST(test_manual__every_topology_key_is_documented)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    assert_non_null(f);

    const cyaml_schema_field_t *top = topology_raw_schema.mapping.fields;
    uint32_t n = 0;
    fputs(FIELDS_HEAD, f);
    for (const cyaml_schema_field_t *k = top; k->key != NULL; k++) {
        if (fields_of(&k->value) == NULL) {
            n += put_rows(f, "", k, false);
        }
    }

    for (const cyaml_schema_field_t *k = top; k->key != NULL; k++) {
        if (fields_of(&k->value) != NULL) {
            n += put_section(f, k);
        }
    }
    assert_int_equal(fclose(f), 0);

    assert_int_equal(n, TOPOLOGY_KEYS);
    manual_check("docs/reference/topology.md", "keys", text);
    free(text);
}

/* Generate a table with `put`, and compare it with the part `name` of a page. */
static void check_part(const char *page, const char *name, const char *head, void (*put)(FILE *f))
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    assert_non_null(f);

    fputs(head, f);
    put(f);
    assert_int_equal(fclose(f), 0);

    manual_check(page, name, text);
    free(text);
}

static void put_fields(FILE *f, int fields, const char *after)
{
    for (int field = 1; field <= fields; field *= 2) {
        if ((fields & field) != 0) {
            const char *key = scenario_steps_field_key((enum scenario_field)field);
            assert_non_null(key);
            fprintf(f, "`%s`%s ", key, after);
        }
    }
}

static void put_steps(FILE *f)
{
#define STEP(name, word, need, effect, must, may, meaning) \
    fputs("| `" #word "` | ", f);                          \
    put_fields(f, must, "");                               \
    put_fields(f, may, "?");                               \
    fputs("| " meaning " |\n", f);
    SCENARIO_STEP_MAP(STEP)
#undef STEP
}

static void put_roles(FILE *f)
{
#define ROLE(name, word, meaning) fputs("| `" word "` | " meaning " |\n", f);
    TARGET_ROLE_MAP(ROLE)
#undef ROLE
}

static void put_needs(FILE *f)
{
    size_t n = 0;
    const struct scenario_need *needs = scenario_needs(&n);
    for (size_t i = 0; i < n; i++) {
        fprintf(f, "| `%s` | %s |\n", needs[i].word, needs[i].meaning);
    }
}

static void put_judges(FILE *f)
{
    size_t n = 0;
    const struct promise_judge *judges = promise_judges(&n);
    for (size_t i = 0; i < n; i++) {
        fprintf(f, "| `%s` | %s%s | %s |\n", judges[i].word,
                (judges[i].bounds & PROMISE_TIME) != 0 ? "`at_most` " : "",
                (judges[i].bounds & PROMISE_SHARE) != 0 ? "`at_least`" : "", judges[i].meaning);
    }
}

static void put_conditions(FILE *f)
{
    size_t n = 0;
    const struct promise_condition *conditions = promise_conditions(&n);
    for (size_t i = 0; i < n; i++) {
        fprintf(f, "| `%s` | %s |\n", conditions[i].word, conditions[i].meaning);
    }
}

TEST(test_manual__every_scenario_keyword_is_documented)
{
    check_part(SCENARIOS, "steps", "| step | fields | what it does |\n|---|---|---|\n", put_steps);
    check_part(SCENARIOS, "roles", "| target | who it is |\n|---|---|\n", put_roles);
    check_part(SCENARIOS, "needs", "| need | the site has it if |\n|---|---|\n", put_needs);
    check_part(RULES, "judges", "| rule | takes | what must hold |\n|---|---|---|\n", put_judges);
    check_part(RULES, "conditions", "| when | holds if |\n|---|---|\n", put_conditions);
}

static void put_faults(FILE *f)
{
    static const char *const needs[] = {[FAULT_PLACE_ANY] = "",
                                        [FAULT_PLACE_CUTS] = "not `local` ",
                                        [FAULT_PLACE_DISKS] = "`--disks` ",
                                        [FAULT_PLACE_ROOT] = "root "};
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        const struct fault_row *row = fault_row(k);
        fprintf(f, "| `%s` | `%s` %s", row->word, fault_has_parts(k) ? "sides" : "target",
                row->target == FAULT_TARGET_SERVICE ? "`service` " : "");
        for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
            if ((fault_params_parts(k) >> p & 1) != 0) {
                fprintf(f, "`%s` ", fault_params_word(p));
            }
        }
        fprintf(f, "| %s| %s |\n", needs[row->place], row->meaning);
    }
}

static void put_codes(FILE *f)
{
#define CODE(name, code, text) fputs("| " #code " | " text " |\n", f);
    OUTCOME_MAP(CODE);
#undef CODE
}

TEST(test_manual__every_fault_and_exit_code_is_documented)
{
    check_part("docs/reference/faults.md", "faults",
               "| fault | fields | needs | what happens |\n|---|---|---|---|\n", put_faults);
    check_part("docs/reference/chaos.md", "codes", "| code | meaning |\n|---|---|\n", put_codes);
}

static void put_ged188_codes(FILE *f)
{
#define CODE(field, prefix, name, number, text) \
    fputs("| " #field " | " #number " | `" #name "` | " text " |\n", f);
    GED188_CODE_MAP(CODE);
#undef CODE
}

TEST(test_manual__the_numbers_of_ged188_are_documented)
{
    check_part("docs/reference/protocol/ged188-messages.md", "numbers",
               "| field | number | name | meaning |\n|---|---|---|---|\n", put_ged188_codes);
}
