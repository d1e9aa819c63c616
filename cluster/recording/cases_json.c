#include "cluster/recording/cases_json.h"

#include "cluster/recording/json_text.h"

json_t *cases_json_of(const struct cases *cases)
{
    json_t *reasons = json_array();
    for (uint32_t i = 0; i < cases->reasons_n; i++) {
        const struct cases_excused *one = &cases->excused[i];
        json_array_append_new(reasons, json_pack("{s:o, s:I}", "why", json_text_of(one->why),
                                                 "cases", (json_int_t)one->n));
    }

    return json_pack("{s:I, s:I, s:o}", "judged", (json_int_t)cases->judged, "excused",
                     (json_int_t)cases_excused(cases), "reasons", reasons);
}
