#include "cluster/judge/store/run_settings.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/timer_keys.h"

#include <inttypes.h>
#include <stdlib.h>

static void add(json_t *all, const char *name, json_t *value)
{
    json_array_append_new(all, json_pack("{s:s, s:o}", "name", name, "value", value));
}

static json_t *count_of(uint64_t n)
{
    return json_sprintf("%" PRIu64, n);
}

static json_t *time_of(struct duration time)
{
    if (time.us % 1000000 == 0) {
        return json_sprintf("%" PRId64 "s", time.us / 1000000);
    }
    return json_sprintf("%.12gms", (double)time.us / 1000);
}

static json_t *flag_of(bool on)
{
    return json_string(on ? "true" : "false");
}

static void add_raft(json_t *all, const struct topology *t)
{
    const struct topology_raft *r = &t->raft;
    const uint32_t every = r->snapshot_every != 0 ? r->snapshot_every : TOPOLOGY_SNAPSHOT_EVERY;
    const uint32_t keeps = min(every, (uint32_t)TOPOLOGY_SNAPSHOT_KEEPS);

    add(all, "raft.election_timeout", time_of(t->timers.raft_election));
    add(all, "raft.election_spread", time_of(t->timers.raft_spread));
    add(all, "raft.heartbeat", time_of(t->timers.raft_heartbeat));
    add(all, "raft.pre_vote", flag_of(!r->no_pre_vote));
    add(all, "raft.fast_failover", flag_of(!r->no_fast_failover));
    add(all, "raft.reads", json_string(r->reads == TOPOLOGY_READS_INDEX ? "index" : "entry"));
    add(all, "raft.voters", count_of(members_count(members_first(t).voters)));
    add(all, "raft.snapshot_every", count_of(every));
    add(all, "raft.snapshot_keeps", count_of(r->snapshot_keeps != 0 ? r->snapshot_keeps : keeps));
    add(all, "raft.commands_per_entry",
        r->commands_per_entry != 0 ? count_of(r->commands_per_entry) : json_string("no limit"));
    add(all, "raft.entries_in_flight", count_of(topology_entries_in_flight(r)));
}

static void add_timers(json_t *all, const struct topology *t)
{
    for (enum timer_key key = 0; key < TIMER_KEYS; key++) {
        const struct timer_keys_row *row = timer_keys_row(key);
        const int64_t value = timer_keys_get(&t->timers, key);
        add(all, row->key, row->is_time ? time_of(duration_ms(value)) : count_of((uint64_t)value));
    }

    add(all, "longest srst_delay", time_of(topology_srst_longest(t).delay));
    add(all, "longest connection_monitor", time_of(topology_srst_longest(t).monitor));
    add(all, "monitors.route_points_per_s", count_of(t->timers.point_monitors_per_s));
    add(all, "monitors.phones_per_s", count_of(t->timers.phone_monitors_per_s));
}

static void add_policies(json_t *all, const struct topology_policies *p)
{
    add(all, "policies.fallback", json_string(fallback_text(p->fallback)));
    add(all, "policies.control", json_string(control_text(p->control)));
    add(all, "policies.login", json_string(login_text(p->login)));
    add(all, "policies.cut_row", json_string(cut_row_text(p->cut_row)));
    add(all, "policies.partition", json_string(partition_text(p->partition)));
    add(all, "policies.pg_counts_once", flag_of(p->pg_counts_once));
}

static void add_traffic(json_t *all, const struct topology_traffic *t)
{
    add(all, "traffic.seed", count_of(t->seed));
    add(all, "traffic.agent_calls_per_second", json_sprintf("%.12g", t->agent_calls_mps / 1000.0));
    add(all, "traffic.phone_calls_per_second", json_sprintf("%.12g", t->phone_calls_mps / 1000.0));
    add(all, "traffic.talk", time_of(t->talk_mean));
    add(all, "traffic.wrapup", time_of(t->wrapup_mean));
    add(all, "traffic.ring", time_of(t->ring_mean));
    add(all, "traffic.patience", time_of(t->patience));
    add(all, "traffic.hold_percent", count_of(t->hold_percent));
    add(all, "traffic.transfer_percent", count_of(t->transfer_percent));
    add(all, "traffic.conference_percent", count_of(t->conference_percent));
}

static void write_servers(FILE *f, const struct topology *t)
{
    const char *separator = "";
    PROC_SET_EACH (id, design_servers(t)) {
        const struct topology_proc *p = topology_proc_of(t, id);
        fprintf(f, "%s%s%s", separator, p->name, p->spare ? " (spare)" : "");
        if (p->kind == PROC_PG) {
            fprintf(f, " (wired to %s)", topology_name(t, p->ctimanager_node));
        }
        separator = ", ";
    }
}

static void write_groups(FILE *f, const struct topology *t)
{
    for (const struct topology_group *g = t->groups; g < t->groups + t->groups_n; g++) {
        fprintf(f, "%s%s:", g > t->groups ? "; " : "", g->name);
        for (uint32_t i = 0; i < g->members_n; i++) {
            fprintf(f, " %s", topology_name(t, g->members[i]));
        }
    }
}

static json_t *list_of(const struct topology *t, void (*write)(FILE *, const struct topology *))
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    memory_need(f != NULL);
    write(f, t);
    memory_need(fclose(f) == 0);

    json_t *list = json_text_of(text);
    free(text);
    return list;
}

json_t *run_settings_of(const struct topology *t)
{
    json_t *all = json_array();
    add(all, "profile", json_string(t->timers.profile));
    add_raft(all, t);
    add_timers(all, t);
    add_policies(all, &t->policies);
    add_traffic(all, &t->traffic);

    add(all, "servers", list_of(t, write_servers));
    add(all, "groups", list_of(t, write_groups));
    add(all, "phones", count_of(t->phones_n));
    add(all, "phones with protocol: sip", count_of(t->sip_timed_n));
    add(all, "gateways", count_of(t->gateways_n));
    add(all, "dialled", count_of(t->dialled_n));
    add(all, "agents", count_of(t->agents_n));
    add(all, "cti_server", flag_of(t->cti.on));
    return all;
}
