#include "cluster/lab/fault/fault_params.h"

#include "node/base/err.h"
#include "node/base/number.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

enum unit { UNIT_TIME, UNIT_SHARE, UNIT_BITS, UNIT_BYTES };

#define ROW(name, word, unit, least, most, takes) {#word, takes, least, most, UNIT_##unit},
static const struct {
    const char *word, *takes;
    int64_t least, most;
    enum unit unit;
} rows[FAULT_PARAMS_PARTS] = {FAULT_PARAMS_MAP(ROW)};

const char *fault_params_word(enum fault_params_part part)
{
    return rows[part].word;
}

const char *fault_params_takes(enum fault_params_part part)
{
    return rows[part].takes;
}

unsigned fault_params_parts(enum fault_kind kind)
{
    static const unsigned parts[FAULT_COUNT] = {
        [FAULT_SLOW] = 1u << FAULT_PARAMS_LATENCY | 1u << FAULT_PARAMS_JITTER |
                       1u << FAULT_PARAMS_LOSS | 1u << FAULT_PARAMS_RATE,
        [FAULT_DISK_SLOW] = 1u << FAULT_PARAMS_LATENCY,
        [FAULT_CLOCK] = 1u << FAULT_PARAMS_SKEW,
        [FAULT_STARVE_CPU] = 1u << FAULT_PARAMS_CPU,
        [FAULT_STARVE_MEMORY] = 1u << FAULT_PARAMS_MEMORY};
    return parts[kind];
}

static bool read_time(const char *text, int64_t *ret)
{
    struct duration time = {0};
    bool has_sign = text[0] == '-' || text[0] == '+';
    bool known = number_read_duration(has_sign ? text + 1 : text, &time);
    *ret = text[0] == '-' ? -time.us : time.us;
    return known;
}

static bool read_amount(const char *text, enum unit unit, int64_t *ret)
{
    static const struct {
        enum unit unit;
        const char *ending;
        int64_t times;
    } endings[] = {{UNIT_SHARE, "%", 1000},      {UNIT_BITS, "kbit", 1000},
                   {UNIT_BITS, "mbit", 1000000}, {UNIT_BITS, "gbit", 1000000000},
                   {UNIT_BYTES, "", 1},          {UNIT_BYTES, "k", 1 << 10},
                   {UNIT_BYTES, "m", 1 << 20},   {UNIT_BYTES, "g", 1 << 30}};

    char number[FAULT_PARAMS_LEN];
    uint32_t thousandths = 0;
    size_t n = strspn(text, "0123456789.");
    if (n >= sizeof number) {
        return false;
    }
    snprintf(number, sizeof number, "%.*s", (int)n, text);

    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        if (endings[i].unit == unit && strcasecmp(endings[i].ending, text + n) == 0 &&
            number_read_rate(number, &thousandths)) {
            *ret = thousandths * endings[i].times / 1000;
            return true;
        }
    }
    return false;
}

static bool read_part(enum fault_params_part part, const char *text, int64_t *ret)
{
    if (strlen(text) >= FAULT_PARAMS_LEN) {
        return false;
    }

    enum unit unit = rows[part].unit;
    bool parsed = false;
    if (unit == UNIT_TIME) {
        parsed = read_time(text, ret);
    } else {
        parsed = read_amount(text, unit, ret);
    }

    return parsed && *ret >= rows[part].least && *ret <= rows[part].most;
}

bool fault_params_set(struct fault_params *params, enum fault_params_part part, const char *text)
{
    int64_t value = 0;
    if (!read_part(part, text, &value)) {
        return false;
    }

    memcpy(params->of[part], text, strlen(text) + 1);
    return true;
}

int64_t fault_params_value(const struct fault_params *params, enum fault_params_part part)
{
    int64_t value = 0;
    return read_part(part, params->of[part], &value) ? value : 0;
}

struct fault_amounts fault_params_amounts(const struct fault_params *params)
{
    int64_t of[FAULT_PARAMS_PARTS];
    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        of[p] = fault_params_value(params, p);
    }

    /* A fault has at most one of the four that make `amount`. */
    return (struct fault_amounts){.amount = of[FAULT_PARAMS_LATENCY] + of[FAULT_PARAMS_SKEW] +
                                            of[FAULT_PARAMS_CPU] + of[FAULT_PARAMS_MEMORY],
                                  .jitter_us = (int32_t)of[FAULT_PARAMS_JITTER],
                                  .loss_ppm =
                                      (int32_t)(of[FAULT_PARAMS_LOSS] * 1000000 / FAULT_PARAMS_ALL),
                                  .rate_kbit = (int32_t)(of[FAULT_PARAMS_RATE] / 1000)};
}

/* Times of whole seconds are spelt so, which keeps a skew of a year short enough. */
static void spell(enum unit unit, int64_t value, char *ret, size_t size)
{
    switch (unit) {
    case UNIT_TIME:
        if (value % 1000000 == 0) {
            snprintf(ret, size, "%llds", (long long)(value / 1000000));
        } else {
            snprintf(ret, size, "%.15gms", (double)value / 1000);
        }
        return;
    case UNIT_SHARE:
        snprintf(ret, size, "%.15g%%", (double)value / 1000);
        return;
    case UNIT_BITS:
        snprintf(ret, size, "%.15gmbit", (double)value / 1000000);
        return;
    case UNIT_BYTES:
        snprintf(ret, size, "%lldk", (long long)(value / 1024));
        return;
    }
    UNREACHABLE("there is no other unit");
}

struct fault_params fault_params_of(enum fault_kind kind, const struct fault_amounts *a)
{
    const int64_t of[FAULT_PARAMS_PARTS] = {[FAULT_PARAMS_LATENCY] = a->amount,
                                            [FAULT_PARAMS_JITTER] = a->jitter_us,
                                            [FAULT_PARAMS_LOSS] =
                                                (int64_t)a->loss_ppm * FAULT_PARAMS_ALL / 1000000,
                                            [FAULT_PARAMS_RATE] = (int64_t)a->rate_kbit * 1000,
                                            [FAULT_PARAMS_SKEW] = a->amount,
                                            [FAULT_PARAMS_CPU] = a->amount,
                                            [FAULT_PARAMS_MEMORY] = a->amount};

    struct fault_params params = {{""}};
    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        char text[FAULT_PARAMS_TEXT_LEN];
        spell(rows[p].unit, of[p], text, sizeof text);
        if ((fault_params_parts(kind) >> p & 1) != 0 && (of[p] != 0 || kind != FAULT_SLOW)) {
            (void)fault_params_set(&params, p, text);
        }
    }
    return params;
}

const char *fault_params_text(const struct fault_params *params, char ret[FAULT_PARAMS_TEXT_LEN])
{
    static_assert(FAULT_PARAMS_PARTS * (FAULT_PARAMS_LEN + 1) < FAULT_PARAMS_TEXT_LEN,
                  "all parts fit");
    char *end = ret;
    *end = '\0';
    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        if (params->of[p][0] != '\0') {
            end = stpcpy(stpcpy(end, p == FAULT_PARAMS_JITTER ? " ~" : " "), params->of[p]);
        }
    }
    return ret;
}
