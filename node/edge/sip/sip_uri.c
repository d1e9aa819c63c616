#include "node/edge/sip/sip_uri.h"

#include "node/base/number.h"

#define ESCAPE_LEN 3 /* %2B */

/* ---- Reading ---- */

static enum sip_scheme scheme_of(struct sip_text name)
{
    if (sip_text_is_like(name, "sip")) {
        return SIP_SCHEME_SIP;
    }
    if (sip_text_is_like(name, "sips")) {
        return SIP_SCHEME_SIPS;
    }
    return sip_text_is_like(name, "tel") ? SIP_SCHEME_TEL : SIP_SCHEME_OTHER;
}

bool sip_uri_host(struct sip_text text, struct sip_text *ret_host, uint16_t *ret_port)
{
    /* An IPv6 address has colons of its own, within brackets. */
    struct sip_text port = text;
    if (text.n > 0 && text.at[0] == '[') {
        sip_text_cut(&port, ']');
    }
    if (port.at == NULL) {
        return false;
    }

    uint32_t number = 0;
    sip_text_cut(&port, ':');
    if (port.at != NULL) {
        text.n -= port.n + 1;
        if (!sip_text_number(sip_text_trim(port), &number) || number > UINT16_MAX) {
            return false;
        }
    }

    *ret_host = sip_text_trim(text);
    *ret_port = (uint16_t)number;
    return ret_host->n > 0;
}

/* A user may have ; and ? in its name, so the @ is looked for first. */
static bool read_sip(struct sip_text rest, struct sip_address *ret)
{
    if (sip_text_has(rest, '@')) {
        ret->password = sip_text_cut(&rest, '@');
        ret->user = sip_text_cut(&ret->password, ':');
    }

    ret->uri_params = sip_text_cut(&rest, '?');
    ret->uri_headers = rest;
    return sip_uri_host(sip_text_cut(&ret->uri_params, ';'), &ret->host, &ret->port);
}

bool sip_uri_read(struct sip_text uri, struct sip_address *ret)
{
    *ret = (struct sip_address){.value = uri, .uri = uri};

    /* A URI is copied into the first line of requests, and between angle brackets. */
    if (uri.n > SIP_URI_MAX || !sip_text_is_word(uri) || sip_text_has(uri, '>')) {
        return false;
    }

    struct sip_text rest = uri;
    const struct sip_text scheme = sip_text_cut(&rest, ':');
    ret->scheme = scheme_of(scheme);
    switch (ret->scheme) {
    case SIP_SCHEME_SIP:
    case SIP_SCHEME_SIPS:
        return read_sip(rest, ret);
    case SIP_SCHEME_TEL:
        ret->user = sip_text_cut(&rest, ';');
        ret->uri_params = rest;
        return ret->user.n > 0;
    case SIP_SCHEME_OTHER:
        break;
    }
    return scheme.n > 0 && rest.n > 0;
}

/* ---- Escapes ---- */

/* Cut off the first character, which may be escaped. */
static char next_char(struct sip_text *t)
{
    uint64_t code = 0;
    if (t->at[0] == '%' && t->n >= ESCAPE_LEN &&
        sip_text_hex((struct sip_text){t->at + 1, ESCAPE_LEN - 1}, &code)) {
        *t = sip_text_after(*t, ESCAPE_LEN);
        return (char)code;
    }

    const char c = t->at[0];
    *t = sip_text_after(*t, 1);
    return c;
}

bool sip_uri_unescape(struct sip_text part, char *ret, size_t size)
{
    size_t n = 0;
    while (part.n > 0) {
        const char c = next_char(&part);
        if (n + 1 == size || (uint8_t)c < ' ') {
            ret[0] = '\0';
            return false;
        }
        ret[n++] = c;
    }

    ret[n] = '\0';
    return true;
}

/* Gateways write separators also without user=phone, and no directory number has one. */
bool sip_uri_number(const struct sip_address *a, char ret[NUMBER_LEN])
{
    struct sip_text user = a->user;
    struct sip_text digits = sip_text_cut(&user, ';'); /* parameters may follow the number */
    size_t n = 0;
    while (digits.n > 0 && n < NUMBER_LEN - 1) {
        const char c = next_char(&digits);
        if (c != '-' && c != '.' && c != '(' && c != ')') {
            ret[n++] = c;
        }
    }
    ret[n] = '\0';

    if (digits.n > 0 || strlen(ret) != n || !number_is_dialable(ret, false)) {
        ret[0] = '\0';
    }
    return ret[0] != '\0';
}

/* ---- Comparing ---- */

enum letters { SAME_CASE, ANY_CASE };

static bool same_part(struct sip_text a, struct sip_text b, enum letters letters)
{
    while (a.n > 0 && b.n > 0) {
        const char x = next_char(&a), y = next_char(&b);
        if (x != y && (letters == SAME_CASE || sip_text_lower(x) != sip_text_lower(y))) {
            return false;
        }
    }
    return a.n == b.n;
}

static bool find_item(struct sip_text list, char separator, struct sip_text name,
                      struct sip_text *ret_value)
{
    while (list.n > 0) {
        *ret_value = sip_text_cut(&list, separator);
        if (same_part(sip_text_cut(ret_value, '='), name, ANY_CASE)) {
            return true;
        }
    }
    return false;
}

/* Any other parameter is ignored if only one of two URIs has it. */
static bool is_needed_in_both(struct sip_text param)
{
    static const char *const names[] = {"transport", "user", "ttl", "method", "maddr"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (sip_text_is_like(param, names[i])) {
            return true;
        }
    }
    return false;
}

/* Whether `other` agrees with each parameter (;) or header (&) of `list`. */
static bool agrees(struct sip_text list, struct sip_text other, char separator)
{
    for (size_t i = 0; i < SIP_URI_PARAMS_MAX && list.n > 0; i++) {
        struct sip_text value = sip_text_cut(&list, separator);
        const struct sip_text name = sip_text_cut(&value, '=');

        struct sip_text theirs;
        if (find_item(other, separator, name, &theirs)) {
            if (!same_part(value, theirs, ANY_CASE)) {
                return false;
            }
        } else if (separator == '&' || is_needed_in_both(name)) {
            return false;
        }
    }
    return list.n == 0;
}

bool sip_uri_same(struct sip_text a, struct sip_text b)
{
    if (sip_text_eq(a, b)) {
        return true;
    }

    struct sip_address x, y;
    if (!sip_uri_read(a, &x) || !sip_uri_read(b, &y) || x.scheme == SIP_SCHEME_OTHER) {
        return false;
    }

    return x.scheme == y.scheme && x.port == y.port && same_part(x.user, y.user, SAME_CASE) &&
           same_part(x.password, y.password, SAME_CASE) && same_part(x.host, y.host, ANY_CASE) &&
           agrees(x.uri_params, y.uri_params, ';') && agrees(y.uri_params, x.uri_params, ';') &&
           agrees(x.uri_headers, y.uri_headers, '&') && agrees(y.uri_headers, x.uri_headers, '&');
}
