#include "node/edge/sip/sip_message.h"

#include "node/base/minmax.h"

#define SIP_VERSION "SIP/2.0"
#define STATUS_MIN  100
#define STATUS_MAX  699
#define CSEQ_MAX    0x7fffffffu

#define URI_TOO_LONG "a URI has more than 2048 bytes"
static_assert(SIP_MESSAGE_MAX == 8192 && SIP_URI_MAX == 2048 && SIP_HEADERS_MAX == 256 &&
                  SIP_HOPS_MAX == 70,
              "the texts of flaws name these limits");

static const char *const methods[SIP_METHOD_COUNT] = {
    [SIP_METHOD_OTHER] = "?",         [SIP_METHOD_REGISTER] = "REGISTER",
    [SIP_METHOD_OPTIONS] = "OPTIONS", [SIP_METHOD_INVITE] = "INVITE",
    [SIP_METHOD_ACK] = "ACK",         [SIP_METHOD_CANCEL] = "CANCEL",
    [SIP_METHOD_BYE] = "BYE",         [SIP_METHOD_REFER] = "REFER",
    [SIP_METHOD_NOTIFY] = "NOTIFY",   [SIP_METHOD_UPDATE] = "UPDATE",
    [SIP_METHOD_INFO] = "INFO",
};

static const struct {
    uint32_t status;
    const char *phrase;
} phrases[] = {
    {100, "Trying"},
    {180, "Ringing"},
    {182, "Queued"},
    {183, "Session Progress"},
    {200, "OK"},
    {202, "Accepted"},
    {300, "Multiple Choices"},
    {400, "Bad Request"},
    {401, "Unauthorized"},
    {403, "Forbidden"},
    {404, "Not Found"},
    {405, "Method Not Allowed"},
    {406, "Not Acceptable"},
    {408, "Request Timeout"},
    {414, "Request-URI Too Long"},
    {415, "Unsupported Media Type"},
    {416, "Unsupported URI Scheme"},
    {420, "Bad Extension"},
    {480, "Temporarily Unavailable"},
    {481, "Call/Transaction Does Not Exist"},
    {482, "Loop Detected"},
    {484, "Address Incomplete"},
    {486, "Busy Here"},
    {487, "Request Terminated"},
    {488, "Not Acceptable Here"},
    {489, "Bad Event"},
    {491, "Request Pending"},
    {500, "Server Internal Error"},
    {501, "Not Implemented"},
    {503, "Service Unavailable"},
    {505, "Version Not Supported"},
    {513, "Message Too Large"},
    {600, "Busy Everywhere"},
    {603, "Decline"},
};

const char *sip_message_method(enum sip_method method)
{
    return methods[method];
}

const char *sip_message_phrase(uint32_t status)
{
    const char *phrase = "Unknown";
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0] && phrases[i].status <= status; i++) {
        if (phrases[i].status == status || phrases[i].status == status / 100 * 100) {
            phrase = phrases[i].phrase;
        }
    }
    return phrase;
}

/* ---- Values ---- */

bool sip_message_address(struct sip_text value, struct sip_address *ret)
{
    struct sip_text params = value;
    struct sip_text bracketed = sip_text_next(&params, ';');
    struct sip_text uri = sip_text_next(&bracketed, '<');
    if (bracketed.at != NULL) {
        const bool closed = bracketed.n > 0 && bracketed.at[bracketed.n - 1] == '>';
        uri = (struct sip_text){bracketed.at, closed ? bracketed.n - 1 : 0};
    }

    const bool good = sip_uri_read(uri, ret);
    ret->value = value;
    if (params.n > 0) {
        ret->params = (struct sip_text){params.at - 1, params.n + 1};
        sip_text_param(params, "tag", &ret->tag);
    }
    return good;
}

bool sip_message_credentials(const struct sip_message *m, struct sip_credentials *ret)
{
    const struct sip_text name = sip_text_of(m->status == 0 ? "Authorization" : "WWW-Authenticate");
    for (const struct sip_header *h = m->headers; h < m->headers + m->headers_n; h++) {
        if (sip_text_eq_like(h->name, name) && sip_credentials_read(h->value, ret) &&
            sip_text_is(ret->realm, SIP_REALM)) {
            return true;
        }
    }

    *ret = (struct sip_credentials){0};
    return false;
}

/* ---- Headers: each function returns false for a malformed value ---- */

static void note_flaw(struct sip_message *m, uint32_t status, const char *flaw)
{
    if (m->flaw == NULL) {
        m->flaw = flaw;
        m->flaw_status = status;
    }
}

static bool take_list(struct sip_message *m, struct sip_list *list, struct sip_text values)
{
    do {
        const struct sip_text value = sip_text_next(&values, ',');
        if (list->n == SIP_HOPS_MAX) {
            note_flaw(m, 400, "a header has more than 70 values");
            return false;
        }
        if (value.n == 0) {
            return false;
        }
        list->values[list->n++] = value;
    } while (values.n > 0);

    return true;
}

static bool take_address(struct sip_message *m, struct sip_text value, struct sip_address *ret)
{
    const bool good = sip_message_address(value, ret);
    if (ret->uri.n > SIP_URI_MAX) {
        note_flaw(m, 400, URI_TOO_LONG);
    }
    return good;
}

/* "SIP/2.0/UDP host:port;branch=1", with blanks allowed around each sign. */
static bool take_first_via(struct sip_message *m, struct sip_text params)
{
    struct sip_text sender = sip_text_cut(&params, ';');
    const struct sip_text protocol = sip_text_trim(sip_text_cut(&sender, '/'));
    sip_text_cut(&sender, '/'); /* the version, which the first line has too */
    sip_text_word(&sender);     /* the transport */

    while (params.n > 0) {
        struct sip_text value = sip_text_next(&params, ';');
        const struct sip_text name = sip_text_trim(sip_text_cut(&value, '='));
        if (sip_text_is_like(name, "branch")) {
            m->branch = sip_text_trim(value);
        } else if (sip_text_is_like(name, "rport")) {
            m->rport = true;
        }
    }
    return sip_text_is_like(protocol, "SIP") && sip_uri_host(sender, &m->via_host, &m->via_port);
}

static bool take_vias(struct sip_message *m, struct sip_text values)
{
    const bool first = m->vias.n == 0;
    return take_list(m, &m->vias, values) && (!first || take_first_via(m, m->vias.values[0]));
}

static bool take_routes(struct sip_message *m, struct sip_text values)
{
    return take_list(m, &m->routes, values);
}

static bool take_record_routes(struct sip_message *m, struct sip_text values)
{
    return take_list(m, &m->record_routes, values);
}

static bool take_from(struct sip_message *m, struct sip_text value)
{
    return take_address(m, value, &m->from);
}

static bool take_to(struct sip_message *m, struct sip_text value)
{
    return take_address(m, value, &m->to);
}

static bool take_refer_to(struct sip_message *m, struct sip_text value)
{
    return take_address(m, value, &m->refer_to);
}

static bool take_contacts(struct sip_message *m, struct sip_text values)
{
    uint32_t i = m->contacts.n;
    if (!take_list(m, &m->contacts, values)) {
        return false;
    }

    for (; i < m->contacts.n; i++) {
        struct sip_address later = {0};
        struct sip_address *a = i == 0 ? &m->contact : &later;
        a->value = m->contacts.values[i];
        if (!sip_text_is(a->value, "*") && !take_address(m, a->value, a)) {
            return false;
        }
    }
    return true;
}

static bool take_call_id(struct sip_message *m, struct sip_text value)
{
    m->call_id = value;
    return sip_text_is_word(value);
}

static bool take_cseq(struct sip_message *m, struct sip_text value)
{
    const struct sip_text number = sip_text_word(&value);
    m->method_name = value;
    if (!sip_text_is_word(value)) {
        return false;
    }

    for (enum sip_method method = SIP_METHOD_OTHER; method < SIP_METHOD_COUNT; method++) {
        if (value.at[0] == methods[method][0] && sip_text_is(value, methods[method])) {
            m->method = method;
        }
    }
    return sip_text_number(number, &m->cseq) && m->cseq <= CSEQ_MAX;
}

static bool take_expires(struct sip_message *m, struct sip_text value)
{
    m->has_expires = true;
    return sip_text_number(value, &m->expires);
}

static bool take_content_type(struct sip_message *m, struct sip_text value)
{
    m->content_type = sip_text_next(&value, ';');
    return true;
}

enum occurrence { ANY_NUMBER, ONCE };

#define HEADER(name, compact, occurrence, take) \
    {{name, sizeof(name) - 1}, compact, occurrence, take, "malformed " name, "more than one " name}

static const struct known_header {
    struct sip_text name;
    char compact;
    enum occurrence occurrence;
    bool (*take)(struct sip_message *m, struct sip_text value);
    const char *malformed, *repeated;
} known_headers[] = {
    HEADER("Via", 'v', ANY_NUMBER, take_vias),
    HEADER("From", 'f', ONCE, take_from),
    HEADER("To", 't', ONCE, take_to),
    HEADER("Call-ID", 'i', ONCE, take_call_id),
    HEADER("CSeq", 0, ONCE, take_cseq),
    HEADER("Content-Length", 'l', ONCE, NULL),
    HEADER("Contact", 'm', ANY_NUMBER, take_contacts),
    HEADER("Content-Type", 'c', ANY_NUMBER, take_content_type),
    HEADER("Expires", 0, ANY_NUMBER, take_expires),
    HEADER("Route", 0, ANY_NUMBER, take_routes),
    HEADER("Record-Route", 0, ANY_NUMBER, take_record_routes),
    HEADER("Refer-To", 'r', ONCE, take_refer_to),
    HEADER("Content-Encoding", 'e', ANY_NUMBER, NULL),
    HEADER("Referred-By", 'b', ANY_NUMBER, NULL),
    HEADER("Supported", 'k', ANY_NUMBER, NULL),
    HEADER("Event", 'o', ANY_NUMBER, NULL),
    HEADER("Subject", 's', ANY_NUMBER, NULL),
};

#define KNOWN_HEADERS (sizeof known_headers / sizeof known_headers[0])

static const struct known_header *find_header(struct sip_text name)
{
    for (const struct known_header *h = known_headers; h < known_headers + KNOWN_HEADERS; h++) {
        if (name.n == 1 ? sip_text_lower(name.at[0]) == h->compact
                        : sip_text_eq_like(name, h->name)) {
            return h;
        }
    }
    return NULL;
}

/* ---- Lines ---- */

static void take_header(struct sip_message *m, struct sip_text line, bool seen[KNOWN_HEADERS])
{
    struct sip_text value = line;
    const struct sip_text name = sip_text_trim(sip_text_cut(&value, ':'));

    /* Values are copied into other messages, where a stray CR could end a line. */
    if (sip_text_has_control(line)) {
        note_flaw(m, 400, "a header has a control character");
        return;
    }

    const struct known_header *known = find_header(name);
    if (value.at == NULL || (known == NULL && !sip_text_is_word(name))) {
        note_flaw(m, 400, "a header lacks its name or its colon");
        return;
    }

    value = sip_text_trim(value);
    if (m->headers_n == SIP_HEADERS_MAX) {
        note_flaw(m, 400, "more than 256 headers");
    } else {
        m->headers[m->headers_n++] = (struct sip_header){known != NULL ? known->name : name, value};
    }
    if (known == NULL) {
        return;
    }

    if (known->occurrence == ONCE && seen[known - known_headers]) {
        note_flaw(m, 400, known->repeated);
    } else if (known->take != NULL && !known->take(m, value)) {
        note_flaw(m, 400, known->malformed);
    }
    seen[known - known_headers] = true;
}

static void take_status_line(struct sip_message *m, struct sip_text rest)
{
    if (!sip_text_number(sip_text_cut(&rest, ' '), &m->status) || m->status < STATUS_MIN ||
        m->status > STATUS_MAX) {
        note_flaw(m, 400, "malformed status");
    }
    m->phrase = rest;
}

static void take_request_line(struct sip_message *m, struct sip_text rest)
{
    const struct sip_text target = sip_text_cut(&rest, ' ');
    if (!sip_text_is_word(rest) || !sip_text_is_like(sip_text_cut(&rest, '/'), "SIP")) {
        note_flaw(m, 400, "malformed first line");
    } else if (!sip_text_is(rest, "2.0")) {
        note_flaw(m, 505, "the version is not " SIP_VERSION);
    } else if (target.n > SIP_URI_MAX) {
        note_flaw(m, 414, URI_TOO_LONG);
    } else if (!sip_uri_read(target, &m->target)) {
        note_flaw(m, 400, "malformed Request-URI");
    }
}

/* A datagram may leave out Content-Length, and may have bytes after the body. */
static void take_body(struct sip_message *m, struct sip_text rest)
{
    const struct sip_text given = sip_message_header(m, "Content-Length");
    uint32_t length = (uint32_t)rest.n;
    if (given.at != NULL && !sip_text_number(given, &length)) {
        note_flaw(m, 400, "malformed Content-Length");
    } else if (length > rest.n) {
        note_flaw(m, 400, "the body is shorter than Content-Length");
    } else {
        m->body = (struct sip_text){rest.at, length};
    }
}

/* Go on after a malformed header: a response needs some of those that follow. */
static void take_headers_and_body(struct sip_message *m, struct sip_text rest)
{
    bool seen[KNOWN_HEADERS] = {false};
    struct sip_text line;
    while (sip_text_line(&rest, true, &line)) {
        if (line.n == 0) {
            take_body(m, rest);
            return;
        }
        take_header(m, line, seen);
    }
    note_flaw(m, 400, "no empty line ends the headers");
}

enum sip_parsed sip_message_parse(struct sip_text bytes, struct sip_message *ret)
{
    memset(ret, 0, offsetof(struct sip_message, headers));
    ret->vias.n = ret->routes.n = ret->record_routes.n = ret->contacts.n = 0;
    ret->bytes = bytes;

    struct sip_text rest = {bytes.at, min(bytes.n, (size_t)SIP_MESSAGE_MAX)};
    struct sip_text line;
    if (!sip_text_line(&rest, false, &line) || sip_text_has_control(line)) {
        note_flaw(ret, 400, "not a SIP message");
        return SIP_PARSED_GARBAGE;
    }
    if (bytes.n > SIP_MESSAGE_MAX) {
        note_flaw(ret, 513, SIP_MESSAGE_TOO_LONG);
    }

    const struct sip_text word = sip_text_cut(&line, ' ');
    const bool response = sip_text_is_like(word, SIP_VERSION);
    if (response) {
        take_status_line(ret, line);
    } else {
        take_request_line(ret, line);
    }
    take_headers_and_body(ret, rest);

    if (ret->vias.n == 0 || ret->from.value.n == 0 || ret->to.value.n == 0 || ret->call_id.n == 0 ||
        ret->method_name.n == 0) {
        note_flaw(ret, 400, "Via, From, To, Call-ID or CSeq is missing");
        return SIP_PARSED_GARBAGE;
    }
    if (!response && !sip_text_eq(word, ret->method_name)) {
        note_flaw(ret, 400, "CSeq names another method");
    }

    if (ret->flaw == NULL) {
        return SIP_PARSED_GOOD;
    }
    return response || sip_text_is(word, "ACK") ? SIP_PARSED_GARBAGE : SIP_PARSED_BAD;
}

enum sip_framed sip_message_frame(struct sip_text bytes, size_t *ret_length)
{
    struct sip_text rest = {bytes.at, bytes.n < SIP_MESSAGE_MAX ? bytes.n : SIP_MESSAGE_MAX};
    struct sip_text line;
    uint32_t lengths_n = 0;
    uint32_t body = 0;

    while (sip_text_line(&rest, true, &line)) {
        if (line.n == 0) {
            *ret_length = (size_t)(rest.at - bytes.at) + body;
            if (lengths_n != 1 || *ret_length > SIP_MESSAGE_MAX) {
                return SIP_FRAMED_BROKEN;
            }
            return *ret_length <= bytes.n ? SIP_FRAMED_WHOLE : SIP_FRAMED_PART;
        }

        const struct sip_text name = sip_text_trim(sip_text_cut(&line, ':'));
        if (sip_text_is_like(name, "Content-Length") || sip_text_is_like(name, "l")) {
            const bool valid = sip_text_number(sip_text_trim(line), &body);
            lengths_n += valid ? 1 : 2;
        }
    }

    *ret_length = bytes.n + 1; /* at least */
    return bytes.n < SIP_MESSAGE_MAX ? SIP_FRAMED_PART : SIP_FRAMED_BROKEN;
}

struct sip_text sip_message_header(const struct sip_message *m, const char *name)
{
    const struct sip_text wanted = sip_text_of(name);
    for (uint32_t i = 0; i < m->headers_n; i++) {
        if (sip_text_eq_like(m->headers[i].name, wanted)) {
            return m->headers[i].value;
        }
    }
    return (struct sip_text){0};
}
