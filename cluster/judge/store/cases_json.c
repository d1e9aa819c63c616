#include "cluster/judge/store/cases_json.h"

#include "cluster/judge/text/json_text.h"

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

bool cases_json_read(json_t *o, struct cases *ret)
{
    json_int_t n = 0;
    json_t *reasons = NULL;
    if (json_unpack(o, "{s:I, s:o}", "judged", &n, "reasons", &reasons) != 0 || n < 0) {
        return false;
    }
    *ret = (struct cases){.judged = (uint64_t)n};

    for (size_t i = 0; i < json_array_size(reasons); i++) {
        const char *why = NULL;
        if (json_unpack(json_array_get(reasons, i), "{s:s, s:I}", "why", &why, "cases", &n) != 0 ||
            n < 0) {
            return false;
        }
        cases_excuse(ret, (uint64_t)n, why);
    }
    return true;
}
