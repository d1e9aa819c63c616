#include "cluster/study/sweep/sweep_labels.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/study/sweep/sweep_doubts.h"
#include "cluster/terminal/text.h"
#include "node/base/number.h"

#include <ctype.h>

#define DECIMAL "0123456789."

/* -- Times. -- */

static bool is_time(const char *value)
{
    struct duration time = {0};
    return number_read_duration(value + strspn(value, "+-"), &time);
}

static bool is_bare(const char *value)
{
    return is_time(value) && value[strspn(value, "+-" DECIMAL)] == '\0';
}

/* Only the loaders know the type of a field, so they are asked whether it takes a unit. */
static bool takes_seconds(const struct variant *v, const json_t *tree, const char *name)
{
    char ignored[SWEEP_WHY_LEN];
    struct variant probe = {.settings = json_deep_copy(v->settings)};
    json_text_add(json_object_get(probe.settings, name), "s");

    outcome_capture(ignored, sizeof ignored);
    const int code = variant_make(&probe, tree, EXPERIMENT_NO_FORMULA, MEASURES);
    outcome_capture(NULL, 0);

    variant_deinit(&probe);
    return code == OUTCOME_DONE;
}

/* "150 MS" becomes "150ms". */
static void spell_time(char *label)
{
    char *end = label;
    for (const char *c = label; *c != '\0'; c++) {
        if (*c != ' ') {
            *end++ = (char)tolower((unsigned char)*c);
        }
    }
    *end = '\0';
}

/* The first row with this value of the axis. */
static const struct variant *variant_of(const struct sweep_part *part, uint32_t axis, uint32_t nth)
{
    return &part->rows[axis == 0 ? nth : nth * part->axes[0].n].variant;
}

static void label_times(struct sweep *s, struct sweep_part *part, uint32_t axis, const json_t *tree)
{
    const struct setting *written = &part->axes[axis];
    bool some_unit = false;
    for (uint32_t i = 0; i < written->n; i++) {
        if (is_time(written->values[i]) && !is_bare(written->values[i])) {
            spell_time(part->shown[axis].values[i]);
            some_unit = true;
        }
    }

    for (uint32_t i = 0; i < written->n; i++) {
        const char *value = written->values[i];
        if (!is_bare(value) || !takes_seconds(variant_of(part, axis, i), tree, written->name)) {
            continue;
        }

        text_add(part->shown[axis].values[i], SETTING_VALUE_LEN, "s");
        if (some_unit && strtod(value, NULL) != 0) {
            sweep_doubts_add(s, "%s=%s has no unit, so it means seconds; give each value its unit",
                             written->name, value);
        }
    }
}

/* -- Counts. -- */

/* The count that the processes use in place of the setting's, such as the default for 0; or "". */
static const char *replacement_of(const struct variant *v, const char *name)
{
    const char *in_force = json_text_at(v->in_force, name);
    uint64_t asked = 0;
    uint64_t used = 0;

    const bool are_counts = number_read(json_text_at(v->settings, name), UINT64_MAX, &asked) &&
                            number_read(in_force, UINT64_MAX, &used);
    return are_counts && asked != used ? in_force : "";
}

static void label_count(struct sweep_part *part, uint32_t axis, uint32_t nth)
{
    const char *name = part->axes[axis].name;
    const char *used = replacement_of(variant_of(part, axis, nth), name);

    /* A label stands for all rows with its value. */
    for (const struct sweep_row *row = part->rows; row < part->rows + part->rows_n; row++) {
        if (row->at[axis] == nth && strcmp(replacement_of(&row->variant, name), used) != 0) {
            return;
        }
    }

    if (used[0] != '\0') {
        text_add(part->shown[axis].values[nth], SETTING_VALUE_LEN, " (plays %s)", used);
    }
}

static void doubt_counts(struct sweep *s, const struct variant *v)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_object_foreach(v->settings, name, value)
    {
        if (replacement_of(v, name)[0] != '\0') {
            sweep_doubts_add(s, "%s=%s is played as %s in the topology '%s'", name,
                             json_string_value(value), replacement_of(v, name),
                             json_text_at(v->conditions, "topology"));
        }
    }
}

void sweep_labels_make(struct sweep *s, struct sweep_part *part, const json_t *tree)
{
    for (uint32_t axis = 0; axis < part->axes_n; axis++) {
        part->shown[axis] = part->axes[axis];
        label_times(s, part, axis, tree);

        for (uint32_t i = 0; i < part->axes[axis].n; i++) {
            label_count(part, axis, i);
        }
    }

    for (uint32_t i = 0; i < part->rows_n; i++) {
        doubt_counts(s, &part->rows[i].variant);
    }
}
