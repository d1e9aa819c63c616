#include "node/edge/sip/sip_body.h"

#define DASHES "--"

/* A body, or one part of it, with the whole values of its headers. */
struct part {
    struct sip_text type, disposition, content;
};

static struct part read_part(struct sip_text text)
{
    struct part part = {0};
    struct sip_text line;
    while (sip_text_line(&text, true, &line) && line.n > 0) {
        const struct sip_text name = sip_text_trim(sip_text_cut(&line, ':'));
        if (sip_text_is_like(name, "Content-Type")) {
            part.type = line;
        } else if (sip_text_is_like(name, "Content-Disposition")) {
            part.disposition = line;
        }
    }

    part.content = text;
    return part;
}

static bool skip(struct sip_text *t, struct sip_text prefix)
{
    if (t->n < prefix.n || memcmp(t->at, prefix.at, prefix.n) != 0) {
        return false;
    }

    *t = sip_text_after(*t, prefix.n);
    return true;
}

/* The line end before a delimiter belongs to the delimiter (RFC 2046, section 5.1.1). */
static struct sip_text without_line_end(struct sip_text t)
{
    t.n -= t.n > 0 && t.at[t.n - 1] == '\n';
    t.n -= t.n > 0 && t.at[t.n - 1] == '\r';
    return t;
}

/* Cut off what stands before the next delimiter, and the delimiter. The closing one leaves nothing.
 * Returns false if there is none. */
static bool next_part(struct sip_text *rest, struct sip_text boundary, struct sip_text *ret)
{
    const struct sip_text all = *rest;
    while (rest->n > 0) {
        const size_t before = all.n - rest->n;
        struct sip_text line = sip_text_cut(rest, '\n');
        if (!skip(&line, sip_text_of(DASHES)) || !skip(&line, boundary)) {
            continue;
        }

        const bool closes = skip(&line, sip_text_of(DASHES));
        if (sip_text_trim(line).n == 0) {
            *ret = without_line_end((struct sip_text){all.at, before});
            if (closes) {
                rest->n = 0;
            }
            return true;
        }
    }
    return false;
}

static enum sip_body_found not_understood(struct part part)
{
    struct sip_text handling;
    const bool optional = sip_text_param(part.disposition, "handling", &handling) &&
                          sip_text_is_like(handling, "optional");
    return optional ? SIP_BODY_NONE : SIP_BODY_UNSUPPORTED;
}

/* NOLINTNEXTLINE(misc-no-recursion): SIP_BODY_DEPTH_MAX bounds it */
static enum sip_body_found search(struct part part, const char *type, uint32_t depth,
                                  struct sip_text *ret)
{
    struct sip_text params = part.type;
    struct sip_text name = sip_text_next(&params, ';');
    if (part.content.n == 0) {
        return SIP_BODY_NONE;
    }
    if (sip_text_is_like(name, type)) {
        *ret = part.content;
        return SIP_BODY_FOUND;
    }

    struct sip_text boundary, text;
    if (depth == SIP_BODY_DEPTH_MAX || !sip_text_is_like(sip_text_cut(&name, '/'), "multipart") ||
        !sip_text_param(params, "boundary", &boundary) || boundary.n == 0 ||
        !next_part(&part.content, boundary, &text)) {
        return not_understood(part);
    }

    struct sip_text first = {0};
    bool all_understood = true;
    while (part.content.n > 0) {
        struct sip_text found = {0};
        if (!next_part(&part.content, boundary, &text) ||
            search(read_part(text), type, depth + 1, &found) == SIP_BODY_UNSUPPORTED) {
            all_understood = false;
        } else if (first.n == 0) {
            first = found;
        }
    }

    const bool one_suffices = first.n > 0 && sip_text_is_like(name, "alternative");
    if (!all_understood && !one_suffices) {
        return not_understood(part);
    }

    *ret = first;
    return first.n > 0 ? SIP_BODY_FOUND : SIP_BODY_NONE;
}

enum sip_body_found sip_body_find(const struct sip_message *m, const char *type,
                                  struct sip_text *ret)
{
    const struct part body = {sip_message_header(m, "Content-Type"),
                              sip_message_header(m, "Content-Disposition"), m->body};
    *ret = (struct sip_text){0};
    return search(body, type, 0, ret);
}
