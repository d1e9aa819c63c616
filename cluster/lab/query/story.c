#include "cluster/lab/query/story_parts.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void story_free(struct story **s)
{
    if (*s != NULL) {
        free((*s)->calls);
        free((*s)->parts);
        free((*s)->links);
        free((*s)->events);
        free((*s)->rows);
        free(*s);
        *s = NULL;
    }
}

bool story_has(const struct story *s, struct call_id call)
{
    for (size_t i = 0; i < s->calls_n; i++) {
        if (call_id_eq(s->calls[i], call)) {
            return true;
        }
    }
    return false;
}

static bool join(struct story *s, struct call_id call)
{
    if (story_has(s, call)) {
        return false;
    }

    s->calls = memory_grow(s->calls, s->calls_n, &s->calls_cap, sizeof s->calls[0]);
    s->calls[s->calls_n++] = call;
    return true;
}

struct story *story_new(const struct topology *topology, struct call_id call)
{
    struct story *s = memory_new(1, sizeof *s);
    s->topology = topology;
    s->parts = memory_new((size_t)topology_devices(topology) + 1, sizeof *s->parts);
    s->devices_n = topology_devices(topology);
    (void)join(s, call);
    return s;
}

void story_link(struct story *s, const struct event *e)
{
    if (e->kind != EVENT_CALL_STATE) {
        return;
    }

    const struct call_id from = event_call_state_left(e);
    if (!call_id_some(e->call) || !call_id_some(from)) {
        return;
    }

    s->links = memory_grow(s->links, s->links_n, &s->links_cap, sizeof s->links[0]);
    s->links[s->links_n++] = (struct story_link_of_calls){.to = e->call, .from = from};
}

struct story_part *story_part_of(struct story *s, struct device_id device)
{
    bool has = device.v <= s->devices_n && device_id_some(s->parts[device.v].device);
    return has ? &s->parts[device.v] : NULL;
}

struct story_part *story_need_part(struct story *s, struct device_id device)
{
    struct story_part *part = story_part_of(s, device);
    if (part == NULL && device_id_some(device) && device.v <= s->devices_n) {
        part = &s->parts[device.v];
        *part = (struct story_part){.device = device};
    }
    return part;
}

/* What of_cluster, of_device, is_sip and node_deaths_is_echo look for. */
const enum event_kind story_context_kinds[] = {
    EVENT_FAULT,         EVENT_HEAL,          EVENT_NODE_DOWN,
    EVENT_SERVICE_CRASH, EVENT_PROVIDER_DOWN, EVENT_PROVIDER_UP,
    EVENT_PG_ACTIVE,     EVENT_PG_STANDBY,    EVENT_REGISTER_ACKED,
    EVENT_REGISTERED,    EVENT_DEVICE_LOST,   EVENT_AGENT_STATE,
    EVENT_DESKTOP_STATE, EVENT_AGENT_AFTER,   EVENT_AGENT_LOGOUT,
    EVENT_FALLBACK,      EVENT_SIP_RECEIVED,  EVENT_SIP_SENT,
    EVENT_RAFT_SERVING,  EVENT_PROCESS_START, EVENT_NONE};

/* What story_take remembers before a story has begun. */
const enum event_kind story_prelude_kinds[] = {EVENT_SIP_RECEIVED, EVENT_SIP_SENT,
                                               EVENT_RAFT_SERVING, EVENT_PROCESS_START, EVENT_NONE};

static bool of_cluster(const struct story *s, const struct event *e)
{
    /* No call depends on the recorder, which a busy machine may hold up. */
    if (event_fault_is_outside(e)) {
        return !proc_set_has(design_kind(s->topology, PROC_RECORDER), e->peer);
    }

    const enum event_kind kind = e->kind;
    return kind == EVENT_FAULT || kind == EVENT_HEAL || kind == EVENT_NODE_DOWN ||
           kind == EVENT_SERVICE_CRASH || kind == EVENT_PROVIDER_DOWN ||
           kind == EVENT_PROVIDER_UP || kind == EVENT_PG_ACTIVE || kind == EVENT_PG_STANDBY;
}

static bool of_device(const struct story *s, const struct event *e)
{
    /* A SIP device logs nothing, so only its node tells where it is served. */
    struct device_info info;
    if (e->kind == EVENT_REGISTER_ACKED) {
        return topology_device_place(s->topology, e->device, &info) && info.sip;
    }

    const enum event_kind kind = e->kind;
    return kind == EVENT_REGISTERED || kind == EVENT_DEVICE_LOST || kind == EVENT_AGENT_STATE ||
           kind == EVENT_DESKTOP_STATE || kind == EVENT_AGENT_AFTER || kind == EVENT_AGENT_LOGOUT ||
           kind == EVENT_FALLBACK;
}

static bool is_sip(const struct event *e)
{
    return e->kind == EVENT_SIP_RECEIVED || e->kind == EVENT_SIP_SENT;
}

/* The index at which to insert an event. Dialling goes before all other events of its call: a phone
 * learns the call's id only from the first reply, so the route request may be traced earlier. */
static size_t place_for(const struct story *s, const struct event *e)
{
    if (e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_DIALLED) {
        for (size_t i = 0; i < s->events_n; i++) {
            if (call_id_eq(s->events[i].call, e->call)) {
                return i;
            }
        }
    }
    return s->events_n;
}

/* Add every call that transfers or conferences link to the story's calls, directly or not. */
static void follow_links(struct story *s)
{
    for (bool more = true; more;) {
        more = false;
        for (size_t i = 0; i < s->links_n; i++) {
            const struct story_link_of_calls *l = &s->links[i];
            more = (story_has(s, l->to) && join(s, l->from)) ||
                   (story_has(s, l->from) && join(s, l->to)) || more;
        }
    }

    free(s->links);
    s->links = NULL;
    s->links_n = s->links_cap = 0;
}

static void insert(struct story *s, size_t at, const struct event *e)
{
    s->events = memory_grow(s->events, s->events_n, &s->events_cap, sizeof s->events[0]);
    memmove(&s->events[at + 1], &s->events[at], (s->events_n - at) * sizeof s->events[0]);
    s->events[at] = *e;
    s->events_n++;

    /* It is put first because it happened first, however late it was logged. */
    if (at + 1 < s->events_n && e->wall_us > s->events[at + 1].wall_us) {
        s->events[at].at = s->events[at + 1].at;
        s->events[at].wall_us = s->events[at + 1].wall_us;
    }
}

/* The INVITE of a SIP device and its first answer precede the call's id. Insert them before the
 * event with which the device's leg begins, which is at index `at`. */
static void insert_invite(struct story *s, size_t at, const struct event *begin)
{
    bool answered = false;
    for (size_t back = 1; back <= min(s->unnamed_n, (size_t)STORY_UNNAMED_MAX); back++) {
        const struct event *e = &s->unnamed[(s->unnamed_n - back) % STORY_UNNAMED_MAX];
        if (!device_id_eq(e->device, begin->device) || !proc_id_eq(e->proc, begin->proc)) {
            continue;
        }

        if (e->kind == EVENT_SIP_RECEIVED) {
            insert(s, at, e);
            return;
        }
        if (!answered) {
            insert(s, at, e);
            answered = true;
        }
    }
}

/* How many of the events to print. The story ends when its calls are over and the devices that
 * lost their CallManager meanwhile have registered again. */
static size_t last_of(struct story *s)
{
    size_t over = 0;
    for (size_t i = 0; i < s->events_n; i++) {
        if (call_id_some(s->events[i].call) && story_has(s, s->events[i].call)) {
            over = i + 1;
        }
    }

    for (size_t i = 0; i < s->events_n; i++) {
        struct story_part *part = story_part_of(s, s->events[i].device);
        if (part != NULL) {
            *part = (struct story_part){.device = part->device};
        }
    }

    size_t last = over;
    for (size_t i = 0; i < s->events_n; i++) {
        const struct event *e = &s->events[i];
        struct story_part *part = story_part_of(s, e->device);
        if (part == NULL) {
            continue;
        }

        if (e->kind == EVENT_CALL_BEGIN) {
            part->legs++;
        } else if (e->kind == EVENT_CALL_END && part->legs > 0) {
            part->legs--;
        } else if (e->kind == EVENT_DEVICE_LOST && i < over) {
            part->lost = true;
        } else if (e->kind == EVENT_REGISTERED && part->lost) {
            part->lost = false;
            last = max(last, i + 1);
        } else if (e->kind == EVENT_REGISTER_ACKED && part->legs > 0) {
            part->legs = 0; /* the node that would log their end has lost the SIP device */
            last = max(last, i + 1);
        }
    }
    return last;
}

/* Whether a later registration would make the story longer; see last_of. */
static bool awaits_device(struct story *s)
{
    (void)last_of(s);
    for (size_t i = 0; i < s->events_n; i++) {
        struct device_info info;
        const struct story_part *part = story_part_of(s, s->events[i].device);
        if (part != NULL &&
            (part->lost || (part->legs > 0 &&
                            topology_device_place(s->topology, part->device, &info) && info.sip))) {
            return true;
        }
    }
    return false;
}

const struct call_id *story_calls(struct story *s, size_t *ret_n)
{
    follow_links(s);
    *ret_n = s->calls_n;
    return s->calls;
}

void story_expect(struct story *s, const struct event *e)
{
    s->announced = true;
    s->expected += story_has(s, e->call);
}

bool story_is_told(const struct story *s)
{
    /* A story begins with an event of its calls. */
    return s->told || (s->expected == 0 && s->events_n == 0);
}

void story_take(struct story *s, const struct event *e)
{
    if (s->links_n > 0) {
        follow_links(s);
    }
    if (s->told || node_deaths_is_echo(&s->deaths, e)) {
        return;
    }

    if (is_sip(e) && !call_id_some(e->call) && strstr(e->text, "INVITE") != NULL) {
        s->unnamed[s->unnamed_n++ % STORY_UNNAMED_MAX] = *e;
    }

    bool ours = call_id_some(e->call) && story_has(s, e->call);
    if (ours && (e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_ROUTED)) {
        story_need_part(s, e->device);
    }

    bool near = s->events_n > 0 &&
                (of_cluster(s, e) || (story_part_of(s, e->device) != NULL && of_device(s, e)));
    if (!ours && !near) {
        return;
    }

    const size_t at = place_for(s, e);
    insert(s, at, e);
    if (e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_DIALLED) {
        insert_invite(s, at, e);
    }

    if (s->announced) {
        s->expected -= ours;
        const bool may_end = ours || e->kind == EVENT_REGISTERED || e->kind == EVENT_REGISTER_ACKED;
        s->told = may_end && s->expected == 0 && !awaits_device(s);
    }
}

void story_row(struct story *s, int64_t recovery_key, const char *text)
{
    s->rows = memory_grow(s->rows, s->rows_n, &s->rows_cap, sizeof s->rows[0]);
    struct story_row_text *row = &s->rows[s->rows_n++];
    *row = (struct story_row_text){.recovery_key = recovery_key};
    snprintf(row->text, sizeof row->text, "%s", text);
}

bool story_known(const struct story *s)
{
    return s->events_n > 0 || s->rows_n > 0;
}

void story_sentences(struct story *s, story_each *each, void *context)
{
    size_t n = last_of(s);
    memset(s->parts, 0, ((size_t)s->devices_n + 1) * sizeof s->parts[0]);
    for (size_t i = 0; i < s->rows_n; i++) {
        s->rows[i].printed = false;
    }

    for (size_t i = 0; i < n; i++) {
        if (story_words(s, &s->events[i])) {
            each(context, &s->events[i], s->text);
        }
    }

    for (size_t i = 0; i < s->rows_n; i++) {
        if (!s->rows[i].printed) {
            snprintf(s->text, sizeof s->text, "row %lld: %.*s", (long long)s->rows[i].recovery_key,
                     STORY_TEXT_LEN / 2, s->rows[i].text);
            each(context, NULL, s->text);
        }
    }
}
