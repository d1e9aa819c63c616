#include "cluster/site/import_calls.h"

#include "cluster/site/export_gateways.h"
#include "cluster/site/import_agents.h"
#include "cluster/site/import_where.h"
#include "cluster/terminal/outcome.h"

#include <stdlib.h>

struct listening {
    const struct import_answers *answers;
    uint8_t *controlled, *seated, *points; /* as of import_agents.h */
    struct name_index lines;               /* the numbers of the agents' device profiles */
    json_t *callers;
};

static void gather_lines(struct listening *l)
{
    const struct site_export *e = l->answers->export;
    uint8_t *pairs = import_agents_controlled(l->answers, EXPORT_PROFILES);

    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PROFILES); i++) {
        const struct export_device *profile = &e->tables[EXPORT_PROFILES].rows[i].device;
        for (uint32_t k = 0; k < profile->numbers_n && pairs[i] != 0; k++) {
            (void)name_index_add(&l->lines, e->numbers[profile->first_number + k]);
        }
    }
    free(pairs);
}

/* A seat is only a guess, but the number of a profile follows its agent to any phone. */
static bool reached_agent(const struct listening *l, const struct cdr_parties *parties)
{
    const uint32_t phone =
        name_index_find(&l->answers->export->tables[EXPORT_PHONES].index, parties->to);
    if (phone == EXPORT_NONE) {
        return false;
    }
    if (l->lines.n == 0 || parties->number[0] == '\0') {
        return l->seated[phone] != 0;
    }
    return l->controlled[phone] != 0 ||
           name_index_find(&l->lines, site_export_number(parties->number)) != EXPORT_NONE;
}

static bool reached_point(const struct listening *l, const struct cdr_parties *parties)
{
    const uint32_t point =
        name_index_find(&l->answers->export->tables[EXPORT_POINTS].index, parties->to);
    return point != EXPORT_NONE && l->points[point] != 0;
}

static bool take_call(void *context, const struct cdr_parties *parties)
{
    const struct listening *l = context;
    const struct export_table *trunks = &l->answers->export->tables[EXPORT_TRUNKS];
    const bool agent = reached_agent(l, parties);
    const uint32_t row = name_index_find(&trunks->index, export_gateways_of_port(parties->from));

    /* Voice mail also transfers callers to agents, but they came in elsewhere. */
    if (row != EXPORT_NONE && !trunks->rows[row].device.internal &&
        (agent || l->answers->pairs_n == 0 || reached_point(l, parties))) {
        json_object_set_new(l->callers, trunks->index.names[row], json_true());
    }
    return agent;
}

static void take_result(struct import_answers *a, const struct cdr_result *result, json_t *callers)
{
    a->traffic = (struct import_traffic){.agent_calls_mps = result->agent_calls_mps,
                                         .other_calls_mps = result->other_calls_mps,
                                         .talk_ms = result->talk_ms,
                                         .ring_ms = result->ring_ms};
    cdr_sentence(result, a->traffic.sentence);

    if (json_object_size(callers) > 0 && (a->assumed[IMPORT_CALLERS] || a->callers_recorded)) {
        import_where_clear_callers(a);
        json_object_update(a->callers, callers);
        a->assumed[IMPORT_CALLERS] = false;
        a->callers_recorded = true;
    }
}

int import_calls_read(struct import_answers *a, const char *path)
{
    struct listening l = {.answers = a,
                          .controlled = import_agents_controlled(a, EXPORT_PHONES),
                          .seated = import_agents_phones(a),
                          .points = import_agents_controlled(a, EXPORT_POINTS),
                          .callers = json_object()};
    gather_lines(&l);

    struct cdr_result result;
    const int code = cdr_busy_hour(path, &(struct cdr_site){take_call, &l}, &result);
    if (code == OUTCOME_DONE) {
        take_result(a, &result, l.callers);
    }

    json_decref(l.callers);
    name_index_deinit(&l.lines);
    free(l.controlled);
    free(l.seated);
    free(l.points);
    return code;
}
