#include "cluster/site/export_purpose.h"

#include <ctype.h>
#include <string.h>

#define ABBREVIATION_MAX 5

static const char *const carriers[] = {"pstn", "carrier", "cube", "cvp", "itsp", "sbc", NULL};
static const char *const services[] = {
    "voicemail",       "voice mail", "voice_mail", "voice-mail", "vm",          "unity",
    "unityconnection", "cuc",        "ucxn",       "presence",   "imp",         "cups",
    "conferenc",       "cms",        "recorder",   "recording",  "fax",         "paging",
    "vmail",           "cucxn",      "imnp",       "mediasense", "informacast", NULL};

/* Whether one word ends before `at` and another begins, also as in "TrunkCUC" and "IMPTrunk". */
static bool is_boundary(const char *at)
{
    const unsigned char before = (unsigned char)at[-1];
    const unsigned char here = (unsigned char)at[0];
    if (!isalpha(before) || !isalpha(here)) {
        return true;
    }
    return isupper(here) && (islower(before) || islower((unsigned char)at[1]));
}

/* A short word counts only as a whole: "imp" is not in "Simple". */
static bool has_word(const char *text, const char *word)
{
    const size_t length = strlen(word);
    for (const char *at = strcasestr(text, word); at != NULL; at = strcasestr(at + 1, word)) {
        const bool begins = at == text || is_boundary(at);
        if (length > ABBREVIATION_MAX || (begins && is_boundary(at + length))) {
            return true;
        }
    }
    return false;
}

static bool has_any(const char *text, const char *const *words)
{
    while (*words != NULL && !has_word(text, *words)) {
        words++;
    }
    return *words != NULL;
}

bool export_purpose_sounds_internal(const char *name, const char *description)
{
    if (has_any(name, carriers)) {
        return false;
    }
    return has_any(name, services) ||
           (has_any(description, services) && !has_any(description, carriers));
}

static bool are_service_numbers(const struct site_export *e, const json_t *patterns)
{
    for (size_t i = 0; i < json_array_size(patterns); i++) {
        if (name_index_find(&e->service_numbers, json_string_value(json_array_get(patterns, i))) ==
            EXPORT_NONE) {
            return false;
        }
    }
    return patterns != NULL;
}

void export_purpose_link(struct site_export *e)
{
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_TRUNKS); i++) {
        const char *name = site_export_name(e, EXPORT_TRUNKS, i);
        const bool routed =
            are_service_numbers(e, json_object_get(e->patterns, name)) && !has_any(name, carriers);

        if (routed || name_index_find(&e->bridge_trunks, name) != EXPORT_NONE) {
            e->tables[EXPORT_TRUNKS].rows[i].device.internal = true;
        }
    }
}
