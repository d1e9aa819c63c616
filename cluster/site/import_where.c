#include "cluster/site/import_where.h"

#include "cluster/terminal/text.h"
#include "node/base/memory.h"

#include <strings.h>

#define PLACES_FORM "write one place for all servers, or SERVER=PLACE,SERVER=PLACE"

static char *trim(char *text)
{
    text += strspn(text, " \t,");
    for (size_t n = strlen(text); n > 0 && strchr(" \t,", text[n - 1]) != NULL; n--) {
        text[n - 1] = '\0';
    }
    return text;
}

/* -- Places -- */

static uint32_t sides_of(const struct import_answers *a)
{
    return a->pairs_n > 0 ? 2 * a->pairs_n + 2 : 0;
}

void import_where_side(const struct import_answers *a, uint32_t nth, char ret[NAME_LEN])
{
    const char side = "ab"[nth % 2];
    if (nth / 2 == a->pairs_n) {
        snprintf(ret, NAME_LEN, "icm%c", side);
    } else if (nth < 2) {
        snprintf(ret, NAME_LEN, "pg%c", side);
    } else {
        snprintf(ret, NAME_LEN, "pg%u%c", nth / 2 + 1, side);
    }
}

/* The full name of a server or a side, which may be in `room`. NULL: `ret_why` has the choices. */
static const char *full_name(const struct import_answers *a, const char *name, char room[NAME_LEN],
                             char *ret_why)
{
    uint32_t server = 0;
    if (import_answers_server(a->export, name, &server, ret_why)) {
        return site_export_name(a->export, EXPORT_SERVERS, server);
    }

    for (uint32_t i = 0; i < sides_of(a); i++) {
        import_where_side(a, i, room);
        if (strcasecmp(room, name) == 0) {
            return room;
        }
        text_add(ret_why, IMPORT_TEXT_LEN, ", %s", room);
    }
    return NULL;
}

static void gather_places(const struct site_export *e, struct name_index *places)
{
    static const enum export_kind kinds[] = {EXPORT_PHONES, EXPORT_TRUNKS};
    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        for (uint32_t i = 0; i < site_export_count(e, kinds[k]); i++) {
            const char *place = site_export_place(e, kinds[k], i);
            if (place[0] != '\0') {
                (void)name_index_add(places, place);
            }
        }
    }
}

/* Only a place of the export may contain a separator. Elsewhere it shows a list in a wrong form. */
static bool check_place(const struct site_export *e, const char *place, char *ret_why)
{
    struct name_index known = {0};
    gather_places(e, &known);
    const bool is_known = name_index_find(&known, place) != EXPORT_NONE;
    name_index_deinit(&known);

    char clean[EXPORT_TEXT_LEN];
    const bool is_text = strcmp(site_export_clean(place, clean), place) == 0;
    if (is_known || (is_text && place[0] != '\0' && strpbrk(place, ",;:=") == NULL)) {
        return true;
    }

    snprintf(ret_why, IMPORT_TEXT_LEN, "'%s' cannot be a place; " PLACES_FORM, clean);
    return false;
}

static bool place_all(const struct import_answers *a, const char *place, json_t *places,
                      char *ret_why)
{
    if (!check_place(a->export, place, ret_why)) {
        return false;
    }

    for (uint32_t i = 0; i < site_export_count(a->export, EXPORT_SERVERS); i++) {
        json_object_set_new(places, site_export_name(a->export, EXPORT_SERVERS, i),
                            json_string(place));
    }
    for (uint32_t i = 0; i < sides_of(a); i++) {
        char side[NAME_LEN];
        import_where_side(a, i, side);
        json_object_set_new(places, side, json_string(place));
    }
    return true;
}

/* Cut `place` at the last comma before the next `=`. Returns what follows, or NULL. */
static char *cut_place(char *place)
{
    const char *equals = strchr(place, '=');
    char *comma = equals != NULL ? memrchr(place, ',', (size_t)(equals - place)) : NULL;
    if (comma == NULL) {
        return NULL;
    }

    *comma = '\0';
    return comma + 1;
}

static bool place_each(const struct import_answers *a, char *list, json_t *places, char *ret_why)
{
    while (list != NULL) {
        char *place = strchr(list, '=');
        ASSERT(place != NULL);
        *place++ = '\0';

        char room[NAME_LEN];
        const char *name = full_name(a, trim(list), room, ret_why);
        list = cut_place(place);
        place = trim(place);
        if (name == NULL || !check_place(a->export, place, ret_why)) {
            return false;
        }
        if (json_object_get(places, name) != NULL) {
            snprintf(ret_why, IMPORT_TEXT_LEN, "'%s' is there twice", name);
            return false;
        }
        json_object_set_new(places, name, json_string(place));
    }
    return true;
}

bool import_where_take_places(struct import_answers *a, const char *answer, char *ret_why)
{
    char *list = memory_string(answer);
    json_t *places = json_object();
    bool valid = false;
    if (strchr(list, '=') == NULL) {
        valid = place_all(a, trim(list), places, ret_why);
    } else {
        valid = place_each(a, list, places, ret_why);
    }

    if (valid) {
        json_object_update(a->places, places);
    }
    json_decref(places);
    free(list);
    return valid;
}

void import_where_list_places(const struct site_export *e, char list[IMPORT_TEXT_LEN])
{
    struct name_index places = {0};
    gather_places(e, &places);

    for (uint32_t listed = 0; listed < places.n;) {
        import_answers_list(list, &listed, places.names[listed]);
    }
    name_index_deinit(&places);
}

/* -- Callers -- */

void import_where_clear_callers(struct import_answers *a)
{
    for (uint32_t i = 0; i < site_export_count(a->export, EXPORT_TRUNKS); i++) {
        json_object_set_new(a->callers, site_export_name(a->export, EXPORT_TRUNKS, i),
                            json_false());
    }
}

bool import_where_callers_guessed(const struct import_answers *a)
{
    return a->assumed[IMPORT_CALLERS] ||
           json_object_size(a->callers) < site_export_count(a->export, EXPORT_TRUNKS);
}

static bool take_caller(struct import_answers *a, const char *name, char *ret_why)
{
    const uint32_t row = site_export_find_host(a->export, EXPORT_TRUNKS, name);
    if (row != EXPORT_NONE) {
        json_object_set_new(a->callers, site_export_name(a->export, EXPORT_TRUNKS, row),
                            json_true());
        return true;
    }

    char choices[IMPORT_TEXT_LEN];
    import_answers_choices(a, IMPORT_CALLERS, choices);
    snprintf(ret_why, IMPORT_TEXT_LEN, "'%.255s' is not one of the trunks and gateways: ", name);
    text_add(ret_why, IMPORT_TEXT_LEN, "%s", choices[0] != '\0' ? choices : "the export has none");
    return false;
}

bool import_where_take_callers(struct import_answers *a, const char *answer, char *ret_why)
{
    char *list = memory_string(answer);
    bool valid = true;
    import_where_clear_callers(a);
    a->callers_recorded = false;

    for (char *rest = trim(list); rest != NULL && valid;) {
        valid = take_caller(a, trim(strsep(&rest, ",")), ret_why);
    }
    free(list);
    return valid;
}

bool import_where_brings_callers(const struct import_answers *a, uint32_t row)
{
    const json_t *answer =
        json_object_get(a->callers, site_export_name(a->export, EXPORT_TRUNKS, row));
    const bool guessed = a->assumed[IMPORT_CALLERS] || answer == NULL;
    if ((guessed || a->callers_recorded) && a->settled_callers != NULL && a->settled_callers[row]) {
        return true;
    }

    if (guessed) {
        return !a->export->tables[EXPORT_TRUNKS].rows[row].device.internal;
    }
    return json_is_true(answer);
}

uint32_t import_where_list_gateways(const struct import_answers *a, bool with_callers,
                                    char list[IMPORT_TEXT_LEN])
{
    uint32_t listed = 0;
    for (uint32_t i = 0; i < site_export_count(a->export, EXPORT_TRUNKS); i++) {
        if (import_where_brings_callers(a, i) == with_callers) {
            import_answers_list(list, &listed, site_export_name(a->export, EXPORT_TRUNKS, i));
        }
    }
    return listed;
}
