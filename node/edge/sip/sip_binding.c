#include "node/edge/sip/sip_binding.h"

#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_invite.h"
#include "node/edge/sip/sip_probe.h"

#define RETRY_MS      50   /* between claims, and between looks for a lease while a request waits */
#define NO_LEASE_MS   250  /* between looks for a lease while none waits */
#define HEAD_START_MS 250  /* of an earlier member, when a phone opens its two flows at once */
#define BUSY_MS       1000 /* between looks at a phone whose registration expired during a call */
#define GRACE_MIN_MS  3000
#define GRACE_PARTS   8  /* Unified CM waits about 15 s beyond its 120 */
#define ASK_PARTS     12 /* of fallback_watch; as for a fleet's phones */
#define HOLD_WAITS    2  /* registration timeouts for which a request waits for an owner */

static bool is_phone(const struct sip_edge *e, struct device_id device)
{
    return e->running && device.v > 0 && device.v <= e->config.topology->phones_n;
}

/* Any other device gets row 0, which never has a flow, a claim or an epoch. */
static struct sip_binding *binding_of(const struct sip_edge *e, struct device_id phone)
{
    return &e->bindings[is_phone(e, phone) ? phone.v : 0];
}

static uint32_t flows_n(const struct sip_binding *b)
{
    uint32_t n = 0;
    for (size_t i = 0; i < SIP_FLOWS_MAX; i++) {
        n += b->flows[i].contact.n > 0;
    }
    return n;
}

uint32_t sip_binding_epoch(const struct sip_edge *e, struct device_id device)
{
    return is_phone(e, device) ? binding_of(e, device)->epoch : 0;
}

bool sip_binding_reach(const struct sip_edge *e, struct device_id phone, struct wire_path *ret_path,
                       char ret_uri[SIP_URI_MAX + 1])
{
    for (size_t i = 0; i < SIP_FLOWS_MAX && is_phone(e, phone); i++) {
        const struct sip_binding *b = binding_of(e, phone);
        const struct sip_flow *f = &b->flows[(b->newest + i) % SIP_FLOWS_MAX];
        if (f->contact.n == 0) {
            continue;
        }

        struct sip_writer w;
        sip_writer_reset(&w);
        sip_store_get(e->store, f->contact, &w);
        *ret_path = f->path;
        return sip_text_copy(sip_writer_all(&w), ret_uri, SIP_URI_MAX + 1);
    }
    return false;
}

bool sip_binding_has_flow(const struct sip_edge *e, struct device_id phone,
                          const struct wire_path *path)
{
    for (size_t i = 0; i < SIP_FLOWS_MAX; i++) {
        const struct sip_flow *f = &binding_of(e, phone)->flows[i];
        if (f->contact.n > 0 && sip_edge_same_path(&f->path, path)) {
            return true;
        }
    }
    return false;
}

/* ---- What the registry says ---- */

/* The phone's owner if that is another node; otherwise none. */
static struct proc_id other_owner(const struct sip_edge *e, struct device_id phone)
{
    const struct proc_id owner = registry_owner(e->config.registry, phone);
    if (proc_id_eq(owner, e->config.self)) {
        return (struct proc_id){0};
    }
    return owner;
}

static uint32_t group_of(const struct sip_edge *e, struct device_id phone)
{
    return e->config.topology->phones[phone.v - 1].group;
}

/* Whether this node comes before `node` in the phone's group. */
static bool precedes(const struct sip_edge *e, struct device_id phone, struct proc_id node)
{
    const struct topology *t = e->config.topology;
    return topology_rank(t, group_of(e, phone), e->config.self) <
           topology_rank(t, group_of(e, phone), node);
}

/* ---- Flows ---- */

/* The event names the ownership that the 200 rests on, for REG-1. */
static void trace_bound(struct sip_edge *e, struct device_id phone, const struct wire_path *path)
{
    struct event event = {.kind = EVENT_SIP_SENT,
                          .device = phone,
                          .peer = e->config.self,
                          .epoch = binding_of(e, phone)->epoch,
                          .value = endpoint_pack(path->peer),
                          .value2 = path->stream != 0 ? 1 : 0,
                          .text = "200 OK (REGISTER)"};
    if (event.epoch == 0 && proc_id_some(other_owner(e, phone))) {
        event.peer = other_owner(e, phone);
        event.epoch = registry_device(e->config.registry, phone)->epoch;
    }

    world_trace(e->config.world, &event);
    sip_edge_keep(e, path, true, sip_writer_all(&e->writer));
}

static int64_t grace_ms(const struct sip_flow *f)
{
    return max(f->granted_s * 1000LL / GRACE_PARTS, GRACE_MIN_MS);
}

int64_t sip_binding_left_s(const struct sip_edge *e, const struct sip_flow *flow)
{
    return (duration_to_ms(instant_since(flow->expires, e->now)) - grace_ms(flow) + 999) / 1000;
}

static void grant(struct sip_edge *e, struct device_id phone, struct sip_flow *f)
{
    f->expires = instant_add(e->now, duration_ms(f->granted_s * 1000LL + grace_ms(f)));
    f->lapsed = false;

    sip_store_get(e->store, f->answer.text, sip_edge_begin_response(e, 200));
    sip_edge_end_reply(e, &f->path);
    sip_store_drop(e->store, &f->answer.text);
    if (f->refresh) {
        return;
    }

    struct sip_binding *b = binding_of(e, phone);
    b->newest = (uint8_t)(f - b->flows);

    trace_bound(e, phone, &f->path);
    if (b->epoch != 0 && e->config.hooks.registered != NULL) {
        e->config.hooks.registered(e->config.hooks.self, phone);
    }
}

static void refuse(struct sip_edge *e, struct device_id phone, struct sip_flow *f,
                   struct sip_refusal refusal)
{
    struct sip_writer *w = sip_edge_begin_response(e, refusal.status);
    sip_store_get(e->store, (struct sip_stored){f->answer.text.first, f->echo_n}, w);
    sip_refusal_write(w, refusal);
    sip_edge_end_reply(e, &f->path);

    sip_store_drop(e->store, &f->answer.text);
    f->request = 0; /* a retransmission must not get 200 */

    const struct sip_owner owner = {.device = phone};
    sip_refusal_trace(e, &f->path, owner, refusal);
    sip_edge_trace_response(e, &f->path, refusal.status, SIP_METHOD_REGISTER, owner);
}

void sip_binding_end_flow(struct sip_edge *e, struct device_id phone, struct sip_flow *flow)
{
    if (flow->answer.text.n > 0) {
        refuse(e, phone, flow, SIP_REFUSAL(503, "the phone has unregistered or moved since"));
    }

    sip_store_drop(e->store, &flow->contact);
    *flow = (struct sip_flow){0};
}

void sip_binding_registers(struct sip_edge *e, struct device_id phone, const struct sip_flow *flow)
{
    struct sip_binding *b = binding_of(e, phone);
    if (b->epoch != 0) {
        return;
    }

    if (flow->outbound) {
        const struct proc_id first = registry_first_living(e->config.registry, group_of(e, phone));
        if (!flow->refresh && !proc_id_eq(first, e->config.self)) {
            b->retry_at = instant_add(e->now, duration_ms(HEAD_START_MS));
        }
    } else {
        /* The phone may have moved here, or may still use its owner. Only the owner can tell. */
        b->ask_at = e->now;
        b->silent_at.us = 0;
        b->refused = false;
    }
}

static bool in_call(const struct sip_edge *e, struct device_id phone)
{
    const struct sip_hooks *h = &e->config.hooks;
    return binding_of(e, phone)->epoch != 0 && h->busy != NULL && h->busy(h->self, phone);
}

static void expire_flows(struct sip_edge *e, struct device_id phone)
{
    struct sip_binding *b = binding_of(e, phone);
    for (struct sip_flow *f = b->flows; f < b->flows + SIP_FLOWS_MAX; f++) {
        if (f->contact.n == 0 || f->answer.text.n > 0 || !instant_reached(e->now, f->expires)) {
            continue;
        }

        if (flows_n(b) == 1 && in_call(e, phone)) {
            f->expires = instant_add(e->now, duration_ms(BUSY_MS));
            f->lapsed = !PLANTED(SIP_KEEP_CALL);
            if (f->lapsed && e->config.hooks.lapsed != NULL) {
                e->config.hooks.lapsed(e->config.hooks.self, phone);
            }
        } else {
            sip_binding_end_flow(e, phone, f);
        }
    }
}

void sip_binding_silent(struct sip_edge *e, struct device_id phone)
{
    struct sip_binding *b = binding_of(e, phone);
    for (struct sip_flow *f = b->flows; f < b->flows + SIP_FLOWS_MAX; f++) {
        if (f->lapsed && f->answer.text.n == 0) {
            sip_binding_end_flow(e, phone, f);
            b->flowless_until = e->now;

            /* The release frees the call that the caller still holds, so it waits for a tick. */
            alarm_set(&e->reviews, phone.v, e->now);
        }
    }
}

void sip_binding_closed(struct sip_edge *e, struct device_id phone, uint32_t stream)
{
    struct sip_binding *b = binding_of(e, phone);
    for (struct sip_flow *f = b->flows; f < b->flows + SIP_FLOWS_MAX; f++) {
        if (f->path.stream == stream) {
            sip_store_drop(e->store, &f->answer.text);
            sip_binding_end_flow(e, phone, f);
            sip_binding_review(e, phone);
        }
    }
}

/* ---- The session with the CallManager ---- */

static void lose(struct sip_edge *e, struct device_id phone, enum reason reason)
{
    binding_of(e, phone)->epoch = 0;
    if (e->config.hooks.lost != NULL) {
        e->config.hooks.lost(e->config.hooks.self, phone, reason);
    }
}

static void release(struct sip_edge *e, struct device_id phone)
{
    struct msg *m = sip_edge_out(e, MSG_STATION_UNREGISTER, phone.v);
    m->station_unregister = (struct msg_station_unregister){
        .device = phone,
        .counter = registry_device(e->config.registry, phone)->counter,
        .epoch = binding_of(e, phone)->epoch};
    sip_edge_station(e, m);

    lose(e, phone, REASON_UNREGISTERED);
}

/* A SIP phone has no counter of its own. The registry's plus one makes the claim conditional: it is
 * refused if any other claim has been committed since this node last looked. */
static void claim(struct sip_edge *e, struct device_id phone)
{
    struct sip_binding *b = binding_of(e, phone);
    b->claim = registry_device(e->config.registry, phone)->counter + 1;

    world_trace(e->config.world, &(struct event){.kind = EVENT_REGISTER_SENT,
                                                 .device = phone,
                                                 .peer = e->config.self,
                                                 .value = (int64_t)b->claim});

    struct msg *m = sip_edge_out(e, MSG_STATION_REGISTER, phone.v);
    m->station_register = (struct msg_station_register){.device = phone, .counter = b->claim};
    sip_edge_station(e, m);
}

static void ask_owner(struct sip_edge *e, struct device_id phone)
{
    struct msg *m = sip_edge_out(e, MSG_STATION_FALLBACK, phone.v);
    m->station_fallback =
        (struct msg_station_fallback){.device = phone,
                                      .epoch = registry_device(e->config.registry, phone)->epoch,
                                      .target = e->config.self};
    sip_edge_station(e, m);
}

/* A REGISTER without reg-id at a backup takes the phone, unless the owner still reaches it. Returns
 * when to look again. */
static struct instant contest(struct sip_edge *e, struct device_id phone)
{
    struct sip_binding *b = binding_of(e, phone);
    struct sip_held *waiting = &b->flows[0].answer;
    if (waiting->text.n == 0) {
        b->silent_at.us = 0;
        return INSTANT_NEVER;
    }

    if (b->silent_at.us == 0) {
        b->silent_at = instant_add(e->now, duration_ms(SIP_PROBE_MS));
        waiting->until = instant_add(waiting->until, duration_ms(SIP_PROBE_MS));
        ask_owner(e, phone);
    }
    if (!instant_reached(e->now, b->silent_at)) {
        return b->silent_at;
    }

    b->take_until = waiting->until;
    claim(e, phone);
    return INSTANT_NEVER;
}

/* For a phone with a flow that is not served here: claim it, or ask its owner for it. Returns when
 * to try again. */
static struct instant pursue(struct sip_edge *e, struct device_id phone, bool works)
{
    struct sip_binding *b = binding_of(e, phone);
    const struct proc_id owner = other_owner(e, phone);
    const struct duration watch = e->config.topology->timers.fallback_watch;
    if (!works) {
        return instant_add(e->now, duration_ms(NO_LEASE_MS));
    }

    if (!proc_id_some(owner) || !instant_reached(e->now, b->take_until)) {
        if (!instant_reached(e->now, b->retry_at)) {
            return b->retry_at;
        }
        claim(e, phone);
        return INSTANT_NEVER;
    }

    if (!precedes(e, phone, owner)) {
        b->ask_at.us = 0;
        return contest(e, phone);
    }

    b->silent_at.us = 0;
    if (PLANTED(SIP_NO_FALLBACK)) {
        return INSTANT_NEVER;
    }

    if (b->ask_at.us == 0) {
        b->ask_at = instant_add(e->now, watch);
    } else if (instant_reached(e->now, b->ask_at)) {
        ask_owner(e, phone);
        const int64_t part = watch.us / ASK_PARTS + 1;
        b->ask_at.us = e->now.us + rand_between(&e->jitter, part, 2 * part);
    }
    return b->ask_at;
}

/* ---- Requests that wait ---- */

/* A lease often lapses for a moment during an election, and some phones stay away for a minute
 * after a 503, so a node that had a lease just now waits too. */
struct instant sip_binding_hold_until(struct sip_edge *e)
{
    const struct duration wait = topology_register_wait(&e->config.topology->timers);
    if (sip_edge_may_work(e)) {
        return instant_add(e->now, (struct duration){HOLD_WAITS * wait.us});
    }
    return instant_add(e->worked_at, wait);
}

static struct sip_refusal why_unserved(bool works)
{
    return works ? SIP_REFUSAL(503, "this node could not take the phone in time")
                 : SIP_REFUSAL_NO_LEASE;
}

/* A claim always gets an answer, so a request outwaits it. */
static bool is_overdue(const struct sip_edge *e, const struct sip_binding *b, struct sip_held held)
{
    return b->claim == 0 && instant_reached(e->now, held.until);
}

static void settle_answers(struct sip_edge *e, struct device_id phone, bool works)
{
    struct sip_binding *b = binding_of(e, phone);
    for (struct sip_flow *f = b->flows; f < b->flows + SIP_FLOWS_MAX; f++) {
        if (f->answer.text.n == 0) {
            continue;
        }

        const bool stands_by = (f->outbound || b->refused) && proc_id_some(other_owner(e, phone));
        if (works && (b->epoch != 0 || stands_by || PLANTED(SIP_ACK_EARLY))) {
            grant(e, phone, f);
        } else if (is_overdue(e, b, f->answer)) {
            refuse(e, phone, f, why_unserved(works));
        }
    }
}

static void settle_invite(struct sip_edge *e, struct device_id phone, bool works)
{
    const struct sip_binding *b = binding_of(e, phone);
    const bool served = works && b->epoch != 0;
    if (b->invite.text.n == 0 || (!served && flows_n(b) > 0 && !is_overdue(e, b, b->invite))) {
        return;
    }

    const struct sip_refusal none = {0};
    sip_invite_settle(e, phone, served ? none : why_unserved(works));
}

static struct instant next_review(const struct sip_edge *e, const struct sip_binding *b)
{
    struct instant next = INSTANT_NEVER;
    bool waits = b->invite.text.n > 0 || b->flowless_until.us != 0;
    for (const struct sip_flow *f = b->flows; f < b->flows + SIP_FLOWS_MAX; f++) {
        if (f->answer.text.n > 0) {
            waits = true;
        } else if (f->contact.n > 0) {
            next = instant_min(next, f->expires);
        }
    }

    if (waits && b->claim == 0) {
        next = instant_min(next, instant_add(e->now, duration_ms(RETRY_MS)));
    }
    return next;
}

/* A call belongs to the phone, and not to the flow that the phone has just lost or removed. */
static bool awaits_flow(struct sip_edge *e, struct device_id phone)
{
    struct sip_binding *b = binding_of(e, phone);
    if (flows_n(b) > 0 || !in_call(e, phone)) {
        b->flowless_until.us = 0;
    } else if (b->flowless_until.us == 0) {
        b->flowless_until = instant_add(e->now, duration_ms(SIP_RECONNECT_MS));
    }
    return !instant_reached(e->now, b->flowless_until);
}

void sip_binding_review(struct sip_edge *e, struct device_id phone)
{
    struct sip_binding *b = binding_of(e, phone);
    const bool works = sip_edge_may_work(e);

    settle_answers(e, phone, works);
    expire_flows(e, phone);
    if (!awaits_flow(e, phone) && flows_n(b) == 0 && b->epoch != 0) {
        release(e, phone);
    }
    settle_invite(e, phone, works);

    struct instant next = INSTANT_NEVER;
    if (flows_n(b) == 0 || b->epoch != 0) {
        b->ask_at = b->silent_at = b->take_until = (struct instant){0};
        b->refused = false;
    } else if (b->claim == 0) {
        next = pursue(e, phone, works);
    }
    alarm_set(&e->reviews, phone.v, instant_min(next, next_review(e, b)));
}

void sip_binding_changed(struct sip_edge *e, struct device_id device)
{
    if (!is_phone(e, device)) {
        return;
    }

    /* The registry is in the middle of an entry, so the review waits for the next tick. */
    const struct sip_binding *b = binding_of(e, device);
    if (flows_n(b) > 0 && b->epoch == 0 && b->claim == 0) {
        alarm_set(&e->reviews, device.v, e->now);
    }
}

/* ---- Messages from the CallManager ---- */

static void take_registered(struct sip_edge *e, const struct msg_station_registered *m)
{
    struct sip_binding *b = binding_of(e, m->device);
    if (b->claim == 0 || b->claim != m->counter) {
        return;
    }

    b->claim = 0;
    b->epoch = m->epoch;
    if (e->config.hooks.bound != NULL) {
        e->config.hooks.bound(e->config.hooks.self, m->device);
    }
}

static void take_refused(struct sip_edge *e, const struct msg_station_refused *m)
{
    struct sip_binding *b = binding_of(e, m->device);
    if (b->claim == m->counter) {
        b->claim = 0;
        b->retry_at = instant_add(e->now, duration_ms(max((int64_t)m->retry_ms, RETRY_MS)));
    }
}

/* A phone with one flow that another node now owns has moved there. */
static void take_reset(struct sip_edge *e, const struct msg_station_reset *m)
{
    struct sip_binding *b = binding_of(e, m->device);
    if (b->epoch == 0 || b->epoch != m->epoch) {
        return;
    }

    lose(e, m->device, (enum reason)m->reason);
    for (struct sip_flow *f = b->flows; f < b->flows + SIP_FLOWS_MAX; f++) {
        if (!f->outbound && proc_id_some(other_owner(e, m->device))) {
            sip_binding_end_flow(e, m->device, f);
        }
    }
}

static void take_permission(struct sip_edge *e, const struct msg_station_fallback_answer *m)
{
    struct sip_binding *b = binding_of(e, m->device);
    const bool probed = b->silent_at.us != 0;
    if ((b->ask_at.us == 0 && !probed) ||
        m->epoch != registry_device(e->config.registry, m->device)->epoch) {
        return;
    }

    /* Only BUSY says that the phone has answered the probe of its owner. */
    b->refused = probed ? m->reason == REASON_BUSY : m->reason != REASON_NONE;
    if (!b->refused) {
        b->take_until = instant_add(e->now, topology_register_wait(&e->config.topology->timers));
    }
}

void sip_binding_message(struct sip_edge *e, const struct msg *msg)
{
    struct device_id phone = {0};
    if (msg->kind == MSG_STATION_REGISTERED) {
        phone = msg->station_registered.device;
        take_registered(e, &msg->station_registered);
    } else if (msg->kind == MSG_STATION_REFUSED) {
        phone = msg->station_refused.device;
        take_refused(e, &msg->station_refused);
    } else if (msg->kind == MSG_STATION_RESET) {
        phone = msg->station_reset.device;
        take_reset(e, &msg->station_reset);
    } else if (msg->kind == MSG_STATION_FALLBACK_ANSWER) {
        phone = msg->station_fallback_answer.device;
        take_permission(e, &msg->station_fallback_answer);
    }

    if (is_phone(e, phone)) {
        sip_binding_review(e, phone);
    }
}
