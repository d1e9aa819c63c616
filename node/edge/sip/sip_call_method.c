#include "node/edge/sip/sip_call_method.h"

#include "node/edge/sip/sip_call_media.h"
#include "node/edge/sip/sip_call_refer.h"

#include <stdio.h>

#define RETRY_AFTER_MAX_S 10 /* RFC 3261, section 14.2 */

static struct sip_refusal unsupported(const struct sip_message *m)
{
    static const char *const known[] = {"MESSAGE", "PRACK", "PUBLISH"};
    struct sip_refusal refusal = {.status = m->method == SIP_METHOD_OTHER ? 501 : 405,
                                  .why = "the node does not offer this method",
                                  .headers = SIP_ALLOW};
    if (m->method == SIP_METHOD_NOTIFY || sip_text_is(m->method_name, "SUBSCRIBE")) {
        refusal.status = 489;
        refusal.why = "the node has no presence or other events";
    }

    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (sip_text_is(m->method_name, known[i])) {
            refusal.status = 405;
        }
    }
    return refusal;
}

void sip_call_method_outside(struct sip_calls *all, const struct sip_input *in)
{
    const enum sip_method method = in->message->method;
    if (method == SIP_METHOD_BYE || method == SIP_METHOD_UPDATE || method == SIP_METHOD_INFO ||
        method == SIP_METHOD_REFER) {
        sip_refusal_reply(all->edge, in,
                          SIP_REFUSAL(481, "this request needs a call: To has no tag"));
    } else {
        sip_refusal_reply(all->edge, in, unsupported(in->message));
    }
}

/* The dialog may have died with another node. 481 would make the device end its call. */
void sip_call_method_unknown(struct sip_calls *all, const struct sip_input *in)
{
    if (in->message->method == SIP_METHOD_BYE) {
        sip_edge_reply(all->edge, in, 200, NULL);
    } else {
        sip_refusal_reply(all->edge, in,
                          SIP_REFUSAL(500, "unknown call here: it is preserved or over"));
    }
}

static void refuse_for_now(struct sip_calls *all, const struct sip_call *c,
                           const struct sip_input *in)
{
    char header[sizeof "Retry-After: 4294967295\r\n"];
    snprintf(header, sizeof header, "Retry-After: %u\r\n",
             (unsigned)rand_between(&all->rand, 0, RETRY_AFTER_MAX_S));
    sip_call_refuse(all, c, in,
                    (struct sip_refusal){
                        .status = 500, .why = "the call is not established", .headers = header});
}

void sip_call_method_within(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    const bool offers = m->method == SIP_METHOD_INVITE || m->method == SIP_METHOD_UPDATE;

    if (m->method == SIP_METHOD_OPTIONS || (m->method == SIP_METHOD_INFO && m->body.n == 0)) {
        const struct sip_content allow = {.headers = sip_text_of(SIP_ALLOW)};
        sip_transaction_reply(all->edge, sip_call_accept(all, c, in), 200, &allow);
    } else if (m->method == SIP_METHOD_INFO) {
        sip_call_refuse(all, c, in,
                        (struct sip_refusal){.status = 415,
                                             .why = "INFO is not relayed: send DTMF by RFC 4733",
                                             .headers = "Accept:\r\n"});
    } else if (!offers && m->method != SIP_METHOD_REFER) {
        sip_call_refuse(all, c, in, unsupported(m));
    } else if (c->state != SIP_CALL_TALKING || c->leg == LEG_ENDED) {
        refuse_for_now(all, c, in);
    } else if (offers) {
        sip_call_media_request(all, c, in);
    } else {
        sip_call_refer_request(all, c, in);
    }
}
