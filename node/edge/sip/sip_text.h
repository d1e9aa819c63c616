/* sip_text: a piece of a SIP message. It points into the message, and has no NUL at its end. */
#ifndef NODE_EDGE_SIP_SIP_TEXT_H
#define NODE_EDGE_SIP_SIP_TEXT_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* A zeroed text is empty. */
struct sip_text {
    const char *at;
    size_t n;
};

/* The arguments for "%.*s". */
#define SIP_TEXT_ARGS(t) (int)(t).n, (t).n > 0 ? (t).at : ""

static inline struct sip_text sip_text_of(const char *string)
{
    return (struct sip_text){string, strlen(string)};
}

static inline bool sip_text_eq(struct sip_text a, struct sip_text b)
{
    return a.n == b.n && (a.n == 0 || memcmp(a.at, b.at, a.n) == 0);
}

static inline bool sip_text_is(struct sip_text t, const char *string)
{
    return sip_text_eq(t, sip_text_of(string));
}

static inline int sip_text_lower(char c)
{
    return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
}

/* Like sip_text_eq and sip_text_is, but the case of letters does not matter. */
static inline bool sip_text_eq_like(struct sip_text a, struct sip_text b)
{
    if (a.n != b.n) {
        return false;
    }

    for (size_t i = 0; i < a.n; i++) {
        if (a.at[i] != b.at[i] && sip_text_lower(a.at[i]) != sip_text_lower(b.at[i])) {
            return false;
        }
    }
    return true;
}

static inline bool sip_text_is_like(struct sip_text t, const char *string)
{
    return sip_text_eq_like(t, sip_text_of(string));
}

static inline bool sip_text_has(struct sip_text t, char c)
{
    return t.n > 0 && memchr(t.at, c, t.n) != NULL;
}

/* `t` without its first `n` bytes. */
static inline struct sip_text sip_text_after(struct sip_text t, size_t n)
{
    return n > 0 ? (struct sip_text){t.at + n, t.n - n} : t;
}

/* Cut `*rest` at the first `separator`, and return what stands before it. Without a separator that
 * is all, and `rest->at` becomes NULL. */
static inline struct sip_text sip_text_cut(struct sip_text *rest, char separator)
{
    const struct sip_text all = *rest;
    const char *at = all.n > 0 ? memchr(all.at, separator, all.n) : NULL;
    if (at == NULL) {
        *rest = (struct sip_text){0};
        return all;
    }

    const size_t n = (size_t)(at - all.at);
    *rest = sip_text_after(all, n + 1);
    return (struct sip_text){all.at, n};
}

/* Whether it has only printable ASCII without blanks, and is not empty. */
bool sip_text_is_word(struct sip_text t);
/* Whether it has a control character other than a tab or the line end of a folded value. */
bool sip_text_has_control(struct sip_text t);
/* Copy `t` as a string. Returns false, and leaves an empty string, if it does not fit. */
bool sip_text_copy(struct sip_text t, char *ret, size_t size);
/* Read decimal digits. A number above UINT32_MAX reads as that. Returns false for other text. */
bool sip_text_number(struct sip_text t, uint32_t *ret);
/* Read 1 to 16 hexadecimal digits. Returns false for other text. */
bool sip_text_hex(struct sip_text t, uint64_t *ret);
/* `t` without blanks and line ends at either end. */
struct sip_text sip_text_trim(struct sip_text t);
/* `t` trimmed, and without the quotes around it. */
struct sip_text sip_text_unquote(struct sip_text t);
/* Cut off what stands before the first blank, and return it. The rest is trimmed. */
struct sip_text sip_text_word(struct sip_text *rest);
/* Cut off the next line, without its end. With `folded`, a line that begins with a blank continues
 * it. Returns false if the line has no end yet. */
bool sip_text_line(struct sip_text *rest, bool folded, struct sip_text *ret_line);
/* Cut the first item off a list and return it, trimmed. A separator within quotes or angle brackets
 * does not count. */
struct sip_text sip_text_next(struct sip_text *list, char separator);
/* Find a parameter in ";a=1;b". The value is without its quotes, and `ret_value` may be NULL. */
bool sip_text_param(struct sip_text params, const char *name, struct sip_text *ret_value);
/* Continue a hash with `t`. It is for tables, and is no signature. */
uint64_t sip_text_hash(uint64_t hash, struct sip_text t);

#endif
