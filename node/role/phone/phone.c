#include "node/role/phone/phone.h"

#include "node/base/plant.h"

#include <string.h>

#define BIT(state) (1u << LEG_##state)

/* The leg states in which the phone sends each key. The CallManager may still refuse it. */
static const uint32_t key_states[KEY_COUNT] = {
    [KEY_ANSWER] = BIT(RINGING),
    [KEY_HOLD] = BIT(CONNECTED),
    [KEY_RETRIEVE] = BIT(HOLDING) | BIT(CONSULTING),
    [KEY_TRANSFER] = BIT(CONNECTED) | BIT(HOLDING),
    [KEY_TRANSFER_COMPLETE] = BIT(HOLDING) | BIT(CONSULTING),
    [KEY_TRANSFER_BLIND] = BIT(CONNECTED) | BIT(HOLDING),
    [KEY_CONFERENCE] = BIT(CONNECTED) | BIT(HOLDING),
    [KEY_CONFERENCE_COMPLETE] = BIT(HOLDING) | BIT(CONSULTING),
};

void phone_init(struct phone *p, const struct station_env *env, struct device_id device)
{
    struct device_info info;
    struct agent_info agent;
    bool known = topology_device(env->topology, device, &info);
    ASSERT(known);
    ASSERT(info.kind == DEVICE_KIND_PHONE);

    memset(p, 0, sizeof *p);
    station_init(&p->station, env, device, info.group);
    srst_init(&p->srst, env, device);
    person_reset(&p->person);
    memcpy(p->number, info.number, sizeof p->number);
    if (topology_agent_by_device(env->topology, device, &agent)) {
        p->agent = agent.id;
    }
}

bool phone_is_served(const struct phone *p)
{
    return p->station.state == STATION_REGISTERED || p->srst.on;
}

bool phone_idle(const struct phone *p)
{
    return p->legs[0].state == LEG_IDLE && p->legs[1].state == LEG_IDLE;
}

static struct device_id device_of(const struct phone *p)
{
    return p->station.device;
}

static struct call_leg *leg_at(struct phone *p, uint32_t nth)
{
    ASSERT(nth < PHONE_LEGS);
    return &p->legs[nth];
}

/* A leg has ended. After the last one, the phone may register again or fall back. */
static void check_idle(struct phone *p, struct station_env *env, struct instant now)
{
    /* A consultation that outlives its first call is an ordinary call. */
    p->legs[0].consult_of = p->legs[1].consult_of = (struct call_id){0};

    if (phone_idle(p)) {
        person_reset(&p->person);
        station_call_over(&p->station, env, now);
        station_idle(&p->station, env, now);
    } else if (p->legs[0].state != LEG_RINGING && p->legs[1].state != LEG_RINGING) {
        p->person.answer_at = INSTANT_NEVER; /* the user dialled just as the phone began to ring */
    }
}

static void end_leg(struct phone *p, struct station_env *env, struct instant now,
                    struct call_leg *leg, enum reason reason)
{
    p->left = leg->call;
    call_leg_end(leg, env, now, device_of(p), reason);
    check_idle(p, env, now);
}

static void preserve(struct phone *p, struct station_env *env, struct instant now,
                     struct call_leg *leg, enum reason reason)
{
    if (!leg->preserved) {
        call_leg_preserve(leg, env, device_of(p), reason);
        if (PLANTED(MUTE)) {
            struct media_order silence = {.device = device_of(p), .call = leg->call};
            env->world->media(env->world->context, &silence);
        }
        person_preserved(&p->person, &p->station.rand, &env->topology->traffic, now);
    }
}

/* The legs have lost their CallManager. Preserve them if all are established; drop them if any is
 * in setup or a consultation is open. Returns the preserved call, or none. */
static struct call_id preserve_or_drop_legs(struct phone *p, struct station_env *env,
                                            struct instant now, enum reason reason)
{
    struct call_id preserved_call = {0};
    bool setup = false;
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        const struct call_leg *leg = leg_at(p, i);
        setup = setup || (leg->state != LEG_IDLE &&
                          (!call_leg_established(leg) || call_id_some(leg->consult_of)));
    }

    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        struct call_leg *leg = leg_at(p, i);
        if (leg->state == LEG_IDLE) {
            continue;
        }
        if (setup && !leg->preserved) {
            call_leg_end(leg, env, now, device_of(p), REASON_DROPPED_IN_SETUP);
        } else {
            preserve(p, env, now, leg, reason);
            preserved_call = leg->call;
        }
    }

    if (phone_idle(p)) {
        person_reset(&p->person);
    }
    return preserved_call;
}

void phone_give_up(struct phone *p, struct station_env *env, struct instant now, enum reason reason)
{
    struct call_id preserved_call = preserve_or_drop_legs(p, env, now, reason);
    station_lose(&p->station, env, now, reason, preserved_call);
}

enum reason phone_register(struct phone *p, struct station_env *env, struct instant now)
{
    if (p->station.state != STATION_REGISTERED) {
        return REASON_OUT_OF_SERVICE;
    }
    if (!phone_idle(p) || p->station.home != STATION_HOME_NONE) {
        return REASON_BUSY;
    }

    phone_give_up(p, env, now, REASON_ORDERED);
    return REASON_NONE;
}

void phone_start(struct phone *p, struct station_env *env, struct instant now)
{
    station_start(&p->station, env, now);
}

void phone_link_up(struct phone *p, struct station_env *env, struct instant now,
                   struct proc_id node)
{
    if (!p->srst.on) {
        station_link_up(&p->station, env, now, node);
    }
}

void phone_link_down(struct phone *p, struct station_env *env, struct instant now,
                     struct proc_id node)
{
    if (station_link_down(&p->station, env, now, node)) {
        phone_give_up(p, env, now, REASON_SERVICE_LOST);
    }
}

void phone_keepalive(struct phone *p, struct station_env *env, struct instant now, bool standby,
                     bool forgive)
{
    if (station_keepalive(&p->station, env, standby, forgive)) {
        phone_give_up(p, env, now, REASON_TIMEOUT);
    }
}

static void send_key(struct phone *p, struct station_env *env, struct call_id call, enum key key,
                     const char *number)
{
    if (p->srst.on) {
        p->srst.request = (struct srst_request){key, call};
        return;
    }

    struct msg_station_key *m = &env->msg.station_key;
    *m = (struct msg_station_key){
        .device = device_of(p), .epoch = p->station.epoch, .call = call, .key = key};

    strcpy(m->number, number);
    station_env_send(env, p->station.owner, device_of(p), MSG_STATION_KEY);
}

static void key_refused(const struct phone *p, struct station_env *env, struct call_id call,
                        enum key key, enum reason reason)
{
    struct event e = {.kind = EVENT_KEY_REFUSED,
                      .device = device_of(p),
                      .call = call,
                      .reason = reason,
                      .value = key};
    station_env_trace(env, &e);
}

static void key_pressed(const struct phone *p, struct station_env *env, struct call_id call,
                        enum key key, const char *number)
{
    struct event e = {
        .kind = EVENT_KEY_PRESSED, .device = device_of(p), .call = call, .value = key};
    strcpy(e.text, number);
    station_env_trace(env, &e);
}

/* Find the message's leg by its call id, or by its line if the leg has no call id yet; else
 * NULL. */
static struct call_leg *leg_named(struct phone *p, const struct msg_station_call *m)
{
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        struct call_leg *leg = leg_at(p, i);
        if (leg->state == LEG_IDLE) {
            continue;
        }

        bool same_line = m->line != 0 && leg->line == m->line;
        if (call_id_some(leg->call) ? call_id_eq(leg->call, m->call) : same_line) {
            return leg;
        }
    }
    return NULL;
}

/* Find the leg that a transfer or conference moves to another call: `consult_of` names its old
 * call. If that leg is holding, the message instead announces this phone's own consultation. */
static struct call_leg *leg_moved(struct phone *p, const struct msg_station_call *m)
{
    for (uint32_t i = 0; i < PHONE_LEGS && call_id_some(m->consult_of); i++) {
        struct call_leg *leg = leg_at(p, i);
        if (leg->state != LEG_IDLE && !leg->preserved && call_id_eq(m->consult_of, leg->call)) {
            return leg->state == LEG_HOLDING || leg->state == LEG_CONSULTING ? NULL : leg;
        }
    }
    return NULL;
}

static struct call_leg *leg_new(struct phone *p, struct instant now, struct proc_id peer,
                                const struct msg_station_call *m)
{
    struct call_leg *leg = p->legs[0].state == LEG_IDLE ? &p->legs[0] : &p->legs[1];
    if (leg->state != LEG_IDLE) {
        return NULL;
    }

    p->lines = call_leg_next_line(p->lines);
    if (m->state == LEG_RINGING) {
        call_leg_begin(leg, now, peer, p->lines, true, m->number, p->number);
    } else {
        call_leg_begin(leg, now, peer, p->lines, false, p->number, m->number);
    }
    return leg;
}

static struct call_leg *leg_of(struct phone *p, struct instant now, struct proc_id peer,
                               const struct msg_station_call *m)
{
    struct call_leg *leg = leg_named(p, m);
    if (leg != NULL || m->state == LEG_ENDED) {
        return leg;
    }

    leg = leg_moved(p, m);
    if (leg != NULL) {
        return leg;
    }

    switch ((enum leg)m->state) {
    case LEG_RINGING:
        return leg_new(p, now, peer, m);
    case LEG_DIALING:
    case LEG_RINGBACK:
    case LEG_QUEUED:
        /* Line 0 marks a call that this phone did not dial: a consultation, or a CTI call. The
         * other party's blind transfer looks the same, and may cross our HANGUP. */
        return m->line == 0 && !call_id_eq(m->call, p->left) ? leg_new(p, now, peer, m) : NULL;
    case LEG_CONNECTED:
    case LEG_HELD:
    case LEG_HOLDING:
    case LEG_IDLE:
    case LEG_CONSULTING:
    case LEG_ENDED:
    case LEG_COUNT:
        break;
    }
    return NULL;
}

/* Let the simulated user react to the leg's new state. An agent's phone has such a user
 * only at an SRST router, where nobody is an agent. */
static void update_person(struct phone *p, const struct station_env *env, struct instant now,
                          const struct call_leg *leg, enum leg was)
{
    const struct topology_traffic *t = &env->topology->traffic;
    if (agent_id_some(p->agent) && !p->srst.on) {
        return;
    }

    if (leg->state == LEG_RINGING && was != LEG_RINGING) {
        person_rings(&p->person, &p->station.rand, t, now);
    } else if (leg->state == LEG_CONNECTED &&
               !call_leg_established(&(struct call_leg){.state = was})) {
        person_connected(&p->person, &p->station.rand, t, now, leg->incoming);
    }

    /* The caller ends a call. If it leaves by a transfer, both parties were called. */
    if (leg->incoming && leg->sip_peer) {
        p->person.sip_caller = true;
    } else if (p->person.sip_caller && leg->state == LEG_CONNECTED && device_id_some(leg->peer)) {
        p->person.sip_caller = false;
        person_connected(&p->person, &p->station.rand, t, now, false);
    }
}

void phone_call(struct phone *p, struct station_env *env, struct instant now, struct proc_id peer,
                const struct msg_station_call *m)
{
    struct call_leg *leg = leg_of(p, now, peer, m);
    if (leg == NULL) {
        if (m->state != LEG_ENDED) {
            /* The phone hung up before it had the call id, or its HANGUP was lost with a
             * CallManager. */
            send_key(p, env, m->call, KEY_HANGUP, "");
        }
        return;
    }

    bool fresh = !call_id_some(leg->call);
    if (leg->preserved && m->state != LEG_ENDED) {
        return; /* a preserved leg accepts only ENDED */
    }
    if (!call_leg_may(leg, (enum leg)m->state)) {
        station_env_reject(env, device_of(p), peer, "invalid leg state transition");
        return;
    }
    if (leg->preserved) {
        end_leg(p, env, now, leg, (enum reason)m->reason);
        return;
    }

    enum leg was = fresh ? LEG_IDLE : leg->state;
    call_leg_apply(leg, env, now, device_of(p), m);
    if (leg->state == LEG_IDLE) {
        check_idle(p, env, now);
        return;
    }

    update_person(p, env, now, leg, was);
    bool orphaned = m->reason == REASON_NODE_LOST || m->reason == REASON_SERVICE_LOST ||
                    m->reason == REASON_PRESERVED;
    if (orphaned && call_leg_established(leg)) {
        preserve(p, env, now, leg, (enum reason)m->reason);
    }
}

static void on_call(struct phone *p, struct station_env *env, struct instant now,
                    struct proc_id peer, const struct msg_station_call *m)
{
    if (!station_served(&p->station, peer, m->epoch)) {
        station_env_reject(env, device_of(p), peer, "call from a wrong owner or epoch");
        return;
    }
    phone_call(p, env, now, peer, m);
}

static void on_key_result(struct phone *p, struct station_env *env, struct instant now,
                          struct proc_id peer, const struct msg_station_key_result *m)
{
    if (!station_served(&p->station, peer, m->epoch)) {
        return;
    }

    enum reason reason = (enum reason)m->reason;
    if (reason != REASON_NONE) {
        key_refused(p, env, m->call, (enum key)m->key, reason);
    }
    station_env_notice(env, &(struct notice){.kind = NOTICE_KEY,
                                             .device = device_of(p),
                                             .call = m->call,
                                             .key = (enum key)m->key,
                                             .reason = reason});

    /* A refused DIAL created no call, so no ENDED will follow: end the leg here. */
    struct call_leg *leg = &p->legs[0];
    if (m->key == KEY_DIAL && reason != REASON_NONE && leg->state == LEG_DIALING &&
        !call_id_some(leg->call)) {
        end_leg(p, env, now, leg, reason);
    }
}

void phone_message(struct phone *p, struct station_env *env, struct instant now,
                   struct proc_id peer, const struct msg *msg)
{
    srst_heard(&p->srst);

    bool lost = false;
    if (station_message(&p->station, env, now, peer, msg, &lost)) {
        if (lost && msg->kind == MSG_STATION_REGISTERED) {
            (void)preserve_or_drop_legs(p, env, now, REASON_NOT_OWNER);
        } else if (lost) {
            phone_give_up(p, env, now, REASON_SERVICE_LOST);
        }
    } else if (msg->kind == MSG_STATION_CALL) {
        on_call(p, env, now, peer, &msg->station_call);
    } else if (msg->kind == MSG_STATION_KEY_RESULT) {
        on_key_result(p, env, now, peer, &msg->station_key_result);
    } else {
        station_env_reject(env, device_of(p), peer, "unexpected message for a phone");
    }
}

bool phone_media(struct phone *p, struct station_env *env, struct instant now,
                 const struct media_report *report)
{
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        struct call_leg *leg = leg_at(p, i);
        if (leg->state == LEG_IDLE || !call_id_eq(leg->call, report->call)) {
            continue;
        }

        if (call_leg_media(leg, report) && !device_id_some(leg->peer2)) {
            if (phone_is_served(p)) {
                send_key(p, env, leg->call, KEY_HANGUP, "");
            }
            end_leg(p, env, now, leg, REASON_MEDIA_LOST);
        }
        return true;
    }
    return false;
}

struct instant phone_deadline(const struct phone *p)
{
    const struct instant moves = instant_min(p->station.deadline, p->srst.deadline);
    return instant_min(moves, person_deadline(&p->person));
}

void phone_tick(struct phone *p, struct station_env *env, struct instant now)
{
    station_tick(&p->station, env, now, phone_idle(p));
    enum key key = person_due(&p->person, now);
    if (key != KEY_NONE) {
        /* phone_key traces a refusal, and the simulated user does not retry. */
        (void)phone_key(p, env, now, key, p->number);
    }
}

const struct call_leg *phone_leg(const struct phone *p)
{
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        if (p->legs[i].state != LEG_IDLE && call_id_some(p->legs[i].consult_of)) {
            return &p->legs[i];
        }
    }
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        if (p->legs[i].state != LEG_IDLE) {
            return &p->legs[i];
        }
    }
    return NULL;
}

enum reason phone_dial(struct phone *p, struct station_env *env, struct instant now,
                       const char *number)
{
    if (strlen(number) == 0 || strlen(number) >= NUMBER_LEN) {
        return REASON_BAD_REQUEST;
    }
    if (!phone_idle(p) || p->station.home == STATION_HOME_SENT) {
        return REASON_BUSY;
    }
    if (!phone_is_served(p)) {
        return REASON_OUT_OF_SERVICE;
    }

    p->lines = call_leg_next_line(p->lines);
    call_leg_begin(&p->legs[0], now, p->station.owner, p->lines, false, p->number, number);
    call_leg_trace_dial(env, device_of(p), number);
    person_dialled(&p->person, &p->station.rand, &env->topology->traffic, now);
    if (p->srst.on) {
        p->legs[0].server = env->topology->phones[device_of(p).v - 1].fleet;
        send_key(p, env, (struct call_id){0}, KEY_DIAL, number);
        return REASON_NONE;
    }

    struct msg_station_dial *m = &env->msg.station_dial;
    *m = (struct msg_station_dial){
        .device = device_of(p), .epoch = p->station.epoch, .line = p->lines};
    strcpy(m->number, number);
    station_env_send(env, p->station.owner, device_of(p), MSG_STATION_DIAL);
    p->station.waits = true;
    return REASON_NONE;
}

static enum reason hang_up(struct phone *p, struct station_env *env, struct instant now)
{
    struct call_leg *leg = NULL;
    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        if (leg_at(p, i) == phone_leg(p)) {
            leg = leg_at(p, i);
        }
    }
    if (leg == NULL) {
        return REASON_NO_CALL;
    }

    const bool abandoned = !leg->incoming && leg->answer.us == INSTANT_NEVER.us;
    const enum reason reason = abandoned ? REASON_ABANDONED : REASON_HUNG_UP;
    call_leg_trace_hangup(leg, env, device_of(p), reason);

    bool served = p->station.state == STATION_REGISTERED &&
                  proc_id_eq(leg->server, p->station.owner) && call_id_some(leg->call);
    if (served || p->srst.on) {
        send_key(p, env, leg->call, KEY_HANGUP, "");
    }

    end_leg(p, env, now, leg, reason);
    return REASON_NONE;
}

/* The planted bug FEATURES: put a preserved leg on hold without a CallManager. */
static void hold_alone(struct phone *p, struct station_env *env, struct instant now,
                       struct call_leg *leg)
{
    const struct msg_station_call m = {.device = device_of(p),
                                       .call = leg->call,
                                       .state = LEG_HOLDING,
                                       .peer = leg->peer,
                                       .peer2 = leg->peer2};
    leg->preserved = false;
    call_leg_apply(leg, env, now, device_of(p), &m);
    leg->preserved = true;
}

enum reason phone_key(struct phone *p, struct station_env *env, struct instant now, enum key key,
                      const char *number)
{
    if (key == KEY_HANGUP) {
        return hang_up(p, env, now);
    }
    if (key == KEY_DIAL) {
        return phone_dial(p, env, now, number);
    }
    if (phone_idle(p)) {
        return REASON_NO_CALL;
    }
    if ((unsigned)key >= KEY_COUNT || key_states[key] == 0 || strlen(number) >= NUMBER_LEN) {
        return REASON_BAD_REQUEST;
    }
    if (p->srst.on && key != KEY_ANSWER && key != KEY_HOLD && key != KEY_RETRIEVE) {
        key_refused(p, env, p->legs[0].call, key, REASON_SRST);
        return REASON_SRST;
    }

    for (uint32_t i = 0; i < PHONE_LEGS; i++) {
        const struct call_leg *leg = leg_at(p, i);
        if (leg->state == LEG_CONNECTED && leg->preserved && PLANTED(FEATURES)) {
            hold_alone(p, env, now, &p->legs[i]);
            return REASON_NONE;
        }
        if (leg->state != LEG_IDLE && leg->preserved) {
            key_pressed(p, env, leg->call, key, number);
            key_refused(p, env, leg->call, key, REASON_PRESERVED);
            return REASON_PRESERVED;
        }
        if ((key_states[key] & (1u << leg->state)) != 0 && call_id_some(leg->call)) {
            key_pressed(p, env, leg->call, key, number);
            send_key(p, env, leg->call, key, number);
            return REASON_NONE;
        }
    }

    key_pressed(p, env, p->legs[0].call, key, number);
    key_refused(p, env, p->legs[0].call, key, REASON_BAD_STATE);
    return REASON_BAD_STATE;
}
