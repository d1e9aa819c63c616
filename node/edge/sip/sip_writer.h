/* sip_writer: builds a SIP message, or a part of one, in a buffer of fixed size.
 *
 * What does not fit sets `overflow`; the sender checks that once, and drops the message. */
#ifndef NODE_EDGE_SIP_SIP_WRITER_H
#define NODE_EDGE_SIP_SIP_WRITER_H

#include "node/base/endpoint.h"
#include "node/edge/sip/sip_message.h"

struct sip_writer {
    size_t n;
    bool overflow;
    char bytes[SIP_MESSAGE_MAX];
};

/* Empty the writer. Call this first. */
void sip_writer_reset(struct sip_writer *w);
/* What was written so far. */
struct sip_text sip_writer_all(const struct sip_writer *w);

/* Inline, so that a literal is copied without a call. */
static inline void sip_writer_text(struct sip_writer *w, struct sip_text text)
{
    if (text.n > sizeof w->bytes - w->n) {
        w->overflow = true;
    } else if (text.n > 0) {
        memcpy(w->bytes + w->n, text.at, text.n);
        w->n += text.n;
    }
}

void sip_writer_number(struct sip_writer *w, uint64_t number);
/* Sixteen hexadecimal digits, for tags and branches. */
void sip_writer_hex(struct sip_writer *w, uint64_t number);
/* "10.1.2.3:5060"; without the port if that is 0. */
void sip_writer_endpoint(struct sip_writer *w, struct endpoint e);
__attribute__((format(printf, 2, 3))) void sip_writer_format(struct sip_writer *w,
                                                             const char *format, ...);

static inline void sip_writer_add(struct sip_writer *w, const char *string)
{
    sip_writer_text(w, sip_text_of(string));
}

/* "Name: value" and the end of the line. */
static inline void sip_writer_header(struct sip_writer *w, const char *name, struct sip_text value)
{
    sip_writer_add(w, name);
    sip_writer_add(w, ": ");
    sip_writer_text(w, value);
    sip_writer_add(w, "\r\n");
}

/* The first line of a response. */
void sip_writer_status(struct sip_writer *w, uint32_t status);
/* The headers that a response copies from its request: Via, with the address that the request came
 * `from`, Record-Route (except of a REGISTER), From, To, Call-ID, CSeq and Timestamp.
 * To gets `tag` unless it has one. */
void sip_writer_echo(struct sip_writer *w, const struct sip_message *request, struct endpoint from,
                     struct sip_text tag);
/* End the message: Content-Type if there is a body, Content-Length, the empty line and the body. */
void sip_writer_end(struct sip_writer *w, const char *content_type, struct sip_text body);

#endif
