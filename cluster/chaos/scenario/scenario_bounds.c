#include "cluster/chaos/scenario/scenario_bounds.h"

#include "node/base/number.h"

#define FIELD(field, key) \
    CYAML_FIELD_STRING(key, CYAML_FLAG_OPTIONAL, struct scenario_bounds, field, 1),
const cyaml_schema_field_t scenario_bounds_fields[] = {TIMINGS_MAP(FIELD) CYAML_FIELD_END};

static const char *text_of(const struct scenario_bounds *bounds, const cyaml_schema_field_t *field)
{
    return (const char *)bounds + field->data_offset;
}

void scenario_bounds_judge(struct yaml_file *f, const struct scenario_bounds *bounds)
{
    for (const cyaml_schema_field_t *k = scenario_bounds_fields; k->key != NULL; k++) {
        const char *text = text_of(bounds, k);
        uint64_t ms = 0;
        if (text[0] != '\0' && !number_read(text, INT32_MAX, &ms)) {
            yaml_file_complain(f, yaml_file_at(f, "at_most.%s", k->key), "for example 800",
                               "%s '%s' is not a whole number of milliseconds, without a unit",
                               k->key, text);
        }
    }
}

void scenario_bounds_print(FILE *out, const struct scenario_bounds *bounds)
{
    bool has_any = false;
    for (const cyaml_schema_field_t *k = scenario_bounds_fields; k->key != NULL; k++) {
        if (text_of(bounds, k)[0] != '\0') {
            fprintf(out, "%s%s: %s", has_any ? ", " : "at_most: {", k->key, text_of(bounds, k));
            has_any = true;
        }
    }
    if (has_any) {
        fputs("}\n", out);
    }
}

json_t *scenario_bounds_json(const struct scenario_bounds *of_file, const json_t *given)
{
    json_t *all = given != NULL ? json_deep_copy(given) : json_object();
    for (const cyaml_schema_field_t *k = scenario_bounds_fields; k->key != NULL; k++) {
        uint64_t ms = 0;
        if (json_object_get(all, k->key) == NULL &&
            number_read(text_of(of_file, k), INT32_MAX, &ms)) {
            json_object_set_new(all, k->key, json_integer((json_int_t)ms));
        }
    }

    if (json_object_size(all) == 0) {
        json_decref(all);
        return NULL;
    }
    return all;
}

struct scenario_bounds scenario_bounds_of(const json_t *bounds)
{
    struct scenario_bounds all = {.detect = ""};
    for (const cyaml_schema_field_t *k = scenario_bounds_fields; k->key != NULL; k++) {
        const json_t *ms = json_object_get(bounds, k->key);
        if (ms != NULL) {
            snprintf((char *)&all + k->data_offset, sizeof all.detect, "%lld",
                     (long long)json_integer_value(ms));
        }
    }
    return all;
}
