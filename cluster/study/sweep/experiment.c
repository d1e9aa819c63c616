#include "cluster/study/sweep/experiment.h"

#include "cluster/study/sweep/setting.h"
#include "node/base/memory.h"
#include "node/base/number.h"
#include "node/config/yaml_schema.h"

#define MAYBE    CYAML_FLAG_OPTIONAL
#define COUNT(a) ((uint32_t)(sizeof(a) / sizeof(a)[0]))
#define LIST(type, key, max)                                                                     \
    CYAML_FIELD_SEQUENCE(#key, CYAML_FLAG_POINTER | MAYBE, struct type, key.at, &line_schema, 1, \
                         max)

static const cyaml_strval_t formulas[] = {{"election", EXPERIMENT_ELECTION},
                                          {"round_trip", EXPERIMENT_ROUND_TRIP},
                                          {"read", EXPERIMENT_READ},
                                          {"load", EXPERIMENT_LOAD},
                                          {"catch_up", EXPERIMENT_CATCH_UP}};
static const cyaml_strval_t stats[] = {{"mean", MEASURE_MEAN},
                                       {"median", MEASURE_P50},
                                       {"p99", MEASURE_P99},
                                       {"p99.9", MEASURE_P999},
                                       {"worst", MEASURE_MAX}};

static const cyaml_schema_value_t line_schema = {
    CYAML_VALUE_STRING(CYAML_FLAG_DEFAULT, char[EXPERIMENT_LINE_LEN], 1, EXPERIMENT_LINE_LEN - 1)};

static const cyaml_schema_field_t published_fields[] = {
    CYAML_FIELD_STRING("at", CYAML_FLAG_DEFAULT, struct experiment_published, at, 1),
    CYAML_FIELD_ENUM("stat", CYAML_FLAG_STRICT, struct experiment_published, stat, stats,
                     COUNT(stats)),
    CYAML_FIELD_STRING("value", CYAML_FLAG_DEFAULT, struct experiment_published, value, 1),
    CYAML_FIELD_BOOL("or_more", MAYBE, struct experiment_published, or_more), CYAML_FIELD_END};
static const cyaml_schema_value_t published_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct experiment_published, published_fields)};

static const cyaml_schema_field_t part_fields[] = {
    CYAML_FIELD_STRING("title", MAYBE, struct experiment_part, title, 1),
    CYAML_FIELD_STRING("text", MAYBE, struct experiment_part, text, 1),
    LIST(experiment_part, set, EXPERIMENT_LIST_MAX),
    LIST(experiment_part, vary, EXPERIMENT_AXES_MAX),
    LIST(experiment_part, along, EXPERIMENT_LIST_MAX),
    LIST(experiment_part, fails, EXPERIMENT_LIST_MAX),
    LIST(experiment_part, labels, SETTING_VALUES_MAX),
    CYAML_FIELD_STRING("source", MAYBE, struct experiment_part, source, 1),
    CYAML_FIELD_SEQUENCE("published", CYAML_FLAG_POINTER | MAYBE, struct experiment_part, published,
                         &published_schema, 1, EXPERIMENT_LIST_MAX),
    CYAML_FIELD_END};
static const cyaml_schema_value_t part_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct experiment_part, part_fields)};

static const cyaml_schema_field_t fields[] = {
    CYAML_FIELD_UINT("trials", MAYBE, struct experiment, trials),
    CYAML_FIELD_ENUM("formula", CYAML_FLAG_STRICT | MAYBE, struct experiment, formula, formulas,
                     COUNT(formulas)),
    LIST(experiment, figures, MEASURES),
    LIST(experiment, set, EXPERIMENT_LIST_MAX),
    CYAML_FIELD_SEQUENCE("parts", CYAML_FLAG_POINTER | MAYBE, struct experiment, parts,
                         &part_schema, 1, EXPERIMENT_PARTS_MAX),
    CYAML_FIELD_END};
static const cyaml_schema_value_t schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct experiment, fields)};

int64_t experiment_value(const struct experiment_published *p)
{
    uint32_t thousandths = 0;
    if (!number_read_rate(p->value, &thousandths)) {
        return MEASURE_NONE;
    }
    return thousandths;
}

/* Each setting must have `values` values, unless that is 0. */
static void check_settings(struct yaml_file *f, const char *path, const char *key,
                           const struct experiment_list *list, uint32_t values)
{
    for (uint32_t i = 0; i < list->at_count; i++) {
        struct setting s;
        const yaml_node_t *at = yaml_file_at(f, "%s.%s[%u]", path, key, i);
        const char *why = setting_parse(list->at[i], &s);

        if (why != NULL) {
            yaml_file_complain(f, at, "in quotes, as \"raft.voters=3,5\"", "%s", why);
        } else if (values != 0 && s.n != values) {
            yaml_file_complain(f, at, NULL, "%s needs %u values here, and has %u", s.name, values,
                               s.n);
        }
    }
}

static void check_published(struct yaml_file *f, const char *path,
                            const struct experiment_part *part, const struct setting *varied)
{
    for (uint32_t i = 0; i < part->published_count; i++) {
        const struct experiment_published *p = &part->published[i];
        const yaml_node_t *at = yaml_file_at(f, "%s.published[%u]", path, i);
        bool is_varied = false;
        for (uint32_t k = 0; k < varied->n; k++) {
            is_varied = is_varied || strcmp(varied->values[k], p->at) == 0;
        }

        if (!is_varied || part->vary.at_count != 1) {
            yaml_file_complain(f, at, "add the value to `vary`, or delete this entry",
                               "the part must vary one setting, with the value '%s'", p->at);
        } else if (experiment_value(p) == MEASURE_NONE) {
            yaml_file_complain(f, at, "write it without the figure's unit",
                               "value '%s' is not a number", p->value);
        }
    }
}

static void check_part(struct yaml_file *f, const struct experiment_part *part, uint32_t i)
{
    char path[EXPERIMENT_WORD_LEN];
    struct setting first = {.n = 1};
    snprintf(path, sizeof path, "sweep.parts[%u]", i);

    check_settings(f, path, "set", &part->set, 1);
    check_settings(f, path, "vary", &part->vary, 0);
    if (part->vary.at_count > 0 && setting_parse(part->vary.at[0], &first) != NULL) {
        return;
    }

    check_settings(f, path, "along", &part->along, first.n);
    check_published(f, path, part, &first);
    if (part->labels.at_count != 0 && part->labels.at_count != first.n) {
        yaml_file_complain(f, yaml_file_at(f, "%s.labels", path), NULL,
                           "each value of the first varied setting needs one label");
    }
}

static void check_figures(struct yaml_file *f, const struct experiment_list *figures)
{
    for (uint32_t i = 0; i < figures->at_count; i++) {
        char hint[EXPERIMENT_LINE_LEN];
        struct nearest near = nearest_to(figures->at[i]);
        if (measure_find(&near) == MEASURES) {
            yaml_file_complain(f, yaml_file_at(f, "sweep.figures[%u]", i),
                               yaml_file_hint(&near, hint, sizeof hint), "there is no figure '%s'",
                               near.word);
        }
    }
}

enum err experiment_read(struct yaml_file *f, struct experiment **ret)
{
    if (yaml_file_at(f, "sweep") == yaml_document_get_root_node(&f->document)) {
        *ret = memory_new(1, sizeof **ret);
        return ERR_OK;
    }

    void *data = NULL;
    TRY(yaml_schema_read_field(f, "sweep", &schema, &data));
    const struct experiment *e = *ret = data;

    check_figures(f, &e->figures);
    check_settings(f, "sweep", "set", &e->set, 1);
    for (uint32_t i = 0; i < e->parts_count; i++) {
        check_part(f, &e->parts[i], i);
    }
    return f->faults == 0 ? ERR_OK : ERR_INVALID;
}

void experiment_free(struct experiment **e)
{
    yaml_schema_free(&schema, *e);
    *e = NULL;
}
