#include "cluster/control/look/event_text.h"

#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/control/terminal/wrap.h"
#include "node/base/err.h"
#include "node/base/members.h"

#include <stdio.h>

#define LINE_LEN 512
#define BELOW_AT 28 /* the column where a line goes on that is too long */

/* What a value of an event is, beside a number. */
enum form {
    NUMBER,
    TIME, /* microseconds */
    HEX,
    IN_TEXT, /* the event's text says it */
    DEVICE,
    AGENT_STATE_WORD,
    BEGIN_WORD,
    DEVICE_STATE_WORD,
    KEY_WORD,
    LEG_WORD,
    MDS_WORD,
    NODES,
    PROGRESS_WORD,
    RAFT_WORD,
    ROUTE_WORD
};

/* The names of the two values of the kinds that have any. The others show `value`. */
static const struct naming {
    const char *name[2];
    enum form form[2];
} namings[EVENT_COUNT] = {
    [EVENT_PROCESS_START] = {{"pid", "clock"}, {NUMBER, HEX}},
    [EVENT_LINK_DOWN] = {{"silent", NULL}, {TIME, NUMBER}},
    [EVENT_FAULT] = {{NULL, NULL}, {NUMBER, IN_TEXT}},
    [EVENT_HEAL] = {{NULL, NULL}, {NUMBER, IN_TEXT}},
    [EVENT_SERVICE_START] = {{"incarnation", NULL}, {NUMBER, NUMBER}},
    [EVENT_MESSAGE_REJECTED] = {{"times", NULL}, {NUMBER, NUMBER}},
    [EVENT_MDS_STATE] = {{"state", NULL}, {MDS_WORD, NUMBER}},
    [EVENT_RECOVERED] = {{"rows", NULL}, {NUMBER, NUMBER}},
    [EVENT_RAFT_STATE] = {{"state", "term"}, {RAFT_WORD, NUMBER}},
    [EVENT_RAFT_SERVING] = {{"applied", "term"}, {NUMBER, NUMBER}},
    [EVENT_RAFT_SNAPSHOT] = {{"index", NULL}, {NUMBER, NUMBER}},
    [EVENT_RAFT_ASK] = {{"last_index", "term"}, {NUMBER, NUMBER}},
    [EVENT_RAFT_VOTE] = {{NULL, "term"}, {IN_TEXT, NUMBER}},
    [EVENT_RAFT_PROGRESS] = {{"served", "unconfirmed"}, {PROGRESS_WORD, NUMBER}},
    [EVENT_RAFT_CAUGHT_UP] = {{"entries", "took"}, {NUMBER, TIME}},
    [EVENT_RAFT_TRUNCATED] = {{"index", "entries"}, {NUMBER, NUMBER}},
    [EVENT_RAFT_MEMBERS] = {{"voters", "standbys"}, {NODES, NODES}},
    [EVENT_RAFT_LOG] = {{"stored", "committed"}, {NUMBER, NUMBER}},
    [EVENT_STATE_HASH] = {{"index", "hash"}, {NUMBER, HEX}},
    [EVENT_NODE_DOWN] = {{"incarnation", NULL}, {NUMBER, NUMBER}},
    [EVENT_REGISTER_SENT] = {{"counter", NULL}, {NUMBER, NUMBER}},
    [EVENT_REGISTERED] = {{"counter", NULL}, {NUMBER, NUMBER}},
    [EVENT_REGISTER_ACKED] = {{"counter", NULL}, {NUMBER, NUMBER}},
    [EVENT_OWNER_CHANGED] = {{"index", "state"}, {NUMBER, DEVICE_STATE_WORD}},
    [EVENT_LOOKUP_ASKED] = {{"question", NULL}, {NUMBER, NUMBER}},
    [EVENT_LOOKED_UP] = {{"question", "state"}, {NUMBER, DEVICE_STATE_WORD}},
    [EVENT_DEVICE_LOST] = {{"in_call", NULL}, {NUMBER, NUMBER}},
    [EVENT_CALL_BEGIN] = {{"how", NULL}, {BEGIN_WORD, NUMBER}},
    [EVENT_CALL_STATE] = {{"leg", "left"}, {LEG_WORD, HEX}},
    [EVENT_CALL_END] = {{"talked", NULL}, {TIME, NUMBER}},
    [EVENT_KEY_REFUSED] = {{"key", NULL}, {KEY_WORD, NUMBER}},
    [EVENT_KEY_TAKEN] = {{"key", NULL}, {KEY_WORD, NUMBER}},
    [EVENT_MEDIA_BEGIN] = {{"with", NULL}, {DEVICE, NUMBER}},
    [EVENT_MEDIA_END] = {{"datagrams", "longest_gap"}, {NUMBER, TIME}},
    [EVENT_CTI_APPLIED] = {{"up_to", "provider"}, {NUMBER, NUMBER}},
    [EVENT_CTI_GAP] = {{"expected", "got"}, {NUMBER, NUMBER}},
    [EVENT_MONITORS] = {{"confirmed", "wanted"}, {NUMBER, NUMBER}},
    [EVENT_PG_ACTIVE] = {{"pg_epoch", "monitors"}, {NUMBER, NUMBER}},
    [EVENT_PG_GRANTED] = {{"pg_epoch", "took"}, {NUMBER, TIME}},
    [EVENT_PG_REFUSED] = {{"pg_epoch", NULL}, {NUMBER, NUMBER}},
    [EVENT_PG_SYNCED] = {{"inputs", NULL}, {NUMBER, NUMBER}},
    [EVENT_AGENT_STATE] = {{"agent", "state"}, {NUMBER, AGENT_STATE_WORD}},
    [EVENT_AGENT_AFTER] = {{"agent", "state"}, {NUMBER, AGENT_STATE_WORD}},
    [EVENT_AGENT_LOGOUT] = {{"agent", "code"}, {NUMBER, NUMBER}},
    [EVENT_ROUTED] = {{"agent", "how"}, {NUMBER, ROUTE_WORD}},
    [EVENT_TCD_WRITTEN] = {{"key", "disposition"}, {HEX, NUMBER}},
    [EVENT_TCD_STORED] = {{"key", "recovery_key"}, {HEX, NUMBER}},
    [EVENT_TCD_DUPLICATE] = {{"key", NULL}, {HEX, NUMBER}},
    [EVENT_WRAPUP_ENTERED] = {{"agent", NULL}, {NUMBER, NUMBER}},
    [EVENT_LOOP_LATE] = {{"late", "stood_still"}, {TIME, TIME}},
    [EVENT_MEDIA_DROPPED] = {{"datagrams", "talks"}, {NUMBER, NUMBER}},
    [EVENT_CLOCK_STEPPED] = {{"by", NULL}, {TIME, NUMBER}},
};

/* The word for a value; "?": it is written as a number. A number that stands for no word is. */
static const char *word_of(const struct topology *t, enum form form, int64_t v,
                           struct device_info *device)
{
    const unsigned u = v >= 0 && v <= UINT16_MAX ? (unsigned)v : UINT16_MAX;
    static const char *const begins[] = {"?", "dialled", "rang", "route_point"};
    switch (form) {
    case NUMBER:
    case TIME:
    case HEX:
    case IN_TEXT:
    case NODES:
        return "?";
    case DEVICE:
        return v > 0 && v <= DEVICES_MAX &&
                       topology_device(t, (struct device_id){(uint32_t)v}, device)
                   ? device->name
                   : "?";
    case AGENT_STATE_WORD:
        return agent_state_text((enum agent_state)u);
    case BEGIN_WORD:
        return u < sizeof begins / sizeof begins[0] ? begins[u] : "?";
    case DEVICE_STATE_WORD:
        return device_state_text((enum device_state)u);
    case KEY_WORD:
        return key_text((enum key)u);
    case LEG_WORD:
        return leg_text((enum leg)u);
    case MDS_WORD:
        return mds_state_text((enum mds_state)u);
    case PROGRESS_WORD:
        return progress_text((enum progress)u);
    case RAFT_WORD:
        return raft_standing_text((enum raft_standing)u);
    case ROUTE_WORD:
        return route_text((enum route)u);
    }
    UNREACHABLE("all forms are above");
}

static void say_value(char *text, size_t size, const struct topology *t, const struct event *e,
                      int which)
{
    const struct naming *n = &namings[e->kind];
    const char *const plain[2] = {"value", "value2"};
    const char *name = n->name[which] != NULL ? n->name[which] : plain[which];
    int64_t v = which == 0 ? e->value : e->value2;
    struct device_info device;
    const char *word = word_of(t, n->form[which], v, &device);
    if (word[0] != '?') {
        text_add(text, size, " %s=%s", name, word);
    } else if (v == 0 || n->form[which] == IN_TEXT) {
        return;
    } else if (n->form[which] == NODES) {
        char names[MEMBERS_NAMES_LEN];
        text_add(text, size, " %s=%s", name, members_names(t, (uint64_t)v, names));
    } else if (n->form[which] == TIME) {
        text_add(text, size, " %s_ms=%lld", name, (long long)v / 1000);
    } else if (n->form[which] == HEX) {
        text_add(text, size, " %s=%llx", name, (unsigned long long)v);
    } else {
        text_add(text, size, " %s=%lld", name, (long long)v);
    }
}

const char *event_text_line(const struct topology *t, const struct event *e, char *ret, size_t size)
{
    struct device_info device;
    ASSERT(e->kind < EVENT_COUNT);
    snprintf(ret, size, "%-18s", event_word(e->kind));
    if (proc_id_some(e->peer)) {
        text_add(ret, size, " peer=%s", topology_name(t, e->peer));
    }
    if (topology_device(t, e->device, &device)) {
        text_add(ret, size, " device=%s", device.name);
    }
    if (call_id_some(e->call)) {
        text_add(ret, size, " call=%016llx", (unsigned long long)e->call.v);
    }
    if (e->epoch != 0) {
        text_add(ret, size, " epoch=%u", e->epoch);
    }
    if (e->reason != REASON_NONE) {
        text_add(ret, size, " reason=%s", reason_text(e->reason));
    }
    say_value(ret, size, t, e, 0);
    say_value(ret, size, t, e, 1);
    text_add(ret, size, "%s%s", e->text[0] != '\0' ? " " : "", e->text);
    for (size_t n = strlen(ret); n > 0 && ret[n - 1] == ' '; n--) {
        ret[n - 1] = '\0';
    }
    return ret;
}

void event_text_put(const struct topology *t, const struct event *e, int room)
{
    char stamp[TICK_STAMP_LEN];
    char line[LINE_LEN];
    event_text_line(t, e, line, sizeof line);
    int at = printf("%s  %-8s", tick_stamp(e->wall_us, stamp), topology_name(t, e->proc));
    if (room == WRAP_ENDLESS) {
        printf(" %s\n", line);
    } else {
        wrap_put_within(stdout, line, room, BELOW_AT, at);
    }
}
