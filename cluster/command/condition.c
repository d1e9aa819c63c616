#include "cluster/command/condition.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/query/label.h"
#include "cluster/terminal/outcome.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/base/number.h"

#include <string.h>

#define EXAMPLE "rehome wait 'devices.registered == 1004'"
#define SIGNS   "=!<>"
#define BETWEEN ".[]" /* what separates the steps of a key */

/* Parse JSON, a string in single quotes, or one bare word; NULL if `text` is none of these. */
static json_t *read_value(char *text)
{
    json_t *value = json_loads(text, JSON_DECODE_ANY, NULL);
    char *end = text[0] == '\'' ? strchr(text + 1, '\'') : NULL;
    if (end != NULL && end[1] == '\0') {
        *end = '\0';
        return json_text_of(text + 1);
    }

    if (value != NULL || strpbrk(text, " '\"&|" SIGNS) != NULL) {
        return value;
    }
    return json_text_of(text);
}

int condition_read(const char *text, struct condition *ret)
{
    /* A key alone means KEY == true. */
    char sign[4] = "==";
    char value[CONDITION_LEN] = "true";
    char known[8];
    *ret = (struct condition){.value = NULL};

    int parts = 0;
    if (strlen(text) < CONDITION_LEN) {
        parts = sscanf(text, " %255[^ " SIGNS "] %3[" SIGNS "] %255[^\n]", ret->key, sign, value);
    }
    snprintf(known, sizeof known, " %s ", sign);
    for (size_t n = strlen(value); n > 0 && value[n - 1] == ' '; n--) {
        value[n - 1] = '\0';
    }

    char more = 0;
    ret->value = read_value(value);
    const bool key_alone = parts == 1 && sscanf(text, "%*s %c", &more) != 1;
    if ((parts != 3 && !key_alone) || ret->value == NULL ||
        strstr(" == != < <= > >= ", known) == NULL) {
        return outcome_error(OUTCOME_USAGE, EXAMPLE,
                             "'%.255s' is not a field, one of == != < <= > >=, and a value", text);
    }

    ret->less = sign[0] == '<' || sign[0] == '!';
    ret->greater = sign[0] == '>' || sign[0] == '!';
    ret->equal = sign[1] == '=' && sign[0] != '!';
    if (ret->less != ret->greater && !json_is_number(ret->value)) {
        return outcome_error(OUTCOME_USAGE, EXAMPLE,
                             "%s compares numbers, and '%s' is not a number", sign, value);
    }
    return OUTCOME_DONE;
}

/* The length of `name` if `path` begins with it and a step may end there; else 0. */
static size_t match_name(const char *path, const char *name)
{
    const size_t n = strlen(name);
    return strncmp(path, name, n) == 0 && strcspn(path + n, BETWEEN) == 0 ? n : 0;
}

/* The length of the first step of `path`. A process may have dots in its name, so the longest name
 * that exists in `from` is one step. */
static size_t measure_step(json_t *from, const char *path)
{
    size_t longest = strcspn(path, BETWEEN);
    const char *key = NULL;
    json_t *one = NULL;
    size_t i = 0;

    json_array_foreach(from, i, one)
    {
        longest = max(longest, match_name(path, json_text_at(one, "name")));
    }
    json_object_foreach(from, key, one)
    {
        longest = max(longest, match_name(path, key));
    }
    return longest;
}

/* Follow one step of a key, `near->word`, into `from`. Returns a new reference, or NULL if the step
 * can never exist; `near` then has the nearest one that does. */
static json_t *step_into(json_t *from, struct nearest *near)
{
    const char *key = NULL;
    json_t *one = NULL;
    size_t i = 0;
    uint64_t place = 0;

    if (json_is_null(from)) {
        return from;
    }
    if (json_is_array(from) && strcmp(near->word, "length") == 0) {
        return json_integer((json_int_t)json_array_size(from));
    }

    /* An index past the end may exist later, except in a list of processes (entries with a name),
     * which never grows. */
    if (json_is_array(from) && number_read(near->word, SIZE_MAX, &place)) {
        bool may_come = place >= json_array_size(from) &&
                        json_object_get(json_array_get(from, 0), "name") == NULL;
        return may_come ? json_null() : json_incref(json_array_get(from, place));
    }

    json_array_foreach(from, i, one)
    {
        key = json_string_value(json_object_get(one, "name"));
        nearest_offer(near, label_or(key, "length"));
        if (key != NULL && strcmp(key, near->word) == 0) {
            return json_incref(one);
        }
    }
    json_object_foreach(from, key, one)
    {
        nearest_offer(near, key);
    }
    return json_incref(json_object_get(from, near->word));
}

static int kind_of(const json_t *value)
{
    if (json_is_number(value)) {
        return JSON_REAL;
    }
    return json_is_boolean(value) ? JSON_TRUE : (int)json_typeof(value);
}

static bool holds(const struct condition *c, const json_t *found)
{
    if (!json_is_number(found) || !json_is_number(c->value)) {
        /* Only != accepts both less and greater. */
        return json_equal(found, c->value) != 0 ? c->equal : c->less && c->greater;
    }

    const double is = json_number_value(found);
    const double wanted = json_number_value(c->value);
    if (is < wanted) {
        return c->less;
    }
    return is > wanted ? c->greater : c->equal;
}

static int test_value(const struct condition *c, const json_t *found)
{
    if (!json_is_null(found) && !json_is_null(c->value) && kind_of(found) != kind_of(c->value)) {
        return outcome_error(OUTCOME_USAGE, "rehome status --json",
                             "%s and the value that it is compared with have different types",
                             c->key);
    }
    return holds(c, found) ? OUTCOME_DONE : OUTCOME_NO;
}

int condition_test(const struct condition *c, json_t *object, json_t **ret_found)
{
    const char *rest = c->key + strspn(c->key, BETWEEN);
    *ret_found = json_incref(object);

    while (rest[0] != '\0') {
        char step[CONDITION_LEN];
        const size_t n = measure_step(*ret_found, rest);
        snprintf(step, sizeof step, "%.*s", (int)n, rest);
        rest += n + strspn(rest + n, BETWEEN);

        struct nearest near = nearest_to(step);
        json_t *inner = step_into(*ret_found, &near);
        if (inner == NULL) {
            return outcome_no_near("field", &near, "rehome status --json");
        }
        json_decref(*ret_found);
        *ret_found = inner;
    }

    return test_value(c, *ret_found);
}
