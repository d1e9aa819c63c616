#include "cluster/sim/audit/audit_step.h"

static uint32_t reason_in(const struct msg *msg)
{
    switch ((int)msg->kind) {
    case MSG_STATION_REFUSED:
        return msg->station_refused.reason;
    case MSG_STATION_RESET:
        return msg->station_reset.reason;
    case MSG_STATION_CALL:
        return msg->station_call.reason;
    case MSG_STATION_KEY_RESULT:
        return msg->station_key_result.reason;
    case MSG_STATION_FALLBACK_ANSWER:
        return msg->station_fallback_answer.reason;
    case MSG_SDL_GONE:
        return msg->sdl_gone.reason;
    case MSG_SDL_KEY_RESULT:
        return msg->sdl_key_result.reason;
    case MSG_SDL_REQUEST_RESULT:
        return msg->sdl_request_result.reason;
    case MSG_CTI_RESULT:
        return msg->cti_result.reason;
    default:
        return REASON_NONE;
    }
}

void audit_step_begin(struct audit_step *s)
{
    s->number++;
    s->rule = NULL;
}

void audit_step_send(struct audit_step *s, const struct msg *msg)
{
    if (!audit_step_has_sent(s, msg->kind)) {
        s->sent[msg->kind] = s->number;
        s->reasons[msg->kind] = (enum reason)reason_in(msg);
    }
}

void audit_step_log(struct audit_step *s, const struct event *e)
{
    s->logged[e->kind] = s->number;
}

void audit_step_end(struct audit_step *s)
{
    if (s->rule != NULL) {
        const bool fits = s->reason == AUDIT_STEP_ANY || s->reason == s->reasons[s->reply];
        audit_rule_always(s->about, audit_step_has_sent(s, s->reply) && fits, "%s", s->rule);
    }
}

void audit_step_expect(struct audit_step *s, struct audit_case c, enum msg_kind reply,
                       enum reason reason, const char *rule)
{
    ASSERT(s->rule == NULL);
    s->rule = rule;
    s->about = c;
    s->reply = reply;
    s->reason = reason;
}

bool audit_step_has_sent(const struct audit_step *s, enum msg_kind kind)
{
    return s->sent[kind] == s->number;
}

bool audit_step_has_logged(const struct audit_step *s, enum event_kind kind)
{
    return s->logged[kind] == s->number;
}
