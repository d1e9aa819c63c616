#include "cluster/fault/dose.h"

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
} rows[DOSE_PARTS] = {DOSE_MAP(ROW)};

const char *dose_word(enum dose_part part)
{
    return rows[part].word;
}

const char *dose_takes(enum dose_part part)
{
    return rows[part].takes;
}

unsigned dose_parts(enum fault_kind kind)
{
    static const unsigned parts[FAULT_COUNT] = {
        [FAULT_SLOW] = 1u << DOSE_LATENCY | 1u << DOSE_JITTER | 1u << DOSE_LOSS | 1u << DOSE_RATE,
        [FAULT_DISK_SLOW] = 1u << DOSE_LATENCY,
        [FAULT_CLOCK] = 1u << DOSE_SKEW,
        [FAULT_STARVE_CPU] = 1u << DOSE_CPU,
        [FAULT_STARVE_MEMORY] = 1u << DOSE_MEMORY};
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

    char number[DOSE_LEN];
    uint32_t thousandths = 0;
    size_t n = strspn(text, "0123456789.");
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

static bool read_part(enum dose_part part, const char *text, int64_t *ret)
{
    if (strlen(text) >= DOSE_LEN) {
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

bool dose_set(struct dose *dose, enum dose_part part, const char *text)
{
    int64_t value = 0;
    if (!read_part(part, text, &value)) {
        return false;
    }

    memcpy(dose->of[part], text, strlen(text) + 1);
    return true;
}

int64_t dose_value(const struct dose *dose, enum dose_part part)
{
    int64_t value = 0;
    return read_part(part, dose->of[part], &value) ? value : 0;
}

const char *dose_text(const struct dose *dose, char ret[DOSE_TEXT_LEN])
{
    _Static_assert(DOSE_PARTS * (DOSE_LEN + 1) < DOSE_TEXT_LEN, "all parts fit");
    char *end = ret;
    *end = '\0';
    for (enum dose_part p = 0; p < DOSE_PARTS; p++) {
        if (dose->of[p][0] != '\0') {
            end = stpcpy(stpcpy(end, p == DOSE_JITTER ? " ~" : " "), dose->of[p]);
        }
    }
    return ret;
}
