#include "cluster/lab/query/run_time.h"

#include "cluster/judge/store/line.h"
#include "node/base/nearest.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define WORD_LEN   16
#define DATE_LEN   19 /* 2026-11-23T20:15:00 */
#define MINUTES_US INT64_C(60000000)
#define DIGITS_MAX 6 /* before the point, and after it */

static const char *const origins[] = {
    [RUN_TIME_BEGIN] = "begin", [RUN_TIME_FAULT] = "fault", [RUN_TIME_END] = "end"};
#define ORIGINS_N (sizeof origins / sizeof origins[0])

/* Parse a time zone ("", "Z", "+01:00") into its offset from UTC. */
static bool zone(const char *text, int64_t *ret_us)
{
    unsigned hours = 0;
    unsigned minutes = 0;
    int n = 0;
    *ret_us = 0;
    if (text[0] == '\0' || ((text[0] == 'Z' || text[0] == 'z') && text[1] == '\0')) {
        return true;
    }

    if ((text[0] != '+' && text[0] != '-') ||
        sscanf(text + 1, "%2u:%2u%n", &hours, &minutes, &n) != 2 || n != 5 || text[6] != '\0' ||
        hours > 23 || minutes > 59) {
        return false;
    }

    *ret_us = (int64_t)(hours * 60 + minutes) * MINUTES_US * (text[0] == '-' ? -1 : 1);
    return true;
}

static enum err wall(const char *text, struct run_time *ret)
{
    int64_t us = 0;
    int64_t zone_us = 0;
    if (strlen(text) < DATE_LEN || line_wall(text, &us) != ERR_OK) {
        return ERR_INVALID;
    }

    const char *rest = text + DATE_LEN;
    if (*rest == '.') {
        rest += 1 + strspn(rest + 1, "0123456789");
    }
    if (!zone(rest, &zone_us)) {
        return ERR_INVALID;
    }

    *ret = (struct run_time){RUN_TIME_WALL, us - zone_us};
    return ERR_OK;
}

/* Parse the origin ("begin", "fault", "end") at the start of `text`; `*ret_n` is its length. */
static enum err origin(const char *text, size_t *ret_n, enum run_time_origin *ret,
                       const char **ret_likely)
{
    char word[WORD_LEN];
    size_t n = 0;
    while (isalpha((unsigned char)text[n])) {
        n++;
    }
    snprintf(word, sizeof word, "%.*s", (int)n, text);

    *ret_n = n;
    *ret = RUN_TIME_BEGIN;
    if (n == 0) {
        return ERR_OK;
    }

    struct nearest near = nearest_to(word);
    for (size_t i = 0; i < ORIGINS_N; i++) {
        nearest_offer(&near, origins[i]);
        if (strcmp(origins[i], word) == 0) {
            *ret = (enum run_time_origin)i;
            return ERR_OK;
        }
    }
    *ret_likely = nearest_likely(&near);
    return ERR_UNKNOWN;
}

/* Parse a duration ("12.5s", "300ms", "2m", "12.5") into microseconds. */
static bool duration(const char *text, int64_t *ret_us)
{
    static const struct {
        const char *unit;
        int64_t us;
    } units[] = {{"", 1000000}, {"s", 1000000}, {"ms", 1000}, {"m", MINUTES_US}};
    const size_t whole_n = strspn(text, "0123456789");
    const bool dot = text[whole_n] == '.';
    size_t part_n = 0;
    const char *unit = text + whole_n;
    if (dot) {
        part_n = strspn(unit + 1, "0123456789");
        unit += 1 + part_n;
    }
    if (whole_n == 0 || whole_n > DIGITS_MAX || part_n > DIGITS_MAX || (dot && part_n == 0)) {
        return false;
    }

    int64_t scaled = 0; /* the number without its point: its value is scaled / scale */
    int64_t scale = 1;
    for (const char *c = text; c < unit; c++) {
        if (*c != '.') {
            scaled = scaled * 10 + (*c - '0');
        }
    }
    for (size_t i = 0; i < part_n; i++) {
        scale *= 10;
    }

    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (strcmp(unit, units[i].unit) == 0) {
            *ret_us = scaled / scale * units[i].us + scaled % scale * units[i].us / scale;
            return true;
        }
    }
    return false;
}

enum err run_time_parse(const char *text, struct run_time *ret_moment, const char **ret_likely)
{
    int64_t after = 0;
    enum run_time_origin from = RUN_TIME_BEGIN;
    size_t n = 0;
    *ret_likely = NULL;
    if (wall(text, ret_moment) == ERR_OK) {
        return ERR_OK;
    }

    TRY(origin(text, &n, &from, ret_likely));

    bool minus = text[n] == '-';
    bool sign = minus || text[n] == '+';
    const char *rest = text + n + (sign ? 1 : 0);
    bool whole = n > 0 && text[n] == '\0'; /* the origin itself */
    if (!whole && ((n > 0 && !sign) || !duration(rest, &after))) {
        return ERR_INVALID;
    }

    *ret_moment = (struct run_time){from, minus ? -after : after};
    return ERR_OK;
}
