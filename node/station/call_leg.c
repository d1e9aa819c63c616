#include "node/station/call_leg.h"

#include "node/base/minmax.h"
#include "proto/audio.h"

#include <string.h>

#define BIT(state)  (1u << LEG_##state)
#define ESTABLISHED (BIT(CONNECTED) | BIT(HOLDING) | BIT(HELD))

/* For each state, the states that a CallManager may move the leg to. A blind transfer sends an
 * established leg back to waiting. Any leg in a call may end. */
static const uint32_t moves[LEG_COUNT] = {
    [LEG_DIALING] = BIT(DIALING) | BIT(RINGBACK) | BIT(QUEUED) | ESTABLISHED | BIT(ENDED),
    [LEG_RINGBACK] = BIT(DIALING) | BIT(RINGBACK) | BIT(QUEUED) | ESTABLISHED | BIT(ENDED),
    [LEG_QUEUED] = BIT(DIALING) | BIT(RINGBACK) | BIT(QUEUED) | ESTABLISHED | BIT(ENDED),
    [LEG_RINGING] = BIT(RINGING) | ESTABLISHED | BIT(ENDED),
    [LEG_CONNECTED] =
        ESTABLISHED | BIT(CONSULTING) | BIT(RINGBACK) | BIT(QUEUED) | BIT(DIALING) | BIT(ENDED),
    [LEG_HOLDING] =
        ESTABLISHED | BIT(CONSULTING) | BIT(RINGBACK) | BIT(QUEUED) | BIT(DIALING) | BIT(ENDED),
    [LEG_HELD] =
        ESTABLISHED | BIT(CONSULTING) | BIT(RINGBACK) | BIT(QUEUED) | BIT(DIALING) | BIT(ENDED),
    [LEG_CONSULTING] = ESTABLISHED | BIT(CONSULTING) | BIT(ENDED),
};

bool call_leg_established(const struct call_leg *leg)
{
    return ((1u << leg->state) & ESTABLISHED) != 0;
}

bool call_leg_may(const struct call_leg *leg, enum leg state)
{
    return (unsigned)state < LEG_COUNT && (moves[leg->state] & (1u << state)) != 0;
}

uint32_t call_leg_next_line(uint32_t last)
{
    return last == UINT32_MAX ? 1 : last + 1;
}

void call_leg_begin(struct call_leg *leg, struct instant now, struct proc_id server, uint32_t line,
                    bool incoming, const char *from, const char *to)
{
    ASSERT(leg->state == LEG_IDLE);
    ASSERT(strlen(from) < NUMBER_LEN);
    ASSERT(strlen(to) < NUMBER_LEN);

    memset(leg, 0, sizeof *leg);
    leg->server = server;
    leg->line = line;
    leg->incoming = incoming;
    leg->state = incoming ? LEG_RINGING : LEG_DIALING;
    leg->begin = now;
    leg->answer = INSTANT_NEVER;
    strcpy(leg->from, from);
    strcpy(leg->to, to);
}

static void trace_begin(struct call_leg *leg, struct station_env *env, struct device_id device)
{
    if (leg->begin_traced || !call_id_some(leg->call)) {
        return;
    }

    leg->begin_traced = true;
    struct event e = {.kind = EVENT_CALL_BEGIN,
                      .device = device,
                      .call = leg->call,
                      .peer = leg->server,
                      .value = leg->incoming ? CALL_RANG : CALL_DIALLED};
    strcpy(e.text, leg->incoming ? leg->from : leg->to);
    station_env_trace(env, &e);
}

static void media_begin(struct call_leg *leg, struct station_env *env, struct device_id device,
                        struct device_id peer, struct endpoint at, bool pcma)
{
    struct media_order order = {
        .device = device, .call = leg->call, .peer = peer, .at = at, .pcma = pcma};
    struct event e = {
        .kind = EVENT_MEDIA_BEGIN, .device = device, .call = leg->call, .value = peer.v};
    station_env_trace(env, &e);

    leg->media_open++;
    env->world->media(env->world->context, &order);
}

static void media_stop(struct call_leg *leg, struct station_env *env, struct device_id device)
{
    if (!device_id_some(leg->peer) && !device_id_some(leg->peer2)) {
        return;
    }

    struct media_order order = {.device = device, .call = leg->call};
    env->world->media(env->world->context, &order);
    leg->peer = (struct device_id){0};
    leg->peer2 = (struct device_id){0};
}

static void media_redirect(const struct call_leg *leg, struct station_env *env,
                           struct device_id device, struct device_id peer, struct endpoint at,
                           bool pcma)
{
    const struct media_order order = {
        .device = device, .call = leg->call, .peer = peer, .at = at, .pcma = pcma};
    if (device_id_some(peer)) {
        env->world->media(env->world->context, &order);
    }
}

static bool is_sip(const struct topology *t, struct device_id device)
{
    struct device_info info;
    return t->sip_n > 0 && topology_device_place(t, device, &info) && info.sip;
}

/* Set the leg's call and its media peers. Streams that do not change keep running. */
static void media_set(struct call_leg *leg, struct station_env *env, struct device_id device,
                      const struct msg_station_call *m)
{
    const struct call_id call = m->call;
    struct device_id peer = m->peer;
    struct device_id peer2 = m->peer2;
    struct endpoint at = endpoint_of(m->media_ip, m->media_port);
    const struct endpoint at2 = endpoint_of(m->media2_ip, m->media2_port);
    bool pcma = audio_needs_pcma(m->codecs);
    const bool pcma2 = audio_needs_pcma(m->codecs2);
    if (!device_id_some(peer)) {
        peer = peer2;
        at = at2;
        pcma = pcma2;
        peer2 = (struct device_id){0};
    }

    bool kept = call_id_eq(call, leg->call) && device_id_eq(peer, leg->peer) &&
                (device_id_eq(peer2, leg->peer2) || !device_id_some(leg->peer2));
    if (!kept) {
        media_stop(leg, env, device);
    }

    if (!call_id_eq(call, leg->call)) {
        leg->media_open = 0; /* the outstanding reports belong to the old call */
        leg->moved_from = leg->call;
    }
    leg->call = call;

    if (!device_id_eq(peer, leg->peer)) {
        leg->peer = peer;
        leg->silent = false;
        leg->sip_peer = is_sip(env->topology, peer);
        if (device_id_some(peer)) {
            media_begin(leg, env, device, peer, at, pcma);
        }
    } else if (!endpoint_eq(at, leg->peer_at) || pcma != leg->pcma) {
        media_redirect(leg, env, device, peer, at, pcma);
    }
    leg->peer_at = at;
    leg->pcma = pcma;

    if (!device_id_eq(peer2, leg->peer2)) {
        leg->peer2 = peer2;
        if (device_id_some(peer2)) {
            media_begin(leg, env, device, peer2, at2, pcma2);
        }
    } else if (!endpoint_eq(at2, leg->peer2_at) || pcma2 != leg->pcma2) {
        media_redirect(leg, env, device, peer2, at2, pcma2);
    }
    leg->peer2_at = at2;
    leg->pcma2 = pcma2;
}

static void move(struct call_leg *leg, struct instant now, enum leg state)
{
    ASSERT(call_leg_may(leg, state));
    if (leg->state == LEG_HOLDING && state != LEG_HOLDING) {
        leg->held_us += instant_since(now, leg->hold_since).us;
    }
    if (leg->state != LEG_HOLDING && state == LEG_HOLDING) {
        leg->hold_since = now;
    }

    leg->state = state;
    if (leg->answer.us == INSTANT_NEVER.us && call_leg_established(leg)) {
        leg->answer = now;
    }
}

void call_leg_apply(struct call_leg *leg, struct station_env *env, struct instant now,
                    struct device_id device, const struct msg_station_call *m)
{
    enum leg state = (enum leg)m->state;
    ASSERT(call_leg_may(leg, state));
    ASSERT(!leg->preserved);

    enum leg was = leg->state;
    struct call_id old = leg->call;
    if (!call_id_some(leg->call)) {
        leg->call = m->call;
        leg->consult_of = m->consult_of;
    }
    trace_begin(leg, env, device);

    if (state == LEG_ENDED) {
        call_leg_end(leg, env, now, device, (enum reason)m->reason);
        return;
    }

    if (call_id_some(old) && !call_id_eq(old, m->call)) {
        leg->transferred = true; /* a transfer or conference moved the leg to another call */
        leg->consult_of = (struct call_id){0};
    }
    media_set(leg, env, device, m);
    move(leg, now, state);

    bool shown = state == LEG_CONNECTED || state == LEG_HOLDING || state == LEG_HELD;
    if (shown && (was != state || !call_id_eq(old, leg->call))) {
        struct event e = {.kind = EVENT_CALL_STATE,
                          .device = device,
                          .call = leg->call,
                          .reason = (enum reason)m->reason,
                          .value = state};
        if (!call_id_eq(old, leg->call)) {
            e.value2 = (int64_t)old.v;
        }
        station_env_trace(env, &e);
    }

    station_env_notice(env, &(struct notice){.kind = NOTICE_LEG,
                                             .device = device,
                                             .call = leg->call,
                                             .state = state,
                                             .reason = (enum reason)m->reason,
                                             .incoming = leg->incoming});
}

void call_leg_trace_dial(struct station_env *env, struct device_id device, const char *number)
{
    struct event e = {.kind = EVENT_PERSON_ACTED, .device = device, .value = KEY_DIAL};
    strcpy(e.text, number);
    station_env_trace(env, &e);
}

void call_leg_trace_hangup(const struct call_leg *leg, struct station_env *env,
                           struct device_id device, enum reason reason)
{
    struct event e = {.kind = EVENT_PERSON_ACTED,
                      .device = device,
                      .call = leg->call,
                      .reason = reason,
                      .value = KEY_HANGUP};
    station_env_trace(env, &e);
}

void call_leg_entry(const struct call_leg *leg, struct device_id device, struct instant now,
                    struct leg_entry *ret_record)
{
    int64_t held = leg->held_us;
    if (leg->state == LEG_HOLDING) {
        held += instant_since(now, leg->hold_since).us;
    }

    *ret_record = (struct leg_entry){
        .device = device,
        .call = leg->call,
        .moved_from = leg->moved_from,
        .line = leg->line,
        .incoming = leg->incoming,
        .preserved = leg->preserved,
        .transferred = leg->transferred,
        .begin = leg->begin,
        .answer = leg->answer,
        .end = now,
        .held_us = held,
        .received = leg->received,
        .gap_us = leg->gap_us,
        .media_open = leg->media_open,
    };
    memcpy(ret_record->from, leg->from, sizeof leg->from);
    memcpy(ret_record->to, leg->to, sizeof leg->to);
}

void call_leg_end(struct call_leg *leg, struct station_env *env, struct instant now,
                  struct device_id device, enum reason reason)
{
    ASSERT(leg->state != LEG_IDLE);
    media_stop(leg, env, device);
    leg->transferred = leg->transferred || reason == REASON_TRANSFERRED;

    struct leg_entry entry;
    call_leg_entry(leg, device, now, &entry);
    entry.reason = reason;
    bool answered = entry.answer.us != INSTANT_NEVER.us;
    struct notice notice = {.kind = NOTICE_ENDED,
                            .device = device,
                            .call = leg->call,
                            .state = LEG_ENDED,
                            .reason = reason,
                            .incoming = leg->incoming,
                            .answered = answered};

    leg->state = LEG_IDLE;
    leg->call = (struct call_id){0};
    leg->consult_of = (struct call_id){0};
    station_env_notice(env, &notice);

    if (!call_id_some(entry.call)) {
        return; /* no CallManager assigned a call id, so there is nothing to log */
    }

    struct event e = {.kind = EVENT_CALL_END,
                      .device = device,
                      .call = entry.call,
                      .reason = reason,
                      .value = answered ? instant_since(now, entry.answer).us : 0};
    station_env_trace(env, &e);
    env->ended(env->context, &entry);
}

void call_leg_preserve(struct call_leg *leg, struct station_env *env, struct device_id device,
                       enum reason reason)
{
    ASSERT(call_leg_established(leg));
    if (leg->preserved) {
        return;
    }

    leg->preserved = true;
    struct event e = {
        .kind = EVENT_CALL_PRESERVED, .device = device, .call = leg->call, .reason = reason};
    station_env_trace(env, &e);
    station_env_notice(env, &(struct notice){.kind = NOTICE_PRESERVED,
                                             .device = device,
                                             .call = leg->call,
                                             .state = leg->state,
                                             .reason = reason,
                                             .incoming = leg->incoming});
}

bool call_leg_media(struct call_leg *leg, const struct media_report *report)
{
    leg->gap_us = max(leg->gap_us, report->gap.us);

    bool current = device_id_eq(report->peer, leg->peer) || device_id_eq(report->peer, leg->peer2);
    if (report->resumed) {
        leg->silent = leg->silent && !current;
        return false;
    }
    if (report->silent) {
        bool was = leg->silent;
        leg->silent = current;
        return current && (leg->sip_peer ? leg->preserved : !was);
    }

    leg->received += report->received;
    if (leg->media_open > 0) {
        leg->media_open--;
    }
    return false;
}
