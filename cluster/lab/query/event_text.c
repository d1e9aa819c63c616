#include "cluster/lab/query/event_text.h"

#include "cluster/lab/query/label.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"
#include "node/base/event_columns.h"
#include "node/base/event_values.h"
#include "node/base/members.h"
#include "node/base/raft_cause.h"
#include "node/base/stamp.h"

#include <stdio.h>

#define LINE_LEN 512
#define KEY_LEN  32
#define BELOW_AT 28 /* the indentation of a wrapped line */

/* The forms of node/base/event_values.h. */
enum form {
    FORM_NUMBER,
    FORM_AGENT,
    FORM_AGENT_REQUEST,
    FORM_AGENT_STATE,
    FORM_BALLOT,
    FORM_CALL,
    FORM_CHANGE,
    FORM_DEVICE,
    FORM_DEVICE_STATE,
    FORM_ENDPOINT,
    FORM_FLAG,
    FORM_HEX,
    FORM_KEY,
    FORM_LEG,
    FORM_MDS_STATE,
    FORM_NODES,
    FORM_ORIGIN,
    FORM_PROGRESS,
    FORM_RAFT_STATE,
    FORM_ROUTE,
    FORM_TIME
};

struct naming {
    const char *name; /* NULL: the value has no name */
    enum form form;
};

#define NAMING(KIND, kind, member, name, FORM) [EVENT_##KIND].member = {#name, FORM_##FORM},

static const struct {
    struct naming value, value2;
} namings[EVENT_COUNT] = {EVENT_VALUE_MAP(NAMING)};

/* Releases printed these words for `value` in a line, and scripts search for them. */
static const char *const released_words[EVENT_COUNT] = {
    [EVENT_SERVICE_START] = "incarnation", [EVENT_NODE_DOWN] = "incarnation",
    [EVENT_SERVICE_CRASH] = "value",       [EVENT_SERVICE_STOP] = "value",
    [EVENT_REGISTER_REFUSED] = "value",    [EVENT_PG_HANDING_OVER] = "value"};

/* What the field `epoch` holds in the events that have no epoch. */
static const char *const epoch_words[EVENT_COUNT] = {[EVENT_FAULT] = "id",
                                                     [EVENT_HEAL] = "id",
                                                     [EVENT_RAFT_COMMITS] = "commits",
                                                     [EVENT_LOAD_ANSWERED] = "entries",
                                                     [EVENT_LOAD_WAITED] = "spread_us",
                                                     [EVENT_RAFT_LOG] = "compacted",
                                                     [EVENT_RAFT_ENTRY] = "type",
                                                     [EVENT_RAFT_ASK] = "last_term",
                                                     [EVENT_RAFT_PROGRESS] = "match",
                                                     [EVENT_RAFT_SENT] = "message",
                                                     [EVENT_RAFT_RECEIVED] = "message",
                                                     [EVENT_RAFT_TAMPERED] = "message",
                                                     [EVENT_CLIENT_OPENED] = "version",
                                                     [EVENT_CLIENT_CLOSED] = "status",
                                                     [EVENT_RAFT_MEMBERS] = "index",
                                                     [EVENT_RAFT_STANDS] = "pre_vote",
                                                     [EVENT_RAFT_STOOD] = "pre_vote",
                                                     [EVENT_RAFT_CHANGE] = "term",
                                                     [EVENT_CLIENTS_TOLD] = "state",
                                                     [EVENT_OWN_CLIENT_KNOWS] = "calls",
                                                     [EVENT_CLIENT_SERVED] = "services",
                                                     [EVENT_CLIENT_SENT] = "content",
                                                     [EVENT_CALL_VARIABLE] = "hash"};

/* An index, a term or a timeout in `epoch` is also given under this key. The keys are columns of a
 * CSV file in this order, so a new one goes last. */
static const struct {
    enum event_kind kind;
    const char *key;
} epoch_keys[] = {{EVENT_RAFT_LOG, "compacted"},          {EVENT_RAFT_MEMBERS, "index"},
                  {EVENT_WRITE_ANSWERED, "index"},        {EVENT_READ_ANSWERED, "index"},
                  {EVENT_LOCAL_READ_ANSWERED, "index"},   {EVENT_FORWARD_ANSWERED, "index"},
                  {EVENT_FORWARD_READ_ANSWERED, "index"}, {EVENT_WRITE_DUE, "timeout_ms"},
                  {EVENT_READ_DUE, "timeout_ms"},         {EVENT_RAFT_PROGRESS, "match"},
                  {EVENT_RAFT_ASK, "last_term"},          {EVENT_RAFT_CHANGE, "term"}};

#define EPOCH_KEYS (sizeof epoch_keys / sizeof epoch_keys[0])

static struct naming epoch_naming(enum event_kind kind)
{
    for (size_t i = 0; i < EPOCH_KEYS; i++) {
        if (epoch_keys[i].kind == kind) {
            return (struct naming){epoch_keys[i].key, FORM_NUMBER};
        }
    }
    return (struct naming){NULL, FORM_NUMBER};
}

static const char *origin_text(unsigned origin)
{
    static const char *const words[] = {"?", "dialled", "rang", "route_point"};
    return origin < sizeof words / sizeof words[0] ? words[origin] : "?";
}

/* The word for a value; "?" if the value is to be written as a number. */
static const char *word_of(const struct topology *t, enum form form, int64_t v,
                           struct device_info *device)
{
    const unsigned u = v >= 0 && v <= UINT16_MAX ? (unsigned)v : UINT16_MAX;

    switch (form) {
    case FORM_NUMBER:
    case FORM_AGENT:
    case FORM_BALLOT:
    case FORM_CALL:
    case FORM_ENDPOINT:
    case FORM_FLAG:
    case FORM_HEX:
    case FORM_NODES:
    case FORM_TIME:
        return "?";
    case FORM_DEVICE:
        return topology_device(t, (struct device_id){u}, device) ? device->name : "?";
    case FORM_AGENT_REQUEST:
        return agent_request_text((enum agent_request)u);
    case FORM_AGENT_STATE:
        return agent_state_text((enum agent_state)u);
    case FORM_CHANGE:
        return raft_cause_change_text((enum member_change)u);
    case FORM_DEVICE_STATE:
        return device_state_text((enum device_state)u);
    case FORM_KEY:
        return key_text((enum key)u);
    case FORM_LEG:
        return leg_text((enum leg)u);
    case FORM_MDS_STATE:
        return mds_state_text((enum mds_state)u);
    case FORM_ORIGIN:
        return origin_text(u);
    case FORM_PROGRESS:
        return progress_text((enum progress)u);
    case FORM_RAFT_STATE:
        return raft_role_text((enum raft_role)u);
    case FORM_ROUTE:
        return route_text((enum route)u);
    }
    UNREACHABLE("all forms are above");
}

static void add_value(char *text, size_t size, const struct topology *t, struct naming naming,
                      const char *member, int64_t v)
{
    const char *name = label_or(naming.name, member);
    struct device_info device;
    const char *word = word_of(t, naming.form, v, &device);
    if (word[0] != '?') {
        text_add(text, size, " %s=%s", name, word);
        return;
    }

    /* A ballot is left out, because the event's text already has it in words. */
    if (v == 0 || naming.form == FORM_BALLOT) {
        return;
    }

    if (naming.form == FORM_NODES) {
        char names[MEMBERS_NAMES_LEN];
        text_add(text, size, " %s=%s", name, members_names(t, (uint64_t)v, names));
    } else if (naming.form == FORM_ENDPOINT) {
        char endpoint[ENDPOINT_TEXT_LEN];
        text_add(text, size, " %s=%s", name, endpoint_text(endpoint_unpack(v), endpoint));
    } else if (naming.form == FORM_TIME) {
        text_add(text, size, " %s_ms=%lld", name, (long long)v / 1000);
    } else if (naming.form == FORM_HEX || naming.form == FORM_CALL) {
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
        text_add(ret, size, " %s=%u", label_or(epoch_words[e->kind], "epoch"), e->epoch);
    }
    if (e->reason != REASON_NONE) {
        text_add(ret, size, " reason=%s", reason_text(e->reason));
    }

    struct naming first = namings[e->kind].value;
    if (released_words[e->kind] != NULL) {
        first.name = released_words[e->kind];
    }
    add_value(ret, size, t, first, "value", e->value);
    if (!event_is_fault(e)) { /* a fault's value2 is its kind, which its text names */
        add_value(ret, size, t, namings[e->kind].value2, "value2", e->value2);
    }

    const char *epoch_key = epoch_naming(e->kind).name;
    if (e->epoch != 0 && epoch_words[e->kind] == NULL && epoch_key != NULL) {
        text_add(ret, size, " %s=%u", epoch_key, e->epoch);
    }

    text_add(ret, size, "%s%s", e->text[0] != '\0' ? " " : "", e->text);
    for (size_t n = strlen(ret); n > 0 && ret[n - 1] == ' '; n--) {
        ret[n - 1] = '\0';
    }
    return ret;
}

void event_text_put(const struct topology *t, const struct event *e, int room)
{
    char stamp[STAMP_LEN];
    char line[LINE_LEN];
    event_text_line(t, e, line, sizeof line);

    int at = printf("%s  %-8s", stamp_text(e->wall_us, STAMP_MS, stamp), topology_name(t, e->proc));
    if (room == WRAP_ENDLESS) {
        printf(" %s\n", line);
    } else {
        wrap_put_within(stdout, line, room, BELOW_AT, at);
    }
}

static const char *key_of(struct naming naming, char ret[KEY_LEN])
{
    snprintf(ret, KEY_LEN, "%s%s", naming.name, naming.form == FORM_TIME ? "_us" : "");
    return ret;
}

static json_t *json_of(const struct topology *t, enum form form, int64_t v)
{
    struct device_info device;
    const char *word = word_of(t, form, v, &device);
    if (form == FORM_BALLOT) {
        word = ballot_text((enum ballot)v);
    }
    if (word[0] != '?') {
        return json_string(word);
    }

    const bool is_id = form == FORM_AGENT || form == FORM_CALL || form == FORM_DEVICE;
    if (is_id && v == 0) {
        return json_null();
    }

    if (form == FORM_FLAG) {
        return json_boolean(v != 0);
    }
    if (form == FORM_NODES) {
        char names[MEMBERS_NAMES_LEN];
        return json_string(v != 0 ? members_names(t, (uint64_t)v, names) : "");
    }
    if (form == FORM_ENDPOINT) {
        char endpoint[ENDPOINT_TEXT_LEN];
        return json_string(endpoint_text(endpoint_unpack(v), endpoint));
    }
    if (form == FORM_CALL) {
        char call[CALL_ID_DIGITS + 1];
        return json_string(call_id_text((struct call_id){(uint64_t)v}, call));
    }
    if (form == FORM_HEX) {
        /* As text, because jq and spreadsheets round a number of 64 bits. */
        return json_sprintf("0x%llx", (unsigned long long)v);
    }
    return json_integer(v);
}

static void set_value(json_t *object, const struct topology *t, struct naming naming, int64_t v)
{
    char key[KEY_LEN];
    if (naming.name != NULL) {
        json_object_set_new(object, key_of(naming, key), json_of(t, naming.form, v));
    }
}

/* The name of a value that cannot be 0, and is so only because an earlier release did not log it;
 * or NULL. */
static const char *unrecorded_key(const struct event *e)
{
    bool lacks_epoch = false;
    switch ((int)e->kind) {
    case EVENT_SERVICE_START:
        return event_service_start_revision(e) == 0 ? namings[e->kind].value2.name : NULL;
    case EVENT_RAFT_ASK:
        lacks_epoch = event_raft_ask_last_index(e) > 0;
        break;
    case EVENT_RAFT_PROGRESS:
        lacks_epoch = event_raft_progress_served(e) == PROGRESS_PIPELINE;
        break;
    case EVENT_WRITE_ANSWERED:
    case EVENT_READ_ANSWERED:
        lacks_epoch = e->reason == REASON_NONE;
        break;
    case EVENT_WRITE_DUE:
    case EVENT_READ_DUE:
        lacks_epoch = true;
        break;
    default:
        break;
    }
    return lacks_epoch && e->epoch == 0 ? epoch_naming(e->kind).name : NULL;
}

static json_t *named_values(const struct topology *t, const struct event *e)
{
    ASSERT(e->kind < EVENT_COUNT);

    json_t *named = json_object();
    set_value(named, t, namings[e->kind].value, e->value);
    set_value(named, t, namings[e->kind].value2, e->value2);
    set_value(named, t, epoch_naming(e->kind), e->epoch);

    if (unrecorded_key(e) != NULL) {
        json_object_set_new(named, unrecorded_key(e), json_null());
    }
    return named;
}

json_t *event_text_json(const struct topology *t, const struct event *e, const char *line)
{
    json_t *object = json_loads(line, 0, NULL);
    json_t *named = named_values(t, e);
    const char *key = NULL;
    json_t *value = NULL;

    json_object_foreach(named, key, value)
    {
        if (!json_is_null(json_object_get(object, key))) {
            json_object_set(object, key, value);
        }
    }
    json_decref(named);
    return object;
}

/* Whether the line with the named values at its end is what jansson would write. That has its own
 * escapes, and a key only once. */
static bool can_extend(const char *line, json_t *named)
{
    for (void *at = json_object_iter(named); at != NULL; at = json_object_iter_next(named, at)) {
        char quoted[KEY_LEN + sizeof "\"\":"];
        snprintf(quoted, sizeof quoted, "\"%s\":", json_object_iter_key(at));
        if (strstr(line, quoted) != NULL) {
            return false;
        }
    }
    return strchr(line, '\\') == NULL && line[strlen(line) - 1] == '}';
}

void event_text_put_json(FILE *out, const struct topology *t, const struct event *e,
                         const char *line)
{
    json_t *named = named_values(t, e);
    if (can_extend(line, named)) {
        fwrite(line, 1, strlen(line) - 1, out);
        fputs(json_object_size(named) > 0 ? "," : "", out);
        json_dumpf(named, out, JSON_COMPACT | JSON_EMBED);
        fputc('}', out);
    } else {
        json_t *object = event_text_json(t, e, line);
        json_dumpf(object, out, JSON_COMPACT);
        json_decref(object);
    }
    json_decref(named);
}

static void add_key_once(json_t *keys, struct naming naming)
{
    if (naming.name == NULL) {
        return;
    }

    char key[KEY_LEN];
    key_of(naming, key);
    for (size_t i = 0; i < json_array_size(keys); i++) {
        if (strcmp(json_string_value(json_array_get(keys, i)), key) == 0) {
            return;
        }
    }
    json_array_append_new(keys, json_string(key));
}

static void add_value_keys(json_t *keys, enum event_kind wanted, enum event_kind from,
                           enum event_kind until)
{
    for (enum event_kind k = from; k < until; k++) {
        if (wanted == EVENT_NONE || k == wanted) {
            add_key_once(keys, namings[k].value);
            add_key_once(keys, namings[k].value2);
        }
    }
}

/* A released column of a CSV file keeps its place. So the values of events that are younger than
 * the columns of faults come after those, and those of the youngest after the names of epochs. */
json_t *event_text_keys(enum event_kind kind)
{
    const enum event_kind younger = EVENT_WRITE_DUE + 1;
    json_t *keys = json_pack("[s, s]", "at", "at_us");
#define COLUMN(column, ...) json_array_append_new(keys, json_string(#column));
    EVENT_COMMON_COLUMNS(COLUMN, COLUMN)

    add_value_keys(keys, kind, EVENT_NONE, younger);
    if (kind == EVENT_NONE || kind == EVENT_FAULT || kind == EVENT_HEAL) {
        EVENT_FAULT_COLUMNS(COLUMN, COLUMN)
    }
#undef COLUMN

    add_value_keys(keys, kind, younger, EVENT_RAFT_STANDS);
    for (size_t i = 0; i < EPOCH_KEYS; i++) {
        if (kind == EVENT_NONE || epoch_keys[i].kind == kind) {
            add_key_once(keys, epoch_naming(epoch_keys[i].kind));
        }
    }

    add_value_keys(keys, kind, EVENT_RAFT_STANDS, EVENT_COUNT);
    return keys;
}
