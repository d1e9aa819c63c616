#include "cluster/judge/figures/request.h"

#include "node/base/event_values.h"

#include <inttypes.h>
#include <stdio.h>

static bool is_by_hand(const struct event *e)
{
    return e->kind >= EVENT_FORWARD_ASKED && e->kind <= EVENT_FORWARD_READ_ANSWERED;
}

/* A node gives the value in its text, and the workload as a number. */
static void read_value(const struct event *e, char ret[NUMBER_LEN])
{
    const char *equals = strchr(e->text, '=');
    ret[0] = '\0';

    if (is_by_hand(e) && equals != NULL) {
        snprintf(ret, NUMBER_LEN, "%.*s", NUMBER_LEN - 1, equals + 1);
    } else if (!is_by_hand(e) && e->value2 != 0) {
        snprintf(ret, NUMBER_LEN, "%" PRId64, e->value2);
    }
}

static bool find_kind(const struct event *e, enum request_kind *ret)
{
    switch ((int)e->kind) {
    case EVENT_WRITE_ASKED:
    case EVENT_FORWARD_ASKED:
        *ret = REQUEST_WRITE;
        return true;
    case EVENT_READ_ASKED:
        *ret = REQUEST_READ;
        return true;
    case EVENT_LOCAL_READ_ASKED:
        *ret = REQUEST_LOCAL_READ;
        return true;
    case EVENT_FORWARD_READ_ASKED:
        *ret = event_forward_read_asked_local(e) ? REQUEST_LOCAL_READ : REQUEST_READ;
        return true;
    default:
        return false;
    }
}

bool request_ask(const struct event *e, struct request *ret)
{
    enum request_kind kind = REQUEST_WRITE;
    if (!find_kind(e, &kind)) {
        return false;
    }

    *ret = (struct request){.kind = kind,
                            .node = is_by_hand(e) ? e->proc : e->peer,
                            .asked_us = e->at.us,
                            .answered_us = REQUEST_NEVER,
                            .by_hand = is_by_hand(e),
                            .life = e->incarnation,
                            .number = event_request(e),
                            .stale_us = -1};
    snprintf(ret->key, sizeof ret->key, "%.*s", (int)strcspn(e->text, "="), e->text);
    if (kind == REQUEST_WRITE) {
        read_value(e, ret->value);
    }
    return true;
}

bool request_is_answer(const struct event *e)
{
    return e->kind == EVENT_WRITE_ANSWERED || e->kind == EVENT_READ_ANSWERED ||
           e->kind == EVENT_LOCAL_READ_ANSWERED || e->kind == EVENT_FORWARD_ANSWERED ||
           e->kind == EVENT_FORWARD_READ_ANSWERED;
}

bool request_answer(struct request *r, const struct event *e)
{
    if (r->number != event_request(e) || r->by_hand != is_by_hand(e) ||
        !proc_id_eq(r->node, r->by_hand ? e->proc : e->peer) ||
        !incarnation_eq(r->life, e->incarnation) || r->answered_us != REQUEST_NEVER) {
        return false;
    }

    r->answered_us = e->at.us;
    r->answered_seq = e->seq;
    r->reason = e->reason;
    r->index = e->epoch;
    if (r->kind != REQUEST_WRITE) {
        read_value(e, r->value);
    }
    return true;
}

enum request_outcome request_outcome(const struct request *r)
{
    if (r->answered_us == REQUEST_NEVER) {
        return REQUEST_UNKNOWN;
    }
    if (r->reason == REASON_NONE) {
        return REQUEST_SUCCEEDED;
    }
    if (r->kind != REQUEST_WRITE || event_reason_refuses_write(r->reason)) {
        return REQUEST_REFUSED;
    }
    return REQUEST_UNKNOWN;
}
