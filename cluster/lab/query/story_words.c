#include "cluster/lab/query/explain_records.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/story_parts.h"
#include "node/base/event_values.h"
#include "node/base/plural.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SAME_CUT_US INT64_C(1000000)

/* Begin a sentence, or with `add` continue it. Both return true: "this event has a sentence". */
__attribute__((format(printf, 2, 3))) static bool put(struct story *s, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(s->text, sizeof s->text, format, args);
    va_end(args);
    return true;
}

__attribute__((format(printf, 2, 3))) static bool add(struct story *s, const char *format, ...)
{
    size_t n = strlen(s->text);
    va_list args;
    va_start(args, format);
    vsnprintf(s->text + n, sizeof s->text - n, format, args);
    va_end(args);
    return true;
}

struct name {
    char text[NAME_LEN + NUMBER_LEN];
};

/* The name to print for a device: a phone's number, or a gateway's name. */
static struct name name_of(const struct story *s, struct device_id device)
{
    struct name name = {"?"};
    struct device_info info;
    if (topology_device(s->topology, device, &info)) {
        snprintf(name.text, sizeof name.text, "%s", label_device(&info));
    }
    return name;
}

static const char *proc_of(const struct story *s, struct proc_id proc)
{
    return topology_name(s->topology, proc);
}

static enum proc_kind kind_of(const struct story *s, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(s->topology, proc);
    return p != NULL ? p->kind : PROC_NONE;
}

static const char *disposition_text(int64_t code)
{
#define CODE_ROW(code, column, text) {code, column, text},
    static const struct {
        int64_t code;
        const char *column, *text;
    } codes[] = {RECORD_CODE_MAP(CODE_ROW)};
#undef CODE_ROW

    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        if (codes[i].code == code && strcmp(codes[i].column, "CallDisposition") == 0) {
            return codes[i].text;
        }
    }
    return "?";
}

/* -- Calls. -- */

static bool call_begin(struct story *s, const struct event *e)
{
    struct story_part *part = story_need_part(s, e->device);
    struct device_info to;
    struct agent_info agent;
    bool incoming = event_call_begin_how(e) == CALL_RANG;
    if (part != NULL) {
        part->followed = true;
    }

    if (incoming) {
        put(s, "%s rings, at %s", name_of(s, e->device).text, proc_of(s, e->peer));
        if (topology_agent_by_device(s->topology, e->device, &agent)) {
            add(s, "; it is the phone of agent %u", agent.id.v);
        }
        return true;
    }

    put(s, "%s dials %s", name_of(s, e->device).text, e->text);
    if (topology_device(s->topology, topology_number(s->topology, e->text), &to) &&
        to.kind == DEVICE_KIND_ROUTE_POINT) {
        add(s, " (route point %s)", to.name);
    }
    return add(s, ", at %s", proc_of(s, e->peer));
}

static bool connected(struct story *s, const char *name, enum leg before)
{
    switch ((int)before) {
    case LEG_RINGING:
        return put(s, "%s answers", name);
    case LEG_HOLDING:
        return put(s, "%s takes the call back", name);
    case LEG_IDLE:
        return put(s, "%s is connected", name);
    case LEG_HELD:
        return put(s, "%s is no longer held", name);
    default:
        return false; /* the other party answered the call, and has the sentence */
    }
}

/* The state of the event's leg before it. A phone that consults has two legs. */
static enum leg state_before(const struct story *s, const struct event *e)
{
    for (size_t i = (size_t)(e - s->events); i > 0; i--) {
        const struct event *o = &s->events[i - 1];
        if (!device_id_eq(o->device, e->device) || !call_id_eq(o->call, e->call)) {
            continue;
        }

        if (o->kind == EVENT_CALL_STATE) {
            return event_call_state_leg(o);
        }
        if (o->kind == EVENT_CALL_BEGIN) {
            return event_call_begin_how(o) == CALL_RANG ? LEG_RINGING : LEG_DIALING;
        }
    }
    return LEG_IDLE;
}

static bool call_state(struct story *s, const struct event *e)
{
    (void)story_need_part(s, e->device);
    const enum leg traced = event_call_state_leg(e);
    const enum leg state = (unsigned)traced < LEG_COUNT ? traced : LEG_IDLE;
    const struct name name = name_of(s, e->device);
    const struct call_id left = event_call_state_left(e);

    if (call_id_some(left)) {
        return put(s, "%s goes on in call %016llx, from %016llx", name.text,
                   (unsigned long long)e->call.v, (unsigned long long)left.v);
    }

    switch ((int)state) {
    case LEG_CONNECTED:
        return connected(s, name.text, state_before(s, e));
    case LEG_HOLDING:
        return put(s, "%s puts the call on hold", name.text);
    case LEG_HELD:
        return put(s, "%s is held", name.text);
    default:
        return false;
    }
}

static bool call_end(struct story *s, const struct event *e)
{
    /* The CallManager cannot tell which of the two is missing. */
    const char *why = e->reason == REASON_NO_CONTROLLER ? "no PG or controller routed it in time"
                                                        : reason_meaning(e->reason);
    put(s, "%s is out of the call: %s", name_of(s, e->device).text, why);
    const int64_t talked_us = event_call_end_talked(e);
    if (talked_us > 0) {
        add(s, "; %.1f s after the answer", (double)talked_us / 1e6);
    }
    return true;
}

static bool preserved(struct story *s, const struct event *e)
{
    /* The CallManagers trace the same event; use only the fleet's, if there is one. */
    struct device_info info;
    if (topology_device_place(s->topology, e->device, &info) && info.sip) {
        return put(s, "the call of %s is preserved: it can only be hung up",
                   name_of(s, e->device).text);
    }
    if (kind_of(s, e->proc) != PROC_FLEET) {
        return false;
    }

    return put(s, "the call of %s is preserved: its media goes on", name_of(s, e->device).text);
}

/* A damaged file may hold any number. */
static enum key valid_key(enum key key)
{
    return (unsigned)key < KEY_COUNT ? key : KEY_NONE;
}

/* What a person did. The sentences after it show whether that had its effect. */
static bool key_pressed(struct story *s, const struct event *e)
{
    const enum key key = valid_key(event_key(e));
    put(s, "%s presses %s", name_of(s, e->device).text, key_text(key));
    if (e->kind == EVENT_KEY_PRESSED && proc_id_some(e->peer)) {
        add(s, " on its desktop");
    }

    const bool changes_parties = key == KEY_TRANSFER || key == KEY_TRANSFER_COMPLETE ||
                                 key == KEY_TRANSFER_BLIND || key == KEY_CONFERENCE ||
                                 key == KEY_CONFERENCE_COMPLETE;
    if (changes_parties) {
        add(s, ": %s", key_meaning(key));
    }
    return changes_parties || e->kind != EVENT_KEY_TAKEN;
}

/* A SIP device, or a fleet of an older release, logs no key. Its node then tells of a transfer or a
 * conference, and the other keys show as a change of the leg. */
static bool key_taken(struct story *s, const struct event *e)
{
    for (const struct event *o = s->events; o < e; o++) {
        if (o->kind == EVENT_KEY_PRESSED && device_id_eq(o->device, e->device)) {
            return false;
        }
    }
    return key_pressed(s, e);
}

static bool key_refused(struct story *s, const struct event *e)
{
    const enum key key = valid_key(event_key_refused_key(e));
    return put(s, "%s presses %s, which is refused: %s", name_of(s, e->device).text, key_text(key),
               reason_meaning(e->reason));
}

static bool routed(struct story *s, const struct event *e)
{
    const char *icm = proc_of(s, e->proc);
    struct story_part *part = story_need_part(s, e->device);
    if (part != NULL) {
        part->followed = true;
    }

    switch ((int)event_routed_how(e)) {
    case ROUTE_LABEL:
        return put(s, "%s routes it to agent %u (phone %s)", icm, event_routed_agent(e).v,
                   name_of(s, e->device).text);
    case ROUTE_QUEUED:
        return put(s, "%s queues it: no agent is free", icm);
    default:
        return put(s, "%s has no agent who could take it", icm);
    }
}

static bool sip_message(struct story *s, const struct event *e)
{
    const struct name device = name_of(s, e->device);
    const char *node = proc_of(s, e->proc);
    if (e->kind == EVENT_SIP_RECEIVED) {
        return put(s, "SIP from %s to %s: %s", device.text, node, e->text);
    }
    return put(s, "SIP from %s to %s: %s", node, device.text, e->text);
}

/* -- Records. -- */

/* The first TCD_WRITTEN event before `e` of the record with this key; `e` if there is none. */
static const struct event *first_written(const struct story *s, const struct event *e, int64_t key)
{
    const struct event *o = s->events;
    while (o < e && (o->kind != EVENT_TCD_WRITTEN || event_tcd_written_key(o) != key)) {
        o++;
    }
    return o;
}

static bool tcd_written(struct story *s, const struct event *e)
{
    struct story_part *part = story_part_of(s, e->device);
    if (part != NULL) {
        part->followed = part->lost;
    }

    if (first_written(s, e, event_tcd_written_key(e)) != e) {
        return put(s, "%s writes the same record", proc_of(s, e->proc));
    }
    return put(s, "%s writes a record of %s: %s", proc_of(s, e->proc), name_of(s, e->device).text,
               disposition_text(event_tcd_written_disposition(e)));
}

/* The loss of the CTI Manager for which a side cut this record; NULL if there is none. A side gives
 * up at once after such a loss, and gives its records the same reason. */
static const struct event *manager_lost(const struct story *s, const struct event *written)
{
    for (size_t i = (size_t)(written - s->events); i > 0; i--) {
        const struct event *o = &s->events[i - 1];
        if (!proc_id_eq(o->proc, written->proc)) {
            continue;
        }

        if (o->kind == EVENT_PROVIDER_UP || o->kind == EVENT_PG_STANDBY) {
            return NULL;
        }
        if (o->kind == EVENT_PROVIDER_DOWN) {
            const bool alike =
                written->reason == o->reason || written->reason == REASON_PROVIDER_LOST;
            return alike ? o : NULL;
        }
    }
    return NULL;
}

/* The node that the record's device had lost when it was written; none if the story shows none. */
static struct proc_id node_lost(const struct story *s, const struct event *written)
{
    for (size_t i = (size_t)(written - s->events); i > 0; i--) {
        const struct event *o = &s->events[i - 1];
        if (device_id_eq(o->device, written->device) && o->kind == EVENT_REGISTERED) {
            break;
        }
        if (device_id_eq(o->device, written->device) && o->kind == EVENT_DEVICE_LOST) {
            return o->peer;
        }
    }
    return (struct proc_id){0};
}

/* Add why a record is partial, if the story shows more than its FailCause does. */
static void add_cause(struct story *s, const struct event *stored)
{
    const struct event *e = first_written(s, stored, event_tcd_stored_key(stored));
    const struct event *down = manager_lost(s, e);
    const struct proc_id node = node_lost(s, e);
    const bool by_device = e->reason == REASON_NODE_LOST || e->reason == REASON_SERVICE_LOST ||
                           e->reason == REASON_OUT_OF_SERVICE ||
                           e->reason == REASON_DROPPED_IN_SETUP;

    if (e->reason == REASON_PEER_LOST) {
        add(s, ", because the standby lost the active side");
    } else if (down != NULL) {
        add(s, ", because %s lost its CTI Manager (%s)", proc_of(s, down->proc),
            proc_of(s, down->peer));
    } else if (by_device && proc_id_some(node)) {
        add(s, ", because %s lost its CallManager (%s)", name_of(s, e->device).text,
            proc_of(s, node));
    } else if (e->reason == REASON_PLANNED || e->reason == REASON_OUTWEIGHED) {
        add(s, ", because %s", reason_meaning(e->reason));
    }
}

static bool tcd_stored(struct story *s, const struct event *e)
{
    const int64_t recovery_key = event_tcd_stored_recovery_key(e);
    put(s, "row %lld", (long long)recovery_key);
    for (size_t i = 0; i < s->rows_n; i++) {
        struct story_row_text *row = &s->rows[i];
        if (row->recovery_key == recovery_key && !row->printed) {
            row->printed = true;
            add(s, ": %s", row->text);
        }
    }

    if (e->reason != REASON_NONE) {
        add_cause(s, e);
    }
    return true;
}

/* -- Agents, devices, the cluster. -- */

static bool agent_state(struct story *s, const struct event *e)
{
    const struct story_part *part = story_part_of(s, e->device);
    const enum agent_state traced = event_agent_state_state(e);
    const enum agent_state state =
        (unsigned)traced < AGENT_STATE_COUNT ? traced : AGENT_STATE_UNKNOWN;

    /* For these states, an event of the phone or the logout has the sentence. */
    bool shows = state == AGENT_STATE_TALKING || state == AGENT_STATE_HELD ||
                 state == AGENT_STATE_CALL_INITIATED || state == AGENT_STATE_LOGGED_OFF;
    if (part == NULL || !part->followed || shows) {
        return false;
    }

    put(s, "agent %u: %s", event_agent_state_agent(e).v, agent_state_meaning(state));
    if (e->text[0] != '\0' && strcmp(e->text, "0") != 0) {
        add(s, " (reason code %s)", e->text);
    }
    return true;
}

static bool desktop_state(struct story *s, const struct event *e)
{
    const struct story_part *part = story_part_of(s, e->device);
    const enum agent_state state = event_desktop_state_state(e);
    return part != NULL && part->followed && (unsigned)state < AGENT_STATE_COUNT &&
           put(s, "the desktop of agent %u shows %s", event_desktop_state_agent(e).v,
               agent_state_text(state));
}

static bool agent_after(struct story *s, const struct event *e)
{
    const struct story_part *part = story_part_of(s, e->device);
    if (part == NULL || !part->followed) {
        return false;
    }

    return put(s, "agent %u asks to be %s after the call", event_agent_after_agent(e).v,
               event_agent_after_state(e) == AGENT_STATE_READY ? "ready" : "not ready");
}

static bool agent_logout(struct story *s, const struct event *e)
{
    const int64_t code = event_agent_logout_code(e);
    put(s, "agent %u is logged out, reason code %lld", event_agent_logout_agent(e).v,
        (long long)code);
    if (code == LOGOUT_FAILOVER) {
        return add(s, ": only for a moment, because the PG switched sides");
    }
    if (code != LOGOUT_PHONE_LOST) {
        return true;
    }

    for (size_t i = (size_t)(e - s->events); i > 0; i--) {
        const struct event *o = &s->events[i - 1];
        if (device_id_eq(o->device, e->device) && o->kind == EVENT_FALLBACK) {
            return add(s, ": its phone went home to %s", proc_of(s, o->peer));
        }
        if (device_id_eq(o->device, e->device) && o->kind == EVENT_DEVICE_LOST) {
            return add(s, ": its phone lost %s", proc_of(s, o->peer));
        }
    }
    return add(s, ": %s saw its phone go out of service", proc_of(s, e->proc));
}

static bool device_lost(struct story *s, const struct event *e)
{
    struct story_part *part = story_part_of(s, e->device);
    if (part != NULL) {
        part->lost = true;
    }

    return put(s, "%s loses its CallManager (%s): %s", name_of(s, e->device).text,
               proc_of(s, e->peer), reason_meaning(e->reason));
}

static bool registered(struct story *s, const struct event *e)
{
    struct story_part *part = story_part_of(s, e->device);
    if (part == NULL || !part->lost) {
        return false;
    }

    part->lost = false;
    return put(s, "%s registers at %s", name_of(s, e->device).text, proc_of(s, e->peer));
}

/* Every node traces the same NODE_DOWN; only the first gets a sentence. */
static bool node_down(struct story *s, const struct event *e)
{
    for (const struct event *o = s->events; o < e; o++) {
        if (o->kind == e->kind && proc_id_eq(o->peer, e->peer) &&
            event_node_down_peer_incarnation(o) == event_node_down_peer_incarnation(e)) {
            return false;
        }
    }
    return put(s, "the registry considers %s dead", proc_of(s, e->peer));
}

/* A network fault is traced once for each process that it affects, but gets only one sentence. */
static bool fault(struct story *s, const struct event *e)
{
    if (event_fault_is_outside(e)) {
        return put(s, "%s: %s at %s, which nobody ordered",
                   e->kind == EVENT_FAULT ? "seen" : "over", e->text, proc_of(s, e->peer));
    }

    const char *what = e->kind == EVENT_FAULT ? "fault" : "undone";
    if (fault_row(event_fault(e))->target != FAULT_TARGET_PARTS) {
        return put(s, "%s: %s at %s", what, e->text, proc_of(s, e->peer));
    }

    for (size_t i = (size_t)(e - s->events); i > 0; i--) {
        const struct event *o = &s->events[i - 1];
        if (e->at.us - o->at.us >= SAME_CUT_US) {
            break;
        }
        if (o->kind == e->kind && event_fault(o) == event_fault(e)) {
            return false;
        }
    }
    return put(s, "%s: %s of the network", what, e->text);
}

static bool media_end(struct story *s, const struct event *e)
{
    return put(s, "%s got %lld datagrams of media; longest gap %lld ms", name_of(s, e->device).text,
               (long long)event_media_end_datagrams(e),
               (long long)event_media_end_longest_gap(e) / 1000);
}

bool story_words(struct story *s, const struct event *e)
{
    const char *proc = proc_of(s, e->proc);
    switch ((int)e->kind) {
    case EVENT_CALL_BEGIN:
        return call_begin(s, e);
    case EVENT_CALL_STATE:
        return call_state(s, e);
    case EVENT_CALL_PRESERVED:
        return preserved(s, e);
    case EVENT_CALL_END:
        return call_end(s, e);
    case EVENT_MEDIA_END:
        return media_end(s, e);
    case EVENT_SIP_RECEIVED:
    case EVENT_SIP_SENT:
        return sip_message(s, e);
    case EVENT_KEY_PRESSED:
    case EVENT_PERSON_ACTED:
        return key_pressed(s, e);
    case EVENT_DESKTOP_STATE:
        return desktop_state(s, e);
    case EVENT_KEY_TAKEN:
        return key_taken(s, e);
    case EVENT_KEY_REFUSED:
        return key_refused(s, e);
    case EVENT_ROUTE_REQUESTED:
        return put(s, "%s asks where to route %s", proc, e->text);
    case EVENT_ROUTED:
        return routed(s, e);
    case EVENT_WRAPUP_ENTERED: /* the PG traces the same event; use only the fleet's */
        return kind_of(s, e->proc) == PROC_FLEET &&
               put(s, "agent %u enters wrap-up data: %s", event_wrapup_entered_agent(e).v, e->text);
    case EVENT_TCD_WRITTEN:
        return tcd_written(s, e);
    case EVENT_TCD_STORED:
        return tcd_stored(s, e);
    case EVENT_TCD_DUPLICATE:
        return put(s, "%s has that record, and changes nothing", proc);
    case EVENT_AGENT_STATE:
        return agent_state(s, e);
    case EVENT_AGENT_AFTER:
        return agent_after(s, e);
    case EVENT_AGENT_LOGOUT:
        return agent_logout(s, e);
    case EVENT_DEVICE_LOST:
        return device_lost(s, e);
    case EVENT_REGISTERED:
        return registered(s, e);
    case EVENT_REGISTER_ACKED:
        return put(s, "%s is now served by %s", name_of(s, e->device).text, proc);
    case EVENT_FAULT:
    case EVENT_HEAL:
        return fault(s, e);
    case EVENT_SERVICE_CRASH:
        return put(s, "%s of %s crashes", e->text, proc);
    case EVENT_NODE_DOWN:
        return node_down(s, e);
    case EVENT_PROVIDER_DOWN:
        return put(s, "%s loses its CTI Manager (%s): %s", proc, proc_of(s, e->peer),
                   reason_meaning(e->reason));
    case EVENT_PG_ACTIVE:
        return put(s, "%s is the active side, with %lld %s", proc,
                   (long long)event_pg_active_monitors(e),
                   plural_of((uint64_t)event_pg_active_monitors(e), "monitor", "monitors"));
    case EVENT_PG_STANDBY:
        return put(s, "%s is not the active side", proc);
    default:
        return false;
    }
}
