#include "node/edge/sip/sip_call_refer.h"

#include "node/edge/sip/sip_call_dial.h"
#include "node/edge/sip/sip_call_setup.h"
#include "node/edge/sip/sip_uri.h"

#include <stdio.h>

#define HEADERS_LEN  128
#define FRAGMENT_LEN 256

static void notify(struct sip_calls *all, struct sip_call *c, struct sip_refusal result)
{
    const uint32_t status = result.status;
    char headers[HEADERS_LEN];
    char fragment[FRAGMENT_LEN];
    snprintf(headers, sizeof headers, "Event: refer;id=%u\r\nSubscription-State: %s\r\n",
             c->refer.id, status < 200 ? "active;expires=60" : "terminated;reason=noresource");
    snprintf(fragment, sizeof fragment, "SIP/2.0 %u %s\r\n", status, sip_message_phrase(status));
    if (result.why != NULL) {
        const size_t n = strlen(fragment);
        snprintf(fragment + n, sizeof fragment - n, "Warning: 399 rehome \"%s\"\r\n", result.why);
    }

    const struct sip_content content = {sip_text_of(headers), "message/sipfrag",
                                        sip_text_of(fragment)};
    c->refer.notify = sip_call_request(all, c, SIP_METHOD_NOTIFY, &content);
}

/* An attended transfer names the call to replace in a header of the URI. Empty if there is none. */
static struct sip_text replaces_of(const struct sip_address *to)
{
    for (struct sip_text rest = to->uri_headers; rest.n > 0;) {
        struct sip_text value = sip_text_next(&rest, '&');
        if (sip_text_is_like(sip_text_cut(&value, '='), "Replaces")) {
            return value;
        }
    }
    return (struct sip_text){0};
}

/* The phone means Replaces for its far end, which is the edge. So the to-tag is ours. */
static const struct sip_call *replaced_call(struct sip_calls *all, struct sip_text escaped)
{
    char text[SIP_URI_MAX + 1];
    if (!sip_uri_unescape(escaped, text, sizeof text)) {
        return NULL;
    }

    struct sip_text params = sip_text_of(text);
    struct sip_dialog_id id = {.call_id = sip_text_next(&params, ';')};
    sip_text_param(params, "to-tag", &id.our_tag);
    sip_text_param(params, "from-tag", &id.their_tag);
    return sip_call_of_dialog(all, id);
}

static struct sip_refusal read_target(struct sip_calls *all, const struct sip_call *c,
                                      const struct sip_address *to, struct sip_call_refer *ret)
{
    const struct sip_call *other = sip_call_dial_other(all, c, NULL);
    const struct sip_text replaces = replaces_of(to);
    if (replaces.n > 0) {
        /* Not 481, which would make the device end this call. */
        if (other == NULL || replaced_call(all, replaces) != other) {
            return SIP_REFUSAL(403, "Replaces names no consultation on this node");
        }
        ret->key = KEY_TRANSFER_COMPLETE;
        return SIP_CALL_ACCEPTED;
    }

    if (!sip_uri_number(to, ret->number)) {
        return SIP_REFUSAL(404, "Refer-To names no number");
    }

    /* A phone that cannot write Replaces names the number that it is consulting. */
    const bool consults = other != NULL && call_id_eq(other->call, c->consult) &&
                          strcmp(other->dial.number, ret->number) == 0;
    ret->key = consults ? KEY_TRANSFER_COMPLETE : KEY_TRANSFER_BLIND;
    return SIP_CALL_ACCEPTED;
}

static struct sip_refusal read_request(struct sip_calls *all, const struct sip_call *c,
                                       const struct sip_message *m, struct sip_call_refer *ret)
{
    if (m->refer_to.value.n == 0) {
        return SIP_REFUSAL(400, "the REFER has no Refer-To");
    }
    if (c->preserved) {
        return sip_call_refusal(REASON_PRESERVED);
    }
    if (c->refer.step != SIP_CALL_REFER_NONE || c->refer.notify.v != 0) {
        return SIP_REFUSAL(491, "another transfer of this call is open");
    }
    return read_target(all, c, &m->refer_to, ret);
}

/* The CallManager joins no consultation that waits in a queue, but the phone takes the queue for a
 * target that rings. So the consultation ends, and the held party is sent to its number. */
static void replace_queued(struct sip_calls *all, struct sip_call *c)
{
    struct sip_call *other = sip_call_dial_other(all, c, NULL);
    if (c->refer.key != KEY_TRANSFER_COMPLETE || other == NULL ||
        other->state != SIP_CALL_CALLING || other->leg != LEG_QUEUED) {
        return;
    }

    c->refer.key = KEY_TRANSFER_BLIND;
    strcpy(c->refer.number, other->dial.number);

    sip_call_hang_up(all, other, REASON_ABANDONED);
    sip_call_setup_refuse(all, other);
    sip_call_free(all, other);
}

void sip_call_refer_request(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    struct sip_call_refer refer = {.step = SIP_CALL_REFER_WANTED, .id = in->message->cseq};
    const struct sip_refusal refusal = read_request(all, c, in->message, &refer);
    if (refusal.status != 0) {
        sip_call_refuse(all, c, in, refusal);
        return;
    }

    const struct sip_transaction_id id = sip_call_accept(all, c, in);
    if (id.v != 0) {
        sip_call_reply(all, c, id, 202, (struct sip_text){0});
        c->refer = refer;
        notify(all, c, (struct sip_refusal){.status = 100});
        replace_queued(all, c);
    }
}

static void decide(struct sip_call_refer *refer, struct sip_refusal result)
{
    if (refer->step == SIP_CALL_REFER_WANTED || refer->step == SIP_CALL_REFER_PRESSED) {
        refer->step = SIP_CALL_REFER_DECIDED;
        refer->result = result;
    }
}

void sip_call_refer_refused(struct sip_call *c, enum reason reason)
{
    decide(&c->refer, sip_call_refusal(reason));
}

static void press_wanted(struct sip_calls *all, struct sip_call *c)
{
    if (c != NULL && c->refer.step == SIP_CALL_REFER_WANTED) {
        c->refer.step = SIP_CALL_REFER_PRESSED;
        sip_call_press(all, c, c->refer.key, c->refer.number);
    }
}

void sip_call_refer_flush(struct sip_calls *all, struct sip_call *c)
{
    press_wanted(all, c);
    press_wanted(all, sip_call_dial_other(all, c, NULL));
}

bool sip_call_refer_advance(struct sip_calls *all, struct sip_call *c)
{
    struct sip_call_refer *refer = &c->refer;
    if (c->leg == LEG_ENDED && c->reason == REASON_TRANSFERRED) {
        decide(refer, (struct sip_refusal){.status = 200});
    } else if (c->leg == LEG_ENDED) {
        decide(refer, SIP_REFUSAL(487, "the call has ended"));
    } else if (c->preserved) {
        decide(refer, sip_call_refusal(REASON_PRESERVED));
    }

    if (!c->pressed) {
        press_wanted(all, c);
    }

    /* One request at a time, because datagrams may overtake each other. */
    if (refer->step == SIP_CALL_REFER_DECIDED && refer->notify.v == 0 && !c->dialog.cut) {
        refer->step = SIP_CALL_REFER_NONE;
        if (refer->result.status >= 400) {
            sip_refusal_trace(all->edge, &c->dialog.path, sip_call_owner(c), refer->result);
        }
        notify(all, c, refer->result);
    }
    return refer->notify.v != 0;
}
