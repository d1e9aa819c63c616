/* The audit of the messages: in a whole cluster every request is answered, and none is refused as
 * nonsense. Timeouts and retries would otherwise hide such a bug. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/edge/sip/sip_probe.h"

#include <string.h>

#define REFUSED_MAX 3 /* presses of a key before the first one works */

struct field {
    size_t at, size;
};

/* A message that asks or answers, and the field that ties the two together. */
struct exchange {
    const char *rule;
    bool asks;
    struct field subject;
};

static const char registration[] = "a registration is not answered";
static const char fallback[] = "a request to fall back is not answered";
static const char key[] = "a button is not answered";
static const char dial[] = "dialling is not answered";
static const char relayed_key[] = "a relayed button is not answered";
static const char cti[] = "a CTI request is not answered";
static const char relayed_cti[] = "a relayed CTI request is not answered";
static const char opening[] = "the opening of a desktop is not answered";
static const char request[] = "an agent's request is not answered";
static const char control[] = "a button of a desktop is not answered";
static const char shown[] = "a ringing call is not shown on the desktop";

#define FIELD(name) {offsetof(struct msg, name), sizeof((struct msg *)NULL)->name}

static const struct exchange exchanges[MSG_COUNT] = {
    [MSG_STATION_REGISTER] = {registration, true, FIELD(station_register.device)},
    [MSG_STATION_REGISTERED] = {registration, false, FIELD(station_registered.device)},
    [MSG_STATION_REFUSED] = {registration, false, FIELD(station_refused.device)},
    [MSG_STATION_FALLBACK] = {fallback, true, FIELD(station_fallback.device)},
    [MSG_STATION_FALLBACK_ANSWER] = {fallback, false, FIELD(station_fallback_answer.device)},
    [MSG_STATION_KEY] = {key, true, FIELD(station_key.device)},
    [MSG_STATION_KEY_RESULT] = {key, false, FIELD(station_key_result.device)},
    [MSG_STATION_DIAL] = {dial, true, FIELD(station_dial.device)},
    [MSG_STATION_CALL] = {dial, false, FIELD(station_call.device)},
    [MSG_SDL_KEY] = {relayed_key, true, FIELD(sdl_key.device)},
    [MSG_SDL_KEY_RESULT] = {relayed_key, false, FIELD(sdl_key_result.device)},
    [MSG_CTI_REQUEST] = {cti, true, FIELD(cti_request.id)},
    [MSG_CTI_RESULT] = {cti, false, FIELD(cti_result.id)},
    [MSG_SDL_REQUEST] = {relayed_cti, true, FIELD(sdl_request.id)},
    [MSG_SDL_REQUEST_RESULT] = {relayed_cti, false, FIELD(sdl_request_result.id)},
    [MSG_DESKTOP_OPEN] = {opening, true, FIELD(desktop_open.agent)},
    [MSG_DESKTOP_OPENED] = {opening, false, FIELD(desktop_opened.agent)},
    [MSG_DESKTOP_REQUEST] = {request, true, FIELD(desktop_request.agent)},
    [MSG_DESKTOP_RESULT] = {request, false, FIELD(desktop_result.agent)},
    [MSG_DESKTOP_CONTROL] = {control, true, FIELD(desktop_control.agent)},
    [MSG_DESKTOP_CONTROL_RESULT] = {control, false, FIELD(desktop_control_result.agent)},
};

static uint64_t subject_of(const struct msg *msg, struct field f)
{
    uint64_t wide = 0;
    uint32_t narrow = 0;
    if (f.size == sizeof wide) {
        memcpy(&wide, (const char *)msg + f.at, sizeof wide);
        return wide;
    }

    ASSERT(f.size == sizeof narrow);
    memcpy(&narrow, (const char *)msg + f.at, sizeof narrow);
    return narrow;
}

static enum reason refusal_in(const struct msg *msg)
{
    switch ((int)msg->kind) {
    case MSG_STATION_REFUSED:
        return (enum reason)msg->station_refused.reason;
    case MSG_STATION_KEY_RESULT:
        return (enum reason)msg->station_key_result.reason;
    case MSG_STATION_CALL:
        return (enum reason)msg->station_call.reason;
    case MSG_CTI_RESULT:
        return (enum reason)msg->cti_result.reason;
    case MSG_DESKTOP_RESULT:
        return (enum reason)msg->desktop_result.reason;
    case MSG_DESKTOP_CONTROL_RESULT:
        return (enum reason)msg->desktop_control_result.reason;
    case MSG_OP_DEVICES:
        return (enum reason)msg->op_devices.reason;
    default:
        return REASON_NONE;
    }
}

static bool blames_fault(enum reason reason)
{
    return reason == REASON_NO_QUORUM || reason == REASON_NODE_LOST ||
           reason == REASON_SERVICE_LOST || reason == REASON_PROVIDER_LOST ||
           reason == REASON_ROLLED_BACK || reason == REASON_TIMEOUT ||
           reason == REASON_DROPPED_IN_SETUP || reason == REASON_PRESERVED;
}

/* Simulated users ask for nothing absurd, but a SIP phone with a vice may. */
static void read_refusal(struct audit *a, struct proc_id from, const struct msg *msg)
{
    const enum reason reason = refusal_in(msg);
    const struct audit_case c = audit_case_of(a, from, reason);
    if (reason == REASON_NONE || a->topology->sip_n > 0) {
        return;
    }

    audit_rule_when(c, AUDIT_UNHURT, !blames_fault(reason),
                    "a refusal blames a fault, and there was none");

    /* A node that wakes from a long hang finds more lookups than it has room for. */
    if (msg->kind == MSG_OP_DEVICES && reason == REASON_FULL) {
        audit_rule_when(c, AUDIT_HEALED, false, "a lookup finds no room although all is well");
        return;
    }
    audit_rule_always(c,
                      reason != REASON_BAD_REQUEST && reason != REASON_UNKNOWN_DEVICE &&
                          reason != REASON_UNKNOWN_NUMBER && reason != REASON_FULL &&
                          reason != REASON_UNSUPPORTED,
                      "a sound request is refused as invalid");
}

/* A key may cross a hang-up or meet a conference, but not every time. */
static void count_key(struct audit *a, struct proc_id by, uint32_t pressed, uint32_t reason)
{
    a->taken[pressed] += reason == REASON_NONE;
    if (a->rules.calm >= AUDIT_HEALED && a->topology->sip_n == 0 &&
        (reason == REASON_BAD_STATE || reason == REASON_NO_CALL)) {
        a->refused[pressed]++;
        audit_rule_always(audit_case_of(a, by, pressed),
                          a->refused[pressed] <= REFUSED_MAX + 2 * a->taken[pressed],
                          "a button is mostly refused");
    }
}

static void read_keys(struct audit *a, struct proc_id from, struct proc_id to,
                      const struct msg *msg)
{
    if (msg->kind == MSG_STATION_KEY_RESULT) {
        count_key(a, from, msg->station_key_result.key, msg->station_key_result.reason);
    } else if (msg->kind == MSG_DESKTOP_CONTROL_RESULT) {
        const struct msg_desktop_control_result *m = &msg->desktop_control_result;
        audit_rule_when(audit_case_of(a, from, m->agent.v), AUDIT_UNHURT,
                        m->reason != REASON_UNTIL_CLEAR,
                        "a call is taken for one from before a switch");
        count_key(a, from, m->key, m->reason);
    } else if (msg->kind == MSG_STATION_KEY && msg->station_key.key == KEY_TRANSFER &&
               !proc_id_eq(from, to)) {
        const struct msg_station_key *m = &msg->station_key;
        audit_rule_when(audit_case_of(a, from, m->device.v), AUDIT_UNHURT,
                        a->topology->sip_n > 0 ||
                            !device_id_eq(topology_number(a->topology, m->number), m->device),
                        "a phone consults itself");
    }
}

/* Simulated agents follow their calls on the phone, and would not miss these. */
static void follow_ringing(struct audit *a, struct proc_id from, struct proc_id to,
                           const struct msg *msg)
{
    if (msg->kind == MSG_DESKTOP_CALL) {
        audit_rule_pay(audit_case_of(a, from, msg->desktop_call.event.device.v), shown);
    }
    if (msg->kind != MSG_CTI_EVENT || msg->cti_event.event.kind != DEVICE_EVENT_RINGING ||
        a->rules.calm < AUDIT_HEALED) {
        return;
    }

    const struct pg *pg = &a->procs[to.v].parts.pg->pg;
    const struct device_id phone = msg->cti_event.event.device;
    const uint32_t agent = pg->opc.devices[phone.v].agent;
    if (agent != 0 && proc_id_some(pg->desktop.peers[agent - 1])) {
        audit_rule_owe(audit_case_of(a, to, phone.v), shown);
    }
}

void audit_messages_sent(struct audit *a, struct proc_id from, struct proc_id to,
                         const struct msg *msg)
{
    const struct exchange *x = &exchanges[msg->kind];
    if (x->rule != NULL && !x->asks) {
        audit_rule_pay(audit_case_of(a, to, subject_of(msg, x->subject)), x->rule);
    } else if (x->rule != NULL && !proc_id_eq(from, to) && !sip_probe_takes(a->topology, to, msg)) {
        audit_rule_owe(audit_case_of(a, from, subject_of(msg, x->subject)), x->rule);
    }

    if (msg->kind == MSG_STATION_RESET) {
        const struct audit_case c = audit_case_of(a, to, msg->station_reset.device.v);
        audit_rule_pay(c, key);
        audit_rule_pay(c, dial);
        audit_rule_pay(c, fallback);
    } else if (msg->kind == MSG_ROUTE_ANSWER &&
               topology_proc_of(a->topology, to)->kind == PROC_PG) {
        audit_icm_routed(a, from, &msg->route_answer);
    }

    read_refusal(a, from, msg);
    read_keys(a, from, to, msg);
    follow_ringing(a, from, to, msg);
}
