#include "cluster/judge/judgement/exercised_json.h"

#include "cluster/judge/text/json_text.h"

json_t *exercised_json(const struct exercised *x)
{
    json_t *o = json_object();
    for (enum exercised_path p = 0; p < EXERCISED_PATHS; p++) {
        json_object_set_new(o, exercised_key(p), json_integer((json_int_t)x->count[p]));
    }
    return o;
}

json_t *exercised_json_never(const struct exercised *x, const struct topology *t, bool trimmed)
{
    const char *before = trimmed ? "Never happened since the last trim:" : "Never happened:";
    json_t *text = json_string("");

    for (enum exercised_path p = 0; p < EXERCISED_PATHS; p++) {
        /* Without a new term there was no election either, which says enough. */
        if (x->count[p] == 0 && p != EXERCISED_TERMS && exercised_applies(p, t)) {
            json_text_add(text, "%s %s", before, exercised_label(p));
            before = ",";
        }
    }

    if (json_string_length(text) > 0) {
        json_text_add(text, ".");
    }
    return text;
}
