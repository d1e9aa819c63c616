#include "cluster/site/import_record.h"

#include "node/base/memory.h"

#define FORMAT 1

static const char *const answer_fields[IMPORT_PLACES] = {[IMPORT_PUBLISHER] = "publisher",
                                                         [IMPORT_PG_USERS] = "pg_users",
                                                         [IMPORT_CTIMANAGERS] = "ctimanagers"};

static void add_answers(json_t *record, const struct import_answers *a)
{
    for (enum import_question q = 0; q < IMPORT_PLACES; q++) {
        if (!a->assumed[q]) {
            char text[IMPORT_TEXT_LEN];
            import_answers_text(a, q, text);
            json_object_set_new(record, answer_fields[q], json_string(text));
        }
    }

    json_object_set(record, "places", a->places);
    if (!a->assumed[IMPORT_CALLERS]) {
        json_object_set(record, "callers", a->callers);
        json_object_set_new(record, "callers_recorded", json_boolean(a->callers_recorded));
    }
}

char *import_record_text(const struct import_answers *a, const char *name_or_null,
                         const char *topology, const char *devices)
{
    json_t *servers = json_array();
    for (uint32_t i = 0; i < site_export_count(a->export, EXPORT_SERVERS); i++) {
        json_array_append_new(servers, json_string(site_export_name(a->export, EXPORT_SERVERS, i)));
    }

    const struct import_traffic *t = &a->traffic;
    json_t *record = json_pack("{s:i, s:o, s:s, s:i, s:i, s:i, s:i}", "format", FORMAT, "servers",
                               servers, "busy_hour", t->sentence, "agent_calls_mps",
                               (int)t->agent_calls_mps, "other_calls_mps", (int)t->other_calls_mps,
                               "talk_ms", (int)t->talk_ms, "ring_ms", (int)t->ring_ms);
    add_answers(record, a);
    if (name_or_null != NULL) {
        json_object_set_new(record, "name", json_string(name_or_null));
    }
    json_object_set_new(record, "topology", json_string(topology));
    json_object_set_new(record, "devices", json_string(devices));

    char *text = json_dumps(record, JSON_INDENT(1));
    memory_need(text != NULL);
    json_decref(record);
    return text;
}

static uint32_t number_in(const json_t *record, const char *field)
{
    return (uint32_t)json_integer_value(json_object_get(record, field));
}

json_t *import_record_parse(const char *text)
{
    json_t *record = json_loads(text, 0, NULL);
    if (number_in(record, "format") == FORMAT && import_record_get(record, "topology") != NULL &&
        import_record_get(record, "devices") != NULL &&
        import_record_get(record, "busy_hour") != NULL) {
        return record;
    }

    json_decref(record);
    return NULL;
}

const char *import_record_get(const json_t *record, const char *field)
{
    return json_string_value(json_object_get(record, field));
}

const char *import_record_answer(const json_t *record, enum import_question q)
{
    return q < IMPORT_PLACES ? import_record_get(record, answer_fields[q]) : NULL;
}

void import_record_recall(const json_t *record, struct import_answers *a)
{
    json_object_update(a->places, json_object_get(record, "places"));
    a->assumed[IMPORT_PLACES] = json_object_size(a->places) == 0;

    const struct name_index *trunks = &a->export->tables[EXPORT_TRUNKS].index;
    json_t *callers = json_object_get(record, "callers");
    for (void *at = json_object_iter(callers); at != NULL;
         at = json_object_iter_next(callers, at)) {
        const uint32_t row = name_index_find(trunks, json_object_iter_key(at));
        if (row != EXPORT_NONE) {
            json_object_set(a->callers, trunks->names[row], json_object_iter_value(at));
        }
    }

    a->assumed[IMPORT_CALLERS] = json_object_size(a->callers) == 0;
    a->callers_recorded = json_is_true(json_object_get(record, "callers_recorded"));

    a->traffic = (struct import_traffic){.agent_calls_mps = number_in(record, "agent_calls_mps"),
                                         .other_calls_mps = number_in(record, "other_calls_mps"),
                                         .talk_ms = number_in(record, "talk_ms"),
                                         .ring_ms = number_in(record, "ring_ms")};
    snprintf(a->traffic.sentence, CDR_SENTENCE_LEN, "%s", import_record_get(record, "busy_hour"));
}

bool import_record_fits(const json_t *record, const struct site_export *e)
{
    const json_t *servers = json_object_get(record, "servers");
    for (size_t i = 0; i < json_array_size(servers); i++) {
        const char *name = json_string_value(json_array_get(servers, i));
        if (name != NULL && site_export_find_host(e, EXPORT_SERVERS, name) != EXPORT_NONE) {
            return true;
        }
    }
    return false;
}
