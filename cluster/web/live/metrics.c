#include "cluster/web/live/metrics.h"

#include "cluster/judge/figures/replication.h"
#include "cluster/judge/figures/site_service.h"
#include "node/base/minmax.h"

#include <string.h>

struct metric {
    const char *name, *help;
    double value;
    enum proc_kind of; /* PROC_NONE: every kind */
};

static void write_head(FILE *f, const struct metric *m)
{
    fprintf(f, "# HELP rehome_%s %s\n# TYPE rehome_%s %s\n", m->name, m->help, m->name,
            strstr(m->name, "_total") != NULL ? "counter" : "gauge");
}

/* Fill in the nth metric of a process; false if there are fewer metrics. */
static bool of_process(const struct site_state *s, struct proc_id id, int64_t at_us, size_t nth,
                       struct metric *ret)
{
    const struct site_proc *p = &s->procs[id.v];
    const bool up = p->status >= SITE_IMPAIRED;
    const struct metric all[] = {
        {"process_up", "Whether the process runs and is heard by its peers.", up, PROC_NONE},
        {"process_standing_seconds", "Time since the process last changed its role or state.",
         p->since_us > 0 ? (double)(at_us - p->since_us) / 1e6 : 0, PROC_NONE},
        {"node_phones", "Phones that the node serves.", p->phones_served, PROC_NODE},
        {"raft_leader", "Whether the node leads.", up && p->raft.state == RAFT_STATE_LEADER,
         PROC_NODE},
        {"raft_member", "Whether the node is a voter or a standby, and so gets the log.",
         members_of(s->members, id) != MEMBERSHIP_SPARE, PROC_NODE},
        {"raft_term", "The node's term.", (double)p->raft.term, PROC_NODE},
        {"raft_commit_index", "The last entry that the node knows to be committed.",
         (double)max(p->raft.committed, INT64_C(0)), PROC_NODE},
        {"raft_applied_index", "The last entry that the node has applied.", (double)p->raft.applied,
         PROC_NODE},
        {"pg_active", "Whether the PG side is active.", p->status == SITE_ACTIVE, PROC_PG}};

    if (nth >= sizeof all / sizeof all[0]) {
        return false;
    }
    *ret = all[nth];
    return true;
}

static void write_commit_latency(FILE *f, const struct site_commits *c)
{
    static const char name[] = "rehome_raft_commit_latency_seconds";
    fprintf(f, "# HELP %s From the leader's append of an entry to its commit.\n", name);
    fprintf(f, "# TYPE %s histogram\n", name);

    for (unsigned i = 0; i < SITE_COMMIT_BUCKETS; i++) {
        fprintf(f, "%s_bucket{le=\"%g\"} %.15g\n", name, (SITE_COMMIT_FIRST_US << i) / 1e6,
                (double)c->within[i]);
    }
    fprintf(f, "%s_bucket{le=\"+Inf\"} %.15g\n", name, (double)c->n);
    fprintf(f, "%s_sum %.15g\n", name, (double)c->sum_us / 1e6);
    fprintf(f, "%s_count %.15g\n", name, (double)c->n);
}

/* A node whose lag is unknown has no sample. */
static void write_lag(FILE *f, const struct site_state *s)
{
    const struct metric m = {
        .name = "raft_lag_entries",
        .help = "Committed entries that the node has not confirmed to be on its disk."};
    write_head(f, &m);

    PROC_SET_EACH (id, design_kind(s->topology, PROC_NODE)) {
        const int64_t lag = replication_lag(s, id);
        if (lag != REPLICATION_UNKNOWN) {
            fprintf(f, "rehome_%s{process=\"%s\"} %.15g\n", m.name, topology_name(s->topology, id),
                    (double)lag);
        }
    }
}

void metrics_write(FILE *f, const struct site_state *s, int64_t at_us)
{
    const struct topology *t = s->topology;
    const struct metric whole[] = {
        {"phones", "Phones of the topology.", s->count[SITE_PHONES], PROC_NONE},
        {"agents", "Agents of the topology.", topology_agents_total(t), PROC_NONE},
        {"agents_logged_in", "Agents who are logged in.", site_service_logged_in(s), PROC_NONE},
        {"faults_active", "Faults that have not been undone.", s->faults_n, PROC_NONE},
        {"events_missing", "Events that a process numbered and the recording lacks.",
         (double)s->total.missing, PROC_NONE},
        {"events_total", "Recorded events.", (double)s->total.events, PROC_NONE},
        {"faults_total", "Faults that were made.", (double)s->total.faults, PROC_NONE},
        {"raft_elections_total", "Elections that were won.", (double)s->total.elections, PROC_NONE},
        {"pg_switches_total", "Times that a PG side took over from its partner.",
         (double)s->total.switches, PROC_NONE},
        {"registrations_total", "Registrations of phones and gateways.",
         (double)s->total.registrations, PROC_NONE},
        {"calls_total", "Calls that were begun.", (double)s->total.calls, PROC_NONE},
        {"calls_routed_total", "Calls that an agent was reserved for.", (double)s->total.reserved,
         PROC_NONE},
        {"call_records_total", "Call records that PG sides wrote.", (double)s->total.records,
         PROC_NONE}};

    for (size_t i = 0; i < sizeof whole / sizeof whole[0]; i++) {
        write_head(f, &whole[i]);
        fprintf(f, "rehome_%s %.15g\n", whole[i].name, whole[i].value);
    }

    write_commit_latency(f, &s->commits);
    write_lag(f, s);

    struct metric m;
    for (size_t nth = 0; of_process(s, (struct proc_id){1}, at_us, nth, &m); nth++) {
        write_head(f, &m);
        for (struct proc_id id = {1}; id.v <= t->procs_n && of_process(s, id, at_us, nth, &m);
             id.v++) {
            if (m.of == PROC_NONE || m.of == topology_proc_of(t, id)->kind) {
                /* The name of a process is a host name, so it needs no escapes. */
                fprintf(f, "rehome_%s{process=\"%s\"} %.15g\n", m.name, topology_name(t, id),
                        m.value);
            }
        }
    }
}
