#include "node/edge/sip/sip_text.h"

#include "node/base/minmax.h"

#define HEX_DIGITS_MAX 16
#define EACH_BYTE(c)   (UINT64_C(0x0101010101010101) * (c))

static bool is_blank(char c)
{
    return c <= ' ' && (c == ' ' || c == '\t' || c == '\r' || c == '\n');
}

/* Whether each of eight bytes is from `least` to '~'. The subtraction sets the high bit of a lower
 * byte, and the addition that of DEL. */
static bool eight_are_from(const char *at, uint8_t least)
{
    uint64_t bytes = 0;
    memcpy(&bytes, at, sizeof bytes);
    return ((bytes | (bytes - EACH_BYTE(least)) | (bytes + EACH_BYTE(1))) & EACH_BYTE(0x80)) == 0;
}

/* Every byte of a message passes through here, so it takes eight at a time. */
static bool all_are_from(struct sip_text t, uint8_t least)
{
    const size_t step = sizeof(uint64_t);
    if (t.n < step) {
        for (size_t i = 0; i < t.n; i++) {
            if ((uint8_t)t.at[i] < least || (uint8_t)t.at[i] > '~') {
                return false;
            }
        }
        return true;
    }

    for (size_t i = 0; i + step < t.n; i += step) {
        if (!eight_are_from(t.at + i, least)) {
            return false;
        }
    }
    return eight_are_from(t.at + t.n - step, least);
}

bool sip_text_is_word(struct sip_text t)
{
    return t.n > 0 && all_are_from(t, '!');
}

bool sip_text_has_control(struct sip_text t)
{
    if (all_are_from(t, ' ')) {
        return false;
    }

    for (size_t i = 0; i < t.n; i++) {
        const uint8_t c = (uint8_t)t.at[i];
        const bool fold = c == '\n' || (c == '\r' && i + 1 < t.n && t.at[i + 1] == '\n');
        if (c < ' ' && c != '\t' && !fold) {
            return true;
        }
    }
    return false;
}

bool sip_text_copy(struct sip_text t, char *ret, size_t size)
{
    const bool fits = t.n < size;
    const size_t n = fits ? t.n : 0;

    if (n > 0) {
        memcpy(ret, t.at, n);
    }
    ret[n] = '\0';
    return fits;
}

bool sip_text_number(struct sip_text t, uint32_t *ret)
{
    uint64_t number = 0;
    for (size_t i = 0; i < t.n; i++) {
        if (t.at[i] < '0' || t.at[i] > '9') {
            return false;
        }
        number = min(number * 10 + (uint64_t)(t.at[i] - '0'), (uint64_t)UINT32_MAX);
    }

    *ret = (uint32_t)number;
    return t.n > 0;
}

bool sip_text_hex(struct sip_text t, uint64_t *ret)
{
    /* Each digit's value plus one. Comparing random digits would defeat branch prediction. */
    static const uint8_t values[UINT8_MAX + 1] = {['0'] = 1,  2,  3,          4,  5,  6,  7,  8,
                                                  9,          10, ['A'] = 11, 12, 13, 14, 15, 16,
                                                  ['a'] = 11, 12, 13,         14, 15, 16};

    uint64_t number = 0;
    for (size_t i = 0; i < t.n; i++) {
        const uint8_t value = values[(uint8_t)t.at[i]];
        if (value == 0) {
            return false;
        }
        number = number << 4 | (value - 1u);
    }

    *ret = number;
    return t.n > 0 && t.n <= HEX_DIGITS_MAX;
}

struct sip_text sip_text_trim(struct sip_text t)
{
    while (t.n > 0 && is_blank(t.at[0])) {
        t.at++;
        t.n--;
    }
    while (t.n > 0 && is_blank(t.at[t.n - 1])) {
        t.n--;
    }
    return t;
}

struct sip_text sip_text_unquote(struct sip_text t)
{
    t = sip_text_trim(t);
    if (t.n >= 2 && t.at[0] == '"' && t.at[t.n - 1] == '"') {
        return (struct sip_text){t.at + 1, t.n - 2};
    }
    return t;
}

struct sip_text sip_text_word(struct sip_text *rest)
{
    const struct sip_text all = sip_text_trim(*rest);
    size_t n = 0;
    while (n < all.n && !is_blank(all.at[n])) {
        n++;
    }

    *rest = sip_text_trim(sip_text_after(all, n));
    return (struct sip_text){all.at, n};
}

bool sip_text_line(struct sip_text *rest, bool folded, struct sip_text *ret_line)
{
    for (size_t n = 0; n < rest->n;) {
        const char *end = memchr(rest->at + n, '\n', rest->n - n);
        if (end == NULL) {
            return false;
        }

        n = (size_t)(end - rest->at) + 1;
        const size_t length = n > 1 && end[-1] == '\r' ? n - 2 : n - 1;
        const bool continued = n < rest->n && (end[1] == ' ' || end[1] == '\t');
        if (!folded || length == 0 || !continued) {
            *ret_line = (struct sip_text){rest->at, length};
            *rest = (struct sip_text){rest->at + n, rest->n - n};
            return true;
        }
    }
    return false;
}

/* The index of what closes the quote or the angle bracket at `i`; at least t.n if nothing does. */
static size_t closer_of(struct sip_text t, size_t i)
{
    if (t.at[i] == '<') {
        const char *end = memchr(t.at + i, '>', t.n - i);
        return end != NULL ? (size_t)(end - t.at) : t.n;
    }

    for (i++; i < t.n && t.at[i] != '"'; i++) {
        if (t.at[i] == '\\') {
            i++;
        }
    }
    return i;
}

struct sip_text sip_text_next(struct sip_text *list, char separator)
{
    const struct sip_text all = *list;
    const size_t n = sip_text_has(all, separator) ? all.n : 0; /* most lists have one item */

    for (size_t i = 0; i < n; i++) {
        const char c = all.at[i];
        if (c == separator) {
            *list = sip_text_after(all, i + 1);
            return sip_text_trim((struct sip_text){all.at, i});
        }
        if (c == '"' || c == '<') {
            i = closer_of(all, i);
        }
    }

    *list = (struct sip_text){0};
    return sip_text_trim(all);
}

bool sip_text_param(struct sip_text params, const char *name, struct sip_text *ret_value)
{
    while (params.n > 0) {
        struct sip_text value = sip_text_next(&params, ';');
        if (!sip_text_is_like(sip_text_next(&value, '='), name)) {
            continue;
        }

        if (ret_value != NULL) {
            *ret_value = sip_text_unquote(value);
        }
        return true;
    }
    return false;
}

static uint64_t mix(uint64_t hash, uint64_t word)
{
    hash = (hash ^ word) * 0x9e3779b97f4a7c15u;
    return hash ^ (hash >> 32);
}

uint64_t sip_text_hash(uint64_t hash, struct sip_text t)
{
    uint64_t word = 0;
    size_t i = 0;
    for (; i + sizeof word <= t.n; i += sizeof word) {
        memcpy(&word, t.at + i, sizeof word);
        hash = mix(hash, word);
    }

    for (word = 0; i < t.n; i++) {
        word = word << 8 | (uint8_t)t.at[i];
    }
    return mix(mix(hash, word), t.n);
}
