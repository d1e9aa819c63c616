#include "node/edge/sip/sip_writer.h"

#include <stdarg.h>
#include <stdio.h>

#define DIGITS_MAX 20 /* of a uint64_t */
#define HEX_DIGITS 16

void sip_writer_reset(struct sip_writer *w)
{
    w->n = 0;
    w->overflow = false;
}

struct sip_text sip_writer_all(const struct sip_writer *w)
{
    return (struct sip_text){w->bytes, w->n};
}

void sip_writer_number(struct sip_writer *w, uint64_t number)
{
    char digits[DIGITS_MAX];
    size_t at = sizeof digits;
    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);

    sip_writer_text(w, (struct sip_text){digits + at, sizeof digits - at});
}

void sip_writer_hex(struct sip_writer *w, uint64_t number)
{
    char digits[HEX_DIGITS];
    for (size_t at = sizeof digits; at > 0; number >>= 4) {
        digits[--at] = "0123456789abcdef"[number & 0xf];
    }

    sip_writer_text(w, (struct sip_text){digits, sizeof digits});
}

void sip_writer_endpoint(struct sip_writer *w, struct endpoint e)
{
    for (int shift = 24; shift > 0; shift -= 8) {
        sip_writer_number(w, e.ip >> shift & UINT8_MAX);
        sip_writer_add(w, ".");
    }
    sip_writer_number(w, e.ip & UINT8_MAX);

    if (e.port != 0) {
        sip_writer_add(w, ":");
        sip_writer_number(w, e.port);
    }
}

void sip_writer_format(struct sip_writer *w, const char *format, ...)
{
    const size_t room = sizeof w->bytes - w->n;
    va_list args;
    va_start(args, format);
    const int n = vsnprintf(w->bytes + w->n, room, format, args);
    va_end(args);

    if (n < 0 || (size_t)n >= room) {
        w->overflow = true;
    } else {
        w->n += (size_t)n;
    }
}

void sip_writer_status(struct sip_writer *w, uint32_t status)
{
    sip_writer_add(w, "SIP/2.0 ");
    sip_writer_number(w, status);
    sip_writer_add(w, " ");
    sip_writer_add(w, sip_message_phrase(status));
    sip_writer_add(w, "\r\n");
}

/* The first Via tells the client where its request came from (RFC 3581). */
static void first_via(struct sip_writer *w, struct sip_text via, struct endpoint from)
{
    sip_writer_add(w, "Via: ");
    sip_writer_text(w, sip_text_next(&via, ';'));

    while (via.n > 0) {
        const struct sip_text param = sip_text_next(&via, ';');
        struct sip_text value = param;
        if (sip_text_is_like(sip_text_cut(&value, '='), "received")) {
            continue;
        }

        sip_writer_add(w, ";");
        sip_writer_text(w, param);
        if (sip_text_is_like(param, "rport")) {
            sip_writer_add(w, "=");
            sip_writer_number(w, from.port);
        }
    }

    sip_writer_add(w, ";received=");
    sip_writer_endpoint(w, (struct endpoint){.ip = from.ip});
    sip_writer_add(w, "\r\n");
}

void sip_writer_echo(struct sip_writer *w, const struct sip_message *request, struct endpoint from,
                     struct sip_text tag)
{
    first_via(w, request->vias.values[0], from);
    for (uint32_t i = 1; i < request->vias.n; i++) {
        sip_writer_header(w, "Via", request->vias.values[i]);
    }
    for (uint32_t i = 0; i < request->record_routes.n && request->method != SIP_METHOD_REGISTER;
         i++) {
        sip_writer_header(w, "Record-Route", request->record_routes.values[i]);
    }

    sip_writer_header(w, "From", request->from.value);
    sip_writer_add(w, "To: ");
    sip_writer_text(w, request->to.value);
    if (request->to.tag.n == 0 && tag.n > 0) {
        sip_writer_add(w, ";tag=");
        sip_writer_text(w, tag);
    }
    sip_writer_add(w, "\r\n");

    sip_writer_header(w, "Call-ID", request->call_id);
    sip_writer_add(w, "CSeq: ");
    sip_writer_number(w, request->cseq);
    sip_writer_add(w, " ");
    sip_writer_text(w, request->method_name);
    sip_writer_add(w, "\r\n");

    const struct sip_text timestamp = sip_message_header(request, "Timestamp");
    if (timestamp.n > 0) {
        sip_writer_header(w, "Timestamp", timestamp);
    }
}

void sip_writer_end(struct sip_writer *w, const char *content_type, struct sip_text body)
{
    if (body.n > 0 && content_type != NULL) {
        sip_writer_header(w, "Content-Type", sip_text_of(content_type));
    }

    sip_writer_add(w, "Content-Length: ");
    sip_writer_number(w, body.n);
    sip_writer_add(w, "\r\n\r\n");
    sip_writer_text(w, body);
}
