#include "cluster/judge/check/history/cases.h"

#include "node/base/plural.h"

#include <stdio.h>
#include <string.h>

#define OTHER_REASONS          "other reasons"
#define EXCUSED_PER_JUDGED_MAX 19

/* The row for a reason. The last row is kept for all reasons that find no other. */
static struct cases_excused *row_of(struct cases *cases, const char *why)
{
    for (uint32_t i = 0; i < cases->reasons_n; i++) {
        if (strncmp(cases->excused[i].why, why, CASES_WHY_LEN - 1) == 0) {
            return &cases->excused[i];
        }
    }
    if (cases->reasons_n == CASES_REASONS_MAX) {
        return &cases->excused[CASES_REASONS_MAX - 1];
    }

    struct cases_excused *row = &cases->excused[cases->reasons_n++];
    const bool last = cases->reasons_n == CASES_REASONS_MAX;
    snprintf(row->why, sizeof row->why, "%s", last ? OTHER_REASONS : why);
    row->n = 0;
    return row;
}

void cases_excuse(struct cases *cases, uint64_t n, const char *why)
{
    if (n > 0) {
        row_of(cases, why)->n += n;
    }
}

const char *cases_reason(enum excuse why)
{
#define TEXT(name, text) [EXCUSE_##name] = text,
    static const char *const texts[] = {[EXCUSE_NONE] = "", EXCUSE_MAP(TEXT)};
#undef TEXT
    return texts[why];
}

bool cases_skip(struct cases *cases, enum excuse why)
{
    cases_excuse(cases, why != EXCUSE_NONE, cases_reason(why));
    return why != EXCUSE_NONE;
}

void cases_add(struct cases *sum, const struct cases *part)
{
    sum->judged += part->judged;
    for (uint32_t i = 0; i < part->reasons_n; i++) {
        cases_excuse(sum, part->excused[i].n, part->excused[i].why);
    }
}

uint64_t cases_excused(const struct cases *cases)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < cases->reasons_n; i++) {
        n += cases->excused[i].n;
    }
    return n;
}

const struct cases_excused *cases_main_reason(const struct cases *cases)
{
    const struct cases_excused *most = NULL;
    for (uint32_t i = 0; i < cases->reasons_n; i++) {
        if (most == NULL || cases->excused[i].n > most->n) {
            most = &cases->excused[i];
        }
    }
    return most;
}

bool cases_mostly_excused(const struct cases *cases)
{
    return cases_excused(cases) > cases->judged * EXCUSED_PER_JUDGED_MAX;
}

const char *cases_text(const struct cases *cases, char ret[CASES_TEXT_LEN])
{
    const uint64_t excused = cases_excused(cases);
    ret[0] = '\0';
    if (cases->judged + excused == 0) {
        return ret;
    }

    size_t n =
        (size_t)snprintf(ret, CASES_TEXT_LEN, "%llu %s judged", (unsigned long long)cases->judged,
                         plural_of(cases->judged, "case", "cases"));
    if (excused > 0) {
        n += (size_t)snprintf(ret + n, CASES_TEXT_LEN - n, ", %llu excused",
                              (unsigned long long)excused);
    }

    for (uint32_t i = 0; i < cases->reasons_n; i++) {
        const struct cases_excused *one = &cases->excused[i];
        n += (size_t)snprintf(ret + n, CASES_TEXT_LEN - n, "%s %s", i == 0 ? ":" : ";", one->why);
        if (cases->reasons_n > 1) {
            n += (size_t)snprintf(ret + n, CASES_TEXT_LEN - n, " (%llu)",
                                  (unsigned long long)one->n);
        }
    }
    return ret;
}
