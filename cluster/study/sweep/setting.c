#include "cluster/study/sweep/setting.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/fault.h"
#include "node/base/number.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789_."
#define FORM         "it must be SETTING=VALUE,VALUE,..."

/* -- Parsing. -- */

static const char *add_value(struct setting *s, const char *text, size_t length)
{
    while (length > 0 && text[length - 1] == ' ') {
        length--;
    }
    if (length == 0 || length >= SETTING_VALUE_LEN) {
        return "a value must have 1 to 199 bytes";
    }
    if (s->n == SETTING_VALUES_MAX) {
        return "a setting takes at most 32 values";
    }

    for (size_t i = 0; i < length; i++) {
        if (iscntrl((unsigned char)text[i])) {
            return "a value has a control character";
        }
    }

    memcpy(s->values[s->n++], text, length);
    return NULL;
}

const char *setting_parse(const char *text, struct setting *ret)
{
    const size_t length = strspn(text, NAME_LETTERS);
    memset(ret, 0, sizeof *ret);
    if (isupper((unsigned char)text[length])) {
        return "the name of a setting is in lower case, as in raft.voters=3,5";
    }
    if (length == 0 || length >= SETTING_NAME_LEN || text[length] != '=') {
        return FORM;
    }
    memcpy(ret->name, text, length);

    const char *why = NULL;
    for (const char *at = text + length; *at != '\0' && why == NULL; at += strcspn(at, ",")) {
        at += 1 + strspn(at + 1, " ");
        why = add_value(ret, at, strcspn(at, ","));
    }
    return why;
}

bool setting_number(const char *value, double *ret)
{
    struct duration time = {0};
    if (number_read_duration(value, &time)) {
        *ret = (double)time.us / 1e6;
        return true;
    }

    const size_t digits = strspn(value, "0123456789.");
    *ret = strtod(value, NULL);
    return digits > 0 && strcmp(value + digits, "%") == 0;
}

/* -- Names. -- */

static bool begins_with(const char *name, const char *word)
{
    return strcspn(name, ".") == strlen(word) && strncmp(name, word, strlen(word)) == 0;
}

/* As in "slow.latency". */
static bool names_a_fault(const char *name)
{
    for (enum fault_kind kind = FAULT_NONE + 1; kind < FAULT_COUNT; kind++) {
        if (begins_with(name, fault_word(kind))) {
            return strchr(name, '.') != NULL;
        }
    }
    return false;
}

bool setting_is_of_scenario(const char *name)
{
    static const char *const keys[] = {
        "faults",         "given",      "when",         "then",    "finally", "target",
        "trigger",        "site",       "topology",     "lookups", "writes",  "link_latency",
        "link_jitter",    "raft_batch", "raft_latency", "reads",   "read",    "read_at",
        "client_timeout", "servers",    "clients",      "entries"};

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (begins_with(name, keys[i])) {
            return true;
        }
    }
    return names_a_fault(name);
}

const char *setting_short(const char *name)
{
    const char *dot = strchr(name, '.');
    if (dot == NULL || names_a_fault(name) || begins_with(name, "entries") ||
        isdigit((unsigned char)dot[1])) {
        return name;
    }
    return dot + 1;
}

/* -- Applying. -- */

/* Sections that the file lacks are added on the way. */
static const char *set_path(json_t *node, const char *name, const char *value)
{
    char path[SETTING_NAME_LEN];
    snprintf(path, sizeof path, "%s", name);

    for (char *rest = path; rest != NULL;) {
        const char *word = strsep(&rest, ".");
        uint64_t nth = 0;

        if (json_is_array(node) || number_is_whole(word)) {
            if (!number_read(word, json_array_size(node), &nth) || nth == 0 || rest == NULL) {
                return "the list has no such entry; they count from 1, as in faults.1.for";
            }
            node = json_array_get(node, nth - 1);
        } else if (!json_is_object(node)) {
            return "that field has a single value, and no fields of its own";
        } else if (rest == NULL) {
            json_object_set_new(node, word, json_text_of(value));
        } else {
            if (json_object_get(node, word) == NULL) {
                json_object_set_new(node, word, json_object());
            }
            node = json_object_get(node, word);
        }
    }
    return NULL;
}

static const char *set_faults(const json_t *faults, const char *name, const char *value)
{
    const char *why = "the scenario's list of faults has none of that kind";
    for (size_t i = 0; i < json_array_size(faults); i++) {
        json_t *fault = json_array_get(faults, i);
        if (begins_with(name, json_text_at(fault, "fault"))) {
            why = set_path(fault, strchr(name, '.') + 1, value);
        }
    }
    return why;
}

/* As in "entries.count". */
static const char *set_entries(const json_t *tree, const char *name, const char *value)
{
    static const char *const phases[] = {"given", "when", "then", "finally"};
    const char *why = "the scenario has no step `entries`";
    for (size_t phase = 0; phase < sizeof phases / sizeof phases[0]; phase++) {
        const json_t *steps = json_object_get(tree, phases[phase]);
        for (size_t i = 0; i < json_array_size(steps); i++) {
            json_t *step = json_array_get(steps, i);
            if (begins_with(name, json_text_at(step, "step"))) {
                why = set_path(step, strchr(name, '.') + 1, value);
            }
        }
    }
    return why;
}

static const char *keep_trigger(json_t *tree, const char *value)
{
    const json_t *triggers = json_object_get(tree, "triggers");
    for (size_t i = 0; i < json_array_size(triggers); i++) {
        json_t *trigger = json_array_get(triggers, i);
        if (strcmp(json_text_at(trigger, "name"), value) == 0) {
            json_object_set_new(tree, "triggers", json_pack("[O]", trigger));
            return NULL;
        }
    }
    return "the scenario has no such trigger";
}

const char *setting_apply(json_t *tree, const char *name, const char *value)
{
    if (strcmp(name, "traffic.seed") == 0 || strcmp(name, "site.traffic_seed") == 0) {
        return "each trial has its own seed, from --seeds";
    }
    if (strcmp(name, "trigger") == 0) {
        return keep_trigger(tree, value);
    }
    if (begins_with(name, "entries") && strchr(name, '.') != NULL) {
        return set_entries(tree, name, value);
    }
    if (names_a_fault(name)) {
        return set_faults(json_object_get(tree, "faults"), name, value);
    }
    return set_path(tree, name, value);
}
