#include "node/base/number.h"

#include "node/base/id.h"

#include <stddef.h>
#include <string.h>

#define DIGITS  "0123456789"
#define YEAR_MS 31536000000u

bool number_is_whole(const char *text)
{
    return text[0] != '\0' && text[strspn(text, DIGITS)] == '\0';
}

bool number_is_counted(const char *text)
{
    return number_is_whole(text) && text[0] != '0';
}

bool number_is_dialable(const char *text, bool pattern)
{
    const char *keys = text[0] == '+' ? text + 1 : text;
    return keys[0] != '\0' && keys[strspn(keys, pattern ? DIGITS "*#X" : DIGITS "*#")] == '\0';
}

bool number_count_on(const char *first, uint32_t steps, char *ret, size_t size)
{
    size_t length = strlen(first);
    size_t digits_at = length;
    while (digits_at > 0 && first[digits_at - 1] >= '0' && first[digits_at - 1] <= '9') {
        digits_at--;
    }
    if (length >= size || (steps > 0 && digits_at == length)) {
        return false;
    }
    memcpy(ret, first, length + 1);

    /* Add digit by digit: a number may have more digits than an integer holds. */
    uint64_t carry = steps;
    for (size_t at = length; carry > 0 && at > digits_at; at--) {
        carry += (uint64_t)(ret[at - 1] - '0');
        ret[at - 1] = (char)('0' + carry % 10);
        carry /= 10;
    }

    for (; carry > 0; carry /= 10) {
        if (++length >= size) {
            return false;
        }
        memmove(ret + digits_at + 1, ret + digits_at, length - digits_at);
        ret[digits_at] = (char)('0' + carry % 10);
    }
    return true;
}

/* The value of the digits that end the text, modulo 2^64. */
static uint64_t last_digits(const char *text)
{
    uint64_t v = 0;
    for (const char *p = text; *p != '\0'; p++) {
        v = *p >= '0' && *p <= '9' ? v * 10 + (uint64_t)(*p - '0') : 0;
    }
    return v;
}

bool number_steps(const char *first, const char *text, uint32_t *ret_steps)
{
    char counted[NAME_LEN];
    *ret_steps = (uint32_t)(last_digits(text) - last_digits(first));
    return number_count_on(first, *ret_steps, counted, sizeof counted) &&
           strcmp(counted, text) == 0;
}

bool number_read(const char *text, uint64_t max, uint64_t *ret)
{
    if (!number_is_whole(text)) {
        return false;
    }

    uint64_t v = 0;
    for (const char *p = text; *p != '\0'; p++) {
        uint64_t digit = (uint64_t)(*p - '0');
        if (digit > max || v > (max - digit) / 10) {
            return false;
        }
        v = v * 10 + digit;
    }

    *ret = v;
    return true;
}

/* Parse a decimal with up to three digits after the point, as thousandths. `*ret_rest` is the text
 * that follows it. */
static bool thousandths(const char *text, uint64_t *ret, const char **ret_rest)
{
    uint64_t v = 0;
    const char *p = text;
    for (; *p >= '0' && *p <= '9'; p++) {
        if (v > 1000000000) {
            return false;
        }
        v = v * 10 + (uint64_t)(*p - '0');
    }
    if (p == text) {
        return false;
    }

    uint64_t scale = 1000;
    v *= scale;
    if (*p == '.') {
        for (p++; *p >= '0' && *p <= '9' && scale > 1; p++) {
            scale /= 10;
            v += (uint64_t)(*p - '0') * scale;
        }
    }

    *ret = v;
    *ret_rest = p;
    return true;
}

/* `unit` is in lower case, and the text in either. */
static bool is_unit(const char *text, const char *unit)
{
    for (; *unit != '\0'; text++, unit++) {
        if (*text != *unit && *text != *unit - 'a' + 'A') {
            return false;
        }
    }
    return *text == '\0';
}

bool number_read_duration(const char *text, struct duration *ret)
{
    static const struct {
        const char *unit;
        int64_t us;
    } units[] = {{"", 1000000}, {"s", 1000000}, {"ms", 1000}, {"m", 60000000}, {"h", 3600000000}};

    uint64_t v = 0;
    const char *unit = NULL;
    if (!thousandths(text, &v, &unit)) {
        return false;
    }

    /* rehome itself prints a blank before the unit. */
    if (unit[0] == ' ' && unit[1] != '\0') {
        unit++;
    }

    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (is_unit(unit, units[i].unit) && v <= YEAR_MS * 1000000 / (uint64_t)units[i].us) {
            ret->us = (int64_t)v * (units[i].us / 1000);
            return true;
        }
    }
    return false;
}

bool number_read_rate(const char *text, uint32_t *ret_mps)
{
    uint64_t v = 0;
    const char *rest = NULL;
    if (!thousandths(text, &v, &rest) || *rest != '\0' || v > 1000000000) {
        return false;
    }

    *ret_mps = (uint32_t)v;
    return true;
}
