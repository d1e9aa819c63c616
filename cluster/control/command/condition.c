#include "cluster/control/command/condition.h"

#include "cluster/control/terminal/outcome.h"
#include "cluster/recording/json_text.h"
#include "node/base/nearest.h"
#include "node/base/number.h"

#include <string.h>

#define EXAMPLE "rehome wait 'devices.registered == 1004'"
#define SIGNS   "=!<>"

/* JSON, a text in single quotes, or one word; NULL: none of them. */
static json_t *read_value(char *text)
{
    json_t *value = json_loads(text, JSON_DECODE_ANY, NULL);
    char *end = text[0] == '\'' ? strchr(text + 1, '\'') : NULL;
    if (end != NULL && end[1] == '\0') {
        *end = '\0';
        return json_text_of(text + 1);
    }
    return value != NULL || strpbrk(text, " '\"&|" SIGNS) != NULL ? value : json_text_of(text);
}

int condition_read(const char *text, struct condition *ret)
{
    char sign[4] = "==", value[CONDITION_LEN] = "true", known[8];
    *ret = (struct condition){.value = NULL};
    int parts =
        strlen(text) < CONDITION_LEN
            ? sscanf(text, " %255[^ " SIGNS "] %3[" SIGNS "] %255[^\n]", ret->key, sign, value)
            : 0;
    snprintf(known, sizeof known, " %s ", sign);
    for (size_t n = strlen(value); n > 0 && value[n - 1] == ' '; n--) {
        value[n - 1] = '\0';
    }
    char more = 0;
    ret->value = read_value(value);
    if ((parts != 3 && (parts != 1 || sscanf(text, "%*s %c", &more) == 1)) || ret->value == NULL ||
        strstr(" == != < <= > >= ", known) == NULL) {
        return outcome_error(OUTCOME_USAGE, EXAMPLE,
                             "'%.255s' is not a key, one of == != < <= > >=, and a value", text);
    }
    ret->less = sign[0] == '<' || sign[0] == '!';
    ret->greater = sign[0] == '>' || sign[0] == '!';
    ret->equal = sign[1] == '=' && sign[0] != '!';
    return ret->less == ret->greater || json_is_number(ret->value)
               ? OUTCOME_DONE
               : outcome_error(OUTCOME_USAGE, EXAMPLE,
                               "%s compares numbers, and '%s' is not a number", sign, value);
}

/* A new reference; NULL: there can be no such, and `near` has what there is. */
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
    /* Lists of processes, which have names, never grow. */
    if (json_is_array(from) && number_read(near->word, SIZE_MAX, &place)) {
        bool may_come = place >= json_array_size(from) &&
                        json_object_get(json_array_get(from, 0), "name") == NULL;
        return may_come ? json_null() : json_incref(json_array_get(from, place));
    }
    json_array_foreach(from, i, one)
    {
        key = json_string_value(json_object_get(one, "name"));
        nearest_offer(near, key != NULL ? key : "length");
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
    return json_is_number(value)    ? JSON_REAL
           : json_is_boolean(value) ? JSON_TRUE
                                    : (int)json_typeof(value);
}

static int compare(const struct condition *c, const json_t *found)
{
    const double is = json_number_value(found), wanted = json_number_value(c->value);
    if (!json_is_null(found) && !json_is_null(c->value) && kind_of(found) != kind_of(c->value)) {
        return outcome_error(OUTCOME_USAGE, "rehome status --json",
                             "%s and the value that it is compared with have different types",
                             c->key);
    }
    bool holds = json_is_number(found) && json_is_number(c->value) ? (is < wanted   ? c->less
                                                                      : is > wanted ? c->greater
                                                                                    : c->equal)
                 : json_equal(found, c->value) != 0                ? c->equal
                                                                   : c->less && c->greater;
    return holds ? OUTCOME_DONE : OUTCOME_NO;
}

int condition_ask(const struct condition *c, json_t *object, json_t **ret_found)
{
    char path[CONDITION_LEN], *rest = NULL;
    memcpy(path, c->key, sizeof path);
    *ret_found = json_incref(object);
    for (char *step = strtok_r(path, ".[]", &rest); step != NULL;
         step = strtok_r(NULL, ".[]", &rest)) {
        struct nearest near = nearest_to(step);
        json_t *inner = step_into(*ret_found, &near);
        if (inner == NULL) {
            return outcome_no_near("key", &near, "rehome status --json");
        }
        json_decref(*ret_found);
        *ret_found = inner;
    }
    return compare(c, *ret_found);
}
