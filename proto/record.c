#include "proto/record.h"

#include <string.h>

/* The fields that all three kinds of record have. */
struct common {
    uint64_t outbox;
    struct proc_id sender;
    int64_t recovery_key;
};

static struct common common_of(const struct msg *r)
{
    if (r->kind == MSG_RECORD_TCD) {
        const struct msg_record_tcd *t = &r->record_tcd;
        return (struct common){t->outbox, t->sender, t->recovery_key};
    }

    if (r->kind == MSG_RECORD_LOGOUT) {
        const struct msg_record_logout *o = &r->record_logout;
        return (struct common){o->outbox, o->sender, o->recovery_key};
    }

    const struct msg_record_state *s = &r->record_state;
    return (struct common){s->outbox, s->sender, s->recovery_key};
}

bool record_is(enum msg_kind kind)
{
    return kind == MSG_RECORD_TCD || kind == MSG_RECORD_LOGOUT || kind == MSG_RECORD_STATE;
}

struct record_identity record_identity(const struct msg *r)
{
    if (r->kind == MSG_RECORD_TCD) {
        const struct msg_record_tcd *t = &r->record_tcd;
        return (struct record_identity){
            {t->peripheral, (int64_t)t->icr_call_key, t->leg, t->segment}};
    }

    if (r->kind == MSG_RECORD_LOGOUT) {
        const struct msg_record_logout *o = &r->record_logout;
        return (struct record_identity){{o->peripheral, o->agent.v, o->wall_us}};
    }

    const struct msg_record_state *s = &r->record_state;
    return (struct record_identity){
        {s->peripheral, s->agent.v, s->wall_us, s->event, s->state, (int32_t)s->reason_code}};
}

uint64_t record_outbox(const struct msg *r)
{
    return common_of(r).outbox;
}

int64_t record_key(const struct msg_record_tcd *t)
{
    return tcd_key((int64_t)t->icr_call_key, t->leg, t->segment);
}

void record_order(struct msg *r, struct proc_id sender, int64_t recovery_key)
{
    ASSERT(record_is(r->kind));

    if (r->kind == MSG_RECORD_TCD) {
        r->record_tcd.sender = sender;
        r->record_tcd.recovery_key = recovery_key;
    } else if (r->kind == MSG_RECORD_LOGOUT) {
        r->record_logout.sender = sender;
        r->record_logout.recovery_key = recovery_key;
    } else {
        r->record_state.sender = sender;
        r->record_state.recovery_key = recovery_key;
    }
}

struct proc_id record_sender(const struct msg *r)
{
    return common_of(r).sender;
}

int64_t record_recovery_key(const struct msg *r)
{
    return common_of(r).recovery_key;
}

static bool *pinned_of(struct msg *r)
{
    if (r->kind == MSG_RECORD_TCD) {
        return &r->record_tcd.pinned;
    }
    return r->kind == MSG_RECORD_LOGOUT ? &r->record_logout.pinned : &r->record_state.pinned;
}

bool record_pin(struct msg *r, const struct topology *t)
{
    ASSERT(record_is(r->kind));
    if (*pinned_of(r)) {
        return false;
    }

    struct device_info device;
    if (r->kind == MSG_RECORD_TCD && topology_device(t, r->record_tcd.device, &device)) {
        memcpy(r->record_tcd.instrument, device.number, sizeof r->record_tcd.instrument);
        r->record_tcd.device = (struct device_id){0};
    }

    record_order(r, (struct proc_id){0}, record_recovery_key(r));
    *pinned_of(r) = true;
    return true;
}

enum record_action record_action(const struct msg *r, int64_t held)
{
    if (held == 0) {
        return RECORD_NEW;
    }

    const int64_t own = record_recovery_key(r);
    return own != 0 && own < held ? RECORD_REPLACES : RECORD_DUPLICATE;
}

struct event record_event(const struct msg_record_tcd *t, int64_t recovery_key)
{
    return (struct event){.kind = recovery_key != 0 ? EVENT_TCD_STORED : EVENT_TCD_DUPLICATE,
                          .device = t->device,
                          .call = t->call,
                          .reason = (enum reason)t->fail_cause,
                          .value = record_key(t),
                          .value2 = recovery_key};
}
