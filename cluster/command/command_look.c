/* registrations, calls, agents: lists from the running processes, or from a recorded run. */
#include "cluster/command/call_log.h"
#include "cluster/command/command.h"
#include "cluster/command/registry_read.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/query/event_text.h"
#include "cluster/lab/query/label.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"
#include "node/base/nearest.h"
#include "node/base/stamp.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FULL_WIDTH 84 /* of the table of devices */

static bool csv;
static const char *node_word;
static const char *read_kind = "local";

static const char *kind_word(enum device_kind kind)
{
    return kind == DEVICE_KIND_ROUTE_POINT ? "route_point" : device_kind_text(kind);
}

static bool is_trunk(const struct device_info *info)
{
    return info->kind == DEVICE_KIND_GATEWAY && (info->trunk || info->sip);
}

/* A trunk never registers, so "unregistered" would look like a fault. */
static const char *state_word(const struct device_info *info, const struct msg_op_device *d)
{
    if (is_trunk(info)) {
        return "trunk";
    }
    return d->provisional ? "provisional" : device_state_text((enum device_state)d->state);
}

static json_t *device_json(const struct view *s, const struct msg_op_device *d)
{
    const struct topology *t = &s->cluster.topology;
    struct device_info info;
    char stamp[STAMP_LEN];
    if (!topology_device(t, d->device, &info)) {
        return NULL;
    }

    const char *node = label_proc_or(t, d->node, NULL);
    const char *number = label_filled_or(info.number, NULL);
    const char *since =
        d->since_us != 0 ? cluster_view_stamp(s, d->since_us, stamp, sizeof stamp) : NULL;
    return json_pack(
        "{s:s, s:s, s:s?, s:s?, s:i, s:s, s:s?, s:o*, s:o*, s:o*}", "device", info.name, "kind",
        kind_word(info.kind), "number", number, "node", node, "epoch", (int)d->epoch, "state",
        device_state_text((enum device_state)d->state), "since", since, "sip",
        info.sip ? json_true() : NULL, "provisional", d->provisional ? json_true() : NULL, "trunk",
        is_trunk(&info) ? json_true() : NULL);
}

struct device_history {
    const struct topology *topology;
    json_t *list;
    int room;
};

static void add_to_history(void *context, const struct event *e, const char *line)
{
    struct device_history *s = context;
    if (s->list != NULL) {
        json_array_append_new(s->list, event_text_json(s->topology, e, line));
        return;
    }

    struct event shown = *e;
    shown.device = (struct device_id){0}; /* the same in every line, so not printed */
    event_text_put(s->topology, &shown, s->room);
}

/* Print one device: its present registration, then its events. */
static void one_device(const struct view *s, const struct msg_op_device *rows, uint32_t n,
                       struct device_id device, bool json)
{
    const struct topology *t = &s->cluster.topology;
    struct device_history history = {
        .topology = t, .list = json ? json_array() : NULL, .room = wrap_room(stdout)};

    json_t *now = NULL;
    for (uint32_t i = 0; i < n; i++) {
        if (device_id_eq(rows[i].device, device)) {
            now = device_json(s, &rows[i]);
        }
    }

    if (!json && json_is_true(json_object_get(now, "trunk"))) {
        printf("%s (gateway): a trunk, which needs no registration\n",
               json_string_value(json_object_get(now, "device")));
    } else if (!json && now != NULL) {
        const char *node = json_string_value(json_object_get(now, "node"));
        const bool provisional = json_is_true(json_object_get(now, "provisional"));
        printf("%s (%s): %s%s%s%s, epoch %d\n", json_string_value(json_object_get(now, "device")),
               json_string_value(json_object_get(now, "kind")),
               json_string_value(json_object_get(now, "state")), node != NULL ? " at " : "",
               label_or(node, ""), provisional ? " (provisional)" : "",
               (int)json_integer_value(json_object_get(now, "epoch")));
    }

    const struct cluster_view_query query = {.choice.device = device, .lines = json};
    cluster_view_events(s, &query, add_to_history, &history);
    if (json) {
        table_json(
            cluster_view_add_moment(s, json_pack("{s:i, s:[O*], s:o}", "schema", 1, "registrations",
                                                 now, "history", history.list)));
    }
    json_decref(now);
}

static void devices_table(const struct view *s, const struct msg_op_device *rows, uint32_t n)
{
    const struct topology *t = &s->cluster.topology;
    struct table *table = TABLE_OF(COLUMN_DEVICE, COLUMN_KIND, COLUMN_NUMBER, COLUMN_NODE,
                                   COLUMN_EPOCH, COLUMN_STATE, COLUMN_SINCE);
    /* On a narrow terminal, leave the year out of the time stamps. */
    const size_t year = wrap_room(stdout) < FULL_WIDTH ? strlen("2026-") : 0;

    for (uint32_t i = 0; i < n; i++) {
        struct device_info info;
        char stamp[STAMP_LEN];
        if (!topology_device(t, rows[i].device, &info)) {
            continue;
        }

        table_row(table);
        table_cell(table, "%s", info.name);
        table_cell(table, "%s", kind_word(info.kind));
        table_cell(table, "%s", label_filled_or(info.number, "-"));
        table_cell(table, "%s", label_proc_or(t, rows[i].node, "-"));
        table_cell(table, "%u", rows[i].epoch);
        table_cell(table, "%s", state_word(&info, &rows[i]));
        cluster_view_stamp(s, rows[i].since_us, stamp, sizeof stamp);
        table_cell(table, "%s", stamp + (rows[i].since_us != 0 ? year : 0));
    }
    table_end(&table);
}

static int read_error(const struct view *s, struct proc_id node, bool linear, enum err err,
                      enum reason reason)
{
    const struct topology *t = &s->cluster.topology;
    if (s->past != NULL) {
        char moment[WORKDIR_PATH_MAX];
        return outcome_error(OUTCOME_UNREACHABLE, NULL, "%s was %s: %s", topology_name(t, node),
                             cluster_status_state_word(s->cluster_status.procs[node.v - 1].state),
                             cluster_view_moment(s, moment, sizeof moment));
    }
    if (linear && !proc_id_some(s->cluster_status.leader)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome registrations --read local",
                             "there is no Raft leader, so the latest state is unknown: %s",
                             reason_text(REASON_NO_QUORUM));
    }
    return registry_read_error(s, node, err, reason, "rehome registrations --read local");
}

static void all_devices(const struct view *s, const struct msg_op_device *rows, uint32_t n,
                        struct proc_id node, uint64_t index, bool json)
{
    const char *name = topology_name(&s->cluster.topology, node);
    if (json) {
        json_t *list = json_array();
        for (uint32_t i = 0; i < n; i++) {
            json_array_append_new(list, device_json(s, &rows[i]));
        }
        table_json(cluster_view_add_moment(
            s, json_pack("{s:i, s:s, s:I, s:s, s:o}", "schema", 1, "read", read_kind, "index",
                         (json_int_t)index, "node", name, "registrations", list)));
        return;
    }

    devices_table(s, rows, n);
    if (s->past != NULL) {
        char moment[WORKDIR_PATH_MAX];
        outcome_progress("%u devices, as %s had them at index %llu (%s)", n, name,
                         (unsigned long long)index, cluster_view_moment(s, moment, sizeof moment));
    } else {
        outcome_progress("%u devices, as %s has them at index %llu (%s read)", n, name,
                         (unsigned long long)index, read_kind);
    }
}

static void check_read(const struct options *o)
{
    if (options_choice("kind of read", read_kind, REGISTRY_READ_KINDS) != 0 && o->run != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "leave --read out",
                           "a recorded run cannot be read linearizably: it has no leader to ask"));
    }
}

const struct options_spec command_registrations_spec = {
    .examples = "rehome registrations\nrehome registrations 1001\nrehome "
                "registrations --node sub2 --read linearizable",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "[DEVICE]",
    .doc = "Lists the node that serves each device, or shows one device's history.",
    .rows = {OPTIONS_RUN,
             {"node", 0, "N", "as this node answers (default: the leader)", NULL, &node_word},
             {"read", 0, REGISTRY_READ_KINDS, "the kind of read (default: local)", NULL,
              &read_kind}},
    .args_max = 1,
    .check = check_read};

int command_registrations(const struct options *o, struct view *s)
{
    bool linear = strcmp(read_kind, "linearizable") == 0;
    struct msg_op_device *rows = NULL;
    struct device_id device = {0};
    struct proc_id node = {0};
    enum reason reason = REASON_NONE;
    uint32_t n = 0;
    uint64_t index = 0;

    outcome_need(cluster_view_node(s, node_word, &node));
    if (o->args_n > 0) {
        device = cluster_view_find_device(&s->cluster.topology, o->args[0]);
    }
    if (!linear) {
        TRY(registry_read_check_local(s, node));
    }

    enum err err = cluster_view_devices(s, node, linear, &rows, &n, &index, &reason);
    if (err != ERR_OK) {
        return read_error(s, node, linear, err, reason);
    }

    if (device_id_some(device)) {
        one_device(s, rows, n, device, o->json);
    } else {
        all_devices(s, rows, n, node, index, o->json);
    }
    free(rows);
    return OUTCOME_DONE;
}

static void add_call(const struct topology *t, const struct msg_op_call *c, struct table *table,
                     json_t *list)
{
    const struct device_info device = cluster_view_device(t, c->device, "-");
    const struct device_info other = cluster_view_device(t, c->other, "-");
    char call[20];
    snprintf(call, sizeof call, "%016llx", (unsigned long long)c->call.v);

    if (list != NULL) {
        json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:o, s:o, s:s, s:I, s:b}", "call", call, "device",
                            device.name, "other", other.name, "from", json_text_of(c->from), "to",
                            json_text_of(c->to), "state", leg_text((enum leg)c->state), "for_ms",
                            (json_int_t)(c->for_us / 1000), "preserved", c->preserved));
        return;
    }

    table_row(table);
    table_cell(table, "%s", call);
    table_cell(table, "%s", device.name);
    table_cell(table, "%s", label_device(&other));
    table_cell(table, "%s", c->from);
    table_cell(table, "%s", c->to);
    if (c->preserved && c->state == LEG_CONNECTED) {
        table_cell(table, "preserved");
    } else {
        table_cell(table, "%s%s", leg_text((enum leg)c->state), c->preserved ? " (preserved)" : "");
    }
    table_cell(table, "%.1f s", (double)c->for_us / 1e6);
}

static void check_csv(const struct options *o)
{
    if (csv && (o->run == NULL || o->json)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome calls --run latest --csv",
                           "--csv lists the calls of a recorded run: it needs --run, and excludes "
                           "--json"));
    }
}

static bool lists_past_calls(void)
{
    return csv;
}

const struct options_spec command_calls_spec = {
    .examples = "rehome calls\nrehome calls --run latest --at fault+1s\n"
                "rehome calls --run latest --csv",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "The legs that are up, as the fleets see them, or for a SIP device its node.",
    .rows = {OPTIONS_RUN,
             {"csv", 0, NULL,
              "with --run: all legs that took place, as CSV that is safe in a spreadsheet", &csv,
              NULL}},
    .check = check_csv,
    .files_suffice = lists_past_calls};

int command_calls(const struct options *o, struct view *s)
{
    if (csv) {
        call_log_print(s);
        return OUTCOME_DONE;
    }

    uint32_t n = 0;
    json_t *list = NULL;
    struct table *table = NULL;
    if (o->json) {
        list = json_array();
    } else {
        table = TABLE_OF(COLUMN_CALL, COLUMN_DEVICE, COLUMN_OTHER, COLUMN_FROM, COLUMN_TO,
                         COLUMN_STATE, COLUMN_FOR);
    }

    struct msg_op_call *rows = cluster_view_calls(s, &n);
    for (uint32_t i = 0; i < n; i++) {
        add_call(&s->cluster.topology, &rows[i], table, list);
    }
    free(rows);

    if (o->json) {
        table_json(cluster_view_add_moment(s, json_pack("{s:i, s:o}", "schema", 1, "calls", list)));
    } else {
        /* Two SIP devices may talk on after the death of the only node that knew of their call. */
        table_end_or(&table, s->cluster.topology.sip_n > 0 ? "no running process knows of a call"
                                                           : "no call is up");
    }
    return OUTCOME_DONE;
}

static void add_agent(const struct topology *t, const struct msg_op_agent *a, struct table *table,
                      json_t *list)
{
    const struct device_info device = cluster_view_device(t, a->device, "-");
    const char *skill = "-";
    for (uint32_t i = 0; i < t->skills_n; i++) {
        if (t->skills[i].number == a->skill) {
            skill = t->skills[i].name;
        }
    }

    const char *state = agent_state_text((enum agent_state)a->state);
    if (list != NULL) {
        json_array_append_new(list, json_pack("{s:i, s:s, s:s, s:s, s:I, s:i, s:b}", "agent",
                                              (int)a->agent.v, "state", state, "device",
                                              device.name, "skill", skill, "for_ms",
                                              (json_int_t)(a->for_us / 1000), "reason_code",
                                              (int)a->reason_code, "in_service", a->in_service));
        return;
    }

    table_row(table);
    table_cell(table, "%u", a->agent.v);
    table_cell(table, "%s", state);
    table_cell(table, "%s", device.name);
    table_cell(table, "%s", skill);
    table_cell(table, "%.1f s", (double)a->for_us / 1e6);
    table_number(table, a->reason_code != 0, a->reason_code);
    table_cell(table, "%s", label_yes(a->in_service));
}

const struct options_spec command_agents_spec = {
    .examples = "rehome agents\nrehome agents --json | jq '.agents[] | "
                "select(.state == \"ready\")'",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "The agents, as the active side of the PG has them.",
    .rows = {OPTIONS_RUN}};

int command_agents(const struct options *o, struct view *s)
{
    uint32_t n = 0;
    json_t *list = NULL;
    struct table *table = NULL;
    if (o->json) {
        list = json_array();
    } else {
        table = TABLE_OF(COLUMN_AGENT, COLUMN_STATE, COLUMN_PHONE, COLUMN_SKILL, COLUMN_FOR,
                         COLUMN_REASON, COLUMN_IN_SERVICE);
    }

    struct msg_op_agent *rows = cluster_view_agents(s, &n);
    for (uint32_t i = 0; i < n; i++) {
        add_agent(&s->cluster.topology, &rows[i], table, list);
    }
    free(rows);

    if (o->json) {
        table_json(
            cluster_view_add_moment(s, json_pack("{s:i, s:o}", "schema", 1, "agents", list)));
    } else {
        table_end_or(&table, "no active PG side knows of an agent");
    }
    return OUTCOME_DONE;
}
