#include "cluster/judge/pieces/carried_events.h"

#include "node/base/config.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/topology.h"

#include <stdlib.h>
#include <string.h>

#define SOURCES (PROCS_MAX + 2) /* the operator comes after the processes */
#define NO_LEG  SIZE_MAX

/* A node that restarts replays its log, and REG-4 compares its hashes with the earlier ones. */
#define RECENT_MAX 128

/* What makes an event outdate an earlier one of the same kind, process and device. A kind that is
 * not listed needs nothing more. */
enum rule {
    RULE_LAST,
    RULE_NEVER,  /* it leaves no state behind */
    RULE_RECENT, /* the last RECENT_MAX are carried */
    RULE_PEER,
    RULE_TEXT,
    RULE_LINK, /* the same peer and text */
    RULE_VALUE,
    RULE_SESSION, /* the same client; the end of a session is not carried itself */
    RULE_LEG,     /* carried for as long as its leg is up */
    RULE_REQUEST, /* a node's request to register a SIP phone, carried until it is outdated */
    RULE_FAULT,   /* the same target, kind and service */
};

static const enum rule rules[EVENT_COUNT] = {
    [EVENT_FAULT] = RULE_FAULT,
    [EVENT_HEAL] = RULE_NEVER, /* but see choose_heals */
    [EVENT_LINK_UP] = RULE_LINK,
    [EVENT_LINK_DOWN] = RULE_LINK,
    [EVENT_LINK_STALLED] = RULE_LINK,
    [EVENT_LINK_RESUMED] = RULE_LINK,
    [EVENT_SERVICE_START] = RULE_TEXT,
    [EVENT_SERVICE_CRASH] = RULE_TEXT,
    [EVENT_SERVICE_STOP] = RULE_TEXT,
    [EVENT_STATE_HASH] = RULE_RECENT,
    [EVENT_NODE_DOWN] = RULE_PEER,
    [EVENT_PG_GRANTED] = RULE_PEER,
    [EVENT_RAFT_PROGRESS] = RULE_PEER,
    [EVENT_RAFT_FOLLOWER] = RULE_PEER,
    [EVENT_OWN_CLIENT_SESSION] = RULE_VALUE,
    [EVENT_OWN_CLIENT_KNOWS] = RULE_VALUE,
    [EVENT_CLIENT_OPENED] = RULE_SESSION,
    [EVENT_CLIENT_SERVED] = RULE_SESSION,
    [EVENT_CLIENT_CLOSED] = RULE_SESSION,
    [EVENT_CALL_BEGIN] = RULE_LEG,
    [EVENT_CALL_STATE] = RULE_LEG,
    [EVENT_CALL_PRESERVED] = RULE_LEG,
    [EVENT_CALL_END] = RULE_LEG,
    [EVENT_MEDIA_BEGIN] = RULE_LEG,
    [EVENT_MEDIA_END] = RULE_LEG,
    [EVENT_REGISTER_ACKED] = RULE_REQUEST,
    [EVENT_REGISTER_REFUSED] = RULE_NEVER,
    [EVENT_RESET_SENT] = RULE_NEVER,
    [EVENT_DUPLICATE] = RULE_NEVER,
    [EVENT_LOOKUP_ASKED] = RULE_NEVER,
    [EVENT_LOOKED_UP] = RULE_NEVER,
    [EVENT_WRITE_DUE] = RULE_NEVER,
    [EVENT_WRITE_ASKED] = RULE_NEVER,
    [EVENT_WRITE_ANSWERED] = RULE_NEVER,
    [EVENT_READ_ASKED] = RULE_NEVER,
    [EVENT_READ_ANSWERED] = RULE_NEVER,
    [EVENT_READ_DUE] = RULE_NEVER,
    [EVENT_OPERATION_DONE] = RULE_NEVER,
    [EVENT_LOAD_ANSWERED] = RULE_NEVER,
    [EVENT_LOAD_WAITED] = RULE_NEVER,
    [EVENT_LOCAL_READ_ASKED] = RULE_NEVER,
    [EVENT_LOCAL_READ_ANSWERED] = RULE_NEVER,
    [EVENT_FORWARD_ASKED] = RULE_NEVER,
    [EVENT_FORWARD_ANSWERED] = RULE_NEVER,
    [EVENT_FORWARD_READ_ASKED] = RULE_NEVER,
    [EVENT_FORWARD_READ_ANSWERED] = RULE_NEVER,
    [EVENT_KEY_REFUSED] = RULE_NEVER,
    [EVENT_KEY_TAKEN] = RULE_NEVER,
    [EVENT_KEY_PRESSED] = RULE_NEVER,
    [EVENT_PERSON_ACTED] = RULE_NEVER,
    [EVENT_AGENT_ASKED] = RULE_NEVER,
    [EVENT_PHONE_TAKEN] = RULE_NEVER,
    [EVENT_CALL_FORWARDED] = RULE_NEVER,
    [EVENT_CTI_GAP] = RULE_NEVER,
    [EVENT_ROUTE_REQUESTED] = RULE_NEVER,
    [EVENT_ROUTED] = RULE_NEVER,
    [EVENT_LEG_TRACKED] = RULE_NEVER,
    [EVENT_LEG_PASSED] = RULE_NEVER,
    [EVENT_TCD_WRITTEN] = RULE_NEVER,
    [EVENT_TCD_STORED] = RULE_NEVER,
    [EVENT_TCD_DUPLICATE] = RULE_NEVER,
    [EVENT_WRAPUP_ENTERED] = RULE_NEVER,
    [EVENT_LOOP_LATE] = RULE_NEVER,
    [EVENT_RAFT_ASK] = RULE_NEVER,
    [EVENT_RAFT_VOTE] = RULE_NEVER,
    [EVENT_RAFT_STANDS] = RULE_NEVER,
    [EVENT_RAFT_STOOD] = RULE_NEVER,
    [EVENT_RAFT_HANDOVER] = RULE_NEVER,
    [EVENT_RAFT_CHANGE] = RULE_NEVER,
    [EVENT_RAFT_DECLINED] = RULE_NEVER,
    [EVENT_RAFT_SNAPSHOT_SENT] = RULE_NEVER,
    [EVENT_RAFT_REPAIR] = RULE_NEVER,
    [EVENT_RAFT_ENTRY] = RULE_NEVER,
    [EVENT_RAFT_COMMITS] = RULE_NEVER,
    [EVENT_RAFT_SENT] = RULE_NEVER,
    [EVENT_RAFT_RECEIVED] = RULE_NEVER,
    [EVENT_CONFIRM_SENT] = RULE_NEVER,
    [EVENT_CONFIRM_RECEIVED] = RULE_NEVER,
    [EVENT_SIP_RECEIVED] = RULE_NEVER,
    [EVENT_SIP_SENT] = RULE_NEVER,
    [EVENT_SIP_REFUSED] = RULE_NEVER,
    [EVENT_CLIENT_REFUSED] = RULE_NEVER,
    [EVENT_CLIENT_SNAPSHOT] = RULE_NEVER,
    [EVENT_CLIENTS_TOLD] = RULE_NEVER,
    [EVENT_CLIENT_SENT] = RULE_NEVER,
    [EVENT_CALL_VARIABLE] = RULE_NEVER,
    [EVENT_OWN_CLIENT_SYNCED] = RULE_NEVER,
    [EVENT_OWN_CLIENT_WRONGED] = RULE_NEVER,
    [EVENT_SRST_CALL] = RULE_NEVER,
    [EVENT_CALL_RETURNED] = RULE_NEVER,
    [EVENT_TALK_SHARED] = RULE_NEVER,
    [EVENT_CALLER_KEPT] = RULE_NEVER,
};

/* Events with equal keys form a group. */
struct entry {
    int64_t key[4];
    const char *text;
    size_t event;
};

struct choice {
    struct event *events;
    size_t n;
    bool *kept;
    size_t started[SOURCES];      /* the index of the process's last start */
    size_t legs_started[SOURCES]; /* or of its CallManager's, which ends all legs before it too */
};

static size_t source_of(const struct event *e)
{
    return min((size_t)e->proc.v, (size_t)SOURCES - 1);
}

static enum rule rule_of(const struct event *e)
{
    const bool for_sip = e->kind == EVENT_REGISTER_SENT && proc_id_eq(e->peer, e->proc);
    return for_sip ? RULE_REQUEST : rules[e->kind];
}

static struct entry entry_of(const struct event *e, size_t index)
{
    const enum rule rule = rule_of(e);
    if (rule == RULE_REQUEST) {
        return (struct entry){{EVENT_REGISTER_ACKED, 0, e->device.v, 0}, "", index};
    }
    if (rule == RULE_FAULT) {
        return (struct entry){{e->kind, e->peer.v, e->value2, fault_service(e->text)}, "", index};
    }
    if (rule == RULE_SESSION) {
        return (struct entry){{EVENT_CLIENT_OPENED, e->proc.v, 0, e->value}, "", index};
    }
    if (rule == RULE_LEG) {
        return (struct entry){{EVENT_CALL_BEGIN, e->proc.v, e->device.v, 0}, "", index};
    }

    struct entry entry = {{e->kind, e->proc.v, e->device.v, 0}, "", index};
    if (rule == RULE_PEER || rule == RULE_LINK) {
        entry.key[3] = e->peer.v;
    } else if (rule == RULE_VALUE) {
        entry.key[3] = e->value;
    } else if (config_fallback(e) != NULL) {
        entry.key[3] = 1; /* HOME-1 needs this setting, so no other write outdates it */
    }
    if (rule == RULE_TEXT || rule == RULE_LINK) {
        entry.text = e->text;
    }
    return entry;
}

static int by_group(const struct entry *x, const struct entry *y)
{
    for (size_t i = 0; i < sizeof x->key / sizeof x->key[0]; i++) {
        if (x->key[i] != y->key[i]) {
            return compare(x->key[i], y->key[i]);
        }
    }
    return strcmp(x->text, y->text);
}

static int by_group_and_time(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;
    const int order = by_group(x, y);
    return order != 0 ? order : compare(x->event, y->event);
}

/* Keep the opening of the client's session, if it is still open, and the last start of its
 * events. */
static void choose_session(struct choice *c, const struct entry *group, size_t n)
{
    bool served = false;
    for (size_t i = n; i > 0; i--) {
        const size_t index = group[i - 1].event;
        const struct event *e = &c->events[index];
        if (e->kind == EVENT_CLIENT_CLOSED || index < c->started[source_of(e)]) {
            return;
        }

        c->kept[index] = e->kind == EVENT_CLIENT_OPENED || !served;
        served = true;
        if (e->kind == EVENT_CLIENT_OPENED) {
            return;
        }
    }
}

/* Keep the last request that may still take effect: no acknowledgement has reached its counter. */
static void choose_request(struct choice *c, const struct entry *group, size_t n)
{
    int64_t acknowledged = INT64_MIN;
    for (size_t i = n; i > 0; i--) {
        const struct event *e = &c->events[group[i - 1].event];
        if (e->kind == EVENT_REGISTER_ACKED) {
            acknowledged = max(acknowledged, e->value);
        } else if (e->value > acknowledged) {
            c->kept[group[i - 1].event] = true;
            return;
        }
    }
}

struct open_leg {
    uint64_t call;
    size_t begin; /* its place in the group */
};

/* A transfer or a conference moves a leg into another call, which its next state reports. */
static size_t leg_of(const struct open_leg *open, size_t n, const struct event *e)
{
    const uint64_t left = e->kind == EVENT_CALL_STATE ? (uint64_t)e->value2 : 0;
    const uint64_t call = left != 0 ? left : e->call.v;
    for (size_t i = 0; i < n; i++) {
        if (open[i].call == call) {
            return i;
        }
    }
    return NO_LEG;
}

/* Keep the events of the legs of one device that have not ended. */
static void choose_legs(struct choice *c, const struct entry *group, size_t n)
{
    struct open_leg *open = memory_new(n + 1, sizeof *open);
    size_t *begin_of = memory_new(n + 1, sizeof *begin_of);
    size_t open_n = 0;

    for (size_t i = 0; i < n; i++) {
        const struct event *e = &c->events[group[i].event];
        if (e->kind == EVENT_CALL_BEGIN && group[i].event >= c->legs_started[source_of(e)] &&
            leg_of(open, open_n, e) == NO_LEG) {
            open[open_n++] = (struct open_leg){e->call.v, i};
        }

        const size_t leg = leg_of(open, open_n, e);
        begin_of[i] = leg != NO_LEG ? open[leg].begin : NO_LEG;
        if (leg != NO_LEG && e->kind == EVENT_CALL_END) {
            open[leg] = open[--open_n];
        } else if (leg != NO_LEG) {
            open[leg].call = e->call.v;
        }
    }

    for (size_t i = 0; i < open_n; i++) {
        c->kept[group[open[i].begin].event] = true;
    }
    for (size_t i = 0; i < n; i++) {
        c->kept[group[i].event] = begin_of[i] != NO_LEG && c->kept[group[begin_of[i]].event];
    }

    free(open);
    free(begin_of);
}

static void choose_groups(struct choice *c)
{
    struct entry *all = memory_new(c->n + 1, sizeof *all);
    size_t n = 0;
    for (size_t i = 0; i < c->n; i++) {
        if (rule_of(&c->events[i]) != RULE_NEVER) {
            all[n++] = entry_of(&c->events[i], i);
        }
    }
    qsort(all, n, sizeof *all, by_group_and_time);

    size_t end = 0;
    for (size_t first = 0; first < n; first = end) {
        while (end < n && by_group(&all[first], &all[end]) == 0) {
            end++;
        }

        const enum rule rule = rule_of(&c->events[all[first].event]);
        if (rule == RULE_SESSION) {
            choose_session(c, &all[first], end - first);
        } else if (rule == RULE_REQUEST) {
            choose_request(c, &all[first], end - first);
        } else if (rule == RULE_LEG) {
            choose_legs(c, &all[first], end - first);
        } else {
            const size_t most = rule == RULE_RECENT ? RECENT_MAX : 1;
            for (size_t i = end - min(end - first, most); i < end; i++) {
                c->kept[all[i].event] = true;
            }
        }
    }
    free(all);
}

/* The index of the heal of the fault at `index`; c->n if it has none. */
static size_t heal_of(const struct choice *c, size_t index)
{
    const struct event *fault = &c->events[index];
    for (size_t i = index + 1; i < c->n; i++) {
        const struct event *e = &c->events[i];
        if (e->kind == EVENT_HEAL && event_fault_id(e) == event_fault_id(fault) &&
            proc_id_eq(e->peer, fault->peer)) {
            return i;
        }
    }
    return c->n;
}

/* A carried fault needs its heal. Faults of networks, disks and clocks may overlap, so a later one
 * does not outdate one that still lasts. */
static void choose_heals(struct choice *c)
{
    for (size_t i = 0; i < c->n; i++) {
        const struct event *e = &c->events[i];
        if (e->kind != EVENT_FAULT) {
            continue;
        }

        const size_t heal = heal_of(c, i);
        if (heal < c->n) {
            c->kept[heal] = c->kept[heal] || c->kept[i];
        } else if (fault_leaves_running(event_fault(e))) {
            c->kept[i] = true;
        }
    }
}

/* The start of an incarnation tells its clock, and that what came before it is over. */
static void choose_starts(struct choice *c)
{
    bool needed[SOURCES] = {false};
    for (size_t i = c->n; i > 0; i--) {
        const struct event *e = &c->events[i - 1];
        bool *need = &needed[source_of(e)];
        *need = *need || c->kept[i - 1];

        if (e->kind == EVENT_PROCESS_START) {
            c->kept[i - 1] = *need;
            *need = false;
        }
    }
}

static void renumber(struct choice *c)
{
    struct incarnation life[SOURCES] = {{0}};
    uint64_t next[SOURCES] = {0};

    for (size_t i = c->n; i > 0; i--) {
        struct event *e = &c->events[i - 1];
        const size_t source = source_of(e);
        if (!incarnation_eq(life[source], e->incarnation)) {
            life[source] = e->incarnation;
            next[source] = e->seq;
        }
        if (c->kept[i - 1]) {
            e->seq = next[source]--;
        }
    }
}

size_t carried_events_choose(struct event *events, size_t n)
{
    struct choice c = {.events = events, .n = n, .kept = memory_new(n + 1, sizeof *c.kept)};
    for (size_t i = 0; i < n; i++) {
        const struct event *e = &events[i];
        if (e->kind == EVENT_PROCESS_START) {
            c.started[source_of(e)] = i;
            c.legs_started[source_of(e)] = i;
        } else if (e->kind == EVENT_SERVICE_START &&
                   fault_service(e->text) == SERVICE_CALLMANAGER) {
            c.legs_started[source_of(e)] = i;
        }
    }

    choose_groups(&c);
    choose_heals(&c);
    choose_starts(&c);
    renumber(&c);

    size_t kept_n = 0;
    for (size_t i = 0; i < n; i++) {
        if (c.kept[i]) {
            events[kept_n++] = events[i];
        }
    }
    free(c.kept);
    return kept_n;
}
