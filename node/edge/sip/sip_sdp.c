#include "node/edge/sip/sip_sdp.h"

#define DISCARD_PORT    9
#define MULTICAST_FIRST 0xe0000000u
#define ALWAYS          "t=0 0\r\n"

/* By whether the author sends, and whether it receives. */
static const char *const directions[2][2] = {{"inactive", "recvonly"}, {"sendonly", "sendrecv"}};

/* The session, or one of its streams, which inherits the session's address and direction. */
struct section {
    struct sip_sdp_stream stream;
    bool ipv4;                                /* it has a unicast IPv4 address, or 0.0.0.0 */
    struct sip_text kind, transport, formats; /* of its "m=" line */
};

struct reader {
    struct section session, section;
    bool in_stream, malformed;
    enum sip_sdp_found found;
    struct sip_writer *layout;
    struct sip_sdp *sdp; /* until a stream is found, its codecs are the formats of `section` */
};

/* Returns 0 for a word that is no port. */
static uint16_t port_of(struct sip_text word)
{
    uint32_t port = 0;
    return sip_text_number(sip_text_cut(&word, '/'), &port) && port <= UINT16_MAX ? (uint16_t)port
                                                                                  : 0;
}

/* Keep the usable ones among the stream's formats, and tell how good it is. */
static enum sip_sdp_found examine(const struct section *s, struct sip_codecs *codecs)
{
    const uint32_t n = codecs->n;
    codecs->n = 0;
    if (!sip_text_is_like(s->kind, "audio") || s->stream.at.port == 0) {
        return SIP_SDP_NO_AUDIO;
    }
    if (!sip_text_is_like(s->transport, "RTP/AVP")) {
        return SIP_SDP_NO_RTP;
    }
    if (!s->ipv4) {
        return SIP_SDP_NO_IPV4;
    }

    for (uint32_t i = 0; i < n; i++) {
        sip_codecs_add(codecs, codecs->at[i]);
    }
    if (sip_codecs_voice(codecs) == NULL) {
        codecs->n = 0;
        return SIP_SDP_NO_CODEC;
    }
    return SIP_SDP_FOUND;
}

static void decline(struct reader *r, struct section s)
{
    const struct sip_text format = sip_text_word(&s.formats);
    r->malformed = r->malformed || format.n == 0;

    sip_writer_add(r->layout, "m=");
    sip_writer_text(r->layout, s.kind);
    sip_writer_add(r->layout, " 0 ");
    sip_writer_text(r->layout, s.transport);
    sip_writer_add(r->layout, " ");
    sip_writer_text(r->layout, format);
    sip_writer_add(r->layout, "\r\n");
}

static void end_section(struct reader *r)
{
    if (!r->in_stream) {
        r->session = r->section;
        sip_writer_add(r->layout, r->layout->n == 0 ? ALWAYS : "");
        return;
    }

    if (r->found != SIP_SDP_FOUND) {
        const enum sip_sdp_found found = examine(&r->section, &r->sdp->codecs);
        if (found > r->found) {
            r->found = found;
        }
        if (found == SIP_SDP_FOUND) {
            r->sdp->stream = r->section.stream;
            r->sdp->before = r->layout->n;
            return;
        }
    }
    decline(r, r->section);
}

static void read_media(struct reader *r, struct sip_text rest)
{
    end_section(r);
    struct section *s = &r->section;
    *s = r->session;
    r->in_stream = true;

    s->kind = sip_text_word(&rest);
    s->stream.at.port = port_of(sip_text_word(&rest));
    s->transport = sip_text_word(&rest);
    s->formats = rest;

    struct sip_codecs *codecs = &r->sdp->codecs;
    while (r->found != SIP_SDP_FOUND && rest.n > 0 && codecs->n < SIP_CODECS_TYPES) {
        struct sip_codec codec = {0};
        if (sip_text_number(sip_text_word(&rest), &codec.type)) {
            codecs->at[codecs->n++] = codec;
        }
    }
}

static void read_connection(struct section *s, struct sip_text rest)
{
    const struct sip_text network = sip_text_word(&rest);
    const struct sip_text family = sip_text_word(&rest);
    char address[ENDPOINT_TEXT_LEN];

    struct endpoint at = {0};
    s->ipv4 = sip_text_is(network, "IN") && sip_text_is(family, "IP4") &&
              sip_text_copy(sip_text_word(&rest), address, sizeof address) &&
              (strcmp(address, "0.0.0.0") == 0 || endpoint_read(address, DISCARD_PORT, &at)) &&
              at.ip < MULTICAST_FIRST;
    s->stream.at.ip = at.ip;
}

static void read_format(struct sip_codecs *codecs, struct sip_text attribute, struct sip_text rest)
{
    uint32_t type = 0;
    if (!sip_text_number(sip_text_word(&rest), &type)) {
        return;
    }

    for (struct sip_codec *c = codecs->at; c < codecs->at + codecs->n; c++) {
        if (c->type == type && sip_text_is(attribute, "rtpmap")) {
            c->name = sip_text_trim(rest);
        } else if (c->type == type && sip_text_is(attribute, "fmtp")) {
            c->params = sip_text_trim(rest);
        }
    }
}

static void read_attribute(struct reader *r, struct sip_text rest)
{
    const struct sip_text name = sip_text_cut(&rest, ':');
    if (r->found == SIP_SDP_FOUND) {
        return;
    }

    read_format(&r->sdp->codecs, name, sip_text_trim(rest));
    for (unsigned i = 0; i < 4; i++) {
        if (sip_text_is(name, directions[i / 2][i % 2])) {
            r->section.stream.sends = i / 2 == 1;
            r->section.stream.receives = i % 2 == 1;
        }
    }
}

static void read_line(struct reader *r, struct sip_text line)
{
    struct sip_text value = line;
    const struct sip_text type = sip_text_cut(&value, '=');
    value = sip_text_trim(value);
    if (sip_text_is(type, "m")) {
        read_media(r, value);
    } else if (sip_text_is(type, "c")) {
        read_connection(&r->section, value);
    } else if (sip_text_is(type, "a")) {
        read_attribute(r, value);
    } else if (sip_text_is(type, "t") && !r->in_stream) {
        sip_writer_text(r->layout, line);
        sip_writer_add(r->layout, "\r\n");
    }
}

enum sip_sdp_found sip_sdp_read(struct sip_text text, struct sip_writer *room, struct sip_sdp *ret)
{
    struct reader r = {.section.stream = {.sends = true, .receives = true},
                       .found = SIP_SDP_NO_AUDIO,
                       .layout = room,
                       .sdp = ret};
    sip_writer_reset(room);
    sip_codecs_clear(&ret->codecs);
    ret->stream = (struct sip_sdp_stream){0};
    ret->before = 0;

    while (text.n > 0) {
        read_line(&r, sip_text_trim(sip_text_cut(&text, '\n')));
    }
    end_section(&r);

    ret->layout = sip_writer_all(room);
    if (r.malformed || room->overflow || room->n > SIP_SDP_LAYOUT_MAX) {
        ret->codecs.n = 0;
        ret->layout.n = ret->before = 0;
        return r.malformed ? SIP_SDP_MALFORMED : SIP_SDP_TOO_LONG;
    }

    /* RFC 2543 put a call on hold with the address 0.0.0.0. */
    if (ret->stream.at.ip == 0) {
        ret->stream.at.port = 0;
        ret->stream.receives = false;
    }
    return r.found;
}

static void write_format(struct sip_writer *w, const char *start, uint32_t type,
                         struct sip_text value)
{
    if (value.n > 0) {
        sip_writer_add(w, start);
        sip_writer_number(w, type);
        sip_writer_add(w, " ");
        sip_writer_text(w, value);
    }
}

static void write_stream(const struct sip_sdp *sdp, uint16_t port, struct sip_writer *w)
{
    const struct sip_codecs *codecs = &sdp->codecs;
    sip_writer_add(w, "m=audio ");
    sip_writer_number(w, port);
    sip_writer_add(w, " RTP/AVP");
    for (uint32_t i = 0; i < codecs->n; i++) {
        sip_writer_add(w, " ");
        sip_writer_number(w, codecs->at[i].type);
    }

    for (const struct sip_codec *c = codecs->at; c < codecs->at + codecs->n; c++) {
        write_format(w, "\r\na=rtpmap:", c->type, c->name);
        write_format(w, "\r\na=fmtp:", c->type, c->params);
    }

    sip_writer_add(w, "\r\na=");
    sip_writer_add(w, directions[sdp->stream.sends][sdp->stream.receives]);
    sip_writer_add(w, "\r\n");
}

void sip_sdp_write(const struct sip_sdp *sdp, const struct sip_sdp_origin *origin,
                   struct sip_writer *w)
{
    struct endpoint at = sdp->stream.at;
    if (at.ip == 0) {
        at = (struct endpoint){origin->ip, DISCARD_PORT};
    }

    sip_writer_add(w, "v=0\r\no=rehome ");
    sip_writer_number(w, origin->session);
    sip_writer_add(w, " ");
    sip_writer_number(w, origin->version);
    sip_writer_add(w, " IN IP4 ");
    sip_writer_endpoint(w, (struct endpoint){.ip = origin->ip});
    sip_writer_add(w, "\r\ns=-\r\nc=IN IP4 ");
    sip_writer_endpoint(w, (struct endpoint){.ip = at.ip});
    sip_writer_add(w, "\r\n");

    const struct sip_text layout = sdp->layout.n > 0 ? sdp->layout : sip_text_of(ALWAYS);
    const size_t before = sdp->layout.n > 0 ? sdp->before : layout.n;
    sip_writer_text(w, (struct sip_text){layout.at, before});
    if (sdp->codecs.n > 0) {
        write_stream(sdp, at.port, w);
    }
    sip_writer_text(w, (struct sip_text){layout.at + before, layout.n - before});
}

bool sip_sdp_same(struct sip_sdp_stream a, struct sip_sdp_stream b)
{
    return endpoint_eq(a.at, b.at) && a.sends == b.sends && a.receives == b.receives;
}
